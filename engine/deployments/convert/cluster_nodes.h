#pragma once

// A deployment converted to lab nodes, for callers that extend or run them before they are written to a lab folder.

#include "convert/cluster.h"
#include "convert/cluster_note.h"
#include "exercise/exercise.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::convert {

/// A suffix that makes a host name unreachable in the lab. A copy of a live cluster appends it to addresses that fail
/// in the real cluster.
inline constexpr std::string_view unreachableHostSuffix = ".unreachable.invalid";

/// A silence that is created when the cluster starts.
struct ClusterSilence {
    std::string node; ///< The Alertmanager on which the silence is created.
    std::string matchers; ///< The silence's label matchers, such as {alertname="Down"}.
    Duration duration{};
    std::string comment;
};

struct ClusterNodes {
    std::vector<lab::NodeSpec> nodes;
    lab::Site site;
    /// Maps each deployed server's name to the name of the lab node that represents it. If several nodes represent one
    /// server, the first node is used.
    std::map<std::string, std::string> nodeNameByServer;
    /// Maps each lab node's name to the name of the deployed server that it represents. Several nodes can represent one
    /// server.
    std::map<std::string, std::string> serverNameByNode;
    Duration settlingTime{}; ///< Time after which all targets have been scraped and the rules evaluated on the result.
    std::vector<ClusterSilence> silences;
    /// Sentences for the user that describe which faults the lab reproduces, and how the lab differs from the real
    /// deployment.
    ClusterNotes notes;
    ClusterNotes guesses; ///< The notes about guesses that decide whether any alert arrives.
    std::set<std::string> proxiedReceivers; ///< See drill::DrillCluster::proxiedReceivers.

    /// Returns the node that represents `server`, or nullptr.
    lab::NodeSpec* nodeFor(const std::string& server);
};

/// Converts `deployment` to lab nodes. If HA Lab's Prometheus or Alertmanager rejects the configuration, returns that
/// error with the user's file and line.
Result<ClusterNodes> makeClusterNodes(const deploy::Deployment& deployment, MockNaming naming = MockNaming::ByService);
/// Like makeClusterNodes(), but leaves out unknown keys and invalid rules, and says so in the first notes.
Result<ClusterNodes> makeNodesWithoutRejectedSettings(
    deploy::Deployment deployment, MockNaming naming = MockNaming::ByService);

/// Callback that returns true if an alert is spurious: it fires only because the deployment's real scrape targets do
/// not exist in the lab.
using SpuriousAlertPredicate = std::function<bool(const std::string& alert, const std::string& labels)>;
/// Runs the cluster in the simulated world until it has settled. Adds a silence and a note for the active alerts that
/// `isSpurious` selects.
void silenceSpuriousAlerts(ClusterNodes& cluster, const SpuriousAlertPredicate& isSpurious);

ClusterFiles toLabFolder(const ClusterNodes& cluster, const std::string& title);

} // namespace halab::convert
