#pragma once

// Recognizes mistyped names, for `halab check` and the forms of a design.

#include <string_view>

namespace halab {

/// Returns true if the words are equal but for one added, missing or wrong letter, or two swapped ones.
bool differsByOneTypo(std::string_view a, std::string_view b);

} // namespace halab
