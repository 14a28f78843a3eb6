#pragma once

// What each Alertmanager has written or heard by gossip, and what was lost at a cut, for any moment of a run. The trace
// does not say what a node reads from its disk, so nothing from before its last start is told.

#include "exercise/cluster_view.h"
#include "gui/views/topology/picture_state.h"

#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace halab::app {

class GossipHistory {
public:
    /// Of a node's log, of its silences, and of a link. The oldest go.
    static constexpr std::size_t changesMax = 1000;

    void add(const Event& event);

    StoredRecords log(const std::string& node, Time moment) const;
    /// The node's own count stands in for the silences that the trace does not show.
    StoredRecords silences(const lab::NodeView& node, Time moment) const;
    std::vector<LostGossip> lost(Time moment) const;

private:
    struct Change {
        Time at = zeroTime;
        std::string key = {}; ///< a later change with the same one replaces it
        StoredRecord record = {};
        Time starts = zeroTime, ends = Time::max(); ///< of a silence
    };
    struct Start {
        Time at = zeroTime;
        bool wasEmpty = true;
    };
    struct Member {
        std::deque<Change> log, silences;
        std::deque<Start> starts;
        bool hasEntries = false; ///< its disk may hold some
    };
    /// Of one direction.
    struct LinkChange {
        enum class State { Open, Cut, EntryLost, SilenceLost };

        Time at = zeroTime;
        State state = State::Open;
    };

    void addEntry(const Event& event);
    void addSilence(const Event& event);
    void addSent(const Event& event);
    /// The last change of each key since the node's start, the newest first.
    static std::vector<const Change*> held(const Member& member, const std::deque<Change>& changes, Time moment);
    static Start lastStart(const Member& member, Time moment);

    std::map<std::string, Member> m_members;
    std::map<std::pair<std::string, std::string>, std::deque<LinkChange>> m_links; ///< by sender and receiver
    std::map<std::string, std::string> m_titles; ///< by group: what its last notification was about
};

} // namespace halab::app
