#include "lab/predicates/notification.h"

#include "exercise/intervals.h"
#include "host/vocabulary.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

Notification::Notification(const yaml::Node& node, Reading& reading)
{
    MapReader fields(node, "a “notification” predicate", reading);
    fields.required("receiver");
    fields.strings("receiver", m_receivers);
    fields.choice("status", m_status, {"firing", "resolved"});
    fields.stringMap("match", m_match);
    fields.string("from", m_from);
    fields.string("reason", m_reason);
    fields.integer("alerts", m_alerts, 1, 1'000'000);
    fields.finish();
}

std::vector<std::string> Notification::names() const
{
    auto out = m_receivers;
    if (!m_from.empty())
        out.push_back(m_from);
    return out;
}

std::optional<Span> Notification::expected(Moment moment, const Intervals& in) const
{
    const bool fires = m_status == "firing";
    if (moment == Moment::TargetEnds && fires)
        return Span{in.hold + in.groupWait, in.seen() + in.hold + in.groupWait};
    if (moment == Moment::TargetStarts && m_status == "resolved")
        return Span{Duration::zero(), in.seen() + in.groupInterval};
    if (moment == Moment::MemberStops && fires)
        return Span{Duration::zero(), in.groupWait};
    if (moment == Moment::MemberDies && fires)
        return Span{in.peerTimeout, in.groupWait + in.peerTimeout};
    return std::nullopt;
}

std::string Notification::eventKind() const { return kind::notificationReceived; }

bool Notification::isOne(const Event& event, const Evidence& evidence) const
{
    bool any = false;
    const auto receivers = namesOf(m_receivers, {NodeKind::Receiver}, evidence, any);
    if (std::ranges::find(receivers, event.node) == receivers.end())
        return false;
    if (!m_status.empty() && event.fieldText("status") != m_status)
        return false;
    if (!m_from.empty() && !isNamed(event.fieldText("from"), m_from, evidence))
        return false;
    if (m_alerts >= 0 && event.fieldInteger("firing") + event.fieldInteger("resolved") != m_alerts)
        return false;
    for (const auto& [name, wanted] : m_match) {
        const auto value = resolveValue(wanted, evidence);
        if (!value || !carriesLabel(event, name, *value))
            return false;
    }
    if (m_reason.empty())
        return true;
    // The sender logs its reason only after the receiver has accepted the notification.
    const auto* sent = evidence.events().first(
        kind::notificationSent, event.id, [&](const Event& e) { return e.node == event.fieldText("from"); });
    return sent && sent->reason == m_reason;
}

const PredicateKind notificationPredicate{"notification", readPredicate<Notification>};

} // namespace halab::lab
