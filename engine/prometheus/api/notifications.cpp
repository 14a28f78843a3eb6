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

Notifications::Notifications(Services& services)
    : m_host(services.host)
    , m_sent(services.metrics.counter(
          "prometheus_api_notification_updates_sent_total", "Total number of notification updates sent."))
{
    const auto& given = services.options.idleValues;
    if (const auto most = given.find("web.max-notifications-subscribers"); most != given.end())
        std::from_chars(most->second.data(), most->second.data() + most->second.size(), m_listenersMax);
    // This counter stays 0: a subscriber that does not read is disconnected instead.
    services.metrics.counter(
        "prometheus_api_notification_updates_dropped_total", "Total number of notification updates dropped.");
    services.metrics.collect("gauge", "prometheus_api_notification_active_subscribers",
        "The current number of active notification subscribers.", {}, [this] {
            return std::vector<std::pair<exposition::LabelValues, double>>{
                {{}, static_cast<double>(m_listeners.size())}};
        });
}

void Notifications::show(std::string_view text)
{
    auto known = std::ranges::find(m_notices, text, &Notice::text);
    if (known == m_notices.end())
        known = m_notices.insert(known, {text, zeroTime});
    known->since = m_host.clock().now();
    tellAll(*known, true);
}

void Notifications::withdraw(std::string_view text)
{
    const auto known = std::ranges::find(m_notices, text, &Notice::text);
    if (known == m_notices.end())
        return;
    const Notice gone = *known;
    m_notices.erase(known);
    tellAll(gone, false);
}

std::string Notifications::json() const
{
    json::Writer out;
    out.beginArray();
    for (const auto& notice : m_notices)
        writeNotice(out, notice.text, notice.since, true);
    return out.endArray().take();
}

void Notifications::listen(const http::Responder& responder, http::Response head, std::function<void()> done)
{
    const auto number = m_next++;
    const Listener listener{responder, std::move(done)};
    m_listeners.emplace(number, listener);
    responder.onLeft([this, number] { leave(number); });
    responder.begin(std::move(head));
    for (const auto& notice : m_notices)
        tell(listener, notice, true);
}

void Notifications::tell(const Listener& listener, const Notice& notice, bool isActive) const
{
    json::Writer out;
    writeNotice(out, notice.text, notice.since, isActive);
    m_sent.add();
    listener.responder.add("data: " + out.take() + "\n\n");
}

void Notifications::tellAll(const Notice& notice, bool isActive) const
{
    const auto listeners = m_listeners; // a copy: sending may disconnect a slow subscriber
    for (const auto& [number, listener] : listeners)
        tell(listener, notice, isActive);
}

void Notifications::leave(std::uint64_t number)
{
    const auto left = m_listeners.extract(number);
    if (!left)
        return;
    left.mapped().responder.end();
    left.mapped().done();
}

void Notifications::end()
{
    while (!m_listeners.empty())
        leave(m_listeners.begin()->first);
}

} // namespace halab::prometheus
