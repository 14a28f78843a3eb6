#pragma once

// Evaluates who gets which alert of a design: each rule with the labels of each target, through the Alertmanager's own
// routing tree. It includes the rules that an export adds. Labels that only a metric could bring count as missing.

#include "cluster/design/document.h"
#include "settings/static_targets.h"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::convert {

struct RouteRow {
    /// Why no alert arrives at a route or below it.
    enum class Obstacle { None, EarlierRoute, UnknownJob, OtherLabels, MissingData };

    std::string server; ///< The first Alertmanager that has this routing tree.
    std::string number; ///< Such as "2" or "2.1". Empty for the row of all other alerts.
    std::vector<model::Matcher> matchers;
    std::string receiver;
    bool notifies = false; ///< False if the receiver has no integration.
    bool continues = false;
    Obstacle obstacle = Obstacle::None;
};

/// The alert that one rule fires for one class of targets.
struct RoutedAlert {
    std::optional<std::size_t> targets; ///< An index into DesignRouting::targets.
    bool isLikely = true; ///< False if nothing suggests that these targets have the rule's metric.
    model::Labels labels = {}; ///< As Alertmanager gets them.
    std::vector<std::size_t> rows = {}; ///< Indices into DesignRouting::rows.
};

struct RoutedRule {
    std::string name; ///< As in lab::DesignedRule.
    bool isAdded = false; ///< True for a rule about the servers that only the export has.
    bool isExact = true; ///< False if its expression may give the alerts other labels.
    std::vector<RoutedAlert> alerts = {}; ///< Empty if the rule selects no target, or if relabelling drops its alerts.
};

struct DesignRouting {
    /// In the order in which they are tried. An Alertmanager that would refuse its file has none.
    std::vector<RouteRow> rows;
    std::vector<deploy::TargetClass> targets; ///< A job's discovered targets are one class without addresses.
    std::vector<RoutedRule> rules;
    std::set<std::string> receivers; ///< Those with an integration.

    /// Returns the receivers that notify somebody of `alert`.
    std::set<std::string> receiversOf(const RoutedAlert& alert) const;
};

DesignRouting evaluateRouting(const lab::ClusterDesign& design);

} // namespace halab::convert
