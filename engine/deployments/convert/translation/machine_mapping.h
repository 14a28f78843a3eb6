#pragma once

// Maps the machines and zones of a deployment to those of a lab. Gives them short names, and reports what had to be
// assumed.

#include "convert/cluster_note.h"
#include "deploy/deployment.h"
#include "exercise/exercise.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::convert {

class MachineMapping {
public:
    /// Names the machines and zones, avoiding all server names, and adds these names to `takenNames`. `deployment` must
    /// outlive this object.
    MachineMapping(const deploy::Deployment& deployment, std::set<std::string>& takenNames);

    /// Sets the lab node's `machine`, `hasOwnLocalhost`, `mayShareMachine` and `hasVolume` to match the deployed
    /// `server`.
    void assignPlacement(const deploy::DeployedServer& server, lab::NodeSpec& node) const;
    /// Returns the machine that `from` reaches under the name or address `host`, or an empty string if it is unknown or
    /// ambiguous.
    std::string resolveMachine(const deploy::DeployedServer& from, const std::string& host) const;
    /// Returns the lab's machines and zones, omitting the machines on which none of `nodes` runs.
    lab::Site siteOf(const std::vector<lab::NodeSpec>& nodes) const;
    /// Appends notes on what is unknown about the nodes' placement and storage, and what the lab assumes.
    void addAssumptionNotes(const std::vector<lab::NodeSpec>& nodes, ClusterNotes& notes) const;

private:
    std::string machineOf(const deploy::DeployedServer& server) const;

    const deploy::Deployment& m_deployment;
    /// Maps each machine of the real deployment to its name in the lab. The keys come from machineKey().
    std::map<std::string, std::string> m_machineNames;
    /// The machines that have each host name or address.
    std::map<std::string, std::set<std::string>> m_machinesByAddress;
    lab::Site m_site;
};

} // namespace halab::convert
