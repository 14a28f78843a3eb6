#include "common/output/export_folder.h"

#include "base/text_file.h"
#include "cluster/design/document.h"
#include "deploy/sources/source.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <functional>

namespace halab::app {

namespace {

std::unexpected<Error> exportFolderError(const std::string& folder, const std::string& reason)
{
    return fail(ErrorKind::InvalidInput, folder + " " + reason);
}

/// The generated files of an export, without the user's edits.
class GeneratedFiles {
public:
    explicit GeneratedFiles(const exports::ExportResult& exported)
    {
        for (const exports::ExportedFile& file : exported.files) {
            std::string& text = m_texts[file.path] = file.generatedText.value_or(deploy::textOf(file.lines));
            if (file.isSecret())
                text.pop_back(); // some receivers would send the line break along
            // World-readable, because servers in containers run as another user.
            m_changes.files[file.path] = {text, file.isSecret() ? 0600 : file.isScript ? 0755 : 0644};
        }
        for (const auto& [path, text] : exported.projectFiles)
            m_changes.files[path] = {m_texts[path] = text, 0644};
    }
    GeneratedFiles(const GeneratedFiles&) = delete;
    GeneratedFiles& operator=(const GeneratedFiles&) = delete;
    ~GeneratedFiles() = default;

    const FileChanges& changes() const { return m_changes; }

private:
    std::map<std::string, std::string> m_texts;
    FileChanges m_changes;
};

OutputOptions outputOptionsFor(const ExportDestination& destination)
{
    return {.secretsFolder = exports::exportSecretsFolder,
        .isExport = true,
        .onConflict = destination.onConflict,
        .keptFolder = destination.holdsInput ? exports::projectDesignFolder : ""};
}

/// Returns the files in `folder` that may describe a deployment, by their paths in it.
std::map<std::string, std::string> readExportedTexts(const std::string& folder)
{
    const std::string root = QDir(QString::fromStdString(folder)).absolutePath().toStdString();
    std::map<std::string, std::string> out;
    for (auto& [path, text] :
        deploy::collectFiles(makeMachineHost()->host().disk(), {root}).value_or(deploy::InputFiles()).texts)
        out[path.substr(root.size() + 1)] = std::move(text);
    std::erase_if(out, [](const auto& file) { return file.first.starts_with(exports::exportSecretsFolder); });
    return out;
}

Status mergeEarlierExport(const ExportDestination& destination, exports::ExportResult& exported)
{
    const auto merged =
        mergeOutput(destination.folder, GeneratedFiles(exported).changes(), outputOptionsFor(destination));
    HALAB_TRY(merged);
    for (exports::ExportedFile& file : exported.files)
        if (const auto edited = merged->editedTexts.find(file.path); edited != merged->editedTexts.end()) {
            file.generatedText = deploy::textOf(file.lines);
            file.lines = deploy::linesOf(decodeTextFile(edited->second));
        }
    // Without a record, a file that this export does not have may be left over from the earlier one.
    for (auto& [path, text] :
        merged->formerPaths.empty() ? std::map<std::string, std::string>() : readExportedTexts(destination.folder)) {
        std::string movedPath = path;
        for (const auto& [name, formerName] : merged->formerNames)
            if (path.starts_with(formerName + '/'))
                movedPath = name + path.substr(formerName.size());
        if (!std::ranges::contains(merged->formerPaths, path) && exported.file(movedPath) == nullptr)
            exported.ownFiles[movedPath] = std::move(text);
    }
    return {};
}

Result<PreservedEdits> writeExportFiles(const exports::ExportResult& exported, const ExportDestination& destination)
{
    const std::string& folder = destination.folder;
    auto edits = writeOutputFolder(folder, GeneratedFiles(exported).changes(), outputOptionsFor(destination));
    HALAB_TRY(edits);
    // A container mounts a folder below secrets/. So that one keeps other users out, and the files can be readable.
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
    return edits;
}

} // namespace

ExportFolderState exportFolderState(const std::string& folder)
{
    const QFileInfo info(QString::fromStdString(folder));
    if (!info.exists())
        return info.isSymLink() ? ExportFolderState::Occupied : ExportFolderState::Free;
    if (!info.isDir())
        return ExportFolderState::Occupied;
    const QDir dir(info.filePath());
    if (dir.isEmpty(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot))
        return ExportFolderState::Free;
    QFile readme(dir.filePath(QStringLiteral("README.md")));
    const bool hasExportMark = readme.open(QIODevice::ReadOnly) &&
        readme.readLine(200).trimmed() ==
            QByteArray(exports::exportReadmeMarker.data(), qsizetype(exports::exportReadmeMarker.size()));
    return hasExportMark ? ExportFolderState::HoldsExport : ExportFolderState::Occupied;
}

std::optional<std::string> findDesignInExport(const std::string& folder)
{
    const QFileInfo file(QString::fromStdString(folder + '/' + std::string(exports::projectDesignFolder) + "lab.yaml"));
    return !folder.empty() && file.isFile() ? std::optional(file.absolutePath().toStdString()) : std::nullopt;
}

std::string findExportOfDesign(const std::string& labFolder)
{
    const QFileInfo info(QDir(QString::fromStdString(labFolder)).absolutePath());
    return !labFolder.empty() && info.fileName().toStdString() + '/' == exports::projectDesignFolder
        ? info.absolutePath().toStdString()
        : "";
}

bool isSameFolder(const std::string& first, const std::string& second)
{
    const QString path = QFileInfo(QString::fromStdString(first)).canonicalFilePath();
    return !path.isEmpty() && path == QFileInfo(QString::fromStdString(second)).canonicalFilePath();
}

std::optional<exports::ProjectSettings> readExportSettings(
    const std::string& folder, const deploy::Deployment& deployment)
{
    const auto machine = makeMachineHost();
    const auto readFile = [&](std::string_view path) {
        return machine->host().disk().read(folder + '/' + std::string(path)).value_or("");
    };
    return folder.empty() ? std::nullopt
                          : exports::readProjectSettings(readFile, exports::listExportedMachines(deployment));
}

std::map<std::string, std::string> makeDesignFiles(const lab::ClusterDesign& design, const std::string& labFolder)
{
    if (design.origin != lab::DesignOrigin::Drawing)
        return {};
    const auto loaded = lab::loadExercise(makeMachineHost()->host().disk(), labFolder);
    return lab::generateDesignFiles(design, lab::TimingPreset(loaded.value_or(lab::Exercise())));
}

exports::ExportOptions withEarlierExport(exports::ExportOptions options, const ExportDestination& destination)
{
    if (destination.folder.empty() || exportFolderState(destination.folder) != ExportFolderState::HoldsExport)
        return options;
    options.existingReleases =
        exports::releasesOf(deploy::readDeployment(readExportedTexts(destination.folder)).deployment);
    options.mergeEdits = std::bind_front(mergeEarlierExport, destination);
    return options;
}

std::string findExportConflicts(const exports::ExportResult& exported, const ExportDestination& destination)
{
    const auto merged =
        mergeOutput(destination.folder, GeneratedFiles(exported).changes(), outputOptionsFor(destination));
    return merged ? merged->conflicts : std::string(); // saveExport() reports the error
}

Result<SavedExport> saveExport(
    const exports::ExportResult& exported, const ExportDestination& destination, bool mayReplace)
{
    const std::string& folder = destination.folder;
    const ExportFolderState state = exportFolderState(folder);
    if (const QFileInfo info(QString::fromStdString(folder)); info.exists() && !info.isDir())
        return exportFolderError(folder, "is not a folder");
    if (state == ExportFolderState::Occupied)
        return exportFolderError(folder, "already contains other files. Choose a new or empty folder");
    if (state == ExportFolderState::HoldsExport && !mayReplace)
        return exportFolderError(folder, "already contains an older export");
    const QDir dir(QDir(QString::fromStdString(folder)).absolutePath()); // relativeFilePath() needs absolute paths.
    ExportDestination absolute = destination;
    absolute.folder = dir.path().toStdString();
    auto edits = writeExportFiles(exported, absolute);
    HALAB_TRY(edits);
    SavedExport out{.edits = std::move(*edits), .leftovers = {}};
    QDirIterator walk(dir.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (walk.hasNext())
        if (const auto path = dir.relativeFilePath(walk.next()).toStdString(); !path.starts_with(".git/") &&
            !isOutputMetadata(path) && exported.file(path) == nullptr &&
            std::ranges::count(exported.missingValues, path, &exports::MissingValue::name) == 0)
            out.leftovers.push_back(path);
    std::ranges::sort(out.leftovers);
    return out;
}

} // namespace halab::app
