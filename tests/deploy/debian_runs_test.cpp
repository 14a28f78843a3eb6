// The export for Debian, started as it was written: its folders lie over /etc, its hosts over /etc/hosts, and systemd's
// part is a shell. Each machine is an address of 127.0.0.0/8. Once with our servers, once with the packages'.

#include "deploy/export_support.h"
#include "oracle/processes.h"
#include "support/real_time.h"

#include <algorithm>
#include <array>
#include <memory>

using namespace halab::test;

namespace {

/// The chapter's files, with the waiting times of a test.
halab::test::Texts quickLab()
{
    const auto chapter = [](const QString& name) {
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
        {"alertmanager.yml", chapter("alertmanager.yml").replace("group_wait: 10s", "group_wait: 1s").toStdString()},
        {"prometheus.yml",
            chapter("prometheus.yml")
                .replace("scrape_interval: 30s", "scrape_interval: 1s")
                .replace("timeout: 10s", "timeout: 1s")
                .toStdString()},
        {"rules.yml", chapter("rules.yml").replace("for: 1m", "for: 3s").toStdString()}};
}

/// What stands in for systemd: mounts the machine's files, reads its variables, and becomes the program.
constexpr char start[] = R"(set -e
mount --bind "$1/etc/prometheus" /etc/prometheus
mount --bind "$2" /etc/hosts
mount --bind "$3" /var/lib/prometheus
set -a
. "$1/etc/default/$4"
set +a
shift 4
exec "$@" $ARGS)";

/// With `json` it is a POST.
QByteArray ask(const QString& host, quint16 port, const QByteArray& target, const QByteArray& json = {})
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

    void onePrometheusStopsAndOneNotificationSaysSo_data()
    {
        QTest::addColumn<QStringList>("prometheus");
        QTest::addColumn<QStringList>("alertmanager");
        // The packages' programs know these places by themselves.
        QTest::newRow("ours") << QStringList{ourProgram(), "prometheus", "--config.file=/etc/prometheus/prometheus.yml",
                                     "--storage.tsdb.path=/var/lib/prometheus/metrics2/"}
                              << QStringList{ourProgram(), "alertmanager",
                                     "--config.file=/etc/prometheus/alertmanager.yml",
                                     "--storage.path=/var/lib/prometheus/alertmanager/"};
        QTest::newRow("the packages'") << QStringList{installed("prometheus")}
                                       << QStringList{installed("prometheus-alertmanager")};
    }
    void onePrometheusStopsAndOneNotificationSaysSo()
    {
        QFETCH(QStringList, prometheus);
        QFETCH(QStringList, alertmanager);
        if (prometheus.front().isEmpty() || alertmanager.front().isEmpty())
            QSKIP("prometheus 2.42 and prometheus-alertmanager 0.25 are not installed");
        const QTemporaryDir folder;
        const auto in = [&](const QString& name) { return folder.filePath(name); };
        writeTexts(quickLab(), in("lab"));
        const int port = freePort(), heartbeats = freePort();
        const auto written = run(ourProgram(),
            {"export", in("lab"), "--target=debian", "--timings=lab", "--machine=" + m_machines[0],
                "--machine=" + m_machines[1], "--notifications=http://" + local(port) + "/",
                "--heartbeat=http://" + local(heartbeats) + "/", "--no-trial", "--to=" + in("export")});
        QVERIFY2(written.code == 0, written.err.constData());

        halab::test::Program receiver(ourProgram(), {"receiver", "--web.listen-address=" + local(port)});
        halab::test::Program watcher(ourProgram(), {"receiver", "--web.listen-address=" + local(heartbeats)});
        QFile hosts(in("export/hosts"));
        QVERIFY(hosts.open(QIODevice::ReadOnly));
        writeFile(in("hosts"), "127.0.0.1 localhost\n" + hosts.readAll());
        std::array<std::unique_ptr<halab::test::Program>, 2> tellers, askers;
        const auto begin = [&](std::size_t i, const char* service, const QStringList& program) {
            const auto machine = in("export/machine-" + QString::number(i + 1));
            const auto data = in("data-" + QString::number(i + 1));
            return std::make_unique<halab::test::Program>("unshare",
                QStringList{"--mount", "sh", "-c", start, "sh", machine, in("hosts"), data, service} + program);
        };
        for (const std::size_t i : {0U, 1U}) {
            QVERIFY(QDir().mkpath(in("data-" + QString::number(i + 1) + "/metrics2")));
            QVERIFY(QDir().mkpath(in("data-" + QString::number(i + 1) + "/alertmanager")));
            tellers[i] = begin(i, "prometheus-alertmanager", alertmanager);
        }
        // An alert that finds nobody is only sent again after the resend delay, which is a minute without this flag.
        prometheus << "--rules.alert.resend-delay=15s";
        for (const std::size_t i : {0U, 1U})
            QVERIFY2(eventually([&] { return ask(m_machines[i], 9093, "/-/ready").contains(" 200 "); }, 60'000),
                tellers[i]->why());
        for (const std::size_t i : {0U, 1U})
            askers[i] = begin(i, "prometheus", prometheus);
        const auto sees = [&](std::size_t i) {
            return ask(m_machines[i], 9090, "/api/v1/query?query=count(up==1)").contains("\"4\"") &&
                ask(m_machines[i], 9093, "/api/v2/status").contains("\"status\":\"ready\"");
        };
        for (const std::size_t i : {0U, 1U})
            QVERIFY2(eventually([&] { return sees(i); }, 60'000), (askers[i]->log() + tellers[i]->log()).constData());
        QVERIFY(ask(m_machines[1], 9090, "/federate?match[]=up").contains("replica=\"prometheus-2\""));

        QVERIFY(askers[1]->stop());
        QVERIFY2(eventually([&] { return !told(port).isEmpty(); }, 60'000),
            (askers[0]->log() + tellers[0]->log()).constData());
        // The second Alertmanager waits 15 s for the first. Each now gets an alert that the other does not have. When
        // both have sent theirs, both have had their turn for the earlier alert.
        for (const auto& machine : m_machines) {
            const auto marker = QString(R"([{"labels":{"alertname":"Marker","job":"%1","instance":"marker"}}])");
            QVERIFY(ask(machine, 9093, "/api/v2/alerts", marker.arg(machine).toUtf8()).contains(" 200 "));
        }
        QVERIFY2(eventually([&] { return told(port).count("firing marker") >= 2; }, 60'000),
            (tellers[0]->log() + tellers[1]->log()).constData());
        auto all = told(port);
        all.sort();
        QCOMPARE(all, (QStringList{"firing marker", "firing marker", "firing prometheus-2:9090"}));
        // A server that has just begun knows no Alertmanager yet: the first heartbeat is one that it has sent again.
        QVERIFY2(eventually([&] { return told(heartbeats).contains("firing "); }, 120'000), "no heartbeat");
    }

private:
    /// What a receiver was told: status and instance of the first alert.
    static QStringList told(int port)
    {
        QStringList out;
        for (const QJsonValue one : halab::test::http(port, "GET", "/api/notifications").json().array())
            out << one["status"].toString() + " " + one["alerts"][0]["labels"]["instance"].toString();
        return out;
    }

    const std::array<QString, 2> m_machines{"127.83.7.11", "127.83.7.12"};
};

HALAB_REAL_TIME_TEST(DebianRunsTest, "debian_runs")
#include "debian_runs_test.moc"
