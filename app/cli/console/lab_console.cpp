#include "cli/console/lab_console.h"

#include "base/text.h"
#include "cli/console/guide_commands.h"
#include "cli/console/node_files.h"
#include "cli/console/shared_commands.h"
#include "common/terminal.h"
#include "exercise/exercise.h"
#include "host/world.h"
#include "lab/runner/runner.h"

#include <unistd.h>
#include <utility>

namespace halab::app {

namespace {

CommandResponse runAnswerCommand(const CommandCall& call)
{
    const auto guide = call.session.snapshot().guide;
    const auto* question = findOpenQuestion(guide);
    return question != nullptr ? answerQuestion(call.session, *question, numberChoices(*question), call.text)
                               : rejectCommand("There is no open question.");
}

CommandResponse runHintCommand(const CommandCall& call)
{
    const auto guide = call.session.snapshot().guide;
    if (guide.currentStep < 0)
        return "No step is running.";
    const auto index = findNextHint(guide);
    if (!index)
        return "There is no hint yet.";
    (void)call.session.showHint(*index);
    const auto hint = call.session.snapshot().guide.steps[std::size_t(guide.currentStep)].hints[*index];
    return "Hint: " + hint.text +
        (hint.cost > 0 ? "\nThis hint has cost " + std::to_string(hint.cost) + " points." : "");
}

} // namespace

LabConsole::LabConsole(
    lab::LessonController& controller, const RunHistory& history, CommandReader lines, const std::string& ownFolder)
    : m_controller(controller)
    , m_cluster(ownFolder, [](const std::string& text) { terminal::error("halab run", text); })
    , m_lines(std::move(lines))
{
    m_cluster.begin(*controller.run());
    addSharedCommands(m_commands, history, m_cluster);
    addOwnCommands();
}

void LabConsole::addOwnCommands()
{
    const auto add = [this](const char* name, const char* arguments, ConsoleCommand::Scope scope, auto run) {
        m_commands.add({.name = name, .arguments = arguments, .summary = {}, .scope = scope, .run = run});
    };
    add("wait", "DURATION", nullptr, [this](const CommandCall& call) -> CommandResponse {
        const auto duration = parseWaitDuration(call.text);
        HALAB_TRY(duration);
        m_waitDeadline = call.session.world().now() + *duration;
        return {};
    });
    add("edit", "NODE FILE YOUR-FILE", nullptr, replaceNodeFile);
    add("answer", "VALUE", isExerciseLab, runAnswerCommand);
    add("hint", "", isExerciseLab, runHintCommand);
    add("again", "", isExerciseLab,
        [this](const CommandCall& call) { return restartOrSolveStep(call.session, false); });
    add("solve", "", isExerciseLab, [this](const CommandCall& call) { return restartOrSolveStep(call.session, true); });
    add("undo", "", hasUndo, [this](const CommandCall& call) { return undoLastChange(m_controller, call.session); });
    add("help", "", nullptr, [this](const CommandCall&) { return helpText(); });
    m_commands.add({.name = "quit", .summary = {}, .aliases = {"exit"}, .run = [this](const CommandCall&) {
                        m_hasQuit = true;
                        return CommandResponse();
                    }});
}

std::string LabConsole::helpText() const
{
    return "Commands: " + joined(m_commands.offeredIn(m_controller.run()->exercise()), ", ", &ConsoleCommand::usage) +
        ".";
}

CommandResponse LabConsole::restartOrSolveStep(const lab::Session& session, bool solve)
{
    if (session.runner().currentStep() < 0)
        return rejectCommand("No step is running.");
    if (solve)
        m_controller.solveStep();
    else
        m_controller.restartStep(lab::journal::StepRestartMode::ExactReplay);
    return {};
}

bool LabConsole::isSimulated() const { return m_controller.run()->world().kind() == "simulated"; }

bool LabConsole::isBusy() const
{
    auto& session = *m_controller.run();
    const auto& runner = session.runner();
    if (session.world().now() < m_waitDeadline || runner.isFinished())
        return true;
    // In a simulation or a script, the user cannot time the next command, so the command waits until the lab is ready.
    // `awaitsStep` is also true while the final checks run.
    const bool awaitsStep = runner.currentStep() < 0 && !session.exercise().isCluster();
    return (isSimulated() || m_lines.isScript()) &&
        (!runner.isReady() || awaitsStep || session.isSolving() || m_controller.mode() != lab::LabMode::Student);
}

Duration LabConsole::maxPollDelay() const
{
    const auto now = m_controller.run()->world().now();
    if (now < m_waitDeadline)
        return m_waitDeadline - now;
    return isSimulated() && !isBusy() ? Duration::zero() : Duration::max();
}

bool LabConsole::processInput()
{
    constexpr int linesPerCallMax = 1000; // Keeps endless input from starving the lab.
    // Print the effects of each line before executing the next.
    const bool isLockstep = isSimulated() || m_lines.isScript();
    for (int i = 0; i < (isLockstep ? 1 : linesPerCallMax) && !m_hasQuit && !m_controller.needsNewRun() && !isBusy();
         ++i) {
        const auto line = m_lines.next(isSimulated());
        if (!line) {
            // On real sockets, external clients can still act after the input ends.
            m_hasQuit = isLockstep && m_lines.atEnd();
            break;
        }
        const auto command = stripCommandComment(*line);
        if (command.empty())
            continue;
        if (m_lines.isScript() || (isLockstep && isatty(STDIN_FILENO) == 0))
            terminal::line("> " + command);
        auto response = m_commands.execute(*m_controller.run(), command);
        if (!m_lines.isScript()) // a script already holds its edits
            m_cluster.updateDraft(*m_controller.run());
        if (m_commands.find(splitFirstWord(command).first) == nullptr)
            response.error().message += '\n' + helpText();
        if (!response && m_lines.isScript()) {
            m_scriptStatus = rejectCommand(m_lines.location() + ": " + response.error().message);
            m_hasQuit = true;
        } else if (const auto& text = response ? *response : response.error().message; !text.empty()) {
            terminal::lines("", text);
        }
    }
    if (!m_controller.needsNewRun())
        return !m_hasQuit;
    m_waitDeadline = zeroTime;
    return false;
}

} // namespace halab::app
