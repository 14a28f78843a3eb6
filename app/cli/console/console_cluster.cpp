#include "cli/console/console_cluster.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cli/operate/export_request.h"
#include "common/drafts/cluster_record.h"
#include "common/labs/cluster_folder.h"
#include "common/labs/temporary_lab_folder.h"
#include "common/open_cluster.h"
#include "common/output/output_file.h"
#include "common/output/output_folder.h"
#include "convert/cluster.h"
#include "convert/design_deployment.h"
#include "convert/imported_cluster.h"
#include "exercise/exercise.h"
#include "host/world.h"
#include "lab/design_state.h"

#include <QCborArray>
#include <QFileInfo>

#include <utility>

namespace halab::app {

namespace {

/// Only the terminal writes this field, so it is not offered the window's drafts, whose typed texts it cannot show.
constexpr QLatin1String draftOriginField{"origin"};

std::string canonicalFolder(const std::string& folder)
{
    return folder.empty() ? folder : QFileInfo(QString::fromStdString(folder)).canonicalFilePath().toStdString();
}

/// Returns the user's files and folders from which the lab in `labFolder` was made.
std::vector<std::string> listImportedPaths(const std::string& labFolder)
{
    return deploy::splitLines(
        makeMachineHost()->host().disk().read(labFolder + "/" + convert::importedFromFileName).value_or(""));
}

std::string draftText(const DraftFile& draft, QLatin1String field)
{
    return draft.record().value(field).toString().toStdString();
}

} // namespace

ConsoleCluster::ConsoleCluster(const std::string& ownFolder, const std::function<void(const std::string&)>& warn)
    : m_failures([warn](const Error& error) {
        warn(formatText(
            I18n::tr("HA Lab could not write a draft, so save your cluster yourself. %1"), {error.toString()}));
    })
    , m_savedFolder(canonicalFolder(ownFolder))
{
}

void ConsoleCluster::begin(const lab::Session& session)
{
    if (m_isRestoring)
        return;
    const bool isCluster = session.exercise().isCluster();
    setSavedFolder(isCluster ? m_savedFolder : std::string()); // a save would drop the steps of an exercise
    if (!isCluster)
        return;
    m_savedFiles = session.asLabFiles();
    if (m_origin.empty())
        m_origin = canonicalFolder(session.exercise().folder);
    const auto sources = listImportedPaths(m_origin);
    m_project = m_savedFolder.empty() && sources.size() == 1 && holdsExport(sources.front()) ? sources.front() : "";
    m_projectFiles = m_project.empty() ? cluster_record::Files() : m_savedFiles;
}

void ConsoleCluster::setSavedFolder(const std::string& folder)
{
    m_savedFolder = canonicalFolder(folder);
    m_savedDigests = digestClusterFolder(m_savedFolder);
}

QCborMap ConsoleCluster::capture(const lab::Session& session) const
{
    namespace record = cluster_record;
    const auto& exercise = session.exercise();
    QMap<QString, lab::NodeSettings> nodes;
    QCborMap edits;
    for (const auto& node : exercise.nodes) {
        const auto name = QString::fromStdString(node.name);
        nodes[name] = session.settings(node.name);
        QCborMap texts;
        for (const auto& file : nodes[name].files)
            texts.insert(QString::fromStdString(file.path), QString::fromStdString(file.text));
        edits.insert(name, QCborMap{{record::sentFilesField, texts}, {record::isLoadedField, true}});
    }
    const auto savedFolder = QString::fromStdString(m_savedFolder);
    const auto title =
        savedFolder.isEmpty() ? QString::fromStdString(exercise.title) : QFileInfo(savedFolder).fileName();
    return {{record::filesField, record::captureFiles(exercise.folder, session.asLabFiles(), nodes)},
        {record::editsField, edits}, {record::titleField, title}, {record::nameField, title},
        {record::isCopyField, savedFolder.isEmpty()}, {record::isUnsavedField, true},
        {record::savedFolderField, savedFolder},
        {record::savedDigestsField, QCborArray::fromStringList(m_savedDigests)},
        {record::projectField, QString::fromStdString(m_project)},
        {record::projectFilesField, record::toCbor(m_projectFiles)},
        {draftOriginField, QString::fromStdString(m_origin)}};
}

void ConsoleCluster::updateDraft(const lab::Session& session)
{
    if (m_isRestoring || !session.exercise().isCluster())
        return;
    if (session.asLabFiles() == m_savedFiles)
        return removeDraft();
    if (!m_draft)
        m_draft = std::make_unique<DraftFile>(DraftFile::Kind::Cluster);
    m_failures.check(m_draft->write(capture(session)));
}

void ConsoleCluster::removeDraft()
{
    if (const auto draft = std::exchange(m_draft, nullptr))
        draft->remove();
}

std::string ConsoleCluster::discardChanges()
{
    removeDraft();
    if (m_savedFolder.empty() && !m_project.empty())
        return openAsCluster({m_project}).value_or(m_origin);
    return m_savedFolder.empty() ? m_origin : m_savedFolder;
}

CommandResponse ConsoleCluster::save(const lab::Session& session, const std::string& arguments)
{
    const auto [firstWord, rest] = splitFirstWord(arguments);
    const bool replaces = firstWord == "--replace";
    const auto named = replaces ? rest : arguments;
    const auto folder = named.empty() ? m_savedFolder : named;
    if (!m_project.empty() && (folder.empty() || isSameFolder(folder, m_project))) {
        ExportRequest request;
        request.allowReplacing();
        return exportTo(session, request, nullptr, m_project);
    }
    if (folder.empty())
        return rejectCommand("Name a folder: save FOLDER.");
    HALAB_TRY(recoverInterruptedWrite(folder));
    const auto machine = makeMachineHost();
    Disk& disk = machine->host().disk();
    const auto files = convert::labFilesToSave(disk, session.exercise().folder, session.asLabFiles());
    std::string response = "Saved to " + folder + ".";
    if (m_savedFolder.empty() || canonicalFolder(folder) != m_savedFolder) {
        if (disk.exists(folder + "/lab.yaml"))
            return rejectCommand(folder + " already contains a lab. Choose another folder.");
        for (const auto& [path, text] : files)
            if (disk.exists(folder + "/" + path))
                return rejectCommand(
                    folder + "/" + path + " already exists and will not be overwritten. Choose an empty folder.");
    } else if (const auto foreign = findForeignFiles(folder, files, m_savedDigests); !foreign.empty()) {
        if (!replaces)
            return rejectCommand("Changed outside this run: " + joined(foreign, ", ", [](const auto& file) {
                return file.first;
            }) + ". Choose another folder, or type save --replace, which keeps a copy of these files.");
        const auto backup = writeBackup(folder, foreign);
        if (!backup)
            return rejectCommand(backup.error().toString() + ".");
        response += " The replaced files are in " + folder + '/' + *backup + ".";
    }
    const auto written = convert::writeCluster(disk, folder, {.files = files, .notes = {}});
    if (!written)
        return rejectCommand(written.error().toString() + ".");
    setSavedFolder(folder);
    m_savedFiles = session.asLabFiles();
    removeDraft();
    return response;
}

CommandResponse ConsoleCluster::exportTo(const lab::Session& session, const ExportRequest& request,
    const exports::ExportTarget* target, const std::string& folder)
{
    const std::string& labFolder = session.exercise().folder;
    const bool isProject = isSameFolder(folder, m_project);
    auto inputs = listImportedPaths(labFolder);
    inputs.push_back(labFolder);
    if (const auto status = checkIsNoInput(folder, inputs); !status && !isProject)
        return rejectCommand(status.error().toString() + ".");
    const deploy::Deployment cluster = convert::makeDesignDeployment(session.designState({}).design, labFolder);
    const auto nameInput = [&](deploy::Deployment deployment) {
        return ExportInput{.deployment = std::move(deployment),
            .name = nameOfExportInput(m_savedFolder.empty() ? inputs.front() : m_savedFolder)};
    };
    const auto input = m_project.empty()
        ? convert::restoreImportedSettings(makeMachineHost()->host().disk(), labFolder, cluster).transform(nameInput)
        : makeProjectInput(m_project, m_projectFiles, cluster);
    const auto written = input ? request.write(*input, target, folder) : std::unexpected(input.error());
    if (!written)
        return rejectCommand(written.error().toString() + ".");
    if (isProject)
        m_projectFiles = session.asLabFiles();
    if (isProject && m_savedFolder.empty()) {
        m_savedFiles = m_projectFiles;
        removeDraft();
    }
    std::string out = "Exported " + std::to_string(written->writtenCount) + " files to " + folder + ".";
    for (const auto* lines : {&written->warnings, &written->summary})
        for (const std::string& line : *lines)
            out += "\n" + line;
    return written->hasOpenLosses || !written->exported.newErrors.empty() ? rejectCommand(out) : CommandResponse(out);
}

std::string ConsoleCluster::offerDraft()
{
    m_offeredDraft.reset();
    if (m_origin.empty())
        return {};
    for (auto& draft : DraftFile::findAbandoned(DraftFile::Kind::Cluster)) {
        const auto origin = draftText(*draft, draftOriginField);
        if (origin.empty() || (origin != m_origin && draftText(*draft, cluster_record::savedFolderField) != m_origin))
            continue;
        m_offeredDraft = std::move(draft);
        return formatText(I18n::tr("This cluster has unsaved changes from %1. `draft restore` continues with them, and "
                                   "`draft discard` deletes them."),
            {m_offeredDraft->writtenAt().toString(QStringLiteral("yyyy-MM-dd HH:mm")).toStdString()});
    }
    return {};
}

Status ConsoleCluster::claimOfferedDraft()
{
    if (!m_offeredDraft)
        return rejectCommand("This cluster has no draft from an earlier run.");
    return m_offeredDraft->claim();
}

CommandResponse ConsoleCluster::discardOfferedDraft()
{
    HALAB_TRY(claimOfferedDraft());
    m_offeredDraft->remove();
    return trimSpace("The draft is deleted. " + offerDraft());
}

Result<std::string> ConsoleCluster::restoreOfferedDraft()
{
    HALAB_TRY(claimOfferedDraft());
    const auto files = cluster_record::filesOf(m_offeredDraft->record());
    if (files.empty())
        return rejectCommand("This draft is damaged, and cannot be restored.");
    auto folder = TemporaryLabFolder::makeWith(files);
    HALAB_TRY(folder);
    m_restoredFolder = std::move(*folder);
    m_draft = std::move(m_offeredDraft); // a draft of this run's own changes stays on the disk
    m_savedFolder = canonicalFolder(draftText(*m_draft, cluster_record::savedFolderField));
    m_savedDigests = m_draft->record().value(cluster_record::savedDigestsField).toVariant().toStringList();
    m_project = draftText(*m_draft, cluster_record::projectField);
    m_projectFiles = cluster_record::filesOf(m_draft->record(), cluster_record::projectFilesField);
    m_savedFiles.clear();
    m_isRestoring = true;
    return m_restoredFolder->path().toStdString();
}

void ConsoleCluster::restoreEdits(lab::Session& session)
{
    if (!std::exchange(m_isRestoring, false))
        return;
    const auto edits = m_draft->record().value(cluster_record::editsField).toMap();
    for (const auto& name : edits.keys()) {
        const auto node = name.toString().toStdString();
        const auto texts = edits.value(name).toMap().value(cluster_record::sentFilesField).toMap();
        bool isEdited = false;
        for (const auto& file : session.settings(node).files) {
            const auto saved = texts.value(QString::fromStdString(file.path));
            const auto text = saved.toString().toStdString();
            if (!saved.isString() || text == file.text)
                continue;
            isEdited = true;
            (void)session.perform( // the node has accepted the same text before
                {.fault = "config.set", .node = node, .otherNode = {}, .file = file.path, .text = text},
                lab::Actor::Student);
        }
        if (isEdited) // a node that cannot reload keeps the file for its next start
            (void)session.perform({.fault = "reload", .node = node, .otherNode = {}}, lab::Actor::Student);
    }
}

} // namespace halab::app
