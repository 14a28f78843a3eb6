// The predicate `prom.alert: {at, match, state}`: true if a Prometheus has a matching pending or firing alert.

#include "exercise/intervals.h"
#include "host/vocabulary.h"
#include "lab/predicates/answers.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

namespace prom_alert_detail {

class PromAlert final : public OfNodes {
public:
    PromAlert(const yaml::Node& node, Reading& reading)
        : OfNodes({NodeKind::Prometheus})
    {
        MapReader fields(node, "a “prom.alert” predicate", reading);
        readNodes(fields);
        fields.stringMap("match", m_match);
        fields.required("state");
        fields.choice("state", m_state, {"pending", "firing"});
        fields.finish();
    }

    bool needsScrape() const override { return true; }

    std::optional<Span> expected(Moment moment, const Intervals& in) const override
    {
        if (moment != Moment::TargetEnds)
            return std::nullopt;
        return m_state == "pending" ? Span{Duration::zero(), in.seen()} : Span{in.hold, in.seen() + in.hold};
    }

private:
    Finding ofNode(const std::string& node, const Scope& scope, Evidence& evidence) const override
    {
        // Check the trace first, so that "pending" also matches an alert that has started firing since.
        if (const auto* event = scope.since > 0 ? happened(node, scope, evidence) : nullptr)
            return Finding::yes(event->at);
        const auto* sample = freshAnswer(node, "/api/v1/alerts", scope, evidence);
        if (!sample)
            return Finding::unknown();
        const auto& alerts = sample->json["data"]["alerts"];
        for (std::size_t i = 0; i < alerts.size(); ++i) {
            const auto matches = hasLabels(alerts.at(i)["labels"], m_match, evidence);
            if (!matches)
                return Finding::unknown();
            if (*matches && alerts.at(i)["state"].text() == m_state)
                return Finding::yes(sample->askedAt);
        }
        return Finding::no();
    }

    const Event* happened(const std::string& node, const Scope& scope, const Evidence& evidence) const
    {
        return evidence.events().first(
            m_state == "pending" ? kind::alertPending : kind::alertFiring, scope.since, [&](const Event& e) {
                return e.node == node && std::all_of(m_match.begin(), m_match.end(), [&](const auto& label) {
                    const auto value = resolveValue(label.second, evidence);
                    return value && carriesLabel(e, label.first, *value);
                });
            });
    }

    std::map<std::string, std::string> m_match;
    std::string m_state;
};

} // namespace prom_alert_detail

const PredicateKind promAlertPredicate{"prom.alert", readPredicate<prom_alert_detail::PromAlert>};

} // namespace halab::lab
