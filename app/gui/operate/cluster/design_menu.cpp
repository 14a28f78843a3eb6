#include "gui/operate/cluster/design_menu.h"

#include "gui/kit/widgets/text/display_text.h"

#include <QCoreApplication>
#include <QInputDialog>
#include <QMenu>

#include <algorithm>
#include <map>

namespace halab::app {

namespace {

using lab::DesignEdit;

/// Provides tr() for this file. Also creates the menu entries whose labels have a keyboard mnemonic.
struct DesignText {
    Q_DECLARE_TR_FUNCTIONS(DesignText)

public:
    static QAction* addMachineEntry(QMenu& menu) { return menu.addAction(tr("Add a &machine")); }
    static QAction* addZoneEntry(QMenu& menu) { return menu.addAction(tr("Add a &zone")); }
};

/// Makes triggering `entry` call `redesign` with `change`.
void connectRedesignAction(QAction* entry, const DesignEdit& change, const RedesignHandler& redesign)
{
    entry->setObjectName(QString::fromStdString(change.verb + ":" + change.name + ":" + change.to));
    QObject::connect(entry, &QAction::triggered, entry, [change, redesign] { redesign(change); });
}

DesignEdit makeMoveChange(const std::string& name, const std::string& to)
{
    return {.verb = DesignEdit::move, .name = name, .to = to};
}

/// Adds an entry that asks for the new name of the machine or zone `name`, or of the cluster if `name` is empty.
void addRenameEntry(
    QMenu& menu, const std::string& name, const std::string& currentText, const RedesignHandler& redesign)
{
    QWidget* owner = &menu;
    while (qobject_cast<QMenu*>(owner) != nullptr)
        owner = owner->parentWidget();
    auto* entry =
        menu.addAction(sanitizeLabel(name.empty() ? DesignText::tr("Rename the cluster…") : DesignText::tr("Rename…")));
    entry->setObjectName(QString::fromStdString("rename:" + name));
    QObject::connect(entry, &QAction::triggered, entry, [=] { askForNewName(owner, name, currentText, redesign); });
}

void addMachineMenu(
    QMenu& menu, const lab::Snapshot& snapshot, const lab::MachineView& machine, const RedesignHandler& redesign)
{
    auto* submenu = menu.addMenu(sanitizeLabel(sanitizeLine(machine.name)));
    for (const auto& zone : snapshot.site.zones)
        if (zone.name != machine.zone)
            connectRedesignAction(
                submenu->addAction(sanitizeLabel(DesignText::tr("Move to %1").arg(sanitizeLine(zone.name)))),
                makeMoveChange(machine.name, zone.name), redesign);
    if (!machine.zone.empty())
        connectRedesignAction(submenu->addAction(sanitizeLabel(DesignText::tr("Take out of its zone"))),
            makeMoveChange(machine.name, {}), redesign);
    addRenameEntry(*submenu, machine.name, machine.name, redesign);
    const bool isEmpty = !std::ranges::contains(snapshot.nodes, machine.name, &lab::NodeView::machine);
    auto* removal = submenu->addAction(sanitizeLabel(
        isEmpty ? DesignText::tr("Remove the machine") : DesignText::tr("To remove it, move its nodes first")));
    removal->setEnabled(isEmpty);
    connectRedesignAction(removal, {.verb = DesignEdit::remove, .name = machine.name}, redesign);
}

/// Counts the scrape targets. A node that simulates several targets counts once for each address at which it is
/// scraped.
int countTargets(const lab::Snapshot& snapshot)
{
    std::map<std::string_view, int> counts;
    for (const auto& node : snapshot.nodes)
        if (node.kind == lab::NodeKind::Target)
            counts[node.name] = 1;
    for (const auto& link : snapshot.links)
        if (const auto found = counts.find(link.to); found != counts.end())
            found->second = std::max(found->second, link.addressCount);
    int out = 0;
    for (const auto& [name, count] : counts)
        out += count;
    return out;
}

} // namespace

void askForNewName(
    QWidget* parent, const std::string& name, const std::string& currentText, const RedesignHandler& redesign)
{
    auto* dialog = new QInputDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(DesignText::tr("Rename"));
    dialog->setLabelText(DesignText::tr("New name"));
    dialog->setOkButtonText(DesignText::tr("Rename"));
    dialog->setCancelButtonText(DesignText::tr("Cancel"));
    dialog->setTextValue(sanitizeLine(currentText));
    QObject::connect(dialog, &QInputDialog::textValueSelected, dialog, [=](const QString& text) {
        if (const auto newName = text.simplified().toStdString(); newName != currentText)
            redesign({.verb = DesignEdit::rename, .name = name, .to = newName});
    });
    dialog->open();
}

void addMoveMenu(QMenu& menu, const lab::Snapshot& snapshot, const std::string& node, const RedesignHandler& redesign)
{
    const auto* view = snapshot.node(node);
    if (view == nullptr || view->isGuest || (snapshot.site.machines.empty() && snapshot.site.zones.empty()))
        return;
    auto* submenu = menu.addMenu(sanitizeLabel(DesignText::tr("Move to")));
    submenu->setObjectName(QStringLiteral("moveMenu"));
    const auto add = [&](const QString& text, const std::string& to) {
        connectRedesignAction(submenu->addAction(sanitizeLabel(text)), makeMoveChange(node, to), redesign);
    };
    std::string currentZone;
    for (const auto& machine : snapshot.site.machines) {
        const QString name = sanitizeLine(machine.name);
        if (machine.name == view->machine)
            currentZone = machine.zone;
        else
            add(machine.zone.empty() ? name : DesignText::tr("%1 in %2").arg(name, sanitizeLine(machine.zone)),
                machine.name);
    }
    submenu->addSeparator();
    for (const auto& zone : snapshot.site.zones)
        if (zone.name != currentZone)
            add(DesignText::tr("A machine of its own in %1").arg(sanitizeLine(zone.name)), zone.name);
    if (!view->machine.empty())
        add(DesignText::tr("No machine"), {});
}

void fillDesignMenu(QMenu& menu, const lab::Snapshot& snapshot, const RedesignHandler& redesign)
{
    connectRedesignAction(DesignText::addMachineEntry(menu), {.verb = DesignEdit::addMachine}, redesign);
    connectRedesignAction(DesignText::addZoneEntry(menu), {.verb = DesignEdit::addZone}, redesign);
    addRenameEntry(menu, {}, snapshot.guide.title, redesign);
    menu.addSeparator();
    for (const auto& zone : snapshot.site.zones) {
        auto* submenu = menu.addMenu(sanitizeLabel(sanitizeLine(zone.name)));
        connectRedesignAction(
            DesignText::addMachineEntry(*submenu), {.verb = DesignEdit::addMachine, .to = zone.name}, redesign);
        addRenameEntry(*submenu, zone.name, zone.name, redesign);
        connectRedesignAction(
            submenu->addAction(sanitizeLabel(DesignText::tr("Remove the zone, and keep its machines"))),
            {.verb = DesignEdit::remove, .name = zone.name}, redesign);
    }
    menu.addSeparator();
    for (const auto& machine : snapshot.site.machines)
        addMachineMenu(menu, snapshot, machine, redesign);
}

QString undoLabel(const QString& name)
{
    return name.isEmpty() ? DesignText::tr("Undo") : DesignText::tr("Undo: %1").arg(name);
}

QString redoLabel(const QString& name)
{
    return name.isEmpty() ? DesignText::tr("Redo") : DesignText::tr("Redo: %1").arg(name);
}

QString clusterSummary(const lab::Snapshot& snapshot)
{
    const auto countNodes = [&](lab::NodeKind kind) {
        return int(std::ranges::count(snapshot.nodes, kind, &lab::NodeView::kind));
    };
    QStringList parts;
    const auto add = [&](int count, const QString& singular, const QString& plural) {
        if (count > 0)
            parts << (count == 1 ? singular : plural.arg(count));
    };
    add(int(snapshot.site.zones.size()), DesignText::tr("1 zone"), DesignText::tr("%1 zones"));
    add(int(snapshot.site.machines.size()), DesignText::tr("1 machine"), DesignText::tr("%1 machines"));
    add(countNodes(lab::NodeKind::Prometheus), DesignText::tr("1 Prometheus"), DesignText::tr("%1 Prometheus"));
    add(countNodes(lab::NodeKind::Alertmanager), DesignText::tr("1 Alertmanager"), DesignText::tr("%1 Alertmanagers"));
    add(countTargets(snapshot), DesignText::tr("1 target"), DesignText::tr("%1 targets"));
    return parts.join(QStringLiteral(" · "));
}

} // namespace halab::app
