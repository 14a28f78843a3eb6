// Tests properties that all export targets share. Exports of the built-in labs must be deterministic and well-formed.
// Secrets in a configuration must not appear in the export.

#include "alertmanager/config/config.h"
#include "export/export_support.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QRegularExpression>

#include <algorithm>

using namespace halab;
using namespace halab::test;

namespace {

/// Returns a deployment of two Alertmanagers and one Prometheus with the given config texts.
deploy::Deployment deploymentFromConfigs(const std::string& alertmanager, const std::string& prometheus)
{
    deploy::Deployment out;
    const auto add = [&](deploy::ServerKind kind, const std::string& name, const std::string& path,
                         const std::string& text) {
        deploy::DeployedServer server;
        server.kind = kind;
        server.name = name;
        server.names = {name};
        server.flags = {{.name = "config.file", .value = {.value = path, .location = {}}}};
        server.files = {
            {.path = path, .document = deploy::makeDocument(text, {.file = path, .line = 1}), .mountLocation = {}}};
        out.servers.push_back(server);
    };
    for (const char* name : {"alertmanager-1", "alertmanager-2"})
        add(deploy::ServerKind::Alertmanager, name, "/etc/alertmanager/alertmanager.yml", alertmanager);
    add(deploy::ServerKind::Prometheus, "prometheus-1", "/etc/prometheus/prometheus.yml", prometheus);
    return out;
}

} // namespace

class ExportsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void exportsEveryLabToEveryTarget_data()
    {
        QTest::addColumn<QString>("lab");
        for (const auto& name : sweptLabs())
            QTest::newRow(qPrintable(name)) << name;
    }
    void exportsEveryLabToEveryTarget()
    {
        QFETCH(QString, lab);
        for (const auto& target : exports::exportTargets()) {
            const auto exported = exportLab(lab.toStdString(), target.name.data());
            QVERIFY2(exported, exported ? "" : (std::string(target.name) + ": " + exported.error().toString()).c_str());
            const auto again = exportLab(lab.toStdString(), target.name.data());
            QVERIFY(again && textsOf(*exported) == textsOf(*again));
            for (const auto& [name, text] : textsOf(*exported)) {
                const auto location = std::string(target.name) + "/" + name;
                QVERIFY2(text.ends_with('\n') && !text.contains('\r'), location.c_str());
                QVERIFY2(!text.contains(" \n"), location.c_str());
                QVERIFY2(!text.contains(sourceFolder().toStdString()), location.c_str());
                const QRegularExpression templatePlaceholder("@[A-Z_]+@");
                QVERIFY2(!templatePlaceholder.match(text.c_str()).hasMatch(), location.c_str());
                if (name.ends_with("/alertmanager.yml")) {
                    const auto config = alertmanager::loadConfig(text, name, alertmanager::defaultRelease());
                    QVERIFY2(config, config ? "" : (location + ": " + config.error().toString()).c_str());
                }
                if (name.ends_with(".yml") ||
                    (name.ends_with(".yaml") && target.name != "kubernetes" && target.name != "operator"))
                    QVERIFY2(yaml::load(text, name, yaml::Dialect::GoV2), location.c_str());
            }
            QVERIFY(exported->file("README.md")->lines.front().text == exports::exportReadmeMarker);
        }
    }

    void omitsSecrets_data()
    {
        QTest::addColumn<QString>("target");
        for (const auto& target : exports::exportTargets())
            QTest::newRow(target.name.data()) << target.name.data();
    }
    void omitsSecrets()
    {
        QFETCH(QString, target);
        const auto deployment = deploymentFromConfigs(R"(global:
  slack_api_url: "https://hooks.example/SECRET-0"
  smtp_smarthost: mail:25
  smtp_from: a@example.org
  smtp_auth_password: SECRET-1
route: {receiver: pager}
receivers:
- name: pager
  pagerduty_configs:
  - routing_key: SECRET-2
  webhook_configs:
  - url: https://hooks.example/SECRET-3
    http_config: {basic_auth: {username: u, password: 'SECRET-4'}}
  telegram_configs: [{bot_token: "SECRET-5", chat_id: 1}]
  victorops_configs: [{api_key: SECRET-6, routing_key: team}]
  pushover_configs:
  - token: |
      SECRET-7
    user_key: SECRET-8
      SECRET-9
)",
            R"(scrape_configs:
- job_name: a
  authorization: {credentials: SECRET-10}
  static_configs: [{targets: ['a:1']}]
remote_write:
- url: https://user:SECRET-11@example.org/write
)");
        const auto exported =
            exports::exportDeployment(deployment, *exports::findExportTarget(target.toStdString()), {});
        QVERIFY2(exported, exported ? "" : exported.error().toString().c_str());
        for (const auto& [name, text] : textsOf(*exported))
            QVERIFY2(!text.contains("SECRET"), (name + ":\n" + text).c_str());
        for (const auto& file : exported->files)
            for (const auto& line : file.lines)
                QVERIFY2(line.origin != deploy::AnnotatedLine::Origin::Changed || !line.originalText.empty(),
                    line.text.c_str());
        QVERIFY(exported->missingValues.size() >= 9);
        const auto readme = textsOf(*exported).at("README.md");
        QVERIFY(readme.contains("pager-routing_key"));
        for (const auto& [name, text] : textsOf(*exported))
            QVERIFY(text.contains("routing_key: team") || !name.ends_with("/alertmanager.yml"));
    }

    void usesGivenAddressesAndUrls()
    {
        exports::ExportOptions answers;
        answers.machineAddresses = {"10.0.0.1", "10.0.0.2"};
        answers.notificationUrl = "https://pager.example/";
        answers.heartbeatUrl = "https://beat.example/";
        const auto exported = exportLab("lose-one-prometheus", "debian", answers);
        QVERIFY(exported);
        const auto texts = textsOf(*exported);
        QVERIFY(texts.at("hosts").contains("10.0.0.2 prometheus-2 alertmanager-2"));
        const auto& config = texts.at("machine-1/etc/prometheus/alertmanager.yml");
        QVERIFY(config.contains("url: 'https://pager.example/'"));
        QVERIFY(config.contains("url: 'https://beat.example/'"));
        QVERIFY(!config.contains("webhook:8080"));
        QVERIFY(exported->missingValues.empty());

        answers.machineAddresses.pop_back();
        const auto tooFewMachines = exportLab("lose-one-prometheus", "debian", answers);
        QVERIFY(!tooFewMachines);
        QCOMPARE(
            tooFewMachines.error().message, std::string("2 machines are needed, but the number of addresses is 1"));
        QVERIFY(!exportLab("lose-one-prometheus", "compose", answers)); // this target takes no machine addresses
    }

    void keepsLabTimingsOnRequest()
    {
        const auto exported = exportLab("lose-one-prometheus", "compose",
            {.keepLabTimings = true, .machineAddresses = {}, .notificationUrl = {}, .heartbeatUrl = {}});
        QVERIFY(exported);
        const auto config = textsOf(*exported).at("conf/alertmanager.yml");
        QVERIFY(config.contains("group_wait: 10s") && config.contains("repeat_interval: 5m\n  receiver"));
    }

    /// Replicas that differ only in a label must share one config file, with ${REPLICA} as the label's value. For
    /// replicas that differ in more, checks only that the export succeeds.
    void exportsReplicasWithDifferentConfigs()
    {
        const auto sharedFile = exportLab("one-label-too-many", "compose");
        QVERIFY(sharedFile);
        const auto text = textsOf(*sharedFile).at("conf/prometheus.yml");
        QVERIFY2(text.contains("replica: ${REPLICA}") && text.contains("labeldrop"), text.c_str());

        const auto separateFiles = exportLab("tell-every-one", "docker");
        QVERIFY(separateFiles);
        for (const auto& target : exports::exportTargets())
            QVERIFY(exportLab("tell-every-one", target.name.data()));
    }

    void exportsLabWithoutPrometheus()
    {
        const auto exported = exportLab("silence-sync", "compose");
        QVERIFY(exported);
        QVERIFY(exported->file("conf/prometheus.yml") == nullptr && exported->file("conf/ha.yml") == nullptr);
        const auto texts = textsOf(*exported);
        QVERIFY(texts.at("compose.yaml").starts_with("# Two Alertmanagers on one machine."));
        QVERIFY(!texts.at("conf/alertmanager.yml").contains("Watchdog"));
    }
};

HALAB_TEST(ExportsTest, "exports")
#include "exports_test.moc"
