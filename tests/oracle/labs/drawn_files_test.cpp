// Applies random gestures of the cluster editor, and tests that promtool and amtool accept every file that they write.

#include "cluster/design/link_settings.h"
#include "oracle/processes.h"
#include "support/installed.h"
#include "support/opened_cluster.h"
#include "support/random_design_edits.h"
#include "support/registry.h"

#include <QTemporaryDir>
#include <QtTest>

using namespace halab::test;

class DrawnFilesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void upstreamToolsAcceptEachEdit_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* name : editedClusterNames)
            QTest::newRow(name) << name;
    }
    void upstreamToolsAcceptEachEdit()
    {
        QFETCH(const QString, name);
        const QString promtool = findInstalledProgram("promtool"), amtool = findInstalledProgram("amtool");
        if (promtool.isEmpty() || amtool.isEmpty())
            QSKIP(promtool.isEmpty() ? "promtool is not installed" : "amtool is not installed");
        OpenedCluster cluster(makeEditedCluster(name.toStdString()));
        const int seed = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        std::mt19937 random(static_cast<unsigned>(seed));
        const QTemporaryDir folder;
        const auto file = folder.filePath("config.yml");
        std::set<std::string> checkedTexts;
        for (int i = 0; i < std::max(40, qEnvironmentVariableIntValue("HALAB_CASES")); ++i) {
            auto& session = cluster.session();
            (void)session.redesign(randomDesignEdit(session.exercise(), random), halab::lab::Actor::Student);
            for (const auto& node : session.exercise().nodes) {
                const auto path = halab::lab::mainConfigPathOf(node);
                if (path.empty() || !checkedTexts.insert(node.files.at(path)).second)
                    continue;
                const auto text = QByteArray::fromStdString(node.files.at(path));
                writeFile(file, text);
                const auto result = node.kind == halab::lab::NodeKind::Alertmanager
                    ? run(amtool, {"check-config", file})
                    : run(promtool, {"check", "config", "--syntax-only", file});
                QVERIFY2(result.code == 0,
                    QByteArray("seed " + QByteArray::number(seed) + ": " + result.out + result.err + text).constData());
            }
        }
        QVERIFY(checkedTexts.size() > 4);
    }
};

HALAB_TEST(DrawnFilesTest, "drawn_files")
#include "drawn_files_test.moc"
