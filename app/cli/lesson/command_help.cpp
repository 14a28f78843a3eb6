#include "cli/lesson/command_help.h"

#include "base/i18n.h"
#include "base/text.h"
#include "base/text_wrap.h"
#include "cluster/nodes/faults.h"
#include "exercise/exercise.h"
#include "lab/action_wording.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

namespace {

/// Returns true if the fault is one that the window's menus list first.
bool isEverydayCommand(const ConsoleCommand& command)
{
    const auto* fault = lab::faultNamed(command.name);
    return fault == nullptr || fault->isBasic;
}

bool textNamesAction(const std::string& text, std::string_view verb)
{
    return std::ranges::contains(lab::findTextActions(text), verb, &lab::TextAction::verb);
}

} // namespace

CommandResponse printHelp(LessonPage& page, const CommandSet& commands, const CommandCall& call)
{
    if (!call.words.empty()) {
        const auto& name = call.words.front();
        const auto* command = commands.find(name);
        if (command == nullptr)
            return rejectCommand(
                "There is no command “" + name + "”." + suggestWord(name, commands.complete(call.session, {})));
        page.text(command->usage(), LessonPage::Tone::Bold);
        page.text(command->summary, LessonPage::Tone::Plain, "  ");
        return {};
    }
    using enum ConsoleCommand::Group;
    constexpr int titleWidth = 11;
    constexpr auto groups = std::to_array<std::pair<ConsoleCommand::Group, const char*>>({{Lesson, "Lesson"},
        {Look, "Look"}, {Silences, "Silences"}, {Configuration, "Configure"}, {Faults, "Faults"}, {Design, "Cluster"}});
    const auto offered = commands.offeredIn(call.session.exercise());
    for (const auto& [group, title] : groups) {
        std::vector<std::string> usages;
        for (const auto* command : offered)
            if (command->group == group && isEverydayCommand(*command))
                usages.push_back(command->usage());
        if (!usages.empty())
            page.list(padText(title, titleWidth), usages);
    }
    page.text("`help COMMAND` explains one. `faults` lists all faults. `!COMMAND` runs a shell command, and `| "
              "COMMAND` passes output to one.",
        LessonPage::Tone::Dim);
    return {};
}

void printFaults(
    LessonPage& page, const CommandSet& commands, const lab::Exercise& exercise, const lab::MoveRules& rules)
{
    constexpr int usageWidth = 29;
    for (const auto* command : commands.offeredIn(exercise)) {
        const bool isFault = lab::faultNamed(command->name) != nullptr;
        if (isFault && lab::isAllowedMove(rules, {.fault = command->name, .node = {}, .otherNode = {}}))
            page.response(elideText(padText(command->usage() + ' ', usageWidth) + command->summary, page.columns()));
    }
    page.text("`help COMMAND` has the whole text.", LessonPage::Tone::Dim);
}

std::vector<std::string> describeStepCommands(
    const CommandSet& commands, const lab::Exercise& exercise, const lab::GuideView& guide, int stepIndex)
{
    const auto& step = guide.steps.at(std::size_t(stepIndex));
    const auto& text = exercise.steps.at(std::size_t(stepIndex)).text;
    std::vector<std::string> notes;
    if (!step.playButtonText.empty() && !textNamesAction(text, "play"))
        notes.push_back(formatText(I18n::tr("Type `play` for “%1”."), {step.playButtonText}));
    if (!step.charts.empty() && !textNamesAction(text, "chart"))
        notes.push_back(formatText(I18n::tr("`chart` draws: %1"), {joined(step.charts, "; ", &lab::StepChart::title)}));
    if (guide.incident)
        notes.push_back(I18n::tr("Look with `!amtool`, `!promtool`, `!curl`, `log NODE` and `show NODE`. `| grep` and "
                                 "`| less` work. `solve` gives up. `board` lists all cases."));
    if (step.moves && !textNamesAction(text, "faults"))
        notes.push_back(I18n::tr("`faults` lists what you can do."));
    if (!lab::findTextActions(text).empty() || step.moves || step.kind.hidesCause)
        return notes;
    std::vector<std::string> usages;
    for (const auto* command : commands.offeredIn(exercise))
        if (step.stage.faults.contains(command->name) || (!command->page.empty() && command->page == step.stage.page))
            usages.push_back('`' + command->usage() + '`');
    if (!usages.empty())
        notes.push_back(formatText(I18n::tr("Commands for this step: %1."), {joined(usages, ", ")}));
    return notes;
}

} // namespace halab::app
