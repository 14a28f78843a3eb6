// Tests that a pair in Kubernetes can start and be found, and that it harms no deployment that shares its files.

#include "convert/selection.h"
#include "deploy/fields/tables.h"
#include "lint/linter.h"
#include "pairing/kubernetes/kubernetes_pod_rules.h"
#include "pairing/pair_inputs.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

namespace {

using PodEdit = Replacements::value_type;

struct PodCase {
    const char* name;
    std::string input;
    Replacements replacements;
    std::vector<std::string> expected; ///< Parts of printPair(). With a leading "!", it must lack the part.
    bool isOnlyAlertmanager = false;
    std::string heartbeatUrl = {};
};

const std::string prometheusContainer = "        - name: server\n          image: prom/prometheus:v3.5.3\n";

PodEdit addToContainer(const std::string& line)
{
    return {prometheusContainer, prometheusContainer + "          " + line + "\n"};
}
PodEdit addSidecar(const std::string& text)
{
    return {prometheusContainer, "        - " + text + "\n" + prometheusContainer};
}
PodEdit addToPods(const std::string& line)
{
    return {"      containers:\n", "      " + line + "\n      containers:\n"};
}
PodEdit addToWorkloads(const std::string& line) { return {"  replicas: 1\n", "  replicas: 1\n  " + line + "\n"}; }
PodEdit addToTemplates(const std::string& line)
{
    return {"        accessModes:", "        " + line + "\n        accessModes:"};
}
PodEdit addVolume(const std::string& source)
{
    return {"      volumes:\n", "      volumes:\n        - {name: more, " + source + "}\n"};
}
PodEdit addPrometheusValue(const std::string& line)
{
    return {"retention: 30d\n", "retention: 30d\n            " + line + "\n"};
}

PodEdit addObject(const std::string& kind, const std::string& metadata, const std::string& spec)
{
    return {"+more.yaml",
        "apiVersion: " + std::string(kind == "PodDisruptionBudget" ? "policy/v1" : "v1") + "\nkind: " + kind +
            "\nmetadata: {" + metadata + "}\nspec: {" + spec + "}\n"};
}

/// If `nodes` is not empty, each of its letters names the node of one disk.
PodEdit addDisks(int count, const std::string& nodes = {})
{
    std::string text;
    for (int i = 0; i < count; ++i)
        text += "---\napiVersion: v1\nkind: PersistentVolume\nmetadata: {name: disk-" + std::to_string(i) +
            "}\nspec: {storageClassName: manual, capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce]" +
            (nodes.empty() ? ""
                           : ", nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: "
                             "kubernetes.io/hostname, operator: In, values: [worker-" +
                        nodes.substr(std::size_t(i), 1) + "]}]}]}}") +
            "}\n";
    return {"+disks.yaml", text};
}

Replacements withOverlays(const std::string& production, const std::string& staging)
{
    return {{"+base/kustomization.yaml", "resources: [../monitoring.yaml]\n"},
        {"+prod/kustomization.yaml", "resources: [../base]\n" + production + "\n"},
        {"+staging/kustomization.yaml", "resources: [../base]\n" + staging + "\n"}};
}

const PodEdit prometheusVolume =
    addPrometheusValue("storageSpec: {volumeClaimTemplate: {spec: {storageClassName: fast}}}");
const PodEdit governedByOrdinaryService{"-pods\n", "\n"};
const PodEdit thanosSidecar = addSidecar("{name: thanos, image: thanosio/thanos}");
const PodEdit oldConfigMap{
    "+old.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: monitoring, namespace: harbour}\ndata: {a: b}\n"};
const PodEdit earlierConfigMap{"+a.yaml", oldConfigMap.second};
const PodEdit fluxKustomization{"+flux.yaml",
    "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: a}\n"
    "spec: {path: ./, targetNamespace: dock}\n"};
const PodEdit noNamespace{"  namespace: harbour\n", ""};
const PodEdit samplesInPod{"persistentVolumeClaim: {claimName: prometheus}", "emptyDir: {}"};

const std::vector<PodCase> patchedPods{
    {"local volumes on two nodes", "statefulsets", {addToTemplates("storageClassName: manual"), addDisks(4, "aabb")},
        {"replicas: 2"}},
    {"enough hand-made volumes", "statefulsets", {addToTemplates("storageClassName: manual"), addDisks(4)},
        {"!hand-made"}},
    {"volumes outside the files", "statefulsets", {addToTemplates("storageClassName: ''")},
        {"prometheus-1 needs a hand-made"}},
    {"copy of a bound claim", "deployments", {{"  accessModes:", "  storageClassName: ''\n  accessModes:"}},
        {"needs a hand-made"}},
    {"ordinary Service", "statefulsets", {governedByOrdinaryService},
        {"pod-name: alertmanager-1", "peer=alertmanager-1.harbour.svc:9094", "!alertmanager-0.alertmanager"}},
    {"ordinary Service with a prefix", "statefulsets",
        {governedByOrdinaryService, {"'alertmanager:", "'a-alertmanager:"},
            {"+kustomization.yaml", "resources: [monitoring.yaml]\nnamePrefix: a-\n"}},
        {"pod-name: a-alertmanager-1", "peer=a-alertmanager-1:9094"}},
    {"missing headless Service", "statefulsets", {},
        {"alertmanager-1.alertmanager-pods.harbour.svc:9093", "!halab check"}},
    {"rolling update with a claim", "deployments", {}, {"maxSurge: 0", "-c server -- kill -HUP 1", "!halab check"}},
    {"update on delete", "statefulsets", {addToWorkloads("updateStrategy: {type: OnDelete}")},
        {"delete pod/alertmanager-0", "delete pod/prometheus-0", "!kill"}},
    {"budget of another program", "statefulsets",
        {addObject("PodDisruptionBudget", "name: a", "minAvailable: 1, selector: {matchLabels: {app: grafana}}")},
        {"name: prometheus-pair", "name: alertmanager-pair"}},
    {"budget in another namespace", "statefulsets",
        {addObject("PodDisruptionBudget", "name: a, namespace: b", "minAvailable: 1, selector: {}")},
        {"name: prometheus-pair"}},
    {"own budget", "statefulsets",
        {addObject("PodDisruptionBudget", "name: a", "maxUnavailable: 1, selector: {matchLabels: {app: prometheus}}")},
        {"!name: prometheus-pair", "name: alertmanager-pair"}},
    {"Service by another label", "deployments",
        {{"labels: {app: prometheus}", "labels: {app: prometheus, role: graphs}"},
            {"selector: {app: prometheus}", "selector: {role: graphs}"}},
        {"graphs-2", "only the first Prometheus"}},
    {"one node", "statefulsets", {addToPods("nodeSelector: {kubernetes.io/hostname: quay}")},
        {"tied to the node quay", "kubectl apply", "!podAntiAffinity", "!PodDisruptionBudget"}},
    {"own affinity in values", "chart",
        {prometheusVolume,
            addPrometheusValue("affinity:\n              podAntiAffinity:\n                "
                               "preferredDuringSchedulingIgnoredDuringExecution: []")},
        {"podAntiAffinity: ''", "app.kubernetes.io/name: prometheus", "!may share"}},
    {"host name", "deployments", {addToPods("hostname: quay")}, {"hostname: quay-2"}},
    {"harmless hook and init container", "statefulsets",
        {addToContainer("lifecycle: {preStop: {exec: {command: [sleep, '5']}}}"),
            addToPods("initContainers: [{name: a, image: busybox, command: [sh, -c, 'mkdir -p /a && chown 1 /a']}]")},
        {"replicas: 2"}},
    {"proxy before the server", "deployments",
        {addSidecar("{name: login, image: 'quay.io/oauth2-proxy/oauth2-proxy:v7'}")},
        {"exec deployment/prometheus -c server --"}},
    {"distroless", "deployments", {{"v3.5.3", "v3.10.0-distroless"}},
        {"delete pod --selector=app=prometheus", "!kill"}},
    {"latest release", "deployments", {{":v0.33.1", ""}},
        {"--cluster.label=alertmanager.harbour", "!cluster-without-a-label"}},
    {"old release", "deployments", {{"v0.33.1", "v0.25.0"}}, {"!--cluster.label", "reconnect-timeout=5m"}},
    {"Flux", "deployments", {noNamespace, fluxKustomization}, {"git push", "kubectl -n dock exec", "!kubectl apply"}},
    {"Argo CD", "chart", {}, {"git push", " .halab-pair PAIR.md", "!kubectl apply", "!helm upgrade"}},
    {"namespace of a script", "deployments",
        {noNamespace, {"+up.sh", "#!/bin/sh\nkubectl apply -n dock -f monitoring.yaml\n"}},
        {"kubectl -n dock apply -f monitoring.yaml", "kubectl -n dock exec"}},
    {"script chooses a definition", "deployments",
        {earlierConfigMap, {"+up.sh", "#!/bin/sh\nkubectl apply -f monitoring.yaml\n"}},
        {"== monitoring.yaml", "!a.yaml"}},
    {"pod without a volume stays", "deployments", {samplesInPod}, {"!loses its samples"}},
    {"hashed ConfigMap", "deployments",
        {samplesInPod,
            {"configMap: {name: monitoring}}\n        - {name: data, emptyDir",
                "configMap: {name: files}}\n        - {name: data, emptyDir"},
            {"+prometheus.yml",
                "alerting:\n  alertmanagers:\n  - static_configs:\n    - targets: [alertmanager:9093]\n"},
            {"+kustomization.yaml",
                "resources: [monitoring.yaml]\nconfigMapGenerator: [{name: files, files: [prometheus.yml]}]\n"}},
        {"loses its samples", "!kill"}},
    {"two overlays", "deployments", withOverlays("namespace: live", "namespace: trial"),
        {"peer=alertmanager-2:9094", "$(PAIR_NAMESPACE)", "also changes staging/kustomization.yaml", "!.live",
            "apply -k prod", "!apply -k ."}},
    {"labels and annotations of a claim", "deployments",
        {{"kind: PersistentVolumeClaim\nmetadata:\n",
            "kind: PersistentVolumeClaim\nmetadata:\n  labels: {backup: daily}\n"
            "  annotations: {app.kubernetes.io/part-of: quay, pv.kubernetes.io/bind-completed: 'yes'}\n"}},
        {"name: prometheus-2\n  namespace: harbour\n  labels:\n    backup: daily\n  annotations:\n    "
         "app.kubernetes.io/part-of: "
         "quay\nspec:"}},
    {"kustomization with a chart", "deployments",
        {{"+kustomization.yaml", "resources: [monitoring.yaml]\nhelmCharts: [{name: redis}]\n"}},
        {"kubectl kustomize --enable-helm . | kubectl apply -f -", "!apply -k"}},
    {"half-built", "operator",
        {{"replicas: 1", "replicas: 2"},
            {"  ruleSelector:", "  replicas: 2\n  storage: {volumeClaimTemplate: {spec: {}}}\n  ruleSelector:"}},
        {"name: prometheus-main-pair", "name: alertmanager-main-pair", "podAntiAffinity", "!may share"}},
    {"Thanos with a replica label", "chart", {addPrometheusValue("thanos: {version: v0.39.0}")},
        {"replica-label=prometheus_replica"}},
    {"store that removes duplicates", "operator",
        {{"  ruleSelector:", "  replicaExternalLabelName: __replica__\n  ruleSelector:"}},
        {"Both pods use remote write", "!action: drop"}},
    {"only Alertmanager", "statefulsets", {thanosSidecar},
        {"name: alertmanager-pair", "AlertmanagerAlone", "!name: prometheus-pair"}, true},
    {"only Alertmanager of a chart", "chart", {addPrometheusValue("thanos: {version: v0.39.0}")},
        {"replicas: 2", "!Thanos"}, true},
};

const std::vector<PodCase> refusedPods{
    {"named volume", "statefulsets", {addToTemplates("volumeName: disk")},
        {"monitoring.yaml:26", "Replace volumeName"}},
    {"named volume in values", "chart",
        {addPrometheusValue("storageSpec: {volumeClaimTemplate: {spec: {volumeName: a}}}")},
        {"application.yaml:14", "Replace volumeName"}},
    {"too few volumes", "statefulsets", {addToTemplates("storageClassName: manual"), addDisks(3)},
        {"No PersistentVolume"}},
    {"volumes on one node", "statefulsets", {addToTemplates("storageClassName: manual"), addDisks(4, "aaaa")},
        {"worker-a"}},
    {"no volume for a copy", "deployments",
        {{"  accessModes:", "  storageClassName: manual\n  accessModes:"}, addDisks(2)}, {"No PersistentVolume"}},
    {"partition", "statefulsets", {addToWorkloads("updateStrategy: {rollingUpdate: {partition: 1}}")},
        {"monitoring.yaml:9", "partition"}},
    {"paused", "deployments", {addToWorkloads("paused: true")}, {"is paused"}},
    {"unknown key of a pod", "statefulsets", {addToPods("teleport: true")}, {"monitoring.yaml:15", "teleport"}},
    {"unknown key of a container", "deployments", {addToContainer("teleport: true")},
        {"monitoring.yaml:17", "teleport"}},
    {"unknown volume", "statefulsets", {addVolume("tape: {}")}, {"tape"}},
    {"claim of both pods", "statefulsets", {addVolume("persistentVolumeClaim: {claimName: a}")}, {"volume more"}},
    {"folder of both pods", "deployments",
        {addVolume("hostPath: {path: /a}"),
            {"          volumeMounts:\n", "          volumeMounts:\n            - {name: more, mountPath: /a}\n"}},
        {"volume more"}},
    {"hook", "deployments",
        {addToContainer("lifecycle: {preStop: {exec: {command: [sh, -c, 'sleep 1; wget prometheus:9090/-/quit']}}}")},
        {"preStop hook"}},
    {"init container", "statefulsets", {addToPods("initContainers: [{name: restore, image: rclone/rclone}]")},
        {"container restore"}},
    {"sidecar", "statefulsets", {thanosSidecar}, {"container thanos", "--only=alertmanager"}},
    {"reloader of the first", "deployments",
        {addSidecar(
            "{name: a, image: jimmidyson/configmap-reload, args: ['--webhook-url=http://prometheus:9090/-/reload']}")},
        {"Use localhost"}},
    {"DNS of the node", "statefulsets", {addToPods("hostNetwork: true")}, {"ClusterFirstWithHostNet"}},
    {"port of one node", "deployments",
        {addToPods("nodeName: quay"), addToContainer("ports: [{containerPort: 9090, hostPort: 9090}]")},
        {"tied to the node quay"}},
    {"two definitions", "deployments", {oldConfigMap}, {"old.yaml", "monitoring.yaml", "ConfigMap monitoring"}},
    {"patch by name", "deployments",
        {{"+kustomization.yaml",
            "resources: [monitoring.yaml]\npatches:\n- target: {kind: Deployment, name: prometheus}\n"
            "  patch: '[{op: add, path: /spec/template/spec/containers/0/tty, value: true}]'\n"}},
        {"by its name"}},
    {"overlay with a prefix", "deployments", withOverlays("namespace: live", "namePrefix: trial-"),
        {"staging/kustomization.yaml uses"}},
    {"heartbeat of two overlays", "deployments", withOverlays("namespace: live", "namespace: trial"),
        {"hide an outage"}, false, "https://beat.example.org/"},
    {"second Compose file", "compose",
        {{"+dev/compose.yaml",
            "services:\n  prometheus:\n    image: prom/prometheus:v3.5.3\n    volumes: ['../conf:/etc/prometheus']\n"
            "  alertmanager:\n    image: prom/alertmanager:v0.33.1\n    volumes: ['../conf:/etc/alertmanager']\n"}},
        {"dev/compose.yaml uses conf/prometheus.yml", "its own copy"}},
    {"Thanos without a replica label", "chart",
        {addPrometheusValue("thanos: {version: v0.39.0}"), addPrometheusValue("replicaExternalLabelNameClear: true")},
        {"replica label is cleared", "!remote", "!replicas: 2"}},
};

void verifyParts(const std::string& text, const std::vector<std::string>& parts)
{
    for (const std::string& part : parts) {
        const bool isUnwanted = part.starts_with('!');
        QVERIFY2((!text.contains(part.substr(isUnwanted ? 1 : 0))) == isUnwanted, (part + "\n" + text).c_str());
    }
}

} // namespace

class PairKubernetesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void patchesOnlyWhatCanStart_data()
    {
        QTest::addColumn<bool>("isRefused");
        QTest::addColumn<std::size_t>("index");
        for (const auto* cases : {&patchedPods, &refusedPods})
            for (std::size_t i = 0; i < cases->size(); ++i)
                QTest::newRow(cases->at(i).name) << (cases == &refusedPods) << i;
    }
    void patchesOnlyWhatCanStart()
    {
        QFETCH(bool, isRefused);
        QFETCH(std::size_t, index);
        const PodCase& row = (isRefused ? refusedPods : patchedPods).at(index);
        pairing::PairOptions options{.heartbeatUrl = row.heartbeatUrl};
        if (row.isOnlyAlertmanager)
            options.kinds = {deploy::ServerKind::Alertmanager};
        const auto input = deploy::readDeployment(readPairInput(row.input, row.replacements));
        const auto result = pairing::planPair(input, options);
        QVERIFY2(result.problem.empty() != isRefused && result.files.empty() == isRefused, printPair(result).c_str());
        verifyParts(printPair(result), row.expected);
        if (isRefused)
            return;
        const auto patched = deploy::readDeployment(withChanges(input.files, result.files));
        for (const lint::CheckFinding& finding : lint::checkDeployment(patched))
            verifyParts(
                finding.rule, {"!claim-never-binds", "!update-waits-for-volume", "!service-not-headless", "!budget-"});
        const auto again = pairing::planPair(patched, options);
        QVERIFY2(again.problem.empty() && again.files.empty(), printPair(again).c_str());
    }

    void appliesTheKustomizationOfEachServer_data()
    {
        QTest::addColumn<QString>("subfolder");
        QTest::newRow("siblings") << "";
        QTest::newRow("different parents") << "/k8s";
    }
    void appliesTheKustomizationOfEachServer()
    {
        QFETCH(QString, subfolder);
        const std::string prometheus = "prometheus" + subfolder.toStdString();
        const std::string alertmanager = "alertmanager" + subfolder.toStdString();
        const std::string all = readPairInput("deployments").at("monitoring.yaml");
        const auto configMapStart = all.find("apiVersion: v1\nkind: ConfigMap");
        const auto alertmanagerStart = all.rfind("apiVersion: apps/v1");
        edit::FileTexts files{{prometheus + "/objects.yaml", all.substr(0, alertmanagerStart)},
            {alertmanager + "/objects.yaml", all.substr(configMapStart)}};
        replaceAll(files[alertmanager + "/objects.yaml"], "name: monitoring", "name: routes");
        for (const std::string& folder : {prometheus, alertmanager})
            files[folder + "/kustomization.yaml"] = "resources: [objects.yaml]\n";
        verifyParts(printPair(pairing::planPair(deploy::readDeployment(files), {})),
            {"apply -k " + prometheus, "apply -k " + alertmanager});
    }

    void checkFindsWhatCannotStart_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<Replacements>("replacements");
        const PodEdit two{"replicas: 1", "replicas: 2"};
        QTest::newRow("claim-never-binds") << "statefulsets" << Replacements{two, addToTemplates("volumeName: a")};
        QTest::newRow("update-waits-for-volume") << "deployments" << Replacements{};
        QTest::newRow("update-skips-pods")
            << "statefulsets" << Replacements{addToWorkloads("updateStrategy: {type: OnDelete}"), two};
        QTest::newRow("service-not-headless")
            << "statefulsets"
            << Replacements{governedByOrdinaryService, {"'alertmanager:", "'alertmanager-0.alertmanager:"}};
    }
    void checkFindsWhatCannotStart()
    {
        QFETCH(QString, input);
        QFETCH(Replacements, replacements);
        const auto findings =
            lint::checkDeployment(deploy::readDeployment(readPairInput(input.toStdString(), replacements)));
        verifyParts(joined(findings, " ", &lint::CheckFinding::rule), {QTest::currentDataTag()});
    }

    void undoDeletesAddedObjects_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<Replacements>("replacements");
        QTest::addColumn<std::vector<std::string>>("expected");
        using Parts = std::vector<std::string>;
        QTest::newRow("deployments") << "deployments" << Replacements{}
                                     << Parts{"apply -f monitoring.yaml", "deployment/prometheus-2",
                                            "poddisruptionbudget/alertmanager-pair", "service/alertmanager-1",
                                            "delete replicaset --selector=app=alertmanager", "keep the claims",
                                            "!persistentvolumeclaim", "!service/prometheus "};
        QTest::newRow("statefulsets") << "statefulsets" << Replacements{}
                                      << Parts{
                                             "poddisruptionbudget/prometheus-pair", "keep the claims", "!statefulset/"};
        QTest::newRow("Flux") << "deployments" << Replacements{fluxKustomization}
                              << Parts{"git push", "deletes the claim prometheus-2", "!kubectl apply"};
    }
    void undoDeletesAddedObjects()
    {
        QFETCH(QString, input);
        QFETCH(Replacements, replacements);
        QFETCH(std::vector<std::string>, expected);
        const auto single = deploy::readDeployment(readPairInput(input.toStdString(), replacements));
        pairing::PairDraft draft(single, convert::selectDeployment(single).value().deployment, {});
        for (const auto& [file, text] : pairing::planPair(single, {}).files)
            draft.write(file, text, {});
        draft.write(".halab-pair", "a record", {});
        draft.reread();
        const auto platform = pairing::choosePlatform(draft).value();
        draft.result().rollout = platform->describeUndo();
        draft.result().files.clear();
        verifyParts(printPair(draft.result()), expected);
        verifyParts(joined(draft.result().rollout, " ", &pairing::RolloutStep::text), {"!helm"});
        verifyParts(formatCommands(draft.result().rollout.back()).back(), {"poddisruptionbudget/"});
        verifyParts(joined(platform->enterServer(draft.first(deploy::ServerKind::Alertmanager)), " "),
            {"kubectl -n harbour exec ", " -c server --"});
    }

    void patchesOnlyTheWorkloadInUse_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("deployment");
        QTest::addColumn<bool>("isRefused");
        QTest::newRow("nothing tells") << ""
                                       << "" << true;
        QTest::newRow("script applies the other") << "kubectl apply -f monitoring-old.yaml"
                                                  << "" << true;
        QTest::newRow("script applies this") << "kubectl apply -f monitoring.yaml"
                                             << "" << false;
        QTest::newRow("user chooses") << ""
                                      << "monitoring.yaml" << false;
    }
    void patchesOnlyTheWorkloadInUse()
    {
        QFETCH(QString, script);
        QFETCH(QString, deployment);
        QFETCH(bool, isRefused);
        auto files = readPairInput("deployments", {{"+up.sh", "#!/bin/sh\n" + script.toStdString() + "\n"}});
        files["monitoring-old.yaml"] = files.at("monitoring.yaml");
        auto input = deploy::readDeployment(files);
        input.options.deploymentName = deployment.toStdString();
        verifyParts(printPair(pairing::planPair(input, {})),
            {isRefused ? "monitoring-old.yaml defines" : "== monitoring.yaml"});
    }

    void copyRulesCoverAllKnownFields()
    {
        for (const auto& [fields, rules] : {std::pair{&deploy::fields::workloadSpec(), &pairing::workloadCopyRules()},
                 {&deploy::fields::podSpec(), &pairing::podCopyRules()},
                 {&deploy::fields::serverContainer(), &pairing::containerCopyRules()}}) {
            QVERIFY(!fields->listFields().empty());
            for (const std::string& name : fields->listFields())
                QVERIFY2(rules->find("", name).has_value(), name.c_str());
        }
    }
};

HALAB_TEST(PairKubernetesTest, "kubernetes")
#include "kubernetes_test.moc"
