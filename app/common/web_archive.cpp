#include "common/web_archive.h"

#include "base/compression.h"
#include "base/hash.h"
#include "base/i18n.h"
#include "base/text.h"
#include "host/world.h"

#include <QFileInfo>
#include <QStandardPaths>

#include <algorithm>
#include <map>
#include <string_view>

namespace halab::app {

namespace {

constexpr std::size_t webArchiveBytesMax = 256 * 1024 * 1024, webArchiveFilesMax = 1000, tarBlockBytes = 512;

using ArchivedFiles = std::map<std::string, std::string_view>;

std::string readTarField(std::string_view header, std::size_t offset, std::size_t length)
{
    const auto field = header.substr(offset, length);
    return std::string(field.substr(0, field.find('\0')));
}

/// Returns the regular files of a tar archive by their paths. Returns none if it is damaged, has too many files, or has
/// a path that leaves its folder.
ArchivedFiles listTarFiles(std::string_view tar)
{
    constexpr std::size_t nameLength = 100, sizeOffset = 124, sizeLength = 12, typeOffset = 156;
    ArchivedFiles files;
    while (tar.size() >= tarBlockBytes && tar.front() != '\0') {
        const auto name = readTarField(tar, 0, nameLength);
        const bool isRegular = tar[typeOffset] == '0' || tar[typeOffset] == '\0';
        bool isNumber = false;
        const std::size_t size =
            QByteArray::fromStdString(readTarField(tar, sizeOffset, sizeLength)).toUInt(&isNumber, 8);
        tar.remove_prefix(tarBlockBytes);
        if (!isNumber || size > tar.size() || files.size() >= webArchiveFilesMax || name.starts_with('/') ||
            std::ranges::count(splitAt(name, '/'), "..") > 0)
            return {};
        if (isRegular)
            files[name] = tar.substr(0, size);
        tar.remove_prefix(std::min(tar.size(), (size + tarBlockBytes - 1) / tarBlockBytes * tarBlockBytes));
    }
    return files;
}

} // namespace

Result<std::string> unpackWebArchive(const std::string& path)
{
    if (!QFileInfo(QString::fromStdString(path)).isFile())
        return path;
    const auto machine = makeMachineHost();
    auto& disk = machine->host().disk();
    const auto bytes = disk.read(path);
    HALAB_TRY(bytes);
    const auto tar = gunzip(*bytes, webArchiveBytesMax);
    const auto files = tar ? listTarFiles(*tar) : ArchivedFiles();
    const auto index = std::ranges::find_if(files, [](const auto& entry) {
        return std::ranges::count(entry.first, '/') <= 1 && ('/' + entry.first).ends_with("/index.html");
    });
    if (index == files.end())
        return fail(ErrorKind::InvalidInput,
            formatText(
                I18n::tr("%1 is damaged, or is not the archive halab-VERSION-web.tar.gz of a release."), {path}));
    constexpr std::size_t digestLength = 16;
    const auto folder = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation).toStdString() +
        "/halab/web-archives/" + sha256Hex(*bytes).substr(0, digestLength);
    const auto root = index->first.substr(0, index->first.rfind('/') + 1);
    FileChanges changes;
    for (const auto& [name, content] : files)
        if (name.starts_with(root))
            changes.files[folder + '/' + name.substr(root.size())] = {.content = content};
    HALAB_TRY(disk.apply(changes));
    return folder;
}

} // namespace halab::app
