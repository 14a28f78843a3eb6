#include "gui/shell/clusters/own_clusters.h"

#include "base/text.h"
#include "common/labs/cluster_folder.h"
#include "common/output/output_folder.h"
#include "convert/cluster.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/own_files.h"
#include "gui/operate/cluster/recent_clusters.h"
#include "gui/shell/opening/lab_consent.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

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

void writeCluster(const QString& folder, const cluster_record::Files& files, QWidget* window,
    const ClusterSavedCallback& onSaved, bool isQuiet)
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

/// Returns false, after telling the user, if an interrupted save in `folder` needs their attention.
bool recoverInterruptedSave(const QString& folder, QWidget* window)
{
    const auto recovered = recoverInterruptedWrite(folder.toStdString());
    if (!recovered)
        showMessageBox(window, ClustersText::tr("Not saved: %1").arg(sanitizeText(recovered.error().toString())));
    return recovered.has_value();
}

/// Returns false, after telling the user, if the backup cannot be written.
bool backUpForeignFiles(const QString& folder, const cluster_record::Files& foreign, QWidget* window)
{
    const auto backup = writeBackup(folder.toStdString(), foreign);
    if (!backup)
        showMessageBox(window, ClustersText::tr("Not saved: %1").arg(sanitizeText(backup.error().toString())));
    return backup.has_value();
}

} // namespace

void askToSaveCluster(
    const cluster_record::Files& files, QWidget* window, const ClusterSavedCallback& onSaved, bool isQuiet)
{
    chooseNewFolder(window,
        {.title = ClustersText::tr("Choose an empty folder for this cluster"),
            .initialPath = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
                QStringLiteral("/halab/saved/cluster")},
        [=](const QString& folder) { saveClusterTo(folder, files, window, onSaved, isQuiet); });
}

void saveClusterInPlace(const QString& folder, const QStringList& digests, const cluster_record::Files& files,
    QWidget* window, const ClusterSavedCallback& onSaved)
{
    if (!recoverInterruptedSave(folder, window))
        return;
    const auto save = [=] {
        if (backUpForeignFiles(folder, findForeignFiles(folder.toStdString(), files, digests), window))
            writeCluster(folder, files, window, onSaved, true);
    };
    const cluster_record::Files foreign = findForeignFiles(folder.toStdString(), files, digests);
    if (foreign.empty())
        return save();
    askConfirmation(window, ClustersText::tr("Replace what was changed elsewhere?"),
        ClustersText::tr("Changed outside this window: %1. Saving replaces these changes, and keeps a copy in %2.")
            .arg(sanitizeLine(joined(foreign, ", ", [](const auto& file) { return file.first; })),
                sanitizeLine(folder.toStdString() + '/' + std::string(outputBackupName))),
        ClustersText::tr("Replace"), save);
}

void saveClusterTo(const QString& folder, const cluster_record::Files& files, QWidget* window,
    const ClusterSavedCallback& onSaved, bool isQuiet)
{
    if (!recoverInterruptedSave(folder, window))
        return;
    const QDir dir(folder);
    if (!dir.exists() || dir.isEmpty(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot))
        return writeCluster(folder, files, window, onSaved, isQuiet);
    if (labFolderOf(folder) != folder)
        return showMessageBox(window,
            ClustersText::tr("%1 already contains other files. Choose an empty folder.").arg(sanitizeLine(folder)));
    askConfirmation(window, ClustersText::tr("Replace the lab in this folder?"),
        ClustersText::tr("%1 already contains a lab. Saving replaces its lab.yaml and its configuration files.")
            .arg(sanitizeLine(folder)),
        ClustersText::tr("Replace"), [=] {
            if (backUpForeignFiles(folder, findForeignFiles(folder.toStdString(), files, {}), window))
                writeCluster(folder, files, window, onSaved, isQuiet);
        });
}

} // namespace halab::app
