// Tests that Helm values are read as the deployment that the chart would render from them.

#include "kubernetes_texts.h"
#include "support/examples.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::deploy;
using halab::test::deployed::read;
using halab::test::examples::ofTarget;

class HelmTest : public QObject {
    Q_OBJECT

    static std::vector<std::string> ignoredIn(const Deployment& deployment)
    {
        std::vector<std::string> out;
        for (const Ignored& one : deployment.ignored)
            out.push_back(one.key.value + ":" + std::to_string(one.key.place.line));
        return out;
    }
    static const Resource& resource(const Deployment& deployment, Kind kind)
    {
        return *std::ranges::find(deployment.resources, kind, &Resource::kind);
    }
    static const Server& serverOf(const Deployment& deployment, Kind kind) { return *deployment.ofKind(kind).front(); }

private Q_SLOTS:
    void theExample()
    {
        const auto reading = readDeployment(ofTarget("helm"));
        const auto& deployment = reading.deployment;
        QCOMPARE(deployment.ofKind(Kind::Prometheus).size(), 2U);
        QCOMPARE(deployment.ofKind(Kind::Alertmanager).size(), 3U);
        QVERIFY(deployment.ignored.empty());
        for (const Resource& one : deployment.resources) {
            QCOMPARE(one.areKeptApart, Resource::Apart::Required);
            QCOMPARE(one.mayBeDrainedTogether, Answer::No);
        }
        const Server& prometheus = serverOf(deployment, Kind::Prometheus);
        QCOMPARE(prometheus.data.outlivesServer, Answer::Yes);
        QCOMPARE(prometheus.prometheus->externalLabels.at("replica").value, prometheus.name);
        QCOMPARE(prometheus.prometheus->alerts.size(), 2U); // its own and the chart's Watchdog
        QCOMPARE(prometheus.prometheus->alertmanagers.front().targets.fixed.size(), 3U);
        QVERIFY(!prometheus.prometheus->jobs.front().targets.discovered.empty());
        const auto& setup = *serverOf(deployment, Kind::Alertmanager).alertmanager;
        QCOMPARE(setup.routesOf({{"alertname", "Watchdog"}}).front()->receiver.value, std::string("heartbeat"));
        QCOMPARE(setup.receivers.front().name.place.file, std::string("values.yaml"));
        const auto front = std::ranges::find(deployment.fronts, Front::Leads::ToAnyOne, &Front::leads);
        QVERIFY(front != deployment.fronts.end() && front->keepsToOne == Answer::Yes);
    }

    void whatNobodySaysIsTheDefault()
    {
        const auto deployment =
            read({{"values.yaml", "prometheus:\n  prometheusSpec:\n    retention: 30d\n"}}).deployment;
        for (const Kind kind : {Kind::Prometheus, Kind::Alertmanager}) {
            QCOMPARE(deployment.ofKind(kind).size(), 1U);
            QCOMPARE(resource(deployment, kind).replicas, 1);
            QCOMPARE(serverOf(deployment, kind).data.outlivesServer, Answer::No);
        }
        QCOMPARE(serverOf(deployment, Kind::Prometheus).flag("storage.tsdb.retention.time")->value, std::string("30d"));
        QCOMPARE(serverOf(deployment, Kind::Prometheus).place.line, 1);
        // By default, the chart routes its heartbeat to a receiver without integrations.
        const auto& setup = *serverOf(deployment, Kind::Alertmanager).alertmanager;
        QCOMPARE(setup.routesOf({{"alertname", "Watchdog"}}).front()->receiver.value, std::string("null"));
        QVERIFY(setup.receiver("null")->integrations.empty());
    }

    /// The file names do not show which one overrides the other.
    void severalFilesLeaveTheDefaultsOpen()
    {
        const auto deployment = read({{"values-large.yaml", "prometheus:\n  prometheusSpec: {replicas: 2}\n"},
                                         {"values-test.yaml", "prometheus:\n  prometheusSpec: {retention: 1d}\n"}})
                                    .deployment;
        QCOMPARE(deployment.resources.size(), 4U);
        QCOMPARE(std::ranges::count(deployment.resources, std::optional<int>(2), &Resource::replicas), 1);
        QCOMPARE(std::ranges::count(deployment.resources, std::optional<int>(), &Resource::replicas), 3);
        for (const Resource& one : deployment.resources) {
            QCOMPARE(one.areKeptApart, Resource::Apart::Unknown);
            QCOMPARE(one.mayBeDrainedTogether, Answer::Unknown);
        }
    }

    void whatTheChartDoesNotRead_data()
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
    void whatTheChartDoesNotRead()
    {
        QFETCH(QString, values);
        QFETCH(QString, ignored);
        const auto deployment = read({{"values.yaml", values.toStdString()}}).deployment;
        const auto expected = ignored.isEmpty() ? std::vector<std::string>{} : std::vector{ignored.toStdString()};
        QCOMPARE(ignoredIn(deployment), expected);
    }

    void valuesStandInOtherResources_data()
    {
        QTest::addColumn<QString>("manifest");
        const auto row = [](const char* name, const char* text) { QTest::newRow(name) << text; };
        row("a HelmRelease",
            "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: monitoring, namespace: "
            "flux}\nspec:\n"
            "  targetNamespace: monitoring\n  chart: {spec: {chart: kube-prometheus-stack}}\n"
            "  values:\n    alertmanager: {alertmanagerSpec: {replicas: 3}}\n");
        row("its values in a ConfigMap",
            "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: monitoring, namespace: "
            "flux}\nspec:\n"
            "  targetNamespace: monitoring\n  chart: {spec: {chart: kube-prometheus-stack}}\n"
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
    void valuesStandInOtherResources()
    {
        QFETCH(QString, manifest);
        const auto deployment = read({{"a.yaml", manifest.toStdString()}}).deployment;
        QCOMPARE(deployment.ofKind(Kind::Alertmanager).size(), 3U);
        QCOMPARE(serverOf(deployment, Kind::Alertmanager).flag("cluster.label")->value,
            std::string("monitoring/monitoring-kube-prometheus-alertmanager"));
        QCOMPARE(resource(deployment, Kind::Prometheus).replicas, 1);
        const int line = resource(deployment, Kind::Alertmanager).place.line;
        QVERIFY(QString::fromStdString(manifest.toStdString()).split('\n').value(line - 1).contains("replicas: 3"));
    }

    void theOtherCharts()
    {
        const auto pair =
            read({{"values.yaml",
                     "replicaCount: 2\nextraArgs: {cluster.label: ours}\npodDisruptionBudget: {maxUnavailable: 1}\n"
                     "config:\n  route: {receiver: pager}\n  receivers: [{name: pager}]\n"}})
                .deployment;
        QCOMPARE(pair.ofKind(Kind::Alertmanager).size(), 2U);
        const Server& member = serverOf(pair, Kind::Alertmanager);
        QCOMPARE(member.flagsNamed("cluster.peer").size(), 2U);
        QCOMPARE(member.flag("cluster.label")->value, std::string("ours"));
        QCOMPARE(member.alertmanager->route.receiver.value, std::string("pager"));
        QCOMPARE(member.data.outlivesServer, Answer::Yes);
        QCOMPARE(resource(pair, Kind::Alertmanager).mayBeDrainedTogether, Answer::No);

        const auto both = read({{"values.yaml", "server:\n  replicaCount: 2\nserverFiles: {}\n"}}).deployment;
        QCOMPARE(both.ofKind(Kind::Prometheus).size(), 2U);
        QCOMPARE(both.ofKind(Kind::Alertmanager).size(), 1U);
        const auto servers = both.ofKind(Kind::Prometheus);
        QCOMPARE(servers.front()->data.identity, servers.back()->data.identity); // a Deployment with one claim
    }

    void badValuesHarmNobody()
    {
        for (const char* text :
            {"prometheus: 5\nprometheusSpec: x\n", "alertmanager:\nadditionalPrometheusRulesMap: [1]\n",
                "prometheus: {prometheusSpec: []}\nalertmanager: {alertmanagerSpec: 3, config: [], "
                "podDisruptionBudget: 1}\n",
                "server: 3\nserverFiles: 4\nalertmanager: []\n",
                "config: {route: }\nreplicaCount: -5\nconfig.receivers: 1\n",
                "prometheus: {prometheusSpec: {replicas: 99999999999, shards: 0, additionalScrapeConfigs: x}}\n"})
            QVERIFY(read({{"values.yaml", text}}).errors.empty());
    }
};

HALAB_TEST(HelmTest, "helm")
#include "helm_test.moc"
