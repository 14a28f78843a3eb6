#pragma once

// Explains how the Alertmanager configuration under test routes or suppresses an alert, and which of its lines are
// responsible.

#include "alertmanager/dispatch/route.h"
#include "alertmanager/inhibit/inhibitor.h"
#include "base/yaml.h"
#include "routetest/test_file.h"

#include <memory>

namespace halab::routetest {

using alertmanager::Route;

/// An Alertmanager configuration with its route tree and source locations.
class RoutingExplainer {
public:
    /// Loads the configuration in `file`. Secrets are redacted from the error message.
    static Result<std::unique_ptr<RoutingExplainer>> load(
        const Disk& disk, const std::string& file, const alertmanager::Traits& traits);
    RoutingExplainer(alertmanager::Config config, const alertmanager::Traits& traits);

    const alertmanager::Config& config() const { return m_config; }
    const alertmanager::Traits& traits() const { return m_traits; }
    const Route& root() const { return *m_root; }

    /// Returns a line such as "alertmanager.yml:12: the route {team="db"} leads to db-pager".
    std::string describeRoute(const Route& route) const;
    /// Describes the route's group_by and where it is set, on the route itself or on an ancestor.
    std::string describeGroupBy(const Route& route) const;
    /// Explains why the route's time intervals do or do not mute it at `now`.
    std::string describeTimeIntervals(const Route& route, Time now) const;
    bool isMuted(const Route& route, Time now) const;
    /// Returns a prefix such as "alertmanager.yml:30: " for entry `index` of `list`, which is "receivers" or
    /// "inhibit_rules".
    std::string locationPrefix(std::string_view list, std::size_t index) const;
    std::string receiverLocationPrefix(const std::string& name) const;
    /// Returns, for each route to `receiver`, the reason why the alert does not take it.
    StringList explainNotRoutedTo(const std::string& receiver, const model::Labels& alert) const;

private:
    /// A route with its configuration and its parent, which is nullptr for the root.
    struct RouteEntry {
        const Route* route;
        const alertmanager::RouteConfig* config;
        const Route* parent;
    };
    /// Adds `route` and its descendants to m_routeEntries.
    void indexRoutes(const Route& route, const alertmanager::RouteConfig& config, const Route* parent);
    const RouteEntry& entryOf(const Route& route) const
    {
        return m_routeEntries[static_cast<std::size_t>(route.index())];
    }
    /// Returns "file:line: " for the route, or for its setting `key`.
    std::string locationPrefix(const Route& route, const char* key = "") const;
    std::string explainRouteMismatch(const Route& route, const model::Labels& alert) const;

    const alertmanager::Config m_config;
    const alertmanager::Traits& m_traits;
    std::unique_ptr<Route> m_root;
    /// Every route with its configuration and its parent route, indexed by Route::index().
    std::vector<RouteEntry> m_routeEntries;
    /// The parsed configuration file, for line numbers.
    yaml::Node m_document;
};

/// Explains which inhibit rule or silence suppresses an alert of one test case. Each reason is a line that starts with
/// its source location.
class SuppressionExplainer {
public:
    /// Creates an explainer for the silenced and inhibited alerts of the test case `test`. `file` is the name of the
    /// file that defines the case. `routing` and `test` must outlive this object.
    SuppressionExplainer(const RoutingExplainer& routing, const RouteTestCase& test, std::string file);

    /// Registers an alert that may inhibit others from now on.
    void addSourceAlert(const alertmanager::AlertPtr& alert);
    /// Describes what inhibits the alert at `now`. Returns an empty string if it is not inhibited.
    std::string inhibitionReason(const model::Labels& alert, Time now) const;
    /// Describes what silences the alert at `now`. Returns an empty string if it is not silenced.
    std::string silenceReason(const model::Labels& alert, Time now) const;
    /// Explains why the alert is not inhibited. Returns one reason for each inhibit rule whose target matches the
    /// alert. If no target matches, returns the mismatch of each rule.
    StringList explainNotInhibited(const model::Labels& alert) const;

private:
    const RoutingExplainer& m_routing;
    const RouteTestCase& m_test;
    std::string m_testFileName;
    std::vector<alertmanager::InhibitRule> m_rules;
};

/// Converts a test alert to the alert that a client would post at the start of the case.
alertmanager::Alert makeAlert(const TestAlert& alert, const RouteTestCase& test);

/// Returns a message prefix such as "tests.yml:7: ".
std::string formatLocationPrefix(const std::string& file, int line);

} // namespace halab::routetest
