#include "base/edit/line_diff.h"

#include "base/text.h"
#include "base/text_file.h"

#include <algorithm>

namespace halab::edit {

namespace {

using DiffLines = std::vector<std::string_view>;

void appendDiffLines(std::string& out, char sign, const DiffLines& lines, int from, int to)
{
    for (int i = from; i < to; ++i) {
        const std::string_view line = lines[std::size_t(i)];
        out += sign + std::string(line) + (line.ends_with('\n') ? "" : "\n\\ No newline at end of file\n");
    }
}

std::string formatDiffRange(int from, int to)
{
    return std::to_string(to > from ? from + 1 : from) + "," + std::to_string(to - from);
}

/// Quotes a path as git does if it has a character that would end it.
std::string quoteDiffPath(const std::string& path)
{
    if (path.find_first_of("\"\\\n\t") == std::string::npos)
        return path;
    std::string out = "\"";
    for (const char c : path)
        out += c == '\n' ? "\\n" : c == '\t' ? "\\t" : c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
    return out + '"';
}

} // namespace

std::vector<std::string_view> splitKeepingBreaks(std::string_view text)
{
    DiffLines out;
    for (std::size_t begin = 0; begin < text.size();) {
        const std::size_t end = std::min(text.find('\n', begin), text.size() - 1) + 1;
        out.push_back(text.substr(begin, end - begin));
        begin = end;
    }
    return out;
}

int followLine(std::string_view before, std::string_view after, int line)
{
    int shift = 0;
    if (before != after)
        for (const DiffHunk& hunk :
            findHunksOfBytes(splitKeepingBreaks(std::string(after) + (after.ends_with('\n') ? "" : "\n")),
                splitKeepingBreaks(std::string(before) + (before.ends_with('\n') ? "" : "\n"))))
            if (hunk.originalTo < line)
                shift = hunk.to - hunk.originalTo;
    return line + shift;
}

std::optional<std::string> mergeLineChanges(
    const std::string& target, const std::string& before, const std::string& after)
{
    if (target == before)
        return after;
    const auto old = splitAt(before, '\n'), updated = splitAt(after, '\n');
    auto lines = splitAt(target, '\n');
    const auto differences = findHunks(lines, old);
    auto changes = findHunks(updated, old);
    std::ranges::reverse(changes); // so that the line numbers of the remaining ones stay valid
    for (const DiffHunk& change : changes) {
        int shift = 0;
        for (const DiffHunk& difference : differences) {
            if (difference.originalTo <= change.originalFrom)
                shift = difference.to - difference.originalTo;
            else if (difference.originalFrom < change.originalTo)
                return std::nullopt;
        }
        const auto gap =
            lines.erase(lines.begin() + change.originalFrom + shift, lines.begin() + change.originalTo + shift);
        lines.insert(gap, updated.begin() + change.from, updated.begin() + change.to);
    }
    return joined(lines, "\n");
}

std::optional<std::string> encodeLikeOriginal(const std::string& text, const std::string& original)
{
    std::string out = original.starts_with("\xEF\xBB\xBF") ? original.substr(0, 3) : "";
    std::string decoded = original.substr(out.size());
    const auto raw = splitKeepingBreaks(std::string_view(original).substr(out.size()));
    const auto lines = splitKeepingBreaks(text);
    replaceAll(decoded, "\r\n", "\n");
    if (decoded != decodeTextFile(original))
        return std::nullopt;
    const bool usesCrLf = !raw.empty() && raw.front().ends_with("\r\n");
    auto next = raw.begin();
    for (const DiffHunk& hunk : findHunks(lines, splitKeepingBreaks(decoded))) {
        out += joined(DiffLines(next, raw.begin() + hunk.originalFrom), "");
        for (int line = hunk.from, old = hunk.originalFrom; line < hunk.to; ++line, ++old) {
            const bool keepsEnding = old < hunk.originalTo && raw[std::size_t(old)].ends_with('\n');
            std::string added(lines[std::size_t(line)]);
            if (keepsEnding ? raw[std::size_t(old)].ends_with("\r\n") : usesCrLf)
                replaceAll(added, "\n", "\r\n");
            out += added;
        }
        next = raw.begin() + hunk.originalTo;
    }
    return out + joined(DiffLines(next, raw.end()), "");
}

std::string formatUnifiedDiff(const std::string& path, const std::optional<std::string>& before,
    const std::optional<std::string>& after, const std::function<bool(std::string_view)>& isAvoided)
{
    constexpr int context = 3;
    const auto old = before ? splitKeepingBreaks(*before) : DiffLines();
    const auto updated = after ? splitKeepingBreaks(*after) : DiffLines();
    const auto hunks = findHunks(updated, old);
    if (hunks.empty())
        return {};
    std::string out = "--- " + (before ? quoteDiffPath("a/" + path) : "/dev/null") + "\n+++ " +
        (after ? quoteDiffPath("b/" + path) : "/dev/null") + "\n";
    // Counts the lines of context from `line` on, in the direction of `step`.
    const auto countContext = [&](int line, int step) {
        int count = 0;
        for (; count < context && line >= 0 && line < std::ssize(old); line += step, ++count)
            if (isAvoided && isAvoided(old[std::size_t(line)]))
                break;
        return count;
    };
    // git applies a hunk without trailing context only at the end of the file.
    const auto countBelow = [&](const DiffHunk& hunk) {
        return std::max(countContext(hunk.originalTo, +1), hunk.originalTo < std::ssize(old) ? 1 : 0);
    };
    // git takes the position after the first line for the start of the file.
    const auto countAbove = [&](const DiffHunk& hunk) {
        return std::max(countContext(hunk.originalFrom - 1, -1), old.size() == 1 ? hunk.originalFrom : 0);
    };
    for (std::size_t first = 0, last = 0; first < hunks.size(); first = ++last) {
        while (last + 1 < hunks.size() &&
            hunks[last + 1].originalFrom - hunks[last].originalTo <=
                countBelow(hunks[last]) + countAbove(hunks[last + 1]))
            ++last;
        const int above = countAbove(hunks[first]), below = countBelow(hunks[last]);
        out += "@@ -" + formatDiffRange(hunks[first].originalFrom - above, hunks[last].originalTo + below) + " +" +
            formatDiffRange(hunks[first].from - above, hunks[last].to + below) + " @@\n";
        int line = hunks[first].originalFrom - above;
        for (std::size_t i = first; i <= last; ++i) {
            appendDiffLines(out, ' ', old, line, hunks[i].originalFrom);
            appendDiffLines(out, '-', old, hunks[i].originalFrom, hunks[i].originalTo);
            appendDiffLines(out, '+', updated, hunks[i].from, hunks[i].to);
            line = hunks[i].originalTo;
        }
        appendDiffLines(out, ' ', old, line, line + below);
    }
    return out;
}

} // namespace halab::edit
