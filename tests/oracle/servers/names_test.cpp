// Tests how the real programs and ours handle a host name whose address changes, and a host name with several
// addresses. Each program runs in a private mount namespace with a test file as /etc/hosts.

#include "oracle/mail_sink.h"
#include "oracle/raw_server.h"
#include "support/real_time.h"

#include <array>

using namespace halab::test;

class HostNamesOracleTest : public QObject {
    Q_OBJECT

    /// Starts `program` with the file `hosts` mounted over /etc/hosts.
    static std::unique_ptr<Program> startWithHostsFile(
        const QString& hosts, const QString& program, const QStringList& arguments, const QString& folder)
    {
        return std::make_unique<Program>("unshare",
            QStringList{"-rm", "sh", "-c", "mount --bind \"$0\" /etc/hosts && exec \"$@\"", hosts, program} + arguments,
            folder);
    }

    static QByteArray firstTargetHealth(int port)
    {
        return http(port, "GET", "/api/v1/targets").json()["data"]["activeTargets"][0]["health"].toString().toUtf8();
    }

    static int failedScrapeCount(int port)
    {
        const auto query = QByteArray("count_over_time(up[1h]) - sum_over_time(up[1h])").toPercentEncoding();
        return http(port, "GET", "/api/v1/query?query=" + query)
            .json()["data"]["result"][0]["value"][1]
            .toString()
            .toInt();
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus").isEmpty() || findInstalledProgram("prometheus-alertmanager").isEmpty())
            QSKIP("needs prometheus and prometheus-alertmanager on the PATH");
        if (run("unshare", {"-rm", "mount", "--bind", "/etc/hosts", "/etc/hosts"}).code != 0)
            QSKIP("needs a system that lets its users have mounts of their own");
    }

    /// Prometheus must keep scraping a target whose host name resolves to a new IP address, as it does when a container
    /// restarts.
    void followsTargetToNewAddress()
    {
        QTemporaryDir folder;
        const auto hosts = folder.filePath("hosts");
        writeFile(hosts, "127.0.0.11 exporter.test\n");
        const auto respond = [](const RawRequest&) {
            return QByteArray("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\na 1\n");
        };
        auto server = std::make_unique<RawServer>(respond, QHostAddress("127.0.0.11"));
        const int targetPort = server->port();
        writeFile(folder.filePath("p.yml"),
            "global: {scrape_interval: 1s}\nscrape_configs: [{job_name: a, static_configs: [{targets: "
            "['exporter.test:" +
                QByteArray::number(targetPort) + "']}]}]\n");
        const std::array ports{freePort(), freePort()};
        std::array<std::unique_ptr<Program>, 2> programs;
        for (std::size_t i = 0; i < 2; ++i)
            programs[i] = startWithHostsFile(hosts, i == 0 ? findInstalledProgram("prometheus") : ourProgram(),
                QStringList(i == 0 ? QStringList() : QStringList("prometheus")) +
                    QStringList{"--config.file=p.yml", "--storage.tsdb.path=data" + QString::number(i),
                        "--web.listen-address=" + local(ports[i])},
                folder.path());
        for (std::size_t i = 0; i < 2; ++i)
            QVERIFY2(eventually([&] { return firstTargetHealth(ports[i]) == "up"; }), programs[i]->why());
        server.reset();
        for (std::size_t i = 0; i < 2; ++i)
            QVERIFY(eventually([&] { return firstTargetHealth(ports[i]) == "down"; }));

        writeFile(hosts, "127.0.0.12 exporter.test\n"); // overwritten in place, as the bind mount requires
        server = std::make_unique<RawServer>(respond, QHostAddress("127.0.0.12"), targetPort);
        const std::array before{failedScrapeCount(ports[0]), failedScrapeCount(ports[1])};
        for (std::size_t i = 0; i < 2; ++i) {
            QVERIFY2(eventually([&] { return firstTargetHealth(ports[i]) == "up"; }), programs[i]->why());
            // A program that cached the address for a minute would fail sixty scrapes.
            QVERIFY(failedScrapeCount(ports[i]) - before[i] < 30);
        }
    }

    void triesEachSmarthostAddress_data()
    {
        QTest::addColumn<QString>("listenAddress");
        QTest::newRow("the first is down") << "127.0.0.22";
        QTest::newRow("the second is down") << "127.0.0.21";
    }
    void triesEachSmarthostAddress()
    {
        QFETCH(QString, listenAddress);
        for (const bool isReal : {true, false}) {
            const MailSink sink({}, {}, {}, QHostAddress(listenAddress));
            QTemporaryDir folder;
            writeFile(folder.filePath("hosts"), "127.0.0.21 mail.test\n127.0.0.22 mail.test\n");
            writeFile(folder.filePath("am.yml"),
                "route: {receiver: m, group_wait: 1ms}\nreceivers: [{name: m, email_configs: [{to: a@x, from: b@x, "
                "require_tls: false, smarthost: 'mail.test:" +
                    QByteArray::number(sink.serverPort()) + "'}]}]\n");
            const int port = freePort();
            QStringList arguments{"--config.file=am.yml", "--storage.path=data", "--web.listen-address=" + local(port),
                "--cluster.listen-address="};
            if (!isReal)
                arguments.prepend("alertmanager");
            const auto program = startWithHostsFile(folder.filePath("hosts"),
                isReal ? findInstalledProgram("prometheus-alertmanager") : ourProgram(), arguments, folder.path());
            QVERIFY2(program->isReady(port), program->why());
            post(port, "/api/v2/alerts", R"([{"labels":{"alertname":"Down"}}])");
            const auto hasMailArrived = [&] {
                return !sink.dialogues().empty() && !sink.dialogues()[0]->messages.isEmpty();
            };
            QVERIFY2(eventually(hasMailArrived), program->why());
            QVERIFY2(!program->log().contains("Notify attempt failed"), program->why()); // the first attempt succeeded
        }
    }
};

HALAB_REAL_TIME_TEST(HostNamesOracleTest, "names")
#include "names_test.moc"
