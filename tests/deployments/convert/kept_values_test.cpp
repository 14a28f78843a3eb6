// Tests that the user's settings are preserved in a generated cluster and in an export, or that the change is reported.

#include "convert/cluster.h"
#include "export/export_support.h"
#include "support/registry.h"

#include <QTemporaryDir>

#include <algorithm>

using namespace halab;
using namespace halab::test;

class KeptValuesTest : public QObject {
    Q_OBJECT

    static deploy::Deployment userDeployment()
    {
        return deploy::readDeployment(std::map<std::string, std::string>{{"compose.yaml", R"(services:
  prometheus:
    image: prom/prometheus:v2.45.0
    command: ['--config.file=/etc/prometheus/prometheus.yml', '--web.external-url=https://metrics.example.org/prom']
    volumes: ['./prometheus.yml:/etc/prometheus/prometheus.yml', './rules.yml:/etc/prometheus/rules.yml']
  alertmanager:
    image: prom/alertmanager:v0.27.0
    command: ['--config.file=/etc/alertmanager/alertmanager.yml', '--web.external-url=https://alerts.example.org/', '--cluster.peer-timeout=20s']
    volumes: ['./alertmanager.yml:/etc/alertmanager/alertmanager.yml']
)"},
                                          {"prometheus.yml", R"(rule_files: [rules.yml]
alerting: {alertmanagers: [{static_configs: [{targets: ['alertmanager:9093']}]}]}
scrape_configs:
- job_name: self
  static_configs: [{targets: ['localhost:9090']}]
)"},
                                          {"rules.yml", R"(groups:
- name: a
  rules:
  - alert: Down
    expr: up == 0
    for: 5m
    labels: {severity: critical}
)"},
                                          {"alertmanager.yml", R"(route:
  receiver: team
  group_wait: 7s
  group_interval: 2m
  routes:
  - matchers: ['severity = "critical"']
    receiver: team
receivers:
- name: team
  webhook_configs: [{url: 'https://pager.example.org/'}]
)"}}).deployment;
    }

    static std::string concatenateFiles(const exports::ExportResult& exported)
    {
        std::string out;
        for (const auto& [name, text] : textsOf(exported))
            out += name + ":\n" + text;
        return out;
    }

private Q_SLOTS:
    void everyTargetPreservesUserSettings_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<bool>("isSaved");
        for (const auto& target : exports::exportTargets())
            for (const bool isSaved : {false, true})
                QTest::addRow("%s%s", target.name.data(), isSaved ? ", from a saved cluster" : "")
                    << target.name.data() << isSaved;
    }
    void everyTargetPreservesUserSettings()
    {
        QFETCH(QString, target);
        QFETCH(bool, isSaved);
        auto deployment = userDeployment();
        if (isSaved) {
            const QTemporaryDir folder;
            const auto cluster = convert::makeClusterFiles(deployment, "compose.yaml");
            QVERIFY2(cluster, cluster ? "" : cluster.error().toString().c_str());
            const auto machine = makeMachineHost();
            auto& disk = machine->host().disk();
            QVERIFY(convert::writeCluster(disk, folder.path().toStdString(), *cluster));
            const auto reloaded = convert::readLabFolder(disk, folder.path().toStdString());
            QVERIFY2(reloaded, reloaded ? "" : reloaded.error().toString().c_str());
            deployment = *reloaded;
        }
        const auto exported =
            exports::exportDeployment(deployment, *exports::findExportTarget(target.toStdString()), {});
        QVERIFY2(exported, exported ? "" : exported.error().toString().c_str());
        const auto text = concatenateFiles(*exported);
        const auto has = [&](const char* part) { return text.contains(part); };
        QVERIFY2(has("https://alerts.example.org/") && has("https://metrics.example.org/prom"), text.c_str());
        QVERIFY2(has("group_wait: 7s") && has("group_interval: 2m"), text.c_str());
        QVERIFY2(has("severity: critical") && !has("severity: page") && !has("severity=page"), text.c_str());
        QVERIFY2(has(target == "operator" || target == "helm" ? "clusterPeerTimeout: " : "--cluster.peer-timeout="),
            text.c_str());
        if (!isSaved)
            QVERIFY2(has("v0.27.0") && has("v2.45.0") && !has("v3.13"), text.c_str());
    }

    /// A node emulates the closest supported release, and a note reports the difference.
    void usesClosestSupportedRelease()
    {
        const auto cluster = convert::makeClusterFiles(userDeployment(), "compose.yaml");
        QVERIFY(cluster);
        const auto& lab = cluster->files.at("lab.yaml");
        QVERIFY2(lab.contains("like: 0.28") && lab.contains("like: 2.53"), lab.c_str());
        const auto hasNote = [&](const char* part) {
            return std::ranges::any_of(
                cluster->notes, [&](const convert::ClusterNote& note) { return note.text.contains(part); });
        };
        QVERIFY(hasNote("You run Alertmanager 0.27. Here it runs as 0.28"));
        QVERIFY(hasNote("You run Prometheus 2.45. Here it runs as 2.53"));
    }
};

HALAB_TEST(KeptValuesTest, "kept_values")
#include "kept_values_test.moc"
