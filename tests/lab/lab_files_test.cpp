// Tests which local files a lab may read, which node names are valid, and the summary shown before a lab is opened.

#include "lab/loading/opening.h"
#include "lab/support.h"
#include "support/registry.h"

#include <QObject>

#include <sys/stat.h>

namespace lt = halab::test::lab;
using halab::Reach;

class LabFilesTest : public QObject {
    Q_OBJECT

    /// A temporary folder with the lab labs/mine, the shared conf/, and private files, symlinks and special files that
    /// the lab must not read.
    struct Tree {
        Tree()
        {
            for (const char* path : {"labs/mine", "labs/other", "labs/mine/sub", "conf", "home"})
                root.mkpath(path);
            write("labs/mine/own.txt", "own");
            write("conf/shared.txt", "shared");
            write("home/private.txt", "private");
            write("labs/other/theirs.txt", "theirs");
            link("labs/mine/to-conf.txt", "conf/shared.txt");
            link("labs/mine/to-home.txt", "home/private.txt");
            link("labs/mine/to-folder", "home");
            link("labs/mine/to-device", "/dev/zero");
            link("conf/onwards.txt", "home/private.txt");
            ::mkfifo(at("labs/mine/pipe").toLocal8Bit().constData(), 0600);
            QFile huge(at("labs/mine/huge"));
            if (huge.open(QIODevice::WriteOnly))
                huge.resize(qint64(5) * 1024 * 1024);
        }
        QString at(const QString& path) const { return root.filePath(path); }
        void write(const QString& path, const std::string& text) const
        {
            QFile file(at(path));
            if (file.open(QIODevice::WriteOnly))
                file.write(text.data(), qint64(text.size()));
        }
        void link(const QString& path, const QString& target) const { QFile::link(at(target), at(path)); }

        /// Loads labs/mine with the file `source` mounted on one of its nodes.
        halab::Result<halab::lab::Exercise> load(const std::string& source) const
        {
            write("labs/mine/lab.yaml",
                lt::with(
                    lt::smallLab(), "hook: {kind: receiver}", "hook: {kind: receiver, files: {/f: " + source + "}}"));
            const auto machine = halab::makeMachineHost();
            return halab::lab::loadExercise(machine->host().disk(), at("labs/mine").toStdString());
        }

        QTemporaryDir folder;
        QDir root{folder.path()};
    };

private Q_SLOTS:
    void whatIsRead_data()
    {
        QTest::addColumn<QString>("source");
        QTest::addColumn<QString>("text"); ///< the file's content, or the error if it is rejected
        QTest::addColumn<bool>("isRead");
        const auto row = [](const char* source, const char* text, bool isRead = false) {
            QTest::newRow(source) << source << text << isRead;
        };
        row("own.txt", "own", true);
        row("./../mine/own.txt", "own", true);
        row("../../conf/shared.txt", "shared", true);
        row("to-conf.txt", "shared", true);
        row("../../home/private.txt", "is outside the lab");
        row("../other/theirs.txt", "is outside the lab");
        row("to-home.txt", "is outside the lab");
        row("to-folder/private.txt", "is outside the lab");
        row("../../conf/onwards.txt", "is outside the lab");
        row("../../conf/../home/private.txt", "is outside the lab");
        row("to-device", "is outside the lab");
        row("/etc/hostname", "must be a path relative to the lab's folder");
        row("''", "must be a path relative to the lab's folder");
        row("pipe", "is not a text file");
        row("sub", "is not a text file");
        row("huge", "is larger than 4 MiB");
        row("missing.txt", "cannot be read");
    }
    void whatIsRead()
    {
        QFETCH(QString, source);
        QFETCH(QString, text);
        QFETCH(bool, isRead);
        const Tree tree;
        const auto exercise = tree.load(source.toStdString());
        if (isRead) {
            QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
            QCOMPARE(exercise->nodes.at(0).files.at("/f"), text.toStdString());
            return;
        }
        QVERIFY(!exercise);
        const auto said = QString::fromStdString(exercise.error().toString());
        QVERIFY2(said.contains("lab.yaml:11:40: the file “") && said.contains(text), qPrintable(said));
    }

    void aLinkedConfOpensNothing()
    {
        const Tree tree;
        QDir(tree.at("conf")).removeRecursively();
        tree.link("conf", "home");
        const auto exercise = tree.load("../../conf/private.txt");
        QVERIFY(!exercise);
        QVERIFY2(
            exercise.error().message.find("is outside the lab") != std::string::npos, exercise.error().message.c_str());
    }

    void theExerciseItselfIsAFile()
    {
        const Tree tree;
        tree.link("labs/other/lab.yaml", "/dev/zero");
        const auto machine = halab::makeMachineHost();
        const auto all = halab::lab::listExercises(machine->host().disk(), tree.at("labs").toStdString());
        QCOMPARE(all.size(), std::size_t(1));
        QVERIFY2(all[0].error.find("is not a text file") != std::string::npos, all[0].error.c_str());
    }

    void namesOfNodes_data()
    {
        QTest::addColumn<bool>("allowed");
        for (const char* name : {"hook-1", "Hook_1", "a.b", "1"})
            QTest::newRow(name) << true;
        for (const char* name : {"../x", "..", "a/b", ".hidden", "-x", "a b", "127.0.0.1", "student", "localhost", "ä"})
            QTest::newRow(name) << false;
    }
    void namesOfNodes()
    {
        QFETCH(bool, allowed);
        const std::string name = QTest::currentDataTag();
        const auto exercise =
            lt::load(lt::with(lt::smallLab(), "    spare:", "    \"" + name + "\": {kind: receiver}\n    spare:"));
        QVERIFY2(exercise.has_value() == allowed, exercise ? "taken" : exercise.error().toString().c_str());
        if (!allowed)
            QVERIFY2(exercise.error().toString().find("is not a valid node name") != std::string::npos,
                exercise.error().toString().c_str());
    }

    void whatIsSaidBefore_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QString>("outside");
        QTest::addColumn<int>("wanted");
        const auto row = [](const char* address, const char* outside, Reach wanted) {
            QTest::newRow(address) << address << outside << int(wanted);
        };
        row("http://hook:8080/", "", Reach::Lab);
        row("http://127.0.0.1:8099/", "", Reach::Lab); // published
        row("http://localhost:9093/", "", Reach::Lab); // the Alertmanager itself
        row("http://127.0.0.1:8088/", "127.0.0.1:8088", Reach::Loopback);
        row("http://[::1]/", "[::1]:80", Reach::Loopback);
        row("https://site.example/x", "site.example:443", Reach::All);
    }
    void whatIsSaidBefore()
    {
        QFETCH(QString, address);
        QFETCH(QString, outside);
        QFETCH(int, wanted);
        const Tree tree;
        tree.write("labs/mine/am.yml",
            "route: {receiver: w}\nreceivers: [{name: w, webhook_configs: [{url: '" + address.toStdString() +
                "'}]}]\n");
        tree.write("labs/mine/lab.yaml",
            lt::with(
                lt::with(lt::smallLab(), "hook: {kind: receiver}", "hook: {kind: receiver, publish: {8080: 8099}}"),
                "    spare:",
                "    am: {kind: alertmanager, files: {/c: am.yml}, args: {config.file: /c}}\n    spare:"));
        const auto machine = halab::makeMachineHost();
        const auto exercise = halab::lab::loadExercise(machine->host().disk(), tree.at("labs/mine").toStdString());
        QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
        const auto opening = halab::lab::openingOf(*exercise);
        QCOMPARE(opening.nodes,
            (std::vector<std::string>{"hook (webhook receiver)", "am (Alertmanager)", "spare (webhook receiver)"}));
        QCOMPARE(opening.ports, std::vector<std::string>{"127.0.0.1:8099 (hook)"});
        QCOMPARE(opening.files, std::vector<std::string>{"am.yml"});
        QCOMPARE(opening.outside, outside.isEmpty() ? std::vector<std::string>() : std::vector{outside.toStdString()});
        QCOMPARE(int(opening.wanted), wanted);
    }

    void theProgramsOwnLabsStayInside()
    {
        const auto machine = halab::makeMachineHost();
        const auto all = halab::lab::listExercises(machine->host().disk(), lt::sourceFolder() + "/labs");
        QVERIFY(!all.empty());
        for (const auto& summary : all) {
            for (const auto& timing : summary.timings) {
                const auto exercise = halab::lab::loadExercise(machine->host().disk(), summary.folder, timing);
                QVERIFY2(exercise, summary.folder.c_str());
                const auto outside = halab::lab::openingOf(*exercise).outside;
                QVERIFY2(outside.empty(), outside.empty() ? "" : (summary.id + " names " + outside[0]).c_str());
            }
        }
    }
};

HALAB_TEST(LabFilesTest, "lab_files")

#include "lab_files_test.moc"
