#include "tsdb/index/sorted_strings.h"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <ranges>
#include <utility>

namespace halab::tsdb {

namespace {

/// Returns up to eight bytes of `text` from `offset` as a big-endian integer, which sorts like the bytes.
std::uint64_t sortKeyAt(std::string_view text, std::size_t offset)
{
    std::uint64_t key = 0;
    std::memcpy(&key, text.data() + offset, std::min(text.size() - offset, sizeof key));
    return __builtin_bswap64(key);
}

} // namespace

/// Returns `texts` sorted and without duplicates. For speed, the eight bytes after the common prefix are compared as
/// one integer, and whole strings are compared only on a tie. This pays off because label values usually share a prefix
/// and differ soon after it.
std::vector<std::string_view> sortUniqueStrings(const std::vector<std::string_view>& texts)
{
    auto commonPrefix = texts.empty() ? std::string_view() : texts.front();
    for (const auto text : texts)
        commonPrefix = {commonPrefix.data(),
            static_cast<std::size_t>(std::ranges::mismatch(commonPrefix, text).in1 - commonPrefix.begin())};
    std::vector<std::pair<std::uint64_t, std::string_view>> keyed;
    keyed.reserve(texts.size());
    for (const auto text : texts)
        keyed.emplace_back(sortKeyAt(text, commonPrefix.size()), text);
    std::ranges::sort(keyed);
    keyed.erase(std::ranges::unique(keyed).begin(), keyed.end());
    std::vector<std::string_view> out;
    out.reserve(keyed.size());
    for (const auto& [key, text] : keyed)
        out.push_back(text);
    return out;
}

void mergeSortedStrings(std::vector<std::string_view>& sorted, const std::vector<std::string_view>& additions)
{
    const auto oldSize = static_cast<std::ptrdiff_t>(sorted.size());
    sorted.resize(sorted.size() + additions.size());
    auto end = sorted.begin() + oldSize;
    auto destination = sorted.end();
    for (const auto text : std::views::reverse(additions)) {
        const auto insertionPoint = std::upper_bound(sorted.begin(), end, text);
        destination = std::move_backward(insertionPoint, end, destination);
        *--destination = text;
        end = insertionPoint;
    }
}

} // namespace halab::tsdb
