// The why-card: what an Alertmanager decided about a group, told from the trace alone.

#include "common/cards/group_cards.h"

#include "app/sample_snapshot.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::app;
using test::sampleEvent;

namespace {

const std::string group = R"({}:{job="prometheus"})";

Fields groupFields(Fields more = {})
{
    Fields fields{{"group", group}, {"receiver", std::string("web.hook")}};
    fields.insert(fields.end(), more.begin(), more.end());
    return fields;
}

Time firstMoment() { return Time{std::chrono::seconds{1'767'225'600}}; }

} // namespace

class GroupCardsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aGroupThatWaitsSaysHowLong()
    {
        tracking::DeliveryTracker told;
        const auto created = sampleEvent("am-1", kind::groupCreated, groupFields({{"group_wait", 10.0}}));
        told.onEvent(created);
        const auto cards = groupCards(told, "am-1", created.at + std::chrono::seconds{4}, firstMoment());
        QCOMPARE(cards.size(), 1);
        QCOMPARE(cards[0].title, QStringLiteral("{job=\"prometheus\"} → web.hook"));
        QCOMPARE(cards[0].rows.back().mark, CardRow::Mark::Current);
        QCOMPARE(cards[0].rows.back().right, QStringLiteral("6 s"));
    }

    void aNodeThatIsDownWaitsForNothing()
    {
        tracking::DeliveryTracker told;
        const auto created = sampleEvent("am-1", kind::groupCreated, groupFields({{"group_wait", 10.0}}));
        told.onEvent(created);
        const auto isOver = [](const CardRow& row) { return row.mark != CardRow::Mark::Current && row.mark != CardRow::Mark::Todo; };
        const auto isQuiet = [&] {
            const auto card = groupCards(told, "am-1", created.at, firstMoment(), true).front();
            return card.note.isEmpty() && std::all_of(card.rows.begin(), card.rows.end(), isOver);
        };
        QVERIFY(isQuiet());
        told.onEvent(sampleEvent("am-1", kind::groupFlush, groupFields()));
        told.onEvent(sampleEvent("am-1", kind::notifyWait, groupFields({{"position", std::int64_t{1}}, {"wait", 15.0}})));
        QVERIFY(isQuiet());
    }

    void theWaitForThePositionCountsDown()
    {
        tracking::DeliveryTracker told;
        told.onEvent(sampleEvent("am-2", kind::groupFlush, groupFields()));
        const auto wait = sampleEvent("am-2", kind::notifyWait, groupFields({{"position", std::int64_t{1}}, {"wait", 15.0}}));
        told.onEvent(wait);
        const auto cards = groupCards(told, "am-2", wait.at + std::chrono::seconds{6}, firstMoment());
        const auto& rows = cards.front().rows;
        const auto waiting = std::find_if(rows.begin(), rows.end(), [](const CardRow& row) { return row.mark == CardRow::Mark::Current; });
        QVERIFY(waiting != rows.end());
        QCOMPARE(waiting->text, QStringLiteral("Position 1: waits 15 s"));
        QCOMPARE(waiting->right, QStringLiteral("9 s"));
        QCOMPARE(rows.back().text, QStringLiteral("Send"));
    }

    void peerEntryPromisesNoOutcome_data()
    {
        QTest::addColumn<int>("secondsBeforeFlush");
        QTest::newRow("during the wait") << -1;
        QTest::newRow("long before the flush") << 60;
    }

    /// Only the node knows whether the entry covers the alerts of its flush.
    void peerEntryPromisesNoOutcome()
    {
        QFETCH(const int, secondsBeforeFlush);
        tracking::DeliveryTracker told;
        const auto flush = sampleEvent("am-2", kind::groupFlush, groupFields({{"firing", std::int64_t{2}}}));
        auto entry =
            sampleEvent("am-2", kind::nflogMerged, groupFields({{"from", "am-1"}, {"firing", std::int64_t{1}}}));
        entry.at = flush.at - std::chrono::seconds{secondsBeforeFlush};
        for (const auto& event : {flush, sampleEvent("am-2", kind::notifyWait, groupFields({{"wait", 15.0}})), entry})
            told.onEvent(event);
        const auto note = groupCards(told, "am-2", flush.at + std::chrono::seconds{2}, firstMoment()).front().note;
        QVERIFY2(note.startsWith("The log entry of am-1 arrived") && note.contains("sends only if its alerts differ"),
            qPrintable(note));
    }

    void everyOutcomeIsNamed_data()
    {
        QTest::addColumn<QString>("outcome");
        QTest::addColumn<QString>("why");
        QTest::addColumn<QString>("chip");
        QTest::addColumn<QString>("lastRow");
        QTest::newRow("sent") << "sent" << reason::firstNotification << "sent" << "Sent: first notification";
        QTest::newRow("deduplicated") << "skipped" << reason::deduplicated << "not sent" << "already notified";
        QTest::newRow("silenced") << "skipped" << reason::silenced << "not sent" << "silenced";
        QTest::newRow("not settled") << "skipped" << reason::notSettled << "not sent" << "Gossip did not settle in time";
        QTest::newRow("failed") << "failed" << reason::sendFailed << "failed" << "sending failed";
    }

    void everyOutcomeIsNamed()
    {
        QFETCH(QString, outcome);
        QFETCH(QString, why);
        QFETCH(QString, chip);
        QFETCH(QString, lastRow);
        tracking::DeliveryTracker told;
        told.onEvent(sampleEvent("am-1", kind::groupFlush, groupFields()));
        told.onEvent(sampleEvent("am-1", kind::decision, groupFields({{"outcome", outcome.toStdString()}}), why.toStdString(), "because"));
        const auto card = groupCards(told, "am-1", firstMoment(), firstMoment()).front();
        QCOMPARE(card.chip, chip);
        QCOMPARE(card.note, QStringLiteral("because"));
        QCOMPARE(card.rows.back().text, lastRow);
        QCOMPARE(card.rows.back().mark == CardRow::Mark::Done, outcome == "sent" || why == reason::deduplicated);
    }

    /// What muted a group stands in rows of its own, by name.
    void whatMutedIsNamed_data()
    {
        QTest::addColumn<QString>("why");
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("row");
        QTest::newRow("inhibition") << reason::inhibited << "inhibitors" << R"({alertname="Down"})" << R"(inhibited: {alertname="Down"})";
        QTest::newRow("silence") << reason::silenced << "silences" << "31d0" << "silenced: 31d0";
        QTest::newRow("interval") << reason::timeMuted << "interval" << "night" << "muted by a time interval: night";
        QTest::newRow("active interval") << reason::outsideActiveTime << "interval" << "office" << "outside the active time: office";
    }
    void whatMutedIsNamed()
    {
        QFETCH(QString, why);
        QFETCH(QString, field);
        QFETCH(QString, value);
        QFETCH(QString, row);
        tracking::DeliveryTracker told;
        told.onEvent(sampleEvent("am-1", kind::groupFlush, groupFields()));
        told.onEvent(sampleEvent("am-1", kind::decision,
            groupFields({{"outcome", std::string("skipped")}, {field.toStdString(), value.toStdString()}}), why.toStdString()));
        const auto rows = groupCards(told, "am-1", firstMoment(), firstMoment()).front().rows;
        QVERIFY(std::any_of(rows.begin(), rows.end(), [&](const CardRow& r) { return r.text == row; }));
    }

    /// A whole id does not fit into a line.
    void silencesHaveShortIds()
    {
        const std::string one = "5509fb51-0589-4806-9968-6c51bf2d59ab", other = "0224b7e2-0589-4806-9968-6c51bf2d59ab";
        tracking::DeliveryTracker told;
        told.onEvent(sampleEvent("am-1", kind::groupFlush, groupFields()));
        told.onEvent(sampleEvent("am-1", kind::decision,
            groupFields({{"outcome", std::string("skipped")}, {"silences", one + "," + other}}), reason::silenced,
            "Silenced by 2 silences: " + one + ", " + other + ". Not {pod=\"" + one + "\"}."));
        const auto card = groupCards(told, "am-1", firstMoment(), firstMoment()).front();
        QCOMPARE(card.rows.back().text, QStringLiteral("silenced: 0224b7e2…"));
        QCOMPARE(card.rows[card.rows.size() - 2].text, QStringLiteral("silenced: 5509fb51…"));
        QCOMPARE(card.note, QStringLiteral("Silenced by 2 silences: 5509fb51…, 0224b7e2…. Not {pod=\"%1\"}.").arg(QString::fromStdString(one)));
    }

    void retriesAreCounted()
    {
        tracking::DeliveryTracker told;
        told.onEvent(sampleEvent("am-1", kind::groupFlush, groupFields()));
        for (std::int64_t attempt = 1; attempt <= 6; ++attempt) {
            told.onEvent(sampleEvent("am-1", kind::notificationSend, groupFields({{"integration", std::string("webhook[0]")}, {"attempt", attempt}})));
            told.onEvent(sampleEvent("am-1", kind::notificationFailed,
                groupFields({{"integration", std::string("webhook[0]")}, {"attempt", attempt}, {"error", std::string("unexpected status code 500")}})));
        }
        auto rows = groupCards(told, "am-1", firstMoment(), firstMoment()).front().rows;
        QCOMPARE(rows.back().mark, CardRow::Mark::Current);
        QCOMPARE(rows[rows.size() - 2].text, QStringLiteral("Attempt 6 failed: unexpected status code 500"));
        QCOMPARE(rows[rows.size() - 6].text, QStringLiteral("Failed attempts before: 2"));
        told.onEvent(sampleEvent("am-1", kind::notificationSend, groupFields({{"integration", std::string("webhook[0]")}, {"attempt", std::int64_t{7}}})));
        told.onEvent(sampleEvent("am-1", kind::notificationSent, groupFields({{"integration", std::string("webhook[0]")}, {"attempt", std::int64_t{7}}})));
        told.onEvent(sampleEvent("am-1", kind::decision,
            groupFields({{"integration", std::string("webhook[0]")}, {"outcome", std::string("sent")}}), reason::firstNotification));
        rows = groupCards(told, "am-1", firstMoment(), firstMoment()).front().rows;
        QCOMPARE(rows[rows.size() - 2].text, QStringLiteral("Attempt 7 was accepted"));
    }

    void eachIntegrationHasItsCard()
    {
        tracking::DeliveryTracker told;
        told.onEvent(sampleEvent("am-1", kind::groupFlush, groupFields()));
        for (const auto* integration : {"slack[0]", "webhook[0]"})
            told.onEvent(sampleEvent("am-1", kind::decision,
                groupFields({{"integration", std::string(integration)}, {"outcome", std::string("sent")}}), reason::firstNotification));
        const auto cards = groupCards(told, "am-1", firstMoment(), firstMoment());
        QCOMPARE(cards.size(), 2);
        QCOMPARE(cards[0].title, QStringLiteral("{job=\"prometheus\"} → web.hook, slack[0]"));
        QVERIFY(cards[0].key != cards[1].key);
    }

    /// There is time to read it, also where a flush follows the other.
    void aDecisionStaysUntilTheNextOneFalls()
    {
        tracking::DeliveryTracker told;
        const auto flush = [&](const std::string& alerts = "a") {
            told.onEvent(sampleEvent("am-1", kind::groupFlush, groupFields({{"fingerprints", alerts}})));
        };
        const auto decide = [&](const char* why) {
            told.onEvent(sampleEvent("am-1", kind::decision,
                groupFields({{"integration", std::string("webhook[0]")}, {"outcome", std::string("sent")}}), why));
        };
        const auto lastRows = [&] {
            QStringList rows;
            for (const auto& card : groupCards(told, "am-1", firstMoment(), firstMoment()))
                rows << card.rows.back().text;
            return rows;
        };
        flush();
        decide(reason::firstNotification);
        const auto key = groupCards(told, "am-1", firstMoment(), firstMoment()).front().key;
        flush(); // the same alerts again
        QCOMPARE(lastRows(), QStringList({QStringLiteral("Sent: first notification")}));
        decide(reason::firstNotification);
        flush("a,b");
        QCOMPARE(lastRows(), QStringList({QStringLiteral("Sent: first notification"), QStringLiteral("Send")}));
        told.onEvent(sampleEvent("am-1", kind::notifyWait,
            groupFields({{"integration", std::string("webhook[0]")}, {"position", std::int64_t{1}}, {"wait", 15.0}})));
        QCOMPARE(lastRows(), QStringList({QStringLiteral("Sent: first notification"), QStringLiteral("Send")}));
        const auto cards = groupCards(told, "am-1", firstMoment(), firstMoment());
        QCOMPARE(cards[0].key, key); // it keeps its place, and what was marked in it
        QVERIFY(cards[1].key != key);
        decide(reason::newAlerts);
        QCOMPARE(lastRows(), QStringList(QStringLiteral("Sent: new alerts in the group")));
    }

    void aRestartedNodeRemembersNoGroup()
    {
        tracking::DeliveryTracker told;
        told.onEvent(sampleEvent("am-1", kind::groupFlush, groupFields()));
        told.onEvent(sampleEvent("am-1", kind::nodeStarted, {}));
        QVERIFY(groupCards(told, "am-1", firstMoment(), firstMoment()).isEmpty());
    }

    void theLogTellsHowAnEntryCame()
    {
        tracking::DeliveryTracker told;
        told.onEvent(sampleEvent("am-1", kind::nflogLogged, groupFields({{"firing", std::int64_t{1}}})));
        told.onEvent(sampleEvent("am-2", kind::nflogMerged, groupFields({{"from", std::string("am-1")}, {"firing", std::int64_t{1}}})));
        QCOMPARE(logCards(told, "am-1", firstMoment()).front().chip, QStringLiteral("own"));
        QCOMPARE(logCards(told, "am-2", firstMoment()).front().chip, QStringLiteral("gossip"));
        QVERIFY(logCards(told, "am-2", firstMoment()).front().subtitle.contains(QStringLiteral("am-1")));
    }
};

HALAB_TEST(GroupCardsTest, "group_cards")
#include "group_cards_test.moc"
