// Runs the unmodified Debian export, once with our servers and once with Debian's packages. The exported files are
// bind-mounted over /etc/prometheus. A shell script replaces systemd. Each machine is an address in
// 127.0.0.0/8.

#include "deploy/production_pair.h"
#include "oracle/processes.h"
#include "support/real_time.h"

#include <algorithm>
#include <array>
#include <memory>
#include <vector>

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

/// The bcrypt hash of the password "lighthouse".
constexpr char securedPairHash[] = "$2b$04$abcdefghijklmnopqrstuuEGbgdhRZjSsoMYY0uAr685IX/kS.7VC";

/// Returns a Compose deployment with TLS and passwords on all web ports, and TLS for gossip.
FileTextsByPath securedPairFiles()
{
    const std::string certificate = "cert_file: pair.pem, key_file: pair.key";
    auto files = composePairFiles(
        {.prometheusFlags = ", '--web.config.file=/etc/prometheus/web.yml', '--rules.alert.resend-delay=2s'",
            .alertmanagerFlags = ", '--web.config.file=/etc/alertmanager/web.yml', '--cluster.peer-timeout=3s', "
                                 "'--cluster.tls-config=/etc/alertmanager/mesh.yml'",
            .prometheusConfig = R"(global: {scrape_interval: 1s}
rule_files: [rules.yml]
alerting:
  alertmanagers:
  - scheme: https
    tls_config: {ca_file: pair.pem}
    basic_auth: {username: keeper, password: lighthouse}
    static_configs: [{targets: ['alertmanager-1:9093']}]
)",
            .alertmanagerConfig = "route: {receiver: crew, group_by: [alertname], group_wait: 1s}\nreceivers:\n- name: "
                                  "crew\n  webhook_configs: [{url: 'http://webhook:8080/'}]\n",
            .rules = "groups: [{name: a, rules: [{alert: Gone, for: 10s, expr: 'up{instance=~\".*:9090\"} == 0 and "
                     "max_over_time(up[1h]) == 1'}]}]\n"});
    files["conf/web.yml"] =
        "tls_server_config: {" + certificate + "}\nbasic_auth_users:\n  keeper: " + securedPairHash + "\n";
    files["conf/mesh.yml"] =
        "tls_server_config: {" + certificate + "}\ntls_client_config: {" + certificate + ", ca_file: pair.pem}\n";
    return files;
}

/// Replaces systemd: mounts the machine's files, loads its environment file, and execs the server. The overlays supply
/// the mount points, which the packages would have created.
constexpr char startServiceScript[] = R"(set -e
mkdir -p "$1/var/lib/prometheus"
for folder in /etc /var/lib; do mount -t overlay overlay -o "lowerdir=$1$folder:$folder" $folder; done
mount --bind "$1/etc/prometheus" /etc/prometheus
mount --bind "$2" /var/lib/prometheus
set -a
. "$1/etc/default/$3"
set +a
shift 3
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
        std::array<std::unique_ptr<halab::test::Program>, 2> alertmanagerProcesses, prometheusProcesses;
        const auto startService = [&](std::size_t i, const char* service, const QStringList& program) {
            const auto machine = tempPath("export/machine-" + QString::number(i + 1));
            const auto data = tempPath("data-" + QString::number(i + 1));
            return std::make_unique<halab::test::Program>("unshare",
                QStringList{"--mount", "sh", "-c", startServiceScript, "sh", machine, data, service} + program);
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

    void securedPairSendsOneNotificationWhenMachineDies()
    {
        for (const char* program : {"prometheus", "prometheus-alertmanager", "amtool", "openssl", "curl"})
            if (findInstalledProgram(program).isEmpty())
                QSKIP(qPrintable(program + QString(" is not installed")));
        const QTemporaryDir folder;
        const QString certificate = folder.filePath("pair.pem"), key = folder.filePath("pair.key");
        QCOMPARE(run("openssl",
                     {"req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj",
                         "/CN=pair", "-keyout", key, "-out", certificate, "-addext",
                         "subjectAltName=IP:" + m_machineAddresses[0] + ",IP:" + m_machineAddresses[1]})
                     .code,
            0);
        const int port = freePort(), heartbeatPort = freePort();
        const auto exported = exportFiles(securedPairFiles(), "debian",
            {.machineAddresses = {m_machineAddresses[0].toStdString(), m_machineAddresses[1].toStdString()},
                .notificationUrl = "http://" + local(port).toStdString() + "/",
                .heartbeatUrl = "http://" + local(heartbeatPort).toStdString() + "/"})
                                  .value();

        auto files = textsOf(exported); // Fill in the secrets, as the README says.
        for (auto& [path, text] : files)
            halab::replaceAll(text, "REPLACE-ME", securedPairHash);
        for (const std::string& path : requestedSecretFiles(exported)) {
            std::string text = "lighthouse";
            if (path.ends_with(".yml"))
                text = "{basic_auth: {username: keeper, password: lighthouse}, tls_config: {ca_file: " +
                    certificate.toStdString() + "}}";
            else if (!path.contains("password"))
                text = run("cat", {path.contains(".key") ? key : certificate}).out.toStdString();
            const std::string installed = path.starts_with('/') ? path : "/etc/prometheus/" + path;
            files["machine-1" + installed] = files["machine-2" + installed] = text;
        }
        files["machine-1/data/keep"] = files["machine-2/data/keep"] = "";
        writeTexts(files, folder.path());

        const auto onMachine = [&](const QString& machine, const QString& service) {
            return QStringList{"--mount", "sh", "-c", startServiceScript, "sh", folder.filePath(machine),
                folder.filePath(machine + "/data"), service};
        };
        const halab::test::Program receiver(ourProgram(), {"receiver", "--web.listen-address=" + local(port)});
        const halab::test::Program heartbeat(
            ourProgram(), {"receiver", "--web.listen-address=" + local(heartbeatPort)});
        std::vector<std::unique_ptr<halab::test::Program>> servers;
        for (const char* machine : {"machine-1", "machine-2"})
            for (const char* service : {"prometheus", "prometheus-alertmanager"})
                servers.push_back(std::make_unique<halab::test::Program>(
                    "unshare", onMachine(machine, service) << findInstalledProgram(service)));
        const auto query = [&](const QString& user, const QString& expression) {
            return run("curl",
                {"--noproxy", "*", "--cacert", certificate, "--user", user, "--data-urlencode", "query=" + expression,
                    "https://" + m_machineAddresses[1] + ":9090/api/v1/query"})
                .out;
        };
        const auto runStep = [&](halab::exports::RunbookStep::Purpose purpose) {
            const auto step =
                std::ranges::find(exported.runbook.verification, purpose, &halab::exports::RunbookStep::purpose);
            return run("unshare",
                onMachine("machine-2", "prometheus") << "sh"
                                                     << "-c" << step->command.c_str())
                .out;
        };
        QVERIFY2(eventually([&] {
            return query("keeper:lighthouse", "sum(up) + sum(alertmanager_cluster_members)").contains("\"8\"");
        }),
            (servers[2]->log() + servers[3]->log()).constData());
        QVERIFY(query("keeper:wrong", "up").contains("Unauthorized"));
        QVERIFY(
            eventually([&] { return runStep(halab::exports::RunbookStep::Purpose::ClusterForms).contains("ready"); }));

        servers[0]->kill();
        servers[1]->kill();
        QVERIFY2(eventually([&] { return !receivedNotifications(port).isEmpty(); }), servers[3]->why());
        runStep(halab::exports::RunbookStep::Purpose::TestAlert); // A duplicate would arrive before this alert.
        QVERIFY(eventually([&] { return receivedNotifications(port).contains("firing "); }));
        QCOMPARE(receivedNotifications(port), (QStringList{"firing prometheus-1:9090", "firing "}));
    }

    static void scriptAppliesChangesSafely()
    {
        if (findInstalledProgram("prometheus").isEmpty())
            QSKIP("prometheus is not installed");
        auto files = composePairFiles({.prometheusConfig = "rule_files: [rules/*.yml]\n",
            .alertmanagerConfig = "route: {receiver: crew}\nreceivers:\n- name: crew\n  webhook_configs:\n"
                                  "  - url: http://webhook:8080/\n"});
        files["conf/rules/cranes.yml"] = "groups:\n- name: a\n  rules:\n  - {alert: CraneDown, expr: crane == 0}\n";
        files["conf/rules/ferries.yml"] = "groups:\n- name: b\n  rules:\n  - {alert: FerryDown, expr: ferry == 0}\n";
        halab::exports::ExportOptions options;
        options.notificationUrl = "https://pager.example/Kq7Zt2Lm9Xw4";
        const QTemporaryDir folder;
        writeTexts(textsOf(exportFiles(files, "debian", options).value()), folder.path());
        const auto result = run("unshare",
            {"--mount", "--net", sourceFolder() + "/tests/deployments/export/debian_day_two.sh", folder.path()},
            3 * hangLimit);
        QVERIFY2(result.out.contains("All checks passed."), (result.out + result.err).constData());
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
