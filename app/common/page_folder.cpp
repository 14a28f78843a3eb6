#include "common/page_folder.h"

#include "base/compression.h"
#include "common/data_folder.h"
#include "common/user_settings.h"
#include "common/web_archive.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>

#include <cstddef>

namespace halab::app {

namespace {

constexpr qint64 assetBytesMax = 512LL * 1024 * 1024;

/// Provides tr() with the translation context of this file.
struct WebBuildText {
    Q_DECLARE_TR_FUNCTIONS(PageFolder)
};

/// Returns the file's content, or an empty array if it is unreadable or too large.
QByteArray readAssetFile(const QString& path)
{
    QFile file(path);
    return QFileInfo(path).isFile() && file.size() <= assetBytesMax && file.open(QIODevice::ReadOnly) ? file.readAll()
                                                                                                      : QByteArray();
}

QStringList findReferencedAssets(const QString& index)
{
    static const QRegularExpression assetPattern(QStringLiteral("halab\\.[0-9a-f]+\\.(?:wasm|data|js)"));
    QStringList names;
    for (const auto& found : assetPattern.globalMatch(index))
        names << found.captured() + QStringLiteral(".gz");
    return names;
}

/// Returns false if the file is missing, empty or a damaged gzip file, such as a truncated copy. Caches successes,
/// because decompressing is slow.
bool isAssetIntact(const QFileInfo& file)
{
    static QSet<QString> verified;
    const auto cacheKey = QStringLiteral("%1 %2 ").arg(file.size()).arg(file.lastModified().toMSecsSinceEpoch()) +
        file.absoluteFilePath();
    if (verified.contains(cacheKey))
        return true;
    const auto bytes = readAssetFile(file.filePath());
    const bool isCompressed = file.suffix() == u"gz";
    if (bytes.isEmpty() || (isCompressed && !gunzip({bytes.constData(), std::size_t(bytes.size())}, assetBytesMax)))
        return false;
    verified << cacheKey;
    return true;
}

} // namespace

Status validateWebBuild(const std::string& folder)
{
    const auto folderPath = QString::fromStdString(folder);
    const auto index = QString::fromUtf8(readAssetFile(folderPath + QStringLiteral("/index.html")));
    if (index.isEmpty())
        return fail(ErrorKind::NotFound, WebBuildText::tr("%1 has no index.html.").arg(folderPath).toStdString());
    const auto assets = findReferencedAssets(index);
    if (assets.isEmpty())
        return fail(
            ErrorKind::Unsupported, WebBuildText::tr("The web app in %1 is not HA Lab.").arg(folderPath).toStdString());
    for (const auto& name : assets)
        if (!isAssetIntact(QFileInfo(folderPath + u'/' + name)))
            return fail(ErrorKind::InvalidInput,
                WebBuildText::tr("The web app in %1 is incomplete: %2 is missing or damaged.")
                    .arg(folderPath, name)
                    .toStdString());
    return {};
}

Result<std::string> findWebBuild()
{
    std::string problem = WebBuildText::tr("This installation has no web app.").toStdString();
    for (const auto& folder :
        {webFolder(), userSettings().value(QStringLiteral("pageFolder")).toString().toStdString()}) {
        if (!QFileInfo::exists(QString::fromStdString(folder)))
            continue;
        const auto checked = validateWebBuild(folder);
        if (checked)
            return folder;
        problem = checked.error().message;
    }
    const auto advice = WebBuildText::tr(
        "The quickest way to get it is halab-VERSION-web.zip, from Releases on the site where you got HA Lab. In "
        "the "
        "source folder, the command web/build.sh builds it. That takes about an hour on two cores, and needs root "
        "except on Debian 13.");
    return fail(ErrorKind::NotFound, problem + ' ' + advice.toStdString());
}

Status saveWebBuildFolder(const std::string& folderOrArchive)
{
    const auto folder = unpackWebArchive(folderOrArchive);
    HALAB_TRY(folder);
    HALAB_TRY(validateWebBuild(*folder));
    const auto absolutePath = QFileInfo(QString::fromStdString(*folder)).absoluteFilePath();
    userSettings().setValue(QStringLiteral("pageFolder"), absolutePath);
    return {};
}

} // namespace halab::app
