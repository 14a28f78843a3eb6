#pragma once

// The clusters that were started last, kept in the settings: to start one again is one click.

#include "analysis/cluster/cluster.h"

#include <QDateTime>
#include <QList>
#include <QStringList>

namespace halab::app {

struct ClusterStart;

struct RecentCluster {
    QStringList paths; ///< files and folders of the user; empty = it was built here
    deploy::ClusterCounts counts = {}; ///< of one that was built here
    QString title, about;
    int errors = 0, warnings = 0, hints = 0;
    bool isChecked = false; ///< the three say something
    QDateTime when;

    /// One of its files is not there any more.
    bool isGone() const;
    bool isSame(const RecentCluster& other) const;
};

class RecentClusters {
public:
    static constexpr int keptMax = 24;

    static QList<RecentCluster> load(); ///< the newest first
    /// Without those that are gone. They may come back with a drive, or be another tab's.
    static QList<RecentCluster> openable();
    static void remember(const ClusterStart& start, const QStringList& paths);
    /// A lab folder that a cluster was saved to, or opened from.
    static void rememberFolder(const QString& folder);
    static void forget(const RecentCluster& cluster);

private:
    static void add(const RecentCluster& cluster);
    static void save(const QList<RecentCluster>& all);
};

/// "today, 14:20", "yesterday", "12 March"
QString whenText(const QDateTime& when, const QDateTime& now);

} // namespace halab::app
