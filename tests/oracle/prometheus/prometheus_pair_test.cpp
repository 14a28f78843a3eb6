// Compares real Prometheus 2.42 and 3.5 with our emulation of each release. The emulation must store the same series,
// scrape and evaluate at the same offsets, and send the same request headers. An HA pair of one real and one emulated
// server must cause a single notification.

#include "oracle/alertmanager/slow_alertmanager.h"
#include "oracle/processes.h"
#include "oracle/raw_server.h"
#include "support/real_time.h"

#include <array>
#include <cmath>
#include <map>

using namespace halab::test;

namespace {

constexpr std::array pairReleases{"2.42", "3.5"};
constexpr int firingAlertCount = 600;

/// Returns the path of the real Prometheus executable of `release`, or an empty string if it is missing.
QString realPrometheus(const QString& release)
{
    if (release == "2.42")
        return findInstalledProgram("prometheus");
    const QString program = upstreamReleasesDir() + (release == "2.53" ? "/trixie" : "/sid") + "/usr/bin/prometheus";
    return QFileInfo::exists(program) ? program : QString();
}

constexpr char histogramPage[] =
    "# HELP h Some times.\n"
    "# TYPE h histogram\n"
    "h_bucket{le=\"0.1\"} 1\nh_bucket{le=\"1\"} 2\nh_bucket{le=\"+Inf\"} 3\nh_sum 4\nh_count 3\n"
    "# TYPE q summary\n"
    "q{quantile=\"0.5\"} 1\nq{quantile=\"1\"} 2\nq_sum 3\nq_count 2\n"
    "untyped{le=\"1\"} 1\n"
    "twice 1\ntwice 2\n";

QByteArray metricsResponse(const QByteArray& body)
{
    return "HTTP/1.1 200 OK\r\nContent-Type: text/plain; version=0.0.4\r\nConnection: close\r\nContent-Length: " +
        QByteArray::number(body.size()) + "\r\n\r\n" + body;
}

} // namespace

class PrometheusPairTest : public QObject {
    Q_OBJECT

    /// A Prometheus process with its own directory and port.
    struct Replica {
        QTemporaryDir folder;
        int port = freePort();
        std::unique_ptr<Program> program;

        QJsonValue fetchApiData(const QByteArray& target) const { return http(port, "GET", target).json()["data"]; }
        QJsonArray query(const QByteArray& expression) const
        {
            return fetchApiData("/api/v1/query?query=" + expression.toPercentEncoding())["result"].toArray();
        }
    };

    static std::unique_ptr<Replica> start(const QString& release, bool isReal, const QByteArray& configuration,
        const QByteArray& rules, QStringList flags = {})
    {
        auto replica = std::make_unique<Replica>();
        writeFile(replica->folder.filePath("prometheus.yml"), configuration);
        writeFile(replica->folder.filePath("rules.yml"), rules);
        flags << "--config.file=prometheus.yml"
              << "--web.listen-address=" + local(replica->port) << "--storage.tsdb.path=data";
        replica->program = isReal ? std::make_unique<Program>(realPrometheus(release), flags, replica->folder.path())
                                  : std::make_unique<Program>(ourProgram(),
                                        QStringList{"prometheus", "--like=" + release} + flags, replica->folder.path());
        return replica;
    }

    /// Returns the labels and value of each series of the job "page", sorted.
    static QByteArrayList scrapedSeries(const Replica& replica)
    {
        QByteArrayList lines;
        for (const QJsonValue sample : replica.query("{job=\"page\",__name__!~\"scrape_.*\"}"))
            lines << QJsonDocument(sample["metric"].toObject()).toJson(QJsonDocument::Compact) + " " +
                    sample["value"][1].toString().toUtf8();
        std::ranges::sort(lines);
        return lines;
    }

    /// Returns the timestamp of the last sample modulo `interval`, in milliseconds, or -1 if there is none.
    static qint64 lastSampleOffset(const Replica& replica, const QByteArray& expression, qint64 interval)
    {
        const auto values = replica.query(expression + "[1m]").at(0)["values"].toArray();
        return values.isEmpty() ? -1 : std::llround(values.last()[0].toDouble() * 1000) % interval;
    }

private Q_SLOTS:
    void initTestCase()
    {
        for (const char* release : pairReleases)
            if (realPrometheus(release).isEmpty())
                QSKIP("Prometheus 2.42 or 3.5 is not there");
    }

    /// Runs a real server and ours for each of the two releases. Compares their scrape requests, stored series, and
    /// scrape and evaluation offsets.
    void scrapesAndEvaluatesLikeUpstream()
    {
        std::map<QByteArray, QByteArray> requests; // keyed by the "who" query parameter
        const RawServer page([&](const RawRequest& request) {
            const auto serverName = request.head.mid(request.head.indexOf("who=") + 4).split(' ')[0];
            requests[serverName] = request.head.mid(request.head.indexOf('\n') + 1);
            return metricsResponse(histogramPage);
        });
        const QByteArray rules = "groups:\n- {name: g, rules: [{record: now, expr: time()}]}\n"
                                 "- {name: another, rules: [{record: then, expr: time()}]}\n";
        std::map<QString, std::unique_ptr<Replica>> replicas;
        for (const QString release : pairReleases)
            for (const bool isReal : {true, false}) {
                const QByteArray serverName = release.toUtf8() + (isReal ? "real" : "ours");
                // Query parameters are part of a target's identity and change its scrape offset, so offsets are
                // compared on the job "self", which has none.
                replicas[serverName] = start(release, isReal,
                    "global: {scrape_interval: 5s, scrape_timeout: 5s, evaluation_interval: 5s, external_labels: "
                    "{replica: a}}\n"
                    "rule_files: [rules.yml]\n"
                    "scrape_configs:\n"
                    "- {job_name: page, params: {who: [" +
                        serverName + "]}, static_configs: [{targets: ['" + local(page.port()).toUtf8() +
                        "']}]}\n"
                        "- {job_name: self, static_configs: [{targets: ['" +
                        local(page.port()).toUtf8() + "']}]}\n",
                    rules);
            }
        const auto allHaveSamples = [&] {
            return std::ranges::all_of(replicas, [](const auto& replica) {
                return scrapedSeries(*replica.second).size() > 10 &&
                    lastSampleOffset(*replica.second, "now", 5000) >= 0 &&
                    lastSampleOffset(*replica.second, "then", 5000) >= 0 &&
                    lastSampleOffset(*replica.second, "up{job=\"self\"}", 5000) >= 0;
            });
        };
        QVERIFY(eventually(allHaveSamples));
        for (const QString release : pairReleases) {
            const Replica &real = *replicas[release + "real"], &ours = *replicas[release + "ours"];
            QCOMPARE(requests[release.toUtf8() + "ours"], requests[release.toUtf8() + "real"]);
            QCOMPARE(scrapedSeries(ours), scrapedSeries(real));
            for (const char* rule : {"now", "then"})
                QCOMPARE(lastSampleOffset(ours, rule, 5000), lastSampleOffset(real, rule, 5000));
            // A sample's timestamp is the start of its scrape, which is sometimes late on a busy machine.
            qint64 differenceMs = 0;
            const auto areInStep = [&] {
                differenceMs = std::abs(lastSampleOffset(ours, "up{job=\"self\"}", 5000) -
                    lastSampleOffset(real, "up{job=\"self\"}", 5000));
                return std::min(differenceMs, 5000 - differenceMs) < 300;
            };
            QVERIFY2(eventually(areInStep), qPrintable(QString::number(differenceMs)));
        }
        QVERIFY(scrapedSeries(*replicas["2.42ours"]) != scrapedSeries(*replicas["3.5ours"]));
    }

    /// Both replicas fire the same alert, and Alertmanager notifies once.
    void mixedPairCausesOneNotification_data()
    {
        QTest::addColumn<bool>("isOldReal");
        QTest::newRow("2.42 is real, 3.5 is ours") << true;
        QTest::newRow("2.42 is ours, 3.5 is real") << false;
    }
    void mixedPairCausesOneNotification()
    {
        QFETCH(bool, isOldReal);
        QList<QJsonObject> notifications;
        const RawServer receiver([&](const RawRequest& request) {
            notifications << QJsonDocument::fromJson(request.body).object();
            return QByteArray("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
        });
        const QTemporaryDir folder;
        const int alertmanager = freePort();
        writeFile(folder.filePath("am.yml"),
            "route: {receiver: hook, group_wait: 1s, group_interval: 1s, repeat_interval: 1h}\n"
            "receivers: [{name: hook, webhook_configs: [{url: 'http://" +
                local(receiver.port()).toUtf8() + "/'}]}]\n");
        const Program alertmanagerProcess(ourProgram(),
            {"alertmanager", "--config.file=am.yml", "--storage.path=am",
                "--cluster.listen-address=", "--web.listen-address=" + local(alertmanager)},
            folder.path());
        const auto startAlertingReplica = [&](const char* release, bool isReal) {
            return start(release, isReal,
                QByteArray("global: {evaluation_interval: 1s, external_labels: {replica: '") + release +
                    "'}}\n"
                    "alerting:\n"
                    "  alert_relabel_configs: [{action: labeldrop, regex: replica}]\n"
                    "  alertmanagers: [{static_configs: [{targets: ['" +
                    local(alertmanager).toUtf8() +
                    "']}]}]\n"
                    "rule_files: [rules.yml]\n",
                "groups: [{name: g, rules: [{alert: Always, expr: vector(1)}]}]\n", {"--rules.alert.resend-delay=1s"});
        };
        const auto older = startAlertingReplica("2.42", isOldReal), newer = startAlertingReplica("3.5", !isOldReal);
        const auto sentAlertCount = [](const Replica& from) {
            const QByteArray metrics = http(from.port, "GET", "/metrics").body;
            const auto offset = metrics.indexOf("\nprometheus_notifications_sent_total{");
            return offset < 0 ? 0 : metrics.mid(offset + 1).split('\n')[0].split(' ').last().toInt();
        };
        QVERIFY(eventually(
            [&] { return sentAlertCount(*older) > 5 && sentAlertCount(*newer) > 5 && !notifications.isEmpty(); }));
        QCOMPARE(notifications.size(), 1);
        QCOMPARE(notifications[0]["alerts"].toArray().size(), 1);
        QCOMPARE(notifications[0]["commonLabels"].toObject(), (QJsonObject{{"alertname", "Always"}}));
    }

    /// Sends SIGTERM while Prometheus is delivering 600 alerts to a slow Alertmanager. With 2.42, only the first batch
    /// of 64 arrives. 3.5 drains its queue before it exits.
    void handlesQueuedAlertsOnShutdownLikeUpstream_data()
    {
        QTest::addColumn<QString>("release");
        QTest::addColumn<qsizetype>("expectedAlertCount");
        QTest::newRow("2.42") << "2.42" << qsizetype(64);
        QTest::newRow("3.5") << "3.5" << qsizetype(firingAlertCount);
    }
    void handlesQueuedAlertsOnShutdownLikeUpstream()
    {
        QFETCH(QString, release);
        QFETCH(qsizetype, expectedAlertCount);
        QByteArray body;
        for (int i = 0; i < firingAlertCount; ++i)
            body += "s{n=\"" + QByteArray::number(i) + "\"} 1\n";
        const RawServer page([&](const RawRequest&) { return metricsResponse(body); });
        QByteArray realHead;
        for (const bool isReal : {true, false}) {
            // The input of this test: an Alertmanager that is slow on purpose. 2.42 must stop without its answer.
            const SlowAlertmanager slow(release == "2.42" ? 10 * hangLimit : 700);
            const auto replica = start(release, isReal,
                "global: {scrape_interval: 1s, evaluation_interval: 1s}\n"
                "alerting: {alertmanagers: [{static_configs: [{targets: ['" +
                    local(slow.port()).toUtf8() +
                    "']}]}]}\n"
                    "rule_files: [rules.yml]\n"
                    "scrape_configs: [{job_name: page, static_configs: [{targets: ['" +
                    local(page.port()).toUtf8() + "']}]}]\n",
                "groups: [{name: g, rules: [{alert: Many, expr: s > 0}]}]\n");
            QVERIFY2(eventually([&] { return !slow.alertsPerRequest().isEmpty(); }), replica->program->why());
            replica->program->terminate();
            QVERIFY(eventually([&] { return !replica->program->isRunning(); }));
            QVERIFY2(slow.totalAlerts() == expectedAlertCount,
                qPrintable(QString("%1 of %2 arrived").arg(slow.totalAlerts()).arg(expectedAlertCount)));
            const auto head = [&] { // without Host and Content-Length
                QByteArrayList lines = slow.firstRequestHead().split('\n');
                lines.removeIf([](const QByteArray& line) {
                    return line.startsWith("Host:") || line.startsWith("Content-Length:");
                });
                return lines.join('\n');
            }();
            if (isReal)
                realHead = head;
            else
                QCOMPARE(head, realHead);
        }
    }
};

HALAB_REAL_TIME_TEST(PrometheusPairTest, "prometheus_pair")
#include "prometheus_pair_test.moc"
