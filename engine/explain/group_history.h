#pragma once

// What one receiver was told of one group, message by message, whoever of the Alertmanagers sent it.

#include "explain/record.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::explain {

struct Message {
    std::string member = {}; ///< empty = one whose log is not at hand
    Time at = zeroTime; ///< when the receiver had taken it
    std::optional<Time> arrived = {}; ///< there, where the source says it
    std::optional<Time> flushed = {}; ///< when the member's turn began
    std::optional<Time> looked = {}; ///< into its notification log; only nodes that run here say it
    std::optional<Duration> waited = {}; ///< for its turn, where the source says it
    std::optional<Duration> answered = {}; ///< what the receiver took to answer, likewise
    int attempts = 1; ///< until the receiver took it
    bool isOpen = false; ///< it has not answered yet: it took so long until now
    std::vector<AlertMark> alerts = {}; ///< in the order of their names
    std::optional<bool> isOver = {}; ///< whether all of them are resolved, where that is known
    std::optional<std::string> failure = {}; ///< it arrived, but its sender got this error, or was killed (empty)
    std::string to = {}; ///< the node that got it, where the source says it
    std::string reason = {}; ///< the sender's own, where the source says it
    std::optional<Entry> entry = {}; ///< that it left in the notification logs
    Source source = {};
    const Fact* flush = nullptr; ///< null = no log at hand tells of it
    const Fact* sent = nullptr; ///< likewise

    /// For people: when it was there, as exactly as it is known.
    Time cameAt() const { return arrived.value_or(at); }
};

/// Known from a notification log alone, which keeps the last message of each group.
inline bool isOnlyKept(const Message& message) { return !message.source.file.empty() && message.source.line == 0; }

/// Whether fingerprints prove that both say the same of one alert.
bool shareAnAlert(const Message& one, const Message& other);

struct GroupHistory {
    Target target = {}; ///< of a group that nobody was told of the receiver may be missing
    std::vector<Message> messages = {}; ///< in the order in which they came
    std::optional<Duration> repeatInterval = {}; ///< where an entry tells it
    std::vector<const Fact*> facts = {}; ///< about this group, messages and entries included, in order of time
    std::vector<const Fact*> doubts = {}; ///< failures that were about this group or about another one
};

/// `record` must live as long as what is returned, and have gone through joinFacts().
std::vector<GroupHistory> groupHistories(const Record& record);

/// A message in its history.
struct Place {
    const GroupHistory* history = nullptr;
    const Message* message = nullptr;
};
/// The messages of several histories, in the order in which they came.
std::vector<Place> arrivalsOf(const std::vector<const GroupHistory*>& histories);

/// What a group's key says: {}/{severity="page"}:{job="app"}.
struct GroupKey {
    std::string route; ///< {}/{severity="page"}
    std::string labels; ///< {job="app"}
    std::map<std::string, std::string> values; ///< of the labels
};
GroupKey readGroupKey(const std::string& key);
/// The first part of it alone.
std::string routeOfGroup(const std::string& key);
/// The names of labels that only one group has, or whose values differ.
std::vector<std::string> differingLabels(const GroupKey& one, const GroupKey& other);
/// Whether people use this label to tell apart the Prometheus servers of a pair. Alerts should not have it.
bool namesItsSender(const std::string& label);

} // namespace halab::explain
