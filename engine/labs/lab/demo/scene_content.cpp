#include "lab/demo/scene_content.h"

#include "base/append_unique.h"
#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "exercise/question.h"
#include "lab/action_wording.h"
#include "lab/checks/judge.h"
#include "lab/demo/file_excerpts.h"
#include "lab/words/sentences.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

namespace {

void resolveSceneNames(std::vector<std::string>& names, const Evidence& evidence)
{
    for (auto& name : names)
        name = resolveName(name, evidence).value_or(name);
}

struct PlannedAction {
    std::string phrase; ///< With %1 for the targets. Empty if the audience need not know about the action.
    std::vector<std::string> targets = {};
    bool isOnLink = false;
};

PlannedAction describePlannedAction(const Action& action)
{
    switch (action.kind) {
    case Action::Kind::SilenceCreate:
        return {I18n::tr("create a silence on %1"), {action.node}};
    case Action::Kind::SilenceExpire:
        return {I18n::tr("end a silence on %1"), {action.node}};
    case Action::Kind::SilencesSave:
        return {I18n::tr("save the silences of %1"), {action.node}};
    case Action::Kind::SilencesImport:
        return {I18n::tr("import the silences into %1"), {action.node}};
    case Action::Kind::AlertPost:
        return {I18n::tr("send test alerts to %1"), action.nodes};
    default:
        break;
    }
    const auto& command = action.command;
    const auto* fault = faultNamed(command.fault);
    if (!fault || changesConfiguration(command)) // the changed lines have their own scene
        return {};
    PlannedAction out{.phrase = fault->plannedText.empty()
            ? formatText(I18n::tr("apply “%1” to %2"), {I18n::tr(fault->label.data()), "%1"})
            : I18n::tr(fault->plannedText.data()),
        .targets = {command.node, command.otherNode, command.machineOrZone},
        .isOnLink = !command.otherNode.empty()};
    std::erase(out.targets, std::string());
    return out;
}

/// Returns the actions that the solution will perform in this run. Omits a button whose actions are part of a puzzle,
/// and the reload of an edit.
std::vector<Action> listSolutionActions(const Step& step, const Evidence& evidence)
{
    std::vector<Action> out;
    const auto& exercise = evidence.exercise();
    const bool isPuzzle =
        !exercise.setup.empty() || (&step != &exercise.steps.back() && std::next(&step)->kind.hidesCause);
    bool isLoadingEdits = false;
    for (const auto& action : step.solve) {
        isLoadingEdits = changesConfiguration(action.command) ||
            (isLoadingEdits && configurationLoadedBy(action.command) == FaultDefinition::Loads::Files);
        if (!isLoadingEdits)
            out.push_back(action);
        if (action.kind == Action::Kind::Play && !isPuzzle)
            out.append_range(step.play);
    }
    const auto holds = [&](const auto& when) { return resolveName("{{" + when.first + "}}", evidence) == when.second; };
    std::erase_if(out, [&](const Action& action) { return !std::ranges::all_of(action.when, holds); });
    return out;
}

/// Describes the solution's actions, and merges consecutive ones that differ only in their node.
std::vector<PlannedAction> planSolution(const Step& step, const Evidence& evidence)
{
    std::vector<PlannedAction> out;
    for (const auto& action : listSolutionActions(step, evidence)) {
        auto planned = describePlannedAction(action);
        resolveSceneNames(planned.targets, evidence);
        if (planned.targets.empty())
            continue;
        if (out.empty() || planned.isOnLink || out.back().phrase != planned.phrase)
            out.push_back({.phrase = planned.phrase, .isOnLink = planned.isOnLink});
        for (const auto& target : planned.targets)
            appendUnique(out.back().targets, target);
    }
    return out;
}

} // namespace

void applySceneScript(
    Scene& scene, const SceneScript& script, const std::vector<NodeSpec>& nodesBefore, const Evidence& evidence)
{
    const auto from = field::from(scene.event);
    const auto fill = [&](const std::string& text) {
        return fillText(text, {{"from", from.empty() ? scene.event.node : from}}, evidence);
    };
    if (!script.lead.empty())
        scene.lead = fill(script.lead);
    scene.caption = fill(script.caption);
    scene.headline = fill(script.headline);
    scene.notes = fill(script.notes);
    scene.nextCaption = findNextCaption(script, evidence);
    scene.subject = script.subject;
    scene.chart = script.chart;
    scene.chart.title = fill(script.chart.title);
    scene.focus = script.focus;
    auto file = script.file;
    auto& focus = scene.focus;
    for (auto* names : {&focus.pointedParts, &focus.pointedLink, &focus.rows, &focus.alerts, &file.nodes})
        resolveSceneNames(*names, evidence);
    if (script.trigger.delay > Duration::zero())
        scene.event = {}; // its message has arrived
    if (script.subject != SceneSubject::File)
        return;
    for (const auto& excerpt : findFileExcerpts(evidence.exercise().nodes, nodesBefore, file)) {
        scene.lines.push_back(excerpt.heading());
        scene.lines.append_range(excerpt.lines);
    }
}

std::optional<Scene> makeAnnouncement(const Step& step, const Evidence& evidence)
{
    constexpr std::size_t phrasesMax = 3;
    auto plan = planSolution(step, evidence);
    if (plan.empty())
        return std::nullopt;
    const bool isComplete = plan.size() <= phrasesMax;
    plan.resize(isComplete ? plan.size() : phrasesMax - 1);
    Scene scene{.kind = Scene::Kind::Announcement};
    std::string phrases;
    for (const auto& planned : plan) {
        const auto phrase = formatText(planned.phrase, {joinInWords(planned.targets)});
        phrases =
            phrases.empty() ? phrase : formatText(I18n::tr("%1, then %2", "two planned actions"), {phrases, phrase});
        auto& pointed = planned.isOnLink ? scene.focus.pointedLink : scene.focus.pointedParts;
        if (!planned.isOnLink || pointed.empty())
            pointed.append_range(planned.targets);
    }
    if (changesConfiguration(step.solve.front().command))
        phrases =
            formatText(I18n::tr("%1, then %2", "two planned actions"), {I18n::tr("change the configuration"), phrases});
    scene.caption =
        formatText(isComplete ? I18n::tr("We will %1.") : I18n::tr("To begin with, we will %1."), {phrases});
    return scene;
}

std::string fillForAudience(const std::string& text, const Evidence& evidence)
{
    return fillText(removeSentencesWith(evidence.exercise().shown(text), "{{do "), {}, evidence);
}

std::string findNextCaption(const SceneScript& script, const Evidence& evidence)
{
    const auto& exercise = evidence.exercise();
    std::vector<const SceneScript*> all; // nullptr stands for the default scenes of a step
    const auto add = [&](const Storyboard& scenes) {
        for (const auto& scene : scenes)
            all.push_back(&scene);
    };
    add(exercise.demo.opening);
    for (const auto& step : exercise.steps)
        step.storyboard ? add(*step.storyboard) : all.push_back(nullptr);
    const auto next = std::ranges::find(all, &script) + 1;
    if (next == all.end())
        return fillText(exercise.demo.summary, {}, evidence);
    if (!*next)
        return {};
    const auto* question = exercise.question((*next)->trigger.id);
    return fillText((*next)->caption.empty() && question ? question->prompt : (*next)->caption, {}, evidence);
}

} // namespace halab::lab
