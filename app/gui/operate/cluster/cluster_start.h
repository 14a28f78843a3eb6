#pragma once

// Describes a user's cluster before it runs: its source, the lab files generated for it, and a preview.

#include "convert/cluster.h"
#include "exercise/exercise.h"
#include "exercise/snapshot.h"
#include "gui/operate/cluster/own_files.h"
#include "lab/session.h"

#include <QString>
#include <QStringList>

#include <map>
#include <memory>
#include <string>

namespace halab::app {

/// The export that a cluster is saved to, unless the cluster has a lab folder.
struct ClusterProject {
    std::string folder = {}; ///< Empty if there is none.
    /// If the cluster was opened from the export: its lab files, without the changes that are not saved there yet.
    std::map<std::string, std::string> savedFiles = {};
};

/// Everything needed to start a user's own cluster.
struct ClusterStart {
    /// The number of nodes of each kind. Set only if the cluster was generated from these numbers.
    convert::ClusterCounts counts;
    std::shared_ptr<OwnFiles> files; ///< The user's files from which the cluster was read, or nullptr.
    /// The generated lab folder.
    convert::ClusterFiles lab;
    QString title; ///< The cluster's display name, such as "compose.yaml" or "Built here".
    QString summary; ///< The cluster's server counts as display text: "2 Prometheus, 2 Alertmanagers".
    /// The labels of an alert to fire as soon as the Alertmanagers are ready. Empty if there is no such alert.
    std::map<std::string, std::string> initialAlertLabels = {};
    /// True if HA Lab generated this cluster's folder as a copy: from files, running servers or a shared link.
    bool isCopy = false;
    QString savedFolder = {}; ///< The user's lab folder from which the cluster was opened, if any.
    /// The lab folder as the user left it. If it is not empty, it runs instead of `lab`.
    std::map<std::string, std::string> restoredFiles = {};
    bool isUnsaved = false; ///< True if the cluster starts with changes that were never saved.
    QStringList savedDigests = {}; ///< If `isUnsaved`: those of `savedFolder` before these changes.
    ClusterProject project = {};
};

ClusterStart clusterFromCounts(const convert::ClusterCounts& counts);
ClusterStart emptyCluster();
/// Describes a cluster that is meant to reproduce a duplicate notification. An alert with `labels` is fired once the
/// cluster's Alertmanagers are ready.
ClusterStart clusterFromDuplicate(const convert::NotificationReplaySpec& message,
    const std::map<std::string, std::string>& labels, const QString& title);
/// Creates a cluster from the user's configuration files. Parse errors include the file and line.
Result<ClusterStart> clusterFromFiles(const QStringList& paths);

/// Returns the title and notes needed to open a cluster that is already saved as the lab in `folder`. `title` is the
/// title in the folder's lab.yaml.
ClusterStart clusterFromSavedFolder(const QString& folder, const QString& title);

/// Parses a cluster's generated files as a lab, without touching the real disk.
Result<lab::Exercise> loadCluster(const convert::ClusterFiles& files);

/// Returns a snapshot of how the cluster will look, including node addresses. The snapshot is empty if the files aren't
/// a valid lab.
lab::SnapshotPtr previewSnapshot(const convert::ClusterFiles& files);

} // namespace halab::app
