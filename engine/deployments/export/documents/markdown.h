#pragma once

// Keeps users' text from becoming markup in an export's README.

#include <string>
#include <string_view>
#include <vector>

namespace halab::exports {

/// Returns `text` as a code span on one line. Backticks in it become apostrophes.
std::string markdownCode(std::string_view text);
/// Escapes a note for one line of Markdown. Its code spans stay; control characters, links, HTML and emphasis become
/// text.
std::string escapeMarkdownLine(std::string_view note);
/// Returns a bullet list of notes, each escaped by escapeMarkdownLine().
std::string markdownList(const std::vector<std::string>& notes);

} // namespace halab::exports
