#pragma once

// The lines of a file that HA Lab writes or edits for a user. Each line is marked as unchanged, added or changed. Added
// and changed lines also carry the reason for the edit.

#include <string>
#include <string_view>
#include <vector>

namespace halab::edit {

/// Explains why HA Lab added or changed a line of a configuration file.
struct EditReason {
    /// The reason for the edit, as a sentence for the user: "Without it, an alert may fire half a minute late."
    std::string_view text;
    /// True if the effect that `text` describes was measured with the real programs; false if it comes from
    /// documentation or source code.
    bool isMeasured = false;
};

struct AnnotatedLine {
    enum class Origin { Unchanged, Added, Changed };

    std::string text;
    Origin origin = Origin::Unchanged;
    EditReason reason = {};
    std::string originalText = {}; ///< The original text of a changed line.
};

using AnnotatedLines = std::vector<AnnotatedLine>;

/// Joins the lines into one text, with a newline after each.
std::string textOf(const AnnotatedLines& lines);
/// Splits `text` at newlines. A final newline does not produce an empty line.
std::vector<std::string> splitLines(std::string_view text);
AnnotatedLines linesOf(std::string_view text, AnnotatedLine::Origin origin = AnnotatedLine::Origin::Unchanged,
    const EditReason& reason = {});
/// Returns the number of leading spaces.
std::size_t indentOf(std::string_view line);
/// Converts a 1-based column, counted in characters, to a byte offset. The result is at most the size of `line`.
std::size_t byteOffsetOfColumn(std::string_view line, int column);
bool isComment(std::string_view line);
/// Returns true if `text` starts with the dash of a YAML list item.
bool isListItem(std::string_view text);
/// Returns `lines` with each non-empty line indented by `spaces`.
AnnotatedLines indented(AnnotatedLines lines, std::size_t spaces);

} // namespace halab::edit
