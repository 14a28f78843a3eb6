#include "common/demo/demo_player.h"

#include "base/i18n.h"
#include "lab/demo/note_keys.h"
#include "lab/loading/theory.h"
#include "lab/pilot/skipping_speed.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::app {

Status DemoPlayer::open(lab::SessionOptions options)
{
    options.headless = options.solveCounts = true;
    options.listener = [this](const Event& event) { m_events.push_back(event); };
    m_speed = options.speed;
    m_controller.setPresenting(true);
    m_controller.open(options);
    HALAB_TRY(m_openStatus);
    if (session().exercise().isCluster())
        return fail(ErrorKind::InvalidInput, I18n::tr("A cluster without steps has no scenes of its own."));
    return {};
}

void DemoPlayer::skipIdleTime()
{
    if (session().world().kind() != "loopback")
        return;
    m_speed = lab::findSkippingSpeed(session().exercise());
    if (session().world().speed() > 0)
        session().world().setSpeed(m_speed);
}

bool DemoPlayer::advance()
{
    if (m_hasEnded)
        return false;
    auto& world = session().world();
    const auto isPaused = [&] { return world.speed() <= 0; };
    if (isPaused()) {
        session().run(m_speed, lab::RunUntil::Scene);
        m_controller.continueDemo();
    }
    if (!isPaused())
        world.runUntil(isPaused,
            world.kind() == "simulated" ? Duration(std::chrono::seconds{5})
                                        : std::chrono::milliseconds{200} * std::max(1, int(world.speed())));
    deliverScenes();
    const bool canPause = world.programs() == nullptr;
    if (!canPause && !m_hasEnded)
        m_controller.continueDemo();
    const auto& runner = session().runner();
    if (!runner.isReady() && world.now() - session().startedAt() > lab::readyTimeLimit(session().exercise())) {
        m_failure = formatText(
            I18n::tr("The lab did not get ready. It is still waiting until %1."), {runner.view().waitingFor});
        m_hasEnded = true;
    }
    return !m_hasEnded;
}

void DemoPlayer::deliverScenes()
{
    const auto snapshot = std::make_shared<const lab::Snapshot>(m_controller.snapshot());
    const auto events = std::exchange(m_events, {});
    m_history.add(events);
    for (const auto& event : events)
        m_timeline.onEvent(event);
    if (m_callbacks.onEvents)
        m_callbacks.onEvents(events);
    for (const auto& scene : *snapshot->scenes) {
        if (scene.number <= m_lastSceneNumber || m_hasEnded)
            continue;
        m_lastSceneNumber = scene.number;
        m_hasEnded = scene.kind == lab::Scene::Kind::Summary || scene.kind == lab::Scene::Kind::Interruption;
        if (scene.kind == lab::Scene::Kind::Interruption) {
            m_failure = describeFailure(snapshot->guide);
            return;
        }
        if (scene.subject != lab::SceneSubject::File || !scene.lines.empty())
            m_shownNoteKeys.insert(scene.noteKeys.begin(), scene.noteKeys.end());
        auto played = makePlayedScene(scene, snapshot, m_history, m_timeline);
        if (scene.subject == lab::SceneSubject::Chart)
            fetchChart(played);
        m_callbacks.onScene(played);
    }
}

std::vector<std::string> DemoPlayer::findMissedScenes() const
{
    std::vector<std::string> out;
    const auto check = [&](const std::string& stepId, const lab::Storyboard& scenes) {
        for (const auto& scene : scenes)
            if (const auto key = lab::sceneNoteKey(stepId, scene.id); !m_shownNoteKeys.contains(key))
                out.push_back(formatText(I18n::tr("%1: its moment did not come, or it had no line to show."), {key}));
    };
    check({}, session().exercise().demo.opening);
    for (const auto& step : session().exercise().steps)
        check(step.id, step.storyboard.value_or(lab::Storyboard()));
    return out;
}

/// Queries the chart's node. That takes a little lab time, during which the lab may pause for further scenes.
void DemoPlayer::fetchChart(PlayedScene& played) const
{
    constexpr std::chrono::seconds timeout{2};
    const auto& target = played.chart.query.target;
    http::Request request;
    request.path = target.left(target.indexOf('?')).toStdString();
    request.query = target.mid(target.indexOf('?') + 1).toStdString();
    bool hasResponse = false;
    session().request(
        played.scene.chart.node, std::move(request), timeout, [&](const Result<http::Response>& response) {
            hasResponse = true;
            played.chart.status = response ? response->status : 0;
            played.chart.body = QByteArray::fromStdString(response ? response->body : response.error().message);
        });
    auto& world = session().world();
    const double speed = world.speed();
    while (!hasResponse) {
        world.setSpeed(1);
        world.runUntil([&] { return hasResponse || world.speed() <= 0; }, timeout);
    }
    world.setSpeed(speed);
}

std::string DemoPlayer::describeFailure(const lab::GuideView& guide) const
{
    const auto& step = guide.steps.at(std::size_t(std::max(0, guide.currentStep)));
    for (const auto& check : step.checks)
        if (check.verdict == lab::ExerciseVerdict::Fail)
            return formatText(
                I18n::tr("In the step “%1”, the check “%2” has failed. %3"), {step.title, check.title, check.text});
    return formatText(I18n::tr("The step “%1” could not be completed. %2"), {step.title, session().solveError()});
}

} // namespace halab::app
