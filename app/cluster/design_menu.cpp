#include "cluster/design_menu.h"

#include "widgets/shown_text.h"

#include <QCoreApplication>
#include <QMenu>

#include <algorithm>
#include <map>

namespace halab::app {

namespace design_menu {

using lab::Redesign;

struct DesignText {
    Q_DECLARE_TR_FUNCTIONS(DesignText)
};

QString entryFor(const std::string& name) { return shownName(QString::fromStdString(name)); }

QAction* addChange(QMenu& menu, const QString& text, const Redesign& change, const Redesigner& redesign)
{
    auto* action = menu.addAction(text);
    action->setObjectName(QString::fromStdString(change.verb + ":" + change.name + ":" + change.to));
    QObject::connect(action, &QAction::triggered, &menu, [change, redesign] { redesign(change); });
    return action;
}

void addMove(
    QMenu& menu, const QString& text, const std::string& name, const std::string& to, const Redesigner& redesign)
{
    addChange(menu, text, {.verb = Redesign::move, .name = name, .to = to}, redesign);
}

void addMachineMenu(
    QMenu& menu, const lab::Snapshot& snapshot, const lab::MachineView& machine, const Redesigner& redesign)
{
    auto* own = menu.addMenu(entryFor(machine.name));
    for (const auto& zone : snapshot.site.zones)
        if (zone.name != machine.zone)
            addMove(*own, DesignText::tr("Move to %1").arg(entryFor(zone.name)), machine.name, zone.name, redesign);
    if (!machine.zone.empty())
        addMove(*own, DesignText::tr("Take out of its zone"), machine.name, {}, redesign);
    const bool isEmpty =
        std::ranges::find(snapshot.nodes, machine.name, &lab::NodeView::machine) == snapshot.nodes.end();
    addChange(*own,
        isEmpty ? DesignText::tr("Remove the machine") : DesignText::tr("To remove it, move its nodes first"),
        {.verb = Redesign::remove, .name = machine.name}, redesign)
        ->setEnabled(isEmpty);
}

/// A stand-in counts for all that it plays.
int targetsOf(const lab::Snapshot& snapshot)
{
    std::map<std::string_view, int> counts;
    for (const auto& node : snapshot.nodes)
        if (node.kind == lab::NodeKind::Target)
            counts[node.name] = 1;
    for (const auto& link : snapshot.links)
        if (const auto found = counts.find(link.to); found != counts.end())
            found->second = std::max(found->second, link.addresses);
    int out = 0;
    for (const auto& [name, count] : counts)
        out += count;
    return out;
}

} // namespace design_menu

void addMoveMenu(QMenu& menu, const lab::Snapshot& snapshot, const std::string& node, const Redesigner& redesign)
{
    using namespace design_menu;
    const auto view = std::ranges::find(snapshot.nodes, node, &lab::NodeView::name);
    if (view == snapshot.nodes.end() || view->isGuest ||
        (snapshot.site.machines.empty() && snapshot.site.zones.empty()))
        return;
    auto* places = menu.addMenu(DesignText::tr("Move to"));
    places->setObjectName(QStringLiteral("moveMenu"));
    std::string ownZone;
    for (const auto& machine : snapshot.site.machines) {
        const QString name = entryFor(machine.name);
        if (machine.name == view->machine)
            ownZone = machine.zone;
        else
            addMove(*places, machine.zone.empty() ? name : DesignText::tr("%1 in %2").arg(name, entryFor(machine.zone)),
                node, machine.name, redesign);
    }
    places->addSeparator();
    for (const auto& zone : snapshot.site.zones)
        if (zone.name != ownZone)
            addMove(*places, DesignText::tr("A machine of its own in %1").arg(entryFor(zone.name)), node, zone.name,
                redesign);
    if (!view->machine.empty())
        addMove(*places, DesignText::tr("No machine"), node, {}, redesign);
}

void fillDesignMenu(QMenu& menu, const lab::Snapshot& snapshot, const Redesigner& redesign)
{
    using namespace design_menu;
    addChange(menu, DesignText::tr("Add a &machine"), {.verb = Redesign::addMachine}, redesign);
    addChange(menu, DesignText::tr("Add a &zone"), {.verb = Redesign::addZone}, redesign);
    menu.addSeparator();
    for (const auto& zone : snapshot.site.zones) {
        auto* own = menu.addMenu(entryFor(zone.name));
        addChange(*own, DesignText::tr("Add a &machine"), {.verb = Redesign::addMachine, .to = zone.name}, redesign);
        addChange(*own, DesignText::tr("Remove the zone, and keep its machines"),
            {.verb = Redesign::remove, .name = zone.name}, redesign);
    }
    menu.addSeparator();
    for (const auto& machine : snapshot.site.machines)
        addMachineMenu(menu, snapshot, machine, redesign);
}

QString redesignText(const lab::Redesign& change, const QString& result)
{
    using namespace design_menu;
    const QString name = shownLine(change.name), place = shownLine(result);
    if (change.verb == Redesign::move)
        return place.isEmpty() ? DesignText::tr("%1 stands by itself now.").arg(name)
                               : DesignText::tr("%1 was moved to %2.").arg(name, place);
    if (change.verb == Redesign::remove)
        return DesignText::tr("%1 was removed.").arg(name);
    return DesignText::tr("%1 was added. Drag a node onto it, or use the node's menu.").arg(place);
}

QString clusterSummary(const lab::Snapshot& snapshot)
{
    using design_menu::DesignText;
    const auto nodes = [&](lab::NodeKind kind) {
        return int(std::ranges::count(snapshot.nodes, kind, &lab::NodeView::kind));
    };
    QStringList parts;
    const auto add = [&](int count, const QString& one, const QString& several) {
        if (count > 0)
            parts << (count == 1 ? one : several.arg(count));
    };
    add(int(snapshot.site.zones.size()), DesignText::tr("1 zone"), DesignText::tr("%1 zones"));
    add(int(snapshot.site.machines.size()), DesignText::tr("1 machine"), DesignText::tr("%1 machines"));
    add(nodes(lab::NodeKind::Prometheus), DesignText::tr("1 Prometheus"), DesignText::tr("%1 Prometheus"));
    add(nodes(lab::NodeKind::Alertmanager), DesignText::tr("1 Alertmanager"), DesignText::tr("%1 Alertmanagers"));
    add(design_menu::targetsOf(snapshot), DesignText::tr("1 target"), DesignText::tr("%1 targets"));
    return parts.join(QStringLiteral(" · "));
}

} // namespace halab::app
