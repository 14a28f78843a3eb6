#pragma once

// The way of an alert through one deployment: its rules, external labels, relabelling, inhibition and routes, each with
// the server's release. An export makes one for its input and one for its result, and compares them.

#include "alertmanager/config/config.h"
#include "alertmanager/inhibit/inhibitor.h"
#include "deploy/deployment.h"
#include "export/releases.h"
#include "prometheus/traits.h"
#include "settings/static_targets.h"

#include <map>
#include <optional>
#include <set>
#include <string>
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
    const prometheus::Traits* release = nullptr;
    promql::Semantics semantics;
    std::vector<deploy::StaticTarget> targets = {};
    model::Labels externalLabels = {};
};

struct DeployedRule {
    RuleText text;
    bool isAdded = false; ///< An export has written it.
    std::vector<const AlertSender*> senders = {}; ///< The servers that evaluate it.
};

/// What one receiver gets of an alert.
struct ReceiverDelivery {
    std::set<std::string> integrations = {}; ///< Their types. Empty if the receiver notifies nobody.
    std::size_t notificationCount = 0; ///< The aggregation groups of one Alertmanager that the alert is in.
    Duration repeatInterval{}; ///< The shortest time after which a notification is repeated.
    bool sendsResolved = true; ///< False only if all integrations are known not to.
};

struct AlertDelivery {
    std::set<model::Labels> alerts = {}; ///< As the Alertmanagers get them. Empty if relabelling drops them all.
    std::map<std::string, ReceiverDelivery> receivers = {};
    bool areRoutesKnown = false; ///< False without an Alertmanager, or if a matcher has a variable.
    bool isInhibited = false; ///< The heartbeat inhibits the alert, and so does at all times.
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

    /// Returns the distinct rules of each name, in the order of their files.
    const std::map<std::string, std::vector<DeployedRule>>& rules() const { return m_rulesByName; }
    const std::vector<DeployedRule>& rulesNamed(const std::string& name) const;

    /// Sends the alert that `rule` makes of a result with the labels `series`.
    AlertDelivery deliver(const DeployedRule& rule, const model::Labels& series) const;
    /// Returns, for each route, the labels that an alert needs for it.
    std::vector<model::Labels> exampleLabelsOfRoutes() const;
    /// Returns a key that is equal for alerts that all matchers of the routes treat alike.
    std::string routingKeyOf(const model::Labels& alert) const;

private:
    /// An Alertmanager configuration that differs from the others.
    struct Router {
        const deploy::AlertmanagerSetup* setup = nullptr;
        std::optional<alertmanager::Config> config = {}; ///< std::nullopt if the file has placeholders or errors.
        std::vector<alertmanager::InhibitRule> inhibitRules = {};
        mutable std::map<std::string, std::vector<const deploy::DeployedRoute*>> routesByKey = {};
    };

    void addRules(const AlertSender& sender);
    void addRouter(const deploy::DeployedServer& server);
    void route(const Router& router, AlertDelivery& delivery) const;

    std::vector<AlertSender> m_senders;
    std::map<std::string, std::vector<DeployedRule>> m_rulesByName;
    std::map<RuleText, std::size_t> m_indexByRule; ///< Into the rule's list in m_rulesByName.
    std::vector<Router> m_routers;
    std::vector<model::Matcher> m_routeMatchers;
};

/// Returns the labels that the result of the rule's expression has, as far as its text shows them.
model::Labels predictSeriesLabels(const RuleText& rule);

} // namespace halab::exports
