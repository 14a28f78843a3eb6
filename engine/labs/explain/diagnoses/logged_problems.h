#pragma once

// Finds problems in logs that belong to no alert group: a cluster that does not form, failed snapshots, failed
// notifications of an unknown group, and alerts that a Prometheus could not send.

#include "explain/history/cluster_history.h"

#include <cstddef>
#include <string>
#include <vector>

namespace halab::explain {

/// A problem that one server logged, possibly many times.
struct LoggedProblem {
    std::string cause = {}; ///< A name from the cause catalogue, e.g. "join-failed".
    std::string member = {}; ///< The server that logged the problem.
    std::string summary = {}, details = {}, advice = {};
    std::size_t lineCount = 0; ///< The number of log lines that report this problem.
    Time from = zeroTime, until = zeroTime;
    HistoryEventSource source = {}; ///< The last line that reports it.
};

/// Returns the problems sorted by time. `clusterHistory` must have been processed by correlateEvents().
std::vector<LoggedProblem> findLoggedProblems(const ClusterHistory& clusterHistory);

/// Returns the advice to show when an Alertmanager could not save its state to disk (a SaveFailed event).
std::string saveAdvice();
/// Returns the advice for a JoinFailed or ClusterLabelRejected event.
std::string joinAdvice(const HistoryEvent& failure);

} // namespace halab::explain
