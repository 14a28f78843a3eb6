// Tests that Helm values are read as the deployment that the chart would render from them.

#include "kubernetes_texts.h"
#include "support/examples.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::deploy;
using halab::test::deployed::readManifestFiles;
using halab::test::examples::filesForTarget;

class HelmTest : public QObject {
    Q_OBJECT

    static std::vector<std::string> ignoredKeys(const Deployment& deployment)
    {
        std::vector<std::string> out;
        for (const IgnoredSetting& entry : deployment.ignoredSettings)
            out.push_back(entry.key.value + ":" + std::to_string(entry.key.location.line));
        return out;
    }
    static const WorkloadResource& firstResource(const Deployment& deployment, ServerKind kind)
    {
        return *std::ranges::find(deployment.resources, kind, &WorkloadResource::kind);
    }
    static const DeployedServer& firstServer(const Deployment& deployment, ServerKind kind)
    {
        return *deployment.serversOfKind(kind).front();
    }

private Q_SLOTS:
    void readsHelmExample()
    {
        const auto input = readDeployment(filesForTarget("helm"));
        const auto& deployment = input.deployment;
        QCOMPARE(deployment.serversOfKind(ServerKind::Prometheus).size(), 2U);
        QCOMPARE(deployment.serversOfKind(ServerKind::Alertmanager).size(), 3U);
        QVERIFY(deployment.ignoredSettings.empty());
        for (const WorkloadResource& entry : deployment.resources) {
            QCOMPARE(entry.antiAffinity, WorkloadResource::AntiAffinity::Required);
            QCOMPARE(entry.mayBeDrainedTogether, Tristate::No);
        }
        const DeployedServer& prometheus = firstServer(deployment, ServerKind::Prometheus);
        QCOMPARE(prometheus.storage.outlivesServer, Tristate::Yes);
        QCOMPARE(prometheus.prometheus->externalLabels.at("replica").value, prometheus.name);
        QCOMPARE(prometheus.prometheus->alerts.size(), 2U); // its own and the chart's Watchdog
        QCOMPARE(prometheus.prometheus->alertmanagers.front().targets.staticTargets.size(), 3U);
        QVERIFY(!prometheus.prometheus->jobs.front().targets.discoveryKeys.empty());
        const auto& setup = *firstServer(deployment, ServerKind::Alertmanager).alertmanager;
        QCOMPARE(setup.matchingRoutes({{"alertname", "Watchdog"}}).front()->receiver.value, std::string("heartbeat"));
        QCOMPARE(setup.receivers.front().name.location.file, std::string("values.yaml"));
        const auto frontend = std::ranges::find_if(deployment.frontends, [&](const ServiceFrontend& service) {
            return service.routing == ServiceFrontend::Routing::LoadBalanced &&
                service.servers.at(0) == prometheus.name;
        });
        QVERIFY(frontend != deployment.frontends.end() && frontend->hasSessionAffinity == Tristate::Yes);
    }

    void appliesChartDefaults()
    {
        const auto deployment =
            readManifestFiles({{"values.yaml", "prometheus:\n  prometheusSpec:\n    retention: 30d\n"}}).deployment;
        for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager}) {
            QCOMPARE(deployment.serversOfKind(kind).size(), 1U);
            QCOMPARE(firstResource(deployment, kind).replicas, 1);
            QCOMPARE(firstServer(deployment, kind).storage.outlivesServer, Tristate::No);
        }
        QCOMPARE(firstServer(deployment, ServerKind::Prometheus).flag("storage.tsdb.retention.time")->value,
            std::string("30d"));
        QCOMPARE(firstServer(deployment, ServerKind::Prometheus).location.line, 1);
        // By default, the chart routes its heartbeat to a receiver without integrations.
        const auto& setup = *firstServer(deployment, ServerKind::Alertmanager).alertmanager;
        QCOMPARE(setup.matchingRoutes({{"alertname", "Watchdog"}}).front()->receiver.value, std::string("null"));
        QVERIFY(setup.receiver("null")->integrations.empty());
    }

    /// Checks that no chart defaults are assumed if there are several values files. The file names do not show which
    /// file overrides the other, so a setting that a file omits is unknown.
    void assumesNoDefaultsWithSeveralValuesFiles()
    {
        const auto deployment =
            readManifestFiles({{"values-large.yaml", "prometheus:\n  prometheusSpec: {replicas: 2}\n"},
                                  {"values-test.yaml", "prometheus:\n  prometheusSpec: {retention: 1d}\n"}})
                .deployment;
        QCOMPARE(deployment.resources.size(), 4U);
        QCOMPARE(std::ranges::count(deployment.resources, std::optional<int>(2), &WorkloadResource::replicas), 1);
        QCOMPARE(std::ranges::count(deployment.resources, std::optional<int>(), &WorkloadResource::replicas), 3);
        for (const WorkloadResource& entry : deployment.resources) {
            QCOMPARE(entry.antiAffinity, WorkloadResource::AntiAffinity::Unknown);
            QCOMPARE(entry.mayBeDrainedTogether, Tristate::Unknown);
        }
    }

    void reportsKeysThatChartIgnores_data()
    {
        QTest::addColumn<QString>("values");
        QTest::addColumn<QString>("ignored");
        const auto row = [](const char* name, const char* values, const char* ignored) {
            QTest::newRow(name) << values << ignored;
        };
        row("a text without tplConfig",
            "alertmanager:\n  alertmanagerSpec: {}\n  stringConfig: |\n    route: {receiver: x}\n",
            "alertmanager.stringConfig:3");
        row("a text with it",
            "alertmanager:\n  alertmanagerSpec: {}\n  tplConfig: true\n  stringConfig: |\n    route: {receiver: x}\n",
            "");
        row("outside of its server", "alertmanager: {}\nalertmanagerSpec:\n  replicas: 3\n", "alertmanagerSpec:2");
        row("in the other server", "prometheus:\n  alertmanagerSpec: {replicas: 3}\n  prometheusSpec: {}\n",
            "prometheus.alertmanagerSpec:2");
        row("peers in a map",
            "prometheus: {prometheusSpec: {}}\nalertmanager:\n  extraArgs:\n    cluster.peer: a:9094\n    "
            "cluster.peer: b:9094\n",
            "cluster.peer:4");
        row("one peer in a map",
            "prometheus: {prometheusSpec: {}}\nalertmanager: {extraArgs: {cluster.peer: 'a:9094'}}\n", "");
    }
    void reportsKeysThatChartIgnores()
    {
        QFETCH(QString, values);
        QFETCH(QString, ignored);
        const auto deployment = readManifestFiles({{"values.yaml", values.toStdString()}}).deployment;
        const auto expected = ignored.isEmpty() ? std::vector<std::string>{} : std::vector{ignored.toStdString()};
        QCOMPARE(ignoredKeys(deployment), expected);
    }

    void readsValuesEmbeddedInManifests_data()
    {
        QTest::addColumn<QString>("manifest");
        const auto row = [](const char* name, const char* text) { QTest::newRow(name) << text; };
        row("a HelmRelease",
            "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: monitoring, namespace: "
            "flux}\nspec:\n"
            "  targetNamespace: monitoring\n  releaseName: monitoring\n  chart: {spec: {chart: "
            "kube-prometheus-stack}}\n"
            "  values:\n    alertmanager: {alertmanagerSpec: {replicas: 3}}\n");
        row("its values in a ConfigMap",
            "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: monitoring, namespace: "
            "flux}\nspec:\n"
            "  targetNamespace: monitoring\n  releaseName: monitoring\n  chart: {spec: {chart: "
            "kube-prometheus-stack}}\n"
            "  valuesFrom: [{kind: ConfigMap, name: values}]\n"
            "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: values, namespace: flux}\ndata:\n  values.yaml: |\n"
            "    alertmanager:\n      alertmanagerSpec:\n        replicas: 3\n");
        row("an Application with a text",
            "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: monitoring, namespace: "
            "argocd}\nspec:\n"
            "  destination: {namespace: monitoring}\n  source:\n    chart: kube-prometheus-stack\n    helm:\n      "
            "values: |\n"
            "        alertmanager:\n          alertmanagerSpec:\n            replicas: 3\n");
        row("an Application with values",
            "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: monitoring, namespace: "
            "argocd}\nspec:\n"
            "  destination: {namespace: monitoring}\n  sources:\n  - {repoURL: x}\n  - chart: kube-prometheus-stack\n"
            "    helm: {valuesObject: {alertmanager: {alertmanagerSpec: {replicas: 3}}}}\n");
        row("a HelmChart",
            "apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: {name: monitoring, namespace: "
            "kube-system}\nspec:\n"
            "  targetNamespace: monitoring\n  chart: kube-prometheus-stack\n  valuesContent: |\n"
            "    alertmanager: {alertmanagerSpec: {replicas: 3}}\n");
    }
    void readsValuesEmbeddedInManifests()
    {
        QFETCH(QString, manifest);
        const auto deployment = readManifestFiles({{"a.yaml", manifest.toStdString()}}).deployment;
        QCOMPARE(deployment.serversOfKind(ServerKind::Alertmanager).size(), 3U);
        QCOMPARE(firstServer(deployment, ServerKind::Alertmanager).flag("cluster.label")->value,
            std::string("monitoring/monitoring-kube-prometheus-alertmanager"));
        QCOMPARE(firstResource(deployment, ServerKind::Prometheus).replicas, 1);
        const int line = firstResource(deployment, ServerKind::Alertmanager).location.line;
        QVERIFY(QString::fromStdString(manifest.toStdString()).split('\n').value(line - 1).contains("replicas: 3"));
    }

    void readsAlertmanagerAndPrometheusCharts()
    {
        const auto pair = readManifestFiles(
            {{"values.yaml",
                "replicaCount: 2\nextraArgs: {cluster.label: ours}\npodDisruptionBudget: {maxUnavailable: 1}\n"
                "config:\n  route: {receiver: pager}\n  receivers: [{name: pager}]\n"}})
                              .deployment;
        QCOMPARE(pair.serversOfKind(ServerKind::Alertmanager).size(), 2U);
        const DeployedServer& member = firstServer(pair, ServerKind::Alertmanager);
        QCOMPARE(member.flagsNamed("cluster.peer").size(), 2U);
        QCOMPARE(member.flag("cluster.label")->value, std::string("ours"));
        QCOMPARE(member.alertmanager->route.receiver.value, std::string("pager"));
        QCOMPARE(member.storage.outlivesServer, Tristate::Yes);
        QCOMPARE(firstResource(pair, ServerKind::Alertmanager).mayBeDrainedTogether, Tristate::No);

        const auto both =
            readManifestFiles({{"values.yaml", "server:\n  replicaCount: 2\nserverFiles: {}\n"}}).deployment;
        QCOMPARE(both.serversOfKind(ServerKind::Prometheus).size(), 2U);
        QCOMPARE(both.serversOfKind(ServerKind::Alertmanager).size(), 1U);
        const auto servers = both.serversOfKind(ServerKind::Prometheus);
        QCOMPARE(servers.front()->storage.identity, servers.back()->storage.identity); // a Deployment with one claim
    }

    void toleratesMalformedValues()
    {
        for (const char* text :
            {"prometheus: 5\nprometheusSpec: x\n", "alertmanager:\nadditionalPrometheusRulesMap: [1]\n",
                "prometheus: {prometheusSpec: []}\nalertmanager: {alertmanagerSpec: 3, config: [], "
                "podDisruptionBudget: 1}\n",
                "server: 3\nserverFiles: 4\nalertmanager: []\n",
                "config: {route: }\nreplicaCount: -5\nconfig.receivers: 1\n",
                "prometheus: {prometheusSpec: {replicas: 99999999999, shards: 0, additionalScrapeConfigs: x}}\n"})
            QVERIFY(readManifestFiles({{"values.yaml", text}}).errors.empty());
    }
};

HALAB_TEST(HelmTest, "helm")
#include "helm_test.moc"
