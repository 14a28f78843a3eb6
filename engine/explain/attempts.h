#pragma once

// Notifications that needed more than one attempt, or were given up. An attempt that failed may have arrived all the
// same: a receiver that is slow, or answers with an error, has often done its work.

#include "explain/causes.h"

#include <string>
#include <vector>

namespace halab::explain {

/// What one member tried for one notification.
struct Sending {
    std::string member = {};
    Time at = zeroTime; ///< of its end
    int attempts = 0;
    bool isAccepted = false; ///< at last
    // Of the attempts that failed:
    int unanswered = 0; ///< that may have arrived
    int refused = 0; ///< that were answered with an error
    std::string error = {}; ///< the last one; empty = not known
    std::string interruption = {}; ///< why its last attempt has no outcome; empty = it has one

    bool mayHaveMore = false; ///< attempts: the log has no line of its end, and names only those with a new error

    int uncertain() const { return unanswered + refused; }
};

/// Whether the notification of a failed attempt may be at its receiver: a server that answers with an error has got it.
bool mayHaveArrived(const Fact& failure);
/// The sender's error, without what Alertmanager puts before it.
std::string errorOf(const Fact& failure);

/// Those with an attempt that failed or was interrupted, in order of time.
std::vector<Sending> sendingsOf(const Record& record, const Cluster& cluster, const GroupHistory& history);

/// Why more notifications may have arrived than were accepted, or why it took so long: nothing without sendings.
std::vector<Explanation> explainSendings(const GroupHistory& history, const std::vector<Sending>& sendings);
/// The same where none was accepted.
Ruling rulingOfFailures(const GroupHistory& history, const std::vector<Sending>& sendings);

} // namespace halab::explain
