#pragma once

// What the configuration of a pair needs beyond that of a single server. An export and `halab pair` both take it from
// here, so nothing in this file depends on an ExportPlan.

#include "base/edit/yaml_editor.h"
#include "deploy/deployment.h"
#include "deploy/pair_discovery.h"
#include "settings/static_targets.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::exports {

struct HaRuleOptions;

using deploy::selfMonitoringName;

/// The servers that the added rules watch.
struct WatchedServers {
    std::size_t prometheusCount = 0, alertmanagerCount = 0;
    bool isSharded = false;
    std::string severity; ///< See findPagingSeverity().
    std::map<std::string, std::string> routingLabels = {}; ///< What the rules need besides to reach a receiver.
    std::set<std::string> takenNames = {}; ///< See listOwnAlertNames().
};

/// Returns the names of the user's own alerts, which excludes those that HA Lab has added earlier.
std::set<std::string> listOwnAlertNames(const deploy::PrometheusSetup& setup);
/// Returns `name`, with a prefix if it is taken. Routes, silences and inhibitions go by name.
std::string chooseAlertName(std::string name, const std::set<std::string>& takenNames);

/// Returns a matcher for any of the values. Dots stay unescaped, so that addresses remain readable.
std::string matcherForAny(const std::string& label, const std::set<std::string>& values);
/// Returns the matchers for `job` and `instance`, without braces, that select all targets with these labels.
std::string matchersForTargets(const std::vector<model::Labels>& targets);

/// Returns the rules with which the servers watch each other, as items of `rules` that are indented by two spaces.
std::string formatSelfMonitoringRules(const WatchedServers& servers, const HaRuleOptions& options);
/// Returns a rule that always fires, in the same form.
std::string formatHeartbeatRule(const std::string& alert);

/// Returns true if an alert of this rule, for a series with these labels, notifies somebody, or if `setup` does not
/// tell.
bool reachesIntegration(
    const deploy::AlertmanagerSetup* setup, const deploy::AlertRule& alert, const model::Labels& seriesLabels);

/// Returns the first of `alerts` that notifies somebody when the target at `address` stops, or an empty string.
/// `routes` is nullptr if they are unknown.
std::string findDownAlert(const std::vector<deploy::StaticTarget>& targets, const std::string& address,
    const std::vector<deploy::AlertRule>& alerts, const deploy::AlertmanagerSetup* routes);

/// Returns the name of the user's heartbeat alert. Without one, returns a name that none of their alerts has.
std::string chooseHeartbeatName(const deploy::PrometheusSetup& sender);

/// Returns the member of a route that asks for `labels`: `matchers`, or else `match`, which every release accepts.
std::string formatRouteCondition(const std::map<std::string, std::string>& labels, bool knowsMatchers);

struct HeartbeatRoute {
    std::string alert;
    std::string urlKey, url; ///< The webhook's `url` or `url_file`, and its value.
    std::size_t alertmanagerCount = 0;
    bool isPlaceholder = false; ///< True if the user has yet to choose a service.
    bool knowsMatchers = true; ///< If false, the route uses `match`, which every release accepts.
};
/// Adds a first route and its receiver to the Alertmanager configuration at `root`.
Status addHeartbeatRoute(edit::YamlEditor& file, const edit::YamlPath& root, const HeartbeatRoute& route);

/// Returns a group_interval that outlasts the wait of the last Alertmanager, or std::nullopt if the given one does.
/// With a shorter one, it flushes a group that the first has already sent anew, and repeats a notification although
/// nothing has failed.
std::optional<Duration> lengthenGroupInterval(Duration groupInterval, std::size_t clusterSize, Duration peerTimeout);

/// What a pair may need, and old releases lack.
enum class PairFeature {
    ClusterFlags, ///< --cluster.peer and its kin.
    RouteMatchers, ///< `matchers` in a route.
    SeveralListenAddresses, ///< A repeated --web.listen-address.
    WebhookUrlFile, ///< `url_file` in a webhook.
    LabelVariables, ///< ${NAME} in external labels.
};
bool hasFeature(deploy::ServerKind kind, const deploy::Version& release, PairFeature feature);
/// Returns Tristate::Unknown if the files do not name the server's release, as with most units.
deploy::Tristate hasFeature(const deploy::DeployedServer& server, PairFeature feature);

/// Makes a prometheus.yml remove `labels` from its alerts, unless it already does.
Status dropLabelsFromAlerts(edit::YamlEditor& file, const std::set<std::string>& labels);

/// Returns the "host:port" or "host" of each setting below `configuration` to which a server connects.
std::set<std::string> listConnectedAddresses(const yaml::Node& configuration);

} // namespace halab::exports
