#include "common/labs/temporary_lab_folder.h"

#include "convert/cluster.h"
#include "host/world.h"

#include <QDir>
#include <QFileInfo>

namespace halab::app {

namespace {

/// Maximum number of leftover folders that the cleanup examines. Limits the work in a crowded temporary directory.
constexpr int leftoverFoldersCheckedMax = 200;

QString lockFilePath(const QString& folder) { return QDir(folder).filePath(QStringLiteral(".owner")); }

} // namespace

TemporaryLabFolder::TemporaryLabFolder()
    : m_folder(QDir::temp().filePath(QStringLiteral("halab-cluster-XXXXXX")))
    , m_lock(lockFilePath(m_folder.path()))
{
    m_lock.setStaleLockTime(0); // the lock lasts as long as the process, without a timeout
}

Result<std::shared_ptr<TemporaryLabFolder>> TemporaryLabFolder::make()
{
    std::shared_ptr<TemporaryLabFolder> out(new TemporaryLabFolder);
    if (!out->m_folder.isValid() || !out->m_lock.tryLock(0))
        return fail(
            ErrorKind::Io, out->m_folder.path().toStdString() + ": " + out->m_folder.errorString().toStdString());
    return out;
}

Result<std::shared_ptr<TemporaryLabFolder>> TemporaryLabFolder::makeWith(
    const std::map<std::string, std::string>& files)
{
    auto folder = make();
    HALAB_TRY(folder);
    const auto path = (*folder)->path().toStdString();
    HALAB_TRY(convert::writeCluster(makeMachineHost()->host().disk(), path, {.files = files, .notes = {}}));
    return folder;
}

void TemporaryLabFolder::removeLeftovers()
{
    const auto folders = QDir::temp()
                             .entryInfoList({QStringLiteral("halab-cluster-*")}, QDir::Dirs | QDir::NoSymLinks)
                             .mid(0, leftoverFoldersCheckedMax);
    for (const auto& folder : folders) {
        const auto path = folder.absoluteFilePath();
        if (!QFileInfo::exists(lockFilePath(path)))
            continue; // not ours, or its owner has not locked it yet
        QLockFile lock(lockFilePath(path));
        lock.setStaleLockTime(0);
        if (!lock.tryLock(0))
            continue;
        lock.unlock();
        QDir(path).removeRecursively();
    }
}

} // namespace halab::app
