#include "lab/journal/journaled_session.h"

#include "exercise/exercise.h"
#include "host/steps.h"
#include "host/vocabulary.h"

namespace halab::lab::journal {

namespace journaled_session_detail {

/// Returns the last path component: "labs/silence-sync/" → "silence-sync".
std::string lastPart(std::string folder)
{
    while (folder.ends_with('/'))
        folder.pop_back();
    return folder.substr(folder.rfind('/') + 1);
}

} // namespace journaled_session_detail

JournaledSession::JournaledSession(std::unique_ptr<Session> session, const SessionOptions& options)
    : m_session(std::move(session))
    , m_journal{.lab = journaled_session_detail::lastPart(options.labFolder),
          .runtime = options.runtime,
          .timing = m_session->exercise().timing,
          .seed = m_session->snapshot().seed,
          .headless = options.headless,
          .solveCounts = options.solveCounts,
          .resume = options.resume,
          .entries = {}}
{
    m_subscription =
        m_session->world().trace().subscribe([this](const Event& event) { noteStep(event); }, kind::stepStarted);
}

JournaledSession::~JournaledSession() { m_session->world().trace().unsubscribe(m_subscription); }

/// Records where the exercise step started. Adds the simulation step in progress, which the world has not counted yet.
void JournaledSession::noteStep(const Event& event)
{
    auto now = place();
    now.step += m_doing > 0 ? 0 : 1;
    m_stepStart = {.step = event.fieldText("step"), .place = now, .entries = m_journal.entries.size()};
}

Place JournaledSession::place() const
{
    auto& world = m_session->world();
    return {.at = world.now() - m_session->startedAt(), .step = stepsOf(world), .event = world.trace().count()};
}

JournaledSession::Doing JournaledSession::write(Input input)
{
    if (m_journal.entries.size() < entriesMax)
        m_journal.entries.push_back({.place = place(), .input = std::move(input)});
    else
        m_isComplete = false;
    return Doing(*this);
}

Status JournaledSession::perform(const LabCommand& command, Actor by)
{
    const auto doing = write(Perform{.command = command, .by = by});
    return m_session->perform(command, by);
}

std::uint64_t JournaledSession::request(const std::string& node, http::Request request, Duration timeout, Answer answer)
{
    const auto doing = write(Ask{.node = node, .request = request, .timeout = timeout});
    return m_session->request(node, std::move(request), timeout, std::move(answer));
}

void JournaledSession::cancelRequest(std::uint64_t number)
{
    const auto doing = write(Cancel{.request = number});
    m_session->cancelRequest(number);
}

Result<std::uint64_t> JournaledSession::fire(const PostedAlert& alert, std::function<void(Status)> done)
{
    const auto doing = write(Fire{.alert = alert});
    return m_session->fire(alert, std::move(done));
}

Status JournaledSession::resolve(std::uint64_t alert)
{
    const auto doing = write(Resolve{.alert = alert});
    return m_session->resolve(alert);
}

void JournaledSession::opened(const std::string& what)
{
    const auto doing = write(Opened{.what = what});
    m_session->opened(what);
}

void JournaledSession::answer(const std::string& questionId, const std::string& value)
{
    const auto doing = write(journal::Answer{.question = questionId, .value = value});
    m_session->answer(questionId, value);
}

Status JournaledSession::showHint(std::size_t index)
{
    const auto doing = write(ShowHint{.index = index});
    return m_session->showHint(index);
}

Status JournaledSession::solveStep()
{
    const auto doing = write(SolveStep{});
    return m_session->solveStep();
}

Status JournaledSession::play()
{
    const auto doing = write(Play{});
    return m_session->play();
}

Status JournaledSession::tryFork(std::size_t index)
{
    const auto doing = write(TryFork{.index = index});
    return m_session->tryFork(index);
}

Status JournaledSession::skipStep()
{
    const auto doing = write(SkipStep{});
    return m_session->skipStep();
}

Result<std::string> JournaledSession::addNode(NodeKind kind, Actor by)
{
    const auto doing = write(AddNode{.kind = kind, .by = by});
    return m_session->addNode(kind, by);
}

Status JournaledSession::removeNode(const std::string& node, Actor by)
{
    const auto doing = write(RemoveNode{.node = node, .by = by});
    return m_session->removeNode(node, by);
}

Status JournaledSession::restoreNode(const std::string& node, Actor by)
{
    const auto doing = write(RestoreNode{.node = node, .by = by});
    return m_session->restoreNode(node, by);
}

Result<std::string> JournaledSession::redesign(const Redesign& change, Actor by)
{
    const auto doing = write(Design{.change = change, .by = by});
    return m_session->redesign(change, by);
}

Result<std::string> JournaledSession::recording(const std::string& /*other*/)
{
    return m_session->recording(toJson(m_journal));
}

Result<std::unique_ptr<JournaledSession>> open(const SessionOptions& options)
{
    auto session = Session::open(options);
    HALAB_TRY(session);
    return std::make_unique<JournaledSession>(std::move(*session), options);
}

} // namespace halab::lab::journal
