#pragma once

// Fixture for tests of complete Alertmanager servers in the simulated world.

#include "alertmanager/server.h"
#include "base/json.h"
#include "base/rfc3339.h"
#include "host/http/client.h"
#include "host/http/server.h"
#include "host/vocabulary.h"
#include "host/world.h"
#include "support/registry.h"

#include <algorithm>
#include <functional>

namespace halab::test::servers {

using namespace halab::alertmanager;
using namespace std::chrono_literals;

inline constexpr char clusterConfiguration[] = R"(
route: {receiver: hook, group_by: [alertname], group_wait: 10s, group_interval: 1m, repeat_interval: 5m}
receivers:
- name: hook
  webhook_configs: [{url: 'http://webhook:8080/'}]
)";

/// Starts and stops Alertmanagers by name, sends them API requests, and records their webhook notifications.
struct AlertmanagerFixture {
    std::unique_ptr<World> world = makeSimulatedWorld();
    Host& clientHost = world->addHost({.name = "student"});
    Host& webhookHost = world->addHost({.name = "webhook"});
    http::Client client{clientHost};
    std::unique_ptr<http::Server> webhookServer;
    std::vector<std::string> notifications; ///< "<sender> <status>" of each webhook request
    std::map<std::string, std::unique_ptr<Node>> nodes;
    std::vector<Event> events;
    /// The Alertmanager release that nodes emulate (--like). Applies to nodes started from now on.
    std::string likeRelease = "0.25";
    std::function<void(Options&)> adjustOptions; ///< if set, modifies a node's options before it starts

    AlertmanagerFixture()
    {
        world->trace().subscribe([this](const Event& event) { events.push_back(event); });
        webhookServer = *http::Server::listen(webhookHost, {.ip = {}, .port = 8080},
            [this](const http::Request& request, const http::Responder& responder) {
                const auto body = json::parse(request.body);
                notifications.push_back(
                    webhookHost.network().nameOf(request.peer) + " " + (body ? (*body)["status"].text() : "?"));
                responder.send({});
            });
    }

    void wait(Duration duration)
    {
        world->runUntil([] { return false; }, duration);
    }
    /// Starts an Alertmanager, which joins `peer` if one is given. `config` is used only on the first start of `name`.
    Status start(const std::string& name, const std::string& peer = {}, std::string config = clusterConfiguration,
        std::vector<std::string> features = {})
    {
        if (!world->host(name))
            world->addHost({.name = name, .mountedFiles = {{"alertmanager.yml", std::move(config)}}});
        Options options{defaultRelease()};
        options.like = likeRelease;
        options.storagePath = "/alertmanager";
        options.features = std::move(features);
        options.webListenAddresses = {":9093"};
        options.cluster.listenAddress = ":9094";
        if (!peer.empty())
            options.cluster.peers = {peer + ":9094"};
        if (adjustOptions)
            adjustOptions(options);
        nodes[name] = makeServer(*world->host(name), options);
        auto started = nodes[name]->start();
        wait(10ms); // peer names sort by start time in milliseconds, so the first node gets position 0
        return started;
    }

    /// Stops the node and powers off its host. Returns false if it did not stop within 20 s.
    bool stop(const std::string& name)
    {
        bool stopped = false;
        nodes.at(name)->stop([&] { stopped = true; });
        const bool inTime = world->runUntil([&] { return stopped; }, 20s);
        nodes.erase(name);
        world->powerOff(name, false);
        return inTime;
    }

    /// Sends an HTTP request to `node` and waits for the response. The status is 0 if the request failed or timed out.
    http::Response sendRequest(
        const std::string& node, const std::string& method, const std::string& path, std::string body = {})
    {
        http::Response response{.status = 0, .headers = {}, .body = {}};
        bool done = false;
        const auto call = client.send({.method = method,
                                          .url = *parseUrl("http://" + node + ":9093" + path),
                                          .headers = {{"Content-Type", "application/json"}},
                                          .body = std::move(body)},
            [&](auto result) {
                if (result)
                    response = *result;
                done = true;
            });
        world->runUntil([&] { return done; }, 20s);
        return response;
    }
    json::Value getJson(const std::string& node, const std::string& path)
    {
        return json::parse(sendRequest(node, "GET", path).body).value_or(json::Value());
    }
    /// Creates a one-hour silence on `node`. Returns its ID, or an empty string on failure.
    std::string createSilence(
        const std::string& node, const std::string& matcher = R"("name":"alertname","value":"Down")")
    {
        const auto now = world->now();
        return json::parse(
            sendRequest(node, "POST", "/api/v2/silences",
                R"({"matchers":[{)" + matcher + R"(,"isRegex":false}],"createdBy":"me","comment":"c","startsAt":")" +
                    formatRfc3339Nano(now) + R"(","endsAt":")" + formatRfc3339Nano(now + 1h) + "\"}")
                .body)
            .value_or(json::Value())["silenceID"]
            .text();
    }
    std::string silenceState(const std::string& node, const std::string& id)
    {
        return getJson(node, "/api/v2/silence/" + id)["status"]["state"].text();
    }
    void postAlertToBothNodes()
    {
        for (const char* node : {"alertmanager-1", "alertmanager-2"})
            sendRequest(node, "POST", "/api/v2/alerts", R"([{"labels":{"alertname":"Down","instance":"i1"}}])");
    }
    std::vector<Event> eventsOfKind(std::string_view kind) const
    {
        std::vector<Event> found;
        std::ranges::copy_if(events, std::back_inserter(found), [&](const Event& event) { return event.kind == kind; });
        return found;
    }
};

} // namespace halab::test::servers
