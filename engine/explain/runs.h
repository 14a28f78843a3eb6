#pragma once

// Which lines are whose. Files, pods and hosts name most Alertmanagers; where nothing does, time tells: one process
// does not write two logs at once.

#include "explain/origin.h"
#include "explain/parts.h"

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

namespace halab::explain {

/// Lines of one Alertmanager that follow each other in a file.
struct Run {
    std::string name = {}; ///< by the file, or as the user has said
    std::string folder = {}; ///< in which the file lies
    std::string file = {};
    Origin origin = {}; ///< by what stands beside the lines
    bool isNamed = false; ///< by the user
    bool isAlertmanagers = false; ///< else perhaps of another program that logs in this form
    bool isOfPrometheus = false; ///< both, where nothing keeps their lines apart
    bool isDebug = false;
    Time from = zeroTime, until = zeroTime;
    std::deque<PackedFact> facts = {}; ///< in order of time
    std::vector<std::uint64_t> lines = {}; ///< of the facts: what was saved twice is the same
};

/// Adds their facts, members and senders. Facts of lines that stand in several files count once.
void addRuns(std::vector<Run> runs, PackedLogs& logs);

} // namespace halab::explain
