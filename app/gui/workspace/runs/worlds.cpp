#include "gui/workspace/runs/worlds.h"

#include "gui/kit/platform/capabilities.h"
#include "gui/kit/widgets/controls/button_menu.h"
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

namespace {

/// The user-visible texts of a world (a runtime for the nodes, such as simulated or loopback). Their translation
/// context is Worlds.
struct WorldTexts {
    const char* runtime;
    const char *menuText, *menuToolTip;
    const char *badgeText, *accessibleName, *badgeToolTip;
    /// Texts of the dialog that asks the user to confirm a switch to this runtime, such as "loopback".
    const char *question, *explanation, *confirmLabel;
};

constexpr std::array<WorldTexts, 3> allWorldTexts{{
    {.runtime = "loopback",
        .menuText = QT_TRANSLATE_NOOP("halab::app::Worlds", "&Loopback: real sockets, real time"),
        .menuToolTip =
            QT_TRANSLATE_NOOP("halab::app::Worlds", "Your browser, amtool and real Alertmanagers can reach the nodes."),
        .badgeText = QT_TRANSLATE_NOOP("halab::app::Worlds", "LOOPBACK"),
        .accessibleName = QT_TRANSLATE_NOOP("halab::app::Worlds", "Loopback runtime, change"),
        .badgeToolTip = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "LOOPBACK: the nodes use real sockets on this machine. Time runs at the speed that you choose."),
        .question = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run this lab on real sockets?"),
        .explanation = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "The nodes will use real sockets, so your browser, amtool and real Alertmanagers can reach them. Time "
            "runs at the speed that you choose, and you cannot change the past."),
        .confirmLabel = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run on real sockets")},
    {.runtime = "simulated",
        .menuText = QT_TRANSLATE_NOOP("halab::app::Worlds", "&Simulated: you can skip time and change the past"),
        .menuToolTip = QT_TRANSLATE_NOOP(
            "halab::app::Worlds", "The same nodes on a simulated network. Other programs cannot reach them."),
        .badgeText = QT_TRANSLATE_NOOP("halab::app::Worlds", "SIMULATED"),
        .accessibleName = QT_TRANSLATE_NOOP("halab::app::Worlds", "Simulated runtime, change"),
        .badgeToolTip = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "SIMULATED: the nodes use a simulated network. You can skip time and change the past."),
        .question = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run this lab in the simulated runtime?"),
        .explanation = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "The nodes will use a simulated network. You can jump to the next event and change the past. Your "
            "browser, amtool and other programs cannot reach the nodes there."),
        .confirmLabel = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run it simulated")},
    {.runtime = "binaries",
        .menuText =
            QT_TRANSLATE_NOOP("halab::app::Worlds", "&Real programs: the Prometheus and Alertmanager of this machine"),
        .menuToolTip = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "The programs that you have installed, each in a network of its own. Time cannot be paused."),
        .badgeText = QT_TRANSLATE_NOOP("halab::app::Worlds", "REAL PROGRAMS"),
        .accessibleName = QT_TRANSLATE_NOOP("halab::app::Worlds", "Real programs, change"),
        .badgeToolTip = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "REAL PROGRAMS: the nodes are the Prometheus and Alertmanager that are installed on this machine."),
        .question = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run this lab with the real programs?"),
        .explanation = QT_TRANSLATE_NOOP("halab::app::Worlds",
            "The nodes will be the Prometheus and Alertmanager that are installed on this machine. They run in real "
            "time, without a pause. You see what their APIs, metrics and logs tell."),
        .confirmLabel = QT_TRANSLATE_NOOP("halab::app::Worlds", "Run real programs")},
}};

const WorldTexts& worldTextsFor(const std::string& runtime)
{
    const auto* found =
        std::ranges::find_if(allWorldTexts, [&](const WorldTexts& world) { return world.runtime == runtime; });
    return found == allWorldTexts.end() ? allWorldTexts.front() : *found;
}

} // namespace

Worlds::Worlds(LabController& controller, QToolButton* badge)
    : QObject(badge)
    , m_controller(controller)
    , m_badge(badge)
    , m_menu(new QMenu(tr("Runtime"), badge))
{
    m_menu->setObjectName(QStringLiteral("worlds"));
    m_menu->setToolTipsVisible(true);
    auto* group = new QActionGroup(this);
    for (const auto& world : allWorldTexts) {
        auto* action = new QAction(this);
        action->setText(tr(world.menuText));
        action->setObjectName(QString::fromLatin1(world.runtime));
        action->setToolTip(tr(world.menuToolTip));
        action->setCheckable(true);
        action->setVisible(supportsRuntime(world.runtime));
        action->setActionGroup(group);
        m_menu->addActions({action});
        m_actionsByRuntime[world.runtime] = action;
    }
    connect(group, &QActionGroup::triggered, this, [this](const QAction* chosen) {
        if (const auto runtime = chosen->objectName().toStdString(); runtime != m_controller.options().runtime)
            confirmSwitchTo(runtime);
    });
    attachPopupMenu(*badge, m_menu);
    showRuntime("loopback");
}

void Worlds::showRuntime(const std::string& runtime)
{
    const auto& world = worldTextsFor(runtime);
    m_badge->setText(tr(world.badgeText));
    m_badge->setAccessibleName(tr(world.accessibleName));
    m_badge->setToolTip(tr(world.badgeToolTip));
    m_actionsByRuntime.at(world.runtime)->setChecked(true);
}

void Worlds::confirmToggle()
{
    confirmSwitchTo(m_controller.isSimulated() && supportsRuntime("loopback") ? "loopback" : "simulated");
}

void Worlds::confirmSwitchTo(const std::string& runtime)
{
    showRuntime(m_controller.options().runtime); // Keep the current world checked until the student agrees.
    if (share::isFromLink(m_controller.options()))
        return showMessageBox(m_badge->window(), tr("A link runs only in the simulated runtime."));
    const auto snapshot = m_controller.snapshot();
    const auto consequences = snapshot && snapshot->guide.isCluster
        ? tr("The cluster starts again there. You keep your changes.")
        : tr("The exercise starts again there. The lab replays the steps that you have finished, and you keep your "
             "points.");
    const auto& world = worldTextsFor(runtime);
    askConfirmation(m_badge->window(), tr(world.question),
        tr(world.explanation) + QStringLiteral("\n\n") + consequences, tr(world.confirmLabel),
        [this, runtime] { Q_EMIT switchRequested(runtime); });
}

} // namespace halab::app
