#include "drill/seen.h"

#include "base/json.h"
#include "base/text.h"
#include "drill/scenario.h"
#include "host/vocabulary.h"
#include "host/world.h"

#include <charconv>

namespace halab::lab::drill {

namespace seen_detail {

std::optional<std::size_t> testAlertIn(std::string_view group)
{
    const std::string label = std::string(numberLabel) + "=\"";
    const auto at = group.rfind(label);
    if (at == std::string_view::npos)
        return std::nullopt;
    group.remove_prefix(at + label.size());
    std::size_t number = 0;
    const bool isRead = std::from_chars(group.data(), group.data() + group.size(), number).ec == std::errc{};
    return isRead ? std::optional(number) : std::nullopt;
}

/// Reads a number of nanoseconds. A double is exact for durations of a few hours.
Duration spanIn(const json::Value& value) { return Duration{static_cast<Duration::rep>(value.numberOr(0))}; }

void writeTexts(json::Writer& out, const std::vector<std::string>& texts)
{
    out.beginArray();
    for (const std::string& text : texts)
        out.string(text);
    out.endArray();
}

std::vector<std::string> textsIn(const json::Value& list)
{
    std::vector<std::string> out;
    out.reserve(list.size());
    for (std::size_t i = 0; i < list.size(); ++i)
        out.push_back(list.at(i).text());
    return out;
}

} // namespace seen_detail

std::string packed(const Seen& seen)
{
    json::Writer out;
    out.beginObject().key("until").integer(seen.until.count()).key("end").integer(seen.end.count());
    seen_detail::writeTexts(out.key("silences"), seen.silences);
    out.key("fired").beginObject();
    for (const auto& [name, at] : seen.fired)
        out.key(name).integer(at.count());
    out.endObject().key("notifications").beginArray();
    for (const Notification& one : seen.notifications) {
        out.beginArray().integer(one.at.count()).string(one.sender).string(one.receiver).string(one.integration);
        out.string(one.node).integer(one.alert ? static_cast<std::int64_t>(*one.alert) : -1).string(one.group);
        seen_detail::writeTexts(out, one.names);
        out.integer(one.firing).integer(one.resolved).endArray();
    }
    return out.endArray().endObject().take();
}

Result<Seen> unpacked(std::string_view bytes)
{
    using seen_detail::spanIn, seen_detail::textsIn;
    const auto root = json::parse(bytes);
    HALAB_TRY(root);
    Seen out;
    out.until = spanIn((*root)["until"]);
    out.end = spanIn((*root)["end"]);
    out.silences = textsIn((*root)["silences"]);
    if (const auto* fired = (*root)["fired"].object())
        for (const auto& [name, at] : *fired)
            out.fired[name] = spanIn(at);
    const json::Value& all = (*root)["notifications"];
    for (std::size_t i = 0; i < all.size(); ++i) {
        const json::Value& one = all.at(i);
        const double alert = one.at(5).numberOr(-1);
        out.notifications.push_back({.at = spanIn(one.at(0)),
            .sender = one.at(1).text(),
            .receiver = one.at(2).text(),
            .integration = one.at(3).text(),
            .node = one.at(4).text(),
            .alert = alert < 0 ? std::nullopt : std::optional(static_cast<std::size_t>(alert)),
            .group = one.at(6).text(),
            .names = textsIn(one.at(7)),
            .firing = static_cast<int>(one.at(8).numberOr(0)),
            .resolved = static_cast<int>(one.at(9).numberOr(0))});
    }
    return out;
}

std::array<std::string_view, 5> Witness::kinds()
{
    return {kind::notificationSend, kind::notificationReceived, kind::notificationSent, kind::alertFiring,
        kind::silenceCreated};
}

void Witness::hearSend(const Event& event, Duration at)
{
    if (m_seen.notifications.size() >= notificationsMax)
        return;
    m_byEvent[event.id] = m_seen.notifications.size();
    const std::string group = event.fieldText("group");
    const auto alert = seen_detail::testAlertIn(group);
    m_seen.notifications.push_back({.at = at,
        .sender = event.node,
        .receiver = event.fieldText("receiver"),
        .integration = event.fieldText("integration"),
        .alert = alert,
        .group = alert ? std::string() : group,
        .firing = static_cast<int>(event.fieldInteger("firing")),
        .resolved = static_cast<int>(event.fieldInteger("resolved"))});
}

void Witness::hear(const Event& event)
{
    const Duration at = event.at - SimulatedOptions().start;
    const auto attempt = m_deliveries.take(event).attempt;
    const auto found = attempt ? m_byEvent.find(attempt->begin.id) : m_byEvent.end();
    if (event.kind == kind::notificationSend) {
        hearSend(event, at);
    } else if (event.kind == kind::notificationReceived) {
        if (found != m_byEvent.end()) {
            m_seen.notifications[found->second].node = event.node;
            m_seen.notifications[found->second].at = at;
        }
    } else if (event.kind == kind::notificationSent) {
        if (found != m_byEvent.end() && !m_seen.notifications[found->second].alert && event.fieldInteger("firing") > 0)
            m_seen.notifications[found->second].names = splitAt(event.fieldText("firing_names"), ',');
    } else if (event.kind == kind::alertFiring) {
        if (event.fieldText("labels").find(testLabel) == std::string::npos)
            m_seen.fired[event.fieldText("alertname")] = at;
    } else if (event.kind == kind::silenceCreated) {
        m_seen.silences.push_back(event.fieldText("comment"));
    }
}

} // namespace halab::lab::drill
