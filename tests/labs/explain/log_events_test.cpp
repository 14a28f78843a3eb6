// Tests converting parsed log entries to trace events when the lines omit the group.

#include "explain/evidence.h"
#include "explain/logs/log_events.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QTest>

class LogEventsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void attributesOutcomeToOpenFlush_data()
    {
        QTest::addColumn<QString>("group");
        QTest::newRow("the flush names its group") << "{}:{}";
        QTest::newRow("no line names a group") << "";
    }

    void attributesOutcomeToOpenFlush()
    {
        QFETCH(QString, group);
        halab::explain::LogEventConverter converter({.peer = {}, .receiver = {}, .delivery = {}});
        halab::explain::HistoryEvent logEntry;
        logEntry.member = "alertmanager-1";
        logEntry.kind = halab::explain::HistoryEventKind::Flushed;
        logEntry.target.group = group.toStdString();
        QCOMPARE(converter.convert(logEntry, {}).size(), 1U);
        logEntry.kind = halab::explain::HistoryEventKind::Sent;
        logEntry.target.group.clear();
        const auto traceEvents = converter.convert(logEntry, {});
        QVERIFY(!traceEvents.empty() && traceEvents.back().kind == halab::kind::decision);
        QCOMPARE(traceEvents.back().fieldText("group"), group.toStdString());
        QVERIFY(!converter.hasPendingFlush(logEntry.member, group.toStdString()));
    }
};

HALAB_TEST(LogEventsTest, "log_events")
#include "log_events_test.moc"
