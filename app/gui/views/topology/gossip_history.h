#pragma once

// Reconstructs, for any time in a run, the notification log entries and silences that each Alertmanager wrote or
// received, and the gossip lost on cut links. The trace doesn't show what a node loads from disk, so records from
// before its last start are not reported.

#include "exercise/cluster_view.h"
#include "gui/views/topology/topology_state.h"

#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace halab::app {

class GossipHistory {
public:
    /// Limit per notification log, per list of silences and per link. The oldest changes are dropped.
    static constexpr std::size_t changesMax = 1000;

    void add(const Event& event);

    StoredRecords notificationLog(const std::string& node, Time moment) const;
    /// Returns a node's silences at `moment`. Also uses the number of active silences that the node reports, to include
    /// those that the trace doesn't show.
    StoredRecords silences(const lab::NodeView& node, Time moment) const;
    /// Returns the gossip that was lost on links that are still cut at `moment`.
    std::vector<LostGossip> lostGossip(Time moment) const;

private:
    /// One write to a notification log entry or a silence.
    struct RecordChange {
        Time at = zeroTime;
        std::string key = {}; ///< Identifies the record; a later change with the same key supersedes this one.
        StoredRecord record = {};
        Time starts = zeroTime, ends = Time::max(); ///< Active period; only used for silences.
    };
    struct NodeStart {
        Time at = zeroTime;
        bool hadEmptyLog = true;
    };
    struct MemberHistory {
        std::deque<RecordChange> log, silences;
        std::deque<NodeStart> starts;
        bool hasEntries = false; ///< The node has had log entries since its last wipe, so its disk may hold some.
    };
    /// A state change in one direction of a link.
    struct LinkChange {
        /// EntryLost and SilenceLost both mean that the link is cut. They tell whether the last gossip that it dropped
        /// was a notification log entry or a silence.
        enum class State { Open, Cut, EntryLost, SilenceLost };

        Time at = zeroTime;
        State state = State::Open;
    };

    void addLogEntry(const Event& event);
    void addSilence(const Event& event);
    void addGossipSend(const Event& event);
    /// Returns the latest change of each key between the node's last start and `moment`, newest first.
    static std::vector<const RecordChange*> latestChanges(
        const MemberHistory& member, const std::deque<RecordChange>& changes, Time moment);
    static NodeStart lastStart(const MemberHistory& member, Time moment);

    std::map<std::string, MemberHistory> m_members;
    std::map<std::pair<std::string, std::string>, std::deque<LinkChange>> m_links; ///< Keyed by sender and receiver.
    std::map<std::string, std::string> m_titleByGroup; ///< Alert title of each group's latest notification.
};

} // namespace halab::app
