#include "gui/workspace/panes/time_buttons.h"

#include "gui/kit/platform/keys.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/lab_controller.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QSettings>
#include <QToolButton>

namespace halab::app {

namespace {

const QString pausesKey = QStringLiteral("labPauses");

} // namespace

TimeButtons::TimeButtons(LabController& controller, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
    , m_menu(new QMenu(tr("&Time"), this))
    , m_next(new QToolButton(this))
    , m_more(new QToolButton(this))
{
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(3);
    m_next->setObjectName(QStringLiteral("nextEvent"));
    m_next->setAccessibleName(tr("Run to the next event"));
    m_next->setToolTip(tr("Run to the next event and pause there (Ctrl+.)"));
    m_more->setObjectName(QStringLiteral("timeMenu"));
    m_more->setAccessibleName(tr("More time controls"));
    m_more->setToolTip(tr("Run until something happens, or replay the last packet"));
    m_more->setProperty("kind", "icon");
    for (auto* button : {m_next, m_more}) {
        button->setFocusPolicy(Qt::StrongFocus);
        row->addWidget(button);
    }
    connect(m_next, &QToolButton::clicked, &controller, [this] { m_controller.runUntil(lab::RunUntil::NextEvent); });
    connect(m_next, &QToolButton::clicked, this, &TimeButtons::nextWanted);
    connect(m_more, &QToolButton::clicked, this,
        [this] { m_menu->popup(m_more->mapToGlobal(QPoint(0, m_more->height() + 2))); });
    makeMenu();
    connect(&controller, &LabController::messagesMoved, m_again,
        [this] { m_again->setEnabled(m_controller.isOpen() && m_controller.hasMessage()); });
    connect(m_menu, &QMenu::aboutToShow, this, &TimeButtons::enableWhatMakesSense);
    connect(&controller, &LabController::pauseChanged, this, &TimeButtons::enableWhatMakesSense);
    connect(&Theme::instance(), &Theme::changed, this, &TimeButtons::applyTheme);
    applyTheme();
    enableWhatMakesSense();
}

bool TimeButtons::hasLabPauses() { return QSettings().value(pausesKey, true).toBool(); }

void TimeButtons::makeMenu()
{
    m_menu->setObjectName(QStringLiteral("timeActions"));
    const auto until = [this](const char* name, const QString& text, const QKeySequence& keys, lab::RunUntil what) {
        auto* action = m_menu->addAction(text, &m_controller, [this, what] { m_controller.runUntil(what); });
        action->setObjectName(QString::fromLatin1(name));
        action->setShortcut(keysHere(keys));
    };
    until("untilEvent", tr("Run to the &next event"), Qt::CTRL | Qt::Key_Period, lab::RunUntil::NextEvent);
    m_menu->addSeparator();
    until("untilNotification", tr("Run until a notification is &sent"), Qt::CTRL | Qt::SHIFT | Qt::Key_N,
        lab::RunUntil::Notification);
    until("untilDecision", tr("Run until an Alertmanager &decides"), Qt::CTRL | Qt::SHIFT | Qt::Key_D,
        lab::RunUntil::Decision);
    until(
        "untilCheck", tr("Run until a &check passes or fails"), Qt::CTRL | Qt::SHIFT | Qt::Key_K, lab::RunUntil::Check);
    m_menu->addSeparator();
    m_again = m_menu->addAction(tr("Replay the l&ast packet"), &m_controller, &LabController::showAgain);
    m_again->setObjectName(QStringLiteral("showAgain"));
    m_again->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_A);
    m_menu->addSeparator();
    auto* pauses = m_menu->addAction(tr("&Pause where the exercise explains something"));
    pauses->setObjectName(QStringLiteral("labPauses"));
    pauses->setCheckable(true);
    pauses->setChecked(hasLabPauses());
    connect(pauses, &QAction::toggled, this, [this](bool on) {
        QSettings().setValue(pausesKey, on);
        m_controller.setLabPauses(on);
    });
    m_controller.setLabPauses(hasLabPauses());
}

void TimeButtons::enableWhatMakesSense()
{
    const bool isOpen = m_controller.isOpen();
    for (auto* button : {m_next, m_more})
        button->setEnabled(isOpen);
    for (auto* action : m_menu->actions())
        action->setEnabled(isOpen || action->isCheckable());
    m_again->setEnabled(isOpen && m_controller.hasMessage());
}

void TimeButtons::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_next->setIcon(symbolIcon(Symbol::Next, colors.text));
    m_more->setIcon(symbolIcon(Symbol::Down, colors.text));
}

} // namespace halab::app
