#pragma once

// Which commands a shell's script runs. Loops over known words are run as often as they would be; of branches that
// depend on the machine all are, and what they change is not known afterwards.

#include "deploy/gaps.h"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace halab::deploy::shell {

struct Command {
    std::vector<Text> words;
    std::string folder; ///< in which it runs, as files are named
};

using Use = std::function<void(const Command& command)>;

/// Calls `use` with each command that the script `name` of `files` runs. It starts in its own folder. Returns the
/// bounds at which it was cut off.
std::vector<Gap> readScript(const std::map<std::string, std::string>& files, const std::string& name, const Use& use);

} // namespace halab::deploy::shell
