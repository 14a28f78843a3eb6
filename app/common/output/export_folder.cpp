#include "common/output/export_folder.h"

#include "base/text_file.h"
#include "common/output/export_migration.h"
#include "common/output/output_folder.h"
#include "convert/export_with_diagram.h"
#include "convert/selection.h"
#include "deploy/paths.h"
#include "host/world.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

ExportFolderState exportFolderState(const std::string& folder)
{
    const QFileInfo info(QString::fromStdString(folder));
    if (!info.exists())
        return info.isSymLink() ? ExportFolderState::Occupied : ExportFolderState::Free;
    if (!info.isDir())
        return ExportFolderState::Occupied;
    if (QDir(info.filePath()).isEmpty(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot))
        return ExportFolderState::Free;
    const PendingFolder files(folder);
    const auto readme = deploy::splitLines(decodeTextFile(files.read("README.md").value_or("")));
    return files.read(exports::projectSettingsName) || std::ranges::contains(readme, exports::exportReadmeMarker)
        ? ExportFolderState::HoldsExport
        : ExportFolderState::Occupied;
}

bool holdsExport(const std::string& folder)
{
    return !folder.empty() && exportFolderState(folder) == ExportFolderState::HoldsExport;
}

bool isSameFolder(const std::string& first, const std::string& second)
{
    const QString path = QFileInfo(QString::fromStdString(first)).canonicalFilePath();
    return !path.isEmpty() && path == QFileInfo(QString::fromStdString(second)).canonicalFilePath();
}

void ExportFolder::setSettings(const exports::ProjectSettings& value)
{
    settings = value;
    hasSettings = true;
    files.write(exports::projectSettingsName, exports::formatProjectSettings(value), 0644);
}

deploy::InputFiles ExportFolder::readFiles() const
{
    const auto machine = makeMachineHost();
    auto stored = deploy::collectFiles(machine->host().disk(), {files.path()}).value_or(deploy::InputFiles());
    deploy::addReferencedFiles(machine->host().disk(), files.path(), stored);
    deploy::InputFiles out;
    for (auto& [path, text] : stored.texts)
        out.texts.emplace(deploy::relativeToFolder(files.path(), path), std::move(text));
    for (const std::string& path : stored.unread)
        out.unread.emplace(deploy::relativeToFolder(files.path(), path));
    out.gaps = std::move(stored.gaps);
    for (const auto& [path, change] : files.changes()) {
        out.unread.erase(path);
        if (change.after)
            out.texts[path] = decodeTextFile(*change.after);
        else
            out.texts.erase(path);
    }
    std::erase_if(out.texts, [](const auto& file) {
        return isOutputMetadata(file.first) || roleOfExportedFile(file.first) != GeneratedFile::Role::Deployed;
    });
    if (hasSettings)
        out.texts[exports::projectSettingsName] = exports::formatProjectSettings(settings);
    return out;
}

Result<deploy::Deployment> ExportFolder::readDeployment() const
{
    const deploy::DeploymentInput input = deploy::readDeployment(readFiles());
    if (!input.errors.empty())
        return std::unexpected(input.errors.front());
    return convert::selectDeployment(input).transform(
        [](convert::SelectedDeployment selected) { return std::move(selected.deployment); });
}

Result<ExportFolder> openExportFolder(const std::string& folder, ConflictChoice onConflict)
{
    HALAB_TRY(recoverInterruptedWrite(folder));
    ExportFolder out{{.files = PendingFolder(folder), .onConflict = onConflict}};
    if (const auto text = out.files.read(exports::projectSettingsName)) {
        const auto settings = exports::parseProjectSettings(decodeTextFile(*text));
        if (!settings)
            return fail(ErrorKind::InvalidInput,
                folder + '/' + exports::projectSettingsName +
                    " is damaged, or a newer HA Lab has written it. Restore it, or delete it and give the export's "
                    "settings again");
        out.settings = *settings;
        out.hasSettings = true;
    }
    HALAB_TRY(migrateExport(out));
    return out;
}

GeneratedFile::Role roleOfExportedFile(const std::string& path)
{
    constexpr auto derivedFiles = std::to_array<std::string_view>(
        {"README.md", "RECIPES.md", "REPORT.md", convert::exportDiagramFileName, ".gitignore", ".gitattributes"});
    if (path.starts_with(exports::exportSecretsFolder))
        return GeneratedFile::Role::Secret;
    return std::ranges::contains(derivedFiles, path) || path.starts_with("tests/") ? GeneratedFile::Role::Derived
                                                                                   : GeneratedFile::Role::Deployed;
}

GeneratedFiles listGeneratedFiles(const exports::ExportResult& exported)
{
    GeneratedFiles out;
    for (const exports::ExportedFile& file : exported.files) {
        // World-readable, because servers in containers run as another user.
        GeneratedFile& generated = out[file.path] = {.content = file.generatedText.value_or(deploy::textOf(file.lines)),
            .role = roleOfExportedFile(file.path),
            .permissions = file.isSecret() ? 0600U
                : file.isScript            ? 0755U
                                           : 0644U,
            .firstLine = file.path == "README.md" ? exports::exportReadmeMarker : std::string_view()};
        if (file.isSecret())
            generated.content.pop_back(); // some receivers would send the line break along
    }
    return out;
}

GeneratedFiles listDeployedFiles(const exports::ExportResult& exported)
{
    GeneratedFiles out = listGeneratedFiles(exported);
    std::erase_if(out, [](const auto& file) { return file.second.role != GeneratedFile::Role::Deployed; });
    return out;
}

FileChecksums withOnlyDeployedFiles(FileChecksums checksums)
{
    std::erase_if(
        checksums, [](const auto& file) { return roleOfExportedFile(file.first) != GeneratedFile::Role::Deployed; });
    return checksums;
}

} // namespace halab::app
