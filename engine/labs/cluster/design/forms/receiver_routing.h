#pragma once

// Reads and changes which alerts one receiver of an alertmanager.yml gets.

#include "base/edit/yaml_editor.h"
#include "model/matcher.h"

#include <functional>
#include <string>

namespace halab::lab {

struct ReceiverRouting {
    enum class Mode {
        Rest, ///< It is the receiver of the root route.
        Instead, ///< One top-level route leads to it, and ends the search.
        AsWell, ///< One top-level route leads to it, with `continue: true`.
        Other, ///< No route leads to it, or several, or a nested one. Only the file can change that.
    };

    Mode mode = Mode::Other;
    std::string matchers = {}; ///< Such as `severity="critical", team="db"`.
    std::string routeSettings = {}; ///< Further members for a new route, each line indented by two spaces.
    edit::YamlPath route = {}; ///< Where the route stands, for the modes Instead and AsWell.
};

/// Returns true for the matchers of a route that only takes a heartbeat. No new route is put above it.
using HeartbeatRouteTest = std::function<bool(const std::vector<model::Matcher>& matchers)>;

ReceiverRouting readReceiverRouting(const edit::YamlEditor& file, const std::string& receiver);

/// Gives the receiver this routing. A route that has to move keeps its other settings.
Status writeReceiverRouting(edit::YamlEditor& file, const std::string& receiver, const ReceiverRouting& routing,
    const HeartbeatRouteTest& isHeartbeatRoute);

/// Removes the receiver and its top-level route. If other routes lead to it, their alerts are dropped instead.
Status removeReceiverWithRoutes(edit::YamlEditor& file, const std::string& receiver);

/// Returns true if the receiver of the root route has no integration, so that its alerts are dropped.
bool dropsUnroutedAlerts(const edit::YamlEditor& file);

} // namespace halab::lab
