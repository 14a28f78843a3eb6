#include "explain/diagnoses/lapsed_inhibition.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "host/reason_texts.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <chrono>

namespace halab::explain {

std::optional<Diagnosis> diagnoseLapsedInhibition(const ClusterTimeline& cluster, const NotificationRef& sent)
{
    constexpr Duration twoResends = std::chrono::minutes{2};
    const HistoryEvent* flush = sent.notification->flush;
    if (flush == nullptr)
        return std::nullopt;
    const HistoryEvent* start = nullptr;
    while (const HistoryEvent* later = cluster.firstLifecycleEvent(HistoryEventKind::Started, flush->member,
               start != nullptr ? start->at : flush->at - twoResends, flush->at))
        start = later;
    if (start == nullptr)
        return std::nullopt;
    const HistoryEvent *before = nullptr, *after = nullptr;
    const std::string inhibition = reasonAsCause(reason::inhibited);
    for (const HistoryEvent* event : sent.history->events) {
        if (event->kind != HistoryEventKind::Skipped || event->text != inhibition || event->alerts.empty())
            continue;
        if (event->at < start->at)
            before = event;
        else if (event->member == flush->member && event->at <= sent.notification->at)
            return std::nullopt; // the sender had the inhibiting alert, so this notification is about other alerts
        else if (event->member == flush->member && after == nullptr)
            after = event;
    }
    if (before == nullptr || after == nullptr)
        return std::nullopt;
    return Diagnosis{.applies = Certainty::Yes,
        .summary = formatText(I18n::tr("%1 notified about %2, although an inhibition muted it before and afterwards."),
            {flush->member, after->alerts.front().name}),
        .details = formatText(I18n::tr("%1 flushed the group %2 after its start. Alerts do not outlive a restart, so "
                                       "it probably did not have the inhibiting alert yet."),
            {flush->member, formatHumanDuration(flush->at - start->at)}),
        .advice = I18n::tr("From Alertmanager 0.30 on, set --dispatch.start-delay=2m, so that all alerts arrive before "
                           "the first flush."),
        .events = {before, start, after}};
}

} // namespace halab::explain
