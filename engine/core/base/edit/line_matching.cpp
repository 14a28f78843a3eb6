// Finds the lines that two texts have in common. See Myers, "An O(ND) Difference Algorithm and Its Variations" (1986),
// section 4b.

#include "base/edit/line_diff.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <unordered_map>
#include <utility>

namespace halab::edit {

namespace {

/// Lines as numbers. Equal lines have the same number.
using LineNumbers = std::vector<int>;
using LineSpan = std::span<const int>;

/// Finds a common subsequence, in space that is linear in the input.
class SubsequenceSearch {
public:
    LineNumbers run(LineSpan left, LineSpan right) &&
    {
        std::vector<std::pair<LineSpan, LineSpan>> pending{{left, right}};
        while (!pending.empty()) {
            auto [first, second] = pending.back();
            pending.pop_back();
            const auto same = std::size_t(std::ranges::mismatch(first, second).in1 - first.begin());
            m_common.insert(m_common.end(), first.begin(), first.begin() + std::ptrdiff_t(same));
            first = first.subspan(same);
            second = second.subspan(same);
            if (first.empty() || second.empty())
                continue;
            std::size_t tail = 0;
            while (tail < std::min(first.size(), second.size()) &&
                first[first.size() - 1 - tail] == second[second.size() - 1 - tail])
                ++tail;
            Point split{first.size() - tail, second.size() - tail};
            if (tail == 0 && m_stepsLeft > 0)
                split = findSplit(first, second);
            if (split.x == first.size() && split.y == second.size())
                continue;
            pending.emplace_back(first.subspan(split.x), second.subspan(split.y));
            pending.emplace_back(first.first(split.x), second.first(split.y));
        }
        return std::move(m_common);
    }

private:
    struct Point {
        std::size_t x, y;
    };

    /// The edits that one search tries from each end. After that it settles for the point that it has got furthest to.
    static constexpr int editsMax = 1024;

    /// Returns a point on a shortest edit path. The lists must differ in their first and in their last lines.
    Point findSplit(LineSpan first, LineSpan second)
    {
        const int width = int(first.size()), height = int(second.size());
        const int limit = std::min(editsMax, width + height);
        // The furthest x on each diagonal x - y, counted from the start and from the end. -1 if it is not reached.
        std::array<std::vector<int>, 2> reach;
        reach.fill(std::vector<int>(std::size_t(limit) * 2 + 3, -1));
        const auto at = [&](int side, int diagonal) -> int& {
            return *(reach.at(std::size_t(side)).begin() + limit + 1 + diagonal);
        };
        const auto isSame = [&](int side, int x, int y) {
            return side == 0 ? first[std::size_t(x)] == second[std::size_t(y)]
                             : first[std::size_t(width - 1 - x)] == second[std::size_t(height - 1 - y)];
        };
        Point furthest{0, 0};
        for (int edits = 0; edits <= limit && (m_stepsLeft > 0 || edits < 2); ++edits) {
            for (const int side : {0, 1}) {
                for (int diagonal = -edits; diagonal <= edits; diagonal += 2) {
                    const int left = at(side, diagonal - 1), above = at(side, diagonal + 1);
                    int x = edits == 0 ? 0 : at(side, diagonal);
                    if (left >= 0 && left < width)
                        x = std::max(x, left + 1);
                    if (above >= 0 && above - diagonal <= height)
                        x = std::max(x, above);
                    if (x < 0)
                        continue;
                    const int start = x;
                    while (x < width && x - diagonal < height && isSame(side, x, x - diagonal))
                        ++x;
                    m_stepsLeft -= 1 + x - start;
                    at(side, diagonal) = x;
                    const Point point{std::size_t(x), std::size_t(x - diagonal)};
                    const int opposite = width - height - diagonal;
                    if (opposite >= -limit && opposite <= limit && at(1 - side, opposite) >= width - x &&
                        at(1 - side, opposite) >= 0)
                        return side == 0 ? point : Point{first.size() - point.x, second.size() - point.y};
                    if (side == 0 && point.x + point.y > furthest.x + furthest.y)
                        furthest = point;
                }
            }
        }
        return furthest;
    }

    LineNumbers m_common;
    std::int64_t m_stepsLeft = 100'000'000; ///< After these, what is not compared yet counts as changed.
};

/// Returns the lines of `own` that also occur in `other`. No other line can be common to both.
LineNumbers keepSharedLines(LineNumbers own, const LineNumbers& other, std::size_t distinctCount)
{
    std::vector<bool> occurs(distinctCount);
    for (const int line : other)
        occurs[std::size_t(line)] = true;
    std::erase_if(own, [&](int line) { return !occurs[std::size_t(line)]; });
    return own;
}

} // namespace

std::vector<DiffHunk> findHunksOfBytes(
    std::span<const std::string_view> lines, std::span<const std::string_view> originalLines)
{
    const auto begin = std::size_t(std::ranges::mismatch(lines, originalLines).in1 - lines.begin());
    lines = lines.subspan(begin);
    originalLines = originalLines.subspan(begin);
    while (!lines.empty() && !originalLines.empty() && lines.back() == originalLines.back()) {
        lines = lines.first(lines.size() - 1);
        originalLines = originalLines.first(originalLines.size() - 1);
    }

    std::unordered_map<std::string_view, int> numbers(lines.size());
    const auto toNumbers = [&](std::span<const std::string_view> texts) {
        LineNumbers out;
        out.reserve(texts.size());
        for (const std::string_view text : texts)
            out.push_back(numbers.try_emplace(text, int(numbers.size())).first->second);
        return out;
    };
    const LineNumbers updated = toNumbers(lines);
    const LineNumbers old = toNumbers(originalLines);
    LineNumbers common = SubsequenceSearch().run(
        keepSharedLines(updated, old, numbers.size()), keepSharedLines(old, updated, numbers.size()));
    common.push_back(-1); // matches no line, and so ends the last hunk

    std::vector<DiffHunk> hunks;
    const auto skipTo = [](const LineNumbers& list, int from, int line) {
        return int(std::find(list.begin() + from, list.end(), line) - list.begin());
    };
    const int offset = int(begin);
    int from = 0, originalFrom = 0;
    for (const int line : common) {
        const int to = skipTo(updated, from, line), originalTo = skipTo(old, originalFrom, line);
        if (to > from || originalTo > originalFrom)
            hunks.push_back({offset + from, offset + to, offset + originalFrom, offset + originalTo});
        from = to + 1;
        originalFrom = originalTo + 1;
    }
    return hunks;
}

} // namespace halab::edit
