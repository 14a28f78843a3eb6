#include "lab/recording/text_delta.h"

#include "base/text.h"

#include <algorithm>
#include <string_view>

namespace halab::lab {

namespace {

constexpr std::size_t patchedBytesMax = 16UL * 1024 * 1024;

/// Returns the index of `line` near `position`, or lines.size() if it is not found there.
std::size_t findLineNear(const std::vector<std::string_view>& lines, std::size_t position, std::string_view line)
{
    constexpr std::size_t back = 8, ahead = 64; // allows for inserted and deleted lines
    const auto end = std::min(lines.size(), position + ahead);
    for (std::size_t i = position; i < end; ++i) {
        if (lines[i] == line)
            return i;
    }
    for (std::size_t i = std::min(position, lines.size()); i > 0 && position - i < back; --i) {
        if (lines[i - 1] == line)
            return i - 1;
    }
    return lines.size();
}

} // namespace

TextDelta computeTextDelta(const std::string& before, const std::string& after)
{
    const auto oldLines = splitAt<std::string_view>(before, '\n');
    TextDelta out;
    std::size_t position = 0;
    for (const auto line : splitAt<std::string_view>(after, '\n')) {
        const auto found = findLineNear(oldLines, position, line);
        auto* copiedRange = out.empty() ? nullptr : std::get_if<0>(&out.back());
        auto* newLines = out.empty() ? nullptr : std::get_if<1>(&out.back());
        if (found < oldLines.size()) {
            if (copiedRange && copiedRange->first + copiedRange->second == found)
                ++copiedRange->second;
            else
                out.emplace_back(std::pair{found, std::size_t{1}});
            position = found + 1;
            continue;
        }
        if (newLines)
            newLines->append("\n").append(line);
        else
            out.emplace_back(std::string(line));
        ++position;
    }
    return out;
}

bool applyTextDelta(const std::string& before, const TextDelta& change, std::string& out)
{
    const auto oldLines = splitAt<std::string_view>(before, '\n');
    out.clear();
    bool isFirst = true;
    const auto add = [&](std::string_view text) {
        if (!std::exchange(isFirst, false))
            out += '\n';
        out += text;
        return out.size() <= patchedBytesMax;
    };
    for (const auto& part : change) {
        if (const auto* newLines = std::get_if<1>(&part)) {
            if (!add(*newLines))
                return false;
            continue;
        }
        const auto [first, count] = std::get<0>(part);
        if (first > oldLines.size() || count > oldLines.size() - first)
            return false;
        for (std::size_t i = first; i < first + count; ++i) {
            if (!add(oldLines[i]))
                return false;
        }
    }
    return true;
}

} // namespace halab::lab
