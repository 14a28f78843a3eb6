#include "alertmanager/dispatch/aggregation_group.h"

#include "alertmanager/alert_log.h"
#include "alertmanager/fingerprint_list.h"
#include "alertmanager/notify/pipeline_run.h"
#include "base/durations.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::alertmanager {

namespace aggregation {

/// A flush may always take this long, however short the group interval is.
constexpr Duration timeLimitMin = std::chrono::seconds{10};
constexpr std::chrono::years reportedWaitMax{10}; ///< Prevents an overflow.

} // namespace aggregation

AlertKey::AlertKey(model::Labels labels)
    : m_labels(std::move(labels))
    , m_job(m_labels.get("job"))
    , m_instance(m_labels.get("instance"))
{
}

bool AlertKey::operator<(const AlertKey& other) const
{
    const auto isBefore = [](std::string_view a, std::string_view b) {
        return a.empty() || b.empty() ? b.empty() : a < b;
    };
    if (m_job != other.m_job)
        return isBefore(m_job, other.m_job);
    if (m_instance != other.m_instance)
        return isBefore(m_instance, other.m_instance);
    return model::labelSetBefore(m_labels, other.m_labels);
}

AggregationGroup::AggregationGroup(const GroupParts& parts, const Route& route, model::Labels labels)
    : m_parts(parts)
    , m_host(parts.host)
    , m_route(route)
    , m_labels(std::move(labels))
    , m_key(route.groupKey(m_labels))
{
    const auto now = m_host.clock().now();
    Fields fields{{"group", m_key}, {"labels", m_labels.toString()}, {"receiver", m_route.options().receiver},
        {"group_wait", seconds(m_route.options().groupWait)}};
    std::string text;
    if (parts.flushesFrom && now + m_route.options().groupWait < *parts.flushesFrom) {
        fields.emplace_back("start_delay", seconds(*parts.flushesFrom - now));
        text = "It sends nothing for another " +
            formatDuration(std::chrono::ceil<std::chrono::seconds>(*parts.flushesFrom - now)) +
            ". After a start, Alertmanager waits for alerts that inhibit others (--dispatch.start-delay).";
    }
    const auto created = m_host.trace().record(kind::groupCreated, std::move(fields), {}, std::move(text));
    const auto because = m_host.trace().because(created);
    arm(m_route.options().groupWait);
}

AggregationGroup::~AggregationGroup() = default;

void AggregationGroup::insert(const AlertPtr& alert)
{
    const auto now = m_host.clock().now();
    const bool mayHurry = m_alerts.empty() || !m_parts.traits.onlyFirstAlertSkipsGroupWait;
    auto*& place = m_places[alert->fingerprint()];
    if (!place)
        place = &m_alerts[alert->labels];
    auto& slot = *place;
    // The next flush answers what changed the group, not the senders' repetitions.
    const bool isNews = !slot || slot->isResolvedAt(now) != alert->isResolvedAt(now);
    if (isNews)
        m_cause = alert->received != 0 ? alert->received : m_host.trace().currentCause();
    slot = alert;
    if (mayHurry && !m_hasFlushed && !m_run && alert->startsAt.instant < now - m_route.options().groupWait)
        arm(Duration{});
}

Annotations AggregationGroup::routeLabels(bool logsFailures) const
{
    const auto& options = m_route.options();
    if (options.labels.empty())
        return {};
    Alerts all;
    all.reserve(m_alerts.size());
    for (const auto& [labels, alert] : m_alerts)
        all.push_back(alert);
    return m_parts.pipeline.routeLabels({.receiver = options.receiver,
                                            .groupKey = m_key,
                                            .groupLabels = m_labels,
                                            .externalUrl = {},
                                            .routeLabels = {options.labels.begin(), options.labels.end()}},
        all, logsFailures);
}

void AggregationGroup::arm(Duration delay)
{
    const auto startDelay = m_parts.flushesFrom ? *m_parts.flushesFrom - m_host.clock().now() : Duration{};
    m_isDelayedByStart = startDelay > delay;
    delay = std::max(delay, startDelay);
    m_times.armed = m_host.clock().elapsed();
    m_times.due = m_times.armed + std::min<Duration>(delay, aggregation::reportedWaitMax);
    m_timer = m_host.clock().after(delay, [this] { tick(m_host.clock().now()); });
}

void AggregationGroup::tick(Time now)
{
    if (m_run) { // one tick is kept; the flush that it asks for comes right afterwards
        m_dueTick = m_dueTick.value_or(now);
        return;
    }
    const auto& options = m_route.options();
    const auto wait = m_parts.peer ? m_parts.peer->ownWait() : Duration{};
    const auto timeLimit = std::max(options.groupInterval, aggregation::timeLimitMin) + wait;
    // Armed before the flush: a long flush delays the next one by nothing.
    arm(options.groupInterval);
    m_hasFlushed = true;
    if (!m_alerts.empty())
        flush(now, timeLimit);
}

void AggregationGroup::flush(Time now, Duration timeLimit)
{
    const auto begun = m_host.clock().now();
    m_times.flushed = m_host.clock().elapsed();
    Alerts alerts;
    alerts.reserve(m_alerts.size());
    for (const auto& [labels, alert] : m_alerts)
        alerts.push_back(alert);
    const auto resolved = std::ranges::count_if(alerts, [&](const auto& alert) { return alert->isResolvedAt(begun); });
    const auto& options = m_route.options();
    Fields fields{{"group", m_key}, {"receiver", options.receiver},
        {"alerts", static_cast<std::int64_t>(alerts.size())},
        {"firing", static_cast<std::int64_t>(alerts.size()) - resolved},
        {"resolved", static_cast<std::int64_t>(resolved)}, {"fingerprints", fingerprintList(alerts)}};
    if (m_parts.peer)
        fields.emplace_back("position", std::int64_t{m_parts.peer->position()});
    EventId event = 0;
    {
        const auto because = m_host.trace().because(m_cause != 0 ? m_cause : m_host.trace().currentCause());
        event = m_host.trace().record(kind::groupFlush, std::move(fields));
    }
    alertlog::logFlushing(m_host.trace(), m_parts.traits, m_key, alerts, begun);
    m_cause = event; // of the next one, unless something changes
    FlushContext context{.groupKey = m_key,
        .groupLabels = m_labels,
        .receiver = options.receiver,
        .repeatInterval = options.repeatInterval,
        .groupInterval = options.groupInterval,
        .muteTimeIntervals = options.muteTimeIntervals,
        .activeTimeIntervals = options.activeTimeIntervals,
        .now = now,
        .timeLimit = timeLimit,
        .flush = event,
        .routeLabels = routeLabels(true)};
    m_run = m_parts.pipeline.run(std::move(context), alerts, [this, alerts, begun](Pipeline::Finished result) {
        m_lastDecisions = result.decisions;
        m_times.decided = m_times.flushed;
        // The run is still on the stack (and perhaps not even in m_run yet).
        m_afterRun =
            m_host.clock().after(Duration{}, [this, alerts, begun, result = std::move(result)] {
                finished(alerts, begun, result);
            });
    });
}

void AggregationGroup::finished(const Alerts& sent, Time begun, const Pipeline::Finished& result)
{
    m_run.reset();
    if (result.status) {
        // What was resolved, and has not been reported again meanwhile, is done with.
        for (const auto& alert : sent) {
            if (!alert->isResolvedAt(begun))
                continue;
            const auto at = m_alerts.find(alert->labels);
            if (at != m_alerts.end() && at->second->updatedAt == alert->updatedAt) {
                m_places.erase(alert->fingerprint());
                m_alerts.erase(at);
            }
        }
    } else {
        Fields fields{
            {"num_alerts", static_cast<std::int64_t>(sent.size())}, {"err", result.status.error().message}};
        if (m_parts.traits.logsAlertCounts)
            fields.insert(fields.begin(), {"aggrGroup", m_key});
        m_host.trace().log(
            result.canceled ? "debug" : "error", "dispatcher", "Notify for alerts failed", std::move(fields));
    }
    if (m_alerts.empty() && m_parts.traits.deletesEmptyGroupsAtOnce) {
        m_hasEnded = true;
        return m_timer.stop();
    }
    if (m_dueTick) {
        const auto due = *m_dueTick;
        m_dueTick.reset();
        tick(due);
    }
}

void AggregationGroup::stop()
{
    m_timer.stop();
    if (m_run)
        m_run->cancel();
    m_afterRun.stop();
    m_run.reset();
}

} // namespace halab::alertmanager
