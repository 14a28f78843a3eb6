#pragma once

#include "exercise/snapshot.h"
#include "gui/views/evidence/lanes.h"

#include <QCoreApplication>

#include <deque>
#include <map>

namespace halab::app {

class ScrapeHistory;

/// Derives from the trace who has which sample of a target: each Prometheus, and each store that they write to.
class SampleHistory {
    Q_DECLARE_TR_FUNCTIONS(SampleHistory)

public:
    void add(const Event& event);
    /// Returns one row per Prometheus and store, as of the snapshot's time. The axis reaches back to the latest gap.
    Lanes lanes(const lab::Snapshot& snapshot, const ScrapeHistory& scrapes, const std::string& target) const;

private:
    /// A remote write request that reached a store.
    struct Write {
        Time at = zeroTime;
        std::int64_t oldestMs = 0, newestMs = 0; ///< The range of its samples' timestamps.
        bool isStored = false;
    };
    enum class Delivery { Stored, Waiting, Dropped };

    Delivery deliveryOf(const std::string& server, const std::string& store, Time scrapedAt, std::int64_t timestampMs,
        Time moment) const;
    /// Returns the time of the node's last event of this kind up to `moment`, or zeroTime.
    Time lastTimeOf(const std::string& node, const std::string& kind, Time moment) const;
    /// Returns the row of `server`, and adds the samples that it has delivered to the rows in `stores`.
    Lane serverLane(const lab::Snapshot& snapshot, const ScrapeHistory& scrapes, const std::string& server,
        const std::string& target, int serverIndex, std::map<std::string, Lane>& stores) const;

    using Key = std::pair<std::string, std::string>;
    std::map<Key, std::deque<Write>> m_writes; ///< By server and store.
    std::map<Key, std::deque<Time>> m_nodeEvents; ///< The times of starts and wipes, by node and event kind.
};

} // namespace halab::app
