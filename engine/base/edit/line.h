#pragma once

// The lines of a file that we write for somebody. Each knows whether it is the user's, and else why it is there.

#include <string>
#include <string_view>
#include <vector>

namespace halab::edit {

struct Reason {
    std::string_view says; ///< "Without it, an alert may fire half a minute late."
    bool isMeasured = false; ///< with the real programs; otherwise documentation or source says so
};

struct Line {
    enum class Origin { Kept, Added, Changed };

    std::string text;
    Origin origin = Origin::Kept;
    Reason reason = {};
    std::string before = {}; ///< of a changed line
};

using Lines = std::vector<Line>;

/// All as they are, each ended by '\n'.
std::string textOf(const Lines& lines);
/// Without the end of the last line, if there is one.
std::vector<std::string> splitLines(std::string_view text);
Lines linesOf(std::string_view text, Line::Origin origin = Line::Origin::Kept, const Reason& reason = {});
/// How many blanks a line begins with.
std::size_t indentOf(std::string_view line);
/// Converts a 1-based column, counted in characters, to a byte offset. The result is at most the size of `line`.
std::size_t byteOffsetOfColumn(std::string_view line, int column);
bool isComment(std::string_view line);
/// A text that begins with the dash of a list's item.
bool isListItem(std::string_view text);
/// Each line that is not empty behind so many blanks.
Lines indented(Lines lines, std::size_t blanks);

} // namespace halab::edit
