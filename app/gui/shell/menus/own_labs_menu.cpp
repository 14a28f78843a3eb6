#include "gui/shell/menus/own_labs_menu.h"

#include "common/labs/new_lab.h"
#include "common/labs/user_labs.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/course/lab_list.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/opening/lab_opener.h"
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
void copyLabProgress(const QString& from, const QString& to)
{
    if (LabProgress::load(to).score >= 0)
        return;
    QSettings source, target;
    source.beginGroup(QStringLiteral("progress/") + from);
    target.beginGroup(QStringLiteral("progress/") + to);
    for (const auto& key : source.childKeys())
        target.setValue(key, source.value(key));
}

void showOwnLabsFolder()
{
    QDir().mkpath(userLabsFolder());
    QDesktopServices::openUrl(QUrl::fromLocalFile(userLabsFolder()));
}

} // namespace

OwnLabsMenu::OwnLabsMenu(LabController& controller, LabOpener& labs, QWidget* window)
    : QMenu(tr("Your own &labs"), window)
    , m_controller(controller)
    , m_labs(labs)
    , m_window(window)
{
    setObjectName(QStringLiteral("ownLabs"));
    addAction(tr("&New lab…"), this, &OwnLabsMenu::askForName)->setVisible(hasCapability(Capability::Folders));
    m_add = addAction(tr("&Add the open lab"), this, &OwnLabsMenu::addOpenLab);
    m_remove = addMenu(tr("&Remove"));
    addAction(tr("&Show their folder"), this, showOwnLabsFolder)->setVisible(hasCapability(Capability::Programs));
    const auto choose = [this] {
        chooseFolder(m_window, {.title = tr("Choose the folder that holds your labs"), .initialPath = userLabsFolder()},
            [this](const QString& folder) { useFolder(folder); });
    };
    addAction(tr("&Choose another folder…"), this, choose)->setVisible(hasCapability(Capability::Folders));
    addAction(tr("Use the &default folder"), this, [this] {
        useFolder({});
    })->setVisible(hasCapability(Capability::Folders));
    connect(this, &QMenu::aboutToShow, this, &OwnLabsMenu::updateActions);
    connect(&labs, &LabOpener::importRequested, this,
        [this](const QString& folder, const LabOpener::OpenOptions& overrides) {
            add(folder, [this, overrides](const LabInfo& lab) { m_labs.open(lab.id, overrides); });
        });
}

void OwnLabsMenu::updateActions()
{
    const auto openLab = m_labs.list().findByFolder(QString::fromStdString(m_controller.options().labFolder));
    m_add->setEnabled(
        m_labs.isLabOpen() && !m_labs.openLabId().isEmpty() && (!openLab || openLab->origin == LabInfo::Origin::Class));
    m_remove->clear();
    // On a desktop, an own lab's folder may be the only copy of someone's work, so deleting it is left to a file
    // manager.
    for (const auto& lab : m_labs.labs())
        if (lab.origin == LabInfo::Origin::Class ||
            (lab.origin == LabInfo::Origin::Own && !hasCapability(Capability::Folders)))
            m_remove->addAction(sanitizeLabel(lab.title), this, [this, lab] { askToRemove(lab); })
                ->setEnabled(!m_labs.isLabOpen() || lab.id != m_labs.openLabId());
    m_remove->menuAction()->setVisible(!m_remove->isEmpty());
}

void OwnLabsMenu::askForName()
{
    auto* dialog = new QInputDialog(m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("New lab"));
    dialog->setLabelText(tr("Name of the lab, such as first-steps"));
    dialog->setOkButtonText(tr("Write the lab"));
    dialog->setCancelButtonText(tr("Cancel"));
    connect(dialog, &QInputDialog::textValueSelected, this, &OwnLabsMenu::createLab);
    dialog->open();
}

void OwnLabsMenu::createLab(const QString& name)
{
    const auto folder = folderForNewLab(name.trimmed().toStdString());
    if (const auto written = folder.and_then(writeNewLab); !written)
        return showMessageBox(
            m_window, tr("The lab was not written: %1").arg(sanitizeText(written.error().toString())));
    m_labs.list().refresh();
    showMessageBox(m_window,
        tr("The new lab is on the start page. To change it, edit this file:\n%1")
            .arg(sanitizeLine(*folder + "/lab.yaml")));
}

void OwnLabsMenu::addOpenLab()
{
    add(QString::fromStdString(m_controller.options().labFolder), [this, id = m_labs.openLabId()](const LabInfo& lab) {
        copyLabProgress(id, lab.id);
        m_labs.resume(lab.id);
    });
}

void OwnLabsMenu::add(const QString& folder, const AddedCallback& then)
{
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    const auto lab = lab::LabBundle::read(disk, folder.toStdString());
    if (!lab)
        return showMessageBox(m_window, tr("The lab was not added: %1").arg(sanitizeText(lab.error().toString())));
    const auto pathOf = [](const QString& name) { return userLabsFolder() + u'/' + name; };
    const auto name = QString::fromStdString(lab->id());
    auto unusedName = name;
    for (int number = 2; QFileInfo::exists(pathOf(unusedName)); ++number)
        unusedName = name + u'-' + QString::number(number);
    const auto existing = lab::LabBundle::read(disk, pathOf(name).toStdString());
    if (unusedName == name || (existing && existing->digest() == lab->digest()))
        return addAs(name, *lab, then);
    askToChoose(m_window, tr("You already have a lab named “%1”").arg(name),
        tr("Replacing it overwrites its files. Its points and its place in a plan stay."),
        {{QStringLiteral("both"), tr("Keep both"), [this, unusedName, lab, then] { addAs(unusedName, *lab, then); }},
            {QStringLiteral("replace"), tr("Replace"), [this, name, lab, then] { addAs(name, *lab, then); }}},
        tr("Cancel"));
}

void OwnLabsMenu::addAs(const QString& name, const lab::LabBundle& lab, const AddedCallback& then)
{
    if (const auto added = m_labs.list().addOwnLab(name, lab))
        then(*added);
    else
        showMessageBox(m_window, tr("The lab was not added: %1").arg(sanitizeText(added.error().toString())));
}

void OwnLabsMenu::useFolder(const QString& folder)
{
    if (!qEnvironmentVariableIsEmpty(userLabsEnvVariable))
        return showMessageBox(m_window,
            tr("The variable %1 sets the folder of your labs. Start HA Lab without it to choose another one.")
                .arg(QLatin1String(userLabsEnvVariable)));
    if (!folder.isEmpty() && QFileInfo::exists(folder + QStringLiteral("/lab.yaml")))
        return showMessageBox(m_window, tr("%1 is one lab. Choose the folder above it.").arg(sanitizeLine(folder)));
    setUserLabsFolder(folder);
    m_labs.list().refresh();
    showMessageBox(m_window,
        tr("Your own labs are now the folders in %1. Labs found there: %2")
            .arg(sanitizeLine(userLabsFolder()), QString::number(listUserLabs().size())));
}

void OwnLabsMenu::askToRemove(const LabInfo& lab)
{
    askConfirmation(m_window, tr("Remove “%1”?").arg(lab.title),
        tr("This deletes the lab's files here. Your points stay."), tr("Remove lab"), [this, lab] {
            if (const auto removed = m_labs.list().remove(lab); !removed)
                showMessageBox(m_window, sanitizeText(removed.error().toString()));
        });
}

} // namespace halab::app
