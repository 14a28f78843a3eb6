// Tests that real Prometheus and ours discover the same targets and labels through HTTP, Docker, Kubernetes and DNS.

#include "oracle/discovery/discovering_pair.h"
#include "oracle/discovery/fake_discovery_servers.h"
#include "support/real_time.h"

namespace dns = halab::dns;
using namespace halab::test;

namespace {

QByteArray readDiscoveryFixture(const char* name)
{
    QFile file(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/oracle/discovery/" + name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

class DiscoveryOracleTest : public QObject {
    Q_OBJECT

    static void addReleaseRows()
    {
        QTest::addColumn<QString>("release");
        QTest::newRow("2.42") << "2.42";
        QTest::newRow("3.5") << "3.5";
    }

private Q_SLOTS:
    void httpAndDockerDiscoveryMatch_data() { addReleaseRows(); }
    void httpAndDockerDiscoveryMatch()
    {
        QFETCH(QString, release);
        if (!DiscoveringPair::isReleaseInstalled(release))
            QSKIP("needs this release of Prometheus");
        QByteArray list =
            R"([{"targets": ["127.0.0.1:1"], "labels": {"a": "b", "__meta_x": "y"}}, {"targets": ["127.0.0.1:2"]}])";
        QByteArray status = "200 OK";
        const RawServer inventory([&](const RawRequest&) { return rawJsonResponse(list, status); });
        const RawServer docker([](const RawRequest& request) {
            return dockerApiResponse(
                request, readDiscoveryFixture("containers.json"), readDiscoveryFixture("networks.json"));
        });
        DiscoveringPair pair(release,
            QByteArray(R"(
- job_name: list
  http_sd_configs: [{url: 'http://127.0.0.1:{list}/targets?dc=1', refresh_interval: 1s}]
- job_name: docker
  docker_sd_configs: [{host: 'tcp://127.0.0.1:{docker}', refresh_interval: 2s, port: 99}]
)")
                .replace("{list}", QByteArray::number(inventory.port()))
                .replace("{docker}", QByteArray::number(docker.port())));
        QVERIFY2(pair.isReady(), pair.logs().constData());
        const int containers = release == "2.42" ? 8 : 7;
        AGREE_ON(pair, 2 + containers);
        status = "500 Internal Server Error";
        list = "[]";
        // The targets must not change. Updates are published at every fifth refresh, so wait for six failures.
        QVERIFY2(pair.waitForCounter("prometheus_sd_http_failures_total", 6), pair.logs().constData());
        AGREE_ON(pair, 2 + containers);
        status = "200 OK";
        AGREE_ON(pair, containers);
    }

    /// Kubernetes discovery must find the same targets as the real Prometheus. Runs only against 3.5, because Debian's
    /// 2.42 is built without Kubernetes discovery.
    void kubernetesDiscoveryMatches()
    {
        if (!DiscoveringPair::isReleaseInstalled("3.5"))
            QSKIP("needs Prometheus 3.5");
        FakeKubernetesApi api(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/oracle/discovery/cluster.json");
        QByteArray jobs;
        for (const QByteArray role : {"node", "service", "pod", "endpoints", "endpointslice", "ingress"})
            jobs += "- job_name: " + role +
                "\n  kubernetes_sd_configs: [{api_server: 'http://127.0.0.1:{api}', role: " + role + "}]\n";
        // An ingress path is not part of the address, so copy it to a label to keep the targets distinct.
        jobs += "  relabel_configs: [{action: labelmap, regex: __meta_kubernetes_(ingress_path)}]\n";
        for (const QByteArray role : {"pod", "endpoints", "endpointslice"})
            jobs += "- job_name: " + role +
                "-nodes\n  kubernetes_sd_configs: [{api_server: 'http://127.0.0.1:{api}', role: " + role +
                ", attach_metadata: {node: true}, namespaces: {names: [shop]}}]\n";
        DiscoveringPair pair("3.5", jobs.replace("{api}", QByteArray::number(api.port())));
        QVERIFY2(pair.isReady(), pair.logs().constData());
        AGREE_ON(pair, kubernetesTargetCount);
        api.remove("services", "cart");
        AGREE_ON(pair, kubernetesTargetCount - 2);
    }

    void names_data() { addReleaseRows(); }
    /// Compares DNS discovery. Real Prometheus queries port 53 of the system resolver, so the test needs its own
    /// network namespace. rerunInNetworkNamespace() invokes this function by name.
    void names()
    {
        QFETCH(QString, release);
        if (!DiscoveringPair::isReleaseInstalled(release))
            QSKIP("needs this release of Prometheus");
        if (!qEnvironmentVariableIsSet("HALAB_TEST_OWN_NETWORK"))
            return rerunInNetworkNamespace(release);
        FakeDnsServer server(QHostAddress("127.0.0.53"));
        QVERIFY(server.isBound());
        using dns::DnsRecordType;
        server.records = {{"web.lab", {DnsRecordType::A, "127.0.0.1"}}, {"web.lab", {DnsRecordType::A, "127.0.0.2"}},
            {"web.lab", {DnsRecordType::AAAA, "::1"}}, {"_http._tcp.web.lab", {DnsRecordType::SRV, "web.lab", 8080}},
            {"lab", {DnsRecordType::MX, "mail.lab"}}, {"lab", {DnsRecordType::NS, "ns.lab"}}};
        QByteArray jobs;
        for (const auto& [name, type] : {std::pair<QByteArray, QByteArray>{"web", "A"}, {"web.lab", "AAAA"},
                 {"_http._tcp.web.lab", "SRV"}, {"lab.", "MX"}, {"nobody", "A"}})
            jobs += "- job_name: " + type + name.left(3) + "\n  dns_sd_configs: [{names: [" + name +
                "], type: " + type + (type == "SRV" ? "" : ", port: 90") + ", refresh_interval: 1s}]\n";
        if (release != "2.42")
            jobs += "- job_name: NS\n  dns_sd_configs: [{names: [lab], type: NS, port: 90, refresh_interval: 1s}]\n";
        DiscoveringPair pair(release, jobs);
        QVERIFY2(pair.isReady(), pair.logs().constData());
        const int targetCount = release == "2.42" ? 5 : 6;
        AGREE_ON(pair, targetCount);
        server.records.erase(server.records.begin());
        AGREE_ON(pair, targetCount - 1);
    }

private:
    static constexpr int kubernetesTargetCount = 64;

    static void rerunInNetworkNamespace(const QString& release)
    {
        const QTemporaryDir folder;
        writeFile(folder.filePath("resolv.conf"), "nameserver 127.0.0.53\nsearch lab\n");
        const QString script = "ip link set lo up && mount --bind \"$1\" /etc/resolv.conf && "
                               "HALAB_TEST_OWN_NETWORK=1 exec \"$0\" discovery \"names:$2\"";
        const QStringList arguments{"--user", "--map-root-user", "--mount", "--net", "sh", "-c"};
        if (run("unshare", arguments + QStringList{"ip link set lo up && mount --bind /dev/null /etc/resolv.conf"})
                .code != 0)
            QSKIP("this machine gives nobody a network of his own");
        const Ran result = run("unshare",
            arguments +
                QStringList{script, QCoreApplication::applicationFilePath(), folder.filePath("resolv.conf"), release},
            120'000);
        QVERIFY2(result.code == 0, (result.out + result.err).constData());
    }
};

HALAB_REAL_TIME_TEST(DiscoveryOracleTest, "discovery")
#include "discovery_test.moc"
