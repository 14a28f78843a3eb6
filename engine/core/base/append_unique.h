#pragma once

// Keeps a list of texts free of repetitions, in the order of their first appearance.

#include <algorithm>
#include <string>
#include <vector>

namespace halab {

/// Appends `text` unless `texts` already contains it.
inline void appendUnique(std::vector<std::string>& texts, const std::string& text)
{
    if (!std::ranges::contains(texts, text))
        texts.push_back(text);
}

} // namespace halab
