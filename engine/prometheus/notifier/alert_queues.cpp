#include "prometheus/notifier/alert_queues.h"

#include "host/vocabulary.h"
#include "prometheus/plain_words.h"

#include <algorithm>
#include <iterator>

namespace halab::prometheus {

AlertRequest::AlertRequest(const std::vector<OutgoingAlert>& alerts, const AlertmanagerConfig& config)
    : count(std::ssize(alerts))
    , resolved(std::ranges::count(alerts, true, &OutgoingAlert::isResolved))
    , alertName(alerts.front().labels.get(model::alertNameLabel))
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
    request.shownUrl = target.shown;
    request.fault = target.fault;
    request.headers = {{"User-Agent", traits.userAgent()}, {"Content-Type", "application/json"}};
    request.body = alerts.payload;
    request.timeout = alerts.timeout;

    Tracer& trace = services.host.trace();
    const std::string to = placeName(services.host.network(), target.url.host, target.url.portOrDefault());
    const auto becauseOfChange = trace.because(alerts.cause);
    const EventId event = trace.record(kind::alertPost,
        {{"to", to}, {"alerts", alerts.count}, {"firing", alerts.count - alerts.resolved},
            {"resolved", alerts.resolved}, {"alertname", alerts.alertName}});
    const auto because = trace.because(event);
    return client.send(std::move(request),
        [&trace, &traits, to, url = target.text, count = alerts.count, event, done = std::move(done)](
            const Result<http::Response>& answer) {
            const auto becauseOfPost = trace.because(event);
            Fields fields{{"to", to}, {"alerts", count}};
            if (answer && answer->status / 100 == 2) {
                trace.record(kind::alertPostOk, std::move(fields));
                return done(true);
            }
            const std::string error = answer ? "bad response status " + answer->statusLine : answer.error().message;
            fields.emplace_back("error", error);
            if (const auto words = plainWords(error); !words.empty())
                fields.emplace_back("why", std::string(words));
            trace.record(kind::alertPostFailed, std::move(fields));
            trace.log("error", "notifier", traits.countsFailedAlerts ? "Error sending alerts" : "Error sending alert",
                {{"alertmanager", url}, {"count", count}, {"err", error}});
            done(false);
        });
}

// Works on copies, so that one block's relabelling does not affect the others. (In upstream 2.51 to 3.6 it does.)
std::vector<OutgoingAlert> relabelledFor(const AlertmanagerConfig& config, std::vector<OutgoingAlert> alerts)
{
    std::erase_if(alerts, [&](OutgoingAlert& alert) { return !relabel(alert.labels, config.alertRelabelConfigs); });
    return alerts;
}

std::vector<OutgoingAlert> takeBatch(std::deque<OutgoingAlert>& queue, const Options& options)
{
    const auto wanted = options.notificationBatchSize;
    const auto size = wanted > 0 ? static_cast<std::size_t>(wanted) : options.traits().alertsInRequest;
    const auto end = queue.begin() + static_cast<std::ptrdiff_t>(std::min(size, queue.size()));
    std::vector<OutgoingAlert> batch(std::make_move_iterator(queue.begin()), std::make_move_iterator(end));
    queue.erase(queue.begin(), end);
    return batch;
}

std::size_t enqueue(
    Services& services, std::deque<OutgoingAlert>& queue, std::vector<OutgoingAlert> alerts, const std::string& url)
{
    const auto capacity = static_cast<std::size_t>(std::max(0LL, services.options.notificationQueueCapacity));
    std::size_t dropped = 0;
    const auto drop = [&](auto& from, std::size_t count, const char* message, const char* why) {
        const auto number = static_cast<std::int64_t>(count);
        services.host.trace().log("warn", "notifier", message,
            url.empty() ? Fields{{"num_dropped", number}} : Fields{{"alertmanager", url}, {"count", number}});
        tellLost(services, count, from.front(), why);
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

void tellLost(Services& services, std::size_t count, const OutgoingAlert& first, std::string_view why)
{
    services.host.trace().record(kind::alertLost,
        {{"alerts", static_cast<std::int64_t>(count)},
            {"alertname", std::string(first.labels.get(model::alertNameLabel))}, {"why", std::string(why)}});
}

} // namespace halab::prometheus
