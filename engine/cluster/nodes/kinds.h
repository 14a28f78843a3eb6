#pragma once

// The kinds of nodes that a lab can have: one table, over which everything in the lab walks. A new kind needs a value
// in NodeKind, an entry here, its program, and an entry in app/gui/kit/theme/kind_looks.cpp, which says how the window
// shows it.

#include "exercise/exercise.h"
#include "host/host.h"
#include "host/node.h"

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// A flag that a program takes.
struct FlagInfo {
    std::string name, value; ///< without dashes; what holds where it is not given
    std::string about; ///< a sentence
};

struct KindInfo {
    NodeKind kind;
    std::string_view word; ///< in lab.yaml, traces, recordings, journals and a class's pictures
    std::string_view program; ///< "load balancer"
    std::string_view firstName; ///< of the first such node that a cluster gets
    std::uint16_t webPort; ///< of its HTTP API, inside the lab
    std::uint16_t otherPort = 0; ///< for gossip, or for mail; 0 = none
    const char* readyPath; ///< where it says that it can be used
    std::span<const char* const> shown = {}; ///< what the lab keeps asking its API, to show the answers
    std::string_view targetFlag = {}; ///< names the Alertmanagers to which it passes alerts; empty: it passes none
    bool answersQueries = false; ///< in PromQL, as a Prometheus does
    std::span<const char* const> binaries = {}; ///< what the real program may be called; empty: HA Lab plays it
    /// Errors are what the program itself says to its flags.
    Status (*check)(const std::vector<std::string>& arguments);
    std::vector<FlagInfo> (*flags)();
    Result<std::unique_ptr<Node>> (*make)(const NodeSpec& spec, Host& host);
};

std::span<const KindInfo> kinds();
const KindInfo& kindOf(NodeKind kind);
/// Null for a word that is none.
const KindInfo* kindNamed(std::string_view word);

std::vector<NodeKind> everyKind();
/// Those that answer PromQL.
std::vector<NodeKind> queriedKinds();

/// The path below which a node answers, by its flags: "/alertmanager"; empty = all.
std::string webPathOf(const NodeSpec& node);

/// "--name=value", or of a switch "--name" and "--no-name".
std::string asArgument(const std::string& flag, const std::string& value);
/// The arguments with other values for these flags, in the place of the old ones.
std::vector<std::string> withFlags(std::vector<std::string> arguments, const FlagValues& flags);

} // namespace halab::lab
