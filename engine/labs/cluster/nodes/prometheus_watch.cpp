#include "cluster/nodes/prometheus_watch.h"

#include "base/url.h"
#include "exposition/text_parser.h"
#include "host/vocabulary.h"
#include "model/labels.h"
#include "prometheus/error_explanation.h"

#include <utility>

namespace halab::lab {

namespace {

/// The interval at which each Prometheus is polled for its state. It limits how long a change goes unnoticed.
constexpr Duration refreshInterval = std::chrono::milliseconds{300};

/// Returns the host name in `url`, such as "alertmanager-1" for "http://alertmanager-1:9093/api/v2/alerts".
std::string hostOfUrl(const std::string& url)
{
    const auto parsed = parseUrl(url);
    return parsed ? parsed->host : url;
}

void recordAlertEvent(Host& host, std::string_view kind, const model::Labels& labels)
{
    host.trace().record(kind,
        {{"alertname", std::string(labels.get(model::alertNameLabel))}, {"labels", labels.toString()},
            {"instance", std::string(labels.get("instance"))},
            {"fingerprint", model::fingerprintText(labels.fingerprint())}});
}

} // namespace

void PrometheusWatch::poll()
{
    const auto now = m_clock.now();
    const bool isRefreshDue = isZero(m_lastRefreshAt) || now - m_lastRefreshAt >= refreshInterval;
    if (isRefreshDue)
        m_lastRefreshAt = now;
    for (const auto& slot : m_fleet.slots()) {
        if (slot.spec->kind != NodeKind::Prometheus || !m_fleet.isUp(slot.spec->name))
            continue;
        if (isRefreshDue)
            m_poller.touch(slot.spec->name);
        pollServer(slot);
    }
}

void PrometheusWatch::pollServer(const Fleet::NodeSlot& slot)
{
    auto& previous = m_serverStates[slot.spec->name];
    if (previous.startedEvent != slot.startedEvent)
        previous = {.startedEvent = slot.startedEvent, .lastRequestTimes = {}, .targets = {}, .alerts = {}, .sent = {}};
    if (const auto* targets = takeNewResponse(slot, "/api/v1/targets", previous))
        recordTargetChanges(*slot.host, targets->json["data"]["activeTargets"], previous);
    if (const auto* alerts = takeNewResponse(slot, "/api/v1/alerts", previous))
        recordAlertChanges(*slot.host, alerts->json["data"]["alerts"], previous);
    if (const auto* metrics = takeNewResponse(slot, "/metrics", previous))
        recordSentAlerts(*slot.host, metrics->text, previous);
}

const ApiResponse* PrometheusWatch::takeNewResponse(
    const Fleet::NodeSlot& slot, const std::string& path, ServerState& previous)
{
    const auto* response = m_poller.get(slot.spec->name, path);
    if (!response || response->status != 200 ||
        std::exchange(previous.lastRequestTimes[path], response->requestedAt) == response->requestedAt)
        return nullptr;
    return response;
}

void PrometheusWatch::recordTargetChanges(Host& host, const json::Value& targets, ServerState& previous)
{
    for (std::size_t i = 0; i < targets.size(); ++i) {
        const auto& target = targets.at(i);
        const auto job = target["labels"]["job"].text(), instance = target["labels"]["instance"].text();
        auto& before = previous.targets[job + "\n" + instance];
        const auto health = target["health"].text(), scrapedAt = target["lastScrape"].text();
        if (health == "unknown" || before.scrapedAt == scrapedAt)
            continue;
        const bool isUp = health == "up";
        const auto error = target["lastError"].text();
        Fields fields{{"to", hostOfUrl(target["scrapeUrl"].text())}, {"job", job}, {"instance", instance}};
        if (!isUp)
            fields.emplace_back("error", error);
        if (const auto explanation = prometheus::explainRequestError(error); !isUp && !explanation.empty())
            fields.emplace_back("why", std::string(explanation));
        const auto causeScope =
            host.trace().because(host.trace().record(isUp ? kind::scrapeOk : kind::scrapeFailed, fields));
        if (before.health != health)
            host.trace().record(isUp ? kind::targetUp : kind::targetDown, std::move(fields));
        before = {.health = health, .scrapedAt = scrapedAt};
    }
}

void PrometheusWatch::recordAlertChanges(Host& host, const json::Value& alerts, ServerState& previous)
{
    std::map<std::string, AlertState> current;
    for (std::size_t i = 0; i < alerts.size(); ++i) {
        auto labels = model::labelsFromJson(alerts.at(i)["labels"]);
        const auto name = labels.toString();
        const auto state = alerts.at(i)["state"].text();
        const auto before = previous.alerts.find(name);
        if (before == previous.alerts.end())
            recordAlertEvent(host, kind::alertPending, labels); // every firing alert was pending first, if only briefly
        if (state == "firing" && (before == previous.alerts.end() || before->second.state != state))
            recordAlertEvent(host, kind::alertFiring, labels);
        previous.alerts.erase(name);
        current[name] = {.state = state, .labels = std::move(labels)};
    }
    for (const auto& [name, gone] : std::exchange(previous.alerts, std::move(current)))
        recordAlertEvent(host, gone.state == "firing" ? kind::alertResolved : kind::alertDropped, gone.labels);
}

/// Records events for the alerts sent since the previous poll, based on the counters in `metrics`. Note that
/// prometheus_notifications_sent_total includes failed sends.
void PrometheusWatch::recordSentAlerts(Host& host, const std::string& metrics, ServerState& previous)
{
    std::map<std::string, SendCounters> current;
    exposition::TextParser parser(metrics);
    for (auto entry = parser.next(); entry && *entry != exposition::EntryKind::End; entry = parser.next()) {
        if (*entry != exposition::EntryKind::Series || !parser.series().starts_with("prometheus_notifications_"))
            continue;
        const auto labels = parser.labels();
        const auto url = std::string(labels.get("alertmanager"));
        if (url.empty())
            continue;
        if (parser.series().starts_with("prometheus_notifications_sent_total"))
            current[url].total = parser.value();
        else if (parser.series().starts_with("prometheus_notifications_errors_total"))
            current[url].failed = parser.value();
    }
    for (const auto& [url, sent] : current) {
        const auto before = previous.sent[url];
        const auto count = static_cast<std::int64_t>(sent.total - before.total);
        const bool hasFailed = sent.failed > before.failed;
        if (count <= 0 && !hasFailed)
            continue;
        const Fields fields{{"to", hostOfUrl(url)}, {"alerts", count}};
        const auto causeScope = host.trace().because(host.trace().record(kind::alertPost, fields));
        host.trace().record(hasFailed ? kind::alertPostFailed : kind::alertPostOk, fields);
    }
    previous.sent = std::move(current);
}

} // namespace halab::lab
