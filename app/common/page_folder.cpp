#include "common/page_folder.h"

#include "base/compression.h"
#include "common/data_folder.h"
#include "common/user_settings.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>

#include <cstddef>

namespace halab::app {

namespace page_folder_detail {

constexpr qint64 fileBytesMax = 512LL * 1024 * 1024;

/// Provides tr() with the translation context of this file.
struct PageText {
    Q_DECLARE_TR_FUNCTIONS(PageFolder)
};

/// Returns the file's content, or an empty array if it is unreadable or too large.
QByteArray bytesOf(const QString& path)
{
    QFile file(path);
    return QFileInfo(path).isFile() && file.size() <= fileBytesMax && file.open(QIODevice::ReadOnly) ? file.readAll()
                                                                                                     : QByteArray();
}

QStringList partsNamedIn(const QString& index)
{
    static const QRegularExpression part(QStringLiteral("halab\\.[0-9a-f]+\\.(?:wasm|data|js)"));
    QStringList names;
    for (const auto& found : part.globalMatch(index))
        names << found.captured() + QStringLiteral(".gz");
    if (index.contains(u"src=\"halab.js\"")) // Older releases have no hash in their file names.
        names << QStringLiteral("halab.wasm.gz halab.data.gz halab.js qtloader.js start.js").split(u' ');
    return names;
}

/// Returns false if the file is missing, empty or a damaged gzip file, such as a truncated copy. Caches successes,
/// because decompressing is slow.
bool isWhole(const QFileInfo& file)
{
    static QSet<QString> whole;
    const auto stamp = QStringLiteral("%1 %2 ").arg(file.size()).arg(file.lastModified().toMSecsSinceEpoch()) +
        file.absoluteFilePath();
    if (whole.contains(stamp))
        return true;
    const auto bytes = bytesOf(file.filePath());
    const bool isPacked = file.suffix() == u"gz";
    if (bytes.isEmpty() || (isPacked && !gunzip({bytes.constData(), std::size_t(bytes.size())}, fileBytesMax)))
        return false;
    whole << stamp;
    return true;
}

} // namespace page_folder_detail

Status checkPage(const std::string& folder)
{
    using namespace page_folder_detail;
    const auto in = QString::fromStdString(folder);
    const auto index = QString::fromUtf8(bytesOf(in + QStringLiteral("/index.html")));
    if (index.isEmpty())
        return fail(ErrorKind::NotFound, PageText::tr("%1 has no index.html.").arg(in).toStdString());
    const auto parts = partsNamedIn(index);
    if (parts.isEmpty())
        return fail(ErrorKind::Unsupported, PageText::tr("The page in %1 is not HA Lab.").arg(in).toStdString());
    for (const auto& name : parts)
        if (!isWhole(QFileInfo(in + u'/' + name)))
            return fail(ErrorKind::InvalidInput,
                PageText::tr("The page in %1 is incomplete: %2 is missing or damaged.").arg(in, name).toStdString());
    return {};
}

Result<std::string> findPage()
{
    using namespace page_folder_detail;
    Status checked = fail(ErrorKind::NotFound,
        PageText::tr("This installation has no page for browsers. A release has it as an archive.").toStdString());
    for (const auto& folder :
        {webFolder(), userSettings().value(QStringLiteral("pageFolder")).toString().toStdString()}) {
        if (folder.empty())
            continue;
        checked = checkPage(folder);
        if (checked)
            return folder;
    }
    return tl::unexpected(checked.error());
}

Status keepPageFolder(const std::string& folder)
{
    HALAB_TRY(checkPage(folder));
    const auto whole = QFileInfo(QString::fromStdString(folder)).absoluteFilePath();
    userSettings().setValue(QStringLiteral("pageFolder"), whole);
    return {};
}

} // namespace halab::app
