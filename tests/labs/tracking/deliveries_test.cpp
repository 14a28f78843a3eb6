// Tests how DeliveryTracker correlates trace events. It links a notification attempt to the attempt's arrival and
// response. It links a flush to the alert that caused the flush.

#include "host/vocabulary.h"
#include "support/registry.h"
#include "tracking/delivery_tracker.h"

using namespace halab;
using namespace halab::tracking;

namespace {

/// Creates consecutive trace events and passes them to a DeliveryTracker. All events have the same alert group and
/// receiver.
class DeliveryEventFeeder {
public:
    DeliveryTracker::EventContext feed(const char* node, const char* kind, const std::string& integration = {},
        Fields extraFields = {}, EventId cause = 0)
    {
        Event event;
        event.id = ++m_lastEventId;
        event.cause = cause;
        event.at = Time{std::chrono::seconds{m_lastEventId}};
        event.node = node;
        event.kind = kind;
        event.fields = {{"group", std::string(R"({}:{job="app"})")}, {"receiver", std::string("team")},
            {"integration", integration}};
        event.fields.append_range(extraFields);
        return deliveries.onEvent(event);
    }
    DeliveryTracker::EventContext feedSend(const char* integration, const char* to)
    {
        return feed("am-1", kind::notificationSend, integration, {{"to", std::string(to)}});
    }
    DeliveryTracker::EventContext feedArrival(const char* receiverNode)
    {
        return feed(receiverNode, kind::notificationReceived, {}, {{"from", std::string("am-1")}});
    }
    EventId lastEventId() const { return m_lastEventId; }

    DeliveryTracker deliveries;

private:
    EventId m_lastEventId = 0;
};

} // namespace

class DeliveriesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void linksAttemptToArrivalAndResponse()
    {
        DeliveryEventFeeder feeder;
        const auto pager = feeder.feedSend("webhook[0]", "pager").attempt,
                   mail = feeder.feedSend("email[0]", "post").attempt;
        QCOMPARE(feeder.feedArrival("post").attempt, mail);
        QCOMPARE(feeder.feedArrival("pager").attempt, pager);
        QVERIFY2(!feeder.feedArrival("pager").attempt, "nothing more is under way");
        feeder.feed("am-1", kind::notificationFailed, "webhook[0]");
        QVERIFY(pager->isFailed() && pager->arrival && !mail->outcome);
        const auto retry = feeder.feedSend("webhook[0]", "pager").attempt;
        QVERIFY(retry != pager && !retry->arrival);
        QCOMPARE(feeder.deliveries.member("am-1")->groups.begin()->second.deliveries.at("webhook[0]").attempts.size(),
            std::size_t{2});
    }

    static void linksFlushToCausingAlert()
    {
        DeliveryEventFeeder feeder;
        feeder.feed("am-1", kind::alertReceived);
        const auto cause = feeder.lastEventId();
        feeder.feed("am-1", kind::alertReceived);
        feeder.feed("am-2", kind::alertReceived);
        QCOMPARE(feeder.feed("am-1", kind::groupCreated, {}, {}, cause).group->triggeringAlert->id, cause);
        QCOMPARE(feeder.feed("am-1", kind::groupFlush).group->triggeringAlert->id, cause + 1); // am-1's latest alert
    }

    static void retainsLastDecisionsAcrossFlushes()
    {
        DeliveryEventFeeder feeder;
        feeder.feed("am-1", kind::groupFlush);
        feeder.feed("am-1", kind::decision, "webhook[0]");
        const auto decision = feeder.lastEventId();
        for (int flushes = 0; flushes < 2; ++flushes) {
            const auto* group = feeder.feed("am-1", kind::groupFlush).group;
            QVERIFY(group->deliveries.empty() && group->previous);
            QCOMPARE(group->previous->deliveries.at("webhook[0]").decision->id, decision);
            QVERIFY(!group->previous->previous);
        }
    }

    static void restartClearsGroupsButNotNotificationLog()
    {
        DeliveryEventFeeder feeder;
        feeder.feedSend("webhook[0]", "pager");
        feeder.feed("am-1", kind::nflogLogged);
        feeder.feed("am-1", kind::nodeStarted);
        const auto* member = feeder.deliveries.member("am-1");
        QVERIFY(member->groups.empty() && member->notificationLog.size() == 1);
        feeder.feed("am-1", kind::nodeWiped);
        QVERIFY(member->notificationLog.empty());
    }
};

HALAB_TEST(DeliveriesTest, "deliveries")
#include "deliveries_test.moc"
