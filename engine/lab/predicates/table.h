#pragma once

// All kinds of predicates, by their words. A new one is a file in this folder and a line here and in table.cpp.

#include "exercise/map_reader.h"
#include "exercise/predicate.h"

#include <span>
#include <string_view>

namespace halab::lab {

struct PredicateKind {
    std::string_view word; ///< its key in lab.yaml
    PredicatePtr (*read)(const yaml::Node& node, Reading& reading);
};

/// A predicate reads itself from the value of its key.
template <class T> PredicatePtr readPredicate(const yaml::Node& node, Reading& reading)
{
    return std::make_shared<T>(node, reading);
}

std::span<const PredicateKind* const> predicateKinds();

extern const PredicateKind nodePredicate, amSilencePredicate, amAlertPredicate, amClusterPredicate, amEqualPredicate,
    promTargetPredicate, promAlertPredicate, promQueryPredicate, promRulesPredicate, notificationPredicate,
    decisionPredicate, eventPredicate, metricPredicate, configPredicate, uiPredicate, answerPredicate, allPredicate,
    anyPredicate, notPredicate, newestPredicate, lintPredicate, drillPredicate;

} // namespace halab::lab
