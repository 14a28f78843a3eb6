// Tests that resuming a saved run returns the student to the same step, with the same points.

#include "exercise/snapshot.h"
#include "lab/saved_run.h"
#include "lab/support.h"
#include "support/registry.h"

using namespace std::chrono_literals;
using halab::lab::SavedRun;
using halab::lab::Session;
namespace lt = halab::test::lab;

class ResumeTest : public QObject {
    Q_OBJECT

    static halab::Result<std::unique_ptr<Session>> openSession(
        const std::string& folder, const char* timing, const SavedRun& resume = {})
    {
        return Session::open(
            {.labFolder = folder, .runtime = "simulated", .timing = timing, .headless = true, .resume = resume});
    }
    static bool runUntil(Session& session, halab::Duration limit, const std::function<bool()>& done)
    {
        return session.world().runUntil(done, limit);
    }

private Q_SLOTS:
    void savedRunRoundTripsThroughJson()
    {
        const SavedRun run{.timing = "fast",
            .steps =
                {{.id = "a", .solved = true, .skipped = false, .points = {{"c", 3}}, .answers = {{"q", "<\"1\">"}}}},
            .hintCost = 2};
        const auto parsed = halab::lab::parseSavedRun(toJson(run));
        QVERIFY(parsed.has_value());
        QCOMPARE(toJson(*parsed), toJson(run));
        QCOMPARE(parsed->steps.front().answers.at("q"), std::string("<\"1\">"));
        QCOMPARE(parsed->score(), 1);
        QVERIFY(!halab::lab::parseSavedRun("{").has_value());
        QCOMPARE(halab::lab::parseSavedRun("[1, 2]")->steps.size(), std::size_t(0));
    }

    void replaysFinishedSteps()
    {
        const auto folder = lt::sourceFolder() + "/labs/lose-one-prometheus";
        auto first = openSession(folder, "classroom");
        QVERIFY(first.has_value());
        auto& before = **first;
        QVERIFY(runUntil(before, 1min, [&] { return before.runner().isReady(); }));
        before.answer("notifications", "2");
        before.answer("seconds", "3");
        QVERIFY(lt::act(before, "stop", "prometheus-1").has_value());
        QVERIFY(runUntil(before, 1min, [&] { return before.runner().currentStep() == 2; }));
        const auto run = captureSavedRun(before.snapshot().guide, "classroom");
        QCOMPARE(run.steps.size(), std::size_t(2));
        QCOMPARE(run.score(), 70);

        auto second = openSession(folder, "classroom", run);
        QVERIFY(second.has_value());
        auto& after = **second;
        QCOMPARE(after.snapshot().guide.stepsToResume, 2);
        QVERIFY(!lt::act(after, "stop", "alertmanager-1").has_value()); // commands are rejected while resuming
        QVERIFY2(runUntil(after, 2min, [&] { return after.snapshot().guide.stepsToResume == 0; }),
            lt::describe(after).constData());
        const auto guide = after.snapshot().guide;
        QCOMPARE(guide.currentStep, 2);
        QVERIFY2(guide.score >= 70, lt::describe(after).constData());
        QVERIFY(!guide.steps[1].solved && guide.steps[1].isReplayed && !guide.steps[2].isReplayed);
        QVERIFY(guide.steps[1].mistakes.empty());
        QCOMPARE(guide.steps[0].checks[1].questions[0].answer, std::string("3"));
        QVERIFY(!guide.steps[0].checks[1].questions[0].actualAnswer.empty());
        QCOMPARE(after.world().speed(), 1.0);

        // The resumed run can be finished normally.
        after.answer("why", "its peer's log entry said it was done");
        QVERIFY2(
            runUntil(after, 1min, [&] { return after.runner().currentStep() == 3; }), lt::describe(after).constData());
        QVERIFY(lt::act(after, "start", "prometheus-2").has_value());
        QVERIFY2(runUntil(after, 1min, [&] { return after.runner().isFinished(); }), lt::describe(after).constData());
        QCOMPARE(after.runner().score(), 100);
    }

    void stopsResumingAtUnknownStep()
    {
        const lt::LabFolder folder(lt::smallLab());
        const SavedRun run{
            .timing = "fast", .steps = {{.id = "gone", .points = {{"stopped", 60}}, .answers = {}}}, .hintCost = 0};
        auto session = openSession(folder.path(), "fast", run);
        QVERIFY(session.has_value());
        QVERIFY(runUntil(**session, 1min, [&] { return (*session)->runner().isReady(); }));
        QCOMPARE((*session)->snapshot().guide.stepsToResume, 0);
        QCOMPARE((*session)->snapshot().guide.score, 0);
    }
};

HALAB_TEST(ResumeTest, "resume")
#include "resume_test.moc"
