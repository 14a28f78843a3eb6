// Tests automatic pauses: at the next event, at an awaited event, and at pauses that a lab defines. The simulated and
// loopback runtimes must both pause exactly at the event.

#include "host/vocabulary.h"
#include "lab/live/stop_points.h"
#include "support.h"
#include "support/real_time.h"

#include <algorithm>

namespace lt = halab::test::lab;
using halab::Event;
using halab::lab::RunUntil;
using namespace std::chrono_literals;

class StopPointsTest : public QObject {
    Q_OBJECT

    static constexpr double fastSpeed = 5; ///< Speed factor for tests that must wait for an alert to fire.

    /// A lab session on the given runtime that records its trace events.
    struct TracedSession {
        std::vector<Event> events;
        /// ID of the first event that was received while the lab was paused, or 0 if there is none.
        halab::EventId firstEventWhilePaused = 0;
        std::unique_ptr<halab::lab::Session> session;

        TracedSession(const std::string& folder, const char* runtime, bool labPauses = false)
        {
            auto opened = halab::lab::Session::open({.labFolder = folder,
                .runtime = runtime,
                .timing = {},
                .headless = true,
                .labPauses = labPauses,
                .listener = [this](const Event& event) {
                    events.push_back(event);
                    if (session && isPaused() && firstEventWhilePaused == 0)
                        firstEventWhilePaused = event.id;
                }});
            if (opened)
                session = std::move(*opened);
        }

        bool waitUntilReady()
        {
            return runUntil([this] { return session->runner().isReady(); });
        }
        bool runUntil(const std::function<bool()>& done) { return session->world().runUntil(done, 60s); }
        bool isPaused() const { return session->world().speed() <= 0; }
        /// Runs until the lab pauses. Returns the event that caused the pause, or an empty event if there is none.
        Event runToNextPause(RunUntil stopCondition)
        {
            session->run(1, stopCondition);
            (void)runUntil([this] { return isPaused(); });
            const auto pauseEventId = session->snapshot().pause.event;
            const auto found =
                std::ranges::find_if(events, [pauseEventId](const Event& e) { return e.id == pauseEventId; });
            return found == events.end() ? Event() : *found;
        }
        void postSilence()
        {
            halab::http::Request request;
            request.method = "POST";
            request.path = "/api/v2/silences";
            request.headers.set("Content-Type", "application/json");
            request.body =
                R"({"matchers":[{"name":"alertname","value":"InstanceDown","isRegex":false}],)"
                R"("startsAt":"2020-01-01T00:00:00Z","endsAt":"2100-01-01T00:00:00Z","createdBy":"a","comment":"b"})";
            session->request("alertmanager-2", std::move(request), 5s, [](const auto&) {});
        }
    };

    static std::string labFolder(const char* name) { return lt::sourceFolder() + "/labs/" + name; }

    static void addRuntimeRows()
    {
        QTest::addColumn<QString>("runtime");
        QTest::newRow("simulated") << "simulated";
        QTest::newRow("loopback") << "loopback";
    }

private Q_SLOTS:
    void pausesAtNextEvent_data() { addRuntimeRows(); }

    /// Pauses first when a silence is created, then when it is gossiped.
    void pausesAtNextEvent()
    {
        QFETCH(QString, runtime);
        TracedSession traced(labFolder("silence-sync"), runtime.toUtf8().constData());
        QVERIFY(traced.session);
        QVERIFY(traced.waitUntilReady());
        traced.postSilence();
        const auto created = traced.runToNextPause(RunUntil::NextEvent);
        QCOMPARE(created.kind, std::string(halab::kind::silenceCreated));
        const auto now = traced.session->world().now();
        QCOMPARE(traced.firstEventWhilePaused, created.id); // time stopped before anything else happened
        QVERIFY(!traced.session->world().runUntil([] { return false; }, 100ms));
        QCOMPARE(traced.session->world().now(), now);
        const auto gossiped = traced.runToNextPause(RunUntil::NextEvent);
        QCOMPARE(gossiped.kind, std::string(halab::kind::gossipSend));
        QCOMPARE(gossiped.fieldText("to"), std::string("alertmanager-1"));
        const auto pause = traced.session->snapshot().pause;
        QCOMPARE(pause.text, std::string("alertmanager-2 sends a silence to alertmanager-1"));
        QVERIFY(!pause.byLab);
    }

    void pausesAtAwaitedEvent_data()
    {
        QTest::addColumn<QString>("runtime");
        QTest::addColumn<int>("stopCondition");
        QTest::addColumn<QString>("kind");
        for (const char* runtime : {"simulated", "loopback"}) {
            const auto row = [&](const char* name, RunUntil stopCondition, const char* kind) {
                QTest::addRow("%s, %s", name, runtime)
                    << QString::fromLatin1(runtime) << int(stopCondition) << QString::fromLatin1(kind);
            };
            row("a notification leaves", RunUntil::Notification, halab::kind::notificationSend);
            row("a decision falls", RunUntil::Decision, halab::kind::decision);
            row("a check is decided", RunUntil::Check, halab::kind::checkChanged);
        }
    }

    void pausesAtAwaitedEvent()
    {
        QFETCH(QString, runtime);
        QFETCH(int, stopCondition);
        QFETCH(QString, kind);
        auto options = halab::lab::SessionOptions{.labFolder = labFolder("lose-one-prometheus"),
            .runtime = runtime.toStdString(),
            .timing = "classroom",
            .speed = fastSpeed,
            .headless = true};
        auto session = halab::lab::Session::open(options);
        QVERIFY(session);
        auto& lab = **session;
        std::string pauseEventKind;
        lab.world().trace().subscribe([&](const Event& event) {
            if (lab.world().speed() <= 0 && pauseEventKind.empty())
                pauseEventKind = event.kind;
        });
        QVERIFY(lab.world().runUntil([&] { return lab.runner().isReady(); }, 60s));
        QVERIFY(lt::act(lab, "stop", "prometheus-2"));
        lab.run(fastSpeed, RunUntil(stopCondition));
        (void)lab.world().runUntil([&] { return lab.world().speed() <= 0; }, 60s);
        QCOMPARE(QString::fromStdString(pauseEventKind), kind);
        QCOMPARE(lab.snapshot().pause.number, std::uint64_t{1});
        lab.run(fastSpeed, RunUntil::Nothing); // clears the stop condition
        (void)lab.world().runUntil([] { return false; }, 3s);
        QCOMPARE(lab.world().speed(), fastSpeed);
    }

    void demoPausesForEachScene_data() { addRuntimeRows(); }

    /// A demo pauses when it begins, at the end of a step, and before the solution answers a question.
    void demoPausesForEachScene()
    {
        QFETCH(QString, runtime);
        const lt::LabFolder folder(lt::smallLab());
        TracedSession traced(folder.path(), runtime.toUtf8().constData());
        QVERIFY(traced.session && traced.waitUntilReady());
        auto& session = *traced.session;
        session.setDemo(halab::lab::DemoStart());
        const auto runToScene = [&] {
            session.run(1, RunUntil::Scene);
            if (session.takeDemoMove().kind == halab::lab::DemoMove::Kind::SolveStep)
                (void)session.solveStep();
            return traced.runUntil([&] { return traced.isPaused(); });
        };
        using Kind = halab::lab::Scene::Kind;
        QVERIFY(traced.isPaused());
        QCOMPARE(session.snapshot().scenes->front().kind, Kind::Opening);
        QCOMPARE(session.snapshot().scenes->back().kind, Kind::Announcement);
        while (session.runner().currentStep() == 0)
            QVERIFY(runToScene());
        QCOMPARE(session.snapshot().scenes->back().kind, Kind::Takeaway);
        QVERIFY(runToScene());
        QCOMPARE(session.snapshot().scenes->back().question.id, std::string("what"));
        QVERIFY(!session.runner().isFinished());
        while (!session.runner().isFinished())
            QVERIFY(runToScene());
        QCOMPARE(session.snapshot().scenes->back().kind, Kind::Summary);
    }

    /// Returns the YAML of smallLab() with a pause that triggers when the node "hook" stops.
    static std::string smallLabWithPause()
    {
        return lt::with(lt::smallLab(), "    hints:\n",
            "    pauses:\n      - {on: {kind: node.stopped, at: hook}, say: \"{{patience}} are over.\"}\n    hints:\n");
    }

    /// The gossip can leave before the silence is polled and checked. The delay varies which of them comes first.
    void pauseShowsTheSilenceThatCausedIt()
    {
        for (auto delay = 0ms; delay < 100ms; delay += 20ms) {
            std::vector<std::vector<std::pair<halab::Time, std::string>>> traces;
            for (const bool isWatched : {true, false}) {
                TracedSession traced(labFolder("silence-sync"), "simulated", true);
                QVERIFY(traced.session && traced.waitUntilReady());
                (void)traced.session->world().runUntil([] { return false; }, 1s + delay);
                traced.postSilence();
                QVERIFY(traced.runUntil([&] { return traced.isPaused(); }));
                if (isWatched) {
                    const auto snapshot = traced.session->snapshot();
                    const auto& checks = snapshot.guide.steps.at(0).checks;
                    QCOMPARE(snapshot.nodes.at(1).silencesActive, 1);
                    QCOMPARE(checks.at(0).verdict, halab::lab::ExerciseVerdict::Pass);
                    QCOMPARE(checks.at(1).verdict, halab::lab::ExerciseVerdict::Unknown); // the packet is on its way
                }
                traced.session->run(1, RunUntil::Nothing);
                (void)traced.session->world().runUntil([] { return false; }, 1s);
                auto& trace = traces.emplace_back();
                for (const auto& event : traced.events)
                    trace.emplace_back(event.at, event.kind);
            }
            QVERIFY(traces.front() == traces.back());
        }
    }

    void labDefinedPauseTriggersOnce_data() { addRuntimeRows(); }

    void labDefinedPauseTriggersOnce()
    {
        QFETCH(QString, runtime);
        const lt::LabFolder folder(smallLabWithPause());
        TracedSession traced(folder.path(), runtime.toUtf8().constData(), true);
        QVERIFY(traced.session);
        QVERIFY(traced.waitUntilReady());
        const auto stop = [&](const char* node) {
            QVERIFY(lt::act(*traced.session, "stop", node));
            (void)traced.session->world().runUntil([&] { return traced.isPaused(); }, 2s);
        };
        stop("spare");
        QVERIFY2(!traced.isPaused(), "another node");
        stop("hook");
        QVERIFY(traced.isPaused());
        const auto pause = traced.session->snapshot().pause;
        QCOMPARE(pause.text, std::string("ten seconds are over."));
        QVERIFY(pause.byLab);
        traced.session->run(1, RunUntil::Nothing);
        QVERIFY(lt::act(*traced.session, "start", "hook"));
        (void)traced.session->world().runUntil([] { return false; }, 1s);
        stop("hook");
        QVERIFY2(!traced.isPaused(), "once is enough");
    }

    void replacesPauseTextOnceConditionIsFalse()
    {
        const lt::LabFolder folder(lt::with(lt::smallLab(), "    hints:\n",
            "    pauses:\n      - on: {kind: node.stopped, at: spare}\n"
            "        when: {node: {name: hook, state: running}}\n        say: hook is still running.\n    hints:\n"));
        TracedSession traced(folder.path(), "simulated", true);
        QVERIFY(traced.session && traced.waitUntilReady());
        QVERIFY(lt::act(*traced.session, "stop", "spare"));
        QVERIFY(traced.runUntil([&] { return traced.isPaused(); }));
        QVERIFY(lt::act(*traced.session, "start", "spare"));
        QCOMPARE(traced.session->snapshot().pause.text, std::string("hook is still running."));
        QVERIFY(lt::act(*traced.session, "stop", "hook"));
        const auto pause = traced.session->snapshot().pause;
        QCOMPARE(pause.text, std::string("The lab is still paused. Press “Continue”."));
        QCOMPARE(pause.number, std::uint64_t{1});
    }

    /// A pause defined by the exercise must trigger again if the student resumes without doing what the step asks. A
    /// matching event too soon after the pause is ignored. Here, an event after 1 s does not pause the lab, but an
    /// event 7 s later does.
    void repeatsPauseUntilStudentActs()
    {
        const lt::LabFolder folder(lt::with(
            lt::with(smallLabWithPause(), "on: {kind: node.stopped, at: hook}", "on: {kind: node.stopped, at: spare}"),
            "node_kind: receiver", "at: hook"));
        TracedSession traced(folder.path(), "simulated", true);
        QVERIFY(traced.session && traced.waitUntilReady());
        for (const auto& [delay, expectsPause] : {std::pair{0s, true}, {1s, false}, {7s, true}}) {
            (void)traced.session->world().runUntil([] { return false; }, delay);
            QVERIFY(lt::act(*traced.session, "stop", "spare"));
            QCOMPARE(traced.session->world().runUntil([&] { return traced.isPaused(); }, 1s), expectsPause);
            traced.session->run(1, RunUntil::Nothing);
            QVERIFY(lt::act(*traced.session, "start", "spare"));
        }
    }

    void pausesOnlyIfConditionHolds_data()
    {
        QTest::addColumn<bool>("isSpareStopped");
        QTest::newRow("its condition is true") << true;
        QTest::newRow("its condition is false") << false;
    }

    void pausesOnlyIfConditionHolds()
    {
        QFETCH(bool, isSpareStopped);
        const lt::LabFolder folder(lt::with(smallLabWithPause(), "at: hook}, say: \"{{patience}}",
            "at: hook}, when: {node: {name: spare, state: stopped}}, say: \"{{patience}}"));
        TracedSession traced(folder.path(), "simulated", true);
        QVERIFY(traced.session);
        QVERIFY(traced.waitUntilReady());
        if (isSpareStopped)
            QVERIFY(lt::act(*traced.session, "stop", "spare"));
        (void)traced.session->world().runUntil([] { return false; }, 1s);
        QVERIFY(lt::act(*traced.session, "stop", "hook"));
        QCOMPARE(traced.session->world().runUntil([&] { return traced.isPaused(); }, 2s), isSpareStopped);
    }

    void ignoresLabPausesUnlessEnabled()
    {
        const lt::LabFolder folder(smallLabWithPause());
        TracedSession traced(folder.path(), "simulated");
        QVERIFY(traced.session);
        QVERIFY2(lt::playSolved(*traced.session, 60s), lt::describe(*traced.session).constData());
        QCOMPARE(traced.session->snapshot().pause.number, std::uint64_t{0});
    }

    void rejectsInvalidPause_data()
    {
        QTest::addColumn<QString>("pauses");
        QTest::addColumn<QString>("message");
        QTest::newRow("no list") << "{on: {kind: node.stopped}, say: x}"
                                 << "lab/lab.yaml:35:13: “pauses” must be a list of {on, say}";
        QTest::newRow("without a sentence") << "[{on: {kind: node.stopped}}]"
                                            << "lab/lab.yaml:35:14: a pause needs the key “say”";
        QTest::newRow("unknown key") << "[{where: {kind: node.stopped}, say: x}]"
                                     << "unknown key “where” in a pause";
        QTest::newRow("no such node") << "[{on: {kind: node.stopped, at: hok}, say: x}]"
                                      << "lab/lab.yaml:35:14: there is no node “hok”";
    }

    void rejectsInvalidPause()
    {
        QFETCH(QString, pauses);
        QFETCH(QString, message);
        const auto lab = lt::load(
            lt::with(lt::smallLab(), "    hints:\n", "    pauses: " + pauses.toStdString() + "\n    hints:\n"));
        QVERIFY(!lab);
        const auto errorText = QString::fromStdString(lab.error().toString());
        QVERIFY2(errorText.contains(message), qPrintable(errorText));
    }
};

HALAB_REAL_TIME_TEST(StopPointsTest, "stop_points")
#include "stop_points_test.moc"
