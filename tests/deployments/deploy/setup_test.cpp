// Tests parsing the HA-related settings out of Prometheus and Alertmanager configurations. The parser must tolerate
// keys of other releases.

#include "setup_texts.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;
using namespace halab::deploy;
using namespace std::chrono_literals;
namespace texts = halab::test::deployed;

class SetupTest : public QObject {
    Q_OBJECT

    static PrometheusSetup parsePrometheusSetup(std::vector<ServerFile> files)
    {
        Deployment deployment;
        auto& server = deployment.servers.emplace_back();
        server.kind = ServerKind::Prometheus;
        server.files = std::move(files);
        readSetups(deployment);
        return deployment.servers.front().prometheus.value_or(PrometheusSetup{});
    }

private Q_SLOTS:
    void parsesPrometheusConfigOfAnyVersion()
    {
        const auto setup =
            parsePrometheusSetup({texts::makeYamlFile("/etc/prometheus/prometheus.yml", texts::prometheusConfig)});
        QCOMPARE(setup.scrapeInterval, Duration(15s));
        QCOMPARE(setup.evaluationInterval, Duration(1min));
        QCOMPARE(setup.externalLabels.at("replica").value, std::string("${HOSTNAME}"));
        QCOMPARE(setup.externalLabels.at("replica").location.line, 4);
        QVERIFY(setup.externalLabels.at("replica").known);
        QVERIFY(setup.isAlertRelabellingKnown);
        QCOMPARE(setup.alertRelabelling.size(), std::size_t(1));
        QCOMPARE(setup.remoteWriteLocations.size(), std::size_t(1));

        QCOMPARE(setup.alertmanagers.size(), std::size_t(2));
        const auto& first = setup.alertmanagers.front();
        QCOMPARE(first.pathPrefix, std::string("/am"));
        QCOMPARE(first.targets.staticTargets.front().value, std::string("am-1:9093"));
        QCOMPARE(first.targets.staticTargets.front().location.line, 12);
        QVERIFY(!first.targets.staticTargets.back().known);
        const auto& second = setup.alertmanagers.back();
        QCOMPARE(second.targets.discoveryKeys.front().value, std::string("dns_sd_configs"));
        QVERIFY(!second.isAlertRelabellingKnown);

        QCOMPARE(setup.jobs.size(), std::size_t(1));
        QVERIFY(setup.jobs.front().isSharded);
        QCOMPARE(setup.jobs.front().interval, std::optional<Duration>(1min));
    }

    void loadsRulesAndJobsFromReferencedFiles()
    {
        const std::string rules =
            "groups: [{name: g, rules: [{alert: A, expr: up == 0, for: 2m, labels: {severity: page}},"
            " {record: r, expr: sum(up)}]}]\n";
        const auto setup =
            parsePrometheusSetup({texts::makeYamlFile("/etc/prometheus/prometheus.yml", texts::prometheusConfig),
                texts::makeYamlFile("/etc/prometheus/rules/a.yml", rules),
                texts::makeYamlFile("/etc/prometheus/rules/deep/b.yml", rules),
                texts::makeYamlFile("/etc/prometheus/more.yml", rules),
                texts::makeYamlFile("/etc/prometheus/jobs/x.yml",
                    "scrape_configs: [{job_name: x, static_configs: [{targets: [a:1]}]}]\n")});
        QCOMPARE(setup.alerts.size(), std::size_t(2));
        QCOMPARE(setup.alerts.front().forDuration, std::optional<Duration>(2min));
        QCOMPARE(setup.alerts.front().labels.at("severity"), std::string("page"));
        QCOMPARE(setup.alerts.front().location.file, std::string("a.yml"));
        QCOMPARE(setup.recordingRules, std::set<std::string>{"r = sum(up)"});
        QVERIFY(setup.areRulesKnown);
        QCOMPARE(setup.missingRuleFiles.size(), std::size_t(1));
        QCOMPARE(setup.missingRuleFiles.front().value, std::string("gone.yml"));
        QCOMPARE(setup.jobs.back().name.value, std::string("x"));
        QVERIFY(setup.areJobsKnown);
    }

    void ruleFileInUnreadableMountIsNotMissing()
    {
        std::vector<ServerFile> files{
            texts::makeYamlFile("/etc/prometheus/prometheus.yml", "rule_files: [rules/a.yml]\n")};
        files.push_back({.path = "/etc/prometheus/rules",
            .document = {.text = {}, .location = {}, .root = nullptr, .known = false},
            .mountLocation = {}});
        const auto setup = parsePrometheusSetup(std::move(files));
        QVERIFY(setup.missingRuleFiles.empty());
        QVERIFY(!setup.areRulesKnown);
    }

    void parsesAlertmanagerConfigOfAnyVersion()
    {
        const auto setup = readAlertmanagerSetup(texts::parseYamlDocument(texts::alertmanagerConfig, "a.yml"));
        QCOMPARE(setup.route.repeatInterval, Duration(24h));
        QCOMPARE(setup.route.repeatIntervalLocation.line, 4);
        const auto& teams = setup.route.routes.back();
        QCOMPARE(teams.repeatInterval, Duration(24h));
        QCOMPARE(teams.groupInterval, Duration(1min));
        QCOMPARE(teams.groupBy, std::vector<std::string>{"job"});
        QCOMPARE(setup.receiver("pager")->integrations.front().timeout, std::optional<Duration>(5s));
        QCOMPARE(setup.receiver("teams")->integrations.front().type, std::string("msteamsv2"));
        QVERIFY(setup.receiver("all")->integrations.empty());
        QVERIFY(setup.receiver("nobody") == nullptr);
    }

    void matchesAlertsToRoutes_data()
    {
        QTest::addColumn<QStringList>("labels");
        QTest::addColumn<QString>("receivers");
        QTest::newRow("nobody's") << QStringList{} << "all";
        QTest::newRow("goes on") << QStringList{"severity", "page", "team", "a"} << "pager teams";
        QTest::newRow("one only") << QStringList{"severity", "page"} << "pager";
        QTest::newRow("excluded") << QStringList{"severity", "none", "team", "b"} << "all";
    }
    void matchesAlertsToRoutes()
    {
        QFETCH(const QStringList, labels);
        std::map<std::string, std::string> labelSet;
        for (qsizetype i = 0; i + 1 < labels.size(); i += 2)
            labelSet[labels[i].toStdString()] = labels[i + 1].toStdString();
        const auto setup = readAlertmanagerSetup(texts::parseYamlDocument(texts::alertmanagerConfig, "a.yml"));
        QStringList receivers;
        for (const DeployedRoute* route : setup.matchingRoutes(labelSet))
            receivers << QString::fromStdString(route->receiver.value);
        QTEST(receivers.join(' '), "receivers");
    }
};

HALAB_TEST(SetupTest, "setup")

#include "setup_test.moc"
