#pragma once

// The run so far, so that any moment of it can be shown again: how nodes and links were and what
// the nodes' APIs had answered. Each is kept only where it changed. Bounded: the oldest goes first.
//
// The events of the same time are in EventModel.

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

class ViewHistory {
public:
    static constexpr std::size_t bytesMax = 25 * 1024 * 1024;
    /// A change is seen so long after it happened: a node has to be asked. It is dated back to the event of its node in
    /// that time, or an event's moment would be shown without what it brought; where there is none, by the whole of it.
    /// Of real time.
    static constexpr std::chrono::milliseconds noticedAfter{150};

    /// What happened, before the snapshots that show what came of it.
    void note(const std::vector<Event>& events);
    void add(const lab::Snapshot& snapshot);
    void clear() { *this = {}; }

    /// The earliest and the latest moment that can be shown; zeroTime while there is none.
    Time begin() const { return m_begin; }
    Time end() const { return m_end; }
    /// Nodes, links, machines and the clock of a moment; the guide is not of the past and stays empty.
    lab::SnapshotPtr at(Time moment) const;
    /// What a node had last answered to GET `path` by then.
    std::optional<QByteArray> answer(const std::string& node, const std::string& path, Time moment) const;

    /// What it takes in memory, about.
    std::size_t bytes() const { return m_bytes; }

private:
    /// The values of one thing in order of time; an empty one: it was not there.
    template <class Value> using Track = std::deque<std::pair<Time, std::optional<Value>>>;
    using LinkKey = std::tuple<std::string, std::string, lab::LinkLayer>;
    struct Answers {
        std::shared_ptr<const std::string> last;
        Track<QByteArray> track; ///< compressed
    };

    template <class Value> void append(Track<Value>& track, Time at, std::optional<Value> value);
    template <class Value> void forgetBefore(Track<Value>& track, Time moment);
    void addAnswers(const lab::Snapshot& snapshot, Duration lag);
    /// When the newest change of a node or a link came about.
    template <class Value>
    Time dateOf(const std::string& whose, const Track<Value>& track, Time seen, Duration lag) const;
    void makeRoom();

    lab::Snapshot m_frame; ///< what all moments have in common
    std::deque<std::pair<std::string, Track<lab::NodeView>>> m_nodes; ///< in the lab's order
    std::deque<std::pair<LinkKey, Track<lab::LinkView>>> m_links;
    Track<lab::SiteView> m_site;
    std::map<std::pair<std::string, std::string>, Answers> m_answers; ///< by node and path
    Time m_begin = zeroTime, m_end = zeroTime;
    std::map<std::string, std::deque<Time>, std::less<>> m_told; ///< by node or link: the last events that changed it
    std::size_t m_bytes = 0;
};

} // namespace halab::app
