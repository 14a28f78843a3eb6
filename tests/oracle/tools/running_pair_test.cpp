// Tests `halab check` against a live HA pair of real programs, through proxies that record the requests. A healthy pair
// must get no findings, and each injected fault must get its expected finding. Also tests that a lab copy of the
// running pair sends as many notifications as the pair itself.

#include "oracle/cluster_progress.h"
#include "oracle/forwarded_port.h"
#include "oracle/tools/running_pair_files.h"
#include "support/real_time.h"

#include <QtTest>

#include <algorithm>
#include <memory>
#include <vector>

using namespace halab::test;
using namespace halab::test::running_pair;

namespace running_pair_test {

/// A webhook receiver that stores each request and responds with `status`.
class RecordingWebhook {
public:
    RecordingWebhook()
    {
        m_server.listen(QHostAddress::LocalHost);
        QObject::connect(&m_server, &QTcpServer::newConnection, [this] {
            auto* socket = m_server.nextPendingConnection();
            QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket, text = QByteArray()]() mutable {
                text += socket->readAll();
                if (!text.trimmed().endsWith('}')) // the request is incomplete
                    return;
                received << text;
                socket->write("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
                socket->disconnectFromHost();
            });
        });
    }
    int port() const { return m_server.serverPort(); }

    QByteArray status = "200 OK";
    QByteArrayList received;

private:
    QTcpServer m_server;
};

} // namespace running_pair_test

class RunningPairTest : public QObject {
    Q_OBJECT

    /// A configuration fault and the finding expected for it. The fault is injected by replacing `before` with `after`
    /// in every file that matches `filePattern`.
    struct Fault {
        const char *filePattern = "", *before = "", *after = "", *expectedRule, *expectedMessage;
    };
    using Faults = std::vector<Fault>;

private Q_SLOTS:
    void initTestCase()
    {
        if (!areProgramsInstalled())
            QSKIP("the real programs are not installed");
        startPair();
    }
    void cleanupTestCase() { stopAll(); }

    /// `halab check` must report no findings for a healthy HA pair. It must also be read-only: it sends only GET
    /// requests, and leaves silences, configurations and flags unchanged.
    void healthyPairHasNoFindings()
    {
        for (const int port : {m_prom1Port, m_prom2Port}) // most rules apply only once alerts were sent
            QVERIFY(eventually([&] { return metricSum(port, "prometheus_notifications_sent_total") > 0; }));
        QVERIFY2(eventually([&] { return runCheck().isEmpty(); }, 120'000), m_checkOutput.constData());
        const auto before = captureServerState();
        QCOMPARE(runCheck().join('\n'), QByteArray());
        QCOMPARE(captureServerState(), before);
        int count = 0;
        for (const auto& port : m_proxies)
            for (const auto& request : port->requests()) {
                ++count;
                QVERIFY2(request.startsWith("GET "), request.constData());
            }
        QVERIFY(count > 20);
    }

    /// Lists configuration faults and the findings that the check must report for them. A row combines several
    /// independent faults, because each run of the check is slow.
    void reportsInjectedFaults_data()
    {
        QTest::addColumn<Faults>("faults");
        QTest::newRow("members that differ, and one that is not reached") << Faults{
            {"am2.yml", "group_by: [alertname]", "group_by: [alertname, job]", "alertmanager-configs-differ",
                "have different routes or receivers"},
            {"rules-b.yml", "up == 0", "up == 1", "prometheus-servers-differ", "ServerDown"},
            {"p*.yml", "{regex: replica,", "{regex: other,", "replica-label-in-alerts", "differ in the label replica"},
            {"p2.yml", ", \"127.0.0.1:{am2}\"]\nscrape", "]\nscrape", "alertmanager-not-told",
                "sends its alerts to 1 of 2 Alertmanagers"},
            {"p1.yml", "\"]\nscrape", "\", \"127.0.0.1:1\"]\nscrape", "alertmanager-not-reached",
                "http://127.0.0.1:1: "},
            {"rules-a.yml", "up == 0", "up * on() up", "rule-fails", "cannot evaluate the rule ServerDown"}};
        QTest::newRow("no heartbeat, and other intervals")
            << Faults{{"rules-*.yml", "vector(1)", "up == 7", "no-dead-mans-switch", "There is no heartbeat alert"},
                   {"p2.yml", "evaluation_interval: 1s", "evaluation_interval: 2s", "prometheus-servers-differ",
                       "different scrape or evaluation intervals"}};
        QTest::newRow("a heartbeat that is dropped") << Faults{{"p*.yml", "{regex: replica, action: labeldrop}",
            "{regex: replica, action: labeldrop}\n  - {source_labels: [alertname], regex: Watchdog, action: drop}",
            "heartbeat-lost", "it does not arrive at"}};
        QTest::newRow("alerts that are dropped, and a reload that failed")
            << Faults{{"p1.yml", "[\"127.0.0.1:{am1}\", \"127.0.0.1:{am2}\"]\nscrape", "[\"127.0.0.1:1\"]\nscrape",
                          "alerts-dropped", "because no Alertmanager took them"},
                   {"p2.yml", "global:", "globe:", "reload-failed", "The last reload of"}};
    }
    void reportsInjectedFaults()
    {
        QFETCH(const Faults, faults);
        const auto originalFiles = m_files;
        for (const auto& fault : faults)
            for (auto it = m_files.begin(); it != m_files.end(); ++it)
                if (QRegularExpression::fromWildcard(QString(fault.filePattern)).match(it.key()).hasMatch()) {
                    QVERIFY2(it.value().contains(withPorts(fault.before)), it.value().constData());
                    it.value().replace(withPorts(fault.before), withPorts(fault.after));
                }
        reload();
        waitForFindings(faults);
        m_files = originalFiles;
        reload();
    }

    /// Starts a third Alertmanager that runs a different release and has no peers. The check must report the split
    /// cluster, the different release and the diverging state.
    void reportsAlertmanagerOutsideCluster()
    {
        startIsolatedAlertmanager();
        const auto originalUrls = m_checkedUrls;
        m_checkedUrls = {urlOf(m_proxies.at(0)->port()), urlOf(m_proxies.at(2)->port()), urlOf(m_isolatedPort)};
        waitForFindings({{.expectedRule = "cluster-not-connected",
                             .expectedMessage = "in its cluster, so each of them sends every notification"},
            {.expectedRule = "silences-differ", .expectedMessage = "The silence {a=\"b\"} is active on"},
            {.expectedRule = "alert-on-one-alertmanager", .expectedMessage = "has the alert {alertname="},
            {.expectedRule = "releases-differ", .expectedMessage = "They may decide differently"},
            {.expectedRule = "notification-logs-differ", .expectedMessage = "The notification log of"}});
        m_checkedUrls = originalUrls;
    }

    void reportsFailingNotifications()
    {
        m_webhook.status = "400 Bad Request";
        for (const int port : {m_am1Port, m_am2Port})
            QCOMPARE(post(port, "/api/v2/alerts", "[" + namedAlertJson("Refused") + "]").status, 200);
        QVERIFY2(eventually([&] { return hasFinding("notifications-fail", "could not deliver"); }, 90'000),
            m_checkOutput.constData());
        m_webhook.status = "200 OK";
    }

    void reportsClockSkew()
    {
        m_proxies.at(1)->secondsAhead = 90;
        QVERIFY2(hasFinding("clocks-differ", "ahead of the clock of"), m_checkOutput.constData());
        m_proxies.at(1)->secondsAhead = 0;
    }

    /// `halab check` must report a server that refuses connections, without revealing the password in the server's URL.
    void reportsUnreachableServer()
    {
        const auto originalUrls = m_checkedUrls;
        m_checkedUrls.last() = "http://user:hunter2@127.0.0.1:1";
        QVERIFY2(hasFinding("cannot-be-asked", "connection refused"), m_checkOutput.constData());
        QVERIFY(!m_checkOutput.contains("hunter2"));
        m_checkedUrls = originalUrls;
    }

    /// Given only one Prometheus address, the check names an Alertmanager that this server uses. With --follow, it
    /// checks both Alertmanagers too.
    void discoversOtherServers()
    {
        const auto withoutFollow = run(ourProgram(), {"check", "--fail-on=hint", urlOf(m_prom1Port)});
        QVERIFY2(withoutFollow.out.contains("http://" + local(m_am2Port).toLatin1() + ", named by"),
            withoutFollow.out.constData());
        const auto withFollow = run(ourProgram(), {"check", "--fail-on=hint", "--follow", urlOf(m_prom1Port)});
        QVERIFY2(withFollow.out.contains("1 Prometheus and 2 Alertmanagers") ||
                withFollow.err.contains("1 Prometheus and 2 Alertmanagers"),
            (withFollow.out + withFollow.err).constData());
    }

    /// Stops one Prometheus in the real pair and in its lab copy. The pair and the copy must each send exactly one
    /// notification. This test must run last, because it does not restart the stopped server.
    void clusterCopyNotifiesLikeRealPair()
    {
        for (const char* file : {"rules-a.yml", "rules-b.yml"})
            m_files[file].replace("ServerDown", "PeerDown").replace("for: 1m", "for: 5s");
        reload();
        QProcess clusterCopy;
        QByteArray output;
        connect(&clusterCopy, &QProcess::readyRead, this, [&] { output += clusterCopy.readAll(); });
        clusterCopy.setProcessChannelMode(QProcess::MergedChannels);
        clusterCopy.start(ourProgram(),
            {"run", "--speed=4", urlOf(m_prom1Port), urlOf(m_prom2Port), urlOf(m_am1Port), urlOf(m_am2Port)});
        QVERIFY2(eventually([&] { return output.count("has settled") == 2; }), output.constData());
        clusterCopy.write("stop prometheus-1\n");
        m_prometheus1.reset();
        const auto mentionsPeerDown = [](const QByteArray& body) { return body.contains("PeerDown"); };
        const auto countInCopy = [&] {
            const auto lines = output.split('\n');
            return std::ranges::count_if(lines, [&](const QByteArray& line) {
                return line.contains("receives a firing") && line.contains("PeerDown") &&
                    line.contains(local(m_prom1Port).toLatin1());
            });
        };
        const auto countInPair = [&] { return std::ranges::count_if(m_webhook.received, mentionsPeerDown); };
        QVERIFY2(eventually([&] { return countInCopy() > 0 && countInPair() > 0; }), output.constData());
        // Wait until a duplicate for PeerDown can no longer arrive. Each Alertmanager gets a later alert of its own.
        // Once that alert is notified, the Alertmanager's peer wait for PeerDown is over too.
        for (const int port : {m_am1Port, m_am2Port}) {
            QVERIFY(eventually([&] { return mentionsPeerDown(http(port, "GET", "/api/v2/alerts").body); }));
            QCOMPARE(
                post(port, "/api/v2/alerts", "[" + namedAlertJson("Later" + QByteArray::number(port)) + "]").status,
                200);
        }
        for (const int port : {m_am1Port, m_am2Port})
            QVERIFY(eventually([&] { return m_webhook.received.join().contains("Later" + QByteArray::number(port)); }));
        // The cluster copy prints when each peer wait starts, and the decision that follows.
        const auto hasCopyDecided = [&] {
            const auto waits = output.count("waits for its turn");
            return output.lastIndexOf("waits for its turn") >
                output.indexOf("PeerDown for " + local(m_prom1Port).toLatin1() + " fires") &&
                output.count("does not send") >= waits;
        };
        QVERIFY2(eventually([&] { return countInCopy() > 1 || hasCopyDecided(); }), output.constData());
        QVERIFY2(countInCopy() == 1 && countInPair() == 1, output.constData());
        clusterCopy.write("quit\n");
        QVERIFY(eventually([&] { return clusterCopy.state() == QProcess::NotRunning; }));
    }

private:
    static QString urlOf(int port) { return "http://" + local(port); }

    /// Returns the path of the program `name`, or an empty string if it is missing. `alertmanagerRelease` selects the
    /// Debian release to take it from: 0.25 is Debian 12 (Prometheus 2.42), 0.28 is Debian 13 (2.53), and 0.33 is sid
    /// (3.5).
    static QString findExecutable(const QString& name, const QString& alertmanagerRelease = comparedAlertmanager())
    {
        const auto folder =
            upstreamReleasesDir() + (alertmanagerRelease == "0.28" ? "/trixie/usr/bin" : "/sid/usr/bin");
        return alertmanagerRelease == "0.25" ? QStandardPaths::findExecutable(name)
                                             : QStandardPaths::findExecutable(name, {folder});
    }
    static QString otherRelease() { return comparedAlertmanager() == "0.33" ? "0.28" : "0.33"; }
    static bool areProgramsInstalled()
    {
        return !findExecutable("prometheus").isEmpty() && !findExecutable("prometheus-alertmanager").isEmpty() &&
            !findExecutable("prometheus-alertmanager", otherRelease()).isEmpty();
    }

    QByteArray withPorts(QByteArray text) const
    {
        const QList<QPair<QByteArray, int>> numbers{{"{p1}", m_prom1Port}, {"{p2}", m_prom2Port}, {"{am1}", m_am1Port},
            {"{am2}", m_am2Port}, {"{hook}", m_webhook.port()}};
        for (const auto& [name, number] : numbers)
            text.replace(name, QByteArray::number(number));
        return text;
    }

    void writeConfigFiles()
    {
        for (auto it = m_files.cbegin(); it != m_files.cend(); ++it)
            writeFile(m_folder.filePath(it.key()), it.value());
    }

    void startPair()
    {
        m_files["am1.yml"] = m_files["am2.yml"] = withPorts(alertmanagerYml);
        for (const auto& [file, replica] : {std::pair("p1.yml", "a"), std::pair("p2.yml", "b")}) {
            m_files[file] = withPorts(prometheusYml).replace("{replica}", replica);
            m_files[QString("rules-%1.yml").arg(replica)] = rulesYml;
        }
        writeConfigFiles();
        m_alertmanager1 = startAlertmanager("am1.yml", m_am1Port, m_gossip1Port, 0);
        m_alertmanager2 = startAlertmanager("am2.yml", m_am2Port, m_gossip2Port, m_gossip1Port);
        QVERIFY2(m_alertmanager1->isReady(m_am1Port) && m_alertmanager2->isReady(m_am2Port), m_alertmanager2->why());
        m_prometheus1 = startPrometheus("p1.yml", m_prom1Port);
        m_prometheus2 = startPrometheus("p2.yml", m_prom2Port);
        QVERIFY2(m_prometheus1->isReady(m_prom1Port) && m_prometheus2->isReady(m_prom2Port), m_prometheus2->why());
        for (const int port : {m_prom1Port, m_prom2Port, m_am1Port, m_am2Port}) {
            m_proxies.push_back(std::make_unique<ForwardedPort>(port));
            m_checkedUrls << urlOf(m_proxies.back()->port());
        }
    }

    void stopAll()
    {
        m_isolatedAlertmanager.reset();
        m_prometheus1.reset();
        m_prometheus2.reset();
        m_alertmanager1.reset();
        m_alertmanager2.reset();
        m_proxies.clear();
    }

    std::unique_ptr<Program> startAlertmanager(
        const QString& file, int webPort, int gossipPort, int peerPort, const QString& release = comparedAlertmanager())
    {
        QStringList flags{"--config.file=" + file, "--storage.path=" + file + ".data",
            "--web.listen-address=" + local(webPort), "--cluster.listen-address=" + local(gossipPort),
            "--cluster.gossip-interval=50ms", "--data.maintenance-interval=2s"};
        flags << lenientProbeFlags();
        if (peerPort != 0)
            flags << "--cluster.peer=" + local(peerPort);
        return std::make_unique<Program>(findExecutable("prometheus-alertmanager", release), flags, m_folder.path());
    }

    std::unique_ptr<Program> startPrometheus(const QString& file, int port)
    {
        return std::make_unique<Program>(findExecutable("prometheus"),
            QStringList{"--config.file=" + file, "--storage.tsdb.path=" + file + ".data",
                "--web.listen-address=" + local(port), "--web.enable-lifecycle", "--rules.alert.resend-delay=1s"},
            m_folder.path());
    }

    void startIsolatedAlertmanager()
    {
        m_files["am3.yml"] = m_files["am1.yml"];
        writeConfigFiles();
        const int gossipPort = freePort();
        m_isolatedPort = freePort();
        m_isolatedAlertmanager = startAlertmanager("am3.yml", m_isolatedPort, gossipPort, 0, otherRelease());
        QVERIFY2(m_isolatedAlertmanager->isReady(m_isolatedPort), m_isolatedAlertmanager->why());
        QCOMPARE(post(m_am1Port, "/api/v2/silences", hourSilenceJson()).status, 200);
        QByteArray alerts = "[" + namedAlertJson("Lone", 600);
        for (int i = 0; i < 8; ++i) // for a longer notification log
            alerts += "," + namedAlertJson("Other" + QByteArray::number(i));
        QCOMPARE(post(m_am1Port, "/api/v2/alerts", alerts + "]").status, 200);
        QCOMPARE(post(m_isolatedPort, "/api/v2/alerts", "[" + namedAlertJson("Here") + "]").status, 200);
    }

    void reload()
    {
        writeConfigFiles();
        for (const int port : {m_prom1Port, m_prom2Port, m_am1Port, m_am2Port})
            post(port, "/-/reload", {});
    }

    /// Runs `halab check` and returns each finding as "rule: message". Keeps the event loop running, because the
    /// requests pass through proxies in this process.
    QByteArrayList runCheck()
    {
        QProcess process;
        process.start(ourProgram(), QStringList{"check", "--format=json"} + m_checkedUrls);
        eventually([&] { return process.state() == QProcess::NotRunning; });
        const auto out = process.readAllStandardOutput();
        m_checkOutput = out + process.readAllStandardError();
        QByteArrayList findings;
        const auto items = QJsonDocument::fromJson(out)["findings"].toArray();
        for (const auto& item : items) {
            const auto finding = item.toObject();
            findings << (finding["rule"].toString() + ": " + finding["message"].toString()).toUtf8();
        }
        return out.isEmpty() ? QByteArrayList{"no answer"} : findings;
    }

    bool hasFinding(const char* rule, const char* message)
    {
        return missingFindings({{.expectedRule = rule, .expectedMessage = message}}).isEmpty();
    }

    /// Runs the check once and returns the expected findings that it did not report.
    QByteArrayList missingFindings(const Faults& faults)
    {
        const auto findings = runCheck();
        QByteArrayList out;
        for (const auto& fault : faults) {
            const auto matchesFault = [&](const QByteArray& finding) {
                return finding.startsWith(QByteArray(fault.expectedRule) + ": ") &&
                    finding.contains(fault.expectedMessage);
            };
            if (std::ranges::none_of(findings, matchesFault))
                out << QByteArray(fault.expectedRule) + ": " + fault.expectedMessage;
        }
        return out;
    }

    void waitForFindings(const Faults& faults)
    {
        QByteArrayList missing;
        const bool isFound = eventually([&] { return (missing = missingFindings(faults)).isEmpty(); }, 90'000);
        QVERIFY2(isFound, (missing.join('\n') + "\nis missing in\n" + m_checkOutput).constData());
    }

    /// Returns the silences, configurations and flags of the servers, to detect modifications.
    QByteArrayList captureServerState() const
    {
        QByteArrayList out;
        for (const int port : {m_am1Port, m_am2Port})
            out << http(port, "GET", "/api/v2/silences").body
                << http(port, "GET", "/api/v2/status").json()["config"]["original"].toString().toUtf8();
        for (const int port : {m_prom1Port, m_prom2Port})
            out << http(port, "GET", "/api/v1/status/config").body << http(port, "GET", "/api/v1/status/flags").body;
        return out;
    }

    QTemporaryDir m_folder;
    running_pair_test::RecordingWebhook m_webhook;
    int m_prom1Port = freePort(), m_prom2Port = freePort(), m_am1Port = freePort(), m_am2Port = freePort();
    int m_gossip1Port = freePort(), m_gossip2Port = freePort(), m_isolatedPort = 0;
    QMap<QString, QByteArray> m_files; ///< Configuration file contents, by file name.
    std::unique_ptr<Program> m_alertmanager1, m_alertmanager2, m_prometheus1, m_prometheus2, m_isolatedAlertmanager;
    /// One recording proxy per server: first the two Prometheus servers, then the two Alertmanagers.
    std::vector<std::unique_ptr<ForwardedPort>> m_proxies;
    QStringList m_checkedUrls;
    QByteArray m_checkOutput;
};

HALAB_REAL_TIME_TEST(RunningPairTest, "running_pair")

#include "running_pair_test.moc"
