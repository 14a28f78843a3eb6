// The part of DemoDirector that follows the lab's own script: its storyboards, or else the default scenes.
// demo_director.cpp handles the presenter's interventions.

#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "exercise/question.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/demo/demo_director.h"
#include "lab/demo/file_excerpts.h"
#include "lab/demo/note_keys.h"
#include "lab/demo/scene_content.h"
#include "lab/words/event_captions.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace {

Scene::Kind sceneKindOf(const SceneScript& script)
{
    switch (script.trigger.kind) {
    case SceneTrigger::Kind::Action:
        return Scene::Kind::Announcement;
    case SceneTrigger::Kind::Question:
        return Scene::Kind::Question;
    case SceneTrigger::Kind::Answer:
        return Scene::Kind::Answer;
    case SceneTrigger::Kind::End:
    case SceneTrigger::Kind::Moment:
        return Scene::Kind::Takeaway;
    default:
        return Scene::Kind::Narration;
    }
}

} // namespace

void DemoDirector::cueOpening()
{
    m_hasOpened = true;
    m_step = m_runner.currentStep();
    if (m_runner.isFinished())
        return cueSummary();
    if (m_start.isStepBegun && m_step >= 0)
        return cueInterruption(I18n::tr("This step has already been begun."), m_step);
    const auto& title = m_exercise.shown(m_exercise.title);
    const auto& opening = m_exercise.demo.opening;
    m_omittedNoteKeys = {openingNoteKey};
    if (m_step > 0 || opening.empty()) {
        auto& scene = cue(Scene::Kind::Opening);
        scene.caption = m_step > 0 ? formatText(I18n::tr("The demo goes on with step %1 of %2."),
                                         {std::to_string(m_step + 1), std::to_string(m_exercise.steps.size())})
                                   : fillText(m_exercise.demo.intro, {}, m_evidence);
        (scene.caption.empty() ? scene.caption : scene.lead) = title;
        if (m_exercise.isCluster())
            scene.remark = I18n::tr("Click a node or a link to cause a fault. Space runs to the next event.");
    } else {
        for (const auto& script : opening) {
            auto& scene = cue(Scene::Kind::Opening);
            scene.lead = title;
            scene.noteKeys.push_back(sceneNoteKey({}, script.id));
            applySceneScript(scene, script, {}, m_evidence);
        }
    }
    if (m_step >= 0)
        onStepStarted(m_step);
}

void DemoDirector::cueSummary()
{
    const auto& demo = m_exercise.demo;
    const auto& title = m_exercise.shown(m_exercise.title);
    auto ending = demo.summary.empty() ? fillForAudience(m_exercise.finishText, m_evidence)
                                       : fillText(demo.summary, {}, m_evidence);
    if (demo.summary.empty() && ending.size() > captionBytesMax) {
        auto& text = cue(Scene::Kind::Narration);
        text.subject = SceneSubject::Title;
        text.headline = std::exchange(ending, {});
        text.caption = title;
    }
    auto& scene = cue(Scene::Kind::Summary);
    scene.lead = title;
    scene.caption = ending.empty() ? I18n::tr("This is the end of the demo.") : ending;
    scene.lessons = demo.lessons;
    for (const auto& step : m_exercise.steps)
        if (!step.takeaway.empty() && demo.lessons.empty())
            scene.lessons.push_back(step.takeaway);
    for (auto& lesson : scene.lessons)
        lesson = fillText(lesson, {}, m_evidence);
    scene.subject = scene.lessons.empty() ? SceneSubject::Picture : SceneSubject::Lessons;
    scene.noteKeys.emplace_back(summaryNoteKey);
    scene.notes = fillMarkdown(demo.summaryNotes, m_evidence);
    scene.remark = fillMarkdown(m_exercise.finishText, m_evidence);
}

bool DemoDirector::onScriptedEvent(const Event& event)
{
    const auto cueCount = m_cues.size();
    if (event.kind == kind::stepPassed) {
        onStepPassed(event);
        return true; // also without a scene, because the next step has to be solved
    }
    if (event.kind == kind::stepStarted)
        onStepStarted(findStep(event.fieldText("step")));
    else if (event.kind == kind::labFinished)
        cueSummary();
    else if (event.kind == kind::checkChanged && event.fieldText("verdict") == verdictName(ExerciseVerdict::Pass))
        onCheckPassed(event);
    else if (m_runner.step())
        cueAuthoredCaption(event);
    m_cursor.onEvent(event, m_evidence);
    cueDueScenes();
    return m_cues.size() > cueCount;
}

/// Announces the first action before the solution has started, so that the presenter can do it instead.
void DemoDirector::onStepStarted(int index)
{
    const auto& step = m_exercise.steps.at(std::size_t(index));
    m_step = index;
    m_nodesBefore = m_exercise.nodes;
    m_cursor = step.storyboard ? StoryboardCursor(*step.storyboard) : StoryboardCursor();
    m_hasAnnouncedFirstAction =
        !step.solve.empty() && step.solve.front().when.empty() && m_cursor.onAction(step.solve.front().keyword);
    if (step.storyboard) {
        m_omittedNoteKeys.push_back(stepNoteKey(step.id));
        for (std::size_t i = 0; i < StepChart::countMax; ++i)
            m_omittedNoteKeys.push_back(chartNoteKey(step.id, i));
        cueDueScenes();
    } else if (auto announcement = makeAnnouncement(step, m_evidence)) {
        auto& scene = cue(Scene::Kind::Announcement);
        scene.caption = std::move(announcement->caption);
        scene.focus = std::move(announcement->focus);
    }
}

void DemoDirector::onStepPassed(const Event& event)
{
    const auto& step = m_exercise.steps.at(std::size_t(m_step));
    m_intervention = Intervention::None;
    if (!step.storyboard) {
        cueChanges();
        cue(Scene::Kind::Takeaway, event);
        return;
    }
    m_cursor.onStepPassed();
    cueDueScenes();
}

bool DemoDirector::onAction(const Action& action)
{
    const auto* step = m_runner.step();
    if (!m_hasOpened || m_intervention == Intervention::OwnFault || m_announcedMove || !step ||
        m_solvedStep != m_step || std::exchange(m_hasAnnouncedFirstAction, false))
        return false;
    const auto cueCount = m_cues.size();
    const bool isQuestion =
        action.kind == Action::Kind::Answer && step->demo.asksQuestions && isNew("question " + action.id);
    if (step->storyboard) {
        m_cursor.onAction(action.keyword);
        if (isQuestion)
            m_cursor.skipTo(SceneTrigger::Kind::Question, action.id);
        cueDueScenes();
    } else if (!changesConfiguration(action.command)) {
        cueChanges();
        if (isQuestion)
            cue(Scene::Kind::Question, {}, action.id);
    }
    return m_cues.size() > cueCount;
}

void DemoDirector::cueDueScenes()
{
    for (const auto& due : m_cursor.takeDueScenes(m_evidence.now())) {
        auto& scene = cue(sceneKindOf(*due.script), due.event, due.script->trigger.id);
        scene.noteKeys.push_back(sceneNoteKey(m_exercise.steps.at(std::size_t(m_step)).id, due.script->id));
        applySceneScript(scene, *due.script, m_nodesBefore, m_evidence);
        m_cues.back().trigger = due.trigger;
    }
}

/// Cues the lines that have changed since the previous call, page by page. The same change on another node is no news.
void DemoDirector::cueChanges()
{
    constexpr std::ptrdiff_t linesPerPage = 15, pagesMax = 4;
    const auto& step = m_exercise.steps.at(std::size_t(m_step));
    const auto before = std::exchange(m_nodesBefore, m_exercise.nodes);
    if (!m_exercise.setup.empty() && !step.kind.judgesEdits && !step.play.empty())
        return; // the button's changes are part of the puzzle
    for (const auto& excerpt : findFileExcerpts(m_exercise.nodes, before)) {
        auto topic = step.id;
        for (const auto& line : excerpt.lines)
            topic += '\n' + line.text;
        const auto count = isNew(topic) ? std::min(std::ssize(excerpt.lines), linesPerPage * pagesMax) : 0;
        for (std::ptrdiff_t first = 0; first < count; first += linesPerPage) {
            auto& scene = cue(Scene::Kind::Narration);
            scene.subject = SceneSubject::File;
            scene.caption = excerpt.name == FileSelection::flags
                ? I18n::tr("These flags change.")
                : formatText(I18n::tr("These lines of %1 change."), {excerpt.name});
            scene.lines = {excerpt.heading()};
            scene.lines.insert(scene.lines.end(), excerpt.lines.begin() + first,
                excerpt.lines.begin() + std::min(count, first + linesPerPage));
            scene.noteKeys.push_back(changeNoteKey(step.id));
        }
    }
}

/// Reveals the answers to the check's questions, or the result of the round that the check completes.
void DemoDirector::onCheckPassed(const Event& event)
{
    const auto* step = m_runner.step();
    const auto* check = m_exercise.check(event.fieldText("check"));
    if (!step || !check || step->id != event.fieldText("step") || (step->kind.isPrediction && !step->storyboard))
        return;
    const auto isOpen = [&](const Check& other) {
        const auto* judge = m_runner.judge(other.id);
        return other.round == check->round && judge && judge->verdict() != ExerciseVerdict::Pass;
    };
    const bool endsRound =
        !check->round.empty() && std::ranges::none_of(step->checks, isOpen) && isNew("round " + check->round);
    const auto questions = check->predicate->questions();
    if (step->storyboard) {
        const auto isAsking = [&](const SceneScript& scene) {
            return std::ranges::contains(questions, scene.trigger.id, &Question::id);
        };
        if (std::ranges::none_of(*step->storyboard, isAsking)) // a question's own scenes have its notes
            m_omittedNoteKeys.push_back(checkNoteKey(check->id));
        if (endsRound)
            m_omittedNoteKeys.push_back(roundNoteKey(step->id, check->round));
        for (const auto* question : questions)
            m_cursor.skipTo(SceneTrigger::Kind::Answer, question->id);
        return m_cursor.skipTo(SceneTrigger::Kind::Check, check->id);
    }
    for (const auto* question : questions)
        if (m_topics.contains("question " + question->id) && isNew("answer " + question->id))
            cue(Scene::Kind::Answer, event, question->id);
    if (endsRound)
        cue(Scene::Kind::Narration, event, check->round);
}

/// Cues the pause or the narration that begins with `event`. A pause tells the student what to do, so an audience gets
/// the event's own caption instead, unless the lab has one for demos.
void DemoDirector::cueAuthoredCaption(const Event& event)
{
    const auto& step = *m_runner.step();
    const std::map<std::string, std::string> facts{
        {"from", field::from(event).empty() ? event.node : field::from(event)}};
    const auto add = [&](const auto& source, const std::string& noteKey, const std::string& fallback) {
        auto caption = source.demoCaption ? fillText(*source.demoCaption, facts, m_evidence) : fallback;
        if (!isNew(step.id + '\n' + source.say))
            return false;
        m_omittedNoteKeys.push_back(noteKey);
        if (caption.empty() || step.storyboard)
            return false;
        auto& scene = cue(Scene::Kind::Narration, event);
        scene.caption = std::move(caption);
        if (auto text = fillText(source.say, facts, m_evidence); text != scene.caption)
            scene.remark = std::move(text);
        return true;
    };
    for (const auto& pause : step.pauses) {
        if (!fits(event, pause.on, m_evidence) ||
            (pause.when && pause.when->evaluate({}, m_evidence).truth != Truth::True))
            continue;
        const auto caption = findEventCaption(event);
        if (add(pause, pauseNoteKey(step, pause), caption ? caption->text : describeEvent(event) + '.'))
            return;
    }
    if (const auto* line = m_runner.narrationAt(event.id))
        add(*line, narrationNoteKey(m_exercise, *line), m_runner.narration());
}

} // namespace halab::lab
