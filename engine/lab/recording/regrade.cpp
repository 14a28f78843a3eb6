#include "lab/recording/regrade.h"

#include "base/gotext.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace halab::lab {

namespace regrade_detail {

Duration spanOf(const std::string* text)
{
    std::int64_t out = 0;
    if (text)
        std::from_chars(text->data(), text->data() + text->size(), out);
    return Duration{out};
}

/// Returns true if `event` has this kind and the same step, check and verdict. Titles are ignored because they can
/// differ between versions.
bool tellTheSame(const Event& event, std::string_view kind, const Fields& fields)
{
    if (event.kind != kind)
        return false;
    return std::ranges::all_of(fields, [&](const auto& field) {
        const bool isKey = field.first == "step" || field.first == "check" || field.first == "verdict";
        const auto* text = std::get_if<std::string>(&field.second);
        return !isKey || (text && event.fieldText(field.first) == *text);
    });
}

} // namespace regrade_detail

Result<std::unique_ptr<Regrade>> Regrade::begin(const Recording& recording)
{
    auto exercise = exerciseOf(recording.lab);
    HALAB_TRY(exercise);
    if (exercise->isCluster())
        return fail(ErrorKind::InvalidInput, "this lab is a cluster without steps, so there is nothing to grade");
    return std::unique_ptr<Regrade>(new Regrade(recording, std::move(*exercise)));
}

Regrade::Regrade(const Recording& recording, Exercise exercise)
    : m_recording(recording)
    , m_exercise(std::move(exercise))
    , m_now(recording.lab.startedAt)
{
    const auto& lab = recording.lab;
    const RunnerOptions options{
        .runtime = lab.runtime, .headless = lab.headless, .solveCounts = lab.solveCounts, .prepare = [this] {
            return prepare();
        }};
    m_runner = std::make_unique<Runner>(m_exercise, options, static_cast<Evidence&>(*this),
        [this](std::string_view kind, const Fields& fields) { return record(kind, fields); });
}

Regrade::~Regrade() = default;

bool Regrade::step()
{
    if (m_next >= m_recording.entries.size()) {
        m_now = std::max(m_now, m_recording.result.at);
        return false;
    }
    const auto& entry = m_recording.entries[m_next++];
    std::visit([this](const auto& one) { take(one); }, entry);
    return true;
}

void Regrade::finish()
{
    while (step()) { }
}

void Regrade::take(const HeardEvent& heard)
{
    const auto& event = heard.event;
    if (!m_isActing)
        m_now = std::max(m_now, event.at);
    m_newest = event.id;
    m_events.add(event);
    static constexpr std::array<std::string_view, 6> changing{
        kind::checkChanged, kind::stepStarted, kind::labReady, kind::labFinished, kind::answerGiven, kind::stepPassed};
    m_changes += std::ranges::find(changing, event.kind) != changing.end();
    if (heard.isSecret)
        m_runner->noteSecret(event);
    else
        m_runner->noteNarration(event);
}

void Regrade::take(const FactOfApi& fact)
{
    const std::pair asked{fact.node, fact.path};
    if (!fact.body) {
        m_samples.erase(asked);
        return;
    }
    auto& sample = m_samples[asked];
    if (sample.text != *fact.body || sample.askedAt == zeroTime) {
        sample = {
            .json = fact.isJson ? json::parse(*fact.body).value_or(json::Value{}) : json::Value{}, .text = *fact.body};
    }
    sample.askedAt = fact.askedAt;
    sample.status = fact.status;
}

void Regrade::take(const FactOfNode& fact)
{
    const auto node = std::ranges::find(m_exercise.nodes, fact.node, &NodeSpec::name);
    if (node == m_exercise.nodes.end())
        return;
    node->files = fact.files;
    node->arguments = fact.flags;
}

/// Queues up to `eventCount` following events as pending and applies the facts and responses between them. Stops at any
/// other entry.
void Regrade::gather(std::size_t events)
{
    for (const auto& entries = m_recording.entries; events > 0 && m_next < entries.size(); ++m_next) {
        const auto& entry = entries[m_next];
        if (const auto* heard = std::get_if<HeardEvent>(&entry)) {
            m_own.push_back(heard);
            --events;
        } else if (const auto* fact = std::get_if<Fact>(&entry)) {
            take(*fact);
        } else if (const auto* api = std::get_if<FactOfApi>(&entry)) {
            take(*api);
        } else {
            return;
        }
    }
}

/// Applies the pending events that this version's Runner did not emit itself, and unfreezes the time.
void Regrade::hearRest()
{
    while (!m_own.empty()) {
        const auto* heard = m_own.front();
        m_own.pop_front();
        take(*heard);
    }
    m_isActing = false;
}

void Regrade::take(const Look& look)
{
    m_now = look.at;
    m_isActing = true;
    gather(look.events);
    m_runner->update();
    hearRest();
}

void Regrade::take(const Order& order)
{
    constexpr std::size_t eventsMax = 8; // Enough for the Runner's own events. Reading later events early is harmless.
    ++m_changes;
    m_isActing = true;
    gather(eventsMax);
    m_runner->obey(order);
    hearRest();
}

/// Matches an event that the Runner emits with its recorded counterpart and returns the recorded id. Returns the latest
/// id if there is no match.
EventId Regrade::record(std::string_view kind, const Fields& fields)
{
    const auto found = std::ranges::find_if(
        m_own, [&](const HeardEvent* heard) { return regrade_detail::tellTheSame(heard->event, kind, fields); });
    if (found == m_own.end()) {
        ++m_changes;
        return m_newest;
    }
    const auto* heard = *found;
    m_own.erase(found);
    take(*heard);
    return heard->event.id;
}

/// Applies the pending events of the lab's setup. Returns true if the recording shows that the lab became ready in this
/// evaluation.
bool Regrade::prepare()
{
    while (!m_own.empty() && m_own.front()->event.kind != kind::labReady) {
        const auto* heard = m_own.front();
        m_own.pop_front();
        take(*heard);
    }
    return !m_own.empty();
}

const std::string* Regrade::fact(Fact::Of of, const std::string& about) const
{
    const auto found = m_facts.find({of, about});
    return found == m_facts.end() || !found->second ? nullptr : &*found->second;
}

NodeState Regrade::state(const std::string& node) const
{
    const auto* word = fact(Fact::Of::State, node);
    for (const auto state : {NodeState::Starting, NodeState::Settling, NodeState::Running, NodeState::Stopping,
             NodeState::Stopped, NodeState::Killed, NodeState::Paused, NodeState::Failed}) {
        if (word && nodeStateName(state) == *word)
            return state;
    }
    return NodeState::Stopped;
}

const Sample* Regrade::sample(const std::string& node, const std::string& path)
{
    const auto found = m_samples.find({node, path});
    return found == m_samples.end() ? nullptr : &found->second;
}

Duration Regrade::delay() const { return regrade_detail::spanOf(fact(Fact::Of::Delay)); }

Duration Regrade::late(Time since) const
{
    return regrade_detail::spanOf(fact(Fact::Of::Late, std::to_string(unixNanoseconds(since))));
}

bool Regrade::isGuest(const std::string& address) const
{
    const auto* is = fact(Fact::Of::Guest, address);
    return is && *is == "yes";
}

double Regrade::speed() const
{
    double out = 1;
    const auto* is = fact(Fact::Of::Speed);
    return is && goParseFloat(*is, out) ? out : 1;
}

std::optional<std::string> Regrade::role(const std::string& name) const
{
    if (name != "first" && name != "second")
        return m_runner ? m_runner->role(name) : std::nullopt;
    const auto* node = fact(Fact::Of::Role, name);
    return node ? std::optional(*node) : std::nullopt;
}

} // namespace halab::lab
