#include "prometheus/api/notifications.h"

#include "base/json.h"
#include "base/rfc3339.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace halab::prometheus {

namespace {

void writeNotice(json::Writer& out, std::string_view text, Time since, bool isActive)
{
    out.beginObject().field("text", text).field("date", formatRfc3339Nano(since)).field("active", isActive).endObject();
}

} // namespace

WebNotifications::WebNotifications(Services& services)
    : m_host(services.host)
    , m_sentCounter(services.metrics.counter(
          "prometheus_api_notification_updates_sent_total", "Total number of notification updates sent."))
{
    const auto& flagValues = services.options.idleValues;
    if (const auto limitFlag = flagValues.find("web.max-notifications-subscribers"); limitFlag != flagValues.end())
        std::from_chars(
            limitFlag->second.data(), limitFlag->second.data() + limitFlag->second.size(), m_subscribersMax);
    // This counter stays 0: a subscriber that does not read is disconnected instead.
    services.metrics.counter(
        "prometheus_api_notification_updates_dropped_total", "Total number of notification updates dropped.");
    services.metrics.collect("gauge", "prometheus_api_notification_active_subscribers",
        "The current number of active notification subscribers.", {}, [this] {
            return std::vector<std::pair<exposition::LabelValues, double>>{
                {{}, static_cast<double>(m_subscribers.size())}};
        });
}

void WebNotifications::show(std::string_view text)
{
    auto notice = std::ranges::find(m_notices, text, &Notice::text);
    if (notice == m_notices.end())
        notice = m_notices.insert(notice, {text, zeroTime});
    notice->activeSince = m_host.clock().now();
    broadcast(*notice, true);
}

void WebNotifications::withdraw(std::string_view text)
{
    const auto notice = std::ranges::find(m_notices, text, &Notice::text);
    if (notice == m_notices.end())
        return;
    const Notice withdrawn = *notice;
    m_notices.erase(notice);
    broadcast(withdrawn, false);
}

std::string WebNotifications::toJson() const
{
    json::Writer out;
    out.beginArray();
    for (const auto& notice : m_notices)
        writeNotice(out, notice.text, notice.activeSince, true);
    return out.endArray().take();
}

void WebNotifications::subscribe(
    const http::Responder& responder, http::Response head, std::function<void()> onDisconnected)
{
    const auto subscriberId = m_nextSubscriberId++;
    const Subscriber subscriber{responder, std::move(onDisconnected)};
    m_subscribers.emplace(subscriberId, subscriber);
    responder.onLeft([this, subscriberId] { unsubscribe(subscriberId); });
    responder.begin(std::move(head));
    for (const auto& notice : m_notices)
        sendEvent(subscriber, notice, true);
}

void WebNotifications::sendEvent(const Subscriber& subscriber, const Notice& notice, bool isActive) const
{
    json::Writer out;
    writeNotice(out, notice.text, notice.activeSince, isActive);
    m_sentCounter.add();
    subscriber.responder.add("data: " + out.take() + "\n\n");
}

void WebNotifications::broadcast(const Notice& notice, bool isActive) const
{
    const auto subscribers = m_subscribers; // a copy: sending may disconnect a slow subscriber
    for (const auto& [subscriberId, subscriber] : subscribers)
        sendEvent(subscriber, notice, isActive);
}

void WebNotifications::unsubscribe(std::uint64_t subscriberId)
{
    const auto removed = m_subscribers.extract(subscriberId);
    if (!removed)
        return;
    removed.mapped().responder.end();
    removed.mapped().onDisconnected();
}

void WebNotifications::disconnectAll()
{
    while (!m_subscribers.empty())
        unsubscribe(m_subscribers.begin()->first);
}

} // namespace halab::prometheus
