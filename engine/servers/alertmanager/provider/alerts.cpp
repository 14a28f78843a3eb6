#include "alertmanager/provider/alerts.h"

#include "base/rfc3339.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::alertmanager {

class AlertStore::Unsubscriber final : public Pending {
public:
    Unsubscriber(AlertStore& store, int handle)
        : m_store(store)
        , m_handle(handle)
    {
    }
    ~Unsubscriber() override { m_store.m_subscribers.erase(m_handle); }

private:
    AlertStore& m_store;
    int m_handle;
};

namespace alert_store {

exposition::Scalar* written(exposition::Registry& metrics, const char* subscriber)
{
    return &metrics.counter("alertmanager_alerts_subscriber_channel_writes_total",
        "Number of times alerts were written to subscriber channels", {"subscriber"}, {subscriber});
}

exposition::Scalar& limited(exposition::Registry& metrics, const std::string* name)
{
    constexpr const char* metric = "alertmanager_alerts_limited_total";
    constexpr const char* help = "Total number of alerts that were dropped due to per alert name limit";
    return name ? metrics.counter(metric, help, {"alertname"}, {*name}) : metrics.counter(metric, help);
}

} // namespace alert_store

AlertStore::AlertStore(
    Host& host, Duration gcInterval, Marker& marker, exposition::Registry& metrics, const Limits& limits)
    : m_host(host)
    , m_gcInterval(gcInterval)
    , m_marker(marker)
    , m_metrics(metrics)
    , m_limits(limits)
{
    if (m_limits.traits.hasApiResponseMetrics) {
        metrics.gauge("alertmanager_alerts_per_alert_limit", "Current limit on number of alerts per alert name")
            .set(static_cast<double>(m_limits.perName));
        if (m_limits.perName > 0 && !m_limits.tellsNames)
            alert_store::limited(metrics, nullptr);
    } else {
        metrics.collect(
            "gauge", "alertmanager_alerts", "How many alerts by state.", {"state"}, [this] { return countStates(); });
    }
    scheduleGc();
}

/// Known alerts are updated in any case; resolved ones make room.
bool AlertStore::hasRoomFor(const Alert& alert)
{
    const auto fingerprint = alert.fingerprint();
    const auto name = std::string(alert.labels.get(model::alertNameLabel));
    auto& held = m_byName[name];
    if (held.contains(fingerprint))
        return true;
    const auto now = m_host.clock().now();
    if (std::ssize(held) >= m_limits.perName)
        std::erase_if(held, [&](std::uint64_t one) {
            const auto known = find(one);
            return !known || known->isResolvedAt(now);
        });
    if (std::ssize(held) < m_limits.perName) {
        held.insert(fingerprint);
        return true;
    }
    alert_store::limited(m_metrics, m_limits.tellsNames ? &name : nullptr).add();
    m_host.trace().log("warn", "provider", "error on set alert", {{"alertname", name}, {"err", std::string("alert limited")}});
    return false;
}

void AlertStore::put(Alert alert)
{
    if (m_limits.perName > 0 && !hasRoomFor(alert))
        return;
    if (m_limits.traits.hasApiResponseMetrics && m_written.empty()) // there is nothing to see before the first
        m_written = {alert_store::written(m_metrics, "dispatcher"), alert_store::written(m_metrics, "inhibitor")};
    for (auto* written : m_written)
        written->add();
    const auto fingerprint = alert.fingerprint();
    auto*& place = m_places[fingerprint];
    if (!place)
        place = &m_alerts[fingerprint];
    auto& slot = *place;
    if (slot) {
        if (alert.labels == slot->labels) // saves memory, because the groups keep the stored labels as keys
            alert.labels = slot->labels;
        const auto startsAt = alert.startsAt, endsAt = alert.endsAt;
        const auto received = alert.received;
        alert = mergeIntoStore(*slot, std::move(alert), m_host.clock().now());
        alert.received = received;
        if (alert.startsAt != startsAt || alert.endsAt != endsAt)
            m_host.trace().record(kind::alertMerged,
                {{"fingerprint", model::fingerprintText(fingerprint)},
                    {"alertname", std::string(alert.labels.get(model::alertNameLabel))},
                    {"starts", formatRfc3339Nano(alert.startsAt)}, {"ends", formatRfc3339Nano(alert.endsAt)},
                    {"valid_for", seconds(alert.endsAt.instant.time_since_epoch()) - seconds(m_host.clock().now().time_since_epoch())}},
                {},
                "Alertmanager already had this alert. It keeps the earlier start and the end that is valid.");
    }
    alert.storedAs = fingerprint;
    const auto now = m_host.clock().now();
    const bool isRepeated = slot && slot->isResolvedAt(now) == alert.isResolvedAt(now);
    alert.changedAt = isRepeated ? slot->changedAt : m_host.clock().elapsed();
    slot = std::make_shared<const Alert>(std::move(alert));
    const auto stored = slot;
    // A subscriber may leave or come while it is told: each is looked up by its handle, and kept while it runs.
    for (auto next = m_subscribers.begin(); next != m_subscribers.end();) {
        const int handle = next->first;
        const auto subscriber = next->second;
        (*subscriber)(stored);
        next = m_subscribers.upper_bound(handle);
    }
}

AlertPtr AlertStore::find(std::uint64_t fingerprint) const
{
    const auto at = m_places.find(fingerprint);
    return at == m_places.end() ? nullptr : *at->second;
}

Alerts AlertStore::all() const
{
    Alerts alerts;
    alerts.reserve(m_alerts.size());
    for (const auto& [fingerprint, alert] : m_alerts)
        alerts.push_back(alert);
    return alerts;
}

Alerts AlertStore::some(std::optional<std::uint64_t> after, std::size_t count) const
{
    Alerts alerts;
    for (auto at = after ? m_alerts.upper_bound(*after) : m_alerts.begin(); at != m_alerts.end() && count > 0; ++at) {
        alerts.push_back(at->second);
        --count;
    }
    return alerts;
}

AlertStore::Subscription AlertStore::subscribe(Subscriber subscriber)
{
    const int handle = m_nextHandle++;
    for (const auto& alert : all())
        subscriber(alert);
    m_subscribers.emplace(handle, std::make_shared<const Subscriber>(std::move(subscriber)));
    return std::make_unique<Unsubscriber>(*this, handle);
}

void AlertStore::clear()
{
    for (const auto& [fingerprint, alert] : m_alerts)
        m_marker.remove(fingerprint);
    m_places.clear();
    m_byName.clear();
    m_alerts.clear();
}

void AlertStore::collectGarbage()
{
    const auto now = m_host.clock().now();
    std::erase_if(m_alerts, [&](const auto& entry) {
        if (!entry.second->isResolvedAt(now))
            return false;
        m_marker.remove(entry.first);
        m_places.erase(entry.first);
        return true;
    });
    for (auto& [name, held] : m_byName)
        std::erase_if(held, [&](std::uint64_t one) { return !m_alerts.contains(one); });
    std::erase_if(m_byName, [](const auto& entry) { return entry.second.empty(); });
}

void AlertStore::scheduleGc()
{
    m_gc = m_host.clock().after(m_gcInterval, [this] {
        collectGarbage();
        scheduleGc();
    });
}

std::vector<std::pair<exposition::LabelValues, double>> AlertStore::countStates() const
{
    const auto now = m_host.clock().now();
    std::map<AlertState, double> counts{
        {AlertState::Active, 0}, {AlertState::Suppressed, 0}, {AlertState::Unprocessed, 0}};
    auto marked = m_marker.statuses().begin(); // both are sorted by fingerprint
    for (const auto& [fingerprint, alert] : m_alerts) {
        if (alert->isResolvedAt(now))
            continue;
        while (marked != m_marker.statuses().end() && marked->first < fingerprint)
            ++marked;
        const bool isMarked = marked != m_marker.statuses().end() && marked->first == fingerprint;
        ++counts[isMarked ? marked->second.state : AlertState::Unprocessed];
    }
    std::vector<std::pair<exposition::LabelValues, double>> series;
    for (const auto state : {AlertState::Active, AlertState::Suppressed, AlertState::Unprocessed})
        series.push_back({{std::string(alertStateName(state))}, counts[state]});
    return series;
}

} // namespace halab::alertmanager
