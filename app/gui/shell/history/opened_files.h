#pragma once

#include <QStringList>

#include <memory>
#include <utility>

namespace halab::app {

class TemporaryLabFolder;

/// Keeps a copy of the files that one page shows, such as a recording, in the browser tab. A reload empties the web
/// app's file system, so the page needs this copy to open again.
class OpenedFiles {
public:
    explicit OpenedFiles(QString storageKey)
        : m_storageKey(std::move(storageKey))
    {
    }

    /// Replaces the copy with the files `paths`. Keeps nothing if they are too large for the tab.
    void store(const QStringList& paths);
    /// Writes the copy into a temporary folder, and returns the paths there. Returns none if there is no copy.
    QStringList restore();

private:
    QString m_storageKey;
    std::shared_ptr<TemporaryLabFolder> m_folder;
    QStringList m_restoredPaths; ///< Opening these again leaves the copy as it is.
};

} // namespace halab::app
