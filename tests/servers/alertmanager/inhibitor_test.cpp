// Tests which alerts an inhibition rule mutes. Also checks `inhibitedBy` in the Marker, which provides the alert status
// for the API.

#include "alertmanager/inhibit/inhibitor.h"
#include "host/world.h"
#include "support/registry.h"

class InhibitorTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void mutesTargetUntilSourceResolves_data()
    {
        QTest::addColumn<QString>("severity");
        QTest::addColumn<QString>("job");
        QTest::addColumn<bool>("muted");
        const auto row = [](const char* name, const char* severity, const char* job, bool muted) {
            QTest::newRow(name) << severity << job << muted;
        };
        row("target", "warning", "app", true);
        row("equal label differs", "warning", "db", false);
        row("equal label is missing", "warning", "", false);
        row("not a target", "info", "app", false);
    }
    static void mutesTargetUntilSourceResolves()
    {
        namespace am = halab::alertmanager;
        using std::chrono::minutes;
        QFETCH(const QString, severity);
        QFETCH(const QString, job);
        QFETCH(const bool, muted);
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "alertmanager-1", .publishedPorts = {}, .mountedFiles = {}});
        halab::exposition::Registry metrics;
        am::Marker marker(metrics, am::defaultRelease());
        am::AlertStore store(host, minutes{30}, marker, metrics, {.traits = am::defaultRelease()});
        const auto config = am::loadConfig(
            "route: {receiver: team}\nreceivers: [{name: team}]\ninhibit_rules:\n"
            "- {source_matchers: [severity=critical], target_matchers: [severity=warning], equal: [job]}\n",
            "alertmanager.yml", am::defaultRelease());
        QVERIFY(config);
        am::Inhibitor inhibitor(host, config->inhibitRules, store, marker, am::defaultRelease());
        am::Alert source;
        source.labels = {{"severity", "critical"}, {"job", "app"}};
        source.startsAt = source.updatedAt = {world->now(), 0};
        source.endsAt = {world->now() + minutes{1}, 0};
        store.put(source);

        const halab::model::Labels target{{"severity", severity.toStdString()}, {"job", job.toStdString()}};
        QCOMPARE(inhibitor.mutes(target).has_value(), muted);
        QCOMPARE(marker.status(target.fingerprint()).inhibitedBy.empty(), !muted);

        world->runUntil([] { return false; }, minutes{2});
        QVERIFY(!inhibitor.mutes(target));
        QVERIFY(marker.status(target.fingerprint()).inhibitedBy.empty());
    }
};

HALAB_TEST(InhibitorTest, "inhibitor")
#include "inhibitor_test.moc"
