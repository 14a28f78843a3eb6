#include "lab/runner/step_stage.h"

#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "lab/action_wording.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Returns the ID of the inspector page on which a student performs `action`, or an empty string if it needs none.
std::string pageOfAction(const Action& action)
{
    switch (action.kind) {
    case Action::Kind::SilenceCreate:
    case Action::Kind::SilenceExpire:
    case Action::Kind::SilencesSave:
    case Action::Kind::SilencesImport:
        return "silences";
    case Action::Kind::UiOpen:
        return action.id.substr(action.id.find('/') + 1);
    case Action::Kind::Fault:
        return action.command.file.empty() && action.command.flags.empty() ? "" : "config";
    default:
        return {};
    }
}

/// Returns the evidence of a step that names none. A step about notifications or gossip gets the story.
StepEvidence defaultEvidence(const Exercise& exercise, const TopologyDisplayOptions& picture)
{
    if (picture.phone || picture.notificationLog || picture.silences)
        return StepEvidence::Story;
    if (std::ranges::contains(exercise.nodes, NodeKind::Kubernetes, &NodeSpec::kind))
        return StepEvidence::Pods;
    return picture.samples ? StepEvidence::Samples : StepEvidence::Story;
}

/// Returns `button` with its node's name and its translated label, or std::nullopt if the node is not known yet.
std::optional<CardButton> resolveCardButton(CardButton button, const Evidence& evidence)
{
    TextAction action{.verb = button.verb, .arguments = {button.node}};
    if (!resolveActionVariables(
            action, [&](const std::string& name) { return resolveName("{{" + name + "}}", evidence); }))
        return std::nullopt;
    button.node = action.arguments.front();
    button.label = I18n::tr(button.label.c_str());
    return button;
}

/// Returns true if the fault of `button` has started the step's clock, and still holds. It may have hit another node,
/// if the step leaves the choice to the student.
bool isFaultDone(const CardButton& button, const Step& step, EventId anchor, const Evidence& evidence)
{
    if (button.kind != CardButton::Kind::Fault || !button.otherNode.empty() || !step.anchor || anchor == 0)
        return false;
    const auto* fault = faultNamed(button.verb);
    const auto* event = firstFit(*step.anchor, anchor, evidence);
    return event != nullptr && fault->records(step.anchor->kind) && !fault->isPossibleIn(evidence.state(event->node));
}

} // namespace

StepStage findStepStage(const Step& step, EventId anchor, const Evidence& evidence)
{
    auto stage = step.stage;
    if (stage.button)
        stage.button = isFaultDone(*stage.button, step, anchor, evidence) ? std::nullopt
                                                                          : resolveCardButton(*stage.button, evidence);
    for (const auto& action : step.solve)
        if (action.kind == Action::Kind::Fault && !step.challenge)
            stage.faults.insert(action.command.fault);
    if (!stage.page.empty() || step.challenge || step.kind.hidesCause) // the page would be a clue
        return stage;
    for (const auto& action : step.solve) {
        const auto page = action.when.empty() ? pageOfAction(action) : std::string();
        if (page.empty() || (!stage.page.empty() && page != stage.page))
            continue;
        stage.page = page;
        const auto& name = action.kind == Action::Kind::Fault ? action.command.node : action.node;
        if (const auto* node = evidence.exercise().node(resolveName(name, evidence).value_or(""))) {
            stage.nodeKinds.insert(node->kind);
            stage.nodes.insert(node->name);
        }
    }
    return stage;
}

TopologyDisplayOptions findStepDisplay(const Step& step, const Exercise& exercise)
{
    auto display = step.picture.value_or(exercise.picture);
    display.evidence = step.evidence.value_or(defaultEvidence(exercise, display));
    display.evidenceSubject = step.evidenceSubject;
    display.phone = exercise.showsInAnyStep(&TopologyDisplayOptions::phone); // a receiver keeps its shape
    return display;
}

} // namespace halab::lab
