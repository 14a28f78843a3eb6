// Tests the event log that checks read. The log must stay within its count and size limits, and a flood of one event
// kind must not evict another kind.

#include "host/vocabulary.h"
#include "lab/evidence/event_log.h"
#include "support/registry.h"

#include <QTest>

using halab::lab::EventLog;

class EventLogTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void retainsNewestEventsOfEachKind_data()
    {
        QTest::addColumn<QByteArray>("kind");
        QTest::addColumn<int>("bodyBytes");
        QTest::addColumn<int>("maxRetained");
        QTest::newRow("a frequent kind, small") << QByteArray(halab::kind::scrapeOk) << 10 << 2'000;
        QTest::newRow("another kind, small") << QByteArray(halab::kind::decision) << 10 << 20'000;
        QTest::newRow("another kind, large") << QByteArray(halab::kind::notificationRequest) << 60'000 << 560;
    }

    void retainsNewestEventsOfEachKind()
    {
        QFETCH(QByteArray, kind);
        QFETCH(int, bodyBytes);
        QFETCH(int, maxRetained);
        EventLog log;
        halab::EventId id = 0;
        const auto addEvent = [&](const std::string& eventKind, int bytes) {
            log.add({.id = ++id,
                .node = "am-1",
                .kind = eventKind,
                .fields = {{"body", std::string(std::size_t(bytes), 'x')}},
                .reason = {},
                .text = {}});
        };
        addEvent(halab::kind::nodeStopped, 10);
        for (int i = 0; i < 21'000; ++i)
            addEvent(kind.toStdString(), bodyBytes);

        const auto& retained = log.of(kind.toStdString());
        QCOMPARE_LE(int(retained.size()), maxRetained);
        QCOMPARE_GE(int(retained.size()), maxRetained * 9 / 10);
        QCOMPARE(retained.back().id, id);
        QCOMPARE(log.dropped(), 21'000 - retained.size());
        QCOMPARE_LE(log.bytes(), EventLog::bytesMax);
        QCOMPARE(log.of(halab::kind::nodeStopped).size(), std::size_t(1));
    }
};

HALAB_TEST(EventLogTest, "event_log")
#include "event_log_test.moc"
