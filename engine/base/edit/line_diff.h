#pragma once

// Compares texts line by line, and carries the changes of one text over to another.

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace halab::edit {

/// Lines [from, to) of the text replace lines [originalFrom, originalTo) of the original. All are 0-based.
struct DiffHunk {
    int from = 0, to = 0, originalFrom = 0, originalTo = 0;
};

/// Returns the hunks that turn `originalLines` into `lines`. The cost is quadratic, so beyond four million comparisons
/// everything between the common prefix and suffix counts as one hunk.
template <class Lines> std::vector<DiffHunk> findHunks(const Lines& lines, const Lines& originalLines)
{
    constexpr std::size_t comparisonsMax = 4'000'000;
    const auto isSame = [&](int line, int original) {
        return *(lines.begin() + line) == *(originalLines.begin() + original);
    };
    int begin = 0, end = int(lines.size()), originalEnd = int(originalLines.size());
    while (begin < end && begin < originalEnd && isSame(begin, begin))
        ++begin;
    while (end > begin && originalEnd > begin && isSame(end - 1, originalEnd - 1))
        --end, --originalEnd;
    const int rows = end - begin, columns = originalEnd - begin;
    if (rows == 0 && columns == 0)
        return {};
    if (std::size_t(rows) * std::size_t(columns) > comparisonsMax)
        return {{begin, end, begin, originalEnd}};

    // The length of the longest common subsequence for each pair of suffixes.
    std::vector<int> common(std::size_t(rows + 1) * std::size_t(columns + 1), 0);
    const auto at = [&](int row, int column) -> int& {
        return common[std::size_t(row) * std::size_t(columns + 1) + std::size_t(column)];
    };
    for (int row = rows - 1; row >= 0; --row)
        for (int column = columns - 1; column >= 0; --column)
            at(row, column) = isSame(begin + row, begin + column) ? at(row + 1, column + 1) + 1
                                                                  : std::max(at(row + 1, column), at(row, column + 1));

    std::vector<DiffHunk> hunks;
    DiffHunk current{begin, begin, begin, begin};
    const auto finishHunk = [&] {
        if (current.from != current.to || current.originalFrom != current.originalTo)
            hunks.push_back(current);
    };
    for (int row = 0, column = 0; row < rows || column < columns;) {
        if (row < rows && column < columns && isSame(begin + row, begin + column)) {
            finishHunk();
            ++row, ++column;
            current = {begin + row, begin + row, begin + column, begin + column};
        } else if (column < columns && (row == rows || at(row, column + 1) >= at(row + 1, column))) {
            current.originalTo = begin + ++column;
        } else {
            current.to = begin + ++row;
        }
    }
    finishHunk();
    return hunks;
}

/// Returns `target` with the changes that turn `before` into `after`. Returns std::nullopt if `target` differs from
/// `before` where a change applies.
std::optional<std::string> mergeLineChanges(
    const std::string& target, const std::string& before, const std::string& after);

/// Returns `text`, an edited decodeTextFile() of `original`, with the byte order mark and the line endings of
/// `original`. Returns std::nullopt for UTF-16, and for lines that end with CR alone.
std::optional<std::string> encodeLikeOriginal(const std::string& text, const std::string& original);

/// Returns a unified diff of the file at the relative `path`, as `git apply` reads it. Empty if the texts are equal.
/// `before` is std::nullopt for a new file.
std::string formatUnifiedDiff(
    const std::string& path, const std::optional<std::string>& before, const std::string& after);

} // namespace halab::edit
