#pragma once

// The promises of a highly available setup, and the reasons why one can break even with a correct configuration.

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace halab::lab::drill {

enum class DrillPromise {
    Notified, ///< Each alert reaches every receiver that gets it in the baseline run.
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
    OnlyMachine, ///< All servers run on the machine that failed.
    NoPathLeft, ///< Two failures leave no path from a Prometheus to the receiver.
    NoAlertsLeft, ///< Two failures leave an Alertmanager without any Prometheus.
    ReceiverRejects,
    NoReceiverLeft, ///< No working receiver can be reached to report the failure.
    GossipCut,
    SenderLost, ///< The sender failed after notifying, but before gossiping the log entry.
    SlowReceiver, ///< The receiver needs at least the default peer timeout to respond.
    NotSavedYet, ///< All Alertmanagers were killed before they saved their state.
    LinkUnused, ///< Nothing was sent over the cut link, so the cut could not be detected.
    HiddenByTcp, ///< Blocked UDP goes unnoticed because the peers fall back to TCP.
    /// A pause, a cut link or a failing receiver delayed some work. After the recovery, that work continued with
    /// outdated state.
    StaleAfterRecovery,
    PeerWaitsCoincide, ///< The Alertmanagers got the alert at different times, so their peer waits ended together.
};

/// Returns the keyword of `exemption`, e.g. "gossip-cut", or an empty string for Exemption::None.
std::string_view keywordOf(Exemption exemption);
Exemption parseExemption(std::string_view keyword); ///< Returns Exemption::None for an unknown keyword.
std::string describeExemption(Exemption exemption); ///< Returns a translated explanation, or an empty string for None.

} // namespace halab::lab::drill
