// Extracts AlertmanagerFacts from an Alertmanager's API responses and metrics.

#include "base/gotext.h"
#include "deploy/yaml_values.h"
#include "running/facts_reading.h"

namespace halab::running {

namespace alertmanager_facts {

/// Returns the strings of a JSON array or, if `member` is given, that member of each element.
std::vector<std::string> textsIn(const json::Value& array, std::string_view member = {})
{
    std::vector<std::string> out;
    eachOf(array, [&](const json::Value& one) { out.push_back(member.empty() ? one.text() : one[member].text()); });
    return out;
}

AlertFact readAlert(const json::Value& alert)
{
    return {.labels = readLabels(alert["labels"]),
        .annotations = readTexts(alert["annotations"]),
        .state = alert["status"]["state"].text(),
        .startsAt = readTime(alert["startsAt"]).value_or(Time{}),
        .endsAt = readTime(alert["endsAt"]).value_or(Time{}),
        .updatedAt = readTime(alert["updatedAt"]).value_or(Time{}),
        .generator = alert["generatorURL"].text(),
        .silencedBy = textsIn(alert["status"]["silencedBy"]),
        .inhibitedBy = textsIn(alert["status"]["inhibitedBy"]),
        .receivers = textsIn(alert["receivers"], "name")};
}

std::string matchersOf(const json::Value& silence)
{
    std::string out;
    eachOf(silence["matchers"], [&](const json::Value& one) {
        const std::string operation =
            std::string(one["isEqual"].boolOr(true) ? "=" : "!") + (one["isRegex"].boolOr(false) ? "~" : "");
        out += (out.empty() ? "" : ", ") + one["name"].text() + (operation == "!" ? "!=" : operation) +
            goQuote(one["value"].text());
    });
    return "{" + out + "}";
}

/// Returns the matchers of a silence, or an empty vector if any of them is invalid.
std::vector<model::Matcher> parsedMatchersOf(const json::Value& silence)
{
    using Type = model::Matcher::Type;
    std::vector<model::Matcher> out;
    eachOf(silence["matchers"], [&](const json::Value& one) {
        const bool isEqual = one["isEqual"].boolOr(true);
        const Type plain = isEqual ? Type::Equal : Type::NotEqual, regex = isEqual ? Type::Regex : Type::NotRegex;
        const Type type = one["isRegex"].boolOr(false) ? regex : plain;
        if (auto matcher = model::Matcher::make(type, one["name"].text(), one["value"].text()))
            out.push_back(std::move(*matcher));
    });
    return out.size() == silence["matchers"].size() ? out : std::vector<model::Matcher>();
}

SilenceFact readSilence(const json::Value& silence)
{
    return {.id = silence["id"].text(),
        .state = silence["status"]["state"].text(),
        .matchers = matchersOf(silence),
        .comment = silence["comment"].text(),
        .createdBy = silence["createdBy"].text(),
        .startsAt = readTime(silence["startsAt"]).value_or(Time{}),
        .endsAt = readTime(silence["endsAt"]).value_or(Time{}),
        .updatedAt = readTime(silence["updatedAt"]).value_or(Time{}),
        .parsed = parsedMatchersOf(silence)};
}

constexpr char notified[] = "alertmanager_notifications_total",
               notNotified[] = "alertmanager_notifications_failed_total",
               attempts[] = "alertmanager_notification_requests_total",
               failedAttempts[] = "alertmanager_notification_requests_failed_total",
               logSize[] = "alertmanager_nflog_snapshot_size_bytes",
               reloaded[] = "alertmanager_config_last_reload_successful",
               logSaves[] = "alertmanager_nflog_maintenance_total",
               failedLogSaves[] = "alertmanager_nflog_maintenance_errors_total",
               silenceSaves[] = "alertmanager_silences_maintenance_total",
               failedSilenceSaves[] = "alertmanager_silences_maintenance_errors_total",
               memberCount[] = "alertmanager_cluster_members", failedPeers[] = "alertmanager_cluster_failed_peers",
               messagesSent[] = "alertmanager_cluster_messages_sent_total",
               messagesReceived[] = "alertmanager_cluster_messages_received_total",
               pings[] = "alertmanager_cluster_pings_seconds_count",
               healthScore[] = "alertmanager_cluster_health_score";

void readMetrics(const SeenServer& server, AlertmanagerFacts& facts, Facts& out)
{
    const auto metrics = metricsOf(server,
        {notified, notNotified, attempts, failedAttempts, logSize, reloaded, logSaves, failedLogSaves, silenceSaves,
            failedSilenceSaves});
    if (!noteRead(metrics.has_value(), "/metrics", out))
        return;
    for (const auto& [integration, count] : metrics->by("integration", notified))
        facts.notifications[integration].begun = count;
    for (const auto& [integration, count] : metrics->by("integration", notNotified))
        facts.notifications[integration].failed = count;
    auto failures = metrics->by("integration", failedAttempts);
    for (const auto& [integration, count] : metrics->by("integration", attempts))
        facts.notifications[integration].attempts = Count{.all = count, .failed = failures[integration]};
    facts.logBytes = metrics->sum(logSize);
    if (metrics->one(failedLogSaves) || metrics->one(failedSilenceSaves))
        facts.saves = Count{.all = metrics->sum(logSaves) + metrics->sum(silenceSaves),
            .failed = metrics->sum(failedLogSaves) + metrics->sum(failedSilenceSaves)};
    if (const auto isGood = metrics->one(reloaded))
        out.isReloaded = *isGood != 0;
}

} // namespace alertmanager_facts

std::optional<GossipFacts> gossipOf(const SeenServer& alertmanager)
{
    using namespace alertmanager_facts;
    const auto first = metricsOf(alertmanager, {memberCount, failedPeers, messagesSent, messagesReceived, pings});
    if (!first || !first->one(memberCount))
        return std::nullopt;
    const Time asked = alertmanager.answer("/metrics")->asked;
    GossipFacts out{.members = first->sum(memberCount),
        .failedPeers = first->sum(failedPeers),
        .updatesSent = first->by("msg_type", messagesSent)["update"],
        .updatesReceived = first->by("msg_type", messagesReceived)["update"],
        .pings = first->sum(pings),
        .uptime = asked - readTime(alertmanager.value("/api/v2/status")["uptime"]).value_or(Time{})};
    // A probe that also fails over TCP raises the health score: then the peer is down, and UDP is not the cause. An
    // update that has arrived since the first request was merely in flight.
    const auto later = metricsOf(alertmanager, {memberCount, pings, healthScore, messagesReceived}, laterMetricsPath);
    if (later && later->sum(pings) == out.pings && later->sum(memberCount) == out.members &&
        later->sum(healthScore) == 0 && later->by("msg_type", messagesReceived)["update"] == out.updatesReceived)
        out.unanswered = alertmanager.answer(laterMetricsPath)->asked - asked;
    return out;
}

std::vector<IntegrationFact> integrationsOf(const std::string& configuration)
{
    constexpr std::string_view ending = "_configs";
    std::vector<IntegrationFact> out;
    const auto root = yaml::load(configuration, "alertmanager.yml", yaml::Dialect::GoV2);
    for (const auto& receiver : deploy::itemsOf(root ? root->find("receivers") : nullptr))
        for (const auto& [key, list] : receiver.members) {
            if (!key.text().ends_with(ending))
                continue;
            for (const auto& one : deploy::itemsOf(&list))
                out.push_back({.receiver = deploy::textOf(receiver.find("name"), {}).value,
                    .kind = key.scalar.substr(0, key.scalar.size() - ending.size()),
                    .sendsResolved = deploy::textOf(one.find("send_resolved"), {}).value != "false"});
        }
    return out;
}

void readAlertmanager(const SeenServer& server, Facts& out)
{
    using namespace alertmanager_facts;
    AlertmanagerFacts facts;
    const auto status = server.value("/api/v2/status");
    facts.configuration = status["config"]["original"].text();
    noteRead(!facts.configuration.empty(), "/api/v2/status", out);
    facts.peerName = status["cluster"]["name"].text();
    facts.clusterStatus = status["cluster"]["status"].text();
    eachOf(status["cluster"]["peers"], [&](const json::Value& peer) {
        facts.peers.push_back({.name = peer["name"].text(), .address = peer["address"].text()});
    });
    out.startedAt = readTime(status["uptime"]);
    if (const auto alerts = server.value("/api/v2/alerts");
        noteRead(alerts.array() != nullptr, "/api/v2/alerts", out)) {
        facts.alerts.emplace();
        eachOf(alerts, [&](const json::Value& one) { (*facts.alerts)[one["fingerprint"].text()] = readAlert(one); });
    }
    if (const auto silences = server.value("/api/v2/silences");
        noteRead(silences.array() != nullptr, "/api/v2/silences", out)) {
        facts.silences.emplace();
        eachOf(silences, [&](const json::Value& one) { (*facts.silences)[one["id"].text()] = readSilence(one); });
    }
    readMetrics(server, facts, out);
    facts.gossip = gossipOf(server);
    out.alertmanager = std::move(facts);
}

} // namespace halab::running
