#include "exercise/code_blocks.h"

#include "base/text.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Returns true for a line such as "```" or "```yaml". Further backticks on the line make it inline code.
bool isFenceLine(std::string_view line)
{
    const auto text = trimmed(line, lineSpace);
    return text.starts_with("```") && text.find('`', text.find_first_not_of('`')) == std::string_view::npos;
}

} // namespace

std::vector<CodeBlock> findCodeBlocks(std::string_view text)
{
    std::vector<CodeBlock> blocks;
    bool isInside = false;
    std::size_t indentation = 0;
    for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
        end = std::min(text.find('\n', at), text.size());
        const auto line = text.substr(at, end - at);
        const auto leadingSpaces = std::min(line.find_first_not_of(' '), line.size());
        const bool isFence = isFenceLine(line);
        if (isInside) {
            blocks.back().end = end;
            if (!isFence)
                blocks.back().lines.emplace_back(line.substr(std::min(leadingSpaces, indentation)));
        } else if (isFence) {
            blocks.push_back({.begin = at, .end = end, .lines = {}});
            indentation = leadingSpaces;
        }
        isInside = isInside != isFence;
    }
    return blocks;
}

std::string withoutCodeBlocks(std::string_view text)
{
    std::string out(text);
    for (const auto& block : findCodeBlocks(text)) {
        for (auto at = block.begin; at < block.end; ++at)
            out[at] = out[at] == '\n' ? '\n' : ' ';
    }
    return out;
}

} // namespace halab::lab
