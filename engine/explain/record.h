#pragma once

// What one or several Alertmanagers did about notifications, as facts on one line of time. Two readers write a record:
// `files.h` from logs and snapshots, `trace.h` from the events of nodes that run here. Stories (`story.h`) know nothing
// else, so that both are explained in the same words.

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

/// What is known of something. Logs do not tell everything.
enum class Answer { Unknown, No, Yes };

/// One integration of one receiver, and the group that it is told of.
struct Target {
    std::string group; ///< {}:{job="app"}; empty = the line does not say it
    std::string receiver, integration; ///< "team", "webhook[0]"

    auto operator<=>(const Target&) const = default;
};

struct AlertMark {
    std::string name = {};
    std::string id = {}; ///< the first 7 digits of its fingerprint; empty = only the name is known
    bool isFiring = true;

    auto operator<=>(const AlertMark&) const = default;
};

/// Of a notification log: who was told what, by whoever wrote it, at a time of the writer's clock.
struct Entry {
    Target target = {};
    Time at = zeroTime;
    Time expires = zeroTime; ///< after two repeat intervals
    std::vector<double> firing = {}, resolved = {}; ///< hashes of alerts, as exactly as JSON tells them
    std::string writer = {}; ///< the member that has told the receiver; empty = not known

    bool operator==(const Entry&) const = default;
};

enum class What {
    Started,
    Stopping,
    Killed, ///< no log says it
    Wiped, ///< its disk; likewise
    ConfigLoaded,
    JoinFailed, ///< peer: its address; text: why
    LabelRefused, ///< gossip came with another cluster label: text
    MembersCounted, ///< number
    Visited, ///< by a peer, over TCP; only until facts are joined (own_names.h)
    PeerSeen, ///< peer; the first one after a start is the member itself
    PeerGone, ///< peer
    PeerSuspected, ///< peer
    UdpBlocked, ///< peer: it answers over TCP, and not over UDP
    Slept, ///< nothing ran there: took
    AlertCame, ///< alerts; where they are told: peer, began, and took (until it ended on that peer)
    Flushed, ///< target.group, alerts, their number
    Waited, ///< for its turn: took
    Looked, ///< into its notification log, when its turn had come: concluded, no log says it
    KeptSilent, ///< text says why
    Sent, ///< number of attempts, 0 while it is not answered; took (the last one), and text (the sender's reason),
          ///< where they are told
    Unconfirmed, ///< an attempt began that arrived and was never confirmed, as no log can know: number, arrived, and
                 ///< text (its error; empty where its sender was killed)
    AttemptFailed, ///< text
    GaveUp, ///< text
    EntryCame, ///< by gossip: entry
    EntryKept, ///< in a snapshot: entry
    SaveFailed, ///< Writing a snapshot of the silences or the notification log failed. `text` is the error.
    AlertsNotSent, ///< by a Prometheus: number; peer: the Alertmanager's URL; text: why
    AlertsDropped, ///< likewise, from its queue: number; peer, where each Alertmanager has its own
};

inline bool isOfPrometheus(What what) { return what == What::AlertsNotSent || what == What::AlertsDropped; }

/// What happens to a program of any kind.
inline bool isOfLife(What what)
{
    return what == What::Started || what == What::Stopping || what == What::Killed || what == What::Wiped ||
        what == What::ConfigLoaded || what == What::Slept;
}

/// What still counts long after: who runs, and who is in the cluster.
inline bool isOfMembers(What what)
{
    return isOfLife(what) || what == What::PeerSeen || what == What::PeerGone || what == What::MembersCounted;
}

/// Where it stands.
struct Source {
    std::string file = {};
    int line = 0; ///< 0 = no file of lines
    std::size_t offset = 0; ///< of the line in its file, in bytes
    std::string text = {}; ///< the line, where the file does not hold it as it is: it is packed
    std::string words = {}; ///< the line's own message
    std::uint64_t event = 0; ///< of nodes that run here: its number in the trace
};

struct Fact {
    Time at = zeroTime;
    std::string member = {};
    What what = What::Started;
    Target target = {};
    std::vector<std::string> perhaps = {}; ///< groups of which it is about one, where nothing says which
    std::vector<AlertMark> alerts = {};
    std::optional<bool> isOver = {}; ///< of a flush or a notification: whether all its alerts are resolved
    /// A member's name in the cluster. Of an alert: the Prometheus that sent it. Of a notification: where it went.
    std::string peer = {};
    std::string text = {};
    int number = 0;
    std::optional<int> position = {}; ///< of the member in its cluster, where the source says it
    std::optional<Duration> took = {};
    std::optional<Time> arrived = {}; ///< of what was sent, accepted or not: at the receiver, where the source says it
    /// Of a notification: its first attempt. Of an alert: since when it fires on `peer`. Where the source says it.
    std::optional<Time> began = {};
    std::optional<Entry> entry = {};
    Source source = {};

    /// A message that its receiver has, and has not answered yet. Logs tell of it only afterwards.
    bool isOpen() const { return what == What::Sent && number == 0 && source.event != 0; }
};

struct Member {
    std::string id = {}; ///< its name in the cluster, which gives it its position; empty = not known
    bool tellsAll = false; ///< its log has the level debug
    bool hasLog = false;
    bool isNamed = false; ///< by the user, or by what stands beside its lines
    bool isToldApart = false; ///< from others in the same stream, by what it did
    Time from = zeroTime, until = zeroTime; ///< of its log
    Duration ahead{}; ///< of the first member's clock; taken off its times already
};

/// From this time on, between two nodes that run here.
struct Link {
    Time at = zeroTime;
    std::string from = {}, to = {};
    bool isHealthy = true, isCut = false;
};

struct Record {
    std::vector<Fact> facts; ///< in order of time
    std::map<std::string, Member> members;
    std::vector<Link> links; ///< in order of time
    std::vector<alertmanager::Silence> silences;
    std::vector<std::string> files;
    /// What the logs of Prometheus servers say, by their names. They are no members.
    std::map<std::string, std::vector<Fact>> senders;
    std::set<std::string> olderGroups; ///< flushed before the time range that was read

    /// In order of time; what one member did at once stays in its order.
    void sort();
};

} // namespace halab::explain
