// Tests `halab check` against a live HA pair of real programs, through proxies that record the requests. A healthy pair
// gets no findings, and each injected fault gets its specific one. A lab copy of the cluster must notify as the pair
// does.

#include "oracle/cluster_signs.h"
#include "oracle/forwarded_port.h"
#include "oracle/running_pair_files.h"
#include "support/real_time.h"

#include <QtTest>

#include <algorithm>
#include <memory>
#include <vector>

using namespace halab::test;
using namespace halab::test::running_pair;

namespace running_pair_test {

/// A webhook receiver that stores each request and responds with `status`.
class Hook {
public:
    Hook()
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

    /// A fault that is injected by replacing `before` with `after` in the files matching `filePattern`, and the finding
    /// expected for it.
    struct Fault {
        const char *file = "", *before = "", *after = "", *rule, *says;
    };
    using Faults = std::vector<Fault>;

private Q_SLOTS:
    void initTestCase()
    {
        if (!isThere())
            QSKIP("the real programs are not installed");
        begin();
    }
    void cleanupTestCase() { endAll(); }

    /// Also verifies that the check sends only GET requests and changes no state.
    void aSoundPairHasNoFinding()
    {
        for (const int port : {m_p1, m_p2}) // most rules apply only once alerts were sent
            QVERIFY(eventually([&] { return metricSum(port, "prometheus_notifications_sent_total") > 0; }));
        QVERIFY2(eventually([&] { return found().isEmpty(); }, 120'000), m_said.constData());
        const auto before = state();
        QCOMPARE(found().join('\n'), QByteArray());
        QCOMPARE(state(), before);
        int count = 0;
        for (const auto& port : m_ports)
            for (const auto& request : port->requests()) {
                ++count;
                QVERIFY2(request.startsWith("GET "), request.constData());
            }
        QVERIFY(count > 20);
    }

    /// Independent faults are injected together, because each run of the check is slow.
    void faults_data()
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
    void faults()
    {
        QFETCH(const Faults, faults);
        const auto filesNow = m_files;
        for (const auto& fault : faults)
            for (auto one = m_files.begin(); one != m_files.end(); ++one)
                if (QRegularExpression::fromWildcard(QString(fault.file)).match(one.key()).hasMatch()) {
                    QVERIFY2(one.value().contains(filled(fault.before)), one.value().constData());
                    one.value().replace(filled(fault.before), filled(fault.after));
                }
        reload();
        expect(faults);
        m_files = filesNow;
        reload();
    }

    /// Adds an Alertmanager of another release that has no peers configured.
    void aMemberApart()
    {
        beginApart();
        const auto usual = m_asked;
        m_asked = {address(m_ports.at(0)->port()), address(m_ports.at(2)->port()), address(m_apartPort)};
        expect({{.rule = "cluster-not-connected", .says = "in its cluster, so each of them sends every notification"},
            {.rule = "silences-differ", .says = "The silence {a=\"b\"} is active on"},
            {.rule = "alert-on-one-alertmanager", .says = "has the alert {alertname="},
            {.rule = "releases-differ", .says = "They may decide differently"},
            {.rule = "notification-logs-differ", .says = "The notification log of"}});
        m_asked = usual;
    }

    void notificationsThatFail()
    {
        m_hook.status = "400 Bad Request";
        for (const int port : {m_am1, m_am2})
            QCOMPARE(post(port, "/api/v2/alerts", "[" + alert("Refused") + "]").status, 200);
        QVERIFY2(
            eventually([&] { return has("notifications-fail", "could not deliver"); }, 90'000), m_said.constData());
        m_hook.status = "200 OK";
    }

    void aClockThatIsAhead()
    {
        m_ports.at(1)->secondsAhead = 90;
        QVERIFY2(has("clocks-differ", "ahead of the clock of"), m_said.constData());
        m_ports.at(1)->secondsAhead = 0;
    }

    /// The finding must not reveal the password in the URL.
    void aServerThatIsDown()
    {
        const auto usual = m_asked;
        m_asked.last() = "http://user:hunter2@127.0.0.1:1";
        QVERIFY2(has("cannot-be-asked", "connection refused"), m_said.constData());
        QVERIFY(!m_said.contains("hunter2"));
        m_asked = usual;
    }

    /// One address is enough if the other servers can be discovered from it.
    void theOthersAreFound()
    {
        const auto first = run(ourProgram(), {"check", "--fail-on=hint", address(m_p1)});
        QVERIFY2(first.out.contains("http://" + local(m_am2).toLatin1() + ", named by"), first.out.constData());
        const auto all = run(ourProgram(), {"check", "--fail-on=hint", "--follow", address(m_p1)});
        QVERIFY2(all.out.contains("1 Prometheus and 2 Alertmanagers") ||
                all.err.contains("1 Prometheus and 2 Alertmanagers"),
            (all.out + all.err).constData());
    }

    /// Stops a Prometheus in both the pair and its lab copy, and expects one notification from each. Must run last,
    /// because that server is not restarted.
    void theTwinNotifiesAsThePair()
    {
        for (const char* file : {"rules-a.yml", "rules-b.yml"})
            m_files[file].replace("ServerDown", "PeerDown").replace("for: 1m", "for: 5s");
        reload();
        QProcess twin;
        QByteArray said;
        connect(&twin, &QProcess::readyRead, this, [&] { said += twin.readAll(); });
        twin.setProcessChannelMode(QProcess::MergedChannels);
        twin.start(ourProgram(), {"run", "--speed=4", address(m_p1), address(m_p2), address(m_am1), address(m_am2)});
        QVERIFY2(eventually([&] { return said.count("has settled") == 2; }), said.constData());
        twin.write("stop prometheus-1\n");
        m_third.reset();
        const auto isOfPair = [](const QByteArray& one) { return one.contains("PeerDown"); };
        const auto inTwin = [&] {
            const auto lines = said.split('\n');
            return std::ranges::count_if(lines, [&](const QByteArray& one) {
                return one.contains("receives a firing") && one.contains("PeerDown") &&
                    one.contains(local(m_p1).toLatin1());
            });
        };
        const auto inPair = [&] { return std::ranges::count_if(m_hook.received, isOfPair); };
        QVERIFY2(eventually([&] { return inTwin() > 0 && inPair() > 0; }), said.constData());
        // Once an Alertmanager notifies about a later alert that only it received, its peer wait for PeerDown is over.
        for (const int port : {m_am1, m_am2}) {
            QVERIFY(eventually([&] { return isOfPair(http(port, "GET", "/api/v2/alerts").body); }));
            QCOMPARE(post(port, "/api/v2/alerts", "[" + alert("Later" + QByteArray::number(port)) + "]").status, 200);
        }
        for (const int port : {m_am1, m_am2})
            QVERIFY(eventually([&] { return m_hook.received.join().contains("Later" + QByteArray::number(port)); }));
        // The cluster copy prints when each peer wait starts, and the decision that follows.
        const auto hasTwinDecided = [&] {
            const auto waits = said.count("waits for its turn");
            return said.lastIndexOf("waits for its turn") >
                said.indexOf("PeerDown for " + local(m_p1).toLatin1() + " fires") &&
                said.count("does not send") >= waits;
        };
        QVERIFY2(eventually([&] { return inTwin() > 1 || hasTwinDecided(); }), said.constData());
        QVERIFY2(inTwin() == 1 && inPair() == 1, said.constData());
        twin.write("quit\n");
        QVERIFY(eventually([&] { return twin.state() == QProcess::NotRunning; }));
    }

private:
    static QString address(int port) { return "http://" + local(port); }

    /// Returns the path of `name` from the Debian release that has the given Alertmanager version. Debian 12 has 0.25
    /// and Prometheus 2.42, Debian 13 has 0.28 and 2.53, and sid has 0.33 and 3.5.
    static QString program(const QString& name, const QString& alertmanager = comparedAlertmanager())
    {
        const auto folder = unpackedOriginals() + (alertmanager == "0.28" ? "/trixie/usr/bin" : "/sid/usr/bin");
        return alertmanager == "0.25" ? QStandardPaths::findExecutable(name)
                                      : QStandardPaths::findExecutable(name, {folder});
    }
    static QString otherRelease() { return comparedAlertmanager() == "0.33" ? "0.28" : "0.33"; }
    static bool isThere()
    {
        return !program("prometheus").isEmpty() && !program("prometheus-alertmanager").isEmpty() &&
            !program("prometheus-alertmanager", otherRelease()).isEmpty();
    }

    QByteArray filled(QByteArray text) const
    {
        const QList<QPair<QByteArray, int>> numbers{
            {"{p1}", m_p1}, {"{p2}", m_p2}, {"{am1}", m_am1}, {"{am2}", m_am2}, {"{hook}", m_hook.port()}};
        for (const auto& [name, number] : numbers)
            text.replace(name, QByteArray::number(number));
        return text;
    }

    void writeAll()
    {
        for (auto one = m_files.cbegin(); one != m_files.cend(); ++one)
            writeFile(m_folder.filePath(one.key()), one.value());
    }

    void begin()
    {
        m_files["am1.yml"] = m_files["am2.yml"] = filled(alertmanagerYml);
        for (const auto& [file, replica] : {std::pair("p1.yml", "a"), std::pair("p2.yml", "b")}) {
            m_files[file] = filled(prometheusYml).replace("{replica}", replica);
            m_files[QString("rules-%1.yml").arg(replica)] = rules;
        }
        writeAll();
        m_first = alertmanager("am1.yml", m_am1, m_gossip1, 0);
        m_second = alertmanager("am2.yml", m_am2, m_gossip2, m_gossip1);
        QVERIFY2(m_first->isReady(m_am1) && m_second->isReady(m_am2), m_second->why());
        m_third = prometheus("p1.yml", m_p1);
        m_fourth = prometheus("p2.yml", m_p2);
        QVERIFY2(m_third->isReady(m_p1) && m_fourth->isReady(m_p2), m_fourth->why());
        for (const int port : {m_p1, m_p2, m_am1, m_am2}) {
            m_ports.push_back(std::make_unique<ForwardedPort>(port));
            m_asked << address(m_ports.back()->port());
        }
    }

    void endAll()
    {
        m_apart.reset();
        m_third.reset();
        m_fourth.reset();
        m_first.reset();
        m_second.reset();
        m_ports.clear();
    }

    std::unique_ptr<Program> alertmanager(
        const QString& file, int web, int gossip, int peer, const QString& release = comparedAlertmanager())
    {
        QStringList flags{"--config.file=" + file, "--storage.path=" + file + ".data",
            "--web.listen-address=" + local(web), "--cluster.listen-address=" + local(gossip),
            "--cluster.gossip-interval=50ms", "--data.maintenance-interval=2s"};
        flags << patientProbes();
        if (peer != 0)
            flags << "--cluster.peer=" + local(peer);
        return std::make_unique<Program>(program("prometheus-alertmanager", release), flags, m_folder.path());
    }

    std::unique_ptr<Program> prometheus(const QString& file, int port)
    {
        return std::make_unique<Program>(program("prometheus"),
            QStringList{"--config.file=" + file, "--storage.tsdb.path=" + file + ".data",
                "--web.listen-address=" + local(port), "--web.enable-lifecycle", "--rules.alert.resend-delay=1s"},
            m_folder.path());
    }

    void beginApart()
    {
        m_files["am3.yml"] = m_files["am1.yml"];
        writeAll();
        const int gossip = freePort();
        m_apartPort = freePort();
        m_apart = alertmanager("am3.yml", m_apartPort, gossip, 0, otherRelease());
        QVERIFY2(m_apart->isReady(m_apartPort), m_apart->why());
        QCOMPARE(post(m_am1, "/api/v2/silences", silence()).status, 200);
        QByteArray alerts = "[" + alert("Lone", 600);
        for (int i = 0; i < 8; ++i) // for a longer notification log
            alerts += "," + alert("Other" + QByteArray::number(i));
        QCOMPARE(post(m_am1, "/api/v2/alerts", alerts + "]").status, 200);
        QCOMPARE(post(m_apartPort, "/api/v2/alerts", "[" + alert("Here") + "]").status, 200);
    }

    void reload()
    {
        writeAll();
        for (const int port : {m_p1, m_p2, m_am1, m_am2})
            post(port, "/-/reload", {});
    }

    /// Runs `halab check` and returns each finding as "rule: message". Keeps the event loop running, because the
    /// requests pass through proxies in this process.
    QByteArrayList found()
    {
        QProcess process;
        process.start(ourProgram(), QStringList{"check", "--format=json"} + m_asked);
        eventually([&] { return process.state() == QProcess::NotRunning; });
        const auto out = process.readAllStandardOutput();
        m_said = out + process.readAllStandardError();
        QByteArrayList findings;
        const auto all = QJsonDocument::fromJson(out)["findings"].toArray();
        for (const auto& one : all) {
            const auto finding = one.toObject();
            findings << (finding["rule"].toString() + ": " + finding["message"].toString()).toUtf8();
        }
        return out.isEmpty() ? QByteArrayList{"no answer"} : findings;
    }

    bool has(const char* rule, const char* says) { return missingOf({{.rule = rule, .says = says}}).isEmpty(); }

    /// Runs the check once and returns the expected findings that it did not report.
    QByteArrayList missingOf(const Faults& faults)
    {
        const auto all = found();
        QByteArrayList out;
        for (const auto& fault : faults) {
            const auto isIt = [&](const QByteArray& one) {
                return one.startsWith(QByteArray(fault.rule) + ": ") && one.contains(fault.says);
            };
            if (std::ranges::none_of(all, isIt))
                out << QByteArray(fault.rule) + ": " + fault.says;
        }
        return out;
    }

    void expect(const Faults& faults)
    {
        QByteArrayList missing;
        const bool isFound = eventually([&] { return (missing = missingOf(faults)).isEmpty(); }, 90'000);
        QVERIFY2(isFound, (missing.join('\n') + "\nis missing in\n" + m_said).constData());
    }

    /// Returns the silences, configurations and flags of the servers, to detect modifications.
    QByteArrayList state() const
    {
        QByteArrayList out;
        for (const int port : {m_am1, m_am2})
            out << http(port, "GET", "/api/v2/silences").body
                << http(port, "GET", "/api/v2/status").json()["config"]["original"].toString().toUtf8();
        for (const int port : {m_p1, m_p2})
            out << http(port, "GET", "/api/v1/status/config").body << http(port, "GET", "/api/v1/status/flags").body;
        return out;
    }

    QTemporaryDir m_folder;
    running_pair_test::Hook m_hook;
    int m_p1 = freePort(), m_p2 = freePort(), m_am1 = freePort(), m_am2 = freePort();
    int m_gossip1 = freePort(), m_gossip2 = freePort(), m_apartPort = 0;
    QMap<QString, QByteArray> m_files; ///< Configuration file contents, by file name.
    std::unique_ptr<Program> m_first, m_second, m_third, m_fourth, m_apart;
    /// For the two Prometheus servers, then the two Alertmanagers.
    std::vector<std::unique_ptr<ForwardedPort>> m_ports;
    QStringList m_asked;
    QByteArray m_said;
};

HALAB_REAL_TIME_TEST(RunningPairTest, "running_pair")

#include "running_pair_test.moc"
