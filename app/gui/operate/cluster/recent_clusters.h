#pragma once

// The list of recently started clusters, stored in the settings so that one click can start them again.

#include "convert/cluster.h"

#include <QDateTime>
#include <QList>
#include <QStringList>

namespace halab::app {

struct ClusterStart;

struct RecentCluster {
    /// The files and folders from which the cluster was opened. Empty if the cluster was built from `counts`.
    QStringList paths;
    /// The numbers of nodes, machines and zones to build the cluster from. Used only if `paths` is empty.
    convert::ClusterCounts counts = {};
    QString title, summary;
    int errors = 0, warnings = 0, hints = 0;
    bool isLinted = false; ///< True if `errors`, `warnings` and `hints` hold the results of a lint run.
    QDateTime lastUsedAt;

    /// Returns the title and the summary in one line.
    QString caption() const;
    /// Returns true if any of `paths` no longer exists.
    bool hasMissingFiles() const;
    /// Returns true if both entries describe the same cluster. Clusters opened from files are compared by their paths.
    /// Clusters built in the app are compared by their numbers of servers, targets, machines and zones.
    bool isSame(const RecentCluster& other) const;
};

class RecentClusters {
public:
    static constexpr int entriesMax = 24;

    static QList<RecentCluster> load(); ///< Returns the stored list of recently used clusters, newest first.
    /// Returns the recently used clusters whose files still exist. Entries with missing files are not deleted, because
    /// the files may be on an unmounted drive or belong to another browser tab.
    static QList<RecentCluster> openable();
    static void remember(const ClusterStart& start, const QStringList& paths);
    /// Adds a lab folder that a cluster was saved to or opened from.
    static void rememberFolder(const QString& folder);
    static void forget(const RecentCluster& cluster);

private:
    static void add(const RecentCluster& cluster);
    static void save(const QList<RecentCluster>& clusters);
};

/// Formats a time as "today, 14:20", "yesterday" or "12 March".
QString relativeDateText(const QDateTime& when, const QDateTime& now);

} // namespace halab::app
