#pragma once

// A test fixture for live checks: a healthy HA pair whose API responses a test can modify.

#include "base/json.h"
#include "base/text.h"
#include "observe/check.h"
#include "running_cluster.h"

#include <string>
#include <vector>

namespace halab::test {

/// Two fake Prometheus servers and two fake Alertmanagers. Their reported start time is one day before the simulated
/// world's start, 2026-01-01.
class EditablePair {
public:
    EditablePair()
    {
        const auto peers = peerJson("one", "10.0.0.1:9094") + "," + peerJson("two", "10.0.0.2:9094");
        for (const char* name : {"prometheus-1", "prometheus-2"}) {
            servers[name] = prometheusResponses();
            servers[name]["/metrics"] = "prometheus_notifications_dropped_total 0\n";
            setTargets(name, {{"db:9100", "up"}, {"web:9100", "up"}});
        }
        servers["alertmanager-1"] = alertmanagerResponses("one", peers);
        servers["alertmanager-2"] = alertmanagerResponses("two", peers);
        setAlertmanagerResponse("/metrics", "");
        setAlertmanagerResponse("/api/v2/silences", "[]");
        replaceInResponse("prometheus", "/api/v1/status/config",
            "rule_files:", R"(scrape_configs:\n- job_name: node\n  file_sd_configs:\n  - files: [t.yml]\nrule_files:)");
        replaceInResponse("prometheus", "/api/v1/rules", R"({"type":"recording")",
            alertRuleJson("DiskFull", R"("severity":"critical","team":"ops")") +
                alertRuleJson("Slow", R"("severity":"warning")") + R"({"type":"recording")");
    }

    /// Replaces `before` with `after` in the response to `path`, on all servers whose name starts with `serverPrefix`.
    void replaceInResponse(
        const std::string& serverPrefix, const std::string& path, const std::string& before, const std::string& after)
    {
        for (auto& [name, pages] : servers)
            if (name.starts_with(serverPrefix)) {
                allEditsApplied = allEditsApplied && pages[path].contains(before);
                replaceAll(pages[path], before, after);
            }
    }
    void setAlertmanagerResponse(const std::string& path, const std::string& body)
    {
        servers["alertmanager-1"][path] = servers["alertmanager-2"][path] = body;
    }

    /// Sets the active targets that the Prometheus `server` reports.
    void setTargets(const std::string& server, const std::map<std::string, std::string>& healthByAddress)
    {
        const auto text = [](const auto& target) {
            return R"({"scrapePool":"node","scrapeUrl":"http://)" + target.first +
                R"(/metrics","labels":{"instance":")" + target.first + R"("},"lastError":"no route","health":")" +
                target.second + R"("})";
        };
        servers[server]["/api/v1/targets?state=active"] =
            R"({"data":{"activeTargets":[)" + joined(healthByAddress, ",", text) + "]}}";
    }

    /// Gives both Alertmanagers one active silence. `matchers` is a comma-separated list such as
    /// `severity=~.+,team=ops`.
    void setSilence(const std::string& matchers, const std::string& end = "2026-02-01T00:00:00Z")
    {
        const auto text = [](const std::string& matcher) {
            const auto sign = matcher.find_first_of("=!"), value = matcher.find_first_not_of("=!~", sign);
            json::Writer out;
            out.beginObject().field("name", matcher.substr(0, sign)).field("value", matcher.substr(value));
            return out.field("isEqual", matcher[sign] == '=')
                .field("isRegex", matcher[value - 1] == '~')
                .endObject()
                .take();
        };
        setAlertmanagerResponse("/api/v2/silences",
            R"([{"id":"s1","status":{"state":"active"},"createdBy":"me","endsAt":")" + end + R"(","matchers":[)" +
                joined(splitAt(matchers, ','), ",", text) + "]}]");
    }

    /// Appends `lines` to both Alertmanager configurations, after their only receiver.
    void appendAlertmanagerConfig(const std::string& lines)
    {
        const auto quoted = json::quote(lines);
        replaceInResponse("alertmanager", "/api/v2/status", R"(- name: team\n)",
            R"(- name: team\n)" + quoted.substr(1, quoted.size() - 2));
    }

    /// Sets the Slack notification counters of alertmanager-1.
    void setNotificationCounters(int started, int attempts, int failedAttempts)
    {
        const auto line = [](const std::string& name, int value) {
            return "alertmanager_" + name + R"(_total{integration="slack"} )" + std::to_string(value) + "\n";
        };
        servers["alertmanager-1"]["/metrics"] = line("notifications", started) +
            line("notification_requests", attempts) + line("notification_requests_failed", failedAttempts);
    }

    /// Gossip metrics of alertmanager-1. The last three fields apply to a second, later reading of /metrics.
    struct GossipMetrics {
        int sent = 0, received = 0, pings = 0, laterPings = 0, laterHealth = 0, receivedMeanwhile = 0;
    };
    void setGossipMetrics(const GossipMetrics& metrics)
    {
        const auto page = [&](int pings, int health, int received) {
            return "alertmanager_cluster_members 2\nalertmanager_cluster_health_score " + std::to_string(health) +
                "\nalertmanager_cluster_messages_sent_total{msg_type=\"update\"} " + std::to_string(metrics.sent) +
                "\nalertmanager_cluster_messages_received_total{msg_type=\"update\"} " + std::to_string(received) +
                "\nalertmanager_cluster_pings_seconds_count{peer=\"two\"} " + std::to_string(pings) + "\n";
        };
        servers["alertmanager-1"]["/metrics"] = page(metrics.pings, 0, metrics.received);
        servers["alertmanager-1"][observe::followUpMetricsPath] =
            page(metrics.laterPings, metrics.laterHealth, metrics.received + metrics.receivedMeanwhile);
    }

    /// Makes prometheus-1 report dropped alerts per Alertmanager: counts[i] of 1,000 alerts for alertmanager-<i+1>.
    /// Both Prometheus servers then report release 3.13, which has these metrics.
    void setDroppedAlerts(const std::vector<int>& counts)
    {
        replaceInResponse("prometheus", "/api/v1/status/buildinfo", "2.53.3", "3.13.2");
        auto& page = servers["prometheus-1"]["/metrics"] = "";
        for (std::size_t i = 0; i < counts.size(); ++i)
            for (const std::string name : {"sent", "errors", "dropped"})
                page += "prometheus_notifications_" + name + R"(_total{alertmanager="http://alertmanager-)" +
                    std::to_string(i + 1) + R"(:9093/api/v2/alerts"} )" +
                    std::to_string(name == "sent" ? 1000 - counts[i] : counts[i]) + "\n";
    }

    /// Starts the servers and polls them once. With `isBehindProxy`, they are served under /proxy on port 80.
    observe::ClusterObservation observe(const observe::ClusterApiClientOptions& options = {})
    {
        std::vector<std::string> addresses;
        for (const auto& [name, pages] : servers) {
            const std::uint16_t defaultPort = name.starts_with("prometheus") ? 9090 : 9093,
                                port = isBehindProxy ? 80 : defaultPort;
            const std::string path = isBehindProxy ? "/proxy" : "";
            cluster.serve(name, port, pages, path);
            addresses.push_back("http://" + name + ":" + std::to_string(port) + path);
        }
        return observe::withoutDuplicateServers(cluster.observe(addresses, options));
    }

    /// Polls and checks the pair. Returns each finding as "severity rule: message fix".
    std::vector<std::string> findings()
    {
        const auto observation = observe();
        std::vector<std::string> out;
        for (const auto& finding : observe::checkRunningCluster(observation, observe::toDeploymentInput(observation)))
            out.push_back(std::string(severityName(finding.severity)) + " " + finding.rule + ": " + finding.message +
                " " + finding.fix);
        return out;
    }

    std::map<std::string, ResponsesByPath> servers;
    RunningCluster cluster;
    bool isBehindProxy = false;
    bool allEditsApplied = true; ///< False if any replaceInResponse() did not find its text.

private:
    static std::string alertRuleJson(const std::string& name, const std::string& labels)
    {
        return R"({"type":"alerting","name":")" + name + R"(","query":"up == 0","duration":300,"labels":{)" + labels +
            "}},";
    }
};

} // namespace halab::test
