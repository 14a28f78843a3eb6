#include "gui/inspector/configuration/line_difference.h"

#include <algorithm>
#include <vector>

namespace halab::app {

namespace {

/// Lines [from, to) of the text replace lines [originalFrom, originalTo) of the original.
struct Place {
    int from = 0, to = 0, otherFrom = 0, otherTo = 0;
};

/// Limits the quadratic diff. Beyond it, everything between the common prefix and suffix counts as one hunk.
constexpr qsizetype comparisonsMax = 4'000'000;

QList<Place> placesOf(const QStringList& lines, const QStringList& others)
{
    int begin = 0, end = int(lines.size()), otherEnd = int(others.size());
    while (begin < end && begin < otherEnd && lines[begin] == others[begin])
        ++begin;
    while (end > begin && otherEnd > begin && lines[end - 1] == others[otherEnd - 1])
        --end, --otherEnd;
    const qsizetype rows = end - begin, columns = otherEnd - begin;
    if (rows == 0 && columns == 0)
        return {};
    if (rows * columns > comparisonsMax)
        return {{begin, end, begin, otherEnd}};
    // The length of the longest common subsequence for each pair of suffixes.
    std::vector<int> common(std::size_t((rows + 1) * (columns + 1)), 0);
    const auto at = [&](qsizetype row, qsizetype column) -> int& {
        return common[std::size_t(row * (columns + 1) + column)];
    };
    for (auto row = rows - 1; row >= 0; --row)
        for (auto column = columns - 1; column >= 0; --column)
            at(row, column) = lines[begin + row] == others[begin + column]
                ? at(row + 1, column + 1) + 1
                : std::max(at(row + 1, column), at(row, column + 1));
    QList<Place> places;
    Place open{begin, begin, begin, begin};
    const auto close = [&] {
        if (open.from != open.to || open.otherFrom != open.otherTo)
            places << open;
    };
    for (qsizetype row = 0, column = 0; row < rows || column < columns;) {
        if (row < rows && column < columns && lines[begin + row] == others[begin + column]) {
            close();
            ++row, ++column;
            open = {int(begin + row), int(begin + row), int(begin + column), int(begin + column)};
        } else if (column < columns && (row == rows || at(row, column + 1) >= at(row + 1, column))) {
            open.otherTo = int(begin + ++column);
        } else {
            open.to = int(begin + ++row);
        }
    }
    close();
    return places;
}

} // namespace

int LineDifference::count() const
{
    int gone = 0;
    for (const auto& place : removed)
        gone += int(place.lines.size());
    return std::max(int(changed.size()), gone);
}

LineDifference differenceOf(const QString& text, const QString& other)
{
    if (text == other)
        return {};
    LineDifference difference;
    const auto others = other.split(u'\n');
    for (const auto& place : placesOf(text.split(u'\n'), others)) {
        for (int line = place.from; line < place.to; ++line)
            difference.changed << line;
        if (place.otherTo > place.otherFrom)
            difference.removed << LineDifference::Removed{
                place.from - 1, others.mid(place.otherFrom, place.otherTo - place.otherFrom)};
    }
    return difference;
}

QString putBack(const QString& text, const QString& other, int line)
{
    auto lines = text.split(u'\n');
    const auto others = other.split(u'\n');
    for (const auto& place : placesOf(lines, others)) {
        const bool isIt =
            place.from == place.to ? line == std::max(0, place.from - 1) : line >= place.from && line < place.to;
        if (!isIt)
            continue;
        lines = lines.mid(0, place.from) + others.mid(place.otherFrom, place.otherTo - place.otherFrom) +
            lines.mid(place.to);
        break;
    }
    return lines.join(u'\n');
}

} // namespace halab::app
