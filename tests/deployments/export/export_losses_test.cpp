// Tests that an export keeps the alerts and values of its input, or says that it does not. The limits of
// prometheus-operator in here were seen with the real one: see export_operator_test.cpp.

#include "deploy/operator_inputs.h"
#include "export/documents/summary.h"
#include "export/filled_secrets.h"
#include "export/targets/operator_translator.h"
#include "lint/linter.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;
using exports::AlertFate;

class ExportLossesTest : public QObject {
    Q_OBJECT

    static QString textOf(const exports::ExportResult& exported, const char* path)
    {
        return textsOf(exported).at(path).c_str();
    }

    /// Returns a pair with the alert CraneDown, whose `expression` may use the job cranes with these `settings`.
    static FileTextsByPath cranePair(const std::string& settings, const std::string& expression,
        const std::string& integration = "pagerduty_configs: [{routing_key: Kq7Zt2Lm9Xx2}]")
    {
        return composePairFiles({.prometheusConfig = "rule_files: [rules.yml]\nscrape_configs:\n- {job_name: cranes, " +
                settings + "}\n- {job_name: ferries, static_configs: [{targets: ['ferry.example:80']}]}\n",
            .alertmanagerConfig = "route: {receiver: crew}\nreceivers: [{name: crew, " + integration + "}]\n",
            .rules = "groups:\n- name: quay\n  rules:\n  - {record: 'quay:cranes', expr: 'sum(up{job=\"cranes\"})'}\n"
                     "  - {alert: CraneDown, expr: '" +
                expression + "'}\n"});
    }

    static FileTextsByPath edited(FileTextsByPath files, const std::string& before, const std::string& after)
    {
        for (auto& [path, text] : files)
            replaceAll(text, before, after);
        return files;
    }

private Q_SLOTS:
    void judgesAlert_data()
    {
        QTest::addColumn<FileTextsByPath>("files");
        QTest::addColumn<std::string>("target");
        QTest::addColumn<AlertFate>("fate");
        QTest::addColumn<QString>("reason");
        const auto row = [](const char* name, const FileTextsByPath& files, const char* target, AlertFate fate,
                             const char* reason = "") {
            QTest::newRow(name) << files << std::string(target) << fate << reason;
        };
        const std::string down = "up{job=\"cranes\"} == 0", fixed = "static_configs: [{targets: ['crane.example:80']}]",
                          consul = "consul_sd_configs: [{server: 'consul.example:8500'}]";
        row("static targets", cranePair(fixed, down), "debian", AlertFate::Kept);
        row("a discovery that Debian lacks", cranePair(consul, down), "debian", AlertFate::Lost, "consul_sd_configs");
        row("the same in a container", cranePair(consul, down), "compose", AlertFate::Kept);
        row("another job", cranePair(consul, "up{job=\"ferries\"} == 0"), "debian", AlertFate::Kept);
        row("any job", cranePair(consul, "load > 9"), "debian", AlertFate::MaybeLost, "cranes");
        row("the servers' metrics", cranePair(consul, "prometheus_ready == 0"), "debian", AlertFate::Kept);
        row("a recording rule", cranePair(consul, "quay:cranes < 1"), "debian", AlertFate::Lost, "cranes");
        row("outside Kubernetes", cranePair("kubernetes_sd_configs: [{role: pod}]", down), "compose", AlertFate::Lost,
            "kubernetes_sd_configs");
        row("Docker's socket", cranePair("docker_sd_configs: [{host: 'unix:///run/docker.sock'}]", down), "helm",
            AlertFate::Lost, "docker_sd_configs");
        row("a newer function", cranePair(fixed, "histogram_avg(load) > 1"), "debian", AlertFate::Lost, "the rule");
        row("a newer receiver", cranePair(fixed, down, "msteams_configs: [{webhook_url: 'https://a.example/b'}]"),
            "debian", AlertFate::Lost, "crew notifies nobody");
        row("a target on localhost", cranePair("static_configs: [{targets: ['localhost:9100']}]", down), "kubernetes",
            AlertFate::Waiting, "localhost:9100");
        for (const char* target : {"operator", "helm"}) {
            QTest::addRow("a monitor for %s", target)
                << operatorWithMonitorsFiles() << std::string(target) << AlertFate::Kept << "";
            QTest::addRow("the chart's monitor for %s", target)
                << chartWithMonitorsFiles() << std::string(target) << AlertFate::Kept << "";
        }
        const auto bridged = edited(edited(operatorWithMonitorsFiles(), "up{job=\"cranes\"}", "prometheus_ready"),
            "pagerduty_configs: [{", "pagerduty_configs: [{url: 'http://bridge:8060/', ");
        row("a Service's name in the cluster", bridged, "operator", AlertFate::Kept);
        row("a Service's name outside", bridged, "debian", AlertFate::Waiting, "bridge:8060");
        row("a monitor without an operator", operatorWithMonitorsFiles(), "kubernetes", AlertFate::Lost,
            "ServiceMonitor cranes");
        row("a job that may be the monitor's", edited(operatorWithMonitorsFiles(), "job=\"cranes\"", "job=\"lifts\""),
            "compose", AlertFate::MaybeLost, "cranes");
        row("a monitor's certificate",
            edited(operatorWithMonitorsFiles(), "port: metrics",
                "port: metrics, tlsConfig: {caFile: /etc/prometheus/secrets/a/b}"),
            "operator", AlertFate::Lost, "reads a file");
        row("the chart's exporter", edited(chartWithMonitorsFiles(), "up{job=\"cranes\"}", "node_load1"), "operator",
            AlertFate::Lost, "chart's own");
        const auto ownServers =
            edited(chartWithMonitorsFiles(), "job=\"cranes\"", "job=\"tower-kube-prometheus-stac-alertmanager\"");
        row("the servers' monitor", ownServers, "compose", AlertFate::Kept);
        row("the servers' monitor in another release", ownServers, "helm", AlertFate::Kept);
    }
    void judgesAlert()
    {
        QFETCH(const FileTextsByPath, files);
        QFETCH(const std::string, target);
        QFETCH(const AlertFate, fate);
        QFETCH(const QString, reason);
        const auto exported = exportWithFilledSecrets(files, target);
        const QString report = textOf(exported, "REPORT.md");
        QCOMPARE(exported.alertVerdicts.alerts.size(), 1U);
        const exports::AlertVerdict& verdict = exported.alertVerdicts.alerts.front();
        QVERIFY2(verdict.fate == fate && QString(verdict.reason.c_str()).contains(reason), qPrintable(report));
        QVERIFY(report.contains("`CraneDown`"));
        QCOMPARE(joined(exported.newErrors), std::string());
        if (fate >= AlertFate::MaybeLost) {
            const std::string firstLine = exports::summarizeExport(exported).front().text;
            QVERIFY2(firstLine.contains("1 of 1 alerts"), firstLine.c_str());
            QVERIFY(textOf(exported, "README.md").left(200).contains(firstLine.c_str()));
        }
    }

    void alertWaitsForTheSecretOfItsReceiver_data()
    {
        QTest::addColumn<std::string>("target");
        QTest::addColumn<std::string>("integration");
        QTest::newRow("an address") << std::string("compose")
                                    << std::string("webhook_configs: [{url: 'https://a.example/b'}]");
        for (const exports::ExportTarget& target : exports::exportTargets())
            QTest::addRow("a key for %s", std::string(target.name).c_str())
                << std::string(target.name) << std::string("pagerduty_configs: [{routing_key: Kq7Zt2Lm9Xx2}]");
    }
    void alertWaitsForTheSecretOfItsReceiver()
    {
        QFETCH(const std::string, target);
        QFETCH(const std::string, integration);
        const auto files = cranePair("static_configs: [{targets: ['crane.example:80']}]", "up == 0", integration);
        const auto verdict = exportFiles(files, target).value().alertVerdicts.alerts.at(0);
        QVERIFY2(verdict.fate == AlertFate::Waiting && verdict.reason.contains("crew"), verdict.reason.c_str());
    }

    void keepsRouteOfAlertThatOnlyLooksLikeHeartbeat_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("heartbeat");
        QTest::newRow("time() - beat > 60") << "DatabaseHeartbeatFailing"
                                            << "Watchdog";
        QTest::newRow("vector(time()) > 4000000000") << "LicenceEnds"
                                                     << "Watchdog";
        QTest::newRow("absent(beat)") << "Watchdog"
                                      << "PairWatchdog";
        QTest::newRow("vector(1)") << "StillHere"
                                   << "StillHere";
    }
    void keepsRouteOfAlertThatOnlyLooksLikeHeartbeat()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, heartbeat);
        const auto files =
            edited(cranePair("static_configs: [{targets: ['crane.example:80']}]", QTest::currentDataTag()), "CraneDown",
                name.toStdString());
        const QString routes = textOf(exportFiles(files, "compose").value(), "conf/alertmanager.yml");
        const auto isRouted = [&](const QString& alert) {
            return routes.contains(QRegularExpression("alertname\\W+" + alert + "\\b"));
        };
        QVERIFY2(isRouted(heartbeat) && isRouted(name) == (name == heartbeat), qPrintable(routes));
    }

    void onlyTheChartKeepsItsOwnAlerts()
    {
        QVERIFY(!exportFiles(chartWithMonitorsFiles(), "helm")->alertVerdicts.hasLosses());
        QVERIFY(exportFiles(chartWithMonitorsFiles(), "operator")->alertVerdicts.losesChartAlerts);
        const auto without = edited(chartWithMonitorsFiles(), "grafana:", "defaultRules: {create: false}\ngrafana:");
        QVERIFY(!exportFiles(without, "operator")->alertVerdicts.hasLosses());
    }

    /// The reader finds the team's monitor and rule in the export, exactly once each, and the export's own rules too.
    void keepsSelectors_data()
    {
        QTest::addColumn<FileTextsByPath>("files");
        QTest::addColumn<std::string>("target");
        const auto everything = edited(chartWithMonitorsFiles(), "{replicas: 2}",
            "{replicas: 2, ruleSelectorNilUsesHelmValues: false, serviceMonitorSelectorNilUsesHelmValues: false}");
        for (const char* target : {"operator", "helm"}) {
            QTest::addRow("labels, %s", target) << operatorWithMonitorsFiles() << std::string(target);
            QTest::addRow("release, %s", target) << chartWithMonitorsFiles() << std::string(target);
            QTest::addRow("everything, %s", target) << everything << std::string(target);
        }
    }
    void keepsSelectors()
    {
        QFETCH(const FileTextsByPath, files);
        QFETCH(const std::string, target);
        const auto exported = exportFiles(files, target).value();
        const auto readBack = exports::readExportBack(exported).deployment;
        const deploy::PrometheusSetup& setup =
            *readBack.serversOfKind(deploy::ServerKind::Prometheus).front()->prometheus;
        const auto nameOf = [](const auto& item) { return item.name.value; };
        QCOMPARE(std::ranges::count(setup.jobs, "cranes", nameOf), 1);
        QCOMPARE(std::ranges::count(setup.alerts, "CraneDown", nameOf), 1);
        QVERIFY(std::ranges::contains(setup.alerts, "Watchdog", nameOf));
        QVERIFY(textOf(exported, "selected-resources.yaml").contains("  name: cranes\n  namespace: quay\n"));
        const QString readme = textOf(exported, "README.md");
        QVERIFY(readme.contains("apply --server-side --filename selected-resources.yaml"));
        QVERIFY(!readme.section("## Remove", 1).contains("selected-resources"));
        if (target == "operator")
            QVERIFY(textOf(exported, "prometheus.yaml").contains("kind: ClusterRole\n"));
        const QString all = joined(textsOf(exported), "", [](const auto& file) {
            return file.first.ends_with(".yaml") ? file.second : "";
        }).c_str();
        QCOMPARE(all.contains("app: ferry"), files.contains("values.yaml"));
        QCOMPARE(all.contains("10.7.0.4"), files.contains("values.yaml") && target == "helm");
    }

    void namesWhatMonitorsNeed()
    {
        const auto files = edited(operatorWithMonitorsFiles(), "port: metrics",
            "port: '${PORT}', basicAuth: {password: {name: crane-login, key: password}}");
        const QString readme = textOf(exportFiles(files, "operator").value(), "README.md");
        for (const char* part :
            {"`quay/crane-login`. Without it, the operator skips the monitor `cranes`", "`${PORT}` is a variable"})
            QVERIFY2(readme.contains(part), qPrintable(readme));
    }

    void keepsRetentionOfTheFile_data()
    {
        QTest::addColumn<QStringList>("parts");
        QTest::newRow("debian") << QStringList{"retention.time=1y", "retention.size=80GB"};
        QTest::newRow("compose") << QStringList{"retention.time=1y", "retention.size=80GB"};
        QTest::newRow("kubernetes") << QStringList{"retention.time=1y", "storage: 100Gi"};
        QTest::newRow("operator") << QStringList{"retention: 1y", "retentionSize: 80GB"};
        QTest::newRow("helm") << QStringList{"retention: 1y", "retentionSize: 80GB"};
    }
    void keepsRetentionOfTheFile()
    {
        QFETCH(const QStringList, parts);
        const auto exported =
            exportFiles(composePairFiles({.prometheusFlags = ", '--storage.tsdb.retention.time=3d'",
                            .prometheusConfig = "storage:\n  tsdb:\n    retention: {time: 1y, size: 80GB}\n"}),
                QTest::currentDataTag(), newestReleases(QTest::currentDataTag()))
                .value();
        const QString all = joined(textsOf(exported), "", [](const auto& file) { return file.second; }).c_str();
        for (const QString& part : parts)
            QVERIFY2(all.contains(part), qPrintable(part + all));
        QVERIFY2(!all.contains("=3d") && !textOf(exported, "REPORT.md").contains("retention"), qPrintable(all));
    }

    void keepsValuesOfTheSingleChart()
    {
        const FileTextsByPath files{{"values.yaml",
            "server:\n  retention: 400d\n  baseURL: https://eye.example/\n"
            "  persistentVolume: {size: 500Gi}\n  resources: {limits: {memory: 9Gi}}\nserverFiles: {}\n"}};
        const QString text = textOf(exportFiles(files, "operator").value(), "prometheus.yaml");
        for (const char* part : {"retention: 400d", "https://eye.example/", "storage: 500Gi", "memory: 9Gi"})
            QVERIFY2(text.contains(part), qPrintable(part + text));
    }

    /// Each input has a setting that no reader knows, and a secret beside it.
    void listsUnknownValue_data()
    {
        QTest::addColumn<FileTextsByPath>("files");
        const std::string unknown = "lantern: {colour: amber, password: Kq7Zt2Lm9Xz1}";
        const auto pair = composePairFiles({});
        const auto manifests = textsOf(exportLab("lose-one-prometheus", "kubernetes").value());
        QTest::newRow("service") << edited(pair, "    environment:", "    " + unknown + "\n    environment:");
        QTest::newRow("deploy") << edited(pair, "    environment:", "    deploy: {" + unknown + "}\n    environment:");
        QTest::newRow("variable") << edited(pair, "{REPLICA", "{LANTERN: amber, LANTERN_KEY: Kq7Zt2Lm9Xz1, REPLICA");
        QTest::newRow("configuration") << edited(
            pair, "scrape_configs:", "tracing: {" + unknown + "}\nscrape_configs:");
        QTest::newRow("docker run") << edited(textsOf(exportLab("lose-one-prometheus", "docker").value()),
            "--stop-timeout 60", "--log-opt=lantern=amber --log-opt=password=Kq7Zt2Lm9Xz1");
        QTest::newRow("systemd") << edited(textsOf(exportLab("lose-one-prometheus", "debian").value()), "RestartSec=5s",
            "Lantern=amber\nExecStartPre=curl -u pilot:Kq7Zt2Lm9Xz1 crane");
        QTest::newRow("container") << edited(manifests, "        args:", "        " + unknown + "\n        args:");
        QTest::newRow("StatefulSet") << edited(manifests, "  serviceName:", "  " + unknown + "\n  serviceName:");
        QTest::newRow("sidecar") << edited(manifests, "      containers:\n",
            "      containers:\n      - {name: lantern, image: amber, env: [{name: LANTERN_KEY, value: Kq7Zt2Lm9Xz1}], "
            "args: [--password, Kq7Zt2Lm9Xz1]}\n");
        QTest::newRow("resource") << edited(
            operatorWithMonitorsFiles(), "  retention:", "  " + unknown + "\n  retention:");
        QTest::newRow("nested field") << edited(operatorWithMonitorsFiles(), "  retention:",
            "  remoteWrite: [{url: 'https://store.example/', queueConfig: {" + unknown + "}}]\n  retention:");
        QTest::newRow("stack chart") << edited(chartWithMonitorsFiles(), "kubeEtcd:", unknown + "\nkubeEtcd:");
        QTest::newRow("single chart") << FileTextsByPath{
            {"values.yaml", "server: {" + unknown + ", persistentVolume: {enabled: true}}\nserverFiles: {}\n"}};
    }
    void listsUnknownValue()
    {
        QFETCH(const FileTextsByPath, files);
        const auto exported = exportFiles(files, "operator").value();
        const QString report = textOf(exported, "REPORT.md");
        QVERIFY2(report.contains("lantern", Qt::CaseInsensitive) && report.contains("amber"), qPrintable(report));
        for (const auto& [path, text] : textsOf(exported))
            QVERIFY2(!text.contains("Kq7Zt2Lm9Xz1"), text.c_str());
    }

    void chartGetsNoKeyThatTheOperatorRefuses()
    {
        const auto exported = exportFiles(everyReceiverFiles(), "helm").value();
        QCOMPARE(joined(exported.newErrors), std::string());
        const QString values = textOf(exported, "values.yaml");
        for (const char* part :
            {"retention: 469800s", "clusterGossipInterval: 200ms", "mattermost_configs: [{webhook_url: "})
            QVERIFY2(values.contains(part), part);
        QVERIFY(!values.contains("name: storm") && !values.contains("REPLACE-ME"));
        QVERIFY(textOf(exported, "REPORT.md").contains("`name` in alertmanager.yml"));
        QCOMPARE(textOf(exported, "README.md")
                     .count(" --set-file 'alertmanager.config.receivers[0].discord_configs[0].webhook_url="
                            "secrets/alertmanager/crew-webhook_url'"),
            2); // to install, and to upgrade
        QVERIFY(exported.trialPlan.unreachableReceivers.contains("crew"));

        auto files = textsOf(exported);
        replaceAll(files["values.yaml"], "discord_configs: [{webhook_url:", "discord_configs: [{webhook_url_file:");
        const auto findings = lint::checkDeployment(deploy::readDeployment(files));
        QCOMPARE(std::ranges::count(findings, "operator-refuses-key", &lint::CheckFinding::rule), 1);
        QVERIFY(
            textOf(exportFiles(everyReceiverFiles(), "operator").value(), "alertmanager.yaml").contains("name: storm"));
    }

    void splitsRulesThatAreTooLargeForOneResource()
    {
        const auto exported = exportFiles(thousandRulesFiles(20), "operator").value();
        QCOMPARE(joined(exported.newErrors), std::string());
        QCOMPARE(exported.alertVerdicts.count(AlertFate::Lost), 0U);
        for (const QString& resource : textOf(exported, "prometheus.yaml").split("\n---\n"))
            QVERIFY(static_cast<std::size_t>(resource.size()) < exports::ruleResourceSizeMax);
        const QString readme = textOf(exported, "README.md");
        QCOMPARE(readme.count("kubectl apply --server-side"), readme.count("kubectl apply"));
        QVERIFY(joined(exportFiles(thousandRulesFiles(1), "helm")->newErrors).contains("berths-0"));
        const auto doubled = edited(thousandRulesFiles(20), "description: ", "description: " + std::string(500, 'y'));
        QVERIFY(joined(exportFiles(doubled, "kubernetes")->newErrors).contains("1 MiB"));
    }
};

HALAB_TEST(ExportLossesTest, "export_losses")
#include "export_losses_test.moc"
