// Tests that kustomizations are read as the manifests that they would build.

#include "kubernetes_texts.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::deploy;
using halab::test::deployed::alertmanagerPairManifest;
using halab::test::deployed::insertAtMarker;
using halab::test::deployed::readManifestFiles;

class KustomizeTest : public QObject {
    Q_OBJECT

    static const DeployedServer& firstServer(const Deployment& deployment) { return deployment.servers.front(); }

private Q_SLOTS:
    void appliesOverlaysToBase()
    {
        const auto input = readManifestFiles(
            {{"base/kustomization.yaml", "resources: [all.yaml]\n"}, {"base/all.yaml", alertmanagerPairManifest},
                {"base/unused.yaml",
                    "apiVersion: v1\nkind: Pod\nmetadata: {name: x}\nspec: {containers: [{image: nginx}]}\n"},
                {"production/kustomization.yaml",
                    "resources: [../base]\nnamespace: production\nnamePrefix: our-\n"
                    "images: [{name: quay.io/prometheus/alertmanager, newName: registry.example/alertmanager, newTag: "
                    "v0.30.0}]\n"
                    "replicas: [{name: alertmanager, count: 3}]\n"},
                {"test/kustomization.yaml",
                    "resources: [../base]\npatches:\n- path: smaller.yaml\n- target: {kind: StatefulSet}\n  patch: |-\n"
                    "    - {op: replace, path: /spec/template/spec/containers/0/args/0, value: --storage.path=/data}\n"
                    "    - {op: remove, path: /spec/serviceName}\n"},
                {"test/smaller.yaml",
                    "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: alertmanager}\nspec:\n  replicas: 1\n  "
                    "template:\n"
                    "    spec:\n      containers:\n      - {name: alertmanager, env: [{name: X, value: y}]}\n"}});
        QVERIFY(input.errors.empty());
        const auto& deployment = input.deployment;
        std::vector<std::string> names;
        for (const DeployedServer* server : deployment.serversOfKind(ServerKind::Alertmanager))
            names.push_back(server->name);
        QCOMPARE(names,
            (std::vector<std::string>{
                "our-alertmanager-0", "our-alertmanager-1", "our-alertmanager-2", "alertmanager-0"}));

        const DeployedServer& production = firstServer(deployment);
        QCOMPARE(production.version, (Version{.major = 0, .minor = 30, .patch = 0}));
        QCOMPARE(production.names.front(), std::string("our-alertmanager-0.our-alertmanager"));
        QCOMPARE(production.names[1], std::string("our-alertmanager-0.our-alertmanager.production"));

        const DeployedServer& test = *deployment.server("alertmanager-0");
        QCOMPARE(test.flag("storage.path")->value, std::string("/data"));
        QCOMPARE(test.flag("storage.path")->location.file, std::string("base/all.yaml"));
        QCOMPARE(test.environment.at("X").value, std::string("y"));
        QVERIFY(test.names.empty());
        QVERIFY(test.site != production.site);
    }

    void hashedConfigMapUpdatesSubPathMount()
    {
        const std::string pods = insertAtMarker(
            insertAtMarker(alertmanagerPairManifest, "pod", "volumes: [{name: config, configMap: {name: settings}}]"),
            "container", "volumeMounts: [{name: config, mountPath: /etc/a.yml, subPath: alertmanager.yml}]");
        const std::string kustomization =
            "resources: [all.yaml]\nconfigMapGenerator:\n- name: settings\n  files: [alertmanager.yml=conf/x.yml]\n";
        const std::map<std::string, std::string> files{
            {"all.yaml", pods}, {"conf/x.yml", "route: {receiver: x}\nreceivers: [{name: x}]\n"}};
        auto hashed = files;
        hashed["kustomization.yaml"] = kustomization;
        const auto input = readManifestFiles(hashed);
        const ServerFile* file = firstServer(input.deployment).file("/etc/a.yml");
        QVERIFY(file != nullptr && !file->isMountedAlone);
        QCOMPARE(file->document.location.file, std::string("conf/x.yml"));
        QVERIFY(input.usedFiles.contains("conf/x.yml"));

        auto plain = files;
        plain["kustomization.yaml"] = kustomization + "generatorOptions: {disableNameSuffixHash: true}\n";
        QVERIFY(firstServer(readManifestFiles(plain).deployment).file("/etc/a.yml")->isMountedAlone);
    }

    void remoteResourceMakesBudgetUnknown()
    {
        const auto input =
            readManifestFiles({{"kustomization.yaml", "resources: [all.yaml, 'https://example.com/budget.yaml']\n"},
                {"all.yaml", alertmanagerPairManifest}});
        QCOMPARE(input.deployment.resources.front().mayBeDrainedTogether, Tristate::Unknown);
    }

    void terminatesOnCyclicAndExponentialIncludes()
    {
        std::map<std::string, std::string> files;
        for (int i = 0; i < 40; ++i)
            files["l" + std::to_string(i) + "/kustomization.yaml"] =
                "resources: [../l" + std::to_string(i + 1) + ", ../l" + std::to_string(i + 1) + "]\n";
        files["a/kustomization.yaml"] = "resources: [../b]\n";
        files["b/kustomization.yaml"] = "resources: [../a]\n";
        QVERIFY(readManifestFiles(files).deployment.servers.empty());
    }
};

HALAB_TEST(KustomizeTest, "kustomize")
#include "kustomize_test.moc"
