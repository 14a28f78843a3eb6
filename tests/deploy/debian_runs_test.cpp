// Runs the unmodified Debian export, once with our servers and once with Debian's packages. The exported files are
// bind-mounted over /etc/prometheus and /etc/hosts. A shell script replaces systemd. Each machine is an address in
// 127.0.0.0/8.

#include "deploy/export_support.h"
#include "oracle/processes.h"
#include "support/real_time.h"

#include <algorithm>
#include <array>
#include <memory>

using namespace halab::test;

namespace {

/// Returns a lab built from conf/high_availability, with intervals shortened for the test.
halab::test::FileTextsByPath shortIntervalLabFiles()
{
    const auto readConfig = [](const QString& name) {
        QFile file(sourceFolder() + "/conf/high_availability/" + name);
        if (!file.open(QIODevice::ReadOnly))
            qFatal("cannot read %s", qPrintable(file.fileName()));
        return file.readAll();
    };
    return {{"lab.yaml", R"(topology:
  defaults:
    alertmanager: {files: {/etc/alertmanager/config.yml: alertmanager.yml}, args: {config.file: /etc/alertmanager/config.yml}}
    prometheus:
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml}
  nodes:
    alertmanager-1: {kind: alertmanager}
    alertmanager-2: {kind: alertmanager}
    prometheus-1: {kind: prometheus}
    prometheus-2: {kind: prometheus}
    webhook: {kind: receiver}
)"},
        {"alertmanager.yml", readConfig("alertmanager.yml").replace("group_wait: 10s", "group_wait: 1s").toStdString()},
        {"prometheus.yml",
            readConfig("prometheus.yml")
                .replace("scrape_interval: 30s", "scrape_interval: 1s")
                .replace("timeout: 10s", "timeout: 1s")
                .toStdString()},
        {"rules.yml", readConfig("rules.yml").replace("for: 1m", "for: 3s").toStdString()}};
}

/// Replaces systemd: mounts the machine's files, loads its environment file, and execs the server.
constexpr char startServiceScript[] = R"(set -e
mount --bind "$1/etc/prometheus" /etc/prometheus
mount --bind "$2" /etc/hosts
mount --bind "$3" /var/lib/prometheus
set -a
. "$1/etc/default/$4"
set +a
shift 4
exec "$@" $ARGS)";

/// Sends a GET request, or a POST if `json` is not empty, and returns the raw response. Returns an empty array if it
/// cannot connect.
QByteArray sendHttpRequest(const QString& host, quint16 port, const QByteArray& target, const QByteArray& json = {})
{
    QTcpSocket socket;
    socket.connectToHost(host, port);
    constexpr int deadline = 30'000;
    if (!socket.waitForConnected(deadline))
        return {};
    socket.write((json.isEmpty() ? "GET " : "POST ") + target + " HTTP/1.0\r\nHost: " + host.toUtf8() +
        "\r\nContent-Type: application/json\r\nContent-Length: " + QByteArray::number(json.size()) + "\r\n\r\n" + json);
    while (socket.state() == QAbstractSocket::ConnectedState && socket.waitForReadyRead(deadline)) { }
    return socket.readAll();
}

} // namespace

class DebianRunsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (run("unshare", {"--mount", "sh", "-c", "mount --bind /etc/hosts /etc/hosts"}).code != 0)
            QSKIP("mounts of its own need a right that this test has not");
        for (const char* folder : {"/etc/prometheus", "/var/lib/prometheus"})
            if (!QDir(folder).exists())
                QSKIP("the packages prometheus and prometheus-alertmanager are not installed");
    }

    void stoppingOnePrometheusSendsOneNotification_data()
    {
        QTest::addColumn<QStringList>("prometheus");
        QTest::addColumn<QStringList>("alertmanager");
        // These paths are the built-in defaults of the packaged binaries.
        QTest::newRow("ours") << QStringList{ourProgram(), "prometheus", "--config.file=/etc/prometheus/prometheus.yml",
                                     "--storage.tsdb.path=/var/lib/prometheus/metrics2/"}
                              << QStringList{ourProgram(), "alertmanager",
                                     "--config.file=/etc/prometheus/alertmanager.yml",
                                     "--storage.path=/var/lib/prometheus/alertmanager/"};
        QTest::newRow("the packages'") << QStringList{findInstalledProgram("prometheus")}
                                       << QStringList{findInstalledProgram("prometheus-alertmanager")};
    }
    void stoppingOnePrometheusSendsOneNotification()
    {
        QFETCH(QStringList, prometheus);
        QFETCH(QStringList, alertmanager);
        if (prometheus.front().isEmpty() || alertmanager.front().isEmpty())
            QSKIP("prometheus 2.42 and prometheus-alertmanager 0.25 are not installed");
        const QTemporaryDir folder;
        const auto tempPath = [&](const QString& name) { return folder.filePath(name); };
        writeTexts(shortIntervalLabFiles(), tempPath("lab"));
        const int port = freePort(), heartbeatPort = freePort();
        const auto written = run(ourProgram(),
            {"export", tempPath("lab"), "--target=debian", "--timings=lab", "--machine=" + m_machineAddresses[0],
                "--machine=" + m_machineAddresses[1], "--notifications=http://" + local(port) + "/",
                "--heartbeat=http://" + local(heartbeatPort) + "/", "--no-trial", "--to=" + tempPath("export")});
        QVERIFY2(written.code == 0, written.err.constData());

        halab::test::Program receiver(ourProgram(), {"receiver", "--web.listen-address=" + local(port)});
        halab::test::Program heartbeatReceiver(
            ourProgram(), {"receiver", "--web.listen-address=" + local(heartbeatPort)});
        QFile hosts(tempPath("export/hosts"));
        QVERIFY(hosts.open(QIODevice::ReadOnly));
        writeFile(tempPath("hosts"), "127.0.0.1 localhost\n" + hosts.readAll());
        std::array<std::unique_ptr<halab::test::Program>, 2> alertmanagerProcesses, prometheusProcesses;
        const auto startService = [&](std::size_t i, const char* service, const QStringList& program) {
            const auto machine = tempPath("export/machine-" + QString::number(i + 1));
            const auto data = tempPath("data-" + QString::number(i + 1));
            return std::make_unique<halab::test::Program>("unshare",
                QStringList{
                    "--mount", "sh", "-c", startServiceScript, "sh", machine, tempPath("hosts"), data, service} +
                    program);
        };
        for (const std::size_t i : {0U, 1U}) {
            QVERIFY(QDir().mkpath(tempPath("data-" + QString::number(i + 1) + "/metrics2")));
            QVERIFY(QDir().mkpath(tempPath("data-" + QString::number(i + 1) + "/alertmanager")));
            alertmanagerProcesses[i] = startService(i, "prometheus-alertmanager", alertmanager);
        }
        // An alert that reaches no Alertmanager is only resent after the resend delay, which defaults to one minute.
        prometheus << "--rules.alert.resend-delay=15s";
        for (const std::size_t i : {0U, 1U})
            QVERIFY2(
                eventually(
                    [&] { return sendHttpRequest(m_machineAddresses[i], 9093, "/-/ready").contains(" 200 "); }, 60'000),
                alertmanagerProcesses[i]->why());
        for (const std::size_t i : {0U, 1U})
            prometheusProcesses[i] = startService(i, "prometheus", prometheus);
        const auto isMachineReady = [&](std::size_t i) {
            return sendHttpRequest(m_machineAddresses[i], 9090, "/api/v1/query?query=count(up==1)").contains("\"4\"") &&
                sendHttpRequest(m_machineAddresses[i], 9093, "/api/v2/status").contains("\"status\":\"ready\"");
        };
        for (const std::size_t i : {0U, 1U})
            QVERIFY2(eventually([&] { return isMachineReady(i); }, 60'000),
                (prometheusProcesses[i]->log() + alertmanagerProcesses[i]->log()).constData());
        QVERIFY(
            sendHttpRequest(m_machineAddresses[1], 9090, "/federate?match[]=up").contains("replica=\"prometheus-2\""));

        QVERIFY(prometheusProcesses[1]->stop());
        QVERIFY2(eventually([&] { return !receivedNotifications(port).isEmpty(); }, 60'000),
            (prometheusProcesses[0]->log() + alertmanagerProcesses[0]->log()).constData());
        // A duplicate could still arrive during the second Alertmanager's peer wait of 15 s. To wait that out, post a
        // different marker alert to each Alertmanager. Once both markers have been notified, the peer waits for the
        // earlier alert are over.
        for (const auto& machine : m_machineAddresses) {
            const auto marker = QString(R"([{"labels":{"alertname":"Marker","job":"%1","instance":"marker"}}])");
            QVERIFY(sendHttpRequest(machine, 9093, "/api/v2/alerts", marker.arg(machine).toUtf8()).contains(" 200 "));
        }
        QVERIFY2(eventually([&] { return receivedNotifications(port).count("firing marker") >= 2; }, 60'000),
            (alertmanagerProcesses[0]->log() + alertmanagerProcesses[1]->log()).constData());
        auto notifications = receivedNotifications(port);
        notifications.sort();
        QCOMPARE(notifications, (QStringList{"firing marker", "firing marker", "firing prometheus-2:9090"}));
        // A newly started Prometheus has not discovered any Alertmanager yet, so the first heartbeat to arrive is a
        // resend.
        QVERIFY2(eventually([&] { return receivedNotifications(heartbeatPort).contains("firing "); }, 120'000),
            "no heartbeat");
    }

private:
    /// Returns "STATUS INSTANCE" for each notification at the receiver on `port`, e.g. "firing prometheus-2:9090".
    /// INSTANCE comes from the notification's first alert.
    static QStringList receivedNotifications(int port)
    {
        QStringList out;
        for (const QJsonValue notification : halab::test::http(port, "GET", "/api/notifications").json().array())
            out << notification["status"].toString() + " " + notification["alerts"][0]["labels"]["instance"].toString();
        return out;
    }

    const std::array<QString, 2> m_machineAddresses{"127.83.7.11", "127.83.7.12"};
};

HALAB_REAL_TIME_TEST(DebianRunsTest, "debian_runs")
#include "debian_runs_test.moc"
