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
    explicit PolledNode(std::unique_ptr<World> made)
        : world(std::move(made))
    {
        server = *http::Server::listen(
            node, {{}, port}, [this](const http::Request& request, const http::Responder& responder) {
                ++asked[request.path];
                responder.send({.headers = {{"Content-Type", "application/json"}}, .body = answers[request.path]});
            });
        look();
    }

    void look()
    {
        for (const char* path : {"/api/small", "/api/large"})
            poller.keep("node", path, 1s);
        poller.get("node", "/api/checked");
        poller.tick([](const std::string&) { return true; });
        timer = student.clock().after(100ms, [this] { look(); });
    }

    bool waitUntilAsked(const std::string& path, int times)
    {
        return world->runUntil([&] { return asked[path] >= times; }, 5min);
    }

    static constexpr std::uint16_t port = 8080;
    std::unique_ptr<World> world;
    Host& node = world->addHost({.name = "node"});
    Host& student = world->addHost({.name = "student"});
    std::map<std::string, std::string> answers{{"/api/small", "1"},
        {"/api/large", '"' + std::string(6'000'000, 'x') + '"'},
        {"/api/checked", '"' + std::string(300'000, 'x') + '"'}};
    std::map<std::string, int> asked;
    std::unique_ptr<http::Server> server;
    lab::Poller poller{student, [](const std::string&) { return lab::Poller::Web{port, ""}; }, [] { return 1.0; }};
    Timer timer;
};

} // namespace poller_test

using poller_test::PolledNode;

class PollerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void onlyInRealTimeIsALargeAnswerAskedForRarely()
    {
        PolledNode real(makeLoopbackWorld({.speed = 50})), simulated(makeSimulatedWorld());
        QVERIFY(real.world->runUntil([&] { return real.poller.known("node", "/api/large") != nullptr; }, 5min));
        const int large = real.asked["/api/large"], checked = real.asked["/api/checked"];
        QVERIFY(real.waitUntilAsked("/api/checked", checked + 4));
        QCOMPARE(real.asked["/api/large"], large);
        QVERIFY(simulated.waitUntilAsked("/api/checked", 4));
        QVERIFY(simulated.asked["/api/large"] >= 3);
    }

    void anAnswerKeepsItsVersionUntilItDiffers()
    {
        PolledNode polled(makeSimulatedWorld());
        polled.answers["/api/large"] = "0";
        QVERIFY(polled.waitUntilAsked("/api/small", 2));
        const lab::Sample first = *polled.poller.known("node", "/api/small");
        QVERIFY(polled.waitUntilAsked("/api/small", 4));
        const lab::Sample& now = *polled.poller.known("node", "/api/small");
        QVERIFY(now.askedAt > first.askedAt);
        QCOMPARE(now.version, first.version);
        polled.answers["/api/small"] = "\"other\"";
        QVERIFY(polled.waitUntilAsked("/api/small", 6));
        QVERIFY(now.version != first.version);
        QCOMPARE(now.json.text(), "other");
    }
};

HALAB_REAL_TIME_TEST(PollerTest, "poller")
#include "poller_test.moc"
