#pragma once

// A position in a user's file, for findings and edits.

#include <compare>
#include <string>

namespace halab {

struct SourceLocation {
    std::string file; ///< The path as the user gave it, or a path below the folder that they gave.
    int line = 0; ///< The 1-based line number, or 0 to refer to the whole file.
    int column = 0; ///< 1-based, in characters.

    auto operator<=>(const SourceLocation&) const = default;
};

/// Formats a location as "compose.yaml:12", or as "compose.yaml" if it has no line.
inline std::string formatFileAndLine(const SourceLocation& location)
{
    return location.file + (location.line > 0 ? ":" + std::to_string(location.line) : std::string());
}

} // namespace halab
