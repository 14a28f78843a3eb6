#include "cli/operate/pair_output.h"

#include "base/display_escape.h"
#include "base/edit/line_diff.h"
#include "base/text.h"
#include "base/text_wrap.h"
#include "cli/operate/verdict_output.h"
#include "common/terminal.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"

#include <QDir>
#include <QTemporaryFile>

#include <utility>

namespace halab::app {

namespace {

using PairLines = std::vector<std::string>;

void appendPairLines(PairLines& lines, const PairLines& more) { lines.append_range(more); }

PairLines wrapPairText(const std::string& prefix, const std::string& text)
{
    const std::string line = prefix + escapeLineForDisplay(text);
    const auto width = terminal::errorColumns();
    return width ? wrapText(line, *width, int(prefix.size())) : PairLines{line};
}

/// Returns a command so that it can be copied. In a terminal, it is continued with backslashes between its words.
PairLines wrapRolloutCommand(const std::string& command)
{
    const auto width = terminal::errorColumns();
    PairLines out;
    std::string line = "    ";
    char quote = 0;
    for (const std::string& word : splitAt(escapeLineForDisplay(command), ' ')) {
        if (width && quote == 0 && displayWidth(line + word) + 3 > *width)
            out.push_back(std::exchange(line, "      ") + " \\");
        line += " " + word;
        for (const char c : word)
            if (c == quote)
                quote = 0;
            else if (quote == 0 && (c == '\'' || c == '"'))
                quote = c;
    }
    out.push_back(line);
    return out;
}

PairLines formatPairSection(const std::string& title, const std::vector<std::string>& items)
{
    PairLines out = items.empty() ? PairLines() : PairLines{"", title};
    for (const std::string& item : items)
        appendPairLines(out, wrapPairText("- ", item));
    return out;
}

PairLines formatFailureTable(const pairing::PairResult& result)
{
    if (result.verdict.rows.empty())
        return {"", "It could not be tried in a simulation."};
    PairLines out = formatVerdictRows(result.verdict, &result.verdictToday);
    out.insert(out.begin(), "");
    appendPairLines(out, wrapPairText({}, result.verdict.sentence + " " + result.verdict.scope));
    return out;
}

PairLines formatRollout(const PairOutcome& outcome)
{
    auto steps = outcome.result.rollout;
    if (!outcome.patch.folder.empty() && !steps.empty())
        steps.insert(steps.begin(),
            {.text = "Go to the folder of your files.",
                .actions = {pairing::action::EnterFolder{outcome.patch.folder}}});
    PairLines out;
    int number = 0;
    for (const pairing::RolloutStep& step : steps) {
        appendPairLines(out, wrapPairText(std::to_string(++number) + ". ", describeStep(step)));
        for (const std::string& command : formatCommands(step))
            appendPairLines(out, wrapRolloutCommand(command));
    }
    return out;
}

std::string describeState(const PairOutcome& outcome)
{
    if (outcome.backup)
        return "Your files are changed. The backup is in " + *outcome.backup + ".";
    const std::string git = outcome.patch.formatGitCommand();
    if (!outcome.privateFile.empty())
        return "Nothing is changed yet. The patch holds a secret, so it is in the private file " + outcome.privateFile +
            ". Add --apply, or give that file to " + git + ".";
    if (!outcome.patch.describeGitRisk().empty())
        return "Nothing is changed yet. Add --apply.";
    return "Nothing is changed yet. Add --apply, or pipe the patch into " + git + ".";
}

void printPairLines(const PairLines& lines) { terminal::errorVerbatim(joined(lines, "\n") + "\n"); }

} // namespace

Result<std::string> printPatch(const FilePatch& patch)
{
    const std::string diff = patch.toUnifiedDiff(), masked = patch.toMaskedDiff();
    if (masked == diff) {
        terminal::fileContent(diff);
        return std::string();
    }
    QTemporaryFile file(QDir::tempPath() + QStringLiteral("/halab-XXXXXX.patch"));
    if (!file.open() || file.write(diff.data(), std::ssize(diff)) != std::ssize(diff) || !file.flush())
        return fail(ErrorKind::Io,
            "the patch holds a secret, and cannot be saved in " + QDir::tempPath().toStdString() + ": " +
                file.errorString().toStdString());
    file.setAutoRemove(false);
    std::string path = file.fileName().toStdString();
    terminal::fileContent("# This copy has no secrets, and is only for review. The patch is in " + path + "\n" +
        joined(edit::splitKeepingBreaks(masked), "", [](std::string_view line) { return "# " + std::string(line); }));
    return path;
}

void printPairOutcome(const PairOutcome& outcome)
{
    const pairing::PairResult& result = outcome.result;
    const bool hasPatch = !outcome.patch.files.empty();
    auto warnings = result.warnings;
    if (std::string risk = outcome.backup ? "" : outcome.patch.describeGitRisk(); !risk.empty())
        warnings.insert(warnings.begin(), std::move(risk)); // it is not in the saved steps, so it must be shown
    PairLines lines = wrapPairText({}, result.headline);
    if (hasPatch)
        appendPairLines(lines, wrapPairText("  ", outcome.patch.summarize()));
    // The most important section comes last, where a terminal still shows it.
    for (const auto& [title, items] : {std::pair("Notes", result.notes), std::pair("Not certain", result.assumptions),
             std::pair("Still single", result.stillSingle), std::pair("Weak spots", pairing::describeWeakSpots(result)),
             std::pair("Warnings", warnings)})
        appendPairLines(lines, formatPairSection(title, items));
    if (!outcome.isUndo)
        appendPairLines(lines, formatFailureTable(result));
    if (hasPatch) {
        const std::string file = deploy::resolvePath(outcome.patch.folder, deploy::pairStepsFileName);
        lines.emplace_back();
        appendPairLines(lines,
            wrapPairText(
                {}, describeState(outcome) + (outcome.isUndo ? " Then:" : " Then follow the steps in " + file + ".")));
    }
    if (!hasPatch || outcome.isUndo || !terminal::errorColumns()) // else the saved steps have them
        appendPairLines(lines, formatRollout(outcome));
    printPairLines(lines);
}

void printPairRefusal(const pairing::PairResult& result)
{
    PairLines lines = formatPairSection("Warnings", result.warnings);
    if (!lines.empty())
        lines.emplace_back();
    appendPairLines(lines, wrapPairText({}, "No patch. " + result.problem));
    if (!result.manualLines.empty())
        appendPairLines(lines, {"", "By hand"});
    for (const std::string& line : result.manualLines)
        appendPairLines(lines, wrapPairText("  ", line));
    printPairLines(lines);
}

} // namespace halab::app
