#pragma once

// Finds fenced Markdown code blocks in a lab's text. They are displayed line by line and excluded from word counts and
// prose checks.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

struct CodeBlock {
    std::size_t begin = 0; ///< Offset of the start of the opening fence's line.
    std::size_t end = 0; ///< Offset of the end of the closing fence's line, before the line break.
    std::vector<std::string> lines; ///< The content, with the fence's indentation removed.
};

/// Returns the code blocks in order. An unclosed block extends to the end of the text.
std::vector<CodeBlock> findCodeBlocks(std::string_view text);

/// Returns `text` with its code blocks overwritten by spaces, so that all offsets stay valid.
std::string withoutCodeBlocks(std::string_view text);

} // namespace halab::lab
