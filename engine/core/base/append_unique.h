#pragma once

// Keeps a list of texts free of repetitions, in the order of their first appearance.

#include "base/ranges.h"

#include <string>
#include <vector>

namespace halab {

/// Appends `text` unless `texts` already contains it.
inline void appendUnique(std::vector<std::string>& texts, const std::string& text)
{
    if (!containsValue(texts, text))
        texts.push_back(text);
}

} // namespace halab
