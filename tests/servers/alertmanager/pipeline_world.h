#pragma once

// Fixtures for tests of the notification pipeline in the simulated world: an Alertmanager without its HTTP API, and a
// webhook that records when notifications arrive.

#include "alertmanager/dispatch/dispatcher.h"
#include "alertmanager/nflog/log.h"
#include "alertmanager/notify/pipeline.h"
#include "alertmanager/silence/silences.h"
#include "base/json.h"
#include "base/timezone.h"
#include "host/http/server.h"
#include "host/vocabulary.h"
#include "host/world.h"
#include "support/registry.h"

#include <optional>

namespace pipeline_test {

using namespace halab;
using namespace halab::alertmanager;
using std::chrono::seconds;

inline constexpr char defaultPipelineConfig[] = R"(
route:
  receiver: web.hook
  group_by: [job]
  group_wait: 10s
  group_interval: 1m
  repeat_interval: 5m
receivers:
- name: web.hook
  webhook_configs: [{url: 'http://webhook:8080/'}]
inhibit_rules:
- {source_matchers: [severity=critical], target_matchers: [severity=warning], equal: [instance]}
)";

/// A Peer with a fixed cluster position that does not gossip.
class FakePeer : public Peer {
public:
    FakePeer(int position, bool settled)
        : m_position(position)
        , m_settled(settled)
    {
    }
    void addState(SharedState) override { }
    void broadcast(const std::string&, std::string) override { }
    void join() override { }
    void leave(std::function<void()> done) override { done(); }
    std::string name() const override { return "peer-" + std::to_string(m_position); }
    int position() const override { return m_position; }
    Duration peerTimeout() const override { return seconds{15}; }
    bool isSettled() const override { return m_settled; }
    std::string status() const override { return m_settled ? "ready" : "settling"; }
    Call whenSettled(std::function<void()> done) override
    {
        m_onSettled = std::move(done);
        return std::make_unique<Pending>();
    }
    std::vector<MemberView> members() const override { return {}; }

    /// Marks gossip as settled and runs the callback passed to whenSettled(), if any.
    void settle()
    {
        m_settled = true;
        if (m_onSettled)
            m_onSettled();
    }

private:
    int m_position;
    bool m_settled;
    std::function<void()> m_onSettled;
};

/// The components of one Alertmanager, wired together on a new host, without the HTTP API.
struct PipelineNode {
    /// Creates the node from the configuration `yaml`. A negative cluster `position` means no cluster. No group is
    /// flushed until `startDelay` has passed.
    PipelineNode(World& world, const std::string& name, const std::string& yaml, int position = -1, bool settled = true,
        const Traits& traits = defaultRelease(), Duration startDelay = {})
        : host(world.addHost({.name = name, .publishedPorts = {}, .mountedFiles = {}}))
        , marker(metrics, traits)
        , alerts(host, std::chrono::minutes{30}, marker, metrics, {.traits = traits})
        , silences(host, {.matcherMode = matcherModeOf(traits), .traits = traits}, metrics)
        , log(host, {.traits = traits}, metrics)
        , notifyMetrics(metrics, traits)
        , config(loadConfig(yaml, "alertmanager.yml", traits).value())
        , inhibitor(host, config.inhibitRules, alerts, marker, traits)
    {
        if (position >= 0)
            peer.emplace(position, settled);
        auto* cluster = peer ? &*peer : nullptr;
        pipeline.emplace(PipelineParts{.host = host,
            .config = config,
            .inhibitor = inhibitor,
            .silencer = [this](const model::Labels& labels) { return silences.mutes(labels); },
            .marker = marker,
            .log = log,
            .peer = cluster,
            .metrics = notifyMetrics,
            .externalUrl = "http://" + name + ":9093",
            .traits = traits});
        const auto flushesFrom =
            startDelay > Duration{} ? std::optional(host.clock().now() + startDelay) : std::optional<Time>();
        dispatcher.emplace(Dispatcher::Parts{.host = host,
            .alerts = alerts,
            .config = config,
            .pipeline = *pipeline,
            .peer = cluster,
            .metrics = metrics,
            .traits = traits,
            .flushesFrom = flushesFrom});
    }

    /// Stores an alert that started `age` ago. It ends now if `resolved`, otherwise in an hour.
    void putAlert(model::Labels labels, Duration age = {}, bool resolved = false)
    {
        const auto now = host.clock().now();
        Alert alert;
        alert.labels = std::move(labels);
        alert.startsAt = {now - age, 0};
        alert.endsAt = {resolved ? now : now + std::chrono::hours{1}, 0};
        alert.updatedAt = {now, 0};
        alert.received =
            host.trace().record(kind::alertReceived, {{"status", std::string(resolved ? "resolved" : "firing")}});
        const auto causeScope = host.trace().because(alert.received);
        alerts.put(std::move(alert));
    }

    Host& host;
    exposition::Registry metrics;
    Marker marker;
    AlertStore alerts;
    Silences silences;
    NotificationLog log;
    NotifyMetrics notifyMetrics;
    Config config;
    Inhibitor inhibitor;
    std::optional<FakePeer> peer;
    std::optional<Pipeline> pipeline;
    std::optional<Dispatcher> dispatcher;
};

/// A receiver at webhook:8080 that records every request.
struct RecordingWebhook {
    explicit RecordingWebhook(World& world)
        : host(world.addHost({.name = "webhook", .publishedPorts = {}, .mountedFiles = {}}))
    {
        server = http::Server::listen(
            host, SocketAddress{{}, 8080}, [this](const http::Request& request, const http::Responder& responder) {
                requests.push_back(request);
                arrivalTimes.push_back(host.clock().elapsed());
                if (!hangs)
                    responder.send(
                        {.status = responseStatus, .headers = {}, .body = responseStatus == 200 ? "" : "no\n"});
                else
                    pendingResponders.push_back(responder);
            }).value();
    }

    Host& host;
    int responseStatus = 200;
    /// If true, requests get no response and are added to `pendingResponders`.
    bool hangs = false;
    std::vector<http::Request> requests;
    /// Elapsed simulated time at which each of `requests` arrived.
    std::vector<Duration> arrivalTimes;
    std::vector<http::Responder> pendingResponders;
    std::unique_ptr<http::Server> server;
};

/// A simulated world with a webhook. Records all trace events.
struct PipelineFixture {
    PipelineFixture()
        : world(makeSimulatedWorld())
        , webhook(*world)
    {
        world->trace().subscribe([this](const Event& event) { events.push_back(event); });
    }

    void runFor(Duration duration)
    {
        world->runUntil([] { return false; }, duration);
    }
    /// Returns the recorded events of `kind` on `node`, or on all nodes if `node` is empty.
    std::vector<Event> eventsOfKind(std::string_view kind, std::string_view node = {}) const
    {
        std::vector<Event> found;
        for (const auto& event : events)
            if (event.kind == kind && (node.empty() || event.node == node))
                found.push_back(event);
        return found;
    }
    const Event* findEvent(EventId id) const
    {
        for (const auto& event : events)
            if (event.id == id)
                return &event;
        return nullptr;
    }

    std::unique_ptr<World> world;
    RecordingWebhook webhook;
    std::vector<Event> events;
};

/// Returns true if `actual` is within 0.2 s of `expectedSeconds`.
inline bool isAbout(Duration actual, double expectedSeconds)
{
    return halab::seconds(actual) > expectedSeconds - 0.2 && halab::seconds(actual) < expectedSeconds + 0.2;
}

} // namespace pipeline_test
