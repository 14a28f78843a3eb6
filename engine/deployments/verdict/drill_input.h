#pragma once

// The input of a drill: a cluster to simulate, and the deployment and source files that it was made from.

#include "convert/cluster_nodes.h"
#include "deploy/sources/source.h"
#include "drill/failure.h"
#include "drill/report.h"
#include "lint/finding.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::verdict {

struct DrillInput {
    struct LabOrigin {
        std::string folder, timing;
    };

    /// The input from which the deployment was read. Its `files` are the user's files, keyed by the names that source
    /// locations use. There are no files if the deployment was read from running servers.
    deploy::DeploymentInput source;
    drill::DrillCluster cluster;
    /// Maps each node's name to the name of its server in the deployment.
    std::map<std::string, std::string> serverNameByNode;
    /// Sentences about what was not read or simulated, for the report's list of untested cases.
    std::vector<std::string> untestedNotes = {};
    /// The lab's folder and timing profile, if the input was read from a lab.
    std::optional<LabOrigin> lab = {};
    /// For a user's files: the deployment without the drill's mocks, which is what `halab check` judges.
    std::optional<deploy::Deployment> ownDeployment = {};
    std::vector<drill::DrillDoubt> doubts = {};
    /// Returns true for a finding of `halab check` that the user has accepted. The drill does not repeat it.
    std::function<bool(const lint::CheckFinding&)> isAcceptedInCheck = {};

    /// For a design: its cluster as it is drawn. `cluster` then also has what the export adds.
    std::optional<drill::DrillCluster> designedCluster = {};

    /// Returns the cluster that an edit or a repair changes.
    const drill::DrillCluster& ownCluster() const { return designedCluster ? *designedCluster : cluster; }
    /// Returns the deployment that `halab check` judges.
    const deploy::Deployment& checkedDeployment() const { return ownDeployment ? *ownDeployment : source.deployment; }
};

/// Builds the drill input from one deployment in a user's files, with mocks for missing rules and receivers.
/// Returns the errors of makeClusterFiles(). Also fails if the configuration of a Prometheus cannot be found.
Result<DrillInput> makeDrillInput(const deploy::DeploymentInput& source);
/// Builds the drill input from a deployment that has no source files, and from the lab nodes already built for it.
/// Fails if a server's configuration was not read.
Result<DrillInput> makeDrillInput(deploy::Deployment deployment, convert::ClusterNodes cluster);

/// Loads the lab in `folder`, which contains lab.yaml. An empty `timing` selects an exercise's first timing preset, and
/// none for a cluster. A design then gets what its export adds. Returns the lab loader's errors.
Result<DrillInput> loadLabDrillInput(const Disk& disk, const std::string& folder, const std::string& timing = {});
/// Loads an in-memory lab folder (ClusterFiles::files). The result's `source.files` holds only the files that the lab
/// uses.
Result<DrillInput> loadLabDrillInput(const std::map<std::string, std::string>& files, const std::string& timing = {});

/// Applies a repair's `edits` to a copy of the input's files and reads them again. Nothing is written to disk.
Result<DrillInput> withRepairApplied(const DrillInput& input, const std::vector<edit::TextEdit>& edits);

} // namespace halab::verdict
