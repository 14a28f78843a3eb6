// The predicate `prom.target: {at, instance, health}`: checks the health of a scrape target.

#include "exercise/intervals.h"
#include "host/vocabulary.h"
#include "lab/predicates/answers.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

namespace prom_target_detail {

class PromTarget final : public OfNodes {
public:
    PromTarget(const yaml::Node& node, Reading& reading)
        : OfNodes({NodeKind::Prometheus})
    {
        MapReader fields(node, "a “prom.target” predicate", reading);
        readNodes(fields);
        fields.required("instance");
        fields.string("instance", m_instance);
        fields.required("health");
        fields.choice("health", m_health, {"up", "down", "unknown"});
        fields.finish();
    }

    bool needsScrape() const override { return true; }

    std::optional<Span> expected(Moment moment, const Intervals& in) const override
    {
        if (moment != Moment::TargetEnds || m_health != "down")
            return std::nullopt;
        return Span{Duration::zero(), in.scrape};
    }

private:
    Finding ofNode(const std::string& node, const Scope& scope, Evidence& evidence) const override
    {
        const auto instance = resolveName(m_instance, evidence);
        if (!instance)
            return Finding::unknown();
        const auto* happened = m_health == "down" ? kind::targetDown : kind::targetUp;
        const auto* event = evidence.events().first(happened, std::max<EventId>(scope.since, 1),
            [&](const Event& e) { return e.node == node && e.fieldText("instance") == *instance; });
        if (event && scope.since > 0)
            return Finding::yes(event->at);
        const auto* sample = freshAnswer(node, "/api/v1/targets", scope, evidence);
        if (!sample)
            return Finding::unknown();
        const auto& targets = sample->json["data"]["activeTargets"];
        for (std::size_t i = 0; i < targets.size(); ++i) {
            const auto& one = targets.at(i);
            if (one["labels"]["instance"].text() == *instance && one["health"].text() == m_health)
                return Finding::yes(event ? event->at : sample->askedAt);
        }
        return Finding::no();
    }

    std::string m_instance, m_health;
};

} // namespace prom_target_detail

const PredicateKind promTargetPredicate{"prom.target", readPredicate<prom_target_detail::PromTarget>};

} // namespace halab::lab
