#pragma once

// Records the run so that any past moment can be shown again: the states of nodes and links, and the nodes' API
// responses. Only changes are stored. Memory is limited, and the oldest data is evicted first.
//
// EventModel holds the events of the same period.

#include "exercise/snapshot.h"

#include <QByteArray>

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace halab::app {

/// Stores the changes between successive snapshots and reconstructs the snapshot of any past moment.
class ViewHistory {
public:
    static constexpr std::size_t bytesMax = 25 * 1024 * 1024;
    /// The assumed real time between a change in a node and its detection by polling. A change is backdated to the
    /// node's first event within this period, so that jumping to the event shows its effect. Without such an event, the
    /// change is backdated by the full period.
    static constexpr std::chrono::milliseconds detectionDelay{150};

    /// Records when `events` occurred, so that a change seen in a later snapshot can be dated back to its event. Call
    /// this before adding the snapshots that show the events' effects.
    void recordEventTimes(const std::vector<Event>& events);
    void add(const lab::Snapshot& snapshot);
    void clear() { *this = {}; }

    /// Return the earliest and the latest moment that can be shown, or zeroTime if the history is empty.
    Time begin() const { return m_begin; }
    Time end() const { return m_end; }
    /// Returns the nodes, links, machines and clock at `moment`. The guide is not recorded and stays empty.
    lab::SnapshotPtr at(Time moment) const;
    /// Returns the node's latest response to GET `path` at `moment`, or std::nullopt if there is none.
    std::optional<QByteArray> response(const std::string& node, const std::string& path, Time moment) const;

    /// Returns the approximate memory usage.
    std::size_t bytes() const { return m_bytes; }

private:
    /// The successive values of one object, sorted by time. std::nullopt means that the object did not exist.
    template <class Value> using Track = std::deque<std::pair<Time, std::optional<Value>>>;
    /// Identifies a link in the topology by source node, destination node and kind of traffic, such as scrapes or
    /// gossip.
    using LinkKey = std::tuple<std::string, std::string, lab::LinkLayer>;
    struct ResponseHistory {
        std::shared_ptr<const std::string> latestBody;
        Track<QByteArray> track; ///< Response bodies, compressed with qCompress().
    };

    /// Appends `value` to `track` unless it equals the last value.
    template <class Value> void append(Track<Value>& track, Time at, std::optional<Value> value);
    template <class Value> void evictBefore(Track<Value>& track, Time moment);
    void addResponses(const lab::Snapshot& snapshot, Duration lag);
    /// Estimates when the latest change of the node or link `name` really happened. Polling detects changes late, so
    /// the change is backdated from `detectedAt` (see detectionDelay).
    template <class Value>
    Time estimateChangeTime(const std::string& name, const Track<Value>& track, Time detectedAt, Duration lag) const;
    void enforceMemoryLimit();

    /// Holds the snapshot fields that never change during a run, such as the seed. Every reconstructed snapshot starts
    /// as a copy of it.
    lab::Snapshot m_baseSnapshot;
    std::deque<std::pair<std::string, Track<lab::NodeView>>> m_nodes; ///< Node states by name, in the lab's node order.
    std::deque<std::pair<LinkKey, Track<lab::LinkView>>> m_links;
    /// History of the machines and zones.
    Track<lab::SiteView> m_site;
    /// The history of the nodes' API responses, keyed by node name and URL path.
    std::map<std::pair<std::string, std::string>, ResponseHistory> m_responses;
    Time m_begin = zeroTime, m_end = zeroTime;
    /// Times of the recent events that changed each node or link.
    std::map<std::string, std::deque<Time>, std::less<>> m_eventTimes;
    std::size_t m_bytes = 0;
};

} // namespace halab::app
