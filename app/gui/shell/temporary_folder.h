#pragma once

#include "base/result.h"

#include <QLockFile>
#include <QString>
#include <QTemporaryDir>

#include <memory>

namespace halab::app {

/// A folder for a lab that runs, which goes with its owner. What a program has left that was killed goes with the next
/// start.
class TemporaryFolder {
public:
    static Result<std::shared_ptr<TemporaryFolder>> make();
    /// Those whose program is gone; others of this user may run meanwhile.
    static void removeLeftovers();

    QString path() const { return m_folder.path(); }

private:
    TemporaryFolder();

    QTemporaryDir m_folder;
    QLockFile m_owner; ///< says whose it is; it goes before the folder
};

} // namespace halab::app
