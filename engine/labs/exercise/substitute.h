#pragma once

#include "base/result.h"

#include <string>
#include <string_view>

namespace halab::yaml {
struct Node;
}

namespace halab::lab {

/// The value at a path such as "alerting.alertmanagers.0"; null where there is none.
const yaml::Node* valueAt(const yaml::Node& root, std::string_view path);

/// Replaces one scalar of a YAML document and leaves every other byte as it is, comments and
/// all: how a timing shortens a configuration without a second copy of it.
///
/// `file` may be UTF-16; the result is UTF-8. `path` is keys and list positions joined by dots ("groups.0.rules.0.for"). A last key that
/// is missing is added to its map; anything else that is missing is NotFound.
Result<std::string> substituteScalar(const std::string& file, std::string_view path, const std::string& value);

/// The same for a file that somebody may have changed: whatever stands at the path, a word, a list or a whole block,
/// becomes the value, in quotes where YAML needs them. A file that says so already stays as it is.
Result<std::string> replaceValue(const std::string& file, std::string_view path, const std::string& value);

} // namespace halab::lab
