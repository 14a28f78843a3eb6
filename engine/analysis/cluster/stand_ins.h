#pragma once

// Nodes that take the place of what cannot run in a lab: services that take messages, and programs that are scraped.

#include "cluster/nodes/services.h"
#include "exercise/exercise.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::deploy {

/// A name as `names` of a node has it: "192.0.2.11:9095:9093", as short as it can be.
std::string nameWithPort(const lab::NodeSpec& node, const Endpoint& place, std::uint16_t inside);
void addName(lab::NodeSpec& node, const std::string& name);

/// One node for each host that takes messages; of many hosts one for the rest.
std::vector<lab::NodeSpec> receiversFor(
    const std::vector<lab::ServicePlace>& services, std::set<std::string>& taken, std::vector<std::string>& notes);

/// A node for each job; of many jobs one for the rest.
std::vector<lab::NodeSpec> targetsFor(const std::map<std::string, std::vector<Endpoint>>& jobs,
    std::set<std::string>& taken, std::vector<std::string>& notes);

} // namespace halab::deploy
