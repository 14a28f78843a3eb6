#pragma once

// Analyzes notifications that were retried or given up. A failed attempt may still have been delivered: a receiver that
// is slow or returns an error has often processed the notification.

#include "explain/causes.h"

#include <string>
#include <vector>

namespace halab::explain {

/// The outcome of all attempts by one Alertmanager to send one notification.
struct Sending {
    std::string member = {};
    Time at = zeroTime; ///< When the last attempt ended.
    int attempts = 0;
    bool isAccepted = false; ///< The receiver accepted the last attempt.
    int unanswered = 0; ///< Attempts that got no response, but may have been delivered.
    int refused = 0; ///< Attempts that got an error response.
    std::string error = {}; ///< The last error. Empty if unknown.
    std::string interruption = {}; ///< Why the last attempt was interrupted. Empty if it was not.

    /// `attempts` is a lower bound: the final outcome is not logged, and retries are logged only if their error
    /// changes.
    bool mayHaveMore = false;

    /// Returns the number of failed attempts that may have been delivered.
    int uncertain() const { return unanswered + refused; }
};

/// Returns true if a failed attempt may have reached the receiver, which includes an error response.
bool mayHaveArrived(const Fact& failure);
/// Returns the error of a failed attempt without Alertmanager's retry prefix.
std::string errorOf(const Fact& failure);

/// Returns the group's sends that had a failed or interrupted attempt, sorted by time.
std::vector<Sending> sendingsOf(const Record& record, const Cluster& cluster, const GroupHistory& history);

/// Explains extra or late notifications caused by retries and interruptions. The result is empty if `outcomes` is.
std::vector<Explanation> explainSendings(const GroupHistory& history, const std::vector<Sending>& sendings);
/// Diagnoses a group for which every attempt failed.
Ruling rulingOfFailures(const GroupHistory& history, const std::vector<Sending>& sendings);

} // namespace halab::explain
