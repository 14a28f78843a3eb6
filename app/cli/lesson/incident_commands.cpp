// The commands of TerminalLesson that only a lab with incidents has.

#include "base/i18n.h"
#include "cli/lesson/incident_printing.h"
#include "cli/lesson/terminal_lesson.h"
#include "common/incident_texts.h"
#include "common/progress/incident_board.h"
#include "common/progress/incident_choice.h"
#include "lab/runner/runner.h"

namespace halab::app {

void TerminalLesson::addIncidentCommands()
{
    const auto add = [this](const char* name, const char* arguments, const char* summary, auto run) {
        m_commands.add({.name = name,
            .arguments = arguments,
            .summary = summary,
            .scope = [](const lab::Exercise& exercise) { return exercise.incident != nullptr; },
            .run = run});
    };
    add("board", "", "Lists a tile for each cause, with your results.", [this](const CommandCall&) {
        printIncidentBoard(m_page, loadIncidentBoard(m_options.labFolder, m_progressId));
        return CommandResponse();
    });
    add("take", "[NUMBER]", "Opens the next incident, or one for this tile of the board.",
        [this](const CommandCall& call) { return takeIncident(call.text); });
    add("replay", "", "Shows what happened in the incident, once it is over.",
        [this](const CommandCall& call) -> CommandResponse {
            if (!call.session.runner().isFinished())
                return rejectCommand(closedDuringIncidentText());
            printIncidentReplay(m_page, call.session.exercise());
            return {};
        });
}

CommandResponse TerminalLesson::takeIncident(const std::string& tile)
{
    auto options = m_options;
    options.resume = {};
    options.seed = 0;
    int count = 0;
    for (const auto& level : loadIncidentBoard(options.labFolder, m_progressId).levels)
        for (const auto& one : level.tiles)
            if (std::to_string(++count) == tile)
                options.seed = drawIncidentNumber(options.labFolder, one.causeId);
    if (!tile.empty() && options.seed == 0)
        return rejectCommand(formatText(
            I18n::tr("Type the number of a tile, from 1 to %1. `board` lists them."), {std::to_string(count)}));
    assignIncident(options, m_progressId, session().exercise().seed);
    const auto open = [this, options] {
        m_options = options;
        m_page.gap();
        m_page.heading(incidentTitle(options.seed), {});
        m_controller.open(m_options);
    };
    if (!session().runner().isFinished())
        return confirm(I18n::tr("This leaves the current incident unsolved."), open);
    open();
    return {};
}

} // namespace halab::app
