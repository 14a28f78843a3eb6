// A failure makes no alert fire: why not?

#include "base/edit/text_edit.h"
#include "base/gotext.h"
#include "base/human_duration.h"
#include "base/words.h"
#include "deploy/causes/inquiry.h"
#include "deploy/targets/plan.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab::deploy {

Inquiry::Found Inquiry::nothingFires() const
{
    const Nodes staying = left(Kind::Prometheus);
    if (staying.empty() && m_seen.lastHeartbeat() > m_from) {
        Cause out{.keyword = "heartbeat-goes-on",
            .why = Words::tr(
                "No Prometheus is left, but the heartbeat goes on: an Alertmanager repeats an alert until it expires."),
            .helps =
                Words::tr("An alert expires after four times the interval of its group, or of "
                          "--rules.alert.resend-delay if that is longer. Keep both at a minute for the heartbeat.")};
        for (const std::string& name : m_scenario.heartbeats)
            for (const std::string& node : nodes(Kind::Prometheus))
                if (const AlertRule* its = rule(node, name))
                    show(out, its->place);
        return out;
    }
    if (staying.empty() || left(Kind::Alertmanager).empty()) {
        if (m_seen.lastHeartbeat() > m_from)
            return std::nullopt;
        Cause out{.keyword = "no-heartbeat",
            .why = Words::tr("No server is left that could report the failure. No regular heartbeat arrived before, so "
                             "nobody misses one."),
            .helps = Words::tr(
                "Send an alert that always fires, every minute or so, to an outside service that expects it.")};
        addLinted(out, {"no-dead-mans-switch", "dead-mans-switch-muted"});
        return out;
    }
    if (auto out = firesTooLate())
        return out;
    std::set<std::string> named; // by the failure, or lost with it
    for (const lab::drill::Failure& failure : m_finding.run.failures)
        named.insert(failure.names.begin(), failure.names.end());
    Nodes lost;
    for (const Kind kind : {Kind::Prometheus, Kind::Alertmanager})
        std::ranges::copy_if(
            nodes(kind), std::back_inserter(lost), [&](const std::string& node) { return m_seen.isAway(node, m_to); });
    named.insert(lost.begin(), lost.end());
    for (const char* sign : {kind::targetDown, kind::alertPostFailed, kind::notificationFailed})
        for (const Event* one : m_seen.all(sign, m_finding.run.at, m_to))
            if ((lost.empty() || one->kind == kind::targetDown) && !m_seen.isAway(one->node, m_to) &&
                (lost.empty() || named.contains(one->fieldText("to"))))
                return noRule(*one);
    if (lost.empty())
        return std::nullopt;
    Cause out{.keyword = "not-scraped",
        .why =
            filled(Words::tr("No running Prometheus scrapes %1, so no rule can see that it is gone."), {lost.front()}),
        .helps = Words::tr("Let each Prometheus scrape all servers by their own addresses, and alert on up == 0.")};
    show(out, placeOfKey(staying.front(), {"scrape_configs"}));
    return out;
}

/// An alert waits for so long that its notification cannot come in time.
Inquiry::Found Inquiry::firesTooLate() const
{
    constexpr Duration notifyingTakes = std::chrono::minutes{2};
    for (const Event* pending : m_seen.all(kind::alertPending, m_from, m_to)) {
        const AlertRule* its = rule(pending->node, pending->fieldText("alertname"));
        if (its == nullptr || !its->holds ||
            Witness::timeOf(*pending) + *its->holds < m_finding.harmAt - notifyingTakes)
            continue;
        Cause out{.keyword = "for-too-long",
            .why = filled(Words::tr("%1 is pending after %2, and then waits for its “for” of %3."),
                {its->name.value,
                    formatHumanDuration(
                        std::chrono::round<std::chrono::seconds>(Witness::timeOf(*pending) - m_finding.run.at)),
                    formatHumanDuration(std::chrono::round<std::chrono::seconds>(*its->holds))}),
            .helps = Words::tr("Use a shorter “for”, or accept that you learn of the failure later.")};
        show(out, its->holdsPlace);
        return out;
    }
    return std::nullopt;
}

/// A server sees the failure, and no rule asks.
Cause Inquiry::noRule(const Event& sign) const
{
    const std::string to = sign.fieldText("to");
    const bool isDown = sign.kind == kind::targetDown, isPost = sign.kind == kind::alertPostFailed;
    const std::string expression = isDown ? "up{job=" + goQuote(sign.fieldText("job")) + "} == 0"
        : isPost                          ? "rate(prometheus_notifications_errors_total[5m]) > 0"
                                          : "rate(alertmanager_notification_requests_failed_total[10m]) > 0";
    Cause out{.keyword = isDown ? "no-rule-for-up"
            : isPost            ? "no-rule-for-alerts"
                                : "no-rule-for-notifications",
        .why = filled(Words::tr("%1 sees that its requests to %2 fail, but no rule fires for that."), {sign.node, to}),
        .helps = filled(Words::tr("Scrape the servers, and add an alert with the expression %1."), {expression})};
    const std::vector<std::string> lines{std::string("alert: ") +
            (isDown          ? "MonitoringTargetDown"
                    : isPost ? "AlertsNotDelivered"
                             : "NotificationsFailing"),
        "expr: " + yaml::quoteScalar(expression), "for: 1m",
        "labels: {severity: " + yaml::quoteScalar(severityIn(m_view.deployment())) + "}"};
    for (const std::string& node : nodes(Kind::Prometheus))
        if (const auto& setup = server(node).prometheus; setup && !setup->alerts.empty()) {
            show(out, {.file = setup->alerts.front().place.file});
            mend(out, itemBefore(m_view, setup->alerts.front().place, lines));
        }
    return out;
}

} // namespace halab::deploy
