#include "prometheus/notifier/metrics.h"

#include <vector>

namespace halab::prometheus {

namespace {

const std::vector<std::string> alertmanagerLabel{"alertmanager"};
constexpr const char* sentMetricName = "prometheus_notifications_sent_total";
constexpr const char* errorsMetricName = "prometheus_notifications_errors_total";
constexpr const char* latencyName = "prometheus_notifications_latency_seconds";
constexpr const char* latencyHistogramName = "prometheus_notifications_latency_histogram_seconds";
constexpr const char* droppedAlertsName = "prometheus_notifications_dropped_total";
constexpr const char* droppedAlertsHelp = "Total number of alerts dropped due to errors when sending to Alertmanager.";
constexpr const char* queueLengthName = "prometheus_notifications_queue_length";
constexpr const char* queueLengthHelp = "The number of alert notifications in the queue.";

} // namespace

exposition::Scalar& NotifierMetrics::sentCounter(const std::string& url) const
{
    return registry.counter(sentMetricName, "Total number of alerts sent.", alertmanagerLabel, {url});
}

exposition::Scalar& NotifierMetrics::errorCounter(const std::string& url) const
{
    return registry.counter(errorsMetricName,
        traits.countsFailedAlerts ? "Total number of sent alerts affected by errors."
                                  : "Total number of errors sending alert notifications.",
        alertmanagerLabel, {url});
}

void NotifierMetrics::observeLatency(const std::string& url, Duration latency) const
{
    registry
        .summary(latencyName, "Latency quantiles for sending alert notifications.", {0.5, 0.9, 0.99}, alertmanagerLabel,
            {url})
        .observe(seconds(latency));
    if (traits.queuesByAlertmanager)
        registry
            .histogram(latencyHistogramName, "Latency histogram for sending alert notifications.", {0.01, 0.1, 1, 10},
                alertmanagerLabel, {url})
            .observe(seconds(latency));
}

exposition::Scalar& NotifierMetrics::droppedCounter() const
{
    return registry.counter(droppedAlertsName, droppedAlertsHelp);
}

exposition::Scalar& NotifierMetrics::droppedCounter(const std::string& url) const
{
    return registry.counter(droppedAlertsName, droppedAlertsHelp, alertmanagerLabel, {url});
}

void NotifierMetrics::collectQueueLength(std::function<std::size_t()> length) const
{
    registry.collect("gauge", queueLengthName, queueLengthHelp, {}, [length = std::move(length)] {
        return std::vector<std::pair<exposition::LabelValues, double>>{{{}, static_cast<double>(length())}};
    });
}

exposition::Scalar& NotifierMetrics::queueLengthGauge(const std::string& url) const
{
    return registry.gauge(queueLengthName, queueLengthHelp, alertmanagerLabel, {url});
}

void NotifierMetrics::addAlertmanager(const std::string& url) const
{
    sentCounter(url);
    errorCounter(url);
    if (traits.queuesByAlertmanager) {
        droppedCounter(url);
        queueLengthGauge(url);
    }
}

void NotifierMetrics::removeAlertmanager(const std::string& url) const
{
    for (const char* name : {sentMetricName, errorsMetricName, latencyName})
        registry.remove(name, {url});
    if (traits.queuesByAlertmanager)
        for (const char* name : {latencyHistogramName, droppedAlertsName, queueLengthName})
            registry.remove(name, {url});
}

} // namespace halab::prometheus
