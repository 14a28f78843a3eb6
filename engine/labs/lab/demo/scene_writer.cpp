#include "lab/demo/scene_writer.h"

#include "base/i18n.h"
#include "exercise/question.h"
#include "exercise/snapshot.h"
#include "lab/checks/judge.h"
#include "lab/demo/note_keys.h"
#include "lab/demo/scene_content.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace {

/// Returns `asked` for a scene. `rightAnswer` is empty as long as the answer is not revealed.
SceneQuestion makeSceneQuestion(
    const GuideQuestionView& asked, const std::string& rightAnswer, const Exercise& exercise)
{
    SceneQuestion out{.id = asked.id,
        .isNumber = asked.choices.empty(),
        .isTime = asked.isTime,
        .isCount = exercise.question(asked.id)->outcome.kind == PredictionOutcome::Kind::Count,
        .min = asked.min,
        .max = asked.max,
        .prompt = asked.prompt};
    for (const auto& choice : asked.choices)
        out.choices.push_back({.id = choice,
            .text = asked.displayText(choice),
            .isCorrect = !rightAnswer.empty() &&
                (choice == rightAnswer || std::ranges::contains(asked.correctChoices, choice))});
    if (out.isNumber && !rightAnswer.empty())
        out.choices.push_back({.id = rightAnswer, .text = asked.answerText(rightAnswer), .isCorrect = true});
    return out;
}

/// Returns why a prediction came out as it did. `caption` is that of the scene which reveals it.
std::string explainOutcome(const GuideQuestionView& prediction, const std::string& caption)
{
    std::string phases;
    for (const auto& part : prediction.latencyParts)
        phases += (phases.empty() ? "" : ", ") + part.text + " (" +
            formatText(I18n::tr("%1 s"), {I18n::formatNumber(seconds(part.duration), 1)}) + ')';
    if (!phases.empty())
        return formatText(I18n::tr("The time adds up from these parts: %1."), {phases});
    return prediction.explanation.empty() ? caption : prediction.explanation;
}

bool completeRound(Scene& scene, const std::string& name, const StepView& step)
{
    const auto round = std::ranges::find(step.rounds, name, &RoundView::name);
    const CheckView* main = nullptr;
    for (const auto& check : step.checks)
        if (check.round == name && !check.text.empty() && (!main || check.points > main->points))
            main = &check;
    if (round == step.rounds.end() || !main)
        return false;
    scene.lead = formatText(I18n::tr("Round %1 of %2: %3"),
        {std::to_string(round - step.rounds.begin() + 1), std::to_string(step.rounds.size()), round->title});
    scene.caption = main->text;
    scene.noteKeys.push_back(roundNoteKey(step.id, name));
    return true;
}

/// Returns what a step's questions and its takeaway show, unless the step has charts or says otherwise.
SceneSubject defaultSubject(const StepView& step)
{
    constexpr std::size_t listedTrialsMax = 8;
    const auto& picture = step.topologyOptions;
    if (step.checks.size() == 1 && !step.trials.empty() && step.trials.size() <= listedTrialsMax)
        return SceneSubject::Trials;
    if (picture.evidence == StepEvidence::Resends)
        return SceneSubject::Story;
    if (picture.evidence == StepEvidence::Pods)
        return SceneSubject::Pods;
    return picture.evidence == StepEvidence::Samples && !picture.phone ? SceneSubject::Samples : SceneSubject::Picture;
}

} // namespace

std::string SceneWriter::fill(const std::string& text) const { return fillText(text, {}, m_evidence); }

std::vector<Scene> SceneWriter::write(std::vector<SceneCue> cues, const GuideView& guide)
{
    using enum Scene::Kind;
    std::vector<Scene> out;
    for (auto& cue : cues) {
        const auto kind = cue.scene.kind;
        const auto countBefore = out.size();
        const Time cuedAt = cue.at;
        if (kind == Announcement && cue.scene.lead.empty())
            cue.scene.lead = I18n::tr("Next", "above the announcement of an action");
        if (const auto step = std::size_t(cue.scene.step); cue.trigger)
            addStoryboardScene(std::move(cue), guide.steps.at(step), out);
        else if (kind == Opening || kind == Summary || kind == Event || kind == Interruption)
            out.push_back(std::move(cue.scene));
        else
            addDefaultScene(std::move(cue), guide, out);
        if (out.size() <= countBefore)
            continue;
        m_shownUntil = out.back().moment ? out.back().moment->snapshot->now : cuedAt;
        if (kind == Takeaway)
            addOutcomes(out.back(), guide);
    }
    return out;
}

/// Completes the scene of a question or of its answer. Returns false if the step has no such question.
bool SceneWriter::completeQuestion(Scene& scene, const std::string& id, const StepView& step) const
{
    const auto& exercise = m_evidence.exercise();
    for (auto check = step.checks.begin(); check != step.checks.end(); ++check) {
        const auto asked = std::ranges::find(check->questions, id, &GuideQuestionView::id);
        if (asked == check->questions.end())
            continue;
        const bool isAnswer = scene.kind == Scene::Kind::Answer;
        if (scene.caption.empty())
            scene.caption = asked->prompt;
        else if (isAnswer && scene.lead.empty())
            scene.lead = asked->prompt;
        scene.question = makeSceneQuestion(*asked, isAnswer ? asked->answer : std::string(), exercise);
        scene.remark = isAnswer ? check->text : std::string();
        // The step's takeaway could give away the answer to a later question.
        const bool isLast =
            std::all_of(check + 1, step.checks.end(), [](const CheckView& later) { return later.questions.empty(); });
        const auto takeaway = isAnswer && isLast ? fill(exercise.steps.at(std::size_t(scene.step)).takeaway) : "";
        scene.question.reason = takeaway.empty() ? scene.remark : takeaway;
        scene.noteKeys.push_back(checkNoteKey(check->id));
        return true;
    }
    return false;
}

/// Adds the outcomes of the predictions that no scene has revealed yet, such as "Number of notifications: 1".
void SceneWriter::addOutcomes(Scene& scene, const GuideView& guide)
{
    scene.details.clear();
    for (const auto& step : guide.steps) {
        for (const auto& check : step.checks) {
            for (const auto& question : check.questions) {
                if (question.actualAnswer.empty() || m_openPredictions.erase(question.id) == 0)
                    continue;
                scene.details += (scene.details.empty() ? "" : " · ") +
                    formatText(I18n::tr("%1: %2", "a prediction and its outcome"),
                        {question.choices.empty() ? question.name : I18n::tr("Outcome", "of a prediction"),
                            question.answerText(question.actualAnswer)});
                scene.outcomes.push_back(makeSceneQuestion(question, question.actualAnswer, m_evidence.exercise()));
                scene.outcomes.back().reason = explainOutcome(question, scene.caption);
            }
        }
    }
}

void SceneWriter::addStoryboardScene(SceneCue cue, const StepView& view, std::vector<Scene>& out)
{
    auto& scene = cue.scene;
    const bool isQuestion = scene.kind == Scene::Kind::Question;
    if ((isQuestion || scene.kind == Scene::Kind::Answer) && completeQuestion(scene, cue.id, view))
        std::iter_swap(scene.noteKeys.end() - 2, scene.noteKeys.end() - 1); // the scene's own key stays last
    if (isQuestion && view.kind.isPrediction)
        m_openPredictions.insert(cue.id);
    if (cue.trigger == SceneTrigger::Kind::Moment)
        scene.moment = view.outcome;
    out.push_back(std::move(scene));
}

void SceneWriter::addDefaultScene(SceneCue cue, const GuideView& guide, std::vector<Scene>& out)
{
    auto& scene = cue.scene;
    const auto& view = guide.steps.at(std::size_t(scene.step));
    const bool hasOwnSubject = scene.kind == Scene::Kind::Narration || scene.kind == Scene::Kind::Announcement;
    const bool isComplete = scene.kind == Scene::Kind::Takeaway ? completeTakeaway(scene, view, out)
        : hasOwnSubject                                         ? cue.id.empty() || completeRound(scene, cue.id, view)
                                                                : completeQuestion(scene, cue.id, view);
    if (!isComplete)
        return;
    if (scene.kind == Scene::Kind::Question && view.kind.isPrediction)
        m_openPredictions.insert(cue.id);
    if (scene.kind == Scene::Kind::Question && view.kind.onlyAsksQuestions)
        addPremise(scene, view, out);
    if (!hasOwnSubject) {
        chooseSubject(scene, view, out);
        chooseMoment(scene, guide);
    }
    addLeadAndNotes(scene, view);
    out.push_back(std::move(scene));
}

/// Puts the step's text above its question, unless the step has a lead. A long text gets a scene before the first one.
void SceneWriter::addPremise(Scene& question, const StepView& view, std::vector<Scene>& out)
{
    const auto& step = m_evidence.exercise().steps.at(std::size_t(question.step));
    auto premise = fillForAudience(step.text, m_evidence);
    if (!step.demo.lead.empty() || premise.empty() || premise == question.caption)
        return;
    if (premise.size() <= captionBytesMax) {
        question.lead = std::move(premise);
    } else if (!m_begunSteps.contains(question.step)) {
        out.push_back({.step = question.step,
            .caption = I18n::tr("A question for you"),
            .subject = SceneSubject::Title,
            .headline = std::move(premise)});
        addLeadAndNotes(out.back(), view);
    }
}

/// Lets a picture show the outcome of the step that its scene is about, unless the audience has already seen a later
/// one.
void SceneWriter::chooseMoment(Scene& scene, const GuideView& guide) const
{
    auto step = std::size_t(scene.step);
    const auto asksAboutPreviousStep = [](const StepView& view) {
        return !view.outcome && view.kind.onlyAsksQuestions && !view.kind.isPrediction;
    };
    while (step > 0 && asksAboutPreviousStep(guide.steps.at(step)))
        --step;
    const auto& moment = guide.steps.at(step).outcome;
    if (moment && moment->snapshot->now >= m_shownUntil && scene.subject == SceneSubject::Picture)
        scene.moment = moment;
}

/// Completes the scene at the end of a step, which replaces an answer at the end of `out`. Returns false if there is
/// nothing to say.
bool SceneWriter::completeTakeaway(Scene& scene, const StepView& view, std::vector<Scene>& out)
{
    const auto* check = view.mainCheck();
    const auto result = check && check->verdict == ExerciseVerdict::Pass ? check->text : std::string();
    scene.caption = view.takeaway.empty() ? result : view.takeaway;
    scene.remark = view.takeaway.empty() ? std::string() : result;
    if (scene.caption.empty())
        scene.caption = std::exchange(scene.lead, {});
    if (scene.caption.empty())
        return false;
    if (!out.empty() && out.back().kind == Scene::Kind::Answer && out.back().step == scene.step) {
        scene.lead = std::move(out.back().caption);
        scene.question = std::move(out.back().question);
        scene.noteKeys = std::move(out.back().noteKeys);
        scene.remark = std::move(out.back().remark);
        out.pop_back();
    }
    if (check || scene.noteKeys.empty())
        scene.noteKeys.push_back(check ? checkNoteKey(check->id) : stepNoteKey(view.id));
    return true;
}

/// Chooses what `scene` shows. That is the last of a step's charts, and each of the others gets a scene before it.
void SceneWriter::chooseSubject(Scene& scene, const StepView& view, std::vector<Scene>& out)
{
    const auto& step = m_evidence.exercise().steps.at(std::size_t(scene.step));
    const auto& charts = step.demo.charts.empty() ? step.charts : step.demo.charts;
    if (step.demo.subject || charts.empty()) {
        scene.subject = step.demo.subject.value_or(defaultSubject(view));
        return;
    }
    const auto showChart = [this](Scene& target, const StepChart& chart) {
        target.subject = SceneSubject::Chart;
        target.chart = {.title = fill(chart.title), .node = chart.node, .expression = chart.expression};
    };
    showChart(scene, charts.back());
    if (!m_chartedSteps.insert(scene.step).second)
        return;
    for (auto i = charts.size() - 1; i < StepChart::countMax; ++i) // these have no scene of their own
        scene.noteKeys.insert(scene.noteKeys.begin(), chartNoteKey(step.id, i));
    for (std::size_t i = 0; i + 1 < charts.size(); ++i) {
        Scene own{.kind = Scene::Kind::Chart, .step = scene.step, .lead = std::exchange(scene.lead, {})};
        showChart(own, charts[i]);
        own.caption = own.chart.title;
        own.noteKeys = {chartNoteKey(step.id, i)};
        addLeadAndNotes(own, view);
        out.push_back(std::move(own));
    }
}

/// Gives the first scene of a step the step's own lead and notes. Each question repeats the lead as its premise.
void SceneWriter::addLeadAndNotes(Scene& scene, const StepView& view)
{
    const bool isFirst = m_begunSteps.insert(scene.step).second;
    const auto& lead = m_evidence.exercise().steps.at(std::size_t(scene.step)).demo.lead;
    // A lead may say what has been done, so it waits until after the announcement and the changed lines.
    const bool isBeforeAction = scene.kind == Scene::Kind::Announcement || scene.subject == SceneSubject::File;
    if (!lead.empty() && !isBeforeAction &&
        (m_ledSteps.insert(scene.step).second || (scene.kind == Scene::Kind::Question && scene.lead.empty())))
        scene.lead = fill(lead);
    if (isFirst && !std::ranges::contains(scene.noteKeys, stepNoteKey(view.id)))
        scene.noteKeys.insert(scene.kind == Scene::Kind::Announcement ? scene.noteKeys.end() : scene.noteKeys.begin(),
            stepNoteKey(view.id));
}

} // namespace halab::lab
