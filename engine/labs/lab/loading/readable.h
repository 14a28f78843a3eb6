#pragma once

// Checks lab texts for readability: long sentences, subjects without a noun, and discouraged terms. The rules are few
// and conservative, because authors ignore a linter with many false positives.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

struct ReadabilityIssue {
    std::string_view rule; ///< Rule id, e.g. "long-sentence".
    std::string message; ///< what is wrong, and what to write instead
    std::size_t offset = 0; ///< Byte offset in the text.
};

/// Returns the issues in an English Markdown text, sentence by sentence. A code span or placeholder counts as one word,
/// and each list item as a sentence.
std::vector<ReadabilityIssue> findReadabilityIssues(std::string_view text);

} // namespace halab::lab
