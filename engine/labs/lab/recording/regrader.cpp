#include "lab/recording/regrader.h"

#include "base/gotext.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace halab::lab {

namespace {

GradingRules gradingRulesOf(const RecordedLab& lab)
{
    if (lab.countsFromLastAttempt)
        return GradingRules::Current;
    if (lab.restartsDeadlines)
        return GradingRules::Release15;
    return lab.reopensChecks ? GradingRules::Release14 : GradingRules::Release11;
}

Duration parseDurationFact(const std::string* text)
{
    std::int64_t out = 0;
    if (text)
        std::from_chars(text->data(), text->data() + text->size(), out);
    return Duration{out};
}

/// Returns true if `event` has this `kind`, and its step, check and verdict equal those in `fields`. Titles are ignored
/// because they can differ between versions.
bool isSameRunnerEvent(const Event& event, std::string_view kind, const Fields& fields)
{
    if (event.kind != kind)
        return false;
    return std::ranges::all_of(fields, [&](const auto& field) {
        const bool isKey = field.first == "step" || field.first == "check" || field.first == "verdict";
        const auto* text = std::get_if<std::string>(&field.second);
        return !isKey || (text && event.fieldText(field.first) == *text);
    });
}

} // namespace

Result<std::unique_ptr<Regrader>> Regrader::create(const Recording& recording)
{
    auto exercise = exerciseOf(recording.lab);
    HALAB_TRY(exercise);
    if (exercise->isCluster())
        return fail(ErrorKind::InvalidInput, "this lab is a cluster without steps, so there is nothing to grade");
    return std::unique_ptr<Regrader>(new Regrader(recording, std::move(*exercise)));
}

Regrader::Regrader(const Recording& recording, Exercise exercise)
    : m_recording(recording)
    , m_exercise(std::move(exercise))
    , m_nextEntry(recording.entries.begin())
    , m_now(recording.lab.startedAt)
{
    const auto& lab = recording.lab;
    m_exercise.gradingRules = gradingRulesOf(lab);
    const RunnerOptions options{.runtime = lab.runtime,
        .headless = lab.headless,
        .solveCounts = lab.solveCounts,
        .prepare = [this] { return replaySetup(); },
        .earlierAttempts = lab.earlierAttempts};
    m_runner = std::make_unique<Runner>(m_exercise, options, static_cast<Evidence&>(*this),
        [this](std::string_view kind, const Fields& fields) { return onRunnerEvent(kind, fields); });
}

Regrader::~Regrader() = default;

bool Regrader::step()
{
    if (m_nextEntry == RecordedEntries::end()) {
        m_now = std::max(m_now, m_recording.result.at);
        return false;
    }
    const auto entry = *m_nextEntry; // a copy, because applying an entry can read ahead
    ++m_nextEntry;
    std::visit([this](const auto& alternative) { apply(alternative); }, entry);
    return true;
}

void Regrader::finish()
{
    while (step()) { }
}

void Regrader::apply(const RecordedEvent& recorded)
{
    const auto& event = recorded.event;
    if (!m_isTimeFrozen)
        m_now = std::max(m_now, event.at);
    m_latestEvent = event.id;
    m_events.add(event);
    static constexpr std::array<std::string_view, 6> guideEventKinds{
        kind::checkChanged, kind::stepStarted, kind::labReady, kind::labFinished, kind::answerGiven, kind::stepPassed};
    m_guideRevision += std::ranges::contains(guideEventKinds, event.kind);
    if (recorded.isSecret)
        m_runner->noteSecret(event);
    else
        m_runner->noteNarration(event);
}

void Regrader::apply(const RecordedApiResponse& fact)
{
    const std::pair key{fact.node, fact.path};
    if (!fact.body) {
        m_responses.erase(key);
        return;
    }
    auto& sample = m_responses[key];
    if (sample.text != *fact.body || sample.requestedAt == zeroTime) {
        sample = {
            .json = fact.isJson ? json::parse(*fact.body).value_or(json::Value{}) : json::Value{}, .text = *fact.body};
    }
    sample.requestedAt = fact.requestedAt;
    sample.status = fact.status;
}

void Regrader::apply(const RecordedNodeConfig& fact)
{
    const auto node = std::ranges::find(m_exercise.nodes, fact.node, &NodeSpec::name);
    if (node == m_exercise.nodes.end())
        return;
    node->files = fact.files;
    node->arguments = fact.flags;
}

/// Reads ahead in the recording and queues up to `eventCount` events in m_pendingEvents. Recorded API responses and
/// query results (EvidenceFact) between these events are applied immediately. Stops at any other kind of entry.
void Regrader::readAhead(std::size_t eventCount)
{
    for (; eventCount > 0 && m_nextEntry != RecordedEntries::end(); ++m_nextEntry) {
        const auto& entry = *m_nextEntry;
        if (const auto* recorded = std::get_if<RecordedEvent>(&entry)) {
            m_pendingEvents.push_back(*recorded);
            --eventCount;
        } else if (const auto* fact = std::get_if<EvidenceFact>(&entry)) {
            apply(*fact);
        } else if (const auto* api = std::get_if<RecordedApiResponse>(&entry)) {
            apply(*api);
        } else {
            return;
        }
    }
}

void Regrader::applyNextPendingEvent()
{
    const auto recorded = std::move(m_pendingEvents.front());
    m_pendingEvents.pop_front();
    apply(recorded);
}

/// Applies the remaining recorded events that the Runner did not emit again during regrading. Then lets the replay's
/// time advance again.
void Regrader::flushPendingEvents()
{
    while (!m_pendingEvents.empty())
        applyNextPendingEvent();
    m_isTimeFrozen = false;
}

void Regrader::apply(const RecordedEvaluation& evaluation)
{
    m_now = evaluation.at;
    m_isTimeFrozen = true;
    readAhead(evaluation.eventCount);
    m_runner->update();
    flushPendingEvents();
}

void Regrader::apply(const RunnerCommand& command)
{
    constexpr std::size_t eventsMax = 8; // Enough for the Runner's own events. Reading later events early is harmless.
    ++m_guideRevision;
    m_isTimeFrozen = true;
    readAhead(eventsMax);
    m_runner->obey(command);
    flushPendingEvents();
}

/// Called when the Runner emits an event during regrading. Applies the matching event from the recording and returns
/// its id. If no recorded event matches, returns the id of the latest event.
EventId Regrader::onRunnerEvent(std::string_view kind, const Fields& fields)
{
    const auto found = std::ranges::find_if(m_pendingEvents,
        [&](const RecordedEvent& recorded) { return isSameRunnerEvent(recorded.event, kind, fields); });
    if (found == m_pendingEvents.end()) {
        ++m_guideRevision;
        return m_latestEvent;
    }
    const auto recorded = std::move(*found);
    m_pendingEvents.erase(found);
    apply(recorded);
    return recorded.event.id;
}

/// Replays the lab's setup by applying the pending recorded events that precede the labReady event. Returns true if
/// labReady is among the pending events, which means that the lab became ready in this evaluation.
bool Regrader::replaySetup()
{
    while (!m_pendingEvents.empty() && m_pendingEvents.front().event.kind != kind::labReady)
        applyNextPendingEvent();
    return !m_pendingEvents.empty();
}

const std::string* Regrader::findFact(EvidenceFact::Kind kind, const std::string& argument) const
{
    const auto found = m_facts.find({kind, argument});
    return found == m_facts.end() || !found->second ? nullptr : &*found->second;
}

NodeState Regrader::state(const std::string& node) const
{
    const auto* stateName = findFact(EvidenceFact::Kind::State, node);
    return stateName ? parseNodeState(*stateName).value_or(NodeState::Stopped) : NodeState::Stopped;
}

const ApiResponse* Regrader::sample(const std::string& node, const std::string& path)
{
    const auto found = m_responses.find({node, path});
    return found == m_responses.end() ? nullptr : &found->second;
}

Duration Regrader::delay() const { return parseDurationFact(findFact(EvidenceFact::Kind::Delay)); }

Duration Regrader::late(Time since) const
{
    return parseDurationFact(findFact(EvidenceFact::Kind::Late, std::to_string(unixNanoseconds(since))));
}

bool Regrader::isGuest(const std::string& address) const
{
    const auto* value = findFact(EvidenceFact::Kind::Guest, address);
    return value && *value == "yes";
}

double Regrader::speed() const
{
    double out = 1;
    const auto* value = findFact(EvidenceFact::Kind::Speed);
    return value && goParseFloat(*value, out) ? out : 1;
}

std::optional<std::string> Regrader::role(const std::string& name) const
{
    if (name != "first" && name != "second")
        return m_runner ? m_runner->role(name) : std::nullopt;
    const auto* node = findFact(EvidenceFact::Kind::Role, name);
    return node ? std::optional(*node) : std::nullopt;
}

} // namespace halab::lab
