#include "gui/shell/fault_menu.h"

#include "base/words.h"
#include "gui/inspector/panel/node_verbs.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/shell/fault_dialog.h"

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
struct Weather {
    const char* text;
    LinkFaults faults;
};

const std::array<Weather, 3>& weathers()
{
    using std::chrono::milliseconds;
    static const std::array<Weather, 3> all{{
        {QT_TRANSLATE_NOOP("FaultMenu", "Delay by 500 ms"), {.delay = milliseconds{500}}},
        {QT_TRANSLATE_NOOP("FaultMenu", "Drop every third packet"), {.loss = 0.33}},
        {QT_TRANSLATE_NOOP("FaultMenu", "Send every third packet twice"), {.duplication = 0.33}},
    }};
    return all;
}

QIcon icon(Symbol symbol) { return symbolIcon(symbol, Theme::instance().colors().text); }

/// Marks the first letter of `label` that is not in `taken` as its mnemonic, and adds that letter to `taken`.
QString withLetter(const QString& label, QString& taken)
{
    const auto isFree = [&](QChar c) { return c.isLetter() && !taken.contains(c, Qt::CaseInsensitive); };
    const auto at = std::ranges::find_if(label, isFree);
    if (at == label.end())
        return label;
    taken += *at;
    return QString(label).insert(at - label.begin(), u'&');
}

/// Adds an action for each fault that passes `filter` and currently applies to the target of `baseCommand`.
void addFaults(QMenu& menu, const lab::Snapshot& snapshot, const lab::LabCommand& to,
    const std::function<bool(const lab::Fault&)>& isWanted, const Perform& perform)
{
    menu.setToolTipsVisible(true);
    QString letters;
    for (const lab::Fault& fault : lab::faults()) {
        auto command = to;
        command.fault = fault.word;
        if (!isWanted(fault) || !lab::isOffered(fault, snapshot, command))
            continue;
        const bool asks = !fault.value.key.empty();
        const auto label = shownText(Words::tr(fault.label.data())) + (asks ? QStringLiteral("…") : QString());
        const auto like = fault.like.empty() ? QString() : u'\t' + shownText(fault.like);
        auto* action = menu.addAction(icon(faultSymbol(fault.word)), withLetter(shownName(label), letters) + like);
        action->setObjectName(shownText(fault.label));
        action->setToolTip(shownText(Words::tr(fault.about.data())));
        QObject::connect(action, &QAction::triggered, &menu, [&menu, &fault, asks, perform, command] {
            if (!asks)
                return perform(command);
            QWidget* owner = &menu; // a menu cannot own the dialog, because it is deleted when it closes
            while (qobject_cast<QMenu*>(owner) != nullptr)
                owner = owner->parentWidget();
            askForValue(owner, fault, command, perform);
        });
    }
}

void fillLinkMenu(QMenu& menu, const lab::Snapshot& snapshot, const std::string& one, const std::string& other,
    const Perform& perform)
{
    bool cutThere = false, cutBack = false, bad = false;
    for (const auto& link : snapshot.links) {
        const bool there = link.from == one && link.to == other, back = link.from == other && link.to == one;
        const bool isWhole = link.layer != lab::LinkLayer::Gossip; // responses travel back over the same link
        const bool isCut = link.cut && !link.isOneWay; // a link that is cut one way can still be cut both ways
        cutThere = cutThere || (isCut && (there || (back && isWhole)));
        cutBack = cutBack || (isCut && (back || (there && isWhole)));
        bad = bad || ((there || back) && (link.degraded || link.isOneWay || !link.blocked.empty()));
    }
    const auto entry = [&](const QString& text, Symbol symbol, const std::vector<lab::LabCommand>& commands) {
        QObject::connect(
            menu.addAction(icon(symbol), shownName(text)), &QAction::triggered, &menu, [perform, commands] {
                for (const auto& command : commands)
                    perform(command);
            });
    };
    const auto oneWay = [&](const std::string& from, const std::string& to, const LinkFaults& faults) {
        return lab::LabCommand{.fault = "link", .node = from, .other = to, .link = faults};
    };
    if (!cutThere || !cutBack)
        entry(FaultText::tr("Cut"), faultSymbol("partition"), {{.fault = "partition", .node = one, .other = other}});
    if (cutThere || cutBack || bad || snapshot.hasSecrets)
        entry(FaultText::tr("Restore"), faultSymbol("heal"), {{.fault = "heal", .node = one, .other = other}});
    if (!cutThere)
        entry(FaultText::tr("Cut only what %1 sends").arg(shownText(one)), faultSymbol("partition"),
            {oneWay(one, other, {.cut = true})});
    if (!cutBack)
        entry(FaultText::tr("Cut only what %1 sends").arg(shownText(other)), faultSymbol("partition"),
            {oneWay(other, one, {.cut = true})});
    addFaults(
        menu, snapshot, {.fault = {}, .node = one, .other = other},
        [](const lab::Fault& fault) {
            return fault.target == lab::Fault::Target::Pair && fault.word != "partition" && fault.word != "heal";
        },
        perform);
    for (const auto& weather : weathers())
        entry(FaultText::tr(weather.text), faultSymbol("link"),
            {oneWay(one, other, weather.faults), oneWay(other, one, weather.faults)});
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

QMenu* makeNodeMenu(const lab::Snapshot& snapshot, const QString& node, QWidget* parent, const Perform& perform)
{
    const auto name = node.toStdString();
    const auto view =
        std::find_if(snapshot.nodes.begin(), snapshot.nodes.end(), [&](const auto& each) { return each.name == name; });
    if (view == snapshot.nodes.end() || view->isGuest)
        return nullptr;
    auto* menu = makeMenu(parent, QStringLiteral("nodeMenu"), FaultText::tr("Actions for %1").arg(node));
    const auto isEveryday = [](const lab::Fault& fault) {
        return fault.target == lab::Fault::Target::Node && fault.isPlain();
    };
    const lab::LabCommand toNode{.fault = {}, .node = name, .other = {}};
    addFaults(*menu, snapshot, toNode, isEveryday, perform);
    auto* more = menu->addMenu(FaultText::tr("More faults"));
    more->setObjectName(QStringLiteral("moreFaults"));
    addFaults(
        *more, snapshot, toNode,
        [&](const lab::Fault& fault) {
            return (fault.target == lab::Fault::Target::Node || fault.target == lab::Fault::Target::Clock) &&
                !isEveryday(fault);
        },
        perform);
    const auto machine = std::ranges::find(snapshot.site.machines, view->machine, &lab::MachineView::name);
    if (machine != snapshot.site.machines.end()) {
        auto* own = menu->addMenu(shownName(FaultText::tr("Its machine: %1").arg(shownLine(machine->name))));
        own->setObjectName(QStringLiteral("ownMachine"));
        fillPlaceMenu(*own, snapshot, lab::Fault::Target::Machine, QString::fromStdString(machine->name), perform);
    }
    if (machine != snapshot.site.machines.end() && !machine->zone.empty()) {
        auto* own = menu->addMenu(shownName(FaultText::tr("Its zone: %1").arg(shownLine(machine->zone))));
        own->setObjectName(QStringLiteral("ownZone"));
        fillPlaceMenu(*own, snapshot, lab::Fault::Target::Zone, QString::fromStdString(machine->zone), perform);
    }
    std::set<std::string> others;
    for (const auto& link : snapshot.links) {
        if (link.from == name || link.to == name)
            others.insert(link.from == name ? link.to : link.from);
    }
    if (!others.empty())
        menu->addSeparator();
    for (const auto& other : others) {
        auto* links = menu->addMenu(shownName(FaultText::tr("Link to %1").arg(shownText(other))));
        links->setObjectName(shownText(other));
        fillLinkMenu(*links, snapshot, name, other, perform);
    }
    return menu;
}

QMenu* makeLinkMenu(
    const lab::Snapshot& snapshot, const QString& one, const QString& other, QWidget* parent, const Perform& perform)
{
    auto* menu = makeMenu(
        parent, QStringLiteral("linkMenu"), FaultText::tr("Actions for the link between %1 and %2").arg(one, other));
    fillLinkMenu(*menu, snapshot, one.toStdString(), other.toStdString(), perform);
    return menu;
}

void fillPlaceMenu(
    QMenu& menu, const lab::Snapshot& snapshot, lab::Fault::Target target, const QString& place, const Perform& perform)
{
    addFaults(
        menu, snapshot, {.fault = {}, .node = {}, .other = {}, .place = place.toStdString()},
        [target](const lab::Fault& fault) { return fault.target == target; }, perform);
}

} // namespace halab::app
