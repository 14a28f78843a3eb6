// Tests how often the lab polls its nodes, and how it caches their responses.

#include "cluster/nodes/poller.h"
#include "host/http/server.h"
#include "host/world.h"
#include "support/real_time.h"

using namespace halab;
using namespace std::chrono_literals;

namespace poller_test {

/// A node that serves a fixed response for each path, and a poller that ticks ten times per second.
struct PolledNode {
    explicit PolledNode(std::unique_ptr<World> testWorld)
        : world(std::move(testWorld))
    {
        server = *http::Server::listen(
            node, {{}, port}, [this](const http::Request& request, const http::Responder& responder) {
                ++requestCountByPath[request.path];
                responder.send(
                    {.headers = {{"Content-Type", "application/json"}}, .body = responseByPath[request.path]});
            });
        pollAndReschedule();
    }

    void pollAndReschedule()
    {
        for (const char* path : {"/api/small", "/api/large"})
            poller.keep("node", path, 1s);
        poller.get("node", "/api/checked");
        poller.tick([](const std::string&) { return true; });
        timer = student.clock().after(100ms, [this] { pollAndReschedule(); });
    }

    bool waitForRequests(const std::string& path, int times)
    {
        return world->runUntil([&] { return requestCountByPath[path] >= times; }, 5min);
    }

    static constexpr std::uint16_t port = 8080;
    std::unique_ptr<World> world;
    Host& node = world->addHost({.name = "node"});
    Host& student = world->addHost({.name = "student"});
    std::map<std::string, std::string> responseByPath{{"/api/small", "1"},
        {"/api/large", '"' + std::string(6'000'000, 'x') + '"'},
        {"/api/checked", '"' + std::string(300'000, 'x') + '"'}};
    std::map<std::string, int> requestCountByPath;
    std::unique_ptr<http::Server> server;
    double pace = 1;
    lab::Poller poller{student, [](const std::string&) { return lab::Poller::Web{port, ""}; }, [this] { return pace; }};
    Timer timer;
};

} // namespace poller_test

using poller_test::PolledNode;

class PollerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void throttlesLargeResponsesOnlyInRealTime()
    {
        PolledNode real(makeLoopbackWorld({.speed = 50})), simulated(makeSimulatedWorld());
        QVERIFY(real.world->runUntil([&] { return real.poller.known("node", "/api/large") != nullptr; }, 5min));
        const int large = real.requestCountByPath["/api/large"], checked = real.requestCountByPath["/api/checked"];
        QVERIFY(real.waitForRequests("/api/checked", checked + 4));
        QCOMPARE(real.requestCountByPath["/api/large"], large);
        QVERIFY(simulated.waitForRequests("/api/checked", 4));
        QVERIFY(simulated.requestCountByPath["/api/large"] >= 3);
    }

    void pollsForChecksEachLabSecondAtAnySpeed()
    {
        PolledNode polled(makeSimulatedWorld());
        polled.pace = 50;
        polled.responseByPath.clear();
        QVERIFY(polled.waitForRequests("/api/small", 2)); // only shown, so 50 s apart
        QVERIFY(polled.requestCountByPath["/api/checked"] >= 50);
    }

    void responseVersionChangesOnlyWithContent()
    {
        PolledNode polled(makeSimulatedWorld());
        polled.responseByPath["/api/large"] = "0";
        QVERIFY(polled.waitForRequests("/api/small", 2));
        const lab::ApiResponse first = *polled.poller.known("node", "/api/small");
        QVERIFY(polled.waitForRequests("/api/small", 4));
        const lab::ApiResponse& latest = *polled.poller.known("node", "/api/small");
        QVERIFY(latest.requestedAt > first.requestedAt);
        QCOMPARE(latest.version, first.version);
        polled.responseByPath["/api/small"] = "\"other\"";
        QVERIFY(polled.waitForRequests("/api/small", 6));
        QVERIFY(latest.version != first.version);
        QCOMPARE(latest.json.text(), "other");
    }
};

HALAB_REAL_TIME_TEST(PollerTest, "poller")
#include "poller_test.moc"
