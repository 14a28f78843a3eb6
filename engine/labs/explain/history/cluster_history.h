#pragma once

// The notification-related events of one or more Alertmanagers on a single timeline. files.h builds it from logs and
// snapshots, and trace.h from a lab's trace. It is the only input of story.h, so both sources get the same
// explanations.

#include "alertmanager/silence/silence.h"
#include "base/result.h"
#include "base/time.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::explain {

/// A three-valued result, for questions that the logs may not answer.
enum class Certainty { Unknown, No, Yes };

/// Identifies an alert group and the receiver integration that it notifies.
struct NotificationTarget {
    std::string group; ///< The group key, e.g. {}:{job="app"}. Empty if not logged.
    /// The receiver's name, such as "team", and one of its integrations, such as "webhook[0]".
    std::string receiver, integration;

    auto operator<=>(const NotificationTarget&) const = default;
};

/// The identity and state of an alert, as logs show them.
struct AlertRef {
    std::string name = {};
    /// The first 7 hex digits of the alert's fingerprint. Empty if only the alert's name is known.
    std::string fingerprint = {};
    bool isFiring = true;

    auto operator<=>(const AlertRef&) const = default;
};

/// An entry of Alertmanager's notification log. It records which alerts of a group were last sent to a receiver's
/// integration, and when. Its times use the clock of the Alertmanager that wrote the entry.
struct NflogEntry {
    NotificationTarget target = {};
    Time at = zeroTime;
    /// When the entry expires. This is normally twice the repeat_interval after the notification was sent.
    Time expires = zeroTime;
    /// The hashes of the notification's firing and resolved alerts, rounded to the precision of JSON numbers.
    std::vector<double> firing = {}, resolved = {};
    std::string writer = {}; ///< The Alertmanager that sent the notification. Empty if unknown.

    bool operator==(const NflogEntry&) const = default;
};

/// The kinds of HistoryEvent. The comments name the fields that each kind uses.
enum class HistoryEventKind {
    Started,
    Stopping,
    Killed, ///< The Alertmanager was killed. Only lab traces contain this event; logs do not.
    Wiped, ///< The Alertmanager's disk was erased. Occurs only in a lab's event trace, never in logs.
    ConfigLoaded,
    JoinFailed, ///< Joining the address `peer` failed with the error `text`.
    /// The Alertmanager rejected gossip that carried a different cluster label. The event's `text` holds that label.
    ClusterLabelRejected,
    /// While gossip was settling, the Alertmanager logged the size of its cluster. The event's `number` holds that
    /// size.
    MembersCounted,
    /// A peer opened a TCP connection. Events of this kind are temporary: moveSelfJoinsFirst() removes them from the
    /// history.
    PeerConnected,
    /// `peer` joined the cluster. In the first such event after a start, `peer` is the started Alertmanager itself.
    PeerJoined,
    PeerLeft, ///< The Alertmanager in the event's `peer` field left the gossip cluster or failed.
    PeerSuspected, ///< `peer` did not respond to a probe.
    UdpBlocked, ///< `peer` responds over TCP but not over UDP.
    Paused, ///< The process was suspended for `duration`, ending at `at`.
    /// The Alertmanager received the alerts in HistoryEvent::alerts. These fields of the event are set if known:
    /// - `peer`: the sending Prometheus.
    /// - `startedAt`: when the alert began firing on that Prometheus.
    /// - `duration`: the time from this event until the alert ended on that Prometheus.
    AlertReceived,
    Flushed, ///< `target.group` was flushed with `number` alerts, listed in `alerts`.
    /// An Alertmanager began to wait, so that peers with a lower cluster position can notify first. The event's
    /// `duration` is the length of the wait.
    PeerWaitStarted,
    /// An Alertmanager checked its notification log after waiting for its peers. This event is always inferred, because
    /// it is never logged.
    NflogChecked,
    Skipped, ///< No notification was sent, for the reason `text`.
    /// A notification was sent. `number` is the number of attempts, or 0 while the response is pending. If known,
    /// `duration` is how long the last attempt took, and `text` is the sender's reason for notifying.
    Sent,
    /// Send attempt `number` reached the receiver at `arrivedAt`, but the sender got no confirmation. `text` is the
    /// error, or empty if the sender was killed. Only lab traces contain this event; logs do not.
    Unconfirmed,
    AttemptFailed, ///< One notification attempt failed with the error `text`.
    GaveUp, ///< The member stopped retrying a notification. `text` is the error.
    EntryReceived, ///< The notification log `entry` arrived by gossip.
    SnapshotEntry, ///< The notification log entry in `entry` was read from an nflog snapshot file.
    SaveFailed, ///< Writing a snapshot of the silences or the notification log failed. `text` is the error.
    AlertsNotSent, ///< A Prometheus failed to send `number` alerts to the URL `peer`. `text` is the error.
    /// A Prometheus dropped `number` alerts from its queue. `peer` is set if each Alertmanager has its own queue.
    AlertsDropped,
};

inline bool isPrometheusEvent(HistoryEventKind kind)
{
    return kind == HistoryEventKind::AlertsNotSent || kind == HistoryEventKind::AlertsDropped;
}

/// Returns true for events in the lifecycle of a process: start, stop, kill, pause, disk wipe and configuration load.
/// Any kind of node can have these events.
inline bool isLifecycleEvent(HistoryEventKind kind)
{
    return kind == HistoryEventKind::Started || kind == HistoryEventKind::Stopping ||
        kind == HistoryEventKind::Killed || kind == HistoryEventKind::Wiped || kind == HistoryEventKind::ConfigLoaded ||
        kind == HistoryEventKind::Paused;
}

/// Returns true if events of this kind have a lasting effect on which Alertmanagers are running, or on which belong to
/// the gossip cluster.
inline bool affectsMembership(HistoryEventKind kind)
{
    return isLifecycleEvent(kind) || kind == HistoryEventKind::PeerJoined || kind == HistoryEventKind::PeerLeft ||
        kind == HistoryEventKind::MembersCounted;
}

/// The log line, snapshot or trace event that a HistoryEvent was read from.
struct HistoryEventSource {
    std::string file = {};
    int line = 0; ///< The event's 1-based line number, or 0 if the source is not a log file.
    std::size_t offset = 0; ///< Byte offset of the line in its file.
    std::string text = {}; ///< A copy of the line. Set only if the file is compressed or transcoded.
    std::string message = {}; ///< The log message, or the kind of the trace event.
    /// The ID of the trace event that this event came from, or 0 if it did not come from a trace.
    std::uint64_t traceEventId = 0;
};

/// One event on one server. HistoryEventKind documents which fields each kind uses.
struct HistoryEvent {
    Time at = zeroTime;
    std::string member = {};
    HistoryEventKind kind = HistoryEventKind::Started;
    NotificationTarget target = {};
    /// The groups that the event may belong to, if `target.group` could not be determined.
    std::vector<std::string> candidateGroups = {};
    std::vector<AlertRef> alerts = {};
    /// Whether all alerts of a flush or notification are resolved. std::nullopt if unknown, and for other events.
    std::optional<bool> isAllResolved = {};
    /// The other party: a cluster peer, the Prometheus that sent an alert, or the node that a notification went to.
    std::string peer = {};
    /// An error, reason or label text, depending on `kind`.
    std::string text = {};
    /// A count of alerts, send attempts or Alertmanagers in the cluster, depending on `kind`.
    int number = 0;
    std::optional<int> position = {}; ///< The member's position in its cluster, if known.
    std::optional<Duration> duration = {};
    std::optional<Time> arrivedAt = {}; ///< When a notification reached the receiver, accepted or not, if known.
    /// For a notification, when its first attempt started. For an alert, when it started firing on the server `peer`.
    /// std::nullopt if unknown.
    std::optional<Time> startedAt = {};
    std::optional<NflogEntry> entry = {};
    HistoryEventSource source = {};
    /// True if the log does not list the `alerts` of this flush with their states, so that they are a conclusion.
    bool areAlertsInferred = false;
    /// True if the sender's notification log had an entry dated in the future. Only a trace shows this.
    bool isEntryAhead = false;

    /// Returns true if this notification has reached the receiver, but the receiver has not responded yet. Only a lab's
    /// event trace shows this state; log files do not.
    bool isAwaitingResponse() const
    {
        return kind == HistoryEventKind::Sent && number == 0 && source.traceEventId != 0;
    }
};

/// Returns true if `event` shows what happened after a group was flushed: a send succeeded, failed or was skipped.
inline bool endsFlush(const HistoryEvent& event)
{
    return event.kind == HistoryEventKind::Sent || event.kind == HistoryEventKind::AttemptFailed ||
        event.kind == HistoryEventKind::GaveUp || event.kind == HistoryEventKind::Skipped;
}

/// Describes one Alertmanager and the log available for it.
struct HistoryMember {
    /// The Alertmanager's gossip name, which determines its position in the cluster. Empty if unknown.
    std::string peerName = {};
    bool hasDebugLog = false;
    bool hasLog = false;
    /// True if the Alertmanager's name comes from the user or from the metadata of its log lines, not from a file name.
    bool isNamed = false;
    /// True if one log mixes the lines of several Alertmanagers, and this Alertmanager's lines were picked out by a
    /// heuristic.
    bool isFromInterleavedLog = false;
    Time from = zeroTime, until = zeroTime; ///< The time range that this Alertmanager's log covers.
    /// How far this Alertmanager's clock is ahead of the first Alertmanager's clock. The offset has already been
    /// subtracted from this Alertmanager's timestamps.
    Duration clockOffset{};
    bool hasInferredStates = false; ///< True if one of its flushes has HistoryEvent::areAlertsInferred.
};

/// A warning or an error in a log that no event stands for.
struct QuotedWarning {
    std::string text = {}; ///< Without secrets.
    std::string advice = {}; ///< Empty unless the message is a known one.
    std::string file = {};
    int line = 0;
    bool isFatal = false; ///< True if the server exits after this message.
};

/// The new state of a link between two lab nodes, effective from `at`.
struct LinkStateChange {
    Time at = zeroTime;
    std::string from = {}, to = {};
    bool isHealthy = true, isCut = false;
};

struct ClusterHistory {
    std::vector<HistoryEvent> events; ///< The Alertmanagers' events, in chronological order.
    std::map<std::string, HistoryMember> members;
    /// State changes of the network links between lab nodes, in chronological order.
    std::vector<LinkStateChange> links;
    std::vector<alertmanager::Silence> silences;
    std::vector<std::string> files;
    std::vector<Error> unreadFiles; ///< The files in a folder that are named like a log, but could not be read.
    std::vector<QuotedWarning> warnings;
    /// Events from Prometheus logs, or their lifecycle events from a trace, by server name. These servers are not in
    /// `members`.
    std::map<std::string, std::vector<HistoryEvent>> prometheusEvents;
    std::set<std::string> olderGroups; ///< Keys of the groups that were flushed before the time range that was read.

    /// Sorts the events by time, keeping the order of simultaneous ones.
    void sort();
};

} // namespace halab::explain
