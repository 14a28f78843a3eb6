// Tests how a gossiped silence is read from an Alertmanager's JSON log.

#include "explain/logs/log_silences.h"
#include "support/registry.h"

class LogSilencesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void readsGossipedSilence_data()
    {
        QTest::addColumn<QString>("loggedAt");
        QTest::addColumn<bool>("expired");
        QTest::newRow("before its end") << "2026-01-01T00:59:59Z" << false;
        QTest::newRow("at its end") << "2026-01-01T01:00:00Z" << true;
    }
    static void readsGossipedSilence()
    {
        QFETCH(const QString, loggedAt);
        QFETCH(const bool, expired);
        const QString json = "{'time':'%1','level':'DEBUG','msg':'Gossiping new silence','silence':{'silence':{"
                             "'id':'a1','matchers':[{'type':1,'name':'job','pattern':'app.*'}],"
                             "'starts_at':{'seconds':1767225600},'ends_at':{'seconds':1767229200}}}}";
        const auto line = halab::explain::LogLine::parse(json.arg(loggedAt).replace("'", "\"").toStdString());
        const auto event = (line ? halab::explain::parseSilenceEvent(*line) : std::nullopt).value_or(halab::Event{});
        QCOMPARE(event.fieldText("id"), std::string("a1"));
        QCOMPARE(event.fieldText("matchers"), std::string("{job=~\"app.*\"}"));
        QCOMPARE(event.fieldText("starts"), std::string("2026-01-01T00:00:00.000Z"));
        QCOMPARE(event.fieldText("ends"), std::string("2026-01-01T01:00:00.000Z"));
        QCOMPARE(event.fieldText("state"), std::string(expired ? "expired" : "active"));
    }
};

HALAB_TEST(LogSilencesTest, "log_silences")
#include "log_silences_test.moc"
