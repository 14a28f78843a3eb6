// Tests the debug log lines about alerts and silences for each emulated Alertmanager release. The expected patterns
// follow the logs of the real releases.

#include "alertmanager/server_world.h"

using namespace halab;
using namespace halab::test::servers;

class AlertLogTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void logsDebugLinesLikeUpstream_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<QString>("message");
        QTest::addColumn<QString>("fields");
        const auto group = QStringLiteral("aggrGroup={}:{alertname=\"Down\"} ");
        const auto alertsField = QStringLiteral("alerts=[Down[%1][active]]").arg(shortFingerprint());
        for (const char* like : {"0.25", "0.28", "0.33"})
            QTest::addRow("arrival %s", like) << like << "Received alert"
                                              << "alert=Down[" + shortFingerprint() + "][active]";
        QTest::newRow("flush 0.25") << "0.25"
                                    << "flushing" << group + alertsField;
        QTest::newRow("flush 0.28") << "0.28"
                                    << "flushing" << group + alertsField;
        QTest::newRow("flush 0.33") << "0.33"
                                    << "flushing" << group + "numAlerts=1 alerts=Down: 1";
        const auto sent = QStringLiteral("receiver=hook integration=webhook[0] ");
        QTest::newRow("sent 0.25") << "0.25"
                                   << "Notify success" << sent + "attempts=1";
        QTest::newRow("sent 0.28") << "0.28"
                                   << "Notify success" << sent + group + "attempts=1 duration=* " + alertsField;
        QTest::newRow("sent 0.33") << "0.33"
                                   << "Notify success"
                                   << sent + group + "attempts=1 duration=* numAlerts=1 alerts=Down: 1";
        const auto muted = QStringLiteral("alerts=[Other[%1][active]] reason=silence").arg(shortFingerprint("Other"));
        QTest::newRow("silenced 0.25") << "0.25"
                                       << "Notifications will not be sent for muted alerts"
                                       << "";
        QTest::newRow("silenced 0.28") << "0.28"
                                       << "Notifications will not be sent for muted alerts" << muted;
        QTest::newRow("silenced 0.33") << "0.33"
                                       << "Notifications will not be sent for muted alerts" << muted;
        const auto key = QStringLiteral("group_key:\"{}:{alertname=\\\"Down\\\"}\" ");
        QTest::newRow("entry 0.25") << "0.25"
                                    << "gossiping new entry"
                                    << "entry=entry:<" + key +
                "receiver:<group_name:\"hook\" integration:\"webhook\" > timestamp:<seconds:*";
        QTest::newRow("entry 0.33") << "0.33"
                                    << "gossiping new entry"
                                    << "entry=entry:{" + key +
                "receiver:{group_name:\"hook\" integration:\"webhook\"} timestamp:{seconds:*";
        QTest::newRow("silence 0.25") << "0.25"
                                      << "Gossiping new silence"
                                      << "silence=silence:<id:\"*\" matchers:<name:\"alertname\" pattern:\"Other\" > *";
        QTest::newRow("silence 0.33") << "0.33"
                                      << "Gossiping new silence"
                                      << "silence=silence:{id:\"*matcher_sets:{matchers:{name:\"alertname\" *";
    }
    void logsDebugLinesLikeUpstream()
    {
        QFETCH(const QString, release);
        QFETCH(const QString, message);
        QFETCH(const QString, fields);
        AlertmanagerFixture lab;
        lab.likeRelease = release.toStdString();
        QVERIFY(lab.start("alertmanager-1"));
        QVERIFY(lab.start("alertmanager-2", "alertmanager-1"));
        lab.wait(20s);
        QVERIFY(!lab.createSilence("alertmanager-1", "\"name\":\"alertname\",\"value\":\"Other\"").empty());
        lab.wait(2s);
        for (const char* name : {"Down", "Other"})
            lab.sendRequest("alertmanager-1", "POST", "/api/v2/alerts",
                "[{\"labels\":{\"alertname\":\"" + std::string(name) + "\"}}]");
        lab.wait(20s);
        QStringList found;
        for (const auto& event : lab.eventsOfKind(kind::log))
            if (event.fieldText("msg") == message.toStdString())
                found << formatFields(event);
        if (fields.isEmpty()) {
            QCOMPARE(found, QStringList());
            return;
        }
        const QRegularExpression pattern(
            QRegularExpression::wildcardToRegularExpression(QString(fields).replace('[', "[[]")));
        QVERIFY2(!found.filter(pattern).isEmpty(), qPrintable("it says:\n" + found.join('\n')));
    }

private:
    static QString shortFingerprint(const char* name = "Down")
    {
        const auto labels = halab::model::Labels::from({{"alertname", name}});
        return QString::fromStdString(halab::model::fingerprintText(labels.fingerprint())).left(7);
    }

    static QString formatFields(const Event& event)
    {
        QStringList parts;
        for (const auto& [key, value] : event.fields)
            if (key != "level" && key != "component" && key != "msg")
                parts << QString::fromStdString(key + "=" + event.fieldText(key));
        return parts.join(' ');
    }
};

HALAB_TEST(AlertLogTest, "alert_log")
#include "alert_log_test.moc"
