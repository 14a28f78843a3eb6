#include "running/watched_server.h"

#include "base/words.h"
#include "running/facts_reading.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <iterator>
#include <optional>
#include <string_view>
#include <utility>

namespace halab::running {

namespace watched_server_detail {

constexpr char alertsOfRules[] = "/api/v1/alerts", targets[] = "/api/v1/targets?state=active",
               alertmanagers[] = "/api/v1/alertmanagers", runtime[] = "/api/v1/status/runtimeinfo",
               status[] = "/api/v2/status", alerts[] = "/api/v2/alerts", groups[] = "/api/v2/alerts/groups",
               silences[] = "/api/v2/silences", metrics[] = "/metrics";
/// Queries the start times of the scraped Prometheus and Alertmanager servers:
///   process_start_time_seconds and on(instance) (alertmanager_build_info or prometheus_build_info)
constexpr char starts[] = "/api/v1/query?query=process_start_time_seconds%20and%20on%28instance%29%20%28"
                          "alertmanager_build_info%20or%20prometheus_build_info%29";
constexpr char ownStart[] = "process_start_time_seconds";

Time timeOf(const json::Value& text) { return readTime(text).value_or(Time{}); }

/// Calls `visitor` with the parsed response for `path`. Does nothing if it could not be read.
void read(const SeenServer& server, std::string_view path, const std::function<void(const json::Value&)>& use)
{
    if (const auto value = server.value(path); !value.isNull())
        use(value);
}

/// Records in `out` that `topic` was read, or why it was not. Returns `isRead`.
bool note(bool isRead, Topic topic, const SeenServer& server, std::string_view path, WatchedServer& out)
{
    if (isRead)
        out.everRead.insert(topic);
    else
        out.unread[topic] = server.whyUnread(path);
    return isRead;
}

/// Sets the start time. After a restart, also resets the counters, because they start at 0 even if this poll cannot
/// read them.
void setStart(Time start, WatchedServer& out)
{
    if (std::exchange(out.startedAt, start) >= start)
        return;
    out.prometheus.sent = {};
    out.alertmanager.notifications.clear();
}

void readRuleAlerts(const json::Value& data, WatchedServer& out)
{
    out.alerts.clear();
    eachOf(data["alerts"], [&out](const json::Value& one) {
        const auto labels = readLabels(one["labels"]);
        out.alerts[model::fingerprintText(labels.fingerprint())] = {
            .labels = labels, .isFiring = one["state"].text() == "firing", .since = timeOf(one["activeAt"])};
    });
}

void readTargets(const json::Value& data, WatchedPrometheus& out)
{
    out.targets.clear();
    eachOf(data["activeTargets"], [&out](const json::Value& one) {
        if (one["health"].text() == "unknown") // not scraped yet
            return;
        out.targets[one["scrapeUrl"].text()] = {.job = one["labels"]["job"].text(),
            .instance = one["labels"]["instance"].text(),
            .isUp = one["health"].text() == "up",
            .error = one["lastError"].text(),
            .scrapedAt = timeOf(one["lastScrape"])};
    });
}

void readStarts(const json::Value& data, WatchedPrometheus& out)
{
    out.starts.clear();
    eachOf(data["result"], [&out](const json::Value& one) {
        out.starts[one["metric"]["instance"].text()] = std::strtod(one["value"].at(1).text().c_str(), nullptr);
    });
}

void readPrometheus(const SeenServer& server, WatchedServer& out)
{
    auto& its = out.prometheus;
    if (const auto data = server.value(runtime); note(!data.isNull(), Topic::Start, server, runtime, out)) {
        setStart(timeOf(data["startTime"]), out);
        its.configuredAt = timeOf(data["lastConfigTime"]);
        its.isConfigured = data["reloadConfigSuccess"].boolOr(true);
    }
    if (const auto data = server.value(alertsOfRules); note(!data.isNull(), Topic::Alerts, server, alertsOfRules, out))
        readRuleAlerts(data, out);
    if (const auto data = server.value(targets); note(!data.isNull(), Topic::Targets, server, targets, out))
        readTargets(data, its);
    read(server, alertmanagers, [&](const json::Value& data) {
        its.alertmanagers.clear();
        eachOf(
            data["activeAlertmanagers"], [&](const json::Value& one) { its.alertmanagers.insert(one["url"].text()); });
    });
    read(server, starts, [&](const json::Value& data) { readStarts(data, its); });
    if (auto sent = sentOf(server); note(sent.has_value(), Topic::Counters, server, metrics, out))
        its.sent = std::move(*sent);
}

void readReceivers(const std::string& text, WatchedAlertmanager& out)
{
    const auto hash = std::hash<std::string>{}(text);
    if (std::exchange(out.configuration, hash) != hash)
        out.integrations = integrationsOf(text);
}

void readStatus(const json::Value& data, WatchedServer& out)
{
    auto& its = out.alertmanager;
    setStart(timeOf(data["uptime"]), out);
    its.ownName = data["cluster"]["name"].text();
    its.clusterStatus = data["cluster"]["status"].text();
    its.peers.clear();
    eachOf(data["cluster"]["peers"],
        [&its](const json::Value& peer) { its.peers[peer["name"].text()] = peer["address"].text(); });
    readReceivers(data["config"]["original"].text(), its);
}

void readGroups(const json::Value& list, WatchedAlertmanager& out)
{
    out.groups.clear();
    eachOf(list, [&out](const json::Value& one) {
        auto& group = out.groups.emplace_back();
        group.labels = readLabels(one["labels"]).toString();
        group.receiver = one["receiver"]["name"].text();
        eachOf(one["alerts"], [&group](const json::Value& alert) {
            if (alert["status"]["state"].text() != "suppressed")
                group.alerts.insert(alert["fingerprint"].text());
        });
    });
}

void readAlertmanager(const SeenServer& server, WatchedServer& out)
{
    auto& its = out.alertmanager;
    if (const auto data = server.value(status); note(!data.isNull(), Topic::Start, server, status, out))
        readStatus(data, out);
    if (const auto list = server.value(groups); note(list.array() != nullptr, Topic::Groups, server, groups, out))
        readGroups(list, its);
    const Facts facts = factsOf(server);
    const AlertmanagerFacts& said = *facts.alertmanager;
    if (note(said.alerts.has_value(), Topic::Alerts, server, alerts, out)) {
        out.alerts.clear();
        for (const auto& [fingerprint, alert] : *said.alerts)
            out.alerts[fingerprint] = {.labels = alert.labels,
                .isMuted = alert.state == "suppressed",
                .since = alert.startsAt,
                .updatedAt = alert.updatedAt,
                .silencedBy = alert.silencedBy,
                .inhibitedBy = alert.inhibitedBy,
                .receivers = alert.receivers};
    }
    if (note(said.silences.has_value(), Topic::Silences, server, silences, out)) {
        its.silences.clear();
        for (const auto& [id, silence] : *said.silences)
            its.silences[id] = {.matchers = silence.matchers,
                .state = silence.state,
                .createdBy = silence.createdBy,
                .comment = silence.comment,
                .updatedAt = silence.updatedAt,
                .endsAt = silence.endsAt};
    }
    if (note(!facts.unread.contains(metrics), Topic::Counters, server, metrics, out))
        its.notifications = said.notifications;
}

} // namespace watched_server_detail

int WatchedAlertmanager::position() const
{
    const auto own = peers.find(ownName);
    return own == peers.end() ? -1 : static_cast<int>(std::distance(peers.begin(), own));
}

std::optional<double> WatchedAlertmanager::delivered() const
{
    std::optional<double> out;
    for (const auto& [integration, figures] : notifications) {
        if (!figures.attempts && figures.begun > 0)
            return std::nullopt;
        out = out.value_or(0) + figures.delivered().value_or(0);
    }
    return out;
}

std::size_t WatchedServer::firing() const
{
    return static_cast<std::size_t>(std::ranges::count_if(alerts, [](const auto& one) { return one.second.isFiring; }));
}

std::string WatchedServer::troubleText() const
{
    // Shortens "dial tcp 10.0.0.5:9090: connect: connection refused" to its last part. Other errors stay complete.
    const auto last = trouble.starts_with("dial ") ? trouble.rfind(": ") : std::string::npos;
    const auto why = last == std::string::npos ? trouble : trouble.substr(last + 2);
    return absence != Absence::Down ? trouble : filled(Words::tr("does not answer: %1"), {why});
}

std::vector<std::string> watchedPaths(deploy::Kind kind)
{
    using namespace watched_server_detail;
    if (kind == deploy::Kind::Prometheus)
        return {runtime, alertsOfRules, targets, alertmanagers, starts, metrics};
    return {status, alerts, groups, silences, metrics};
}

WatchedServer readServer(const SeenServer& server, WatchedServer before)
{
    auto out = std::move(before);
    out.isUp = server.answered();
    out.trouble = server.trouble;
    out.absence = server.absence;
    out.unread.clear();
    if (!out.isUp)
        return out;
    out.kind = server.kind;
    out.release = server.release;
    if (const auto metrics = metricsOf(server, {watched_server_detail::ownStart}))
        out.start = metrics->sum(watched_server_detail::ownStart);
    if (out.kind == deploy::Kind::Prometheus)
        watched_server_detail::readPrometheus(server, out);
    else
        watched_server_detail::readAlertmanager(server, out);
    return out;
}

} // namespace halab::running
