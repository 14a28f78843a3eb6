#include "base/durations.h"
#include "base/text.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"
#include "exercise/node_linter.h"
#include "exercise/question.h"
#include "exercise/scripted_trial.h"
#include "lab/action_wording.h"
#include "lab/loading/lab_parts.h"
#include "lab/loading/loading.h"
#include "lab/loading/theory.h"
#include "lab/loading/trial_clones.h"

#include <algorithm>
#include <span>

namespace halab::lab::loading {

namespace cross_references_detail {

/// Reports an error unless `name` is a node name, a role, or a {{variable}} whose possible values are all node names or
/// roles.
void reference(const std::string& name, const yaml::Node& where, const Exercise& exercise, Reading& reading)
{
    if (isRole(name) || exercise.node(name))
        return;
    if (name.starts_with("{{") && name.ends_with("}}")) {
        const auto pool = reading.pools.find(name.substr(2, name.size() - 4));
        if (pool != reading.pools.end()) {
            for (const auto& value : pool->second)
                reference(value, where, exercise, reading);
            return;
        }
    }
    reading.complain(
        where, "there is no node “" + name + "”; the nodes are: " + joined(exercise.nodes, ", ", &NodeSpec::name));
}

void predicate(const PredicatePtr& predicate, const yaml::Node& where, const Exercise& exercise, Reading& reading)
{
    if (!predicate) // absent, or a parse error was already reported
        return;
    for (const auto& name : predicate->referencedNodes())
        if (!name.empty())
            reference(name, where, exercise, reading);
}

/// Validates the time window of an Eventually or Count check against the expected timing of its event. The window must
/// not end before the latest expected time. A Count window must also start by the earliest expected time. An Eventually
/// window may start later, because its condition only has to hold at some point.
void window(const Step& step, const Check& check, const yaml::Node& where, const Exercise& exercise, Reading& reading)
{
    using T = Temporal::Kind;
    const auto span = expectedSpan(intervalsOf(exercise), step, *check.predicate);
    if (!span || (check.temporal.kind != T::Eventually && check.temporal.kind != T::Count))
        return;
    const auto latest = check.temporal.to + check.temporal.tolerance;
    const auto earliest = check.temporal.from - check.temporal.tolerance;
    if (latest < span->to)
        reading.complain(where,
            "the window of the check “" + check.id + "” ends after " + formatGoDuration(check.temporal.to) +
                ", but with these configurations (timing " + exercise.timing + ") it can take " +
                formatGoDuration(span->to));
    if (check.temporal.kind == T::Count && earliest > span->from)
        reading.complain(where,
            "the window of the check “" + check.id + "” begins after " + formatGoDuration(check.temporal.from) +
                ", but with these configurations (timing " + exercise.timing + ") it can happen after " +
                formatGoDuration(span->from));
}

/// Validates the action's {when: {VARIABLE: VALUE}}. Reports the first entry whose variable does not exist or can never
/// have that value.
void condition(const Action& action, const yaml::Node& where, Reading& reading)
{
    for (const auto& [name, value] : action.when) {
        const auto pool = reading.pools.find(name);
        if (pool == reading.pools.end())
            return reading.complain(where, "“when” names the variable “" + name + "”, which does not exist");
        if (!std::ranges::contains(pool->second, value))
            return reading.complain(where, "the variable “" + name + "” is never “" + value + "”");
    }
}

/// Validates the target of the command's fault. A machine or zone must exist. A node must be of a kind that supports
/// the fault.
void faultTarget(const LabCommand& command, const yaml::Node& where, const Exercise& exercise, Reading& reading)
{
    const auto* fault = faultNamed(command.fault);
    if (fault && fault->targetsMachineOrZone() && !command.machineOrZone.empty())
        if (const auto known = exercise.site.has(fault->target == FaultDefinition::Target::Zone, command.machineOrZone);
            !known)
            reading.complain(where, known.error().message);
    if (const auto* node = exercise.node(command.node); fault && node)
        if (const auto fits = validateNodeKind(*fault, *node); !fits)
            reading.complain(where, fits.error().message);
}

void action(const Action& action, const yaml::Node& where, const Exercise& exercise, Reading& reading);

/// Validates the nodes and machines that the scripted trials of `drill` refer to.
void validateScriptedTrials(const DrillWish& drill, const yaml::Node& where, const Exercise& original, Reading& reading)
{
    for (const auto& trial : drill.scriptedTrials) {
        const Exercise exercise = withTrialClones(original, *trial);
        if (exercise.nodes.size() != original.nodes.size() + trial->clones.size())
            reading.complain(where, "“clones” must map new names to nodes of the lab");
        for (const auto& name : trial->omitted)
            if (!exercise.node(name) && !exercise.site.machine(name))
                reading.complain(where, "“without” names “" + name + "”, which is neither a node nor a machine");
        const Step& step = trial->step;
        if (step.anchor && !step.anchor->node.empty())
            reference(step.anchor->node, where, exercise, reading);
        for (const auto& one : step.solve)
            action(one, where, exercise, reading);
        for (const auto& check : step.checks) {
            predicate(check.predicate, where, exercise, reading);
            for (const auto& entry : check.feedback)
                predicate(entry.when, where, exercise, reading);
        }
    }
}

void action(const Action& action, const yaml::Node& where, const Exercise& exercise, Reading& reading)
{
    validateScriptedTrials(action.drill, where, exercise, reading);
    condition(action, where, reading);
    faultTarget(action.command, where, exercise, reading);
    for (const auto& name : action.nodes)
        reference(name, where, exercise, reading);
    for (const auto* name : {&action.node, &action.command.node, &action.command.otherNode}) {
        if (!name->empty())
            reference(*name, where, exercise, reading);
    }
    if (action.id.empty() && !reading.complaints.empty()) // its key is missing
        return;
    if (action.kind == Action::Kind::RunUntil && !exercise.check(action.id))
        reading.complain(where, "“run_until” waits for the check “" + action.id + "”, which does not exist");
    if (action.kind != Action::Kind::Answer)
        return;
    for (const auto& step : exercise.steps) {
        for (const auto& check : step.checks) {
            const auto* question = check.predicate ? check.predicate->question() : nullptr;
            if (!check.predicate || (question && question->id == action.id))
                return;
        }
    }
    reading.complain(where, "“solve” answers the question “" + action.id + "”, which does not exist");
}

/// Validates the `truth` of a prediction question. `truth` names the checks that measure the actual outcome. These
/// checks must be in a later step. If the outcome is a count or an interval, each check needs a `notification`,
/// `decision` or `event` predicate.
void truth(const Check& check, std::size_t step, const yaml::Node& where, const Exercise& exercise, Reading& reading)
{
    if (!check.predicate->question())
        return;
    const auto& truth = check.predicate->question()->outcome;
    const auto* answer = where.find("answer");
    const auto& place = answer && answer->find("truth") ? *answer->find("truth") : where;
    for (const auto& id : truth.checks) {
        const auto hasCheck = [&](const Step& later) { return std::ranges::contains(later.checks, id, &Check::id); };
        if (std::ranges::none_of(std::span(exercise.steps).subspan(step + 1), hasCheck)) {
            reading.complain(place, "“truth” needs the check “" + id + "” in a later step");
            continue;
        }
        if ((truth.kind == PredictionOutcome::Kind::Count || truth.kind == PredictionOutcome::Kind::Interval) &&
            !exercise.check(id)->predicate->asOccurrence())
            reading.complain(place,
                "the check “" + id + "” counts nothing, because it has no “notification”, “decision” or “event”");
    }
}

/// Validates the `places` key of the multiple-choice question in `check`. Each entry links an answer choice to a YAML
/// path in a node's configuration file. Reports an error if that YAML path does not exist.
void places(const Check& check, const yaml::Node& where, const Exercise& exercise, Reading& reading)
{
    const auto* question = check.predicate->question();
    for (const auto& [choice, place] : question ? question->choiceLocations : std::map<std::string, ChoiceLocation>{}) {
        if (exercise.node(place.node) && !place.file.empty() && lineOf(place, exercise) == 0)
            reading.complain(where,
                "“" + choice + "” points to “" + place.path + "” in " + place.file + " of " + place.node +
                    ", but nothing is there");
    }
}

/// Checks that the `at` key of each chart in `step` names a Prometheus or a remote-write store. Reports an error
/// otherwise, because other nodes cannot answer queries.
void charts(const std::vector<StepChart>& list, const yaml::Node& where, const Exercise& exercise, Reading& reading)
{
    for (std::size_t i = 0; i < list.size(); ++i) {
        const auto* node = exercise.node(list[i].node);
        if (node == nullptr || !kindOf(node->kind).answersQueries)
            reading.complain(where.find("charts")->items[i],
                "a chart must be “at” a Prometheus or a store, and “" + list[i].node + "” is neither");
    }
}

/// Validates a fork, which is a what-if alternative played in a separate run. It must start from an existing step, and
/// its actions must be valid and not include `answer`, `ui.open` or `play`.
void fork(const Fork& fork, const yaml::Node& where, const Exercise& exercise, Reading& reading)
{
    using K = Action::Kind;
    if (!std::ranges::contains(exercise.steps, fork.from, &Step::id))
        reading.complain(where, "“from” names the step “" + fork.from + "”, which does not exist");
    for (const auto& one : fork.actions) {
        if (one.kind == K::Answer || one.kind == K::UiOpen)
            reading.complain(where, "a fork cannot contain “answer” or “ui.open”, and neither can a slider");
        else if (one.kind == K::Play)
            reading.complain(where, "a fork cannot contain “play”, and neither can a slider");
        else
            action(one, where, exercise, reading);
    }
}

/// Validates a step of the kind "challenge". Reports an error if the lab has other steps, or if `rules` name a node
/// that does not exist.
void challenge(const Challenge& rules, const yaml::Node& where, const Exercise& exercise, Reading& reading)
{
    if (&rules != (exercise.goal() != nullptr ? &*exercise.goal()->challenge : nullptr))
        reading.complain(where, "a step of the kind “challenge” must be the last step of its lab");
    for (const auto& name : rules.spared) {
        if (!exercise.node(name))
            reading.complain(*where.find("moves"), "“spare” names “" + name + "”, which is not a node of this lab");
    }
    for (const auto& entry : rules.lost)
        predicate(entry.when, *where.find("lost"), exercise, reading);
    for (const auto& entry : rules.ways)
        predicate(entry.when, *where.find("ways"), exercise, reading);
}

/// Reports a misplaced `play` action. That action presses the step's button, so it is allowed only in the `solve` list
/// of a step that has a button.
void presses(const Step& step, const yaml::Node& where, Reading& reading)
{
    const auto isIn = [](const std::vector<Action>& actions) {
        return std::ranges::contains(actions, Action::Kind::Play, &Action::kind);
    };
    if (isIn(step.play) || (isIn(step.solve) && step.play.empty()))
        reading.complain(where, "the action “play” belongs into the “solve” of a step that has a button");
}

/// Validates that step and check ids are unique, that the names to which the steps refer exist, and that the points add
/// up to 100. Tolerates steps that were only partly parsed.
void namesInSteps(const yaml::Node& list, const Exercise& exercise, Reading& reading)
{
    const auto lacksPoints = [](const Step& step) {
        return step.checks.empty() || std::ranges::contains(step.checks, 0, &Check::points);
    };
    const bool isSumKnown = reading.complaints.empty() || std::ranges::none_of(exercise.steps, lacksPoints);
    std::set<std::string> stepIds, checkIds;
    std::map<LabPart, int> points{{LabPart::Long, 0}, {LabPart::Short, 0}};
    for (std::size_t i = 0; i < exercise.steps.size(); ++i) {
        const auto& step = exercise.steps[i];
        const auto& where = list.items[i];
        if (!stepIds.insert(step.id).second)
            reading.complain(where, "two steps are called “" + step.id + "”");
        if (step.anchor && !step.anchor->node.empty())
            reference(step.anchor->node, where, exercise, reading);
        if (step.roundAnchor && !step.roundAnchor->node.empty())
            reference(step.roundAnchor->node, where, exercise, reading);
        for (const auto& node : step.browser.nodes)
            reference(node, *where.find("browser"), exercise, reading);
        for (const auto& node : step.highlightedNodes)
            reference(node, *where.find("moment"), exercise, reading);
        for (std::size_t k = 0; k < step.pauses.size(); ++k) {
            const auto& place = where.find("pauses")->items[k];
            if (!step.pauses[k].on.node.empty())
                reference(step.pauses[k].on.node, place, exercise, reading);
            predicate(step.pauses[k].when, place, exercise, reading);
        }
        for (const auto& check : step.checks) {
            const auto& place = byId(*where.find("checks"), check.id);
            if (!checkIds.insert(check.id).second)
                reading.complain(place, "two checks are called “" + check.id + "”");
            for (auto& [part, sum] : points)
                sum += isInPart(step, part, exercise) ? check.points : 0;
            if (const auto* drill = check.predicate ? check.predicate->requiredDrill() : nullptr)
                validateScriptedTrials(*drill, place, exercise, reading);
            predicate(check.predicate, place, exercise, reading);
            for (const auto& entry : check.feedback)
                predicate(entry.when, place, exercise, reading);
        }
        for (const auto* actions : {&step.solve, &step.play, &step.preparation}) {
            for (const auto& one : *actions)
                action(one, where, exercise, reading);
        }
    }
    const auto wrong = std::ranges::find_if(points, [](const auto& entry) { return entry.second != 100; });
    if (wrong != points.end() && isSumKnown)
        reading.complain(list,
            std::string("the points of all checks") + (wrong->first == LabPart::Short ? " of the short version" : "") +
                " add up to " + std::to_string(wrong->second) + "; they must add up to 100");
}

void steps(const yaml::Node& list, const Exercise& exercise, Reading& reading)
{
    // After a change that affects timing, the initial configuration no longer predicts the time windows.
    bool isChanged = changeTheory(exercise.setup);
    for (std::size_t i = 0; i < exercise.steps.size(); ++i) {
        const auto& step = exercise.steps[i];
        const auto& where = list.items[i];
        isChanged = isChanged || changeTheory(step.solve) || changeTheory(step.preparation);
        for (const auto& check : step.checks) {
            const auto& place = byId(*where.find("checks"), check.id);
            if (!isChanged)
                window(step, check, place, exercise, reading);
            truth(check, i, place, exercise, reading);
            places(check, place, exercise, reading);
        }
        presses(step, where, reading);
        if (step.challenge)
            challenge(*step.challenge, where, exercise, reading);
        charts(step.charts, where, exercise, reading);
        if (const auto* demo = where.find("demo"))
            charts(step.demo.charts, *demo, exercise, reading);
        if (step.evidence == StepEvidence::Log && exercise.node(step.evidenceSubject) == nullptr)
            reading.complain(*where.find("evidence"),
                "there is no node “" + step.evidenceSubject + "” whose log could be the evidence");
        if (step.evidence == StepEvidence::Charts && step.charts.empty())
            reading.complain(*where.find("evidence"), "the evidence is “charts”, but the step has no “charts”");
        if (step.slider)
            fork(step.slider->fork, *where.find("slider"), exercise, reading);
    }
}

/// Validates the lab's `expect` list, which names the `halab check` rules that the lab violates on purpose. Every entry
/// must name an existing rule. A few rules, such as "shared-data-folder", detect mistakes that would break any lesson.
/// These rules must be listed if and only if the lab violates them. Violations of other rules are left to `halab lint`.
void flaws(const yaml::Node& root, const yaml::Node& nodes, const Exercise& exercise, Reading& reading)
{
    const auto findings = nodeLinter().lint(exercise.nodes);
    const auto isBreaking = nodeLinter().breaksLessons;
    for (const auto& one : findings) {
        const auto* node = nodes.find(one.node);
        if (isBreaking(one.rule) && !std::ranges::contains(exercise.expected, one.rule))
            reading.complain(node ? *node : nodes, one.message + " (" + one.rule + ")");
    }
    for (const auto& flaw : exercise.expected) {
        if (!nodeLinter().hasRule(flaw))
            reading.complain(*root.find("expect"),
                "“expect” names “" + flaw + "”, which is not a rule of halab check; --explain lists the rules");
        else if (isBreaking(flaw) && !std::ranges::contains(findings, flaw, &LintFinding::rule))
            reading.complain(
                *root.find("expect"), "“expect” names “" + flaw + "”, but the nodes do not have this problem");
    }
}

/// Reports an error if two node ports are published on the same port of this machine.
void ports(const yaml::Node& nodes, const Exercise& exercise, Reading& reading)
{
    std::map<std::uint16_t, std::string> taken;
    for (const auto& node : exercise.nodes) {
        for (const auto& [inside, outside] : node.publish) {
            const auto [entry, isNew] = taken.emplace(outside, node.name);
            if (!isNew)
                reading.complain(*nodes.find(node.name),
                    node.name + " and " + entry->second + " are both published on port " + std::to_string(outside));
        }
    }
}

} // namespace cross_references_detail

/// Rejects `answer`, `ui.open`, `run_until` and `play`, because the setup runs before any step is shown or has its
/// checks evaluated.
void checkSetupActions(
    const std::vector<Action>& actions, const yaml::Node& list, const Exercise& exercise, Reading& reading)
{
    using K = Action::Kind;
    for (const auto& one : actions) {
        if (one.kind == K::RunUntil || one.kind == K::Answer || one.kind == K::UiOpen)
            reading.complain(
                list, "“setup” runs before the first step, so it cannot contain “answer”, “ui.open” or “run_until”");
        else if (one.kind == K::Play)
            reading.complain(list, "“setup” runs before the first step, so it cannot contain “play”");
        else
            cross_references_detail::action(one, list, exercise, reading);
    }
}

void checkReferences(const yaml::Node& root, const Exercise& exercise, Reading& reading)
{
    const bool isWhole = reading.complaints.empty();
    const auto& nodes = *root.find("topology")->find("nodes");
    if (const auto* setup = root.find("setup"))
        checkSetupActions(exercise.setup, *setup, exercise, reading);
    const auto list = [&](const char* key, const std::vector<Check>& checks) {
        for (const auto& check : checks)
            cross_references_detail::predicate(check.predicate, byId(*root.find(key), check.id), exercise, reading);
    };
    list("ready", exercise.ready);
    list("invariants", exercise.invariants);
    cross_references_detail::ports(nodes, exercise, reading);
    const auto* steps = root.find("steps");
    if (!steps) // a user's cluster has no steps; its wiring is left to `halab check`
        return;
    if (!exercise.steps.empty())
        cross_references_detail::namesInSteps(*steps, exercise, reading);
    if (!isWhole)
        return;
    cross_references_detail::flaws(root, nodes, exercise, reading);
    cross_references_detail::steps(*steps, exercise, reading);
    for (std::size_t i = 0; i < exercise.forks.size(); ++i)
        cross_references_detail::fork(
            exercise.forks[i], root.find("finish")->find("forks")->items[i], exercise, reading);
}

void checkActionTexts(const Exercise& exercise, Reading& reading)
{
    const auto isDefined = [&](const std::string& name) { return reading.textNames.contains(name); };
    for (const auto& [placeholder, node] : reading.actionTexts) {
        const auto action = parseTextAction(placeholder);
        if (const auto problem = action ? findActionProblem(*action, exercise, isDefined) : ""; !problem.empty())
            reading.complain(node, "in {{" + placeholder + "}}, " + problem);
    }
}

} // namespace halab::lab::loading
