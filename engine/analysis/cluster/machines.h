#pragma once

// The machines and zones of a deployment as a lab has them: with short names of their own, and what is assumed.

#include "deploy/deployment.h"
#include "exercise/exercise.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::deploy {

class Machines {
public:
    /// The deployment outlives this. The names that are given go into `taken`; no server's name is among them.
    Machines(const Deployment& deployment, std::set<std::string>& taken);

    /// Gives a server's node its machine, its marks and its volume.
    void place(const Server& server, lab::NodeSpec& node) const;
    /// The machine that a server means by a name or an address; empty where that is none, or not certain.
    std::string at(const Server& from, const std::string& host) const;
    /// With the machines on which one of these nodes runs.
    lab::Site siteOf(const std::vector<lab::NodeSpec>& nodes) const;
    /// What is not known about these nodes, and what is made of that here.
    void tell(const std::vector<lab::NodeSpec>& nodes, std::vector<std::string>& notes) const;

private:
    std::string machineOf(const Server& server) const;

    const Deployment& m_deployment;
    std::map<std::string, std::string> m_names; ///< of machines, by site and name in the deployment
    std::map<std::string, std::set<std::string>> m_addresses; ///< the machines that have each name or address
    lab::Site m_site;
};

} // namespace halab::deploy
