#pragma once

// The pieces of loadConfig().

#include "alertmanager/config/config.h"
#include "alertmanager/config/config_errors.h"
#include "base/yaml.h"

namespace halab::alertmanager {

/// Go's package with the types that routes, rules and receivers share, as messages name it.
inline std::string commonPackage(const Traits& traits) { return traits.splitsPackages ? "common" : "config"; }

/// Into `route`: what a merged map has set there stays, as in the original.
/// False where something has another type than it should.
bool readRoute(const yaml::Node& node, RouteConfig& route, ConfigErrors& errors);
InhibitRuleConfig readInhibitRule(const yaml::Node& node, ConfigErrors& errors);

/// The checks of the whole, in the original's order; fills in from `global` what receivers left out.
/// `root` gives the places.
void validateConfig(Config& config, bool hasRoute, const yaml::Node& root, ConfigErrors& errors);

} // namespace halab::alertmanager
