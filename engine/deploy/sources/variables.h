#pragma once

// Variables in other people's texts: what compose puts in for ${NAME}, and files that give them values.

#include "deploy/gaps.h"

#include <map>
#include <set>
#include <string>
#include <string_view>

namespace halab::deploy {

using Variables = std::map<std::string, Text, std::less<>>;

/// Puts values in for $NAME, ${NAME}, ${NAME:-other}, ${NAME:?why}, ${NAME:+other} and $$, as compose does. The text is
/// not `known` if a variable has no value; it then stands there as ${NAME}. The names are added to `used`.
Text withVariables(
    std::string_view text, Place place, const Variables& variables, std::set<std::string>* used = nullptr);

/// NAME=VALUE lines with comments, quotes and "export", as .env files have them. A value may use what stands above it.
/// `gaps` is told where the file has too many.
Variables readEnvironmentFile(
    std::string_view text, const std::string& file, const Variables& above = {}, std::vector<Gap>* gaps = nullptr);

} // namespace halab::deploy
