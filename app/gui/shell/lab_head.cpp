#include "gui/shell/lab_head.h"

#include "base/human_duration.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/button_menu.h"
#include "gui/kit/widgets/combo_box.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/learn/guide/step_bar.h"
#include "gui/operate/cluster/design_menu.h"
#include "gui/session/lab_controller.h"
#include "gui/workspace/panes/rewind.h"
#include "gui/workspace/panes/time_buttons.h"
#include "gui/workspace/runs/worlds.h"
#include "lab/checks/judge.h"

#include <QDateTime>
#include <QHBoxLayout>
#include <QMenu>
#include <QShortcut>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

/// Returns the clock's tooltip, which compares lab time with the system time that external programs use. The two differ
/// after a pause or a change of speed.
QString datesTold(Time now, Duration behind)
{
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch()).count();
    const auto date = QDateTime::fromSecsSinceEpoch(seconds).toString(QStringLiteral("HH:mm:ss"));
    const auto told = LabHead::tr("Time since the lab started.\nThe nodes' clock says %1, ").arg(date);
    if (std::chrono::abs(behind) < std::chrono::seconds{1})
        return told + LabHead::tr("like this machine's clock.");
    const auto span = QString::fromStdString(formatHumanDuration(std::chrono::abs(behind)));
    return told +
        (behind > Duration::zero() ? LabHead::tr("%1 behind this machine's clock.")
                                   : LabHead::tr("%1 ahead of this machine's clock."))
            .arg(span);
}

/// Returns true at phone width, where buttons have no text and "Details" moves into the menu.
bool isNarrow(const QWidget& page)
{
    constexpr double narrowTo = 40; // in characters
    return page.width() / double(Theme::letter()) < narrowTo;
}

/// Translates the standard timing names. A lab's custom timings keep their names.
QString timingName(const QString& timing)
{
    return timing == u"classroom" ? LabHead::tr("classroom") : timing == u"workshop" ? LabHead::tr("workshop") : timing;
}

} // namespace

LabHead::LabHead(LabController& controller, Rewind& rewind, QWidget* page)
    : RunHead(page)
    , m_controller(controller)
    , m_rewind(rewind)
    , m_menu(addButton("menu", Symbol::Menu, tr("Menus"), QStringLiteral("F10")))
    , m_back(addButton("back", Symbol::Back, tr("All exercises"), QStringLiteral("Alt+Left")))
    , m_number(new QLabel(this))
    , m_reset(addButton("reset", Symbol::Reset, tr("Start over"), QStringLiteral("Ctrl+R")))
    , m_pause(makeIconButton(this, "pause", tr("Pause or continue"), QStringLiteral("Ctrl+Space")))
    , m_time(new TimeButtons(controller, this))
    , m_live(new QLabel(this))
    , m_speed(new ComboBox(this))
    , m_gap(new QWidget(this))
    , m_details(new QToolButton(this))
    , m_badge(new QToolButton(this))
    , m_worlds(new Worlds(controller, m_badge))
    , m_export(addButton("export", Symbol::Folder, tr("Export for real servers"), QStringLiteral("Ctrl+Shift+S")))
    , m_theme(addButton("theme", Symbol::Theme, tr("Light or dark"), QStringLiteral("Ctrl+T")))
    , m_more(addButton("more", Symbol::More, tr("More: start over, table, light or dark"), {}))
{
    m_number->setObjectName(QStringLiteral("place"));
    m_number->setProperty("role", "muted");
    m_live->setObjectName(QStringLiteral("live"));
    m_badge->setObjectName(QStringLiteral("badge"));
    m_badge->setFocusPolicy(Qt::StrongFocus);
    clock()->setAccessibleName(tr("Time since the lab started"));
    makeSpeedBox();
    makeDetails();
    giveMenu(*m_more, new QMenu(m_more));
    for (auto* button : {m_menu, m_more})
        button->hide();
    arrange();
    connect(m_back, &QToolButton::clicked, this, &LabHead::backWanted);
    connect(m_reset, &QToolButton::clicked, this, &LabHead::resetWanted);
    connect(m_pause, &QToolButton::clicked, this, &LabHead::pressPause);
    connect(m_export, &QToolButton::clicked, this, &LabHead::exportWanted);
    connect(m_theme, &QToolButton::clicked, this, &LabHead::themeWanted);
    connect(m_more->menu(), &QMenu::aboutToShow, this, &LabHead::fillMoreMenu);
    connect(new QShortcut(Qt::Key_F10, page), &QShortcut::activated, this, &LabHead::showMenus);
    // Return to the live view, so that the effect of a time command is visible.
    connect(timeMenu(), &QMenu::triggered, &rewind.playhead(), &Playhead::goLive);
    connect(m_time, &TimeButtons::nextWanted, &rewind.playhead(), &Playhead::goLive);
    const auto showTimeAndFit = [this] {
        showTime();
        fitTitle();
    };
    connect(&rewind, &Rewind::moved, this, showTimeAndFit);
    connect(&controller, &LabController::pauseChanged, this, showTimeAndFit);
    connect(&Theme::instance(), &Theme::changed, this, &LabHead::applyTheme);
    applyTheme();
}

void LabHead::makeSpeedBox()
{
    m_speed->setObjectName(QStringLiteral("speed"));
    m_speed->setAccessibleName(tr("Speed of lab time"));
    m_speed->setToolTip(
        tr("How fast lab time runs. This changes how long the nodes wait, but not how long packets travel."));
    for (const double factor : {0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 10.0, 20.0, 50.0})
        m_speed->addItem(tr("Speed ×%1").arg(factor), factor);
    m_speed->setCurrentIndex(3);
    m_speed->setSizeAdjustPolicy(QComboBox::AdjustToContents); // the texts are shorter in a small header
    connect(m_speed, &QComboBox::currentIndexChanged, this,
        [this] { m_controller.setSpeed(m_speed->currentData().toDouble()); });
}

void LabHead::makeDetails()
{
    m_details->setObjectName(QStringLiteral("details"));
    m_details->setText(tr("Details"));
    m_details->setToolTip(tr("Show or hide the time line, events, sequence, other runs and figures (F7)"));
    m_details->setCheckable(true);
    m_details->setFocusPolicy(Qt::StrongFocus);
    connect(m_details, &QToolButton::clicked, this, &LabHead::detailsWanted);
}

void LabHead::setSteps(StepBar* steps)
{
    m_steps = steps;
    row()->insertWidget(row()->indexOf(m_number), steps);
    showParts();
}

void LabHead::setHasDetails(bool hasDetails, bool canChange)
{
    m_details->setChecked(hasDetails);
    m_canBeCalm = canChange;
    showParts();
}

/// In the calm view the live indicator goes before the buttons, so that they do not move under the mouse when it
/// appears.
void LabHead::setCalm(bool isCalm)
{
    if (std::exchange(m_isCalm, isCalm) == isCalm)
        return;
    row()->removeWidget(m_live);
    row()->insertWidget(isCalm ? row()->indexOf(m_reset) : row()->indexOf(m_speed), m_live);
}

void LabHead::showMenus()
{
    auto* button = m_isCalm ? m_more : m_menu;
    if (button->isVisible())
        button->click();
}

/// The calm view has no timeline, so there this button also returns from the past to the live view.
void LabHead::pressPause()
{
    if (m_isCalm && !m_rewind.isLive())
        return m_rewind.playhead().goLive();
    m_controller.setPaused(!m_controller.isPaused());
}

void LabHead::arrange()
{
    row()->addWidget(m_menu);
    row()->addWidget(m_back);
    row()->addSpacing(4);
    row()->addWidget(title());
    row()->addWidget(m_number);
    row()->addStretch(1);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_reset, m_pause, m_time, clock(), m_live, m_speed})
        row()->addWidget(widget);
    m_gap->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    row()->addWidget(m_gap, 1);
    row()->addWidget(m_details);
    row()->addWidget(m_badge, 0, Qt::AlignVCenter);
    row()->addSpacing(4);
    for (auto* button : {m_export, m_theme, m_more})
        row()->addWidget(button);
}

QMenu* LabHead::timeMenu() const { return m_time->menu(); }

void LabHead::fillMoreMenu()
{
    auto* menu = m_more->menu();
    menu->clear();
    const auto& color = Theme::instance().colors().text;
    menu->addAction(tr("Start over"), this, &LabHead::resetWanted)->setIcon(symbolIcon(Symbol::Reset, color));
    menu->addAction(tr("Picture or table"), this, &LabHead::tableWanted)->setIcon(symbolIcon(Symbol::Table, color));
    menu->addAction(tr("Export for real servers"), this, &LabHead::exportWanted)
        ->setIcon(symbolIcon(Symbol::Folder, color));
    menu->addAction(tr("Light or dark"), this, &LabHead::themeWanted)->setIcon(symbolIcon(Symbol::Theme, color));
    if (m_canBeCalm && m_details->isHidden()) {
        auto* details = menu->addAction(tr("Details"), this, &LabHead::detailsWanted);
        details->setCheckable(true);
        details->setChecked(!m_isCalm);
    }
    menu->addSeparator();
    for (auto* chip : m_isCalm ? QList<QToolButton*>() : m_layers) {
        auto* action = menu->addAction(shownName(chip->accessibleName()));
        action->setIcon(chip->icon());
        action->setCheckable(true);
        action->setChecked(chip->isChecked());
        connect(action, &QAction::toggled, chip, &QToolButton::setChecked);
    }
    menu->addSeparator();
    menu->addAction(shownName(m_number->text()))->setEnabled(false);
    menu->addActions({m_worlds->menu()->menuAction()});
    if (!m_isCalm)
        return;
    menu->addSeparator();
    menu->addActions(m_menu->menu()->actions());
}

void LabHead::begin(const QString& name, const Place& place)
{
    title()->setText(name);
    m_place = place;
    m_worlds->showRuntime(m_controller.options().runtime);
    const double speed = m_controller.options().speed;
    const int known = m_speed->findData(speed);
    const QSignalBlocker quiet(m_speed);
    if (known < 0) // a custom speed from the command line
        m_speed->addItem(tr("Speed ×%1").arg(speed), speed);
    m_speed->setCurrentIndex(known < 0 ? m_speed->count() - 1 : known);
}

void LabHead::forgetRun()
{
    m_hasBegun = m_hasEnded = false;
    m_timing.clear();
    m_summary.clear();
    m_datedAt = zeroTime;
    clock()->setText(QStringLiteral("00:00.0"));
    showPlace();
    showTime();
}

void LabHead::showSnapshot(const lab::Snapshot& snapshot)
{
    m_hasBegun = true;
    m_worlds->showRuntime(snapshot.runtime);
    if (const auto second = std::chrono::floor<std::chrono::seconds>(snapshot.now);
        std::exchange(m_datedAt, second) != second)
        clock()->setToolTip(m_controller.isSimulated()
                ? tr("Time since the lab started. A simulated lab has its own clock.")
                : datesTold(snapshot.now, snapshot.clockBehind));
    const auto summary = m_place.cluster.isEmpty() ? QString() : clusterSummary(snapshot);
    const bool isAnother = std::exchange(m_summary, summary) != summary;
    if (const auto timing = shownLine(snapshot.timing); std::exchange(m_timing, timing) != timing || isAnother)
        showPlace();
    else
        fitTitle();
    if (!m_rewind.isLive())
        showTime(); // updates how long ago the shown moment is
    else if (!m_hasEnded)
        showClock(m_rewind.playhead());
}

void LabHead::end()
{
    m_hasEnded = true;
    showTime();
}

/// Shows the course position and the timing. A small window has this text in the "More" menu.
void LabHead::showPlace()
{
    constexpr double wordsFrom = 96; // in characters
    const bool hasWords = m_isSmall || parentWidget()->width() / double(Theme::letter()) >= wordsFrom;
    const auto place = !m_place.cluster.isEmpty() ? m_place.cluster
        : !m_place.chapter.isEmpty()              ? m_place.chapter
        : m_place.number <= 0                     ? tr("External lab")
        : m_place.isChallenge                     ? tr("Challenge %1 of %2").arg(m_place.number).arg(m_place.count)
        : hasWords                                ? tr("Exercise %1 of %2").arg(m_place.number).arg(m_place.count)
                                                  : tr("%1 of %2").arg(m_place.number).arg(m_place.count);
    m_number->setText(m_timing.isEmpty() ? place
            : hasWords                   ? tr("%1, %2 timing").arg(place, timingName(m_timing))
                                         : tr("%1, %2").arg(place, timingName(m_timing)));
    m_number->setToolTip(m_timing == u"workshop" ? tr("Workshop timing: waits of up to two minutes.")
            : m_timing == u"classroom"           ? tr("Classroom timing: short waits.")
                                                 : QString());
    if (!m_timing.isEmpty())
        m_number->setToolTip(
            (m_number->toolTip() + tr("\nYou choose the timing on the page “All exercises”.")).trimmed());
    title()->setToolTip((m_number->text() + u'\n' + m_summary).trimmed());
    if (!m_summary.isEmpty()) {
        m_number->setToolTip((m_number->text() + u'\n' + m_number->toolTip()).trimmed());
        m_number->setText(m_summary);
    }
    fitTitle();
}

void LabHead::placeTitle()
{
    auto* place = isNarrow(*parentWidget()) ? upperRow() : row();
    if (place->indexOf(title()) >= 0)
        return;
    place->insertWidget(0, m_menu);
    place->insertWidget(1, m_back);
    place->insertWidget(place == row() ? 3 : 2, title(), place == row() ? 0 : 1);
}

/// The hidden information is available elsewhere: the timeline has a clock, and the title's tooltip has the course
/// position.
void LabHead::fitTitle()
{
    auto* less = m_isCalm && m_steps ? m_steps->text() : m_isSmall ? clock() : m_number;
    const int itself = less->isHidden() ? less->sizeHint().width() + row()->spacing() : 0;
    const auto edges = layout()->contentsMargins();
    less->setVisible(edges.left() + row()->sizeHint().width() + itself + edges.right() <= parentWidget()->width());
}

/// In a small window, or with large text, the menus and rarely used controls move behind two buttons.
void LabHead::fit()
{
    constexpr double wideFrom = 74, highFrom = 40, speedInWordsFrom = 96; // in characters
    const double letter = Theme::letter();
    m_isSmall = parentWidget()->width() / letter < wideFrom || window()->height() / letter < highFrom;
    placeTitle();
    showParts();
    // leaves space for longer translations
    const bool isBrief = hasMenus() || parentWidget()->width() / letter < speedInWordsFrom;
    for (int i = 0; i < m_speed->count(); ++i)
        m_speed->setItemText(i, (isBrief ? tr("×%1") : tr("Speed ×%1")).arg(m_speed->itemData(i).toDouble()));
    clock()->setMinimumWidth(QFontMetrics(clock()->font()).horizontalAdvance(QStringLiteral("00:00.0")) + 6);
    showTime();
    showPlace();
}

void LabHead::showParts()
{
    const bool isFull = !m_isSmall && !m_isCalm;
    for (QWidget* widget : std::initializer_list<QWidget*>{m_reset, m_time, m_export, m_theme})
        widget->setVisible(isFull);
    m_badge->setVisible(!m_isSmall);
    m_menu->setVisible(m_isSmall && !m_isCalm);
    m_more->setVisible(!isFull);
    m_details->setVisible(m_canBeCalm && (isFull || m_isCalm) && !isNarrow(*parentWidget()));
    m_gap->setVisible(!m_isCalm);
    if (m_steps)
        m_steps->setVisible(m_isCalm);
    if (!isFull)
        m_number->hide();
    clock()->setVisible(!m_isCalm && (isFull || !clock()->isHidden()));
}

/// The button has text only in the calm view. While the past is shown, it reads "Back to live".
void LabHead::showPauseText()
{
    const auto text = !m_rewind.isLive() ? tr("Back to live") : m_controller.isPaused() ? tr("Continue") : tr("Pause");
    const bool hasText = m_isCalm && !isNarrow(*parentWidget());
    m_pause->setText(hasText ? text : QString());
    m_pause->setToolButtonStyle(hasText ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
    // Reserve the width of the longer text, so that toggling does not move the neighbouring widgets.
    const int itself = m_pause->sizeHint().width(); // sizeHint() also applies the style's font
    const QFontMetrics metrics(m_pause->font());
    const int longer = std::max(metrics.horizontalAdvance(tr("Continue")), metrics.horizontalAdvance(tr("Pause")));
    m_pause->setMinimumWidth(hasText ? itself + std::max(0, longer - metrics.horizontalAdvance(text)) : 0);
}

/// Updates the clock, the pause button and the indicator for live, paused or past.
void LabHead::showTime()
{
    const double wordsFrom = m_isCalm ? 70 : 50; // in characters; in the calm view the button has text too
    const auto& colors = Theme::instance().colors();
    const bool isPaused = m_controller.isPaused();
    const bool isLive = m_rewind.isLive();
    m_pause->setIcon(symbolIcon(m_isCalm && !isLive ? Symbol::Live
            : isPaused                              ? Symbol::Play
                                                    : Symbol::Pause,
        colors.text));
    showPauseText();
    m_live->setVisible(!m_isCalm || m_hasEnded || isPaused || !isLive);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_pause, m_speed, m_time})
        widget->setEnabled((!m_hasEnded || widget == m_time) && m_controller.hasOwnTime());
    if (m_hasBegun && !m_hasEnded)
        showClock(m_rewind.playhead());
    if (m_hasBegun && !m_hasEnded && !isLive) {
        m_live->setText(m_rewind.agoText());
        m_live->setToolTip(tr("You are looking at the past. The lab keeps running."));
        return dressAsPast(*m_live);
    }
    const bool hasWords = !m_isSmall || parentWidget()->width() / double(Theme::letter()) >= wordsFrom;
    if (m_hasEnded)
        m_live->setText(m_hasBegun ? tr("■ ENDED") : tr("■ NOT STARTED"));
    else if (isPaused)
        m_live->setText(hasWords ? tr("‖ PAUSED") : tr("‖"));
    else
        m_live->setText(hasWords ? tr("● LIVE") : tr("●"));
    m_live->setToolTip(!m_controller.hasOwnTime() ? tr("The lab is running. Real programs cannot be paused together.")
            : isPaused                            ? tr("The lab is paused. Ctrl+Space continues it.")
                                                  : tr("The lab is running. Ctrl+Space pauses it."));
    const auto& color = m_hasEnded ? colors.muted : isPaused ? colors.pending : colors.ok;
    m_live->setStyleSheet(QStringLiteral("QLabel { color:%1; font-weight:600; }").arg(color.name()));
}

void LabHead::applyTheme()
{
    // Use a type selector, or the tooltip would inherit the colours.
    const auto& theme = Theme::instance();
    const auto green = theme.soft(theme.colors().ok);
    m_badge->setStyleSheet(QStringLiteral(
        "QToolButton { color:%1; background:%2; border:2px solid %2; border-radius:5px; padding:1px 7px; "
        "font-weight:600; } QToolButton:focus, QToolButton:hover { border-color:%1; } "
        "QToolButton::menu-indicator { image:none; }")
                               .arg(theme.readable(theme.colors().ok, green).name(), green.name()));
    showTime();
}

} // namespace halab::app
