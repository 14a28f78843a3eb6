// Tests that the badges and tokens on a node's card are withdrawn when they stop being true.

#include "common/node_state/action_history.h"
#include "common/node_state/remote_write_history.h"
#include "host/vocabulary.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::app;

class CardHistoryTest : public QObject {
    Q_OBJECT

    static Time timeAt(int second) { return zeroTime + std::chrono::seconds{second}; }

    static Event makeEvent(int second, const std::string& node, const std::string& eventKind, Fields fields = {})
    {
        Event event;
        event.at = timeAt(second);
        event.node = node;
        event.kind = eventKind;
        event.fields = std::move(fields);
        return event;
    }

private Q_SLOTS:
    static void badgeDescribesThePresentProcess_data()
    {
        QTest::addColumn<QString>("events");
        QTest::addColumn<QString>("badge");
        const auto row = [](const char* events, const char* badge) { QTest::newRow(events) << events << badge; };
        row("killed started", "restarted after a kill");
        row("killed started killed", "");
        row("killed started stopped started", "restarted");
        row("reload-error", "reload failed");
        row("reload-error reload", "reloaded");
        row("reload reload-error", "reload failed");
        row("reload-error stopped started failed", "");
        row("stopped wiped started", "disk wiped, restarted");
        row("stopped wiped started killed", "disk wiped");
    }
    static void badgeDescribesThePresentProcess()
    {
        QFETCH(const QString, events);
        ActionHistory history;
        int second = 0;
        for (const auto& word : events.split(u' ')) {
            const std::string error = word == u"reload-error" ? "invalid" : "";
            history.add(word.startsWith(u"reload") ? makeEvent(++second, "a", kind::configReloaded, {{"error", error}})
                                                   : makeEvent(++second, "a", "node." + word.toStdString()));
        }
        QTEST(history.summaries(zeroTime, timeAt(second))["a"], "badge");
    }

    static void formerReplicaIsNotShownAsAccepted()
    {
        RemoteWriteHistory history;
        int second = 0;
        for (const std::string replica : {"a", "b"}) {
            history.add(makeEvent(++second, "store", kind::replicaElected, {{"from", replica}}));
            history.add(makeEvent(++second, "store", kind::remoteWriteReceived, {{"from", replica}, {"samples", 1.0}}));
        }
        const auto title = [&](const char* node, int at) {
            return history.token(node, timeAt(at), zeroTime).value_or(CardToken()).title;
        };
        QCOMPARE(title("a", 2), "store accepts its samples");
        QCOMPARE(title("a", 4), "");
        QCOMPARE(title("b", 4), "store accepts its samples");
    }
};

HALAB_TEST(CardHistoryTest, "card_history")
#include "card_history_test.moc"
