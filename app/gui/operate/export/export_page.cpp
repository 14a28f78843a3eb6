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

bool ExportPage::showDeployment(const QString& title, Result<deploy::Deployment> deployment,
    std::map<std::string, std::string> designFiles, const std::string& project)
{
    if (!deployment) {
        showMessageBox(this, sanitizeText(deployment.error().toString()));
        return false;
    }
    m_deployment = std::make_shared<const deploy::Deployment>(std::move(*deployment));
    m_designFiles = std::move(designFiles);
    m_project = project;
    m_destination = {.folder = project, .holdsInput = !project.empty()};
    m_elsewhereButton->setVisible(!project.empty());
    m_settingsForm->setMachines(exports::listExportedMachines(*m_deployment));
    m_settingsForm->setSampleTargets(exports::findSampleTargets(*m_deployment).addresses);
    std::set<std::string> machines;
    for (const auto& server : m_deployment->servers)
        machines.insert(server.placement.machine);
    machines.erase(std::string());
    m_settingsForm->suggestTarget(
        machines.size() > 1 ? QStringLiteral("compose-two-machines") : QStringLiteral("compose"));
    if (const auto settings = readExportSettings(project, *m_deployment))
        m_settingsForm->setAnswers(*settings->target, settings->options);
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
    options.designFiles = m_designFiles;
    m_generator->request({m_deployment, &m_settingsForm->target(), std::move(options), m_destination}, isTyped);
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
    const QString project = sanitizeLabel(QFileInfo(QString::fromStdString(m_project)).fileName());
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
        if (prefersProject && !m_project.empty())
            return save(QString::fromStdString(m_project));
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
    if (const auto status = checkIsNoInput(path, m_inputPaths); !status && !isSameFolder(path, m_project))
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
    if (earlier != m_destination.folder) {
        m_destination = {.folder = earlier, .holdsInput = isSameFolder(path, m_project)};
        regenerate(false); // with the releases and the edits of the export in that folder
        m_pendingSave = [this, folder, hadLosses = m_export.alertVerdicts.hasLosses()] {
            if (!m_export.files.empty() && (hadLosses || !m_export.alertVerdicts.hasLosses()))
                return save(folder);
            showMessageBox(this,
                tr("With the releases and the edits of the export in %1, alerts are lost. Read the summary, or save "
                   "again.")
                    .arg(sanitizeLine(folder)));
        };
        return;
    }
    if (askAboutConflicts())
        return;
    if (!m_isTried && state != ExportFolderState::Occupied) {
        m_pendingSave = saveLater;
        return m_trial->start();
    }
    switch (state) {
    case ExportFolderState::Free:
        return write(folder, false);
    case ExportFolderState::HoldsExport:
        if (m_destination.holdsInput || m_destination.onConflict != ConflictChoice::Undecided)
            return write(folder, true);
        return askConfirmation(this, tr("Replace the older export?"),
            tr("%1 already contains an export. HA Lab replaces its own lines, and keeps your edits.")
                .arg(sanitizeLine(folder)),
            tr("Replace"), [this, folder] { write(folder, true); });
    case ExportFolderState::Occupied:
        return showMessageBox(
            this, tr("%1 already contains other files. Choose an empty folder.").arg(sanitizeLine(folder)));
    }
}

bool ExportPage::askAboutConflicts()
{
    const std::string conflicts = m_destination.folder.empty() ? "" : findExportConflicts(m_export, m_destination);
    if (conflicts.empty())
        return false;
    const auto saveWith = [this](ConflictChoice choice) {
        return [this, choice] {
            m_destination.onConflict = choice;
            regenerate(false);
            save(QString::fromStdString(m_destination.folder));
        };
    };
    askToChoose(this, tr("Your edits conflict with the new export"),
        sanitizeText(conflicts) + QStringLiteral("\n\n") +
            tr("Nothing is written until you choose the lines that win. All other changes of both sides are merged."),
        {{QStringLiteral("keepEdits"), tr("Keep my lines"), saveWith(ConflictChoice::Edits)},
            {QStringLiteral("takeExport"), tr("Take the new lines"), saveWith(ConflictChoice::Generated)}},
        tr("Cancel"));
    return true;
}

void ExportPage::write(const QString& folder, bool mayReplace)
{
    const auto path = folder.toStdString();
    if (!mayReplace) // A design does not know who could read the files from which it came.
        std::ignore = makePrivateFolder(path); // fails on file systems without modes
    const auto saved = saveExport(m_export,
        {.folder = path,
            .onConflict = std::exchange(m_destination.onConflict, ConflictChoice::Undecided),
            .holdsInput = m_destination.holdsInput},
        mayReplace);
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
    const auto isStored = [&](const auto& file) {
        return m_export.projectFiles[std::string(exports::projectDesignFolder) + file.first] == file.second;
    };
    if (const auto design = findDesignInExport(path);
        design && !m_designFiles.empty() && std::ranges::all_of(m_designFiles, isStored))
        Q_EMIT designStored(QString::fromStdString(*design));
    auto lines = describePreservedEdits(saved->edits, path);
    if (!saved->leftovers.empty())
        lines.push_back(formatText(I18n::tr("Other files in this folder, which are not part of this export: %1"),
            {convert::joinAbbreviated({saved->leftovers.begin(), saved->leftovers.end()})}));
    if (!lines.empty())
        showMessageBox(this, sanitizeText(joined(lines, "\n")));
}

} // namespace halab::app
