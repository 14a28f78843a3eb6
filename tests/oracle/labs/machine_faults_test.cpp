// Tests that machine, zone, firewall, address and receiver faults cause the same notifications in all three runtimes:
// simulated, loopback sockets and real binaries. All runs start concurrently because they mostly wait.

#include "lab/zoned_pair.h"
#include "oracle/processes.h"
#include "support/real_time.h"

#include <QDir>
#include <QRegularExpression>

#include <map>
#include <memory>

class MachineFaultsTest : public QObject {
    Q_OBJECT

    struct FaultCase {
        const char *name, *script, *expectedNotifications;
    };

    static std::vector<FaultCase> cases()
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

    static QString binariesDir() { return halab::test::upstreamReleasesDir() + "/sid/usr/bin"; }
    static QStringList runtimes() { return {"simulated", "loopback", "binaries"}; }

    void writeLabFile(const QString& name, const QByteArray& text) const
    {
        QFile file(m_folder.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(text);
    }

private Q_SLOTS:
    void initTestCase()
    {
        const auto world = halab::makeProgramWorld({.folders = {binariesDir().toStdString()}});
        if (!world)
            QSKIP(world.error().message.c_str());
        if ((*world)->programs()->find({"prometheus-alertmanager"}).empty())
            QSKIP("the real programs are not installed");
        if (!QDir(binariesDir()).exists())
            QSKIP("the later releases of the real programs are not unpacked");
        for (const auto& [path, text] :
            halab::test::pair::labFiles(halab::test::pair::labYaml() + "like: {alertmanager: \"0.33\"}\n"))
            writeLabFile(QString::fromStdString(path), QByteArray::fromStdString(text));
        for (const FaultCase& faultCase : cases()) {
            writeLabFile(faultCase.name,
                "wait 6s\n" + QByteArray(faultCase.script).replace(';', '\n')); // the input: the pair settles
            for (const auto& runtime : runtimes()) {
                auto& process = *m_runs.emplace(runtime + faultCase.name, std::make_unique<QProcess>()).first->second;
                process.start(halab::test::ourProgram(),
                    {"run", m_folder.path(), "--runtime=" + runtime, "--binaries=" + binariesDir(),
                        "--script=" + m_folder.filePath(faultCase.name)});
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

    void sendsSameNotificationsInEveryRuntime_data()
    {
        QTest::addColumn<QString>("run");
        QTest::addColumn<QString>("received");
        for (const FaultCase& faultCase : cases())
            for (const auto& runtime : runtimes())
                QTest::addRow("%s, %s", faultCase.name, qPrintable(runtime))
                    << runtime + faultCase.name << faultCase.expectedNotifications;
    }

    void sendsSameNotificationsInEveryRuntime()
    {
        QFETCH(const QString, run);
        QFETCH(const QString, received);
        auto& process = *m_runs.at(run);
        const bool hasFinished =
            process.state() == QProcess::NotRunning || process.waitForFinished(halab::test::hangLimit);
        const auto output = QString::fromUtf8(process.readAllStandardOutput() + process.readAllStandardError());
        QVERIFY2(hasFinished && process.exitCode() == 0, qPrintable(output));
        static const QRegularExpression line(QStringLiteral("pager receives a \\w+ notification from (\\S+): (\\w+)"));
        QStringList notifications;
        for (auto found = line.globalMatch(output); found.hasNext();) {
            const auto match = found.next();
            notifications << match.captured(2) + " from " + match.captured(1);
        }
        notifications.sort();
        QVERIFY2(notifications.join(", ") == received, qPrintable(output));
    }

private:
    QTemporaryDir m_folder;
    /// The process that runs each test case, keyed by the runtime name followed by the case name.
    std::map<QString, std::unique_ptr<QProcess>> m_runs;
};

HALAB_REAL_TIME_TEST(MachineFaultsTest, "machine_faults")
#include "machine_faults_test.moc"
