#pragma once

// Helpers for the paths used in `InputFiles`, which are absolute or relative to the user's working directory.

#include "base/text.h"

#include <string>
#include <string_view>

namespace halab::deploy {

/// Removes "." and repeated slashes, and resolves "..". Returns an empty string for the working directory.
std::string normalizePath(std::string_view path);

/// Resolves `path` against `folder`: "./conf" in "lab" is "lab/conf".
std::string resolvePath(std::string_view folder, std::string_view path);

/// Returns `path` relative to `folder` ("a/b.yml" for "conf/a/b.yml" in "conf"), or an empty string if it is not inside
/// `folder`.
std::string_view relativeToFolder(std::string_view folder, std::string_view path);

} // namespace halab::deploy
