#pragma once

// Builds canned API responses of two Prometheus servers and two Alertmanagers, for testing the cluster watcher. A test
// modifies the servers' state between polls.

#include "observe/watch/watcher.h"

#include <algorithm>
#include <string>
#include <vector>

namespace halab::test {

class CannedCluster {
public:
    struct Alert {
        std::string name, state = "firing";
    };
    /// The state that a fake Prometheus reports. If `error` is not empty, the server is unreachable.
    struct Prometheus {
        std::string name, error = {};
        std::vector<Alert> alerts = {};
        std::string targetHealth = "up";
        int sentAlerts = 7, sendErrors = 0;
        std::string startTime = "2026-12-18T08:00:00Z";
    };
    /// The state that a fake Alertmanager reports. If `error` is not empty, the server is unreachable.
    struct Alertmanager {
        std::string name, peerName, error = {};
        std::vector<Alert> alerts = {};
        /// The state of the Alertmanager's only silence, such as "active". Empty if there is no silence.
        std::string silenceState = {};
        std::vector<std::string> peers = {"01A", "01B"};
        int successfulAttempts = 3, failedAttempts = 0; ///< Notification requests to the webhook.
        /// Notifications that were started but have caused no request, because they are pending or suppressed.
        int unsentNotifications = 0;
        bool sendsResolved = true;
        std::string alertStatusJson = R"({"state":"active"})";
        std::string startTime = "2026-12-18T08:00:00Z";
    };

    Prometheus p1{.name = "prometheus-1"}, p2{.name = "prometheus-2"};
    Alertmanager a1{.name = "alertmanager-1", .peerName = "01A"}, a2{.name = "alertmanager-2", .peerName = "01B"};
    std::string rateLimitedPath = {}; ///< All servers respond to this path with status 429.
    /// The reason reported for each server that has a non-empty `error`.
    observe::UnavailableReason absence = observe::UnavailableReason::Down;

    /// Passes the current state to `watcher` as a poll made `seconds` after 10:00 UTC.
    void feedPoll(observe::ClusterWatcher& watcher, int seconds) const
    {
        const Time at = Time(std::chrono::seconds(1797588000 + seconds));
        observe::ClusterObservation observation{.startedAt = at,
            .servers = {toObservedServer(p1), toObservedServer(p2), toObservedServer(a1), toObservedServer(a2)}};
        for (auto& server : observation.servers) {
            server.unavailableReason = absence;
            if (server.responses.contains(rateLimitedPath))
                server.responses[rateLimitedPath] = {.status = 429};
        }
        watcher.addObservation(observation, at);
    }

private:
    static observe::ObservedServer makeObservedServer(const std::string& name, const std::string& port,
        deploy::ServerKind kind, const std::string& error, const std::map<std::string, std::string>& bodies)
    {
        observe::ObservedServer out;
        out.name = name;
        out.address = *observe::parseServerAddress("http://" + name + ":" + port);
        out.kind = kind;
        out.release = "1.2.3";
        out.error = error;
        if (error.empty())
            for (const auto& [path, body] : bodies)
                out.responses[path] = {.status = 200, .body = body, .error = {}, .date = {}};
        return out;
    }

    template <class Write> static std::string toJsonArray(const std::vector<Alert>& alerts, Write write)
    {
        std::string out;
        for (const auto& alert : alerts)
            out += (out.empty() ? "" : ",") + write(alert);
        return "[" + out + "]";
    }

    static std::string labelsJson(const Alert& alert)
    {
        return R"({"alertname":")" + alert.name + R"(","instance":"app-1:8080"})";
    }

    static observe::ObservedServer toObservedServer(const Prometheus& state)
    {
        const auto alerts = toJsonArray(state.alerts, [](const Alert& alert) {
            return R"({"labels":)" + labelsJson(alert) + R"(,"state":")" + alert.state +
                R"(","activeAt":"2026-12-18T09:59:00Z","value":"1"})";
        });
        const std::string url = "http://alertmanager-1:9093/api/v2/alerts";
        return makeObservedServer(state.name, "9090", deploy::ServerKind::Prometheus, state.error,
            {{"/api/v1/status/runtimeinfo",
                 R"({"data":{"startTime":")" + state.startTime +
                     R"(","reloadConfigSuccess":true,"lastConfigTime":"2026-12-18T08:00:00Z"}})"},
                {"/api/v1/alerts", R"({"data":{"alerts":)" + alerts + "}}"},
                {"/api/v1/targets?state=active",
                    R"({"data":{"activeTargets":[{"scrapeUrl":"http://app-1:8080/metrics","health":")" +
                        state.targetHealth +
                        R"(","lastError":"refused","lastScrape":"2026-12-18T10:00:00Z","labels":{"job":"app","instance":"app-1:8080"}}]}})"},
                {"/api/v1/alertmanagers", R"({"data":{"activeAlertmanagers":[{"url":")" + url + R"("}]}})"},
                {"/metrics",
                    "prometheus_notifications_sent_total{alertmanager=\"" + url + "\"} " +
                        std::to_string(state.sentAlerts) + "\nprometheus_notifications_errors_total{alertmanager=\"" +
                        url + "\"} " + std::to_string(state.sendErrors) +
                        "\nprometheus_notifications_dropped_total 0\n"}});
    }

    static observe::ObservedServer toObservedServer(const Alertmanager& state)
    {
        const auto alerts = toJsonArray(state.alerts, [&](const Alert& alert) {
            return R"({"labels":)" + labelsJson(alert) + R"(,"fingerprint":")" + alert.name + R"(","status":)" +
                state.alertStatusJson +
                R"(,"receivers":[{"name":"team"}],"startsAt":"2026-12-18T10:00:00Z","updatedAt":"2026-12-18T10:00:00Z"})";
        });
        const auto counter = [](const std::string& name, int value) {
            return "alertmanager_" + name + "_total{integration=\"webhook\"} " + std::to_string(value) + "\n";
        };
        std::string peers;
        for (const auto& peer : state.peers)
            peers += (peers.empty() ? "" : ",") +
                (R"({"name":")" + peer + R"(","address":"10.0.0.)" + peer.back() + R"(:9094"})");
        const std::string config = R"(receivers:\n- name: team\n  webhook_configs:\n  - url: http://pager/\n)" +
            std::string(state.sendsResolved ? "" : R"(    send_resolved: false\n)");
        const auto silences = state.silenceState.empty() ? std::string("[]")
                                                         : R"([{"id":"s1","status":{"state":")" + state.silenceState +
                R"("},"matchers":[{"name":"job","value":"app","isRegex":false,"isEqual":true}],"createdBy":"me","endsAt":"2026-12-18T12:00:00Z","updatedAt":"2026-12-18T10:00:00Z"}])";
        const auto groups = state.alerts.empty()
            ? std::string("[]")
            : R"([{"labels":{"job":"app"},"receiver":{"name":"team"},"alerts":)" + alerts + "}]";
        return makeObservedServer(state.name, "9093", deploy::ServerKind::Alertmanager, state.error,
            {{"/api/v2/status",
                 R"({"cluster":{"name":")" + state.peerName + R"(","status":"ready","peers":[)" + peers +
                     R"(]},"uptime":")" + state.startTime + R"(","config":{"original":")" + config + R"("}})"},
                {"/api/v2/alerts", alerts}, {"/api/v2/alerts/groups", groups}, {"/api/v2/silences", silences},
                {"/metrics",
                    counter("notifications", state.successfulAttempts + state.unsentNotifications) +
                        counter("notifications_failed", 0) +
                        counter("notification_requests", state.successfulAttempts + state.failedAttempts) +
                        counter("notification_requests_failed", state.failedAttempts)}});
    }
};

} // namespace halab::test
