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

    static constexpr double quick = 5; ///< Speed factor for tests that must wait for an alert to fire.

    /// A lab session on the given runtime that records its trace events.
    struct Play {
        std::vector<Event> events;
        halab::EventId heardStanding = 0; ///< 0 until an event is received while the lab is paused.
        std::unique_ptr<halab::lab::Session> session;

        Play(const std::string& folder, const char* runtime, bool labPauses = false)
        {
            auto opened = halab::lab::Session::open({.labFolder = folder,
                .runtime = runtime,
                .timing = {},
                .headless = true,
                .labPauses = labPauses,
                .listener = [this](const Event& event) {
                    events.push_back(event);
                    if (session && standsStill() && heardStanding == 0)
                        heardStanding = event.id;
                }});
            if (opened)
                session = std::move(*opened);
        }

        bool isReady()
        {
            return until([this] { return session->runner().isReady(); });
        }
        bool until(const std::function<bool()>& done) { return session->world().runUntil(done, 60s); }
        bool standsStill() const { return session->world().speed() <= 0; }
        /// Runs until the lab pauses. Returns the event that caused the pause, or an empty event if there is none.
        Event next(RunUntil what)
        {
            session->run(1, what);
            (void)until([this] { return standsStill(); });
            const auto at = session->snapshot().pause.event;
            const auto found = std::find_if(events.begin(), events.end(), [at](const Event& e) { return e.id == at; });
            return found == events.end() ? Event() : *found;
        }
        void makeSilence()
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

    static std::string labNamed(const char* name) { return lt::sourceFolder() + "/labs/" + name; }

    static void eachRuntime()
    {
        QTest::addColumn<QString>("runtime");
        QTest::newRow("simulated") << "simulated";
        QTest::newRow("loopback") << "loopback";
    }

private Q_SLOTS:
    void theNextEvent_data() { eachRuntime(); }

    /// Pauses first when a silence is created, then when it is gossiped.
    void theNextEvent()
    {
        QFETCH(QString, runtime);
        Play play(labNamed("silence-sync"), runtime.toUtf8().constData());
        QVERIFY(play.session);
        QVERIFY(play.isReady());
        play.makeSilence();
        const auto made = play.next(RunUntil::NextEvent);
        QCOMPARE(made.kind, std::string(halab::kind::silenceCreated));
        const auto now = play.session->world().now();
        QCOMPARE(play.heardStanding, made.id); // time stopped before anything else happened
        QVERIFY(!play.session->world().runUntil([] { return false; }, 100ms));
        QCOMPARE(play.session->world().now(), now);
        const auto left = play.next(RunUntil::NextEvent);
        QCOMPARE(left.kind, std::string(halab::kind::gossipSend));
        QCOMPARE(left.fieldText("to"), std::string("alertmanager-1"));
        const auto pause = play.session->snapshot().pause;
        QCOMPARE(pause.text, std::string("alertmanager-2 sends a silence to alertmanager-1"));
        QVERIFY(!pause.byLab);
    }

    void untilItHappens_data()
    {
        QTest::addColumn<QString>("runtime");
        QTest::addColumn<int>("what");
        QTest::addColumn<QString>("kind");
        for (const char* runtime : {"simulated", "loopback"}) {
            const auto row = [&](const char* name, RunUntil what, const char* kind) {
                QTest::addRow("%s, %s", name, runtime)
                    << QString::fromLatin1(runtime) << int(what) << QString::fromLatin1(kind);
            };
            row("a notification leaves", RunUntil::Notification, halab::kind::notificationSend);
            row("a decision falls", RunUntil::Decision, halab::kind::decision);
            row("a check is decided", RunUntil::Check, halab::kind::checkChanged);
        }
    }

    void untilItHappens()
    {
        QFETCH(QString, runtime);
        QFETCH(int, what);
        QFETCH(QString, kind);
        auto options = halab::lab::SessionOptions{.labFolder = labNamed("lose-one-prometheus"),
            .runtime = runtime.toStdString(),
            .timing = "classroom",
            .speed = quick,
            .headless = true};
        auto session = halab::lab::Session::open(options);
        QVERIFY(session);
        auto& lab = **session;
        std::string last;
        lab.world().trace().subscribe([&](const Event& event) {
            if (lab.world().speed() <= 0 && last.empty())
                last = event.kind;
        });
        QVERIFY(lab.world().runUntil([&] { return lab.runner().isReady(); }, 60s));
        QVERIFY(lt::act(lab, "stop", "prometheus-2"));
        lab.run(quick, RunUntil(what));
        (void)lab.world().runUntil([&] { return lab.world().speed() <= 0; }, 60s);
        QCOMPARE(QString::fromStdString(last), kind);
        QCOMPARE(lab.snapshot().pause.number, std::uint64_t{1});
        lab.run(quick, RunUntil::Nothing); // clears the stop condition
        (void)lab.world().runUntil([] { return false; }, 3s);
        QCOMPARE(lab.world().speed(), quick);
    }

    void theExercisesSentences_data() { eachRuntime(); }

    /// A presenter steps through an exercise this way: the lab pauses at every event that has a narration.
    void theExercisesSentences()
    {
        QFETCH(QString, runtime);
        auto session = halab::lab::Session::open({.labFolder = labNamed("lose-one-prometheus"),
            .runtime = runtime.toStdString(),
            .timing = "classroom",
            .speed = quick,
            .headless = true});
        QVERIFY(session);
        auto& lab = **session;
        QVERIFY(lab.world().runUntil([&] { return lab.runner().isReady(); }, 60s));
        QVERIFY(lt::act(lab, "stop", "prometheus-2"));
        for (const char* begin : {"A scrape has failed", "The alert is pending.", "The alert is firing.",
                 "alertmanager-1 has notified the webhook."}) {
            lab.run(quick, RunUntil::Moment);
            (void)lab.world().runUntil([&] { return lab.world().speed() <= 0; }, 60s);
            const auto pause = lab.snapshot().pause;
            QVERIFY2(pause.text.starts_with(begin), pause.text.c_str());
            QVERIFY(!pause.byLab);
            QVERIFY(pause.asWritten.starts_with(begin) || pause.asWritten.starts_with("{{from}}"));
        }
    }

    void whatALessonStopsAt_data() { eachRuntime(); }

    /// The lab pauses when a step ends and before it answers a question. Neither pause has a text.
    void whatALessonStopsAt()
    {
        QFETCH(QString, runtime);
        const lt::LabFolder folder(lt::smallLab());
        Play play(folder.path(), runtime.toUtf8().constData());
        QVERIFY(play.session && play.isReady());
        play.session->run(1, RunUntil::Moment);
        QVERIFY(play.session->solveStep());
        QVERIFY(play.until([&] { return play.standsStill(); }));
        auto pause = play.session->snapshot().pause;
        QVERIFY2(pause.text.empty() && pause.question.empty(), pause.text.c_str());
        QCOMPARE(play.session->runner().currentStep(), 1);
        play.session->run(1, RunUntil::Moment);
        QVERIFY(play.session->solveStep());
        QVERIFY(play.until([&] { return play.standsStill(); }));
        pause = play.session->snapshot().pause;
        QCOMPARE(pause.question, std::string("what"));
        QVERIFY(!play.session->runner().isFinished());
        play.session->run(1, RunUntil::Moment);
        QVERIFY(play.until([&] { return play.session->runner().isFinished(); }));
    }

    /// Returns the YAML of smallLab() with a pause that triggers when the node "hook" stops.
    static std::string withPause()
    {
        return lt::with(lt::smallLab(), "    hints:\n",
            "    pauses:\n      - {on: {kind: node.stopped, at: hook}, say: \"{{patience}} are over.\"}\n    hints:\n");
    }

    void aLabsOwnPause_data() { eachRuntime(); }

    void aLabsOwnPause()
    {
        QFETCH(QString, runtime);
        const lt::LabFolder folder(withPause());
        Play play(folder.path(), runtime.toUtf8().constData(), true);
        QVERIFY(play.session);
        QVERIFY(play.isReady());
        const auto stop = [&](const char* node) {
            QVERIFY(lt::act(*play.session, "stop", node));
            (void)play.session->world().runUntil([&] { return play.standsStill(); }, 2s);
        };
        stop("spare");
        QVERIFY2(!play.standsStill(), "another node");
        stop("hook");
        QVERIFY(play.standsStill());
        const auto pause = play.session->snapshot().pause;
        QCOMPARE(pause.text, std::string("ten seconds are over."));
        QVERIFY(pause.byLab);
        play.session->run(1, RunUntil::Nothing);
        QVERIFY(lt::act(*play.session, "start", "hook"));
        (void)play.session->world().runUntil([] { return false; }, 1s);
        stop("hook");
        QVERIFY2(!play.standsStill(), "once is enough");
    }

    void aPauseLosesItsWordsWhenTheStudentHasActed()
    {
        const lt::LabFolder folder(lt::with(lt::smallLab(), "    hints:\n",
            "    pauses:\n      - on: {kind: node.stopped, at: spare}\n"
            "        when: {node: {name: hook, state: running}}\n        say: hook is still running.\n    hints:\n"));
        Play play(folder.path(), "simulated", true);
        QVERIFY(play.session && play.isReady());
        QVERIFY(lt::act(*play.session, "stop", "spare"));
        QVERIFY(play.until([&] { return play.standsStill(); }));
        QVERIFY(lt::act(*play.session, "start", "spare"));
        QCOMPARE(play.session->snapshot().pause.text, std::string("hook is still running."));
        QVERIFY(lt::act(*play.session, "stop", "hook"));
        const auto pause = play.session->snapshot().pause;
        QCOMPARE(pause.text, std::string("The lab is still paused. Press “Continue”."));
        QCOMPARE(pause.number, std::uint64_t{1});
    }

    /// A student who continues too early gets another pause at the next matching event, unless that event follows
    /// immediately.
    void aPauseComesAgainUntilTheStepHasBegun()
    {
        const lt::LabFolder folder(
            lt::with(lt::with(withPause(), "on: {kind: node.stopped, at: hook}", "on: {kind: node.stopped, at: spare}"),
                "node_kind: receiver", "at: hook"));
        Play play(folder.path(), "simulated", true);
        QVERIFY(play.session && play.isReady());
        for (const auto& [later, isPause] : {std::pair{0s, true}, {1s, false}, {7s, true}}) {
            (void)play.session->world().runUntil([] { return false; }, later);
            QVERIFY(lt::act(*play.session, "stop", "spare"));
            QCOMPARE(play.session->world().runUntil([&] { return play.standsStill(); }, 1s), isPause);
            play.session->run(1, RunUntil::Nothing);
            QVERIFY(lt::act(*play.session, "start", "spare"));
        }
    }

    void aPauseLooksAtTheState_data()
    {
        QTest::addColumn<bool>("isSpareStopped");
        QTest::newRow("its condition is true") << true;
        QTest::newRow("its condition is false") << false;
    }

    void aPauseLooksAtTheState()
    {
        QFETCH(bool, isSpareStopped);
        const lt::LabFolder folder(lt::with(withPause(), "at: hook}, say: \"{{patience}}",
            "at: hook}, when: {node: {name: spare, state: stopped}}, say: \"{{patience}}"));
        Play play(folder.path(), "simulated", true);
        QVERIFY(play.session);
        QVERIFY(play.isReady());
        if (isSpareStopped)
            QVERIFY(lt::act(*play.session, "stop", "spare"));
        (void)play.session->world().runUntil([] { return false; }, 1s);
        QVERIFY(lt::act(*play.session, "stop", "hook"));
        QCOMPARE(play.session->world().runUntil([&] { return play.standsStill(); }, 2s), isSpareStopped);
    }

    void nobodyIsPausedUnasked()
    {
        const lt::LabFolder folder(withPause());
        Play play(folder.path(), "simulated");
        QVERIFY(play.session);
        QVERIFY2(lt::playSolved(*play.session, 60s), lt::describe(*play.session).constData());
        QCOMPARE(play.session->snapshot().pause.number, std::uint64_t{0});
    }

    void mistakesInAPause_data()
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

    void mistakesInAPause()
    {
        QFETCH(QString, pauses);
        QFETCH(QString, message);
        const auto lab = lt::load(
            lt::with(lt::smallLab(), "    hints:\n", "    pauses: " + pauses.toStdString() + "\n    hints:\n"));
        QVERIFY(!lab);
        const auto said = QString::fromStdString(lab.error().toString());
        QVERIFY2(said.contains(message), qPrintable(said));
    }
};

HALAB_REAL_TIME_TEST(StopPointsTest, "stop_points")
#include "stop_points_test.moc"
