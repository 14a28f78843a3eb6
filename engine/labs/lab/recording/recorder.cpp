#include "lab/recording/recorder.h"

#include "base/gotext.h"
#include "base/yaml.h"
#include "exercise/translation.h"
#include "host/vocabulary.h"

#include <utility>

namespace halab::lab {

namespace {

/// Timer lag is rounded up to a multiple of this value, which keeps the recording small. There is always some lag, and
/// checks need no more precision.
constexpr Duration lagResolution = std::chrono::milliseconds{10};

/// Returns true for the roles (symbolic node names) "first" and "second", which select an Alertmanager by its cluster
/// position. Resolving these two needs the nodes' API responses. The Runner resolves all other roles itself.
bool isPeerPositionRole(const std::string& role) { return role == "first" || role == "second"; }

/// Serializes the run's translation, so that the recording can be read in the language in which it was played.
std::string formatTranslationFile(const LabTranslation& translation)
{
    std::string out = "language: " + translation.language +
        "\nmade_by: " + (translation.isMachineTranslated ? "model" : "people") + "\ntexts:\n";
    for (const auto* pair : translation.pairs())
        out += "  - en: " + yaml::quoteScalar(pair->source) + "\n    " + translation.language + ": " +
            yaml::quoteScalar(pair->text) + "\n";
    return out;
}

} // namespace

RecordedLab recordedLabOf(const Exercise& exercise)
{
    RecordedLab out{.id = exercise.id,
        .title = exercise.title,
        .runtime = {},
        .timing = exercise.timing,
        .isCluster = exercise.isCluster(),
        .part = exercise.part,
        .files = exercise.material};
    out.files["lab.yaml"] = exercise.text;
    if (exercise.translation)
        out.files[translationFile("lab.yaml", exercise.translation->language)] =
            formatTranslationFile(*exercise.translation);
    return out;
}

Recorder::Recorder(Evidence& run, const RecordedLab& lab)
    : m_run(run)
    , m_writer(std::make_unique<RecordingWriter>(lab))
{
}

void Recorder::recordEvaluation(const std::function<void()>& update)
{
    const bool isNested = !isZero(m_evaluationTime); // a changed verdict can trigger another evaluation
    if (isNested)
        return update();
    m_evaluationTime = m_run.now();
    update();
    recordChangedConfigs();
    m_writer->add({.at = std::exchange(m_evaluationTime, zeroTime), .eventCount = m_pendingEvents.size()});
    for (const auto& [event, isSecret] : std::exchange(m_pendingEvents, {}))
        m_writer->add(event, isSecret);
}

void Recorder::recordChangedConfigs()
{
    for (const auto& name : std::exchange(m_changedNodes, {})) {
        if (const auto* node = exercise().node(name))
            m_writer->add(*node);
    }
}

void Recorder::record(const Event& event, bool isSecret)
{
    if (event.kind == kind::configChanged || event.kind == kind::flagsChanged)
        m_changedNodes.insert(event.node);
    if (isZero(m_evaluationTime))
        m_writer->add(event, isSecret);
    else
        m_pendingEvents.push_back({.event = event, .isSecret = isSecret});
}

bool Recorder::isSnapshotDue(Duration interval) const
{
    return isZero(m_lastSnapshotTime) || m_run.now() - m_lastSnapshotTime >= interval;
}

void Recorder::record(const Snapshot& snapshot)
{
    m_lastSnapshotTime = snapshot.now;
    m_writer->add(snapshot);
}

void Recorder::recordLinkRates(const LinkRateFunction& rateOf)
{
    m_lastSnapshotTime = m_run.now();
    m_writer->addLinkRates(m_lastSnapshotTime, m_run.speed(), rateOf);
}

NodeState Recorder::state(const std::string& node) const
{
    const auto state = m_run.state(node);
    m_writer->add({.kind = EvidenceFact::Kind::State, .argument = node, .value = std::string(nodeStateName(state))});
    return state;
}

const ApiResponse* Recorder::sample(const std::string& node, const std::string& path)
{
    const auto* sample = m_run.sample(node, path);
    m_writer->add(node, path, sample);
    return sample;
}

Duration Recorder::delay() const
{
    const auto delay = m_run.delay();
    m_writer->add({.kind = EvidenceFact::Kind::Delay, .argument = {}, .value = std::to_string(delay.count())});
    return delay;
}

Duration Recorder::late(Time since) const
{
    constexpr auto step = lagResolution;
    const auto late = (m_run.late(since) + step - Duration{1}) / step * step;
    m_writer->add({.kind = EvidenceFact::Kind::Late,
        .argument = std::to_string(unixNanoseconds(since)),
        .value = std::to_string(late.count())});
    return late;
}

bool Recorder::isGuest(const std::string& address) const
{
    const bool guest = m_run.isGuest(address);
    m_writer->add({.kind = EvidenceFact::Kind::Guest, .argument = address, .value = guest ? "yes" : "no"});
    return guest;
}

double Recorder::speed() const
{
    const auto speed = m_run.speed();
    m_writer->add({.kind = EvidenceFact::Kind::Speed, .argument = {}, .value = goFormatG(speed)});
    return speed;
}

std::optional<std::string> Recorder::role(const std::string& name) const
{
    auto node = m_run.role(name);
    if (isPeerPositionRole(name))
        m_writer->add({.kind = EvidenceFact::Kind::Role, .argument = name, .value = node});
    return node;
}

} // namespace halab::lab
