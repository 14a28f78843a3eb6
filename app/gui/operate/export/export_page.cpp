#include "gui/operate/export/export_page.h"

#include "base/i18n.h"
#include "base/text.h"
#include "common/output/audience.h"
#include "common/output/export_folder.h"
#include "common/output/output_file.h"
#include "convert/server_node.h"
#include "export/configuration/sample_jobs.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/operate/export/annotated_file_view.h"
#include "gui/operate/export/export_generator.h"
#include "gui/operate/export/export_overview.h"
#include "gui/operate/export/export_settings_form.h"
#include "gui/operate/export/export_summary_view.h"
#include "gui/operate/export/export_trial.h"
#include "gui/operate/export/pair_list.h"

#include <QFileInfo>
#include <QPushButton>
#include <QSettings>
#include <QToolButton>

#include <algorithm>
#include <set>
#include <utility>

namespace halab::app {

namespace {

const QString lastExportFolderKey = QStringLiteral("export/folder");

QString fileChangeSummary(const exports::ExportedFile& file)
{
    return QString::fromStdString(exports::summarizeChanges(file));
}

/// Returns the rows of the file list: top-level files first, then the others grouped by folder.
QList<PairList::Row> exportFileRows(const exports::ExportResult& exported)
{
    QList<PairList::Row> top, nested;
    QString folder;
    for (const auto& file : exported.files) {
        const auto path = sanitizeLine(file.path);
        const auto slash = path.lastIndexOf(u'/');
        if (slash < 0) {
            top.append({.id = path, .text = path, .detail = fileChangeSummary(file)});
            continue;
        }
        if (path.left(slash) != folder) {
            folder = path.left(slash);
            nested.append({.id = {}, .text = folder, .detail = {}});
        }
        nested.append({.id = path, .text = path.mid(slash + 1), .detail = fileChangeSummary(file), .depth = 1});
    }
    // The first row is shown first, which .gitignore does not deserve.
    std::stable_partition(top.begin(), top.end(), [](const PairList::Row& row) { return !row.id.startsWith(u'.'); });
    return top + nested;
}

} // namespace

bool ExportPage::showDeployment(const QString& title, Result<deploy::Deployment> deployment)
{
    if (!deployment) {
        showMessageBox(this, sanitizeText(deployment.error().toString()));
        return false;
    }
    m_deployment = std::make_shared<const deploy::Deployment>(std::move(*deployment));
    m_existingReleases = {};
    m_settingsForm->setMachines(exports::listExportedMachines(*m_deployment));
    m_settingsForm->setSampleTargets(exports::findSampleTargets(*m_deployment).addresses);
    std::set<std::string> machines;
    for (const auto& server : m_deployment->servers)
        machines.insert(server.placement.machine);
    machines.erase(std::string());
    m_settingsForm->suggestTarget(
        machines.size() > 1 ? QStringLiteral("compose-two-machines") : QStringLiteral("compose"));
    m_subtitle->setText(tr("%1, with its current files and flags. Stopped nodes are exported too, silences are not.")
                            .arg(sanitizeLine(title)));
    m_export = {};
    m_pendingSave = {};
    showExport();
    m_overview->summary()->setMessage(
        tr("Generating the files…").toStdString(), exports::ExportSummaryLine::Tone::Plain);
    regenerate(false);
    return true;
}

bool ExportPage::isUpToDate() const { return !m_generator->isBusy(); }

void ExportPage::regenerate(bool isTyped)
{
    exports::ExportOptions options = m_settingsForm->answers();
    options.existingReleases = m_existingReleases;
    m_generator->request({m_deployment, &m_settingsForm->target(), std::move(options)}, isTyped);
    m_trial->cancel();
    m_isTried = false;
    m_saveButton->setEnabled(m_settingsForm->isValid());
    m_settingsForm->showErrors(m_export);
    m_overview->setSavedFolder({});
    m_openFolderButton->hide();
    m_statusLabel->setText(tr("Generating the files…"));
    if (std::exchange(m_pendingSave, {}))
        showMessageBox(this, tr("The files were not saved, because you changed a setting meanwhile. Save them again."));
}

void ExportPage::onGenerated(const Result<exports::ExportResult>& generated)
{
    m_export = generated.value_or(exports::ExportResult());
    m_saveButton->setEnabled(generated.has_value() && m_settingsForm->isValid());
    showExport();
    if (generated) {
        m_trial->prepare(m_export);
    } else {
        m_statusLabel->clear();
        m_overview->summary()->setMessage(generated.error().toString(), exports::ExportSummaryLine::Tone::Error);
    }
    resumeSaving();
}

void ExportPage::onTrialFinished(const exports::ExportResult& result)
{
    m_export = result;
    m_isTried = true;
    showExport();
    resumeSaving();
}

void ExportPage::resumeSaving()
{
    if (const auto proceed = std::exchange(m_pendingSave, {}))
        proceed();
}

void ExportPage::showExport()
{
    m_saveButton->setText(m_export.files.empty() ? tr("Save") : tr("Save %1 files…").arg(m_export.files.size()));
    m_overview->summary()->setExport(m_export, m_isTried);
    m_overview->setExport(m_export);
    m_settingsForm->showErrors(m_export);
    m_files->show(exportFileRows(m_export));
    showFile();
    const QString next =
        m_settingsForm->isValid() ? tr("Next: save the files.") : tr("Next: correct the setting that is marked red.");
    m_statusLabel->setText(m_isTried ? next : tr("The files are tried before they are saved"));
}

void ExportPage::showFile()
{
    if (m_filesPane->isHidden()) // Laying out a long file is slow.
        return;
    const auto* file = m_export.file(m_files->currentId().toStdString());
    if (!file) {
        m_fileName->clear();
        return m_fileView->show({}, {}, true);
    }
    const QString path = sanitizeLine(file->path);
    m_fileName->setText(QStringLiteral("%1 — %2").arg(path, fileChangeSummary(*file)));
    if (m_fileView->accessibleName() != path || m_fileView->text().toStdString() != deploy::textOf(file->lines))
        m_fileView->show(path, file->lines, file->isGenerated); // which scrolls to the top
}

void ExportPage::chooseFolder()
{
    if (!isUpToDate()) {
        m_pendingSave = [this] {
            if (isVisible() && m_saveButton->isEnabled())
                chooseFolder();
        };
        return;
    }
    const auto choose = [this] {
        chooseNewFolder(this,
            {.title = tr("Choose an empty folder for %1 files").arg(m_export.files.size()),
                .initialPath = QStringLiteral("halab-export"),
                .lastFolder = QSettings().value(lastExportFolderKey).toString()},
            [this](const QString& folder) { save(folder); });
    };
    if (!m_export.alertVerdicts.hasLosses())
        return choose();
    askConfirmation(this, tr("Save an export that loses alerts?"),
        sanitizeText(exports::describeLostAlerts(m_export.alertVerdicts)) + u' ' + tr("REPORT.md says which, and why."),
        tr("Save without them"), choose);
}

void ExportPage::save(const QString& folder)
{
    const auto path = folder.toStdString();
    const auto saveLater = [this, folder] { save(folder); };
    m_pendingSave = {};
    if (const auto status = checkIsNoInput(path, m_inputPaths); !status)
        return showMessageBox(this, sanitizeText(status.error().toString()));
    if (!isUpToDate()) {
        m_pendingSave = saveLater;
        return;
    }
    if (m_export.files.empty() || !m_settingsForm->isValid()) // The page says why.
        return;
    if (const auto recovered = recoverInterruptedWrite(path); !recovered)
        return showMessageBox(this, sanitizeText(recovered.error().toString()));
    if (const auto releases = readExportedReleases(path); std::exchange(m_existingReleases, releases) != releases) {
        regenerate(false); // so that the export in that folder is not downgraded
        m_pendingSave = [this, folder, hadLosses = m_export.alertVerdicts.hasLosses()] {
            if (!m_export.files.empty() && (hadLosses || !m_export.alertVerdicts.hasLosses()))
                return save(folder);
            showMessageBox(this,
                tr("The export in %1 has a newer release, with which alerts are lost. Choose a release, or save again.")
                    .arg(sanitizeLine(folder)));
        };
        return;
    }
    const ExportFolderState state = exportFolderState(path);
    if (!m_isTried && state != ExportFolderState::Occupied) {
        m_pendingSave = saveLater;
        return m_trial->start();
    }
    switch (state) {
    case ExportFolderState::Free:
        return write(folder, false);
    case ExportFolderState::HoldsExport:
        return askConfirmation(this, tr("Replace the older export?"),
            tr("%1 already contains an export. HA Lab replaces its own files. Your edits are kept or backed up.")
                .arg(sanitizeLine(folder)),
            tr("Replace"), [this, folder] { write(folder, true); });
    case ExportFolderState::Occupied:
        return showMessageBox(
            this, tr("%1 already contains other files. Choose an empty folder.").arg(sanitizeLine(folder)));
    }
}

void ExportPage::write(const QString& folder, bool mayReplace)
{
    const auto path = folder.toStdString();
    if (!mayReplace) // A design does not know who could read the files from which it came.
        std::ignore = makePrivateFolder(path); // fails on file systems without modes
    const auto saved = saveExport(m_export, path, mayReplace);
    if (!saved)
        return showMessageBox(this, sanitizeText(saved.error().toString()));
    deliverSavedFile(folder);
    m_statusLabel->setText(sanitizeText(exports::describeNextStep(m_export, "README.md")));
    if (!hasCapability(Capability::Folders))
        return showMessageBox(this, tr("The files are in your downloads, as one .zip."));
    QSettings().setValue(lastExportFolderKey, QFileInfo(folder).absoluteFilePath());
    m_overview->setSavedFolder(folder);
    m_openFolderButton->setProperty("folder", folder);
    m_openFolderButton->setText(tr("Saved. Open the folder"));
    m_openFolderButton->show();
    m_openFolderButton->setFocus();
    auto lines = describePreservedEdits(saved->edits, path);
    if (!saved->leftovers.empty())
        lines.push_back(formatText(I18n::tr("Other files in this folder, which are not part of this export: %1"),
            {convert::joinAbbreviated({saved->leftovers.begin(), saved->leftovers.end()})}));
    if (!lines.empty())
        showMessageBox(this, sanitizeText(joined(lines, "\n")));
}

} // namespace halab::app
