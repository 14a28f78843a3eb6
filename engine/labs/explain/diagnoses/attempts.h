#pragma once

// Analyzes notifications that were retried or given up. A failed attempt may still have been delivered: a receiver that
// is slow or returns an error has often processed the notification.

#include "explain/diagnoses/causes.h"

#include <string>
#include <vector>

namespace halab::explain {

/// The outcome of all attempts by one Alertmanager to send one notification.
struct SendOutcome {
    std::string member = {};
    Time at = zeroTime; ///< When the last attempt ended.
    int attempts = 0;
    bool isAccepted = false; ///< The receiver accepted the last attempt.
    int unansweredAttempts = 0; ///< Attempts that got no response, but may have been delivered.
    int rejectedAttempts = 0; ///< Attempts that got an error response.
    std::string error = {}; ///< The last error. Empty if unknown.
    std::string interruption = {}; ///< Why the last attempt was interrupted. Empty if it was not.

    /// True if `attempts` is only a lower bound, because the log ends before the final outcome. Alertmanager logs a
    /// retry only if the error changes.
    bool mayHaveMoreAttempts = false;

    /// Returns the number of failed attempts that may have been delivered.
    int possibleDeliveries() const { return unansweredAttempts + rejectedAttempts; }
};

/// Returns true if a failed attempt may have reached the receiver. An error response counts as reaching it. Always
/// false for trace events, because a trace records actual deliveries separately.
bool mayHaveArrived(const HistoryEvent& failure);
/// Returns the error of a failed attempt without Alertmanager's retry prefix.
std::string errorOf(const HistoryEvent& failure);

/// Returns the outcome of each notification that had a failed or interrupted send attempt, sorted by time. Covers only
/// the alert group in `history`.
std::vector<SendOutcome> findFailedSends(
    const ClusterHistory& clusterHistory, const ClusterTimeline& cluster, const GroupHistory& history);

/// Explains extra or late notifications caused by retries and interruptions. Returns an empty list if `outcomes` is
/// empty.
std::vector<NotificationExplanation> explainFailedSends(
    const GroupHistory& history, const std::vector<SendOutcome>& outcomes);
/// Diagnoses a group for which every attempt failed.
Diagnosis diagnoseUndelivered(const GroupHistory& history, const std::vector<SendOutcome>& outcomes);

} // namespace halab::explain
