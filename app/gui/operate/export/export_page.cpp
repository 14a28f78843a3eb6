#include "gui/operate/export/export_page.h"

#include "base/i18n.h"
#include "base/text.h"
#include "common/export_folder.h"
#include "common/output_file.h"
#include "convert/export_with_diagram.h"
#include "convert/server_node.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/export/annotated_file_view.h"
#include "gui/operate/export/export_settings_form.h"
#include "gui/operate/export/export_summary_view.h"
#include "gui/operate/export/export_trial.h"
#include "gui/operate/export/pair_list.h"
#include "gui/operate/export/verification_list.h"

#include <QLineEdit>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <set>
#include <utility>

namespace halab::app {

namespace {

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
    m_deployment = std::move(*deployment);
    m_existingReleases = {};
    m_settingsForm->setMachines(exports::listExportedMachines(m_deployment));
    std::set<std::string> machines;
    for (const auto& server : m_deployment.servers)
        machines.insert(server.placement.machine);
    machines.erase(std::string());
    m_settingsForm->suggestTarget(
        machines.size() > 1 ? QStringLiteral("compose-two-machines") : QStringLiteral("compose"));
    m_subtitle->setText(tr("%1, with its current files and flags. Stopped nodes are exported too, silences are not.")
                            .arg(sanitizeLine(title)));
    regenerate();
    return true;
}

void ExportPage::regenerate()
{
    exports::ExportOptions options = m_settingsForm->answers();
    options.existingReleases = m_existingReleases;
    auto generated = convert::exportWithDiagram(m_deployment, m_settingsForm->target(), options);
    m_trial->cancel();
    m_pendingSaveFolder.clear();
    m_saveButton->setEnabled(generated.has_value() && m_settingsForm->isValid());
    if (!generated) {
        m_export = {};
        m_files->show({});
        m_fileView->show({}, {}, true);
        m_verificationList->show(m_export);
        m_settingsForm->showErrors(m_export);
        m_statusLabel->clear();
        m_summary->setLines({{exports::ExportSummaryLine::Tone::Error, generated.error().toString()}});
        m_fileName->clear();
        m_fileCount->clear();
        return;
    }
    m_export = std::move(*generated);
    // don't start a trial after every keystroke
    m_trial->prepare(m_export, qobject_cast<QLineEdit*>(focusWidget()) != nullptr);
    m_files->show(exportFileRows(m_export));
    showFile();
    showSummary();
}

void ExportPage::onTrialFinished(const exports::ExportResult& result)
{
    m_export = result;
    showSummary();
    if (m_files->currentId().endsWith(QStringLiteral(".md")))
        showFile();
    if (const auto folder = std::exchange(m_pendingSaveFolder, {}); !folder.isEmpty())
        save(folder);
}

void ExportPage::showSummary()
{
    const int count = int(m_export.files.size());
    m_saveButton->setText(tr("Save %1 files…").arg(count));
    m_fileCount->setText(tr("%1 files will be written").arg(count));
    m_verificationList->show(m_export);
    m_settingsForm->showErrors(m_export);
    m_summary->setLines(exports::summarizeExport(m_export));
    m_statusLabel->setText(
        isTrialFinished() ? tr("Next: save the files.") : tr("The files are tried before they are saved"));
    m_openFolderButton->hide();
}

void ExportPage::showFile()
{
    const auto* file = m_export.file(m_files->currentId().toStdString());
    if (!file)
        return;
    m_fileName->setText(QStringLiteral("%1 — %2").arg(sanitizeLine(file->path), fileChangeSummary(*file)));
    m_fileView->show(sanitizeLine(file->path), file->lines, file->isGenerated);
}

void ExportPage::focusFirst()
{
    if (m_settingsPane->isVisible())
        m_settingsForm->targets()->setFocus();
    else
        m_fileView->setFocus();
}

void ExportPage::chooseFolder()
{
    const auto choose = [this] {
        chooseNewFolder(this,
            {.title = tr("Choose an empty folder for %1 files").arg(m_export.files.size()),
                .initialPath = QStringLiteral("halab-export")},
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
    if (const auto status = checkIsNoInput(path, m_inputPaths); !status)
        return showMessageBox(this, sanitizeText(status.error().toString()));
    if (const auto releases = readExportedReleases(path); std::exchange(m_existingReleases, releases) != releases) {
        const bool hadLosses = m_export.alertVerdicts.hasLosses();
        regenerate(); // so that the export in that folder is not downgraded
        if (m_export.files.empty() || (!hadLosses && m_export.alertVerdicts.hasLosses()))
            return showMessageBox(this,
                tr("The export in %1 has a newer release, with which alerts are lost. Choose a release, or save again.")
                    .arg(sanitizeLine(folder)));
    }
    if (!isTrialFinished() && exportFolderState(path) != ExportFolderState::Occupied) {
        m_pendingSaveFolder = folder;
        return m_trial->start();
    }
    const auto write = [this, folder, path](bool mayReplace) {
        const auto saved = saveExport(m_export, path, mayReplace);
        if (!saved)
            return showMessageBox(this, sanitizeText(saved.error().toString()));
        deliverSavedFile(folder);
        m_statusLabel->setText(sanitizeText(exports::describeNextStep(m_export, "README.md")));
        if (!hasCapability(Capability::Folders))
            return showMessageBox(this, tr("The files are in your downloads, as one .zip."));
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
    };
    switch (exportFolderState(path)) {
    case ExportFolderState::Free:
        return write(false);
    case ExportFolderState::HoldsExport:
        return askConfirmation(this, tr("Replace the older export?"),
            tr("%1 already contains an export. HA Lab replaces its own files. Your edits are kept or backed up.")
                .arg(sanitizeLine(folder)),
            tr("Replace"), [write] { write(true); });
    case ExportFolderState::Occupied:
        return showMessageBox(
            this, tr("%1 already contains other files. Choose an empty folder.").arg(sanitizeLine(folder)));
    }
}

} // namespace halab::app
