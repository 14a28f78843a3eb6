#pragma once

// The log of a real program, line by line, as events of its node. A program tells less than one of HA Lab's nodes does;
// what it does not tell is concluded where its lines leave no other way, and such an event says so.

#include "exercise/exercise.h"
#include "host/host.h"

#include <memory>
#include <string>
#include <string_view>

namespace halab::lab {

class ProgramLog {
public:
    virtual ~ProgramLog() = default;

    virtual void take(std::string_view line) = 0;
    /// Of the lines so far: what the program would exit with. Empty if it had nothing to complain of.
    virtual const std::string& lastError() const = 0;
};

/// `trace` of the whole lab: who was notified says more about a notification than its sender.
std::unique_ptr<ProgramLog> makeProgramLog(const NodeSpec& spec, Host& host, Trace& trace);

} // namespace halab::lab
