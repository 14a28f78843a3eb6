// Tests that events, snapshots and API responses are held back from the views until the animation of the message that
// caused them has arrived.

#include "app/sample_snapshot.h"
#include "gui/session/presentation.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class PresentationTest : public QObject {
    Q_OBJECT

    using Clock = Presentation::Clock;

    /// Feeds synthetic events of two Alertmanagers into `presentation` on a fake clock, and records what the views
    /// would receive.
    struct Stage {
        Presentation presentation;
        Clock::time_point now = Clock::now();
        EventId id = 0;
        std::vector<Event> batch;
        QStringList heard; ///< "<node> <kind>" of each event released to the views
        lab::SnapshotPtr shown;
        int silencesOnFirst = 0, silencesOnSecond = 0;
        int step = 0; ///< index of the guide's current step

        // Adds an event to the next batch and returns its ID.
        EventId happens(const char* node, const char* kind, EventId cause = 0, Fields fields = {})
        {
            batch.push_back({.id = ++id,
                .cause = cause,
                .node = node,
                .kind = kind,
                .fields = std::move(fields),
                .reason = {},
                .text = {}});
            return id;
        }

        /// Publishes the batched events and then a snapshot, as the engine thread does.
        void publish()
        {
            presentation.addEvents(std::make_shared<const std::vector<Event>>(std::exchange(batch, {})), now);
            auto snapshot = std::make_shared<lab::Snapshot>();
            snapshot->nodes.resize(2);
            snapshot->nodes[0].name = "am-1";
            snapshot->nodes[0].silencesActive = silencesOnFirst;
            snapshot->nodes[1].name = "am-2";
            snapshot->nodes[1].silencesActive = silencesOnSecond;
            snapshot->guide.score = 10 * silencesOnFirst;
            snapshot->guide.currentStep = step;
            presentation.addSnapshot(snapshot);
            look();
        }

        /// Collects everything that is due for display at `now`.
        void look()
        {
            const auto news = presentation.take(now);
            if (news.events) {
                for (const auto& event : *news.events)
                    heard << QString::fromStdString(event.node + ' ' + event.kind);
            }
            if (news.snapshot)
                shown = news.snapshot;
            for (const auto& deliver : news.answers)
                deliver();
        }

        void pass(Clock::duration time)
        {
            now += time;
            look();
        }

        /// Publishes a silence that is created on am-2 and gossiped to am-1 at the same instant.
        void silenceTravels()
        {
            const auto created = happens("am-2", kind::silenceCreated);
            const auto sent = happens(
                "am-2", kind::gossipSend, created, {{"to", std::string("am-1")}, {"message", std::string("silence")}});
            const auto received = happens("am-1", kind::gossipReceive, sent, {{"message", std::string("silence")}});
            const auto merged = happens("am-1", kind::silenceMerged, received);
            const auto echo = happens(
                "am-1", kind::gossipSend, merged, {{"to", std::string("am-2")}, {"message", std::string("silence")}});
            happens("am-2", kind::gossipReceive, echo, {{"message", std::string("silence")}});
            happens("student", kind::checkChanged);
            silencesOnFirst = silencesOnSecond = 1;
            publish();
        }

        bool isShownOnFirst() const { return shown->nodes[0].silencesActive == 1; }
        bool isShownOnSecond() const { return shown->nodes[1].silencesActive == 1; }
        std::size_t glyphs() const { return presentation.messages().glyphs().size(); }
    };

private Q_SLOTS:
    void theEffectComesWithTheMessage_data()
    {
        QTest::addColumn<double>("speed");
        for (const double speed : {0.1, 0.5, 1.0, 5.0})
            QTest::addRow("x%g", speed) << speed;
    }

    void theEffectComesWithTheMessage()
    {
        QFETCH(double, speed);
        const auto way = MessageAnimator::travelTime(speed);
        Stage stage;
        stage.presentation.setSpeed(speed);
        stage.publish();
        stage.silenceTravels();
        QVERIFY2(stage.isShownOnSecond(), "who made it shows it at once");
        QVERIFY2(!stage.isShownOnFirst(), "it has not arrived yet");
        QCOMPARE(stage.shown->guide.score, 0);
        QCOMPARE(stage.heard, QStringList({"am-2 silence.created", "am-2 gossip.send"}));
        QCOMPARE(stage.glyphs(), std::size_t{1}); // the echo departs only after the original has arrived
        stage.pass(way * 9 / 10);
        QVERIFY(!stage.isShownOnFirst());
        QCOMPARE(stage.glyphs(), std::size_t{1});
        stage.pass(way / 5);
        QVERIFY(stage.isShownOnFirst());
        QCOMPARE(stage.shown->guide.score, 10);
        QCOMPARE(stage.heard.last(), QStringLiteral("student check.changed"));
        const auto glyphs = stage.presentation.messages().glyphs();
        QCOMPARE(glyphs.size(), std::size_t{1});
        QCOMPARE(glyphs.front().from, QStringLiteral("am-1"));
        QVERIFY2(!glyphs.front().isNews, "it tells the other what that one knows");
    }

    void aPauseHoldsItInTheAir()
    {
        const auto way = MessageAnimator::travelTime(1);
        Stage stage;
        stage.publish();
        stage.silenceTravels();
        stage.pass(way / 4);
        stage.presentation.pause(stage.now);
        for (int i = 0; i < 100; ++i) { // the engine keeps publishing snapshots
            stage.pass(1s);
            stage.publish();
        }
        QVERIFY(!stage.isShownOnFirst());
        QCOMPARE(qRound(stage.presentation.messages().glyphs().front().progress * 100), 25);
        QVERIFY(!stage.presentation.messages().isMoving());
        stage.presentation.goOn(stage.now);
        stage.pass(way / 2);
        QVERIFY(!stage.isShownOnFirst());
        stage.pass(way / 2);
        QVERIFY(stage.isShownOnFirst());
    }

    /// The lab pauses for the new step while a message is in flight, and a single snapshot covers both.
    void aStepThatHasBegunIsShownInAPause()
    {
        Stage stage;
        stage.publish();
        stage.happens("student", kind::stepStarted);
        stage.step = 1;
        stage.silenceTravels();
        stage.presentation.pause(stage.now, 0.5);
        stage.pass(5s);
        QVERIFY(!stage.isShownOnFirst());
        QCOMPARE(stage.shown->guide.currentStep, 1);
    }

    /// The lab fast-forwards until a message is sent.
    void aJumpLeavesNothingOldInTheAir()
    {
        Stage stage;
        stage.publish();
        stage.silenceTravels();
        const auto fired = stage.happens("am-2", kind::alertFiring);
        stage.happens(
            "am-2", kind::gossipSend, fired, {{"to", std::string("am-1")}, {"message", std::string("nflog")}});
        stage.happens("am-1", kind::nflogMerged, stage.id);
        stage.presentation.landBefore(fired, stage.shown->now + 1s);
        stage.presentation.pause(stage.now, 0.5);
        stage.publish();
        QVERIFY2(stage.isShownOnFirst(), "the picture is as old as the clock");
        QCOMPARE(stage.heard.last(), QStringLiteral("am-2 gossip.send"));
        QCOMPARE(stage.glyphs(), std::size_t{1});
        stage.pass(5s);
        QCOMPARE(stage.glyphs(), std::size_t{1}); // the message sent at the end of the jump stays in flight
    }

    void whoActsInAPauseSeesWhatComesOfIt()
    {
        Stage stage;
        stage.publish();
        stage.silenceTravels();
        stage.presentation.pause(stage.now);
        stage.pass(2s);
        stage.happens("am-2", kind::nodeStopping);
        stage.publish();
        stage.pass(MessageAnimator::travelTime(1));
        QCOMPARE(stage.heard.last(), QStringLiteral("am-2 node.stopping"));
        QVERIFY(stage.isShownOnFirst());
        QVERIFY(stage.presentation.isPaused());
    }

    void answersTellNoMoreThanThePicture()
    {
        Stage stage;
        stage.publish();
        stage.silenceTravels();
        QStringList answered;
        const auto answers = [&](std::uint64_t number, const char* node, const char* question) {
            stage.presentation.addAnswer({.number = number,
                                             .node = node,
                                             .question = question,
                                             .deliver = [&answered, number] { answered << QString::number(number); }},
                stage.now);
            stage.look();
        };
        answers(1, "am-2", "silences");
        QCOMPARE(answered, QStringList{"1"});
        answers(2, "am-1", "silences");
        answers(3, "am-1", "silences");
        answers(4, "am-1", "silences"); // for a repeated request, only the first and the newest response are delivered
        answers(5, "am-1", "alerts");
        stage.presentation.dropAnswer(5);
        QCOMPARE(answered, QStringList{"1"});
        stage.pass(MessageAnimator::travelTime(1));
        QCOMPARE(answered, QStringList({"1", "2", "4"}));
    }

    /// Every message changes state, and they arrive faster than they can be animated.
    void nothingPilesUp_data()
    {
        QTest::addColumn<double>("speed");
        QTest::newRow("x1") << 1.0;
        QTest::newRow("x50") << 50.0;
    }

    void nothingPilesUp()
    {
        QFETCH(double, speed);
        Stage stage;
        stage.presentation.setSpeed(speed);
        const char* nodes[] = {"am-1", "am-2"};
        EventId cause = 0;
        int happened = 0;
        for (int i = 0; i < 1000; ++i) { // an endless chain in which each message causes the next
            const auto* from = nodes[i % 2];
            const auto* to = nodes[(i + 1) % 2];
            const auto sent = stage.happens(
                from, kind::gossipSend, cause, {{"to", std::string(to)}, {"message", std::string("nflog")}});
            cause = stage.happens(to, kind::nflogMerged, sent);
            happened += 2;
            stage.now += 40ms;
            stage.publish();
            const auto behind = happened - stage.heard.size();
            QVERIFY2(behind <= 2 * (1600 / 40), qPrintable(QStringLiteral("%1 events wait").arg(behind)));
        }
        stage.pass(3s);
        QCOMPARE(stage.heard.size(), happened);
    }

    void theLastMessageIsShownAgain()
    {
        Stage stage;
        stage.publish();
        QVERIFY(!stage.presentation.showAgain(stage.now));
        stage.silenceTravels();
        stage.pass(5s);
        stage.pass(5s);
        QCOMPARE(stage.glyphs(), std::size_t{0});
        QVERIFY(stage.presentation.showAgain(stage.now));
        stage.pass(MessageAnimator::travelTime(1));
        const auto glyphs = stage.presentation.messages().glyphs();
        QCOMPARE(glyphs.size(), std::size_t{1});
        QVERIFY(glyphs.front().isAgain);
        QCOMPARE(glyphs.front().to, QStringLiteral("am-1"));
        stage.pass(5s);
        QCOMPARE(stage.glyphs(), std::size_t{0});
    }
};

HALAB_TEST(PresentationTest, "presentation")
#include "presentation_test.moc"
