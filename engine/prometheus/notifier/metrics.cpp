#include "prometheus/notifier/metrics.h"

#include <vector>

namespace halab::prometheus {

namespace {

const std::vector<std::string> alertmanagerLabel{"alertmanager"};
constexpr const char* sentName = "prometheus_notifications_sent_total";
constexpr const char* errorsName = "prometheus_notifications_errors_total";
constexpr const char* latencyName = "prometheus_notifications_latency_seconds";
constexpr const char* latencyHistogramName = "prometheus_notifications_latency_histogram_seconds";
constexpr const char* droppedAlertsName = "prometheus_notifications_dropped_total";
constexpr const char* droppedAlertsHelp = "Total number of alerts dropped due to errors when sending to Alertmanager.";
constexpr const char* queueLengthName = "prometheus_notifications_queue_length";
constexpr const char* queueLengthHelp = "The number of alert notifications in the queue.";

} // namespace

exposition::Scalar& NotifierMetrics::sent(const std::string& url) const
{
    return registry.counter(sentName, "Total number of alerts sent.", alertmanagerLabel, {url});
}

exposition::Scalar& NotifierMetrics::errors(const std::string& url) const
{
    return registry.counter(errorsName,
        traits.countsFailedAlerts ? "Total number of sent alerts affected by errors."
                                  : "Total number of errors sending alert notifications.",
        alertmanagerLabel, {url});
}

void NotifierMetrics::took(const std::string& url, Duration time) const
{
    registry
        .summary(latencyName, "Latency quantiles for sending alert notifications.", {0.5, 0.9, 0.99}, alertmanagerLabel,
            {url})
        .observe(seconds(time));
    if (traits.queuesByAlertmanager)
        registry
            .histogram(latencyHistogramName, "Latency histogram for sending alert notifications.", {0.01, 0.1, 1, 10},
                alertmanagerLabel, {url})
            .observe(seconds(time));
}

exposition::Scalar& NotifierMetrics::dropped() const { return registry.counter(droppedAlertsName, droppedAlertsHelp); }

exposition::Scalar& NotifierMetrics::dropped(const std::string& url) const
{
    return registry.counter(droppedAlertsName, droppedAlertsHelp, alertmanagerLabel, {url});
}

void NotifierMetrics::queueLengthBy(std::function<std::size_t()> length) const
{
    registry.collect("gauge", queueLengthName, queueLengthHelp, {}, [length = std::move(length)] {
        return std::vector<std::pair<exposition::LabelValues, double>>{{{}, static_cast<double>(length())}};
    });
}

exposition::Scalar& NotifierMetrics::queueLength(const std::string& url) const
{
    return registry.gauge(queueLengthName, queueLengthHelp, alertmanagerLabel, {url});
}

void NotifierMetrics::declare(const std::string& url) const
{
    sent(url);
    errors(url);
    if (traits.queuesByAlertmanager) {
        dropped(url);
        queueLength(url);
    }
}

void NotifierMetrics::forget(const std::string& url) const
{
    for (const char* name : {sentName, errorsName, latencyName})
        registry.remove(name, {url});
    if (traits.queuesByAlertmanager)
        for (const char* name : {latencyHistogramName, droppedAlertsName, queueLengthName})
            registry.remove(name, {url});
}

} // namespace halab::prometheus
