#pragma once

// Writes a user's own cluster to disk: to the temporary folder that it runs from, and to the folder in which the user
// saves it.

#include "base/result.h"

#include <QString>
#include <QStringList>

#include <functional>
#include <map>
#include <memory>
#include <string>

class QWidget;

namespace halab::app {

class TemporaryLabFolder;

class OwnClusters {
public:
    OwnClusters();
    ~OwnClusters();
    OwnClusters(const OwnClusters&) = delete;
    OwnClusters& operator=(const OwnClusters&) = delete;

    using SavedCallback = std::function<void(const QString& folder)>;
    using Files = std::map<std::string, std::string>; ///< The file contents of a lab folder, by relative path.

    /// Writes a cluster that is about to run to a temporary folder and returns its path. The folder is deleted by the
    /// next call, or with this object.
    Result<std::string> writeToTemporaryFolder(const Files& files);

    /// Asks for a folder and saves the cluster there, without overwriting unrelated files. Calls `onSaved` on success.
    /// If `isQuiet` is true, the message that says where it was saved is omitted.
    static void save(const Files& files, QWidget* window, const SavedCallback& onSaved, bool isQuiet = false);
    static void saveTo(
        const QString& folder, const Files& files, QWidget* window,
        const SavedCallback& onSaved = [](const QString&) {}, bool isQuiet = false);

    /// Saves over the cluster's own folder. If that replaces a file whose digest is not among `digests`, it names
    /// the file, asks, and keeps a backup.
    static void saveInPlace(const QString& folder, const QStringList& digests, const Files& files, QWidget* window,
        const SavedCallback& onSaved);

private:
    std::shared_ptr<TemporaryLabFolder> m_folder;
};

} // namespace halab::app
