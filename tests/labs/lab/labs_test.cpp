// The two labs of the workshop's chapter: their files are the chapter's, and the usual mistakes get their word.
// What holds for every lab is in every_lab_test.cpp.

#include "base/json.h"
#include "host/vocabulary.h"
#include "exercise/snapshot.h"
#include "support.h"
#include "support/registry.h"

#include <QDateTime>
#include <QTimeZone>

using namespace std::chrono_literals;
using halab::lab::Actor;
using halab::lab::Session;
using halab::lab::SessionOptions;
using halab::lab::ExerciseVerdict;
namespace lt = halab::test::lab;

class LabsTest : public QObject {
    Q_OBJECT

    static SessionOptions options(const std::string& lab, const std::string& runtime, const std::string& timing)
    {
        return {.labFolder = lt::sourceFolder() + "/labs/" + lab, .runtime = runtime, .timing = timing, .headless = true, .solveCounts = true};
    }
    static std::unique_ptr<Session> open(const SessionOptions& options)
    {
        auto session = Session::open(options);
        if (!session)
            qWarning("%s", session.error().toString().c_str());
        return session ? std::move(*session) : nullptr;
    }
    static bool until(Session& session, halab::Duration limit, const std::function<bool()>& done)
    {
        return session.world().runUntil(done, limit);
    }
    static bool untilReady(Session& session)
    {
        return until(session, 3min, [&] { return session.runner().isReady(); });
    }
    static void pass(Session& session, halab::Duration time)
    {
        until(session, time, [] { return false; });
    }
    static halab::lab::CheckView check(Session& session, const std::string& id)
    {
        for (const auto& step : session.snapshot().guide.steps) {
            for (const auto& one : step.checks) {
                if (one.id == id)
                    return one;
            }
        }
        return {};
    }
    /// Lets the lab do the first steps of an exercise, up to this number.
    static void solve(Session& session, int steps)
    {
        const auto& runner = session.runner();
        QVERIFY(untilReady(session));
        while (runner.currentStep() < steps && !runner.isFinished()) {
            const int current = runner.currentStep();
            QVERIFY(session.solveStep().has_value());
            QVERIFY2(until(session, 15min, [&] { return runner.currentStep() != current || runner.isFinished(); }),
                lt::describe(session).constData());
        }
    }
    static std::string badge(Session& session, const std::string& node)
    {
        const auto nodes = session.snapshot().nodes;
        const auto found = std::ranges::find(nodes, node, &halab::lab::NodeView::name);
        return found == nodes.end() ? "no such node" : found->badge;
    }
private Q_SLOTS:
    void bothLoadInBothTimings_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("timing");
        for (const char* lab : {"silence-sync", "lose-one-prometheus"}) {
            for (const char* timing : {"workshop", "classroom"})
                QTest::addRow("%s, %s", lab, timing) << lab << timing;
        }
    }

    void bothLoadInBothTimings()
    {
        QFETCH(QString, lab);
        QFETCH(QString, timing);
        const auto machine = halab::makeMachineHost();
        const auto exercise = halab::lab::loadExercise(machine->host().disk(), lt::sourceFolder() + "/labs/" + lab.toStdString(), timing.toStdString());
        QVERIFY2(exercise.has_value(), exercise ? "" : exercise.error().toString().c_str());
        for (const auto& node : exercise->nodes) {
            for (const auto& [path, text] : node.files) {
                // The workshop's files are the chapter's, to the byte.
                QCOMPARE(text == node.originalFiles.at(path), timing == QLatin1String("workshop"));
            }
        }
    }

    void noSeedIsBadLuck()
    {
        // Each seed is another phase between scrapes, evaluations and the student.
        for (std::uint64_t seed = 100; seed < 110; ++seed) {
            auto with = options("lose-one-prometheus", "simulated", "workshop");
            with.seed = seed;
            auto session = open(with);
            QVERIFY(session);
            QVERIFY2(lt::playSolved(*session, 15min), lt::describe(*session).constData());
            QVERIFY2(session->runner().allPassed(), lt::describe(*session).constData());
        }
    }

    void aKilledPrometheusIsMissedLikeAStoppedOne()
    {
        auto session = open(options("lose-one-prometheus", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        session->answer("notifications", "1");
        session->answer("seconds", "10");
        QVERIFY(lt::act(*session, "kill", "prometheus-2").has_value());
        pass(*session, 20s);
        QCOMPARE(check(*session, "c5").verdict, ExerciseVerdict::Pass);
        const auto snapshot = session->snapshot();
        QCOMPARE(snapshot.nodes[3].state, halab::lab::NodeState::Killed);
        QCOMPARE(snapshot.nodes[4].notificationsFiring, 1);
        QCOMPARE(snapshot.nodes[0].notificationsSent + snapshot.nodes[1].notificationsSent, 1);
    }

    /// Until the others declare the killed one dead, the cluster has two names for it.
    void whoIsBackIsCountedOnce()
    {
        auto session = open(options("silence-sync", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        QVERIFY(lt::act(*session, "kill", "alertmanager-2").has_value());
        pass(*session, 1s);
        QVERIFY(session->perform({.fault = "start", .node = "alertmanager-2", .otherNode = {}}, Actor::Student).has_value());
        for (int i = 0; i < 40; ++i) {
            pass(*session, 500ms);
            for (const auto& node : session->snapshot().nodes)
                QVERIFY2(node.members <= 2, (node.name + ": " + node.stateText).c_str());
        }
        QCOMPARE(session->snapshot().nodes[0].stateText, std::string("ready, 2 of 2 peers"));
    }

    void theSnapshotTellsOfThePicture()
    {
        auto session = open(options("lose-one-prometheus", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        pass(*session, 2s);
        auto snapshot = session->snapshot();
        pass(*session, 2s);
        snapshot = session->snapshot(); // what the first one asked for has been answered
        QCOMPARE(snapshot.nodes.size(), std::size_t(5));
        QCOMPARE(snapshot.nodes[0].stateText, std::string("ready, 2 of 2 peers"));
        QCOMPARE(snapshot.nodes[2].stateText, std::string("4 of 4 targets up"));
        QCOMPARE(snapshot.nodes[4].stateText, std::string("ready"));
        QVERIFY(snapshot.nodes[0].position != snapshot.nodes[1].position);
        int perLayer[4] = {};
        for (const auto& link : snapshot.links) {
            ++perLayer[static_cast<int>(link.layer)];
            if (link.layer == halab::lab::LinkLayer::Scrape || link.layer == halab::lab::LinkLayer::Gossip)
                QVERIFY2(link.messagesPerSecond > 0, (link.from + " to " + link.to).c_str());
        }
        QCOMPARE(perLayer[0], 6); // each Prometheus three others (its own scrape is no line)
        QCOMPARE(perLayer[1], 4); // both to both Alertmanagers
        QCOMPARE(perLayer[2], 2);
        QCOMPARE(perLayer[3], 2);
    }

    /// Whichever end is not heard any more: no scrape succeeds, and the picture has to show it.
    void aLinkThatIsCutOneWayIsCut()
    {
        auto session = open(options("lose-one-prometheus", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        const auto scrape = [&] {
            const auto links = session->snapshot().links;
            return *std::ranges::find_if(links, [](const auto& link) {
                return link.from == "prometheus-1" && link.layer == halab::lab::LinkLayer::Scrape;
            });
        };
        const auto node = scrape().to;
        for (const auto& [from, to] : {std::pair{std::string("prometheus-1"), node}, {node, "prometheus-1"}}) {
            QVERIFY(lt::setLink(*session, from, to, {.cut = true}).has_value());
            QVERIFY(scrape().cut && scrape().isOneWay);
            QVERIFY2(scrape().fault.starts_with("cut by you"), scrape().fault.c_str());
            QVERIFY(lt::setLink(*session, from, to, {}).has_value());
            QVERIFY(!scrape().cut && !scrape().isOneWay);
        }
    }

    void countsSilenceCreatedBeforeFirstStep()
    {
        for (const char* timing : {"classroom", "workshop"}) {
            auto session = open(options("silence-sync", "simulated", timing));
            QVERIFY(session);
            pass(*session, 100ms);
            send(*session, "alertmanager-2", "InstanceDown", 0s);
            QVERIFY(!session->runner().isReady());
            QVERIFY(untilReady(*session));
            pass(*session, 6s);
            QCOMPARE(session->runner().currentStep(), 1);
            QCOMPARE(session->runner().score(), 45);
        }
    }

    void aSilenceOnTheWrongNodeIsTold()
    {
        auto session = open(options("silence-sync", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        send(*session, "alertmanager-1", "InstanceDown", 0s);
        pass(*session, 3s);
        QCOMPARE(check(*session, "c1").verdict, ExerciseVerdict::Unknown);
        QCOMPARE(check(*session, "c1").text,
            std::string("You created this silence on alertmanager-1. Click alertmanager-1, open “Silences”, and click “Expire” on the silence. Then create it on alertmanager-2."));
        // Then the right one: nothing is lost.
        send(*session, "alertmanager-2", "InstanceDown", 0s);
        pass(*session, 6s);
        QCOMPARE(check(*session, "c1").verdict, ExerciseVerdict::Pass);
        QCOMPARE(check(*session, "c2").verdict, ExerciseVerdict::Pass);
    }

    void aSilenceThatBeginsLaterOrMatchesSomethingElseIsTold()
    {
        auto session = open(options("silence-sync", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        send(*session, "alertmanager-2", "InstanceDown", 10min);
        pass(*session, 6s);
        QCOMPARE(check(*session, "c1").verdict, ExerciseVerdict::Fail);
        QCOMPARE(check(*session, "c1").text, std::string("This silence starts later. Create one that starts now."));
        QCOMPARE(session->runner().currentStep(), 0);
    }

    /// One alert is notified, the next is inhibited: the receiver's card is still about the first.
    void anInhibitedAlertIsNoNewsForTheReceiver()
    {
        auto session = open(options("rolling-upgrade", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        QVERIFY(lt::act(*session, "stop", "app-1").has_value());
        QVERIFY(until(*session, 1min, [&] { return session->runner().currentStep() == 1; })); // both are as they should
        pass(*session, 3s);
        (void)session->snapshot();
        pass(*session, 2s);
        const auto nodes = session->snapshot().nodes;
        const auto webhook = std::ranges::find(nodes, "webhook", &halab::lab::NodeView::name);
        QVERIFY(webhook != nodes.end());
        QCOMPARE(webhook->badge, std::string("received 1"));
    }

    /// Several alerts come and go here: a card is about what its node has sent last.
    void aCardIsAboutTheLastNotification()
    {
        std::map<std::string, bool> isResolved;
        auto session = open(options("four-mistakes", "simulated", "classroom"));
        QVERIFY(session);
        auto& trace = session->world().trace();
        const int subscription = trace.subscribe(
            [&](const halab::Event& event) { isResolved[event.node] = event.fieldText("status") == "resolved"; },
            halab::kind::notificationSent);
        const auto& runner = session->runner();
        int solved = -1, seen = 0;
        for (int second = 0; second < 3600 && !runner.isFinished(); ++second) {
            if (runner.isReady() && runner.currentStep() > solved && !session->isSolving()) {
                solved = runner.currentStep();
                (void)session->solveStep();
            }
            pass(*session, 1s);
            for (const auto& node : session->snapshot().nodes) {
                if (!node.badge.starts_with("sent "))
                    continue;
                ++seen;
                QVERIFY2(node.badge.ends_with(", last “resolved”") == isResolved[node.name], node.badge.c_str());
            }
        }
        trace.unsubscribe(subscription);
        QVERIFY2(runner.isFinished() && seen > 0, lt::describe(*session).constData());
    }

    void aCardIsAboutTheNewestAlert_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<int>("steps");
        QTest::addColumn<QString>("node");
        QTest::addColumn<QString>("badge");
        // alertmanager-1 has started anew, and finds again and again that its peer has told of the apps before.
        QTest::newRow("sent") << "tell-every-one" << 7 << "alertmanager-1" << "sent 1 notification";
        QTest::newRow("not sent") << "tell-every-one" << 7 << "alertmanager-2" << "stays quiet";
        QTest::newRow("received, one for each app") << "tell-every-one" << 7 << "webhook" << "received 3";
        QTest::newRow("sent, and corrected by a peer") << "ghost" << 2 << "alertmanager-3" << "sent 1 notification";
    }

    void aCardIsAboutTheNewestAlert()
    {
        QFETCH(QString, lab);
        QFETCH(int, steps);
        QFETCH(QString, node);
        auto session = open(options(lab.toStdString(), "simulated", "classroom"));
        QVERIFY(session);
        solve(*session, steps);
        pass(*session, 6s); // all have had their turn
        for (int second = 0; second < 12; ++second) { // the groups are flushed again
            pass(*session, 1s);
            const auto now = QString::fromStdString(badge(*session, node.toStdString()));
            if (!now.startsWith(QStringLiteral("waits")))
                QTEST(now, "badge");
        }
    }

    /// A start reads the files as well, and is no reload.
    void theGuideListsWhatTheLabReloaded()
    {
        auto session = open(options("watch-the-watchers", "simulated", "classroom"));
        QVERIFY(session);
        const auto& steps = session->exercise().steps;
        const auto isBack = [](const auto& step) { return step.id == "back"; };
        solve(*session, int(std::ranges::find_if(steps, isBack) - steps.begin()) + 1);
        std::map<std::string, std::string> done;
        for (const auto& step : session->snapshot().guide.steps)
            for (const auto& command : step.commands)
                done[step.id] += command + " ";
        QVERIFY2(done["both"].find("Reloaded prometheus-2.") != std::string::npos, done["both"].c_str());
        QCOMPARE(done["back"], std::string("Started alertmanager-2. "));
    }

    void nothingIsSilencedByAnExpiredSilence()
    {
        auto session = open(options("silence-in-a-split", "simulated", "classroom"));
        QVERIFY(session);
        solve(*session, 5);
        QCOMPARE(badge(*session, "alertmanager-2"), std::string("silenced"));
        solve(*session, 6);
        pass(*session, 3s);
        for (const char* node : {"alertmanager-1", "alertmanager-2"})
            QVERIFY2(badge(*session, node) != "silenced", node);
    }

    /// The chart has a gap then, so nobody may be told that it was a line.
    void anAnswerForAChangedClusterGivesNoTruth()
    {
        auto session = open(options("two-histories", "simulated", "classroom"));
        QVERIFY(session);
        solve(*session, 5);
        QCOMPARE(session->runner().step()->id, std::string("ask"));
        for (const char* fault : {"stop", "wipe", "start"}) {
            QVERIFY2(lt::act(*session, fault, "prometheus-1").has_value(), fault);
            pass(*session, 3s);
        }
        session->answer("drawn", "gap");
        pass(*session, 2s);
        QCOMPARE(check(*session, "c6").verdict, ExerciseVerdict::Pass);
        QCOMPARE(check(*session, "q1").questions.front().actualAnswer, std::string());
    }

    void aTypoInTheMatcherIsTold()
    {
        auto session = open(options("silence-sync", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        send(*session, "alertmanager-2", "InstanceDwon", 0s);
        pass(*session, 6s);
        QCOMPARE(check(*session, "c1").verdict, ExerciseVerdict::Unknown); // the clock waits for the right one
        QVERIFY(check(*session, "c1").text.starts_with("alertmanager-2 has a silence, but not for"));
        send(*session, "alertmanager-2", "InstanceDown", 0s); // the next try counts
        pass(*session, 6s);
        QCOMPARE(check(*session, "c1").verdict, ExerciseVerdict::Pass);
        QCOMPARE(session->runner().currentStep(), 1);
    }

    void withoutAlertmanagersLinkTheSilenceDoesNotArrive()
    {
        auto session = open(options("silence-sync", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        send(*session, "alertmanager-1", "InstanceDown", 0s); // on the wrong node: both have it, and it does not count
        pass(*session, 3s);
        QVERIFY(lt::setLink(*session, "alertmanager-1", "alertmanager-2", {.cut = true}).has_value());
        QVERIFY(lt::setLink(*session, "alertmanager-2", "alertmanager-1", {.cut = true}).has_value());
        send(*session, "alertmanager-2", "InstanceDown", 0s);
        pass(*session, 30s);
        QCOMPARE(check(*session, "c1").verdict, ExerciseVerdict::Pass);
        QCOMPARE(check(*session, "c2").verdict, ExerciseVerdict::Fail);
        QVERIFY(!session->snapshot().guide.warnings.empty()); // the two lost sight of each other
    }

    /// Expired on one side only is not enough for the last check but one.
    void withoutAlertmanagersLinkTheEndOfTheSilenceDoesNotArrive()
    {
        auto session = open(options("silence-sync", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        send(*session, "alertmanager-2", "InstanceDown", 0s);
        pass(*session, 6s);
        session->opened("alertmanager-1/silences");
        session->answer("how", "gossip");
        for (const auto& [from, to] : {std::pair{"alertmanager-1", "alertmanager-2"}, std::pair{"alertmanager-2", "alertmanager-1"}})
            QVERIFY(lt::setLink(*session, from, to, {.cut = true}).has_value());
        expire(*session, "alertmanager-1");
        pass(*session, 30s);
        QCOMPARE(check(*session, "c5").verdict, ExerciseVerdict::Pass);
        QCOMPARE(check(*session, "c6").verdict, ExerciseVerdict::Fail);
    }

    void eitherPrometheusMayBeStopped()
    {
        auto session = open(options("lose-one-prometheus", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY2(untilReady(*session), lt::describe(*session).constData());
        session->answer("notifications", "2");
        session->answer("seconds", "60");
        QVERIFY(lt::act(*session, "stop", "prometheus-1").has_value());
        pass(*session, 25s);
        for (const char* id : {"c1", "c2", "c3", "c4", "c5", "c6a", "c6b", "c7"})
            QVERIFY2(check(*session, id).verdict == ExerciseVerdict::Pass, (std::string(id) + "\n" + lt::describe(*session).toStdString()).c_str());
        QCOMPARE(check(*session, "c1").text.find("prometheus-2") != std::string::npos, true);
    }

    /// Two Alertmanagers that do not hear each other both send, which is what the exercise says does not happen.
    void aSecondNotificationIsNoticed()
    {
        auto session = open(options("lose-one-prometheus", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        for (const auto& [from, to] :
            {std::pair{"alertmanager-1", "alertmanager-2"}, std::pair{"alertmanager-2", "alertmanager-1"}})
            QVERIFY(lt::setLink(*session, from, to, {.cut = true}).has_value());
        QVERIFY(lt::act(*session, "stop", "prometheus-2").has_value());
        pass(*session, 25s);
        std::string failed;
        for (const char* id : {"c5", "c6a", "c6b", "c7"})
            failed += check(*session, id).verdict == ExerciseVerdict::Fail ? std::string(id) + " " : "";
        QCOMPARE(failed, std::string("c5 c6a c6b c7 "));
    }

    void stoppingBothIsExplained()
    {
        auto session = open(options("lose-one-prometheus", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        session->answer("notifications", "1");
        session->answer("seconds", "10");
        QVERIFY(lt::act(*session, "stop", "prometheus-2").has_value());
        pass(*session, 1s);
        QVERIFY(lt::act(*session, "stop", "prometheus-1").has_value());
        pass(*session, 40s);
        QCOMPARE(check(*session, "c5").verdict, ExerciseVerdict::Fail);
        QVERIFY(check(*session, "c5").text.starts_with("Both Prometheus servers are stopped"));
        QVERIFY(!session->runner().isFinished());
    }

    void stoppingAnAlertmanagerIsWarnedOf()
    {
        auto session = open(options("lose-one-prometheus", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        QVERIFY(lt::act(*session, "stop", "alertmanager-2").has_value());
        pass(*session, 10s);
        const auto warnings = session->snapshot().guide.warnings;
        QCOMPARE(warnings.size(), std::size_t(1));
        QVERIFY(warnings.front().starts_with("This exercise needs both Alertmanagers"));
    }

    /// However long a lab runs at ×50, its disks and its memory stay small.
    void samplesStayForSixHours()
    {
        auto session = open(options("lose-one-prometheus", "simulated", "classroom"));
        QVERIFY(session);
        QVERIFY(untilReady(*session));
        const auto info = halab::json::parse(ask(*session, "prometheus-1", "GET", "/api/v1/status/runtimeinfo").body);
        QVERIFY(info);
        QCOMPARE((*info)["data"]["storageRetention"].text(), std::string("6h"));
    }

private:
    /// One request to a node's API, and what it answered.
    static halab::http::Response ask(Session& session, const std::string& node, const std::string& method, const std::string& path)
    {
        halab::http::Request request;
        request.method = method;
        request.path = path;
        halab::http::Response out{.status = 0, .headers = {}, .body = {}};
        session.request(node, request, std::chrono::seconds{10}, [&](halab::Result<halab::http::Response> answer) {
            if (answer)
                out = *answer;
        });
        until(session, 5s, [&] { return out.status != 0; });
        return out;
    }
    static void expire(Session& session, const std::string& node)
    {
        const auto silences = halab::json::parse(ask(session, node, "GET", "/api/v2/silences").body);
        QVERIFY(silences && silences->size() == 1);
        QCOMPARE(ask(session, node, "DELETE", "/api/v2/silence/" + silences->at(0)["id"].text()).status, 200);
    }
    static void send(Session& session, const std::string& node, const std::string& alertname, halab::Duration startsIn)
    {
        const auto now = session.world().now();
        const auto time = [](halab::Time t) { return QDateTime::fromMSecsSinceEpoch(halab::unixMilliseconds(t), QTimeZone::utc()).toString(Qt::ISODateWithMs).toStdString(); };
        halab::http::Request request;
        request.method = "POST";
        request.path = "/api/v2/silences";
        request.headers = {{"Content-Type", "application/json"}};
        halab::json::Writer body;
        body.beginObject().key("matchers").beginArray().beginObject();
        body.field("name", "alertname").field("value", alertname).field("isRegex", false).endObject().endArray();
        body.field("startsAt", time(now + startsIn)).field("endsAt", time(now + startsIn + 2h));
        body.field("createdBy", "me").field("comment", "planned work").endObject();
        request.body = body.take();
        int status = 0;
        session.request(node, request, std::chrono::seconds{10}, [&](halab::Result<halab::http::Response> answer) { status = answer ? answer->status : -1; });
        until(session, 5s, [&] { return status != 0; });
        QCOMPARE(status, 200);
    }
};

HALAB_TEST(LabsTest, "labs")

#include "labs_test.moc"
