#include "lab/recording/recorder.h"

#include "base/gotext.h"
#include "base/yaml.h"
#include "exercise/translation.h"
#include "host/vocabulary.h"

#include <utility>

namespace halab::lab {

namespace recorder_detail {

/// Timer lag is rounded up to this step. There is always some lag, checks need no more precision, and the recording
/// gets smaller.
constexpr Duration lateStep = std::chrono::milliseconds{10};

/// Returns true for the roles that depend on the nodes' responses. The Runner resolves all others itself.
bool isPlace(const std::string& role) { return role == "first" || role == "second"; }

/// Serializes the run's translation, so that the recording can be read in the language in which it was played.
std::string fileOf(const Translation& translation)
{
    std::string out = "language: " + translation.language +
        "\nmade_by: " + (translation.isByModel ? "model" : "people") + "\ntexts:\n";
    for (const auto* pair : translation.pairs())
        out += "  - en: " + yaml::quoteScalar(pair->source) + "\n    " + translation.language + ": " +
            yaml::quoteScalar(pair->text) + "\n";
    return out;
}

} // namespace recorder_detail

RecordedLab recordedLabOf(const Exercise& exercise)
{
    RecordedLab out{.id = exercise.id,
        .title = exercise.title,
        .runtime = {},
        .timing = exercise.timing,
        .isCluster = exercise.isCluster(),
        .files = exercise.material};
    out.files["lab.yaml"] = exercise.text;
    if (exercise.translation)
        out.files[translationFile("lab.yaml", exercise.translation->language)] =
            recorder_detail::fileOf(*exercise.translation);
    return out;
}

Recorder::Recorder(Evidence& run, const RecordedLab& lab)
    : m_run(run)
    , m_tape(std::make_unique<Tape>(lab))
{
}

void Recorder::look(const std::function<void()>& update)
{
    const bool isWithin = !isZero(m_lookedAt); // a changed verdict can trigger another evaluation
    if (isWithin)
        return update();
    m_lookedAt = m_run.now();
    update();
    noteSettings();
    m_tape->add({.at = std::exchange(m_lookedAt, zeroTime), .events = m_heard.size()});
    for (const auto& [event, isSecret] : std::exchange(m_heard, {}))
        m_tape->add(event, isSecret);
}

void Recorder::noteSettings()
{
    for (const auto& name : std::exchange(m_changed, {})) {
        if (const auto* node = exercise().node(name))
            m_tape->add(*node);
    }
}

void Recorder::note(const Event& event, bool isSecret)
{
    if (event.kind == kind::configChanged || event.kind == kind::flagsChanged)
        m_changed.insert(event.node);
    if (isZero(m_lookedAt))
        m_tape->add(event, isSecret);
    else
        m_heard.push_back({.event = event, .isSecret = isSecret});
}

bool Recorder::wantsPicture(Duration apart) const
{
    return !m_tape->isFull() && (isZero(m_pictureAt) || m_run.now() - m_pictureAt >= apart);
}

void Recorder::note(const Snapshot& picture)
{
    m_pictureAt = picture.now;
    m_tape->add(picture);
}

NodeState Recorder::state(const std::string& node) const
{
    const auto state = m_run.state(node);
    m_tape->add({.of = Fact::Of::State, .about = node, .is = std::string(nodeStateName(state))});
    return state;
}

const Sample* Recorder::sample(const std::string& node, const std::string& path)
{
    const auto* sample = m_run.sample(node, path);
    m_tape->add(node, path, sample);
    return sample;
}

Duration Recorder::delay() const
{
    const auto delay = m_run.delay();
    m_tape->add({.of = Fact::Of::Delay, .about = {}, .is = std::to_string(delay.count())});
    return delay;
}

Duration Recorder::late(Time since) const
{
    constexpr auto step = recorder_detail::lateStep;
    const auto late = (m_run.late(since) + step - Duration{1}) / step * step;
    m_tape->add(
        {.of = Fact::Of::Late, .about = std::to_string(unixNanoseconds(since)), .is = std::to_string(late.count())});
    return late;
}

bool Recorder::isGuest(const std::string& address) const
{
    const bool is = m_run.isGuest(address);
    m_tape->add({.of = Fact::Of::Guest, .about = address, .is = is ? "yes" : "no"});
    return is;
}

double Recorder::speed() const
{
    const auto speed = m_run.speed();
    m_tape->add({.of = Fact::Of::Speed, .about = {}, .is = goFormatG(speed)});
    return speed;
}

std::optional<std::string> Recorder::role(const std::string& name) const
{
    auto node = m_run.role(name);
    if (recorder_detail::isPlace(name))
        m_tape->add({.of = Fact::Of::Role, .about = name, .is = node});
    return node;
}

} // namespace halab::lab
