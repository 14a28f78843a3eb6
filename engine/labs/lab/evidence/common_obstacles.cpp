#include "lab/evidence/common_obstacles.h"

#include "base/i18n.h"
#include "explain/history/group_history.h"
#include "host/vocabulary.h"
#include "lab/action_wording.h"
#include "lab/evidence/node_availability.h"
#include "tracking/event_fields.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::lab {

namespace {

constexpr std::size_t recentDecisionsMax = 200; ///< Only this many of the newest notification decisions are examined.

const Event* lastEventOfNode(const std::string& node, std::string_view kind, const Evidence& evidence)
{
    return evidence.events().last(kind, [&](const Event& event) { return event.node == node; });
}

EventId eventIdOrZero(const Event* event) { return event ? event->id : 0; }

/// Returns whether the student made this change. Only such changes are reported as obstacles, because finding the lab's
/// own changes may be part of the exercise.
bool isStudentChange(const Event* change) { return change && field::isByStudent(*change); }

/// Returns true if the event `failure` starts the clock of an exercise step. Such a step causes the failure on purpose,
/// to show the effect of a broken configuration file.
bool isIntendedFailure(const Event& failure, const Evidence& evidence)
{
    return std::ranges::any_of(evidence.exercise().steps,
        [&](const Step& step) { return step.anchor && fits(failure, *step.anchor, evidence); });
}

std::optional<Obstacle> findConfigLoadFailure(const std::string& node, const Evidence& evidence)
{
    const auto* change = lastEventOfNode(node, kind::configChanged, evidence);
    if (!isStudentChange(change))
        return std::nullopt;
    const auto file = change->fieldText("file");
    const auto editInstruction =
        wordAction({.verb = "edit", .arguments = {node, file.substr(file.rfind('/') + 1)}}, evidence.exercise());
    if (evidence.state(node) == NodeState::Failed) {
        const auto* failure = lastEventOfNode(node, kind::nodeFailed, evidence);
        const auto* successfulLoad = evidence.events().first(kind::configReloaded, change->id,
            [&](const Event& event) { return event.node == node && event.fieldBool("ok"); });
        if (successfulLoad || eventIdOrZero(failure) < change->id || isIntendedFailure(*failure, evidence))
            return std::nullopt;
        const auto text = I18n::tr("%1 did not start after you changed its file. %2 to correct it.");
        return Obstacle{.text = formatText(text, {node, editInstruction}), .node = node, .repairAction = "start"};
    }
    const auto* reload = lastEventOfNode(node, kind::configReloaded, evidence);
    const auto since = std::max(change->id, eventIdOrZero(lastEventOfNode(node, kind::nodeStarted, evidence)));
    if (isNodeUnavailable(evidence.state(node)) || eventIdOrZero(reload) < since || reload->fieldBool("ok") ||
        isIntendedFailure(*reload, evidence))
        return std::nullopt;
    const auto text = I18n::tr("%1 could not load the file that you changed. %2 to correct it.");
    return Obstacle{.text = formatText(text, {node, editInstruction}), .node = node, .repairAction = {}};
}

std::optional<Obstacle> findFlagsAwaitingRestart(const std::string& node, const Evidence& evidence)
{
    const auto* change = lastEventOfNode(node, kind::flagsChanged, evidence);
    if (!isStudentChange(change) || eventIdOrZero(lastEventOfNode(node, kind::nodeStarted, evidence)) > change->id ||
        eventIdOrZero(lastEventOfNode(node, kind::configReloaded, evidence)) < change->id ||
        evidence.state(node) != NodeState::Running)
        return std::nullopt;
    const auto text = I18n::tr("%1 still runs with its old flags. A reload reads only files, so restart it.");
    return Obstacle{.text = formatText(text, {node}), .node = node, .repairAction = "restart"};
}

/// Returns true if one of the exercise's own silences could match a group with these labels. A matcher counts as
/// matching if the group lacks its label, or if its value cannot be resolved.
bool isSilencedOnPurpose(const std::map<std::string, std::string>& group, const Evidence& evidence)
{
    const auto canMatch = [&](const std::pair<const std::string, std::string>& matcher) {
        const auto label = group.find(matcher.first);
        return label == group.end() || resolveValue(matcher.second, evidence).value_or(label->second) == label->second;
    };
    const auto covers = [&](const std::vector<Action>& actions) {
        return std::ranges::any_of(actions, [&](const Action& action) {
            return action.kind == Action::Kind::SilenceCreate && std::ranges::all_of(action.labels, canMatch);
        });
    };
    const auto& exercise = evidence.exercise();
    return covers(exercise.setup) ||
        std::ranges::any_of(
            exercise.steps, [&](const Step& step) { return covers(step.solve) || covers(step.play); }) ||
        std::ranges::any_of(exercise.forks, [&](const Fork& fork) { return covers(fork.actions); });
}

/// Finds an unexpired silence among those listed in `decision`. Returns the event that created the silence, or nullptr.
const Event* findActiveSilenceEvent(const Event& decision, const Evidence& evidence)
{
    const auto silenceIds = field::silences(decision);
    return evidence.events().last(kind::silenceCreated, [&](const Event& created) {
        const auto id = field::id(created);
        const auto hasSameId = [&](const Event& event) { return field::id(event) == id; };
        return silenceIds.contains(id) && !evidence.events().last(kind::silenceExpired, hasSameId);
    });
}

} // namespace

std::vector<Obstacle> findUnappliedChanges(const Evidence& evidence)
{
    std::vector<Obstacle> out;
    for (const auto& node : evidence.exercise().nodes) {
        auto found = findConfigLoadFailure(node.name, evidence);
        if (!found)
            found = findFlagsAwaitingRestart(node.name, evidence);
        if (found)
            out.push_back(std::move(*found));
    }
    return out;
}

std::vector<Obstacle> findUnintendedSilences(const Evidence& evidence)
{
    std::vector<Obstacle> out;
    if (evidence.events().of(kind::silenceCreated).empty())
        return out;
    std::set<std::pair<std::string, std::string>> groups; // only the newest decision per node and group counts
    std::set<EventId> reported;
    const auto& decisions = evidence.events().of(kind::decision);
    for (std::size_t offset = 1; offset <= std::min(decisions.size(), recentDecisionsMax); ++offset) {
        const auto& decision = decisions[decisions.size() - offset];
        const auto group = field::group(decision);
        if (!groups.emplace(decision.node, group).second || decision.reason != reason::silenced ||
            isNodeUnavailable(evidence.state(decision.node)) ||
            decision.id < eventIdOrZero(lastEventOfNode(decision.node, kind::nodeStarted, evidence)))
            continue;
        const auto* silence = findActiveSilenceEvent(decision, evidence);
        if (!silence || isSilencedOnPurpose(tracking::parseGroupKey(group).values, evidence) ||
            !reported.insert(silence->id).second)
            continue;
        const auto text = I18n::tr(
            "The silence %1 keeps %2 from notifying. No step asks for that, so expire it on the page “Silences”.");
        out.push_back({.text = formatText(text, {field::matchers(*silence), decision.node}),
            .node = decision.node,
            .repairAction = {}});
    }
    return out;
}

} // namespace halab::lab
