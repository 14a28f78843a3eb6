#include "common/data_folder.h"

#include "base/unzip.h"
#include "common/own_labs.h"
#include "common/zipped_lab.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

namespace halab::app {

std::string programFolder()
{
    // Use the link's text instead of resolving it: it still names the folder after an update has replaced the
    // executable.
    return QFileInfo(QFile::symLinkTarget(QStringLiteral("/proc/self/exe"))).path().toStdString();
}

namespace {

/// Searches for halab/`name` relative to the executable and then in the system's data folders. Returns an empty string
/// if not found.
std::string dataFolder(const QString& name)
{
    const auto programs = QString::fromStdString(programFolder());
    QStringList candidates{
        programs + QStringLiteral("/" HALAB_DATA_FROM_PROGRAMS), programs + QStringLiteral("/../share")};
    candidates << QStandardPaths::standardLocations(QStandardPaths::GenericDataLocation);
    for (const auto& candidate : candidates)
        if (const QFileInfo folder(candidate + QStringLiteral("/halab/") + name); folder.isDir())
            return folder.canonicalFilePath().toStdString();
    return {};
}

} // namespace

std::string labsFolder() { return dataFolder(QStringLiteral("labs")); }

std::string webFolder() { return dataFolder(QStringLiteral("web")); }

std::string fontsFolder() { return dataFolder(QStringLiteral("fonts")); }

Result<std::string> findLab(const std::string& name)
{
    const auto text = QString::fromStdString(name);
    const QFileInfo given(text);
    if (given.isFile() && given.fileName() == QLatin1String("lab.yaml"))
        return given.absolutePath().toStdString();
    if (given.isFile() && isNamedLikeAZip(name))
        return unpackLab(name);
    if (given.isDir() && QFileInfo::exists(text + QStringLiteral("/lab.yaml")))
        return given.absoluteFilePath().toStdString();
    const auto all = labsFolder();
    const QString folder = QString::fromStdString(all) + QStringLiteral("/") + text;
    if (!all.empty() && !name.empty() && QFileInfo::exists(folder + QStringLiteral("/lab.yaml")))
        return folder.toStdString();
    auto names = QDir(QString::fromStdString(all)).entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
    for (const auto& own : ownLabFolders()) {
        if (text == ownLabId(own) || text == QFileInfo(own).fileName())
            return own.toStdString();
        names << ownLabName(own);
    }
    return fail(ErrorKind::NotFound,
        "there is no lab '" + name + "'; the labs are: " + names.join(QStringLiteral(", ")).toStdString());
}

} // namespace halab::app
