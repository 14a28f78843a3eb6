#include "cli/lesson/lesson_screen.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cli/cluster_text.h"
#include "cli/console/guide_commands.h"
#include "cli/console/run_history.h"
#include "cli/lesson/card_printing.h"
#include "cli/lesson/incident_printing.h"
#include "cluster/nodes/fleet.h"
#include "common/guide/step_results.h"
#include "common/node_state/state_texts.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "lab/words/incident_words.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

namespace halab::app {

namespace {

constexpr std::size_t pendingEventsMax = 200;

/// Returns true for an event that somebody has caused on purpose, and for a node's verdict on its configuration.
bool isCommandOrItsResult(const Event& event)
{
    return event.kind == kind::configReloaded || event.kind == kind::nodeFailed ||
        (event.kind != kind::answerGiven && lab::formatEventAsCommand(event));
}

bool isSameChangeInReverse(const Event& first, const Event& second)
{
    return first.kind == kind::linkChanged && second.kind == kind::linkChanged &&
        field::from(first) == field::to(second) && field::to(first) == field::from(second) &&
        field::state(first) == field::state(second);
}

/// Returns the command that removes the obstacle, or an empty string.
std::string repairCommandOf(const lab::Obstacle& obstacle)
{
    if (obstacle.repairAction.empty())
        return {};
    return obstacle.repairAction + ' ' +
        (obstacle.machineOrZone.empty() ? trimSpace(obstacle.node + ' ' + obstacle.otherNode) : obstacle.machineOrZone);
}

} // namespace

LessonScreen::LessonScreen(
    LessonPage& page, const RunHistory& history, CommandNotes commandNotes, std::function<void()> printReplay)
    : m_page(page)
    , m_history(history)
    , m_commandNotes(std::move(commandNotes))
    , m_printReplay(std::move(printReplay))
{
}

void LessonScreen::onEvent(const Event& event)
{
    m_timeline.onEvent(event);
    if (event.kind == kind::nodeStarted)
        m_run.startingNodes.insert(event.node);
    if (event.kind == kind::nodeReady)
        m_run.startingNodes.erase(event.node);
    if (event.kind == kind::configReloaded && m_run.startingNodes.erase(event.node) > 0 && event.fieldBool("ok"))
        return;
    if (isCommandOrItsResult(event))
        m_run.narrations.clear();
    if (m_run.pendingEvents.size() < pendingEventsMax &&
        (isCommandOrItsResult(event) || (m_showsRoutineEvents && !describeNotableEvent(event).empty())))
        m_run.pendingEvents.push_back(event);
}

void LessonScreen::onRunOpening()
{
    m_navigation = {};
    m_step.reset();
    m_run = {};
    m_timeline.clear();
}

void LessonScreen::update(const lab::Snapshot& snapshot)
{
    const auto& guide = snapshot.guide;
    m_navigation.onProgress(guideProgressOf(guide));
    if (!guide.ready || guide.isCatchingUp()) {
        std::erase_if(m_run.pendingEvents, [](const Event& event) { return event.kind != kind::nodeFailed; });
        printEvents(snapshot);
        printNotices(snapshot);
        return printWaiting(guide);
    }
    if (!std::exchange(m_run.isReady, true)) { // what a replay has repeated is not news
        m_run.pendingEvents.clear();
        m_run.narrationNumber = guide.narrationNumber;
        m_run.readySince = snapshot.now;
        printCluster(snapshot);
    }
    printEvents(snapshot);
    printNotifications(snapshot);
    printPager(snapshot);
    printNarration(snapshot);
    updateStep(snapshot);
    printNotices(snapshot);
    printPause(snapshot);
    if (guide.finished && m_navigation.shownStep() < 0 && !std::exchange(m_run.hasShownResult, true))
        printResult(snapshot);
}

void LessonScreen::printWaiting(const lab::GuideView& guide)
{
    const auto text = guide.isCatchingUp() ? I18n::tr("The lab is replaying the steps that you have finished.")
        : guide.waitingFor.empty()         ? std::string()
                                           : formatText(I18n::tr("Waiting until %1."), {guide.waitingFor});
    if (!text.empty() && std::exchange(m_run.waitingText, text) != text)
        m_page.text(text, LessonPage::Tone::Dim);
}

void LessonScreen::printEvents(const lab::Snapshot& snapshot)
{
    const auto events = std::exchange(m_run.pendingEvents, {});
    const bool isReadingResult = m_run.hasShownStepResult && m_step && !m_showsRoutineEvents;
    for (auto event = events.begin(); event != events.end(); ++event) {
        if (isReadingResult && field::actor(*event) == lab::actorName(lab::Actor::Solve))
            continue; // the rest of what `play` does
        const bool isFailure =
            event->kind == kind::nodeFailed || (event->kind == kind::configReloaded && !event->fieldBool("ok"));
        auto text = describeNotableEvent(*event);
        if (const auto next = std::next(event); next != events.end() && isSameChangeInReverse(*event, *next)) {
            text = formatText(I18n::tr("%1, in both directions", "what has happened to a link"), {text});
            ++event;
        }
        m_page.text(text.empty() ? lab::describeEvent(*event) : text,
            isFailure ? LessonPage::Tone::Bad : LessonPage::Tone::Dim,
            timedPrefix(snapshot, event->at, isFailure ? "✖" : " "));
    }
}

/// Prints what the window's phones show. Heartbeats, and reminders while the student reads, are routine.
void LessonScreen::printNotifications(const lab::Snapshot& snapshot)
{
    using enum PhoneNotification::Kind;
    const bool isReading = m_navigation.destination() || findOpenQuestion(snapshot.guide) != nullptr;
    const auto state = m_history.states().forPrompt(snapshot, snapshot.guide.currentStep);
    for (const auto& node : snapshot.nodes) {
        const auto* card = state.findCard(node.name);
        if (card == nullptr || !card->phone)
            continue;
        const bool isSilent = !isZero(card->phone->silentSince), wasSilent = m_run.silentReceivers.contains(node.name);
        if (isSilent && m_run.silentReceivers.insert(node.name).second)
            m_page.text(node.name + ": " + StateText::noHeartbeat().toStdString(), LessonPage::Tone::Warning,
                timedPrefix(snapshot, snapshot.now, "◆"));
        if (!isSilent)
            m_run.silentReceivers.erase(node.name);
        for (const auto& one : takeNewNotifications(node.name, *card->phone)) {
            const bool isRoutine = (one.kind == Heartbeat && !wasSilent) || (one.kind == Reminder && isReading) ||
                (one.kind == Failed && one.attempts > 1);
            if (!isRoutine)
                m_page.text(formatText(I18n::tr("%1: %2 (%3), from %4", "a receiver, an alert, its state, the sender"),
                                {node.name, one.title, tracking::notificationKindText(one.kind), one.sender}),
                    LessonPage::Tone::Plain, timedPrefix(snapshot, one.at, "◆"));
        }
    }
}

/// Prints each message that the pager gets during a try. An open incident has no phones.
void LessonScreen::printPager(const lab::Snapshot& snapshot)
{
    const auto& incident = snapshot.guide.incident;
    if (!incident || !incident->report->latestTry)
        return;
    const auto& outage = *incident->report->latestTry;
    for (auto i = std::exchange(m_run.pagerMessageCount, outage.messages.size()); i < outage.messages.size(); ++i) {
        const auto& message = outage.messages[i];
        m_page.text(formatText(I18n::tr("PAGER  %1: %2", "an alert, and its state"),
                        {message.alertName, lab::describePagerMessage(message)}),
            LessonPage::Tone::Bold, timedPrefix(snapshot, outage.start + message.after, "◆"));
    }
}

std::vector<PhoneNotification> LessonScreen::takeNewNotifications(const std::string& receiver, const PhoneState& phone)
{
    const auto known = std::exchange(m_run.notifications[receiver], phone.recentNotifications);
    const auto isNew = [&](const PhoneNotification& one) {
        return one.at > m_run.readySince && std::ranges::none_of(known, [&](const PhoneNotification& other) {
            return other.at == one.at && other.sender == one.sender && other.group == one.group;
        });
    };
    std::vector<PhoneNotification> out;
    std::ranges::copy_if(std::views::reverse(phone.recentNotifications), std::back_inserter(out), isNew);
    return out;
}

void LessonScreen::printNarration(const lab::Snapshot& snapshot)
{
    const auto& guide = snapshot.guide;
    const bool isReadingResult = m_run.hasShownStepResult && m_step;
    if (isReadingResult || std::exchange(m_run.narrationNumber, guide.narrationNumber) == guide.narrationNumber)
        return;
    if (!guide.narration.empty() && m_run.narrations.insert(guide.narration).second)
        m_page.text(guide.narration, LessonPage::Tone::Plain, timedPrefix(snapshot, snapshot.now, "»"));
}

void LessonScreen::printNotices(const lab::Snapshot& snapshot)
{
    const auto& guide = snapshot.guide;
    std::set<std::string> notices;
    const auto print = [&](const std::string& key, const std::string& text) {
        if (notices.insert(key).second && !m_run.notices.contains(key))
            m_page.text(text, LessonPage::Tone::Warning, "  ! ");
    };
    for (const auto& warning : guide.warnings)
        print(warning, warning);
    for (const auto& obstacle : guide.obstacles) {
        const auto command = repairCommandOf(obstacle);
        print(command.empty() ? obstacle.text : command,
            obstacle.text + (command.empty() ? "" : ' ' + formatText(I18n::tr("Type `%1`"), {command}) + '.'));
    }
    if (!guide.solveError.empty())
        print(guide.solveError, formatText(I18n::tr("The lab could not do this step: %1"), {guide.solveError}));
    m_run.notices = std::move(notices);
}

void LessonScreen::printPause(const lab::Snapshot& snapshot)
{
    const auto& pause = snapshot.pause;
    if (snapshot.speed > 0 || pause.text.empty() || m_navigation.destination() ||
        std::exchange(m_run.pauseNumber, pause.number) == pause.number)
        return;
    printClusterIfChanged(snapshot);
    m_page.text(pause.text, LessonPage::Tone::Bold, timedPrefix(snapshot, snapshot.now, "‖"));
}

std::vector<std::string> LessonScreen::drawShownCluster(const lab::Snapshot& snapshot) const
{
    return drawCluster(snapshot, m_history.states().forPrompt(snapshot, m_navigation.shownStep()), m_page.columns(),
        m_page.hasColour());
}

void LessonScreen::printCluster(const lab::Snapshot& snapshot)
{
    m_run.cluster.clear();
    printClusterIfChanged(snapshot);
}

void LessonScreen::printStatus(const lab::Snapshot& snapshot)
{
    printCluster(snapshot);
    for (const auto& node : snapshot.nodes) {
        if (node.kind != lab::NodeKind::Alertmanager || isProcessDown(node) || node.isPlanOnly)
            continue;
        const auto position =
            node.position < 0 ? "" : ", " + formatText(I18n::tr("position %1"), {std::to_string(node.position)});
        m_page.text(node.name + ": " + node.stateText + position, LessonPage::Tone::Plain, "  ");
    }
}

void LessonScreen::printClusterIfChanged(const lab::Snapshot& snapshot)
{
    const auto rows = drawShownCluster(snapshot);
    if (std::exchange(m_run.cluster, rows) == rows)
        return;
    m_page.gap();
    m_page.rows(rows);
    m_page.gap();
}

void LessonScreen::printTryIt(const lab::StepView& step)
{
    m_page.gap();
    m_page.text(I18n::tr("Try it with the real tools. `try` prepares this command for you:"));
    m_page.shellCommand(step.tryCommand);
    m_page.markdown(step.tryLook, "  ");
}

void LessonScreen::printTask(const lab::Snapshot& snapshot)
{
    if (!m_step)
        return;
    m_step->printTask(snapshot, m_commandNotes(snapshot.guide, m_step->index()));
    m_run.hasOfferedNext = false;
    m_run.notices.clear();
    m_run.pauseNumber = 0;
}

void LessonScreen::updateStep(const lab::Snapshot& snapshot)
{
    const auto& guide = snapshot.guide;
    const int shown = m_navigation.shownStep();
    if (m_step && !m_run.hasShownStepResult)
        m_step->printChanges(snapshot);
    if (shown < 0)
        return m_step.reset();
    if (!m_step || m_step->index() != shown) {
        m_step.emplace(m_page, shown);
        m_run.narrations.clear();
        m_run.hasShownStepResult = false;
        printTask(snapshot);
    }
    const auto& step = guide.steps.at(std::size_t(shown));
    if (step.isDone() && !std::exchange(m_run.hasShownStepResult, true)) {
        if (!onlyAsksQuestions(step))
            printClusterIfChanged(snapshot);
        m_step->printResult(snapshot);
        if (!step.tryCommand.empty())
            printTryIt(step);
        if (!m_navigation.destination())
            m_page.text(I18n::tr("All steps are done. The last checks are still running."), LessonPage::Tone::Dim);
    }
    if (const auto next = m_navigation.destination(); next && !std::exchange(m_run.hasOfferedNext, true)) {
        m_page.gap();
        m_page.text(next->step == int(guide.steps.size()) ? I18n::tr("Press Enter for the result.")
                                                          : I18n::tr("Press Enter for the next step."));
    }
}

void LessonScreen::printResult(const lab::Snapshot& snapshot)
{
    const auto& guide = snapshot.guide;
    if (guide.incident && guide.incident->report->outcome == lab::IncidentReport::Outcome::GivenUp)
        m_printReplay();
    m_page.gap();
    m_page.markdown(guide.finishText);
    if (const auto card = makeTakeawayCard(m_timeline, snapshot); card && !guide.incident) // its debrief tells the same
        printCard(m_page, *card);
    m_page.gap();
    if (const auto score = describeScore(guide); !score.isEmpty())
        m_page.text(score.toStdString(),
            guide.verdict == lab::ExerciseVerdict::Pass ? LessonPage::Tone::Good : LessonPage::Tone::Warning);
    for (const auto& loss : describeLostPoints(guide))
        m_page.text(loss.toStdString(), LessonPage::Tone::Plain, "  ");
    for (const auto part : guide.otherParts)
        m_page.text(formatText(part == lab::LabPart::Goal
                ? I18n::tr("Reach a goal alone (optional): `halab run %1 --part=goal`")
                : I18n::tr("Go deeper (optional): `halab run %1 --part=long`"),
            {guide.labId}));
    if (guide.incident)
        printIncidentChoices(m_page, *guide.incident);
}

} // namespace halab::app
