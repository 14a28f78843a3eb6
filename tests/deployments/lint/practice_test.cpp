// Tests that the linter reports exactly the expected rules for small, realistic deployments, without false positives.

#include "lint/linter.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;

namespace {

using ContentsByPath = std::map<std::string, std::string>;

/// Returns a Compose file with one Alertmanager that has these `arguments`, followed by `extraLines`.
std::string alertmanagerComposeYaml(const std::string& arguments, const std::string& extraLines = {})
{
    return "services:\n  horn:\n    image: prom/alertmanager:v0.28.1\n    volumes: ['silences:/alertmanager']\n"
           "    command: [--storage.path=/alertmanager, " +
        arguments + "]\n" + extraLines + "volumes: {silences: }\n";
}

/// Returns a script that starts one Alertmanager with these Docker `options` and server `arguments`.
std::string dockerRunScript(const std::string& options, const std::string& arguments)
{
    return "docker run -d --name horn -v silences:/alertmanager " + options +
        " prom/alertmanager:v0.28.1 --storage.path=/alertmanager " + arguments + "\n";
}

/// Returns a Compose deployment of two Prometheus servers, "eye-1" and "eye-2", with the configs `first` and `second`.
ContentsByPath prometheusPairFiles(const std::string& first, const std::string& second, const std::string& rules = {})
{
    std::string services = "services:\n", volumes = "volumes:\n";
    for (const std::string name : {"eye-1", "eye-2"}) {
        services += "  " + name + ":\n    image: prom/prometheus:v3.5.0\n    volumes: ['./" + name +
            ":/etc/prometheus', '" + name + ":/prometheus']\n";
        volumes += "  " + name + ":\n";
    }
    ContentsByPath out{
        {"compose.yaml", services + volumes}, {"eye-1/prometheus.yml", first}, {"eye-2/prometheus.yml", second}};
    if (!rules.empty())
        for (const std::string name : {"eye-1", "eye-2"})
            out[name + "/rules.yml"] = rules;
    return out;
}

/// Prepends a replica label to the config `text`, and replaces each "@" with `number`.
std::string replicaConfig(std::string text, char number)
{
    text = "global: {external_labels: {replica: r@}}\n" + text;
    std::ranges::replace(text, '@', number);
    return text;
}

constexpr auto sharedScrapeConfig =
    "scrape_configs:\n- job_name: all\n  static_configs: [{targets: ['eye-1:9090', 'eye-2:9090', "
    "'10.0.0.5:9100']}]\n";

ContentsByPath pairFromTemplate(const std::string& text, const std::string& rules = {})
{
    return prometheusPairFiles(replicaConfig(text, '1'), replicaConfig(text, '2'), rules);
}

/// Returns one Alertmanager systemd unit for each of two machines. `folder` is the unit's path on the machine, e.g.
/// "etc/systemd/system". Both units use the wrong port for their peer.
ContentsByPath wrongPeerPortUnits(const std::string& folder)
{
    ContentsByPath out;
    for (const char* pair : {"12", "21"})
        out[std::string("quay") + pair[0] + "/" + folder + "/horn.service"] =
            std::string("ExecStart=/opt/alertmanager --cluster.listen-address=10.0.0.") + pair[0] +
            ":9094 --cluster.peer=10.0.0." + pair[1] + ":9095\n";
    return out;
}

/// Returns the names of the triggered lint rules: sorted, unique and separated by spaces.
std::string triggeredRuleNames(const ContentsByPath& texts)
{
    std::set<std::string> rules;
    for (const auto& finding : lint::checkDeployment(deploy::readDeployment(texts)))
        rules.insert(finding.rule);
    std::string out;
    for (const auto& rule : rules)
        out += (out.empty() ? "" : " ") + rule;
    return out;
}

struct RealisticLintCase {
    const char* name;
    ContentsByPath texts;
    const char* expectedRules;
};

const std::vector<RealisticLintCase>& realisticLintCases()
{
    const std::string stack = "services:\n  eye-1: &eye\n    image: prom/prometheus:v3.5.0\n"
                              "    volumes: ['samples:/prometheus']\n    deploy: {placement: {constraints: "
                              "['node.hostname == quay1']}}\n"
                              "  eye-2:\n    <<: *eye\n    deploy: {placement: {constraints: ['node.hostname == @']}}\n"
                              "volumes: {samples: }\n";
    const auto pinnedTo = [&](const std::string& node) {
        std::string out = stack;
        out.replace(out.find('@'), 1, node);
        return out;
    };
    const std::string alertingTemplate = "alerting: {alertmanagers: [{static_configs: [{targets: [@]}]}]}\nrule_files: "
                                         "[rules.yml]\n";
    const auto alertingTo = [&](const std::string& targets) {
        std::string out = alertingTemplate;
        out.replace(out.find('@'), 1, targets);
        return out + sharedScrapeConfig;
    };
    const std::string alerts = "groups:\n- name: a\n  rules:\n  - {alert: Down, expr: up == 0, for: 5m}\n";
    const std::string withHeartbeat = alerts + "  - {alert: Beat, expr: vector(1)}\n";
    const std::string shards =
        "apiVersion: monitoring.coreos.com/v1\nkind: Prometheus\nmetadata: {name: eye}\nspec:\n"
        "  shards: 2\n  probeSelector: {}\n  storage: {volumeClaimTemplate: {spec: {}}}\n  replicas: ";
    const std::string release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: eye}\n"
                                "spec:\n  chart: {spec: {chart: kube-prometheus-stack, version: @}}\n  values:\n"
                                "    prometheus:\n      podDisruptionBudget: {enabled: true}\n"
                                "      service: {sessionAffinity: ClientIP}\n"
                                "      prometheusSpec: {replicas: 2, storageSpec: {volumeClaimTemplate: {}}}\n"
                                "    alertmanager: {enabled: false}\n";
    const auto releaseOf = [&](const std::string& version) {
        std::string out = release;
        out.replace(out.find('@'), 1, version);
        return out;
    };
    const std::string peer = "'--cluster.peer=198.51.100.12:9094'",
                      quotedAdvertiseFlag = "'--cluster.advertise-address=198.51.100.11:9094'";
    const std::string peers = "--cluster.peer=198.51.100.12:9094",
                      advertiseFlag = "--cluster.advertise-address=198.51.100.11:9094";

    static const std::vector<RealisticLintCase> cases{
        // A container on the host network has the machine's address.
        {"host network", {{"compose.yaml", alertmanagerComposeYaml(peer, "    network_mode: host\n")}}, ""},
        {"host network of a stack",
            {{"compose.yaml",
                alertmanagerComposeYaml(peer,
                    "    networks: [outer]\n    deploy: {placement: {constraints: [x]}}\n"
                    "networks: {outer: {external: true, name: host}}\n")}},
            ""},
        {"host network of a script", {{"up.sh", dockerRunScript("--network host", peers)}}, ""},

        // Published ports of containers whose peers are on other machines.
        {"gossip is not published",
            {{"compose.yaml",
                alertmanagerComposeYaml(peer + ", " + quotedAdvertiseFlag, "    ports: ['9093:9093']\n")}},
            "cluster-not-connected"},
        {"it is published to this machine alone",
            {{"compose.yaml",
                alertmanagerComposeYaml(peer + ", " + quotedAdvertiseFlag,
                    "    ports: ['127.0.0.1:9094:9094', '127.0.0.1:9094:9094/udp']\n")}},
            "cluster-not-connected"},
        {"it is published",
            {{"compose.yaml",
                alertmanagerComposeYaml(
                    peer + ", " + quotedAdvertiseFlag, "    ports: ['9094:9094', '9094:9094/udp']\n")}},
            ""},
        {"it may be published",
            {{"compose.yaml", alertmanagerComposeYaml(peer + ", " + quotedAdvertiseFlag, "    ports: ['${PORTS}']\n")}},
            ""},
        {"published, without an address",
            {{"compose.yaml", alertmanagerComposeYaml(peer, "    ports: ['9094:9094', '9094:9094/udp']\n")}},
            "advertise-address-missing"},
        {"published, in a script", {{"up.sh", dockerRunScript("-p 9094:9094 -p 9094:9094/udp", peers)}},
            "advertise-address-missing"},
        {"a network of its own on the wire",
            {{"compose.yaml",
                alertmanagerComposeYaml(peer,
                    "    networks: [wire]\nnetworks: {wire: {driver: macvlan, ipam: {config: [{subnet: "
                    "10.1.0.0/16}]}}}\n")}},
            ""},
        {"two machines, a script each",
            {{"quay1.sh", dockerRunScript("", peers + " " + advertiseFlag)},
                {"quay2.sh",
                    dockerRunScript(
                        "", "--cluster.peer=198.51.100.11:9094 --cluster.advertise-address=198.51.100.12:9094")}},
            "cluster-not-connected"},

        // Prometheus servers with and without alerts and Alertmanagers.
        {"no Alertmanager is told", pairFromTemplate(alertingTo(""), alerts), "one-machine"},
        {"one is told", pairFromTemplate(alertingTo("'10.0.0.6:9093'"), alerts),
            "no-dead-mans-switch one-machine replica-label-in-alerts"},
        {"there are no alerts", pairFromTemplate(alertingTo("'10.0.0.6:9093'"), "groups: []\n"), "one-machine"},

        // In a Swarm, a volume is local to its node.
        {"a volume on two nodes", {{"stack.yml", pinnedTo("quay2")}}, ""},
        {"a volume on one node", {{"stack.yml", pinnedTo("quay1")}}, "shared-data-folder"},

        // Replicas that differ only in the name of their self-scrape job count as equal.
        {"a job for itself",
            pairFromTemplate(std::string(sharedScrapeConfig) +
                "- job_name: eye-@\n  static_configs: [{targets: ['localhost:9090']}]\n"),
            "one-machine"},
        {"a job for something else",
            pairFromTemplate(std::string(sharedScrapeConfig) +
                "- job_name: eye-@\n  static_configs: [{targets: ['10.0.0.7:9090']}]\n"),
            "one-machine prometheus-servers-differ"},
        {"half of the targets",
            pairFromTemplate(
                "scrape_configs:\n- job_name: all\n  static_configs: [{targets: ['eye-1:9090', 'eye-2:9090', "
                "'10.0.0.5:9100', '10.0.1.@:9100']}]\n"),
            "one-machine prometheus-servers-differ"},

        // Shards divide the targets.
        {"two shards", {{"eye.yaml", shards + "1\n"}}, "single"},
        {"two shards of two", {{"eye.yaml", shards + "2\n"}}, "drained-together same-node"},

        // Helm charts, including older versions.
        {"the chart's own Alertmanager of old",
            {{"values.yaml",
                "server: {persistentVolume: {enabled: true}}\nserverFiles: {}\nalertmanagerFiles:\n  "
                "alertmanager.yml:\n"
                "    route: {receiver: crew}\n    receivers: [{name: crew, email_configs: [{to: "
                "crew@example.org}]}]\n"}},
            "single"},
        {"the stack keeps pods apart", {{"eye.yaml", releaseOf("88.5.3")}}, "same-node"},
        {"letters of another size",
            {{"values.yaml",
                "alertmanager:\n  alertManagerSpec: {replicas: 3, storage: {volumeClaimTemplate: {}}}\n"
                "  podDisruptionBudget: {enabled: true}\n  config:\n    route: {receiver: crew, repeat_interval: 1h}\n"
                "    receivers: [{name: crew, webhook_configs: [{url: 'https://crew.example.org/'}]}]\n"
                "prometheus: {enabled: false}\n"}},
            "chart-ignores-it file-refused same-node"}, // the receiver of the chart's default route is missing too

        {"a chart of another house with the same name",
            {{"values.yaml",
                "server: {replicaCount: 2, podAntiAffinityPreset: hard, pdb: {create: true}}\n"
                "alertmanager: {replicaCount: 2, configuration: 'route: {receiver: crew}'}\n"}},
            ""},
        {"a chart's own configuration, taken away",
            {{"horn.yaml",
                "apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: {name: horn}\nspec:\n  chart: alertmanager\n"
                "  valuesContent: 'config: null'\n"}},
            "single"},

        // Templates, local copies of mounted files, and sidecars.
        {"a template of arguments",
            {{"compose.yaml",
                alertmanagerComposeYaml(
                    "'--cluster.peer={{ other }}:9094', '--cluster.advertise-address={{ own }}:9094'",
                    "    ports: ['9094:9094', '9094:9094/udp']\n")}},
            ""},
        {"a copy of what is mounted from home",
            {{"compose.yaml",
                 "services:\n  eye:\n    image: prom/prometheus:v3.5.0\n    volumes: ['~/tide:/etc/prometheus', "
                 "'/srv/eye:/prometheus']\n"},
                {"tide/prometheus.yml", "rule_files: [rules.yml]\n"}, {"eye/prometheus.yml.bak", "x: y\n"}},
            "rule-file-missing single"},
        {"a sidecar that is told where the samples are",
            {{"up.sh",
                "docker run --name eye -v eye:/prometheus prom/prometheus:v3.5.0\n"
                "docker run --name boat thanosio/thanos:v0.39.2 sidecar --tsdb.path /prometheus\n"}},
            "single"},

        // Names that resolve to several servers or to none.
        {"on every node of a Swarm, behind one name",
            {{"stack.yml",
                 "services:\n  eye:\n    image: prom/prometheus:v3.5.0\n    configs: [{source: eye, target: "
                 "/etc/prometheus/prometheus.yml}]\n    volumes: ['eye:/prometheus']\n"
                 "    deploy: {placement: {constraints: [node.labels.quay == 1]}}\n"
                 "  horn:\n    image: prom/alertmanager:v0.28.1\n    entrypoint: [/bin/sh, -c]\n"
                 "    command: ['exec alertmanager --config.file=/x.yml --storage.path=/alertmanager "
                 "--cluster.advertise-address=$$(hostname -i):9094 --cluster.peer=tasks.horn:9094']\n"
                 "    volumes: ['horn:/alertmanager']\n    deploy: {mode: global}\n"
                 "volumes: {eye: , horn: }\nconfigs: {eye: {file: ./eye.yml}}\n"},
                {"eye.yml", "alerting: {alertmanagers: [{static_configs: [{targets: ['horn:9093']}]}]}\n"}},
            "alerts-through-load-balancer nobody-watches single"},
        {"pods by their names alone",
            {{"horn.yaml",
                "apiVersion: v1\nkind: Service\nmetadata: {name: horn}\nspec: {clusterIP: None, selector: {app: "
                "horn}}\n"
                "---\napiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: horn}\nspec:\n  replicas: 2\n"
                "  serviceName: horn\n  template:\n    metadata: {labels: {app: horn}}\n    spec:\n"
                "      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: "
                "kubernetes.io/hostname, labelSelector: {matchLabels: {app: horn}}}]}}\n      containers:\n"
                "      - name: horn\n        image: prom/alertmanager:v0.25.0\n        args: ["
                "--cluster.reconnect-timeout=5m, '--cluster.peer=horn-0:9094', '--cluster.peer=horn-1:9094']\n"
                "        volumeMounts: [{name: data, mountPath: /alertmanager}]\n"
                "  volumeClaimTemplates: [{metadata: {name: data}}]\n"
                "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: horn}\n"
                "spec: {maxUnavailable: 1, selector: {matchLabels: {app: horn}}}\n"}},
            "cluster-not-connected"},

        // Machines that are inferred from the folder layout.
        {"machines by their /etc",
            {{"quay1/etc/prometheus/prometheus.yml", replicaConfig(alertingTo("'10.0.0.6:9093'"), '1')},
                {"quay1/etc/prometheus/rules.yml", withHeartbeat},
                {"quay2/etc/prometheus/prometheus.yml", replicaConfig(alertingTo("'10.0.0.6:9093'"), '2')},
                {"quay2/etc/prometheus/rules.yml", withHeartbeat}},
            "replica-label-in-alerts"},
        {"rules that an image puts beside it",
            {{"conf/prometheus.yml", "rule_files: [tide.rules]\n"}, {"alerts/tide.rules", "groups: []\n"}}, ""},
        {"rules that nobody has", {{"conf/prometheus.yml", "rule_files: [tide.rules]\n"}}, "rule-file-missing"},
        {"units in /etc", wrongPeerPortUnits("etc/systemd/system"), "cluster-not-connected"},
        {"units in /usr/lib", wrongPeerPortUnits("usr/lib/systemd/system"), "cluster-not-connected"},
    };
    return cases;
}

} // namespace

class PracticeTest : public QObject {
    Q_OBJECT

    static std::string suggestedFix(const ContentsByPath& texts, std::string_view rule)
    {
        const auto findings = lint::checkDeployment(deploy::readDeployment(texts));
        const auto found = std::ranges::find(findings, rule, &lint::CheckFinding::rule);
        return found == findings.end() ? std::string() : found->fix;
    }

private Q_SLOTS:
    void reportsExactlyExpectedRules_data()
    {
        QTest::addColumn<int>("number");
        int number = 0;
        for (const auto& testCase : realisticLintCases())
            QTest::newRow(testCase.name) << number++;
    }
    void reportsExactlyExpectedRules()
    {
        QFETCH(const int, number);
        const auto& testCase = realisticLintCases()[static_cast<std::size_t>(number)];
        QCOMPARE(triggeredRuleNames(testCase.texts), std::string(testCase.expectedRules));
    }

    /// With preferred pod anti-affinity, the "same-node" finding is only a hint. Older Helm charts set no anti-affinity
    /// by default, so the finding is a warning.
    void olderChartLacksPreferredAntiAffinity()
    {
        const auto severityIn = [](const std::string& version) {
            const std::string values = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: eye}\n"
                                       "spec:\n  source:\n    chart: kube-prometheus-stack\n    targetRevision: '" +
                version + "'\n    helm: {valuesObject: {prometheus: {prometheusSpec: {replicas: 2}}}}\n";
            for (const auto& finding : lint::checkDeployment(deploy::readDeployment({{"eye.yaml", values}})))
                if (finding.rule == "same-node")
                    return finding.severity;
            return lint::Severity::Error;
        };
        for (const char* version : {"59.1.0", "~65.5.0", "59.x", "v12.0.3"})
            QVERIFY2(severityIn(version) == lint::Severity::Warning, version);
        for (const char* version : {"65.5.1", "88.5.3", ">=59.0.0", "*", ""})
            QVERIFY2(severityIn(version) == lint::Severity::Hint, version);
    }

    /// The finding "forgetful" must say when the data is lost, which depends on the platform. The finding
    /// "cluster-without-a-label" must suggest only flags that the server's release supports.
    void findingTextDependsOnPlatformAndRelease_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("rule");
        QTest::addColumn<QString>("expectedText");
        const auto row = [](const char* name, const char* file, const QString& text, const char* rule,
                             const char* expectedText) { QTest::newRow(name) << file << text << rule << expectedText; };
        const QString composeTemplate =
            "services:\n  horn:\n    image: prom/alertmanager:v0.28.1\n    command: [--storage.path=%1]\n";
        const char* const lostOnReplace = "They are lost when the container is replaced.";
        const char* const lostOnDown = "After `docker compose down`, it starts without them.";
        row("the image's volume", "compose.yaml", composeTemplate.arg("/alertmanager"), "forgetful", lostOnDown);
        row("a folder in it", "compose.yaml", composeTemplate.arg("silences"), "forgetful", lostOnDown);
        row("a volume without a name", "compose.yaml", composeTemplate.arg("/a") + "    volumes: [/a]\n", "forgetful",
            lostOnDown);
        row("no volume", "compose.yaml", composeTemplate.arg("/a"), "forgetful", lostOnReplace);
        row("memory", "compose.yaml", composeTemplate.arg("/a") + "    tmpfs: [/a]\n", "forgetful", lostOnReplace);
        row("a Swarm", "compose.yaml",
            composeTemplate.arg("/alertmanager") + "    deploy: {placement: {constraints: [x]}}\n", "forgetful",
            lostOnReplace);
        row("a script", "up.sh", "docker run prom/alertmanager:v0.28.1\n", "forgetful", lostOnReplace);

        const QString pods = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: horn}\nspec:\n  replicas: 2\n  "
                             "template:\n    spec:\n"
                             "      containers:\n      - image: prom/alertmanager:%1\n"
                             "        args: ['--cluster.peer=horn-0:9094', '--cluster.peer=horn-1:9094']\n";
        row("a release without labels", "horn.yaml", pods.arg("v0.21.0"), "cluster-without-a-label",
            "\nAdd --cluster.reconnect-timeout=5m.");
        row("a release with labels", "horn.yaml", pods.arg("v0.28.1"), "cluster-without-a-label",
            "\nAdd --cluster.label=NAMESPACE/NAME and --cluster.reconnect-timeout=5m.");
    }
    void findingTextDependsOnPlatformAndRelease()
    {
        QFETCH(const QString, file);
        QFETCH(const QString, text);
        QFETCH(const QString, rule);
        QFETCH(const QString, expectedText);
        const auto findings =
            lint::checkDeployment(deploy::readDeployment(ContentsByPath{{file.toStdString(), text.toStdString()}}));
        const auto found = std::ranges::find(findings, rule.toStdString(), &lint::CheckFinding::rule);
        QVERIFY(found != findings.end());
        const auto findingText = QString::fromStdString(found->message + "\n" + found->fix);
        QVERIFY2(findingText.contains(expectedText), qPrintable(findingText));
    }

    void fixNamesConfiguredGossipPort()
    {
        const std::string arguments = "'--cluster.listen-address=:6783', '--cluster.peer=198.51.100.12:6783', "
                                      "'--cluster.advertise-address=198.51.100.11:6783'";
        const auto half = suggestedFix(
            {{"compose.yaml", alertmanagerComposeYaml(arguments, "    ports: ['6783:6783']\n")}}, "gossip-half-open");
        QVERIFY2(half.contains("6783") && !half.contains("9094"), half.c_str());
        const auto closed =
            suggestedFix({{"compose.yaml", alertmanagerComposeYaml(arguments)}}, "cluster-not-connected");
        QVERIFY2(closed.contains("6783:6783/udp"), closed.c_str());
    }

    void derivesServerNames_data()
    {
        QTest::addColumn<QStringList>("files");
        QTest::addColumn<QString>("names");
        const auto row = [](const char* name, const QStringList& files, const char* names) {
            QTest::newRow(name) << files << names;
        };
        row("units in a folder", {"systemd/prometheus.service", "ExecStart=/opt/prometheus"},
            "prometheus on this machine");
        row("units of two machines in folders",
            {"a/units/prometheus.service", "ExecStart=/opt/prometheus", "b/units/prometheus.service",
                "ExecStart=/opt/prometheus"},
            "prometheus on a, prometheus on b");
        row("a configuration in a folder", {"data/prometheus.yml", "scrape_configs: []"}, "prometheus");
        row("two machines",
            {"a/etc/prometheus/prometheus.yml", "scrape_configs: []", "b/etc/prometheus/prometheus.yml",
                "scrape_configs: []"},
            "prometheus on a, prometheus on b");
        row("beside the compose file that mounts it",
            {"data/compose.yaml",
                "services: {eye: {image: prom/prometheus, volumes: "
                "['/srv/p/prometheus.yml:/etc/prometheus/prometheus.yml']}}",
                "data/prometheus.yml", "scrape_configs: [{job_name: a}]"},
            "eye (a)");
    }
    void derivesServerNames()
    {
        QFETCH(const QStringList, files);
        QFETCH(const QString, names);
        ContentsByPath texts;
        for (qsizetype i = 0; i + 1 < files.size(); i += 2)
            texts[files[i].toStdString()] = files[i + 1].toStdString();
        QStringList found;
        for (const auto& server : deploy::readDeployment(texts).deployment.servers) {
            found << QString::fromStdString(server.name);
            if (server.prometheus && !server.prometheus->jobs.empty())
                found.back() += " (" + QString::fromStdString(server.prometheus->jobs.front().name.value) + ")";
        }
        QCOMPARE(found.join(", "), names);
    }
};

HALAB_TEST(PracticeTest, "practice")

#include "practice_test.moc"
