#include "gui/shell/clusters/own_clusters.h"

#include "base/text.h"
#include "common/output_folder.h"
#include "convert/cluster.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/own_files.h"
#include "gui/operate/cluster/recent_clusters.h"
#include "gui/shell/opening/lab_consent.h"
#include "gui/shell/opening/temporary_lab_folder.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>
#include <QSettings>
#include <QStandardPaths>

#include <algorithm>
#include <set>

namespace halab::app {

namespace {

struct ClustersText {
    Q_DECLARE_TR_FUNCTIONS(OwnClusters)
};

/// Marks a saved cluster as approved, so that its author gets no consent dialog when opening it. Grants no network
/// access beyond the lab.
void recordConsent(const QString& folder, const Disk& disk)
{
    const auto saved = lab::loadExercise(disk, folder.toStdString());
    for (const auto& timing : saved ? saved->timings : std::vector<std::string>())
        if (const auto exercise = lab::loadExercise(disk, folder.toStdString(), timing))
            LabConsent(*exercise).save(Reach::Lab);
}

QString digestOf(const std::string& text)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(QByteArrayView(text), QCryptographicHash::Sha256).toHex().left(16));
}

/// Returns the settings key for the digests of the files that HA Lab last read from or wrote to `folder`.
QString writtenFilesKey(const QString& folder)
{
    return QStringLiteral("writtenFiles/") + digestOf(QDir(folder).canonicalPath().toStdString());
}

void writeCluster(const QString& folder, const OwnClusters::Files& files, QWidget* window,
    const OwnClusters::SavedCallback& onSaved, bool isQuiet)
{
    const auto machine = makeMachineHost();
    const auto written =
        convert::writeCluster(machine->host().disk(), folder.toStdString(), {.files = files, .notes = {}});
    if (!written)
        return app::showMessageBox(
            window, ClustersText::tr("Not saved: %1").arg(sanitizeText(written.error().toString())));
    recordConsent(folder, machine->host().disk());
    RecentClusters::rememberFolder(folder);
    deliverSavedFile(folder);
    syncStorage();
    onSaved(folder);
    if (isQuiet)
        return;
    if (!hasCapability(Capability::Folders))
        return app::showMessageBox(window,
            ClustersText::tr("The cluster is in your downloads, as one .zip, and in the list of recent clusters."));
    app::showMessageBox(window,
        ClustersText::tr("The cluster is saved in the folder “%1”. Open it again from the list of recent clusters, or "
                         "with: halab %2")
            .arg(sanitizeLine(QFileInfo(folder).fileName()), sanitizeLine(folder)));
}

/// Returns the present texts of the files that saving would replace, unless their digest is among `digests`.
OwnClusters::Files findForeignFiles(const QString& folder, const OwnClusters::Files& files, const QStringList& digests)
{
    const auto machine = makeMachineHost();
    OwnClusters::Files out;
    for (const auto& [path, text] : files)
        if (auto existing = machine->host().disk().read(folder.toStdString() + '/' + path);
            existing && *existing != text && !digests.contains(digestOf(path + *existing)))
            out[path] = std::move(*existing);
    return out;
}

/// Returns false, after telling the user, if the backup cannot be written.
bool backUpForeignFiles(const QString& folder, const OwnClusters::Files& foreign, QWidget* window)
{
    const auto backup = writeBackup(folder.toStdString(), foreign);
    if (!backup)
        showMessageBox(window, ClustersText::tr("Not saved: %1").arg(sanitizeText(backup.error().toString())));
    return backup.has_value();
}

} // namespace

OwnClusters::OwnClusters() { TemporaryLabFolder::removeLeftovers(); }
OwnClusters::~OwnClusters() = default;

Result<std::string> OwnClusters::writeToTemporaryFolder(const Files& files)
{
    auto folder = TemporaryLabFolder::make();
    HALAB_TRY(folder);
    const auto path = (*folder)->path().toStdString();
    const auto machine = makeMachineHost();
    HALAB_TRY(convert::writeCluster(machine->host().disk(), path, {.files = files, .notes = {}}));
    m_folder = std::move(*folder);
    return path;
}

void OwnClusters::save(const Files& files, QWidget* window, const OwnClusters::SavedCallback& onSaved, bool isQuiet)
{
    chooseNewFolder(window,
        {.title = ClustersText::tr("Choose an empty folder for this cluster"),
            .initialPath = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
                QStringLiteral("/halab/saved/cluster")},
        [=](const QString& folder) { saveTo(folder, files, window, onSaved, isQuiet); });
}

QStringList OwnClusters::recordDigests(const QString& folder)
{
    if (folder.isEmpty())
        return {};
    const auto machine = makeMachineHost();
    const Disk& disk = machine->host().disk();
    std::set<std::string> paths{"lab.yaml"};
    for (const lab::NodeSpec& node : lab::loadNodes(disk, folder.toStdString()).value_or(std::vector<lab::NodeSpec>()))
        for (const auto& source : node.sources)
            paths.insert(source.second);
    QStringList out;
    for (const std::string& path : paths)
        if (const auto text = disk.read(folder.toStdString() + '/' + path))
            out << digestOf(path + *text);
    QSettings().setValue(writtenFilesKey(folder), out);
    return out;
}

QStringList OwnClusters::recallDigests(const QString& folder)
{
    return QSettings().value(writtenFilesKey(folder)).toStringList();
}

void OwnClusters::saveInPlace(const QString& folder, const QStringList& digests, const Files& files, QWidget* window,
    const SavedCallback& onSaved)
{
    const auto save = [=] {
        if (backUpForeignFiles(folder, findForeignFiles(folder, files, digests), window))
            writeCluster(folder, files, window, onSaved, true);
    };
    const Files foreign = findForeignFiles(folder, files, digests);
    if (foreign.empty())
        return save();
    askConfirmation(window, ClustersText::tr("Replace what was changed elsewhere?"),
        ClustersText::tr("Changed outside this window: %1. Saving replaces these changes, and keeps a copy in %2.")
            .arg(sanitizeLine(joined(foreign, ", ", [](const auto& file) { return file.first; })),
                sanitizeLine(folder.toStdString() + '/' + std::string(outputBackupName))),
        ClustersText::tr("Replace"), save);
}

void OwnClusters::saveTo(
    const QString& folder, const Files& files, QWidget* window, const OwnClusters::SavedCallback& onSaved, bool isQuiet)
{
    const QDir dir(folder);
    if (!dir.exists() || dir.isEmpty(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot))
        return writeCluster(folder, files, window, onSaved, isQuiet);
    if (labFolderOf(folder).isEmpty())
        return showMessageBox(window,
            ClustersText::tr("%1 already contains other files. Choose an empty folder.").arg(sanitizeLine(folder)));
    askConfirmation(window, ClustersText::tr("Replace the lab in this folder?"),
        ClustersText::tr("%1 already contains a lab. Saving replaces its lab.yaml and its configuration files.")
            .arg(sanitizeLine(folder)),
        ClustersText::tr("Replace"), [=] {
            if (backUpForeignFiles(folder, findForeignFiles(folder, files, {}), window))
                writeCluster(folder, files, window, onSaved, isQuiet);
        });
}

} // namespace halab::app
