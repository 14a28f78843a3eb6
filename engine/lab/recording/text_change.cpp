#include "lab/recording/text_change.h"

#include <algorithm>
#include <string_view>

namespace halab::lab {

namespace text_change_detail {

constexpr std::size_t bytesMax = 16UL * 1024 * 1024;

/// Splits `text` at line breaks. Always returns one more element than there are breaks.
std::vector<std::string_view> linesOf(std::string_view text)
{
    std::vector<std::string_view> out;
    out.reserve(static_cast<std::size_t>(std::ranges::count(text, '\n')) + 1);
    for (auto end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
        out.push_back(text.substr(0, end));
        text.remove_prefix(end + 1);
    }
    out.push_back(text);
    return out;
}

/// Returns the index of `line` near `position`, or lines.size() if it is not found there.
std::size_t near(const std::vector<std::string_view>& lines, std::size_t place, std::string_view line)
{
    constexpr std::size_t back = 8, ahead = 64; // allows for inserted and deleted lines
    const auto end = std::min(lines.size(), place + ahead);
    for (std::size_t i = place; i < end; ++i) {
        if (lines[i] == line)
            return i;
    }
    for (std::size_t i = std::min(place, lines.size()); i > 0 && place - i < back; --i) {
        if (lines[i - 1] == line)
            return i - 1;
    }
    return lines.size();
}

} // namespace text_change_detail

TextChange changeOf(const std::string& before, const std::string& now)
{
    const auto old = text_change_detail::linesOf(before);
    TextChange out;
    std::size_t place = 0;
    for (const auto line : text_change_detail::linesOf(now)) {
        const auto found = text_change_detail::near(old, place, line);
        auto* run = out.empty() ? nullptr : std::get_if<0>(&out.back());
        auto* fresh = out.empty() ? nullptr : std::get_if<1>(&out.back());
        if (found < old.size()) {
            if (run && run->first + run->second == found)
                ++run->second;
            else
                out.emplace_back(std::pair{found, std::size_t{1}});
            place = found + 1;
            continue;
        }
        if (fresh)
            fresh->append("\n").append(line);
        else
            out.emplace_back(std::string(line));
        ++place;
    }
    return out;
}

bool applyChange(const std::string& before, const TextChange& change, std::string& out)
{
    const auto old = text_change_detail::linesOf(before);
    out.clear();
    bool isFirst = true;
    const auto add = [&](std::string_view text) {
        if (!std::exchange(isFirst, false))
            out += '\n';
        out += text;
        return out.size() <= text_change_detail::bytesMax;
    };
    for (const auto& part : change) {
        if (const auto* fresh = std::get_if<1>(&part)) {
            if (!add(*fresh))
                return false;
            continue;
        }
        const auto [first, count] = std::get<0>(part);
        if (first > old.size() || count > old.size() - first)
            return false;
        for (std::size_t i = first; i < first + count; ++i) {
            if (!add(old[i]))
                return false;
        }
    }
    return true;
}

} // namespace halab::lab
