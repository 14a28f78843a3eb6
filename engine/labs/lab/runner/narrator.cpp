#include "lab/runner/narrator.h"

#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/checks/judge.h"
#include "lab/runner/expected_commands.h"
#include "lab/words/event_captions.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::lab {

namespace {

/// Says that an event of the kind `end` ends the state that an event of the kind `begin` reported.
struct StateEnd {
    std::string_view begin, end;
    tracking::TextField sharedField = {}; ///< A field in which both events must agree, if any.
    bool isOnAnyNode = false;
};

constexpr auto stateEnds = std::to_array<StateEnd>({
    {kind::targetDown, kind::targetUp, field::instance},
    {kind::targetDown, kind::alertFiring, field::instance},
    {kind::alertPending, kind::alertFiring, field::fingerprint},
    {kind::alertPending, kind::alertDropped, field::fingerprint},
    {kind::alertFiring, kind::alertResolved, field::fingerprint},
    {kind::alertPost, kind::alertResolved, field::alertName},
    {kind::alertResolved, kind::alertPending, field::fingerprint},
    {kind::alertResolved, kind::alertFiring, field::fingerprint},
    {kind::requestForwarded, kind::requestForwarded},
    {kind::groupCreated, kind::groupFlush, field::group},
    {kind::notifyWait, kind::notificationSend, field::group},
    {kind::notifyWait, kind::decision, field::group},
    {kind::decision, kind::notificationSend, field::group},
    {kind::notificationFailed, kind::notificationSent, field::group},
    {kind::notificationReceived, kind::notificationReceived},
    {kind::linkChanged, kind::memberFailed, {}, true},
    {kind::memberJoined, kind::memberFailed, {}, true},
    {kind::memberJoined, kind::memberLeft, {}, true},
    {kind::memberFailed, kind::memberJoined, field::member},
    {kind::memberLeft, kind::memberJoined, field::member},
    {kind::nodeStopping, kind::nodeStopped},
    {kind::nodeResumed, kind::nflogMerged},
    {kind::remoteWriteStuck, kind::remoteWriteResumed, field::to},
    {kind::remoteWriteResumed, kind::remoteWriteStuck, field::to},
    {kind::podPending, kind::podScheduled},
    {kind::evictionRefused, kind::podEvicted},
});

bool endsReportedState(const Event& event, const Event& earlier)
{
    return std::ranges::any_of(stateEnds, [&](const StateEnd& row) {
        return row.begin == earlier.kind && row.end == event.kind && (row.isOnAnyNode || event.node == earlier.node) &&
            row.sharedField.isEqualIn(event, earlier);
    });
}

/// Returns true if `event` reports a change that the student, the lab or Kubernetes made to the cluster.
bool changesCluster(const Event& event)
{
    constexpr auto kinds = std::to_array<std::string_view>({kind::nodeStarted, kind::nodeStopping, kind::nodeKilled,
        kind::nodePaused, kind::nodeResumed, kind::nodeWiped, kind::nodeFailed, kind::nodeSkewed, kind::linkChanged,
        kind::fault, kind::configReloaded, kind::silenceCreated, kind::silenceUpdated, kind::silenceExpired});
    return std::ranges::contains(kinds, event.kind);
}

/// Returns true if `event` reports that the student took down the node that `earlier` was about.
bool takesDownNode(const Event& event, const Event& earlier)
{
    const bool goesDown =
        event.kind == kind::nodeStopping || event.kind == kind::nodeKilled || event.kind == kind::nodePaused;
    return goesDown && event.node == earlier.node && field::isByStudent(event);
}

/// Returns true if a caption that began with `earlier` must end at `event`.
bool outdatesCaption(const Event& event, const Event& earlier)
{
    // One command causes several events: a cut has two directions, and a node loads its files as it starts.
    constexpr std::chrono::milliseconds sameCommandWindow{100};
    // A step often passes because of the narrated event, which the student has not read about yet.
    constexpr std::chrono::milliseconds sameStepWindow{1500};
    const auto age = event.at - earlier.at;
    return undoesCommand(event, earlier) || endsReportedState(event, earlier) || takesDownNode(event, earlier) ||
        (changesCluster(event) && age > sameCommandWindow) ||
        ((event.kind == kind::stepStarted || event.kind == kind::labFinished) && age > sameStepWindow);
}

} // namespace

Narrator::Narrator(const std::vector<Narration>& lines)
    : m_lines(lines)
    , m_wasSaid(lines.size(), false)
{
}

const Narration* Narrator::onEvent(const Event& event, Evidence& evidence, const std::function<bool()>& isOffPath)
{
    if (field::isByStudent(event)) {
        m_hasStudentActed = true;
        m_shownTopics.clear();
    }
    if (!m_text.empty() && outdatesCaption(event, m_event))
        withdraw();
    const Narration* begun = nullptr;
    for (std::size_t i = 0; i < m_lines.size(); ++i) {
        const auto& line = m_lines[i];
        if ((m_wasSaid[i] && line.once) || !fits(event, line.on, evidence))
            continue;
        if (line.when && line.when->evaluate({}, evidence).truth != Truth::True)
            continue;
        auto sentence = fillPlaceholders(line.say, {{"from", field::from(event)}}, evidence);
        if (!sentence.isComplete)
            continue; // it was written for another situation
        m_wasSaid[i] = true;
        m_line = begun = &line;
        m_event = event;
        m_text = std::move(sentence.text);
        ++m_number;
    }
    if (!begun && m_hasStudentActed)
        showFact(event, isOffPath);
    return begun;
}

void Narrator::showFact(const Event& event, const std::function<bool()>& isOffPath)
{
    constexpr std::size_t topicsMax = 1000;
    auto caption = findEventCaption(event);
    if (!caption || m_shownTopics.size() >= topicsMax || m_shownTopics.contains(caption->topic) || !isOffPath())
        return;
    m_shownTopics.insert(std::move(caption->topic));
    m_line = nullptr;
    m_event = event;
    m_text = std::move(caption->text);
    ++m_number;
}

void Narrator::withdrawAuthored()
{
    if (m_line)
        withdraw();
}

void Narrator::withdraw()
{
    if (m_text.empty())
        return;
    m_line = nullptr;
    m_text.clear();
    ++m_number;
}

std::string Narrator::current(Evidence& evidence) const
{
    if (m_text.empty() || evidence.now() - m_event.at >= captionLifetime)
        return {};
    const bool holds = m_line ? !m_line->when || m_line->when->evaluate({}, evidence).truth != Truth::False
                              : evidence.state(m_event.node) == NodeState::Running;
    return holds ? m_text : std::string();
}

} // namespace halab::lab
