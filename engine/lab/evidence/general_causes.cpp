#include "lab/evidence/general_causes.h"

#include "base/words.h"
#include "explain/group_history.h"
#include "host/vocabulary.h"
#include "lab/evidence/absence.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::lab {

namespace general_causes_detail {

constexpr std::size_t decisionsRead = 200; ///< Only this many of the newest notification decisions are examined.

const Event* lastAt(const std::string& node, std::string_view kind, const Evidence& evidence)
{
    return evidence.events().last(kind, [&](const Event& event) { return event.node == node; });
}

EventId idOf(const Event* event) { return event ? event->id : 0; }

/// Only the student's changes are reported, because finding the lab's changes may be part of the exercise.
bool isByStudent(const Event* change) { return change && change->fieldText("by") == "student"; }

/// Returns whether a step expects this failure, to demonstrate the effect of a broken file.
bool isLesson(const Event& failure, const Evidence& evidence)
{
    return std::ranges::any_of(evidence.exercise().steps,
        [&](const Step& step) { return step.anchor && fits(failure, *step.anchor, evidence); });
}

std::optional<Obstacle> unreadableFile(const std::string& node, const Evidence& evidence)
{
    const auto* change = lastAt(node, kind::configChanged, evidence);
    if (!isByStudent(change))
        return std::nullopt;
    if (evidence.state(node) == NodeState::Failed) {
        const auto* failure = lastAt(node, kind::nodeFailed, evidence);
        const auto* read = evidence.events().first(kind::configReloaded, change->id,
            [&](const Event& event) { return event.node == node && event.fieldBool("ok"); });
        if (read || idOf(failure) < change->id || isLesson(*failure, evidence))
            return std::nullopt;
        const auto text =
            Words::tr("%1 did not start after you changed its file. Its page “Configuration” shows the error.");
        return Obstacle{.text = filled(text, {node}), .node = node, .cure = "start"};
    }
    const auto* reload = lastAt(node, kind::configReloaded, evidence);
    const auto since = std::max(change->id, idOf(lastAt(node, kind::nodeStarted, evidence)));
    if (isAway(evidence.state(node)) || idOf(reload) < since || reload->fieldBool("ok") || isLesson(*reload, evidence))
        return std::nullopt;
    const auto text =
        Words::tr("%1 could not load the file that you changed. Its page “Configuration” shows the error.");
    return Obstacle{.text = filled(text, {node}), .node = node, .cure = {}};
}

std::optional<Obstacle> waitingFlags(const std::string& node, const Evidence& evidence)
{
    const auto* change = lastAt(node, kind::flagsChanged, evidence);
    if (!isByStudent(change) || idOf(lastAt(node, kind::nodeStarted, evidence)) > change->id ||
        idOf(lastAt(node, kind::configReloaded, evidence)) < change->id || evidence.state(node) != NodeState::Running)
        return std::nullopt;
    const auto text = Words::tr("%1 still runs with its old flags. A reload reads only files, so restart it.");
    return Obstacle{.text = filled(text, {node}), .node = node, .cure = "restart"};
}

/// Returns whether a silence that the exercise defines could match a group with these labels. Unknown values count as
/// matching.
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

/// Returns the creation event of an unexpired silence that `decision` names, or nullptr.
const Event* silenceOf(const Event& decision, const Evidence& evidence)
{
    const auto named = decision.fieldText("silences");
    return evidence.events().last(kind::silenceCreated, [&](const Event& created) {
        const auto id = created.fieldText("id");
        const auto isIt = [&](const Event& event) { return event.fieldText("id") == id; };
        return named.find(id) != std::string::npos && !evidence.events().last(kind::silenceExpired, isIt);
    });
}

} // namespace general_causes_detail

std::vector<Obstacle> unusedChanges(const Evidence& evidence)
{
    std::vector<Obstacle> out;
    for (const auto& node : evidence.exercise().nodes) {
        auto found = general_causes_detail::unreadableFile(node.name, evidence);
        if (!found)
            found = general_causes_detail::waitingFlags(node.name, evidence);
        if (found)
            out.push_back(std::move(*found));
    }
    return out;
}

std::vector<Obstacle> unwantedSilences(const Evidence& evidence)
{
    namespace detail = general_causes_detail;
    std::vector<Obstacle> out;
    if (evidence.events().of(kind::silenceCreated).empty())
        return out;
    std::set<std::pair<std::string, std::string>> groups; // only the newest decision per node and group counts
    std::set<EventId> told;
    const auto& decisions = evidence.events().of(kind::decision);
    for (std::size_t back = 1; back <= std::min(decisions.size(), detail::decisionsRead); ++back) {
        const auto& decision = decisions[decisions.size() - back];
        const auto group = decision.fieldText("group");
        if (!groups.emplace(decision.node, group).second || decision.reason != reason::silenced ||
            isAway(evidence.state(decision.node)) ||
            decision.id < detail::idOf(detail::lastAt(decision.node, kind::nodeStarted, evidence)))
            continue;
        const auto* silence = detail::silenceOf(decision, evidence);
        if (!silence || detail::isSilencedOnPurpose(explain::readGroupKey(group).values, evidence) ||
            !told.insert(silence->id).second)
            continue;
        const auto text = Words::tr(
            "The silence %1 keeps %2 from notifying. No step asks for that, so expire it on the page “Silences”.");
        out.push_back(
            {.text = filled(text, {silence->fieldText("matchers"), decision.node}), .node = decision.node, .cure = {}});
    }
    return out;
}

} // namespace halab::lab
