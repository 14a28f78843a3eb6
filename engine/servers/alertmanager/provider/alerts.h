#pragma once

// The store of alerts: one entry a label set, in memory only (alerts are never replicated).
// Source: Alertmanager 0.25 provider/mem and types.Alert.Merge (spec §3.1).

#include "alertmanager/alert.h"
#include "alertmanager/config/matcher_utf8.h"
#include "alertmanager/provider/marker.h"
#include "base/result.h"
#include "host/host.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <unordered_map>
#include <vector>

namespace halab::alertmanager {

/// The original's Alert.Validate on an alert without empty labels: `start time missing`, `at least one
/// label pair required`, `invalid label set: invalid name "0a"`, …
Status validateAlert(const Alert& alert, MatcherMode mode);

/// Two reports of one alert as one (types.Alert.Merge): the younger by updatedAt wins, the start
/// is the earlier one.
Alert mergeAlerts(const Alert& a, Alert b, Time now);

/// What the store makes of `incoming` when it holds `stored`: merged where the spans overlap, replaced otherwise.
Alert mergeIntoStore(const Alert& stored, Alert incoming, Time now);

class AlertStore {
public:
    using Subscriber = std::function<void(const AlertPtr&)>;

    /// Ends a subscription when it goes away. Must not outlive the store.
    using Subscription = Call;

    struct Limits {
        const Traits& traits;
        long long perName = 0; ///< alerts that fire under one alertname; 0 = any number
        bool tellsNames = false; ///< in the metric of those that were dropped
    };

    /// Registers alertmanager_alerts, which 0.33 counts in groups. Removes resolved alerts and their marks every
    /// `gcInterval`.
    AlertStore(Host& host, Duration gcInterval, Marker& marker, exposition::Registry& metrics, const Limits& limits);

    /// Stores (see mergeIntoStore) and tells the subscribers, in the order of their coming. A new alert beyond the limit
    /// is dropped, which the log says.
    void put(Alert alert);
    AlertPtr find(std::uint64_t fingerprint) const;
    /// All of them, resolved ones too, by fingerprint.
    Alerts all() const;
    /// At most `count` of them in that order, from the first on or from behind the fingerprint `after`.
    Alerts some(std::optional<std::uint64_t> after, std::size_t count) const;

    /// `subscriber` first gets all alerts of the store, before this call returns.
    [[nodiscard]] Subscription subscribe(Subscriber subscriber);

    void collectGarbage();
    /// Drops all alerts without telling the subscribers.
    void clear();

private:
    class Unsubscriber;

    void scheduleGc();
    bool hasRoomFor(const Alert& alert);
    std::vector<std::pair<exposition::LabelValues, double>> countStates() const;

    Host& m_host;
    Duration m_gcInterval;
    Marker& m_marker;
    exposition::Registry& m_metrics;
    Limits m_limits;
    std::vector<exposition::Scalar*> m_written; ///< one a subscriber, as 0.33 counts
    std::map<std::string, std::set<std::uint64_t>, std::less<>> m_byName; ///< fingerprints, where there is a limit
    std::map<std::uint64_t, AlertPtr> m_alerts;
    std::unordered_map<std::uint64_t, AlertPtr*> m_places; ///< in m_alerts: most alerts that come are known
    std::map<int, std::shared_ptr<const Subscriber>> m_subscribers; ///< by handle
    int m_nextHandle = 1;
    Timer m_gc;
};

} // namespace halab::alertmanager
