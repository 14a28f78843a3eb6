// Tests a cluster of our Alertmanager and a real one that gossips only over mutual TLS.

#include "oracle/cluster_progress.h"
#include "support/certificates.h"
#include "support/real_time.h"

using namespace halab::test;

class TlsClusterTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus-alertmanager").isEmpty() || !Certificates::isAvailable())
            QSKIP("prometheus-alertmanager or openssl is not installed");
        const auto authority = m_certificates.authority("Lab Authority");
        const auto certificate = m_certificates.issue("own", "Lab Authority", "IP:127.0.0.1,DNS:localhost");
        QVERIFY(QFile::copy(QString::fromStdString(authority.certificateFile), m_folder.filePath("ca.crt")));
        QVERIFY(QFile::copy(QString::fromStdString(certificate.certificateFile), m_folder.filePath("own.crt")));
        QVERIFY(QFile::copy(QString::fromStdString(certificate.keyFile), m_folder.filePath("own.key")));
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
        Program theirs(
            findInstalledProgram("prometheus-alertmanager"), serverFlags(theirWeb, theirGossip), m_folder.path());
        QVERIFY2(theirs.isReady(theirWeb), theirs.why());
        Program ours(ourProgram(),
            QStringList{"alertmanager", "--cluster.peer=" + local(theirGossip)} + serverFlags(ourWeb, freePort()),
            m_folder.path());
        QVERIFY2(ours.isReady(ourWeb), ours.why());
        QVERIFY2(eventually([&] { return memberCount(theirWeb) == 2 && memberCount(ourWeb) == 2; }), theirs.why());

        QCOMPARE(postSilence(ourWeb, "from-ours"), 200);
        QCOMPARE(postSilence(theirWeb, "from-theirs"), 200);
        // too large for a packet, so sent over a stream
        QCOMPARE(postSilence(ourWeb, "long-" + QByteArray(5000, 'x')), 200);
        QCOMPARE(postSilence(theirWeb, "large-" + QByteArray(5000, 'x')), 200);
        QVERIFY(eventually([&] { return hasSilence(theirWeb, "from-ours") && hasSilence(ourWeb, "from-theirs"); }));
        QVERIFY(eventually([&] { return hasSilence(theirWeb, "long-xxxx") && hasSilence(ourWeb, "large-xxxx"); }));

        QVERIFY2(
            eventually([&] { return ackedProbeCount(theirWeb) >= 3 && ackedProbeCount(ourWeb) >= 3; }), ours.why());
        for (const int webPort : {ourWeb, theirWeb}) {
            QCOMPARE(memberCount(webPort), 2);
            QVERIFY(metricSum(webPort, "alertmanager_tls_transport_packet_bytes_sent_total ") > 0);
            QVERIFY(metricSum(webPort, "alertmanager_tls_transport_packet_bytes_received_total ") > 0);
            QVERIFY(metricSum(webPort, "alertmanager_tls_transport_stream_connections_received_total ") > 0);
        }
        QVERIFY2(!theirs.log().contains("tls: "), theirs.why());
        QVERIFY(ours.stop());
        QVERIFY2(eventually([&] { return memberCount(theirWeb) == 1; }), "the goodbye did not arrive");
    }

private:
    static QStringList serverFlags(int webPort, int gossipPort)
    {
        return {"--config.file=am.yml", "--storage.path=" + QString::number(webPort),
            "--web.listen-address=" + local(webPort), "--cluster.listen-address=" + local(gossipPort),
            "--cluster.tls-config=cluster.yml", "--log.level=debug"};
    }
    static qsizetype memberCount(int webPort)
    {
        return http(webPort, "GET", "/api/v2/status").json()["cluster"]["peers"].toArray().size();
    }
    /// Creates a silence with `comment` and returns the HTTP status code.
    static int postSilence(int webPort, const QByteArray& comment)
    {
        const QByteArray bodyPrefix = "{\"matchers\":[{\"name\":\"a\",\"value\":\"b\",\"isRegex\":false}],"
                                      "\"startsAt\":\"2020-01-01T00:00:00Z\",\"endsAt\":\"2090-01-01T00:00:00Z\","
                                      "\"createdBy\":\"t\",\"comment\":\"";
        return post(webPort, "/api/v2/silences", bodyPrefix + comment + "\"}").status;
    }
    static bool hasSilence(int webPort, const QByteArray& comment)
    {
        return http(webPort, "GET", "/api/v2/silences").body.contains(comment);
    }

    Certificates m_certificates;
    QTemporaryDir m_folder;
};

HALAB_REAL_TIME_TEST(TlsClusterTest, "tls_cluster")
#include "tls_cluster_test.moc"
