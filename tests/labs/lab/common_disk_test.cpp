// Tests two Prometheus nodes that share one disk, like two processes on one machine.

#include "exercise/snapshot.h"
#include "support.h"
#include "support/real_time.h"

using namespace std::chrono_literals;
using halab::lab::Actor;
using halab::lab::NodeState;
using halab::lab::Session;
namespace lt = halab::test::lab;

class CommonDiskTest : public QObject {
    Q_OBJECT

    std::unique_ptr<lt::LabFolder> m_folder;
    std::unique_ptr<Session> m_session;

    /// Opens the lab and runs it for 12 s, with prom-2 still stopped. `flags` are the extra arguments of prom-2. Both
    /// servers use /data unless `flags` sets another path.
    void openLab(const std::string& flags, const std::string& runtime = "simulated")
    {
        m_session.reset();
        m_folder = std::make_unique<lt::LabFolder>(R"(halab: 1
id: one-disk
title: One disk
runtimes: [simulated, loopback]
topology:
  defaults:
    prometheus: {files: {/etc/p.yml: p.yml}, args: {config.file: /etc/p.yml, storage.tsdb.path: /data}}
  nodes:
    prom-1: {kind: prometheus, data: shared, args: {storage.tsdb.use-lockfile: true}}
    prom-2: {kind: prometheus, data: shared, start: false, args: {)" +
            flags + R"(}}
    target: {kind: target}
)");
        QFile config(m_folder->folder.filePath("p.yml"));
        QVERIFY(config.open(QIODevice::WriteOnly));
        config.write("global: {scrape_interval: 1s}\n"
                     "scrape_configs: [{job_name: t, static_configs: [{targets: ['target:8080']}]}]\n");
        config.close();
        auto opened = Session::open({.labFolder = m_folder->path(), .runtime = runtime, .speed = 10, .headless = true});
        QVERIFY2(opened, opened ? "" : opened.error().toString().c_str());
        m_session = std::move(*opened);
        runFor(12s);
    }

    void runFor(halab::Duration time)
    {
        m_session->world().runUntil([] { return false; }, time);
    }
    halab::Status perform(const char* fault, const char* node)
    {
        return m_session->perform({.fault = fault, .node = node, .otherNode = {}}, Actor::Student);
    }
    NodeState stateOf(const std::string& name) const
    {
        for (const auto& node : m_session->snapshot().nodes) {
            if (node.name == name)
                return node.state;
        }
        return NodeState::Failed;
    }

private Q_SLOTS:
    void lockFileBlocksSecondServer_data()
    {
        QTest::addColumn<QString>("flags");
        QTest::addColumn<QString>("runtime");
        QTest::addColumn<bool>("canStart");
        for (const char* runtime : {"simulated", "loopback"}) {
            const auto addRow = [&](const char* name, const char* flags, bool starts) {
                QTest::newRow((std::string(name) + ", " + runtime).c_str()) << flags << runtime << starts;
            };
            addRow("the same folder, locked", "storage.tsdb.use-lockfile: true", false);
            addRow("the same folder, and nobody looks", "storage.tsdb.use-lockfile: false", true);
            addRow("another folder", "storage.tsdb.use-lockfile: true, storage.tsdb.path: /data-2", true);
        }
    }

    void lockFileBlocksSecondServer()
    {
        QFETCH(QString, flags);
        QFETCH(QString, runtime);
        QFETCH(bool, canStart);
        openLab(flags.toStdString(), runtime.toStdString());
        QVERIFY(m_session);
        QCOMPARE(perform("start", "prom-2").has_value(), canStart);
        runFor(5s);
        QCOMPARE(stateOf("prom-2") == NodeState::Failed, !canStart);
        QCOMPARE(stateOf("prom-1"), NodeState::Running);
    }

    /// Each server must keep running after a restart, although its data folder also holds the other server's data.
    void serversSharingDataFolderSurviveRestarts()
    {
        openLab("storage.tsdb.use-lockfile: false");
        QVERIFY(m_session);
        QVERIFY(perform("start", "prom-2"));
        runFor(3min);
        for (const char* node : {"prom-2", "prom-1", "prom-2"}) {
            QVERIFY(perform("kill", node));
            runFor(5s);
            QVERIFY(perform("start", node));
            runFor(90s);
            QCOMPARE(stateOf(node), NodeState::Running);
        }
    }

    void rejectsWipingDiskInUse()
    {
        openLab("storage.tsdb.use-lockfile: false");
        QVERIFY(m_session);
        const auto result = perform("wipe", "prom-2");
        QVERIFY(!result);
        QCOMPARE(
            result.error().message, std::string("prom-2 shares its disk with prom-1, which is running; stop it first"));
        QVERIFY(perform("stop", "prom-1"));
        runFor(2s);
        QVERIFY(perform("wipe", "prom-2"));
    }
};

HALAB_REAL_TIME_TEST(CommonDiskTest, "common_disk")
#include "common_disk_test.moc"
