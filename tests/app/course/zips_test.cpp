// Tests opening zip archives in the window and on the command line. Also tests the list of missing files, e.g. when a
// Compose file is opened without the files that it mounts.

#include "app/lab_window.h"
#include "app/user_config_folder.h"
#include "base/zip.h"
#include "common/data_folder.h"
#include "gui/operate/cluster/cluster_page.h"
#include "gui/operate/cluster/missing_files.h"
#include "gui/operate/cluster/open_card.h"
#include "gui/operate/cluster/recent_clusters.h"
#include "gui/shell/opening/lab_consent_dialog.h"
#include "support/registry.h"

#include <QDirIterator>
#include <QLabel>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;
using test::UserConfigFolder;

class ZipsTest : public QObject {
    Q_OBJECT

    static QByteArray zipOfFolder(const QString& folder, const QString& pathPrefix)
    {
        std::vector<ZipEntry> entries;
        for (QDirIterator files(folder, QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
            const auto path = files.next();
            entries.push_back({.name = (pathPrefix + QDir(folder).relativeFilePath(path)).toStdString(),
                .bytes = UserConfigFolder::read(path).toStdString()});
        }
        return QByteArray::fromStdString(makeZipArchive(entries));
    }

    static QStringList findingsOf(const OwnFiles& files)
    {
        QStringList out;
        for (const auto& finding : files.findings())
            out << QString::fromStdString(finding.rule) + ":" + QString::number(finding.location.line);
        return out;
    }

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }

    void readsZipLikeFolder()
    {
        const UserConfigFolder folder, downloads;
        folder.writeCompose();
        folder.write(".git/compose.yaml", "services: {hidden: {image: prom/prometheus}}");
        const auto plain = OwnFiles::read({folder.path()});
        QVERIFY(plain && !plain->findings().empty());
        for (const char* pathPrefix : {"", "monitoring/"}) {
            const auto zipped = OwnFiles::read({downloads.write("Mine.ZIP", zipOfFolder(folder.path(), pathPrefix))});
            QVERIFY2(zipped, zipped ? "" : zipped.error().toString().c_str());
            QCOMPARE(findingsOf(*zipped), findingsOf(*plain));
            QVERIFY(zipped->texts().contains("Mine.ZIP/conf/rules.yml"));
            QCOMPARE(zipped->texts().size(), plain->texts().size());
        }
    }

    void opensZipsInWindow()
    {
        const UserConfigFolder folder, saved, downloads;
        folder.writeCompose();
        LabWindow lab;
        Student student(lab.window());
        const auto cluster = downloads.write("mine.zip", zipOfFolder(folder.path(), "mine/"));
        test::openFiles(lab.window(), {downloads.write("cut.zip", UserConfigFolder::read(cluster).chopped(30))});
        QVERIFY(lab.window().pages().cluster()->openCard()->errorText().contains("damaged or incomplete"));
        QCOMPARE(dropHintText({cluster}), "Open the files in mine.zip");
        test::openFiles(lab.window(), {cluster});
        QVERIFY(lab.window().isInLab());
        QVERIFY(!lab.window().findChild<QLabel*>("missingFiles")->isVisible());
        QCOMPARE(RecentClusters::openable().front().paths, QStringList{cluster});
        const auto files = OwnFiles::read({cluster});
        QVERIFY(files);
        using lint::Severity;
        const auto count = [&](Severity severity) {
            return int(std::ranges::count(files->findings(), severity, &lint::CheckFinding::severity));
        };
        const auto recent = RecentClusters::openable().front();
        QCOMPARE(recent.errors, count(Severity::Error));
        QCOMPARE(recent.warnings, count(Severity::Warning));
        QCOMPARE(recent.hints, count(Severity::Hint));

        for (const auto& [path, text] : convert::buildCluster({}).files)
            saved.write(QString::fromStdString(path), QByteArray::fromStdString(text));
        test::openFiles(lab.window(), {downloads.write("saved.zip", zipOfFolder(saved.path(), "cluster-2/"))});
        auto* question = lab.window().findChild<LabConsentDialog*>(); // every external lab needs a confirmation
        QVERIFY(question);
        question->accept();
        QVERIFY(student.waitFor([] { return RecentClusters::openable().front().title == u"cluster-2"; }));
    }

    void findsLabInZip_data()
    {
        QTest::addColumn<QStringList>("names");
        QTest::addColumn<QString>("expectedSuffix");
        QTest::newRow("without a folder") << QStringList{"lab.yaml", "conf/a.yml"} << "/sent";
        QTest::newRow("in its folder") << QStringList{"first/lab.yaml"} << "/first";
        QTest::newRow("beside its files") << QStringList{"labs/first/lab.yaml", "conf/a.yml"} << "/sent/labs/first";
        QTest::newRow("two") << QStringList{"a/lab.yaml", "b/lab.yaml"} << "open one of them.";
        QTest::newRow("none") << QStringList{"my-lab.yaml"} << "has no lab.yaml.";
    }
    void findsLabInZip()
    {
        QFETCH(const QStringList, names);
        QFETCH(const QString, expectedSuffix);
        const UserConfigFolder folder, downloads;
        for (const auto& name : names)
            folder.write(name, "halab: 2");
        const auto lab = findLab(downloads.write("sent.zip", zipOfFolder(folder.path(), {})).toStdString());
        const auto text = QString::fromStdString(lab ? *lab : lab.error().message);
        QVERIFY2(text.endsWith(expectedSuffix), qPrintable(text));
        QVERIFY(!lab || UserConfigFolder::read(text + "/lab.yaml") == "halab: 2");
    }

    void listsMissingFiles_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("missing");
        const QByteArray service = "services:\n  p:\n    image: prom/prometheus:v2.42.0\n    volumes:\n";
        QTest::newRow("mounted files") << "compose.yaml"
                                       << service +
                "    - ./one.yml:/etc/prometheus/prometheus.yml:ro\n    - ./conf/rules.yml:/etc/prometheus/rules.yml\n"
                "    - ./data:/prometheus\n    - /etc/localtime:/etc/localtime\n"
                                       << "conf/rules.yml one.yml";
        QTest::newRow("a mounted folder") << "compose.yaml" << service + "    - ./conf:/etc/prometheus\n"
                                          << "prometheus.yml";
        QTest::newRow("only data") << "compose.yaml" << service + "    - ./data:/prometheus\n"
                                   << "";
        QTest::newRow("the image's own") << "compose.yaml" << QByteArray("services: {a: {image: prom/alertmanager}}")
                                         << "";
        QTest::newRow("rules") << "prometheus.yml" << QByteArray("rule_files: [alerts.yml]\nscrape_configs: []\n")
                               << "alerts.yml";
        QTest::newRow("a unit") << "alertmanager.service"
                                << QByteArray("[Service]\nExecStart=/usr/bin/alertmanager --config.file=/etc/am.yml\n")
                                << "am.yml";
    }
    void listsMissingFiles()
    {
        QFETCH(const QString, name);
        QFETCH(const QByteArray, text);
        const UserConfigFolder folder;
        const auto files = OwnFiles::read({folder.write(name, text)});
        QVERIFY2(files, files ? "" : files.error().toString().c_str());
        QTEST(missingFiles(files->input()).join(u' '), "missing");
    }

    void showsMissingFilesNoteForLoneComposeFile()
    {
        const UserConfigFolder folder, alone;
        const auto compose = folder.writeCompose();
        LabWindow lab;
        const auto* note = lab.window().findChild<QLabel*>("missingFiles");
        test::openFiles(lab.window(), {alone.write("compose.yaml", UserConfigFolder::read(compose))});
        QVERIFY(note->isVisible());
        QVERIFY2(note->text().startsWith("2 files are missing: drop the whole folder."), qPrintable(note->text()));
        lab.pictures("cluster-missing-files");
        test::openFiles(lab.window(), {compose}); // the referenced files are next to this copy
        QVERIFY(!note->isVisible());
    }

    void recentListEvictsMissingFoldersFirst()
    {
        const UserConfigFolder saved;
        RecentClusters::rememberFolder(saved.path());
        for (int i = 0; i < 2 * RecentClusters::entriesMax; ++i)
            RecentClusters::rememberFolder(saved.path() + "/dropped-" + QString::number(i));
        QCOMPARE(RecentClusters::openable().size(), 1);
    }
};

HALAB_TEST(ZipsTest, "zips")
#include "zips_test.moc"
