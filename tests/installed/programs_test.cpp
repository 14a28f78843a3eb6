#include "installed/installation.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QRegularExpression>

#include <algorithm>

using namespace halab::test;

/// Tests that the installed programs work for any user, from any folder, and without the sources.
class InstalledProgramsTest : public QObject {
    Q_OBJECT

    TemporaryInstallation m_installation;

    /// Returns whether the process listens on any IPv4 TCP port, as a running lab does.
    static bool hasListeningSocket(qint64 pid)
    {
        const auto process = QStringLiteral("/proc/%1/").arg(pid);
        QStringList sockets;
        for (const auto& entry : QDir(process + "fd").entryInfoList(QDir::System | QDir::Files | QDir::Hidden))
            sockets << QFile::symLinkTarget(entry.filePath()).section('/', -1);
        QFile table(process + "net/tcp");
        if (!table.open(QIODevice::ReadOnly))
            return false;
        const auto lines = QString::fromLatin1(table.readAll()).split('\n');
        return std::ranges::any_of(lines, [&](const QString& line) {
            const auto fields = line.simplified().split(' ');
            return fields.value(3) == "0A" && sockets.contains("socket:[" + fields.value(9) + "]");
        });
    }

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY2(m_installation.installResult().code == 0, qPrintable(combinedOutput(m_installation.installResult())));
    }

    void installsWorldReadableFiles_data()
    {
        QTest::addColumn<QString>("path");
        for (const char* path :
            {"bin/halab", "bin/halab-window", "share/halab/labs/silence-sync/lab.yaml", "share/halab/labs/course.yaml",
                "share/halab/conf/high_availability/alertmanager.yml", "share/halab/halab-lab.schema.json",
                "share/applications/io.github.halab.HALab.desktop", "share/metainfo/io.github.halab.HALab.metainfo.xml",
                "share/icons/hicolor/scalable/apps/io.github.halab.HALab.svg",
                "share/icons/hicolor/16x16/apps/io.github.halab.HALab.png", "share/man/man1/halab.1.gz",
                "share/bash-completion/completions/halab", "share/zsh/site-functions/_halab",
                "share/fish/vendor_completions.d/halab.fish", "share/doc/halab/README.md", "share/doc/halab/LICENSE",
                "share/halab/manual/README.md", "share/halab/manual/docs/images/window.png"})
            QTest::newRow(path) << path;
    }
    void installsWorldReadableFiles()
    {
        QFETCH(QString, path);
        const QFileInfo file(m_installation.prefix() + "/" + path);
        QVERIFY(file.size() > 0);
        QVERIFY2(file.permission(QFile::ReadOther), "only its owner can read it");
    }

    void binaryContainsNoSourcePath_data()
    {
        QTest::addColumn<QString>("program");
        QTest::newRow("halab") << "halab";
        QTest::newRow("halab-window") << "halab-window";
    }
    void binaryContainsNoSourcePath()
    {
        QFETCH(QString, program);
        QFile file(m_installation.prefix() + "/bin/" + program);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto bytes = file.readAll();
        const auto offset = bytes.indexOf(TemporaryInstallation::sourceDir().toUtf8() + "/");
        QVERIFY2(offset < 0, bytes.mid(offset, 200).constData());
    }

    void printsVersionAndCommit()
    {
        static const QRegularExpression line("^halab " HALAB_VERSION " [(]commit ([0-9a-f]{8}(-changed)?|unknown)[)]$");
        for (const QString command : {"--version", "run --version", "check . --version", "silence-sync --version"}) {
            const auto output = combinedOutput(m_installation.runAsUser("halab", command.split(' ')));
            QVERIFY2(output.contains(line), qPrintable(command + ": " + output));
        }
    }

    void solvesEveryLab()
    {
        const auto listed = m_installation.runAsUser("halab", {"labs"});
        QCOMPARE(listed.code, 0);
        const auto lines = listed.out.trimmed().split('\n');
        QVERIFY2(lines.size() >= 2, qPrintable(combinedOutput(listed)));
        QVERIFY2(lines[0].startsWith("why-two ") && lines[1].startsWith("silence-sync "), // course order
            qPrintable(combinedOutput(listed)));
        for (const auto& line : lines) {
            const auto lab = QString::fromUtf8(line.split(' ').first());
            if (!isWholeSweep() && !isWorkshopLab(lab))
                continue;
            const auto result = m_installation.runAsUser("halab", {"run", lab, "--runtime=simulated", "--solve"});
            QVERIFY2(result.code == 0 && result.out.endsWith("\nPassed.\n"), qPrintable(combinedOutput(result)));
        }
    }

    void findsLabsViaSymlinkAndAfterMove()
    {
        const auto link = m_installation.home() + "/linked";
        QVERIFY(QFile::link(m_installation.program(), link));
        const auto linked = m_installation.runAsUser(link, {"labs"});
        QVERIFY2(linked.out.contains("silence-sync"), qPrintable(combinedOutput(linked)));

        const auto moved = m_installation.home() + "/moved to here";
        QVERIFY(QFile::rename(m_installation.prefix(), moved));
        const auto after = m_installation.runAsUser(moved + "/bin/halab", {"labs"});
        QVERIFY(QFile::rename(moved, m_installation.prefix()));
        QVERIFY2(after.out.contains("silence-sync"), qPrintable(combinedOutput(after)));
    }

    void startsANode()
    {
        const int port = freePort();
        writeFile(m_installation.home() + "/am.yml", "route: {receiver: first}\nreceivers: [{name: first}]\n");
        const auto [program, arguments] = m_installation.commandLine("halab",
            {"alertmanager", "--config.file=am.yml", "--storage.path=am",
                "--cluster.listen-address=", "--web.listen-address=" + local(port)});
        Program node(program, arguments);
        QVERIFY2(node.isReady(port), node.why());
        QVERIFY2(node.stop(), node.why());
        QCOMPARE(node.exitCode(), 0);
    }

    void opensWindowWithRunningLab()
    {
        const auto [program, arguments] = m_installation.commandLine("halab", {"silence-sync", "--timing=classroom"});
        Program window(program, arguments);
        QVERIFY2(
            eventually([&] { return !window.isRunning() || hasListeningSocket(window.pid()); }, 30'000), window.why());
        QVERIFY2(window.isRunning(), window.why());
        const auto running = QFile::symLinkTarget(QStringLiteral("/proc/%1/exe").arg(window.pid()));
        // In a chroot, the path has an additional prefix.
        QVERIFY2(running.endsWith(m_installation.prefix() + "/bin/halab-window"), qPrintable(running));
    }
};

HALAB_TEST(InstalledProgramsTest, "programs")
#include "programs_test.moc"
