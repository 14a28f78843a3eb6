#pragma once

// The order of the folders within a room of the house: each includes only from those below it.

#include <string>
#include <string_view>

namespace halab::test {

/// What is wrong with an include; empty = nothing. `path` is that of the including file, "app/gui/shell/lab_page.cpp".
std::string checkRoom(std::string_view path, std::string_view header);

} // namespace halab::test
