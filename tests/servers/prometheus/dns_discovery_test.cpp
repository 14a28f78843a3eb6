// Tests DNS service discovery with a simulated name server. Also tests a lab without a name server, where lookups use
// the lab's host names.

#include "discovery_bench.h"
#include "host/vocabulary.h"
#include "support/dns_response.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::prometheus;
using namespace halab::test;

namespace {

Discoveries dnsSdConfig(const std::string& name, const std::string& type, long long port = 9100)
{
    Discoveries out;
    out.dns.push_back({{name}, type, port, 10s});
    return out;
}

/// A DNS server on its own simulated host. It registers itself in the resolv.conf of the fixture's Prometheus.
class SimulatedDnsServer {
public:
    explicit SimulatedDnsServer(DiscoveryBench& bench)
    {
        Host& host = bench.bench.world->addHost({.name = "ns", .publishedPorts = {}, .mountedFiles = {}});
        m_socket =
            std::move(*host.network().bindDatagrams({{}, 53}, [this](SocketAddress from, std::string_view query) {
                ++queryCount;
                if (dropsQueries)
                    return;
                m_socket->send(from, makeDnsResponse(query, records));
            }));
        const std::string conf = "# made for a test\nnameserver " + host.network().ownAddress().toString() +
            "\nsearch lab.example example\noptions ndots:2\n";
        if (!bench.host().disk().replace("/etc/resolv.conf", conf))
            qFatal("no resolv.conf");
    }

    std::vector<NamedDnsRecord> records;
    int queryCount = 0;
    bool dropsQueries = false;

private:
    std::unique_ptr<DatagramSocket> m_socket;
};

} // namespace

class DnsDiscoveryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void discoversEachRecordType_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QStringList>("targets");
        QTest::newRow("A") << "A"
                           << QStringList{R"(10.0.0.1:9100 {__meta_dns_name="all.example"})",
                                  R"(10.0.0.2:9100 {__meta_dns_name="all.example"})"};
        QTest::newRow("AAAA") << "AAAA" << QStringList{R"([fd00::1]:9100 {__meta_dns_name="all.example"})"};
        QTest::newRow("MX")
            << "MX"
            << QStringList{
                   R"(mail.example:9100 {__meta_dns_mx_record_target="mail.example.", __meta_dns_name="all.example"})"};
        QTest::newRow("NS")
            << "NS"
            << QStringList{
                   R"(ns.example:9100 {__meta_dns_name="all.example", __meta_dns_ns_record_target="ns.example."})"};
        QTest::newRow("SRV")
            << "SRV"
            << QStringList{
                   R"(web.example:8080 {__meta_dns_name="all.example", __meta_dns_srv_record_port="8080", __meta_dns_srv_record_target="web.example."})"};
    }
    void discoversEachRecordType()
    {
        QFETCH(QString, type);
        QFETCH(QStringList, targets);
        DiscoveryBench bench;
        SimulatedDnsServer server(bench);
        using dns::DnsRecordType;
        for (const dns::DnsRecord& record : {dns::DnsRecord{DnsRecordType::A, "10.0.0.1"},
                 dns::DnsRecord{DnsRecordType::A, "10.0.0.2"}, dns::DnsRecord{DnsRecordType::AAAA, "fd00::1"},
                 dns::DnsRecord{DnsRecordType::MX, "mail.example"}, dns::DnsRecord{DnsRecordType::NS, "ns.example"},
                 dns::DnsRecord{DnsRecordType::SRV, "web.example", 8080}})
            server.records.push_back({"all.example", record});
        bench.configureJob(dnsSdConfig("all.example", type.toStdString()));
        bench.bench.pass(6s);
        QCOMPARE(bench.targets(), targets);
    }

    void retainsTargetsWhileServerIsUnresponsive()
    {
        DiscoveryBench bench;
        SimulatedDnsServer server(bench);
        server.records = {
            {"members.lab.example", {dns::DnsRecordType::A, "10.0.0.1"}}}; // found by the first search domain
        bench.configureJob(dnsSdConfig("members", "A", 9093));
        bench.bench.pass(6s);
        const QStringList expected{R"(10.0.0.1:9093 {__meta_dns_name="members"})"};
        QCOMPARE(bench.targets(), expected);

        server.dropsQueries = true;
        bench.bench.pass(20s);
        QCOMPARE(bench.targets(), expected);
        const Event* failed = bench.bench.find(kind::discoveryFailed, "source", "members");
        QVERIFY(failed);
        QCOMPARE(failed->fieldText("error"),
            std::string(
                "could not resolve \"members\": all servers responded with errors to at least one search domain"));

        // NXDOMAIN is a valid response, so it removes the targets.
        server.dropsQueries = false;
        server.records.clear();
        bench.bench.pass(20s);
        QCOMPARE(bench.targets(), QStringList());
    }

    void resolvesLabHostsWithoutNameServer()
    {
        DiscoveryBench bench;
        QStringList addresses, services;
        for (const std::string name : {"alertmanager-1", "alertmanager-2"}) {
            bench.bench.world->addHost(
                {.name = name, .publishedPorts = {}, .mountedFiles = {}, .aliases = {{.name = "alertmanager"}}});
            bench.bench.page(name, 9093, "");
            const QString host = QString::fromStdString(name);
            addresses << formatDiscoveredTarget(
                QString::fromStdString(bench.bench.world->host(name)->network().ownAddress().toString()) + ":9093",
                "__meta_dns_", {"name=alertmanager"});
            services << formatDiscoveredTarget(host + ":9093", "__meta_dns_",
                {"name=_web._tcp.alertmanager", "srv_record_port=9093", "srv_record_target=" + host + "."});
        }
        bench.configureJob(dnsSdConfig("alertmanager", "A", 9093));
        bench.bench.pass(6s);
        QCOMPARE(bench.targets(), addresses);
        bench.configureJob(dnsSdConfig("_web._tcp.alertmanager", "SRV"));
        bench.bench.pass(6s);
        QCOMPARE(bench.targets(), services);
    }
};

HALAB_TEST(DnsDiscoveryTest, "dns_discovery")
#include "dns_discovery_test.moc"
