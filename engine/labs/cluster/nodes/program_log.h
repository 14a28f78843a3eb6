#pragma once

// Converts the log of a real program, line by line, into events of its node. A real program logs less than HA Lab's
// nodes record. Missing events are inferred if the log allows only one conclusion, and are marked as inferred.

#include "exercise/exercise.h"
#include "host/host.h"

#include <memory>
#include <string>
#include <string_view>

namespace halab::lab {

class ProgramLog {
public:
    virtual ~ProgramLog() = default;

    virtual void processLine(std::string_view line) = 0;
    /// Returns the last error logged so far, which serves as the exit reason. Empty if there was none.
    virtual const std::string& lastError() const = 0;
};

/// Creates the ProgramLog that converts a real program's log into events. `trace` must be the trace of the entire lab,
/// because a receiver records more about a notification than its sender logs.
std::unique_ptr<ProgramLog> makeProgramLog(const NodeSpec& spec, Host& host, Trace& trace);

} // namespace halab::lab
