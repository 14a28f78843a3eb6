#pragma once

// Saves a user's own cluster as a lab folder.

#include "common/drafts/cluster_record.h"

#include <QString>
#include <QStringList>

#include <functional>

class QWidget;

namespace halab::app {

using ClusterSavedCallback = std::function<void(const QString& folder)>;

/// Asks for a folder and saves the cluster there, without overwriting unrelated files. Calls `onSaved` on success.
/// If `isQuiet` is true, the message that says where it was saved is omitted.
void askToSaveCluster(
    const cluster_record::Files& files, QWidget* window, const ClusterSavedCallback& onSaved, bool isQuiet);
void saveClusterTo(const QString& folder, const cluster_record::Files& files, QWidget* window,
    const ClusterSavedCallback& onSaved, bool isQuiet = false);
/// Saves over the cluster's own folder. If that replaces a file whose digest is not among `digests`, it names the file,
/// asks, and keeps a backup.
void saveClusterInPlace(const QString& folder, const QStringList& digests, const cluster_record::Files& files,
    QWidget* window, const ClusterSavedCallback& onSaved);

} // namespace halab::app
