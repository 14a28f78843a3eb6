#include "tsdb/index/sorted_texts.h"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <ranges>
#include <utility>

namespace halab::tsdb {

namespace sorted_texts_detail {

/// Returns up to eight bytes of `text` from `offset` as a big-endian integer, which sorts like the bytes.
std::uint64_t keyOf(std::string_view text, std::size_t at)
{
    std::uint64_t key = 0;
    std::memcpy(&key, text.data() + at, std::min(text.size() - at, sizeof key));
    return __builtin_bswap64(key);
}

} // namespace sorted_texts_detail

/// Label values usually share a prefix and differ soon after it, so the bytes after the prefix are first compared as
/// integers.
std::vector<std::string_view> sortedTexts(const std::vector<std::string_view>& texts)
{
    auto same = texts.empty() ? std::string_view() : texts.front();
    for (const auto text : texts)
        same = {same.data(), static_cast<std::size_t>(std::ranges::mismatch(same, text).in1 - same.begin())};
    std::vector<std::pair<std::uint64_t, std::string_view>> keyed;
    keyed.reserve(texts.size());
    for (const auto text : texts)
        keyed.emplace_back(sorted_texts_detail::keyOf(text, same.size()), text);
    std::sort(keyed.begin(), keyed.end());
    keyed.erase(std::unique(keyed.begin(), keyed.end()), keyed.end());
    std::vector<std::string_view> out;
    out.reserve(keyed.size());
    for (const auto& [key, text] : keyed)
        out.push_back(text);
    return out;
}

void mergeTexts(std::vector<std::string_view>& all, const std::vector<std::string_view>& more)
{
    const auto known = static_cast<std::ptrdiff_t>(all.size());
    all.resize(all.size() + more.size());
    auto end = all.begin() + known;
    auto place = all.end();
    for (const auto text : std::views::reverse(more)) {
        const auto at = std::upper_bound(all.begin(), end, text);
        place = std::move_backward(at, end, place);
        *--place = text;
        end = at;
    }
}

} // namespace halab::tsdb
