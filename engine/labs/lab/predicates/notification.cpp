#include "lab/predicates/notification.h"

#include "base/ascii.h"
#include "exercise/intervals.h"
#include "host/vocabulary.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

namespace {

bool mentionsAnySubject(const Event& notification, const std::vector<std::string>& subjects)
{
    std::string text;
    for (const auto& part : {field::labels, field::alertName, field::instances, field::title})
        text += lowerAscii(part(notification)) + '\n';
    return std::ranges::any_of(
        subjects, [&](const std::string& subject) { return text.contains(lowerAscii(subject)); });
}

/// Returns the status of the alert about `instance` in `notification`, or that of the group if `instance` is empty. A
/// group that still fires can report one of its alerts as resolved.
std::string statusOfAlert(const Event& notification, const std::string& instance)
{
    return !instance.empty() && field::resolvedAlerts(notification).contains(instance) ? "resolved"
                                                                                       : field::status(notification);
}

} // namespace

NotificationPredicate::NotificationPredicate(const yaml::Node& node, Reading& reading)
{
    MapReader fields(node, "a “notification” predicate", reading);
    fields.requiredStrings("receiver", m_receivers);
    fields.choice("status", m_status, {"firing", "resolved"});
    fields.string("of", m_statusOf);
    fields.stringMap("match", m_match);
    fields.strings("about", m_subjects);
    fields.string("from", m_from);
    fields.string("reason", m_reason);
    fields.integer("alerts", m_alertCount, 1, 1'000'000);
    fields.finish();
}

std::vector<std::string> NotificationPredicate::referencedNodes() const
{
    auto out = m_receivers;
    if (!m_from.empty())
        out.push_back(m_from);
    return out;
}

std::optional<ExpectedWindow> NotificationPredicate::expectedWindow(
    AnchorKind moment, const AlertingIntervals& in) const
{
    const bool fires = m_status == "firing";
    if (moment == AnchorKind::TargetStops && fires)
        return ExpectedWindow{in.holdDuration + in.groupWait, in.detectionDelayMax() + in.holdDuration + in.groupWait};
    if (moment == AnchorKind::TargetStarts && m_status == "resolved")
        return ExpectedWindow{Duration::zero(), in.detectionDelayMax() + in.groupInterval};
    if (moment == AnchorKind::MemberStops && fires)
        return ExpectedWindow{Duration::zero(), in.groupWait};
    if (moment == AnchorKind::MemberDies && fires)
        return ExpectedWindow{in.peerTimeout, in.groupWait + in.peerTimeout};
    return std::nullopt;
}

std::string NotificationPredicate::eventKind() const { return kind::notificationReceived; }

bool NotificationPredicate::matches(const Event& event, const Evidence& evidence) const
{
    bool any = false;
    const auto receivers = resolveNodeNames(m_receivers, {NodeKind::Receiver}, evidence, any);
    if (!std::ranges::contains(receivers, event.node))
        return false;
    if (!m_statusOf.empty() && !carriesLabel(event, "instance", m_statusOf))
        return false;
    if (!m_status.empty() && statusOfAlert(event, m_statusOf) != m_status)
        return false;
    if (!m_from.empty() && !isNamed(field::from(event), m_from, evidence))
        return false;
    if (m_alertCount >= 0 && field::firing(event) + field::resolved(event) != m_alertCount)
        return false;
    if (!m_subjects.empty() && !mentionsAnySubject(event, m_subjects))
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
        kind::notificationSent, event.id, [&](const Event& e) { return e.node == field::from(event); });
    return sent && sent->reason == m_reason;
}

const PredicateKind notificationPredicate{"notification", readPredicate<NotificationPredicate>};

} // namespace halab::lab
