#include "lab/runner/solver.h"

#include "alertmanager/config/matcher_utf8.h"
#include "base/json.h"
#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/live_addresses.h"
#include "exercise/question.h"
#include "exercise/snapshot.h"
#include "lab/evidence/silence_effect.h"
#include "lab/loading/theory.h"
#include "lab/runner/drill_action_runner.h"
#include "lab/runner/runner.h"
#include "lab/silence_file.h"
#include "lab/silence_request.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace solver_detail {

constexpr auto answerWithin = std::chrono::seconds{10};

/// Twice as long as anything takes that a command can lead to, from a failed scrape to the last Alertmanager's
/// notification.
Duration longestWay(const Exercise& exercise)
{
    constexpr Duration margin = std::chrono::seconds{10};
    const auto times = intervalsOf(exercise);
    return margin + 2 * (times.detectionDelayMax() + times.holdDuration + times.groupWait + times.groupInterval + times.peerTimeout);
}

/// As the guide calls it.
std::string titleOf(const Runner& runner, const std::string& check)
{
    for (const auto& step : runner.view().steps)
        for (const auto& one : step.checks)
            if (one.id == check && !one.title.empty())
                return one.title;
    return check;
}

bool isUp(const Snapshot& snapshot, const std::string& node)
{
    const auto* found = snapshot.node(node);
    return found != nullptr &&
        (found->state == NodeState::Starting || found->state == NodeState::Settling ||
            found->state == NodeState::Running);
}

} // namespace solver_detail

bool postsThroughPrometheus(const Action& action, const Exercise& exercise)
{
    const auto* first = action.nodes.empty() ? nullptr : exercise.node(action.nodes.front());
    return first != nullptr && first->kind == NodeKind::Prometheus;
}

Solver::Solver(Session& session, const Runner& runner, Clock& clock, Resolve resolve, Actor by)
    : m_session(session), m_runner(runner), m_clock(clock), m_resolve(std::move(resolve)), m_by(by), m_alerts(session, clock)
{
}

void Solver::begin(const std::vector<Action>& actions)
{
    m_queue.assign(actions.begin(), actions.end());
    m_busy = true;
    m_error.clear();
    m_check.clear();
    next();
}

void Solver::stopWaiting()
{
    if (!std::exchange(m_check, {}).empty())
        next();
}

void Solver::next()
{
    while (!m_queue.empty() && !applies(m_queue.front()))
        m_queue.pop_front();
    m_timer = m_clock.after(actionInterval, [this] {
        if (m_queue.empty()) {
            m_busy = false;
            return;
        }
        const auto action = m_queue.front();
        m_queue.pop_front();
        run(action);
    });
    if (m_beforeAction && !m_queue.empty())
        m_beforeAction(m_queue.front());
}

void Solver::giveUp(std::string why)
{
    m_error = std::move(why);
    m_queue.clear();
    m_check.clear();
    m_busy = false;
}

void Solver::done(Status status)
{
    if (status)
        next();
    else
        giveUp(status.error().message);
}

void Solver::waitFor(const std::string& check)
{
    m_check = check;
    m_beginsBy = m_clock.now() + solver_detail::longestWay(m_session.exercise());
}

void Solver::tick()
{
    if (m_check.empty())
        return;
    if (m_runner.awaitsOmittedCheck(m_check) && m_clock.now() <= m_beginsBy)
        return;
    const auto* judge = m_runner.judge(m_check);
    // Not waited for is a check that this runtime does not judge, or that nobody can any more.
    if (judge && judge->verdict() == ExerciseVerdict::Unknown && !judge->isSettled()) {
        if (!judge->isRunning() && m_clock.now() > m_beginsBy) // each window ends, but this one has not even begun
            giveUp(formatText(I18n::tr("“%1” was never checked, because the event that starts it did not happen"),
                {solver_detail::titleOf(m_runner, m_check)}));
        return;
    }
    m_check.clear();
    next();
}

bool Solver::applies(const Action& action) const
{
    return std::all_of(action.when.begin(), action.when.end(),
        [this](const auto& wanted) { return m_resolve("{{" + wanted.first + "}}") == wanted.second; });
}

Result<std::string> Solver::nodeOf(const std::string& name) const
{
    auto resolved = name.empty() ? std::optional(name) : m_resolve(name);
    if (!resolved)
        return fail(ErrorKind::NotFound, "“" + name + "” does not stand for a node yet");
    return std::move(*resolved);
}

Status Solver::perform(const Action& action)
{
    if (!applies(action))
        return {};
    auto command = action.command;
    for (auto* name : {&command.node, &command.otherNode}) {
        auto resolved = nodeOf(*name);
        HALAB_TRY(resolved);
        *name = std::move(*resolved);
    }
    for (auto& [flag, values] : command.flags) {
        for (auto& value : values)
            value = m_resolve(value).value_or(value);
    }
    if (!command.path.empty() && command.text.starts_with("{{"))
        command.text = m_resolve(command.text).value_or(command.text);
    auto status = m_session.perform(command, m_by);
    if (const auto* fault = faultNamed(command.fault); !status && fault && fault->startsStoppedNode() && m_runner.isReady() &&
        solver_detail::isUp(m_session.snapshot(), command.node))
        return {}; // the student has started it already, and what follows is still to be done
    const auto* node = status || m_by != Actor::Lab ? nullptr : m_session.exercise().node(command.node);
    if (node && m_runner.isPreparing() && !solver_detail::isUp(m_session.snapshot(), command.node))
        return {}; // an earlier step has stopped it, which the goal cannot rely on when it runs alone
    return status;
}

void Solver::run(const Action& action)
{
    using K = Action::Kind;
    const auto resolved = nodeOf(action.node);
    if (!resolved)
        return giveUp(resolved.error().message);
    const auto& node = *resolved;
    switch (action.kind) {
    case K::Fault: return done(perform(action));
    case K::Load: return whenSettled(action.command.node, [this, command = action.command] { load(command); });
    case K::SilenceCreate: return createSilence(action, node);
    case K::SilenceExpire: return expireSilence(action, node);
    case K::SilencesSave:
        return keepSilences(node, [this, node](const Status& status) {
            if (status)
                m_session.opened(node + silencesSavedSuffix);
            done(status);
        });
    case K::SilencesImport: return importSilences(node);
    case K::AlertPost: return postAlert(action);
    case K::Wait: m_timer = m_clock.after(action.duration, [this] { next(); }); return;
    case K::RunUntil: return waitFor(action.id);
    case K::UiOpen: m_session.opened(m_resolve(action.id).value_or(action.id)); return next();
    case K::Answer: m_session.answer(action.id, answerOf(action)); return next();
    case K::Round: m_session.beginRound(action.id, action.value); return next();
    case K::Play: return done(m_session.play());
    case K::BeginTry: return m_tryStarter ? m_tryStarter([this] { next(); }) : next();
    case K::Drill:
        m_drill = std::make_shared<DrillActionRunner>(withNamesForLiveAddresses(m_session.exercise(), m_session.world()),
            action.drill, *m_session.world().host("student"), [this] { next(); });
        return;
    }
}

void Solver::whenSettled(const std::string& node, std::function<void()> then, Duration waited)
{
    constexpr Duration pollInterval = std::chrono::milliseconds{100}, waitMax = std::chrono::minutes{3};
    const auto state = m_runner.evidence().state(node);
    if (waited >= waitMax || (state != NodeState::Stopping && state != NodeState::Starting && state != NodeState::Settling))
        return then();
    m_timer = m_clock.after(pollInterval,
        [this, node, then = std::move(then), waited = waited + pollInterval] { whenSettled(node, then, waited); });
}

void Solver::load(LabCommand command)
{
    if (configurationLoadedBy(command) == FaultDefinition::Loads::FilesAndFlags &&
        m_runner.evidence().state(command.node) == NodeState::Failed)
        command.fault = "start";
    // A stopped node refuses, and loads everything at its next start. A start may fail, as it did for the student.
    (void)m_session.perform(command, m_by);
    whenSettled(command.node, [this] { next(); });
}

/// "first" and "second" are places of nodes; in an answer or a label they are words.
std::string Solver::valueOf(const std::string& text) const
{
    return canNameNode(text) ? text : m_resolve(text).value_or(text);
}

/// The id of a choice may be a word that stands for a node elsewhere.
std::string Solver::answerOf(const Action& action) const
{
    const auto* question = m_session.exercise().question(action.id);
    return question && question->choiceTexts.contains(action.value) ? action.value : valueOf(action.value);
}

void Solver::createSilence(const Action& action, const std::string& node)
{
    NewSilence silence{.matchers = {},
        .startsAt = m_clock.now(),
        .endsAt = m_clock.now() + action.duration,
        .createdBy = "lab",
        .comment = action.comment.empty() ? std::string("made by the lab") : action.comment};
    for (const auto& [name, value] : action.labels)
        silence.matchers.push_back(model::Matcher::make(model::Matcher::Type::Equal, name, valueOf(value)).value());
    using Matchers = std::vector<model::Matcher>;
    const auto matchers = action.value.empty()
        ? Result<Matchers>()
        : alertmanager::parseMatchers(action.value, alertmanager::MatcherMode::Fallback);
    if (!matchers)
        return giveUp("the silence " + action.value + ": " + matchers.error().message);
    silence.matchers.insert(silence.matchers.end(), matchers->begin(), matchers->end());
    send(node, makeSilenceRequest(silence));
}

void Solver::keepSilences(const std::string& node, std::function<void(Status)> done)
{
    http::Request request;
    request.method = "GET";
    request.path = "/api/v2/silences";
    const auto heard = [this, node, done = std::move(done)](const Result<http::Response>& answer) {
        if (!answer)
            return done(fail(answer.error().kind, node + ": " + answer.error().message));
        auto file = exportSilences(answer->body);
        if (!file)
            return done(fail(file.error().kind, node + ": " + file.error().message));
        m_silences = std::move(*file);
        done({});
    };
    m_session.request(node, std::move(request), solver_detail::answerWithin, heard);
}

void Solver::importSilences(const std::string& node)
{
    if (m_silences.empty())
        return giveUp("no silences have been saved yet");
    const AlertmanagerRequestSender ask = [this, node](http::Request request, Session::Answer answer) {
        m_session.request(node, std::move(request), solver_detail::answerWithin, std::move(answer));
    };
    lab::importSilences(ask, m_silences, [this, node](const Result<SilenceImportResult>& imported) {
        if (!imported)
            return giveUp(node + ": " + imported.error().message);
        if (!imported->rejections.empty())
            return giveUp(node + " refused a silence: " + imported->rejections.front());
        next();
    });
}

void Solver::postAlert(const Action& action)
{
    PostedAlert alert{
        .nodes = {}, .labels = {}, .age = action.since, .duration = action.duration, .resendInterval = action.every};
    for (const auto& name : action.nodes) {
        auto node = nodeOf(name);
        if (!node)
            return giveUp(node.error().message);
        alert.nodes.push_back(std::move(*node));
    }
    for (const auto& [name, value] : action.labels)
        alert.labels[name] = valueOf(value);
    const auto onPosted = [this](const Status& status) { done(status); };
    if (!postsThroughPrometheus(action, m_session.exercise()))
        m_alerts.post(std::move(alert), onPosted);
    else if (const auto fired = m_session.fire(alert, onPosted); !fired)
        giveUp(fired.error().message);
}

void Solver::send(const std::string& node, http::Request request)
{
    m_session.request(node, std::move(request), solver_detail::answerWithin, [this, node](Result<http::Response> answer) {
        if (!answer)
            return giveUp(node + ": " + answer.error().message);
        if (answer->status != 200)
            return giveUp(node + " answered " + std::to_string(answer->status) + ": " + answer->body.substr(0, 200));
        next();
    });
}

void Solver::expireSilence(const Action& action, const std::string& node)
{
    http::Request request;
    request.method = "GET";
    request.path = "/api/v2/silences";
    m_session.request(node, std::move(request), solver_detail::answerWithin, [this, node, wanted = action.labels](Result<http::Response> answer) {
        if (!answer)
            return giveUp(node + ": " + answer.error().message);
        expireFirstMatch(node, wanted, *answer);
    });
}

void Solver::expireFirstMatch(const std::string& node, const std::map<std::string, std::string>& wanted, const http::Response& list)
{
    const auto silences = json::parse(list.body).value_or(json::Value{});
    // A silence with exactly these matchers comes before a wider one that also selects the labels.
    // The last choice is one that excludes them.
    for (const auto fits : {&SilenceEffect::spells, &SilenceEffect::selects, &SilenceEffect::mentions}) {
        for (std::size_t i = 0; i < silences.size(); ++i) {
            const auto& silence = silences.at(i);
            const auto effect = SilenceEffect::fromApi(silence);
            const auto hasLabel = [&](const auto& label) { return (effect.*fits)(label.first, valueOf(label.second)); };
            if (silence["status"]["state"].text() == "expired" || !std::ranges::all_of(wanted, hasLabel))
                continue;
            http::Request request;
            request.method = "DELETE";
            request.path = "/api/v2/silence/" + silence["id"].text();
            return send(node, std::move(request));
        }
    }
    giveUp(node + " has no active silence to expire");
}

} // namespace halab::lab
