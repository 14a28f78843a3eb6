// Extracts AlertmanagerFacts from an Alertmanager's API responses and metrics.

#include "base/gotext.h"
#include "observe/facts_reading.h"
#include "settings/yaml_values.h"

namespace halab::observe {

namespace {

/// Returns the strings of a JSON array or, if `member` is given, that member of each element.
std::vector<std::string> readStringArray(const json::Value& array, std::string_view member = {})
{
    std::vector<std::string> out;
    for (const json::Value& item : elementsOf(array))
        out.push_back(member.empty() ? item.text() : item[member].text());
    return out;
}

AlertFact readAlert(const json::Value& alert)
{
    return {.labels = readLabels(alert["labels"]),
        .annotations = readStringMap(alert["annotations"]),
        .state = alert["status"]["state"].text(),
        .startsAt = readTime(alert["startsAt"]).value_or(Time{}),
        .endsAt = readTime(alert["endsAt"]).value_or(Time{}),
        .updatedAt = readTime(alert["updatedAt"]).value_or(Time{}),
        .silencedBy = readStringArray(alert["status"]["silencedBy"]),
        .inhibitedBy = readStringArray(alert["status"]["inhibitedBy"]),
        .receivers = readStringArray(alert["receivers"], "name")};
}

std::string formatSilenceMatchers(const json::Value& silence)
{
    std::string out;
    for (const json::Value& item : elementsOf(silence["matchers"])) {
        const std::string operation =
            std::string(item["isEqual"].boolOr(true) ? "=" : "!") + (item["isRegex"].boolOr(false) ? "~" : "");
        out += (out.empty() ? "" : ", ") + item["name"].text() + (operation == "!" ? "!=" : operation) +
            goQuote(item["value"].text());
    }
    return "{" + out + "}";
}

/// Returns the matchers of a silence, or an empty vector if any of them is invalid.
std::vector<model::Matcher> parseSilenceMatchers(const json::Value& silence)
{
    using Type = model::Matcher::Type;
    std::vector<model::Matcher> out;
    for (const json::Value& item : elementsOf(silence["matchers"])) {
        const bool isEqual = item["isEqual"].boolOr(true);
        const Type plain = isEqual ? Type::Equal : Type::NotEqual, regex = isEqual ? Type::Regex : Type::NotRegex;
        const Type type = item["isRegex"].boolOr(false) ? regex : plain;
        if (auto matcher = model::Matcher::make(type, item["name"].text(), item["value"].text()))
            out.push_back(std::move(*matcher));
    }
    return out.size() == silence["matchers"].size() ? out : std::vector<model::Matcher>();
}

SilenceFact readSilence(const json::Value& silence)
{
    return {.id = silence["id"].text(),
        .state = silence["status"]["state"].text(),
        .matchers = formatSilenceMatchers(silence),
        .comment = silence["comment"].text(),
        .createdBy = silence["createdBy"].text(),
        .startsAt = readTime(silence["startsAt"]).value_or(Time{}),
        .endsAt = readTime(silence["endsAt"]).value_or(Time{}),
        .updatedAt = readTime(silence["updatedAt"]).value_or(Time{}),
        .parsedMatchers = parseSilenceMatchers(silence)};
}

constexpr char notificationsMetric[] = "alertmanager_notifications_total",
               failedNotificationsMetric[] = "alertmanager_notifications_failed_total",
               attemptsMetric[] = "alertmanager_notification_requests_total",
               failedAttemptsMetric[] = "alertmanager_notification_requests_failed_total",
               nflogSizeMetric[] = "alertmanager_nflog_snapshot_size_bytes",
               reloadSuccessMetric[] = "alertmanager_config_last_reload_successful",
               configurationHashMetric[] = "alertmanager_config_hash",
               nflogSavesMetric[] = "alertmanager_nflog_maintenance_total",
               failedNflogSavesMetric[] = "alertmanager_nflog_maintenance_errors_total",
               silenceSavesMetric[] = "alertmanager_silences_maintenance_total",
               failedSilenceSavesMetric[] = "alertmanager_silences_maintenance_errors_total",
               memberCountMetric[] = "alertmanager_cluster_members",
               failedPeersMetric[] = "alertmanager_cluster_failed_peers",
               messagesSentMetric[] = "alertmanager_cluster_messages_sent_total",
               messagesReceivedMetric[] = "alertmanager_cluster_messages_received_total",
               pingCountMetric[] = "alertmanager_cluster_pings_seconds_count",
               healthScoreMetric[] = "alertmanager_cluster_health_score";

void readAlertmanagerMetrics(const ObservedServer& server, AlertmanagerFacts& facts, ServerFacts& out)
{
    const auto metrics = parseServerMetrics(server,
        {notificationsMetric, failedNotificationsMetric, attemptsMetric, failedAttemptsMetric, nflogSizeMetric,
            reloadSuccessMetric, nflogSavesMetric, failedNflogSavesMetric, silenceSavesMetric, failedSilenceSavesMetric,
            configurationHashMetric});
    if (!recordReadResult(metrics.has_value(), "/metrics", out))
        return;
    for (const auto& [integration, count] : metrics->sumBy("integration", notificationsMetric))
        facts.notifications[integration].started = count;
    for (const auto& [integration, count] : metrics->sumBy("integration", failedNotificationsMetric))
        facts.notifications[integration].failed = count;
    auto failures = metrics->sumBy("integration", failedAttemptsMetric);
    for (const auto& [integration, count] : metrics->sumBy("integration", attemptsMetric))
        facts.notifications[integration].attempts = AttemptCounts{.total = count, .failed = failures[integration]};
    facts.configurationHash = metrics->firstValue(configurationHashMetric);
    facts.nflogSnapshotBytes = metrics->sum(nflogSizeMetric);
    if (metrics->firstValue(failedNflogSavesMetric) || metrics->firstValue(failedSilenceSavesMetric))
        facts.saves = AttemptCounts{.total = metrics->sum(nflogSavesMetric) + metrics->sum(silenceSavesMetric),
            .failed = metrics->sum(failedNflogSavesMetric) + metrics->sum(failedSilenceSavesMetric)};
    if (const auto reloadSuccess = metrics->firstValue(reloadSuccessMetric))
        out.lastReloadSucceeded = *reloadSuccess != 0;
}

} // namespace

std::optional<GossipFacts> extractGossipFacts(const ObservedServer& alertmanager)
{
    const auto first = parseServerMetrics(alertmanager,
        {memberCountMetric, failedPeersMetric, messagesSentMetric, messagesReceivedMetric, pingCountMetric});
    if (!first || !first->firstValue(memberCountMetric))
        return std::nullopt;
    const Time requestedAt = alertmanager.findResponse("/metrics")->requestedAt;
    GossipFacts out{.members = first->sum(memberCountMetric),
        .failedPeers = first->sum(failedPeersMetric),
        .updatesSent = first->sumBy("msg_type", messagesSentMetric)["update"],
        .updatesReceived = first->sumBy("msg_type", messagesReceivedMetric)["update"],
        .pings = first->sum(pingCountMetric),
        .uptime = requestedAt - readTime(alertmanager.responseJson("/api/v2/status")["uptime"]).value_or(Time{})};
    // Use the follow-up metrics to rule out causes other than unanswered UDP. A raised health score means that a probe
    // also failed over TCP, so the peer is down. A higher count of received updates means that an update was merely in
    // flight at the first request.
    const auto later = parseServerMetrics(alertmanager,
        {memberCountMetric, pingCountMetric, healthScoreMetric, messagesReceivedMetric}, followUpMetricsPath);
    if (later && later->sum(pingCountMetric) == out.pings && later->sum(memberCountMetric) == out.members &&
        later->sum(healthScoreMetric) == 0 &&
        later->sumBy("msg_type", messagesReceivedMetric)["update"] == out.updatesReceived)
        out.udpUnansweredFor = alertmanager.findResponse(followUpMetricsPath)->requestedAt - requestedAt;
    return out;
}

std::vector<IntegrationFact> parseIntegrations(const std::string& configuration)
{
    constexpr std::string_view suffix = "_configs";
    std::vector<IntegrationFact> out;
    const auto root = yaml::load(configuration, "alertmanager.yml", yaml::Dialect::GoV2);
    for (const auto& receiver : yaml::itemsOf(root ? root->find("receivers") : nullptr))
        for (const auto& [key, list] : receiver.members) {
            if (!key.text().ends_with(suffix))
                continue;
            for (const auto& item : yaml::itemsOf(&list))
                out.push_back({.receiver = deploy::scalarOf(receiver.find("name"), {}).value,
                    .kind = key.scalar.substr(0, key.scalar.size() - suffix.size()),
                    .sendsResolved = deploy::scalarOf(item.find("send_resolved"), {}).value != "false"});
        }
    return out;
}

void readAlertmanagerFacts(const ObservedServer& server, ServerFacts& out)
{
    AlertmanagerFacts facts;
    const auto status = server.responseJson("/api/v2/status");
    facts.configuration = status["config"]["original"].text();
    recordReadResult(!facts.configuration.empty(), "/api/v2/status", out);
    facts.peerName = status["cluster"]["name"].text();
    facts.clusterStatus = status["cluster"]["status"].text();
    for (const json::Value& peer : elementsOf(status["cluster"]["peers"]))
        facts.peers.push_back({.name = peer["name"].text(), .address = peer["address"].text()});
    out.startedAt = readTime(status["uptime"]);
    if (const auto alerts = server.responseJson("/api/v2/alerts");
        recordReadResult(alerts.array() != nullptr, "/api/v2/alerts", out)) {
        facts.alerts.emplace();
        for (const json::Value& item : elementsOf(alerts))
            (*facts.alerts)[item["fingerprint"].text()] = readAlert(item);
    }
    if (const auto silences = server.responseJson("/api/v2/silences");
        recordReadResult(silences.array() != nullptr, "/api/v2/silences", out)) {
        facts.silences.emplace();
        for (const json::Value& item : elementsOf(silences))
            (*facts.silences)[item["id"].text()] = readSilence(item);
    }
    readAlertmanagerMetrics(server, facts, out);
    facts.gossip = extractGossipFacts(server);
    out.alertmanager = std::move(facts);
}

} // namespace halab::observe
