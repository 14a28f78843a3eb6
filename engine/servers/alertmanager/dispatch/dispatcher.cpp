#include "alertmanager/dispatch/dispatcher.h"

#include "alertmanager/alert_log.h"
#include "host/vocabulary.h"

namespace halab::alertmanager {

Dispatcher::Dispatcher(Parts parts)
    : m_parts(parts)
    , m_groupParts{.host = parts.host,
          .pipeline = parts.pipeline,
          .peer = parts.peer,
          .traits = parts.traits,
          .flushesFrom = parts.flushesFrom}
    , m_route(Route::build(parts.config.route))
    , m_groupCount(
          parts.metrics.gauge("alertmanager_dispatcher_aggregation_groups", "Number of active aggregation groups"))
    , m_processing(parts.metrics.summary("alertmanager_dispatcher_alert_processing_duration_seconds",
          "Summary of latencies for the processing of alerts.", {}))
{
    m_groupCount.set(0);
    if (parts.traits.hasApiResponseMetrics) { // there is no limit and no contention here
        const auto declare = [&](const char* name, const char* help) {
            parts.metrics.counter(std::string("alertmanager_dispatcher_aggregation_group_") + name, help);
        };
        declare("limit_reached_total",
            "Number of times when dispatcher failed to create new aggregation group due to limit.");
        declare("creation_retries_total", "Number of CAS retries while creating aggregation groups under contention.");
        declare("creation_given_up_total",
            "Number of alerts dropped because aggregation group creation exceeded the retry limit.");
    }
    m_subscription = m_parts.alerts.subscribe([this](const AlertPtr& alert) { process(alert); });
    scheduleCleanUp();
}

Dispatcher::~Dispatcher() = default;

void Dispatcher::process(const AlertPtr& alert)
{
    const auto before = m_parts.host.clock().elapsed();
    // A console without debug lines hears of nothing else either; a lab hears of everything.
    if (m_parts.host.trace().isHeard(m_parts.showsDebugLines ? kind::log : kind::alertReceived))
        alertlog::logReceived(m_parts.host.trace(), *alert, m_parts.host.clock().now());
    for (const auto* route : m_route->match(alert->labels)) {
        auto labels = route->groupLabels(alert->labels);
        auto& group = m_groups[{route, labels}];
        if (!group)
            m_groupCount.add(1);
        if (!group || group->hasEnded())
            group = std::make_unique<AggregationGroup>(m_groupParts, *route, std::move(labels));
        group->insert(alert);
    }
    m_processing.observe(seconds(m_parts.host.clock().elapsed() - before));
}

void Dispatcher::stop()
{
    m_subscription.reset();
    m_cleanUp.stop();
    for (const auto& [key, group] : m_groups)
        group->stop();
}

void Dispatcher::cleanUp()
{
    std::erase_if(m_groups, [this](const auto& entry) {
        if (!entry.second->empty())
            return false;
        entry.second->stop();
        m_groupCount.add(-1);
        return true;
    });
}

void Dispatcher::scheduleCleanUp()
{
    if (m_parts.maintenanceInterval <= Duration::zero())
        return;
    m_cleanUp = m_parts.host.clock().after(m_parts.maintenanceInterval, [this] {
        cleanUp();
        scheduleCleanUp();
    });
}

bool Dispatcher::GroupKey::operator<(const GroupKey& other) const
{
    if (labels != other.labels)
        return model::labelSetBefore(labels, other.labels);
    if (route->options().receiver != other.route->options().receiver)
        return route->options().receiver < other.route->options().receiver;
    if (route->key() != other.route->key())
        return route->key() + ":" < other.route->key() + ":"; // as group keys sort: a child before its parent
    return route->index() < other.route->index();
}

bool Dispatcher::walk(Place& place, std::size_t count, const std::function<bool(const AggregationGroup&)>& enters,
    const std::function<void(const AggregationGroup&, const Alert&)>& visit) const
{
    auto group = place.group.route ? m_groups.lower_bound(place.group) : m_groups.begin();
    const bool isWithin = group != m_groups.end() && place.group.route && !(place.group < group->first);
    for (bool isFirst = isWithin; group != m_groups.end(); ++group, isFirst = false) {
        const auto& alerts = group->second->alerts();
        auto alert = isFirst ? alerts.upper_bound(place.alert) : alerts.begin();
        if (!enters(*group->second))
            alert = alerts.end();
        for (; alert != alerts.end(); ++alert) {
            if (count-- == 0)
                return true;
            visit(*group->second, *alert->second);
            place = {group->first, alert->first};
        }
    }
    return false;
}

} // namespace halab::alertmanager
