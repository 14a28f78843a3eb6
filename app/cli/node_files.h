#pragma once

// The pages Log and Configuration of a node, for `halab run`. Each takes the words behind its command, and returns what
// to print.

#include "lab/session.h"

#include <string>
#include <vector>

namespace halab::app {

/// NODE
Result<std::string> logOfNode(const lab::Session& session, const std::vector<std::string>& words);
/// NODE [FILE]
Result<std::string> showNodeFile(const lab::Session& session, const std::vector<std::string>& words);
/// NODE FILE YOUR-FILE if `isWhole`, else NODE FILE PATH VALUE
Result<std::string> changeNodeFile(lab::Session& session, const std::vector<std::string>& words, bool isWhole);
/// NODE NAME=VALUE …; without a value, the flag is removed
Result<std::string> changeNodeFlags(lab::Session& session, const std::vector<std::string>& words);

} // namespace halab::app
