#include "gui/teach/classroom/class_copy.h"

#include "gui/kit/widgets/user_file.h"
#include "host/world.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSettings>

#include <chrono>

namespace halab::app {

std::string ClassCopy::path()
{
    return QFileInfo(QSettings().fileName()).absolutePath().toStdString() + "/open-class.json";
}

/// The backup only has to survive a crash of the program, so the GUI does not wait for an fsync.
Status ClassCopy::save(const std::string& kept)
{
    return makeMachineHost()->host().disk().apply({.files = {{path(), {kept, 0600}}}, .syncs = false});
}

void ClassCopy::remove() { QFile::remove(QString::fromStdString(path())); }

std::unique_ptr<QLockFile> ClassCopy::hold()
{
    const auto name = QString::fromStdString(path());
    QDir().mkpath(QFileInfo(name).path());
    auto lock = std::make_unique<QLockFile>(name + QStringLiteral(".lock"));
    lock->setStaleLockTime(0); // stale only when its process has ended
    (void)lock->tryLock();
    return lock;
}

std::optional<classroom::KeptClass> ClassCopy::interrupted()
{
    auto kept = load(fromUnixMilliseconds(QDateTime::currentMSecsSinceEpoch()));
    if (kept && hold()->error() == QLockFile::LockFailedError)
        kept.reset();
    return kept;
}

std::optional<classroom::KeptClass> ClassCopy::load(Time now)
{
    constexpr std::uint64_t bytesMax = 64 * 1024 * 1024;
    constexpr std::chrono::hours day{14};
    const auto text = readUserFile(QString::fromStdString(path()), bytesMax);
    const auto kept = text ? classroom::keptClassFrom(*text) : fail(ErrorKind::NotFound, "no class");
    if (!kept || kept->seats.empty() || kept->at > now || now - kept->at > day)
        return std::nullopt;
    return *kept;
}

} // namespace halab::app
