#include "alertmanager/notify/metrics.h"

namespace halab::alertmanager {

namespace notify_metrics {

/// An integration that is counted from the start, and the version that brought it.
struct Known {
    const char* name;
    int since;
};
constexpr Known integrations[] = {{"email", 0}, {"opsgenie", 0}, {"pagerduty", 0}, {"pushover", 0}, {"slack", 0},
    {"sns", 0}, {"telegram", 0}, {"victorops", 0}, {"webhook", 0}, {"wechat", 0}, {"discord", 28}, {"msteams", 28},
    {"msteamsv2", 28}, {"rocketchat", 28}, {"webex", 28}, {"incidentio", 29}, {"jira", 29}, {"mattermost", 30}};

constexpr const char* failureReasons[] = {
    "clientError", "contextCanceled", "contextDeadlineExceeded", "other", "serverError"};

/// Only an attempt without any answer before it ends with nothing but the context's error. Answers are told by their
/// status in the text, as HttpNotifier::check() writes it; some integrations do not tell them apart.
const char* reasonOf(const std::string& integration, const std::string& error, const Traits& traits)
{
    if (error == "context canceled")
        return "contextCanceled";
    if (error == "context deadline exceeded")
        return "contextDeadlineExceeded";
    constexpr std::string_view said = "unexpected status code ";
    const auto at = error.find(said);
    if (at == std::string::npos || (!traits.hasAuthAndRateLimitReasons && (integration == "discord" || integration == "webex")))
        return "other";
    const auto status = std::string_view(error).substr(at + said.size());
    if (traits.hasAuthAndRateLimitReasons && (status.starts_with("401") || status.starts_with("403")))
        return "authError";
    if (traits.hasAuthAndRateLimitReasons && status.starts_with("429"))
        return "rateLimited";
    return status.starts_with('4') ? "clientError" : status.starts_with('5') ? "serverError" : "other";
}

} // namespace notify_metrics

NotifyMetrics::NotifyMetrics(exposition::Registry& registry, const Traits& traits, bool namesReceivers)
    : m_registry(registry)
    , m_traits(traits)
    , m_namesReceivers(namesReceivers)
{
    if (!namesReceivers)
        for (const auto& known : notify_metrics::integrations)
            if (traits.isAtLeast(known.since))
                declare({known.name, {}});
}

void NotifyMetrics::declare(const Sender& sender)
{
    notifications(sender);
    requests(sender);
    requestsFailed(sender);
    latency(sender);
    if (!m_traits.hasReasonMetrics)
        failed(sender, "");
    else
        for (const auto* reason : notify_metrics::failureReasons)
            failed(sender, reason);
    if (m_traits.hasAuthAndRateLimitReasons)
        for (const auto* reason : {"authError", "rateLimited"})
            failed(sender, reason);
}

std::vector<std::string> NotifyMetrics::names(const char* further) const
{
    std::vector<std::string> names{"integration"};
    if (m_namesReceivers)
        names.emplace_back("receiver_name");
    if (further)
        names.emplace_back(further);
    return names;
}

exposition::LabelValues NotifyMetrics::values(const Sender& sender, const char* further) const
{
    exposition::LabelValues values{sender.integration};
    if (m_namesReceivers)
        values.push_back(sender.receiver);
    if (further)
        values.emplace_back(further);
    return values;
}

exposition::Scalar& NotifyMetrics::notifications(const Sender& sender)
{
    return m_registry.counter(
        "alertmanager_notifications_total", "The total number of attempted notifications.", names(), values(sender));
}

exposition::Scalar& NotifyMetrics::failed(const Sender& sender, const char* reason)
{
    constexpr const char* name = "alertmanager_notifications_failed_total";
    constexpr const char* help = "The total number of failed notifications.";
    return m_traits.hasReasonMetrics ? m_registry.counter(name, help, names("reason"), values(sender, reason))
                                  : m_registry.counter(name, help, names(), values(sender));
}

void NotifyMetrics::countFailure(const Sender& sender, const std::string& error)
{
    failed(sender, notify_metrics::reasonOf(sender.integration, error, m_traits)).add();
}

void NotifyMetrics::suppressed(const char* reason, std::size_t alerts)
{
    if (m_traits.hasReasonMetrics && alerts > 0)
        m_registry
            .counter("alertmanager_notifications_suppressed_total",
                "The total number of notifications suppressed for being silenced, inhibited, outside of active time "
                "intervals or within muted time intervals.",
                {"reason"}, {reason})
            .add(static_cast<double>(alerts));
}

exposition::Scalar& NotifyMetrics::requests(const Sender& sender)
{
    return m_registry.counter("alertmanager_notification_requests_total",
        "The total number of attempted notification requests.", names(), values(sender));
}

exposition::Scalar& NotifyMetrics::requestsFailed(const Sender& sender)
{
    return m_registry.counter("alertmanager_notification_requests_failed_total",
        "The total number of failed notification requests.", names(), values(sender));
}

exposition::Histogram& NotifyMetrics::latency(const Sender& sender)
{
    return m_registry.histogram("alertmanager_notification_latency_seconds", "The latency of notifications in seconds.",
        {1, 5, 10, 15, 20}, names(), values(sender));
}

} // namespace halab::alertmanager
