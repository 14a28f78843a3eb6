#include "gui/workspace/runs/worlds.h"

#include "gui/kit/platform/abilities.h"
#include "gui/kit/widgets/button_menu.h"
#include "gui/kit/widgets/message.h"
#include "gui/session/lab_controller.h"
#include "share/link_lab.h"

#include <QActionGroup>
#include <QCoreApplication>
#include <QMenu>
#include <QToolButton>

#include <algorithm>
#include <array>

namespace halab::app {

namespace worlds_detail {

/// The user-visible texts of a world. Their translation context is Worlds.
struct World {
    const char* runtime;
    const char *entry, *entryTip;
    const char *badge, *name, *badgeTip;
    const char *question, *about, *agree; ///< Texts of the dialog that confirms a switch to this world.
};

constexpr std::array<World, 3> worlds{{
    {.runtime = "loopback",
        .entry = QT_TRANSLATE_NOOP("halab::app::Worlds", "&Loopback: real sockets, real time"),
        .entryTip =
            QT_TRANSLATE_NOOP("halab::app::Worlds", "Your browser, amtool and real Alertmanagers can reach the nodes."),
        .badge = QT_TRANSLATE_NOOP("halab::app::Worlds", "LOOPBACK"),
        .name = QT_TRANSLATE_NOOP("halab::app::Worlds", "Loopback world, change"),
        .badgeTip = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "LOOPBACK: the nodes use real sockets on this machine. Time runs at the speed that you choose."),
        .question = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run this lab on real sockets?"),
        .about = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "The nodes will use real sockets, so your browser, amtool and real Alertmanagers can reach them. Time "
            "runs at the speed that you choose, and you cannot change the past."),
        .agree = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run on real sockets")},
    {.runtime = "simulated",
        .entry = QT_TRANSLATE_NOOP("halab::app::Worlds", "&Simulated: you can skip time and change the past"),
        .entryTip = QT_TRANSLATE_NOOP(
            "halab::app::Worlds", "The same nodes on a simulated network. Other programs cannot reach them."),
        .badge = QT_TRANSLATE_NOOP("halab::app::Worlds", "SIMULATED"),
        .name = QT_TRANSLATE_NOOP("halab::app::Worlds", "Simulated world, change"),
        .badgeTip = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "SIMULATED: the nodes use a simulated network. You can skip time and change the past."),
        .question = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run this lab in the simulated world?"),
        .about = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "The nodes will use a simulated network. You can jump to the next event and change the past. Your "
            "browser, amtool and other programs cannot reach the nodes there."),
        .agree = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run it simulated")},
    {.runtime = "binaries",
        .entry =
            QT_TRANSLATE_NOOP("halab::app::Worlds", "&Real programs: the Prometheus and Alertmanager of this machine"),
        .entryTip = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "The programs that you have installed, each in a network of its own. Time cannot be paused."),
        .badge = QT_TRANSLATE_NOOP("halab::app::Worlds", "REAL PROGRAMS"),
        .name = QT_TRANSLATE_NOOP("halab::app::Worlds", "Real programs, change"),
        .badgeTip = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "REAL PROGRAMS: the nodes are the Prometheus and Alertmanager that are installed on this machine."),
        .question = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run this lab with the real programs?"),
        .about = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "The nodes will be the Prometheus and Alertmanager that are installed on this machine. They run in real "
            "time, without a pause. You see what their APIs, metrics and logs tell."),
        .agree = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run real programs")},
}};

const World& worldOf(const std::string& runtime)
{
    const auto* found = std::ranges::find_if(worlds, [&](const World& one) { return one.runtime == runtime; });
    return found == worlds.end() ? worlds.front() : *found;
}

} // namespace worlds_detail

Worlds::Worlds(LabController& controller, QToolButton* badge)
    : QObject(badge)
    , m_controller(controller)
    , m_badge(badge)
    , m_menu(new QMenu(tr("World"), badge))
{
    m_menu->setObjectName(QStringLiteral("worlds"));
    m_menu->setToolTipsVisible(true);
    auto* one = new QActionGroup(this);
    for (const auto& world : worlds_detail::worlds) {
        auto* action = new QAction(this);
        action->setText(tr(world.entry));
        action->setObjectName(QString::fromLatin1(world.runtime));
        action->setToolTip(tr(world.entryTip));
        action->setCheckable(true);
        action->setVisible(hasWorld(world.runtime));
        action->setActionGroup(one);
        m_menu->addActions({action});
        m_entries[world.runtime] = action;
    }
    connect(one, &QActionGroup::triggered, this, [this](const QAction* chosen) {
        if (const auto runtime = chosen->objectName().toStdString(); runtime != m_controller.options().runtime)
            askFor(runtime);
    });
    giveMenu(*badge, m_menu);
    showRuntime("loopback");
}

void Worlds::showRuntime(const std::string& runtime)
{
    const auto& world = worlds_detail::worldOf(runtime);
    m_badge->setText(tr(world.badge));
    m_badge->setAccessibleName(tr(world.name));
    m_badge->setToolTip(tr(world.badgeTip));
    m_entries.at(world.runtime)->setChecked(true);
}

void Worlds::askForChange() { askFor(m_controller.isSimulated() && hasWorld("loopback") ? "loopback" : "simulated"); }

void Worlds::askFor(const std::string& runtime)
{
    showRuntime(m_controller.options().runtime); // Keep the current world checked until the student agrees.
    if (links::isFromLink(m_controller.options()))
        return tell(m_badge->window(), tr("A link runs only in the simulated world."));
    const auto snapshot = m_controller.snapshot();
    const auto cost = snapshot && snapshot->guide.isCluster
        ? tr("The cluster starts again from the beginning. You lose the changes that you made to it.")
        : tr("The exercise starts again there. The lab replays the steps that you have finished, and you keep your "
             "points.");
    const auto& world = worlds_detail::worldOf(runtime);
    ask(m_badge->window(), tr(world.question), tr(world.about) + QStringLiteral("\n\n") + cost, tr(world.agree),
        [this, runtime] { Q_EMIT changeWanted(runtime); });
}

} // namespace halab::app
