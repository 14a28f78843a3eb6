#include "gui/operate/cluster/design_menu.h"

#include "gui/kit/widgets/shown_text.h"

#include <QCoreApplication>
#include <QMenu>

#include <algorithm>
#include <map>

namespace halab::app {

namespace design_menu {

using lab::Redesign;

/// The translation context for this file, and the menu entries that have mnemonics.
struct DesignText {
    Q_DECLARE_TR_FUNCTIONS(DesignText)

public:
    static QAction* addMachineEntry(QMenu& menu) { return menu.addAction(tr("Add a &machine")); }
    static QAction* addZoneEntry(QMenu& menu) { return menu.addAction(tr("Add a &zone")); }
};

/// Makes triggering `entry` call `redesign` with `change`.
void offer(QAction* entry, const Redesign& change, const Redesigner& redesign)
{
    entry->setObjectName(QString::fromStdString(change.verb + ":" + change.name + ":" + change.to));
    QObject::connect(entry, &QAction::triggered, entry, [change, redesign] { redesign(change); });
}

Redesign moving(const std::string& name, const std::string& to)
{
    return {.verb = Redesign::move, .name = name, .to = to};
}

void addMachineMenu(
    QMenu& menu, const lab::Snapshot& snapshot, const lab::MachineView& machine, const Redesigner& redesign)
{
    auto* own = menu.addMenu(shownName(shownLine(machine.name)));
    for (const auto& zone : snapshot.site.zones)
        if (zone.name != machine.zone)
            offer(own->addAction(shownName(DesignText::tr("Move to %1").arg(shownLine(zone.name)))),
                moving(machine.name, zone.name), redesign);
    if (!machine.zone.empty())
        offer(own->addAction(shownName(DesignText::tr("Take out of its zone"))), moving(machine.name, {}), redesign);
    const bool isEmpty =
        std::ranges::find(snapshot.nodes, machine.name, &lab::NodeView::machine) == snapshot.nodes.end();
    auto* removal = own->addAction(shownName(
        isEmpty ? DesignText::tr("Remove the machine") : DesignText::tr("To remove it, move its nodes first")));
    removal->setEnabled(isEmpty);
    offer(removal, {.verb = Redesign::remove, .name = machine.name}, redesign);
}

/// Counts the scrape targets. A stand-in counts as all the targets that it represents.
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
    auto* places = menu.addMenu(shownName(DesignText::tr("Move to")));
    places->setObjectName(QStringLiteral("moveMenu"));
    const auto add = [&](const QString& text, const std::string& to) {
        offer(places->addAction(shownName(text)), moving(node, to), redesign);
    };
    std::string ownZone;
    for (const auto& machine : snapshot.site.machines) {
        const QString name = shownLine(machine.name);
        if (machine.name == view->machine)
            ownZone = machine.zone;
        else
            add(machine.zone.empty() ? name : DesignText::tr("%1 in %2").arg(name, shownLine(machine.zone)),
                machine.name);
    }
    places->addSeparator();
    for (const auto& zone : snapshot.site.zones)
        if (zone.name != ownZone)
            add(DesignText::tr("A machine of its own in %1").arg(shownLine(zone.name)), zone.name);
    if (!view->machine.empty())
        add(DesignText::tr("No machine"), {});
}

void fillDesignMenu(QMenu& menu, const lab::Snapshot& snapshot, const Redesigner& redesign)
{
    using namespace design_menu;
    offer(DesignText::addMachineEntry(menu), {.verb = Redesign::addMachine}, redesign);
    offer(DesignText::addZoneEntry(menu), {.verb = Redesign::addZone}, redesign);
    menu.addSeparator();
    for (const auto& zone : snapshot.site.zones) {
        auto* own = menu.addMenu(shownName(shownLine(zone.name)));
        offer(DesignText::addMachineEntry(*own), {.verb = Redesign::addMachine, .to = zone.name}, redesign);
        offer(own->addAction(shownName(DesignText::tr("Remove the zone, and keep its machines"))),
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
