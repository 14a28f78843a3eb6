#include "gui/shell/menus/fault_menu.h"

#include "base/durations.h"
#include "base/i18n.h"
#include "cluster/nodes/faults.h"
#include "cluster/nodes/kinds.h"
#include "gui/inspector/panel/node_action_bar.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/shell/menus/fault_dialog.h"

#include <QCoreApplication>
#include <QMenu>

#include <algorithm>
#include <array>
#include <set>

namespace halab::app {

namespace {

struct FaultText {
    Q_DECLARE_TR_FUNCTIONS(FaultMenu)
};

/// A menu entry that degrades a link in both directions without cutting it.
struct LinkDegradation {
    const char* text;
    LinkFaults faults;
};

const std::array<LinkDegradation, 3>& linkDegradations()
{
    using std::chrono::milliseconds;
    static const std::array<LinkDegradation, 3> degradations{{
        {QT_TRANSLATE_NOOP("FaultMenu", "Delay by 500 ms"), {.delay = milliseconds{500}}},
        {QT_TRANSLATE_NOOP("FaultMenu", "Drop a third of the packets"), {.loss = 0.33}},
        {QT_TRANSLATE_NOOP("FaultMenu", "Send a third of the packets twice"), {.duplication = 0.33}},
    }};
    return degradations;
}

/// Returns the label of `fault` and the command that does the same on real servers, in the terms of the node `name`.
std::pair<QString, QString> faultWording(
    const lab::FaultDefinition& fault, const lab::Snapshot& snapshot, const std::string& name)
{
    const auto* node = snapshot.node(name);
    const bool isApiServer = node != nullptr && node->kind == lab::NodeKind::Kubernetes;
    const bool isPod = node != nullptr && node->pod;
    if (isApiServer && fault.loads == lab::FaultDefinition::Loads::Files)
        return {FaultText::tr("Apply"), QStringLiteral("kubectl apply")};
    const auto equivalent = sanitizeText(fault.realWorldEquivalent);
    return {sanitizeText(I18n::tr(fault.label.data())),
        isPod && equivalent.startsWith(u"systemctl") ? QString() : equivalent};
}

void disableIfForbidden(QAction& action, const lab::Snapshot& snapshot, const lab::LabCommand& command)
{
    if (lab::isAllowedMove(snapshot.guide.moveRules(), command))
        return;
    action.setEnabled(false);
    action.setToolTip(FaultText::tr("This challenge does not allow that."));
}

QIcon faultMenuIcon(Symbol symbol) { return symbolIcon(symbol, Theme::instance().colors().text); }

/// Returns `label` with "&" inserted before its first letter that is not in `taken`. Adds that letter to `taken`.
/// Returns `label` unchanged if all its letters are taken.
QString withUniqueMnemonic(const QString& label, QString& taken)
{
    const auto isFree = [&](QChar c) { return c.isLetter() && !taken.contains(c, Qt::CaseInsensitive); };
    const auto at = std::ranges::find_if(label, isFree);
    if (at == label.end())
        return label;
    taken += *at;
    return QString(label).insert(at - label.begin(), u'&');
}

/// Returns the value that the dialog of `fault` starts with. A port is the one that the command's link uses, and a
/// clock that is known to be wrong starts with its offset.
QString proposeFaultValue(
    const lab::FaultDefinition& fault, const lab::Snapshot& snapshot, const lab::LabCommand& command)
{
    const auto link = std::ranges::find_if(snapshot.links, [&](const lab::LinkView& candidate) {
        return std::minmax(candidate.from, candidate.to) == std::minmax(command.node, command.otherNode);
    });
    if (fault.parameter.key == "port" && link != snapshot.links.end() && link->layer != lab::LinkLayer::Gossip)
        if (const auto* to = snapshot.node(link->to); to != nullptr)
            return QString::number(lab::kindOf(to->kind).webPort);
    if (const auto* node = snapshot.node(command.node);
        fault.target == lab::FaultDefinition::Target::Clock && node != nullptr && node->clockSkew != Duration::zero())
        return sanitizeText(formatGoDuration(node->clockSkew));
    return sanitizeText(fault.parameter.defaultText);
}

/// Adds an action for each fault that passes `filter` and currently applies to the target of `baseCommand`.
void addFaultActions(QMenu& menu, const lab::Snapshot& snapshot, const lab::LabCommand& baseCommand,
    const std::function<bool(const lab::FaultDefinition&)>& filter, const LabCommandHandler& perform)
{
    menu.setToolTipsVisible(true);
    QString usedMnemonics;
    for (const lab::FaultDefinition& fault : lab::faults()) {
        auto command = baseCommand;
        command.fault = fault.keyword;
        if (!filter(fault) || !lab::isOffered(fault, snapshot, command))
            continue;
        const bool needsValue = !fault.parameter.key.empty();
        const auto [verb, equivalent] = faultWording(fault, snapshot, command.node);
        const auto label = verb + (needsValue ? QStringLiteral("…") : QString());
        const auto equivalentCommand = equivalent.isEmpty() ? QString() : u'\t' + equivalent;
        auto* action = menu.addAction(faultMenuIcon(faultSymbol(fault.keyword)),
            withUniqueMnemonic(sanitizeLabel(label), usedMnemonics) + equivalentCommand);
        action->setObjectName(sanitizeText(fault.label));
        action->setToolTip(sanitizeText(I18n::tr(fault.tooltip.data())));
        disableIfForbidden(*action, snapshot, command);
        const auto proposal = proposeFaultValue(fault, snapshot, command);
        QObject::connect(action, &QAction::triggered, &menu, [&menu, &fault, needsValue, proposal, perform, command] {
            if (!needsValue)
                return perform(command);
            QWidget* owner = &menu; // a menu cannot own the dialog, because it is deleted when it closes
            while (qobject_cast<QMenu*>(owner) != nullptr)
                owner = owner->parentWidget();
            promptForFaultValue(owner, fault, command, proposal, perform);
        });
    }
}

void fillLinkMenu(QMenu& menu, const lab::Snapshot& snapshot, const std::string& nodeA, const std::string& nodeB,
    const LabCommandHandler& perform)
{
    bool isCutForward = false, isCutBackward = false, isDegraded = false;
    for (const auto& link : snapshot.links) {
        const bool isForward = link.from == nodeA && link.to == nodeB,
                   isBackward = link.from == nodeB && link.to == nodeA;
        const bool isBidirectional = link.layer != lab::LinkLayer::Gossip; // responses travel back over the same link
        const bool isCut = link.cut && !link.isOneWay; // a link that is cut one way can still be cut both ways
        isCutForward = isCutForward || (isCut && (isForward || (isBackward && isBidirectional)));
        isCutBackward = isCutBackward || (isCut && (isBackward || (isForward && isBidirectional)));
        isDegraded = isDegraded ||
            ((isForward || isBackward) && (link.degraded || link.isOneWay || !link.blockedTraffic.empty()));
    }
    const auto addEntry = [&](const QString& text, Symbol symbol, const std::vector<lab::LabCommand>& commands) {
        auto* action = menu.addAction(faultMenuIcon(symbol), sanitizeLabel(text));
        disableIfForbidden(*action, snapshot, commands.front());
        QObject::connect(action, &QAction::triggered, &menu, [perform, commands] {
            for (const auto& command : commands)
                perform(command);
        });
    };
    const auto oneWay = [&](const std::string& from, const std::string& to, const LinkFaults& faults) {
        return lab::LabCommand{.fault = "link", .node = from, .otherNode = to, .link = faults};
    };
    if (!isCutForward || !isCutBackward)
        addEntry(FaultText::tr("Cut"), faultSymbol("partition"),
            {{.fault = "partition", .node = nodeA, .otherNode = nodeB}});
    if (isCutForward || isCutBackward || isDegraded || snapshot.hasHiddenFaults)
        addEntry(FaultText::tr("Restore"), faultSymbol("heal"), {{.fault = "heal", .node = nodeA, .otherNode = nodeB}});
    if (!isCutForward)
        addEntry(FaultText::tr("Cut only what %1 sends").arg(sanitizeText(nodeA)), faultSymbol("partition"),
            {oneWay(nodeA, nodeB, {.cut = true})});
    if (!isCutBackward)
        addEntry(FaultText::tr("Cut only what %1 sends").arg(sanitizeText(nodeB)), faultSymbol("partition"),
            {oneWay(nodeB, nodeA, {.cut = true})});
    addFaultActions(
        menu, snapshot, {.fault = {}, .node = nodeA, .otherNode = nodeB},
        [](const lab::FaultDefinition& fault) {
            return fault.target == lab::FaultDefinition::Target::Pair && !fault.isBasic;
        },
        perform);
    for (const auto& degradation : linkDegradations())
        addEntry(FaultText::tr(degradation.text), faultSymbol("link"),
            {oneWay(nodeA, nodeB, degradation.faults), oneWay(nodeB, nodeA, degradation.faults)});
}

/// Creates a menu that deletes itself when closed.
QMenu* makeMenu(QWidget* parent, const QString& name, const QString& accessibleName)
{
    auto* menu = new QMenu(parent);
    menu->setObjectName(name);
    menu->setAccessibleName(accessibleName);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    return menu;
}

} // namespace

QMenu* makeNodeMenu(
    const lab::Snapshot& snapshot, const QString& node, QWidget* parent, const LabCommandHandler& perform)
{
    const auto name = node.toStdString();
    const auto* view = snapshot.node(name);
    if (view == nullptr || view->isGuest)
        return nullptr;
    auto* menu = makeMenu(parent, QStringLiteral("nodeMenu"), FaultText::tr("Actions for %1").arg(node));
    const auto isBasicFault = [](const lab::FaultDefinition& fault) {
        return fault.target == lab::FaultDefinition::Target::Node && fault.isBasic;
    };
    const lab::LabCommand toNode{.fault = {}, .node = name, .otherNode = {}};
    addFaultActions(*menu, snapshot, toNode, isBasicFault, perform);
    auto* more = menu->addMenu(FaultText::tr("More faults"));
    more->setObjectName(QStringLiteral("moreFaults"));
    addFaultActions(
        *more, snapshot, toNode,
        [&](const lab::FaultDefinition& fault) {
            return (fault.target == lab::FaultDefinition::Target::Node ||
                       fault.target == lab::FaultDefinition::Target::Clock) &&
                !isBasicFault(fault);
        },
        perform);
    const auto machine = std::ranges::find(snapshot.site.machines, view->machine, &lab::MachineView::name);
    if (machine != snapshot.site.machines.end()) {
        auto* submenu = menu->addMenu(sanitizeLabel(FaultText::tr("Its machine: %1").arg(sanitizeLine(machine->name))));
        submenu->setObjectName(QStringLiteral("ownMachine"));
        fillMachineOrZoneMenu(
            *submenu, snapshot, lab::FaultDefinition::Target::Machine, QString::fromStdString(machine->name), perform);
    }
    if (machine != snapshot.site.machines.end() && !machine->zone.empty()) {
        auto* submenu = menu->addMenu(sanitizeLabel(FaultText::tr("Its zone: %1").arg(sanitizeLine(machine->zone))));
        submenu->setObjectName(QStringLiteral("ownZone"));
        fillMachineOrZoneMenu(
            *submenu, snapshot, lab::FaultDefinition::Target::Zone, QString::fromStdString(machine->zone), perform);
    }
    std::set<std::string> others;
    for (const auto& link : snapshot.links) {
        if (link.from == name || link.to == name)
            others.insert(link.from == name ? link.to : link.from);
    }
    if (others.empty())
        return menu;
    auto* linkFaults = menu->addMenu(FaultText::tr("Faults of its links"));
    linkFaults->setObjectName(QStringLiteral("linkFaults"));
    for (const auto& other : others) {
        auto* links = linkFaults->addMenu(sanitizeLabel(sanitizeText(other)));
        links->setObjectName(sanitizeText(other));
        fillLinkMenu(*links, snapshot, name, other, perform);
    }
    return menu;
}

QMenu* makeLinkMenu(const lab::Snapshot& snapshot, const QString& nodeA, const QString& nodeB, QWidget* parent,
    const LabCommandHandler& perform)
{
    auto* menu = makeMenu(
        parent, QStringLiteral("linkMenu"), FaultText::tr("Actions for the link between %1 and %2").arg(nodeA, nodeB));
    fillLinkMenu(*menu, snapshot, nodeA.toStdString(), nodeB.toStdString(), perform);
    return menu;
}

void fillMachineOrZoneMenu(QMenu& menu, const lab::Snapshot& snapshot, lab::FaultDefinition::Target target,
    const QString& name, const LabCommandHandler& perform)
{
    addFaultActions(
        menu, snapshot, {.fault = {}, .node = {}, .otherNode = {}, .machineOrZone = name.toStdString()},
        [target](const lab::FaultDefinition& fault) { return fault.target == target; }, perform);
}

} // namespace halab::app
