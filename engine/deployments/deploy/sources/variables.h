#pragma once

// Compose-style ${NAME} interpolation and parsing of .env files.

#include "deploy/gaps.h"

#include <map>
#include <set>
#include <string>
#include <string_view>

namespace halab::deploy {

using VariableMap = std::map<std::string, SourceValue, std::less<>>;

/// Expands $NAME, ${NAME}, ${NAME:-default}, ${NAME:?error}, ${NAME:+alternative} and $$ as Compose does. A variable
/// without a value remains as ${NAME} and makes the result unknown. Adds the names of all referenced variables to
/// `referenced`, if given.
SourceValue interpolateVariables(std::string_view text, SourceLocation location, const VariableMap& variables,
    std::set<std::string>* referenced = nullptr);

/// Parses a .env file: NAME=VALUE lines with comments, quotes and "export". Values may refer to earlier lines and to
/// `inherited`. Stops after 10,000 variables, and reports the truncation in `gaps` unless that is nullptr.
VariableMap readEnvironmentFile(std::string_view text, const std::string& file, const VariableMap& inherited = {},
    std::vector<Gap>* gaps = nullptr);

} // namespace halab::deploy
