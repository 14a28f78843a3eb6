#include "common/own_labs.h"

#include "base/hash.h"
#include "cluster/design/lab_text.h"
#include "common/data_folder.h"
#include "common/user_settings.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

#include <algorithm>

namespace halab::app {

namespace own_labs_detail {

constexpr char settingsKey[] = "ownLabsFolder";

} // namespace own_labs_detail

QString ownLabsFolder()
{
    auto folder = qEnvironmentVariable(ownLabsVariable);
    if (folder.isEmpty())
        folder = userSettings().value(QLatin1String(own_labs_detail::settingsKey)).toString();
    if (folder.isEmpty()) // Not "labs": an installation in the home folder has the built-in labs there.
        folder =
            QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/halab/own-labs");
    return QDir(folder).absolutePath();
}

bool isOwnLabsFolderLost()
{
    const auto chosen = userSettings().value(QLatin1String(own_labs_detail::settingsKey)).toString();
    return !chosen.isEmpty() && qEnvironmentVariableIsEmpty(ownLabsVariable) && !QFileInfo(chosen).isDir();
}

void keepOwnLabsFolder(const QString& folder)
{
    userSettings().setValue(QLatin1String(own_labs_detail::settingsKey), folder);
}

QStringList labFoldersIn(const QString& folder)
{
    const QStringList nearlyRight{QStringLiteral("lab.yaml"), QStringLiteral("lab.yml")}; // Matched case-insensitively.
    QStringList labs;
    for (const auto& entry : QDir(folder).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
        if (!entry.isReadable() || !QDir(entry.filePath()).entryList(nearlyRight, QDir::Files | QDir::System).isEmpty())
            labs << entry.filePath();
        if (labs.size() > labsInFolderMax)
            break;
    }
    return labs;
}

QStringList ownLabFolders()
{
    const auto folder = ownLabsFolder();
    const bool isOurs = QFileInfo(folder).canonicalFilePath().toStdString() == labsFolder();
    return isOurs ? QStringList() : labFoldersIn(folder);
}

QString ownLabId(const QString& labFolder)
{
    constexpr std::size_t digits = 8;
    const auto name = QFileInfo(labFolder).fileName().toStdString();
    const auto plain = lab::idFor(name);
    return QString::fromStdString("own." + (plain == name ? name : plain + "--" + sha256Hex(name).substr(0, digits)));
}

QString ownLabName(const QString& labFolder)
{
    const auto name = QFileInfo(labFolder).fileName(), id = ownLabId(labFolder);
    const bool isTaken = QFileInfo::exists(QString::fromStdString(labsFolder()) + u'/' + name);
    return isTaken || id.section(u'.', 1) != name ? id : name;
}

bool isOwnLab(const QString& labFolder)
{
    const QFileInfo lab(labFolder);
    return std::ranges::any_of(ownLabFolders(), [&](const QString& own) { return QFileInfo(own) == lab; });
}

} // namespace halab::app
