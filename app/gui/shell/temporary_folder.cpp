#include "gui/shell/temporary_folder.h"

#include <QDir>
#include <QFileInfo>

namespace halab::app {

namespace {

constexpr int checkedMax = 200; ///< Limits the cleanup work in a crowded temporary directory.

QString ownerFile(const QString& folder) { return QDir(folder).filePath(QStringLiteral(".owner")); }

} // namespace

TemporaryFolder::TemporaryFolder()
    : m_folder(QDir::temp().filePath(QStringLiteral("halab-cluster-XXXXXX")))
    , m_owner(ownerFile(m_folder.path()))
{
    m_owner.setStaleLockTime(0); // the lock lasts as long as the process, without a timeout
}

Result<std::shared_ptr<TemporaryFolder>> TemporaryFolder::make()
{
    std::shared_ptr<TemporaryFolder> out(new TemporaryFolder);
    if (!out->m_folder.isValid() || !out->m_owner.tryLock(0))
        return fail(
            ErrorKind::Io, out->m_folder.path().toStdString() + ": " + out->m_folder.errorString().toStdString());
    return out;
}

void TemporaryFolder::removeLeftovers()
{
    const auto folders = QDir::temp()
                             .entryInfoList({QStringLiteral("halab-cluster-*")}, QDir::Dirs | QDir::NoSymLinks)
                             .mid(0, checkedMax);
    for (const auto& folder : folders) {
        const auto path = folder.absoluteFilePath();
        if (!QFileInfo::exists(ownerFile(path)))
            continue; // belongs to an older release, which may still be running
        QLockFile owner(ownerFile(path));
        owner.setStaleLockTime(0);
        if (!owner.tryLock(0))
            continue;
        owner.unlock();
        QDir(path).removeRecursively();
    }
}

} // namespace halab::app
