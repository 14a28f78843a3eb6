#include "common/data_folder.h"

#include "base/unzip.h"
#include "common/closest_word.h"
#include "common/lab_names.h"
#include "common/labs/user_labs.h"
#include "common/labs/zipped_lab.h"
#include "common/output/output_folder.h"
#include "host/world.h"
#include "lab/loading/course.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>

namespace halab::app {

std::string programFolder()
{
    // Read the symlink's target without resolving the path. The target still names the folder after an update has
    // replaced the executable.
    return QFileInfo(QFile::symLinkTarget(QStringLiteral("/proc/self/exe"))).path().toStdString();
}

namespace {

/// Searches for halab/`name` relative to the executable and then in the system's data folders. Returns an empty string
/// if not found.
std::string findDataFolder(const QString& name)
{
    const auto binFolder = QString::fromStdString(programFolder());
    QStringList candidates{
        binFolder + QStringLiteral("/" HALAB_DATA_FROM_PROGRAMS), binFolder + QStringLiteral("/../share")};
    candidates << QStandardPaths::standardLocations(QStandardPaths::GenericDataLocation);
    for (const auto& candidate : candidates)
        if (const QFileInfo folder(candidate + QStringLiteral("/halab/") + name); folder.isDir())
            return folder.canonicalFilePath().toStdString();
    return {};
}

} // namespace

std::string labsFolder() { return findDataFolder(QStringLiteral("labs")); }

std::string webFolder() { return findDataFolder(QStringLiteral("web")); }

std::string manualFolder() { return findDataFolder(QStringLiteral("manual")); }

std::string fontsFolder() { return findDataFolder(QStringLiteral("fonts")); }

namespace {

/// Returns the folder of the course's lab with this number, for which isLabNumber() must be true.
Result<std::string> findLabByNumber(const QString& text)
{
    const bool isChallenge = text.startsWith(u'C', Qt::CaseInsensitive);
    const auto digits = text.mid(isChallenge ? 1 : 0);
    int count = 0;
    const auto course = lab::loadCourse(makeMachineHost()->host().disk(), labsFolder());
    for (const auto& [folder, entry] : course.entries) {
        if (entry.isChallenge != isChallenge)
            continue;
        if (bool isValid = false; entry.number == digits.toInt(&isValid) && isValid)
            return folder;
        count = std::max(count, entry.number);
    }
    return fail(ErrorKind::NotFound,
        isChallenge ? "there is no challenge C" + digits.toStdString() + "; the course has " +
                (count == 0 ? "none" : "C1 to C" + std::to_string(count))
                    : "there is no exercise " + digits.toStdString() + "; the course has " + std::to_string(count));
}

} // namespace

bool isLabNumber(const std::string& name)
{
    static const QRegularExpression number(QStringLiteral("\\A[Cc]?[0-9]+\\z"));
    const auto text = QString::fromStdString(name);
    return text.contains(number) && !QFileInfo::exists(text);
}

Result<std::string> findLab(const std::string& name)
{
    const auto text = QString::fromStdString(name);
    const QFileInfo given(text);
    const bool isLabFile = given.isFile() && given.fileName() == QLatin1String("lab.yaml");
    if (isLabFile || (!name.empty() && QFileInfo::exists(text + QStringLiteral("/lab.yaml"))))
        HALAB_TRY(recoverInterruptedWrite(isLabFile ? given.absolutePath().toStdString() : name));
    if (isLabFile)
        return given.absolutePath().toStdString();
    if (given.isFile() && hasZipExtension(name))
        return unpackLab(name);
    if (given.isDir() && QFileInfo::exists(text + QStringLiteral("/lab.yaml")))
        return given.absoluteFilePath().toStdString();
    const auto builtInFolder = labsFolder();
    const QString folder = QString::fromStdString(builtInFolder) + QStringLiteral("/") + text;
    if (!builtInFolder.empty() && !name.empty() && QFileInfo::exists(folder + QStringLiteral("/lab.yaml")))
        return folder.toStdString();
    for (const auto& userLab : listUserLabs())
        if (text == userLabId(userLab) || text == QFileInfo(userLab).fileName())
            return userLab.toStdString();
    if (isLabNumber(name))
        return findLabByNumber(text);
    if (text.contains(u'/') && !given.exists())
        return fail(ErrorKind::NotFound, "there is no lab '" + name + "', and no such file or folder");
    return fail(ErrorKind::NotFound,
        "there is no lab '" + name + "'" + formatSuggestion(name, listLabNames()) + "; halab labs lists all labs");
}

QStringList listLabNames()
{
    auto names = QDir(QString::fromStdString(labsFolder())).entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
    for (const auto& userLab : listUserLabs())
        names << userLabName(userLab);
    return names;
}

} // namespace halab::app
