#include "gui/inspector/configuration/line_difference.h"

#include "base/edit/line_diff.h"

#include <algorithm>
#include <vector>

namespace halab::app {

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
    for (const auto& hunk : edit::findHunks(text.split(u'\n'), originalLines)) {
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
    for (const auto& hunk : edit::findHunks(lines, originalLines)) {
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
