// Tests that a cluster opened from a deployment reproduces its faults, adds none, and lists how it differs.

#include "base/text.h"
#include "check/linter.h"
#include "deploy/sources/source.h"
#include "support/opened_cluster.h"
#include "support/registry.h"

#include <QtTest>

#include <random>

using namespace halab;
using namespace std::chrono_literals;
using halab::test::OpenedCluster;

namespace kept_faults {

using Texts = std::map<std::string, std::string>;

const std::string routes = "route: {receiver: crew, group_wait: 2s, group_by: [alertname]}\n"
                           "receivers: [{name: crew, webhook_configs: [{url: 'http://bell.example/'}]}]\n";
const std::string rules = "groups: [{name: sea, rules: [{alert: Tide, expr: vector(1), for: 10s}]}]\n";

/// Generates Compose or Kubernetes files for a Prometheus named `eye` and Alertmanagers named `horn-0`, `horn-1` and so
/// on.
struct Harbour {
    bool isKubernetes = false;
    std::size_t count = 2;
    /// The addresses that Prometheus sends alerts to, and the values of --cluster.peer.
    std::vector<std::string> told = {}, peers = {};
    /// An additional Alertmanager flag, and the ports that a NetworkPolicy allows besides 9093 (", {port: 9094}").
    /// There is no policy if the latter is empty.
    std::string flag = {}, policy = {};

    std::string host(std::size_t i) const { return "horn-" + std::to_string(i) + (isKubernetes ? ".horn" : ""); }
    /// Adds every Alertmanager as an alert target and as a peer.
    Harbour& sound()
    {
        for (std::size_t i = 0; i < count; ++i) {
            told.push_back(host(i) + ":9093");
            peers.push_back(host(i) + ":9094");
        }
        return *this;
    }
    std::string prometheus() const
    {
        return "global: {scrape_interval: 5s, evaluation_interval: 5s}\nrule_files: [rules.yml]\n"
               "alerting: {alertmanagers: [{static_configs: [{targets: [" +
            joined(told) + "]}]}]}\n";
    }
    std::string arguments() const
    {
        std::string out = "[--config.file=/etc/horn/alertmanager.yml";
        for (const std::string& peer : peers)
            out += ", '--cluster.peer=" + peer + "'";
        return out + (flag.empty() ? "" : ", '" + flag + "'") + "]";
    }
    Texts compose() const
    {
        std::string text =
            "services:\n  eye:\n    image: prom/prometheus:v3.5.0\n    volumes: ['./eye:/etc/prometheus']\n";
        for (std::size_t i = 0; i < count; ++i)
            text += "  " + host(i) + ":\n    image: prom/alertmanager:v0.28.1\n    command: " + arguments() +
                "\n    volumes: ['./horn:/etc/horn']\n";
        return {{"compose.yaml", text}, {"eye/prometheus.yml", prometheus()}, {"eye/rules.yml", rules},
            {"horn/alertmanager.yml", routes}};
    }
    static std::string workload(const std::string& name, std::size_t replicas, const std::string& image,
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
            return compose();
        const std::string guard = policy.empty()
            ? ""
            : "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: gate, namespace: port}\n"
              "spec: {podSelector: {matchLabels: {app: horn}}, ingress: [{ports: [{port: 9093}" +
                policy + "]}]}\n";
        return {{"all.yaml",
            workload("horn", count, "prom/alertmanager:v0.28.1", arguments(), {{"alertmanager.yml", routes}}) +
                workload("eye", 1, "prom/prometheus:v3.5.0", "[--config.file=/etc/eye/prometheus.yml]",
                    {{"prometheus.yml", prometheus()}, {"rules.yml", rules}}) +
                guard}};
    }
};

void damage(Harbour& harbour, std::mt19937& random)
{
    const auto anyOf = [&](std::vector<std::string>& list) -> std::string& { return list.at(random() % list.size()); };
    const auto inPeers = [&](const char* before, const char* after) {
        for (std::string& peer : harbour.peers)
            replaceAll(peer, before, after);
    };
    switch (random() % 13) {
    case 0:
        return harbour.peers.clear();
    case 1:
        return inPeers(":9094", ":6783");
    case 2:
        return inPeers(":9094", ":9093");
    case 3:
        return inPeers(harbour.isKubernetes ? ".horn" : "horn-", harbour.isKubernetes ? "" : "corn-");
    case 4:
        harbour.flag = "--cluster.listen-address=";
        return;
    case 5:
        harbour.flag = "--web.route-prefix=/horn";
        return;
    case 6:
        harbour.policy = " ";
        return;
    case 7:
        harbour.policy = random() % 2 == 0 ? ", {port: 9094}" : ", {port: 9094, protocol: UDP}";
        return;
    case 8:
        return harbour.told.resize(std::max<std::size_t>(harbour.told.size() - 1, 1));
    case 9:
        return replaceAll(anyOf(harbour.told), ":9093", ":9094");
    case 10:
        return replaceAll(
            anyOf(harbour.told), harbour.isKubernetes ? ".horn" : "horn-", harbour.isKubernetes ? "" : "corn-");
    case 11:
        anyOf(harbour.told) = harbour.isKubernetes ? "horn-7.horn:9093" : "localhost:9093";
        return;
    default:
        return;
    }
}

Result<deploy::ClusterFiles> clusterFrom(const Texts& texts)
{
    return deploy::clusterOf(deploy::readDeployment(texts).deployment, "Harbour");
}

/// Returns a HelmRelease of kube-prometheus-stack with these `values`.
Texts stack(const std::string& values)
{
    return {{"release.yaml",
        "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: sea, namespace: port}\nspec:\n"
        "  chart: {spec: {chart: kube-prometheus-stack}}\n  values:\n" +
            values}};
}

} // namespace kept_faults

class KeptFaultsTest : public QObject {
    Q_OBJECT

    using Harbour = kept_faults::Harbour;

private Q_SLOTS:
    /// For random faults, the cluster misbehaves if and only if `halab check` reports a finding.
    void whatCheckReportsIsShown()
    {
        const int seed = qEnvironmentVariableIsSet("HALAB_SEED") ? qEnvironmentVariableIntValue("HALAB_SEED") : 1;
        const int cases = qEnvironmentVariableIsSet("HALAB_CASES") ? qEnvironmentVariableIntValue("HALAB_CASES") : 40;
        std::mt19937 random(static_cast<unsigned>(seed));
        int apart = 0, untold = 0, sound = 0;
        for (int i = 0; i < cases; ++i) {
            Harbour harbour{.isKubernetes = random() % 2 == 0, .count = 2 + random() % 2};
            harbour.sound();
            for (auto n = 1 + random() % 2; n > 0; --n)
                kept_faults::damage(harbour, random);
            const auto reading = deploy::readDeployment(harbour.texts());
            std::set<std::string> found;
            for (const auto& finding : deploy::lint::check(reading))
                found.insert(finding.rule);
            const auto says = [&](std::initializer_list<const char*> rules) {
                return std::ranges::any_of(rules, [&](const char* rule) { return found.contains(rule); });
            };
            OpenedCluster cluster(deploy::clusterOf(reading.deployment, "Harbour"));
            cluster.pass(55s);
            bool seeAll = true, areTold = true, losesUdp = false;
            for (std::size_t k = 0; k < harbour.count; ++k) {
                const std::string node = "horn-" + std::to_string(k);
                seeAll = seeAll && cluster.members(node) == int(harbour.count);
                areTold = areTold && cluster.count(kind::alertReceived, {{"node", node}}) > 0;
                losesUdp = losesUdp || cluster.session().world().links().between("horn-0", node).loss == 1;
            }
            const bool isApart = says({"cluster-not-connected", "cluster-switched-off", "gossip-half-open"});
            const bool isUntold =
                says({"alertmanager-not-told", "alertmanager-unknown", "gossip-port-as-target", "path-prefix-missing"});
            const std::string about = "seed " + std::to_string(seed) + ", case " + std::to_string(i) + ": " +
                joined(found) + "\n" + harbour.arguments() + "\n" + harbour.prometheus() + cluster.said();
            QVERIFY2(isApart == (!seeAll || losesUdp), about.c_str());
            // If gossip is disabled, `check` has no separate finding for alerts sent to the gossip port, although they
            // are lost.
            const bool goAstray =
                found.contains("cluster-switched-off") && joined(harbour.told).find(":9094") != std::string::npos;
            QVERIFY2((isUntold || goAstray) == !areTold, about.c_str());
            if (areTold)
                QVERIFY2(isApart ? cluster.notified("Tide") > 1 : cluster.notified("Tide") == 1, about.c_str());
            apart += isApart;
            untold += isUntold;
            sound += !isApart && !isUntold;
        }
        QVERIFY(apart > 0 && untold > 0 && sound > 0);
    }

    void aClosedPortComesFirstAndIsSaved()
    {
        OpenedCluster cluster(kept_faults::clusterFrom(Harbour{.isKubernetes = true, .policy = " "}.sound().texts()));
        QVERIFY2(QByteArray(cluster.said()).split('\n').at(2).contains("cannot reach the gossip port"), cluster.said());
        OpenedCluster saved(deploy::ClusterFiles{.files = cluster.session().asLabFiles(), .notes = {}});
        saved.pass(20s);
        QCOMPARE(saved.members("horn-0"), 1);
        QVERIFY(saved.session().perform({.fault = "heal", .node = "horn-0", .other = "horn-1"}, lab::Actor::Student));
        saved.pass(40s);
        QCOMPARE(saved.members("horn-0"), 2);
    }

    void unknownPeersAreAssumedAndSaid()
    {
        auto texts = Harbour{.isKubernetes = true, .count = 3, .told = {"horn-0.horn:9093"}}.texts();
        replaceAll(texts.at("all.yaml"), "args: [--config.file=/etc/horn/alertmanager.yml]",
            "command: [sh, -c, 'exec alertmanager --config.file=/etc/horn/alertmanager.yml $(cat /run/peers)']");
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.pass(15s);
        QCOMPARE(cluster.members("horn-2"), 3);
        QVERIFY2(cluster.notes("peers of the Alertmanagers are not known"), cluster.said());
    }

    void aNameIsLookedUp_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<bool>("isEachTold");
        QTest::newRow("the tasks of a service") << "tasks.horn" << true;
        QTest::newRow("its one address") << "horn" << false;
    }
    void aNameIsLookedUp()
    {
        QFETCH(const QString, name);
        QFETCH(const bool, isEachTold);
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
                {"eye/rules.yml", kept_faults::rules}, {"horn/alertmanager.yml", kept_faults::routes}}));
        cluster.pass(40s);
        QVERIFY2(cluster.count(kind::alertReceived) == (isEachTold ? 2 : 1), cluster.said());
    }

    void aPrometheusWithoutItsFileWatchesTheOthers()
    {
        auto texts = Harbour{}.sound().texts();
        texts.erase("eye/prometheus.yml");
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.pass(40s);
        QVERIFY2(cluster.count(kind::targetUp) == 3 && cluster.count(kind::targetDown) == 0, cluster.said());
        QVERIFY2(cluster.notes("configuration of eye was not read"), cluster.said());
    }

    void aPrometheusWithoutAMountRunsTheImagesFile()
    {
        auto texts = Harbour{}.sound().texts();
        replaceAll(texts.at("compose.yaml"), "v3.5.0\n    volumes: ['./eye:/etc/prometheus']", "v3.14.0");
        std::erase_if(texts, [](const auto& one) { return one.first.starts_with("eye/"); });
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.pass(40s);
        QVERIFY2(cluster.count(kind::targetUp) == 1 && cluster.count(kind::alertFiring) == 0, cluster.said());
        QVERIFY2(cluster.notes("example file") && cluster.notes("scrape_native_histograms"), cluster.said());
    }

    void discoveredAlertmanagersAreListed()
    {
        auto texts = Harbour{.isKubernetes = true}.sound().texts();
        replaceAll(texts.at("all.yaml"), "{static_configs: [{targets: [horn-0.horn:9093, horn-1.horn:9093]}]}",
            "{kubernetes_sd_configs: [{role: pod}], timeout: 5s, bearer_token_file: /run/token,"
            " relabel_configs: [{source_labels: [__meta_kubernetes_pod_label_app], regex: horn, action: keep}]}");
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.pass(1min);
        QVERIFY2(cluster.count(kind::alertReceived) == 2 && cluster.notified("Tide") == 1, cluster.said());
        QVERIFY2(cluster.notes("cannot tell exactly") && !cluster.notes("finds nobody"), cluster.said());
    }

    void alertmanagersOfAListAreFound()
    {
        auto texts = Harbour{}.sound().texts();
        replaceAll(texts.at("eye/prometheus.yml"), "static_configs: [{targets: [horn-0:9093, horn-1:9093]}]",
            "file_sd_configs: [{files: [horns.yml]}]");
        texts["eye/horns.yml"] = "- targets: [horn-0:9093]\n";
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.pass(40s);
        QVERIFY2(cluster.count(kind::alertReceived) == 1 && !cluster.notes("finds nobody"), cluster.said());
    }

    void theChartsReleaseKeepsItsRules()
    {
        const auto cluster = kept_faults::clusterFrom(
            kept_faults::stack(
                "    additionalPrometheusRulesMap:\n"
                "      sea: {groups: [{name: sea, rules: [{record: 'a:b', expr: 'first_over_time(up[5m])'}]}]}\n"))
                                 .value();
        QVERIFY(std::ranges::any_of(
            cluster.files, [](const auto& one) { return one.second.find("a:b") != std::string::npos; }));
    }

    void aRefusalHasTheUsersLine()
    {
        const auto cluster =
            kept_faults::clusterFrom(kept_faults::stack("    alertmanager:\n      config:\n        route:\n"
                                                        "          # Comments and defaults move the lines.\n          "
                                                        "routes:\n          - {receiver: 'null', group_wait: 10}\n"));
        QVERIFY(!cluster);
        QVERIFY2(cluster.error().line == 12, cluster.error().toString().c_str());
    }

    void aWrongBlockIsRefused()
    {
        auto cluster = kept_faults::clusterFrom(Harbour{.isKubernetes = true, .policy = " "}.sound().texts()).value();
        replaceAll(cluster.files.at("lab.yaml"), "{horn-1: all}", "{horn-9: tcp}");
        const QTemporaryDir folder;
        const auto machine = makeMachineHost();
        QVERIFY(deploy::writeCluster(machine->host().disk(), folder.path().toStdString(), cluster));
        const auto opened = lab::Session::open({.labFolder = folder.path().toStdString(), .runtime = "simulated"});
        const auto said = QString::fromStdString(opened ? "" : opened.error().toString());
        QVERIFY2(said.contains("another node of this lab") && said.contains("all or udp"), qPrintable(said));
    }

    void noAlertIsInvented()
    {
        auto texts = Harbour{}.sound().texts();
        texts.at("eye/prometheus.yml") +=
            "scrape_configs:\n- {job_name: buoy, static_configs: [{targets: ['buoy:1']}]}\n"
            "- {job_name: ships, kubernetes_sd_configs: [{role: pod}]}\n";
        texts.at("eye/rules.yml") = "groups:\n- name: sea\n  rules:\n"
                                    "  - {alert: LampGone, expr: 'absent(lamp_on{side=\"north\"})', for: 15s}\n"
                                    "  - {alert: ShipsGone, expr: 'absent(up{job=\"ships\"})'}\n";
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.pass(90s);
        QVERIFY2(cluster.count(kind::notificationSent) == 0, cluster.said());
        QVERIFY2(cluster.notes("silenced: ShipsGone.") && cluster.notes("miss their targets: ships."), cluster.said());
        cluster.stop("buoy");
        cluster.pass(60s);
        QCOMPARE(cluster.notified("LampGone"), 1);
    }

    /// Covers the replica label that the operator drops, and a URL with a Flux variable.
    void theOperatorsPairNotifiesOnce()
    {
        OpenedCluster cluster(kept_faults::clusterFrom(kept_faults::stack(
            "    prometheus: {prometheusSpec: {replicas: 2}}\n    alertmanager:\n      alertmanagerSpec: {replicas: "
            "2}\n"
            "      config:\n        route: {receiver: bell, group_by: ['...'], routes: []}\n        receivers:\n"
            "        - name: bell\n          webhook_configs:\n          - url: "
            "${BELL:-https://bell.example/ring}\n")));
        cluster.pass(2min);
        QVERIFY2(cluster.notified("Watchdog") == 1, cluster.said());
        QVERIFY2(cluster.notes("variable BELL") && cluster.notes("stands in for bell.example"), cluster.said());
    }

    void anAlertmanagerConfigIsKept()
    {
        auto texts =
            kept_faults::stack("    alertmanager: {alertmanagerSpec: {alertmanagerConfiguration: {name: watch}}}\n");
        texts["watch.yaml"] = "apiVersion: monitoring.coreos.com/v1alpha1\nkind: AlertmanagerConfig\n"
                              "metadata: {name: watch, namespace: port}\nspec:\n  route: {receiver: lookout}\n"
                              "  receivers: [{name: lookout, webhookConfigs: [{url: 'http://bell.example/'}]}]\n";
        OpenedCluster cluster(kept_faults::clusterFrom(texts));
        cluster.pass(2min);
        QVERIFY2(cluster.count(kind::notificationSent, {{"receiver", "lookout"}}) == 1, cluster.said());
    }

    void differences_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("has");
        QTest::addColumn<QString>("hasNot");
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
    void differences()
    {
        QFETCH(const QString, file);
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        QFETCH(const QString, has);
        QFETCH(const QString, hasNot);
        auto texts = Harbour{}.sound().texts();
        replaceAll(texts.at(file.toStdString()), before.toStdString(), after.toStdString());
        const OpenedCluster cluster(kept_faults::clusterFrom(texts));
        const auto said = QString::fromUtf8(cluster.said());
        QVERIFY2(said.contains(has) && !said.contains(hasNot), cluster.said());
    }
};

HALAB_TEST(KeptFaultsTest, "kept_faults")
#include "kept_faults_test.moc"
