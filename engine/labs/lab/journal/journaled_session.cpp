#include "lab/journal/journaled_session.h"

#include "cluster/nodes/faults.h"
#include "exercise/exercise.h"
#include "exercise/snapshot.h"
#include "host/steps.h"
#include "host/vocabulary.h"
#include "lab/runner/runner.h"

#include <cassert>

namespace halab::lab::journal {

namespace {

/// Returns the last path component: "labs/silence-sync/" → "silence-sync".
std::string folderBaseName(std::string folder)
{
    while (folder.ends_with('/'))
        folder.pop_back();
    return folder.substr(folder.rfind('/') + 1);
}

bool isReadOnlyRequest(const http::Request& request)
{
    return request.method.empty() || request.method == "GET" || request.method == "HEAD" ||
        request.path.starts_with("/api/v1/query"); // long queries use POST
}

} // namespace

bool isReadOnlyInput(const JournalInput& input)
{
    if (const auto* requestInput = std::get_if<HttpRequestInput>(&input))
        return isReadOnlyRequest(requestInput->request);
    return std::holds_alternative<CancelRequestInput>(input) || std::holds_alternative<PageOpenedInput>(input) ||
        std::holds_alternative<AnswerInput>(input) || std::holds_alternative<ShowHintInput>(input);
}

JournaledSession::JournaledSession(std::unique_ptr<Session> session, const SessionOptions& options)
    : m_session(std::move(session))
    , m_journal{.lab = folderBaseName(options.labFolder),
          .runtime = options.runtime,
          .timing = m_session->exercise().timing,
          .seed = m_session->snapshot().seed,
          .headless = options.headless,
          .solvedStepsKeepPoints = options.solveCounts,
          .resume = options.resume,
          .entries = {},
          .editsDesign = m_session->exercise().isCluster() && !options.usesLegacyEditing,
          .part =
              std::string(m_session->exercise().part == LabPart::Long ? "" : labPartName(m_session->exercise().part))}
{
    m_journal.resume.openEdits.clear(); // the LessonController repeats them as inputs
    for (const auto& step : withAssumedLoads(options.resume).steps)
        for (const auto& edit : step.edits)
            m_edits.add(step.id, edit);
    auto& trace = m_session->world().trace();
    m_subscriptions.push_back(trace.subscribe([this](const Event& event) { onStepStarted(event); }, kind::stepStarted));
    for (const auto* load : {kind::nodeStarted, kind::configReloaded})
        m_subscriptions.push_back(trace.subscribe([this](const Event& event) { onConfigurationLoaded(event); }, load));
}

JournaledSession::~JournaledSession()
{
    assert(m_activeInputs == 0); // an input must not destroy its own session
    for (const int subscription : m_subscriptions)
        m_session->world().trace().unsubscribe(subscription);
}

/// Records the journal position at which an exercise step started. The position includes the number of completed
/// simulator iterations (`JournalPosition::step`). If no user input is being executed, the exercise step started in the
/// middle of an iteration, so 1 is added to include that iteration.
void JournaledSession::onStepStarted(const Event& event)
{
    auto now = position();
    now.step += m_activeInputs > 0 ? 0 : 1;
    m_stepStart = {.stepId = event.fieldText("step"), .position = now, .entryCount = m_journal.entries.size()};
}

JournalPosition JournaledSession::position() const
{
    auto& world = m_session->world();
    return {.at = world.now() - m_session->startedAt(), .step = executedSteps(world), .event = world.trace().count()};
}

JournaledSession::InputScope JournaledSession::recordInput(JournalInput input)
{
    assert(m_journal.entries.empty() || m_journal.entries.back().position.step <= position().step);
    // An open inspector page sends requests all the time. Only a replay needs them, because they affect the trace.
    const bool isReplayable = m_journal.runtime == "simulated";
    m_isComplete = m_isComplete && m_journal.entries.size() < journalEntriesMax;
    if ((isReplayable && m_isComplete) || !isReadOnlyInput(input))
        m_journal.entries.push_back(
            {.position = position(), .input = std::move(input), .exerciseStep = runner().currentStep()});
    return InputScope(*this);
}

Status JournaledSession::perform(const LabCommand& command, Actor by)
{
    const auto scope = recordInput(CommandInput{.command = command, .by = by});
    const auto* step = runner().step(); // the command may end it
    HALAB_TRY(m_session->perform(command, by));
    if (step && by == Actor::Student && changesConfiguration(command))
        m_edits.add(step->id, command);
    return {};
}

/// Takes the loads from the trace, because an HTTP request, a step's button or Kubernetes can also cause them.
void JournaledSession::onConfigurationLoaded(const Event& event)
{
    if (const auto* step = runner().step(); step && !isResuming())
        m_edits.add(step->id, makeLoadCommand(event.node, event.kind == kind::nodeStarted));
}

Snapshot JournaledSession::snapshot()
{
    auto out = m_session->snapshot();
    for (auto& step : out.guide.steps)
        step.edits = m_edits.ofStep(step.id);
    return out;
}

std::uint64_t JournaledSession::request(const std::string& node, http::Request request, Duration timeout, Answer answer)
{
    const auto scope = recordInput(HttpRequestInput{.node = node, .request = request, .timeout = timeout});
    return m_session->request(node, std::move(request), timeout, std::move(answer));
}

void JournaledSession::cancelRequest(std::uint64_t number)
{
    const auto scope = recordInput(CancelRequestInput{.requestId = number});
    m_session->cancelRequest(number);
}

Result<std::uint64_t> JournaledSession::fire(const PostedAlert& alert, std::function<void(Status)> done)
{
    const auto scope = recordInput(FireAlertInput{.alert = alert});
    return m_session->fire(alert, std::move(done));
}

Status JournaledSession::resolve(std::uint64_t alert)
{
    const auto scope = recordInput(ResolveAlertInput{.alertId = alert});
    return m_session->resolve(alert);
}

void JournaledSession::opened(const std::string& what)
{
    const auto scope = recordInput(PageOpenedInput{.page = what});
    m_session->opened(what);
}

void JournaledSession::answer(const std::string& questionId, const std::string& value)
{
    const auto scope = recordInput(journal::AnswerInput{.question = questionId, .value = value});
    m_session->answer(questionId, value);
}

Status JournaledSession::showHint(std::size_t index)
{
    const auto scope = recordInput(ShowHintInput{.index = index});
    return m_session->showHint(index);
}

Status JournaledSession::solveStep()
{
    const auto scope = recordInput(SolveStepInput{});
    return m_session->solveStep();
}

Status JournaledSession::play()
{
    const auto scope = recordInput(PlayInput{});
    return m_session->play();
}

Status JournaledSession::tryFork(std::size_t index)
{
    const auto scope = recordInput(TryForkInput{.index = index});
    return m_session->tryFork(index);
}

Status JournaledSession::skipStep()
{
    const auto scope = recordInput(SkipStepInput{});
    return m_session->skipStep();
}

Result<std::string> JournaledSession::redesign(const DesignEdit& change, Actor by)
{
    const auto scope = recordInput(RedesignInput{.change = change, .by = by});
    return m_session->redesign(change, by);
}

Result<std::string> JournaledSession::recording(const std::string& /*other*/)
{
    return m_session->recording(m_isComplete ? toJson(m_journal) : std::string());
}

Result<std::unique_ptr<JournaledSession>> open(const SessionOptions& options)
{
    auto session = Session::open(options);
    HALAB_TRY(session);
    return std::make_unique<JournaledSession>(std::move(*session), options);
}

} // namespace halab::lab::journal
