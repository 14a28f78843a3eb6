#pragma once

// The promises of a highly available setup, and the reasons why one can break even with a correct configuration.

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace halab::drill {

enum class DrillPromise {
    /// Despite the injected failure, each alert reaches all the receivers that it reaches in the run without failures.
    Notified,
    InTime, ///< No alert is delayed by more than the drill's limit.
    Once, ///< Each alert is delivered only once.
    Truthful, ///< No "resolved" notification arrives while the alert is still active.
    Silenced, ///< Silences stay in effect.
    Noticed, ///< The failure itself is reported, by an alert or a missing heartbeat.
};

inline constexpr std::array promises{DrillPromise::Notified, DrillPromise::InTime, DrillPromise::Once,
    DrillPromise::Truthful, DrillPromise::Silenced, DrillPromise::Noticed};

constexpr std::size_t indexOf(DrillPromise promise) { return static_cast<std::size_t>(promise); }

/// Returns the machine-readable name of `promise`, such as "in-time".
std::string_view keywordOf(DrillPromise promise);
std::optional<DrillPromise> parsePromise(std::string_view keyword);
std::string titleOf(DrillPromise promise); ///< Returns the translated column title, e.g. "In time".
/// Returns a translated sentence that explains `promise`, one of the guarantees that a drill tests.
std::string describePromise(DrillPromise promise);

/// The reason why no configuration could have prevented a violation.
enum class Exemption {
    None, ///< No exemption applies: a better configuration could have prevented the violation.
    OnlyMachine, ///< All Prometheus servers and Alertmanagers run on one machine, and that machine failed.
    NoPathLeft, ///< Two failures leave no path from a Prometheus to the receiver.
    NoAlertsLeft, ///< Two simultaneous failures leave an Alertmanager with no Prometheus that can send it alerts.
    ReceiverRejects,
    NoReceiverLeft, ///< The injected failure cannot be reported, because no working receiver is reachable.
    GossipCut,
    /// An Alertmanager failed after sending a notification, but before gossiping the notification log entry to its
    /// peers.
    SenderLost,
    SlowReceiver, ///< The receiver needs at least the default peer timeout to respond.
    NotSavedYet, ///< All Alertmanagers were killed before they saved their state.
    LinkUnused, ///< Nothing was sent over the cut link, so the cut could not be detected.
    HiddenByTcp, ///< Blocked UDP goes unnoticed because the peers fall back to TCP.
    /// A paused node, a cut link or a failing receiver held up a server's work. When the failure ended, the server
    /// continued that work with outdated state.
    StaleAfterRecovery,
    PeerWaitsCoincide, ///< The Alertmanagers got the alert at different times, so their peer waits ended together.
};

/// Returns the keyword of `exemption`, e.g. "gossip-cut", or an empty string for Exemption::None.
std::string_view keywordOf(Exemption exemption);
Exemption parseExemption(std::string_view keyword); ///< Returns Exemption::None for an unknown keyword.
std::string describeExemption(Exemption exemption); ///< Returns a translated explanation, or an empty string for None.

} // namespace halab::drill
