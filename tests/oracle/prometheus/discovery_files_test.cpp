// Tests that real Prometheus and ours discover the same targets and labels from the same file_sd files.

#include "oracle/discovery/discovering_pair.h"
#include "support/real_time.h"

#include <cstdio>

using namespace halab::test;

class DiscoveryFilesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void fileDiscoveryMatches_data()
    {
        QTest::addColumn<QString>("release");
        QTest::newRow("2.42") << "2.42";
        QTest::newRow("3.5") << "3.5";
    }
    void fileDiscoveryMatches()
    {
        QFETCH(QString, release);
        if (!DiscoveringPair::isReleaseInstalled(release))
            QSKIP("needs this release of Prometheus");
        DiscoveringPair pair(release, R"(
- job_name: files
  file_sd_configs: [{files: ['targets/*.json', 'targets/*.yml']}]
  relabel_configs: [{source_labels: [drop], regex: 'yes', action: drop}]
)");
        const auto writeTargets = [&pair](const char* name, const QByteArray& text) {
            writeFile(pair.folder.filePath("new"), text);
            const auto path = pair.folder.filePath(QString("targets/") + name);
            // Replace the file atomically: if it is briefly missing, its targets are dropped.
            std::rename(qPrintable(pair.folder.filePath("new")), qPrintable(path));
        };
        QVERIFY(QDir(pair.folder.path()).mkdir("targets"));
        writeTargets("a.json",
            R"([{"targets": ["127.0.0.1:1", "127.0.0.1:2"], "labels": {"env": "lab", "__meta_own": "x"}}, {"targets": ["127.0.0.1:3"], "labels": {"drop": "yes"}}])");
        QVERIFY2(pair.isReady(), pair.logs().constData());
        AGREE_ON(pair, 3);
        writeTargets("b.yml", "- targets: ['127.0.0.1:4']\n  labels: {zone: b}\n");
        AGREE_ON(pair, 4);
        writeTargets("a.json", "[1"); // invalid JSON: the previous targets remain
        writeTargets("b.yml", "- targets: ['127.0.0.1:4', '127.0.0.1:5']\n");
        AGREE_ON(pair, 5);
        writeTargets("a.json", "[]");
        AGREE_ON(pair, 2);
        QVERIFY(QFile::remove(pair.folder.filePath("targets/b.yml")));
        AGREE_ON(pair, 0);
    }
};

HALAB_REAL_TIME_TEST(DiscoveryFilesTest, "discovery_files")
#include "discovery_files_test.moc"
