#pragma once

// Builds canned API responses of two Prometheus servers and two Alertmanagers, for testing the cluster watcher. A test
// modifies the servers' state between polls.

#include "running/watcher.h"

#include <algorithm>
#include <string>
#include <vector>

namespace halab::test {

class CannedCluster {
public:
    struct Alert {
        std::string name, state = "firing";
    };
    /// The state that a Prometheus reports. A non-empty `error` makes it unreachable.
    struct Prometheus {
        std::string name, trouble = {};
        std::vector<Alert> alerts = {};
        std::string health = "up";
        int sent = 7, failed = 0;
        std::string started = "2026-12-18T08:00:00Z";
    };
    /// The state that an Alertmanager reports. A non-empty `error` makes it unreachable.
    struct Alertmanager {
        std::string name, id, trouble = {};
        std::vector<Alert> alerts = {};
        std::string silence = {}; ///< Empty if it has no silence.
        std::vector<std::string> peers = {"01A", "01B"};
        int notified = 3, failed = 0; ///< Notification requests to the webhook.
        int unsent = 0; ///< Started, but still pending or suppressed.
        bool sendsResolved = true;
        std::string status = R"({"state":"active"})";
        std::string started = "2026-12-18T08:00:00Z";
    };

    Prometheus p1{.name = "prometheus-1"}, p2{.name = "prometheus-2"};
    Alertmanager a1{.name = "alertmanager-1", .id = "01A"}, a2{.name = "alertmanager-2", .id = "01B"};
    std::string refused = {}; ///< All servers respond to this path with status 429.
    running::Absence absence = running::Absence::Down; ///< Why the servers that have an error are unavailable.

    /// Passes the current state to `watcher` as a poll made `seconds` after 10:00 UTC.
    void look(running::Watcher& watcher, int seconds) const
    {
        const Time at = Time(std::chrono::seconds(1797588000 + seconds));
        running::Observation seen{.begun = at, .servers = {of(p1), of(p2), of(a1), of(a2)}};
        for (auto& server : seen.servers) {
            server.absence = absence;
            if (server.answers.contains(refused))
                server.answers[refused] = {.status = 429};
        }
        watcher.take(seen, at);
    }

private:
    static running::SeenServer server(const std::string& name, const std::string& port, deploy::Kind kind,
        const std::string& trouble, const std::map<std::string, std::string>& bodies)
    {
        running::SeenServer out;
        out.name = name;
        out.address = *running::readAddress("http://" + name + ":" + port);
        out.kind = kind;
        out.release = "1.2.3";
        out.trouble = trouble;
        if (trouble.empty())
            for (const auto& [path, body] : bodies)
                out.answers[path] = {.status = 200, .body = body, .trouble = {}, .date = {}};
        return out;
    }

    template <class Write> static std::string listed(const std::vector<Alert>& alerts, Write write)
    {
        std::string out;
        for (const auto& alert : alerts)
            out += (out.empty() ? "" : ",") + write(alert);
        return "[" + out + "]";
    }

    static std::string labels(const Alert& alert)
    {
        return R"({"alertname":")" + alert.name + R"(","instance":"app-1:8080"})";
    }

    static running::SeenServer of(const Prometheus& its)
    {
        const auto alerts = listed(its.alerts, [](const Alert& alert) {
            return R"({"labels":)" + labels(alert) + R"(,"state":")" + alert.state +
                R"(","activeAt":"2026-12-18T09:59:00Z","value":"1"})";
        });
        const std::string url = "http://alertmanager-1:9093/api/v2/alerts";
        return server(its.name, "9090", deploy::Kind::Prometheus, its.trouble,
            {{"/api/v1/status/runtimeinfo",
                 R"({"data":{"startTime":")" + its.started +
                     R"(","reloadConfigSuccess":true,"lastConfigTime":"2026-12-18T08:00:00Z"}})"},
                {"/api/v1/alerts", R"({"data":{"alerts":)" + alerts + "}}"},
                {"/api/v1/targets?state=active",
                    R"({"data":{"activeTargets":[{"scrapeUrl":"http://app-1:8080/metrics","health":")" + its.health +
                        R"(","lastError":"refused","lastScrape":"2026-12-18T10:00:00Z","labels":{"job":"app","instance":"app-1:8080"}}]}})"},
                {"/api/v1/alertmanagers", R"({"data":{"activeAlertmanagers":[{"url":")" + url + R"("}]}})"},
                {"/metrics",
                    "prometheus_notifications_sent_total{alertmanager=\"" + url + "\"} " + std::to_string(its.sent) +
                        "\nprometheus_notifications_errors_total{alertmanager=\"" + url + "\"} " +
                        std::to_string(its.failed) + "\nprometheus_notifications_dropped_total 0\n"}});
    }

    static running::SeenServer of(const Alertmanager& its)
    {
        const auto alerts = listed(its.alerts, [&](const Alert& alert) {
            return R"({"labels":)" + labels(alert) + R"(,"fingerprint":")" + alert.name + R"(","status":)" +
                its.status +
                R"(,"receivers":[{"name":"team"}],"startsAt":"2026-12-18T10:00:00Z","updatedAt":"2026-12-18T10:00:00Z"})";
        });
        const auto counter = [](const std::string& name, int value) {
            return "alertmanager_" + name + "_total{integration=\"webhook\"} " + std::to_string(value) + "\n";
        };
        std::string peers;
        for (const auto& peer : its.peers)
            peers += (peers.empty() ? "" : ",") +
                (R"({"name":")" + peer + R"(","address":"10.0.0.)" + peer.back() + R"(:9094"})");
        const std::string config = R"(receivers:\n- name: team\n  webhook_configs:\n  - url: http://pager/\n)" +
            std::string(its.sendsResolved ? "" : R"(    send_resolved: false\n)");
        const auto silences = its.silence.empty() ? std::string("[]")
                                                  : R"([{"id":"s1","status":{"state":")" + its.silence +
                R"("},"matchers":[{"name":"job","value":"app","isRegex":false,"isEqual":true}],"createdBy":"me","endsAt":"2026-12-18T12:00:00Z","updatedAt":"2026-12-18T10:00:00Z"}])";
        const auto groups = its.alerts.empty()
            ? std::string("[]")
            : R"([{"labels":{"job":"app"},"receiver":{"name":"team"},"alerts":)" + alerts + "}]";
        return server(its.name, "9093", deploy::Kind::Alertmanager, its.trouble,
            {{"/api/v2/status",
                 R"({"cluster":{"name":")" + its.id + R"(","status":"ready","peers":[)" + peers + R"(]},"uptime":")" +
                     its.started + R"(","config":{"original":")" + config + R"("}})"},
                {"/api/v2/alerts", alerts}, {"/api/v2/alerts/groups", groups}, {"/api/v2/silences", silences},
                {"/metrics",
                    counter("notifications", its.notified + its.unsent) + counter("notifications_failed", 0) +
                        counter("notification_requests", its.notified + its.failed) +
                        counter("notification_requests_failed", its.failed)}});
    }
};

} // namespace halab::test
