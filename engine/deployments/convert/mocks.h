#pragma once

// Creates the nodes that stand in for what cannot run in a lab: notification services and scrape targets.

#include "cluster/nodes/services.h"
#include "convert/cluster.h"
#include "deploy/deployment.h"
#include "exercise/exercise.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::convert {

/// Creates a receiver node for each host in `services`. If there are too many hosts, the remaining ones share one node.
std::vector<lab::NodeSpec> makeReceiverMocks(const std::vector<lab::NotificationEndpoint>& services, MockNaming naming,
    std::set<std::string>& taken, ClusterNotes& notes);

/// Sets the receivers of `services`, whose URLs stand in files of the node `alertmanager`.
void addReceiverNames(const lab::NodeSpec& alertmanager, std::vector<lab::NotificationEndpoint>& services);

/// Creates a target node for each job. If there are too many jobs, the remaining ones share one node.
std::vector<lab::NodeSpec> makeTargetMocks(
    const std::map<std::string, std::vector<Endpoint>>& jobs, std::set<std::string>& taken, ClusterNotes& notes);

/// Returns a sentence that says what a mock does.
std::string describeMock(const lab::NodeSpec& node);

/// Defines the templates that the receivers of `server` use and that may be in files which were not read.
void addMockTemplates(const deploy::DeployedServer& server, lab::NodeSpec& node, ClusterNotes& notes);

} // namespace halab::convert
