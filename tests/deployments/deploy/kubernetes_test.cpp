// Tests reading Kubernetes manifests, one pod property at a time.

#include "kubernetes_texts.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::deploy;
using halab::test::deployed::alertmanagerPairManifest;
using halab::test::deployed::insertAtMarker;
using halab::test::deployed::readManifest;
using halab::test::deployed::readManifestFiles;

class KubernetesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsObjectsFromDocumentsAndLists()
    {
        const std::string pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: NAME}\n"
                                "spec: {containers: [{image: prom/prometheus}]}\n";
        const auto named = [&](const char* name) {
            return QString::fromStdString(pod).replace("NAME", name).toStdString();
        };
        const auto input = readManifestFiles({{"pods.yml",
            named("a") + "---\n# nothing\n---\n" + named("b") +
                "---\napiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: Pod, metadata: {name: c}, spec: "
                "{containers: [{image: prom/prometheus:v3.5.0}]}}\n"}});
        const auto& servers = input.deployment.servers;
        QCOMPARE(servers.size(), 3U);
        QCOMPARE(servers[1].name, std::string("b"));
        QCOMPARE(servers[1].location.line, 10);
        QCOMPARE(servers[2].version, (Version{.major = 3, .minor = 5, .patch = 0}));
    }

    void readsJsonAndSkipsCrds()
    {
        const auto input =
            readManifestFiles({{"pod.json",
                                   "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {\"name\": \"a\"},\n"
                                   " \"spec\": {\"containers\": [{\"image\": \"prom/prometheus\"}]}}\n"},
                {"definition.yaml",
                    "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nspec: {no yaml\n"}});
        QCOMPARE(input.deployment.servers.size(), 1U);
        QVERIFY(input.errors.empty());
    }

    void reportsInvalidYamlExceptInTemplates()
    {
        const std::string head = "apiVersion: apps/v1\nkind: StatefulSet\n";
        const auto input =
            readManifestFiles({{"broken.yaml", alertmanagerPairManifest + "---\n" + head + "metadata: {name: [}\n"},
                {"filled-in.yaml", head + "metadata:\n  name: {{ .Release.Name }}-alertmanager\n"},
                {"chart/Chart.yaml", "name: ours\n"}, {"chart/templates/all.yaml", alertmanagerPairManifest}});
        QCOMPARE(input.errors.size(), 1U);
        QCOMPARE(input.errors.front().file, std::string("broken.yaml"));
        QVERIFY(input.errors.front().line > 30);
        QCOMPARE(input.deployment.servers.size(), 2U);
        // An unreadable manifest could contain the disruption budget that seems to be missing.
        QCOMPARE(input.deployment.resources.front().mayBeDrainedTogether, Tristate::Unknown);
    }

    void expandsEnvironmentVariablesInArguments()
    {
        const auto deployment =
            readManifest(insertAtMarker(insertAtMarker(alertmanagerPairManifest, "args",
                                            "- --cluster.advertise-address=$(IP):9094\n- --cluster.peer-name=$(NAME)\n"
                                            "- --web.external-url=$(URL)\n- --log.level=$(NOBODY)\n- $(MORE)"),
                             "container",
                             "env:\n- {name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}\n"
                             "- {name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}\n"
                             "- {name: URL, valueFrom: {configMapKeyRef: {name: settings, key: url}}}\n"
                             "- {name: MORE, valueFrom: {secretKeyRef: {name: elsewhere, key: x}}}") +
                "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings, namespace: monitoring}\n"
                "data: {url: 'http://alerts.example'}\n");
        const DeployedServer& server = *deployment.server("alertmanager-1");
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
        const std::string pods = insertAtMarker(insertAtMarker(alertmanagerPairManifest, "pod",
                                                    "volumes:\n- {name: config, secret: {secretName: alertmanager}}\n"
                                                    "- {name: other, configMap: {name: elsewhere}}"),
            "container",
            "volumeMounts:\n- {name: config, mountPath: /etc/alertmanager}\n"
            "- {name: config, mountPath: /etc/alone.yml, subPath: plain.yml}\n- {name: other, mountPath: /etc/other}");
        const auto deployment = readManifest(pods +
            "---\napiVersion: v1\nkind: Secret\nmetadata: {name: alertmanager, namespace: monitoring}\n"
            "stringData:\n  plain.yml: |\n    route:\n      receiver: pager\n"
            "data:\n  coded.yml: cm91dGU6IHtyZWNlaXZlcjogeH0K\n  secret.yml: ENC[AES256_GCM,data:abc]\n");
        const DeployedServer& server = *deployment.server("alertmanager-0");
        const ServerFile* plain = server.file("/etc/alertmanager/plain.yml");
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

    void classifiesDataVolume_data()
    {
        QTest::addColumn<QString>("volume");
        QTest::addColumn<QString>("mount");
        QTest::addColumn<int>("outlivesServer");
        QTest::addColumn<int>("network");
        QTest::addColumn<bool>("shared");
        const auto row = [](const char* name, const char* volume, Tristate outlives, Tristate network, bool isShared,
                             const char* mount = "mountPath: /alertmanager") {
            QTest::newRow(name) << volume << mount << int(outlives) << int(network) << isShared;
        };
        row("in the pod", "emptyDir: {}", Tristate::No, Tristate::No, false);
        row("one claim for both", "persistentVolumeClaim: {claimName: data}", Tristate::Yes, Tristate::Unknown, true);
        row("a folder each in one claim", "persistentVolumeClaim: {claimName: data}", Tristate::Yes, Tristate::Unknown,
            false, "mountPath: /alertmanager, subPathExpr: $(HOSTNAME)");
        row("NFS", "nfs: {server: 192.0.2.1, path: /x}", Tristate::Yes, Tristate::Yes, true);
        row("a folder of the node", "hostPath: {path: /srv}", Tristate::Yes, Tristate::No,
            false); // the node is unknown
        row("somebody's driver", "csi: {driver: disks.example}", Tristate::Unknown, Tristate::Unknown, false);
        row("mounted elsewhere", "persistentVolumeClaim: {claimName: data}", Tristate::No, Tristate::No, false,
            "mountPath: /data");
    }
    void classifiesDataVolume()
    {
        QFETCH(QString, volume);
        QFETCH(QString, mount);
        const auto deployment = readManifest(insertAtMarker(
            insertAtMarker(alertmanagerPairManifest, "pod", "volumes: [{name: data, " + volume.toStdString() + "}]"),
            "container", "volumeMounts: [{name: data, " + mount.toStdString() + "}]"));
        const ServerStorage& first = deployment.server("alertmanager-0")->storage;
        const ServerStorage& second = deployment.server("alertmanager-1")->storage;
        QTEST(int(first.outlivesServer), "outlivesServer");
        QTEST(int(first.isNetworkFileSystem), "network");
        QTEST(!first.identity.empty() && first.identity == second.identity, "shared");
    }

    void claimTemplateGivesEachPodItsOwnVolume()
    {
        const auto deployment = readManifest(insertAtMarker(
            insertAtMarker(alertmanagerPairManifest, "set",
                "volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: nfs-client}}]"),
            "container", "volumeMounts: [{name: data, mountPath: /alertmanager}]"));
        const ServerStorage& first = deployment.server("alertmanager-0")->storage;
        QCOMPARE(first.outlivesServer, Tristate::Yes);
        QCOMPARE(first.isNetworkFileSystem, Tristate::Yes);
        QVERIFY(!first.identity.empty() && first.identity != deployment.server("alertmanager-1")->storage.identity);
    }

    void readsPodAntiAffinity_data()
    {
        QTest::addColumn<QString>("pod");
        QTest::addColumn<int>("antiAffinity");
        const auto row = [](const char* name, const char* pod, WorkloadResource::AntiAffinity apart) {
            QTest::newRow(name) << pod << int(apart);
        };
        const char* rule =
            "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: x, "
            "labelSelector: {matchLabels: {app: %1}}}]}}";
        using Apart = WorkloadResource::AntiAffinity;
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
    void readsPodAntiAffinity()
    {
        QFETCH(QString, pod);
        const auto deployment = readManifest(insertAtMarker(alertmanagerPairManifest, "pod", pod.toStdString()));
        QTEST(int(deployment.resources.front().antiAffinity), "antiAffinity");
    }

    void readsDisruptionBudget_data()
    {
        QTest::addColumn<QString>("budget");
        QTest::addColumn<int>("mayBeDrainedTogether");
        const auto row = [](const char* budget, Tristate together) {
            QTest::newRow(budget) << budget << int(together);
        };
        row("maxUnavailable: 1", Tristate::No);
        row("maxUnavailable: 2", Tristate::Yes);
        row("maxUnavailable: 50%", Tristate::No);
        row("maxUnavailable: 100%", Tristate::Yes);
        row("minAvailable: 1", Tristate::No);
        row("minAvailable: 0", Tristate::Yes);
        row("minAvailable: '{{ x }}'", Tristate::Unknown);
    }
    void readsDisruptionBudget()
    {
        QFETCH(QString, budget);
        const auto deployment = readManifest(alertmanagerPairManifest +
            "---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: x, namespace: "
            "monitoring}\nspec:\n  " +
            budget.toStdString() + "\n  selector: {matchLabels: {app: alertmanager}}\n");
        QTEST(int(deployment.resources.front().mayBeDrainedTogether), "mayBeDrainedTogether");
    }

    void readsGossipProtocolsFromNetworkPolicy_data()
    {
        QTest::addColumn<QString>("rules");
        QTest::addColumn<QString>("expectedProtocols");
        const auto row = [](const char* name, const char* rules, const char* paths) {
            QTest::newRow(name) << rules << paths;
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
    void readsGossipProtocolsFromNetworkPolicy()
    {
        QFETCH(QString, rules);
        const auto deployment = readManifest(alertmanagerPairManifest +
            "---\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: x, namespace: "
            "monitoring}\nspec:\n"
            "  podSelector: {matchLabels: {app: alertmanager}}\n  " +
            rules.toStdString() + "\n");
        const auto& paths = deployment.server("alertmanager-0")->gossipIngressPorts;
        const QString found = paths.empty() ? "nobody knows"
            : paths.front().tcp             ? (paths.front().udp ? "tcp udp" : "tcp")
                                            : (paths.front().udp ? "udp" : "none");
        QTEST(found, "expectedProtocols");
    }

    void readsServicesAndIngressAsFrontends()
    {
        const auto deployment = readManifest(alertmanagerPairManifest +
            "---\napiVersion: v1\nkind: Service\nmetadata: {name: alerts, namespace: monitoring}\nspec:\n  type: "
            "LoadBalancer\n"
            "  selector: {app: alertmanager}\n  ports: [{port: 80, targetPort: web}]\n"
            "---\napiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: x, namespace: monitoring}\nspec:\n "
            " rules:\n"
            "  - {host: alerts.example, http: {paths: [{backend: {service: {name: alerts, port: {number: 80}}}}]}}\n");
        QCOMPARE(deployment.frontends.size(), 3U);
        const ServiceFrontend& balancer = deployment.frontends[1];
        QCOMPARE(balancer.names.back(), std::string("alerts.monitoring.svc.cluster.local"));
        QCOMPARE(balancer.routing, ServiceFrontend::Routing::LoadBalanced);
        QCOMPARE(balancer.ports.at(80), 9093);
        QCOMPARE(balancer.servers.size(), 2U);
        QCOMPARE(deployment.frontends[2].names, std::vector<std::string>{"alerts.example"});
        QCOMPARE(deployment.frontends[2].servers.size(), 2U);
        QCOMPARE(deployment.server("alertmanager-0")->publishedPorts.front().hostPort, 80);
    }

    void externalNameServiceHasNoBackends()
    {
        const auto deployment = readManifest(alertmanagerPairManifest +
            "---\napiVersion: v1\nkind: Service\nmetadata: {name: outside, namespace: monitoring}\n"
            "spec: {type: ExternalName, externalName: alerts.example}\n");
        QCOMPARE(deployment.frontends.back().names.front(), std::string("outside")); // the name still counts as defined
        QVERIFY(deployment.frontends.back().servers.empty());
    }

    void statefulSetPodsHaveDnsNamesUnderAnyService()
    {
        for (const auto& text : {alertmanagerPairManifest,
                 QString::fromStdString(alertmanagerPairManifest).remove("  clusterIP: None\n").toStdString()}) {
            const auto deployment = readManifest(text);
            QCOMPARE(deployment.server("alertmanager-1")->names.front(), std::string("alertmanager-1.alertmanager"));
        }
    }

    void deploymentPodsHaveNoDnsNames()
    {
        const auto text = QString::fromStdString(alertmanagerPairManifest).replace("StatefulSet", "Deployment");
        for (const auto& manifest : {text, QString(text).remove("  clusterIP: None\n")}) {
            const auto deployment = readManifest(manifest.toStdString());
            QCOMPARE(deployment.servers.size(), 2U);
            QVERIFY(deployment.servers.front().names.empty());
            QVERIFY(!deployment.mayResolveExternally(deployment.servers.front().site, "alertmanager-0.alertmanager"));
        }
    }

    void duplicateWorkloadsFormSeparateSites()
    {
        const auto deployment = readManifestFiles(
            {{"clusters/a/all.yaml", alertmanagerPairManifest}, {"clusters/b/all.yaml", alertmanagerPairManifest}})
                                    .deployment;
        QCOMPARE(deployment.servers.size(), 4U);
        std::set<std::string> sites, names;
        for (const DeployedServer& server : deployment.servers) {
            sites.insert(server.site);
            names.insert(server.name);
        }
        QCOMPARE(sites.size(), 2U);
        QCOMPARE(names.size(), 4U);
        const auto other =
            QString::fromStdString(alertmanagerPairManifest).replace("namespace: monitoring", "namespace: testing");
        const auto inNamespaces = readManifest(alertmanagerPairManifest + "---\n" + other.toStdString());
        QVERIFY(inNamespaces.servers.front().site != inNamespaces.servers.back().site);
    }
};

HALAB_TEST(KubernetesTest, "kubernetes")
#include "kubernetes_test.moc"
