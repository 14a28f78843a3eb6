// Tests Prometheus as an HTTP client with TLS, passwords and tokens. Our Prometheus and the real Prometheus of the same
// release must get the same scrape results from a protected target. The target is our own server with
// --web.config.file. Our Prometheus must also deliver alerts over TLS to both our Alertmanager and the real
// Alertmanager.

#include "oracle/processes.h"
#include "support/certificates.h"
#include "support/real_time.h"

#include <array>
#include <map>

using namespace halab::test;

namespace {

/// The bcrypt hash of the password "secret".
constexpr char secretHash[] = "$2b$04$ou7nIHzrEhBp9dZrok3f7.YwKaFM7bEkuHF3rDRkVtJZC8sBFbk92";

/// A scrape job and its TLS and authentication settings in YAML.
struct JobRow {
    const char* name;
    const char* settings;
};

/// One scrape job for each tested combination of TLS and authentication settings. File paths are relative to the
/// configuration's directory.
constexpr std::array jobRows{
    JobRow{"right", "scheme: https, tls_config: {ca_file: ca.crt}, basic_auth: {username: me, password: secret}"},
    JobRow{"password_file",
        "scheme: https, tls_config: {ca_file: ca.crt}, basic_auth: {username: me, password_file: secret.txt}"},
    JobRow{"unverified",
        "scheme: https, tls_config: {insecure_skip_verify: true}, basic_auth: {username: me, password: secret}"},
    JobRow{"nobody", "scheme: https, tls_config: {ca_file: ca.crt}"},
    JobRow{"wrong_password", "scheme: https, tls_config: {ca_file: ca.crt}, basic_auth: {username: me, password: no}"},
    JobRow{"a_token", "scheme: https, tls_config: {ca_file: ca.crt}, authorization: {credentials: abc}"},
    JobRow{"plain", "basic_auth: {username: me, password: secret}"},
    JobRow{"no_authority", "scheme: https, basic_auth: {username: me, password: secret}"},
    JobRow{"another_name",
        "scheme: https, tls_config: {ca_file: ca.crt, server_name: elsewhere}, basic_auth: {username: me, password: "
        "secret}"},
    JobRow{"its_other_name",
        "scheme: https, tls_config: {ca_file: ca.crt, server_name: localhost}, basic_auth: {username: me, password: "
        "secret}"},
    JobRow{"no_such_password",
        "scheme: https, tls_config: {ca_file: ca.crt}, basic_auth: {username: me, password_file: nope}"},
};

} // namespace

class PrometheusClientTest : public QObject {
    Q_OBJECT

    Certificates m_certificates;
    QTemporaryDir m_folder;

    QString filePath(const QString& name) const { return m_folder.filePath(name); }
    QStringList serverFlags(int port, const QStringList& extraFlags) const
    {
        return QStringList{
                   "--web.listen-address=" + local(port), "--storage.tsdb.path=" + filePath(QString::number(port))} +
            extraFlags;
    }

    /// Adds each job's health and last error to `found`. Skips targets that were not scraped yet or timed out.
    static void collectTargetHealth(std::map<QString, QString>& found, int port)
    {
        for (const QJsonValue target : http(port, "GET", "/api/v1/targets").json()["data"]["activeTargets"].toArray()) {
            const auto error = target["lastError"].toString();
            if (target["health"] != "unknown" && !error.endsWith("deadline exceeded") && !error.endsWith("timeout"))
                found[target["scrapePool"].toString()] = target["health"].toString() + " " + error;
        }
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus").isEmpty() || !Certificates::isAvailable())
            QSKIP("prometheus or openssl is not installed");
        QFile::copy(
            QString::fromStdString(m_certificates.authority("Lab Authority").certificateFile), filePath("ca.crt"));
        const auto serverCertificate = m_certificates.issue("own", "Lab Authority", "IP:127.0.0.1,DNS:localhost");
        QFile::copy(QString::fromStdString(serverCertificate.certificateFile), filePath("own.crt"));
        QFile::copy(QString::fromStdString(serverCertificate.keyFile), filePath("own.key"));
        writeFile(filePath("secret.txt"), "secret\n");
        writeFile(filePath("web.yml"),
            QByteArray("tls_server_config: {cert_file: own.crt, key_file: own.key}\nbasic_auth_users: {me: ") +
                secretHash + "}\n");
        writeFile(filePath("empty.yml"), "");
    }

    void scrapeResultsMatchForEachCredential()
    {
        const int targetPort = freePort(), realPort = freePort(), ourPort = freePort();
        Program target(ourProgram(),
            QStringList{"prometheus"} +
                serverFlags(targetPort, {"--config.file=empty.yml", "--web.config.file=web.yml"}),
            m_folder.path());
        QVERIFY2(eventually([&] { return target.log().contains("TLS is "); }), target.why());
        QByteArray jobs = "global: {scrape_interval: 1s, scrape_timeout: 1s}\nscrape_configs:\n";
        for (const auto& [name, settings] : jobRows)
            jobs += QByteArray("- {job_name: ") + name + ", " + settings + ", static_configs: [{targets: ['" +
                local(targetPort).toUtf8() + "']}]}\n";
        writeFile(filePath("jobs.yml"), jobs);
        Program realServer(
            findInstalledProgram("prometheus"), serverFlags(realPort, {"--config.file=jobs.yml"}), m_folder.path());
        Program ourServer(ourProgram(), QStringList{"prometheus"} + serverFlags(ourPort, {"--config.file=jobs.yml"}),
            m_folder.path());
        QVERIFY2(ourServer.isReady(ourPort), ourServer.why());
        QVERIFY2(realServer.isReady(realPort), realServer.why());
        // Wait until each target has had a scrape that did not time out.
        std::map<QString, QString> expected, actual;
        QVERIFY(eventually([&] {
            collectTargetHealth(expected, realPort);
            collectTargetHealth(actual, ourPort);
            return expected.size() == jobRows.size() && actual.size() == jobRows.size();
        }));
        for (const auto& [job, error] : expected)
            QCOMPARE(QString(job + ": " + actual[job]), QString(job + ": " + error));
        for (const char* job : {"right", "password_file", "unverified", "its_other_name"})
            QCOMPARE(actual[job], "up ");
    }

    void sendsAlertsOverTlsWithBasicAuth_data()
    {
        QTest::addColumn<bool>("isReal");
        QTest::newRow("to ours") << false;
        QTest::newRow("to the real one") << true;
    }
    void sendsAlertsOverTlsWithBasicAuth()
    {
        QFETCH(bool, isReal);
        if (isReal && findInstalledProgram("prometheus-alertmanager").isEmpty())
            QSKIP("prometheus-alertmanager is not installed");
        const int alertmanagerPort = freePort(), prometheusPort = freePort();
        writeFile(filePath("am.yml"), "route: {receiver: none}\nreceivers: [{name: none}]\n");
        Program alertmanagerProcess(isReal ? findInstalledProgram("prometheus-alertmanager") : ourProgram(),
            QStringList(isReal ? QStringList{} : QStringList{"alertmanager"}) +
                QStringList{"--config.file=am.yml",
                    "--storage.path=" + filePath("am" + QString::number(alertmanagerPort)), "--cluster.listen-address=",
                    "--web.config.file=web.yml", "--web.listen-address=" + local(alertmanagerPort)},
            m_folder.path());
        QVERIFY2(eventually([&] { return alertmanagerProcess.log().contains("TLS is "); }), alertmanagerProcess.why());
        writeFile(filePath("alerts.yml"), "groups: [{name: g, rules: [{alert: Always, expr: vector(1)}]}]\n");
        writeFile(filePath("alerting.yml"),
            "global: {evaluation_interval: 1s}\nrule_files: [alerts.yml]\n"
            "alerting: {alertmanagers: [{scheme: https, tls_config: {ca_file: ca.crt}, basic_auth: {username: me, "
            "password: secret}, "
            "static_configs: [{targets: ['" +
                local(alertmanagerPort).toUtf8() + "']}]}]}\n");
        Program ourServer(ourProgram(),
            QStringList{"prometheus"} +
                serverFlags(prometheusPort, {"--config.file=alerting.yml", "--rules.alert.resend-delay=1s"}),
            m_folder.path());
        QVERIFY2(ourServer.isReady(prometheusPort), ourServer.why());
        const auto metric = [&](const QByteArray& name) {
            const QByteArray page = http(prometheusPort, "GET", "/metrics").body;
            const auto offset = page.indexOf("\n" + name + "{");
            return offset < 0 ? -1 : page.mid(offset + 1).split('\n')[0].split(' ').last().toInt();
        };
        QVERIFY2(eventually([&] { return metric("prometheus_notifications_sent_total") > 2; }), ourServer.why());
        QCOMPARE(metric("prometheus_notifications_errors_total"), 0);
    }
};

HALAB_REAL_TIME_TEST(PrometheusClientTest, "prometheus_client")
#include "prometheus_client_test.moc"
