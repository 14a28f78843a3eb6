#include "lab/predicates/table.h"

#include "lab/loading/loading.h"

#include <array>

namespace halab::lab {

std::span<const PredicateKind* const> predicateKinds()
{
    static constexpr std::array table{&nodePredicate, &amSilencePredicate, &amAlertPredicate, &amClusterPredicate,
        &amEqualPredicate, &promTargetPredicate, &promAlertPredicate, &promQueryPredicate, &promRulesPredicate,
        &notificationPredicate, &decisionPredicate, &eventPredicate, &metricPredicate, &configPredicate, &uiPredicate,
        &answerPredicate, &allPredicate, &anyPredicate, &notPredicate, &newestPredicate, &lintPredicate,
        &drillPredicate};
    return table;
}

namespace loading {

PredicatePtr predicate(MapReader& fields, Reading& reading)
{
    PredicatePtr out;
    int found = 0;
    for (const auto* const kind : predicateKinds()) {
        const auto* node = fields.optional(kind->key);
        if (!node)
            continue;
        if (++found > 1)
            reading.complain(*node, fields.what() + " has two predicates; combine them with “all” or “any”");
        else
            out = kind->read(*node, reading);
    }
    if (found == 0)
        reading.complain(fields.node(), fields.what() + " needs a predicate, such as “am.silence” or “event”");
    return out;
}

PredicatePtr predicateAlone(const yaml::Node& node, Reading& reading)
{
    MapReader fields(node, "a condition", reading);
    auto out = predicate(fields, reading);
    fields.finish();
    return out;
}

} // namespace loading

} // namespace halab::lab
