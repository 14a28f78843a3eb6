#pragma once

#include "base/result.h"

#include <QLockFile>
#include <QString>
#include <QTemporaryDir>

#include <map>
#include <memory>

namespace halab::app {

/// A temporary folder for a running lab, deleted with this object. Folders left by a killed process are removed at the
/// next start.
class TemporaryLabFolder {
public:
    static Result<std::shared_ptr<TemporaryLabFolder>> make();
    /// Makes a folder with the `files` of a cluster, by relative path.
    static Result<std::shared_ptr<TemporaryLabFolder>> makeWith(const std::map<std::string, std::string>& files);
    /// Deletes the lab folders left by processes that have ended. Folders of running instances stay. Checks at most 200
    /// folders.
    static void removeLeftovers();

    QString path() const { return m_folder.path(); }

private:
    TemporaryLabFolder();

    QTemporaryDir m_folder;
    /// Marks the folder as in use. Declared last, so that it is released before the folder is deleted.
    QLockFile m_lock;
};

} // namespace halab::app
