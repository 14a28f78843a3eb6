#pragma once

#include "exercise/snapshot.h"
#include "gui/views/lanes/lanes.h"
#include "model/sample.h"

#include <QCoreApplication>

#include <deque>
#include <map>
#include <vector>

namespace halab::app {

class ScrapeHistory;

/// Tracks which samples of a scrape target each Prometheus and each remote write store holds. The data comes from the
/// lab's event trace.
class SampleHistory {
    Q_DECLARE_TR_FUNCTIONS(SampleHistory)

public:
    void add(const Event& event);
    /// Returns chart rows with the samples of `target`, as of the snapshot's time. Each Prometheus and each remote
    /// write store gets one row. A store that merges replicas gets a second one, with the samples that a query reads.
    /// The time axis reaches back to the latest period with missing samples.
    Lanes lanes(const lab::Snapshot& snapshot, const ScrapeHistory& scrapes, const std::string& target) const;

private:
    /// A remote write request that reached a store.
    struct Write {
        Time at = zeroTime;
        /// The timestamps of the oldest and newest sample in the remote write request.
        std::int64_t oldestMs = 0, newestMs = 0;
        bool isStored = false;
    };
    enum class Delivery { Stored, Waiting, Dropped };
    /// The samples that a store holds.
    struct StoredSamples {
        std::vector<LaneSample> marks;
        /// The series of each server. The value of a sample is the index of its mark.
        std::map<std::string, std::vector<model::Sample>> series;
    };

    /// Returns the marks of the samples that a merging query reads. `isTruncated` says that old samples are missing.
    static std::vector<LaneSample> mergeMarks(const StoredSamples& stored, bool isTruncated);

    Delivery deliveryOf(const std::string& server, const std::string& store, Time scrapedAt, std::int64_t timestampMs,
        Time moment) const;
    /// Returns the time of the node's last event of this kind up to `moment`, or zeroTime.
    Time lastTimeOf(const std::string& node, const std::string& kind, Time moment) const;
    /// Returns the chart row with the samples that the Prometheus `server` scraped from `target`. Also adds the samples
    /// delivered by remote write to `stores`, which has one entry per remote store.
    Lane serverLane(const lab::Snapshot& snapshot, const ScrapeHistory& scrapes, const std::string& server,
        const std::string& target, int serverIndex, std::map<std::string, StoredSamples>& stores) const;

    using Key = std::pair<std::string, std::string>;
    /// The recorded remote write requests, keyed by the names of the sending Prometheus and the receiving store.
    std::map<Key, std::deque<Write>> m_writes;
    std::map<Key, std::deque<Time>> m_nodeEvents; ///< The times of stops, kills and disk wipes, by node and event kind.
};

} // namespace halab::app
