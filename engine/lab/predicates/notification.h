#pragma once

// The predicate `notification: {receiver, status, match, from, reason, alerts}`: true if a receiver got a matching
// notification.

#include "exercise/map_reader.h"
#include "lab/predicates/occurrence.h"

namespace halab::lab {

class Notification final : public Occurrence {
public:
    Notification(const yaml::Node& node, Reading& reading);

    std::vector<std::string> names() const override;
    std::vector<std::string> needs() const override { return m_receivers; }
    std::optional<Span> expected(Moment moment, const Intervals& intervals) const override;

    const std::map<std::string, std::string>& labels() const { return m_match; }

private:
    std::string eventKind() const override;
    bool isOne(const Event& event, const Evidence& evidence) const override;

    std::vector<std::string> m_receivers;
    std::map<std::string, std::string> m_match;
    std::string m_status, m_from, m_reason;
    int m_alerts = -1; ///< Required number of alerts in the notification; -1 for any.
};

} // namespace halab::lab
