#pragma once

// A deployment as the nodes of a lab, before they are written down: for who adds to them, or runs them.

#include "analysis/cluster/cluster.h"
#include "exercise/exercise.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// Nobody answers at a name that ends so.
inline constexpr std::string_view unreachableEnding = ".unreachable.invalid";

/// That a cluster begins with.
struct ClusterSilence {
    std::string at; ///< a node
    std::string matchers; ///< {alertname="Down"}
    Duration lasts{};
    std::string comment;
};

struct ClusterNodes {
    std::vector<lab::NodeSpec> nodes;
    lab::Site site;
    std::map<std::string, std::string> nodeNames; ///< by the names of the deployment's servers
    std::map<std::string, std::string> serverNames; ///< by the names of nodes; several may stand for one server
    std::set<std::string> closedTargets; ///< that are scraped in the deployment, where nobody answers
    Duration settling{}; ///< by then all targets were scraped, and the rules have seen it
    std::vector<ClusterSilence> silences;
    std::vector<std::string> notes; ///< see ClusterFiles

    /// Of a server; null if it has none.
    lab::NodeSpec* nodeFor(const std::string& server);
};

/// Errors are those of clusterOf().
Result<ClusterNodes> nodesOf(const Deployment& deployment);

/// Runs the cluster in the simulated world until it has settled. Alerts that fire there, and only for want of the real
/// targets, get a silence and a note.
using IsInvented = std::function<bool(const std::string& alert, const std::string& labels)>;
void silenceInvented(ClusterNodes& cluster, const IsInvented& isInvented);

ClusterFiles labFolderOf(const ClusterNodes& cluster, const std::string& title);

} // namespace halab::deploy
