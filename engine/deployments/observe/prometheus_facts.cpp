// Extracts PrometheusFacts from a Prometheus' API responses and metrics.

#include "base/durations.h"
#include "base/yaml.h"
#include "deploy/sources/programs.h"
#include "observe/discovery.h"
#include "observe/facts_reading.h"
#include "prometheus/flags/release_flags.h"
#include "redact/messages.h"

#include <algorithm>
#include <cstdlib>
#include <set>

namespace halab::observe {

namespace {

/// Returns major * 100 + minor, such as 253 for "2.53.3+ds1". A version that cannot be parsed counts as the newest.
int prometheusReleaseNumber(const std::string& release)
{
    const auto version = deploy::versionOfImage(":" + release).value_or(deploy::Version{.major = 99});
    return version.major * 100 + version.minor;
}

/// Returns the traits of the closest known Prometheus release at or below `release`. If `release` is older than all
/// known releases, uses the oldest. This is close enough, because flag defaults rarely change.
const prometheus::Traits& closestReleaseTraits(const std::string& release)
{
    const prometheus::Traits* out = &prometheus::releases().front();
    for (const auto& traits : prometheus::releases())
        if (traits.number <= prometheusReleaseNumber(release))
            out = &traits;
    return *out;
}

std::map<std::string, std::string> nonDefaultFlags(const ObservedServer& server)
{
    auto out = readStringMap(server.responseJson("/api/v1/status/flags"));
    for (const auto& [name, value] :
        prometheus::flagsOfRelease(prometheus::Options(closestReleaseTraits(server.release))))
        if (const auto found = out.find(name); found != out.end() && found->second == value &&
            name != "web.listen-address") // HA Lab's default differs from that of the real Prometheus.
            out.erase(found);
    // Debian's builds have defaults of their own, and one value is computed from others.
    static const std::set<std::string> ignoredFlags{
        "storage.agent.path", "storage.tsdb.max-block-duration", "web.page-title"};
    std::erase_if(out, [](const auto& flag) {
        const auto& [name, value] = flag;
        return value.empty() || value == "false" || value == "0s" || value == "0B" || ignoredFlags.contains(name) ||
            (name == "web.route-prefix" && value == "/");
    });
    return out;
}

Duration durationFromSeconds(const json::Value& value)
{
    return std::chrono::round<std::chrono::milliseconds>(std::chrono::duration<double>(value.numberOr(0)));
}

/// Formats a rule's labels or annotations as a YAML map under `key`. Returns an empty string if there are none.
std::string formatRuleMapYaml(const std::string& key, const json::Value& value)
{
    std::string out;
    for (const auto& [name, text] : readStringMap(value)) {
        const auto head = "      " + yaml::quoteScalar(name) + ": ";
        out += head + yaml::blockScalar(text, 8, head.size()) + "\n";
    }
    return out.empty() ? out : "    " + key + ":\n" + out;
}

std::string formatRuleYaml(const json::Value& rule)
{
    const bool isAlert = rule["type"].text() == "alerting";
    const std::string expression = "    expr: ";
    std::string out = std::string("  - ") + (isAlert ? "alert: " : "record: ") +
        yaml::quoteScalar(rule["name"].text()) + "\n" + expression +
        yaml::blockScalar(rule["query"].text(), 6, expression.size()) + "\n";
    for (const auto& [key, member] : {std::pair("for", "duration"), std::pair("keep_firing_for", "keepFiringFor")})
        if (const auto duration = durationFromSeconds(rule[member]); duration > Duration{})
            out += std::string("    ") + key + ": " + formatDuration(duration) + "\n";
    return out + formatRuleMapYaml("labels", rule["labels"]) + formatRuleMapYaml("annotations", rule["annotations"]);
}

std::string formatRuleGroupYaml(const json::Value& group, const std::string& configuration)
{
    std::string out = "- name: " + yaml::quoteScalar(group["name"].text()) + "\n";
    const auto interval = formatDuration(durationFromSeconds(group["interval"]));
    if (!configuration.contains("  evaluation_interval: " + interval + "\n"))
        out += "  interval: " + interval + "\n";
    if (const double limit = group["limit"].numberOr(0); limit > 0)
        out += "  limit: " + std::to_string(static_cast<long long>(limit)) + "\n";
    out += "  rules:" + std::string(group["rules"].size() == 0 ? " []" : "") + "\n";
    for (const json::Value& rule : elementsOf(group["rules"]))
        out += formatRuleYaml(rule);
    return out;
}

void readRules(const ObservedServer& server, PrometheusFacts& facts)
{
    const auto groups = server.responseJson("/api/v1/rules")["groups"];
    facts.areRulesKnown = groups.array() != nullptr;
    for (const json::Value& group : elementsOf(groups)) {
        const auto path = group["file"].text();
        auto file = std::ranges::find(facts.rules, path, &ReconstructedRuleFile::path);
        if (file == facts.rules.end())
            file = facts.rules.insert(file, {.path = path, .text = "groups:\n"});
        file->text += formatRuleGroupYaml(group, facts.configuration);
        for (const json::Value& rule : elementsOf(group["rules"])) {
            if (rule["health"].text() == "err")
                facts.failingRules[rule["name"].text()] = rule["lastError"].text();
            for (const json::Value& alert : elementsOf(rule["alerts"]))
                facts.alerts.push_back({.labels = readLabels(alert["labels"]),
                    .annotations = readStringMap(alert["annotations"]),
                    .state = alert["state"].text(),
                    .startsAt = readTime(alert["activeAt"]).value_or(Time{}),
                    .expression = rule["query"].text()});
        }
    }
}

/// Strips the API path, which Prometheus includes when it reports the URL of an Alertmanager.
std::string alertmanagerBaseUrl(const std::string& url)
{
    const auto address = alertmanagerBaseAddress(url);
    return address ? address->text() : redact::redactUrlPasswords(url);
}

void readTargetFacts(const ObservedServer& server, PrometheusFacts& facts)
{
    const auto data = server.responseJson("/api/v1/targets?state=active");
    facts.areTargetsKnown = data["activeTargets"].array() != nullptr;
    for (const json::Value& target : elementsOf(data["activeTargets"])) {
        auto labels = readStringMap(target["labels"]);
        labels.erase("instance");
        labels.erase("job");
        facts.targets[target["scrapePool"].text()].push_back(
            {.address = target["discoveredLabels"]["__address__"].text(),
                .labels = std::move(labels),
                .job = target["labels"]["job"].text(),
                .instance = target["labels"]["instance"].text(),
                .url = target["scrapeUrl"].text(),
                .health = target["health"].text(),
                .error = target["lastError"].text()});
    }
}

void readAlertDelivery(const ObservedServer& server, PrometheusFacts& facts, ServerFacts& out)
{
    const auto active = server.responseJson("/api/v1/alertmanagers")["activeAlertmanagers"];
    facts.areAlertmanagersKnown = recordReadResult(active.array() != nullptr, "/api/v1/alertmanagers", out);
    for (const json::Value& item : elementsOf(active))
        facts.alertmanagers.push_back(alertmanagerBaseUrl(item["url"].text()));
    const auto failures = server.responseJson(recentFailuresPath);
    for (const json::Value& item : elementsOf(failures["result"]))
        facts.recentFailures.push_back({.instance = item["metric"]["instance"].text(),
            .integration = item["metric"]["integration"].text(),
            .count = std::strtod(item["value"].at(1).text().c_str(), nullptr)});
    const auto sent = extractAlertSendCounters(server);
    if (!recordReadResult(sent.has_value(), "/metrics", out))
        return;
    for (const auto& [url, count] : sent->requests)
        facts.requests[alertmanagerBaseUrl(url)] = count;
    facts.dropped = sent->dropped;
    facts.hasPerAlertmanagerQueues = sent->hasPerAlertmanagerQueues;
}

/// Returns a lower bound on the number of alerts that no Alertmanager accepted. Prometheus queues each alert for every
/// Alertmanager, so the highest `total` is taken as the number of alerts. The alerts that each Alertmanager accepted
/// are subtracted from that number.
double droppedByAll(const std::map<std::string, AttemptCounts>& alerts)
{
    double maxPosted = 0, totalAccepted = 0;
    for (const auto& [url, count] : alerts) {
        maxPosted = std::max(maxPosted, count.total);
        totalAccepted += count.total - count.failed;
    }
    return std::max(maxPosted - totalAccepted, 0.0);
}

} // namespace

std::optional<AlertSendCounters> extractAlertSendCounters(const ObservedServer& prometheus)
{
    constexpr int firstCountingAlerts = 301, firstWithSeparateQueues = 310; // Releases 3.1 and 3.10.
    const std::string sent = "prometheus_notifications_sent_total", errors = "prometheus_notifications_errors_total",
                      dropped = "prometheus_notifications_dropped_total",
                      requests = "prometheus_notifications_latency_seconds_count";
    const auto metrics = parseServerMetrics(prometheus, {sent, errors, dropped, requests});
    if (!metrics)
        return std::nullopt;
    const int release = prometheusReleaseNumber(prometheus.release);
    AlertSendCounters out;
    auto drops = metrics->sumBy("alertmanager", dropped), failures = metrics->sumBy("alertmanager", errors);
    out.hasPerAlertmanagerQueues = drops.empty() ? release >= firstWithSeparateQueues : !drops.contains("");
    for (const auto& [url, count] : metrics->sumBy("alertmanager", sent)) {
        // With separate queues, only successes count as sent, and the drops include the errors.
        const double failed = std::max(failures[url], drops[url]);
        out.alerts[url] = {.total = count + (out.hasPerAlertmanagerQueues ? failed : 0), .failed = failed};
    }
    out.dropped = out.hasPerAlertmanagerQueues ? droppedByAll(out.alerts) : drops[""];
    if (release >= firstCountingAlerts) {
        out.requests = out.alerts;
        return out;
    }
    for (const auto& [url, count] : metrics->sumBy("alertmanager", requests))
        out.requests[url] = {.total = count, .failed = failures[url]};
    return out;
}

void readPrometheusFacts(const ObservedServer& server, ServerFacts& out)
{
    PrometheusFacts facts;
    facts.configuration = restoreEmptyRelabelValues(server.responseJson("/api/v1/status/config")["yaml"].text());
    recordReadResult(!facts.configuration.empty(), "/api/v1/status/config", out);
    facts.flags = nonDefaultFlags(server);
    recordReadResult(server.responseJson("/api/v1/status/flags").object() != nullptr, "/api/v1/status/flags", out);
    const auto runtime = server.responseJson("/api/v1/status/runtimeinfo");
    recordReadResult(runtime.object() != nullptr, "/api/v1/status/runtimeinfo", out);
    facts.workingDirectory = runtime["CWD"].text();
    out.startedAt = readTime(runtime["startTime"]);
    if (const auto* reloadSuccess = runtime["reloadConfigSuccess"].boolean())
        out.lastReloadSucceeded = *reloadSuccess;
    readRules(server, facts);
    recordReadResult(facts.areRulesKnown, "/api/v1/rules", out);
    readTargetFacts(server, facts);
    recordReadResult(facts.areTargetsKnown, "/api/v1/targets?state=active", out);
    readAlertDelivery(server, facts, out);
    out.prometheus = std::move(facts);
}

} // namespace halab::observe
