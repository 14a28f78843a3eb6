#pragma once

// Checks the layering of the folders within a module: each may include only from lower layers.

#include <string>
#include <string_view>

namespace halab::test {

/// Describes how including `header` violates the layering, or returns an empty string. `path` is the including file,
/// e.g. "app/gui/shell/lab_page.cpp".
std::string checkModuleLayering(std::string_view path, std::string_view header);

} // namespace halab::test
