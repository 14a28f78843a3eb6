#include "exercise/code_blocks.h"

#include "base/text.h"

#include <algorithm>

namespace halab::lab {

namespace code_blocks_detail {

/// Returns true for a line such as "```" or "```yaml". Further backticks on the line make it inline code.
bool isFence(std::string_view line)
{
    const auto text = trimmed(line, lineSpace);
    return text.starts_with("```") && text.find('`', text.find_first_not_of('`')) == std::string_view::npos;
}

} // namespace code_blocks_detail

std::vector<CodeBlock> codeBlocksIn(std::string_view text)
{
    std::vector<CodeBlock> blocks;
    bool isInside = false;
    std::size_t indentation = 0;
    for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
        end = std::min(text.find('\n', at), text.size());
        const auto line = text.substr(at, end - at);
        const auto blanks = std::min(line.find_first_not_of(' '), line.size());
        const bool isFence = code_blocks_detail::isFence(line);
        if (isInside) {
            blocks.back().end = end;
            if (!isFence)
                blocks.back().lines.emplace_back(line.substr(std::min(blanks, indentation)));
        } else if (isFence) {
            blocks.push_back({.begin = at, .end = end, .lines = {}});
            indentation = blanks;
        }
        isInside = isInside != isFence;
    }
    return blocks;
}

std::string withoutCodeBlocks(std::string_view text)
{
    std::string out(text);
    for (const auto& block : codeBlocksIn(text)) {
        for (auto at = block.begin; at < block.end; ++at)
            out[at] = out[at] == '\n' ? '\n' : ' ';
    }
    return out;
}

} // namespace halab::lab
