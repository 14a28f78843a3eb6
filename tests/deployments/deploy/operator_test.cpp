// Tests that Prometheus Operator resources are read as the servers that the operator would create.

#include "kubernetes_texts.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::deploy;
using namespace std::chrono_literals;
using halab::test::deployed::readManifest;

namespace {

constexpr char operatorPairYaml[] = R"(apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata: {name: main, namespace: monitoring}
spec: {replicas: 2, alertmanagerConfigSelector: {}}
---
apiVersion: v1
kind: Secret
metadata: {name: alertmanager-main, namespace: monitoring}
stringData:
  alertmanager.yaml: |
    route: {receiver: "null", repeat_interval: 6h}
    receivers: [{name: "null"}]
---
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: k8s, namespace: monitoring}
spec:
  replicas: 2
  alerting: {alertmanagers: [{namespace: monitoring, name: alertmanager-operated, port: web}]}
  ruleSelector: {}
  serviceMonitorSelector: {matchLabels: {team: ours}}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: rules, namespace: monitoring}
spec: {groups: [{name: g, rules: [{alert: Watchdog, expr: vector(1)}, {alert: Down, expr: up == 0}]}]}
---
)";

std::string operatorPairWith(const char* before, const char* after)
{
    return QString(operatorPairYaml).replace(before, after).toStdString();
}

/// Returns an AlertmanagerConfig that routes the alert named `alert` to a webhook.
std::string alertRouteResource(const char* alert)
{
    return std::string("apiVersion: monitoring.coreos.com/v1alpha1\nkind: AlertmanagerConfig\n"
                       "metadata: {name: heartbeat, namespace: monitoring}\nspec:\n  route:\n    receiver: outside\n"
                       "    matchers: [{name: alertname, value: ") +
        alert +
        ", matchType: \"=\"}]\n  receivers:\n  - {name: outside, webhookConfigs: [{url: "
        "'https://heartbeat.example'}]}\n";
}

} // namespace

class OperatorTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSingleAlertmanagerDoesNotGossip()
    {
        const auto single = readManifest(
            operatorPairWith("replicas: 2, alertmanagerConfigSelector", "replicas: 1, alertmanagerConfigSelector"));
        QCOMPARE(single.serversOfKind(ServerKind::Alertmanager).size(), 1U);
        const auto* address = single.serversOfKind(ServerKind::Alertmanager).front()->flag("cluster.listen-address");
        QVERIFY(address->known && address->value.empty());
        const auto both = readManifest(operatorPairYaml);
        QVERIFY(!both.serversOfKind(ServerKind::Alertmanager).front()->flag("cluster.listen-address")->known);
    }

    void appliesOperatorDefaults_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedText");
        QTest::addColumn<QString>("forbiddenText");
        const auto row = [](const char* kind, const char* spec, const char* has, const char* hasNot) {
            QTest::addRow("%s {%s}", kind, spec)
                << QString("apiVersion: monitoring.coreos.com/v1\nkind: %1\nmetadata: {name: a}\nspec: {%2}\n")
                       .arg(kind, spec)
                << has << hasNot;
        };
        row("Alertmanager", "", "assumes v0.33.1", "start-delay");
        row("Alertmanager", "replicas: 2", "cluster.peer-name=alertmanager-a-1", "is not ready");
        row("Alertmanager", "minReadySeconds: 90", "dispatch.start-delay=90s", "is not known");
        row("Alertmanager", "minReadySeconds: '${WAIT}'", "--dispatch.start-delay is not known", "is not ready");
        row("Alertmanager", "minReadySeconds: 90, version: v0.28.1", "alertmanager:v0.28.1", "start-delay");
        row("Prometheus", "", "assumes v3.13.1", "peer-name");
        row("Prometheus", "version: v3.5.0", "not ready 15m after", "assumes");
        row("Prometheus", "image: crew/prometheus, maximumStartupDurationSeconds: 130", "not ready 2m12s after",
            "assumes");
        const QString chart = "apiVersion: helm.cattle.io/v1\nkind: HelmChart\nmetadata: {name: a}\n"
                              "spec: {chart: kube-prometheus-stack, version: %1}\n";
        QTest::newRow("the chart") << chart.arg("88.5.3") << "prometheus:v3.14.0"
                                   << "assumes";
        QTest::newRow("another chart") << chart.arg("90.0.0") << "assumes v0.34.0"
                                       << "v0.33";
    }
    void appliesOperatorDefaults()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, expectedText);
        QFETCH(const QString, forbiddenText);
        const auto deployment = readManifest(text.toStdString());
        std::string description;
        for (const DeployedServer& server : deployment.servers) {
            description += server.image + "\n";
            for (const ServerFlag& flag : server.flags)
                description += flag.name + "=" + flag.value.value + "\n";
            for (const Gap& gap : gapsOf(deployment, server))
                description += gap.text + "\n";
        }
        const auto allText = QString::fromStdString(description);
        QVERIFY2(allText.contains(expectedText) && !allText.contains(forbiddenText), description.c_str());
    }

    void resolvesAlertmanagerEndpoints_data()
    {
        QTest::addColumn<QString>("entry");
        QTest::addColumn<QString>("targets");
        const auto row = [](const char* name, const char* entry, const QString& targets) {
            QTest::newRow(name) << entry << targets;
        };
        const QString ending = ".alertmanager-operated.monitoring.svc.cluster.local:";
        const auto members = [&](const char* port) -> QString {
            return "alertmanager-main-0" + ending + port + " alertmanager-main-1" + ending + port;
        };
        row("by the port's name", "{name: alertmanager-operated, port: web}", members("9093"));
        row("by its number", "{name: alertmanager-operated, port: 9093}", members("9093"));
        row("where they gossip", "{name: alertmanager-operated, port: tcp-mesh}", members("9094"));
        row("a Service of their own", "{name: alerts, port: http}", members("9093"));
        row("one that is not here", "{name: elsewhere, port: web}", "looked up");
    }
    void resolvesAlertmanagerEndpoints()
    {
        QFETCH(QString, entry);
        const auto deployment = readManifest(
            operatorPairWith("{namespace: monitoring, name: alertmanager-operated, port: web}", qPrintable(entry)) +
            "apiVersion: v1\nkind: Service\nmetadata: {name: alerts, namespace: monitoring}\n"
            "spec: {selector: {alertmanager: main}, ports: [{name: http, port: 80, targetPort: web}]}\n");
        const auto& targets = deployment.server("prometheus-k8s-0")->prometheus->alertmanagers.front().targets;
        QStringList found;
        for (const SourceValue& target : targets.staticTargets)
            found << QString::fromStdString(target.value);
        if (!targets.discoveryKeys.empty())
            found << "looked up";
        QTEST(found.join(' '), "targets");
    }

    void serviceMonitorsBecomeDiscoveryJobs()
    {
        const auto monitor = [](const char* name, const char* team) {
            return std::string("apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor\nmetadata: {name: ") + name +
                ", namespace: monitoring, labels: {team: " + team +
                "}}\nspec: {endpoints: [{port: web, interval: 15s}]}\n---\n";
        };
        const auto deployment = readManifest(operatorPairYaml + monitor("shop", "ours") + monitor("bank", "theirs"));
        const auto& setup = *deployment.server("prometheus-k8s-1")->prometheus;
        QCOMPARE(setup.jobs.size(), 1U);
        QCOMPARE(setup.jobs.front().name.value, std::string("shop"));
        QCOMPARE(setup.jobs.front().interval, Duration(15s));
        QCOMPARE(setup.jobs.front().targets.discoveryKeys.size(), 1U);
        QCOMPARE(setup.externalLabels.at("prometheus_replica").value, std::string("prometheus-k8s-1"));
        // Without any ServiceMonitor in the input, the monitors are assumed to be defined elsewhere, so the jobs are
        // unknown.
        QVERIFY(!readManifest(operatorPairYaml).server("prometheus-k8s-1")->prometheus->areJobsKnown);
    }

    void givesShortFileNamesToManyRulesOfOneName()
    {
        constexpr int teams = 60;
        auto text = operatorPairWith("ruleSelector: {}", "ruleSelector: {}\n  ruleNamespaceSelector: {}");
        for (int i = 0; i < teams; ++i)
            text += "apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata: {name: shop, namespace: t" +
                std::to_string(i) + "}\nspec: {groups: [{name: g, rules: [{alert: Gone, expr: up == 0}]}]}\n---\n";
        const auto deployment = readManifest(text);
        QStringList names;
        for (const ServerFile& file : deployment.server("prometheus-k8s-0")->operatorGeneratedFiles)
            names << QString::fromStdString(file.path).section(u'/', -1);
        QCOMPARE(names.filter("shop").size(), teams);
        QVERIFY(names.contains("shop.yml") && names.contains("shop-rules.yml")); // the paths in earlier exports
        for (const QString& name : names)
            QVERIFY2(name.size() <= 253, qPrintable(name)); // the limit of a key in a ConfigMap
    }

    void alertmanagerConfigAddsRoute()
    {
        const auto deployment = readManifest(operatorPairYaml + alertRouteResource("Down"));
        const auto& setup = *deployment.server("alertmanager-main-0")->alertmanager;
        QCOMPARE(setup.route.routes.size(), 1U);
        QCOMPARE(setup.route.routes.front().repeatInterval, Duration(6h)); // inherited from the parent route
        const std::string receiver = "monitoring/heartbeat/outside";
        QCOMPARE(setup.receiver(receiver)->integrations.size(), 1U);
        QCOMPARE(setup.matchingRoutes({{"alertname", "Down"}, {"namespace", "monitoring"}}).front()->receiver.value,
            receiver);
        QCOMPARE(setup.matchingRoutes({{"alertname", "Down"}}).front()->receiver.value, std::string("null"));
    }

    void reportsRouteBlockedByNamespaceMatcher_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedSubjects");
        const auto row = [](const char* name, const std::string& text, const char* about) {
            QTest::newRow(name) << QString::fromStdString(text) << about;
        };
        row("an alert that has none", operatorPairYaml + alertRouteResource("Watchdog"), "Watchdog");
        row("one that may have it", operatorPairYaml + alertRouteResource("Down"), "");
        row("one that says it",
            operatorPairWith("expr: vector(1)", "expr: vector(1), labels: {namespace: monitoring}") +
                alertRouteResource("Watchdog"),
            "");
        row("no matcher is added",
            operatorPairWith("alertmanagerConfigSelector: {}",
                "alertmanagerConfigSelector: {}, alertmanagerConfigMatcherStrategy: {type: None}") +
                alertRouteResource("Watchdog"),
            "");
    }
    void reportsRouteBlockedByNamespaceMatcher()
    {
        QFETCH(QString, text);
        const auto deployment = readManifest(text.toStdString());
        QStringList found;
        for (const IgnoredSetting& ignored : deployment.ignoredSettings)
            if (ignored.reason == IgnoredSetting::Reason::NamespaceMatcher)
                found << QString::fromStdString(ignored.subject);
        QTEST(found.join(' '), "expectedSubjects");
    }
};

HALAB_TEST(OperatorTest, "operator")
#include "operator_test.moc"
