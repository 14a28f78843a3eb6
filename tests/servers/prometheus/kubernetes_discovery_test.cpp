// Tests Kubernetes service discovery with responses in the documented format of the Kubernetes API.

#include "discovery_bench.h"
#include "host/vocabulary.h"
#include "prometheus/discovery/kubernetes/access.h"
#include "prometheus/discovery/kubernetes/targets.h"
#include "support/registry.h"

#include <deque>

using namespace halab;
using namespace halab::prometheus;
using namespace halab::test;

namespace {

const QString podTemplate = R"({"metadata": {"name": "%1", "namespace": "shop", "resourceVersion": "7"},
 "spec": {"containers": [{"name": "c", "env": [{"name": "SECRET"}], "ports": [{"name": "metrics", "containerPort": 9102, "protocol": "TCP"}]}]},
 "status": {"phase": "Running", "podIP": "%2"}})";
const QString podListTemplate = R"({"kind": "PodList", "metadata": {"resourceVersion": "7"}, "items": [%1]})";
const QString watchEventTemplate = R"({"type": "%1", "object": %2})";

std::string podJson(const QString& name, const QString& ip)
{
    return podTemplate.arg(name, ip).replace('\n', "").toStdString();
}

/// Returns one event line of a watch response.
std::string watchLine(const QString& type, const std::string& object)
{
    return watchEventTemplate.arg(type, QString::fromStdString(object)).toStdString() + "\n";
}

/// A fake API server that lists pods, and holds each watch request open until finishWatch() is called.
class FakeApiServer {
public:
    explicit FakeApiServer(Bench& bench)
    {
        Host& host = bench.world->addHost({.name = "api", .publishedPorts = {}, .mountedFiles = {}});
        m_server = std::move(
            *http::Server::listen(host, {{}, 6443}, [this](const http::Request& request, http::Responder responder) {
                requestedUrls.push_back(request.path + "?" + percentDecode(request.query));
                if (request.query.contains("watch=true")) {
                    m_watches.push_back(std::move(responder));
                    return;
                }
                if (!forbiddenNamespace.empty() && request.path.contains("/namespaces/" + forbiddenNamespace + "/"))
                    return respond(responder, 403, R"({"message": "pods is forbidden"})");
                respond(responder, listStatus, podListTemplate.arg(QString::fromStdString(pods)).toStdString());
            }));
    }

    /// Completes the most recent watch request with `events` as its body.
    void finishWatch(const std::string& events, int code = 200)
    {
        respond(m_watches.back(), code, events);
        m_watches.pop_back();
    }

    /// The items of the pod list, as comma-separated JSON objects.
    std::string pods;
    std::string forbiddenNamespace; ///< List requests for this namespace get status 403.
    int listStatus = 200;
    std::vector<std::string> requestedUrls;

private:
    static void respond(const http::Responder& responder, int code, std::string body)
    {
        http::Response response;
        response.status = code;
        response.headers.set("Content-Type", "application/json");
        response.body = std::move(body);
        responder.send(std::move(response));
    }

    std::deque<http::Responder> m_watches;
    std::unique_ptr<http::Server> m_server;
};

Discoveries podSdConfig()
{
    KubernetesDiscovery config;
    config.role = "pod";
    config.apiServer = "http://api:6443/";
    config.namespaces = {"shop"};
    config.selectors = {{"pod", "app=cart", "status.phase=Running"}};
    Discoveries out;
    out.kubernetes.push_back(config);
    return out;
}

} // namespace

class KubernetesDiscoveryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void listsAndWatches()
    {
        DiscoveryBench bench;
        FakeApiServer api(bench.bench);
        api.pods = podJson("cart-1", "10.0.0.1");
        bench.configureJob(podSdConfig());
        bench.bench.pass(6s);
        QCOMPARE(bench.targets(),
            QStringList(formatDiscoveredTarget("10.0.0.1:9102", "__meta_kubernetes_",
                {"namespace=shop", "pod_container_init=false", "pod_container_name=c",
                    "pod_container_port_name=metrics", "pod_container_port_number=9102",
                    "pod_container_port_protocol=TCP", "pod_ip=10.0.0.1", "pod_name=cart-1", "pod_phase=Running",
                    "pod_ready=unknown"})));
        QCOMPARE(api.requestedUrls[0],
            std::string(
                "/api/v1/namespaces/shop/pods?fieldSelector=status.phase=Running&labelSelector=app=cart&limit=500"));
        QVERIFY(api.requestedUrls[1].contains("resourceVersion=7"));

        api.finishWatch(
            watchLine("ADDED", podJson("cart-2", "10.0.0.2")) + watchLine("DELETED", podJson("cart-1", "10.0.0.1")));
        bench.bench.pass(6s);
        QCOMPARE(bench.targets().size(), 1);
        QVERIFY(bench.targets().front().startsWith("10.0.0.2:9102"));
        QVERIFY(bench.bench.find(kind::targetsGone, "targets", "10.0.0.1:9102"));
    }

    /// Status 410 means that the server no longer has the watched resource version, so the objects must be listed
    /// again.
    void relistsAfterExpiredOrMalformedWatch_data()
    {
        QTest::addColumn<QByteArray>("responseBody");
        QTest::addColumn<int>("status");
        QTest::newRow("in a watch") << QByteArray(R"({"type": "ERROR", "object": {"kind": "Status", "code": 410}})"
                                                  "\n")
                                    << 200;
        QTest::newRow("at once") << QByteArray(R"({"kind": "Status", "code": 410})") << 410;
        QTest::newRow("nonsense") << QByteArray("nonsense\n") << 200;
    }
    void relistsAfterExpiredOrMalformedWatch()
    {
        QFETCH(QByteArray, responseBody);
        QFETCH(int, status);
        DiscoveryBench bench;
        FakeApiServer api(bench.bench);
        api.pods = podJson("cart-1", "10.0.0.1");
        bench.configureJob(podSdConfig());
        bench.bench.pass(6s);
        api.pods = podJson("cart-3", "10.0.0.3");
        api.finishWatch(responseBody.toStdString(), status);
        bench.bench.pass(6s);
        QCOMPARE(bench.targets().size(), 1);
        QVERIFY(bench.targets().front().startsWith("10.0.0.3:9102"));
    }

    void retainsTargetsWhileApiFails()
    {
        DiscoveryBench bench;
        FakeApiServer api(bench.bench);
        api.pods = podJson("cart-1", "10.0.0.1");
        bench.configureJob(podSdConfig());
        bench.bench.pass(6s);
        api.listStatus = 403;
        api.finishWatch(R"({"kind": "Status", "message": "pods is forbidden"})", 403);
        bench.bench.pass(20s);
        QVERIFY(bench.bench.find(kind::discoveryFailed, "error", "pods is forbidden"));
        QCOMPARE(bench.targets().size(), 1);
        api.listStatus = 200;
        api.pods.clear();
        bench.bench.pass(40s);
        QCOMPARE(bench.targets().size(), 0);
    }

    /// The service account may read only one of two namespaces. Discovery must still find the targets in that
    /// namespace, and report an error for the other.
    void forbiddenNamespaceDoesNotAffectOthers()
    {
        DiscoveryBench bench;
        FakeApiServer api(bench.bench);
        api.pods = podJson("cart-1", "10.0.0.1");
        api.forbiddenNamespace = "bank";
        auto discoveries = podSdConfig();
        discoveries.kubernetes.front().namespaces = {"bank", "shop"};
        bench.configureJob(discoveries);
        bench.bench.pass(6s);
        QCOMPARE(bench.targets().size(), 1);
        QVERIFY(bench.bench.find(kind::discoveryFailed, "error", "pods is forbidden"));
    }

    /// The pod declares port 53 twice, for UDP and for TCP. The targets must take their protocol label from the
    /// endpoint's port, which is TCP.
    void usesEndpointProtocolForContainerPort()
    {
        const auto object = [](const char* text) { return *json::parse(text); };
        kubernetes::WatchedObjects cluster;
        cluster.pods[{"a", "dns"}] =
            object(R"({"metadata": {"name": "dns", "namespace": "a"}, "status": {"podIP": "10.0.0.1"},
            "spec": {"containers": [{"name": "c", "ports": [{"name": "dns", "containerPort": 53, "protocol": "UDP"},
            {"name": "dns-tcp", "containerPort": 53, "protocol": "TCP"}]}]}})");
        const std::string endpoint = R"("targetRef": {"kind": "Pod", "namespace": "a", "name": "dns"}})";
        cluster.endpoints[{"a", "dns"}] =
            object((R"({"metadata": {"name": "dns", "namespace": "a"}, "subsets": [{"ports":
            [{"port": 53, "protocol": "TCP"}], "addresses": [{"ip": "10.0.0.1", )" +
                endpoint + "]}]}")
                       .c_str());
        cluster.endpointSlices[{"a", "dns"}] = object((R"({"metadata": {"name": "dns", "namespace": "a"}, "ports":
            [{"port": 53, "protocol": "TCP"}], "endpoints": [{"addresses": ["10.0.0.1"], )" +
            endpoint + "]}")
                                                          .c_str());
        const auto targets = kubernetes::buildTargets(cluster, {.role = "endpoints"});
        QCOMPARE(targets.size(), std::size_t{2});
        for (const auto& group : targets)
            QCOMPARE(
                std::string(group.labels.get("__meta_kubernetes_pod_container_port_protocol")), std::string("TCP"));
    }

    void readsKubeconfig()
    {
        const auto world = makeSimulatedWorld();
        Host& host = world->addHost({.name = "p", .publishedPorts = {}, .mountedFiles = {{"conf/kube", R"(
apiVersion: v1
kind: Config
current-context: lab
contexts:
- {name: other, context: {cluster: far, user: nobody}}
- {name: lab, context: {cluster: near, user: reader, namespace: shop}}
clusters:
- {name: far, cluster: {server: 'https://far:1'}}
- name: near
  cluster: {server: 'https://near:6443', certificate-authority: ca.crt, tls-server-name: kube}
users:
- {name: reader, user: {token: abc, client-certificate-data: Y2VydA==}}
)"}}});
        KubernetesDiscovery config;
        config.kubeconfigFile = "conf/kube";
        const auto access = kubernetes::resolveApiAccess(config, host.disk(), {});
        QVERIFY(access);
        QCOMPARE(access->server.toString(), std::string("https://near:6443"));
        QCOMPARE(access->client.tls->ca.file, std::string("conf/ca.crt"));
        QCOMPARE(access->client.tls->cert.value, std::string("cert"));
        QCOMPARE(access->client.tls->serverName, std::string("kube"));
        QCOMPARE(access->client.authorization->credentials.value, std::string("abc"));
    }

    void readsInClusterServiceAccount()
    {
        const auto world = makeSimulatedWorld();
        const std::string folder = "/var/run/secrets/kubernetes.io/serviceaccount/";
        Host& host = world->addHost({.name = "p",
            .publishedPorts = {},
            .mountedFiles = {{folder + "token", "t"}, {folder + "ca.crt", "c"}, {folder + "namespace", "monitoring"}}});
        KubernetesDiscovery config;
        config.ownNamespace = true;
        const auto outside = kubernetes::resolveApiAccess(config, host.disk(), {});
        QVERIFY(!outside);
        QVERIFY(outside.error().message.starts_with("unable to load in-cluster configuration"));
        const auto access = kubernetes::resolveApiAccess(
            config, host.disk(), {{"KUBERNETES_SERVICE_HOST", "fd00::1"}, {"KUBERNETES_SERVICE_PORT", "443"}});
        QVERIFY(access);
        QCOMPARE(access->server.toString(), std::string("https://[fd00::1]:443"));
        QCOMPARE(access->ownNamespace, std::string("monitoring"));
        QCOMPARE(access->client.authorization->credentials.file, folder + "token");
    }
};

HALAB_TEST(KubernetesDiscoveryTest, "kubernetes_discovery")
#include "kubernetes_discovery_test.moc"
