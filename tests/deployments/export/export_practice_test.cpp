// Tests what an export preserves from an existing deployment (targets, services, intervals) and what it omits, such as
// secrets.

#include "export/export_support.h"
#include "export/review/missing_values.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace {

/// Returns a Compose deployment with one Alertmanager, one Prometheus and a user's own service named "bridge". The
/// arguments are the contents of alertmanager.yml and prometheus.yml.
FileTextsByPath deploymentWith(const std::string& alertmanager, const std::string& prometheus)
{
    return {{"compose.yaml",
                "services:\n  horn:\n    image: prom/alertmanager:v0.28.1\n    volumes: ['./horn:/etc/alertmanager']\n"
                "  eye:\n    image: prom/prometheus:v3.5.0\n    volumes: ['./eye:/etc/prometheus']\n"
                "  bridge: {image: example/bridge}\n"},
        {"horn/alertmanager.yml", alertmanager}, {"eye/prometheus.yml", prometheus}};
}

const std::string bridgeRouteYaml = "route: {receiver: crew}\nreceivers:\n- name: crew\n"
                                    "  webhook_configs: [{url: 'http://bridge:9095/'}]\n";

exports::ExportResult exportOrAbort(const FileTextsByPath& texts, const std::string& target)
{
    auto result =
        exports::exportDeployment(deploy::readDeployment(texts).deployment, *exports::findExportTarget(target), {});
    if (!result)
        qFatal("%s", result.error().toString().c_str());
    return std::move(*result);
}

/// Concatenates all exported files, each preceded by its name.
std::string concatenateExport(const exports::ExportResult& result)
{
    std::string out;
    for (const auto& [name, text] : textsOf(result))
        out += "== " + name + "\n" + text;
    return out;
}

} // namespace

class ExportPracticeTest : public QObject {
    Q_OBJECT

    static void addRowPerTarget()
    {
        QTest::addColumn<QString>("target");
        for (const auto& target : exports::exportTargets())
            QTest::newRow(target.name.data()) << target.name.data();
    }

private Q_SLOTS:
    void includesFileDiscoveryTargetLists_data() { addRowPerTarget(); }
    void includesFileDiscoveryTargetLists()
    {
        QFETCH(QString, target);
        auto texts = deploymentWith(bridgeRouteYaml,
            "scrape_configs:\n- job_name: piers\n  file_sd_configs: [{files: ['lists/*.yml']}]\n"
            "- job_name: boats\n  file_sd_configs: [{files: [/srv/boats.json]}]\n");
        texts["eye/lists/north.yml"] = "# the north side\n- targets: ['198.51.100.7:9100']\n";
        const auto result = exportOrAbort(texts, target.toStdString());
        const auto allText = concatenateExport(result);
        QVERIFY2(allText.contains("- targets: ['198.51.100.7:9100']"), allText.c_str());
        QVERIFY2(allText.contains("# the north side"), allText.c_str());
        QVERIFY(exports::findValueAt(result.missingValues, "/srv/boats.json"));
        if (target == "operator" || target == "helm") {
            const std::string name = target == "helm" ? "prometheus-monitoring-targets" : "prometheus-ha-targets";
            QVERIFY2(allText.contains("- " + name + "\n"), allText.c_str());
            QVERIFY2(allText.contains("/etc/prometheus/configmaps/" + name + "/lists-*.yml"), allText.c_str());
            QVERIFY2(allText.contains("  lists-north.yml: |"), allText.c_str());
        }
    }

    /// The "operator" and "helm" exports split scrape jobs and rules into Prometheus Operator resources. This must work
    /// for YAML lists in both block and flow style.
    void handlesFlowStyleLists_data()
    {
        QTest::addColumn<QString>("target");
        QTest::newRow("operator") << "operator";
        QTest::newRow("helm") << "helm";
    }
    void handlesFlowStyleLists()
    {
        QFETCH(QString, target);
        auto texts = deploymentWith(bridgeRouteYaml,
            "rule_files: [rules.yml]\nscrape_configs: [{job_name: piers, honor_labels: true, "
            "static_configs: [{targets: ['198.51.100.7:9100']}]}]\n");
        texts["eye/rules.yml"] = "groups: [{name: tide, rules: [{alert: TideIsHigh, expr: 'tide > 4', for: 5m}]}]\n";
        const auto allText = concatenateExport(exportOrAbort(texts, target.toStdString()));
        QVERIFY2(allText.contains("alert: TideIsHigh"), allText.c_str());
        QVERIFY2(allText.contains("198.51.100.7:9100"), allText.c_str());
        for (const auto& [name, text] : textsOf(exportOrAbort(texts, "helm")))
            QVERIFY2(!name.ends_with(".yaml") || yaml::load(text, name, yaml::Dialect::GoV2), text.c_str());
    }

    void doesNotReplaceUserServiceWithMock_data() { addRowPerTarget(); }
    void doesNotReplaceUserServiceWithMock()
    {
        QFETCH(QString, target);
        const auto result =
            exportOrAbort(deploymentWith(bridgeRouteYaml, "scrape_configs: []\n"), target.toStdString());
        const auto allText = concatenateExport(result);
        QVERIFY2(allText.contains("http://bridge:9095/"), allText.c_str());
        QVERIFY2(!allText.contains("\n  bridge:\n"), allText.c_str());
        QVERIFY(exports::findValueAt(result.missingValues, "bridge:9095"));
    }

    /// Checks that every export target replaces DNS discovery of the exported servers. Names such as "tasks.horn"
    /// resolve only inside a Docker Swarm.
    void replacesDnsDiscoveryOfExportedServers_data() { addRowPerTarget(); }
    void replacesDnsDiscoveryOfExportedServers()
    {
        QFETCH(QString, target);
        const FileTextsByPath texts{{"stack.yml",
                                        "services:\n  horn:\n    image: prom/alertmanager:v0.28.1\n"
                                        "    configs: [{source: horn, target: /etc/alertmanager/alertmanager.yml}]\n"
                                        "    deploy: {mode: global}\n  eye:\n    image: prom/prometheus:v3.5.0\n"
                                        "    configs: [{source: eye, target: /etc/prometheus/prometheus.yml}]\n"
                                        "    deploy: {placement: {constraints: [node.role == manager]}}\n"
                                        "configs: {horn: {file: horn.yml}, eye: {file: eye.yml}}\n"
                                        "networks: {default: {driver: overlay}}\n"},
            {"horn.yml", bridgeRouteYaml},
            {"eye.yml",
                "alerting:\n  alertmanagers:\n    - dns_sd_configs:\n        - names:\n            - tasks.horn\n"
                "          type: A\n          port: 9093\n      timeout: 5s\nscrape_configs:\n- job_name: horns\n"
                "  dns_sd_configs: [{names: [tasks.horn], type: A, port: 9093}]\n- job_name: boats\n"
                "  dns_sd_configs: [{names: [tasks.boats], type: A, port: 9100}]\n"}};
        auto result = exportOrAbort(texts, target.toStdString());
        std::erase_if(result.files, [](const auto& file) { return file.path == "REPORT.md"; }); // it lists the change
        const auto allText = concatenateExport(result);
        QVERIFY2(!allText.contains("tasks.horn"), allText.c_str());
        QVERIFY2(allText.contains("tasks.boats"), allText.c_str());
        QVERIFY(allText.contains("timeout: 5s"));
    }

    void rewritesAliasedDiscoveryOnce()
    {
        auto texts = deploymentWith(bridgeRouteYaml,
            "scrape_configs:\n- &horns\n  job_name: horns\n  dns_sd_configs:\n  - names: [horn]\n    type: A\n"
            "    port: 9093\n  scheme: http\n  scrape_timeout: 7s\n- <<: *horns\n  job_name: again\n");
        const auto text = textsOf(exportOrAbort(texts, "compose")).at("conf/prometheus.yml");
        QVERIFY2(text.contains("\n  scheme: http\n  scrape_timeout: 7s\n- <<: *horns"), text.c_str());
    }

    /// If the deployment has no Prometheus, the exported Helm values must disable Prometheus. The chart deploys every
    /// component that is not explicitly disabled.
    void helmValuesDisableAbsentPrometheus()
    {
        const FileTextsByPath texts{{"compose.yaml",
                                        "services: {horn: {image: 'prom/alertmanager:v0.28.1', volumes: "
                                        "['./horn:/etc/alertmanager']}}\n"},
            {"horn/alertmanager.yml", bridgeRouteYaml}};
        const auto allText = concatenateExport(exportOrAbort(texts, "helm"));
        QVERIFY2(allText.contains("\nprometheus:\n  enabled: false\n"), allText.c_str());
    }

    void addsWebhookMockOnlyIfUsed()
    {
        const std::string prometheus = "scrape_configs: []\n";
        const auto readmeOf = [](const exports::ExportResult& result) { return textsOf(result).at("README.md"); };
        const auto withHeartbeat = exportOrAbort(deploymentWith(bridgeRouteYaml, prometheus), "compose");
        QVERIFY(concatenateExport(withHeartbeat).contains("\n  webhook:\n"));
        QVERIFY(readmeOf(withHeartbeat).contains("Notifications go to your own receivers"));
        auto withoutPrometheus = deploymentWith(bridgeRouteYaml, prometheus);
        withoutPrometheus["compose.yaml"].erase(withoutPrometheus["compose.yaml"].find("  eye:"),
            withoutPrometheus["compose.yaml"].find("  bridge:") - withoutPrometheus["compose.yaml"].find("  eye:"));
        withoutPrometheus.erase("eye/prometheus.yml");
        for (const char* target : {"docker", "compose"}) {
            const auto allText = concatenateExport(exportOrAbort(withoutPrometheus, target));
            QVERIFY2(!allText.contains("busybox") && !allText.contains("\n  webhook:\n"), allText.c_str());
        }
    }

    /// Inside a container, localhost cannot reach another server.
    void replacesLocalhostWithServerName()
    {
        const auto texts = deploymentWith(bridgeRouteYaml,
            "alerting: {alertmanagers: [{static_configs: [{targets: ['localhost:9093']}]}]}\nscrape_configs: []\n");
        const auto text = textsOf(exportOrAbort(texts, "compose")).at("conf/prometheus.yml");
        QVERIFY2(text.contains("targets: ['horn:9093']"), text.c_str());
        QVERIFY(!text.contains("localhost"));
    }

    void keepsIntervalsUnlessBeyondRetention_data()
    {
        QTest::addColumn<QString>("setting");
        QTest::addColumn<QString>("expectedSetting");
        QTest::newRow("an hour") << "repeat_interval: 1h"
                                 << "repeat_interval: 1h";
        QTest::newRow("ten minutes") << "repeat_interval: 10m"
                                     << "repeat_interval: 10m";
        QTest::newRow("a short wait") << "group_wait: 5s"
                                      << "group_wait: 5s";
        QTest::newRow("longer than it is remembered") << "repeat_interval: 6d"
                                                      << "repeat_interval: 4h";
    }
    void keepsIntervalsUnlessBeyondRetention()
    {
        QFETCH(QString, setting);
        QFETCH(QString, expectedSetting);
        const auto result = exportOrAbort(
            deploymentWith("route:\n  receiver: crew\n  " + setting.toStdString() + "\nreceivers:\n- name: crew\n",
                "scrape_configs: []\n"),
            "compose");
        const auto text = textsOf(result).at("conf/alertmanager.yml");
        QVERIFY2(text.contains("  " + expectedSetting.toStdString() + "\n"), text.c_str());
        QCOMPARE(text.contains("Shorter than --data.retention"), setting != expectedSetting);
    }

    void addsNoSecondHeartbeat()
    {
        for (const std::string matcher : {"alertname=StillHere", "kind=pulse"}) {
            auto texts = deploymentWith("route:\n  receiver: crew\n  routes: [{matchers: [" + matcher +
                    "], receiver: crew}]\nreceivers:\n- name: crew\n",
                "rule_files: [own.yml]\n");
            texts["eye/own.yml"] =
                "groups:\n- name: own\n  rules:\n  - {alert: StillHere, expr: vector(1), labels: {kind: pulse}}\n";
            for (const auto& target : exports::exportTargets()) {
                const auto allText =
                    QString::fromStdString(concatenateExport(exportOrAbort(texts, std::string(target.name))));
                QVERIFY(allText.contains("alert: StillHere") && !allText.contains("alert: Watchdog") &&
                    !allText.contains("name: heartbeat"));
                QCOMPARE(allText.contains("defaultRules:\n  create: false"), target.name == "helm");
            }
        }
    }

    void redactsSecretsInUrlsAndComments_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("expectedText"); ///< the text that the exported line must contain
        const auto row = [](const char* name, const char* line, const char* kept) {
            QTest::newRow(name) << line << kept;
        };
        row("a parameter of an address", "  http_sd_configs: [{url: 'https://x.example/t?site=a&token=SECRET'}]",
            "https://x.example/t?site=a&token=REPLACE-ME");
        row("a user in an address", "  http_sd_configs: [{url: 'https://u:SECRET@x.example/t'}]", "@x.example/t");
        row("a comment in braces", "  # basic_auth: {username: u, password: SECRET}", "# basic_auth: {username: u, ");
        row("a commented field", "  #bearer_token: SECRET", "#bearer_token: REPLACE-ME");
        row("a hook in a comment", "  # once https://hooks.example/services/T1/B2/SECRET (ours)",
            "# once https://hooks.example/REPLACE-ME (ours)");
        row("a made word in a comment", "  # see https://x.example/a/7fK2SECRET9x0Lq81ZpB4",
            "# see https://x.example/");
        row("a header in a comment", "  # Authorization: Bearer SECRET", "# Authorization: ");
        row("an option in a comment", "  # try with token=SECRET", "# try with token=");
        row("beside a secret", "  bearer_token: SECRET # was SECRET", "bearer_token_file: ");
        row("no secret", "  # see https://x.example/docs/key-words#token (it's about \"keys\")",
            "# see https://x.example/docs/key-words#token (it's about \"keys\")");
        row("no comment", "  metrics_path: '/a#password: b'", "metrics_path: '/a#password: b'");
    }
    void redactsSecretsInUrlsAndComments()
    {
        QFETCH(QString, line);
        QFETCH(QString, expectedText);
        const auto texts = deploymentWith(
            bridgeRouteYaml, "scrape_configs:\n- job_name: piers\n" + line.toStdString() + "\n  scheme: https\n");
        for (const auto& target : exports::exportTargets()) {
            const auto allText = concatenateExport(exportOrAbort(texts, std::string(target.name)));
            QVERIFY2(!allText.contains("SECRET"), allText.c_str());
        }
        const auto text = textsOf(exportOrAbort(texts, "compose")).at("conf/prometheus.yml");
        QVERIFY2(text.contains(expectedText.toStdString()), text.c_str());
    }

    void redactsSecretsInIncludedFiles()
    {
        auto texts = deploymentWith(bridgeRouteYaml, "scrape_config_files: [more/*.yml]\n");
        texts["eye/more/a.yml"] = "scrape_configs:\n- job_name: piers\n  basic_auth: {username: u, password: SECRET}\n";
        const auto allText = concatenateExport(exportOrAbort(texts, "compose"));
        QVERIFY2(allText.contains("job_name: piers"), allText.c_str());
        QVERIFY2(!allText.contains("SECRET"), allText.c_str());
    }
};

HALAB_TEST(ExportPracticeTest, "export_practice")
#include "export_practice_test.moc"
