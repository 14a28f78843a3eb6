#include "gui/shell/own_labs_menu.h"

#include "common/new_lab.h"
#include "common/own_labs.h"
#include "gui/kit/platform/abilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/learn/course/lab_list.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/lab_opener.h"
#include "host/world.h"
#include "lab/loading/lab_bundle.h"

#include <QDesktopServices>
#include <QDir>
#include <QFileInfo>
#include <QInputDialog>
#include <QSettings>
#include <QUrl>

namespace halab::app {

namespace {

/// Copies the saved progress to a lab's new ID, unless that ID already has progress.
void handProgressOn(const QString& from, const QString& to)
{
    if (LabProgress::load(to).score >= 0)
        return;
    QSettings before, after;
    before.beginGroup(QStringLiteral("progress/") + from);
    after.beginGroup(QStringLiteral("progress/") + to);
    for (const auto& key : before.childKeys())
        after.setValue(key, before.value(key));
}

void showOwnLabsFolder()
{
    QDir().mkpath(ownLabsFolder());
    QDesktopServices::openUrl(QUrl::fromLocalFile(ownLabsFolder()));
}

} // namespace

OwnLabsMenu::OwnLabsMenu(LabController& controller, LabOpener& labs, QWidget* window)
    : QMenu(tr("Your own &labs"), window)
    , m_controller(controller)
    , m_labs(labs)
    , m_window(window)
{
    setObjectName(QStringLiteral("ownLabs"));
    addAction(tr("&New lab…"), this, &OwnLabsMenu::askForName)->setVisible(can(Ability::Folders));
    m_add = addAction(tr("&Add the open lab"), this, &OwnLabsMenu::addOpenLab);
    m_remove = addMenu(tr("&Remove"));
    addAction(tr("&Show their folder"), this, showOwnLabsFolder)->setVisible(can(Ability::Programs));
    const auto choose = [this] {
        chooseFolder(m_window, {.title = tr("Choose the folder that holds your labs"), .place = ownLabsFolder()},
            [this](const QString& folder) { useFolder(folder); });
    };
    addAction(tr("&Choose another folder…"), this, choose)->setVisible(can(Ability::Folders));
    addAction(tr("Use the &default folder"), this, [this] { useFolder({}); })->setVisible(can(Ability::Folders));
    connect(this, &QMenu::aboutToShow, this, &OwnLabsMenu::fit);
    connect(&labs, &LabOpener::keepWanted, this, [this](const QString& folder, const LabOpener::How& how) {
        add(folder, [this, how](const LabInfo& lab) { m_labs.open(lab.id, how); });
    });
}

void OwnLabsMenu::fit()
{
    const auto open = m_labs.list().inFolder(QString::fromStdString(m_controller.options().labFolder));
    m_add->setEnabled(
        m_labs.isLabOpen() && !m_labs.openId().isEmpty() && (!open || open->origin == LabInfo::Origin::Class));
    m_remove->clear();
    // On a desktop, an own lab's folder may be the only copy of someone's work, so deleting it is left to a file
    // manager.
    for (const auto& lab : m_labs.labs())
        if (lab.origin == LabInfo::Origin::Class || (lab.origin == LabInfo::Origin::Own && !can(Ability::Folders)))
            m_remove->addAction(shownName(lab.title), this, [this, lab] { askToRemove(lab); })
                ->setEnabled(!m_labs.isLabOpen() || lab.id != m_labs.openId());
    m_remove->menuAction()->setVisible(!m_remove->isEmpty());
}

void OwnLabsMenu::askForName()
{
    auto* question = new QInputDialog(m_window);
    question->setAttribute(Qt::WA_DeleteOnClose);
    question->setWindowTitle(tr("New lab"));
    question->setLabelText(tr("Name of the lab, such as first-steps"));
    question->setOkButtonText(tr("Write the lab"));
    question->setCancelButtonText(tr("Cancel"));
    connect(question, &QInputDialog::textValueSelected, this, &OwnLabsMenu::write);
    question->open();
}

void OwnLabsMenu::write(const QString& name)
{
    const auto folder = folderForNewLab(name.trimmed().toStdString());
    if (const auto written = folder.and_then(writeNewLab); !written)
        return tell(m_window, tr("The lab was not written: %1").arg(shownText(written.error().toString())));
    m_labs.list().refresh();
    tell(m_window,
        tr("The new lab is on the start page. To change it, edit this file:\n%1")
            .arg(shownLine(*folder + "/lab.yaml")));
}

void OwnLabsMenu::addOpenLab()
{
    add(QString::fromStdString(m_controller.options().labFolder), [this, id = m_labs.openId()](const LabInfo& lab) {
        handProgressOn(id, lab.id);
        m_labs.resume(lab.id);
    });
}

void OwnLabsMenu::add(const QString& folder, const Added& then)
{
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    const auto lab = lab::LabBundle::read(disk, folder.toStdString());
    if (!lab)
        return tell(m_window, tr("The lab was not added: %1").arg(shownText(lab.error().toString())));
    const auto pathOf = [](const QString& name) { return ownLabsFolder() + u'/' + name; };
    const auto name = QString::fromStdString(lab->id());
    auto unused = name;
    for (int number = 2; QFileInfo::exists(pathOf(unused)); ++number)
        unused = name + u'-' + QString::number(number);
    const auto there = lab::LabBundle::read(disk, pathOf(name).toStdString());
    if (unused == name || (there && there->digest() == lab->digest()))
        return addAs(name, *lab, then);
    askWhich(m_window, tr("You already have a lab named “%1”").arg(name),
        tr("Replacing it overwrites its files. Its points and its place in a plan stay."),
        {{QStringLiteral("both"), tr("Keep both"), [this, unused, lab, then] { addAs(unused, *lab, then); }},
            {QStringLiteral("replace"), tr("Replace"), [this, name, lab, then] { addAs(name, *lab, then); }}},
        tr("Cancel"));
}

void OwnLabsMenu::addAs(const QString& name, const lab::LabBundle& lab, const Added& then)
{
    if (const auto added = m_labs.list().addOwn(name, lab))
        then(*added);
    else
        tell(m_window, tr("The lab was not added: %1").arg(shownText(added.error().toString())));
}

void OwnLabsMenu::useFolder(const QString& folder)
{
    if (!qEnvironmentVariableIsEmpty(ownLabsVariable))
        return tell(m_window,
            tr("The variable %1 sets the folder of your labs. Start HA Lab without it to choose another one.")
                .arg(QLatin1String(ownLabsVariable)));
    if (!folder.isEmpty() && QFileInfo::exists(folder + QStringLiteral("/lab.yaml")))
        return tell(m_window, tr("%1 is one lab. Choose the folder above it.").arg(shownLine(folder)));
    keepOwnLabsFolder(folder);
    m_labs.list().refresh();
    tell(m_window,
        tr("Your own labs are now the folders in %1. Labs found there: %2")
            .arg(shownLine(ownLabsFolder()), QString::number(ownLabFolders().size())));
}

void OwnLabsMenu::askToRemove(const LabInfo& lab)
{
    ask(m_window, tr("Remove “%1”?").arg(lab.title), tr("This deletes the lab's files here. Your points stay."),
        tr("Remove lab"), [this, lab] {
            if (const auto removed = m_labs.list().remove(lab); !removed)
                tell(m_window, shownText(removed.error().toString()));
        });
}

} // namespace halab::app
