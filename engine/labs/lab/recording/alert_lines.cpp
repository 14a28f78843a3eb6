#include "lab/recording/alert_lines.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::lab::recording_lines {

namespace {

/// In the order of model::AlertPhase.
constexpr auto alertPhaseNames =
    std::to_array<std::string_view>({"pending", "firing", "not_sent", "deduplicated", "sent_before_peer", "sent",
        "received", "start_delay", "group_wait", "inhibited", "silenced", "peer_wait", "sending", "failing"});
static_assert(alertPhaseNames.size() == std::size_t(model::AlertPhase::Failing) + 1);

template <class Alert> auto alertFlagsOf(Alert& alert)
{
    return std::array{std::pair("resolved", &alert.isResolved), std::pair("expired", &alert.hasExpired),
        std::pair("silenced", &alert.isSilenced), std::pair("inhibited", &alert.isInhibited),
        std::pair("logged", &alert.hasLogEntry), std::pair("stale", &alert.isStale)};
}

template <class Alert> auto alertTimesOf(Alert& alert)
{
    return std::array{std::pair("since", &alert.since), std::pair("changed", &alert.changedAt),
        std::pair("wait_start", &alert.wait.start), std::pair("wait_end", &alert.wait.end),
        std::pair("notified", &alert.reminder.start), std::pair("reminder", &alert.reminder.end),
        std::pair("received", &alert.expiry.start), std::pair("ends", &alert.expiry.end)};
}

} // namespace

void writeHeldAlerts(json::Writer& out, Time start, const model::HeldAlerts& alerts)
{
    constexpr Duration offsetMax{static_cast<Duration::rep>(exactIntegerMax)};
    out.key("alerts").beginArray();
    for (const auto& alert : alerts) {
        FieldWriter fields(out, start);
        out.beginObject().field("phase", alertPhaseNames.at(std::size_t(alert.phase))).key("labels").beginObject();
        for (const auto& [name, value] : alert.labels)
            fields.text(name, value);
        out.endObject();
        for (const auto& [key, flag] : alertFlagsOf(alert))
            fields.flag(key, *flag);
        for (const auto& [key, time] : alertTimesOf(alert))
            if (!isZero(*time))
                fields.time(key, std::clamp(*time, start - offsetMax, start + offsetMax));
        out.endObject();
    }
    out.endArray();
}

model::HeldAlerts readHeldAlerts(FieldReader& node, Time start)
{
    const auto& list = node.value("alerts");
    model::HeldAlerts out(std::min(list.size(), model::heldAlertsMax));
    for (std::size_t i = 0; i < out.size(); ++i) {
        FieldReader in(list.at(i));
        if (const auto* phase = std::ranges::find(alertPhaseNames, in.text("phase")); phase != alertPhaseNames.end())
            out[i].phase = model::AlertPhase(phase - alertPhaseNames.begin());
        std::vector<model::Labels::Pair> labels;
        if (const auto* object = in.value("labels").object())
            for (const auto& [name, value] : *object)
                labels.emplace_back(name, value.text());
        out[i].labels = model::Labels::from(std::move(labels));
        for (const auto& [key, flag] : alertFlagsOf(out[i]))
            *flag = in.flag(key);
        for (const auto& [key, time] : alertTimesOf(out[i]))
            *time = in.time(key, start);
        if (!in.isValid())
            node.invalidate();
    }
    return out;
}

} // namespace halab::lab::recording_lines
