#pragma once

// Checks the layering within a module. A subfolder may include only its own headers and those of lower layers.

#include <string>
#include <string_view>

namespace halab::test {

/// Checks whether the file `path`, e.g. "app/gui/shell/lab_page.cpp", may include `header`. Returns a description of
/// the layering violation, or an empty string. A file that belongs to no layer of its module is also a violation.
std::string checkModuleLayering(std::string_view path, std::string_view header);

} // namespace halab::test
