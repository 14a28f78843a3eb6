// Tests the lint rule killed-while-replaying on the probes in manifests, operator resources and Helm values.

#include "deploy/kubernetes_texts.h"
#include "lint/linter.h"
#include "support/registry.h"

class ProbesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reportsProbesThatKillDuringWalReplay_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedFindings"); // "LINE PROBE TIME", or empty for no finding
        const auto manifestRow = [](const char* name, QString probes, const char* found,
                                     const char* image = "prometheus") {
            probes.replace("READY", "httpGet: {path: /p/-/ready, port: 9090}");
            probes.replace("HEALTHY", "httpGet: {path: /-/healthy, port: 9090}");
            QTest::newRow(name) << QString("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: p}\n"
                                           "spec: {replicas: 2, template: {spec: {containers: [\n"
                                           "  {name: p, image: prom/%1, %2}]}}}\n")
                                       .arg(image, probes)
                                << found;
        };
        manifestRow("no probes", "args: []", "");
        manifestRow("liveness on ready", "livenessProbe: {READY}", "5 livenessProbe 30s");
        manifestRow("after a delay", "livenessProbe: {READY, initialDelaySeconds: 60}", "5 livenessProbe 1m20s");
        manifestRow("0 is the default", "livenessProbe: {READY, periodSeconds: 0}", "5 livenessProbe 30s");
        manifestRow("a patient one", "livenessProbe: {READY, failureThreshold: 30}", "");
        manifestRow(
            "a huge one", "livenessProbe: {READY, failureThreshold: 2000000000, periodSeconds: 2000000000}", "");
        manifestRow("a number that is not known", "livenessProbe: {READY, failureThreshold: '${N}'}", "");
        manifestRow("by a command", "livenessProbe: {exec: {command: [wget, 'localhost:9090/-/ready']}}",
            "5 livenessProbe 30s");
        manifestRow("liveness on healthy", "livenessProbe: {HEALTHY}, readinessProbe: {READY}", "");
        manifestRow("a short startup probe", "startupProbe: {READY, failureThreshold: 12}", "5 startupProbe 2m");
        manifestRow("a long one protects", "startupProbe: {READY, failureThreshold: 90}, livenessProbe: {READY}", "");
        manifestRow("one on healthy does not", "startupProbe: {HEALTHY, failureThreshold: 90}, livenessProbe: {READY}",
            "5 livenessProbe 30s");
        manifestRow("one that may", "startupProbe: {exec: {command: [/wait.sh]}}, livenessProbe: {READY}", "");
        manifestRow("an Alertmanager", "livenessProbe: {READY}", "", "alertmanager");

        const auto operatorRows = [](const char* name, const char* spec, const char* found) {
            QTest::addRow("operator, %s", name)
                << QString("apiVersion: monitoring.coreos.com/v1\nkind: Prometheus\nmetadata: {name: p}\n"
                           "spec: {replicas: 2,\n  %1}\n")
                       .arg(spec)
                << found;
            QTest::addRow("chart, %s", name)
                << QString("prometheus:\n  enabled: true\n\n  prometheusSpec: {replicas: 2,\n    %1}\n").arg(spec)
                << found;
        };
        operatorRows("as it comes", "retention: 1d", "");
        operatorRows("the chart's 0", "maximumStartupDurationSeconds: 0", "");
        operatorRows("short", "maximumStartupDurationSeconds: 120", "5 startupProbe 2m");
        operatorRows("long", "maximumStartupDurationSeconds: 300", "");
        operatorRows(
            "patched", "containers: [{name: prometheus, startupProbe: {failureThreshold: 4}}]", "5 startupProbe 1m");
        operatorRows("patched to be long",
            "maximumStartupDurationSeconds: 60, containers: [{name: prometheus, startupProbe: {failureThreshold: 99}}]",
            "");
        operatorRows("patched to ask elsewhere",
            "containers: [{name: prometheus, startupProbe: {failureThreshold: 4, httpGet: {path: /-/healthy}}}]", "");
        operatorRows("a sidecar's", "containers: [{name: proxy, startupProbe: {failureThreshold: 1}}]", "");
    }

    void reportsProbesThatKillDuringWalReplay()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, expectedFindings);
        const auto input = halab::test::deployed::readManifestFiles({{"values.yaml", text.toStdString()}});
        QVERIFY(!input.deployment.servers.empty());
        QStringList reported;
        for (const auto& finding : halab::lint::checkDeployment(input)) {
            const auto words = QString::fromStdString(finding.message).remove(u'.').split(u' ');
            if (finding.rule == "killed-while-replaying")
                reported
                    << QString("%1 %2 %3").arg(finding.location.line).arg(words[1], words[words.indexOf("about") + 1]);
        }
        QCOMPARE(reported.join(", "), expectedFindings);
    }
};

HALAB_TEST(ProbesTest, "probes")

#include "probes_test.moc"
