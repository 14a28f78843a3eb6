// Plays each lab as a student who begins each step at a random moment, and who picks a random replica where the step
// leaves the choice. Every step must pass, and its counts must match what the receiver has recorded. HALAB_SEED sets
// the seed. The commands of the solution must never get negative feedback.

#include "cluster/nodes/kinds.h"
#include "host/vocabulary.h"
#include "lab/predicates/occurrence_predicate.h"
#include "lab/solved_labs.h"
#include "lab/student_script.h"
#include "support/registry.h"

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class OwnPaceTest : public QObject {
    Q_OBJECT

    using Session = halab::lab::Session;

    /// Returns the solution. If the anchor accepts any node of a kind, the solution acts on a random one of them.
    static std::vector<halab::lab::Action> chooseReplica(const Session& run, halab::Random& random)
    {
        const auto& step = *run.runner().step();
        auto actions = step.solve;
        if (!step.anchor || !step.anchor->node.empty() || !step.anchor->fields.contains("node_kind"))
            return actions;
        std::vector<std::string> replicas;
        for (const auto& node : run.exercise().nodes)
            if (halab::lab::kindOf(node.kind).keyword == step.anchor->fields.at("node_kind"))
                replicas.push_back(node.name);
        if (replicas.size() != 2)
            return actions; // in a larger cluster, the steps name their nodes
        const auto offset = random.below(replicas.size());
        for (auto& action : actions)
            if (const auto found = std::ranges::find(replicas, action.command.node); found != replicas.end())
                action.command.node = replicas[(std::size_t(found - replicas.begin()) + offset) % replicas.size()];
        return actions;
    }

    static void verifyCounts(const Session& run, const halab::lab::Step& step)
    {
        for (const auto& check : step.checks) {
            const auto* judge = run.runner().judge(check.id);
            if (!judge || check.temporal.kind != halab::lab::Temporal::Kind::Count || !check.round.empty() ||
                check.temporal.max != 1 || check.temporal.min != 1)
                continue;
            const auto arrived = check.predicate->asOccurrence()->matchingEvents(
                {.since = judge->anchor().event + 1, .notBefore = judge->anchor().at}, run.runner().evidence());
            QVERIFY2(std::ssize(arrived) <= judge->counted(), check.id.c_str());
        }
    }

    /// Returns the first guide text that says the student did something wrong, such as a failed check or an unrequested
    /// fault. Returns an empty string if there is none.
    static std::string negativeFeedback(const Session& session)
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

private Q_SLOTS:
    static void passesWheneverTheStudentActs_data() { halab::test::addSweptLabRows(); }
    static void passesWheneverTheStudentActs()
    {
        QFETCH(const halab::test::LabVersion, version);
        halab::Random random(qEnvironmentVariable("HALAB_SEED", "1").toULongLong());
        const auto run = Session::open(lt::courseLabOptions(version)).value();
        const auto& runner = run->runner();
        QVERIFY(run->world().runUntil([&] { return runner.isReady(); }, 5min));
        while (const auto* step = runner.step()) {
            const auto hasEnded = [&] { return runner.step() != step; };
            QVERIFY(run->world().runUntil([&] { return !runner.isPreparing(); }, 10min));
            if (!runner.dependsOnTime()) // otherwise the lab pauses for the student
                run->world().runUntil(hasEnded, random.below(10'000) * 1ms);
            using Action = halab::lab::Action;
            if (std::ranges::contains(step->solve, Action::Kind::SilencesImport, &Action::kind))
                QVERIFY(run->solveStep()); // only the lab has the silences of the earlier step
            else if (!hasEnded())
                (void)lt::performAsStudent(*run, chooseReplica(*run, random));
            QVERIFY2(run->world().runUntil(hasEnded, 10min), lt::describe(*run).constData());
            verifyCounts(*run, *step);
        }
    }

    static void rightCommandsGetNoNegativeFeedback_data() { halab::test::addSweptLabRows(); }
    static void rightCommandsGetNoNegativeFeedback()
    {
        QFETCH(const halab::test::LabVersion, version);
        const lt::StudentRun run(lt::courseLabOptions(version));
        halab::lab::Solver student(
            *run, run->runner(), run->world().host("student")->clock(),
            [&](const std::string& text) { return lt::resolveReference(*run, text); }, halab::lab::Actor::Student);
        const auto end = run->world().now() + 30min;
        for (int startedStep = -1; run.stepIndex() >= 0; student.tick()) {
            QVERIFY2(student.error().empty() && run->world().now() < end,
                (student.error() + lt::describe(*run).toStdString()).c_str());
            if (!student.isBusy() && run.stepIndex() > startedStep && !run->runner().isPreparing()) {
                startedStep = run.stepIndex();
                run.stepSpec().rounds.empty() ? student.begin(run.stepSpec().solve) : (void)run->play();
            }
            run.runFor(40ms); // shorter than the interval between two commands
            const auto reproach = negativeFeedback(*run);
            QVERIFY2(reproach.empty(), reproach.c_str());
        }
    }

    static void repairedLabelGivesOneNotification()
    {
        halab::Random random(qEnvironmentVariable("HALAB_SEED", "1").toULongLong());
        const auto run = Session::open(lt::courseLabOptions("one-label-too-many")).value();
        QVERIFY(lt::advanceToStep(*run, "again"));
        int count = 0;
        const int subscription = run->world().trace().subscribe(
            [&](const halab::Event& /*event*/) { ++count; }, halab::kind::notificationReceived);
        const auto unsubscribe = qScopeGuard([&] { run->world().trace().unsubscribe(subscription); });
        for (int outage = 0; outage < 30; ++outage) {
            run->world().runUntil([] { return false; }, random.below(10'000) * 1ms);
            count = 0;
            QVERIFY(lt::performAsStudent(*run, "{stop: app}, {wait: 15s}"));
            QCOMPARE(count, 1);
            QVERIFY(lt::performAsStudent(*run, "{start: app}, {wait: 10s}"));
        }
    }

    static void deadlineCountsFromLastAction()
    {
        const auto run = Session::open(lt::courseLabOptions("two-opinions")).value();
        QVERIFY(lt::advanceToStep(*run, "agree"));
        QVERIFY(lt::performAsStudent(*run, "{pause: prometheus-2}, {heal: {a: prometheus-2, b: app}}, {wait: 40s}"));
        QVERIFY(run->runner().hasFailed());
        QVERIFY(lt::performAsStudent(*run, "{resume: prometheus-2}, {wait: 15s}"));
        QVERIFY2(run->runner().step()->id != "agree", lt::describe(*run).constData());
    }
};

HALAB_TEST(OwnPaceTest, "own_pace")
#include "own_pace_test.moc"
