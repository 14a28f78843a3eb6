// Compares API responses, metrics and notification timing between a real Alertmanager and ours emulating the same
// release. HALAB_LIKE selects the release; ctest runs this class once for each.

#include "oracle/processes.h"
#include "support/real_time.h"

#include <QDateTime>
#include <QRegularExpression>

using namespace halab::test;

namespace releases_oracle {

constexpr char releaseTestConfig[] = R"(
route:
  receiver: hook
  group_by: [alertname]
  group_wait: 3s
  group_interval: 9s
  repeat_interval: 1h
  routes:
  - matchers: [team=night]
    mute_time_intervals: [always]
  - matchers: [team=all]
    group_by: []
  - matchers: [team=between]
    group_wait: 6s
receivers:
- name: hook
  webhook_configs: [{url: 'http://127.0.0.1:HOOK/'}]
- name: second
time_intervals: [{name: always, time_intervals: [{months: ['1:12']}]}]
inhibit_rules: [{source_matchers: [sev=crit], target_matchers: [sev=warn], equal: [cluster]}]
)";

/// Replaces timestamps with "TIME" and UUIDs with "ID".
QByteArray maskTimesAndUuids(const QByteArray& text)
{
    static const QRegularExpression time("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d[.\\d]*Z"),
        id("[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}");
    return QString::fromUtf8(text).replace(time, "TIME").replace(id, "ID").toUtf8();
}

/// Replaces backticks with double quotes. Raw strings are avoided because moc cannot parse those with an odd number of
/// quotes.
QByteArray backticksToQuotes(QByteArray text) { return text.replace('`', '"'); }

/// One side of the comparison: an Alertmanager process and the webhook receiver that it notifies.
struct AlertmanagerWithReceiver {
    std::unique_ptr<Program> program;
    std::unique_ptr<Program> receiver;
    int port = 0, receiverPort = 0;
    QTemporaryDir folder;

    void start(const QString& executable, const QStringList& leadingArguments)
    {
        port = freePort();
        receiverPort = freePort();
        receiver = std::make_unique<Program>(
            ourProgram(), QStringList{"receiver", "--web.listen-address=" + local(receiverPort)}, folder.path());
        QVERIFY2(receiver->isReady(receiverPort), receiver->why());
        writeFile(
            folder.filePath("am.yml"), QByteArray(releaseTestConfig).replace("HOOK", QByteArray::number(receiverPort)));
        program = std::make_unique<Program>(executable,
            leadingArguments +
                QStringList{"--config.file=am.yml", "--storage.path=data", "--web.listen-address=" + local(port),
                    "--cluster.listen-address="},
            folder.path());
        QVERIFY2(program->isReady(port), program->why());
    }
    /// Returns the indices of the notifications whose JSON contains `alert`. The indices refer to the receiver's full
    /// notification list.
    QList<int> notificationIndices(const QString& alert) const
    {
        QList<int> indices;
        for (int index = 0; const auto& notification : http(receiverPort, "GET", "/api/notifications").json().array()) {
            if (QJsonDocument(notification.toObject()).toJson().contains(alert.toUtf8()))
                indices << index;
            ++index;
        }
        return indices;
    }
};

} // namespace releases_oracle

class AlertmanagerReleasesTest : public QObject {
    Q_OBJECT

    using Side = releases_oracle::AlertmanagerWithReceiver;
    static QByteArray backticksToQuotes(QByteArray text) { return releases_oracle::backticksToQuotes(std::move(text)); }

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus-alertmanager").isEmpty())
            QSKIP(qPrintable("there is no Alertmanager " + comparedAlertmanager() + " to compare with"));
        m_real.start(findInstalledProgram("prometheus-alertmanager"), {});
        m_ours.start(ourProgram(), {"alertmanager"});
    }

    void apiResponsesMatch_data()
    {
        QTest::addColumn<QByteArray>("request");
        QTest::addColumn<QByteArray>("body");
        const auto row = [](const char* request, const QByteArray& body = {}) {
            QTest::addRow("%s %s", request, body.left(60).constData()) << QByteArray(request) << body;
        };
        const auto now = QDateTime::currentDateTimeUtc();
        const auto silence = [&](const QByteArray& matcher, const QByteArray& extraFields = {}) {
            return backticksToQuotes("{`matchers`:[{" + matcher + "}],`createdBy`:`me`,`comment`:`c`,`startsAt`:`" +
                now.toString(Qt::ISODate).toUtf8() + "`,`endsAt`:`" + now.addSecs(3600).toString(Qt::ISODate).toUtf8() +
                "`" + extraFields + "}");
        };
        row("POST /api/v2/alerts",
            backticksToQuotes(
                "[{`labels`:{`alertname`:`A`,`team`:`night`}},{`labels`:{`alertname`:`B`,`sev`:`crit`}}]"));
        row("POST /api/v2/alerts", backticksToQuotes("[{`labels`:{`a b`:`x`,`alertname`:`U`}}]"));
        row("POST /api/v2/alerts", backticksToQuotes("[{`labels`:{}},{`labels`:{`a`:``}}]"));
        row("GET /api/v2/alerts?filter=alertname%3D%22B%22");
        row("GET /api/v2/alerts?filter=alertname%3DB");
        row("GET /api/v2/alerts?filter=alertname%3D");
        row("GET /api/v2/alerts?filter=a%3D%7Bb%7D");
        row("GET /api/v2/alerts?filter=%22a+b%22%3Dx");
        row("GET /api/v2/alerts?receiver_matchers=name%3D%22second%22");
        row("GET /api/v2/alerts?receiver_matchers=%7B");
        row("GET /api/v2/receivers");
        row("GET /api/v2/receivers?receiver_matchers=name%3D~%22s.*%22");
        row("GET /api/v2/silence/11111111-1111-4111-8111-111111111111");
        row("DELETE /api/v2/silence/11111111-1111-4111-8111-111111111111");
        row("POST /api/v2/silences",
            silence(backticksToQuotes("`name`:`a`,`value`:`b`,`isRegex`:false"),
                backticksToQuotes(",`annotations`:{`k`:`v`}")));
        row("GET /api/v2/silences");
        row("POST /api/v2/silences", silence(backticksToQuotes("`name`:`a`,`value`:`(`,`isRegex`:true")));
        row("POST /api/v2/silences", silence(backticksToQuotes("`name`:`a`,`value`:``,`isRegex`:false")));
        row("POST /api/v2/silences", silence(backticksToQuotes("`name`:`a b`,`value`:`x`,`isRegex`:false")));
        if (comparedAlertmanager() != "0.25") // 0.25 still has API v1, which the alertmanager_web test compares
            row("GET /api/v1/alerts");
        row("GET /api/v1/nope");
        row("POST /-/reload");
    }
    void apiResponsesMatch()
    {
        QFETCH(QByteArray, request);
        QFETCH(QByteArray, body);
        const auto methodAndPath = request.split(' ');
        const auto responseOf = [&](const Side& side) {
            const auto response =
                http(side.port, methodAndPath[0], methodAndPath[1], body, {{"Content-Type", "application/json"}});
            return QByteArray::number(response.status) + " " + response.header("Cache-Control") + " " +
                releases_oracle::maskTimesAndUuids(response.body);
        };
        QCOMPARE(responseOf(m_ours), responseOf(m_real));
    }

    /// Our Alertmanager must expose every alertmanager_* metric family of the real Alertmanager, with the same help,
    /// type and labels. The labels of histogram buckets and build_info are not compared.
    void exposesSameMetricFamilies()
    {
        const auto families = [](const Side& side) {
            QMap<QByteArray, QByteArray> found;
            for (const auto& line : http(side.port, "GET", "/metrics").body.split('\n')) {
                if (line.startsWith("# HELP alertmanager_") || line.startsWith("# TYPE alertmanager_"))
                    found[line.left(line.indexOf(' ', 7))] = line;
                else if (line.startsWith("alertmanager_") && !line.contains("le=") && !line.contains("build_info"))
                    found[line.left(line.lastIndexOf(' '))] = "";
            }
            return found;
        };
        const auto real = families(m_real), ours = families(m_ours);
        QByteArrayList missing;
        for (auto it = real.begin(); it != real.end(); ++it)
            if (!ours.contains(it.key()) || ours[it.key()] != it.value())
                missing << it.key() + " " + it.value();
        QVERIFY2(missing.isEmpty(), missing.join('\n').constData());
    }

    /// Group keys must equal those of the real Alertmanager, because cluster members deduplicate notifications by group
    /// key.
    void groupKeysMatch()
    {
        const QByteArray alerts = backticksToQuotes("[{`labels`:{`alertname`:`K`,`team`:`all`}}]");
        QStringList keys;
        for (const auto* side : {&m_real, &m_ours})
            QCOMPARE(post(side->port, "/api/v2/alerts", alerts).status, 200);
        for (const auto* side : {&m_real, &m_ours}) {
            QVERIFY(eventually([&] { return !side->notificationIndices("\"K\"").isEmpty(); }));
            for (const auto& notification : http(side->receiverPort, "GET", "/api/notifications").json().array())
                if (const auto body = QJsonDocument(notification.toObject()).toJson(); body.contains("\"K\""))
                    keys << notification.toObject()["groupKey"].toString();
        }
        QCOMPARE(keys.value(0), keys.value(1));
    }

    /// Tests when an alert is notified if it fires again after being resolved. 0.33 notifies after group_wait (3 s).
    /// Older releases wait for the old group's next flush (9 s). The alert "Border" is notified after 6 s, so the order
    /// of arrival shows which happened.
    void refiringAlertIsNotifiedWithSameTiming()
    {
        const auto send = [this](const QByteArray& alerts) {
            for (const auto* side : {&m_real, &m_ours})
                QCOMPARE(post(side->port, "/api/v2/alerts", backticksToQuotes(alerts)).status, 200);
        };
        const auto haveSent = [this](const char* alert, int times) {
            return eventually([&] {
                return m_real.notificationIndices(alert).size() == times &&
                    m_ours.notificationIndices(alert).size() == times;
            });
        };
        // Empty groups are removed every 30 s, counted from the last reload. Reload so that this does not happen during
        // the test.
        for (const auto* side : {&m_real, &m_ours})
            QCOMPARE(post(side->port, "/-/reload", {}).status, 200);
        send("[{`labels`:{`alertname`:`Again`}}]");
        QVERIFY(haveSent("Again", 1));
        send("[{`labels`:{`alertname`:`Again`},`endsAt`:`" +
            QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs).toUtf8() + "`}]");
        QVERIFY(haveSent("Again", 2));
        // An old alert is sent immediately. Once it has arrived, the previous flush has finished.
        send("[{`labels`:{`alertname`:`Afterwards`},`startsAt`:`2020-01-01T00:00:00Z`}]");
        QVERIFY(haveSent("Afterwards", 1));
        send("[{`labels`:{`alertname`:`Again`}},{`labels`:{`alertname`:`Border`,`team`:`between`}}]");
        QVERIFY(haveSent("Again", 3) && haveSent("Border", 1));
        const auto waitsForTheTick = [](const Side& side) {
            return side.notificationIndices("Again")[2] > side.notificationIndices("Border")[0];
        };
        QCOMPARE(waitsForTheTick(m_ours), waitsForTheTick(m_real));
        QCOMPARE(waitsForTheTick(m_real), comparedAlertmanager() != "0.33");
    }

private:
    Side m_real, m_ours;
};

HALAB_REAL_TIME_TEST(AlertmanagerReleasesTest, "alertmanager_releases")
#include "alertmanager_releases_test.moc"
