#pragma once

// Runs one notification test case through the alert store, dispatcher and pipeline of one Alertmanager in a simulated
// world. Integrations render their messages but do not send them. Secret files are never read.

#include "alertmanager/notify/notifier.h"
#include "prometheus/ruletest/rule_test_group.h"
#include "routetest/routing_explainer.h"

namespace halab::routetest {

/// The outcome of simulating a test case. Times are relative to the start of the case.
struct CaseSimulationResult {
    struct Notification {
        Duration at{};
        /// The receiver's name ("pager"), the integration ("slack[0]") and the notification's status ("firing").
        std::string receiver, integration, status;
        const Route* route = nullptr;
        model::Labels groupLabels;
        /// The rendered message, or the rendering error.
        Result<alertmanager::Notifier::Draft> draft;
    };
    /// An aggregation group of the dispatcher.
    struct Group {
        const Route* route = nullptr;
        model::Labels labels;
        int firingAlertCount = 0;
    };
    /// Records when an alert fired and whether it was suppressed.
    struct AlertOutcome {
        std::string origin; ///< Describes where the alert came from: "rules.yml:4: {…} fires after 5m".
        /// When the alert first fired, relative to the start of the test case. std::nullopt if it was only pending.
        std::optional<Duration> firedAt;
        /// Why the alert was suppressed at its first flush, keyed by Route::index(). The reason is empty if it was not
        /// suppressed.
        std::map<int, std::string> suppressionByRoute;
    };

    std::vector<Notification> notifications;
    std::vector<Group> groups; ///< The alert groups that still have firing alerts at the end of the test case.
    std::map<model::Labels, AlertOutcome> alerts;
};

/// The inputs that all cases of a test file share.
struct CaseSimulationContext {
    const RoutingExplainer& routing;
    const RouteTestFile& file;
    /// Glob patterns of the notification template files, relative to the working directory.
    const StringList& templatePatterns;
    /// The context for evaluating Prometheus rules. Rule and template files are read from the disk of
    /// `ruleContext.host`.
    const prometheus::RuleTestContext& ruleContext;
};

/// Simulates `test`. Returns an error if a rule or the input is invalid, or if the case exceeds the work or memory
/// limit.
Result<CaseSimulationResult> simulateTestCase(const CaseSimulationContext& context, const RouteTestCase& test);

} // namespace halab::routetest
