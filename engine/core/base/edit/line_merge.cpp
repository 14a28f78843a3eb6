#include "base/edit/line_merge.h"

#include "base/edit/line_diff.h"
#include "base/text.h"

#include <algorithm>
#include <limits>
#include <span>
#include <tuple>

namespace halab::edit {

namespace {

using MergedLines = std::vector<std::string>;

/// One version's replacement for the lines [from, to) of the base.
struct LineChange {
    MergeSide side = MergeSide::Ours;
    int from = 0, to = 0;
    std::span<const std::string> removed, added;
};

std::span<const std::string> sliceLines(const MergedLines& lines, int from, int to)
{
    return std::span(lines).subspan(std::size_t(from), std::size_t(to - from));
}

/// Returns the smallest indentation of `lines`. The dash of a list item counts as half a level.
std::size_t shallowestDepth(std::span<const std::string> lines)
{
    std::size_t out = std::numeric_limits<std::size_t>::max();
    for (const std::string& line : lines)
        if (const auto indent = line.find_first_not_of(' '); indent != std::string::npos && line[indent] != '#')
            out = std::min(out, 2 * indent + (line[indent] == '-' ? 1 : 0));
    return out;
}

/// Returns true if `later` overlaps `earlier`, or adds lines that would get another parent through it.
bool dependsOn(const LineChange& later, const LineChange& earlier)
{
    if (later.side == earlier.side || later.from != earlier.to)
        return later.from < earlier.to;
    if (later.from == earlier.from && std::ranges::equal(later.added, earlier.added))
        return true;
    const std::size_t depth = shallowestDepth(later.added);
    return depth != std::numeric_limits<std::size_t>::max() &&
        depth > std::min(shallowestDepth(earlier.removed), shallowestDepth(earlier.added));
}

/// Returns the lines [from, to) of `base` with those of `changes` that `side` has made.
MergedLines applySide(const MergedLines& base, std::span<const LineChange> changes, MergeSide side, int from, int to)
{
    MergedLines out;
    const auto append = [&](std::span<const std::string> lines) { out.insert(out.end(), lines.begin(), lines.end()); };
    for (const LineChange& change : changes)
        if (change.side == side) {
            append(sliceLines(base, from, change.from));
            append(change.added);
            from = change.to;
        }
    append(sliceLines(base, from, to));
    return out;
}

} // namespace

LineMerge mergeLines(const std::string& base, const std::string& ours, const std::string& theirs, MergeSide winner)
{
    const MergedLines old = splitAt(base, '\n'), ourLines = splitAt(ours, '\n'), theirLines = splitAt(theirs, '\n');
    std::vector<LineChange> changes;
    for (const auto& [side, lines] : {std::pair{MergeSide::Ours, &ourLines}, {MergeSide::Theirs, &theirLines}})
        for (const DiffHunk& hunk : findHunks(*lines, old))
            changes.push_back({.side = side,
                .from = hunk.originalFrom,
                .to = hunk.originalTo,
                .removed = sliceLines(old, hunk.originalFrom, hunk.originalTo),
                .added = sliceLines(*lines, hunk.from, hunk.to)});
    // Of two insertions at one place, the deeper one continues the lines above it.
    std::ranges::stable_sort(changes, [](const LineChange& a, const LineChange& b) {
        return std::tuple(a.from, a.to, shallowestDepth(b.added)) < std::tuple(b.from, b.to, shallowestDepth(a.added));
    });

    LineMerge out;
    MergedLines merged;
    int copiedTo = 0, ourShift = 0;
    for (auto first = changes.begin(); first != changes.end();) {
        auto last = first + 1;
        while (last != changes.end() &&
            std::any_of(first, last, [&](const LineChange& earlier) { return dependsOn(*last, earlier); }))
            ++last;
        const std::span<const LineChange> group(first, last);
        const int from = first->from, to = std::ranges::max(group, {}, &LineChange::to).to;
        const MergedLines ourPart = applySide(old, group, MergeSide::Ours, from, to),
                          theirPart = applySide(old, group, MergeSide::Theirs, from, to);
        if (group.size() > 1 && ourPart != theirPart)
            out.conflicts.push_back({.line = from + ourShift + 1, .ours = ourPart, .theirs = theirPart});
        std::ranges::copy(sliceLines(old, copiedTo, from), std::back_inserter(merged));
        const MergeSide side = group.size() > 1 ? winner : first->side;
        std::ranges::copy(side == MergeSide::Ours ? ourPart : theirPart, std::back_inserter(merged));
        ourShift += int(ourPart.size()) - (to - from);
        copiedTo = to;
        first = last;
    }
    std::ranges::copy(sliceLines(old, copiedTo, int(old.size())), std::back_inserter(merged));
    out.text = joined(merged, "\n");
    return out;
}

std::vector<LineConflict> listLineDifferences(const std::string& ours, const std::string& theirs)
{
    const MergedLines ourLines = splitAt(ours, '\n'), theirLines = splitAt(theirs, '\n');
    std::vector<LineConflict> out;
    for (const DiffHunk& hunk : findHunks(ourLines, theirLines))
        out.push_back({.line = hunk.from + 1,
            .ours = {ourLines.begin() + hunk.from, ourLines.begin() + hunk.to},
            .theirs = {theirLines.begin() + hunk.originalFrom, theirLines.begin() + hunk.originalTo}});
    return out;
}

} // namespace halab::edit
