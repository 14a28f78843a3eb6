#include "gui/workspace/panes/time_buttons.h"

#include "gui/kit/platform/keys.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/session/lab_controller.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QSettings>
#include <QToolButton>

namespace halab::app {

namespace {

const QString exercisePausesKey = QStringLiteral("labPauses");

} // namespace

TimeButtons::TimeButtons(LabController& controller, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
    , m_menu(new QMenu(tr("&Time"), this))
    , m_nextEventButton(makeIconButton(this, "nextEvent", tr("Run to the next event"), {}))
    , m_menuButton(makeIconButton(this, "timeMenu", tr("More time controls"), {}))
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(3);
    m_nextEventButton->setToolTip(tr("Run to the next event and pause there (Ctrl+.)"));
    m_menuButton->setToolTip(tr("Run until something happens, or replay the last packet"));
    m_menuButton->setProperty("kind", "icon");
    row->addWidget(m_nextEventButton);
    row->addWidget(m_menuButton);
    connect(m_nextEventButton, &QToolButton::clicked, &controller,
        [this] { m_controller.runUntil(lab::RunUntil::NextEvent); });
    connect(m_nextEventButton, &QToolButton::clicked, this, &TimeButtons::nextEventRequested);
    connect(m_menuButton, &QToolButton::clicked, this,
        [this] { m_menu->popup(m_menuButton->mapToGlobal(QPoint(0, m_menuButton->height() + 2))); });
    makeMenu();
    connect(&controller, &LabController::messagesMoved, m_replayMessageAction,
        [this] { m_replayMessageAction->setEnabled(m_controller.isOpen() && m_controller.hasMessageToReplay()); });
    connect(m_menu, &QMenu::aboutToShow, this, &TimeButtons::updateEnabledState);
    connect(&controller, &LabController::pauseChanged, this, &TimeButtons::updateEnabledState);
    connect(&Theme::instance(), &Theme::changed, this, &TimeButtons::applyTheme);
    applyTheme();
    updateEnabledState();
}

bool TimeButtons::areExercisePausesEnabled() { return QSettings().value(exercisePausesKey, true).toBool(); }

void TimeButtons::makeMenu()
{
    m_menu->setObjectName(QStringLiteral("timeActions"));
    const auto addRunUntilAction = [this](const char* name, const QString& text, const QKeySequence& shortcut,
                                       lab::RunUntil condition) {
        auto* action = m_menu->addAction(text, &m_controller, [this, condition] { m_controller.runUntil(condition); });
        action->setObjectName(QString::fromLatin1(name));
        action->setShortcut(platformKeys(shortcut));
    };
    addRunUntilAction("untilEvent", tr("Run to the &next event"), Qt::CTRL | Qt::Key_Period, lab::RunUntil::NextEvent);
    m_menu->addSeparator();
    addRunUntilAction("untilNotification", tr("Run until a notification is &sent"), Qt::CTRL | Qt::SHIFT | Qt::Key_N,
        lab::RunUntil::Notification);
    addRunUntilAction("untilDecision", tr("Run until an Alertmanager &decides"), Qt::CTRL | Qt::SHIFT | Qt::Key_D,
        lab::RunUntil::Decision);
    addRunUntilAction(
        "untilCheck", tr("Run until a &check passes or fails"), Qt::CTRL | Qt::SHIFT | Qt::Key_K, lab::RunUntil::Check);
    m_menu->addSeparator();
    m_replayMessageAction =
        m_menu->addAction(tr("Replay the l&ast packet"), &m_controller, &LabController::replayLastMessage);
    m_replayMessageAction->setObjectName(QStringLiteral("showAgain"));
    m_replayMessageAction->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_A);
    m_menu->addSeparator();
    auto* pauses = m_menu->addAction(tr("&Pause where the exercise explains something"));
    pauses->setObjectName(QStringLiteral("labPauses"));
    pauses->setCheckable(true);
    pauses->setChecked(areExercisePausesEnabled());
    connect(pauses, &QAction::toggled, this, [this](bool on) {
        QSettings().setValue(exercisePausesKey, on);
        m_controller.setLabPauses(on);
    });
    m_controller.setLabPauses(areExercisePausesEnabled());
}

void TimeButtons::updateEnabledState()
{
    const bool isOpen = m_controller.isOpen();
    for (auto* button : {m_nextEventButton, m_menuButton})
        button->setEnabled(isOpen);
    for (auto* action : m_menu->actions())
        action->setEnabled(isOpen || action->isCheckable());
    m_replayMessageAction->setEnabled(isOpen && m_controller.hasMessageToReplay());
}

void TimeButtons::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_nextEventButton->setIcon(symbolIcon(Symbol::Next, colors.text));
    m_menuButton->setIcon(symbolIcon(Symbol::Down, colors.text));
}

} // namespace halab::app
