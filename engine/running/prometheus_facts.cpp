// Extracts PrometheusFacts from a Prometheus' API responses and metrics.

#include "base/durations.h"
#include "base/yaml.h"
#include "deploy/sources/programs.h"
#include "prometheus/flags/release_flags.h"
#include "running/discovery.h"
#include "running/facts_reading.h"

#include <algorithm>
#include <cstdlib>
#include <set>

namespace halab::running {

namespace prometheus_facts {

/// Returns major * 100 + minor, such as 253 for "2.53.3+ds1". A version that cannot be parsed counts as the newest.
int numberOf(const std::string& release)
{
    const auto version = deploy::versionOfImage(":" + release).value_or(deploy::Version{.major = 99});
    return version.major * 100 + version.minor;
}

/// Returns the traits of the newest known release that is not newer than `release`, or else of the oldest. This is
/// close enough, because flag defaults rarely change.
const prometheus::Traits& traitsOf(const std::string& release)
{
    const prometheus::Traits* out = &prometheus::releases().front();
    for (const auto& one : prometheus::releases())
        if (one.number <= numberOf(release))
            out = &one;
    return *out;
}

std::map<std::string, std::string> givenFlags(const SeenServer& server)
{
    auto out = readTexts(server.value("/api/v1/status/flags"));
    for (const auto& [name, value] : prometheus::flagsOfRelease(prometheus::Options(traitsOf(server.release))))
        if (const auto found = out.find(name); found != out.end() && found->second == value &&
            name != "web.listen-address") // HA Lab's default differs from that of the real Prometheus.
            out.erase(found);
    // Debian's builds have defaults of their own, and one value is computed from others.
    static const std::set<std::string> unsaid{
        "storage.agent.path", "storage.tsdb.max-block-duration", "web.page-title"};
    std::erase_if(out, [](const auto& flag) {
        const auto& [name, value] = flag;
        return value.empty() || value == "false" || value == "0s" || value == "0B" || unsaid.contains(name) ||
            (name == "web.route-prefix" && value == "/");
    });
    return out;
}

Duration secondsOf(const json::Value& value)
{
    return std::chrono::round<std::chrono::milliseconds>(std::chrono::duration<double>(value.numberOr(0)));
}

/// Formats a rule's labels or annotations as a YAML map under `key`. Returns an empty string if there are none.
std::string mapText(const std::string& key, const json::Value& value)
{
    std::string out;
    for (const auto& [name, text] : readTexts(value)) {
        const auto head = "      " + yaml::quoteScalar(name) + ": ";
        out += head + yaml::blockScalar(text, 8, head.size()) + "\n";
    }
    return out.empty() ? out : "    " + key + ":\n" + out;
}

std::string ruleText(const json::Value& rule)
{
    const bool isAlert = rule["type"].text() == "alerting";
    const std::string expression = "    expr: ";
    std::string out = std::string("  - ") + (isAlert ? "alert: " : "record: ") +
        yaml::quoteScalar(rule["name"].text()) + "\n" + expression +
        yaml::blockScalar(rule["query"].text(), 6, expression.size()) + "\n";
    for (const auto& [key, member] : {std::pair("for", "duration"), std::pair("keep_firing_for", "keepFiringFor")})
        if (const auto span = secondsOf(rule[member]); span > Duration{})
            out += std::string("    ") + key + ": " + formatDuration(span) + "\n";
    return out + mapText("labels", rule["labels"]) + mapText("annotations", rule["annotations"]);
}

std::string groupText(const json::Value& group, const std::string& configuration)
{
    std::string out = "- name: " + yaml::quoteScalar(group["name"].text()) + "\n";
    const auto interval = formatDuration(secondsOf(group["interval"]));
    if (configuration.find("  evaluation_interval: " + interval + "\n") == std::string::npos)
        out += "  interval: " + interval + "\n";
    if (const double limit = group["limit"].numberOr(0); limit > 0)
        out += "  limit: " + std::to_string(static_cast<long long>(limit)) + "\n";
    out += "  rules:" + std::string(group["rules"].size() == 0 ? " []" : "") + "\n";
    eachOf(group["rules"], [&](const json::Value& rule) { out += ruleText(rule); });
    return out;
}

void readRules(const SeenServer& server, PrometheusFacts& facts)
{
    const auto groups = server.value("/api/v1/rules")["groups"];
    facts.areRulesKnown = groups.array() != nullptr;
    eachOf(groups, [&](const json::Value& group) {
        const auto path = group["file"].text();
        auto file = std::ranges::find(facts.rules, path, &RuleFile::path);
        if (file == facts.rules.end())
            file = facts.rules.insert(file, {.path = path, .text = "groups:\n"});
        file->text += groupText(group, facts.configuration);
        eachOf(group["rules"], [&](const json::Value& rule) {
            if (rule["health"].text() == "err")
                facts.failingRules[rule["name"].text()] = rule["lastError"].text();
            eachOf(rule["alerts"], [&](const json::Value& alert) {
                facts.alerts.push_back({.labels = readLabels(alert["labels"]),
                    .annotations = readTexts(alert["annotations"]),
                    .state = alert["state"].text(),
                    .startsAt = readTime(alert["activeAt"]).value_or(Time{}),
                    .expression = rule["query"].text()});
            });
        });
    });
}

/// Strips the API path, which Prometheus includes when it reports the URL of an Alertmanager.
std::string shortAddress(const std::string& url)
{
    const auto address = alertmanagerAddress(url);
    return address ? address->text() : withoutPasswords(url);
}

void readTargets(const SeenServer& server, PrometheusFacts& facts)
{
    const auto data = server.value("/api/v1/targets?state=active");
    facts.areTargetsKnown = data["activeTargets"].array() != nullptr;
    eachOf(data["activeTargets"], [&](const json::Value& target) {
        auto labels = readTexts(target["labels"]);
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
    });
}

void readSending(const SeenServer& server, PrometheusFacts& facts, Facts& out)
{
    const auto told = server.value("/api/v1/alertmanagers")["activeAlertmanagers"];
    facts.areAlertmanagersKnown = noteRead(told.array() != nullptr, "/api/v1/alertmanagers", out);
    eachOf(told, [&](const json::Value& one) { facts.alertmanagers.push_back(shortAddress(one["url"].text())); });
    eachOf(server.value(recentFailuresPath)["result"], [&](const json::Value& one) {
        facts.recentFailures.push_back({.instance = one["metric"]["instance"].text(),
            .integration = one["metric"]["integration"].text(),
            .count = std::strtod(one["value"].at(1).text().c_str(), nullptr)});
    });
    const auto sent = sentOf(server);
    if (!noteRead(sent.has_value(), "/metrics", out))
        return;
    for (const auto& [url, count] : sent->requests)
        facts.requests[shortAddress(url)] = count;
    facts.dropped = sent->dropped;
    facts.isCountedForEach = sent->isCountedForEach;
}

/// Returns a lower bound on the alerts that no Alertmanager accepted. Each alert enters every queue, so this is the
/// largest queue's total minus what all of them accepted together.
double droppedByAll(const std::map<std::string, Count>& alerts)
{
    double most = 0, taken = 0;
    for (const auto& [url, count] : alerts) {
        most = std::max(most, count.all);
        taken += count.all - count.failed;
    }
    return std::max(most - taken, 0.0);
}

} // namespace prometheus_facts

std::optional<Sent> sentOf(const SeenServer& prometheus)
{
    constexpr int countsAlerts = 301, hasQueues = 310; // Releases 3.1 and 3.10.
    const std::string sent = "prometheus_notifications_sent_total", errors = "prometheus_notifications_errors_total",
                      dropped = "prometheus_notifications_dropped_total",
                      requests = "prometheus_notifications_latency_seconds_count";
    const auto metrics = metricsOf(prometheus, {sent, errors, dropped, requests});
    if (!metrics)
        return std::nullopt;
    const int release = prometheus_facts::numberOf(prometheus.release);
    Sent out;
    auto drops = metrics->by("alertmanager", dropped), failures = metrics->by("alertmanager", errors);
    out.isCountedForEach = drops.empty() ? release >= hasQueues : !drops.contains("");
    for (const auto& [url, count] : metrics->by("alertmanager", sent)) {
        // With separate queues, only successes count as sent, and the drops include the errors.
        const double failed = std::max(failures[url], drops[url]);
        out.alerts[url] = {.all = count + (out.isCountedForEach ? failed : 0), .failed = failed};
    }
    out.dropped = out.isCountedForEach ? prometheus_facts::droppedByAll(out.alerts) : drops[""];
    if (release >= countsAlerts) {
        out.requests = out.alerts;
        return out;
    }
    for (const auto& [url, count] : metrics->by("alertmanager", requests))
        out.requests[url] = {.all = count, .failed = failures[url]};
    return out;
}

void readPrometheus(const SeenServer& server, Facts& out)
{
    using namespace prometheus_facts;
    PrometheusFacts facts;
    facts.configuration = withEmptyValues(server.value("/api/v1/status/config")["yaml"].text());
    noteRead(!facts.configuration.empty(), "/api/v1/status/config", out);
    facts.flags = givenFlags(server);
    noteRead(server.value("/api/v1/status/flags").object() != nullptr, "/api/v1/status/flags", out);
    const auto runtime = server.value("/api/v1/status/runtimeinfo");
    noteRead(runtime.object() != nullptr, "/api/v1/status/runtimeinfo", out);
    facts.folder = runtime["CWD"].text();
    out.startedAt = readTime(runtime["startTime"]);
    if (const auto* isGood = runtime["reloadConfigSuccess"].boolean())
        out.isReloaded = *isGood;
    readRules(server, facts);
    noteRead(facts.areRulesKnown, "/api/v1/rules", out);
    readTargets(server, facts);
    noteRead(facts.areTargetsKnown, "/api/v1/targets?state=active", out);
    readSending(server, facts, out);
    out.prometheus = std::move(facts);
}

} // namespace halab::running
