// Tests converting parsed log entries to trace events when the lines omit the group.

#include "explain/evidence.h"
#include "explain/log_events.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QTest>

class LogEventsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anOutcomeBelongsToTheOpenFlush_data()
    {
        QTest::addColumn<QString>("group");
        QTest::newRow("the flush names its group") << "{}:{}";
        QTest::newRow("no line names a group") << "";
    }

    void anOutcomeBelongsToTheOpenFlush()
    {
        QFETCH(QString, group);
        halab::explain::LogEvents events({.peer = {}, .receiver = {}, .delivery = {}});
        halab::explain::Fact fact;
        fact.member = "alertmanager-1";
        fact.what = halab::explain::What::Flushed;
        fact.target.group = group.toStdString();
        QCOMPARE(events.take(fact, {}).size(), 1U);
        fact.what = halab::explain::What::Sent;
        fact.target.group.clear();
        const auto told = events.take(fact, {});
        QVERIFY(!told.empty() && told.back().kind == halab::kind::decision);
        QCOMPARE(told.back().fieldText("group"), group.toStdString());
        QVERIFY(!events.isOpen(fact.member, group.toStdString()));
    }
};

HALAB_TEST(LogEventsTest, "log_events")
#include "log_events_test.moc"
