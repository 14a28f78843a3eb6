// Tests the commands that a student can apply to a node or link, in each step of each exercise. Only the right ones
// pass a check, and those never get negative feedback.
//
// A few commands per exercise are chosen at random. HALAB_CASES=1000 tries all, and HALAB_SEED changes the choice.

#include "cluster/nodes/faults.h"
#include "lab/runner/solver.h"
#include "student.h"
#include "support/registry.h"

#include <algorithm>
#include <set>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

namespace every_command_detail {

using halab::lab::LabCommand;
using halab::lab::Session;
using halab::lab::Step;

/// A command, and the step in which the student gives it.
struct Click {
    const Step* step = nullptr;
    LabCommand command;

    std::string name() const { return step->id + ": " + command.fault + " " + command.node + " " + command.other; }
};

std::unique_ptr<Session> openAt(const QString& lab, const std::string& step)
{
    auto session = Session::open(
        {.labFolder = lab.toStdString(), .runtime = "simulated", .timing = "classroom", .headless = true});
    return session && lt::goTo(**session, step) ? std::move(*session) : nullptr;
}

/// Returns the commands that the menus of the topology view offer in this state.
std::vector<LabCommand> commandsIn(const halab::lab::Snapshot& snapshot)
{
    std::vector<LabCommand> out;
    for (const auto& node : snapshot.nodes) {
        for (const auto& fault : halab::lab::faults()) {
            if (fault.target == halab::lab::Fault::Target::Node && fault.isPlain() && fault.possible(node.state))
                out.push_back({.fault = std::string(fault.word), .node = node.name, .other = {}});
        }
    }
    std::set<std::pair<std::string, std::string>> known;
    for (const auto& link : snapshot.links) {
        if (known.insert(std::minmax(link.from, link.to)).second)
            out.push_back({.fault = link.cut ? "heal" : "partition", .node = link.from, .other = link.to});
    }
    return out;
}

/// Returns whether `command` is in the step's solution. A kill counts as a stop, and any node of the same kind counts
/// if the step's anchor names no particular node.
bool isRight(const Session& session, const Step& step, const LabCommand& command)
{
    const auto verbOf = [](const LabCommand& one) { return one.fault == "kill" ? "stop" : one.fault; };
    const auto kindOf = [&](const std::string& node) { return session.exercise().node(node)->kind; };
    const bool isAnyOfKind = step.anchor && step.anchor->at.empty() && step.anchor->fields.contains("node_kind");
    return std::ranges::any_of(step.solve, [&](const halab::lab::Action& action) {
        const auto node = lt::meant(session, action.command.node);
        if (action.kind != halab::lab::Action::Kind::Fault || !session.exercise().node(node))
            return false;
        if (!command.other.empty())
            return action.command.fault == command.fault &&
                std::minmax(node, action.command.other) == std::minmax(command.node, command.other);
        const bool isRestart = command.fault == "restart" && action.command.fault == "start";
        return (verbOf(action.command) == verbOf(command) ||
                   (isRestart && step.anchor && step.anchor->kind == "node.started")) &&
            (node == command.node || (isAnyOfKind && kindOf(node) == kindOf(command.node)));
    });
}

/// Returns whether the command is a valid alternative to the solution. Two steps accept any way of making the second
/// app fail or a pod restart.
bool isAsGood(const QString& lab, const Click& click)
{
    if (lab.endsWith(u"killed-by-a-probe"))
        return click.step->id == "crash" && click.command.node == "prometheus-1" && click.command.fault != "reload";
    return lab.endsWith(u"when-will-it-ring") && click.step->id == "second" &&
        (click.command.node == "app-2" || click.command.other == "app-2");
}

/// Runs for up to 40 s, and returns the IDs of the step's passed checks, without guards.
std::set<std::string> ticksOf(Session& session, const Step& step)
{
    const int current = session.runner().currentStep();
    session.world().runUntil([&] { return session.runner().currentStep() != current; }, 40s);
    std::set<std::string> out;
    for (const auto& check : step.checks) {
        const auto* judge = session.runner().judge(check.id);
        if (judge && !check.guard && judge->verdict() == halab::lab::Verdict::Pass)
            out.insert(check.id);
    }
    return out;
}

/// Returns the text with which the guide currently blames the student, or an empty string.
std::string reproachOf(const Session& session)
{
    const auto guide = session.runner().view();
    if (guide.currentStep < 0)
        return {};
    for (const auto& check : guide.steps.at(std::size_t(guide.currentStep)).checks) {
        if (check.verdict == halab::lab::Verdict::Fail || check.text.find("this step again") != std::string::npos)
            return check.id + ": " + check.text;
    }
    const auto isReproach = [](const auto& one) { return one.cure.empty() || one.text.ends_with("ask for that."); };
    const auto found = std::ranges::find_if(guide.obstacles, isReproach);
    return found == guide.obstacles.end() ? std::string() : found->text;
}

} // namespace every_command_detail

class EveryCommandTest : public QObject {
    Q_OBJECT

    using Click = every_command_detail::Click;

    static void labs(bool withChallenges = true)
    {
        QTest::addColumn<QString>("lab");
        const auto machine = halab::makeMachineHost();
        for (const auto& lab : halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs"))
            if (withChallenges || !lab.isChallenge)
                QTest::newRow(lab.folder.substr(lab.folder.rfind('/') + 1).c_str())
                    << QString::fromStdString(lab.folder);
    }

    /// Returns the wrong commands for every step that requires an action. Advances `run`, which owns the steps in the
    /// result.
    static std::vector<Click> wrongClicks(const QString& lab, lt::Run& run)
    {
        namespace detail = every_command_detail;
        std::vector<Click> out;
        for (const auto& step : run->exercise().steps) {
            const auto isAsked = [](const auto& check) { return !check.predicate->questions().empty(); };
            if (std::ranges::all_of(step.checks, isAsked) || !lt::goTo(*run, step.id))
                continue;
            for (auto& command : detail::commandsIn(run->snapshot())) {
                const Click click{.step = &step, .command = std::move(command)};
                if (!detail::isRight(*run, step, click.command) && !detail::isAsGood(lab, click))
                    out.push_back(click);
            }
        }
        return out;
    }

    static halab::lab::SessionOptions options(const QString& lab)
    {
        return {.labFolder = lab.toStdString(), .runtime = "simulated", .timing = "classroom", .headless = true};
    }

private Q_SLOTS:
    void wrongOnesTickNothing_data() { labs(false); } // a challenge accepts any approach
    void wrongOnesTickNothing()
    {
        namespace detail = every_command_detail;
        QFETCH(QString, lab);
        lt::Run run(options(lab));
        auto clicks = wrongClicks(lab, run);
        QVERIFY(!clicks.empty());
        const int asked = qEnvironmentVariableIntValue("HALAB_CASES");
        halab::Random random(std::uint64_t(std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"))));
        for (int left = asked > 0 ? asked : 4; left > 0 && !clicks.empty(); --left) {
            const auto chosen = clicks.begin() + std::ptrdiff_t(random.below(clicks.size()));
            const auto click = *chosen;
            clicks.erase(chosen);
            const auto session = detail::openAt(lab, click.step->id);
            QVERIFY(session);
            (void)session->perform(click.command, halab::lab::Actor::Student);
            const auto ticks = detail::ticksOf(*session, *click.step);
            if (ticks.empty())
                continue;
            const auto anyway = detail::ticksOf(*detail::openAt(lab, click.step->id), *click.step);
            QVERIFY2(std::ranges::includes(anyway, ticks),
                (click.name() + "\n" + lt::describe(*session).toStdString()).c_str());
        }
    }

    void rightOnesAreNotBlamed_data() { labs(); }
    void rightOnesAreNotBlamed()
    {
        QFETCH(QString, lab);
        const lt::Run run(options(lab));
        halab::lab::Solver student(
            *run, run->runner(), run->world().host("student")->clock(),
            [&](const std::string& text) { return lt::meant(*run, text); }, halab::lab::Actor::Student);
        const auto end = run->world().now() + 30min;
        for (int begun = -1; run.step() >= 0; student.tick()) {
            QVERIFY2(student.error().empty() && run->world().now() < end,
                (student.error() + lt::describe(*run).toStdString()).c_str());
            if (!student.isBusy() && run.step() > begun) {
                begun = run.step();
                run.spec().rounds.empty() ? student.begin(run.spec().solve) : (void)run->play();
            }
            run.pass(40ms); // shorter than the interval between two commands
            const auto reproach = every_command_detail::reproachOf(*run);
            QVERIFY2(reproach.empty(), reproach.c_str());
        }
    }
};

HALAB_TEST(EveryCommandTest, "every_command")
#include "every_command_test.moc"
