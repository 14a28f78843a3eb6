#pragma once

// The predicate `notification: {receiver, status, match, about, from, reason, alerts}`: true if a receiver got a
// matching notification.

#include "exercise/map_reader.h"
#include "lab/predicates/occurrence_predicate.h"

namespace halab::lab {

class NotificationPredicate final : public OccurrencePredicate {
public:
    NotificationPredicate(const yaml::Node& node, Reading& reading);

    std::vector<std::string> referencedNodes() const override;
    std::vector<std::string> requiredNodes() const override { return m_receivers; }
    std::optional<ExpectedWindow> expectedWindow(AnchorKind moment, const AlertingIntervals& intervals) const override;

    const std::map<std::string, std::string>& labels() const { return m_match; }

private:
    std::string eventKind() const override;
    bool matches(const Event& event, const Evidence& evidence) const override;

    std::vector<std::string> m_receivers;
    std::vector<std::string> m_subjects; ///< The notification must mention one of these, in any label and any case.
    std::map<std::string, std::string> m_match;
    std::string m_status, m_from, m_reason;
    std::string m_statusOf; ///< If not empty, `m_status` applies to the alert of this instance instead of the group.
    int m_alertCount = -1; ///< Required number of alerts in the notification; -1 for any.
};

} // namespace halab::lab
