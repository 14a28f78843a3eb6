#pragma once

// Alerts that mute others while they fire.
// Source: Alertmanager 0.25 inhibit/inhibit.go (spec §3.8).

#include "alertmanager/config/config.h"
#include "alertmanager/provider/alerts.h"
#include "alertmanager/traits.h"
#include "host/host.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace halab::alertmanager {

/// One rule with the alerts that match its source side.
class InhibitRule {
public:
    explicit InhibitRule(const InhibitRuleConfig& config, const Traits& traits);

    void add(const AlertPtr& alert);
    /// A firing source alert with the same values of `equal`; the one of the lowest fingerprint, or the one that the rule
    /// remembers, by release.
    AlertPtr inhibitedBy(const model::Labels& target, Time now) const;
    /// One that fires, has the same values, and does not inhibit because the rule remembers another one, which is
    /// resolved. Only since 0.30.
    AlertPtr overlookedFor(const model::Labels& target, Time now) const;
    void removeResolved(Time now);
    const std::vector<std::string>& equal() const { return m_equal; }

private:
    /// The values of the `equal` labels as one text; a missing label counts as an empty one.
    std::string keyOf(const model::Labels& labels) const;
    /// Sources with the same values of `equal`.
    struct Sources {
        std::map<std::uint64_t, AlertPtr> alerts; ///< by fingerprint
        std::uint64_t remembered = 0; ///< the one that ends last; of equal ends the last that came
    };
    const Sources* sourcesFor(const model::Labels& target) const;
    bool isInhibiting(const Alert& source, const model::Labels& target, Time now) const;

    bool m_remembersOne;
    std::vector<model::Matcher> m_source, m_target;
    std::vector<std::string> m_equal;
    /// Sources by the values of `equal`: only those of the target's own key can mute it.
    std::unordered_map<std::string, Sources> m_cache;
};

/// What mutes an alert.
struct Inhibition {
    AlertPtr source;
    const InhibitRule* rule = nullptr;
    AlertPtr overlooked = nullptr; ///< without a source: one that fires, and that its rule does not remember

    explicit operator bool() const { return source != nullptr; }
};

class Inhibitor {
public:
    /// Listens to the store from now on.
    Inhibitor(Host& host, const std::vector<InhibitRuleConfig>& rules, AlertStore& alerts, Marker& marker,
        const Traits& traits);

    /// What mutes these labels now, by the first rule that does; sets the mark of their fingerprint.
    Inhibition inhibition(const model::Labels& labels, std::uint64_t fingerprint);
    /// The same, as a fingerprint.
    std::optional<std::uint64_t> mutes(const model::Labels& labels);
    /// Returns what mutes these labels now, without setting a mark.
    Inhibition peek(const model::Labels& labels) const;

private:
    void scheduleGc();

    Host& m_host;
    Marker& m_marker;
    std::vector<InhibitRule> m_rules;
    AlertStore::Subscription m_subscription;
    Timer m_gc;
};

} // namespace halab::alertmanager
