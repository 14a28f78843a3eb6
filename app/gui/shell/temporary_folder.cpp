#include "gui/shell/temporary_folder.h"

#include <QDir>
#include <QFileInfo>

namespace halab::app {

namespace {

constexpr int checkedMax = 200; ///< of somebody's full folder

QString ownerFile(const QString& folder) { return QDir(folder).filePath(QStringLiteral(".owner")); }

} // namespace

TemporaryFolder::TemporaryFolder()
    : m_folder(QDir::temp().filePath(QStringLiteral("halab-cluster-XXXXXX")))
    , m_owner(ownerFile(m_folder.path()))
{
    m_owner.setStaleLockTime(0); // it is as long as its program lives, not for some seconds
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
            continue; // of an older release, which may still run
        QLockFile owner(ownerFile(path));
        owner.setStaleLockTime(0);
        if (!owner.tryLock(0))
            continue;
        owner.unlock();
        QDir(path).removeRecursively();
    }
}

} // namespace halab::app
