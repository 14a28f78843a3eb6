// Tests DNS service discovery, against a name server and against the host names of a lab that has none.

#include "discovery_bench.h"
#include "host/vocabulary.h"
#include "support/dns_answer.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::prometheus;
using namespace halab::test;

namespace {

Discoveries behind(const std::string& name, const std::string& type, long long port = 9100)
{
    Discoveries out;
    out.dns.push_back({{name}, type, port, 10s});
    return out;
}

/// A DNS server on its own simulated host. It registers itself in the resolv.conf of the fixture's Prometheus.
class NameServer {
public:
    explicit NameServer(DiscoveryBench& bench)
    {
        Host& host = bench.bench.world->addHost({.name = "ns", .publishedPorts = {}, .mountedFiles = {}});
        m_socket =
            std::move(*host.network().bindDatagrams({{}, 53}, [this](SocketAddress from, std::string_view question) {
                ++asked;
                if (isSilent)
                    return;
                m_socket->send(from, answerTo(question, records));
            }));
        const std::string conf = "# made for a test\nnameserver " + host.network().ownAddress().toString() +
            "\nsearch lab.example example\noptions ndots:2\n";
        if (!bench.host().disk().replace("/etc/resolv.conf", conf))
            qFatal("no resolv.conf");
    }

    std::vector<NamedRecord> records;
    int asked = 0;
    bool isSilent = false;

private:
    std::unique_ptr<DatagramSocket> m_socket;
};

} // namespace

class DnsDiscoveryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readsEachType_data()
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
    void readsEachType()
    {
        QFETCH(QString, type);
        QFETCH(QStringList, targets);
        DiscoveryBench bench;
        NameServer server(bench);
        using dns::Type;
        for (const dns::Record& record : {dns::Record{Type::A, "10.0.0.1"}, dns::Record{Type::A, "10.0.0.2"},
                 dns::Record{Type::AAAA, "fd00::1"}, dns::Record{Type::MX, "mail.example"},
                 dns::Record{Type::NS, "ns.example"}, dns::Record{Type::SRV, "web.example", 8080}})
            server.records.push_back({"all.example", record});
        bench.want(behind("all.example", type.toStdString()));
        bench.bench.pass(6s);
        QCOMPARE(bench.targets(), targets);
    }

    void keepsWhatItKnewWhileNobodyAnswers()
    {
        DiscoveryBench bench;
        NameServer server(bench);
        server.records = {{"members.lab.example", {dns::Type::A, "10.0.0.1"}}}; // found by the first search domain
        bench.want(behind("members", "A", 9093));
        bench.bench.pass(6s);
        const QStringList known{R"(10.0.0.1:9093 {__meta_dns_name="members"})"};
        QCOMPARE(bench.targets(), known);

        server.isSilent = true;
        bench.bench.pass(20s);
        QCOMPARE(bench.targets(), known);
        const Event* failed = bench.bench.find(kind::discoveryFailed, "source", "members");
        QVERIFY(failed);
        QCOMPARE(failed->fieldText("error"),
            std::string(
                "could not resolve \"members\": all servers responded with errors to at least one search domain"));

        // NXDOMAIN is a valid response, so it removes the targets.
        server.isSilent = false;
        server.records.clear();
        bench.bench.pass(20s);
        QCOMPARE(bench.targets(), QStringList());
    }

    void knowsTheLabsHosts()
    {
        DiscoveryBench bench;
        QStringList addresses, services;
        for (const std::string name : {"alertmanager-1", "alertmanager-2"}) {
            bench.bench.world->addHost(
                {.name = name, .publishedPorts = {}, .mountedFiles = {}, .aliases = {{.name = "alertmanager"}}});
            bench.bench.page(name, 9093, "");
            const QString host = QString::fromStdString(name);
            addresses << meta(
                QString::fromStdString(bench.bench.world->host(name)->network().ownAddress().toString()) + ":9093",
                "__meta_dns_", {"name=alertmanager"});
            services << meta(host + ":9093", "__meta_dns_",
                {"name=_web._tcp.alertmanager", "srv_record_port=9093", "srv_record_target=" + host + "."});
        }
        bench.want(behind("alertmanager", "A", 9093));
        bench.bench.pass(6s);
        QCOMPARE(bench.targets(), addresses);
        bench.want(behind("_web._tcp.alertmanager", "SRV"));
        bench.bench.pass(6s);
        QCOMPARE(bench.targets(), services);
    }
};

HALAB_TEST(DnsDiscoveryTest, "dns_discovery")
#include "dns_discovery_test.moc"
