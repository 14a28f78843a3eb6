#pragma once

// What a highly available pair promises, and why a promise may break although the configuration is right.

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace halab::lab::drill {

enum class Promise {
    Notified, ///< each alert reaches each receiver that gets it without the failure
    InTime, ///< it is at most Options::within later
    Once, ///< it arrives once
    Truthful, ///< no "resolved" arrives while the alert is true
    Silenced, ///< silences go on holding
    Noticed, ///< somebody learns of the failure itself, by an alert or a missing heartbeat
};

inline constexpr std::array promises{
    Promise::Notified, Promise::InTime, Promise::Once, Promise::Truthful, Promise::Silenced, Promise::Noticed};

constexpr std::size_t indexOf(Promise promise) { return static_cast<std::size_t>(promise); }

std::string_view wordOf(Promise promise); ///< "in-time"
std::optional<Promise> promiseNamed(std::string_view word);
std::string titleOf(Promise promise); ///< of a column, in the reader's language: "In time"
std::string meaningOf(Promise promise); ///< a sentence, likewise

/// Why no configuration can keep a promise.
enum class Excuse {
    None, ///< one can
    OnlyMachine, ///< all servers run on the machine that is lost
    NoWayLeft, ///< two failures leave no way from a Prometheus to the receiver
    NoAlertsLeft, ///< two failures leave an Alertmanager without any Prometheus
    ReceiverRefuses,
    NoReceiverLeft, ///< that could be told of the failure
    GossipCut,
    SenderLost, ///< between its notification and the gossip about it
    SlowReceiver, ///< slower than the usual peer timeout
    NotSavedYet, ///< all Alertmanagers were killed
    LinkUnused, ///< nothing was sent over the link that is cut
    HiddenByTcp, ///< without UDP the members still reach each other
    FailureEnds, ///< what was held back by a pause, a cut or a receiver goes on
    TurnsMeet, ///< the Alertmanagers get an alert at different times, and their turns fall together
};

std::string_view wordOf(Excuse excuse); ///< "gossip-cut"; empty for None
Excuse findExcuse(std::string_view word); ///< Returns Excuse::None for an unknown word.
std::string reasonOf(Excuse excuse); ///< a sentence or two, in the reader's language; empty for None

} // namespace halab::lab::drill
