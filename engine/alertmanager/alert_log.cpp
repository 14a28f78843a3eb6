#include "alertmanager/alert_log.h"

#include "host/vocabulary.h"

#include <algorithm>
#include <map>

namespace halab::alertmanager::alertlog {

namespace alert_log_detail {

std::string markOf(const Alert& alert, Time now)
{
    constexpr std::size_t idLength = 7;
    return std::string(alert.labels.get(model::alertNameLabel)) + "[" +
        model::fingerprintText(alert.fingerprint()).substr(0, idLength) +
        (alert.isResolvedAt(now) ? "][resolved]" : "][active]");
}

std::string marksOf(const Alerts& alerts, Time now)
{
    std::string out;
    for (const auto& alert : alerts)
        out += (out.empty() ? "" : " ") + markOf(*alert, now);
    return "[" + out + "]";
}

std::string countsOf(const Alerts& alerts)
{
    std::map<std::string, int, std::less<>> counts;
    for (const auto& alert : alerts)
        ++counts[std::string(alert->labels.get(model::alertNameLabel))];
    std::string out;
    for (const auto& [name, count] : counts)
        out += (out.empty() ? "" : ", ") + name + ": " + std::to_string(count);
    return out;
}

constexpr char component[] = "dispatcher";

} // namespace alert_log_detail

using namespace alert_log_detail;

Fields fieldsOf(const Traits& traits, const Alerts& alerts, Time now)
{
    if (!traits.countsLoggedAlerts)
        return {{"alerts", marksOf(alerts, now)}};
    return {{"numAlerts", static_cast<std::int64_t>(alerts.size())}, {"alerts", countsOf(alerts)}};
}

void received(Tracer& trace, const Alert& alert, Time now)
{
    trace.log("debug", component, "Received alert", {{"alert", markOf(alert, now)}});
}

void flushing(Tracer& trace, const Traits& traits, const std::string& groupKey, const Alerts& alerts, Time now)
{
    if (!trace.isHeard(kind::log))
        return;
    Fields fields{{"aggrGroup", groupKey}};
    std::ranges::move(fieldsOf(traits, alerts, now), std::back_inserter(fields));
    trace.log("debug", component, "flushing", std::move(fields));
}

void muted(
    Tracer& trace, const Traits& traits, const Alerts& all, const Alerts& open, const std::string& reason, Time now)
{
    if (!traits.logsAsSlog || open.size() == all.size() || !trace.isHeard(kind::log))
        return;
    Alerts out;
    auto next = open.begin(); // `unmuted` has the same order as `alerts`.
    for (const auto& alert : all)
        if (next != open.end() && *next == alert)
            ++next;
        else
            out.push_back(alert);
    trace.log("debug", component, "Notifications will not be sent for muted alerts",
        {{"alerts", marksOf(out, now)}, {"reason", reason}});
}

void mutedRoute(Tracer& trace, const Traits& traits, const std::string& when, std::size_t alerts)
{
    Fields fields;
    if (traits.logsAsSlog)
        fields.emplace_back("alerts", static_cast<std::int64_t>(alerts));
    trace.log("debug", component, "Notifications not sent, route is " + when + " time", std::move(fields));
}

} // namespace halab::alertmanager::alertlog
