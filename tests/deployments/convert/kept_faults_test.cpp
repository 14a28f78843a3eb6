// Tests converting a user's deployment into a lab cluster. The cluster must reproduce the deployment's faults and add
// no others. The cluster's notes must list the differences from the deployment.

#include "base/text.h"
#include "deploy/sources/source.h"
#include "lint/linter.h"
#include "support/opened_cluster.h"
#include "support/registry.h"

#include <QtTest>

#include <random>

using namespace halab;
using namespace std::chrono_literals;
using halab::test::OpenedCluster;

namespace kept_faults {

using Texts = std::map<std::string, std::string>;

const std::string crewRouteYaml = "route: {receiver: crew, group_wait: 2s, group_by: [alertname]}\n"
                                  "receivers: [{name: crew, webhook_configs: [{url: 'http://bell.example/'}]}]\n";
const std::string tideRulesYaml = "groups: [{name: sea, rules: [{alert: Tide, expr: vector(1), for: 10s}]}]\n";

/// Generates Compose or Kubernetes files for a Prometheus named `eye` and Alertmanagers named `horn-0`, `horn-1` and so
/// on.
struct DeploymentBuilder {
    bool isKubernetes = false;
    std::size_t alertmanagerCount = 2;
    /// The addresses that Prometheus sends alerts to, and the values of --cluster.peer.
    std::vector<std::string> alertTargets = {}, peers = {};
    /// `extraFlag` is an additional Alertmanager flag. `extraPolicyPorts` lists the ports that a NetworkPolicy allows
    /// besides 9093, as in ", {port: 9094}". A single space allows only 9093. An empty string generates no policy.
    std::string extraFlag = {}, extraPolicyPorts = {};

    std::string alertmanagerHost(std::size_t i) const
    {
        return "horn-" + std::to_string(i) + (isKubernetes ? ".horn" : "");
    }
    /// Adds every Alertmanager as an alert target and as a peer.
    DeploymentBuilder& connectAll()
    {
        for (std::size_t i = 0; i < alertmanagerCount; ++i) {
            alertTargets.push_back(alertmanagerHost(i) + ":9093");
            peers.push_back(alertmanagerHost(i) + ":9094");
        }
        return *this;
    }
    std::string prometheusConfig() const
    {
        return "global: {scrape_interval: 5s, evaluation_interval: 5s}\nrule_files: [rules.yml]\n"
               "alerting: {alertmanagers: [{static_configs: [{targets: [" +
            joined(alertTargets) + "]}]}]}\n";
    }
    std::string alertmanagerArguments() const
    {
        std::string out = "[--config.file=/etc/horn/alertmanager.yml";
        for (const std::string& peer : peers)
            out += ", '--cluster.peer=" + peer + "'";
        return out + (extraFlag.empty() ? "" : ", '" + extraFlag + "'") + "]";
    }
    Texts composeFiles() const
    {
        std::string text =
            "services:\n  eye:\n    image: prom/prometheus:v3.5.0\n    volumes: ['./eye:/etc/prometheus']\n";
        for (std::size_t i = 0; i < alertmanagerCount; ++i)
            text += "  " + alertmanagerHost(i) +
                ":\n    image: prom/alertmanager:v0.28.1\n    command: " + alertmanagerArguments() +
                "\n    volumes: ['./horn:/etc/horn']\n";
        return {{"compose.yaml", text}, {"eye/prometheus.yml", prometheusConfig()}, {"eye/rules.yml", tideRulesYaml},
            {"horn/alertmanager.yml", crewRouteYaml}};
    }
    static std::string workloadManifests(const std::string& name, std::size_t replicas, const std::string& image,
        const std::string& arguments, const Texts& files)
    {
        std::string data;
        for (auto [key, text] : files) {
            replaceAll(text, "\n", "\n    ");
            data += "  " + key + ": |\n    " + text + "\n";
        }
        const std::string head = "metadata: {name: " + name + ", namespace: port}\n";
        return "apiVersion: v1\nkind: ConfigMap\n" + head + "data:\n" + data + "---\napiVersion: v1\nkind: Service\n" +
            head + "spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: " + name +
            "}}\n---\napiVersion: apps/v1\nkind: StatefulSet\n" + head +
            "spec:\n  replicas: " + std::to_string(replicas) + "\n  serviceName: " + name +
            "\n  template:\n    metadata: {labels: {app: " + name +
            "}}\n    spec:\n      volumes: [{name: conf, configMap: {name: " + name +
            "}}]\n      containers:\n      - name: main\n        image: " + image + "\n        args: " + arguments +
            "\n        volumeMounts: [{name: conf, mountPath: /etc/" + name + "}]\n---\n";
    }
    Texts texts() const
    {
        if (!isKubernetes)
            return composeFiles();
        const std::string networkPolicy = extraPolicyPorts.empty()
            ? ""
            : "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: gate, namespace: port}\n"
              "spec: {podSelector: {matchLabels: {app: horn}}, ingress: [{ports: [{port: 9093}" +
                extraPolicyPorts + "]}]}\n";
        return {{"all.yaml",
            workloadManifests("horn", alertmanagerCount, "prom/alertmanager:v0.28.1", alertmanagerArguments(),
                {{"alertmanager.yml", crewRouteYaml}}) +
                workloadManifests("eye", 1, "prom/prometheus:v3.5.0", "[--config.file=/etc/eye/prometheus.yml]",
                    {{"prometheus.yml", prometheusConfig()}, {"rules.yml", tideRulesYaml}}) +
                networkPolicy}};
    }
};

void injectRandomFault(DeploymentBuilder& builder, std::mt19937& random)
{
    const auto pickRandom = [&](std::vector<std::string>& list) -> std::string& {
        return list.at(random() % list.size());
    };
    const auto replaceInPeers = [&](const char* before, const char* after) {
        for (std::string& peer : builder.peers)
            replaceAll(peer, before, after);
    };
    switch (random() % 13) {
    case 0:
        return builder.peers.clear();
    case 1:
        return replaceInPeers(":9094", ":6783");
    case 2:
        return replaceInPeers(":9094", ":9093");
    case 3:
        return replaceInPeers(builder.isKubernetes ? ".horn" : "horn-", builder.isKubernetes ? "" : "corn-");
    case 4:
        builder.extraFlag = "--cluster.listen-address=";
        return;
    case 5:
        builder.extraFlag = "--web.route-prefix=/horn";
        return;
    case 6:
        builder.extraPolicyPorts = " ";
        return;
    case 7:
        builder.extraPolicyPorts = random() % 2 == 0 ? ", {port: 9094}" : ", {port: 9094, protocol: UDP}";
        return;
    case 8:
        return builder.alertTargets.resize(std::max<std::size_t>(builder.alertTargets.size() - 1, 1));
    case 9:
        return replaceAll(pickRandom(builder.alertTargets), ":9093", ":9094");
    case 10:
        return replaceAll(pickRandom(builder.alertTargets), builder.isKubernetes ? ".horn" : "horn-",
            builder.isKubernetes ? "" : "corn-");
    case 11:
        pickRandom(builder.alertTargets) = builder.isKubernetes ? "horn-7.horn:9093" : "localhost:9093";
        return;
    default:
        return;
    }
}

Result<convert::ClusterFiles> clusterFrom(const Texts& texts)
{
    return convert::makeClusterFiles(deploy::readDeployment(texts).deployment, "Harbour");
}

/// Returns a HelmRelease of kube-prometheus-stack with these `values`.
Texts stackReleaseFiles(const std::string& values)
{
    return {{"release.yaml",
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: sea, namespace: port}\nspec:\n"
        "  chart: {spec: {chart: kube-prometheus-stack}}\n  values:\n" +
            values}};
}

} // namespace kept_faults

class KeptFaultsTest : public QObject {
    Q_OBJECT

    using DeploymentBuilder = kept_faults::DeploymentBuilder;

private Q_SLOTS:
    /// Compares the linter with the simulation on deployments with random faults. Gossip must be broken if and only if
    /// the linter reports a gossip problem. Missed alerts must likewise match the findings about alert delivery.
    void clusterBehaviorMatchesLintFindings()
    {
        const int seed = qEnvironmentVariableIsSet("HALAB_SEED") ? qEnvironmentVariableIntValue("HALAB_SEED") : 1;
        const int cases = qEnvironmentVariableIsSet("HALAB_CASES") ? qEnvironmentVariableIntValue("HALAB_CASES") : 40;
        std::mt19937 random(static_cast<unsigned>(seed));
        int splitCount = 0, missedAlertsCount = 0, healthyCount = 0;
        for (int i = 0; i < cases; ++i) {
            DeploymentBuilder builder{.isKubernetes = random() % 2 == 0, .alertmanagerCount = 2 + random() % 2};
            builder.connectAll();
            for (auto n = 1 + random() % 2; n > 0; --n)
                kept_faults::injectRandomFault(builder, random);
            const auto input = deploy::readDeployment(builder.texts());
            std::set<std::string> found;
            for (const auto& finding : lint::checkDeployment(input))
                found.insert(finding.rule);
            const auto reportsAny = [&](std::initializer_list<const char*> rules) {
                return std::ranges::any_of(rules, [&](const char* rule) { return found.contains(rule); });
            };
            OpenedCluster cluster(convert::makeClusterFiles(input.deployment, "Harbour"));
            cluster.runFor(55s);
            bool isFullyMeshed = true, allReceiveAlerts = true, losesUdp = false;
            for (std::size_t k = 0; k < builder.alertmanagerCount; ++k) {
                const std::string node = "horn-" + std::to_string(k);
                isFullyMeshed = isFullyMeshed && cluster.memberCount(node) == int(builder.alertmanagerCount);
                allReceiveAlerts = allReceiveAlerts && cluster.count(kind::alertReceived, {{"node", node}}) > 0;
                losesUdp = losesUdp || cluster.session().world().links().between("horn-0", node).loss == 1;
            }
            const bool reportsSplit = reportsAny({"cluster-not-connected", "cluster-switched-off", "gossip-half-open"});
            const bool reportsMissedAlerts = reportsAny(
                {"alertmanager-not-told", "alertmanager-unknown", "gossip-port-as-target", "path-prefix-missing"});
            const std::string context = "seed " + std::to_string(seed) + ", case " + std::to_string(i) + ": " +
                joined(found) + "\n" + builder.alertmanagerArguments() + "\n" + builder.prometheusConfig() +
                cluster.labYaml();
            QVERIFY2(reportsSplit == (!isFullyMeshed || losesUdp), context.c_str());
            // Alerts sent to the gossip port are lost. If gossip is disabled, accept the finding "cluster-switched-off"
            // in place of a finding about those alerts.
            const bool sendsToDisabledPort =
                found.contains("cluster-switched-off") && joined(builder.alertTargets).contains(":9094");
            QVERIFY2((reportsMissedAlerts || sendsToDisabledPort) == !allReceiveAlerts, context.c_str());
            if (allReceiveAlerts)
                QVERIFY2(reportsSplit ? cluster.notificationCount("Tide") > 1 : cluster.notificationCount("Tide") == 1,
                    context.c_str());
            splitCount += reportsSplit;
            missedAlertsCount += reportsMissedAlerts;
            healthyCount += !reportsSplit && !reportsMissedAlerts;
        }
        QVERIFY(splitCount > 0 && missedAlertsCount > 0 && healthyCount > 0);
    }

    void blockedGossipPortIsListedFirstAndSaved()
    {
        OpenedCluster cluster(kept_faults::clusterFrom(
            DeploymentBuilder{.isKubernetes = true, .extraPolicyPorts = " "}.connectAll().texts()));
        QVERIFY2(QByteArray(cluster.labYaml()).split('\n').at(2).contains("cannot reach the gossip port"),
            cluster.labYaml());
        OpenedCluster saved(convert::ClusterFiles{.files = cluster.session().asLabFiles(), .notes = {}});
        saved.runFor(20s);
        QCOMPARE(saved.memberCount("horn-0"), 1);
        QVERIFY(
            saved.session().perform({.fault = "heal", .node = "horn-0", .otherNode = "horn-1"}, lab::Actor::Student));
        saved.runFor(40s);
        QCOMPARE(saved.memberCount("horn-0"), 2);
    }

    void assumesAndReportsUnknownPeers()
    {
        auto texts =
            DeploymentBuilder{.isKubernetes = true, .alertmanagerCount = 3, .alertTargets = {"horn-0.horn:9093"}}
                .texts();
        replaceAll(texts.at("all.yaml"), "args: [--config.file=/etc/horn/alertmanager.yml]",
            "command: [sh, -c, 'exec alertmanager --config.file=/etc/horn/alertmanager.yml $(cat /run/peers)']");
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.runFor(15s);
        QCOMPARE(cluster.memberCount("horn-2"), 3);
        QVERIFY2(cluster.hasNote("peers of the Alertmanagers are not known"), cluster.labYaml());
    }

    void resolvesSwarmServiceNames_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<bool>("reachesAll");
        QTest::newRow("the tasks of a service") << "tasks.horn" << true;
        QTest::newRow("its one address") << "horn" << false;
    }
    void resolvesSwarmServiceNames()
    {
        QFETCH(const QString, name);
        QFETCH(const bool, reachesAll);
        OpenedCluster cluster(kept_faults::clusterFrom(
            {{"stack.yml",
                 "services:\n  eye: {image: 'prom/prometheus:v3.5.0', volumes: ['./eye:/etc/prometheus']}\n"
                 "  horn: {image: 'prom/alertmanager:v0.28.1', volumes: ['./horn:/etc/alertmanager'], deploy: "
                 "{replicas: 2}}\n"
                 "networks: {default: {driver: overlay}}\n"},
                {"eye/prometheus.yml",
                    "global: {evaluation_interval: 5s}\nrule_files: [rules.yml]\nalerting: {alertmanagers: "
                    "[{dns_sd_configs: [{names: [" +
                        name.toStdString() + "], type: A, port: 9093}]}]}\n"},
                {"eye/rules.yml", kept_faults::tideRulesYaml}, {"horn/alertmanager.yml", kept_faults::crewRouteYaml}}));
        cluster.runFor(40s);
        QVERIFY2(cluster.count(kind::alertReceived) == (reachesAll ? 2 : 1), cluster.labYaml());
    }

    void prometheusWithUnreadConfigScrapesAllServers()
    {
        auto texts = DeploymentBuilder{}.connectAll().texts();
        texts.erase("eye/prometheus.yml");
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.runFor(40s);
        QVERIFY2(cluster.count(kind::targetUp) == 3 && cluster.count(kind::targetDown) == 0, cluster.labYaml());
        QVERIFY2(cluster.hasNote("configuration of eye was not read"), cluster.labYaml());
    }

    static void thousandsOfHealthyHostsAreUp()
    {
        constexpr int hostCount = 2000;
        auto texts = DeploymentBuilder{}.connectAll().texts();
        std::string& config = texts.at("eye/prometheus.yml");
        config =
            "global: {scrape_interval: 15s}\nscrape_configs:\n- job_name: hosts\n  static_configs:\n  - targets:\n";
        for (int i = 0; i < hostCount; ++i)
            config += "    - host-" + std::to_string(i) + ".example.org:9100\n";
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.runFor(40s);
        QCOMPARE(cluster.count(kind::targetDown), 0);
        QCOMPARE(cluster.count(kind::targetUp), hostCount);
    }

    void prometheusWithoutMountUsesImageConfig()
    {
        auto texts = DeploymentBuilder{}.connectAll().texts();
        replaceAll(texts.at("compose.yaml"), "v3.5.0\n    volumes: ['./eye:/etc/prometheus']", "v3.14.0");
        std::erase_if(texts, [](const auto& file) { return file.first.starts_with("eye/"); });
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.runFor(40s);
        QVERIFY2(cluster.count(kind::targetUp) == 1 && cluster.count(kind::alertFiring) == 0, cluster.labYaml());
        QVERIFY2(cluster.hasNote("example file") && cluster.hasNote("scrape_native_histograms"), cluster.labYaml());
    }

    void approximatesKubernetesDiscoveryOfAlertmanagers()
    {
        auto texts = DeploymentBuilder{.isKubernetes = true}.connectAll().texts();
        replaceAll(texts.at("all.yaml"), "{static_configs: [{targets: [horn-0.horn:9093, horn-1.horn:9093]}]}",
            "{kubernetes_sd_configs: [{role: pod}], timeout: 5s, bearer_token_file: /run/token,"
            " relabel_configs: [{source_labels: [__meta_kubernetes_pod_label_app], regex: horn, action: keep}]}");
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.runFor(1min);
        QVERIFY2(cluster.count(kind::alertReceived) == 2 && cluster.notificationCount("Tide") == 1, cluster.labYaml());
        QVERIFY2(cluster.hasNote("cannot tell exactly") && !cluster.hasNote("finds nobody"), cluster.labYaml());
    }

    void findsAlertmanagersByFileDiscovery()
    {
        auto texts = DeploymentBuilder{}.connectAll().texts();
        replaceAll(texts.at("eye/prometheus.yml"), "static_configs: [{targets: [horn-0:9093, horn-1:9093]}]",
            "file_sd_configs: [{files: [horns.yml]}]");
        texts["eye/horns.yml"] = "- targets: [horn-0:9093]\n";
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.runFor(40s);
        QVERIFY2(cluster.count(kind::alertReceived) == 1 && !cluster.hasNote("finds nobody"), cluster.labYaml());
    }

    void keepsRulesSupportedByChartRelease()
    {
        const auto cluster = kept_faults::clusterFrom(
            kept_faults::stackReleaseFiles(
                "    additionalPrometheusRulesMap:\n"
                "      sea: {groups: [{name: sea, rules: [{record: 'a:b', expr: 'first_over_time(up[5m])'}]}]}\n"))
                                 .value();
        QVERIFY(std::ranges::any_of(cluster.files, [](const auto& file) { return file.second.contains("a:b"); }));
    }

    void configErrorCitesLineInUserFile()
    {
        const auto cluster = kept_faults::clusterFrom(
            kept_faults::stackReleaseFiles("    alertmanager:\n      config:\n        route:\n"
                                           "          # Comments and defaults move the lines.\n          "
                                           "routes:\n          - {receiver: 'null', group_wait: 10}\n"));
        QVERIFY(!cluster);
        QVERIFY2(cluster.error().line == 12, cluster.error().toString().c_str());
    }

    void rejectsInvalidBlockedEntry()
    {
        auto cluster = kept_faults::clusterFrom(
            DeploymentBuilder{.isKubernetes = true, .extraPolicyPorts = " "}.connectAll().texts())
                           .value();
        replaceAll(cluster.files.at("lab.yaml"), "{horn-1: all}", "{horn-9: tcp}");
        const QTemporaryDir folder;
        const auto machine = makeMachineHost();
        QVERIFY(convert::writeCluster(machine->host().disk(), folder.path().toStdString(), cluster));
        const auto opened = lab::Session::open({.labFolder = folder.path().toStdString(), .runtime = "simulated"});
        const auto message = QString::fromStdString(opened ? "" : opened.error().toString());
        QVERIFY2(message.contains("another node of this lab") && message.contains("all or udp"), qPrintable(message));
    }

    void mocksCauseNoFalseAlerts()
    {
        auto texts = DeploymentBuilder{}.connectAll().texts();
        texts.at("eye/prometheus.yml") +=
            "scrape_configs:\n- {job_name: buoy, static_configs: [{targets: ['buoy:1']}]}\n"
            "- {job_name: ships, kubernetes_sd_configs: [{role: pod}]}\n";
        texts.at("eye/rules.yml") = "groups:\n- name: sea\n  rules:\n"
                                    "  - {alert: LampGone, expr: 'absent(lamp_on{side=\"north\"})', for: 15s}\n"
                                    "  - {alert: ShipsGone, expr: 'absent(up{job=\"ships\"})'}\n";
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.runFor(90s);
        QVERIFY2(cluster.count(kind::notificationSent) == 0, cluster.labYaml());
        QVERIFY2(cluster.hasNote("silenced: ShipsGone.") && cluster.hasNote("miss their targets: ships."),
            cluster.labYaml());
        cluster.stop("buoy");
        cluster.runFor(60s);
        QCOMPARE(cluster.notificationCount("LampGone"), 1);
    }

    /// The operator drops the replica label from alerts, so the pair must notify only once. The webhook URL is a Flux
    /// variable with a default value, which the cluster's notes must mention.
    void operatorPairNotifiesOnce()
    {
        OpenedCluster cluster(kept_faults::clusterFrom(kept_faults::stackReleaseFiles(
            "    prometheus: {prometheusSpec: {replicas: 2}}\n    alertmanager:\n      alertmanagerSpec: {replicas: "
            "2}\n"
            "      config:\n        route: {receiver: bell, group_by: ['...'], routes: []}\n        receivers:\n"
            "        - name: bell\n          webhook_configs:\n          - url: "
            "${BELL:-https://bell.example/ring}\n")));
        cluster.runFor(2min);
        QVERIFY2(cluster.notificationCount("Watchdog") == 1, cluster.labYaml());
        QVERIFY2(cluster.hasNote("variable BELL") && cluster.hasNote("is a mock of bell.example"), cluster.labYaml());
    }

    void noteNamesOriginalOfMock_data()
    {
        QTest::addColumn<std::string>("integration");
        QTest::addColumn<std::string>("original");
        const auto row = [](const char* name, const std::string& integration, const std::string& original) {
            QTest::newRow(name) << integration << original;
        };
        row("reserved domain", "webhook_configs: [{url: 'http://bell.invalid/'}]", "bell.invalid");
        row("webhook's file", "webhook_configs: [{url_file: /run/bell}]", "the service at a secret URL");
        row("Slack's file", "slack_configs: [{api_url_file: /run/bell}]", "the service at a secret URL");
    }
    void noteNamesOriginalOfMock()
    {
        QFETCH(const std::string, integration);
        QFETCH(const std::string, original);
        const OpenedCluster cluster(kept_faults::clusterFrom(
            {{"alertmanager.yml", "route: {receiver: bell}\nreceivers:\n- name: bell\n  " + integration + "\n"}}));
        QVERIFY2(cluster.hasNote("is a mock of " + original + "."), cluster.labYaml());
    }

    void appliesAlertmanagerConfigResource()
    {
        auto texts = kept_faults::stackReleaseFiles(
            "    alertmanager: {alertmanagerSpec: {alertmanagerConfiguration: {name: watch}}}\n");
        texts["watch.yaml"] = "apiVersion: monitoring.coreos.com/v1alpha1\nkind: AlertmanagerConfig\n"
                              "metadata: {name: watch, namespace: port}\nspec:\n  route: {receiver: lookout}\n"
                              "  receivers: [{name: lookout, webhookConfigs: [{url: 'http://bell.example/'}]}]\n";
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.runFor(2min);
        QVERIFY2(cluster.count(kind::notificationSent, {{"receiver", "lookout"}}) == 1, cluster.labYaml());
    }

    void listsDifferencesFromDeployment_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("expectedText");
        QTest::addColumn<QString>("forbiddenText");
        const auto row = [](const char* name, const char* file, const char* before, const char* after, const char* has,
                             const char* hasNot) { QTest::newRow(name) << file << before << after << has << hasNot; };
        row("a later Prometheus", "compose.yaml", "v3.5.0", "v3.21.0", "You run Prometheus 3.21. Here it runs as 3.13",
            "2.42");
        row("a later Alertmanager", "compose.yaml", "v0.28.1", "v0.40.0",
            "You run Alertmanager 0.40. Here it runs as 0.34", "0.33");
        row("a later key", "eye/prometheus.yml", "rule_files", "storage: {tsdb: {retention: {time: 3d}}}\nrule_files",
            "retention", "as 2.");
        row("a switch", "compose.yaml", "v3.5.0\n",
            "v3.5.0\n    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.no-lockfile]\n",
            "storage.tsdb.no-lockfile: true", "left out");
        row("a flag without a value", "compose.yaml", "alertmanager.yml,",
            "alertmanager.yml, '--data.retention=${KEPT}',", "data.retention", "data.retention:");
        row("a scrape at home", "eye/prometheus.yml", "rule_files",
            "scrape_configs: [{job_name: mast, static_configs: [{targets: ['localhost:9100']}]}]\nrule_files",
            "Nobody answers at localhost:9100", "kind: target");
        row("a disk", "compose.yaml", "'./horn:/etc/horn'", "'./horn:/etc/horn', './data:/alertmanager'",
            "does not show this fault", "blocked");
    }
    void listsDifferencesFromDeployment()
    {
        QFETCH(const QString, file);
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QFETCH(const QString, expectedText);
        QFETCH(const QString, forbiddenText);
        auto texts = DeploymentBuilder{}.connectAll().texts();
        replaceAll(texts.at(file.toStdString()), before.toStdString(), after.toStdString());
        const OpenedCluster cluster(kept_faults::clusterFrom(texts));
        const auto message = QString::fromUtf8(cluster.labYaml());
        QVERIFY2(message.contains(expectedText) && !message.contains(forbiddenText), cluster.labYaml());
    }
};

HALAB_TEST(KeptFaultsTest, "kept_faults")
#include "kept_faults_test.moc"
