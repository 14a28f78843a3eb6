#pragma once

// The lines of a file that HA Lab writes or edits for a user. Each records whether it is the user's own, or else why it
// was added or changed.

#include <string>
#include <string_view>
#include <vector>

namespace halab::edit {

/// Why a line was added or changed.
struct Reason {
    std::string_view says; ///< For example: "Without it, an alert may fire half a minute late."
    /// True if it was measured with the real programs; false if it comes from documentation or source code.
    bool isMeasured = false;
};

struct Line {
    enum class Origin { Kept, Added, Changed };

    std::string text;
    Origin origin = Origin::Kept;
    Reason reason = {};
    std::string before = {}; ///< The original text of a changed line.
};

using Lines = std::vector<Line>;

/// Joins the lines into one text, with a newline after each.
std::string textOf(const Lines& lines);
/// Splits `text` at newlines. A final newline does not produce an empty line.
std::vector<std::string> splitLines(std::string_view text);
Lines linesOf(std::string_view text, Line::Origin origin = Line::Origin::Kept, const Reason& reason = {});
/// Returns the number of leading spaces.
std::size_t indentOf(std::string_view line);
/// Converts a 1-based column, counted in characters, to a byte offset. The result is at most the size of `line`.
std::size_t byteOffsetOfColumn(std::string_view line, int column);
bool isComment(std::string_view line);
/// Returns true if `text` starts with the dash of a YAML list item.
bool isListItem(std::string_view text);
/// Returns `lines` with each non-empty line indented by `spaces`.
Lines indented(Lines lines, std::size_t blanks);

} // namespace halab::edit
