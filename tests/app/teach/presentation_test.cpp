// Tests PresentationQueue, which keeps the views in step with message animations. The effects of a message (events,
// snapshots and API responses) reach the views only when the animated message arrives.

#include "app/sample_snapshot.h"
#include "gui/session/presentation_queue.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class PresentationTest : public QObject {
    Q_OBJECT

    using Clock = PresentationQueue::Clock;

    /// Feeds synthetic events of two Alertmanagers into `presentation` on a fake clock, and records what the views
    /// would receive.
    struct Fixture {
        PresentationQueue presentation;
        Clock::time_point now = Clock::now();
        EventId lastEventId = 0;
        std::vector<Event> batch;
        QStringList deliveredEvents; ///< "<node> <kind>" of each event released to the views
        lab::SnapshotPtr shownSnapshot;
        int silencesOnFirst = 0, silencesOnSecond = 0;
        int step = 0; ///< index of the guide's current step

        // Adds an event to the next batch and returns its ID.
        EventId addEvent(const char* node, const char* kind, EventId cause = 0, Fields fields = {})
        {
            batch.push_back({.id = ++lastEventId,
                .cause = cause,
                .node = node,
                .kind = kind,
                .fields = std::move(fields),
                .reason = {},
                .text = {}});
            return lastEventId;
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
            auto& checks = snapshot->guide.steps.emplace_back().checks;
            for (const auto& node : snapshot->nodes)
                checks.push_back({.id = node.name,
                    .title = node.name + " has the silence",
                    .verdict = node.silencesActive > 0 ? lab::ExerciseVerdict::Pass : lab::ExerciseVerdict::Unknown,
                    .text = {},
                    .elapsed = std::chrono::milliseconds{checks.empty() ? 20 : 0}, // the first gets it by gossip
                    .questions = {}});
            presentation.addSnapshot(snapshot);
            poll();
        }

        /// Takes the events and the snapshot that are due at `now` from the presentation queue, and records them for
        /// the test. Also runs the response callbacks that are due.
        void poll()
        {
            const auto update = presentation.take(now);
            if (update.events) {
                for (const auto& event : *update.events)
                    deliveredEvents << QString::fromStdString(event.node + ' ' + event.kind);
            }
            if (update.snapshot)
                shownSnapshot = update.snapshot;
            for (const auto& deliver : update.responseCallbacks)
                deliver();
        }

        void advance(Clock::duration time)
        {
            now += time;
            poll();
        }

        /// Publishes a silence that is created on am-2 and gossiped to am-1 at the same instant.
        void publishSilenceGossip()
        {
            const auto created = addEvent("am-2", kind::silenceCreated);
            const auto sent = addEvent(
                "am-2", kind::gossipSend, created, {{"to", std::string("am-1")}, {"message", std::string("silence")}});
            const auto received = addEvent("am-1", kind::gossipReceive, sent, {{"message", std::string("silence")}});
            const auto merged = addEvent("am-1", kind::silenceMerged, received);
            const auto echo = addEvent(
                "am-1", kind::gossipSend, merged, {{"to", std::string("am-2")}, {"message", std::string("silence")}});
            addEvent("am-2", kind::gossipReceive, echo, {{"message", std::string("silence")}});
            addEvent("student", kind::checkChanged);
            silencesOnFirst = silencesOnSecond = 1;
            publish();
        }

        bool firstShowsSilence() const { return shownSnapshot->nodes[0].silencesActive == 1; }
        bool secondShowsSilence() const { return shownSnapshot->nodes[1].silencesActive == 1; }
        std::size_t glyphCount() const { return presentation.animator().glyphs().size(); }
    };

private Q_SLOTS:
    void showsEffectWhenMessageArrives_data()
    {
        QTest::addColumn<double>("speed");
        for (const double speed : {0.1, 0.5, 1.0, 5.0})
            QTest::addRow("x%g", speed) << speed;
    }

    void showsEffectWhenMessageArrives()
    {
        QFETCH(double, speed);
        const auto travelTime = MessageAnimator::travelTime(speed);
        Fixture fixture;
        fixture.presentation.setSpeed(speed);
        fixture.publish();
        fixture.publishSilenceGossip();
        QVERIFY2(fixture.secondShowsSilence(), "who made it shows it at once");
        QVERIFY2(!fixture.firstShowsSilence(), "it has not arrived yet");
        QCOMPARE(fixture.shownSnapshot->guide.score, 0);
        QVERIFY(fixture.shownSnapshot->eventsKnownUntil < Time::max());
        QCOMPARE(fixture.deliveredEvents, QStringList({"am-2 silence.created", "am-2 gossip.send"}));
        QCOMPARE(fixture.glyphCount(), std::size_t{1}); // the echo departs only after the original has arrived
        fixture.advance(travelTime * 9 / 10);
        QVERIFY(!fixture.firstShowsSilence());
        QCOMPARE(fixture.glyphCount(), std::size_t{1});
        fixture.advance(travelTime / 5);
        QVERIFY(fixture.firstShowsSilence());
        QCOMPARE(fixture.shownSnapshot->guide.score, 10);
        QCOMPARE(fixture.deliveredEvents.last(), QStringLiteral("student check.changed"));
        const auto glyphs = fixture.presentation.animator().glyphs();
        QCOMPARE(glyphs.size(), std::size_t{1});
        QCOMPARE(glyphs.front().from, QStringLiteral("am-1"));
        QVERIFY2(!glyphs.front().isNews, "it tells the other what that one knows");
    }

    void senderDoesNotWaitForTheResponse()
    {
        Fixture fixture;
        fixture.publish();
        const auto post = fixture.addEvent("am-2", kind::alertPost, 0, {{"to", std::string("am-1")}});
        fixture.addEvent("am-1", kind::alertReceived, post);
        fixture.addEvent("am-2", kind::alertPostOk, post);
        fixture.silencesOnFirst = fixture.silencesOnSecond = 1; // marks the new state of each node
        fixture.publish();
        QVERIFY(!fixture.firstShowsSilence());
        QVERIFY(fixture.secondShowsSilence());
    }

    void pauseFreezesMessageInFlight()
    {
        const auto travelTime = MessageAnimator::travelTime(1);
        Fixture fixture;
        fixture.publish();
        fixture.publishSilenceGossip();
        fixture.advance(travelTime / 4);
        fixture.presentation.pause(fixture.now);
        for (int i = 0; i < 100; ++i) { // the engine keeps publishing snapshots
            fixture.advance(1s);
            fixture.publish();
        }
        QVERIFY(!fixture.firstShowsSilence());
        const auto& checks = fixture.shownSnapshot->guide.steps.front().checks;
        QCOMPARE(checks[0].verdict, lab::ExerciseVerdict::Unknown);
        QCOMPARE(checks[1].verdict, lab::ExerciseVerdict::Pass); // the sender's card shows the silence, too
        QCOMPARE(qRound(fixture.presentation.animator().glyphs().front().progress * 100), 25);
        QVERIFY(!fixture.presentation.animator().isMoving());
        fixture.presentation.resume(fixture.now);
        fixture.advance(travelTime / 2);
        QVERIFY(!fixture.firstShowsSilence());
        fixture.advance(travelTime / 2);
        QVERIFY(fixture.firstShowsSilence());
    }

    /// One snapshot contains both a new step and the effect of a message that is still in flight. While the lab is
    /// paused, the new step is shown and the message's effect is held back.
    void showsStartedStepWhilePaused()
    {
        Fixture fixture;
        fixture.publish();
        fixture.addEvent("student", kind::stepStarted);
        fixture.step = 1;
        fixture.publishSilenceGossip();
        fixture.presentation.pause(fixture.now, 0.5);
        fixture.advance(5s);
        QVERIFY(!fixture.firstShowsSilence());
        QCOMPARE(fixture.shownSnapshot->guide.currentStep, 1);
    }

    /// When the lab fast-forwards to the sending of a message, earlier messages are shown as delivered. Only the new
    /// message stays in flight.
    void timeJumpDeliversEarlierMessages()
    {
        Fixture fixture;
        fixture.publish();
        fixture.publishSilenceGossip();
        const auto fired = fixture.addEvent("am-2", kind::alertFiring);
        fixture.addEvent(
            "am-2", kind::gossipSend, fired, {{"to", std::string("am-1")}, {"message", std::string("nflog")}});
        fixture.addEvent("am-1", kind::nflogMerged, fixture.lastEventId);
        fixture.presentation.landBefore(fired, fixture.shownSnapshot->now + 1s);
        fixture.presentation.pause(fixture.now, 0.5);
        fixture.publish();
        QVERIFY2(fixture.firstShowsSilence(), "the picture is as old as the clock");
        QCOMPARE(fixture.deliveredEvents.last(), QStringLiteral("am-2 gossip.send"));
        QCOMPARE(fixture.glyphCount(), std::size_t{1});
        fixture.advance(5s);
        QCOMPARE(fixture.glyphCount(), std::size_t{1}); // the message sent at the end of the jump stays in flight
    }

    void showsEffectOfActionWhilePaused()
    {
        Fixture fixture;
        fixture.publish();
        fixture.publishSilenceGossip();
        fixture.presentation.pause(fixture.now);
        fixture.advance(2s);
        fixture.addEvent("am-2", kind::nodeStopping);
        fixture.publish();
        fixture.advance(MessageAnimator::travelTime(1));
        QCOMPARE(fixture.deliveredEvents.last(), QStringLiteral("am-2 node.stopping"));
        QVERIFY(fixture.firstShowsSilence());
        QVERIFY(fixture.presentation.isPaused());
    }

    void delaysApiResponsesUntilMessageArrives()
    {
        Fixture fixture;
        fixture.publish();
        fixture.publishSilenceGossip();
        QStringList delivered;
        const auto respond = [&](std::uint64_t number, const char* node, const char* request) {
            fixture.presentation.addResponse(
                {.requestId = number,
                    .node = node,
                    .coalescingKey = request,
                    .deliver = [&delivered, number] { delivered << QString::number(number); }},
                fixture.now);
            fixture.poll();
        };
        respond(1, "am-2", "silences");
        QCOMPARE(delivered, QStringList{"1"});
        respond(2, "am-1", "silences");
        respond(3, "am-1", "silences");
        respond(4, "am-1", "silences"); // for a repeated request, only the first and the newest response are delivered
        respond(5, "am-1", "alerts");
        fixture.presentation.dropResponse(5);
        QCOMPARE(delivered, QStringList{"1"});
        fixture.advance(MessageAnimator::travelTime(1));
        QCOMPARE(delivered, QStringList({"1", "2", "4"}));
    }

    /// The number of held-back events must stay bounded, even if state-changing messages arrive faster than they can be
    /// animated.
    void limitsEventBacklog_data()
    {
        QTest::addColumn<double>("speed");
        QTest::newRow("x1") << 1.0;
        QTest::newRow("x50") << 50.0;
    }

    void limitsEventBacklog()
    {
        QFETCH(double, speed);
        Fixture fixture;
        fixture.presentation.setSpeed(speed);
        const char* nodes[] = {"am-1", "am-2"};
        EventId cause = 0;
        int eventCount = 0;
        for (int i = 0; i < 1000; ++i) { // an endless chain in which each message causes the next
            const auto* from = nodes[i % 2];
            const auto* to = nodes[(i + 1) % 2];
            const auto sent = fixture.addEvent(
                from, kind::gossipSend, cause, {{"to", std::string(to)}, {"message", std::string("nflog")}});
            cause = fixture.addEvent(to, kind::nflogMerged, sent);
            eventCount += 2;
            fixture.now += 40ms;
            fixture.publish();
            const auto backlog = eventCount - fixture.deliveredEvents.size();
            QVERIFY2(backlog <= 2 * (1600 / 40), qPrintable(QStringLiteral("%1 events wait").arg(backlog)));
        }
        fixture.advance(3s);
        QCOMPARE(fixture.deliveredEvents.size(), eventCount);
    }

    void replaysLastMessage()
    {
        Fixture fixture;
        fixture.publish();
        QVERIFY(!fixture.presentation.replayLastMessage(fixture.now));
        fixture.publishSilenceGossip();
        fixture.advance(5s);
        fixture.advance(5s);
        QCOMPARE(fixture.glyphCount(), std::size_t{0});
        QVERIFY(fixture.presentation.replayLastMessage(fixture.now));
        fixture.advance(MessageAnimator::travelTime(1));
        const auto glyphs = fixture.presentation.animator().glyphs();
        QCOMPARE(glyphs.size(), std::size_t{1});
        QVERIFY(glyphs.front().isAgain);
        QCOMPARE(glyphs.front().to, QStringLiteral("am-1"));
        fixture.advance(5s);
        QCOMPARE(fixture.glyphCount(), std::size_t{0});
    }
};

HALAB_TEST(PresentationTest, "presentation")
#include "presentation_test.moc"
