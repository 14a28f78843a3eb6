// Tests linting and exporting a deployment that has one folder per machine. The linter must find each planted mistake,
// whether Podman, Compose or a script starts the containers.

#include "export/export_support.h"
#include "lint/linter.h"
#include "support/registry.h"

#include <array>

using namespace halab;
using halab::test::FileTextsByPath;

namespace {

constexpr auto alertmanagerArguments = "--config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager "
                                       "--cluster.advertise-address=10.7.0.@:9094 --cluster.peer=10.7.0.%:9094";
constexpr auto prometheusArguments = "--config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/prometheus";

constexpr auto sharedPrometheusYaml = R"yaml(global:
  scrape_interval: 30s
  external_labels: {replica: '${REPLICA}'}
alerting:
  alert_relabel_configs: [{regex: replica, action: labeldrop}]
  alertmanagers: [{static_configs: [{targets: ['10.7.0.1:9093', '10.7.0.2:9093']}]}]
rule_files: [rules.yml]
scrape_configs:
- job_name: all
  static_configs: [{targets: ['10.7.0.1:9090', '10.7.0.2:9090', '10.7.0.1:9093', '10.7.0.2:9093', '10.7.0.9:9100']}]
)yaml";

constexpr auto sharedRulesYaml = R"yaml(groups:
- name: harbour
  rules:
  - {alert: Watchdog, expr: vector(1)}
  - {alert: Gone, expr: up == 0, for: 2m}
)yaml";

constexpr auto sharedAlertmanagerYaml = R"yaml(route:
  receiver: crew
  group_interval: 5m
  routes: [{receiver: beat, matchers: [alertname = Watchdog], repeat_interval: 5m}]
receivers:
- {name: crew, webhook_configs: [{url: 'https://crew.example.org/'}]}
- {name: beat, webhook_configs: [{url: 'https://beat.example.org/'}]}
)yaml";

/// Fills in a template for `machine`, which is 1 or 2. Replaces "@" with this machine's number and "%" with the other
/// machine's number.
std::string expandForMachine(int machine, std::string text)
{
    for (char& c : text)
        c = c == '@' ? static_cast<char>('0' + machine) : c == '%' ? static_cast<char>('3' - machine) : c;
    return text;
}

/// Returns the files that start one machine's two containers. `form` is "podman", "compose" or "script".
FileTextsByPath containerFiles(const std::string& form)
{
    const std::string prometheusArgs = prometheusArguments, alertmanagerArgs = alertmanagerArguments;
    if (form == "podman")
        return {{"etc/containers/systemd/eye.container",
                    "[Container]\nImage=quay.io/prometheus/prometheus:v3.5.0\nPublishPort=10.7.0.@:9090:9090\n"
                    "Environment=REPLICA=quay@\nVolume=/etc/prometheus:/etc/prometheus\nVolume=eye:/prometheus\n"
                    "Exec=" +
                        prometheusArgs + "\n"},
            {"etc/containers/systemd/horn.container",
                "[Container]\nImage=quay.io/prometheus/alertmanager:v0.31.0\nPublishPort=10.7.0.@:9093:9093\n"
                "PublishPort=10.7.0.@:9094:9094\nPublishPort=10.7.0.@:9094:9094/udp\n"
                "Volume=/etc/alertmanager:/etc/alertmanager\nVolume=horn:/alertmanager\nExec=" +
                    alertmanagerArgs + "\n"}};
    if (form == "compose")
        return {{"compose.yaml",
            "services:\n  eye:\n    image: prom/prometheus:v3.5.0\n    environment: {REPLICA: quay@}\n"
            "    ports: ['10.7.0.@:9090:9090']\n    volumes: ['./etc/prometheus:/etc/prometheus', 'eye:/prometheus']\n"
            "    command: " +
                prometheusArgs +
                "\n  horn:\n    image: prom/alertmanager:v0.31.0\n"
                "    ports: ['10.7.0.@:9093:9093', '10.7.0.@:9094:9094', '10.7.0.@:9094:9094/udp']\n"
                "    volumes: ['./etc/alertmanager:/etc/alertmanager', 'horn:/alertmanager']\n    command: " +
                alertmanagerArgs + "\nvolumes: {eye: , horn: }\n"}};
    return {{"up.sh",
        "docker run -d --name eye -e REPLICA=quay@ -p 10.7.0.@:9090:9090 -v $PWD/etc/prometheus:/etc/prometheus "
        "-v eye:/prometheus prom/prometheus:v3.5.0 " +
            prometheusArgs +
            "\n"
            "docker run -d --name horn -p 10.7.0.@:9093:9093 -p 10.7.0.@:9094:9094 -p 10.7.0.@:9094:9094/udp "
            "-v $PWD/etc/alertmanager:/etc/alertmanager -v horn:/alertmanager prom/alertmanager:v0.31.0 " +
            alertmanagerArgs + "\n"}};
}

FileTextsByPath twoMachineFiles(const std::string& form)
{
    FileTextsByPath out;
    for (const int machine : {1, 2}) {
        FileTextsByPath machineFiles = containerFiles(form);
        machineFiles["etc/prometheus/prometheus.yml"] = sharedPrometheusYaml;
        machineFiles["etc/prometheus/rules.yml"] = sharedRulesYaml;
        machineFiles["etc/alertmanager/alertmanager.yml"] = sharedAlertmanagerYaml;
        for (const auto& [name, text] : machineFiles)
            out["quay" + std::to_string(machine) + "/" + name] =
                name.ends_with("yml") ? text : expandForMachine(machine, text);
    }
    return out;
}

/// Returns a Compose deployment with two Prometheus servers and three Alertmanagers, which cannot be split evenly
/// across two machines.
FileTextsByPath unequalReplicaFiles()
{
    std::string compose = "services:\n";
    for (const char* name : {"eye-1", "eye-2"})
        compose += std::string("  ") + name +
            ":\n    image: prom/prometheus:v3.5.0\n    environment: {REPLICA: " + name +
            "}\n    volumes: ['./etc:/etc/prometheus', '" + name +
            ":/prometheus']\n    command: " + prometheusArguments + " --enable-feature=expand-external-labels\n";
    for (const char* name : {"horn-1", "horn-2", "horn-3"})
        compose += std::string("  ") + name +
            ":\n    image: prom/alertmanager:v0.31.0\n    volumes: " + "['./etc:/etc/alertmanager', '" + name +
            ":/alertmanager']\n    command: " +
            "--config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager --cluster.peer=horn-1:9094 "
            "--cluster.peer=horn-2:9094 --cluster.peer=horn-3:9094\n";
    return {{"compose.yaml", compose + "volumes: {eye-1: , eye-2: , horn-1: , horn-2: , horn-3: }\n"},
        {"etc/alertmanager.yml", sharedAlertmanagerYaml}, {"etc/rules.yml", sharedRulesYaml},
        {"etc/prometheus.yml",
            "global: {external_labels: {replica: '${REPLICA}'}}\nalerting:\n"
            "  alert_relabel_configs: [{regex: replica, action: labeldrop}]\n  alertmanagers:\n"
            "  - static_configs: [{targets: ['horn-1:9093', 'horn-2:9093', 'horn-3:9093']}]\nrule_files: [rules.yml]\n"
            "scrape_configs:\n- job_name: all\n  static_configs: [{targets: ['eye-1:9090', 'eye-2:9090', "
            "'horn-1:9093', 'horn-2:9093', 'horn-3:9093', '10.7.0.9:9100']}]\n"}};
}

/// A text replacement that breaks the deployment, and the lint rule that must report it.
struct PlantedMistake {
    const char* name;
    const char* before; ///< the text to replace with `after`; empty for no change
    const char* after;
    const char* expectedRule;
    const char* filePrefix = ""; ///< only files whose names start with this are changed
};

constexpr std::array plantedMistakes{
    PlantedMistake{"none", "", "", ""},
    PlantedMistake{"the label stays", "regex: replica", "regex: replicas", "replica-label-in-alerts"},
    PlantedMistake{"one is told", "'10.7.0.1:9093', '10.7.0.2:9093']}]}]\nrule", "'10.7.0.1:9093']}]}]\nrule",
        "alertmanager-not-told"},
    PlantedMistake{"told where they gossip", "'10.7.0.1:9093', '10.7.0.2:9093']}]}]\nrule",
        "'10.7.0.1:9094', '10.7.0.2:9094']}]}]\nrule", "gossip-port-as-target"},
    PlantedMistake{"no peers", " --cluster.peer=10.7.0.", " --log.level=", "cluster-not-connected"},
    PlantedMistake{"other receivers", "receiver: crew", "receiver: beat", "alertmanager-configs-differ", "quay2"},
    PlantedMistake{"a short round", "group_interval: 5m", "group_interval: 10s", "flush-before-last-in-line"},
    PlantedMistake{"equal labels", "'${REPLICA}'", "a", "same-external-labels"},
    PlantedMistake{"other rules", "up == 0", "up < 1", "prometheus-servers-differ", "quay2"},
    PlantedMistake{
        "below a path", "--storage.path", "--web.external-url=http://quay/horn --storage.path", "path-prefix-missing"},
    PlantedMistake{
        "one name for both", "--storage.path", "--cluster.peer-name=horn --storage.path", "peer-names-equal"},
    PlantedMistake{
        "a label of its own", "--storage.path", "--cluster.label=a --storage.path", "cluster-labels-differ", "quay1"},
    PlantedMistake{"alone on purpose", "--storage.path", "--cluster.listen-address= --storage.path",
        "cluster-switched-off", "quay1"},
    PlantedMistake{"a rare heartbeat", "repeat_interval: 5m", "repeat_interval: 5h", "dead-mans-switch-muted"},
};

} // namespace

class ApartTest : public QObject {
    Q_OBJECT

    static std::string triggeredRules(const FileTextsByPath& texts)
    {
        std::set<std::string> rules;
        for (const auto& finding : lint::checkDeployment(deploy::readDeployment(texts)))
            rules.insert(finding.rule);
        std::string out;
        for (const auto& rule : rules)
            out += (out.empty() ? "" : " ") + rule;
        return out;
    }

private Q_SLOTS:
    void mistakesAreFound_data()
    {
        QTest::addColumn<QString>("form");
        QTest::addColumn<int>("number");
        for (const char* form : {"podman", "compose", "script"})
            for (std::size_t i = 0; i < plantedMistakes.size(); ++i)
                QTest::addRow("%s: %s", form, plantedMistakes.at(i).name) << form << static_cast<int>(i);
    }
    void mistakesAreFound()
    {
        QFETCH(const QString, form);
        QFETCH(const int, number);
        const PlantedMistake& mistake = plantedMistakes.at(static_cast<std::size_t>(number));
        FileTextsByPath texts = twoMachineFiles(form.toStdString());
        const std::string before = mistake.before;
        bool isApplied = before.empty();
        for (auto& [name, text] : texts)
            if (const auto at = before.empty() ? std::string::npos : text.find(before);
                at != std::string::npos && name.starts_with(mistake.filePrefix)) {
                text.replace(at, before.size(), mistake.after);
                isApplied = true;
            }
        QVERIFY(isApplied);
        QCOMPARE(triggeredRules(texts), std::string(mistake.expectedRule));

        FileTextsByPath besideCopy; // Both have the same addresses.
        for (const auto& [name, text] : texts)
            besideCopy["live/" + name] = text;
        for (const auto& [name, text] : twoMachineFiles(form.toStdString()))
            besideCopy["backup/" + name] = text;
        QCOMPARE(triggeredRules(besideCopy), std::string(mistake.expectedRule));
    }

    /// An export gives the servers new addresses. For every export target, the linter must report only the findings
    /// inherent to that target.
    void exportsPassLinter_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<bool>("isUnequal");
        for (const auto& target : exports::exportTargets())
            for (const bool isUnequal : {false, true})
                QTest::addRow("%s, %s", target.name.data(), isUnequal ? "two and three" : "two and two")
                    << target.name.data() << isUnequal;
    }
    void exportsPassLinter()
    {
        QFETCH(const QString, target);
        QFETCH(const bool, isUnequal);
        const FileTextsByPath texts = isUnequal ? unequalReplicaFiles() : twoMachineFiles("podman");
        QCOMPARE(triggeredRules(texts), std::string(isUnequal ? "one-machine" : ""));
        const auto exported = exports::exportDeployment(
            deploy::readDeployment(texts).deployment, *exports::findExportTarget(target.toStdString()), {});
        QVERIFY2(exported, exported ? "" : exported.error().toString().c_str());
        const FileTextsByPath written = test::textsOf(*exported);
        const bool isOneMachine = target == "docker" || target == "compose";
        QCOMPARE(triggeredRules(written), std::string(isOneMachine ? "one-machine" : ""));
        if (isUnequal && target == "compose-two-machines") {
            QVERIFY(written.at("compose.yaml").starts_with("# Two Prometheus servers and three Alertmanagers on 3 "));
            QVERIFY(written.at("compose.sh").contains("machine-3.env"));
        }
        const bool keepsAddress = !isUnequal && exports::findExportTarget(target.toStdString())->needsMachineAddresses;
        const auto hasAddress = [](const auto& file) {
            return file.first != "REPORT.md" && file.second.contains("10.7.0.1");
        };
        QCOMPARE(std::ranges::any_of(written, hasAddress), keepsAddress);
    }

    void reportListsChangedValueWithoutItsComment()
    {
        FileTextsByPath texts = twoMachineFiles("podman");
        const QString remark = " # " + QString(100, u'x');
        for (auto& [name, text] : texts)
            if (name.ends_with(".yml"))
                text = QString::fromStdString(text)
                           .replace(QRegularExpression("(10\\.7\\.0\\.1.*)"), "\\1" + remark)
                           .toStdString();
        const auto exported = exports::exportDeployment(
            deploy::readDeployment(texts).deployment, *exports::findExportTarget("compose"), {});
        QVERIFY(exported);
        const FileTextsByPath written = test::textsOf(*exported);
        const auto report = QString::fromStdString(written.at("REPORT.md")).simplified();
        QVERIFY2(report.contains("removed `10.7.0.1") && !report.contains(remark), qPrintable(report));
        QVERIFY(QString::fromStdString(written.at("conf/prometheus.yml")).contains(remark));
    }

    void serverNamesIncludeMachine()
    {
        QStringList names;
        for (const auto& server : deploy::readDeployment(twoMachineFiles("compose")).deployment.servers)
            names << QString::fromStdString(server.name);
        QCOMPARE(names.join(", "), QString("eye on quay1, horn on quay1, eye on quay2, horn on quay2"));
    }
};

HALAB_TEST(ApartTest, "apart")

#include "apart_test.moc"

#include <QRegularExpression>
