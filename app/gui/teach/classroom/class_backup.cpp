#include "gui/teach/classroom/class_backup.h"

#include "gui/kit/widgets/user_file.h"
#include "host/world.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSettings>

#include <chrono>

namespace halab::app {

std::string ClassBackup::path()
{
    return QFileInfo(QSettings().fileName()).absolutePath().toStdString() + "/open-class.json";
}

/// Writes the backup file, readable only by its owner. Skips fsync so that the GUI does not wait: the backup only has
/// to survive a crash of the program.
Status ClassBackup::save(const std::string& json)
{
    return makeMachineHost()->host().disk().apply({.files = {{path(), {json, 0600}}}, .syncs = false});
}

void ClassBackup::remove() { QFile::remove(QString::fromStdString(path())); }

std::unique_ptr<QLockFile> ClassBackup::acquireLock()
{
    const auto name = QString::fromStdString(path());
    QDir().mkpath(QFileInfo(name).path());
    auto lock = std::make_unique<QLockFile>(name + QStringLiteral(".lock"));
    lock->setStaleLockTime(0); // stale only when its process has ended
    (void)lock->tryLock();
    return lock;
}

std::optional<classroom::SavedClass> ClassBackup::loadInterrupted()
{
    auto saved = load(fromUnixMilliseconds(QDateTime::currentMSecsSinceEpoch()));
    if (saved && acquireLock()->error() == QLockFile::LockFailedError)
        saved.reset();
    return saved;
}

std::optional<classroom::SavedClass> ClassBackup::load(Time now)
{
    constexpr std::uint64_t bytesMax = 64 * 1024 * 1024;
    constexpr std::chrono::hours ageMax{14};
    const auto text = readUserFile(QString::fromStdString(path()), bytesMax);
    const auto saved = text ? classroom::parseSavedClass(*text) : fail(ErrorKind::NotFound, "no class");
    if (!saved || (saved->seats.empty() && saved->polls.empty()) || saved->savedAt > now ||
        now - saved->savedAt > ageMax)
        return std::nullopt;
    return *saved;
}

} // namespace halab::app
