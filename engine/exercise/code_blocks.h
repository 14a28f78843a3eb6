#pragma once

// The blocks of code in a lab's text: lines between two fences of backticks, as in Markdown. They are shown line by
// line, and they are not counted or judged as words.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

struct CodeBlock {
    std::size_t begin = 0; ///< of the first fence's line
    std::size_t end = 0; ///< of the last fence's line, before its line break
    std::vector<std::string> lines; ///< without the indentation of the fence
};

/// In their order. A block without a last fence goes to the end of the text.
std::vector<CodeBlock> codeBlocksIn(std::string_view text);

/// The text with blanks in the place of its blocks. All words stay at their offsets.
std::string withoutCodeBlocks(std::string_view text);

} // namespace halab::lab
