#pragma once

// A cluster of one's own before it runs: what it was made from, the lab folder that it is, and how it will look.

#include "analysis/cluster/cluster.h"
#include "exercise/exercise.h"
#include "exercise/snapshot.h"
#include "gui/operate/cluster/own_files.h"

#include <QString>

#include <map>
#include <memory>
#include <string>

namespace halab::app {

struct ClusterStart {
    deploy::ClusterCounts counts; ///< of one that is built here
    std::shared_ptr<OwnFiles> files; ///< that it was read from; null = it is built here
    deploy::ClusterFiles lab;
    QString title; ///< "compose.yaml", "Built here"
    QString about; ///< "2 Prometheus, 2 Alertmanagers"
    std::map<std::string, std::string> fires = {}; ///< labels of an alert that fires as soon as the members are ready
    bool isCopy = false; ///< of files or servers, in a folder that the program has written
};

ClusterStart builtCluster(const deploy::ClusterCounts& counts);
/// A message that came twice, with the labels that its alert had.
ClusterStart playedCluster(
    const deploy::PlayedMessage& message, const std::map<std::string, std::string>& labels, const QString& title);
/// Errors are those of a parser, with file and line, wherever a file is to blame.
Result<ClusterStart> openedCluster(const QStringList& paths);

/// One that is a lab folder already. `title`: as its lab.yaml says.
ClusterStart savedCluster(const QString& folder, const QString& title);

/// A cluster's files read as a lab, in memory.
Result<lab::Exercise> loadCluster(const deploy::ClusterFiles& files);

/// As it will look when it runs, with the addresses at which its nodes will be. Empty where its files are no lab.
lab::SnapshotPtr previewOf(const deploy::ClusterFiles& files);

} // namespace halab::app
