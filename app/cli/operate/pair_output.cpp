#include "cli/operate/pair_output.h"

#include "base/display_escape.h"
#include "base/text.h"
#include "cli/operate/verdict_output.h"
#include "common/terminal.h"
#include "common/text_wrap.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace halab::app {

namespace {

using PairLines = std::vector<std::string>;

/// A screen of 24 lines also shows the next prompt.
constexpr std::size_t pairSummaryLinesMax = 23;

void appendPairLines(PairLines& lines, const PairLines& more) { lines.insert(lines.end(), more.begin(), more.end()); }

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

/// A list under a title, of which a full screen shows only the first items.
struct PairSection {
    std::string title;
    std::vector<std::string> items;
    std::size_t shownCount = items.size();

    PairLines format() const
    {
        PairLines out = shownCount == 0 ? PairLines() : PairLines{"", title};
        for (std::size_t i = 0; i < shownCount; ++i)
            appendPairLines(out, wrapPairText("- ", items[i]));
        return out;
    }
};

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
    return "Nothing is changed yet. Add --apply, or pipe the patch into " + outcome.patch.formatGitCommand() + ".";
}

void printPairLines(const PairLines& lines) { terminal::errorVerbatim(joined(lines, "\n") + "\n"); }

} // namespace

void printPairOutcome(const PairOutcome& outcome)
{
    const pairing::PairResult& result = outcome.result;
    const bool hasPatch = !outcome.patch.files.empty();
    const bool isBrief = hasPatch && !outcome.isUndo && terminal::errorColumns();
    auto warnings = result.warnings;
    if (std::string risk = outcome.backup ? "" : outcome.patch.describeGitRisk(); !risk.empty())
        warnings.insert(warnings.begin(), std::move(risk)); // it is not in the saved steps, so it must be shown
    std::vector<PairSection> sections{{"Warnings", warnings}, {"Weak spots", pairing::describeWeakSpots(result)},
        {"Not certain", result.assumptions}, {"Still single", result.stillSingle}, {"Notes", result.notes}};
    PairLines fileLines = hasPatch ? wrapPairText("  ", outcome.patch.summarize()) : PairLines();
    const auto formatSummary = [&] {
        PairLines out = wrapPairText({}, result.headline);
        appendPairLines(out, fileLines);
        std::size_t hiddenCount = 0;
        for (const PairSection& section : sections) {
            appendPairLines(out, section.format());
            if (&section == &sections.front() && !outcome.isUndo)
                appendPairLines(out, formatFailureTable(result));
            hiddenCount += section.items.size() - section.shownCount;
        }
        if (!hasPatch)
            return out;
        const std::string file = deploy::resolvePath(outcome.patch.folder, deploy::pairStepsFileName);
        std::string next = outcome.isUndo ? "Then:" : "Then follow the steps in " + file + ".";
        if (sections.front().shownCount < warnings.size())
            next += " Read its WARNINGS first: this shows only some.";
        else if (hiddenCount > 0)
            next +=
                hiddenCount == 1 ? " It has 1 more note." : " It has " + std::to_string(hiddenCount) + " more notes.";
        out.emplace_back();
        appendPairLines(out, wrapPairText({}, describeState(outcome) + " " + next));
        return out;
    };
    if (isBrief && fileLines.size() > 2 && formatSummary().size() > pairSummaryLinesMax)
        fileLines = {"  It changes or adds " + std::to_string(outcome.patch.files.size()) + " files."};
    const auto shorten = [&](PairSection& section, const std::function<PairLines()>& format) {
        while (isBrief && section.shownCount > 0 && format().size() > pairSummaryLinesMax)
            --section.shownCount;
    };
    for (std::size_t i = sections.size() - 1; i > 0; --i)
        shorten(sections[i], formatSummary);
    const auto formatTightly = [&] { // The empty lines give way before a warning does.
        PairLines out = formatSummary();
        if (isBrief && out.size() > pairSummaryLinesMax)
            std::erase(out, "");
        return out;
    };
    shorten(sections.front(), formatTightly);
    PairLines lines = formatTightly();
    if (!isBrief)
        appendPairLines(lines, formatRollout(outcome));
    printPairLines(lines);
}

void printPairRefusal(const pairing::PairResult& result)
{
    PairLines lines = wrapPairText({}, "No patch. " + result.problem);
    appendPairLines(lines, PairSection{"Warnings", result.warnings}.format());
    if (!result.manualLines.empty())
        appendPairLines(lines, {"", "By hand"});
    for (const std::string& line : result.manualLines)
        appendPairLines(lines, wrapPairText("  ", line));
    printPairLines(lines);
}

} // namespace halab::app
