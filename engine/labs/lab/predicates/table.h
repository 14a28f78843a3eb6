#pragma once

// The registry of predicate kinds. To add one, create a file in this folder and list the predicate here and in
// table.cpp.

#include "exercise/map_reader.h"
#include "exercise/predicate.h"

#include <span>
#include <string_view>

namespace halab::lab {

/// The YAML key and the parser of one kind of predicate.
struct PredicateKind {
    std::string_view key; ///< The predicate's key in lab.yaml.
    PredicatePtr (*read)(const yaml::Node& node, Reading& reading);
};

/// Constructs a predicate of type T from the YAML value of its key.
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
