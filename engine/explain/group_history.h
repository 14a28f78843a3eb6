#pragma once

// Reconstructs the notifications that each receiver integration got for each group, across all Alertmanagers.

#include "explain/record.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::explain {

/// A notification that reached its receiver. Optional details are unset if the logs or trace do not provide them.
struct Message {
    std::string member = {}; ///< The sender. Empty if its log is not available.
    Time at = zeroTime; ///< When the receiver accepted it.
    std::optional<Time> arrived = {}; ///< When it reached the receiver.
    std::optional<Time> flushed = {}; ///< When the sender flushed the group and began its peer wait.
    std::optional<Time> looked = {}; ///< When the sender checked its notification log. Known only from traces.
    std::optional<Duration> waited = {}; ///< How long the sender waited for earlier peers.
    std::optional<Duration> answered = {}; ///< How long the receiver took to respond.
    int attempts = 1; ///< Including the successful one.
    bool isOpen = false; ///< The receiver has not responded yet, so `responseTime` is the time so far.
    std::vector<AlertMark> alerts = {}; ///< Sorted by name.
    std::optional<bool> isOver = {};
    /// Set if it arrived but was not confirmed: the sender's error, or an empty string if the sender was killed.
    std::optional<std::string> failure = {};
    std::string to = {}; ///< Empty if unknown.
    std::string reason = {}; ///< The sender's reason for notifying. Empty if unknown.
    std::optional<Entry> entry = {}; ///< The notification log entry written for it.
    Source source = {};
    const Fact* flush = nullptr; ///< The flush that led to it, or nullptr if not logged.
    const Fact* sent = nullptr; ///< The send event, or nullptr if not logged.

    /// Returns the best known time of arrival.
    Time cameAt() const { return arrived.value_or(at); }
};

/// Returns true if the notification is known only from an nflog snapshot, which holds the last one of each group.
inline bool isOnlyKept(const Message& message) { return !message.source.file.empty() && message.source.line == 0; }

/// Returns true if fingerprints prove that both notifications contain the same alert in the same state.
bool shareAnAlert(const Message& one, const Message& other);

/// The notifications and events of one group at one receiver integration.
struct GroupHistory {
    Target target = {}; ///< The receiver may be empty if the group never notified.
    std::vector<Message> messages = {}; ///< In order of arrival.
    /// Derived from the expiry of a notification log entry, if there is one.
    std::optional<Duration> repeatInterval = {};
    std::vector<const Fact*> facts = {}; ///< All events of this group, including sends and log entries, sorted by time.
    std::vector<const Fact*> doubts = {}; ///< Failures that may belong to this group or to another one.
};

/// Returns one history per target. `clusterHistory` must have been processed by correlateEvents() and must outlive the
/// result.
std::vector<GroupHistory> groupHistories(const Record& record);

/// Points to a notification and the history that contains it.
struct Place {
    const GroupHistory* history = nullptr;
    const Message* message = nullptr;
};
/// Returns the notifications of all `histories` in order of arrival.
std::vector<Place> arrivalsOf(const std::vector<const GroupHistory*>& histories);

/// The parts of a group key such as {}/{severity="page"}:{job="app"}.
struct GroupKey {
    std::string route; ///< {}/{severity="page"}
    std::string labels; ///< {job="app"}
    std::map<std::string, std::string> values; ///< The group's labels, by name.
};
GroupKey readGroupKey(const std::string& key);
/// Returns the route part of a group key.
std::string routeOfGroup(const std::string& key);
/// Returns the names of the labels that only one group has, or whose values differ.
std::vector<std::string> differingLabels(const GroupKey& one, const GroupKey& other);
/// Returns true if the label is commonly used to distinguish Prometheus replicas. Alerts should not have such a label.
bool namesItsSender(const std::string& label);

} // namespace halab::explain
