#include "cli/lesson/terminal_lesson.h"

#include "base/ascii.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cli/console/command_reader.h"
#include "cli/console/guide_commands.h"
#include "cli/console/shared_commands.h"
#include "cli/lesson/command_help.h"
#include "cli/lesson/incident_printing.h"
#include "common/incident_texts.h"
#include "common/progress/card_store.h"
#include "exercise/exercise.h"
#include "lab/pilot/rehearsal.h"
#include "lab/runner/runner.h"
#include "redact/messages.h"

#include <QTemporaryFile>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int commandNotFoundExitCode = 127; // POSIX

std::string describeShellFailure(int exitCode)
{
    if (exitCode != commandNotFoundExitCode)
        return "The command has ended with " + std::to_string(exitCode) + '.';
    return "The shell did not find a program. HA Lab does not include amtool, promtool or curl. Without them, use "
           "`alerts NODE`, `silences NODE`, `peers NODE` or `get NODE PATH`.";
}

std::string lessonTitle(const lab::Exercise& exercise, const std::string& number)
{
    const auto& title = exercise.shown(exercise.title);
    if (exercise.incident)
        return title + ": " + incidentTitle(exercise.seed);
    if (number.empty())
        return title;
    // The title of a challenge says what it is.
    return exercise.isChallenge() ? title + " (" + number + ')'
                                  : formatText(I18n::tr("Exercise %1: %2"), {number, title});
}

bool isYes(const std::string& line)
{
    const auto word = lowerAscii(line);
    return word == "y" || word == "yes" || word == I18n::tr("yes", "typed to confirm");
}

bool isNo(const std::string& line)
{
    const auto word = lowerAscii(line);
    return word.empty() || word == "n" || word == "no" || word == I18n::tr("no", "typed to decline");
}

} // namespace

TerminalLesson::TerminalLesson(Terminal terminal, QString progressId, const std::string& ownFolder)
    : m_terminal(std::move(terminal))
    , m_progressId(std::move(progressId))
    , m_page(m_terminal.output)
    , m_screen(
          m_page, m_history,
          [this](const lab::GuideView& guide, int step) {
              return describeStepCommands(m_commands, session().exercise(), guide, step);
          },
          [this] { printIncidentReplay(m_page, session().exercise()); })
    , m_cluster(ownFolder, [this](const std::string& text) { m_page.text(text, LessonPage::Tone::Warning); })
    , m_progress([this](const std::string& text) { m_page.text(text, LessonPage::Tone::Warning); })
    , m_controller(*this)
{
    addGuideControls();
    addViewCommands();
    addSharedCommands(m_commands, m_history, m_cluster);
    addTimeCommands();
    addIncidentCommands();
}

TerminalLesson::~TerminalLesson() = default;

Status TerminalLesson::open(lab::SessionOptions options, const std::string& number, const RunOpener& opener)
{
    options.controls = lab::Controls::Terminal;
    options.headless = false; // a command opens a page, as a click does
    options.labPauses = true;
    options.listener = [this](const Event& event) {
        m_history.add(event);
        m_screen.onEvent(event);
    };
    m_options = options;
    m_speed = options.speed;
    auto run = opener(options);
    HALAB_TRY(run);
    m_controller.adopt(std::move(*run), options);
    m_controller.setWaitsForReader(true);
    onRunStarted();
    const auto& exercise = session().exercise();
    m_page.setSecrets(redact::findSecretsInFiles(exercise.material));
    m_page.heading(lessonTitle(exercise, number),
        exercise.isCluster() ? "" : I18n::tr("about %n minute|about %n minutes", nullptr, exercise.minutes));
    m_page.text(I18n::tr("Tab completes, `help` lists the commands, and `quit` leaves."), LessonPage::Tone::Dim);
    if (exercise.isCluster())
        m_page.text(I18n::tr("`nodes` lists the addresses, and `events on` prints all events."), LessonPage::Tone::Dim);
    if (const auto note = session().runner().view().translationNote; !note.empty())
        m_page.text(note, LessonPage::Tone::Dim);
    if (!options.resume.steps.empty())
        m_page.text(formatText(I18n::tr("You continue at step %1. `startover` begins with step 1."),
            {std::to_string(options.resume.steps.size() + 1)}));
    if (const auto note = session().snapshot().guide.resumeNote; !note.empty())
        m_page.text(note);
    if (const auto offer = m_cluster.offerDraft(); !offer.empty())
        m_page.text(offer, LessonPage::Tone::Warning);
    return {};
}

bool TerminalLesson::isOver() const
{
    return m_hasQuit || !m_status || (m_screen.hasShownResult() && !session().exercise().incident);
}

void TerminalLesson::onEditsWouldBeLost()
{
    (void)confirm(lab::editsReplacedWarning(), [this] { m_controller.replayFinishedSteps(); });
}

void TerminalLesson::onRunOpening()
{
    m_history.clear();
    m_screen.onRunOpening();
    m_skipUntil.reset();
}

void TerminalLesson::onRunStarted()
{
    m_cluster.begin(session());
    session().run(m_speed, lab::RunUntil::Nothing);
}

CommandResponse TerminalLesson::confirm(const std::string& question, std::function<void()> action)
{
    m_page.text(question + ' ' + I18n::tr("Go on? Type `yes` or `no`."));
    m_confirmedAction = std::move(action);
    return {};
}

void TerminalLesson::enter(const std::string& line)
{
    const auto typed = trimSpace(line);
    m_cluster.restoreEdits(session()); // even if the lab is not ready, because the line may change the same files
    const auto confirmed = std::exchange(m_confirmedAction, nullptr);
    if (confirmed && isYes(typed))
        confirmed();
    else if (confirmed && isNo(typed))
        return;
    else if (typed.empty())
        proceed();
    else if (const auto response = execute(typed); !response)
        m_page.text(response.error().message, LessonPage::Tone::Warning);
    else if (!response->empty())
        m_page.response(*response);
    update();
}

CommandResponse TerminalLesson::execute(const std::string& typed)
{
    if (typed.starts_with('!')) {
        const int code = m_terminal.runShell({QString::fromStdString(typed.substr(1))});
        return code == 0 ? CommandResponse() : rejectCommand(describeShellFailure(code));
    }
    // People copy a command together with the backticks around it.
    const auto line = stripCommandComment(typed.starts_with('`') ? std::string(trimmed(typed, "`")) : typed);
    if (line.empty())
        return {};
    const auto pipe = findCommandPipe(line);
    return pipe == line.size() ? executeLabCommand(line, false)
                               : executePipe(trimSpace(line.substr(0, pipe)), trimSpace(line.substr(pipe + 1)));
}

CommandResponse TerminalLesson::executePipe(const std::string& line, const std::string& reader)
{
    if (reader.empty())
        return rejectCommand(I18n::tr("Name a program after the pipe, such as `grep error` or `less`."));
    CommandResponse response;
    auto output = m_page.capture([&] {
        response = executeLabCommand(line, true);
        if (response && !response->empty())
            m_page.response(*response);
    });
    HALAB_TRY(response);
    if (m_confirmedAction) // the student must see the question
        return output;
    QTemporaryFile input;
    if (!input.open() || input.write(output.data(), qint64(output.size())) < 0 || !input.flush())
        return rejectCommand(input.errorString().toStdString());
    const int code = m_terminal.runShell(
        {QStringLiteral(R"(exec <"$1"; )") + QString::fromStdString(reader), QStringLiteral("sh"), input.fileName()});
    // Other codes are no failure of a filter: grep returns 1 if no line matches.
    return code == commandNotFoundExitCode ? rejectCommand(describeShellFailure(code)) : CommandResponse();
}

CommandResponse TerminalLesson::executeLabCommand(std::string line, bool isPiped)
{
    const auto guide = session().snapshot().guide;
    const auto* question = findOpenQuestion(guide);
    const auto isChoice = [&](const std::string& choice) { return question->displayText(choice) == line; };
    if (isAsciiDigit(line.front()) || (question != nullptr && std::ranges::any_of(question->choices, isChoice)))
        line = "answer " + line;
    const auto name = splitFirstWord(line).first;
    const auto* command = m_commands.find(name);
    if (command == nullptr && (name == "amtool" || name == "promtool" || name == "curl" || name == "kubectl"))
        return rejectCommand(
            formatText(I18n::tr("To run another program, start the line with an exclamation mark: `!%1 …`"), {name}));
    if (command != nullptr && command->actsOnStep && !guide.isCluster) {
        if (m_screen.navigation().destination())
            return rejectCommand(I18n::tr("This step is done. Press Enter first."));
        if (guide.currentStep < 0 || guide.mode != lab::LabMode::Student ||
            m_controller.mode() != lab::LabMode::Student)
            return rejectCommand(I18n::tr("The lab is busy. Try again in a moment."));
    }
    auto response = m_commands.execute(session(), line, guide.moveRules(), isPiped);
    if (m_status)
        m_cluster.updateDraft(session());
    if (command == nullptr)
        response.error().message += ' ' +
            (question != nullptr && !m_screen.navigation().destination()
                    ? I18n::tr("To answer the question, type a number.")
                    : I18n::tr("`help` lists the commands."));
    return response;
}

void TerminalLesson::proceed()
{
    const auto& navigation = m_screen.navigation();
    if (navigation.destination())
        m_screen.goToNextStep();
    else if (!isPaused() && session().runner().currentStep() >= 0)
        m_page.text(I18n::tr("This step is not done yet. `task` repeats it."), LessonPage::Tone::Dim);
    if (isPaused() && !navigation.destination())
        session().run(m_speed, lab::RunUntil::Nothing);
}

void TerminalLesson::update()
{
    m_controller.processRequests();
    if (!m_status)
        return;
    if (m_skipUntil && (isPaused() || session().world().now() >= *m_skipUntil)) {
        m_skipUntil.reset();
        if (!isPaused())
            session().run(m_speed, lab::RunUntil::Nothing);
    }
    if (session().runner().isReady())
        m_cluster.restoreEdits(session());
    const auto snapshot = m_controller.snapshot();

    m_screen.update(snapshot);
    // The lab has waited until the student can read this step, or it is to solve one.
    const bool isStepShown = snapshot.pause.endsWhenShowing(m_screen.navigation().shownStep());
    if (isPaused() && (isStepShown || (m_controller.mode() == lab::LabMode::Solving && snapshot.pause.beforeStep < 0)))
        session().run(m_speed, lab::RunUntil::Nothing);
    if (!m_progressId.isEmpty() && snapshot.guide.ready && !snapshot.guide.isCluster)
        if (m_progress.record(m_progressId, snapshot, m_hasStartedOver) && snapshot.guide.finished &&
            !snapshot.guide.incident)
            if (const auto card = makeTakeawayCard(m_screen.timeline(), snapshot))
                saveCard(m_progressId, *card, snapshot.guide);
}

std::string TerminalLesson::prompt() const
{
    if (m_confirmedAction || m_screen.navigation().destination() || !isPaused())
        return "halab> ";
    return "halab (" + I18n::tr("paused; Enter continues") + ")> ";
}

std::vector<std::string> TerminalLesson::complete(const std::string& lineStart) const
{
    return m_commands.complete(session(), lineStart);
}

Duration TerminalLesson::timeUntilUpdate() const
{
    return m_skipUntil ? std::max(Duration::zero(), *m_skipUntil - session().world().now()) : Duration::max();
}

} // namespace halab::app
