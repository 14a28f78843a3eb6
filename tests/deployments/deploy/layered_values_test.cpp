// Tests that Helm values in several files are merged into one deployment.

#include "kubernetes_texts.h"
#include "support/registry.h"

#include <QtTest>

using namespace halab;
using namespace halab::deploy;
using halab::test::deployed::readManifestFiles;

namespace layered_values_test {

using Texts = std::map<std::string, std::string>;

const std::string baseValues = "prometheus:\n  prometheusSpec: {replicas: 1, retention: 9d}\n"
                               "alertmanager:\n  config:\n    route:\n      receiver: desk\n      group_interval: 7m\n"
                               "      routes: []\n    receivers: [{name: desk}]\n";
const std::string overrideValues = "prometheus:\n  prometheusSpec: {replicas: 2}\n"
                                   "alertmanager:\n  alertmanagerSpec:\n    replicas: 3\n";
const std::string umbrellaChartYaml =
    "name: kube-prometheus-stack\ndependencies: [{name: kube-prometheus-stack, alias: eyes, version: 80.0.0}]\n";

std::string nestUnderKey(const std::string& key, const std::string& values)
{
    return key + ":\n  " + QString::fromStdString(values).trimmed().replace("\n", "\n  ").toStdString() + "\n";
}

std::string argoApplicationYaml(const std::string& source)
{
    return "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: eyes}\nspec:\n"
           "  destination: {namespace: quay}\n  sources:\n  - " +
        source + "\n";
}

bool hasAssumptionGap(const Deployment& deployment)
{
    return std::ranges::any_of(gapsOf(deployment), [](const GapWithServers& listed) {
        return listed.gap.reason == Gap::Reason::Assumed && listed.gap.aspect != ServerAspect::Other &&
            listed.gap.aspect != ServerAspect::Release;
    });
}

} // namespace layered_values_test

class LayeredValuesTest : public QObject {
    Q_OBJECT

    using Texts = layered_values_test::Texts;

private Q_SLOTS:
    static void mergesValuesFilesInOrder_data()
    {
        using namespace layered_values_test;
        QTest::addColumn<Texts>("texts");
        QTest::addColumn<QString>("lowerFile");
        QTest::addColumn<bool>("isGuess");
        const auto row = [](const char* name, const std::string& file, const std::string& text) {
            QTest::newRow(name) << Texts{{"ops/z.yaml", baseValues}, {"ops/a.yaml", overrideValues}, {file, text}}
                                << "ops/z.yaml" << false;
        };
        row("Argo CD", "apps/eyes.yaml",
            argoApplicationYaml(
                "{chart: kube-prometheus-stack, helm: {valueFiles: [$git/ops/z.yaml, $git/ops/a.yaml]}}"));
        row("Argo CD with parameters", "apps/eyes.yaml",
            argoApplicationYaml("{chart: kube-prometheus-stack, helm: {valueFiles: [$git/ops/z.yaml, $git/ops/a.yaml], "
                                "parameters: [{name: prometheus.prometheusSpec.replicas, value: '2'}]}}"));
        row("a script", "ops/up.sh",
            "#!/bin/sh\nhelm upgrade --install -n quay eyes repo/kube-prometheus-stack \\\n -f z.yaml "
            "--values=a.yaml\n");
        row("a Makefile", "Makefile",
            "up:\n\t@helm install eyes repo/kube-prometheus-stack -f ops/z.yaml -f ops/a.yaml\n");
        row("helmfile", "helmfile.yaml",
            "releases:\n- {name: eyes, chart: repo/kube-prometheus-stack, values: [ops/z.yaml, ops/a.yaml]}\n");
        row("kustomize", "ops/kustomization.yaml",
            "helmCharts: [{name: kube-prometheus-stack, valuesFile: z.yaml, additionalValuesFiles: [a.yaml]}]\n");
        QTest::newRow("--set")
            << Texts{{"z.yaml", baseValues},
                   {"up.sh",
                       "helm install eyes repo/kube-prometheus-stack -f z.yaml --set "
                       "prometheus.prometheusSpec.replicas=2,alertmanager.alertmanagerSpec.replicas=3\n"}}
            << "z.yaml" << false;
        QTest::newRow("a chart of their own")
            << Texts{{"eyes/Chart.yaml", umbrellaChartYaml}, {"eyes/values.yaml", nestUnderKey("eyes", baseValues)},
                   {"eyes/a.yaml", nestUnderKey("eyes", overrideValues)},
                   {"app.yaml", argoApplicationYaml("{path: eyes, helm: {valueFiles: [a.yaml]}}")}}
            << "eyes/values.yaml" << false;
        QTest::newRow("one that nobody names")
            << Texts{{"Chart.yaml", umbrellaChartYaml}, {"values.yaml", nestUnderKey("eyes", baseValues)},
                   {"values-live.yaml", nestUnderKey("eyes", overrideValues)}}
            << "values.yaml" << true;
        const auto byName = [](const char* base, const char* overlay) {
            QTest::newRow(overlay) << Texts{{base, baseValues}, {overlay, overrideValues}} << base << true;
        };
        byName("values.yaml", "values-live.yaml");
        byName("eyes-values.yaml", "eyes-values.live.yaml");
        byName("common.yaml", "live.yaml");
        byName("values.yaml", "stages/live/values.yaml");
        byName("base/values.yaml", "live/values.yaml");
    }
    static void mergesValuesFilesInOrder()
    {
        QFETCH(Texts, texts);
        QFETCH(QString, lowerFile);
        const auto deployment = readManifestFiles(texts).deployment;
        QCOMPARE(deployment.serversOfKind(ServerKind::Prometheus).size(), 2U);
        QCOMPARE(deployment.serversOfKind(ServerKind::Alertmanager).size(), 3U);
        const auto* retention =
            deployment.serversOfKind(ServerKind::Prometheus).front()->flag("storage.tsdb.retention.time");
        QCOMPARE(retention->value, std::string("9d"));
        // A finding must point to the file that sets the value.
        const DeployedRoute& route = deployment.serversOfKind(ServerKind::Alertmanager).front()->alertmanager->route;
        QCOMPARE(route.groupIntervalLocation.file, lowerFile.toStdString());
        const auto lines = QString::fromStdString(texts.at(lowerFile.toStdString())).split('\n');
        QVERIFY(lines.value(route.groupIntervalLocation.line - 1).contains("group_interval: 7m"));
        QTEST(layered_values_test::hasAssumptionGap(deployment), "isGuess");
    }

    /// An Alertmanager configuration that is split across two Helm values files must be merged. The result's
    /// `originalText`, from which a Helm export copies the user's lines, must be empty because no single file holds the
    /// whole configuration.
    static void mergesConfigSplitAcrossFiles()
    {
        const auto deployment =
            readManifestFiles({{"values.yaml", layered_values_test::baseValues},
                                  {"values-live.yaml", "alertmanager:\n  config:\n    route:\n      group_wait: 3s\n"}})
                .deployment;
        const SourceDocument& document =
            deployment.serversOfKind(ServerKind::Alertmanager).front()->files.back().document;
        QVERIFY(document.originalText.empty());
        QVERIFY(document.text.contains("group_wait: 3s"));
        QVERIFY(document.text.contains("group_interval: 7m"));
    }

    static void missingValuesFileMakesEverythingUnknown()
    {
        using namespace layered_values_test;
        const auto deployment = readManifestFiles(
            {{"z.yaml", baseValues},
                {"app.yaml",
                    argoApplicationYaml("{chart: kube-prometheus-stack, helm: {valueFiles: [z.yaml, gone.yaml]}}")}})
                                    .deployment;
        const auto& gaps = deployment.serversOfKind(ServerKind::Alertmanager).front()->gaps;
        const auto gap = std::ranges::find(gaps, ServerAspect::All, &Gap::aspect);
        QVERIFY(gap != gaps.end() && gap->text.contains("gone.yaml"));
    }

    static void readsChartNetworkPolicy_data()
    {
        QTest::addColumn<QString>("values");
        QTest::addColumn<QString>("open");
        const auto row = [](const char* name, const char* values, const char* open) {
            QTest::newRow(name) << values << open;
        };
        row("none", "networkPolicy: {enabled: false}", "free");
        row("without a port", "networkPolicy: {enabled: true}", "");
        row("with one", "networkPolicy: {enabled: true}, service: {clusterPort: 9094}", "tcp");
        row("without the rules for peers",
            "networkPolicy: {enabled: true, enableClusterRules: false}, service: {clusterPort: 9094}", "");
        row("with a rule of their own",
            "networkPolicy: {enabled: true, additionalIngress: [{ports: [{port: 9094}, {port: 9094, protocol: UDP}]}]}",
            "tcpudp");
        row("closed on the way out",
            "networkPolicy: {enabled: true, policyTypes: [Ingress, Egress], additionalIngress: [{}]}", "");
    }
    static void readsChartNetworkPolicy()
    {
        QFETCH(QString, values);
        const auto deployment = readManifestFiles(
            {{"values.yaml", "alertmanager: {alertmanagerSpec: {replicas: 2}, " + values.toStdString() + "}\n"}})
                                    .deployment;
        const auto& paths = deployment.serversOfKind(ServerKind::Alertmanager).front()->gossipIngressPorts;
        const QString open = paths.empty() ? QString("free")
                                           : QString(paths.front().tcp ? "tcp" : "") + (paths.front().udp ? "udp" : "");
        QTEST(open, "open");
    }

    static void readsReleaseFromTagOrVersion_data()
    {
        QTest::addColumn<QString>("spec");
        QTest::addColumn<int>("minor");
        QTest::newRow("the tag") << "image: {tag: v3.4.0}" << 4;
        QTest::newRow("version beside an own image") << "image: {tag: 0.7.2}, version: v2.54.0" << 54;
        QTest::newRow("a tag that is no Prometheus") << "image: {tag: 0.7.2}" << -1;
    }
    static void readsReleaseFromTagOrVersion()
    {
        QFETCH(QString, spec);
        const auto deployment =
            readManifestFiles({{"values.yaml", "prometheus: {prometheusSpec: {" + spec.toStdString() + "}}\n"}})
                .deployment;
        const auto& version = deployment.serversOfKind(ServerKind::Prometheus).front()->version;
        QTEST(version ? version->minor : -1, "minor");
    }
};

HALAB_TEST(LayeredValuesTest, "layered_values")
#include "layered_values_test.moc"
