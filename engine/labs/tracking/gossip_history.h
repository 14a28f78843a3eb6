#pragma once

// Reconstructs the gossiped state of each Alertmanager at any time in a run. That state is the notification log entries
// and silences that the node wrote or received. Also tracks the gossip lost on cut links. Records from before a node's
// last start are not reported, because the trace doesn't show what a node loads from disk.

#include "exercise/cluster_view.h"
#include "host/trace.h"
#include "model/matcher.h"
#include "tracking/gossip_spread.h"
#include "tracking/stored_records.h"

#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace halab::tracking {

class GossipHistory {
public:
    /// The maximum number of changes remembered for each notification log, each list of silences and each link. The
    /// oldest changes are dropped.
    static constexpr std::size_t changesMax = 1000;

    void add(const Event& event);

    StoredRecords notificationLog(const std::string& node, Time moment) const;
    /// Summarizes a node's silences at the time `moment`: one silence to display, and the number of other active
    /// silences. The trace doesn't show every silence, so that number also takes `node.silencesActive` into account.
    StoredRecords silences(const lab::NodeView& node, Time moment) const;
    /// Returns when the known silences of `node` that match `labels` last began or stopped to mute, up to `moment`.
    /// Returns std::nullopt if no such silence has begun.
    std::optional<MuteChange> lastMuteChange(const std::string& node, const model::Labels& labels, Time moment) const;
    /// Returns the latest silence or log entry of `node`, if it arrived by gossip less than gossipNoteDuration ago.
    std::optional<StoredRecord> recentArrival(const std::string& node, bool isSilence, Time moment) const;
    /// Returns one entry for each link direction that is cut at `moment` and has dropped gossip. The entry describes
    /// only the last loss.
    std::vector<LostGossip> lostGossip(Time moment) const;
    /// Returns the updates that were created up to `moment`, newest first. Their receipts may be later.
    std::vector<GossipSpread> spreads(Time moment) const;

private:
    /// One write to a notification log entry or a silence.
    struct RecordChange {
        Time at = zeroTime;
        /// Identifies the notification log entry or silence that was written. A later change with the same key
        /// supersedes this change.
        std::string key = {};
        StoredRecord record = {};
        /// The start and end of the period in which a silence is active. Unused for notification log entries.
        Time starts = zeroTime, ends = Time::max();
        std::vector<model::Matcher> matchers = {}; ///< Of a silence. Empty if they cannot be parsed.
        EventId cause = 0; ///< Of a merged silence: the gossip message that brought it.
        EventId event = 0;
        std::optional<GossipSpread::UpdateKind> update = {}; ///< Set if the node gossips this write as its own.
        std::string description = {}; ///< See GossipSpread.
    };
    struct NodeStart {
        Time at = zeroTime;
        bool hadEmptyLog = true;
    };
    /// A new group of an Alertmanager. An empty key stands for a start or reload, which drops all groups.
    struct GroupChange {
        Time at = zeroTime;
        std::string key;
    };
    struct MemberHistory {
        std::deque<RecordChange> log, silences;
        std::deque<GroupChange> groups;
        std::deque<NodeStart> starts;
        /// True if the node has had notification log entries since its disk was last wiped, so the disk may still hold
        /// entries.
        bool hasEntries = false;
    };
    /// A state change in one direction of a link.
    struct LinkChange {
        /// EntryLost and SilenceLost both mean that the link is cut and has dropped gossip. The last dropped message
        /// was a notification log entry or a silence, respectively.
        enum class State { Open, Cut, EntryLost, SilenceLost };

        Time at = zeroTime;
        State state = State::Open;
    };

    void addLogEntry(const Event& event);
    void addGroup(const Event& event);
    void addSilence(const Event& event);
    void addGossipSend(const Event& event);
    /// Returns the latest change of each silence or notification log entry in `changes`, newest first. Considers only
    /// the time from the last start of the Alertmanager `member` until `moment`.
    static std::vector<const RecordChange*> latestChanges(
        const MemberHistory& member, const std::deque<RecordChange>& changes, Time moment);
    static bool usesGroupKey(const MemberHistory& member, const std::string& key, Time moment);
    static NodeStart lastStart(const MemberHistory& member, Time moment);

    std::map<std::string, MemberHistory> m_members;
    /// The state changes of each network link over time, keyed by source node and destination node.
    std::map<std::pair<std::string, std::string>, std::deque<LinkChange>> m_links;
    std::map<std::string, std::string> m_titleByGroup; ///< Alert title of each group's latest notification.
};

} // namespace halab::tracking
