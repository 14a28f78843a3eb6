#include "common/labs/user_labs.h"

#include "base/hash.h"
#include "cluster/design/lab_text.h"
#include "common/data_folder.h"
#include "common/user_settings.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

#include <algorithm>

namespace halab::app {

namespace {

constexpr char userLabsSettingsKey[] = "ownLabsFolder";

} // namespace

QString userLabsFolder()
{
    auto folder = qEnvironmentVariable(userLabsEnvVariable);
    if (folder.isEmpty())
        folder = userSettings().value(QLatin1String(userLabsSettingsKey)).toString();
    if (folder.isEmpty()) // Not "labs": an installation in the home folder has the built-in labs there.
        folder =
            QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/halab/own-labs");
    return QDir(folder).absolutePath();
}

bool isUserLabsFolderMissing()
{
    const auto chosen = userSettings().value(QLatin1String(userLabsSettingsKey)).toString();
    return !chosen.isEmpty() && qEnvironmentVariableIsEmpty(userLabsEnvVariable) && !QFileInfo(chosen).isDir();
}

void setUserLabsFolder(const QString& folder) { userSettings().setValue(QLatin1String(userLabsSettingsKey), folder); }

QStringList labFoldersIn(const QString& folder)
{
    // Matched case-insensitively.
    const QStringList labFileNames{QStringLiteral("lab.yaml"), QStringLiteral("lab.yml")};
    QStringList labs;
    for (const auto& entry : QDir(folder).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
        if (!entry.isReadable() ||
            !QDir(entry.filePath()).entryList(labFileNames, QDir::Files | QDir::System).isEmpty())
            labs << entry.filePath();
        if (labs.size() > labsInFolderMax)
            break;
    }
    return labs;
}

QStringList listUserLabs()
{
    const auto folder = userLabsFolder();
    const bool isBuiltInFolder = QFileInfo(folder).canonicalFilePath().toStdString() == labsFolder();
    return isBuiltInFolder ? QStringList() : labFoldersIn(folder);
}

QString userLabId(const QString& labFolder)
{
    constexpr std::size_t hashDigits = 8;
    const auto name = QFileInfo(labFolder).fileName().toStdString();
    const auto slug = lab::labIdFromTitle(name);
    return QString::fromStdString("own." + (slug == name ? name : slug + "--" + sha256Hex(name).substr(0, hashDigits)));
}

QString userLabName(const QString& labFolder)
{
    const auto name = QFileInfo(labFolder).fileName(), id = userLabId(labFolder);
    const bool isTaken = QFileInfo::exists(QString::fromStdString(labsFolder()) + u'/' + name);
    return isTaken || id.section(u'.', 1) != name ? id : name;
}

bool isUserLab(const QString& labFolder)
{
    const QFileInfo lab(labFolder);
    return std::ranges::any_of(listUserLabs(), [&](const QString& userLab) { return QFileInfo(userLab) == lab; });
}

} // namespace halab::app
