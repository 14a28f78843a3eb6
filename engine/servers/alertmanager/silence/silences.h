#pragma once

// The silence store: a map id → silence that all members of a cluster copy, merged by the
// younger updatedAt. Source: Alertmanager 0.25 silence/silence.go (spec §2.2).

#include "alertmanager/defaults.h"
#include "alertmanager/silence/silence.h"
#include "alertmanager/silence/silence_table.h"
#include "alertmanager/silence/applicable_silences.h"
#include "alertmanager/store_upkeep.h"
#include "base/result.h"
#include "base/time.h"
#include "exposition/registry.h"
#include "host/host.h"
#include "model/labels.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace halab::alertmanager {

struct SilencesOptions {
    SnapshotFile snapshot{};
    Duration retention = defaultRetention;
    MatcherMode matcherMode; ///< which names a matcher may have
    const Traits& traits;
    long long countMax = 0; ///< of silences that are held, expired ones included; 0 = any number. Peers' are always taken
    long long bytesMax = 0; ///< of one silence as it is stored; 0 = any size
    bool logsChanges = false; ///< each change that is made on this node
};

class Silences {
public:
    Silences(Host& host, SilencesOptions options, exposition::Registry& metrics);

    /// Loads the snapshot; a missing file is an empty state. Errors: `unexpected EOF`, `invalid state`, `proto: …`.
    Status load();
    /// Removes what expired longer ago than the retention, and writes the snapshot.
    /// Error: `unexpected zero expiration timestamp`.
    Status maintain();

    /// Runs `changes`, which may call set() and expire() many times: all that they change is stored with one write, and
    /// then announced. Where it cannot be stored, nothing has changed. Errors: the disk's.
    Status together(const std::function<void()>& changes);

    /// Creates or updates (rules of §2.2); returns the id. Errors: NotFound `silence not found`,
    /// InvalidInput `silence invalid: …`, `timestamp: … after 10000-01-01`; by itself also those of together().
    Result<std::string> set(Silence silence);
    /// The same from what a client sent, whose regular expressions may be wrong. Times and matchers count, the
    /// rest of the record (updated_at) is filled in.
    Result<std::string> set(pb::Silence silence);
    /// Error: NotFound `silence not found`. One that is expired already stays as it is.
    Status expire(const std::string& id);

    /// The pointer stays valid until the next change.
    const Silence* find(const std::string& id) const;
    const SilenceTable::Records& all() const;
    /// As it came, with matchers that may not compile.
    const pb::Silence* stored(const std::string& id) const;

    /// Ids of the active silences that match, sorted; see ApplicableSilences.
    std::vector<std::string> mutes(const model::Labels& labels) { return m_applicable.mutes(labels); }
    /// Returns one of those silences, or nullptr, without counting a query.
    const Silence* peek(const model::Labels& labels) const { return m_applicable.peek(labels); }

    /// Returns the number of silences in the snapshot `bytes` that are active at `now`. Errors: as of load().
    static Result<int> countActiveIn(std::string_view bytes, Time now);

    /// Counts changes.
    std::uint64_t version() const { return m_table.version(); }

    // What the cluster needs: state "sil".
    std::string marshal() const;
    /// Merges length-delimited MeshSilence records; `from` is for the trace. Errors: as of load().
    Status merge(std::string_view records, const std::string& from);
    /// Called with the records to gossip, after each local change or useful merge.
    void onBroadcast(std::function<void(std::string)> broadcast) { m_upkeep.onBroadcast(std::move(broadcast)); }

private:
    using Records = std::map<std::string, pb::MeshSilence>;
    /// What together() gathers.
    struct Changes {
        std::vector<std::pair<std::string, std::optional<pb::MeshSilence>>> before; ///< by id; none = there was none
        std::vector<std::function<void()>> news;
    };

    Result<std::string> change(pb::Silence silence);
    void undo(const Changes& changes);
    static Result<Records> decode(std::string_view bytes);
    bool mergeOne(pb::MeshSilence mesh, Time now);
    std::string remarkOn(const SilenceRecord& record, bool isNew) const;
    Status check(const pb::Silence& silence) const;
    /// `replaced` ends first, once nothing refuses this one.
    Status store(pb::Silence silence, Time now, const std::string& replaced = {});
    Status expireStored(const std::string& id, Time now);
    Status collectGarbage(Time now);
    void declareStates(exposition::Registry& metrics);
    void declareIndexes(exposition::Registry& metrics);
    void logChange(const char* what, const SilenceRecord& record) const;
    double countInState(SilenceState state) const;
    Fields describe(const SilenceRecord& record, const Fields& extra) const;

    Host& m_host;
    Duration m_retention;
    MatcherMode m_matcherMode;
    const Traits& m_traits;
    long long m_countMax, m_bytesMax;
    bool m_logsChanges;
    Time m_began;
    StoreUpkeep m_upkeep;
    SilenceTable m_table;
    ApplicableSilences m_applicable;
    Changes* m_changes = nullptr; ///< within together()
    double m_flawsLoaded = 0, m_flawsMerged = 0;
};

} // namespace halab::alertmanager
