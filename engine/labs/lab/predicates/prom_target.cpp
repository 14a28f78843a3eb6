// The predicate `prom.target: {at, instance, health}`: checks the health of a scrape target.

#include "exercise/intervals.h"
#include "host/vocabulary.h"
#include "lab/predicates/api_responses.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

namespace {

class PromTargetPredicate final : public PerNodePredicate {
public:
    PromTargetPredicate(const yaml::Node& node, Reading& reading)
        : PerNodePredicate({NodeKind::Prometheus})
    {
        MapReader fields(node, "a “prom.target” predicate", reading);
        readNodes(fields);
        fields.requiredString("instance", m_instance);
        fields.required("health");
        fields.choice("health", m_health, {"up", "down", "unknown"});
        fields.finish();
    }

    bool needsScrape() const override { return true; }

    std::optional<ExpectedWindow> expectedWindow(AnchorKind moment, const AlertingIntervals& intervals) const override
    {
        if (moment != AnchorKind::TargetStops || m_health != "down")
            return std::nullopt;
        return ExpectedWindow{Duration::zero(), intervals.scrape};
    }

private:
    PredicateResult evaluateNode(const std::string& node, const EvidenceScope& scope, Evidence& evidence) const override
    {
        const auto instance = resolveName(m_instance, evidence);
        if (!instance)
            return PredicateResult::unknown();
        const auto* eventKind = m_health == "down" ? kind::targetDown : kind::targetUp;
        const auto* event = evidence.events().first(eventKind, std::max<EventId>(scope.since, 1),
            [&](const Event& e) { return e.node == node && field::instance(e) == *instance; });
        if (event && scope.since > 0)
            return PredicateResult::yes(event->at);
        const auto* response = freshResponse(node, "/api/v1/targets", scope, evidence);
        if (!response)
            return PredicateResult::unknown();
        const auto& targets = response->json["data"]["activeTargets"];
        for (std::size_t i = 0; i < targets.size(); ++i) {
            const auto& target = targets.at(i);
            if (target["labels"]["instance"].text() == *instance && target["health"].text() == m_health)
                return PredicateResult::yes(event ? event->at : response->requestedAt);
        }
        return PredicateResult::no();
    }

    std::string m_instance, m_health;
};

} // namespace

const PredicateKind promTargetPredicate{"prom.target", readPredicate<PromTargetPredicate>};

} // namespace halab::lab
