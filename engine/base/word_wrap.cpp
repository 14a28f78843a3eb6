#include "base/word_wrap.h"

#include <algorithm>
#include <utility>

namespace halab {

namespace {
std::size_t processWrapColumns = wrapColumnsMax;
} // namespace

void limitWrapColumns(std::size_t columns) { processWrapColumns = std::min(columns, wrapColumnsMax); }

std::size_t wrapColumns() { return processWrapColumns; }

std::string wrapWithPrefix(const std::string& prefix, std::string_view text, std::optional<std::size_t> indent)
{
    const std::size_t columns = wrapColumns();
    std::string out, line, margin = prefix;
    while (!text.empty()) {
        const auto word = text.substr(0, text.find_first_of(" \n"));
        text.remove_prefix(std::min(word.size() + 1, text.size()));
        if (!line.empty() && margin.size() + line.size() + word.size() >= columns) {
            out += margin + std::exchange(line, {}) + "\n";
            margin.assign(indent.value_or(prefix.size()), ' ');
        }
        line += (line.empty() ? "" : " ") + std::string(word);
    }
    return line.empty() ? out : out + margin + line + "\n";
}

} // namespace halab
