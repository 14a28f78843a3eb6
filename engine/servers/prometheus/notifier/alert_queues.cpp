#include "prometheus/notifier/alert_queues.h"

#include "host/vocabulary.h"
#include "prometheus/error_explanation.h"

#include <algorithm>
#include <iterator>

namespace halab::prometheus {

AlertRequest::AlertRequest(const std::vector<OutgoingAlert>& alerts, const AlertmanagerConfig& config)
    : count(std::ssize(alerts))
    , resolvedCount(std::ranges::count(alerts, true, &OutgoingAlert::isResolved))
    , firstAlertName(alerts.front().labels.get(model::alertNameLabel))
    , payload(config.apiVersion == "v1" ? payloadV1(alerts) : payloadV2(alerts))
    , timeout(config.timeout)
    , cause(std::ranges::max_element(alerts, {}, &OutgoingAlert::cause)->cause)
{
}

Call postAlerts(Services& services, outbound::Client& client, const AlertmanagerTarget& target,
    const AlertRequest& alerts, std::function<void(bool)> done)
{
    const Traits& traits = services.options.traits();
    http::ClientRequest request;
    request.method = "POST";
    request.url = target.url;
    request.shownUrl = target.textInErrors;
    request.fault = target.error;
    request.headers = {{"User-Agent", traits.userAgent()}, {"Content-Type", "application/json"}};
    request.body = alerts.payload;
    request.timeout = alerts.timeout;

    Tracer& trace = services.host.trace();
    const std::string destination = placeName(services.host.network(), target.url.host, target.url.portOrDefault());
    const auto changeCauseScope = trace.because(alerts.cause);
    const EventId event = trace.record(kind::alertPost,
        {{"to", destination}, {"alerts", alerts.count}, {"firing", alerts.count - alerts.resolvedCount},
            {"resolved", alerts.resolvedCount}, {"alertname", alerts.firstAlertName}});
    const auto postCauseScope = trace.because(event);
    return client.send(std::move(request),
        [&trace, &traits, destination, url = target.text, count = alerts.count, event, done = std::move(done)](
            const Result<http::Response>& response) {
            const auto responseCauseScope = trace.because(event);
            Fields fields{{"to", destination}, {"alerts", count}};
            if (response && response->status / 100 == 2) {
                trace.record(kind::alertPostOk, std::move(fields));
                return done(true);
            }
            const std::string error =
                response ? "bad response status " + response->statusLine : response.error().message;
            fields.emplace_back("error", error);
            if (const auto explanation = explainRequestError(error); !explanation.empty())
                fields.emplace_back("why", std::string(explanation));
            trace.record(kind::alertPostFailed, std::move(fields));
            trace.log("error", "notifier", traits.countsFailedAlerts ? "Error sending alerts" : "Error sending alert",
                {{"alertmanager", url}, {"count", count}, {"err", error}});
            done(false);
        });
}

// Works on copies, so that one block's relabelling does not affect the others. (In upstream 2.51 to 3.6 it does.)
std::vector<OutgoingAlert> relabelAlertsForBlock(const AlertmanagerConfig& config, std::vector<OutgoingAlert> alerts)
{
    std::erase_if(alerts, [&](OutgoingAlert& alert) { return !relabel(alert.labels, config.alertRelabelConfigs); });
    return alerts;
}

std::vector<OutgoingAlert> takeBatch(std::deque<OutgoingAlert>& queue, const Options& options)
{
    const auto configuredSize = options.notificationBatchSize;
    const auto size =
        configuredSize > 0 ? static_cast<std::size_t>(configuredSize) : options.traits().alertsPerRequestMax;
    const auto end = queue.begin() + static_cast<std::ptrdiff_t>(std::min(size, queue.size()));
    std::vector<OutgoingAlert> batch(std::make_move_iterator(queue.begin()), std::make_move_iterator(end));
    queue.erase(queue.begin(), end);
    return batch;
}

std::size_t enqueueAlerts(
    Services& services, std::deque<OutgoingAlert>& queue, std::vector<OutgoingAlert> alerts, const std::string& url)
{
    const auto capacity = static_cast<std::size_t>(std::max(0LL, services.options.notificationQueueCapacity));
    std::size_t dropped = 0;
    const auto drop = [&](auto& from, std::size_t count, const char* message, const char* reason) {
        const auto number = static_cast<std::int64_t>(count);
        services.host.trace().log("warn", "notifier", message,
            url.empty() ? Fields{{"num_dropped", number}} : Fields{{"alertmanager", url}, {"count", number}});
        recordLostAlerts(services, count, from.front(), reason);
        from.erase(from.begin(), from.begin() + number);
        dropped += count;
    };
    if (alerts.size() > capacity)
        drop(alerts, alerts.size() - capacity, "Alert batch larger than queue capacity, dropping alerts",
            "too many at once for the queue");
    if (queue.size() + alerts.size() > capacity)
        drop(queue, queue.size() + alerts.size() - capacity, "Alert notification queue full, dropping alerts",
            "the queue is full, so the oldest are dropped");
    std::ranges::move(alerts, std::back_inserter(queue));
    return dropped;
}

void recordLostAlerts(Services& services, std::size_t count, const OutgoingAlert& first, std::string_view reason)
{
    services.host.trace().record(kind::alertLost,
        {{"alerts", static_cast<std::int64_t>(count)},
            {"alertname", std::string(first.labels.get(model::alertNameLabel))}, {"why", std::string(reason)}});
}

} // namespace halab::prometheus
