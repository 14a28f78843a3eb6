#pragma once

// Fake Prometheus and Alertmanager servers in a simulated world. They serve canned API responses and record the
// requests.

#include "host/http/server.h"
#include "host/world.h"
#include "observe/observer.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::test {

using ResponsesByPath = std::map<std::string, std::string>; ///< Response bodies, keyed by path and query string.

inline ResponsesByPath prometheusResponses()
{
    return {{"/api/v1/status/buildinfo", R"j({"status":"success","data":{"version":"2.53.3+ds1"}})j"},
        {"/api/v1/status/config",
            R"j({"status":"success","data":{"yaml":"global:\n  evaluation_interval: 15s\n  external_labels:\n    replica: a\n)j"
            R"j(alerting:\n  alertmanagers:\n  - static_configs:\n    - targets:\n      - alertmanager-1:9093\n      - alertmanager-2:9093\n)j"
            R"j(rule_files:\n- conf/rules.yml\nremote_write:\n- url: http://store:hunter2@store/write\n"}})j"},
        {"/api/v1/status/flags",
            R"j({"status":"success","data":{"config.file":"conf/prometheus.yml","web.enable-lifecycle":"true","web.config.file":"","query.timeout":"2m"}})j"},
        {"/api/v1/status/runtimeinfo",
            R"j({"status":"success","data":{"startTime":"2025-12-31T00:00:00Z","CWD":"/srv","reloadConfigSuccess":true}})j"},
        {"/api/v1/alertmanagers",
            R"j({"status":"success","data":{"activeAlertmanagers":[{"url":"http://alertmanager-1:9093/api/v2/alerts"},)j"
            R"j({"url":"http://alertmanager-2:9093/api/v2/alerts"}],"droppedAlertmanagers":[]}})j"},
        {"/api/v1/rules",
            R"j({"status":"success","data":{"groups":[{"name":"g","file":"conf/rules.yml","interval":15,"limit":0,"rules":[)j"
            R"j({"type":"alerting","name":"Watchdog","query":"vector(1)","duration":60,"keepFiringFor":0,"labels":{"severity":"none"},"annotations":{},)j"
            R"j("alerts":[{"labels":{"alertname":"Watchdog","severity":"none"},"annotations":{},"state":"firing","activeAt":"2025-12-31T00:00:00Z"}]},)j"
            R"j({"type":"recording","name":"a:b","query":"sum(up)"}]}]}})j"},
        {"/api/v1/targets?state=active",
            R"j({"status":"success","data":{"activeTargets":[{"scrapePool":"node","discoveredLabels":{"__address__":"10.0.0.7:9100"}}]}})j"},
        {"/metrics",
            "prometheus_notifications_latency_seconds_count{alertmanager=\"http://alertmanager-1:9093/api/v2/alerts\"} "
            "40\n"
            "prometheus_notifications_errors_total{alertmanager=\"http://alertmanager-1:9093/api/v2/alerts\"} 3\n"
            "prometheus_notifications_dropped_total 2\n"}};
}

/// Returns the responses of the cluster member `name`. `peers` is a comma-separated list of peerJson() objects.
inline ResponsesByPath alertmanagerResponses(const std::string& name, const std::string& peers)
{
    return {
        {"/api/v2/status",
            R"j({"cluster":{"name":")j" + name + R"j(","status":"ready","peers":[)j" + peers +
                R"j(]},"config":{"original":"route:\n  receiver: team\nreceivers:\n- name: team\n"},"uptime":"2025-12-31T00:00:00Z",)j"
                R"j("versionInfo":{"version":"0.28.1"}})j"},
        {"/api/v2/alerts",
            R"j([{"fingerprint":"f1","labels":{"alertname":"Watchdog"},"status":{"state":"active","silencedBy":[],"inhibitedBy":[]},)j"
            R"j("startsAt":"2025-12-31T00:00:00Z","receivers":[{"name":"team"}]}])j"},
        {"/api/v2/silences",
            R"j([{"id":"s1","status":{"state":"active"},"matchers":[{"name":"a","value":"b","isRegex":false,"isEqual":false}]}])j"},
        {"/metrics",
            "alertmanager_notifications_total{integration=\"slack\"} 12\n"
            "alertmanager_notifications_failed_total{integration=\"slack\",reason=\"other\"} 2\n"
            "alertmanager_config_last_reload_successful 0\n"}};
}

inline std::string peerJson(const std::string& name, const std::string& address)
{
    return R"j({"name":")j" + name + R"j(","address":")j" + address + R"("})";
}

class RunningCluster {
public:
    RunningCluster()
        : world(makeSimulatedWorld())
        , clientHost(world->addHost({.name = "desk"}))
    {
    }

    /// Serves `pages` on the host `name` under the path `prefix`. Other paths get status 404.
    void serve(
        const std::string& name, std::uint16_t port, const ResponsesByPath& pages, const std::string& prefix = {})
    {
        auto& host = world->host(name) != nullptr ? *world->host(name) : world->addHost({.name = name});
        const auto handler = [this, name, prefix, pages](const http::Request& request, const auto& responder) {
            const auto path = request.path + (request.query.empty() ? "" : "?" + request.query);
            requests.push_back(request.method + " " + name + path);
            authorizationHeaders.push_back(request.headers.value("Authorization"));
            for (const auto& key : {name + path, name})
                if (statusOverrides.contains(key))
                    return responder.send({.status = statusOverrides.at(key), .headers = {}, .body = "no"});
            const auto found = path.starts_with(prefix) ? pages.find(path.substr(prefix.size())) : pages.end();
            responder.send(found == pages.end() ? http::Response{.status = 404, .headers = {}, .body = {}}
                                                : http::Response{.status = 200, .headers = {}, .body = found->second});
        };
        m_servers.push_back(http::Server::listen(host, SocketAddress{{}, port}, handler).value());
    }

    /// Polls the servers at `addresses` once and returns the result.
    observe::ClusterObservation observe(
        const std::vector<std::string>& addresses, const observe::ClusterApiClientOptions& options = {})
    {
        observe::ClusterApiClient fetcher(clientHost, options);
        observe::ClusterObserver observer(clientHost, fetcher);
        for (const auto& address : addresses)
            observer.add(observe::parseServerAddress(address).value());
        std::optional<observe::ClusterObservation> out;
        observer.poll([&](observe::ClusterObservation observation) { out = std::move(observation); });
        world->runUntil([&] { return out.has_value(); }, std::chrono::minutes{5});
        return out.value_or(observe::ClusterObservation{});
    }

    std::unique_ptr<World> world;
    Host& clientHost;
    std::vector<std::string> requests; ///< One entry per request, such as "GET prometheus-1/metrics".
    /// The Authorization header of each entry in `requests`, or an empty string if the request had none.
    std::vector<std::string> authorizationHeaders;
    /// Status codes to return instead of the canned response, for one path ("prometheus-1/metrics") or a whole server
    /// ("prometheus-1").
    std::map<std::string, int> statusOverrides;

private:
    std::vector<std::unique_ptr<http::Server>> m_servers;
};

} // namespace halab::test
