#include "installed/installation.h"
#include "support/registry.h"

#include <QRegularExpression>

#include <algorithm>

using namespace halab::test;

/// Tests that the installed programs work for any user, from any folder, and without the sources.
class InstalledProgramsTest : public QObject {
    Q_OBJECT

    Installation m_installed;

    /// Returns whether the process listens on any TCP port, as a running lab does.
    static bool listens(qint64 pid)
    {
        const auto process = QStringLiteral("/proc/%1/").arg(pid);
        QStringList sockets;
        for (const auto& entry : QDir(process + "fd").entryInfoList(QDir::System | QDir::Files | QDir::Hidden))
            sockets << QFile::symLinkTarget(entry.filePath()).section('/', -1);
        QFile table(process + "net/tcp");
        if (!table.open(QIODevice::ReadOnly))
            return false;
        const auto lines = QString::fromLatin1(table.readAll()).split('\n');
        return std::any_of(lines.begin(), lines.end(), [&](const QString& line) {
            const auto fields = line.simplified().split(' ');
            return fields.value(3) == "0A" && sockets.contains("socket:[" + fields.value(9) + "]");
        });
    }

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_installed.made().code == 0, qPrintable(said(m_installed.made()))); }

    void bringsItsFiles_data()
    {
        QTest::addColumn<QString>("path");
        for (const char* path :
            {"bin/halab", "bin/halab-window", "share/halab/labs/silence-sync/lab.yaml", "share/halab/labs/course.yaml",
                "share/halab/conf/high_availability/alertmanager.yml", "share/halab/halab-lab.schema.json",
                "share/applications/io.github.halab.HALab.desktop", "share/metainfo/io.github.halab.HALab.metainfo.xml",
                "share/icons/hicolor/scalable/apps/io.github.halab.HALab.svg",
                "share/icons/hicolor/16x16/apps/io.github.halab.HALab.png", "share/man/man1/halab.1.gz",
                "share/bash-completion/completions/halab", "share/zsh/site-functions/_halab",
                "share/fish/vendor_completions.d/halab.fish", "share/doc/halab/README.md", "share/doc/halab/LICENSE"})
            QTest::newRow(path) << path;
    }
    void bringsItsFiles()
    {
        QFETCH(QString, path);
        const QFileInfo file(m_installed.root() + "/" + path);
        QVERIFY(file.size() > 0);
        QVERIFY2(file.permission(QFile::ReadOther), "only its owner can read it");
    }

    void knowsNothingOfWhereItWasBuilt_data()
    {
        QTest::addColumn<QString>("program");
        QTest::newRow("halab") << "halab";
        QTest::newRow("halab-window") << "halab-window";
    }
    void knowsNothingOfWhereItWasBuilt()
    {
        QFETCH(QString, program);
        QFile file(m_installed.root() + "/bin/" + program);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto bytes = file.readAll();
        const auto place = bytes.indexOf(Installation::sources().toUtf8() + "/");
        QVERIFY2(place < 0, bytes.mid(place, 200).constData());
    }

    void namesItsVersionAndCommit()
    {
        static const QRegularExpression line("^halab " HALAB_VERSION " [(]commit ([0-9a-f]{8}(-changed)?|unknown)[)]$");
        for (const QString command : {"--version", "run --version", "check . --version", "silence-sync --version"}) {
            const auto answer = said(m_installed.play("halab", command.split(' ')));
            QVERIFY2(answer.contains(line), qPrintable(command + ": " + answer));
        }
    }

    void playsEveryLab()
    {
        const auto listed = m_installed.play("halab", {"labs"});
        QCOMPARE(listed.code, 0);
        const auto lines = listed.out.trimmed().split('\n');
        QVERIFY2(lines.size() >= 2, qPrintable(said(listed)));
        QVERIFY2(lines[0].startsWith("silence-sync ") && lines[1].startsWith("lose-one-prometheus "), // course order
            qPrintable(said(listed)));
        for (const auto& line : lines) {
            const auto lab = QString::fromUtf8(line.split(' ').first());
            const auto played = m_installed.play("halab", {"run", lab, "--runtime=simulated", "--solve"});
            QVERIFY2(played.code == 0 && played.out.endsWith("\nPassed.\n"), qPrintable(said(played)));
        }
    }

    void findsItsLabsThroughALinkAndAfterAMove()
    {
        const auto link = m_installed.home() + "/linked";
        QVERIFY(QFile::link(m_installed.program(), link));
        const auto linked = m_installed.play(link, {"labs"});
        QVERIFY2(linked.out.contains("silence-sync"), qPrintable(said(linked)));

        const auto moved = m_installed.home() + "/moved to here";
        QVERIFY(QFile::rename(m_installed.root(), moved));
        const auto after = m_installed.play(moved + "/bin/halab", {"labs"});
        QVERIFY(QFile::rename(moved, m_installed.root()));
        QVERIFY2(after.out.contains("silence-sync"), qPrintable(said(after)));
    }

    void startsANode()
    {
        const int port = freePort();
        writeFile(m_installed.home() + "/am.yml", "route: {receiver: first}\nreceivers: [{name: first}]\n");
        const auto [program, arguments] = m_installed.command("halab",
            {"alertmanager", "--config.file=am.yml", "--storage.path=am",
                "--cluster.listen-address=", "--web.listen-address=" + local(port)});
        Program node(program, arguments);
        QVERIFY2(node.isReady(port), node.why());
        QVERIFY2(node.stop(), node.why());
        QCOMPARE(node.exitCode(), 0);
    }

    void opensTheWindowInALab()
    {
        const auto [program, arguments] = m_installed.command("halab", {"silence-sync", "--timing=classroom"});
        Program window(program, arguments);
        QVERIFY2(eventually([&] { return !window.isRunning() || listens(window.pid()); }, 30'000), window.why());
        QVERIFY2(window.isRunning(), window.why());
        const auto running = QFile::symLinkTarget(QStringLiteral("/proc/%1/exe").arg(window.pid()));
        // In a chroot, the path has an additional prefix.
        QVERIFY2(running.endsWith(m_installed.root() + "/bin/halab-window"), qPrintable(running));
    }
};

HALAB_TEST(InstalledProgramsTest, "programs")
#include "programs_test.moc"
