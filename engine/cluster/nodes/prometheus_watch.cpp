#include "cluster/nodes/prometheus_watch.h"

#include "base/url.h"
#include "exposition/text_parser.h"
#include "host/vocabulary.h"
#include "model/labels.h"
#include "prometheus/plain_words.h"

#include <utility>

namespace halab::lab {

namespace prometheus_watch_detail {

/// Limits how long a change goes unnoticed.
constexpr Duration askEvery = std::chrono::milliseconds{300};

/// "http://alertmanager-1:9093/api/v2/alerts" → "alertmanager-1".
std::string hostIn(const std::string& url)
{
    const auto parsed = parseUrl(url);
    return parsed ? parsed->host : url;
}

model::Labels labelsIn(const json::Value& map)
{
    std::vector<model::Labels::Pair> pairs;
    if (const auto* members = map.object())
        for (const auto& [name, value] : *members)
            pairs.emplace_back(name, value.text());
    return model::Labels::from(std::move(pairs));
}

void tellAlert(Host& host, std::string_view kind, const model::Labels& labels)
{
    host.trace().record(kind,
        {{"alertname", std::string(labels.get(model::alertNameLabel))}, {"labels", labels.toString()},
            {"instance", std::string(labels.get("instance"))},
            {"fingerprint", model::fingerprintText(labels.fingerprint())}});
}

} // namespace prometheus_watch_detail

void PrometheusWatch::look()
{
    const auto now = m_clock.now();
    const bool isTime = isZero(m_hurriedAt) || now - m_hurriedAt >= prometheus_watch_detail::askEvery;
    if (isTime)
        m_hurriedAt = now;
    for (const auto& slot : m_fleet.slots()) {
        if (slot.spec->kind != NodeKind::Prometheus || !m_fleet.isUp(slot.spec->name))
            continue;
        if (isTime)
            m_poller.touch(slot.spec->name);
        lookAt(slot);
    }
}

void PrometheusWatch::lookAt(const Fleet::Slot& slot)
{
    auto& known = m_known[slot.spec->name];
    if (known.started != slot.startedEvent)
        known = {.started = slot.startedEvent, .seen = {}, .targets = {}, .alerts = {}, .sent = {}};
    if (const auto* targets = news(slot, "/api/v1/targets", known))
        noteTargets(*slot.host, targets->json["data"]["activeTargets"], known);
    if (const auto* alerts = news(slot, "/api/v1/alerts", known))
        noteAlerts(*slot.host, alerts->json["data"]["alerts"], known);
    if (const auto* metrics = news(slot, "/metrics", known))
        noteSent(*slot.host, metrics->text, known);
}

const Sample* PrometheusWatch::news(const Fleet::Slot& slot, const std::string& path, Known& known)
{
    const auto* sample = m_poller.get(slot.spec->name, path);
    if (!sample || sample->status != 200 || std::exchange(known.seen[path], sample->askedAt) == sample->askedAt)
        return nullptr;
    return sample;
}

void PrometheusWatch::noteTargets(Host& host, const json::Value& targets, Known& known)
{
    for (std::size_t i = 0; i < targets.size(); ++i) {
        const auto& one = targets.at(i);
        const auto job = one["labels"]["job"].text(), instance = one["labels"]["instance"].text();
        auto& before = known.targets[job + "\n" + instance];
        const auto health = one["health"].text(), scrapedAt = one["lastScrape"].text();
        if (health == "unknown" || before.scrapedAt == scrapedAt)
            continue;
        const bool isUp = health == "up";
        const auto error = one["lastError"].text();
        Fields fields{
            {"to", prometheus_watch_detail::hostIn(one["scrapeUrl"].text())}, {"job", job}, {"instance", instance}};
        if (!isUp)
            fields.emplace_back("error", error);
        if (const auto words = prometheus::plainWords(error); !isUp && !words.empty())
            fields.emplace_back("why", std::string(words));
        const auto because =
            host.trace().because(host.trace().record(isUp ? kind::scrapeOk : kind::scrapeFailed, fields));
        if (before.health != health)
            host.trace().record(isUp ? kind::targetUp : kind::targetDown, std::move(fields));
        before = {.health = health, .scrapedAt = scrapedAt};
    }
}

void PrometheusWatch::noteAlerts(Host& host, const json::Value& alerts, Known& known)
{
    using namespace prometheus_watch_detail;
    std::map<std::string, Alert> now;
    for (std::size_t i = 0; i < alerts.size(); ++i) {
        auto labels = labelsIn(alerts.at(i)["labels"]);
        const auto name = labels.toString();
        const auto state = alerts.at(i)["state"].text();
        const auto before = known.alerts.find(name);
        if (before == known.alerts.end())
            tellAlert(host, kind::alertPending, labels); // every firing alert was pending first, if only briefly
        if (state == "firing" && (before == known.alerts.end() || before->second.state != state))
            tellAlert(host, kind::alertFiring, labels);
        known.alerts.erase(name);
        now[name] = {.state = state, .labels = std::move(labels)};
    }
    for (const auto& [name, gone] : std::exchange(known.alerts, std::move(now)))
        tellAlert(host, gone.state == "firing" ? kind::alertResolved : kind::alertDropped, gone.labels);
}

/// prometheus_notifications_sent_total includes failed sends.
void PrometheusWatch::noteSent(Host& host, const std::string& metrics, Known& known)
{
    std::map<std::string, Sent> now;
    exposition::TextParser parser(metrics);
    for (auto entry = parser.next(); entry && *entry != exposition::EntryKind::End; entry = parser.next()) {
        if (*entry != exposition::EntryKind::Series || !parser.series().starts_with("prometheus_notifications_"))
            continue;
        const auto labels = parser.labels();
        const auto url = std::string(labels.get("alertmanager"));
        if (url.empty())
            continue;
        if (parser.series().starts_with("prometheus_notifications_sent_total"))
            now[url].all = parser.value();
        else if (parser.series().starts_with("prometheus_notifications_errors_total"))
            now[url].failed = parser.value();
    }
    for (const auto& [url, sent] : now) {
        const auto before = known.sent[url];
        const auto count = static_cast<std::int64_t>(sent.all - before.all);
        const bool hasFailed = sent.failed > before.failed;
        if (count <= 0 && !hasFailed)
            continue;
        const Fields fields{{"to", prometheus_watch_detail::hostIn(url)}, {"alerts", count}};
        const auto because = host.trace().because(host.trace().record(kind::alertPost, fields));
        host.trace().record(hasFailed ? kind::alertPostFailed : kind::alertPostOk, fields);
    }
    known.sent = std::move(now);
}

} // namespace halab::lab
