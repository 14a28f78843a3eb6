#include "lab/demo/demo_director.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "exercise/snapshot.h"
#include "host/vocabulary.h"
#include "lab/demo/note_keys.h"
#include "lab/loading/theory.h"
#include "lab/runner/expected_commands.h"
#include "lab/words/event_captions.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

namespace {

constexpr std::size_t keptScenesMax = 64, topicsMax = 2000;
/// A solution that gives no scene for this long has failed. The window stops waiting after half an hour.
constexpr std::chrono::minutes solutionSilenceMax{25};

bool isOwnAction(const Event& event, bool isLabActing)
{
    const auto by = field::actor(event);
    const bool isByApi = by == "api" || (event.kind == kind::alertReceived && field::from(event) == "student");
    return by == "student" || (isByApi && !isLabActing);
}

} // namespace

DemoDirector::DemoDirector(const Runner& runner, Evidence& evidence, const DemoStart& start)
    : m_runner(runner)
    , m_evidence(evidence)
    , m_start(start)
    , m_intervention(evidence.exercise().isCluster() ? Intervention::OwnFault : Intervention::None)
{
}

int DemoDirector::findStep(const std::string& id) const
{
    return int(std::ranges::find(m_exercise.steps, id, &Step::id) - m_exercise.steps.begin());
}

bool DemoDirector::isNew(const std::string& topic)
{
    return m_topics.size() < topicsMax && m_topics.insert(topic).second;
}

/// Returns how long the consequences of a fault can take, from a failed scrape to the last Alertmanager's decision.
Duration DemoDirector::quietTime() const
{
    constexpr std::chrono::seconds margin{10};
    const auto times = intervalsOf(m_exercise);
    return std::min<Duration>(solutionSilenceMax,
        margin + times.detectionDelayMax() + times.holdDuration + times.groupWait + times.groupInterval +
            times.peerTimeout);
}

Scene& DemoDirector::cue(Scene::Kind kind, const Event& event, std::string id)
{
    const int last = int(m_exercise.steps.size()) - 1;
    m_lastCueAt = m_evidence.now();
    m_cues.push_back({.scene = {.kind = kind,
                          .step = m_step < 0 ? last : m_step,
                          .event = event,
                          .lead = m_actions.takeSentence(),
                          .noteKeys = std::exchange(m_omittedNoteKeys, {})},
        .at = m_lastCueAt,
        .id = std::move(id)});
    return m_cues.back().scene;
}

/// Announces that the demo returns to the start of `step`, or skips it if that has not helped before.
void DemoDirector::cueInterruption(std::string caption, int step)
{
    const bool isHopeless = m_intervention == Intervention::None && step == m_start.repeatedStep;
    m_announcedMove = {.kind = isHopeless ? DemoMove::Kind::SkipStep : DemoMove::Kind::ReturnToStep, .step = step};
    auto& scene = cue(Scene::Kind::Interruption);
    scene.caption = std::move(caption);
    scene.details = isHopeless
        ? I18n::tr("Next, the demo goes on without this step.")
        : formatText(I18n::tr("Next, the clock goes back to the start of step %1."), {std::to_string(step + 1)});
    scene.noteKeys = {interruptionNoteKey};
}

bool DemoDirector::onEvent(const Event& event, bool isLabActing)
{
    if (!m_hasOpened)
        return false;
    const bool isAction = m_actions.add(event);
    if (isAction && isOwnAction(event, isLabActing))
        return onOwnAction(event);
    if (m_announcedMove)
        return false;
    return m_intervention == Intervention::OwnFault ? onImprovisedEvent(event) : onScriptedEvent(event);
}

/// Replaces the current caption at once, because the action may have made it false.
bool DemoDirector::onOwnAction(const Event& event)
{
    const auto* step = m_runner.step();
    if (m_intervention != Intervention::OwnFault) {
        const bool isAsked = step && !m_announcedMove && m_solvedStep != m_runner.currentStep() &&
            isAcceptedByStep(*step, asCompletedCommand(event), m_evidence);
        m_intervention = isAsked ? Intervention::AsTheStepAsks : Intervention::OwnFault;
        m_interventionStep = m_runner.currentStep();
    }
    if (m_intervention == Intervention::OwnFault)
        m_topics.clear();
    else if (!std::exchange(m_hasAnnouncedFirstAction, false))
        m_cursor.skipAnnouncement();
    m_announcedMove.reset();
    auto& scene = cue(Scene::Kind::Event, event);
    if (isImprovising())
        scene.details = I18n::tr("The Home key returns to the script.");
    scene.caption = std::exchange(scene.lead, {});
    return true;
}

bool DemoDirector::onImprovisedEvent(const Event& event)
{
    auto caption = findEventCaption(event);
    if (!caption || !isNew(caption->topic))
        return false;
    cue(Scene::Kind::Event, event).caption = std::move(caption->text);
    return true;
}

bool DemoDirector::poll(bool isSolving, const std::string& solveError)
{
    if (!m_runner.isReady() || m_announcedMove)
        return false;
    if (!m_hasOpened) {
        cueOpening();
        return true;
    }
    if (const auto cueCount = m_cues.size(); m_intervention != Intervention::OwnFault) {
        cueDueScenes();
        if (m_cues.size() > cueCount)
            return true;
    }
    const auto silence = m_evidence.now() - m_lastCueAt;
    if (m_intervention != Intervention::None && silence > quietTime()) {
        auto caption = formatText(I18n::tr("Nothing new has happened for %1."),
            {formatHumanDuration(std::chrono::floor<std::chrono::seconds>(silence))});
        if (m_interventionStep < 0) // there is no step to return to
            cue(Scene::Kind::Event).caption = std::move(caption);
        else
            cueInterruption(std::move(caption), m_interventionStep);
        return true;
    }
    const int step = m_runner.currentStep();
    const bool isSolved = m_solvedStep == step;
    const bool hasFailed = (!isSolving && (m_runner.hasFailed() || m_runner.isDoubtful())) ||
        (isSolved && ((!isSolving && !solveError.empty()) || silence > solutionSilenceMax));
    if (step < 0 || m_intervention == Intervention::OwnFault || (!isSolved && m_intervention == Intervention::None) ||
        !hasFailed)
        return false;
    cueInterruption(I18n::tr("This step has not gone as planned."), step);
    return true;
}

DemoMove DemoDirector::takeMove()
{
    if (m_announcedMove)
        return *std::exchange(m_announcedMove, std::nullopt);
    const int step = m_runner.currentStep();
    if (!m_hasOpened || step < 0 || m_intervention != Intervention::None || std::exchange(m_solvedStep, step) == step)
        return {};
    return {.kind = DemoMove::Kind::SolveStep};
}

SceneList DemoDirector::scenes(const GuideView& guide)
{
    if (m_cues.empty())
        return m_scenes;
    auto all = *m_scenes;
    for (auto& scene : m_writer.write(std::exchange(m_cues, {}), guide)) {
        scene.number = all.empty() ? 1 : all.back().number + 1;
        scene.previousPictureAt = m_lastPictureAt;
        if (scene.subject == SceneSubject::Picture)
            m_lastPictureAt = scene.moment ? scene.moment->snapshot->now : m_evidence.now();
        all.push_back(std::move(scene));
    }
    all.erase(all.begin(), all.end() - std::ptrdiff_t(std::min(all.size(), keptScenesMax)));
    return m_scenes = std::make_shared<const std::vector<Scene>>(std::move(all));
}

} // namespace halab::lab
