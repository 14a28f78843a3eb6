#include "common/labs/zipped_lab.h"

#include "base/hash.h"
#include "base/i18n.h"
#include "base/text_file.h"
#include "base/unzip.h"
#include "host/world.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>
#include <vector>

namespace halab::app {

namespace {

constexpr std::size_t zipFilesMax = 1000, unpackedBytesMax = 16UL * 1024 * 1024;
/// The number of unpacked labs that are retained. It matches the length of the list of recent clusters.
constexpr qsizetype unpackedLabsMax = 24;
constexpr std::string_view labFileSuffix = "/lab.yaml";

/// Returns true if the file has the key "halab". It is not parsed, so that a lab with a syntax error is still a lab.
bool hasLabFormatKey(const std::string& bytes)
{
    static const QRegularExpression key(QStringLiteral(R"((^|[\n{,]) *["']?halab["']? *: *\d)"));
    return QString::fromStdString(decodeTextFile(bytes)).contains(key);
}

/// Returns the lab's folder within the zip, such as "/labs/first", or an empty string for the root.
Result<std::string> findLabInZip(const ZipContents& zip)
{
    std::vector<std::string> labPaths;
    std::size_t bytes = 0;
    for (const auto& [path, content] : zip.files) {
        bytes += content.size();
        if (const auto rootedPath = '/' + path;
            rootedPath.ends_with(labFileSuffix) && (path == "lab.yaml" || hasLabFormatKey(content)))
            labPaths.push_back(rootedPath.substr(0, rootedPath.size() - labFileSuffix.size()));
    }
    if (labPaths.empty())
        return fail(ErrorKind::NotFound, I18n::tr("This zip has no lab.yaml."));
    if (zip.files.size() > zipFilesMax || bytes > unpackedBytesMax)
        return fail(ErrorKind::Limit,
            formatText(
                I18n::tr("A zip with a lab may have %1 files with %2 MiB. Unpack it, and open the lab's folder."),
                {std::to_string(zipFilesMax), std::to_string(unpackedBytesMax >> 20U)}));
    if (zip.files.contains("lab.yaml"))
        return std::string();
    if (labPaths.size() > 1)
        return fail(ErrorKind::Unsupported, I18n::tr("This zip has several labs. Unpack it, and open one of them."));
    return labPaths.front();
}

QString unpackedLabsFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/halab/unpacked/");
}

void evictOldUnpackedLabs(const QString& parent)
{
    const auto folders = QDir(parent).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks, QDir::Time);
    for (const auto& folder : folders.mid(unpackedLabsMax - 1))
        QDir(folder.filePath()).removeRecursively();
}

} // namespace

bool isUnpackedLab(const std::string& folder) { return folder.starts_with(unpackedLabsFolder().toStdString()); }

Result<std::string> unpackLab(const std::string& zip)
{
    const auto machine = makeMachineHost();
    auto& disk = machine->host().disk();
    const auto bytes = disk.read(zip);
    HALAB_TRY(bytes);
    const auto unzipped = unzip(*bytes);
    HALAB_TRY(unzipped);
    const auto labPath = findLabInZip(*unzipped);
    HALAB_TRY(labPath);
    const auto parent = unpackedLabsFolder();
    const auto cacheFolder = parent.toStdString() + sha256Hex(*bytes).substr(0, 16);
    if (disk.list(cacheFolder).empty())
        evictOldUnpackedLabs(parent);
    const auto name = QFileInfo(QString::fromStdString(zip)).baseName().toStdString(); // up to its first dot
    const auto folder = cacheFolder + '/' +
        (!unzipped->rootFolder.empty() ? unzipped->rootFolder
                : !name.empty()        ? name
                                       : "lab");
    if (!std::ranges::all_of(
            unzipped->files, [&](const auto& file) { return disk.read(folder + '/' + file.first) == file.second; }))
        HALAB_TRY(disk.apply(FileChanges::inFolder(folder, unzipped->files)));
    return folder + *labPath;
}

} // namespace halab::app
