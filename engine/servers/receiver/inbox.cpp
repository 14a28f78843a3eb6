#include "receiver/inbox.h"

#include "base/rfc3339.h"
#include "base/text.h"
#include "model/labels.h"

#include <set>

namespace halab::receiver {

namespace {

/// The names and instances of several alerts.
struct AlertNames {
    std::set<std::string> names, instances;

    void add(const json::Value& labels)
    {
        if (const auto name = labels["alertname"].text(); !name.empty())
            names.insert(name);
        if (const auto instance = labels["instance"].text(); !instance.empty())
            instances.insert(instance);
    }
    std::string text() const { return joined(names) + (instances.empty() ? "" : " (" + joined(instances) + ')'); }
};

} // namespace

Notification readNotification(std::string_view body)
{
    Notification notification;
    const auto message = json::parse(body).value_or(json::Value{});
    notification.body = body;
    notification.status = message["status"].text();
    notification.groupKey = message["groupKey"].text();
    notification.receiver = message["receiver"].text();
    notification.reason = message["notification_reason"].text();

    AlertNames all, firing, resolved;
    if (const auto* alerts = message["alerts"].array())
        for (const auto& alert : *alerts) {
            const bool isResolved = alert["status"].text() == "resolved";
            ++(isResolved ? notification.resolved : notification.firing);
            all.add(alert["labels"]);
            (isResolved ? resolved : firing).add(alert["labels"]);
        }
    notification.alertname = joined(all.names);
    notification.instances = joined(all.instances);
    notification.firingAlerts = firing.text();
    notification.resolvedAlerts = resolved.text();
    if (message["alerts"].size() > 0)
        notification.labels = model::labelsFromJson(message["alerts"].at(0)["labels"]).toString();
    json::Writer writer;
    json::writeFreeFormJson(writer, message["alerts"]);
    notification.alerts = writer.take();
    return notification;
}

void Inbox::add(Notification notification)
{
    m_bytes += notification.body.size();
    m_all.push_back(std::move(notification));
    while (m_all.size() > 1 && (m_all.size() > notificationsMax || m_bytes > bytesMax)) {
        m_bytes -= m_all.front().body.size();
        m_all.pop_front();
    }
}

std::string Inbox::toJson() const
{
    json::Writer writer;
    writer.beginArray();
    for (const auto& one : m_all) {
        writer.beginObject()
            .field("received", formatRfc3339Nano(one.received))
            .field("from", one.from)
            .field("path", one.path)
            .field("service", one.service)
            .field("title", one.title)
            .field("status", one.status)
            .field("groupKey", one.groupKey)
            .field("receiver", one.receiver)
            .field("firing", one.firing)
            .field("resolved", one.resolved);
        writer.key("alerts").raw(one.alerts);
        writer.field("body", one.body).endObject();
    }
    writer.endArray();
    return writer.take() + "\n";
}

} // namespace halab::receiver
