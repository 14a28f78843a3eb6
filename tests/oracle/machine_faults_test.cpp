// Tests that machine, zone, firewall, address and receiver faults cause the same notifications in all three runtimes:
// simulated, loopback sockets and real binaries. All runs start concurrently because they mostly wait.

#include "lab/placed_pair.h"
#include "oracle/processes.h"
#include "support/real_time.h"

#include <QDir>
#include <QRegularExpression>

#include <map>
#include <memory>

class MachineFaultsTest : public QObject {
    Q_OBJECT

    struct Case {
        const char *name, *script, *received;
    };

    static std::vector<Case> cases()
    {
        return {{"machine off", "machine.off a; fire X; wait 8s", "X from am-2"},
            {"UDP blocked", "block.udp am-1 am-2; fire X; wait 8s", "X from am-1, X from am-2"},
            {"port blocked", "block.port am-1 pager 8080; block.port am-1 am-2 9093; fire X; wait 8s", "X from am-2"},
            {"zone cut off", "zone.cut west; kill am-1; fire X; wait 8s", ""},
            {"slow start", "restart.slow am-1 1m; wait 2s; fire X; wait 8s", "X from am-2"},
            {"slow receiver", "receiver.slow pager 7s; fire X; wait 10s", "X from am-1, X from am-2"},
            {"new address",
                "kill am-1; restart.address am-1; restart.address pager; wait 9s; stop am-2; fire X; wait 8s",
                "X from am-1"}};
    }

    static QString folder() { return halab::test::unpackedOriginals() + "/sid/usr/bin"; }
    static QStringList worlds() { return {"simulated", "loopback", "binaries"}; }

    void write(const QString& name, const QByteArray& text) const
    {
        QFile file(m_folder.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }

private Q_SLOTS:
    void initTestCase()
    {
        const auto world = halab::makeProgramWorld({.folders = {folder().toStdString()}});
        if (!world)
            QSKIP(world.error().message.c_str());
        if ((*world)->programs()->find({"prometheus-alertmanager"}).empty())
            QSKIP("the real programs are not installed");
        if (!QDir(folder()).exists())
            QSKIP("the later releases of the real programs are not unpacked");
        for (const auto& [path, text] :
            halab::test::pair::files(halab::test::pair::labText() + "like: {alertmanager: \"0.33\"}\n"))
            write(QString::fromStdString(path), QByteArray::fromStdString(text));
        for (const Case& one : cases()) {
            write(one.name, "wait 6s\n" + QByteArray(one.script).replace(';', '\n')); // the input: the pair settles
            for (const auto& runtime : worlds()) {
                auto& process = *m_runs.emplace(runtime + one.name, std::make_unique<QProcess>()).first->second;
                process.start(halab::test::ourProgram(),
                    {"run", m_folder.path(), "--runtime=" + runtime, "--binaries=" + folder(),
                        "--script=" + m_folder.filePath(one.name)});
            }
        }
    }

    void cleanupTestCase()
    {
        for (const auto& [name, process] : m_runs)
            if (process->state() != QProcess::NotRunning) {
                process->terminate(); // on SIGTERM it also stops its child processes
                process->waitForFinished();
            }
    }

    void sameNotifications_data()
    {
        QTest::addColumn<QString>("run");
        QTest::addColumn<QString>("received");
        for (const Case& one : cases())
            for (const auto& runtime : worlds())
                QTest::addRow("%s, %s", one.name, qPrintable(runtime)) << runtime + one.name << one.received;
    }

    void sameNotifications()
    {
        QFETCH(const QString, run);
        QFETCH(const QString, received);
        auto& process = *m_runs.at(run);
        const bool isOver = process.state() == QProcess::NotRunning || process.waitForFinished(halab::test::hangLimit);
        const auto said = QString::fromUtf8(process.readAllStandardOutput() + process.readAllStandardError());
        QVERIFY2(isOver && process.exitCode() == 0, qPrintable(said));
        static const QRegularExpression line(QStringLiteral("pager receives a \\w+ notification from (\\S+): (\\w+)"));
        QStringList all;
        for (auto found = line.globalMatch(said); found.hasNext();) {
            const auto one = found.next();
            all << one.captured(2) + " from " + one.captured(1);
        }
        all.sort();
        QVERIFY2(all.join(", ") == received, qPrintable(said));
    }

private:
    QTemporaryDir m_folder;
    std::map<QString, std::unique_ptr<QProcess>> m_runs; ///< Keyed by the runtime name followed by the case name.
};

HALAB_REAL_TIME_TEST(MachineFaultsTest, "machine_faults")
#include "machine_faults_test.moc"
