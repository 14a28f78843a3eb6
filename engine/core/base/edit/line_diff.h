#pragma once

// Compares texts line by line, and carries the changes of one text over to another.

#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace halab::edit {

/// Lines [from, to) of the text replace lines [originalFrom, originalTo) of the original. All are 0-based.
struct DiffHunk {
    int from = 0, to = 0, originalFrom = 0, originalTo = 0;
};

/// Returns the hunks that turn `originalLines` into `lines`, by Myers' algorithm. They are minimal unless thousands of
/// lines have moved, and the time is bounded. A line that both texts keep is matched as early as possible.
std::vector<DiffHunk> findHunksOfBytes(
    std::span<const std::string_view> lines, std::span<const std::string_view> originalLines);

/// Like findHunksOfBytes(), for lists of any type of string.
template <class Lines> std::vector<DiffHunk> findHunks(const Lines& lines, const Lines& originalLines)
{
    const auto viewBytes = [](const Lines& list) {
        std::vector<std::string_view> out;
        out.reserve(std::size_t(list.size()));
        for (const auto& line : list)
            out.emplace_back(
                reinterpret_cast<const char*>(line.data()), std::size_t(line.size()) * sizeof(*line.data()));
        return out;
    };
    return findHunksOfBytes(viewBytes(lines), viewBytes(originalLines));
}

/// Splits `text` into lines that keep their line breaks.
std::vector<std::string_view> splitKeepingBreaks(std::string_view text);

/// Returns the 1-based line of `after` to which `line` of `before` has moved.
int followLine(std::string_view before, std::string_view after, int line);

/// Returns `target` with the changes that turn `before` into `after`. Returns std::nullopt if `target` differs from
/// `before` where a change applies.
std::optional<std::string> mergeLineChanges(
    const std::string& target, const std::string& before, const std::string& after);

/// Returns `text`, an edited decodeTextFile() of `original`, with the byte order mark and the line endings of
/// `original`. Returns std::nullopt for UTF-16, and for lines that end with CR alone.
std::optional<std::string> encodeLikeOriginal(const std::string& text, const std::string& original);

/// Returns a unified diff of the file at the relative `path`, as `git apply` reads it. Empty if the texts are equal.
/// `before` is std::nullopt for a new file, and `after` for a removed one. The context ends before each line for which
/// `isAvoided` returns true, unless git needs that line to place a change.
std::string formatUnifiedDiff(const std::string& path, const std::optional<std::string>& before,
    const std::optional<std::string>& after, const std::function<bool(std::string_view)>& isAvoided = {});

} // namespace halab::edit
