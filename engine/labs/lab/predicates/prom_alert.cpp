// The predicate `prom.alert: {at, match, state}`: true if a Prometheus has a matching pending or firing alert.

#include "exercise/intervals.h"
#include "host/vocabulary.h"
#include "lab/predicates/api_responses.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

namespace {

class PromAlertPredicate final : public PerNodePredicate {
public:
    PromAlertPredicate(const yaml::Node& node, Reading& reading)
        : PerNodePredicate({NodeKind::Prometheus})
    {
        MapReader fields(node, "a “prom.alert” predicate", reading);
        readNodes(fields);
        fields.stringMap("match", m_match);
        fields.required("state");
        fields.choice("state", m_state, {"pending", "firing"});
        fields.finish();
    }

    bool needsScrape() const override { return true; }

    std::optional<ExpectedWindow> expectedWindow(AnchorKind moment, const AlertingIntervals& intervals) const override
    {
        if (moment != AnchorKind::TargetStops)
            return std::nullopt;
        return m_state == "pending"
            ? ExpectedWindow{Duration::zero(), intervals.detectionDelayMax()}
            : ExpectedWindow{intervals.holdDuration, intervals.detectionDelayMax() + intervals.holdDuration};
    }

private:
    PredicateResult evaluateNode(const std::string& node, const EvidenceScope& scope, Evidence& evidence) const override
    {
        // Check the trace first, so that "pending" also matches an alert that has started firing since.
        if (const auto* event = scope.since > 0 ? findStateEvent(node, scope, evidence) : nullptr)
            return PredicateResult::yes(event->at);
        const auto* response = freshResponse(node, "/api/v1/alerts", scope, evidence);
        if (!response)
            return PredicateResult::unknown();
        const auto& alerts = response->json["data"]["alerts"];
        for (std::size_t i = 0; i < alerts.size(); ++i) {
            const auto matches = hasLabels(alerts.at(i)["labels"], m_match, evidence);
            if (!matches)
                return PredicateResult::unknown();
            if (*matches && alerts.at(i)["state"].text() == m_state)
                return PredicateResult::yes(response->requestedAt);
        }
        return PredicateResult::no();
    }

    const Event* findStateEvent(const std::string& node, const EvidenceScope& scope, const Evidence& evidence) const
    {
        return evidence.events().first(
            m_state == "pending" ? kind::alertPending : kind::alertFiring, scope.since, [&](const Event& e) {
                return e.node == node && std::ranges::all_of(m_match, [&](const auto& label) {
                    const auto value = resolveValue(label.second, evidence);
                    return value && carriesLabel(e, label.first, *value);
                });
            });
    }

    std::map<std::string, std::string> m_match;
    std::string m_state;
};

} // namespace

const PredicateKind promAlertPredicate{"prom.alert", readPredicate<PromAlertPredicate>};

} // namespace halab::lab
