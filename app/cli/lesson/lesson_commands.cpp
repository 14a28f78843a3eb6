// The commands of TerminalLesson that a script does not have, or has in another form.

#include "base/display_escape.h"
#include "base/gotext.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cli/console/guide_commands.h"
#include "cli/console/shared_commands.h"
#include "cli/lesson/command_help.h"
#include "cli/lesson/edit_command.h"
#include "cli/lesson/terminal_lesson.h"
#include "common/incident_texts.h"
#include "common/progress/incident_choice.h"
#include "exercise/exercise.h"
#include "exercise/incident_report.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lab/pilot/skipping_speed.h"

#include <algorithm>
#include <optional>

namespace halab::app {

namespace {

/// Returns the index of the latest step up to `shownStep` that has this command, or std::nullopt.
std::optional<std::size_t> findStepWithCommand(
    const lab::GuideView& guide, int shownStep, std::string lab::StepView::*command)
{
    for (auto i = shownStep < 0 && guide.ready ? std::ssize(guide.steps) - 1 : shownStep; i >= 0; --i)
        if (!(guide.steps[std::size_t(i)].*command).empty())
            return std::size_t(i);
    return std::nullopt;
}

} // namespace

void TerminalLesson::addGuideControls()
{
    const auto add = [this](const char* name, const char* arguments, const char* summary, bool actsOnStep, auto run) {
        m_commands.add({.name = name,
            .arguments = arguments,
            .summary = summary,
            .scope = isExerciseLab,
            .actsOnStep = actsOnStep,
            .run = run});
    };
    add("task", "", "Repeats the task, its checks and the open question.", false, [this](const CommandCall& call) {
        m_screen.printTask(call.session.snapshot());
        return CommandResponse();
    });
    add("answer", "NUMBER", "Answers the open question. The number alone is enough.", true,
        [this](const CommandCall& call) { return answer(call.text); });
    add("hint", "", "Shows the next hint. It asks first if the hint costs points.", true,
        [this](const CommandCall&) { return requestHint(); });
    add("again", "", "Returns the lab to the start of this step. You keep your earlier points.", true,
        [this](const CommandCall&) {
            m_page.text(I18n::tr("The step starts again."));
            m_controller.retryStep();
            return CommandResponse();
        });
    add("solve", "", "Lets the lab do this step, without its points.", true,
        [this](const CommandCall&) { return requestSolution(); });
    addRestartCommands();
    add("try", "", "Shows a command for the real tools, and puts it into the history.", false,
        [this](const CommandCall&) { return showTryIt(); });
    add("production", "", "Shows a related command for your real servers.", false,
        [this](const CommandCall&) { return showProductionCommand(); });
    m_commands.add({.name = "undo",
        .summary = "Takes back the last move of a challenge, or the last change to a cluster.",
        .scope = hasUndo,
        .actsOnStep = true,
        .run = [this](const CommandCall& call) { return undoLastChange(m_controller, call.session); }});
}

void TerminalLesson::addRestartCommands()
{
    m_commands.add({.name = "startover",
        .summary = "Restarts an exercise, and keeps your best score. Returns a cluster to its saved state.",
        .run = [this](const CommandCall&) { return startOver(); }});
    m_commands.add({.name = "draft",
        .arguments = "[restore|discard]",
        .summary = "Shows, restores or deletes the unsaved changes of an earlier run of this cluster.",
        .group = ConsoleCommand::Group::Design,
        .scope = isClusterLab,
        .run = [this](const CommandCall& call) { return handleDraft(call); }});
}

CommandResponse TerminalLesson::startOver()
{
    if (session().exercise().isCluster())
        return confirm(I18n::tr("The cluster starts again. You lose the changes that you have not saved."),
            [this] { reopenCluster(m_cluster.discardChanges()); });
    return confirm(I18n::tr("The exercise starts again with step 1. You keep your best score."), [this] {
        m_hasStartedOver = true;
        m_options.resume = {};
        assignIncident(m_options, m_progressId);
        m_controller.open(m_options);
    });
}

CommandResponse TerminalLesson::handleDraft(const CommandCall& call)
{
    if (call.text == "discard")
        return m_cluster.discardOfferedDraft();
    if (call.text.empty()) {
        const auto offer = m_cluster.offerDraft();
        return offer.empty() ? "This cluster has no draft from an earlier run." : offer;
    }
    const auto folder = call.text == "restore" ? m_cluster.restoreOfferedDraft() : call.usageError();
    HALAB_TRY(folder);
    reopenCluster(*folder);
    return m_status ? "The draft is restored." : "";
}

void TerminalLesson::reopenCluster(const std::string& folder)
{
    auto options = m_options;
    options.labFolder = folder;
    const auto timings = lab::summarizeExercise(makeMachineHost()->host().disk(), folder).timings;
    if (!std::ranges::contains(timings, options.timing))
        options.timing.clear();
    m_controller.open(options);
}

void TerminalLesson::addViewCommands()
{
    using enum ConsoleCommand::Group;
    m_commands.add({.name = "status",
        .summary = "Draws the cluster with the state of each node.",
        .group = Look,
        .run = [this](const CommandCall& call) {
            m_screen.printStatus(call.session.snapshot());
            return CommandResponse();
        }});
    m_commands.add({.name = "events",
        .arguments = "[NUMBER|on|off]",
        .summary = "Prints the last 15 events, or as many as you say. With on, prints each event as it happens.",
        .group = Look,
        .run = [this](const CommandCall& call) { return showEvents(call); }});
    m_commands.add({.name = "edit",
        .arguments = "NODE [FILE]",
        .summary =
            "Opens a file of the node in $VISUAL or $EDITOR. A third argument names a file of yours to use instead.",
        .group = Configuration,
        .completion = ConsoleCommand::Completion::NodeAndFile,
        .page = "config",
        .run = [this](const CommandCall& call) { return editNodeFile(call, m_terminal.runShell); }});
    m_commands.add({.name = "faults",
        .summary = "Lists what you can do to the nodes and links of this lab.",
        .group = Faults,
        .run = [this](const CommandCall& call) {
            printFaults(m_page, m_commands, call.session.exercise(), call.rules);
            return CommandResponse();
        }});
}

void TerminalLesson::addTimeCommands()
{
    m_commands.add({.name = "wait",
        .arguments = "DURATION",
        .summary = "Lets so much lab time pass quickly, or less if the lab pauses.",
        .run = [this](const CommandCall& call) -> CommandResponse {
            const auto duration = parseWaitDuration(call.text);
            HALAB_TRY(duration);
            if (m_screen.navigation().destination() && isPaused())
                return rejectCommand(I18n::tr("This step is done. Press Enter first."));
            m_skipUntil = call.session.world().now() + *duration;
            const bool isSimulated = call.session.world().kind() == "simulated";
            const double speed = isSimulated ? lab::speedMax : lab::findSkippingSpeed(call.session.exercise());
            call.session.run(std::max(speed, m_speed), lab::RunUntil::Nothing);
            return {};
        }});
    m_commands.add({.name = "speed",
        .arguments = "FACTOR",
        .summary = "Sets how fast lab time runs, from 0.1 to 50.",
        .run = [this](const CommandCall& call) -> CommandResponse {
            double speed = 0;
            if (!goParseFloat(call.text, speed) || !(speed >= lab::speedMin && speed <= lab::speedMax))
                return rejectCommand("speed needs a factor from 0.1 to 50.");
            m_speed = speed;
            if (!isPaused())
                call.session.run(m_speed, lab::RunUntil::Nothing);
            return {};
        }});
    m_commands.add({.name = "next",
        .summary = "Does the same as Enter: leaves a finished step, or ends a pause.",
        .aliases = {"continue"},
        .run = [this](const CommandCall&) {
            proceed();
            return CommandResponse();
        }});
    m_commands.add({.name = "help",
        .arguments = "[COMMAND]",
        .summary = "Lists the commands, or explains one.",
        .completion = ConsoleCommand::Completion::Commands,
        .aliases = {"?"},
        .run = [this](const CommandCall& call) { return printHelp(m_page, m_commands, call); }});
    m_commands.add({.name = "quit",
        .summary = "Leaves the lab. Finished steps are saved, and unsaved changes to a cluster are kept in a draft.",
        .aliases = {"exit", "q"},
        .run = [this](const CommandCall&) {
            if (m_cluster.hasFailedDraft())
                return confirm(I18n::tr("No draft could be written, so you lose the changes that you have not saved."),
                    [this] { m_hasQuit = true; });
            m_hasQuit = true;
            return CommandResponse();
        }});
}

CommandResponse TerminalLesson::answer(const std::string& text) const
{
    const auto guide = session().snapshot().guide;
    if (guide.incident && !guide.incident->report->evidencePrompt.empty())
        return chooseEvidence(text);
    const auto* question = findOpenQuestion(guide);
    if (question == nullptr)
        return rejectCommand(I18n::tr("There is no open question."));
    const auto labels = labelChoices(*question);
    const auto named = std::ranges::find_if(
        question->choices, [&](const std::string& choice) { return question->displayText(choice) == text; });
    const bool isNamed = named != question->choices.end() && !std::ranges::contains(labels, text);
    return answerQuestion(
        session(), *question, labels, isNamed ? labels[std::size_t(named - question->choices.begin())] : text);
}

CommandResponse TerminalLesson::requestHint()
{
    const auto guide = session().snapshot().guide;
    const auto& hints = guide.steps.at(std::size_t(guide.currentStep)).hints;
    const auto index = findNextHint(guide);
    if (!index) {
        for (const auto& hint : hints)
            m_page.markdown(hint.text, "  - ");
        m_page.text(I18n::tr("This step has no further hint. `task` repeats it, and `solve` lets the lab do it."));
        return {};
    }
    if (const int cost = hints[*index].cost; cost > 0)
        return confirm(I18n::tr("The next hint costs %n point.|The next hint costs %n points.", nullptr, cost),
            [this, step = guide.currentStep, hint = *index] {
                if (session().snapshot().guide.currentStep == step)
                    showHint(hint);
            });
    showHint(*index);
    return {};
}

void TerminalLesson::showHint(std::size_t index)
{
    if (!session().showHint(index))
        return;
    const auto guide = session().snapshot().guide;
    const auto& hint = guide.steps.at(std::size_t(guide.currentStep)).hints.at(index);
    m_page.markdown(hint.text, I18n::tr("Hint:") + ' ');
    for (const auto& setting : hint.showsLine ? guide.formDefaults.settings : std::vector<lab::SettingView>())
        m_page.text(formatSettingLocation(setting.node, setting.file, setting.line), LessonPage::Tone::Plain, "  - ");
}

CommandResponse TerminalLesson::requestSolution()
{
    const auto guide = session().snapshot().guide;
    if (guide.incident)
        return confirm(giveUpIncidentText(), [this] { m_controller.skipStep(); });
    const int points = guide.steps.at(std::size_t(guide.currentStep)).points;
    return confirm(I18n::tr("The lab does this step for you. This costs %n point, and may replace your edits.|The lab "
                            "does this step for you. This costs %n points, and may replace your edits.",
                       nullptr, points),
        [this, step = guide.currentStep] {
            if (session().snapshot().guide.currentStep == step)
                m_controller.solveStep();
        });
}

CommandResponse TerminalLesson::showEvents(const CommandCall& call)
{
    constexpr std::size_t defaultCount = 15;
    if (call.text == "on" || call.text == "off") {
        m_screen.setShowsRoutineEvents(call.text == "on");
        return {};
    }
    const std::size_t count = call.text.empty() ? defaultCount : QString::fromStdString(call.text).toUInt();
    if (count == 0)
        return call.usageError();
    const auto snapshot = call.session.snapshot();
    const auto& events = m_history.notableEvents();
    for (auto i = events.size() - std::min(count, events.size()); i < events.size(); ++i)
        m_page.text(describeNotableEvent(events[i]), LessonPage::Tone::Plain, timedPrefix(snapshot, events[i].at, ""));
    return {};
}

CommandResponse TerminalLesson::showTryIt()
{
    const auto guide = session().snapshot().guide;
    const int shownStep = m_screen.navigation().shownStep();
    const auto index = findStepWithCommand(guide, shownStep, &lab::StepView::tryCommand);
    if (!index)
        return rejectCommand(session().world().kind() == "simulated"
                ? I18n::tr("The real tools need real sockets. Start the lab with --runtime=loopback.")
                : I18n::tr("No step has offered a command for the real tools so far."));
    const auto& step = guide.steps[*index];
    if (int(*index) != shownStep)
        m_page.text(formatText(
            I18n::tr("This belongs to step %1. The lab may have changed since."), {std::to_string(*index + 1)}));
    m_page.shellCommand(step.tryCommand);
    m_page.markdown(step.tryLook, "  ");
    // A lab can come from anybody, so the student has to fetch and confirm its command.
    if (escapeLineForDisplay(step.tryCommand) == step.tryCommand) {
        m_terminal.remember('!' + step.tryCommand);
        m_page.text(I18n::tr("To run it here, press the up arrow and then Enter."));
    }
    return {};
}

CommandResponse TerminalLesson::showProductionCommand()
{
    const auto guide = session().snapshot().guide;
    const auto index = findStepWithCommand(guide, m_screen.navigation().shownStep(), &lab::StepView::productionCommand);
    if (!index)
        return rejectCommand(I18n::tr("No step has offered a command for real servers so far."));
    m_page.text(formatText(I18n::tr("For step %1, on your real servers:"), {std::to_string(*index + 1)}));
    m_page.shellCommand(guide.steps[*index].productionCommand);
    return {};
}

} // namespace halab::app
