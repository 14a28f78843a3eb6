// Tests parsing the HA-related settings out of Prometheus and Alertmanager configurations of any version.

#include "setup_texts.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;
using namespace halab::deploy;
using namespace std::chrono_literals;
namespace texts = halab::test::deployed;

class SetupTest : public QObject {
    Q_OBJECT

    static PrometheusSetup setupOf(std::vector<File> files)
    {
        Deployment deployment;
        auto& server = deployment.servers.emplace_back();
        server.kind = Kind::Prometheus;
        server.files = std::move(files);
        readSetups(deployment);
        return deployment.servers.front().prometheus.value_or(PrometheusSetup{});
    }

private Q_SLOTS:
    void aPrometheusOfAnyVersionIsRead()
    {
        const auto setup = setupOf({texts::file("/etc/prometheus/prometheus.yml", texts::prometheusText)});
        QCOMPARE(setup.scrapeInterval, Duration(15s));
        QCOMPARE(setup.evaluationInterval, Duration(1min));
        QCOMPARE(setup.externalLabels.at("replica").value, std::string("${HOSTNAME}"));
        QCOMPARE(setup.externalLabels.at("replica").place.line, 4);
        QVERIFY(setup.externalLabels.at("replica").known);
        QVERIFY(setup.isAlertRelabellingKnown);
        QCOMPARE(setup.alertRelabelling.size(), std::size_t(1));
        QCOMPARE(setup.sendsTo.size(), std::size_t(1));

        QCOMPARE(setup.alertmanagers.size(), std::size_t(2));
        const auto& first = setup.alertmanagers.front();
        QCOMPARE(first.pathPrefix, std::string("/am"));
        QCOMPARE(first.targets.fixed.front().value, std::string("am-1:9093"));
        QCOMPARE(first.targets.fixed.front().place.line, 12);
        QVERIFY(!first.targets.fixed.back().known);
        const auto& second = setup.alertmanagers.back();
        QCOMPARE(second.targets.discovered.front().value, std::string("dns_sd_configs"));
        QVERIFY(!second.isAlertRelabellingKnown);

        QCOMPARE(setup.jobs.size(), std::size_t(1));
        QVERIFY(setup.jobs.front().isShare);
        QCOMPARE(setup.jobs.front().interval, std::optional<Duration>(1min));
    }

    void rulesAndJobsComeFromTheFilesBeside()
    {
        const std::string rules =
            "groups: [{name: g, rules: [{alert: A, expr: up == 0, for: 2m, labels: {severity: page}},"
            " {record: r, expr: sum(up)}]}]\n";
        const auto setup = setupOf({texts::file("/etc/prometheus/prometheus.yml", texts::prometheusText),
            texts::file("/etc/prometheus/rules/a.yml", rules), texts::file("/etc/prometheus/rules/deep/b.yml", rules),
            texts::file("/etc/prometheus/more.yml", rules),
            texts::file("/etc/prometheus/jobs/x.yml",
                "scrape_configs: [{job_name: x, static_configs: [{targets: [a:1]}]}]\n")});
        QCOMPARE(setup.alerts.size(), std::size_t(2));
        QCOMPARE(setup.alerts.front().holds, std::optional<Duration>(2min));
        QCOMPARE(setup.alerts.front().labels.at("severity"), std::string("page"));
        QCOMPARE(setup.alerts.front().place.file, std::string("a.yml"));
        QCOMPARE(setup.recordings, std::set<std::string>{"r = sum(up)"});
        QVERIFY(setup.areRulesKnown);
        QCOMPARE(setup.missingRuleFiles.size(), std::size_t(1));
        QCOMPARE(setup.missingRuleFiles.front().value, std::string("gone.yml"));
        QCOMPARE(setup.jobs.back().name.value, std::string("x"));
        QVERIFY(setup.areJobsKnown);
    }

    void whatIsMountedFromElsewhereIsNotMissing()
    {
        std::vector<File> files{texts::file("/etc/prometheus/prometheus.yml", "rule_files: [rules/a.yml]\n")};
        files.push_back({.path = "/etc/prometheus/rules",
            .document = {.text = {}, .place = {}, .root = nullptr, .known = false},
            .mount = {}});
        const auto setup = setupOf(std::move(files));
        QVERIFY(setup.missingRuleFiles.empty());
        QVERIFY(!setup.areRulesKnown);
    }

    void anAlertmanagerOfAnyVersionIsRead()
    {
        const auto setup = readAlertmanagerSetup(texts::document(texts::alertmanagerText, "a.yml"));
        QCOMPARE(setup.route.repeatInterval, Duration(24h));
        QCOMPARE(setup.route.repeatIntervalPlace.line, 4);
        const auto& teams = setup.route.routes.back();
        QCOMPARE(teams.repeatInterval, Duration(24h));
        QCOMPARE(teams.groupInterval, Duration(1min));
        QCOMPARE(teams.groupBy, std::vector<std::string>{"job"});
        QCOMPARE(setup.receiver("pager")->integrations.front().timeout, std::optional<Duration>(5s));
        QCOMPARE(setup.receiver("teams")->integrations.front().type, std::string("msteamsv2"));
        QVERIFY(setup.receiver("all")->integrations.empty());
        QVERIFY(setup.receiver("nobody") == nullptr);
    }

    void alertsFindTheirRoutes_data()
    {
        QTest::addColumn<QStringList>("labels");
        QTest::addColumn<QString>("receivers");
        QTest::newRow("nobody's") << QStringList{} << "all";
        QTest::newRow("goes on") << QStringList{"severity", "page", "team", "a"} << "pager teams";
        QTest::newRow("one only") << QStringList{"severity", "page"} << "pager";
        QTest::newRow("excluded") << QStringList{"severity", "none", "team", "b"} << "all";
    }
    void alertsFindTheirRoutes()
    {
        QFETCH(const QStringList, labels);
        std::map<std::string, std::string> set;
        for (qsizetype i = 0; i + 1 < labels.size(); i += 2)
            set[labels[i].toStdString()] = labels[i + 1].toStdString();
        const auto setup = readAlertmanagerSetup(texts::document(texts::alertmanagerText, "a.yml"));
        QStringList found;
        for (const Route* route : setup.routesOf(set))
            found << QString::fromStdString(route->receiver.value);
        QTEST(found.join(' '), "receivers");
    }
};

HALAB_TEST(SetupTest, "setup")

#include "setup_test.moc"
