// Tests the status that an Alertmanager reports for its alerts, and that recordings keep it.

#include "convert/cluster.h"
#include "exercise/snapshot.h"
#include "lab/recording/alert_lines.h"
#include "lab/runner/posted_alerts.h"
#include "support/opened_cluster.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace halab::lab;
using namespace std::chrono_literals;

class HeldAlertsTest : public QObject {
    Q_OBJECT

    static void configure(test::OpenedCluster& cluster)
    {
        for (const char* node : {"alertmanager-1", "alertmanager-2"}) {
            QVERIFY(cluster.session().perform(
                {.fault = "config.set",
                    .node = node,
                    .otherNode = {},
                    .file = "/etc/alertmanager/alertmanager.yml",
                    .text =
                        "route: {receiver: r, group_wait: 7s, group_interval: 9m}\n"
                        "inhibit_rules: [{source_matchers: [alertname=Cause], target_matchers: [alertname=Symptom]}]\n"
                        "receivers: [{name: r, webhook_configs: [{url: 'http://webhook:8080/'}]}]\n"},
                Actor::Student));
            QVERIFY(cluster.session().perform({.fault = "reload", .node = node, .otherNode = {}}, Actor::Student));
        }
        cluster.runFor(20s);
    }
    static std::uint64_t fire(Session& session, const std::string& name)
    {
        return session
            .fire(
                {.nodes = {"alertmanager-1", "alertmanager-2"}, .labels = {{"alertname", name}}}, [](const Status&) {})
            .value();
    }
    static NodeView viewOf(Session& session, const char* node)
    {
        const auto nodes = session.snapshot().nodes;
        return *std::ranges::find(nodes, node, &NodeView::name);
    }

private Q_SLOTS:
    void reportsPhase_data()
    {
        QTest::addColumn<QString>(
            "script"); // +NAME fires, -NAME resolves, a number waits seconds, and the rest are faults
        QTest::addColumn<QString>("phases"); // of Symptom, on both Alertmanagers
        const auto row = [](const char* script, const char* phases) { QTest::newRow(script) << script << phases; };
        row("+Symptom 1", "group_wait group_wait");
        row("+Symptom 8", "sent peer_wait");
        row("+Symptom 30", "sent deduplicated");
        row("+Symptom 548", "sent deduplicated"); // the second flush has nothing new
        row("+Symptom 30 -Symptom 1", "received received");
        row("+Other 30 +Symptom 1", "received received");
        row("+Cause +Symptom 30", "inhibited inhibited");
        row("+Cause +Symptom 30 -Cause 1", "received received");
        row("+Symptom 30 +Cause 1", "inhibited inhibited");
        row("stop:webhook +Symptom 30", "failing failing");
        row("partition:alertmanager-1:alertmanager-2 +Symptom 30", "sent sent");
        row("stop:alertmanager-1 5 +Symptom 30", "sent");
    }
    void reportsPhase()
    {
        QFETCH(const QString, script);
        test::OpenedCluster cluster(convert::buildCluster({}));
        Session& session = cluster.session();
        configure(cluster);
        std::map<QString, std::uint64_t> fired;
        for (const QString& word : script.split(u' ')) {
            const auto part = [&](int index) { return word.section(u':', index, index).toStdString(); };
            if (word[0] == u'+')
                fired[word.mid(1)] = fire(session, word.mid(1).toStdString());
            else if (word[0] == u'-')
                QVERIFY(session.resolve(fired.at(word.mid(1))));
            else if (word[0].isDigit())
                cluster.runFor(std::chrono::seconds{word.toInt()});
            else
                QVERIFY(session.perform({.fault = part(0), .node = part(1), .otherNode = part(2)}, Actor::Student));
        }
        QStringList phases;
        for (const char* node : {"alertmanager-1", "alertmanager-2"}) {
            const auto alerts = viewOf(session, node).alerts.value_or(model::HeldAlerts());
            json::Writer out;
            recording_lines::writeHeldAlerts(out.beginObject(), session.startedAt(), alerts);
            const auto line = json::parse(out.endObject().take()).value();
            recording_lines::FieldReader reader(line);
            QVERIFY(recording_lines::readHeldAlerts(reader, session.startedAt()) == alerts && reader.isValid());
            for (std::size_t i = 0; i < alerts.size(); ++i)
                if (alerts[i].labels.get("alertname") == "Symptom")
                    phases << QString::fromStdString(line["alerts"].at(i)["phase"].text());
        }
        QTEST(phases.join(u' '), "phases");
    }

    void countsMoreAlertsThanItLists()
    {
        test::OpenedCluster cluster(convert::buildCluster({}));
        configure(cluster);
        constexpr int count = model::heldAlertsMax + 8;
        for (int i = 0; i < count; ++i)
            fire(cluster.session(), "Alert" + std::to_string(i));
        cluster.runFor(2s);
        const auto node = viewOf(cluster.session(), "alertmanager-1");
        QVERIFY(node.hasUnlistedAlerts());
        QCOMPARE(node.alertsFiring, count);
    }
};

HALAB_TEST(HeldAlertsTest, "held_alerts")
#include "held_alerts_test.moc"
