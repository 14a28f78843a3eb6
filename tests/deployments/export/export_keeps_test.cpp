// Tests that an export keeps the addresses, names and results of its input, although the platform or release changes.

#include "deploy/operator_inputs.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class ExportKeepsTest : public QObject {
    Q_OBJECT

    static QString exportedText(const FileTextsByPath& files, const char* target, const char* path)
    {
        return QString::fromStdString(textsOf(exportFiles(files, target).value()).at(path));
    }

    static FileTextsByPath pairWithRules(const std::string& rules)
    {
        return composePairFiles({.prometheusConfig = "rule_files: [rules.yml]\n", .rules = rules});
    }

private Q_SLOTS:
    static void adaptsBucketBoundsToPrometheus3_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::newRow("a{le=\"1\"}") << "a{le=~\"1|1.0\"}";
        QTest::newRow("a{job=\"b\", le!=\"5\"} / a{quantile=\"1\"}")
            << "a{job=\"b\", le!~\"5|5.0\"} / a{quantile=~\"1|1.0\"}";
        QTest::newRow("a{le=~\"1|2.5\"}") << "a{le=~\"1|2.5|1.0\"}";
        QTest::newRow("a{le=\"1000000\"}") << "a{le=~\"1000000|1e[+]06\"}";
        QTest::newRow("\"a{le=\\\"1\\\"}\"") << "\"a{le=~\\\"1|1.0\\\"}\"";
        for (const char* unchanged : {"a{le=\"0.5\"}", "a{le=\"+Inf\"}", "a{table=\"1\"}", "a{le=~\"1|1.0\"}"})
            QTest::newRow(unchanged) << unchanged;
    }
    static void adaptsBucketBoundsToPrometheus3()
    {
        QFETCH(const QString, expected);
        const auto files = pairWithRules(
            std::string("groups:\n- name: a\n  rules:\n  - alert: Slow\n    expr: ") + QTest::currentDataTag() + "\n");
        const QString rules =
            textsOf(exportFiles(files, "compose", newestReleases("compose")).value())["conf/rules.yml"].c_str();
        QVERIFY2(rules.contains("expr: " + expected + "\n"), qPrintable(rules));
    }

    static void movesGroupLabelsIntoRulesForDebian()
    {
        const auto files = pairWithRules("groups:\n- name: a\n  labels: {team: db, tier: back}\n  rules:\n"
                                         "  - {alert: One, expr: a > 1}\n"
                                         "  - alert: Two\n    expr: a > 2\n    labels:\n      tier: front\n");
        const auto exported = exports::readExportBack(exportFiles(files, "debian").value());
        std::map<std::string, std::string> labels;
        for (const auto& alert :
            exported.deployment.serversOfKind(deploy::ServerKind::Prometheus).at(0)->prometheus->alerts)
            if (alert.labels.contains("team"))
                labels[alert.name.value] = alert.labels.at("team") + " " + alert.labels.at("tier");
        QVERIFY((labels == std::map<std::string, std::string>{{"One", "db back"}, {"Two", "db front"}}));
    }

    static void keepsMachineAddresses_data()
    {
        QTest::addColumn<QString>("path");
        QTest::newRow("compose-two-machines") << "machine-2.env";
        QTest::newRow("debian") << "machine-2/etc/default/prometheus";
    }
    static void keepsMachineAddresses()
    {
        QFETCH(const QString, path);
        exports::ExportOptions options;
        options.machineAddresses = {"10.1.0.7", "10.1.0.5"};
        const auto first = textsOf(exportFiles(composePairFiles({}), QTest::currentDataTag(), options).value());
        QVERIFY(exportedText(first, QTest::currentDataTag(), qPrintable(path)).contains("10.1.0.5"));
    }

    static void keepsShardsOrRefuses()
    {
        const FileTextsByPath files{{"values.yaml", "prometheus:\n  prometheusSpec: {shards: 2, replicas: 2}\n"}};
        for (const auto& [target, path] : {std::pair("helm", "values.yaml"), {"operator", "prometheus.yaml"}})
            QVERIFY2(exportedText(files, target, path).contains(QRegularExpression("replicas: 2\n[^$]*shards: 2\n")),
                target);
        const auto exported = exportFiles(files, "compose");
        QVERIFY(!exported && exported.error().message.contains("2 shards"));
    }

    static void keepsIntervalsOfHeartbeatAndNamesOfZones()
    {
        auto deployment = readLabDeployment("lose-one-prometheus").value();
        for (deploy::DeployedServer& server : deployment.servers) {
            const bool isFirst = server.name.ends_with('1');
            server.placement = {.machine = isFirst ? "北" : "南", .zone = isFirst ? "東京" : "大阪"};
            server.placement.source = deploy::ServerPlacement::Source::Design;
            if (server.kind == deploy::ServerKind::Alertmanager)
                server.files.front().document =
                    deploy::makeDocument("route:\n  receiver: a\n  repeat_interval: 5m\n  routes:\n"
                                         "  - {receiver: b, matchers: [alertname=Watchdog]}\nreceivers:\n"
                                         "- {name: a, webhook_configs: [{url: 'http://webhook:8080/'}]}\n"
                                         "- {name: b, webhook_configs: [{url: 'http://webhook:8080/beat'}]}\n",
                        {});
        }
        const auto texts = textsOf(
            exports::exportDeployment(deployment, *exports::findExportTarget("compose-two-machines"), {}).value());
        QVERIFY(texts.at("南.env").contains("AVAILABILITY_ZONE=大阪\n"));
        const std::string& routes = texts.at("conf/alertmanager.yml");
        QVERIFY2(routes.contains("[alertname=Watchdog], repeat_interval: 5m}"), routes.c_str());
    }

    static void addsEqualRulesToServersWithDifferentJobs_data()
    {
        QTest::addColumn<QString>("job"); // %1 is the other Prometheus
        QTest::addColumn<bool>("labelsDiffer");
        QTest::newRow("plain") << "{job_name: partner, static_configs: [{targets: ['%1:9090']}]}" << false;
        QTest::newRow("own name") << "{job_name: %1, static_configs: [{targets: ['%1:9090']}]}" << true;
        QTest::newRow("fixed instance") << "{job_name: partner, static_configs: [{targets: ['%1:9090']}], "
                                           "relabel_configs: [{target_label: instance, replacement: %1}]}"
                                        << true;
    }
    static void addsEqualRulesToServersWithDifferentJobs()
    {
        QFETCH(const QString, job);
        QFETCH(const bool, labelsDiffer);
        FileTextsByPath files{{"compose.yaml", "services:\n  am:\n    image: prom/alertmanager:v0.28.1\n"}};
        files["compose.yaml"] += "    volumes: [./am.yml:/etc/alertmanager/alertmanager.yml]\n";
        files["am.yml"] = "route: {receiver: a}\nreceivers: [{name: a, webhook_configs: [{url: 'http://a/'}]}]\n";
        for (const auto& [name, other] : {std::pair<std::string, QString>("north", "south"), {"south", "north"}}) {
            files["compose.yaml"] += "  " + name + ":\n    image: prom/prometheus:v2.53.0\n";
            files["compose.yaml"] += "    volumes: [./" + name + ".yml:/etc/prometheus/prometheus.yml]\n";
            files[name + ".yml"] = "alerting:\n  alertmanagers:\n  - static_configs: [{targets: ['am:9093']}]\n"
                                   "scrape_configs:\n- " +
                job.arg(other).toStdString() + "\n";
        }
        for (const char* target : {"debian", "compose"}) {
            const auto exported = exportFiles(files, target).value();
            std::vector<std::string> rules;
            for (const auto& [path, text] : textsOf(exported))
                if (path.ends_with("/ha.yml"))
                    rules.push_back(text);
            QCOMPARE(rules.size(), 2U);
            QCOMPARE(firstDifference(rules[0], rules[1]), "");
            QCOMPARE(joined(exported.newErrors), std::string());
            QCOMPARE(joined(exported.omissionNotes).contains("can notify twice"), labelsDiffer);
        }
    }

    static void namesServersOfAddedJobOnDebian()
    {
        const QString text = exportedText(composePairFiles({}), "debian", "machine-1/etc/prometheus/prometheus.yml")
                                 .section("job_name: high-availability", 1);
        QVERIFY2(text.contains(QRegularExpression(R"(- 192.0.2.12:9093\s+labels:\s+instance: \W?[a-z][\w-]+:9093)")),
            qPrintable(text));
        QVERIFY2(!text.contains("__address__"), qPrintable(text)); // a rule would repeat the example address
    }

    static void reloadStoresSecretsAgain()
    {
        const QString readme = exportedText(composePairFiles({}), "operator", "README.md");
        QVERIFY(readme.section("## Reload", 1).section("\n## ", 0, 0).contains("--from-file=secrets/alertmanager/"));
    }
};

HALAB_TEST(ExportKeepsTest, "export_keeps")
#include "export_keeps_test.moc"
