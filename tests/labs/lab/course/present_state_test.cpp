// Tests that checks follow the present state of the cluster, and that a student can recover from a mistake.

#include "app/picture/caption_claims.h"
#include "lab/loading/event_kinds.h"
#include "lab/solved_labs.h"
#include "lab/student_script.h"
#include "support/registry.h"

#include <QRegularExpression>

#include <algorithm>

namespace lt = halab::test::lab;

class PresentStateTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void judgesCheck_data()
    {
        QTest::addColumn<QString>("place"); // LAB/STEP/CHECK
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("verdict");
        const QString tooMany =
            "{stop: alertmanager-1}, {stop: prometheus-2}, {wait: 2s}, {stop: prometheus-1}, {wait: 20s}";
        QTest::newRow("a goal that no longer holds") << "watchdog/one/most" << tooMany << "unknown";
        QTest::newRow("a goal that holds again")
            << "watchdog/one/c2" << tooMany + ", {start: prometheus-1}, {wait: 40s}"
            << "pass";
        QTest::newRow("a duplicate after the window")
            << "ill-pager/third/c5"
            << "{args.set: {node: alertmanager-2, args: {cluster.peer-timeout: 15s}}}, {restart: alertmanager-2}, "
               "{wait: 9s}, {receiver.slow: {node: webhook, by: 20s}}, {stop: app-3}, {wait: 30s}"
            << "fail";
        const QString folder =
            "{args.set: {node: prometheus-2, args: {storage.tsdb.path: %1}}}, {restart: prometheus-2}, {wait: 3s}";
        QTest::newRow("a repair") << "four-mistakes/flags/c6" << folder.arg("/other") << "pass";
        QTest::newRow("a repair that is taken back")
            << "four-mistakes/flags/c6" << folder.arg("/other") + ", " + folder.arg("/data") << "unknown";
        QTest::newRow("an action after the deadline")
            << "elected-replica/blind/blind"
            << "{partition: {a: stopped, b: app}}, {partition: {a: elected, b: app}}, {wait: 31m}, {heal: {a: stopped, "
               "b: app}}, {wait: 40s}"
            << "pass";
        const QString delay = "{args.set: {node: alertmanager-2, args: {dispatch.start-delay: %1}}}, {restart: "
                              "alertmanager-2}, {wait: 30s}";
        QTest::newRow("an edit after the test of a challenge")
            << "fewest-lines/goal/loaded"
            << "{play: {}}, {wait: 2m}, {args.set: {node: alertmanager-1, args: {log.level: debug}}}, {wait: 1s}"
            << "unknown";
        QTest::newRow("a failed drill") << "rolling-upgrade/upgrade-1/survives" << delay.arg("24h") << "fail";
        QTest::newRow("a drill after the next edit")
            << "rolling-upgrade/upgrade-1/survives" << delay.arg("24h") + ", " + delay.arg("12s") << "pass";
    }

    void judgesCheck()
    {
        QFETCH(QString, place);
        QFETCH(QString, script);
        QFETCH(QString, verdict);
        const auto names = place.split('/');
        const lt::StudentRun run(lt::courseLabOptions(names[0]));
        QVERIFY(lt::advanceToStep(*run, names[1].toStdString()));
        QVERIFY(lt::performAsStudent(*run, script.toStdString()));
        QVERIFY2(verdictName(run->runner().judge(names[2].toStdString())->verdict()) == verdict.toStdString(),
            lt::describe(*run).constData());
    }

    static void everyCaptionHasClaim_data() { halab::test::addGuidedLabRows(); }

    static void everyCaptionHasClaim()
    {
        QFETCH(const QString, lab);
        const auto exercise = halab::lab::loadExercise(halab::makeMachineHost()->host().disk(), lab.toStdString());
        QVERIFY(exercise);
        for (const auto& line : exercise->narration)
            QVERIFY2(halab::test::CaptionClaims().canJudge(QString::fromStdString(line.say)),
                ("add a claim to caption_claims.h for: " + line.say).c_str());
    }

    static void captionFollowsWhatHappened_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("caption");
        const QString restart = "{stop: prometheus-1}, {wait: 2s}, %1{start: prometheus-1}";
        QTest::newRow("an intact disk") << "two-histories" << restart.arg("")
                                        << "prometheus-1 loads the samples that it had stored.";
        QTest::newRow("a wiped disk") << "two-histories" << restart.arg("{wipe: prometheus-1}, ") << "";
        QTest::newRow("a fault that no step asks for") << "silence-sync"
                                                       << "{stop: alertmanager-2}, {wait: 2s}"
                                                       << "alertmanager-1 knows that its peer alertmanager-2 has left.";
        QTest::newRow("back on the path") << "silence-sync"
                                          << "{stop: alertmanager-2}, {wait: 2s}, {start: alertmanager-2}, {wait: 5s}"
                                          << "";
    }

    static void captionFollowsWhatHappened()
    {
        QFETCH(const QString, lab);
        QFETCH(const QString, script);
        const lt::StudentRun run(lt::courseLabOptions(lab));
        QVERIFY(lt::performAsStudent(*run, script.toStdString()));
        QTEST(QString::fromStdString(run->runner().view().narration), "caption");
    }

    static void rightRepairNeverLooksWrongWhileItTakesEffect_data()
    {
        QTest::addColumn<QString>("step");
        QTest::newRow("killed-by-a-probe") << "repair";
        QTest::newRow("merged-replicas") << "victoria";
        QTest::newRow("half-a-reload") << "repair";
    }

    static void rightRepairNeverLooksWrongWhileItTakesEffect()
    {
        QFETCH(const QString, step);
        const lt::StudentRun run(lt::courseLabOptions(QTest::currentDataTag()));
        QVERIFY(lt::advanceToStep(*run, step.toStdString()));
        const int index = run.stepIndex();
        auto actions = run.stepSpec().solve;
        std::erase_if(actions, [](const auto& action) { return action.kind == halab::lab::Action::Kind::RunUntil; });
        QVERIFY(lt::performAsStudent(*run, actions));
        for (int second = 0; run.stepIndex() == index; ++second) {
            QVERIFY(second < 300);
            run.runFor(std::chrono::seconds{1});
            const auto guide = run->runner().view();
            for (const auto& check : guide.steps.at(std::size_t(index)).checks)
                QVERIFY2(!check.reportsMistake, check.text.c_str());
        }
    }

    static void challengeDoesNotMarkItsWrongPort()
    {
        const lt::StudentRun run(lt::courseLabOptions("lose-an-alert"));
        for (const auto& link : run->snapshot().links)
            QCOMPARE(link.deadEnd, std::string());
    }

    static void lateAnswerLeavesTheOutcome()
    {
        const lt::StudentRun run(lt::courseLabOptions("lose-one-prometheus"));
        QVERIFY(lt::advanceToStep(*run, "one"));
        run.runFor(std::chrono::seconds{10}); // only the question is open now
        QVERIFY(lt::act(*run, "kill", "webhook"));
        run->answer("why", "log");
        const auto steps = run->snapshot().guide.steps;
        QVERIFY(steps.at(2).isDone() && steps.at(2).outcome);
        QCOMPARE(steps.at(2).outcome->snapshot->node("webhook")->state, halab::lab::NodeState::Running);
    }

    static void hiddenFaultAppearsAfterTheDiagnosis()
    {
        const lt::StudentRun run(lt::courseLabOptions("tcp-is-not-enough"));
        QVERIFY(lt::advanceToStep(*run, "repair"));
        const auto present = run->snapshot();
        const auto& steps = present.guide.steps;
        QVERIFY(std::ranges::none_of(steps.at(1).outcome->snapshot->links, &halab::lab::LinkView::degraded));
        QVERIFY(steps.at(2).highlightedNodes.contains("kubernetes"));
        QVERIFY(std::ranges::any_of(present.links, &halab::lab::LinkView::degraded));
    }

    static void doesNotAdviseUndoOfUntestedMove()
    {
        const lt::StudentRun run(lt::courseLabOptions("page-twice"));
        QVERIFY(lt::performAsStudent(
            *run, "{play: {}}, {wait: 11s}, {partition: {a: alertmanager-1, b: alertmanager-2}}, {wait: 15s}"));
        QVERIFY(run->runner().hasFailed());
        QCOMPARE(run->runner().view().steps.front().retryInstructions, std::string());
    }

    /// The last question of the lab rejects a limit of 1.5 intervals, and accepts one of 3.
    static void unluckyCrashHasTheGapThatItsQuestionExpects()
    {
        for (const auto& [timing, interval] : {std::pair("classroom", 4.0), std::pair("workshop", 60.0)}) {
            const auto run = lt::openSimulated(QString::fromStdString(lt::sourceFolder()) + "/labs/watchdog", timing);
            QVERIFY(run && lt::advanceToStep(*run, "limit") && run->solveStep());
            QVERIFY(run->world().runUntil([&] { return run->runner().isFinished(); }, std::chrono::hours{1}));
            const auto& received = run->runner().evidence().events().of(halab::kind::notificationReceived);
            const double gap = halab::seconds(received.back().at - received.at(received.size() - 2).at);
            QVERIFY2(gap > 1.5 * interval && gap < 3 * interval, qPrintable(QString::number(gap)));
        }
    }

    static void rejectsInvalidClones()
    {
        const auto loads = [](const std::string& clones) {
            const auto play = "    play: {title: Try, do: [{drill: {trials: [{title: T, clones: {" + clones +
                "}, do: [{wait: 1s}], anchor: {kind: node.started}, checks: [{id: t, event: {kind: log}}]}]}}]}\n";
            return lt::load(lt::with(lt::smallLab(), "    checks:\n", play + "    checks:\n")).has_value();
        };
        QVERIFY(loads("twin: hook"));
        for (const char* clones : {"twin: nobody", "spare: hook", "a/b: hook"})
            QVERIFY2(!loads(clones), clones);
    }

    void offersOnlyOneWayBack()
    {
        const lt::StudentRun run(lt::courseLabOptions("tell-every-one"));
        QVERIFY(lt::advanceToStep(*run, "first") && lt::performAsStudent(*run, "{stop: app-2}, {wait: 2s}"));
        const auto guide = run->runner().view();
        QVERIFY(guide.steps[1].checks[0].text.contains("Try this step again"));
        QCOMPARE(guide.obstacles.size(), 1U);
        QVERIFY(guide.obstacles[0].repairAction.empty());
    }

    void explainsOnlyTheStudentsWay_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<int>("way");
        QTest::newRow("link") << "{partition: {a: db, b: prometheus-1}}" << 0;
        QTest::newRow("Alertmanager's clock") << "{skew: {node: alertmanager-1, by: 1h}}" << 1;
    }

    void explainsOnlyTheStudentsWay()
    {
        QFETCH(QString, script);
        QFETCH(int, way);
        const lt::StudentRun run(lt::courseLabOptions("false-resolved"));
        QVERIFY(lt::performAsStudent(*run, script.toStdString() + ", {wait: 30s}"));
        const auto text = QString::fromStdString(run->runner().view().finishText);
        QVERIFY2(text.contains("You found 1 of 2 known ways."), lt::describe(*run).constData());
        const auto& ways = run->exercise().steps[0].challenge->ways;
        for (int i = 0; i < int(ways.size()); ++i)
            QCOMPARE(text.contains(ways[i].say.c_str()), i == way);
    }

    /// Covers the documented link and machine actions that no lab of the course uses.
    void linkActionsTakeEffect()
    {
        const lt::StudentRun run(lt::courseLabOptions("build-a-pair"));
        QVERIFY(lt::performAsStudent(*run, "{link: {from: app, to: webhook, jitter: 2s, duplication: 0.5}}"));
        const auto faults = run->world().links().asSet("app", "webhook");
        QVERIFY(faults.jitter == std::chrono::seconds{2} && faults.duplication == 0.5);
        const auto hasCutLink = [&] { return std::ranges::any_of(run->snapshot().links, &halab::lab::LinkView::cut); };
        QVERIFY(lt::performAsStudent(*run, "{machine.cut: a}") && hasCutLink());
        QVERIFY(lt::performAsStudent(*run, "{machine.join: a}") && !hasCutLink());
    }

    void knowsEveryDeclaredEventKind()
    {
        std::set<std::string> declared;
        for (const auto* module : {"core/host", "labs/exercise", "labs/cluster/design"}) {
            QFile header(QString::fromStdString(lt::sourceFolder() + "/engine/" + module + "/vocabulary.h"));
            QVERIFY(header.open(QIODevice::ReadOnly));
            const auto kinds = QString(header.readAll()).section("} // namespace halab::kind", 0, 0);
            for (const auto& match : QRegularExpression("\\[\\] =\\s+\"([^\"]+)").globalMatch(kinds))
                declared.insert(match.captured(1).toStdString());
        }
        const auto known = halab::lab::knownEventKinds();
        QVERIFY(declared == std::set<std::string>(known.begin(), known.end()));
    }
};

HALAB_TEST(PresentStateTest, "present_state")
#include "present_state_test.moc"
