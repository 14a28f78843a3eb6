// Tests how each exercise step reacts to the commands that a student can apply to a node or link. A wrong command must
// not make a check pass. The solution's commands must never get negative feedback.
//
// A few commands per exercise are chosen at random. HALAB_CASES=1000 tries all, and HALAB_SEED changes the choice.

#include "cluster/nodes/faults.h"
#include "lab/runner/solver.h"
#include "lab/student.h"
#include "support/forked.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <algorithm>
#include <set>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

namespace {

using halab::lab::LabCommand;
using halab::lab::Session;
using halab::lab::Step;

/// A command, and the step in which the student gives it.
struct StepCommand {
    const Step* step = nullptr;
    LabCommand command;

    std::string name() const { return step->id + ": " + command.fault + " " + command.node + " " + command.otherNode; }
};

std::unique_ptr<Session> openSessionAtStep(const QString& lab, const std::string& step)
{
    auto session = Session::open(
        {.labFolder = lab.toStdString(), .runtime = "simulated", .timing = "classroom", .headless = true});
    return session && lt::advanceToStep(**session, step) ? std::move(*session) : nullptr;
}

/// Returns the basic commands available in this state: the node faults that have their own event kind, and "partition"
/// or "heal" for each link.
std::vector<LabCommand> availableCommands(const halab::lab::Snapshot& snapshot)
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
bool isPartOfSolution(const Session& session, const Step& step, const LabCommand& command)
{
    const auto verbOf = [](const LabCommand& labCommand) {
        return labCommand.fault == "kill" ? "stop" : labCommand.fault;
    };
    const auto kindOf = [&](const std::string& node) { return session.exercise().node(node)->kind; };
    const bool isAnyOfKind = step.anchor && step.anchor->node.empty() && step.anchor->fields.contains("node_kind");
    return std::ranges::any_of(step.solve, [&](const halab::lab::Action& action) {
        const auto node = lt::resolveReference(session, action.command.node);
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
bool isAcceptedAlternative(const QString& lab, const StepCommand& candidate)
{
    if (lab.endsWith(u"killed-by-a-probe"))
        return candidate.step->id == "crash" && candidate.command.node == "prometheus-1" &&
            candidate.command.fault != "reload";
    return lab.endsWith(u"when-will-it-ring") && candidate.step->id == "second" &&
        (candidate.command.node == "app-2" || candidate.command.otherNode == "app-2");
}

/// Runs the lab until the current step ends, for at most 40 s. Returns the IDs of the checks of `step` that have
/// passed, except guard checks.
std::set<std::string> runAndListPassedChecks(Session& session, const Step& step)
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

/// Returns the first guide text that says the student did something wrong, such as a failed check or an unrequested
/// fault. Returns an empty string if there is none.
std::string negativeFeedback(const Session& session)
{
    const auto guide = session.runner().view();
    if (guide.currentStep < 0)
        return {};
    for (const auto& check : guide.steps.at(std::size_t(guide.currentStep)).checks) {
        if (check.verdict == halab::lab::ExerciseVerdict::Fail || check.text.contains("this step again"))
            return check.id + ": " + check.text;
    }
    const auto blamesStudent = [](const auto& obstacle) {
        return obstacle.repairAction.empty() || obstacle.text.ends_with("ask for that.");
    };
    const auto found = std::ranges::find_if(guide.obstacles, blamesStudent);
    return found == guide.obstacles.end() ? std::string() : found->text;
}

} // namespace

class EveryCommandTest : public QObject {
    Q_OBJECT

    using Candidate = StepCommand;

    static void addLabRows(bool withChallenges = true)
    {
        QTest::addColumn<QString>("lab");
        const auto machine = halab::makeMachineHost();
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs"))
            if ((withChallenges || !lab.isChallenge) && halab::test::isSwept(lab.folder.c_str()))
                QTest::newRow(lab.folder.substr(lab.folder.rfind('/') + 1).c_str())
                    << QString::fromStdString(lab.folder);
    }

    /// Returns the commands that would be mistakes, for each step in which the student must act. Advances `run` through
    /// the exercise to find these commands. The result points to steps owned by `run`.
    static std::vector<Candidate> wrongCommands(const QString& lab, lt::StudentRun& run)
    {
        std::vector<Candidate> out;
        for (const auto& step : run->exercise().steps) {
            const auto isQuestion = [](const auto& check) { return !check.predicate->questions().empty(); };
            if (std::ranges::all_of(step.checks, isQuestion) || !lt::advanceToStep(*run, step.id))
                continue;
            for (auto& command : availableCommands(run->snapshot())) {
                const Candidate candidate{.step = &step, .command = std::move(command)};
                if (!isPartOfSolution(*run, step, candidate.command) && !isAcceptedAlternative(lab, candidate))
                    out.push_back(candidate);
            }
        }
        return out;
    }

    static halab::lab::SessionOptions sessionOptions(const QString& lab)
    {
        return {.labFolder = lab.toStdString(), .runtime = "simulated", .timing = "classroom", .headless = true};
    }

    static void verifyPassesNoCheck(const QString& lab, Session& session, const Candidate& candidate)
    {
        (void)session.perform(candidate.command, halab::lab::Actor::Student);
        const auto passed = runAndListPassedChecks(session, *candidate.step);
        QVERIFY2(passed.empty() ||
                std::ranges::includes(
                    runAndListPassedChecks(*openSessionAtStep(lab, candidate.step->id), *candidate.step), passed),
            (candidate.name() + "\n" + lt::describe(session).toStdString()).c_str());
    }

private Q_SLOTS:
    void wrongCommandsPassNoCheck_data() { addLabRows(false); } // a challenge accepts any approach
    void wrongCommandsPassNoCheck()
    {
        QFETCH(QString, lab);
        lt::StudentRun run(sessionOptions(lab));
        auto candidates = wrongCommands(lab, run);
        QVERIFY(!candidates.empty());
        const int caseCount = qEnvironmentVariableIntValue("HALAB_CASES");
        halab::Random random(std::uint64_t(std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"))));
        std::vector<Candidate> sample;
        for (int left = caseCount > 0 ? caseCount : 4; left > 0 && !candidates.empty(); --left) {
            const auto chosen = candidates.begin() + std::ptrdiff_t(random.below(candidates.size()));
            sample.push_back(*chosen);
            candidates.erase(chosen);
        }
        std::ranges::stable_sort(sample, {}, &Candidate::step);
        const auto session = openSessionAtStep(lab, sample.front().step->id);
        for (const Candidate& candidate : sample) {
            QVERIFY(session && lt::advanceToStep(*session, candidate.step->id));
            halab::test::verifyInFork([&] { verifyPassesNoCheck(lab, *session, candidate); });
        }
    }

    void rightCommandsGetNoNegativeFeedback_data() { addLabRows(); }
    void rightCommandsGetNoNegativeFeedback()
    {
        QFETCH(QString, lab);
        const lt::StudentRun run(sessionOptions(lab));
        halab::lab::Solver student(
            *run, run->runner(), run->world().host("student")->clock(),
            [&](const std::string& text) { return lt::resolveReference(*run, text); }, halab::lab::Actor::Student);
        const auto end = run->world().now() + 30min;
        for (int startedStep = -1; run.stepIndex() >= 0; student.tick()) {
            QVERIFY2(student.error().empty() && run->world().now() < end,
                (student.error() + lt::describe(*run).toStdString()).c_str());
            if (!student.isBusy() && run.stepIndex() > startedStep) {
                startedStep = run.stepIndex();
                run.stepSpec().rounds.empty() ? student.begin(run.stepSpec().solve) : (void)run->play();
            }
            run.runFor(40ms); // shorter than the interval between two commands
            const auto reproach = negativeFeedback(*run);
            QVERIFY2(reproach.empty(), reproach.c_str());
        }
    }
};

HALAB_TEST(EveryCommandTest, "every_command")
#include "every_command_test.moc"
