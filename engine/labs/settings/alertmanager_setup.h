#pragma once

// The routes and receivers of an Alertmanager configuration, with source locations. Accepts the syntax of any release.

#include "alertmanager/defaults.h"
#include "alertmanager/traits.h"
#include "base/edit/yaml_path.h"
#include "base/time.h"
#include "model/matcher.h"
#include "settings/source_value.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

struct DeployedIntegration {
    std::string type; ///< The integration type, such as "webhook".
    std::string settings; ///< all settings as canonical text, for comparison
    SourceValue url; ///< the destination of a webhook, Opsgenie or Teams; empty if the file does not set it
    std::optional<Duration> timeout;
    SourceLocation location;
    /// The settings that decide who is notified, as canonical text. Empty if the global settings decide alone.
    std::string destination = {};
    bool usesProxy = false; ///< True if a proxy resolves `url`.
};

struct DeployedReceiver {
    SourceValue name;
    std::vector<DeployedIntegration> integrations;
    edit::YamlPath path = {}; ///< Its place in the document.
};

/// A node of the routing tree, with inherited settings filled in.
struct DeployedRoute {
    SourceValue receiver;
    std::vector<model::Matcher> matchers; ///< The route's own matchers, excluding those of its parents.
    bool areMatchersKnown = true;
    std::vector<std::string> groupBy;
    Duration groupWait = alertmanager::defaultGroupWait;
    Duration groupInterval = alertmanager::defaultGroupInterval;
    Duration repeatInterval = alertmanager::defaultRepeatInterval;
    /// The source locations of group_wait, group_interval and repeat_interval. For a value that the route does not set
    /// itself, this is the location of the route.
    SourceLocation groupWaitLocation, groupIntervalLocation, repeatIntervalLocation;
    bool continues = false;
    std::vector<DeployedRoute> routes;
    SourceLocation location;
    edit::YamlPath path = {}; ///< Its place in the document.
    bool inheritsReceiver = false;

    /// Returns this route and all below it, in the order in which Alertmanager tries them.
    std::vector<const DeployedRoute*> flattened() const;
    /// Returns true if this route or one below it has `receiver: name`.
    bool namesReceiver(std::string_view name) const;
    /// Returns `matchers` as a user would write them, without the anchors that `match_re` adds.
    std::vector<model::Matcher> writtenMatchers() const;
};

struct AlertmanagerSetup {
    SourceLocation location;
    DeployedRoute route;
    std::vector<DeployedReceiver> receivers;

    const DeployedReceiver* receiver(std::string_view name) const;
    /// Returns the routes that Alertmanager would select for an alert with these labels. Empty if that cannot be
    /// determined.
    std::vector<const DeployedRoute*> matchingRoutes(const std::map<std::string, std::string>& labels) const;
};

/// Reads the routes and receivers of an alertmanager.yml. Parses the routes as `release` would, but tolerates
/// unexpanded placeholders and configuration errors.
AlertmanagerSetup readAlertmanagerSetup(
    const SourceDocument& document, const alertmanager::Traits& release = alertmanager::newestRelease());

/// Like readAlertmanagerSetup(), for a parsed file that has no name.
AlertmanagerSetup readRoutes(const yaml::Node& root);

/// Returns true if any receiver has an integration.
bool hasIntegrations(const AlertmanagerSetup& setup);

} // namespace halab::deploy
