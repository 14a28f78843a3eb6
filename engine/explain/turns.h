#pragma once

// The Alertmanagers of a cluster notify in turn: each one waits --cluster.peer-timeout for every one before it, and
// then looks whether the notification log has an entry already.

#include "explain/causes.h"

#include <chrono>
#include <optional>
#include <string>

namespace halab::explain {

/// What timers and a busy machine are late by.
constexpr Duration slack = std::chrono::seconds{1};

/// Messages that lie apart were not meant by the same flush; no turn explains them.
constexpr Duration oneRound = std::chrono::minutes{5};

/// The two messages in the order in which their members take their turns; as they came, if they are not of one round.
struct Turns {
    const Message& first;
    const Message& second;
    std::optional<int> position; ///< of the second one
    std::optional<Duration> answer; ///< what the receiver took to answer the first one, as far as it is known
};
Turns turnsOf(const Repeat& repeat);

bool isOneMember(const Repeat& repeat);

/// By how much gossip may be late before that needs an explanation. The times in logs are less exact.
Duration gossipTime(const Message& looking);

/// Whether the sender of the later message had the entry of the earlier one, when it looked into its log.
bool knewOfTheEarlier(const Repeat& repeat);

/// When the entry of a message was in the log of a member; nothing where no line tells of it.
std::optional<Time> entryArrived(const GroupHistory& history, const Message& message, const std::string& member);

/// How long a member waited before it looked into its log.
struct Wait {
    Duration span{};
    Time looked = zeroTime;
    std::string nearly; ///< "about " or "less than ", where it is not exact
    std::string how;
};
/// `arrived`: when the entry of the first one was there, or at the earliest.
Wait waitOf(const Turns& turns, Time arrived);

/// That the second one looked for the entry of the first one, and did not find it.
Conclusion lookedInVain(const Turns& turns, const Wait& wait);

/// Whether the first one did not run when it had to notify: others missed signs of life, and it was late.
bool hasSlept(const Repeat& repeat, const Turns& turns);

} // namespace halab::explain
