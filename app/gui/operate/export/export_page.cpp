#include "gui/operate/export/export_page.h"

#include "base/text.h"
#include "common/output/audience.h"
#include "common/output/conflict_report.h"
#include "common/output/output_file.h"
#include "deploy/secrets.h"
#include "export/configuration/sample_jobs.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/operate/export/annotated_file_view.h"
#include "gui/operate/export/export_changes_dialog.h"
#include "gui/operate/export/export_generator.h"
#include "gui/operate/export/export_overview.h"
#include "gui/operate/export/export_settings_form.h"
#include "gui/operate/export/export_summary_view.h"
#include "gui/operate/export/export_trial.h"
#include "gui/operate/export/pair_list.h"

#include <QFileInfo>
#include <QHideEvent>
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
    std::ranges::stable_partition(top, [](const PairList::Row& row) { return !row.id.startsWith(u'.'); });
    return top + nested;
}

} // namespace

bool ExportPage::showDeployment(const QString& title, Result<ExportInput> input)
{
    if (!input) {
        showMessageBox(this, sanitizeText(input.error().toString()));
        return false;
    }
    m_input = std::make_shared<const ExportInput>(std::move(*input));
    const std::string& project = m_input->project;
    m_destination = {.folder = project};
    m_elsewhereButton->setVisible(!project.empty());
    m_settingsForm->setMachines(exports::listExportedMachines(m_input->deployment));
    m_settingsForm->setSampleTargets(exports::findSampleTargets(m_input->deployment).addresses);
    std::set<std::string> machines;
    for (const auto& server : m_input->deployment.servers)
        machines.insert(server.placement.machine);
    machines.erase(std::string());
    m_settingsForm->suggestTarget(
        machines.size() > 1 ? QStringLiteral("compose-two-machines") : QStringLiteral("compose"));
    if (auto folder = holdsExport(project) ? openExportFolder(project) : fail(ErrorKind::NotFound, {})) {
        if (m_input->opened) // its files have the addresses
            folder->settings.givenAddresses.clear();
        m_settingsForm->setAnswers(folder->settings);
    }
    m_subtitle->setText(tr("%1, with its current files and flags. Stopped nodes are exported too, silences are not.")
                            .arg(sanitizeLine(title)));
    m_prepared = {};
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
    m_generator->request({m_input, &m_settingsForm->target(), m_settingsForm->answers(), m_destination}, isTyped);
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

void ExportPage::onGenerated(const Result<PreparedExport>& generated)
{
    m_prepared = generated.value_or(PreparedExport());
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
    const QString project = sanitizeLabel(QFileInfo(QString::fromStdString(m_input->project)).fileName());
    const QString save = m_export.files.empty() ? tr("Save") : tr("Save %1 files…").arg(m_export.files.size());
    m_saveButton->setText(project.isEmpty() ? save : tr("Update %1").arg(project));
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

void ExportPage::chooseFolder(bool prefersProject)
{
    if (!isUpToDate()) {
        m_pendingSave = [this, prefersProject] {
            if (isVisible() && m_saveButton->isEnabled())
                chooseFolder(prefersProject);
        };
        return;
    }
    const auto choose = [this, prefersProject] {
        if (prefersProject && !m_input->project.empty())
            return save(QString::fromStdString(m_input->project));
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
    if (const auto status = checkIsNoInput(path, m_inputPaths); !status && !isSameFolder(path, m_input->project))
        return showMessageBox(this, sanitizeText(status.error().toString()));
    if (!isUpToDate()) {
        m_pendingSave = saveLater;
        return;
    }
    if (m_export.files.empty() || !m_settingsForm->isValid()) // The page says why.
        return;
    if (const auto recovered = recoverInterruptedWrite(path); !recovered)
        return showMessageBox(this, sanitizeText(recovered.error().toString()));
    const ExportFolderState state = exportFolderState(path);
    const std::string earlier = state == ExportFolderState::HoldsExport ? path : std::string();
    if (state == ExportFolderState::Occupied)
        return showMessageBox(
            this, tr("%1 already contains other files. Choose an empty folder.").arg(sanitizeLine(folder)));
    if (earlier != m_destination.folder || earlier.empty() == (m_prepared.earlier != nullptr) ||
        m_prepared.isOutdated()) {
        m_destination = {.folder = earlier};
        regenerate(false); // with the releases and the edits of the export in that folder
        m_pendingSave = [this, folder, hadLosses = m_export.alertVerdicts.hasLosses()] {
            if (hadLosses || !m_export.alertVerdicts.hasLosses())
                return save(folder);
            showMessageBox(this,
                tr("With the releases and the edits of the export in %1, alerts are lost. Read the summary, or save "
                   "again.")
                    .arg(sanitizeLine(folder)));
        };
        return;
    }
    const ExportFolder planned = planExport(m_prepared, path);
    if (const std::string conflicts = describeConflicts(planned); !conflicts.empty())
        return askAboutConflicts(conflicts);
    if (const auto status = checkPlannedExport(m_prepared, planned); !status) {
        forgetConflictChoice();
        return showMessageBox(this, sanitizeText(status.error().toString()));
    }
    if (!m_isTried) {
        m_pendingSave = saveLater;
        return m_trial->start();
    }
    if (m_prepared.earlier && !planned.files.changes().empty())
        return reviewAndWrite(folder, planned);
    write(folder, planned);
}

void ExportPage::hideEvent(QHideEvent* event)
{
    if (!event->spontaneous()) // The user has left the page, and has not just minimized the window.
        m_pendingSave = {};
    QWidget::hideEvent(event);
}

void ExportPage::askAboutConflicts(const std::string& conflicts)
{
    const auto saveWith = [this](ConflictChoice choice) {
        return [this, choice] {
            m_destination.onConflict = choice;
            regenerate(false);
            save(QString::fromStdString(m_destination.folder));
        };
    };
    askToChoose(this, tr("Your edits conflict with the new export"),
        sanitizeText(conflicts) + QStringLiteral("\n\n") +
            tr("Choose the side that wins. You see all changes before anything is written."),
        {{QStringLiteral("keepEdits"), tr("Keep my edits"), saveWith(ConflictChoice::Edits)},
            {QStringLiteral("takeExport"), tr("Take the new export"), saveWith(ConflictChoice::Generated)}},
        tr("Cancel"));
}

void ExportPage::reviewAndWrite(const QString& folder, const ExportFolder& planned)
{
    auto* dialog = new ExportChangesDialog(planned, this);
    connect(dialog, &QDialog::accepted, this, [this, folder, planned] {
        if (isVisible())
            write(folder, planned);
    });
    connect(dialog, &QDialog::rejected, this, &ExportPage::forgetConflictChoice);
    dialog->open();
}

void ExportPage::forgetConflictChoice()
{
    if (std::exchange(m_destination.onConflict, ConflictChoice::Undecided) != ConflictChoice::Undecided)
        regenerate(false);
}

void ExportPage::write(const QString& folder, const ExportFolder& planned)
{
    const auto path = folder.toStdString();
    if (!m_prepared.earlier) // A design does not know who could read the files from which it came.
        std::ignore = makePrivateFolder(path); // fails on file systems without modes
    const auto result = saveExport(m_prepared, planned);
    if (!result) {
        forgetConflictChoice();
        return showMessageBox(this, sanitizeText(result.error().toString()));
    }
    m_destination = {}; // The next save reads the folder again.
    if (m_input->name.empty() && m_input->project.empty() && hasCapability(Capability::Folders)) {
        ExportInput input = *m_input; // It has no name by which the next save could recognize it.
        input.project = path;
        m_input = std::make_shared<const ExportInput>(std::move(input));
        m_elsewhereButton->show();
        showExport();
    }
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
    Q_EMIT saved(folder,
        !m_export.alertVerdicts.hasLosses() && m_export.omissionNotes.empty() &&
            deploy::findSecrets(m_input->deployment).empty());
    if (!result->edits.overruled.empty() || !result->edits.formerNames.empty())
        showMessageBox(window(), sanitizeText(joined(describeSavedExport(*result, path), "\n")));
}

} // namespace halab::app
