// Tests agent mode, in which Prometheus scrapes and remote-writes but serves no queries. The same checks run against
// real Prometheus 3.5 if it is unpacked.

#include "oracle/processes.h"
#include "support/real_time.h"

using namespace halab::test;

class PrometheusAgentTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    int m_storePort = 0;
    std::unique_ptr<Program> m_store;

    /// Returns the executable for "ours" or "real", or an empty string if the real one is not unpacked.
    static QString executableFor(const QString& implementation)
    {
        const auto real = upstreamReleasesDir() + "/sid/usr/bin/prometheus";
        return implementation == "ours" ? ourProgram() : QFileInfo::exists(real) ? real : QString();
    }
    static QStringList agentArguments(const QString& implementation)
    {
        return implementation == "ours" ? QStringList{"prometheus", "--like=3.5", "--agent"} : QStringList{"--agent"};
    }
    static void addImplementationRows()
    {
        QTest::addColumn<QString>("implementation");
        QTest::newRow("ours") << "ours";
        QTest::newRow("real") << "real";
    }

    std::unique_ptr<Program> startAgent(const QString& implementation, int port) const
    {
        return std::make_unique<Program>(executableFor(implementation),
            agentArguments(implementation) +
                QStringList{"--config.file=agent.yml", "--web.listen-address=" + local(port),
                    "--storage.agent.path=data-" + implementation},
            m_folder.path());
    }
    /// Returns how many `up` samples the store has from this agent in the last ten minutes.
    double storedSampleCount(const QString& implementation) const
    {
        const auto response = http(m_storePort, "GET",
            "/api/v1/query?query=count_over_time(up%7Bagent=%22" + implementation.toUtf8() + "%22%7D%5B10m%5D)");
        return response.json()["data"]["result"][0]["value"][1].toString().toDouble();
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_storePort = freePort();
        writeFile(m_folder.filePath("store.yml"), "global: {scrape_interval: 1h}\n");
        m_store = std::make_unique<Program>(ourProgram(),
            QStringList{"prometheus", "--config.file=store.yml", "--web.enable-remote-write-receiver",
                "--web.listen-address=" + local(m_storePort), "--storage.tsdb.path=store"},
            m_folder.path());
        QVERIFY2(m_store->isReady(m_storePort), m_store->why());
    }

    void rejectsQueriesAndResumesWritingAfterRestart_data() { addImplementationRows(); }
    void rejectsQueriesAndResumesWritingAfterRestart()
    {
        QFETCH(QString, implementation);
        if (executableFor(implementation).isEmpty())
            QSKIP("Prometheus 3.5 is not unpacked");
        writeFile(m_folder.filePath("agent.yml"),
            QStringLiteral("global: {scrape_interval: 1s, external_labels: {agent: %1}}\n"
                           "scrape_configs: [{job_name: store, static_configs: [{targets: ['%2']}]}]\n"
                           "remote_write: [{url: 'http://%2/api/v1/write', queue_config: {batch_send_deadline: 1s}}]\n")
                .arg(implementation, local(m_storePort))
                .toUtf8());
        const int port = freePort();
        auto process = startAgent(implementation, port);
        QVERIFY2(process->isReady(port), process->why());

        const auto get = [port](const char* path) { return http(port, "GET", path); };
        QCOMPARE(get("/-/ready").body, QByteArray("Prometheus Agent is Ready.\n"));
        for (const char* path : {"/api/v1/query?query=up", "/api/v1/query_range?query=up&start=1&end=2&step=1",
                 "/api/v1/labels", "/api/v1/series?match[]=up", "/api/v1/rules", "/api/v1/alerts"}) {
            const auto response = get(path);
            QVERIFY2(response.status == 422, path);
            QCOMPARE(response.json()["error"].toString(), QString("unavailable with Prometheus Agent"));
        }
        QCOMPARE(get("/federate?match[]=up").status, 500);
        QCOMPARE(get("/api/v1/targets").status, 200);
        QCOMPARE(get("/metrics").status, 200);
        QVERIFY2(eventually([&] { return storedSampleCount(implementation) >= 2; }), process->why());

        // Remote write resumes after a restart with the same data directory.
        QVERIFY2(process->stop(), process->why());
        const double before = storedSampleCount(implementation);
        process = startAgent(implementation, port);
        QVERIFY2(process->isReady(port), process->why());
        QVERIFY2(eventually([&] { return storedSampleCount(implementation) >= before + 2; }), process->why());
    }

    void rejectsServerOnlySettings_data()
    {
        QTest::addColumn<QString>("implementation");
        QTest::addColumn<QByteArray>("config");
        QTest::addColumn<QString>("flag");
        QTest::addColumn<int>("code");
        QTest::addColumn<QByteArray>("text");
        for (const char* who : {"ours", "real"}) {
            const auto row = [who](const char* name, const char* config, const char* flag, int code, const char* text) {
                QTest::newRow((std::string(who) + ": " + name).c_str())
                    << QString(who) << QByteArray(config) << QString(flag) << code << QByteArray(text);
            };
            row("rules", "rule_files: [a.yml]\n", "", 2, "field rule_files is not allowed in agent mode");
            row("alerts", "alerting: {alertmanagers: [{static_configs: [{targets: ['a:1']}]}]}\n", "", 2,
                "field alerting is not allowed in agent mode");
            row("reading elsewhere", "remote_read: [{url: 'http://a/'}]\n", "", 2,
                "field remote_read is not allowed in agent mode");
            row("a server's storage", "", "--storage.tsdb.path=x", 3, "agent mode");
            row("a server's queries", "", "--query.timeout=1m", 3, "agent mode");
        }
    }
    void rejectsServerOnlySettings()
    {
        QFETCH(QString, implementation);
        QFETCH(QByteArray, config);
        QFETCH(QString, flag);
        if (executableFor(implementation).isEmpty())
            QSKIP("Prometheus 3.5 is not unpacked");
        writeFile(m_folder.filePath("refused.yml"), config);
        auto arguments = agentArguments(implementation) +
            QStringList{
                "--config.file=" + m_folder.filePath("refused.yml"), "--web.listen-address=" + local(freePort())};
        if (!flag.isEmpty())
            arguments << flag;
        const auto result = run(executableFor(implementation), arguments);
        QTEST(result.code, "code");
        QFETCH(QByteArray, text);
        QVERIFY2(result.err.contains(text), result.err.constData());
    }

    void serverModeRejectsAgentFlags_data() { addImplementationRows(); }
    void serverModeRejectsAgentFlags()
    {
        QFETCH(QString, implementation);
        if (executableFor(implementation).isEmpty())
            QSKIP("Prometheus 3.5 is not unpacked");
        auto arguments = agentArguments(implementation);
        arguments.removeLast();
        const auto result = run(executableFor(implementation), arguments + QStringList{"--storage.agent.path=x"});
        QCOMPARE(result.code, 3);
    }
};

HALAB_REAL_TIME_TEST(PrometheusAgentTest, "prometheus_agent")
#include "prometheus_agent_test.moc"
