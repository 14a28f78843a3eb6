// Tests Docker service discovery with responses in the format of the Docker API.

#include "discovery_bench.h"
#include "host/vocabulary.h"
#include "prometheus/discovery/docker_targets.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::prometheus;
using namespace halab::test;

namespace {

const char networkList[] = R"([
  {"Name": "lab", "Id": "n1", "Scope": "local", "Internal": false, "Ingress": false, "Labels": {"a.b": "c"}},
  {"Name": "back", "Id": "n2", "Scope": "local", "Internal": true, "Ingress": false, "Labels": null}])";

const char containerList[] = R"([
  {"Id": "c1", "Names": ["/web"], "Labels": {"com.docker.compose.service": "web"}, "HostConfig": {"NetworkMode": "lab"},
   "Ports": [{"PrivatePort": 80, "PublicPort": 8080, "IP": "0.0.0.0", "Type": "tcp"}, {"PrivatePort": 53, "Type": "udp"}],
   "NetworkSettings": {"Networks": {"lab": {"NetworkID": "n1", "IPAddress": "172.18.0.2"}, "back": {"NetworkID": "n2", "IPAddress": "172.19.0.2"}}}},
  {"Id": "c2", "Names": ["/agent"], "HostConfig": {"NetworkMode": "host"}, "NetworkSettings": {"Networks": {"host": {"NetworkID": "n3"}}}},
  {"Id": "c3", "Names": ["/side"], "HostConfig": {"NetworkMode": "container:c1"}, "NetworkSettings": {"Networks": {}}},
  {"Id": "c4", "Names": ["/round"], "HostConfig": {"NetworkMode": "container:c4"}, "NetworkSettings": {"Networks": {}}}])";

} // namespace

class DockerDiscoveryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void buildsTargetsFromContainers_data()
    {
        QTest::addColumn<bool>("isNew"); ///< True to test the Docker discovery behaviour of Prometheus 3.0 and later.
        QTest::addColumn<QStringList>("addresses");
        QTest::newRow("2.42") << false << QStringList{"172.18.0.2:80", "172.19.0.2:80", "myself"};
        QTest::newRow("3.5") << true << QStringList{"172.19.0.2:80", "172.19.0.2:99", "myself"};
    }
    void buildsTargetsFromContainers()
    {
        QFETCH(bool, isNew);
        QFETCH(QStringList, addresses);
        QStringList actual;
        for (const TargetGroup& group :
            dockerTargets(*json::parse(containerList), *json::parse(networkList), {99, "myself", isNew, isNew}))
            actual << QString::fromStdString(group.targets.front());
        actual.sort();
        QCOMPARE(actual, addresses);
    }

    void pollsDaemonAndRetainsTargetsOnError()
    {
        DiscoveryBench bench;
        std::vector<std::string> requests;
        bool isBroken = false;
        Host& daemon = bench.bench.world->addHost({.name = "docker", .publishedPorts = {}, .mountedFiles = {}});
        const auto server = http::Server::listen(
            daemon, {{}, 2375}, [&](const http::Request& request, const http::Responder& responder) {
                requests.push_back(request.method + " " + request.path + (request.query.empty() ? "" : "?") +
                    percentDecode(request.query));
                http::Response response;
                response.headers.set("Api-Version", "1.43");
                response.status = isBroken ? 500 : 200;
                response.body = isBroken                  ? R"({"message": "out of order"})"
                    : request.path.ends_with("/networks") ? networkList
                                                          : containerList;
                responder.send(std::move(response));
            });
        QVERIFY(server);
        Discoveries discoveries;
        DockerDiscovery docker;
        docker.host = "tcp://docker:2375";
        docker.filters = {{"label", {"b", "a=1"}}, {"status", {"running"}}};
        docker.refreshInterval = 10s;
        discoveries.docker.push_back(docker);
        bench.configureJob(discoveries);
        bench.bench.pass(6s);
        QCOMPARE(requests,
            (std::vector<std::string>{"HEAD /_ping",
                R"(GET /v1.43/containers/json?filters={"label":{"a=1":true,"b":true},"status":{"running":true}})",
                "GET /v1.43/networks"}));
        const QStringList targets = bench.targets();
        QCOMPARE(targets.size(), 3);
        QCOMPARE(targets.front(),
            formatDiscoveredTarget("172.18.0.2:80", "__meta_docker_",
                {"container_id=c1", "container_label_com_docker_compose_service=web", "container_name=/web",
                    "container_network_mode=lab", "network_id=n1", "network_ingress=false", "network_internal=false",
                    "network_ip=172.18.0.2", "network_label_a_b=c", "network_name=lab", "network_scope=local",
                    "port_private=80", "port_public=8080", "port_public_ip=0.0.0.0"}));

        isBroken = true;
        bench.bench.pass(10s);
        QVERIFY(bench.bench.find(kind::discoveryFailed, "error",
            "error while listing containers: Error response from daemon: out of order"));
        QCOMPARE(bench.targets(), targets);
    }

    /// The Docker socket belongs to the real machine, so a lab must not reach it.
    void cannotReachUnixSocketFromLab()
    {
        DiscoveryBench bench;
        Discoveries discoveries;
        discoveries.docker.emplace_back().host = "unix:///var/run/docker.sock";
        bench.configureJob(discoveries);
        bench.bench.pass(6s);
        QVERIFY(bench.bench.find(kind::discoveryFailed, "error",
            "error while listing containers: Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is "
            "the "
            "docker daemon running?"));
    }
};

HALAB_TEST(DockerDiscoveryTest, "docker_discovery")
#include "docker_discovery_test.moc"
