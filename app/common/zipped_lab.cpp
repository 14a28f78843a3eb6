#include "common/zipped_lab.h"

#include "base/hash.h"
#include "base/unzip.h"
#include "base/words.h"
#include "host/world.h"

#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

#include <vector>

namespace halab::app {

namespace zipped_lab {

constexpr std::size_t filesMax = 1000, bytesMax = 16UL * 1024 * 1024;
constexpr qsizetype keptMax = 24; ///< Matches the length of the list of recent clusters.
constexpr std::string_view labFile = "/lab.yaml";

/// Returns the lab's folder within the zip, such as "/labs/first", or an empty string for the root.
Result<std::string> placeIn(const Unzipped& zip)
{
    std::vector<std::string> places;
    std::size_t bytes = 0;
    for (const auto& [path, content] : zip.files) {
        bytes += content.size();
        if (const auto whole = '/' + path; whole.ends_with(labFile))
            places.push_back(whole.substr(0, whole.size() - labFile.size()));
    }
    if (places.empty())
        return fail(ErrorKind::NotFound, Words::tr("This zip has no lab.yaml."));
    if (zip.files.size() > filesMax || bytes > bytesMax)
        return fail(ErrorKind::Limit,
            filled(Words::tr("A zip with a lab may have %1 files with %2 MiB. Unpack it, and open the lab's folder."),
                {std::to_string(filesMax), std::to_string(bytesMax >> 20U)}));
    if (zip.files.contains("lab.yaml"))
        return std::string();
    if (places.size() > 1)
        return fail(ErrorKind::Unsupported, Words::tr("This zip has several labs. Unpack it, and open one of them."));
    return places.front();
}

void makeRoom(const QString& parent)
{
    const auto all = QDir(parent).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks, QDir::Time);
    for (const auto& folder : all.mid(keptMax - 1))
        QDir(folder.filePath()).removeRecursively();
}

} // namespace zipped_lab

Result<std::string> unpackLab(const std::string& zip)
{
    const auto machine = makeMachineHost();
    auto& disk = machine->host().disk();
    const auto bytes = disk.read(zip);
    HALAB_TRY(bytes);
    const auto unzipped = unzip(*bytes);
    HALAB_TRY(unzipped);
    const auto place = zipped_lab::placeIn(*unzipped);
    HALAB_TRY(place);
    const auto parent =
        QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/halab/unpacked/");
    const auto own = parent.toStdString() + sha256Hex(*bytes).substr(0, 16);
    if (disk.list(own).empty())
        zipped_lab::makeRoom(parent);
    const auto name = QFileInfo(QString::fromStdString(zip)).baseName().toStdString(); // up to its first dot
    const auto folder = own + '/' + (!unzipped->top.empty() ? unzipped->top : !name.empty() ? name : "lab");
    FileChanges changes;
    for (const auto& [path, content] : unzipped->files)
        if (const auto there = disk.read(folder + '/' + path); !there || *there != content)
            changes.files[folder + '/' + path] = {content};
    HALAB_TRY(disk.apply(changes));
    return folder + *place;
}

} // namespace halab::app
