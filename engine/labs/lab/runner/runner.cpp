#include "lab/runner/runner.h"

#include "exercise/incident_report.h"
#include "host/vocabulary.h"
#include "lab/runner/expected_commands.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace halab::lab {

Runner::Runner(const Exercise& exercise, RunnerOptions options, Evidence& evidence, Record record)
    : m_exercise(exercise), m_options(std::move(options)), m_evidence(evidence), m_record(std::move(record)),
      m_narrator(exercise.narration), m_diary(exercise.steps.size())
{
    for (const auto& check : exercise.ready) {
        if (applies(check))
            m_readyJudges.emplace_back(check);
    }
    for (const auto& check : exercise.invariants)
        m_invariants.emplace_back(check);
    m_brokenSince.resize(m_invariants.size(), zeroTime);
    for (const auto& step : exercise.steps) {
        auto& progress = m_steps.emplace_back();
        progress.step = &step;
        progress.awaitsPreparation = !step.preparation.empty();
        progress.rounds = RoundTracker(step);
        progress.hintsShown.resize(step.hints.size(), false);
        for (const auto& check : step.checks) {
            if (applies(check))
                progress.attempt.addCheck(check);
        }
    }
    if (exercise.goal())
        m_moves.emplace(exercise);
    if (exercise.incident && exercise.steps.front().anchor &&
        std::ranges::count(exercise.steps.front().play, Action::Kind::BeginTry, &Action::kind) > 0)
        m_try.emplace();
    m_begin = evidence.now();
}

bool Runner::applies(const Check& check) const
{
    if (m_options.headless ? check.skipHeadless : check.isOnlyHeadless)
        return false;
    return check.runtimes.empty() || runsOn(check.runtimes, m_options.runtime);
}

const Step* Runner::step() const
{
    return m_current < 0 ? nullptr : m_steps[static_cast<std::size_t>(m_current)].step;
}

bool Runner::countsMoves() const
{
    return m_moves && !m_steps.back().awaitsPreparation &&
        (m_exercise.isChallenge() || m_steps.back().state != StepState::Waiting);
}

bool Runner::awaitsAnchor() const
{
    return m_current >= 0 && !m_steps[static_cast<std::size_t>(m_current)].attempt.anchor().set;
}

bool Runner::dependsOnTime() const
{
    const auto runs = [](const Judge& judge) {
        return judge.isRunning() && judge.check().temporal.kind != Temporal::Kind::Once;
    };
    return m_current >= 0 &&
        (!step()->pauses.empty() || isPreparing() || std::ranges::any_of(m_steps[static_cast<std::size_t>(m_current)].attempt.judges(), runs));
}

void Runner::noteNarration(const Event& event)
{
    m_newest = event.id;
    m_said = nullptr;
    if (m_ready)
        m_diary.onEvent(event, m_solved, m_isSolving);
    if (countsMoves() && !m_finished)
        m_moves->onEvent(event);
    if (m_try && m_ready)
        m_try->onEvent(event);
    noteTrial(event);
    if (isPreparing()) // it changes what the last caption was about
        m_narrator.withdrawAuthored();
    else if (m_ready)
        m_said = m_narrator.onEvent(event, m_evidence, [this] { return isOffPath(); });
}

void Runner::noteSecret(const Event& event)
{
    m_newest = event.id;
    m_said = nullptr;
    const bool isEffectOfNetworkPolicy = event.kind == kind::linkChanged && event.field("blocked") &&
        std::ranges::count(m_exercise.nodes, NodeKind::Kubernetes, &NodeSpec::kind) > 0;
    if (isEffectOfNetworkPolicy)
        return;
    if (!m_ready) // what a step plays later is hidden as well, but nobody has to find it out
        m_diary.onSecretEvent(event);
}

void Runner::update()
{
    if (!m_isSettled)
        updateReady();
    if (m_isSettled && !m_ready && (!m_options.prepare || m_options.prepare())) {
        m_ready = true;
        m_readyEvent = m_record(kind::labReady, {});
        if (!m_exercise.isCluster())
            begin(0);
    }
    if (countsMoves() && !m_finished)
        m_moves->evaluate(m_steps.back().seenSince, m_evidence);
    if (!m_ready || m_finished)
        return;
    if (m_exercise.isCluster())
        return updateInvariants();
    if (m_try) {
        followTry();
    } else {
        applyStudentAction();
        updateAnchors();
    }
    for (auto& progress : m_steps)
        updateAttempt(progress);
    updateInvariants();
    updateTruths();
    advance();
    finishIfDone();
    // It was written for a step that goes well: “Now you can stop the next app.”
    if (m_current >= 0 && m_steps[static_cast<std::size_t>(m_current)].attempt.phase() == StepAttempt::Phase::Failed)
        m_narrator.withdrawAuthored();
}

std::string Runner::whoStarts() const
{
    const auto starts = [this](const NodeSpec& node) { return m_evidence.state(node.name) == NodeState::Starting; };
    const auto found = std::ranges::find_if(m_exercise.nodes, starts);
    return found == m_exercise.nodes.end() ? std::string() : found->name;
}

void Runner::updateReady()
{
    // All at once, now; the windows only tell when it takes too long.
    bool all = m_exercise.isCluster() ? whoStarts().empty() : true;
    for (auto& judge : m_readyJudges) {
        judge.reset();
        judge.update({.set = true, .event = 0, .at = m_begin}, 0, m_evidence);
        const auto found = judge.check().predicate->evaluate({}, m_evidence);
        all = all && found.truth == Truth::True;
    }
    m_isSettled = all;
}

void Runner::begin(std::size_t index)
{
    auto& progress = m_steps[index];
    m_current = static_cast<int>(index);
    m_diary.beginStep();
    m_playCount = 0;
    progress.state = StepState::Current;
    progress.currentSince = m_evidence.now();
    progress.seenSince = m_record(
        kind::stepStarted, {{"step", progress.step->id}, {"title", fillText(progress.step->title, {}, m_evidence)}});
    if (!progress.step->anchor)
        progress.attempt.restart(StepAttempt::RestartCause::Untouched, progress.seenSince, progress.currentSince);
    else
        forgetEarlyFailure(progress);
    progress.attempt.markReached();
}

void Runner::updateInvariants()
{
    for (std::size_t i = 0; i < m_invariants.size(); ++i) {
        const auto& check = m_invariants[i].check();
        const bool broken = check.predicate->evaluate({}, m_evidence).truth == Truth::False;
        if (!broken)
            m_brokenSince[i] = zeroTime;
        else if (m_brokenSince[i] == zeroTime)
            m_brokenSince[i] = m_evidence.now();
        if (m_current >= 0)
            m_diary.onFeedback(static_cast<std::size_t>(m_current), "invariant " + check.id, isLasting(i) ? fillText(check.say, {}, m_evidence) : std::string(), StepLog::FeedbackKind::Failure);
    }
}

bool Runner::isLasting(std::size_t invariant) const
{
    return m_brokenSince[invariant] != zeroTime && m_evidence.now() - m_brokenSince[invariant] >= std::chrono::seconds{3};
}

void Runner::hear(std::size_t step, const Judge& judge)
{
    const bool hasFailed = judge.verdict() == ExerciseVerdict::Fail;
    // While its clock runs, and after something that the step asks for, a text tells how far things are.
    const auto isWrongWay = [&] {
        return !judge.isRunning() && !isInSolution(*m_steps[step].step, m_diary.lastCommand(), m_evidence);
    };
    const bool isNews = judge.verdict() != ExerciseVerdict::Pass && !judge.isDoubtful() && !m_isSolving
        && (hasFailed || (!judge.text().empty() && isWrongWay()));
    const auto failure = judge.check().predicate->question() ? StepLog::FeedbackKind::WrongAnswer : StepLog::FeedbackKind::Failure;
    m_diary.onFeedback(step, judge.check().id, isNews ? judge.text() : std::string(), hasFailed ? failure : StepLog::FeedbackKind::Advice);
}

void Runner::updateTruths()
{
    for (const auto& progress : m_steps) {
        for (const auto& judge : progress.attempt.judges()) {
            if (const auto* question = judge.check().predicate->question())
                m_truths.update(*question, [this](const std::string& id) { return this->judge(id); }, m_evidence);
        }
    }
}

bool Runner::stepPassed(const Progress& progress) const
{
    return std::all_of(progress.attempt.judges().begin(), progress.attempt.judges().end(), [](const Judge& j) { return j.verdict() == ExerciseVerdict::Pass || j.isUntold(); });
}

void Runner::advance()
{
    while (m_current >= 0) {
        auto& progress = m_steps[static_cast<std::size_t>(m_current)];
        if (progress.state == StepState::Current) {
            if (!stepPassed(progress))
                return;
            progress.state = StepState::Passed;
            progress.attempt.applyOutcome(StepAttempt::Outcome::Passed, newest());
            progress.title = fillText(progress.step->title, {}, m_evidence);
            progress.text = fillMarkdown(progress.step->text, m_evidence, progress.step->stage.button);
            progress.takeaway = fillText(progress.step->takeaway, {}, m_evidence);
            m_record(kind::stepPassed, {{"step", progress.step->id}, {"title", progress.title}});
        }
        progress.attempt.clearButtonPressed();
        const auto next = static_cast<std::size_t>(m_current) + 1;
        if (next == m_steps.size()) {
            m_current = -1;
            return;
        }
        begin(next);
        updateAnchors();
        updateAttempt(m_steps[next]);
    }
}

void Runner::finishIfDone()
{
    if (m_current >= 0)
        return;
    m_finished = true;
    if (m_exercise.incident) {
        chargeEarlierHints();
        m_debrief = std::make_shared<const IncidentReport>(makeIncidentReport());
    }
    if (m_moves && stepPassed(m_steps.back()))
        m_moves->identifyWay(m_steps.back().seenSince, m_evidence);
    const auto isEnough = [this](int points) { return points * 100 >= m_exercise.passPoints * scoreMax(); };
    m_verdict = isEnough(score()) ? ExerciseVerdict::Pass : isEnough(score() + doubtfulPoints()) ? ExerciseVerdict::Unknown : ExerciseVerdict::Fail;
    m_record(kind::labFinished, {{"verdict", std::string(verdictName(m_verdict))}, {"score", std::int64_t{score()}}});
}

void Runner::tell(const RunnerCommand& order) const
{
    if (m_options.heard)
        m_options.heard(order);
}

void Runner::obey(const RunnerCommand& order)
{
    using K = RunnerCommand::Kind;
    switch (order.kind) {
    case K::ShowHint: (void)showHint(order.number); return;
    case K::Skip: (void)skipStep(); return;
    case K::Solve: return markSolved();
    case K::Replay: return beginReplay();
    case K::EndSolving: return endSolving();
    case K::RestorePoints:
        if (order.number < m_steps.size())
            giveBack(order.number, order.saved);
        return;
    case K::RestoreHintCost: return payForHints(static_cast<int>(order.number));
    case K::WithholdPoints: return withholdPoints(order.number);
    case K::Play: return beginPlay();
    case K::EndPreparation: return endPreparation();
    }
}

Status Runner::showHint(std::size_t index)
{
    tell({.kind = RunnerCommand::Kind::ShowHint, .number = index});
    if (m_current < 0)
        return fail(ErrorKind::InvalidInput, "no step is under way");
    auto& progress = m_steps[static_cast<std::size_t>(m_current)];
    if (index >= progress.hintsShown.size())
        return fail(ErrorKind::NotFound, "the step has no hint " + std::to_string(index + 1));
    if (!progress.hintsShown[index])
        m_hintCost += progress.step->hints[index].cost;
    progress.hintsShown[index] = true;
    return {};
}

Status Runner::skipStep()
{
    tell({.kind = RunnerCommand::Kind::Skip});
    if (m_current < 0)
        return fail(ErrorKind::InvalidInput, "no step is under way");
    m_steps[static_cast<std::size_t>(m_current)].state = StepState::Skipped;
    advance();
    finishIfDone();
    return {};
}

void Runner::markSolved()
{
    tell({.kind = RunnerCommand::Kind::Solve});
    beginSolving();
    if (m_isSolving)
        m_steps[static_cast<std::size_t>(m_current)].solved = true;
}

void Runner::beginReplay()
{
    tell({.kind = RunnerCommand::Kind::Replay});
    beginSolving();
}

void Runner::beginSolving()
{
    m_solved = m_current;
    ++m_playCount;
    m_isSolving = m_current >= 0;
}

void Runner::endSolving()
{
    if (!std::exchange(m_isSolving, false))
        return;
    tell({.kind = RunnerCommand::Kind::EndSolving});
    if (hasFailed()) // it costs nothing where it did not work
        m_steps[static_cast<std::size_t>(m_current)].solved = false;
}

void Runner::endPreparation()
{
    tell({.kind = RunnerCommand::Kind::EndPreparation});
    if (!isPreparing())
        return;
    auto& progress = m_steps[static_cast<std::size_t>(m_current)];
    progress.awaitsPreparation = false;
    progress.seenSince = newest();
    progress.currentSince = m_evidence.now();
    if (!progress.step->anchor)
        restartNow(progress, StepAttempt::RestartCause::Untouched);
}

void Runner::payForHints(int cost)
{
    tell({.kind = RunnerCommand::Kind::RestoreHintCost, .number = static_cast<std::size_t>(std::max(0, cost))});
    m_hintCost = cost;
}

void Runner::withholdPoints(std::size_t step)
{
    tell({.kind = RunnerCommand::Kind::WithholdPoints, .number = step});
    if (step < m_steps.size())
        m_steps[step].earnsNoPoints = true;
}

void Runner::giveBack(std::size_t step, const SavedStep& saved)
{
    tell({.kind = RunnerCommand::Kind::RestorePoints, .number = step, .saved = saved});
    auto& progress = m_steps[step];
    progress.solved = saved.solved;
    progress.givenBack = saved.points;
    for (auto& judge : progress.attempt.judges())
        judge.accept();
    if (saved.skipped)
        progress.state = StepState::Skipped;
    advance();
}

std::optional<std::string> Runner::holder() const
{
    for (const auto& progress : std::views::reverse(m_steps)) {
        for (const auto& judge : progress.attempt.judges()) {
            if (!judge.holder().empty())
                return judge.holder();
        }
    }
    // A skipped step may have been the one to find the holder, and later steps still need a name.
    const auto substitute = std::ranges::find(m_exercise.nodes, NodeKind::Alertmanager, &NodeSpec::kind);
    if (substitute == m_exercise.nodes.end() || std::ranges::count(m_steps, StepState::Skipped, &Progress::state) == 0)
        return std::nullopt;
    return substitute->name;
}

std::optional<std::string> Runner::role(const std::string& name) const
{
    const auto otherThan = [&](const std::string& known) -> std::optional<std::string> {
        const auto* spec = m_exercise.node(known);
        for (const auto& node : m_exercise.nodes) {
            if (spec && node.kind == spec->kind && node.name != known)
                return node.name;
        }
        return std::nullopt;
    };
    if (name == "attempt_suffix")
        return m_playCount > 1 ? "-" + std::to_string(m_playCount) : std::string();
    if (name == "holder")
        return holder();
    if (const auto& elections = m_evidence.events().of(kind::replicaElected); name == "elected" && !elections.empty())
        return field::from(elections.back());
    if (m_stopped.empty())
        return std::nullopt;
    if (name == "stopped")
        return m_stopped;
    if (name == "survivor")
        return otherThan(m_stopped);
    const auto* first = m_evidence.events().first(kind::notificationReceived, m_stoppedEvent,
        [](const Event& e) { return field::isFiring(e); });
    if (!first)
        return std::nullopt;
    if (name == "sender")
        return field::from(*first);
    return name == "not-sender" ? otherThan(field::from(*first)) : std::nullopt;
}

} // namespace halab::lab
