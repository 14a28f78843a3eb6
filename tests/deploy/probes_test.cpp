// Tests the lint rule killed-while-replaying on the probes in manifests, operator resources and Helm values.

#include "check/linter.h"
#include "kubernetes_texts.h"
#include "support/registry.h"

class ProbesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void findings_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("found"); // "LINE PROBE TIME", or empty for no finding
        const auto plain = [](const char* name, QString probes, const char* found, const char* image = "prometheus") {
            probes.replace("READY", "httpGet: {path: /p/-/ready, port: 9090}");
            probes.replace("HEALTHY", "httpGet: {path: /-/healthy, port: 9090}");
            QTest::newRow(name) << QString("apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: p}\n"
                                           "spec: {replicas: 2, template: {spec: {containers: [\n"
                                           "  {name: p, image: prom/%1, %2}]}}}\n")
                                       .arg(image, probes)
                                << found;
        };
        plain("no probes", "args: []", "");
        plain("liveness on ready", "livenessProbe: {READY}", "5 livenessProbe 30s");
        plain("after a delay", "livenessProbe: {READY, initialDelaySeconds: 60}", "5 livenessProbe 1m20s");
        plain("0 is the default", "livenessProbe: {READY, periodSeconds: 0}", "5 livenessProbe 30s");
        plain("a patient one", "livenessProbe: {READY, failureThreshold: 30}", "");
        plain("a huge one", "livenessProbe: {READY, failureThreshold: 2000000000, periodSeconds: 2000000000}", "");
        plain("a number that is not known", "livenessProbe: {READY, failureThreshold: '${N}'}", "");
        plain("by a command", "livenessProbe: {exec: {command: [wget, 'localhost:9090/-/ready']}}",
            "5 livenessProbe 30s");
        plain("liveness on healthy", "livenessProbe: {HEALTHY}, readinessProbe: {READY}", "");
        plain("a short startup probe", "startupProbe: {READY, failureThreshold: 12}", "5 startupProbe 2m");
        plain("a long one protects", "startupProbe: {READY, failureThreshold: 90}, livenessProbe: {READY}", "");
        plain("one on healthy does not", "startupProbe: {HEALTHY, failureThreshold: 90}, livenessProbe: {READY}",
            "5 livenessProbe 30s");
        plain("one that may", "startupProbe: {exec: {command: [/wait.sh]}}, livenessProbe: {READY}", "");
        plain("an Alertmanager", "livenessProbe: {READY}", "", "alertmanager");

        const auto operated = [](const char* name, const char* spec, const char* found) {
            QTest::addRow("operator, %s", name)
                << QString("apiVersion: monitoring.coreos.com/v1\nkind: Prometheus\nmetadata: {name: p}\n"
                           "spec: {replicas: 2,\n  %1}\n")
                       .arg(spec)
                << found;
            QTest::addRow("chart, %s", name)
                << QString("prometheus:\n  enabled: true\n\n  prometheusSpec: {replicas: 2,\n    %1}\n").arg(spec)
                << found;
        };
        operated("as it comes", "retention: 1d", "");
        operated("the chart's 0", "maximumStartupDurationSeconds: 0", "");
        operated("short", "maximumStartupDurationSeconds: 120", "5 startupProbe 2m");
        operated("long", "maximumStartupDurationSeconds: 300", "");
        operated(
            "patched", "containers: [{name: prometheus, startupProbe: {failureThreshold: 4}}]", "5 startupProbe 1m");
        operated("patched to be long",
            "maximumStartupDurationSeconds: 60, containers: [{name: prometheus, startupProbe: {failureThreshold: 99}}]",
            "");
        operated("patched to ask elsewhere",
            "containers: [{name: prometheus, startupProbe: {failureThreshold: 4, httpGet: {path: /-/healthy}}}]", "");
        operated("a sidecar's", "containers: [{name: proxy, startupProbe: {failureThreshold: 1}}]", "");
    }

    void findings()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, found);
        const auto reading = halab::test::deployed::read({{"values.yaml", text.toStdString()}});
        QVERIFY(!reading.deployment.servers.empty());
        QStringList all;
        for (const auto& finding : halab::deploy::lint::check(reading)) {
            const auto words = QString::fromStdString(finding.message).remove(u'.').split(u' ');
            if (finding.rule == "killed-while-replaying")
                all << QString("%1 %2 %3").arg(finding.place.line).arg(words[1], words[words.indexOf("about") + 1]);
        }
        QCOMPARE(all.join(", "), found);
    }
};

HALAB_TEST(ProbesTest, "probes")

#include "probes_test.moc"
