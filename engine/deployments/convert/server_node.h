#pragma once

// Converts a server of a user's deployment into a lab node, with its own files and the flags that apply in a lab.

#include "cluster/nodes/services.h"
#include "convert/cluster_note.h"
#include "deploy/deployment.h"
#include "exercise/exercise.h"

#include <cstddef>
#include <set>
#include <string>
#include <vector>

namespace halab::convert {

/// Returns true if the lab controls this flag itself: the configuration path, the addresses and TLS.
bool isLabManagedFlag(std::string_view name);

/// Builds the lab node that simulates `server`. The caller sets the node's aliases and peers. If HA Lab's Prometheus or
/// Alertmanager rejects the configuration, returns that error with its location in the user's file. Appends notes about
/// omitted settings to `notes`.
Result<lab::NodeSpec> makeServerNode(
    const deploy::DeployedServer& server, std::set<std::string>& taken, ClusterNotes& notes);

/// Gives the node a harmless mock for each secret file that its configuration names (password_file, ca_file …).
/// Returns the services that the mock URLs and the OAuth token URLs point to.
std::vector<lab::NotificationEndpoint> addMockSecrets(lab::NodeSpec& node);

/// Joins up to `namesMax` names, and counts the rest: "a, b and 12 more".
std::string joinFirstNames(std::vector<std::string> names, std::size_t namesMax);
/// Does that with up to 20 names, for a note.
std::string joinAbbreviated(const std::set<std::string>& names);
/// Replaces all values of the node's flag `name`.
void setFlag(lab::NodeSpec& node, const std::string& name, std::vector<std::string> values);

} // namespace halab::convert
