#pragma once

// What is drilled: a cluster, and the deployment and the texts that it stands for.

#include "analysis/cluster/cluster_nodes.h"
#include "check/finding.h"
#include "deploy/sources/source.h"
#include "drill/failure.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::deploy {

struct Subject {
    struct Lab {
        std::string folder, timing;
    };

    Reading reading; ///< `files` are the user's texts, by the names that places have; running servers have none
    lab::drill::Cluster cluster;
    std::map<std::string, std::string> servers; ///< of the deployment, by the names of their nodes
    std::vector<std::string> notRead = {}; ///< sentences for Report::notTried
    std::optional<Lab> lab = {};
};

/// Of somebody's files. Errors are those of clusterOf(). It also fails where the cluster would need a configuration
/// that was not read: findings about that would not be about these files.
Result<Subject> subjectOf(const Reading& reading);
/// Of a deployment without files, whose nodes are made already. The same errors.
Result<Subject> subjectOf(Deployment deployment, ClusterNodes cluster);

/// `folder` holds lab.yaml; `timing` empty = its first. Errors are the loader's.
Result<Subject> subjectOfLab(const Disk& disk, const std::string& folder, const std::string& timing = {});
/// The same of a lab folder in memory (ClusterFiles::files). `reading.files` then are those that it uses.
Result<Subject> subjectOfLab(const std::map<std::string, std::string>& files, const std::string& timing = {});

/// With the edits of a repair done to its texts, and read again. No file is written.
Result<Subject> repaired(const Subject& subject, const std::vector<edit::TextEdit>& edits);

} // namespace halab::deploy
