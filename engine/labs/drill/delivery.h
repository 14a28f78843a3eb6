#pragma once

// The table with which a drill report opens: who gets which alerts when nothing fails.

#include "base/time.h"

#include <string>
#include <vector>

namespace halab::drill {

/// What one receiver gets of the alerts of a DeliveryRow.
struct DeliveryOutcome {
    enum class State {
        Arrives,
        Discarded, ///< The receiver has no integration.
        NotJudged,
        NotSent, ///< Prometheus drops the alert, or has no Alertmanager. This and all later states mean "never".
        NotReceived, ///< Prometheus sends the alert, but no Alertmanager receives it.
        Muted,
        Inhibited,
        SendFails,
        CannotFire,
    };

    State state = State::Arrives;
    std::string receiver = {}; ///< Empty if the alert gets to no route.
    std::string detail = {}; ///< Why the alert does not arrive, or else the hours of a route that is not always active.
    std::string sender = {}; ///< The Alertmanager node.
    std::string integration = {}; ///< The integration that fails, such as "slack[0]".
    Duration delayMin{}, delayMax{}; ///< From the start of a rule's condition to its notification, with the real `for`.

    bool isLost() const { return state >= State::NotSent; }
};

/// Alerting rules with the same severity and the same outcomes.
struct DeliveryRow {
    std::string title; ///< The severity, or the name of a heartbeat, followed by any labels that a route requires.
    std::vector<std::string> rules = {};
    std::vector<DeliveryOutcome> outcomes = {};
    std::string routes = {}; ///< The matchers of the routes that the first rule takes, such as {team="db"}.
};

/// Returns the title of `row`. If another of `rows` has the same one, adds the row's routes or else its first rule.
std::string distinctTitleOf(const DeliveryRow& row, const std::vector<DeliveryRow>& rows);
/// Returns a translated text such as "3 rules".
std::string describeRuleCount(const DeliveryRow& row);
/// Returns a translated text such as "chat after 3 min; pager NEVER: muted all week".
std::string describeOutcomes(const DeliveryRow& row);

} // namespace halab::drill
