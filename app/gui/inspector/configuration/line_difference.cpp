#include "gui/inspector/configuration/line_difference.h"

#include <algorithm>
#include <vector>

namespace halab::app {

namespace {

/// Lines [from, to) of the text replace lines [originalFrom, originalTo) of the original.
struct DiffHunk {
    int from = 0, to = 0, originalFrom = 0, originalTo = 0;
};

/// The maximum number of line comparisons in a diff, whose cost is quadratic. Beyond this limit, everything between the
/// common prefix and suffix counts as one hunk.
constexpr qsizetype comparisonsMax = 4'000'000;

QList<DiffHunk> findHunks(const QStringList& lines, const QStringList& originalLines)
{
    int begin = 0, end = int(lines.size()), originalEnd = int(originalLines.size());
    while (begin < end && begin < originalEnd && lines[begin] == originalLines[begin])
        ++begin;
    while (end > begin && originalEnd > begin && lines[end - 1] == originalLines[originalEnd - 1])
        --end, --originalEnd;
    const qsizetype rows = end - begin, columns = originalEnd - begin;
    if (rows == 0 && columns == 0)
        return {};
    if (rows * columns > comparisonsMax)
        return {{begin, end, begin, originalEnd}};
    // The length of the longest common subsequence for each pair of suffixes.
    std::vector<int> common(std::size_t((rows + 1) * (columns + 1)), 0);
    const auto at = [&](qsizetype row, qsizetype column) -> int& {
        return common[std::size_t(row * (columns + 1) + column)];
    };
    for (auto row = rows - 1; row >= 0; --row)
        for (auto column = columns - 1; column >= 0; --column)
            at(row, column) = lines[begin + row] == originalLines[begin + column]
                ? at(row + 1, column + 1) + 1
                : std::max(at(row + 1, column), at(row, column + 1));
    QList<DiffHunk> hunks;
    DiffHunk current{begin, begin, begin, begin};
    const auto finishHunk = [&] {
        if (current.from != current.to || current.originalFrom != current.originalTo)
            hunks << current;
    };
    for (qsizetype row = 0, column = 0; row < rows || column < columns;) {
        if (row < rows && column < columns && lines[begin + row] == originalLines[begin + column]) {
            finishHunk();
            ++row, ++column;
            current = {int(begin + row), int(begin + row), int(begin + column), int(begin + column)};
        } else if (column < columns && (row == rows || at(row, column + 1) >= at(row + 1, column))) {
            current.originalTo = int(begin + ++column);
        } else {
            current.to = int(begin + ++row);
        }
    }
    finishHunk();
    return hunks;
}

} // namespace

int LineDifference::count() const
{
    int removedCount = 0;
    for (const auto& hunk : removed)
        removedCount += int(hunk.lines.size());
    return std::max(int(changed.size()), removedCount);
}

LineDifference diffLines(const QString& text, const QString& original)
{
    if (text == original)
        return {};
    LineDifference difference;
    const auto originalLines = original.split(u'\n');
    for (const auto& hunk : findHunks(text.split(u'\n'), originalLines)) {
        for (int line = hunk.from; line < hunk.to; ++line)
            difference.changed << line;
        if (hunk.originalTo > hunk.originalFrom)
            difference.removed << LineDifference::Removed{
                hunk.from - 1, originalLines.mid(hunk.originalFrom, hunk.originalTo - hunk.originalFrom)};
    }
    return difference;
}

QString revertHunk(const QString& text, const QString& original, int line)
{
    auto lines = text.split(u'\n');
    const auto originalLines = original.split(u'\n');
    for (const auto& hunk : findHunks(lines, originalLines)) {
        const bool containsLine =
            hunk.from == hunk.to ? line == std::max(0, hunk.from - 1) : line >= hunk.from && line < hunk.to;
        if (!containsLine)
            continue;
        lines = lines.mid(0, hunk.from) + originalLines.mid(hunk.originalFrom, hunk.originalTo - hunk.originalFrom) +
            lines.mid(hunk.to);
        break;
    }
    return lines.join(u'\n');
}

} // namespace halab::app
