#include "common/output/export_baseline.h"

#include "base/yaml_access.h"
#include "common/output/export_migration.h"
#include "common/output/output_folder.h"
#include "redact/redactor.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

namespace {

std::set<std::string> listConfiguredValues(const deploy::Deployment& deployment)
{
    std::set<std::string> out;
    for (const deploy::DeployedServer& server : deployment.servers)
        for (const auto* files : {&server.files, &server.operatorGeneratedFiles})
            for (const deploy::ServerFile& file : *files)
                if (file.document.root)
                    yaml::forEachNode(*file.document.root, [&](const yaml::Node& node) { out.insert(node.scalar); });
    return out;
}

bool haveSameServers(const deploy::Deployment& first, const deploy::Deployment& second)
{
    return std::ranges::all_of(std::array{deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager},
        [&](auto kind) { return first.serversOfKind(kind).size() == second.serversOfKind(kind).size(); });
}

std::set<std::string> findFilesWithEditedFlags(const deploy::Deployment& opened, const deploy::Deployment& design)
{
    const auto listArguments = [](const deploy::DeployedServer& server) {
        std::multiset<std::string> out;
        for (const deploy::ServerFlag& flag : server.flags)
            out.insert(flag.argument());
        return out;
    };
    std::set<std::string> out;
    for (const deploy::DeployedServer& server : opened.servers)
        if (const auto* edited = design.server(server.name); edited && listArguments(*edited) != listArguments(server))
            out.insert(server.location.file);
    return out;
}

/// Completes `options` for an input that was read from the files of an export, which have its addresses.
exports::ExportOptions withOwnSettings(
    exports::ExportOptions options, const exports::ExportTarget& target, const exports::ProjectSettings& settings)
{
    options.keepLabTimings = options.keepLabTimings || settings.keepLabTimings;
    options.keepsSampleJobs = options.keepsSampleJobs && settings.keepsSampleJobs;
    return exports::withProjectSettings(std::move(options), target, settings, {});
}

/// Returns `options` without those that `target` refuses.
exports::ExportOptions withOptionsOfTarget(const exports::ExportOptions& options, const exports::ExportTarget& target,
    const ExportFolder& folder, const deploy::Deployment& input)
{
    exports::ExportOptions out;
    out.keepLabTimings = options.keepLabTimings;
    out.keepsSampleJobs = options.keepsSampleJobs;
    out.existingReleases = options.existingReleases;
    return exports::withProjectSettings(std::move(out), target, folder.settings, exports::listExportedMachines(input));
}

/// Gives `folder` the files that the deployment of `source` has for `target`.
Status convertFolder(
    ExportFolder& folder, const ExportFolder& source, const exports::ExportTarget& target, bool corrects)
{
    const auto opened = folder.readDeployment(), design = source.readDeployment();
    HALAB_TRY(opened);
    HALAB_TRY(design);
    auto baseline = makeOwnBaseline(folder, *opened, *design, target, {});
    HALAB_TRY(baseline);
    baseline->options.correctsConfigurations = corrects;
    const auto exported = exports::exportDeployment(*design, target, baseline->options);
    HALAB_TRY(exported);
    mergeOutput(folder, std::move(baseline->files), listDeployedFiles(*exported));
    folder.setSettings(exported->settings);
    return {};
}

/// Merges `generated`, an export for the target of the record, and converts the result to `target`. The record can tell
/// the owner's edits from the input's changes only in files of its own target.
Status mergeAndConvert(
    ExportFolder& folder, const exports::ExportResult& generated, const exports::ExportTarget& target)
{
    ExportFolder merged = folder;
    if (folder.settings.target != generated.settings.target) {
        merged.onConflict = ConflictChoice::Generated;
        HALAB_TRY(convertFolder(merged, folder, *exports::findExportTarget(generated.settings.target), false));
        merged.onConflict = folder.onConflict;
        merged.conflicts = folder.conflicts;
    }
    mergeOutput(merged, withOnlyDeployedFiles(folder.record.files), listDeployedFiles(generated));
    merged.setSettings(generated.settings);
    folder.conflicts = merged.conflicts;
    return convertFolder(folder, merged, target, true);
}

} // namespace

Result<ExportBaseline> makeOwnBaseline(const ExportFolder& folder, const deploy::Deployment& opened,
    const deploy::Deployment& design, const exports::ExportTarget& target, exports::ExportOptions options)
{
    const bool keepsTarget = &target == &folder.target();
    exports::ProjectSettings settings = folder.settings;
    if (!folder.hasSettings && keepsTarget) {
        settings.name = options.name;
        settings.nameSpace = options.nameSpace;
    }
    exports::ExportOptions asItIs = withOwnSettings({}, folder.target(), settings);
    asItIs.correctsConfigurations = false;
    asItIs.ownersValues = listConfiguredValues(opened);
    asItIs.addedRulesBase = std::string();
    asItIs.existingReleases = exports::releasesOf(opened);
    const auto present = exports::exportDeployment(opened, folder.target(), asItIs);
    HALAB_TRY(present);
    ExportBaseline out{.files = checksumFiles(listDeployedFiles(*present), edit::ChecksumDepth::Values),
        .options = withOwnSettings(std::move(options), target, settings),
        .filesWithEditedFlags = findFilesWithEditedFlags(opened, design)};
    if (const std::string main = mainFileOfTarget(target); !folder.hasSettings && keepsTarget &&
        !target.defaultName.empty() && !out.files[main].matches(folder.files.read(main).value_or("")))
        return fail(ErrorKind::InvalidInput,
            "this export does not say which --name and --namespace it has. Give them again, or repeat the command that "
            "wrote it with --replace");
    out.options.correctsConfigurations = !keepsTarget || !haveSameServers(opened, design);
    out.options.addedRulesBase = present->addedRules;
    out.options.existingReleases = asItIs.existingReleases;
    out.options.ownersValues = std::move(asItIs.ownersValues);
    if (keepsTarget)
        return out;
    // A secret must not reach the new target's files, and none of the old target's files may stay.
    std::erase_if(out.options.ownersValues, [](const std::string& value) {
        return !exports::validateReceiverUrl(value) || redact::isSecretWebhookUrl(value);
    });
    for (const auto& [path, checksum] : withOnlyDeployedFiles(folder.record.files))
        if (folder.files.read(path))
            out.files.try_emplace(path, checksum);
    return out;
}

Result<FileChecksums> changeExportTarget(ExportFolder& folder, const deploy::Deployment& input,
    const exports::ExportTarget& target, const exports::ExportOptions& options)
{
    const exports::ExportTarget& recorded = *exports::findExportTarget(folder.record.target);
    const auto generated =
        exports::exportDeployment(input, recorded, withOptionsOfTarget(options, recorded, folder, input));
    HALAB_TRY(generated);
    // The base takes the same conversions without the owner's edits, so what they change does not count as an edit.
    ExportFolder unedited{
        {.files = PendingFolder(folder.files.path() + "/.halab-unedited"), .onConflict = ConflictChoice::Generated}};
    mergeOutput(unedited, {}, listDeployedFiles(*generated));
    unedited.record.files = checksumFiles(listDeployedFiles(*generated), edit::ChecksumDepth::Entries);
    unedited.setSettings(generated->settings);
    if (&recorded != &folder.target())
        HALAB_TRY(convertFolder(unedited, unedited, folder.target(), true));
    HALAB_TRY(mergeAndConvert(unedited, *generated, target));
    HALAB_TRY(mergeAndConvert(folder, *generated, target));
    GeneratedFiles base;
    for (auto& [path, text] : unedited.readFiles().texts)
        if (!isOutputMetadata(path))
            base[path] = {.content = std::move(text), .role = GeneratedFile::Role::Deployed};
    return checksumFiles(base, edit::ChecksumDepth::Values);
}

} // namespace halab::app
