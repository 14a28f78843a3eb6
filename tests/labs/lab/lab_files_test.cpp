// Tests which local files a lab may read, which node names are valid, and the summary shown before a lab is opened.

#include "lab/loading/lab_footprint.h"
#include "lab/support.h"
#include "support/registry.h"

#include <QObject>

#include <sys/stat.h>

namespace lt = halab::test::lab;
using halab::Reach;

class LabFilesTest : public QObject {
    Q_OBJECT

    /// A temporary folder tree for testing file access. It holds the lab labs/mine and the shared folder conf/, which
    /// the lab may read. It also holds files that must be rejected: private files, symlinks to them, a device link, a
    /// pipe and an oversized file.
    struct LabDirectoryFixture {
        LabDirectoryFixture()
        {
            for (const char* path : {"labs/mine", "labs/other", "labs/mine/sub", "conf", "home"})
                root.mkpath(path);
            write("labs/mine/own.txt", "own");
            write("conf/shared.txt", "shared");
            write("home/private.txt", "private");
            write("labs/other/theirs.txt", "theirs");
            createSymlink("labs/mine/to-conf.txt", "conf/shared.txt");
            createSymlink("labs/mine/to-home.txt", "home/private.txt");
            createSymlink("labs/mine/to-folder", "home");
            createSymlink("labs/mine/to-device", "/dev/zero");
            createSymlink("conf/onwards.txt", "home/private.txt");
            ::mkfifo(absolutePath("labs/mine/pipe").toLocal8Bit().constData(), 0600);
            QFile huge(absolutePath("labs/mine/huge"));
            if (huge.open(QIODevice::WriteOnly))
                huge.resize(qint64(5) * 1024 * 1024);
        }
        QString absolutePath(const QString& path) const { return root.filePath(path); }
        void write(const QString& path, const std::string& text) const
        {
            QFile file(absolutePath(path));
            if (file.open(QIODevice::WriteOnly))
                file.write(text.data(), qint64(text.size()));
        }
        void createSymlink(const QString& path, const QString& target) const
        {
            QFile::link(absolutePath(target), absolutePath(path));
        }

        /// Loads labs/mine with the file `source` mounted on one of its nodes.
        halab::Result<halab::lab::Exercise> load(const std::string& source) const
        {
            write("labs/mine/lab.yaml",
                lt::with(
                    lt::smallLab(), "hook: {kind: receiver}", "hook: {kind: receiver, files: {/f: " + source + "}}"));
            const auto machine = halab::makeMachineHost();
            return halab::lab::loadExercise(machine->host().disk(), absolutePath("labs/mine").toStdString());
        }

        QTemporaryDir folder;
        QDir root{folder.path()};
    };

private Q_SLOTS:
    void readsOnlyRegularFilesInLabOrConf_data()
    {
        QTest::addColumn<QString>("source");
        QTest::addColumn<QString>("text"); ///< the file's content, or the error if it is rejected
        QTest::addColumn<bool>("isReadable");
        const auto addRow = [](const char* source, const char* text, bool isRead = false) {
            QTest::newRow(source) << source << text << isRead;
        };
        addRow("own.txt", "own", true);
        addRow("./../mine/own.txt", "own", true);
        addRow("../../conf/shared.txt", "shared", true);
        addRow("to-conf.txt", "shared", true);
        addRow("../../home/private.txt", "is outside the lab");
        addRow("../other/theirs.txt", "is outside the lab");
        addRow("to-home.txt", "is outside the lab");
        addRow("to-folder/private.txt", "is outside the lab");
        addRow("../../conf/onwards.txt", "is outside the lab");
        addRow("../../conf/../home/private.txt", "is outside the lab");
        addRow("to-device", "is outside the lab");
        addRow("/etc/hostname", "must be a path relative to the lab's folder");
        addRow("''", "must be a path relative to the lab's folder");
        addRow("pipe", "is not a text file");
        addRow("sub", "is not a text file");
        addRow("huge", "is larger than 4 MiB");
        addRow("missing.txt", "cannot be read");
    }
    void readsOnlyRegularFilesInLabOrConf()
    {
        QFETCH(QString, source);
        QFETCH(QString, text);
        QFETCH(bool, isReadable);
        const LabDirectoryFixture tree;
        const auto exercise = tree.load(source.toStdString());
        if (isReadable) {
            QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
            QCOMPARE(exercise->nodes.at(0).files.at("/f"), text.toStdString());
            return;
        }
        QVERIFY(!exercise);
        const auto message = QString::fromStdString(exercise.error().toString());
        QVERIFY2(message.contains("lab.yaml:11:40: the file “") && message.contains(text), qPrintable(message));
    }

    void symlinkedConfFolderGrantsNoAccess()
    {
        const LabDirectoryFixture tree;
        QDir(tree.absolutePath("conf")).removeRecursively();
        tree.createSymlink("conf", "home");
        const auto exercise = tree.load("../../conf/private.txt");
        QVERIFY(!exercise);
        QVERIFY2(exercise.error().message.contains("is outside the lab"), exercise.error().message.c_str());
    }

    void rejectsDeviceAsLabFile()
    {
        const LabDirectoryFixture tree;
        tree.createSymlink("labs/other/lab.yaml", "/dev/zero");
        const auto machine = halab::makeMachineHost();
        const auto labs = halab::lab::listExercises(machine->host().disk(), tree.absolutePath("labs").toStdString());
        QCOMPARE(labs.size(), std::size_t(1));
        QVERIFY2(labs[0].error.contains("is not a text file"), labs[0].error.c_str());
    }

    void summaryFollowsChangedFiles()
    {
        const LabDirectoryFixture tree;
        const auto machine = halab::makeMachineHost();
        const auto summarize = [&] {
            return halab::lab::summarizeExercise(machine->host().disk(), tree.absolutePath("labs/mine").toStdString());
        };
        QVERIFY(tree.load("own.txt"));
        QCOMPARE(summarize().configuration, "own\n");
        QCOMPARE(summarize().configuration, "own\n");
        tree.write("labs/mine/own.txt", "new");
        QCOMPARE(summarize().configuration, "new\n");
        QVERIFY(tree.load("to-conf.txt"));
        QCOMPARE(summarize().configuration, "shared\n");
        QVERIFY(QFile::remove(tree.absolutePath("conf/shared.txt")));
        QVERIFY(!summarize().error.empty());
    }

    void validatesNodeNames_data()
    {
        QTest::addColumn<bool>("allowed");
        for (const char* name : {"hook-1", "Hook_1", "a.b", "1"})
            QTest::newRow(name) << true;
        for (const char* name : {"../x", "..", "a/b", ".hidden", "-x", "a b", "127.0.0.1", "student", "localhost", "ä"})
            QTest::newRow(name) << false;
    }
    void validatesNodeNames()
    {
        QFETCH(bool, allowed);
        const std::string name = QTest::currentDataTag();
        const auto exercise =
            lt::load(lt::with(lt::smallLab(), "    spare:", "    \"" + name + "\": {kind: receiver}\n    spare:"));
        QVERIFY2(exercise.has_value() == allowed, exercise ? "taken" : exercise.error().toString().c_str());
        if (!allowed)
            QVERIFY2(
                exercise.error().toString().contains("is not a valid node name"), exercise.error().toString().c_str());
    }

    void summarizesAccessBeforeOpening_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QString>("externalAddress");
        QTest::addColumn<int>("requiredReach");
        const auto addRow = [](const char* address, const char* outside, Reach requiredReach) {
            QTest::newRow(address) << address << outside << int(requiredReach);
        };
        addRow("http://hook:8080/", "", Reach::Lab);
        addRow("http://127.0.0.1:8099/", "", Reach::Lab); // published
        addRow("http://localhost:9093/", "", Reach::Lab); // the Alertmanager itself
        addRow("http://127.0.0.1:8088/", "127.0.0.1:8088", Reach::Loopback);
        addRow("http://[::1]/", "[::1]:80", Reach::Loopback);
        addRow("https://site.example/x", "site.example:443", Reach::All);
    }
    void summarizesAccessBeforeOpening()
    {
        QFETCH(QString, address);
        QFETCH(QString, externalAddress);
        QFETCH(int, requiredReach);
        const LabDirectoryFixture tree;
        tree.write("labs/mine/am.yml",
            "route: {receiver: w}\nreceivers: [{name: w, webhook_configs: [{url: '" + address.toStdString() +
                "'}]}]\n");
        tree.write("labs/mine/lab.yaml",
            lt::with(
                lt::with(lt::smallLab(), "hook: {kind: receiver}", "hook: {kind: receiver, publish: {8080: 8099}}"),
                "    spare:",
                "    am: {kind: alertmanager, files: {/c: am.yml}, args: {config.file: /c}}\n    spare:"));
        const auto machine = halab::makeMachineHost();
        const auto exercise =
            halab::lab::loadExercise(machine->host().disk(), tree.absolutePath("labs/mine").toStdString());
        QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
        const auto opening = halab::lab::footprintOf(*exercise);
        QCOMPARE(opening.nodes,
            (std::vector<std::string>{"hook (webhook receiver)", "am (Alertmanager)", "spare (webhook receiver)"}));
        QCOMPARE(opening.ports, std::vector<std::string>{"127.0.0.1:8099 (hook)"});
        QCOMPARE(opening.files, std::vector<std::string>{"am.yml"});
        QCOMPARE(opening.externalAddresses,
            externalAddress.isEmpty() ? std::vector<std::string>() : std::vector{externalAddress.toStdString()});
        QCOMPARE(int(opening.requiredReach), requiredReach);
    }

    void bundledLabsNeedNoExternalAccess()
    {
        const auto machine = halab::makeMachineHost();
        const auto labs = halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs");
        QVERIFY(!labs.empty());
        for (const auto& summary : labs) {
            for (const auto& timing : summary.timings) {
                const auto exercise = halab::lab::loadExercise(machine->host().disk(), summary.folder, timing);
                QVERIFY2(exercise, summary.folder.c_str());
                const auto outside = halab::lab::footprintOf(*exercise).externalAddresses;
                QVERIFY2(outside.empty(), outside.empty() ? "" : (summary.id + " names " + outside[0]).c_str());
            }
        }
    }
};

HALAB_TEST(LabFilesTest, "lab_files")

#include "lab_files_test.moc"
