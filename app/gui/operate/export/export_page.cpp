#include "gui/operate/export/export_page.h"

#include "analysis/cluster/pictured_export.h"
#include "common/export_folder.h"
#include "gui/kit/platform/abilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/export/export_questions.h"
#include "gui/operate/export/export_trial.h"
#include "gui/operate/export/pair_list.h"
#include "gui/operate/export/proof_list.h"
#include "gui/operate/export/reasoned_text.h"

#include <QLineEdit>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

QString summary(const deploy::WrittenFile& file) { return QString::fromStdString(deploy::changesOf(file)); }

/// Returns the rows of the file list: top-level files first, then the others grouped by folder.
QList<PairList::Row> rowsOf(const deploy::Export& what)
{
    QList<PairList::Row> top, below;
    QString folder;
    for (const auto& file : what.files) {
        const auto path = shownLine(file.path);
        const auto slash = path.lastIndexOf(u'/');
        if (slash < 0) {
            top.append({.id = path, .text = path, .more = summary(file)});
            continue;
        }
        if (path.left(slash) != folder) {
            folder = path.left(slash);
            below.append({.id = {}, .text = folder, .more = {}});
        }
        below.append({.id = path, .text = path.mid(slash + 1), .more = summary(file), .depth = 1});
    }
    return top + below;
}

} // namespace

bool ExportPage::begin(const QString& title, Result<deploy::Deployment> deployment)
{
    if (!deployment) {
        tell(this, shownText(deployment.error().toString()));
        return false;
    }
    m_deployment = std::move(*deployment);
    m_questions->setMachineCount(int(deploy::machinesNeeded(m_deployment)));
    m_about->setText(tr("%1, with its current files and flags. Stopped nodes are exported too, silences are not.")
                         .arg(shownLine(title)));
    m_open->hide();
    make();
    return true;
}

void ExportPage::make()
{
    auto made = deploy::picturedExport(m_deployment, m_questions->target(), m_questions->answers());
    m_trial->end();
    m_wantedFolder.clear();
    m_save->setEnabled(made.has_value() && m_questions->areUsable());
    if (!made) {
        m_export = {};
        m_files->show({});
        m_text->show({}, {}, true);
        m_proofs->show({});
        m_questions->complain({});
        m_checked->setText(shownText(made.error().toString()));
        m_notes->setText(m_checked->text());
        m_notes->show();
        m_fileName->clear();
        m_fileCount->clear();
        return;
    }
    m_export = std::move(*made);
    // don't start a trial after every keystroke
    m_trial->prepare(m_export, qobject_cast<QLineEdit*>(focusWidget()) != nullptr);
    m_files->show(rowsOf(m_export));
    showFile();
    showExport();
}

void ExportPage::takeTried(const deploy::Export& tried)
{
    m_export = tried;
    showExport();
    if (m_files->current() == QStringLiteral("README.md"))
        showFile();
    if (const auto folder = std::exchange(m_wantedFolder, {}); !folder.isEmpty())
        save(folder);
}

void ExportPage::showExport()
{
    const int count = int(m_export.files.size());
    m_save->setText(tr("Save %1 files…").arg(count));
    m_fileCount->setText(tr("%1 files will be written").arg(count));
    m_proofs->show(m_export.proofs);

    QString aboutReceiver;
    QStringList said;
    int errors = 0;
    for (const auto& finding : m_export.findings) {
        errors += finding.severity == deploy::lint::Severity::Error ? 1 : 0;
        said << shownText(finding.message);
        if (finding.rule == "lab-receiver-left")
            aboutReceiver = said.back();
    }
    for (const auto& one : m_export.leftOut)
        said << tr("Left out: %1").arg(shownText(one));
    for (const auto& one : m_export.changed)
        said << tr("Changed: %1").arg(shownText(one));
    m_questions->complain(aboutReceiver);
    QStringList held, doubts;
    for (const auto& outcome : m_export.outcomes)
        (outcome.verdict == deploy::Outcome::Verdict::Held ? held : doubts) << shownText(deploy::sentenceOf(outcome));
    said = doubts + said;
    m_notes->setText((said + held).join(QStringLiteral("\n\n")));
    m_notes->setVisible(!m_notes->text().isEmpty());
    said.prepend(isTried() ? tr("%1 of %2 promises held in the trial").arg(held.size()).arg(m_export.outcomes.size())
                           : tr("The files are tried before they are saved"));
    said.prepend(errors == 0 ? tr("No errors found") : tr("Errors found: %1").arg(errors));
    m_checked->setText(said.join(QStringLiteral("  ·  ")));
}

void ExportPage::showFile()
{
    const auto* file = m_export.file(m_files->current().toStdString());
    if (!file)
        return;
    m_fileName->setText(QStringLiteral("%1 — %2").arg(shownLine(file->path), summary(*file)));
    m_text->show(shownLine(file->path), file->lines, file->isNew);
}

void ExportPage::focusFirst()
{
    if (m_left->isVisible())
        m_questions->targets()->setFocus();
    else
        m_text->setFocus();
}

void ExportPage::chooseFolder()
{
    chooseNewFolder(this,
        {.title = tr("Choose an empty folder for %1 files").arg(m_export.files.size()),
            .place = QStringLiteral("halab-export")},
        [this](const QString& folder) { save(folder); });
}

void ExportPage::save(const QString& folder)
{
    const auto path = folder.toStdString();
    if (!isTried() && stateOfFolder(path) != FolderState::Taken) {
        m_wantedFolder = folder;
        return m_trial->begin();
    }
    const auto write = [this, folder, path](bool mayReplace) {
        const auto saved = saveExport(m_export, path, mayReplace);
        if (!saved)
            return tell(this, shownText(saved.error().toString()));
        handOver(folder);
        if (!can(Ability::Folders))
            return tell(this, tr("The files are in your downloads, as one .zip."));
        m_open->setProperty("folder", folder);
        m_open->setText(tr("Saved. Open the folder"));
        m_open->show();
        m_open->setFocus();
    };
    switch (stateOfFolder(path)) {
    case FolderState::Free:
        return write(false);
    case FolderState::HoldsExport:
        return ask(this, tr("Replace the older export?"),
            tr("%1 already contains an export. HA Lab replaces its files and keeps all others.").arg(shownLine(folder)),
            tr("Replace"), [write] { write(true); });
    case FolderState::Taken:
        return tell(this, tr("%1 already contains other files. Choose an empty folder.").arg(shownLine(folder)));
    }
}

} // namespace halab::app
