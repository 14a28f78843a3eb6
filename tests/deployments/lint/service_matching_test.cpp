// Tests how Services are matched against pods, and host names against services. Also tests the findings and advice for
// charts.

#include "base/text.h"
#include "lint/coverage.h"
#include "lint/linter.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;

class ServiceMatchingTest : public QObject {
    Q_OBJECT

    static constexpr char manifests[] = R"(apiVersion: v1
kind: ConfigMap
metadata: {name: horn}
data:
  a.yml: |
    route: {receiver: crew}
    receivers: [{name: crew, webhook_configs: [{url: 'http://bridge:80/'}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: horn}
spec:
  securityContext: {runAsNonRoot: true, runAsUser: 65534}
  volumes: [{name: c, configMap: {name: horn}}]
  containers:
  - name: horn
    image: prom/alertmanager:v0.28.1
    args: [--config.file=/c/a.yml]
    volumeMounts: [{name: c, mountPath: /c}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: bridge}
spec:
  template:
    metadata: {labels: {app: bridge}}
    spec:
      containers:
      - {name: bridge, image: bridge, ports: [{name: hook, containerPort: 81}]}
      - {name: proxy, image: proxy, ports: [{name: side, containerPort: 82}]}
---
apiVersion: v1
kind: Service
metadata: {name: bridge}
spec: {selector: {app: bridge}, ports: [{port: 80, targetPort: hook}]}
)";

    static QByteArray describeCheck(const std::map<std::string, std::string>& files)
    {
        const auto input = deploy::readDeployment(files);
        std::string out;
        for (const auto& finding : lint::checkDeployment(input))
            out += finding.message + " " + finding.fix + "\n";
        for (const auto& gap : lint::coverageOf(input).gaps)
            out += gap.listed.gap.text + "\n";
        return QByteArray::fromStdString(out);
    }

private Q_SLOTS:
    static void reportsOnlyEditsThatStopNotifications()
    {
        const QByteArray sound = describeCheck({{"all.yaml", manifests}});
        using Case = std::tuple<const char*, const char*, const char*>;
        for (const auto& [from, to, remark] : {Case{"targetPort: hook", "targetPort: side", nullptr},
                 {"targetPort: hook", "targetPort: web", "lack the targetPort"},
                 {"containerPort: 81", "containerPort: 81, protocol: UDP", "lack the targetPort"},
                 {"selector: {app: bridge}", "selector: {apps.kubernetes.io/pod-index: '0'}", nullptr},
                 {"selector: {app: bridge}", "selector: {statefulset.kubernetes.io/pod-name: bridge-0}", nullptr},
                 {"selector: {app: bridge}", "selector: {app: brigde}", "selects no pod"},
                 {"selector: {app: bridge}", "selector: {}", "selects no pod"},
                 {", runAsUser: 65534", "", "needs a runAsUser"}}) {
            std::string edited = manifests;
            replaceAll(edited, from, to);
            const QByteArray text = describeCheck({{"all.yaml", edited}});
            QVERIFY2(remark == nullptr ? text == sound : text.contains(remark) && !sound.contains(remark),
                (to + ("\n" + text)).constData());
        }
    }

    static void ignoresTheCaseOfHostNames()
    {
        using Case = std::tuple<std::string, std::string, bool>;
        for (const auto& [service, host, resolves] :
            {Case{"horn", "HORN", true}, {"Horn", "horn", true}, {"Horn", "hORN", true}, {"Horn", "thorn", false}}) {
            const QByteArray text =
                describeCheck({{"compose.yaml",
                                   "services:\n  eye: {image: prom/prometheus, volumes: ['.:/etc/prometheus']}\n  " +
                                       service + ": {image: prom/alertmanager}\n"},
                    {"prometheus.yml",
                        "alerting: {alertmanagers: [{static_configs: [{targets: ['" + host + ":9093']}]}]}\n"}});
            QVERIFY2(text.contains("no server for") != resolves, text.constData());
        }
    }

    static void advisesBothServersOfASubchart()
    {
        const QByteArray text =
            describeCheck({{"Chart.yaml",
                               "apiVersion: v2\nname: mine\nversion: 1.0.0\n"
                               "dependencies: [{name: kube-prometheus-stack, alias: watch, version: 88.5.3}]\n"},
                {"values.yaml", "watch: {defaultRules: {create: true}}\n"}});
        for (const char* expected :
            {"only one Prometheus", "only one Alertmanager", "`watch: {prometheus: {", "`watch: {alertmanager: {"})
            QVERIFY2(text.contains(expected), text.constData());
    }
};

HALAB_TEST(ServiceMatchingTest, "service_matching")
#include "service_matching_test.moc"
