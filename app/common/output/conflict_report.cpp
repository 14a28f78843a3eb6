#include "common/output/conflict_report.h"

#include "base/edit/annotated_line.h"
#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/text_file.h"
#include "redact/messages.h"

#include <algorithm>
#include <ranges>

namespace halab::app {

namespace {

constexpr std::size_t shownConflictsMax = 3, shownLinesMax = 4;

std::string describeConflictSide(
    const std::string& title, std::vector<std::string> lines, const redact::SecretSet& secrets)
{
    if (lines.size() > shownLinesMax) {
        lines.resize(shownLinesMax);
        lines.back() = "…";
    }
    std::string out = "\n  " + title + (lines.empty() ? ' ' + I18n::tr("no line") : "");
    for (const std::string& line : lines)
        out += "\n    " + redact::redactExcerpt(trimmed(line), secrets);
    return out;
}

/// Shows the lines in which the two sides differ.
std::string describeEditedEntry(const OutputConflict& conflict, const PendingFolder& folder)
{
    const edit::MergeConflict& entry = conflict.entry;
    const auto ours = edit::splitLines(entry.ours), theirs = edit::splitLines(entry.theirs);
    const auto hunks = edit::findHunks(ours, theirs);
    if (hunks.empty())
        return formatText(I18n::tr("%1: both you and the export have changed this file."), {conflict.path});
    std::vector<std::string> ourLines, theirLines;
    for (const edit::DiffHunk& hunk : hunks) {
        ourLines.insert(ourLines.end(), ours.begin() + hunk.from, ours.begin() + hunk.to);
        theirLines.insert(theirLines.end(), theirs.begin() + hunk.originalFrom, theirs.begin() + hunk.originalTo);
    }
    const auto secrets =
        redact::findSecretsInFiles({{conflict.path, decodeTextFile(folder.read(conflict.path).value_or(""))}});
    return conflict.path + ':' + std::to_string(entry.line > 0 ? entry.line : hunks.front().from + 1) +
        (entry.title.empty() ? "" : ": " + entry.title) +
        describeConflictSide(I18n::tr("your edit:"), ourLines, secrets) +
        describeConflictSide(I18n::tr("the new export:"), theirLines, secrets);
}

std::string describeConflict(const OutputConflict& conflict, const PendingFolder& folder)
{
    switch (conflict.kind) {
    case OutputConflict::Kind::Edited:
        return describeEditedEntry(conflict, folder);
    case OutputConflict::Kind::Missing:
        return formatText(conflict.entry.title.empty()
                ? I18n::tr("%1: the export needs this file, but you have deleted or renamed it.")
                : I18n::tr("%1: the export changes this file, but you have renamed it to %2."),
            {conflict.path, conflict.entry.title});
    case OutputConflict::Kind::Linked:
        return formatText(
            I18n::tr("%1: the export changes this file, but it is a link or cannot be read."), {conflict.path});
    case OutputConflict::Kind::Dropped:
        return formatText(
            I18n::tr("%1: you have edited this file, but the new export does not have it."), {conflict.path});
    case OutputConflict::Kind::OtherInput:
        break;
    }
    return I18n::tr("This folder holds the export of another design, or of a folder with another name.");
}

} // namespace

std::string describeConflicts(const MergedFolder& folder)
{
    if (folder.onConflict != ConflictChoice::Undecided)
        return {};
    std::vector<std::string> parts;
    for (const OutputConflict& conflict : folder.conflicts | std::views::take(shownConflictsMax))
        parts.push_back(describeConflict(conflict, folder.files));
    if (folder.conflicts.size() > shownConflictsMax)
        parts.push_back(
            I18n::tr("%n more conflict|%n more conflicts", nullptr, int(folder.conflicts.size() - shownConflictsMax)));
    return joined(parts, "\n");
}

} // namespace halab::app
