#include "common/output/export_migration.h"

#include "base/text.h"
#include "base/text_file.h"
#include "common/output/output_folder.h"
#include "convert/lab_folder.h"
#include "host/world.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

namespace halab::app {

namespace {

constexpr char hiddenBaseName[] = ".halab-base", hiddenDesignName[] = ".halab-design";

struct TargetFile {
    const char *target, *file;
};
/// A target comes before those whose file it also has.
constexpr auto mainFilesOfTargets = std::to_array<TargetFile>({{"helm", "values.yaml"},
    {"kubernetes", "kustomization.yaml"}, {"operator", "prometheus.yaml"}, {"compose-two-machines", "compose.sh"},
    {"compose", "compose.yaml"}, {"docker", "start.sh"}, {"debian", "hosts"}});

std::string findTargetOfFiles(const ExportFolder& folder)
{
    const FileChecksums& recorded = folder.record.files;
    const auto* const found = std::ranges::find_if(mainFilesOfTargets, [&](const TargetFile& candidate) {
        return recorded.empty() ? folder.files.read(candidate.file).has_value() : recorded.contains(candidate.file);
    });
    return found != mainFilesOfTargets.end() ? found->target : "compose";
}

/// In .halab-base, a line with "@" and a path starts each file, and its lines follow behind a "|".
void migrateBase(ExportFolder& folder)
{
    GeneratedFiles texts;
    GeneratedFile* file = nullptr;
    for (const std::string& line : splitAt(decodeTextFile(folder.files.read(hiddenBaseName).value_or("")), '\n')) {
        if (line.starts_with('@'))
            file = &(texts[line.substr(1)] = {.content = {}, .role = roleOfExportedFile(line.substr(1))});
        else if (file != nullptr && line.starts_with('|'))
            file->content += line.substr(1) + '\n';
    }
    for (auto& [path, checksum] : checksumFiles(texts, edit::ChecksumDepth::Entries))
        if (const auto recorded = folder.record.files.find(path);
            recorded != folder.record.files.end() && recorded->second.sha256 == checksum.sha256)
            recorded->second = std::move(checksum);
    std::erase_if(folder.record.files, [](const auto& entry) { return isOutputMetadata(entry.first); });
    folder.files.remove(hiddenBaseName);
}

/// The record stays as it is, so the changes of the hidden design count as edits of the owner.
Status migrateDesign(ExportFolder& folder)
{
    if (!folder.files.read(hiddenDesignName + std::string("/lab.yaml")))
        return {};
    const auto design =
        convert::readLabFolder(makeMachineHost()->host().disk(), folder.files.path() + '/' + hiddenDesignName);
    HALAB_TRY(design);
    exports::ExportOptions options;
    options.keepLabTimings = folder.settings.keepLabTimings;
    options.keepsSampleJobs = folder.settings.keepsSampleJobs;
    options.existingReleases = exports::releasesOf(deploy::readDeployment(folder.readFiles()).deployment);
    const auto exported = exports::exportDeployment(*design, folder.target(),
        exports::withProjectSettings(
            options, folder.target(), folder.settings, exports::listExportedMachines(*design)));
    HALAB_TRY(exported);
    mergeOutput(folder, withOnlyDeployedFiles(folder.record.files), listDeployedFiles(*exported));
    folder.setSettings(exported->settings);
    folder.files.removeAll(hiddenDesignName);
    return {};
}

} // namespace

Status migrateExport(ExportFolder& folder)
{
    if (!folder.hasSettings)
        folder.settings.target = findTargetOfFiles(folder);
    if (exports::findExportTarget(folder.record.target) == nullptr)
        folder.record.target = folder.settings.target;
    migrateBase(folder);
    return migrateDesign(folder);
}

std::string mainFileOfTarget(const exports::ExportTarget& target)
{
    return std::ranges::find(mainFilesOfTargets, target.name, &TargetFile::target)->file;
}

} // namespace halab::app
