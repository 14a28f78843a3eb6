#include "common/output/export_update.h"

#include "base/hash.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/text_file.h"
#include "common/output/conflict_report.h"
#include "common/output/export_baseline.h"
#include "convert/design_deployment.h"
#include "convert/export_with_diagram.h"
#include "convert/imported_cluster.h"
#include "convert/server_node.h"
#include "redact/messages.h"

#include <QDir>
#include <QDirIterator>
#include <QFileInfo>

#include <algorithm>
#include <functional>
#include <utility>

namespace halab::app {

/// An export that is being updated, before the new files are merged into it.
struct EarlierExport {
    ExportFolder folder;
    bool isInput = false; ///< True if the new files are generated from its own.
    FileChecksums base = {};
    std::string storedHash = {}; ///< Of its deployed files on the disk.
    GeneratedFiles deleted = {}; ///< The new files that are left out, because the owner has deleted them.
};

namespace {

std::string hashDeployedFiles(const ExportFolder& folder)
{
    std::string all;
    for (const auto& [path, text] : folder.readFiles().texts)
        all += path + '\0' + text + '\0';
    return sha256Hex(all);
}

std::string hashStoredFiles(const std::string& folder) { return hashDeployedFiles({{.files = PendingFolder(folder)}}); }

/// Returns the relative paths of the files below `subfolder`, which is empty or ends with a slash.
std::set<std::string> listFilesBelow(const std::string& folder, std::string_view subfolder)
{
    const QDir root(QString::fromStdString(folder));
    std::set<std::string> out;
    QDirIterator walk(
        root.filePath(QString::fromUtf8(subfolder)), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (walk.hasNext())
        out.insert(root.relativeFilePath(walk.next()).toStdString());
    return out;
}

/// Gives `exported` the files that the folder will have, so that they are the ones that are judged.
Status mergeEarlierExport(
    EarlierExport& earlier, const std::set<std::string>& filesWithEditedFlags, exports::ExportResult& exported)
{
    const GeneratedFiles generated = listDeployedFiles(exported);
    for (const std::string& path : filesWithEditedFlags) // Without a base, the owner's other flags are a conflict.
        if (generated.contains(path) && earlier.base[path].matches(generated.at(path).content))
            earlier.base.erase(path);
    ExportFolder merged = earlier.folder;
    mergeOutput(merged, earlier.base, generated);
    exported.ownFiles = merged.readFiles().texts;
    std::erase_if(exported.ownFiles, [&](const auto& file) {
        return generated.contains(file.first) || isOutputMetadata(file.first) || file.first == "test.sh";
    });
    for (exports::ExportedFile& file : exported.files) {
        if (!generated.contains(file.path))
            continue;
        const auto bytes = merged.files.read(file.path);
        if (!bytes)
            earlier.deleted[file.path] = generated.at(file.path);
        else if (const std::string text = decodeTextFile(*bytes); text != generated.at(file.path).content) {
            file.generatedText = generated.at(file.path).content;
            file.lines = deploy::linesOf(text);
        }
    }
    std::erase_if(
        exported.files, [&](const exports::ExportedFile& file) { return earlier.deleted.contains(file.path); });
    return {};
}

/// Returns the checksums of the deployed files as they are now. With them as the base, no edit is merged.
FileChecksums checksumStoredFiles(const ExportFolder& folder)
{
    FileChecksums out;
    for (const auto& [path, text] : folder.readFiles().texts)
        if (folder.record.files.contains(path))
            out[path] = {.sha256 = sha256Hex(text)};
    return out;
}

/// Sets the base of `earlier` and completes `options` for an input outside the folder.
Status prepareForOutsideInput(EarlierExport& earlier, const ExportInput& input, const exports::ExportTarget& target,
    exports::ExportOptions& options)
{
    ExportFolder& folder = earlier.folder;
    const std::string& recorded = folder.record.input;
    if (!recorded.empty() && (input.name.empty() || recorded != sha256Hex(input.name)) &&
        !isSameFolder(input.project, folder.files.path())) {
        folder.conflicts.push_back({.kind = OutputConflict::Kind::OtherInput});
        if (folder.onConflict != ConflictChoice::Edits) {
            earlier.base = checksumStoredFiles(folder);
            return {};
        }
    }
    options.existingReleases = exports::releasesOf(deploy::readDeployment(folder.readFiles()).deployment);
    options = exports::withProjectSettings(
        std::move(options), target, folder.settings, exports::listExportedMachines(input.deployment));
    auto base = target.name == folder.record.target && &target == &folder.target()
        ? withOnlyDeployedFiles(folder.record.files)
        : changeExportTarget(folder, input.deployment, target, options);
    HALAB_TRY(base);
    earlier.base = std::move(*base);
    return {};
}

/// Completes `options` for the export of an export to another folder, which is another deployment with its own name.
Status prepareForCopy(const ExportInput& input, const exports::ExportTarget& target, exports::ExportOptions& options)
{
    auto source = openExportFolder(input.project);
    HALAB_TRY(source);
    source->hasSettings = true;
    const auto baseline = makeOwnBaseline(*source, *input.opened, input.deployment, target, {});
    HALAB_TRY(baseline);
    options.addedRulesBase = baseline->options.addedRulesBase;
    options = exports::withProjectSettings(std::move(options), target,
        {.notificationUrl = source->settings.notificationUrl, .heartbeatUrl = source->settings.heartbeatUrl}, {});
    return {};
}

bool isDeployedFile(const std::string& path) { return roleOfExportedFile(path) == GeneratedFile::Role::Deployed; }

/// Returns true if the servers lack one of the files that the owner has deleted from `folder`.
bool needsDeletedFiles(const exports::ExportResult& exported, const ExportFolder& folder)
{
    const auto isStarted = [](const deploy::DeployedServer& server) {
        return (server.prometheus || server.alertmanager) && server.site != deploy::standaloneSite;
    };
    const auto deployment = folder.readDeployment();
    return !exported.newErrors.empty() || !deployment ||
        std::size_t(std::ranges::count_if(deployment->servers, isStarted)) < exported.serverCount;
}

/// Merges the files that are not deployed, and updates `record`. An export of itself keeps the documents that still
/// describe it, because only they say how it differs from its outside input.
void mergeDocumentsAndSecrets(
    const exports::ExportResult& exported, bool isInput, ExportFolder& folder, OutputRecord& record)
{
    const std::string described = hashDeployedFiles(folder);
    const bool keepsDocuments = isInput && described == record.described && (record.isTried || !exported.verdict);
    const auto isLeftAlone = [&](const std::string& path) {
        const auto bytes = folder.files.read(path);
        return isDeployedFile(path) ||
            (keepsDocuments && roleOfExportedFile(path) == GeneratedFile::Role::Derived && bytes &&
                (path.ends_with(".md") || !bytes->contains('\r')));
    };
    GeneratedFiles generated = listGeneratedFiles(exported);
    FileChecksums base = folder.record.files;
    std::erase_if(generated, [&](const auto& file) { return isLeftAlone(file.first); });
    std::erase_if(base, [&](const auto& file) { return isLeftAlone(file.first); });
    std::erase_if(record.files, [&](const auto& file) {
        return base.contains(file.first) && !(exports::isSecretFilePath(file.first) && folder.files.read(file.first));
    });
    mergeOutput(folder, std::move(base), generated);
    for (auto& [path, checksum] : checksumFiles(generated, edit::ChecksumDepth::Entries))
        record.files[path] = std::move(checksum);
    record.isTried = keepsDocuments ? record.isTried : exported.verdict.has_value();
    record.described = described;
}

/// A container mounts a folder below secrets/. So that one keeps other users out, and the files can be readable.
void setExportPermissions(const exports::ExportResult& exported, const std::string& folder)
{
    const QDir dir(QString::fromStdString(folder));
    const auto owner = QFile::ReadOwner | QFile::WriteOwner;
    for (const exports::ExportedFile& file : exported.files) // The umask must not keep a container out of a folder.
        for (auto end = file.path.find('/'); end != std::string::npos; end = file.path.find('/', end + 1))
            if (file.path.substr(0, end + 1) != exports::exportSecretsFolder)
                QFile::setPermissions(dir.filePath(QString::fromStdString(file.path.substr(0, end))),
                    owner | QFile::ExeOwner | QFile::ReadGroup | QFile::ExeGroup | QFile::ReadOther | QFile::ExeOther);
    for (const exports::ExportedFile& file : exported.files)
        if (file.isSecret() &&
            QFile::setPermissions(
                dir.filePath(QString::fromUtf8(exports::exportSecretsFolder)), owner | QFile::ExeOwner))
            QFile::setPermissions(
                dir.filePath(QString::fromStdString(file.path)), owner | QFile::ReadGroup | QFile::ReadOther);
}

} // namespace

std::string nameOfExportInput(const std::string& path)
{
    const QFileInfo info(QFileInfo(QString::fromStdString(path)).canonicalFilePath());
    return info.exists() ? (info.isDir() ? info.fileName() : info.dir().dirName()).toStdString() : path;
}

Result<ExportInput> makeProjectInput(
    const std::string& project, const std::map<std::string, std::string>& savedFiles, const deploy::Deployment& cluster)
{
    const auto source = openExportFolder(project).and_then(&ExportFolder::readDeployment);
    HALAB_TRY(source);
    auto opened = convert::readLabFiles(savedFiles).and_then(std::bind_front(convert::applyClusterEdits, *source));
    HALAB_TRY(opened);
    auto edited = convert::applyClusterEdits(*source, cluster);
    HALAB_TRY(edited);
    return ExportInput{.deployment = std::move(*edited),
        .name = nameOfExportInput(project),
        .project = project,
        .opened = std::move(*opened)};
}

bool PreparedExport::isOutdated() const
{
    return earlier && earlier->storedHash != hashStoredFiles(earlier->folder.files.path());
}

Result<PreparedExport> prepareExport(const ExportInput& input, const exports::ExportTarget* target,
    exports::ExportOptions options, const ExportDestination& destination)
{
    std::shared_ptr<EarlierExport> earlier;
    if (holdsExport(destination.folder)) {
        auto folder = openExportFolder(destination.folder, destination.onConflict);
        HALAB_TRY(folder);
        earlier = std::make_shared<EarlierExport>(
            std::move(*folder), input.opened && isSameFolder(input.project, destination.folder));
        earlier->storedHash = hashStoredFiles(destination.folder);
        options.existingSecretFiles = listFilesBelow(earlier->folder.files.path(), exports::exportSecretsFolder);
    }
    if (target == nullptr)
        target = earlier ? &earlier->folder.target() : exports::findExportTarget("compose");
    std::set<std::string> filesWithEditedFlags;
    if (earlier && earlier->isInput) {
        auto baseline = makeOwnBaseline(earlier->folder, *input.opened, input.deployment, *target, std::move(options));
        HALAB_TRY(baseline);
        earlier->base = std::move(baseline->files);
        options = std::move(baseline->options);
        filesWithEditedFlags = std::move(baseline->filesWithEditedFlags);
    } else {
        if (input.opened)
            HALAB_TRY(prepareForCopy(input, *target, options));
        if (earlier)
            HALAB_TRY(prepareForOutsideInput(*earlier, input, *target, options));
    }
    if (earlier)
        options.mergeEdits = std::bind_front(mergeEarlierExport, std::ref(*earlier), filesWithEditedFlags);
    auto exported = convert::exportWithDiagram(input.deployment, *target, options);
    HALAB_TRY(exported);
    return PreparedExport{
        .exported = std::move(*exported), .input = sha256Hex(input.name), .earlier = std::move(earlier)};
}

ExportFolder planExport(const PreparedExport& prepared, const std::string& folder)
{
    const EarlierExport none{.folder = {{.files = PendingFolder(folder)}}};
    const EarlierExport& earlier = prepared.earlier ? *prepared.earlier : none;
    ExportFolder out = earlier.folder;
    out.editedPaths.clear();
    GeneratedFiles deployed = listDeployedFiles(prepared.exported);
    deployed.insert(earlier.deleted.begin(), earlier.deleted.end());
    mergeOutput(out, earlier.base, deployed);
    if (!earlier.deleted.empty() && out.conflicts.empty() && needsDeletedFiles(prepared.exported, out))
        for (const auto& [path, file] : earlier.deleted)
            out.conflicts.push_back({.kind = OutputConflict::Kind::Missing, .path = path});
    out.setSettings(prepared.exported.settings);
    // The record keeps what an outside input has generated, so that changes made through the export stay edits.
    OutputRecord record = out.record;
    if (earlier.isInput) {
        out.editedPaths.clear();
    } else {
        std::erase_if(record.files, [](const auto& file) { return isDeployedFile(file.first); });
        record.files.merge(checksumFiles(deployed, edit::ChecksumDepth::Entries));
        record.input = prepared.input;
        record.target = out.settings.target;
    }
    mergeDocumentsAndSecrets(prepared.exported, earlier.isInput, out, record);
    writeOutputRecord(out.files, record);
    return out;
}

Status checkPlannedExport(const PreparedExport& prepared, const ExportFolder& planned)
{
    if (const std::string conflicts = describeConflicts(planned); !conflicts.empty())
        return fail(ErrorKind::InvalidInput,
            I18n::tr("Nothing was written, because your edits conflict with the new export:") + '\n' + conflicts);
    const std::vector<std::string>& errors = prepared.exported.loadErrors;
    if (prepared.earlier && !errors.empty())
        return fail(ErrorKind::InvalidInput,
            I18n::tr("Nothing was written, because a server would refuse the merged files:") + '\n' +
                redact::redactMessage(errors.front(), prepared.exported.keptSecrets));
    return {};
}

Result<SavedExport> saveExport(const PreparedExport& prepared, const ExportFolder& planned)
{
    const std::string& folder = planned.files.path();
    if (!prepared.earlier && exportFolderState(folder) != ExportFolderState::Free)
        return fail(ErrorKind::InvalidInput, folder + " already contains other files. Choose a new or empty folder");
    HALAB_TRY(checkPlannedExport(prepared, planned));
    if (prepared.isOutdated())
        return fail(ErrorKind::InvalidInput,
            formatText(I18n::tr("%1 has changed meanwhile, so nothing was written. Try again."), {folder}));
    auto edits = writeMergedFolder(planned);
    HALAB_TRY(edits);
    setExportPermissions(prepared.exported, folder);
    SavedExport out{.edits = std::move(*edits), .leftovers = {}};
    for (const std::string& path : listFilesBelow(folder, {}))
        if (!path.starts_with(".git/") && !isOutputMetadata(path) && !path.starts_with(exports::exportSecretsFolder) &&
            prepared.exported.file(path) == nullptr)
            out.leftovers.push_back(path);
    return out;
}

std::vector<std::string> describeSavedExport(const SavedExport& saved, const std::string& folder)
{
    std::vector<std::string> out = describePreservedEdits(saved.edits, folder);
    if (!saved.leftovers.empty())
        out.push_back(formatText(I18n::tr("Other files in this folder, which are not part of this export: %1"),
            {convert::joinAbbreviated({saved.leftovers.begin(), saved.leftovers.end()})}));
    return out;
}

} // namespace halab::app
