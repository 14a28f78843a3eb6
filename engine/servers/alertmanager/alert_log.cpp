#include "alertmanager/alert_log.h"

#include "base/text.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <map>

namespace halab::alertmanager::alertlog {

namespace {

std::string formatAlert(const Alert& alert, Time now)
{
    constexpr std::size_t idLength = 7;
    return std::string(alert.labels.get(model::alertNameLabel)) + "[" +
        model::fingerprintText(alert.fingerprint()).substr(0, idLength) +
        (alert.isResolvedAt(now) ? "][resolved]" : "][active]");
}

std::string formatAlertList(const Alerts& alerts, Time now)
{
    return "[" + joined(alerts, " ", [now](const AlertPtr& alert) { return formatAlert(*alert, now); }) + "]";
}

std::string formatCountsByName(const Alerts& alerts)
{
    std::map<std::string, int, std::less<>> counts;
    for (const auto& alert : alerts)
        ++counts[std::string(alert->labels.get(model::alertNameLabel))];
    return joined(counts, ", ", [](const auto& count) { return count.first + ": " + std::to_string(count.second); });
}

constexpr char logComponent[] = "dispatcher";

} // namespace

Fields alertFields(const Traits& traits, const Alerts& alerts, Time now)
{
    if (!traits.logsAlertCounts)
        return {{"alerts", formatAlertList(alerts, now)}};
    return {{"numAlerts", static_cast<std::int64_t>(alerts.size())}, {"alerts", formatCountsByName(alerts)}};
}

void logReceived(Tracer& trace, const Alert& alert, Time now)
{
    trace.log("debug", logComponent, "Received alert", {{"alert", formatAlert(alert, now)}});
}

void logFlushing(Tracer& trace, const Traits& traits, const std::string& groupKey, const Alerts& alerts, Time now)
{
    if (!trace.isHeard(kind::log))
        return;
    Fields fields{{"aggrGroup", groupKey}};
    std::ranges::move(alertFields(traits, alerts, now), std::back_inserter(fields));
    trace.log("debug", logComponent, "flushing", std::move(fields));
}

void logMutedAlerts(Tracer& trace, const Traits& traits, const Alerts& alerts, const Alerts& unmuted,
    const std::string& reason, Time now)
{
    if (!traits.logsAsSlog || unmuted.size() == alerts.size() || !trace.isHeard(kind::log))
        return;
    Alerts mutedAlerts;
    auto next = unmuted.begin(); // `unmuted` has the same order as `alerts`.
    for (const auto& alert : alerts)
        if (next != unmuted.end() && *next == alert)
            ++next;
        else
            mutedAlerts.push_back(alert);
    trace.log("debug", logComponent, "Notifications will not be sent for muted alerts",
        {{"alerts", formatAlertList(mutedAlerts, now)}, {"reason", reason}});
}

void logMutedRoute(Tracer& trace, const Traits& traits, const std::string& condition, std::size_t alertCount)
{
    Fields fields;
    if (traits.logsAsSlog)
        fields.emplace_back("alerts", static_cast<std::int64_t>(alertCount));
    trace.log("debug", logComponent, "Notifications not sent, route is " + condition + " time", std::move(fields));
}

} // namespace halab::alertmanager::alertlog
