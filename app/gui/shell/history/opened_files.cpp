#include "gui/shell/history/opened_files.h"

#include "common/labs/temporary_lab_folder.h"
#include "gui/shell/history/tab_record.h"

#include <QDir>

namespace halab::app {

void OpenedFiles::store(const QStringList& paths)
{
    // More would not fit into the tab even when compressed, and compressing it would take noticeable time.
    constexpr qint64 bytesMax = 16 * tabValueLengthMax;
    if (paths == m_restoredPaths)
        return;
    m_restoredPaths.clear();
    writeTabStorage(m_storageKey, {});
    QCborMap contents;
    qint64 bytes = 0;
    for (const auto& path : paths) {
        QFile file(path);
        bytes += file.size();
        if (bytes > bytesMax || !file.open(QIODevice::ReadOnly))
            return;
        contents.insert(path, file.readAll());
    }
    writeTabRecord(m_storageKey, contents);
}

QStringList OpenedFiles::restore()
{
    const auto folder = TemporaryLabFolder::make();
    if (!folder)
        return {};
    QStringList paths;
    for (const auto& [path, content] : readTabRecord(m_storageKey)) {
        // The whole path is kept, because a log can take its name from its folder.
        QFile file((*folder)->path() + QDir::cleanPath(u'/' + path.toString()));
        QFileInfo(file).dir().mkpath(QStringLiteral("."));
        if (!file.open(QIODevice::WriteOnly) || file.write(content.toByteArray()) < 0)
            return {};
        paths << file.fileName();
    }
    m_folder = *folder;
    m_restoredPaths = paths;
    return paths;
}

} // namespace halab::app
