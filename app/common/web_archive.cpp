#include "common/web_archive.h"

#include "base/hash.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/unzip.h"
#include "host/world.h"

#include <QFileInfo>
#include <QStandardPaths>

namespace halab::app {

Result<std::string> unpackWebArchive(const std::string& path)
{
    if (!QFileInfo(QString::fromStdString(path)).isFile())
        return path;
    const auto machine = makeMachineHost();
    auto& disk = machine->host().disk();
    const auto bytes = disk.read(path);
    HALAB_TRY(bytes);
    const auto archive = unzip(*bytes);
    if (!archive || !archive->files.contains("index.html"))
        return fail(ErrorKind::InvalidInput,
            formatText(I18n::tr("%1 is damaged, or is not the archive halab-VERSION-web.zip of a release."), {path}));
    constexpr std::size_t digestLength = 16;
    auto folder = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation).toStdString() +
        "/halab/web-archives/" + sha256Hex(*bytes).substr(0, digestLength);
    FileChanges changes;
    for (const auto& [name, content] : archive->files)
        changes.files[folder + '/' + name] = {.content = content};
    HALAB_TRY(disk.apply(changes));
    return folder;
}

} // namespace halab::app
