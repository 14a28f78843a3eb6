#include "pairing/undo/file_undo.h"

#include "base/edit/annotated_line.h"
#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/text.h"
#include "pairing/draft.h"
#include "redact/messages.h"

#include <algorithm>

namespace halab::pairing {

namespace {

using TextPieces = std::vector<std::string_view>;

/// Returns the text that the pieces [from, to) of `text` cover.
std::string_view coverPieces(std::string_view text, const TextPieces& pieces, int from, int to)
{
    const auto offsetOf = [&](int index) {
        return index < int(pieces.size()) ? std::size_t(pieces[std::size_t(index)].data() - text.data()) : text.size();
    };
    return text.substr(offsetOf(from), offsetOf(to) - offsetOf(from));
}

/// Splits `text` into words, runs of spaces and single signs.
TextPieces splitIntoTokens(std::string_view text)
{
    constexpr std::string_view signs = " \t\n\"',[]{}=\\";
    TextPieces out;
    while (!text.empty()) {
        const std::size_t end = text.front() == ' ' ? text.find_first_not_of(' ') : text.find_first_of(signs);
        out.push_back(text.substr(0, std::max<std::size_t>(end, 1)));
        text.remove_prefix(out.back().size());
    }
    return out;
}

/// Returns the shortest single splice that turns `updated` into `old`.
TextSplice makeShortestSplice(std::string_view old, std::string_view updated)
{
    const auto head = std::size_t(std::ranges::mismatch(old, updated).in1 - old.begin());
    old.remove_prefix(head);
    updated.remove_prefix(head);
    while (!old.empty() && !updated.empty() && old.back() == updated.back()) {
        old.remove_suffix(1);
        updated.remove_suffix(1);
    }
    return {head, updated.size(), std::string(old)};
}

/// Returns the splices that turn `updated` into `old`. They replace single words, so a secret beside one stays out.
std::vector<TextSplice> makeWordSplices(std::string_view old, std::string_view updated)
{
    std::vector<TextSplice> out;
    const auto oldTokens = splitIntoTokens(old), tokens = splitIntoTokens(updated);
    for (const edit::DiffHunk& hunk : edit::findHunks(tokens, oldTokens)) {
        const auto added = coverPieces(updated, tokens, hunk.from, hunk.to);
        out.push_back(makeShortestSplice(coverPieces(old, oldTokens, hunk.originalFrom, hunk.originalTo), added));
        out.back().offset += std::size_t(added.data() - updated.data());
    }
    return out;
}

/// Returns a short hash of each line. Of a secret, it covers only the length, so it cannot confirm a guess.
std::vector<std::string> hashFileLines(const std::string& file, const std::string& text)
{
    const auto secrets = redact::findSecretsInFiles({{file, text}});
    std::vector<std::string> out;
    for (const std::string_view line : edit::splitKeepingBreaks(text))
        out.push_back(formatRecordHash(digestFile(secrets.replaceIn(line) + std::to_string(line.size())) >> 8U));
    return out;
}

/// Splices may overlap, and may reach beyond the text.
std::string applySplices(std::string_view text, std::vector<TextSplice> splices)
{
    std::ranges::stable_sort(splices, {}, &TextSplice::offset);
    std::string out;
    std::size_t next = 0;
    for (const TextSplice& splice : splices) {
        out.append(text.substr(next, std::max(next, splice.offset) - next)).append(splice.text);
        next = std::clamp(splice.offset + splice.length, next, text.size());
    }
    return out.append(text.substr(next));
}

/// Finds the lines that a patch has left in a file that was edited since.
class HunkFinder {
public:
    HunkFinder(const std::string& file, const std::string& text, const std::vector<std::string>& recordedHashes)
        : m_lines(edit::splitKeepingBreaks(text))
    {
        auto edits = edit::findHunks(hashFileLines(file, text), recordedHashes);
        const int end = int(m_lines.size()), recordedEnd = int(recordedHashes.size());
        edits.push_back({end, end, recordedEnd, recordedEnd});
        for (const edit::DiffHunk& change : edits) {
            while (int(m_places.size()) < change.originalFrom)
                m_places.push_back({change.from - change.originalFrom + int(m_places.size()), true});
            m_places.resize(std::size_t(change.originalTo), {change.from, false});
        }
        m_places.push_back({end, true});
    }

    const TextPieces& lines() const { return m_lines; }
    /// Returns the index of the line that stands where `hunk` began, also if that line was edited.
    int startOf(const UndoHunk& hunk) const { return m_places.at(std::min(hunk.from, m_places.size() - 1)).line; }

    /// Returns true if all lines of `hunk` are unchanged and together, beside at least one of their old neighbours.
    bool isIntact(const UndoHunk& hunk) const
    {
        if (hunk.from > hunk.to || hunk.to >= m_places.size())
            return false;
        const int shift = startOf(hunk) - int(hunk.from);
        const auto isInPlace = [&](std::size_t index) {
            return m_places[index].isUnchanged && m_places[index].line == int(index) + shift;
        };
        for (std::size_t index = hunk.from; index < hunk.to; ++index)
            if (!isInPlace(index))
                return false;
        const bool keepsPrevious = hunk.from == 0 ? shift == 0 : isInPlace(hunk.from - 1);
        return isInPlace(hunk.to) || (keepsPrevious && !isContinued(startOf(hunk), int(hunk.to) + shift));
    }

private:
    struct Place {
        int line;
        bool isUnchanged;
    };

    /// Returns true if the text after the lines [from, to) is nested in them, and would get another parent.
    bool isContinued(int from, int to) const
    {
        const auto hasContent = [](std::string_view line) {
            return !trimmed(line, asciiSpace).empty() && !edit::isComment(line);
        };
        const auto depthOf = [](std::string_view line) {
            return std::pair(edit::indentOf(line), trimmed(line, asciiSpace).starts_with('-'));
        };
        const auto next = std::find_if(m_lines.begin() + to, m_lines.end(), hasContent);
        return next != m_lines.end() &&
            std::any_of(m_lines.begin() + from, m_lines.begin() + to,
                [&](std::string_view line) { return hasContent(line) && depthOf(line) < depthOf(*next); });
    }

    TextPieces m_lines;
    std::vector<Place> m_places; ///< For each recorded line, and for the end of the file.
};

} // namespace

FileUndo recordFileUndo(const std::string& file, const std::string& before, const std::string& after)
{
    const auto secrets = redact::findSecretsInFiles({{file, before}});
    const auto oldLines = edit::splitKeepingBreaks(before), lines = edit::splitKeepingBreaks(after);
    FileUndo undo{.digest = digestFile(after), .lineHashes = hashFileLines(file, after)};
    for (const edit::DiffHunk& change : edit::findHunks(lines, oldLines)) {
        const auto old = coverPieces(before, oldLines, change.originalFrom, change.originalTo);
        const auto updated = coverPieces(after, lines, change.from, change.to);
        const UndoHunk& hunk = undo.hunks.emplace_back(UndoHunk{.from = std::size_t(change.from),
            .to = std::size_t(change.to),
            .offset = std::size_t(updated.data() - after.data()),
            .splices = makeWordSplices(old, updated)});
        const auto isSecret = [redacted = secrets.replaceIn(old)](
                                  const TextSplice& splice) { return !redacted.contains(splice.text); };
        if (std::ranges::any_of(hunk.splices, isSecret))
            return {};
    }
    return undo;
}

Result<RevertedFile> revertFile(const std::string& file, const std::string& text, const FileUndo& undo)
{
    if (!undo.digest)
        return refuseAt({.file = file, .line = 1},
            I18n::tr("The patch replaced a secret here, and the record has no copy of it. Take this file from "
                     "your backup, remove its lines from the record, and try again."));
    const bool isUnedited = undo.digest == digestFile(text);
    const HunkFinder finder(file, text, undo.lineHashes);
    RevertedFile out;
    std::vector<TextSplice> splices;
    for (const UndoHunk& hunk : undo.hunks) {
        const int start = finder.startOf(hunk);
        if (!isUnedited && (undo.lineHashes.empty() || !finder.isIntact(hunk))) {
            out.missedLines.push_back(undo.lineHashes.empty() ? 1 : start + 1);
            continue;
        }
        const std::size_t offset = isUnedited ? hunk.offset : coverPieces(text, finder.lines(), 0, start).size();
        for (const TextSplice& splice : hunk.splices)
            splices.push_back({offset + splice.offset, splice.length, splice.text});
    }
    out.text = applySplices(text, std::move(splices));
    return out;
}

} // namespace halab::pairing
