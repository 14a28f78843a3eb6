#include "lab/checks/judge.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "exercise/vocabulary.h"
#include "lab/checks/peer_waits.h"
#include "lab/evidence/node_availability.h"
#include "lab/evidence/common_obstacles.h"
#include "lab/evidence/given_answers.h"
#include "lab/predicates/occurrence_predicate.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <cmath>

namespace halab::lab {

namespace judge_detail {

/// A machine must be late by this to make a node do what it would not have done: the shortest time that nodes give each
/// other is half a second, and gossip has to travel within a few.
constexpr Duration excuseForCommands = std::chrono::seconds{1};

/// Among the facts of a check that has failed because a node was away.
constexpr char missedFact[] = "missed";

/// The next lower speed that the window offers, from half of this one down.
int lowerSpeed(double speed)
{
    for (const int lower : {20, 10, 5, 2}) {
        if (lower <= speed / 2)
            return lower;
    }
    return 1;
}

/// "prometheus-1 is stopped, but this check needs it."; empty where none of them is away.
std::string whoIsMissed(const std::vector<std::string>& names, const Evidence& evidence)
{
    const auto away = unavailableNodes(names, evidence);
    if (away.empty())
        return {};
    return formatText(I18n::tr("%1, but this check needs it.", "prometheus-1 is stopped"),
        {describeUnavailableNode(away.front(), evidence)});
}

/// The anchor itself counts only where the window has room for it.
EvidenceScope scopeOf(const Temporal& time, const Judge::Anchor& anchor)
{
    using T = Temporal::Kind;
    const bool strictlyAfter = time.kind == T::Never || (time.kind == T::Count && time.from > time.tolerance);
    return {.since = anchor.event + (strictlyAfter ? 1 : 0), .notBefore = anchor.at};
}

} // namespace judge_detail

namespace {

std::string withRetryAdvice(const std::string& sentence, const Evidence& evidence)
{
    return sentence + ' ' + wordAction({.verb = "again"}, evidence.exercise()) + '.';
}

} // namespace

std::string spokenSpeed(double speed)
{
    return "×" + I18n::formatNumber(speed, speed < 10 && speed != std::floor(speed) ? 1 : 0);
}

FilledText fillPlaceholders(const std::string& source, const std::map<std::string, std::string>& facts, const Evidence& evidence,
    TextFormat format, const std::optional<CardButton>& button)
{
    const auto& exercise = evidence.exercise();
    const auto& text = exercise.shown(source);
    const auto resolve = [&](const std::string& name) {
        const auto fact = facts.find(name);
        return fact != facts.end() ? fact->second : resolveName("{{" + name + "}}", evidence);
    };
    FilledText out;
    std::size_t from = 0;
    for (std::size_t at = text.find("{{"); at != std::string::npos; at = text.find("{{", from)) {
        const auto end = text.find("}}", at);
        if (end == std::string::npos)
            break;
        const auto name = text.substr(at + 2, end - at - 2);
        out.text += text.substr(from, at - from);
        from = end + 2;
        if (auto action = parseTextAction(name)) {
            action->hasCardButton = button && performsAction(*button, *action);
            out.isComplete = resolveActionVariables(*action, resolve) && out.isComplete;
            out.text += wordAction(*action, exercise, format, out.text);
        } else {
            const auto value = resolve(name);
            out.isComplete = out.isComplete && value;
            out.text += exercise.shown(value.value_or("…"));
        }
    }
    out.text += text.substr(from);
    return out;
}

std::string fillText(const std::string& text, const std::map<std::string, std::string>& facts, const Evidence& evidence)
{
    return fillPlaceholders(text, facts, evidence).text;
}

std::string fillMarkdown(const std::string& text, const Evidence& evidence, const std::optional<CardButton>& button)
{
    return fillPlaceholders(text, {}, evidence, TextFormat::Markdown, button).text;
}

void Judge::reset()
{
    const auto wrong = m_wrong, best = points();
    const auto answer = m_lastAnswerAt;
    *this = Judge(*m_check);
    m_best = best;
    m_wrong = wrong;
    m_lastAnswerAt = answer;
}

void Judge::restartDeadline(const Evidence& evidence)
{
    const bool awaitsState = evidence.exercise().gradingRules >= GradingRules::Release15 &&
        !m_check->predicate->asOccurrence() && !m_check->guard && m_check->round.empty();
    if (m_check->temporal.kind != Temporal::Kind::Eventually || (m_check->temporal.to < Temporal::studentWindowMin && !awaitsState))
        return;
    if (m_verdict == ExerciseVerdict::Fail)
        reset();
    m_lastActionAt = evidence.now();
}

void Judge::reopenIfFalse(Evidence& evidence)
{
    const auto& time = m_check->temporal;
    const bool waitsForStudent = time.kind == Temporal::Kind::Once ||
        (time.kind == Temporal::Kind::Eventually && time.to >= Temporal::studentWindowMin);
    if (m_verdict != ExerciseVerdict::Pass || !waitsForStudent || m_check->predicate->question() ||
        m_check->predicate->evaluate(judge_detail::scopeOf(time, m_anchor), evidence).truth != Truth::False)
        return;
    reset();
    m_best = 0;
}

void Judge::accept()
{
    if (m_verdict != ExerciseVerdict::Pass) {
        m_elapsed = {}; // of this run there is no time to tell
        m_text = {};
    }
    m_verdict = ExerciseVerdict::Pass;
    m_settled = true;
    m_running = false;
}

void Judge::refuse(const CheckMessage& why)
{
    decide(ExerciseVerdict::Fail, {}, true);
    m_running = false;
    m_text = why;
}

int Judge::points() const { return std::max(m_best, pointsNow()); }

int Judge::pointsNow() const
{
    if (m_verdict != ExerciseVerdict::Pass)
        return 0;
    const auto* question = m_check->predicate->question();
    if (!question || !question->requiresAllCorrect)
        return m_check->points >> std::min(m_wrong, 8);
    const int halves = 2 * static_cast<int>(question->correctChoices.size());
    return m_check->points * std::max(0, halves - m_wrong) / halves;
}

void Judge::decide(ExerciseVerdict verdict, Duration elapsed, bool settled)
{
    m_verdict = verdict;
    m_isRightSoFar = false;
    m_ownWords = {};
    m_elapsed = std::max(Duration::zero(), elapsed);
    m_settled = settled;
    m_facts["elapsed"] = formatHumanDuration(m_elapsed);
}

void Judge::failUnless(const Now& now, Duration excuse, Duration elapsed)
{
    if (now.late == Duration::zero() || now.late < excuse)
        return decide(ExerciseVerdict::Fail, elapsed, true);
    decide(ExerciseVerdict::Unknown, elapsed, true);
    const auto speed = now.evidence.speed();
    const auto late = formatHumanDuration(now.late);
    m_ownWords = speed > 1
        ? formatText(I18n::tr("Not judged: this machine was too slow for %1 and fell %2 behind. Try again at %3."),
              {spokenSpeed(speed), late, spokenSpeed(judge_detail::lowerSpeed(speed))})
        : formatText(I18n::tr("Not judged: this machine was too slow and fell %1 behind. Try again when it is less busy."),
              {late});
}

void Judge::update(const Anchor& anchor, EventId seenSince, Evidence& evidence)
{
    using T = Temporal::Kind;
    // A challenge is tried again and again. So it explains one try, once that is over, and keeps to what it said.
    const bool isTry = (evidence.exercise().isCheckOfGoal(*m_check) || evidence.exercise().incident) && m_check->temporal.kind != T::Once;
    const EvidenceScope before{.since = isTry ? anchor.event : seenSince, .notBefore = zeroTime};
    if (m_settled) {
        if (m_verdict == ExerciseVerdict::Fail && !isTry) {
            noteLater(evidence);
            say(before, evidence); // what explained it may have been put right meanwhile
        }
        return;
    }
    m_running = anchor.set;
    m_anchor = anchor;
    if (anchor.set && !m_check->predicate->isObservable(evidence))
        return leaveUntold();
    if (anchor.set) {
        const Now now{anchor, judge_detail::scopeOf(m_check->temporal, anchor), evidence, evidence.now() - anchor.at,
            evidence.late(anchor.at)};
        if (m_verdict == ExerciseVerdict::Unknown)
            m_elapsed = std::max(Duration::zero(), now.since);
        switch (m_check->temporal.kind) {
        case T::Once: once(now); break;
        case T::Eventually: eventually(now); break;
        case T::Always: always(now); break;
        case T::Never: never(now); break;
        case T::Count: count(now); break;
        }
    }
    if (m_settled || !isTry)
        say(before, evidence);
    if (m_settled)
        m_running = false;
}

void Judge::leaveUntold()
{
    decide(ExerciseVerdict::Unknown, Duration::zero(), true);
    m_isUntold = true;
    m_running = false;
    m_text = m_ownWords = I18n::tr("Cannot tell: the real programs do not say this.");
}

void Judge::once(const Now& now)
{
    const auto* question = m_check->predicate->question();
    const auto found = m_check->predicate->evaluate(now.scope, now.evidence);
    if (found.truth == Truth::True) {
        decide(ExerciseVerdict::Pass, found.at - now.anchor.at, true);
    } else if (question && found.truth == Truth::False) {
        // A wrong answer fails until a better one comes.
        if (found.at > m_lastAnswerAt)
            ++m_wrong;
        m_lastAnswerAt = found.at;
        m_lastAnswer = found.templateValues.contains("answer") ? found.templateValues.at("answer") : "";
        decide(ExerciseVerdict::Fail, found.at - now.anchor.at, false);
    } else if (found.isFinal) {
        decide(ExerciseVerdict::Fail, now.since, true);
    }
    m_progress = found.progress;
    if (!found.message.empty() || m_check->predicate->requiredDrill())
        m_ownWords = found.message;
    m_facts.insert(found.templateValues.begin(), found.templateValues.end());
    if (question && question->requiresAllCorrect)
        countAnswers(*question, now);
}

void Judge::countAnswers(const Question& question, const Now& now)
{
    const auto given = givenAnswers(question, now.evidence);
    m_wrong = static_cast<int>(given.wrong.size());
    if (m_verdict == ExerciseVerdict::Pass || !given.isLastRight)
        return;
    decide(ExerciseVerdict::Unknown, now.since, false);
    m_ownWords = formatText(
        I18n::tr("%1 of %2 found."), {std::to_string(given.right.size()), std::to_string(question.correctChoices.size())});
}

void Judge::eventually(const Now& now)
{
    const auto latest = deadlineExtension() + m_check->temporal.to + m_check->temporal.tolerance;
    const auto found = m_check->predicate->evaluate(now.scope, now.evidence);
    m_facts.insert(found.templateValues.begin(), found.templateValues.end());
    if (found.truth == Truth::True) { // otherwise found.at is zeroTime, and the subtraction would overflow
        const auto when = found.at - now.anchor.at;
        if (when > latest)
            return failUnless(now, when - latest, now.since);
        decide(ExerciseVerdict::Pass, when, true);
    } else if (now.since > latest + now.late + now.evidence.delay()) {
        decide(ExerciseVerdict::Fail, now.since, true);
    }
}

void Judge::always(const Now& now)
{
    const auto found = m_check->predicate->evaluate(now.scope, now.evidence);
    if (found.truth == Truth::False)
        failUnless(now, judge_detail::excuseForCommands, now.since);
    else if (found.truth == Truth::True && now.since >= m_check->temporal.to)
        decide(ExerciseVerdict::Pass, now.since, true);
}

/// Nothing came. That counts only where something could have come.
void Judge::decideSilence(const Now& now, Duration elapsed)
{
    const auto missed = judge_detail::whoIsMissed(m_check->predicate->evidenceSourceNodes(), now.evidence);
    decide(missed.empty() ? ExerciseVerdict::Pass : ExerciseVerdict::Fail, elapsed, true);
    m_ownWords = missed;
    if (!missed.empty())
        m_facts[judge_detail::missedFact] = missed;
}

void Judge::never(const Now& now)
{
    const auto until = m_check->temporal.to + m_check->temporal.tolerance;
    const auto found = m_check->predicate->evaluate(now.scope, now.evidence);
    m_facts.insert(found.templateValues.begin(), found.templateValues.end());
    if (found.truth == Truth::True && found.at - now.anchor.at <= until)
        failUnless(now, judge_detail::excuseForCommands, found.at - now.anchor.at);
    else if (now.since > until)
        decideSilence(now, m_check->temporal.to);
}

void Judge::count(const Now& now)
{
    const auto& time = m_check->temporal;
    const auto from = time.from - time.tolerance, to = time.to + time.tolerance;
    const auto events = m_check->predicate->asOccurrence()->matchingEvents(now.scope, now.evidence);
    auto inWindow = events;
    std::erase_if(inWindow, [&](const Event* event) { return event->at - now.anchor.at > to; });
    const auto deadlines = now.evidence.exercise().gradingRules == GradingRules::Release11
        ? std::map<std::string, Time>()
        : findPeerDeadlines(inWindow, now.evidence);
    m_peersDecidedAt = now.anchor.at;
    for (const auto& [node, deadline] : deadlines)
        m_peersDecidedAt = std::max(m_peersDecidedAt, deadline);
    const auto isFromWaitingPeer = [&](const Event& event) {
        const auto deadline = deadlines.find(field::from(event));
        return deadline != deadlines.end() && event.at <= deadline->second + now.late;
    };
    // what a late machine held back may still come
    const bool over = now.since > std::max(to, m_peersDecidedAt - now.anchor.at) + now.late;
    int inside = 0, early = 0;
    Time first = zeroTime, last = zeroTime;
    std::optional<Duration> missed; ///< the window, by the one that missed it: how far from the anchor it came
    for (const auto* event : events) {
        const auto when = event->at - now.anchor.at;
        const bool isLate = when > to && !isFromWaitingPeer(*event);
        if (when < from || isLate)
            missed = missed.value_or(when);
        if (isLate)
            continue;
        ++(when < from ? early : inside);
        last = event->at;
        if (first == zeroTime) {
            first = event->at;
            m_facts["from"] = field::from(*event);
        }
    }
    m_counted = inside + early;
    m_facts["count"] = std::to_string(m_counted);
    m_apart = last - first;
    m_facts["apart"] = formatHumanDuration(m_apart);
    if (inside > time.max)
        return failUnless(now, judge_detail::excuseForCommands, now.since);
    if (early > 0 || (missed && inside < time.min)) {
        failUnless(now, *missed < from ? from - *missed : *missed - to, now.since);
        if (m_verdict == ExerciseVerdict::Fail && inside + 1 >= time.min && inside + 1 <= time.max)
            m_ownWords =
                formatText(*missed < from ? I18n::tr("It came too early, after %1. It was expected between %2 and %3.")
                        : from > Duration::zero()
                        ? I18n::tr("It came too late, after %1. It was expected between %2 and %3.")
                        : I18n::tr("It came too late, after %1. It was expected within %3."),
                    {formatHumanDuration(*missed), formatHumanDuration(from), formatHumanDuration(to)});
        return;
    }
    if (time.apartMax > Duration::zero() && inside >= std::max(2, time.min) && !isApart(now, last - first))
        return;
    const auto found = first == zeroTime ? now.since : first - now.anchor.at;
    if (over && inside == 0 && time.min == 0)
        decideSilence(now, found);
    else if (over)
        decide(inside < time.min ? ExerciseVerdict::Fail : ExerciseVerdict::Pass, inside < time.min ? now.since : found, true);
    else if (inside >= time.min && inside > 0)
        waitForTheRest(found);
}

void Judge::noteLater(const Evidence& evidence)
{
    using T = Temporal::Kind;
    const auto& time = m_check->temporal;
    if (m_facts.contains(judge_detail::missedFact)) {
        const auto missed = judge_detail::whoIsMissed(m_check->predicate->evidenceSourceNodes(), evidence);
        m_ownWords = missed.empty() ? CheckMessage(withRetryAdvice(I18n::tr("The cause is gone."), evidence), true) : missed;
    }
    const auto* occurrence = m_check->predicate->asOccurrence();
    if (!occurrence || (time.kind != T::Count && time.kind != T::Eventually))
        return;
    auto all = occurrence->matchingEvents(judge_detail::scopeOf(time, m_anchor), evidence);
    const auto isAny = [](const Event& /*event*/) { return true; };
    if (const auto* next = evidence.events().first(kind::roundStarted, m_anchor.event, isAny))
        std::erase_if(all, [&](const Event* event) { return event->id > next->id; }); // they are of another round
    if (std::ssize(all) <= m_counted)
        return;
    m_facts["count"] = std::to_string(all.size());
    m_facts["apart"] = formatHumanDuration(all.back()->at - all.front()->at);
    const auto latest = time.to + time.tolerance, came = all.at(static_cast<std::size_t>(m_counted))->at - m_anchor.at;
    if (m_counted < time.min && came > latest)
        m_ownWords = formatText(I18n::tr("It came too late, after %1. It was expected within %3."),
            {formatHumanDuration(came), std::string(), formatHumanDuration(latest)});
}

/// One too many may still come until the window ends.
void Judge::waitForTheRest(Duration first)
{
    m_isRightSoFar = true;
    m_elapsed = first;
    m_ownWords = formatText(I18n::tr("%1 so far."), {std::to_string(m_counted)});
}

/// Whether as much lies between them as there should; else it has failed.
bool Judge::isApart(const Now& now, Duration distance)
{
    const auto& time = m_check->temporal;
    if (distance >= time.apartMin && distance <= time.apartMax)
        return true;
    failUnless(now, distance < time.apartMin ? time.apartMin - distance : distance - time.apartMax, now.since);
    if (m_verdict == ExerciseVerdict::Fail)
        m_ownWords = formatText(time.apartMin > Duration::zero() ? I18n::tr("They came %1 apart. Expected: %2 to %3.")
                                                             : I18n::tr("They came %1 apart. Expected: at most %3."),
            {formatHumanDuration(distance), formatHumanDuration(time.apartMin), formatHumanDuration(time.apartMax)});
    return false;
}

void Judge::say(const EvidenceScope& scope, Evidence& evidence)
{
    m_facts["elapsed"] = formatHumanDuration(m_elapsed);
    m_text = {};
    m_reportsProgress = false;
    if (m_verdict == ExerciseVerdict::Pass) {
        m_text = fillText(m_check->pass, m_facts, evidence);
        return;
    }
    if (m_check->predicate->question() && m_verdict == ExerciseVerdict::Fail) {
        const auto& wrong = m_check->predicate->question()->wrongChoiceFeedback;
        if (const auto found = wrong.find(m_lastAnswer); found != wrong.end()) {
            m_text = fillText(found->second, m_facts, evidence);
            return;
        }
    }
    if (isDoubtful() || isUntold()) {
        m_text = m_ownWords;
        return;
    }
    for (const auto& entry : m_check->feedback) {
        if (!entry.when && !m_ownWords.empty())
            break; // it would explain something else
        if (!entry.when && sayGeneralCause(evidence))
            return;
        if (!entry.when && m_wasExplained) {
            m_text = CheckMessage(withRetryAdvice(I18n::tr("The cause is gone."), evidence), true);
            return;
        }
        if (!entry.when && sayWhoIsAway(evidence))
            return;
        bool applies = entry.when ? entry.when->evaluate(scope, evidence).truth == Truth::True : m_verdict == ExerciseVerdict::Fail;
        // Before the step's event, the check has not counted or timed anything that the feedback could quote.
        if (applies && entry.when && !m_anchor.set)
            applies = fillPlaceholders(entry.say, m_facts, evidence).isComplete;
        if (applies && isKept(scope, evidence))
            return; // nothing has gone wrong that it could explain
        if (applies) {
            m_wasExplained = entry.when && isLasting() && m_verdict == ExerciseVerdict::Fail;
            m_text = {fillText(entry.say, m_facts, evidence), entry.advisesRetry};
            if (entry.advisesRetry && !entry.namesRetryAction && evidence.exercise().controls == Controls::Terminal)
                m_text.text = withRetryAdvice(m_text.text, evidence);
            m_reportsProgress = entry.isProgress;
            return;
        }
    }
    if (!sayWhoIsAway(evidence) && !sayGeneralCause(evidence))
        m_text = m_ownWords;
}

CheckMessage Judge::textNow(Evidence& evidence) const
{
    using T = Temporal::Kind;
    const auto kind = m_check->temporal.kind;
    const auto& feedback = m_check->feedback;
    if (m_verdict != ExerciseVerdict::Fail || (kind != T::Eventually && kind != T::Always) || feedback.empty() ||
        feedback.back().when || m_text.text != fillText(feedback.back().say, m_facts, evidence))
        return m_text;
    if (evidence.exercise().isCheckOfGoal(*m_check) ||
        m_check->predicate->evaluate(judge_detail::scopeOf(m_check->temporal, m_anchor), evidence).truth != Truth::True)
        return m_text;
    return kind == T::Always ? CheckMessage(withRetryAdvice(I18n::tr("This is true again, but it was not true all the time."), evidence), true)
                             : CheckMessage(withRetryAdvice(formatText(I18n::tr("This is true now, but it came too late. It was expected within %1."),
                                   {formatHumanDuration(m_check->temporal.to + m_check->temporal.tolerance)}), evidence), true);
}

bool Judge::sayGeneralCause(const Evidence& evidence)
{
    const auto& predicate = *m_check->predicate;
    if (m_verdict != ExerciseVerdict::Fail || !m_ownWords.empty() || m_check->guard || predicate.question() ||
        !unavailableNodes(predicate.requiredNodes(), evidence).empty())
        return false;
    auto causes = findUnappliedChanges(evidence);
    const auto& time = m_check->temporal;
    const bool isMissing = time.kind == Temporal::Kind::Eventually || (time.kind == Temporal::Kind::Count && m_counted < time.min);
    if (causes.empty() && isMissing)
        causes = findUnintendedSilences(evidence);
    if (causes.empty())
        return false;
    m_text = causes.front().text;
    m_wasExplained = true;
    return true;
}

bool Judge::isKept(const EvidenceScope& scope, Evidence& evidence) const
{
    return m_check->temporal.kind == Temporal::Kind::Always && m_verdict == ExerciseVerdict::Unknown &&
        m_check->predicate->evaluate(scope, evidence).truth == Truth::True;
}

bool Judge::isLasting() const
{
    return m_check->temporal.kind == Temporal::Kind::Always || m_check->temporal.kind == Temporal::Kind::Never;
}

bool Judge::sayWhoIsAway(Evidence& evidence)
{
    if (m_isRightSoFar || (m_verdict != ExerciseVerdict::Fail && !m_running))
        return false;
    if (m_check->temporal.kind == Temporal::Kind::Never)
        return false;
    m_text = judge_detail::whoIsMissed(m_check->predicate->requiredNodes(), evidence);
    return !m_text.empty();
}

Duration Judge::left(Time now) const
{
    using T = Temporal::Kind;
    const auto& time = m_check->temporal;
    const bool onlyTime = time.kind == T::Always || time.kind == T::Never || m_isRightSoFar ||
        (time.kind == T::Count && time.min == 0);
    if (!m_running || m_settled || !onlyTime)
        return {};
    const auto end = time.to + (time.kind == T::Always ? Duration{} : time.tolerance);
    return std::max(Duration::zero(), std::max(m_anchor.at + end, m_peersDecidedAt) - now);
}

} // namespace halab::lab
