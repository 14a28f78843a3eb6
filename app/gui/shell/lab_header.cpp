#include "gui/shell/lab_header.h"

#include "base/human_duration.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/button_menu.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/course/present_icon.h"
#include "gui/learn/guide/step_bar.h"
#include "gui/operate/cluster/design_menu.h"
#include "gui/session/lab_controller.h"
#include "gui/shell/clusters/design_bars.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/time_buttons.h"
#include "gui/workspace/runs/worlds.h"
#include "lab/loading/default_timing.h"

#include <QDateTime>
#include <QEvent>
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
QString clockToolTip(Time now, Duration behind)
{
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch()).count();
    const auto date = QDateTime::fromSecsSinceEpoch(seconds).toString(QStringLiteral("HH:mm:ss"));
    const auto prefix = LabHeader::tr("Time since the lab started.\nThe nodes' clock says %1, ").arg(date);
    if (std::chrono::abs(behind) < std::chrono::seconds{1})
        return prefix + LabHeader::tr("like this machine's clock.");
    const auto offsetText = QString::fromStdString(formatHumanDuration(std::chrono::abs(behind)));
    return prefix +
        (behind > Duration::zero() ? LabHeader::tr("%1 behind this machine's clock.")
                                   : LabHeader::tr("%1 ahead of this machine's clock."))
            .arg(offsetText);
}

/// Returns true at phone width, where buttons have no text and "Details" moves into the menu.
bool isNarrow(const QWidget& page)
{
    constexpr double narrowWidthMax = 40; // in characters
    return page.width() / double(Theme::letter()) < narrowWidthMax;
}

/// Returns the display name of a timing preset. "classroom" and "workshop" are translated, and other names are returned
/// unchanged.
QString timingName(const QString& timing)
{
    return timing == u"classroom" ? LabHeader::tr("classroom")
        : timing == u"workshop"   ? LabHeader::tr("workshop")
                                  : timing;
}

} // namespace

LabHeader::LabHeader(LabController& controller, RewindController& rewind, QWidget* page)
    : RunHeaderBar(page)
    , m_controller(controller)
    , m_rewind(rewind)
    , m_back(addButton("back", Symbol::Back, tr("All exercises"), QStringLiteral("Alt+Left")))
    , m_positionLabel(new QLabel(this))
    , m_reset(addButton("reset", Symbol::Reset, tr("Start over"), QStringLiteral("Ctrl+R")))
    , m_pause(makeIconButton(this, "pause", tr("Pause or continue"), QStringLiteral("Ctrl+Space")))
    , m_time(new TimeButtons(controller, this))
    , m_liveIndicator(new QLabel(this))
    , m_speed(new ComboBox(this))
    , m_details(makeLabelledButton(
          this, "details", tr("Details"), tr("Show or hide the time bar, events, sequence and figures (F7)")))
    , m_everything(makeLabelledButton(this, "showEverything", tr("Show everything"),
          tr("Show all nodes, panes and controls from now on. The menu “…” switches back.")))
    , m_worldBadge(new QToolButton(this))
    , m_worlds(new Worlds(controller, m_worldBadge))
    , m_export(addButton("export", Symbol::Folder, tr("Export for real servers"), QStringLiteral("Ctrl+Shift+S")))
    , m_present(makeIconButton(this, "present", tr("Present"), presentShortcutText()))
    , m_more(addButton("more", Symbol::More, tr("More: start over, table, light or dark"), {}))
{
    m_positionLabel->setObjectName(QStringLiteral("place"));
    m_positionLabel->setProperty("role", "muted");
    m_liveIndicator->setObjectName(QStringLiteral("live"));
    m_worldBadge->setObjectName(QStringLiteral("badge"));
    m_worldBadge->setFocusPolicy(Qt::StrongFocus);
    clock()->setAccessibleName(tr("Time since the lab started"));
    makeSpeedBox();
    m_details->setCheckable(true);
    attachPopupMenu(*m_more, new QMenu(m_more));
    buildLayout();
    connect(m_back, &QToolButton::clicked, this, &LabHeader::backRequested);
    connect(m_reset, &QToolButton::clicked, this, &LabHeader::resetRequested);
    connect(m_pause, &QToolButton::clicked, this, &LabHeader::onPauseClicked);
    connect(m_export, &QToolButton::clicked, this, &LabHeader::exportRequested);
    m_present->setText(tr("Present"));
    connect(m_present, &QToolButton::clicked, this, &LabHeader::presentRequested);
    connect(m_details, &QToolButton::clicked, this, &LabHeader::detailsRequested);
    connect(m_everything, &QToolButton::clicked, this, [this] {
        m_more->setFocus(Qt::OtherFocusReason); // the button is about to disappear
        Q_EMIT everythingRequested(true);
    });
    connect(m_more->menu(), &QMenu::aboutToShow, this, &LabHeader::fillMoreMenu);
    connect(new QShortcut(Qt::Key_F10, page), &QShortcut::activated, m_more, [this] {
        if (m_more->isVisible())
            m_more->click();
    });
    // Return to the live view, so that the effect of a time command is visible.
    connect(timeMenu(), &QMenu::triggered, &rewind.playhead(), &Playhead::goLive);
    connect(m_time, &TimeButtons::nextEventRequested, &rewind.playhead(), &Playhead::goLive);
    const auto showTimeAndFit = [this] {
        updateTimeControls();
        fitTitle();
    };
    connect(&rewind, &RewindController::moved, this, showTimeAndFit);
    connect(&controller, &LabController::pauseChanged, this, showTimeAndFit);
    connect(&Theme::instance(), &Theme::changed, this, &LabHeader::applyTheme);
    applyTheme();
}

void LabHeader::makeSpeedBox()
{
    m_speed->setObjectName(QStringLiteral("speed"));
    m_speed->setAccessibleName(tr("Speed of lab time"));
    m_speed->setToolTip(
        tr("How fast lab time runs. This changes how long the nodes wait, but not how long packets travel."));
    for (const double factor : {0.1, 0.25, 0.5, 1.0, 2.0, 5.0, 10.0, 20.0, 50.0})
        m_speed->addItem(tr("×%1").arg(factor), factor);
    m_speed->setCurrentIndex(3);
    connect(m_speed, &QComboBox::currentIndexChanged, this,
        [this] { m_controller.setSpeed(m_speed->currentData().toDouble()); });
}

void LabHeader::setCalmStage(const std::optional<lab::CalmStage>& stage, bool isAvailable)
{
    m_isCalmViewAvailable = isAvailable;
    if (std::exchange(m_calmStage, stage) != stage)
        updateLayout();
}

void LabHeader::setSteps(StepBar* steps)
{
    m_steps = steps;
    row()->insertWidget(row()->indexOf(m_positionLabel), steps);
    updateVisibility();
}

void LabHeader::setIncidentButton(QWidget* button) { row()->insertWidget(row()->indexOf(m_pause), button); }

void LabHeader::setCommandBar(DesignCommandBar* bar)
{
    m_commandBar = bar;
    row()->insertWidget(row()->indexOf(m_worldBadge), bar);
    bar->hide();
}

void LabHeader::setHasDetails(bool hasDetails, bool isExercise)
{
    m_details->setChecked(hasDetails);
    m_isExercise = isExercise;
    updateVisibility();
}

/// Pauses or resumes the lab. While the past is shown, returns to the live state instead.
void LabHeader::onPauseClicked()
{
    if (!m_rewind.isLive())
        return m_rewind.playhead().goLive();
    m_controller.setPaused(!m_controller.isPaused());
}

void LabHeader::buildLayout()
{
    row()->addWidget(m_back);
    row()->addSpacing(4);
    row()->addWidget(title());
    row()->addWidget(m_positionLabel);
    row()->addStretch(1);
    for (QWidget* widget : std::initializer_list<QWidget*>{
             m_liveIndicator, clock(), m_export, m_reset, m_time, m_pause, m_speed, m_details, m_everything})
        row()->addWidget(widget);
    row()->addWidget(m_worldBadge, 0, Qt::AlignVCenter);
    row()->addSpacing(4);
    row()->addWidget(m_present);
    row()->addWidget(m_more);
}

QMenu* LabHeader::timeMenu() const { return m_time->menu(); }

void LabHeader::fillMoreMenu()
{
    auto* menu = m_more->menu();
    menu->clear();
    const auto& color = Theme::instance().colors().text;
    menu->addAction(tr("Start over"), this, &LabHeader::resetRequested)->setIcon(symbolIcon(Symbol::Reset, color));
    menu->addAction(tr("Diagram or table"), this, &LabHeader::tableToggleRequested)
        ->setIcon(symbolIcon(Symbol::Table, color));
    menu->addAction(tr("Export for real servers"), this, &LabHeader::exportRequested)
        ->setIcon(symbolIcon(Symbol::Folder, color));
    menu->addAction(tr("Present"), this, &LabHeader::presentRequested)->setIcon(presentIcon(color));
    menu->addAction(tr("Light or dark"), this, &LabHeader::themeToggleRequested)
        ->setIcon(symbolIcon(Symbol::Theme, color));
    if (m_isCalmViewAvailable) {
        auto* everything = menu->addAction(tr("Show everything"), this, &LabHeader::everythingRequested);
        everything->setCheckable(true);
        everything->setChecked(!m_calmStage);
    }
    if (m_isExercise && m_details->isHidden() && !m_hasOpenIncident) {
        auto* details = menu->addAction(tr("Details"), this, &LabHeader::detailsRequested);
        details->setCheckable(true);
        details->setChecked(m_details->isChecked());
    }
    menu->addSeparator();
    if (m_details->isChecked())
        menu->addActions(m_layerActions);
    menu->addSeparator();
    const auto position = menu->fontMetrics().elidedText(m_positionLabel->text(), Qt::ElideRight, width() / 2);
    menu->addAction(sanitizeLabel(position))->setEnabled(false);
    menu->addActions({m_worlds->menu()->menuAction()});
    menu->addSeparator();
    menu->addActions(m_windowMenu->actions());
}

void LabHeader::begin(const QString& name, const CoursePosition& position)
{
    title()->setText(name);
    m_position = position;
    m_worlds->showRuntime(m_controller.options().runtime);
    const double speed = m_controller.options().speed;
    const int speedIndex = m_speed->findData(speed);
    const QSignalBlocker blocker(m_speed);
    if (speedIndex < 0) // a custom speed from the command line
        m_speed->addItem(tr("×%1").arg(speed), speed);
    m_speed->setCurrentIndex(speedIndex < 0 ? m_speed->count() - 1 : speedIndex);
}

void LabHeader::resetRunState()
{
    m_hasBegun = m_hasEnded = false;
    m_timing.clear();
    m_summary.clear();
    m_clockToolTipTime = zeroTime;
    clock()->setText(QStringLiteral("00:00.0"));
    updatePositionLabel();
    updateTimeControls();
}

void LabHeader::showSnapshot(const lab::Snapshot& snapshot)
{
    m_hasBegun = true;
    if (const bool isOpen = snapshot.guide.hasOpenIncident(); std::exchange(m_hasOpenIncident, isOpen) != isOpen)
        updateVisibility();
    m_worlds->showRuntime(snapshot.runtime);
    if (const auto second = std::chrono::floor<std::chrono::seconds>(snapshot.now);
        std::exchange(m_clockToolTipTime, second) != second)
        clock()->setToolTip(m_controller.isSimulated()
                ? tr("Time since the lab started. A simulated lab has its own clock.")
                : clockToolTip(snapshot.now, snapshot.clockBehind));
    const auto summary = m_position.cluster.isEmpty() ? QString() : clusterSummary(snapshot);
    const bool summaryChanged = std::exchange(m_summary, summary) != summary;
    const auto timing = snapshot.timing == lab::timingOfFiles ? QString() : sanitizeLine(snapshot.timing);
    if (std::exchange(m_timing, timing) != timing || summaryChanged)
        updatePositionLabel();
    else
        fitTitle();
    if (!m_rewind.isLive())
        updateTimeControls(); // updates how long ago the shown moment is
    else if (!m_hasEnded)
        showClock(m_rewind.playhead());
}

void LabHeader::showEnded()
{
    m_hasEnded = true;
    updateTimeControls();
}

/// Updates the label that shows the lab's position in the course ("Exercise 3 of 12") and its timing preset. During an
/// exercise, this text appears in the "More" menu.
void LabHeader::updatePositionLabel()
{
    constexpr double fullTextWidthMin = 96; // in characters
    const bool showsFullText = m_isSmall || parentWidget()->width() / double(Theme::letter()) >= fullTextWidthMin;
    const auto position = !m_position.cluster.isEmpty() ? m_position.cluster
        : !m_position.chapter.isEmpty()                 ? m_position.chapter
        : m_position.number <= 0                        ? tr("External lab")
        : m_position.isChallenge ? tr("Challenge %1 of %2").arg(m_position.number).arg(m_position.count)
        : showsFullText          ? tr("Exercise %1 of %2").arg(m_position.number).arg(m_position.count)
                                 : tr("%1 of %2").arg(m_position.number).arg(m_position.count);
    m_positionLabel->setText(m_timing.isEmpty() ? position
            : showsFullText                     ? tr("%1, %2 timing").arg(position, timingName(m_timing))
                                                : tr("%1, %2").arg(position, timingName(m_timing)));
    m_positionLabel->setToolTip(m_timing == u"workshop" ? tr("Workshop timing: waits of up to two minutes.")
            : m_timing == u"classroom"                  ? tr("Classroom timing: short waits.")
                                                        : QString());
    if (!m_timing.isEmpty())
        m_positionLabel->setToolTip(
            (m_positionLabel->toolTip() + tr("\nYou choose the timing on the page “All exercises”.")).trimmed());
    title()->setToolTip((m_positionLabel->text() + u'\n' + m_summary).trimmed());
    if (!m_summary.isEmpty()) {
        m_positionLabel->setToolTip((m_positionLabel->text() + u'\n' + m_positionLabel->toolTip()).trimmed());
        m_positionLabel->setText(m_summary);
    }
    fitTitle();
}

void LabHeader::placeTitle()
{
    auto* titleRow = isNarrow(*parentWidget()) ? upperRow() : row();
    if (titleRow->indexOf(title()) >= 0)
        return;
    titleRow->insertWidget(0, m_back);
    titleRow->insertWidget(titleRow == row() ? 2 : 1, title(), titleRow == row() ? 0 : 1);
}

/// Hides the header's secondary label if the title needs the space. That label is the step counter in an exercise, and
/// the cluster summary in a user's own cluster.
void LabHeader::fitTitle()
{
    auto* optionalLabel = m_isExercise && m_steps ? m_steps->text() : m_positionLabel;
    const int hiddenWidth = optionalLabel->isHidden() ? optionalLabel->sizeHint().width() + row()->spacing() : 0;
    const auto margins = layout()->contentsMargins();
    optionalLabel->setVisible(
        margins.left() + row()->sizeHint().width() + hiddenWidth + margins.right() <= parentWidget()->width());
}

bool LabHeader::event(QEvent* event)
{
    if (event->type() == QEvent::LayoutRequest) // a text has changed, such as that of the step counter
        fitTitle();
    return RunHeaderBar::event(event);
}

void LabHeader::updateLayout()
{
    constexpr double fullWidthMin = 74, fullHeightMin = 40; // in characters
    const double charWidth = Theme::letter();
    m_isSmall = parentWidget()->width() / charWidth < fullWidthMin || window()->height() / charWidth < fullHeightMin;
    placeTitle();
    updateVisibility();
    clock()->setMinimumWidth(QFontMetrics(clock()->font()).horizontalAdvance(QStringLiteral("00:00.0")) + 6);
    updateTimeControls();
    updatePositionLabel();
}

void LabHeader::updateVisibility()
{
    // Page widths in em from which the additional controls fit. The menus have the same commands.
    constexpr int timeControlsWidthMin = 92, allControlsWidthMin = 104, titleAndTimeWidth = 30, narrowTitleWidth = 17;
    const int width = parentWidget()->width() / Theme::letter();
    clock()->setVisible(m_details->isChecked() && width >= timeControlsWidthMin);
    m_time->setVisible(m_isExercise && !clock()->isHidden());
    for (auto* button : {m_export, m_reset})
        button->setVisible(m_isExercise && m_details->isChecked() && width >= allControlsWidthMin);
    // Details must not change this button, because that would move Pause.
    m_present->setVisible(
        !m_isSmall && !m_calmStage && !m_hasOpenIncident && (m_isExercise || width >= allControlsWidthMin));
    m_present->setToolButtonStyle(
        m_isExercise && width >= allControlsWidthMin ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
    m_worldBadge->setVisible(!m_isSmall && !m_calmStage && m_isExercise);
    if (m_commandBar)
        m_commandBar->setRoom(
            (width - (isNarrow(*parentWidget()) ? narrowTitleWidth : titleAndTimeWidth)) * Theme::letter());
    m_details->setVisible(m_isExercise && !m_hasOpenIncident && !m_calmStage && !isNarrow(*parentWidget()));
    m_everything->setVisible(m_calmStage && !isNarrow(*parentWidget()));
    if (m_steps)
        m_steps->setVisible(m_isExercise && !m_hasOpenIncident);
    if (m_isExercise)
        m_positionLabel->hide();
}

void LabHeader::updatePauseButtonText()
{
    const auto text = !m_rewind.isLive() ? tr("Back to live") : m_controller.isPaused() ? tr("Continue") : tr("Pause");
    const bool hasText = !isNarrow(*parentWidget());
    m_pause->setText(hasText ? text : QString());
    m_pause->setToolButtonStyle(hasText ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
    // Reserve the width of the longer text, so that toggling does not move the neighbouring widgets.
    const int naturalWidth = m_pause->sizeHint().width(); // sizeHint() also applies the style's font
    const QFontMetrics metrics(m_pause->font());
    const int widestText = std::max(metrics.horizontalAdvance(tr("Continue")), metrics.horizontalAdvance(tr("Pause")));
    m_pause->setMinimumWidth(hasText ? naturalWidth + std::max(0, widestText - metrics.horizontalAdvance(text)) : 0);
}

/// Updates the clock, the pause button and the indicator for live, paused or past.
void LabHeader::updateTimeControls()
{
    constexpr double fullTextWidthMin = 70; // in characters
    const auto& colors = Theme::instance().colors();
    const bool isPaused = m_controller.isPaused();
    const bool isLive = m_rewind.isLive();
    m_pause->setIcon(symbolIcon(!isLive ? Symbol::Live : isPaused ? Symbol::Play : Symbol::Pause, colors.text));
    updatePauseButtonText();
    const bool showsTime = lab::isRevealed(m_calmStage, lab::WindowPart::Time);
    // The guide or the caption offers the way out of a pause that has a reason.
    const bool needsButton = showsTime || !isLive ||
        (isPaused && !m_controller.waitsBeforeStep() && m_controller.pauseReason().text.empty());
    m_speed->setVisible(showsTime);
    m_pause->setVisible(needsButton);
    m_liveIndicator->setVisible(!clock()->isHidden() || m_hasEnded || (isPaused && needsButton) || !isLive);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_pause, m_speed, m_time})
        widget->setEnabled((!m_hasEnded || widget == m_time) && m_controller.canControlTime());
    if (m_hasBegun && !m_hasEnded)
        showClock(m_rewind.playhead());
    if (m_hasBegun && !m_hasEnded && !isLive) {
        m_liveIndicator->setText(m_rewind.agoText());
        m_liveIndicator->setToolTip(tr("You are looking at the past. The lab keeps running."));
        return applyPastBadgeStyle(*m_liveIndicator);
    }
    const bool showsFullText = !m_isSmall || parentWidget()->width() / double(Theme::letter()) >= fullTextWidthMin;
    if (m_hasEnded)
        m_liveIndicator->setText(m_hasBegun ? tr("■ ENDED") : tr("■ NOT STARTED"));
    else if (isPaused)
        m_liveIndicator->setText(showsFullText ? tr("‖ PAUSED") : tr("‖"));
    else
        m_liveIndicator->setText(showsFullText ? tr("● LIVE") : tr("●"));
    m_liveIndicator->setToolTip(!m_controller.canControlTime()
            ? tr("The lab is running. Real programs cannot be paused together.")
            : isPaused ? tr("The lab is paused. Ctrl+Space continues it.")
                       : tr("The lab is running. Ctrl+Space pauses it."));
    const auto& color = m_hasEnded ? colors.muted : isPaused ? colors.pending : colors.ok;
    m_liveIndicator->setStyleSheet(QStringLiteral("QLabel { color:%1; font-weight:600; }").arg(color.name()));
}

void LabHeader::applyTheme()
{
    // Use a type selector, or the tooltip would inherit the colours.
    const auto& theme = Theme::instance();
    const auto green = theme.soft(theme.colors().ok);
    m_worldBadge->setStyleSheet(QStringLiteral(
        "QToolButton { color:%1; background:%2; border:2px solid %2; border-radius:5px; padding:1px 7px; "
        "font-weight:600; } QToolButton:focus, QToolButton:hover { border-color:%1; } "
        "QToolButton::menu-indicator { image:none; }")
                                    .arg(theme.readable(theme.colors().ok, green).name(), green.name()));
    m_present->setIcon(presentIcon(theme.colors().text));
    updateTimeControls();
}

} // namespace halab::app
