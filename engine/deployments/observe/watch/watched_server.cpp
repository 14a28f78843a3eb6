#include "observe/watch/watched_server.h"

#include "base/i18n.h"
#include "observe/facts_reading.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <iterator>
#include <optional>
#include <string_view>
#include <utility>

namespace halab::observe {

namespace {

constexpr char ruleAlertsEndpoint[] = "/api/v1/alerts", targetsEndpoint[] = "/api/v1/targets?state=active",
               alertmanagersEndpoint[] = "/api/v1/alertmanagers", runtimeInfoEndpoint[] = "/api/v1/status/runtimeinfo",
               statusEndpoint[] = "/api/v2/status", alertsEndpoint[] = "/api/v2/alerts",
               alertGroupsEndpoint[] = "/api/v2/alerts/groups", silencesEndpoint[] = "/api/v2/silences",
               metricsEndpoint[] = "/metrics";
/// Queries the start times of the scraped Prometheus and Alertmanager servers:
///   process_start_time_seconds and on(instance) (alertmanager_build_info or prometheus_build_info)
constexpr char startTimesQueryPath[] = "/api/v1/query?query=process_start_time_seconds%20and%20on%28instance%29%20%28"
                                       "alertmanager_build_info%20or%20prometheus_build_info%29";
constexpr char processStartMetric[] = "process_start_time_seconds";

Time readTimeOrEpoch(const json::Value& text) { return readTime(text).value_or(Time{}); }

/// Records in `out` whether `topic` could be read from the server, and the reason if it could not. A topic is a part of
/// the server's state, such as its alerts. Returns `isRead`.
bool recordTopicResult(
    bool isRead, WatchTopic topic, const ObservedServer& server, std::string_view path, WatchedServer& out)
{
    if (isRead)
        out.topicsEverRead.insert(topic);
    else
        out.readErrors[topic] = server.describeReadFailure(path);
    return isRead;
}

/// Stores the server's start time in `out`. If the server has restarted, also resets the stored counters. The real
/// counters restart at 0, and this poll may fail to read them.
void updateStartTime(Time start, WatchedServer& out)
{
    if (std::exchange(out.startedAt, start) >= start)
        return;
    out.prometheus.sendCounters = {};
    out.alertmanager.notifications.clear();
}

void readRuleAlerts(const json::Value& data, WatchedServer& out)
{
    out.alerts.clear();
    for (const json::Value& item : elementsOf(data["alerts"])) {
        const auto labels = readLabels(item["labels"]);
        out.alerts[model::fingerprintText(labels.fingerprint())] = {.labels = labels,
            .isFiring = item["state"].text() == "firing",
            .activeSince = readTimeOrEpoch(item["activeAt"])};
    }
}

void readWatchedTargets(const json::Value& data, WatchedPrometheus& out)
{
    out.targets.clear();
    for (const json::Value& item : elementsOf(data["activeTargets"])) {
        if (item["health"].text() == "unknown") // not scraped yet
            continue;
        out.targets[item["scrapeUrl"].text()] = {.job = item["labels"]["job"].text(),
            .instance = item["labels"]["instance"].text(),
            .isUp = item["health"].text() == "up",
            .error = item["lastError"].text(),
            .scrapedAt = readTimeOrEpoch(item["lastScrape"])};
    }
}

void readScrapedStartTimes(const json::Value& data, WatchedPrometheus& out)
{
    out.scrapedStartTimes.clear();
    for (const json::Value& item : elementsOf(data["result"]))
        out.scrapedStartTimes[item["metric"]["instance"].text()] =
            std::strtod(item["value"].at(1).text().c_str(), nullptr);
}

void updatePrometheusState(const ObservedServer& server, WatchedServer& out)
{
    auto& state = out.prometheus;
    if (const auto data = server.responseJson(runtimeInfoEndpoint);
        recordTopicResult(!data.isNull(), WatchTopic::RuntimeStatus, server, runtimeInfoEndpoint, out)) {
        updateStartTime(readTimeOrEpoch(data["startTime"]), out);
        state.configLoadedAt = readTimeOrEpoch(data["lastConfigTime"]);
        state.lastReloadSucceeded = data["reloadConfigSuccess"].boolOr(true);
    }
    if (const auto data = server.responseJson(ruleAlertsEndpoint);
        recordTopicResult(!data.isNull(), WatchTopic::Alerts, server, ruleAlertsEndpoint, out))
        readRuleAlerts(data, out);
    if (const auto data = server.responseJson(targetsEndpoint);
        recordTopicResult(!data.isNull(), WatchTopic::Targets, server, targetsEndpoint, out))
        readWatchedTargets(data, state);
    if (const auto data = server.responseJson(alertmanagersEndpoint); !data.isNull()) {
        state.alertmanagers.clear();
        for (const json::Value& item : elementsOf(data["activeAlertmanagers"]))
            state.alertmanagers.insert(item["url"].text());
    }
    if (const auto data = server.responseJson(startTimesQueryPath); !data.isNull())
        readScrapedStartTimes(data, state);
    if (auto sent = extractAlertSendCounters(server);
        recordTopicResult(sent.has_value(), WatchTopic::Counters, server, metricsEndpoint, out))
        state.sendCounters = std::move(*sent);
}

void updateIntegrations(const std::string& configuration, WatchedAlertmanager& out)
{
    const auto hash = std::hash<std::string>{}(configuration);
    if (std::exchange(out.configHash, hash) != hash)
        out.integrations = parseIntegrations(configuration);
}

void readAlertmanagerStatus(const json::Value& data, WatchedServer& out)
{
    auto& state = out.alertmanager;
    updateStartTime(readTimeOrEpoch(data["uptime"]), out);
    state.gossipName = data["cluster"]["name"].text();
    state.clusterStatus = data["cluster"]["status"].text();
    state.peers.clear();
    for (const json::Value& peer : elementsOf(data["cluster"]["peers"]))
        state.peers[peer["name"].text()] = peer["address"].text();
    updateIntegrations(data["config"]["original"].text(), state);
}

void readAlertGroups(const json::Value& list, WatchedAlertmanager& out)
{
    out.groups.clear();
    for (const json::Value& item : elementsOf(list)) {
        auto& group = out.groups.emplace_back();
        group.labels = readLabels(item["labels"]).toString();
        group.receiver = item["receiver"]["name"].text();
        for (const json::Value& alert : elementsOf(item["alerts"])) {
            if (alert["status"]["state"].text() != "suppressed")
                group.alerts.insert(alert["fingerprint"].text());
        }
    }
}

void updateAlertmanagerState(const ObservedServer& server, WatchedServer& out)
{
    auto& state = out.alertmanager;
    if (const auto data = server.responseJson(statusEndpoint);
        recordTopicResult(!data.isNull(), WatchTopic::RuntimeStatus, server, statusEndpoint, out))
        readAlertmanagerStatus(data, out);
    if (const auto list = server.responseJson(alertGroupsEndpoint);
        recordTopicResult(list.array() != nullptr, WatchTopic::Groups, server, alertGroupsEndpoint, out))
        readAlertGroups(list, state);
    const ServerFacts facts = extractFacts(server);
    const AlertmanagerFacts& reported = *facts.alertmanager;
    if (recordTopicResult(reported.alerts.has_value(), WatchTopic::Alerts, server, alertsEndpoint, out)) {
        out.alerts.clear();
        for (const auto& [fingerprint, alert] : *reported.alerts)
            out.alerts[fingerprint] = {.labels = alert.labels,
                .isMuted = alert.state == "suppressed",
                .activeSince = alert.startsAt,
                .updatedAt = alert.updatedAt,
                .silencedBy = alert.silencedBy,
                .inhibitedBy = alert.inhibitedBy,
                .receivers = alert.receivers};
    }
    if (recordTopicResult(reported.silences.has_value(), WatchTopic::Silences, server, silencesEndpoint, out))
        state.silences = *reported.silences;
    if (recordTopicResult(
            !facts.unreadPaths.contains(metricsEndpoint), WatchTopic::Counters, server, metricsEndpoint, out))
        state.notifications = reported.notifications;
}

} // namespace

int WatchedAlertmanager::position() const
{
    const auto own = peers.find(gossipName);
    return own == peers.end() ? -1 : static_cast<int>(std::distance(peers.begin(), own));
}

std::optional<double> WatchedAlertmanager::delivered() const
{
    std::optional<double> out;
    for (const auto& [integration, counters] : notifications) {
        if (!counters.attempts && counters.started > 0)
            return std::nullopt;
        out = out.value_or(0) + counters.delivered().value_or(0);
    }
    return out;
}

std::size_t WatchedServer::firingAlertCount() const
{
    return static_cast<std::size_t>(
        std::ranges::count_if(alerts, [](const auto& entry) { return entry.second.isFiring; }));
}

std::string WatchedServer::errorText() const
{
    // Shortens "dial tcp 10.0.0.5:9090: connect: connection refused" to its last part. Other errors stay complete.
    const auto last = error.starts_with("dial ") ? error.rfind(": ") : std::string::npos;
    const auto reason = last == std::string::npos ? error : error.substr(last + 2);
    return unavailableReason != UnavailableReason::Down ? error : formatText(I18n::tr("does not answer: %1"), {reason});
}

std::vector<std::string> watchedPaths(deploy::ServerKind kind)
{
    if (kind == deploy::ServerKind::Prometheus)
        return {runtimeInfoEndpoint, ruleAlertsEndpoint, targetsEndpoint, alertmanagersEndpoint, startTimesQueryPath,
            metricsEndpoint};
    return {statusEndpoint, alertsEndpoint, alertGroupsEndpoint, silencesEndpoint, metricsEndpoint};
}

WatchedServer updateWatchedServer(const ObservedServer& server, WatchedServer before)
{
    auto out = std::move(before);
    out.isUp = server.isAvailable();
    out.error = server.error;
    out.unavailableReason = server.unavailableReason;
    out.readErrors.clear();
    if (!out.isUp)
        return out;
    out.kind = server.kind;
    out.release = server.release;
    if (const auto metrics = parseServerMetrics(server, {processStartMetric}))
        out.processStartSeconds = metrics->sum(processStartMetric);
    if (out.kind == deploy::ServerKind::Prometheus)
        updatePrometheusState(server, out);
    else
        updateAlertmanagerState(server, out);
    return out;
}

} // namespace halab::observe
