// Tests a cluster of our Alertmanager and a real one that gossips only over mutual TLS.

#include "oracle/cluster_signs.h"
#include "support/certificates.h"
#include "support/real_time.h"

using namespace halab::test;

class TlsClusterTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (installed("prometheus-alertmanager").isEmpty() || !Certificates::isAvailable())
            QSKIP("prometheus-alertmanager or openssl is not installed");
        const auto authority = m_made.authority("Lab Authority");
        const auto own = m_made.issue("own", "Lab Authority", "IP:127.0.0.1,DNS:localhost");
        QVERIFY(QFile::copy(QString::fromStdString(authority.certificateFile), m_folder.filePath("ca.crt")));
        QVERIFY(QFile::copy(QString::fromStdString(own.certificateFile), m_folder.filePath("own.crt")));
        QVERIFY(QFile::copy(QString::fromStdString(own.keyFile), m_folder.filePath("own.key")));
        writeFile(m_folder.filePath("am.yml"), "route: {receiver: none}\nreceivers: [{name: none}]\n");
        writeFile(m_folder.filePath("cluster.yml"),
            "tls_server_config: {cert_file: own.crt, key_file: own.key, client_ca_file: ca.crt,\n"
            "  client_auth_type: RequireAndVerifyClientCert}\n"
            "tls_client_config: {ca_file: ca.crt, cert_file: own.crt, key_file: own.key}\n");
    }

    void silencesAndProbesTravelBothWays()
    {
        const int theirWeb = freePort();
        const int theirGossip = freePort();
        const int ourWeb = freePort();
        Program theirs(installed("prometheus-alertmanager"), flags(theirWeb, theirGossip), m_folder.path());
        QVERIFY2(theirs.isReady(theirWeb), theirs.why());
        Program ours(ourProgram(),
            QStringList{"alertmanager", "--cluster.peer=" + local(theirGossip)} + flags(ourWeb, freePort()),
            m_folder.path());
        QVERIFY2(ours.isReady(ourWeb), ours.why());
        QVERIFY2(eventually([&] { return members(theirWeb) == 2 && members(ourWeb) == 2; }), theirs.why());

        QCOMPARE(silence(ourWeb, "from-ours"), 200);
        QCOMPARE(silence(theirWeb, "from-theirs"), 200);
        // too large for a packet, so sent over a stream
        QCOMPARE(silence(ourWeb, "long-" + QByteArray(5000, 'x')), 200);
        QCOMPARE(silence(theirWeb, "large-" + QByteArray(5000, 'x')), 200);
        QVERIFY(eventually([&] { return has(theirWeb, "from-ours") && has(ourWeb, "from-theirs"); }));
        QVERIFY(eventually([&] { return has(theirWeb, "long-xxxx") && has(ourWeb, "large-xxxx"); }));

        QVERIFY2(eventually([&] { return answeredProbes(theirWeb) >= 3 && answeredProbes(ourWeb) >= 3; }), ours.why());
        for (const int web : {ourWeb, theirWeb}) {
            QCOMPARE(members(web), 2);
            QVERIFY(metricSum(web, "alertmanager_tls_transport_packet_bytes_sent_total ") > 0);
            QVERIFY(metricSum(web, "alertmanager_tls_transport_packet_bytes_received_total ") > 0);
            QVERIFY(metricSum(web, "alertmanager_tls_transport_stream_connections_received_total ") > 0);
        }
        QVERIFY2(!theirs.log().contains("tls: "), theirs.why());
        QVERIFY(ours.stop());
        QVERIFY2(eventually([&] { return members(theirWeb) == 1; }), "the goodbye did not arrive");
    }

private:
    static QStringList flags(int web, int gossip)
    {
        return {"--config.file=am.yml", "--storage.path=" + QString::number(web), "--web.listen-address=" + local(web),
            "--cluster.listen-address=" + local(gossip), "--cluster.tls-config=cluster.yml", "--log.level=debug"};
    }
    static qsizetype members(int web)
    {
        return http(web, "GET", "/api/v2/status").json()["cluster"]["peers"].toArray().size();
    }
    /// Creates a silence with `comment` and returns the HTTP status code.
    static int silence(int web, const QByteArray& comment)
    {
        const QByteArray beginning = "{\"matchers\":[{\"name\":\"a\",\"value\":\"b\",\"isRegex\":false}],"
                                     "\"startsAt\":\"2020-01-01T00:00:00Z\",\"endsAt\":\"2090-01-01T00:00:00Z\","
                                     "\"createdBy\":\"t\",\"comment\":\"";
        return post(web, "/api/v2/silences", beginning + comment + "\"}").status;
    }
    static bool has(int web, const QByteArray& comment)
    {
        return http(web, "GET", "/api/v2/silences").body.contains(comment);
    }

    Certificates m_made;
    QTemporaryDir m_folder;
};

HALAB_REAL_TIME_TEST(TlsClusterTest, "tls_cluster")
#include "tls_cluster_test.moc"
