// Tests what `halab check` reports about disruption budgets, pod placement and network policies, for a StatefulSet of
// two Alertmanagers.

#include "base/text.h"
#include "lint/linter.h"
#include "support/registry.h"

class AvailabilityTest : public QObject {
    Q_OBJECT

    static QString manifestYaml(
        const QString& version, const QString& kind, const QString& spec, const QString& name = "am")
    {
        return QString("---\napiVersion: %1\nkind: %2\nmetadata: {name: %3, namespace: home}\nspec: {%4}\n")
            .arg(version, kind, name, spec);
    }
    static QString disruptionBudgetYaml(const QString& amount, const QString& name = "am")
    {
        return manifestYaml("policy/v1", "PodDisruptionBudget", "selector: {matchLabels: {app: am}}, " + amount, name);
    }
    static QString networkPolicyYaml(const QString& port)
    {
        return manifestYaml("networking.k8s.io/v1", "NetworkPolicy",
            "podSelector: {}, ingress: [{ports: [{port: mesh}, {" + port + "}]}]");
    }
    static QString antiAffinity(const QString& extraFields = {})
    {
        return "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{TERM, " + extraFields +
            "}]}}";
    }

private Q_SLOTS:
    void reportsFindingsAndGaps_data()
    {
        QTest::addColumn<QString>("pod");
        QTest::addColumn<QString>("objects");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* name, const QString& pod, const QString& objects, const char* expected) {
            QTest::newRow(name) << pod << objects << expected;
        };
        const QString apart = antiAffinity(), safe = disruptionBudgetYaml("maxUnavailable: 1");
        const QString spread = "topologySpreadConstraints: [{TERM, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, %1}]";
        row("sound", apart, safe, "");
        for (const char* amount : {"minAvailable: 2", "minAvailable: 60%", "maxUnavailable: 0", "minAvailable: null"})
            row(amount, apart, disruptionBudgetYaml(amount), "budget-blocks-drains");
        row("two budgets", apart, safe + disruptionBudgetYaml("minAvailable: 1", "second"), "budget-blocks-drains");
        row("rounded up", apart, disruptionBudgetYaml("maxUnavailable: 51%"), "drained-together");
        row("both amounts", apart, disruptionBudgetYaml("minAvailable: 1, maxUnavailable: 1"), "budget-refused");
        row("placeholder", apart, disruptionBudgetYaml("minAvailable: '${N}'"), "");
        row("other namespace", antiAffinity("namespaces: [away]"), safe, "same-node");
        row("all namespaces", antiAffinity("namespaceSelector: {}"), safe, "");
        row("own name", antiAffinity("matchLabelKeys: [statefulset.kubernetes.io/pod-name]"), safe, "same-node");
        row("spread", spread.arg(""), safe, "");
        row("taints", spread.arg("nodeTaintsPolicy: Honor"), safe, "same-node");
        row("taints and domains", spread.arg("nodeTaintsPolicy: Honor, minDomains: 2"), safe, "");
        row("pinned", apart + ", nodeSelector: {kubernetes.io/hostname: big}", safe, "pod-unschedulable");
        row("pool", apart + ", nodeSelector: {pool: monitoring}", safe, "");
        row("unknown field", antiAffinity("mismatchLabelKeys: [team]"), safe, "gap");
        row("other scheduler", apart + ", schedulerName: packer", safe, "gap");
        row("named UDP port", apart, safe + networkPolicyYaml("port: mesh-udp, protocol: UDP"), "");
        row("name of the TCP port", apart, safe + networkPolicyYaml("port: mesh, protocol: UDP"), "gossip-half-open");
    }
    void reportsFindingsAndGaps()
    {
        using namespace halab::deploy;
        QFETCH(QString, pod);
        QFETCH(QString, objects);
        objects += manifestYaml("apps/v1", "StatefulSet",
            "replicas: 2, serviceName: am, template: {metadata: {labels: {app: am}}, spec: {" +
                pod.replace("TERM", "topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: am}}") +
                ", containers: [{name: am, image: 'prom/alertmanager:v0.28.1', args: ['--cluster.peer=am-0.am:9094'], "
                "ports: "
                "[{name: mesh, containerPort: 9094}, {name: mesh-udp, containerPort: 9094, protocol: UDP}]}]}}");
        objects += manifestYaml("v1", "Service", "clusterIP: None, selector: {app: am}");
        const auto input = readDeployment(std::map<std::string, std::string>{{"all.yaml", objects.toStdString()}});
        const QStringList relevantRules{"budget-blocks-drains", "budget-refused", "drained-together",
            "gossip-half-open", "pod-unschedulable", "same-node"};
        QStringList found;
        for (const auto& finding : halab::lint::checkDeployment(input))
            if (relevantRules.contains(finding.rule.c_str()))
                found << finding.rule.c_str();
        for (const auto& listed : gapsOf(input.deployment))
            if (listed.gap.text.starts_with("HA Lab cannot judge"))
                found << "gap";
        QTEST(found.join(' '), "expected");
    }

    void chartAntiAffinityIsNoGap()
    {
        using namespace halab::deploy;
        for (const std::string strength : {"hard", "soft"}) {
            const auto input = readDeployment(std::map<std::string, std::string>{{"values.yaml",
                "alertmanager:\n  alertmanagerSpec: {replicas: 2, podAntiAffinity: " + strength + "}\n"}});
            QCOMPARE(input.deployment.serversOfKind(ServerKind::Alertmanager).size(), 2U);
            for (const auto& listed : gapsOf(input.deployment))
                QVERIFY2(!listed.gap.text.starts_with("HA Lab cannot judge"), listed.gap.text.c_str());
        }
    }
};

HALAB_TEST(AvailabilityTest, "availability")

#include "availability_test.moc"
