#pragma once

// Range algorithms that the standard library lacks in C++20.

#include <algorithm>

namespace halab {

/// Returns whether `range` has an element equal to `value`, like C++23's std::ranges::contains.
template <class Range, class Value> bool containsValue(const Range& range, const Value& value)
{
    return std::ranges::find(range, value) != std::ranges::end(range);
}

} // namespace halab
