// Tests reading Kubernetes manifests, one pod property at a time.

#include "kubernetes_texts.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::deploy;
using halab::test::deployed::alertmanagers;
using halab::test::deployed::read;
using halab::test::deployed::readOne;
using halab::test::deployed::with;

class KubernetesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void objectsStandInDocumentsAndLists()
    {
        const std::string pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: NAME}\n"
                                "spec: {containers: [{image: prom/prometheus}]}\n";
        const auto named = [&](const char* name) {
            return QString::fromStdString(pod).replace("NAME", name).toStdString();
        };
        const auto reading = read({{"pods.yml",
            named("a") + "---\n# nothing\n---\n" + named("b") +
                "---\napiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: Pod, metadata: {name: c}, spec: "
                "{containers: [{image: prom/prometheus:v3.5.0}]}}\n"}});
        const auto& servers = reading.deployment.servers;
        QCOMPARE(servers.size(), 3U);
        QCOMPARE(servers[1].name, std::string("b"));
        QCOMPARE(servers[1].place.line, 10);
        QCOMPARE(servers[2].version, (Version{.major = 3, .minor = 5, .patch = 0}));
    }

    void jsonIsReadAndDefinitionsAreNot()
    {
        const auto reading = read({{"pod.json",
                                       "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {\"name\": \"a\"},\n"
                                       " \"spec\": {\"containers\": [{\"image\": \"prom/prometheus\"}]}}\n"},
            {"definition.yaml",
                "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nspec: {no yaml\n"}});
        QCOMPARE(reading.deployment.servers.size(), 1U);
        QVERIFY(reading.errors.empty());
    }

    void whatIsNoYamlIsToldAndTemplatesAreNot()
    {
        const std::string head = "apiVersion: apps/v1\nkind: StatefulSet\n";
        const auto reading = read({{"broken.yaml", alertmanagers + "---\n" + head + "metadata: {name: [}\n"},
            {"filled-in.yaml", head + "metadata:\n  name: {{ .Release.Name }}-alertmanager\n"},
            {"chart/Chart.yaml", "name: ours\n"}, {"chart/templates/all.yaml", alertmanagers}});
        QCOMPARE(reading.errors.size(), 1U);
        QCOMPARE(reading.errors.front().file, std::string("broken.yaml"));
        QVERIFY(reading.errors.front().line > 30);
        QCOMPARE(reading.deployment.servers.size(), 2U);
        // An unreadable manifest could contain the disruption budget that seems to be missing.
        QCOMPARE(reading.deployment.resources.front().mayBeDrainedTogether, Answer::Unknown);
    }

    void variablesAreFilledIn()
    {
        const auto deployment =
            readOne(with(with(alertmanagers, "args",
                             "- --cluster.advertise-address=$(IP):9094\n- --cluster.peer-name=$(NAME)\n"
                             "- --web.external-url=$(URL)\n- --log.level=$(NOBODY)\n- $(MORE)"),
                        "container",
                        "env:\n- {name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}\n"
                        "- {name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}\n"
                        "- {name: URL, valueFrom: {configMapKeyRef: {name: settings, key: url}}}\n"
                        "- {name: MORE, valueFrom: {secretKeyRef: {name: elsewhere, key: x}}}") +
                "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings, namespace: monitoring}\n"
                "data: {url: 'http://alerts.example'}\n");
        const Server& server = *deployment.server("alertmanager-1");
        QVERIFY(!server.flag("cluster.advertise-address")->known);
        QCOMPARE(server.flag("cluster.peer-name")->value, std::string("alertmanager-1"));
        QCOMPARE(server.flag("web.external-url")->value, std::string("http://alerts.example"));
        // Kubernetes leaves an undefined variable unexpanded
        QCOMPARE(server.flag("log.level")->value, std::string("$(NOBODY)"));
        QVERIFY(!server.areFlagsKnown); // $(MORE) may be any flag
        QCOMPARE(server.environment.at("HOSTNAME").value, std::string("alertmanager-1"));
    }

    void filesComeFromConfigMapsAndSecrets()
    {
        const std::string pods = with(with(alertmanagers, "pod",
                                          "volumes:\n- {name: config, secret: {secretName: alertmanager}}\n"
                                          "- {name: other, configMap: {name: elsewhere}}"),
            "container",
            "volumeMounts:\n- {name: config, mountPath: /etc/alertmanager}\n"
            "- {name: config, mountPath: /etc/alone.yml, subPath: plain.yml}\n- {name: other, mountPath: /etc/other}");
        const auto deployment = readOne(pods +
            "---\napiVersion: v1\nkind: Secret\nmetadata: {name: alertmanager, namespace: monitoring}\n"
            "stringData:\n  plain.yml: |\n    route:\n      receiver: pager\n"
            "data:\n  coded.yml: cm91dGU6IHtyZWNlaXZlcjogeH0K\n  secret.yml: ENC[AES256_GCM,data:abc]\n");
        const Server& server = *deployment.server("alertmanager-0");
        const File* plain = server.file("/etc/alertmanager/plain.yml");
        QVERIFY(plain != nullptr && plain->document.root != nullptr);
        const auto* receiver = plain->document.root->find("route")->find("receiver");
        const auto linesBefore = std::ranges::count(pods + "---\n", '\n');
        QCOMPARE(receiver->line, int(linesBefore) + 7); // in the manifest
        QVERIFY(!plain->isMountedAlone);
        QVERIFY(server.file("/etc/alone.yml")->isMountedAlone);
        QCOMPARE(server.file("/etc/alertmanager/coded.yml")->document.text, std::string("route: {receiver: x}\n"));
        QVERIFY(!server.file("/etc/alertmanager/secret.yml")->document.known);
        QVERIFY(!server.file("/etc/other")->document.known);
        QVERIFY(!server.areFilesKnown);
    }

    void storage_data()
    {
        QTest::addColumn<QString>("volume");
        QTest::addColumn<QString>("mount");
        QTest::addColumn<int>("outlives");
        QTest::addColumn<int>("network");
        QTest::addColumn<bool>("shared");
        const auto row = [](const char* name, const char* volume, Answer outlives, Answer network, bool isShared,
                             const char* mount = "mountPath: /alertmanager") {
            QTest::newRow(name) << volume << mount << int(outlives) << int(network) << isShared;
        };
        row("in the pod", "emptyDir: {}", Answer::No, Answer::No, false);
        row("one claim for both", "persistentVolumeClaim: {claimName: data}", Answer::Yes, Answer::Unknown, true);
        row("a folder each in one claim", "persistentVolumeClaim: {claimName: data}", Answer::Yes, Answer::Unknown,
            false, "mountPath: /alertmanager, subPathExpr: $(HOSTNAME)");
        row("NFS", "nfs: {server: 192.0.2.1, path: /x}", Answer::Yes, Answer::Yes, true);
        row("a folder of the node", "hostPath: {path: /srv}", Answer::Yes, Answer::No,
            false); // the node is unknown
        row("somebody's driver", "csi: {driver: disks.example}", Answer::Unknown, Answer::Unknown, false);
        row("mounted elsewhere", "persistentVolumeClaim: {claimName: data}", Answer::No, Answer::No, false,
            "mountPath: /data");
    }
    void storage()
    {
        QFETCH(QString, volume);
        QFETCH(QString, mount);
        const auto deployment =
            readOne(with(with(alertmanagers, "pod", "volumes: [{name: data, " + volume.toStdString() + "}]"),
                "container", "volumeMounts: [{name: data, " + mount.toStdString() + "}]"));
        const Storage& first = deployment.server("alertmanager-0")->data;
        const Storage& second = deployment.server("alertmanager-1")->data;
        QTEST(int(first.outlivesServer), "outlives");
        QTEST(int(first.isNetworkFileSystem), "network");
        QTEST(!first.identity.empty() && first.identity == second.identity, "shared");
    }

    void aClaimForEachPod()
    {
        const auto deployment =
            readOne(with(with(alertmanagers, "set",
                             "volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: nfs-client}}]"),
                "container", "volumeMounts: [{name: data, mountPath: /alertmanager}]"));
        const Storage& first = deployment.server("alertmanager-0")->data;
        QCOMPARE(first.outlivesServer, Answer::Yes);
        QCOMPARE(first.isNetworkFileSystem, Answer::Yes);
        QVERIFY(!first.identity.empty() && first.identity != deployment.server("alertmanager-1")->data.identity);
    }

    void keptApart_data()
    {
        QTest::addColumn<QString>("pod");
        QTest::addColumn<int>("apart");
        const auto row = [](const char* name, const char* pod, Resource::Apart apart) {
            QTest::newRow(name) << pod << int(apart);
        };
        const char* rule =
            "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: x, "
            "labelSelector: {matchLabels: {app: %1}}}]}}";
        using Apart = Resource::Apart;
        row("nothing", "dnsPolicy: Default", Apart::No);
        row("required", qPrintable(QString(rule).arg("alertmanager")), Apart::Required);
        row("from others", qPrintable(QString(rule).arg("prometheus")), Apart::No);
        row("a template", qPrintable(QString(rule).arg("'{{ x }}'")), Apart::Unknown);
        row("preferred",
            "affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{podAffinityTerm: "
            "{labelSelector: "
            "{matchExpressions: [{key: app, operator: In, values: [alertmanager]}]}}}]}}",
            Apart::Preferred);
        row("spread",
            "topologySpreadConstraints: [{maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: "
            "{app: alertmanager}}}]",
            Apart::Required);
        row("spread widely",
            "topologySpreadConstraints: [{maxSkew: 2, labelSelector: {matchLabels: {app: alertmanager}}}]", Apart::No);
        row("ports of the node", "hostNetwork: true", Apart::Required);
    }
    void keptApart()
    {
        QFETCH(QString, pod);
        const auto deployment = readOne(with(alertmanagers, "pod", pod.toStdString()));
        QTEST(int(deployment.resources.front().areKeptApart), "apart");
    }

    void drained_data()
    {
        QTest::addColumn<QString>("budget");
        QTest::addColumn<int>("together");
        const auto row = [](const char* budget, Answer together) { QTest::newRow(budget) << budget << int(together); };
        row("maxUnavailable: 1", Answer::No);
        row("maxUnavailable: 2", Answer::Yes);
        row("maxUnavailable: 50%", Answer::No);
        row("maxUnavailable: 100%", Answer::Yes);
        row("minAvailable: 1", Answer::No);
        row("minAvailable: 0", Answer::Yes);
        row("minAvailable: '{{ x }}'", Answer::Unknown);
    }
    void drained()
    {
        QFETCH(QString, budget);
        const auto deployment = readOne(alertmanagers +
            "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: x, namespace: "
            "monitoring}\nspec:\n  " +
            budget.toStdString() + "\n  selector: {matchLabels: {app: alertmanager}}\n");
        QTEST(int(deployment.resources.front().mayBeDrainedTogether), "together");
    }

    void policies_data()
    {
        QTest::addColumn<QString>("rules");
        QTest::addColumn<QString>("ways");
        const auto row = [](const char* name, const char* rules, const char* ways) {
            QTest::newRow(name) << rules << ways;
        };
        row("all from all", "ingress: [{}]", "tcp udp");
        row("TCP alone", "ingress: [{ports: [{port: 9094}]}]", "tcp");
        row("a port by its name", "ingress: [{ports: [{port: gossip}, {port: 9094, protocol: UDP}]}]", "tcp udp");
        row("a range", "ingress: [{ports: [{port: 9000, endPort: 9100, protocol: UDP}]}]", "udp");
        row("from peers", "ingress: [{from: [{podSelector: {matchLabels: {app: alertmanager}}}]}]", "tcp udp");
        row("from others", "ingress: [{from: [{podSelector: {matchLabels: {app: prometheus}}}]}]", "none");
        row("from addresses", "ingress: [{from: [{ipBlock: {cidr: 192.0.2.0/24}}]}]", "nobody knows");
        row("out by TCP alone", "policyTypes: [Egress]\n  egress: [{ports: [{port: 9094}]}]", "tcp");
    }
    void policies()
    {
        QFETCH(QString, rules);
        const auto deployment = readOne(alertmanagers +
            "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: x, namespace: "
            "monitoring}\nspec:\n"
            "  podSelector: {matchLabels: {app: alertmanager}}\n  " +
            rules.toStdString() + "\n");
        const auto& ways = deployment.server("alertmanager-0")->gossipWays;
        const QString found = ways.empty() ? "nobody knows"
            : ways.front().tcp             ? (ways.front().udp ? "tcp udp" : "tcp")
                                           : (ways.front().udp ? "udp" : "none");
        QTEST(found, "ways");
    }

    void whatStandsInFront()
    {
        const auto deployment = readOne(alertmanagers +
            "---\napiVersion: v1\nkind: Service\nmetadata: {name: alerts, namespace: monitoring}\nspec:\n  type: "
            "LoadBalancer\n"
            "  selector: {app: alertmanager}\n  ports: [{port: 80, targetPort: web}]\n"
            "---\napiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: x, namespace: monitoring}\nspec:\n "
            " rules:\n"
            "  - {host: alerts.example, http: {paths: [{backend: {service: {name: alerts, port: {number: 80}}}}]}}\n");
        QCOMPARE(deployment.fronts.size(), 3U);
        const Front& balancer = deployment.fronts[1];
        QCOMPARE(balancer.names.back(), std::string("alerts.monitoring.svc.cluster.local"));
        QCOMPARE(balancer.leads, Front::Leads::ToAnyOne);
        QCOMPARE(balancer.ports.at(80), 9093);
        QCOMPARE(balancer.servers.size(), 2U);
        QCOMPARE(deployment.fronts[2].names, std::vector<std::string>{"alerts.example"});
        QCOMPARE(deployment.fronts[2].servers.size(), 2U);
        QCOMPARE(deployment.server("alertmanager-0")->published.front().outside, 80);
    }

    void aServiceMayLeadElsewhere()
    {
        const auto deployment = readOne(alertmanagers +
            "---\napiVersion: v1\nkind: Service\nmetadata: {name: outside, namespace: monitoring}\n"
            "spec: {type: ExternalName, externalName: alerts.example}\n");
        QCOMPARE(deployment.fronts.back().names.front(), std::string("outside")); // the name still counts as defined
        QVERIFY(deployment.fronts.back().servers.empty());
    }

    void podsHaveNamesBelowAnyService()
    {
        for (const auto& text :
            {alertmanagers, QString::fromStdString(alertmanagers).remove("  clusterIP: None\n").toStdString()}) {
            const auto deployment = readOne(text);
            QCOMPARE(deployment.server("alertmanager-1")->names.front(), std::string("alertmanager-1.alertmanager"));
        }
    }

    void podsOfADeploymentHaveNoNames()
    {
        const auto text = QString::fromStdString(alertmanagers).replace("StatefulSet", "Deployment");
        for (const auto& manifest : {text, QString(text).remove("  clusterIP: None\n")}) {
            const auto deployment = readOne(manifest.toStdString());
            QCOMPARE(deployment.servers.size(), 2U);
            QVERIFY(deployment.servers.front().names.empty());
            QVERIFY(!deployment.mayBeElsewhere(deployment.servers.front().site, "alertmanager-0.alertmanager"));
        }
    }

    void serversThatAreThereTwiceAreDeploymentsOfTheirOwn()
    {
        const auto deployment =
            read({{"clusters/a/all.yaml", alertmanagers}, {"clusters/b/all.yaml", alertmanagers}}).deployment;
        QCOMPARE(deployment.servers.size(), 4U);
        std::set<std::string> sites, names;
        for (const Server& server : deployment.servers) {
            sites.insert(server.site);
            names.insert(server.name);
        }
        QCOMPARE(sites.size(), 2U);
        QCOMPARE(names.size(), 4U);
        const auto other = QString::fromStdString(alertmanagers).replace("namespace: monitoring", "namespace: testing");
        const auto inNamespaces = readOne(alertmanagers + "---\n" + other.toStdString());
        QVERIFY(inNamespaces.servers.front().site != inNamespaces.servers.back().site);
    }
};

HALAB_TEST(KubernetesTest, "kubernetes")
#include "kubernetes_test.moc"
