#include "drill/run_result.h"

#include "base/json.h"
#include "base/text.h"
#include "drill/scenario.h"
#include "host/vocabulary.h"
#include "host/world.h"
#include "tracking/event_fields.h"

#include <charconv>

namespace halab::drill {

namespace {

/// Reads a number of nanoseconds. A double is exact for durations of a few hours.
Duration durationFromJson(const json::Value& value) { return Duration{static_cast<Duration::rep>(value.numberOr(0))}; }

std::vector<std::string> readStringArray(const json::Value& list)
{
    std::vector<std::string> out;
    out.reserve(list.size());
    for (std::size_t i = 0; i < list.size(); ++i)
        out.push_back(list.at(i).text());
    return out;
}

} // namespace

std::optional<std::size_t> findTestAlertIndex(std::string_view labels)
{
    const std::string label = std::string(alertIndexLabel) + "=\"";
    const auto at = labels.rfind(label);
    if (at == std::string_view::npos)
        return std::nullopt;
    labels.remove_prefix(at + label.size());
    std::size_t number = 0;
    const bool isParsed = std::from_chars(labels.data(), labels.data() + labels.size(), number).ec == std::errc{};
    return isParsed ? std::optional(number) : std::nullopt;
}

std::string serializeRunResult(const RunResult& result)
{
    json::Writer out;
    out.beginObject().key("until").integer(result.failureEnd.count()).key("end").integer(result.end.count());
    out.key("silences").stringArray(result.silenceComments);
    out.key("fired").beginObject();
    for (const auto& [name, at] : result.lastFiredAt)
        out.key(name).integer(at.count());
    out.endObject().key("notifications").beginArray();
    for (const DrillNotification& notification : result.notifications) {
        out.beginArray()
            .integer(notification.at.count())
            .string(notification.sender)
            .string(notification.receiver)
            .string(notification.integration);
        out.string(notification.receiverNode)
            .integer(notification.alertIndex ? static_cast<std::int64_t>(*notification.alertIndex) : -1)
            .string(notification.groupKey);
        out.stringArray(notification.firingNames);
        out.integer(notification.firing).integer(notification.resolved).endArray();
    }
    return out.endArray().endObject().take();
}

Result<RunResult> parseRunResult(std::string_view bytes)
{
    const auto root = json::parse(bytes);
    HALAB_TRY(root);
    RunResult out;
    out.failureEnd = durationFromJson((*root)["until"]);
    out.end = durationFromJson((*root)["end"]);
    out.silenceComments = readStringArray((*root)["silences"]);
    if (const auto* fired = (*root)["fired"].object())
        for (const auto& [name, at] : *fired)
            out.lastFiredAt[name] = durationFromJson(at);
    const json::Value& notifications = (*root)["notifications"];
    for (std::size_t i = 0; i < notifications.size(); ++i) {
        const json::Value& fields = notifications.at(i);
        const double alert = fields.at(5).numberOr(-1);
        out.notifications.push_back({.at = durationFromJson(fields.at(0)),
            .sender = fields.at(1).text(),
            .receiver = fields.at(2).text(),
            .integration = fields.at(3).text(),
            .receiverNode = fields.at(4).text(),
            .alertIndex = alert < 0 ? std::nullopt : std::optional(static_cast<std::size_t>(alert)),
            .groupKey = fields.at(6).text(),
            .firingNames = readStringArray(fields.at(7)),
            .firing = static_cast<int>(fields.at(8).numberOr(0)),
            .resolved = static_cast<int>(fields.at(9).numberOr(0))});
    }
    return out;
}

std::array<std::string_view, 5> RunRecorder::eventKinds()
{
    return {kind::notificationSend, kind::notificationReceived, kind::notificationSent, kind::alertFiring,
        kind::silenceCreated};
}

void RunRecorder::onSend(const Event& event, Duration at)
{
    if (m_result.notifications.size() >= notificationsMax)
        return;
    m_indexBySendEvent[event.id] = m_result.notifications.size();
    const std::string group = field::group(event);
    const auto alert = findTestAlertIndex(group);
    m_result.notifications.push_back({.at = at,
        .sender = event.node,
        .receiver = field::receiver(event),
        .integration = field::integration(event),
        .alertIndex = alert,
        .groupKey = alert ? std::string() : group,
        .firing = static_cast<int>(field::firing(event)),
        .resolved = static_cast<int>(field::resolved(event))});
}

void RunRecorder::onEvent(const Event& event)
{
    const Duration at = event.at - SimulatedOptions().start;
    const auto attempt = m_deliveries.onEvent(event).attempt;
    const auto found = attempt ? m_indexBySendEvent.find(attempt->begin.id) : m_indexBySendEvent.end();
    if (event.kind == kind::notificationSend) {
        onSend(event, at);
    } else if (event.kind == kind::notificationReceived) {
        if (found != m_indexBySendEvent.end()) {
            m_result.notifications[found->second].receiverNode = event.node;
            m_result.notifications[found->second].at = at;
        }
    } else if (event.kind == kind::notificationSent) {
        if (found != m_indexBySendEvent.end() && !m_result.notifications[found->second].alertIndex &&
            field::firing(event) > 0)
            m_result.notifications[found->second].firingNames = field::firingNames(event);
    } else if (event.kind == kind::alertFiring) {
        const std::string labels = field::labels(event);
        if (const auto index = findTestAlertIndex(labels))
            m_result.testFiringTimes[*index].try_emplace(event.node, at);
        else if (!labels.contains(testLabel))
            m_result.lastFiredAt[field::alertName(event)] = at;
    } else if (event.kind == kind::silenceCreated) {
        m_result.silenceComments.push_back(field::comment(event));
    }
}

} // namespace halab::drill
