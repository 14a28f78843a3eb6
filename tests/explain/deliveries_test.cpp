// Tests how notification events are correlated: an attempt with its arrival and response, and a flush with the alert
// that caused it.

#include "explain/deliveries.h"
#include "host/vocabulary.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::explain;

namespace {

/// Feeds `deliveries` with consecutive events, all for one group and receiver.
class Told {
public:
    Deliveries::Place take(
        const char* node, const char* kind, const std::string& integration = {}, Fields more = {}, EventId cause = 0)
    {
        Event event;
        event.id = ++m_last;
        event.cause = cause;
        event.at = Time{std::chrono::seconds{m_last}};
        event.node = node;
        event.kind = kind;
        event.fields = {{"group", std::string(R"({}:{job="app"})")}, {"receiver", std::string("team")},
            {"integration", integration}};
        event.fields.insert(event.fields.end(), more.begin(), more.end());
        return deliveries.take(event);
    }
    Deliveries::Place send(const char* integration, const char* to)
    {
        return take("am-1", kind::notificationSend, integration, {{"to", std::string(to)}});
    }
    Deliveries::Place arrive(const char* at)
    {
        return take(at, kind::notificationReceived, {}, {{"from", std::string("am-1")}});
    }
    EventId last() const { return m_last; }

    Deliveries deliveries;

private:
    EventId m_last = 0;
};

} // namespace

class DeliveriesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void anAttemptHasItsArrivalAndItsAnswer()
    {
        Told told;
        const auto pager = told.send("webhook[0]", "pager").attempt, mail = told.send("email[0]", "post").attempt;
        QCOMPARE(told.arrive("post").attempt, mail);
        QCOMPARE(told.arrive("pager").attempt, pager);
        QVERIFY2(!told.arrive("pager").attempt, "nothing more is under way");
        told.take("am-1", kind::notificationFailed, "webhook[0]");
        QVERIFY(pager->isFailed() && pager->arrival && !mail->answer);
        const auto again = told.send("webhook[0]", "pager").attempt;
        QVERIFY(again != pager && !again->arrival);
        QCOMPARE(told.deliveries.member("am-1")->groups.begin()->second.deliveries.at("webhook[0]").attempts.size(),
            std::size_t{2});
    }

    static void aFlushKnowsTheAlertThatLedToIt()
    {
        Told told;
        told.take("am-1", kind::alertReceived);
        const auto cause = told.last();
        told.take("am-1", kind::alertReceived);
        told.take("am-2", kind::alertReceived);
        QCOMPARE(told.take("am-1", kind::groupCreated, {}, {}, cause).group->received->id, cause);
        QCOMPARE(told.take("am-1", kind::groupFlush).group->received->id, cause + 1); // am-1's latest alert
    }

    static void theLastDecisionsStayForTheNextFlush()
    {
        Told told;
        told.take("am-1", kind::groupFlush);
        told.take("am-1", kind::decision, "webhook[0]");
        const auto decision = told.last();
        for (int flushes = 0; flushes < 2; ++flushes) {
            const auto* group = told.take("am-1", kind::groupFlush).group;
            QVERIFY(group->deliveries.empty() && group->before);
            QCOMPARE(group->before->deliveries.at("webhook[0]").decision->id, decision);
            QVERIFY(!group->before->before);
        }
    }

    static void aStartForgetsAllButTheLog()
    {
        Told told;
        told.send("webhook[0]", "pager");
        told.take("am-1", kind::nflogLogged);
        told.take("am-1", kind::nodeStarted);
        const auto* member = told.deliveries.member("am-1");
        QVERIFY(member->groups.empty() && member->log.size() == 1);
        told.take("am-1", kind::nodeWiped);
        QVERIFY(member->log.empty());
    }
};

HALAB_TEST(DeliveriesTest, "deliveries")
#include "deliveries_test.moc"
