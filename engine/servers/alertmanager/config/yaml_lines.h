#pragma once

// Indentation helpers for printing the configuration as canonical YAML.

#include <string>

namespace halab::alertmanager {

/// Returns `indent` spaces.
inline std::string pad(int indent) { return std::string().append(static_cast<std::size_t>(indent), ' '); }

/// Turns `block` into a list item by replacing the last two spaces of its first line's indentation with "- ". An empty
/// block becomes `- {}`.
inline std::string asListItem(std::string block, int indent)
{
    return block.empty() ? pad(indent) + "- {}\n" : block.replace(static_cast<std::size_t>(indent), 2, "- ");
}

} // namespace halab::alertmanager
