// Applies exports to a real Kubernetes control plane with the commands of their READMEs. See export_cluster.sh.

#include "deploy/production_pair.h"
#include "oracle/processes.h"
#include "support/examples.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class ExportClusterTest : public QObject {
    Q_OBJECT

    const QString m_programs = upstreamReleasesDir() + "/kubernetes/bin";
    const QString m_chart = qEnvironmentVariable("HALAB_CHART");

private Q_SLOTS:
    void initTestCase()
    {
        if (m_chart.isEmpty())
            QSKIP("no chart: set HALAB_CHART to the folder of the chart kube-prometheus-stack");
        if (!QFile::exists(m_programs + "/kube-apiserver"))
            QSKIP("no Kubernetes control plane");
        if (findInstalledProgram("helm").isEmpty())
            QSKIP("no helm");
        if (findInstalledProgram("kustomize").isEmpty())
            QSKIP("no kustomize");
        if (run("unshare", {"--map-root-user", "--net", "true"}).code != 0)
            QSKIP("needs user namespaces");
    }

    void exportsShareNamespaceAndUpgrade()
    {
        const QTemporaryDir folder;
        for (const QString target : {"kubernetes", "operator", "helm"}) {
            exports::ExportOptions options;
            options.name = "quay-" + target.toStdString();
            options.nameSpace = "harbour";
            const auto own = exportFiles(productionPairFiles(), target.toStdString(), options).value();
            auto files = textsOf(own);
            for (const std::string& path : requestedSecretFiles(own))
                files[path] = "made up";
            writeTexts(files, folder.filePath("own/" + target));
            writeTexts(examples::filesForTarget(target.toStdString()), folder.filePath("old/" + target));
            writeTexts(textsOf(exportLab("lose-one-prometheus", qPrintable(target)).value()),
                folder.filePath("new/" + target));
        }
        const auto result = run("env",
            {"NODES=4", sourceFolder() + "/tests/support/control_plane.sh", m_programs,
                sourceFolder() + "/tests/deployments/export/export_cluster.sh", folder.path(), m_chart},
            14 * hangLimit);
        QVERIFY2(result.code == 0, result.err.right(900).constData());
        QVERIFY(result.out.endsWith("All checks passed.\n"));
    }
};

HALAB_TEST(ExportClusterTest, "export_cluster")
#include "export_cluster_test.moc"
