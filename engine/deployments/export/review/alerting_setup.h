#pragma once

// The way of an alert through one deployment: its rules, external labels, relabelling, inhibition and routes, each with
// the server's release. An export makes one for its input and one for its result, and compares them.
// alert_routing.h sends the alerts of all rules and targets through it.

#include "alertmanager/config/config.h"
#include "alertmanager/inhibit/inhibitor.h"
#include "deploy/deployment.h"
#include "export/releases.h"
#include "export/review/alert_delivery.h"
#include "settings/alert_evaluator.h"
#include "settings/route_index.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::exports {

struct RuleText {
    bool isAlert = false;
    std::string name, expression;
    std::map<std::string, std::string> labels; ///< With those of the group.

    auto operator<=>(const RuleText&) const = default;
};

/// A Prometheus, as far as it decides the labels of series and alerts.
struct AlertSender {
    const deploy::DeployedServer* server = nullptr;
    deploy::AlertEvaluator evaluator; ///< Without targets, because each user divides them into classes of its own.
    promql::Semantics semantics;
    std::vector<deploy::ScrapeJob> jobs = {};
    std::vector<deploy::StaticTarget> targets = {};
    std::vector<deploy::TargetClass> discoveredTargets = {}; ///< One class without addresses for each such job.
    std::map<std::string, Duration> scrapeIntervals = {}; ///< Of the jobs that have their own.
};

struct DeployedRule {
    RuleText text;
    std::string title =
        {}; ///< Its name, with a suffix such as " (2)" if its first server has earlier rules of that name.
    Duration holdDuration{}; ///< Its `for`.
    std::optional<Duration> interval = {}; ///< That of its group.
    bool isAdded = false; ///< An export has written it.
    std::vector<const AlertSender*> senders = {}; ///< The servers that evaluate it.
};

/// Follows alerts through a deployment, which must outlive this object. Pass the result of withoutOperator().
class AlertingSetup {
public:
    /// If `prometheusRelease` is std::nullopt, each server has the release that its files name or suggest.
    AlertingSetup(const deploy::Deployment& deployment, const std::string& heartbeatAlert,
        const std::optional<ExportRelease>& prometheusRelease = {});
    AlertingSetup(const AlertingSetup&) = delete;
    AlertingSetup& operator=(const AlertingSetup&) = delete;
    ~AlertingSetup() = default;

    /// Adds the rules of a file that `sender` does not have yet. `isGenerated` is true if an export writes it.
    void addRuleFile(const AlertSender& sender, const yaml::Node* root, bool isGenerated);
    /// Forgets the Alertmanagers that would refuse their file.
    void removeInvalidRouters();

    const deploy::Deployment& deployment() const { return m_deployment; }
    const std::vector<AlertSender>& senders() const { return m_senders; }
    /// Returns the first Alertmanager with each distinct configuration.
    std::vector<const deploy::DeployedServer*> routers() const;
    /// Returns the distinct alerting rules in the order of their files.
    std::vector<const DeployedRule*> listAlertingRules() const;
    /// Returns the distinct rules of each name, in the order of their files.
    const std::map<std::string, std::vector<DeployedRule>>& rules() const { return m_rulesByName; }
    const std::vector<DeployedRule>& rulesNamed(const std::string& name) const;

    /// Sends the alert that `rule` makes of a result with the labels `series`.
    AlertDelivery deliver(const DeployedRule& rule, const model::Labels& series) const;
    /// Does the same for a series that only `senders` have.
    AlertDelivery deliver(
        const RuleText& rule, const std::vector<const AlertSender*>& senders, const model::Labels& series) const;
    /// Returns, for each route, the labels that an alert needs for it.
    std::vector<model::Labels> exampleLabelsOfRoutes() const;
    /// Returns a key that is equal for alerts that all matchers of the routes treat alike.
    std::string routingKeyOf(const model::Labels& alert) const;

private:
    /// An Alertmanager configuration that differs from the others.
    struct Router {
        const deploy::DeployedServer* server = nullptr;
        const deploy::AlertmanagerSetup* setup = nullptr;
        deploy::RouteIndex routes;
        /// The integrations and `sendsResolved` of each receiver, by its name.
        std::map<std::string, ReceiverDelivery> receivers = {};
        std::map<const deploy::DeployedRoute*, std::size_t> indexByRoute = {}; ///< Into DeployedRoute::flattened().
        std::optional<alertmanager::Config> config = {}; ///< std::nullopt if the file has placeholders or errors.
        std::vector<alertmanager::InhibitRule> inhibitRules = {};
        mutable std::map<std::string, std::vector<const deploy::DeployedRoute*>> routesByKey = {};
    };

    /// The routes' matchers for one label.
    struct MatchedLabel {
        std::set<std::string, std::less<>> comparedValues; ///< Those of `=` and `!=`.
        std::vector<model::Matcher> regexMatchers;
        /// Caches a short key for each value. Values that all matchers treat alike share it.
        mutable std::map<std::string, std::string, std::less<>> keysByValue, keysByResults;
    };

    void addRouter(const deploy::DeployedServer& server);
    /// `firstRoute` is the number of the router's root in AlertDelivery::routes.
    void route(const Router& router, std::size_t firstRoute, AlertDelivery& delivery) const;

    const deploy::Deployment& m_deployment;
    std::vector<AlertSender> m_senders;
    std::map<std::string, std::vector<DeployedRule>> m_rulesByName;
    std::map<RuleText, std::size_t> m_indexByRule; ///< Into the rule's list in m_rulesByName.
    std::vector<std::pair<std::string, std::size_t>> m_alertingRules; ///< Their names, and their indices as above.
    std::vector<Router> m_routers;
    std::map<std::string, MatchedLabel> m_matchedLabels; ///< By name.
};

/// Returns the labels that the result of the rule's expression has, as far as its text shows them.
model::Labels predictSeriesLabels(const RuleText& rule);

} // namespace halab::exports
