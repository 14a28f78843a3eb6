#pragma once

// A wrong command passes no check, a wrong answer gets its own feedback, and a mistake that the student takes back does
// not spoil the step. Each step gets one random command. HALAB_CASES=1000 tries all.

#include "cluster/nodes/faults.h"
#include "lab/random_mistakes.h"
#include "lab/student_script.h"
#include "support/forked.h"

#include <algorithm>
#include <set>

namespace halab::test::lab {

using namespace std::chrono_literals;
using halab::lab::ExerciseVerdict, halab::lab::LabCommand, halab::lab::Session, halab::lab::Step;

/// Returns the basic commands available in this state: the node faults that have their own event kind, and "partition"
/// or "heal" for each link.
inline std::vector<LabCommand> availableCommands(const halab::lab::Snapshot& snapshot)
{
    std::vector<LabCommand> out;
    for (const auto& node : snapshot.nodes) {
        for (const auto& fault : halab::lab::faults()) {
            if (fault.target == halab::lab::FaultDefinition::Target::Node && fault.hasDedicatedEvent() &&
                fault.isPossibleIn(node.state))
                out.push_back({.fault = std::string(fault.keyword), .node = node.name, .otherNode = {}});
        }
    }
    std::set<std::pair<std::string, std::string>> seenLinks;
    for (const auto& link : snapshot.links) {
        if (seenLinks.insert(std::minmax(link.from, link.to)).second)
            out.push_back({.fault = link.cut ? "heal" : "partition", .node = link.from, .otherNode = link.to});
    }
    return out;
}

/// Returns whether `command` matches an action in the step's solution. These variations also match:
/// - A kill instead of a stop.
/// - A restart instead of a start, if the step's anchor (the event that starts its checks) is "node.started".
/// - Another node of the same kind, if the anchor names only a node kind.
inline bool isPartOfSolution(const Session& session, const Step& step, const LabCommand& command)
{
    const auto verbOf = [](const LabCommand& labCommand) {
        return labCommand.fault == "kill" ? "stop" : labCommand.fault;
    };
    const auto kindOf = [&](const std::string& node) { return session.exercise().node(node)->kind; };
    const bool isAnyOfKind = step.anchor && step.anchor->node.empty() && step.anchor->fields.contains("node_kind");
    return std::ranges::any_of(step.solve, [&](const halab::lab::Action& action) {
        const auto node = resolveReference(session, action.command.node);
        if (action.kind != halab::lab::Action::Kind::Fault || !session.exercise().node(node))
            return false;
        if (!command.otherNode.empty())
            return action.command.fault == command.fault &&
                std::minmax(node, action.command.otherNode) == std::minmax(command.node, command.otherNode);
        const bool isRestart = command.fault == "restart" && action.command.fault == "start";
        return (verbOf(action.command) == verbOf(command) ||
                   (isRestart && step.anchor && step.anchor->kind == "node.started")) &&
            (node == command.node || (isAnyOfKind && kindOf(node) == kindOf(command.node)));
    });
}

/// Returns whether the command is a valid alternative to the step's solution. One step of "when-will-it-ring" accepts
/// any way of making app-2 fail, and one step of "killed-by-a-probe" accepts any way of making a pod restart.
inline bool isAcceptedAlternative(const std::string& lab, const Step& step, const LabCommand& command)
{
    if (lab == "killed-by-a-probe")
        return step.id == "crash" && command.node == "prometheus-1" && command.fault != "reload";
    return lab == "when-will-it-ring" && step.id == "second" &&
        (command.node == "app-2" || command.otherNode == "app-2");
}

/// Runs the lab until the current step ends, for at most 40 s. Returns the IDs of the checks of `step` that have
/// passed, except guard checks.
inline std::set<std::string> runAndListPassedChecks(Session& session, const Step& step)
{
    const int current = session.runner().currentStep();
    session.world().runUntil([&] { return session.runner().currentStep() != current; }, 40s);
    std::set<std::string> out;
    for (const auto& check : step.checks) {
        const auto* judge = session.runner().judge(check.id);
        if (judge && !check.guard && judge->verdict() == halab::lab::ExerciseVerdict::Pass)
            out.insert(check.id);
    }
    return out;
}

/// Returns true if `choice` is a correct answer, including one that is given as a {{variable}}.
inline bool isCorrectChoice(Session& session, const halab::lab::Question& question, const std::string& choice)
{
    return std::ranges::any_of(question.correctChoices, [&](const std::string& correct) {
        const bool isVariable = correct.starts_with("{{");
        return choice ==
            (isVariable ? session.exercise().variable(correct.substr(2, correct.size() - 4), session.snapshot().seed)
                        : correct);
    });
}

/// Verifies that the command passes only checks that also pass without it. `options` are those of `run`.
inline void verifyPassesNoCheck(StudentRun& run, const halab::lab::SessionOptions& options, const LabCommand& command)
{
    const Step& step = run.stepSpec();
    (void)run->perform(command, halab::lab::Actor::Student);
    const auto passed = runAndListPassedChecks(*run, step);
    if (passed.empty())
        return;
    const StudentRun idle(options);
    QVERIFY(advanceToStep(*idle, step.id));
    QVERIFY2(std::ranges::includes(runAndListPassedChecks(*idle, step), passed),
        (step.id + ": " + command.fault + " " + command.node + " " + command.otherNode + "\n" +
            describe(*run).toStdString())
            .c_str());
}

inline void verifyWrongCommands(StudentRun& run, const halab::lab::SessionOptions& options, Random& random)
{
    const Step& step = run.stepSpec();
    const auto isQuestion = [](const auto& check) { return !check.predicate->questions().empty(); };
    if (step.challenge || std::ranges::all_of(step.checks, isQuestion)) // a challenge accepts any approach
        return;
    auto commands = availableCommands(run->snapshot());
    std::erase_if(commands, [&](const LabCommand& command) {
        return isPartOfSolution(*run, step, command) || isAcceptedAlternative(run->exercise().id, step, command);
    });
    QVERIFY(!commands.empty());
    for (int left = std::max(1, qEnvironmentVariableIntValue("HALAB_CASES")); left > 0 && !commands.empty(); --left) {
        const auto chosen = commands.begin() + std::ptrdiff_t(random.below(commands.size()));
        verifyInFork([&] { verifyPassesNoCheck(run, options, *chosen); });
        commands.erase(chosen);
    }
}

/// Each wrong choice must fail its check and show its own feedback.
inline void verifyWrongAnswers(StudentRun& run)
{
    for (const auto& check : run.stepSpec().checks) {
        const auto* question = check.predicate->question();
        if (!question || question->wrongChoiceFeedback.empty())
            continue;
        verifyInFork([&] {
            for (const auto& [choice, message] : question->wrongChoiceFeedback) {
                if (isCorrectChoice(*run, *question, choice))
                    continue; // correct with this seed
                run->answer(question->id, choice);
                const auto* judge = run->runner().judge(check.id);
                QVERIFY2(judge->verdict() == ExerciseVerdict::Fail, (check.id + ": " + choice).c_str());
                QVERIFY2(judge->text().starts_with(message.substr(0, message.find("{{"))), judge->text().c_str());
            }
        });
    }
}

/// If the step asks for an action, stops and starts a random node, and then performs the solution.
inline void verifyReversedMistake(StudentRun& run, Random& random)
{
    const Step& step = run.stepSpec();
    if ((!step.kind.asksForCommands || step.kind.hidesCause) && !step.challenge)
        return;
    auto nodes = run->snapshot().nodes;
    std::erase_if(nodes, [](const auto& node) { return node.state != halab::lab::NodeState::Running; });
    const auto node = nodes.at(random.below(nodes.size())).name;
    verifyInFork([&] {
        const int index = run.stepIndex();
        (void)performAsStudent(*run,
            "{stop: " + node + "}, {wait: 8s}, {start: " + node + "}, {wait: 8s}"); // Kubernetes may start it first
        if (run.stepIndex() == index && !run.applySolution())
            any_way::verifyRetryEarnsFullPoints(run, step.id + ": " + node);
    });
}

} // namespace halab::test::lab
