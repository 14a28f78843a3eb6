#include "gui/views/time_controls/time_controls.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/session/playhead.h"
#include "gui/views/time_controls/time_bar.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QToolButton>

namespace halab::app {

namespace {

/// Width threshold for the timeline's compact layout, used with two units. If the timeline is narrower than this many
/// characters, its buttons get short labels. If it is narrower than this many font heights, the buttons move to the
/// left end.
constexpr int compactTimeControlsWidth = 60;

} // namespace

TimeControls::TimeControls(Playhead& playhead, QWidget* parent)
    : QWidget(parent)
    , m_playhead(playhead)
{
    setObjectName(QStringLiteral("timeLine"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 0, 14, 0);
    row->setSpacing(6);
    m_previousMarkButton = makeIconButton(this, "previousMark", tr("Previous important event"), {});
    m_nextMarkButton = makeIconButton(this, "nextMark", tr("Next important event"), {});
    m_bar = new TimeBar(playhead, this);
    m_labClockLabel = new QLabel(this);
    m_labClockLabel->setFont(Theme::mono(0.95));
    m_labClockLabel->setToolTip(tr("Current lab time"));
    m_branchButton = new QPushButton(this);
    m_branchButton->setObjectName(QStringLiteral("goOnFromHere"));
    m_branchButton->setAccessibleName(tr("Go on from here"));
    m_liveButton = new QPushButton(this);
    m_liveButton->setObjectName(QStringLiteral("backToLive"));
    m_liveButton->setProperty("kind", "primary");
    m_liveButton->setAccessibleName(tr("Back to live"));
    m_liveButton->setToolTip(tr("Back to live (Alt+End)"));
    row->addWidget(m_previousMarkButton);
    row->addWidget(m_nextMarkButton);
    row->addSpacing(4);
    row->addWidget(m_bar, 1);
    row->addWidget(m_labClockLabel);
    row->addSpacing(4);
    row->addWidget(m_branchButton);
    row->addWidget(m_liveButton);
    connect(m_previousMarkButton, &QToolButton::clicked, this, [this] { m_bar->goToAdjacentMark(-1); });
    connect(m_nextMarkButton, &QToolButton::clicked, this, [this] { m_bar->goToAdjacentMark(1); });
    connect(m_liveButton, &QPushButton::clicked, &playhead, &Playhead::goLive);
    connect(m_branchButton, &QPushButton::clicked, this, &TimeControls::branchRequested);
    connect(new QShortcut(QKeySequence(Qt::CTRL | Qt::Key_G), this), &QShortcut::activated, this, [this] {
        if (!m_branchButton->isHidden())
            Q_EMIT branchRequested();
    });
    setBranchable(false);
    connect(
        new QShortcut(QKeySequence(Qt::ALT | Qt::Key_End), this), &QShortcut::activated, &playhead, &Playhead::goLive);
    connect(&playhead, &Playhead::moved, this, &TimeControls::refresh);
    connect(&playhead, &Playhead::rangeChanged, this, &TimeControls::refresh);
    connect(&Theme::instance(), &Theme::changed, this, &TimeControls::applyTheme);
    applyTheme();
    refresh();
}

void TimeControls::addEvents(const lab::EventBatch& events)
{
    for (const auto& event : *events)
        if (const auto mark = runMarkOf(event))
            m_bar->addMark(*mark);
    m_bar->update();
}

void TimeControls::showGuide(const lab::GuideView& guide)
{
    if (guide.steps.size() == m_knownStepCount)
        return;
    m_knownStepCount = guide.steps.size();
    QMap<QString, QString> titles;
    int number = 0;
    for (const auto& step : guide.steps)
        titles[sanitizeLine(step.id)] = QStringLiteral("%1 %2").arg(++number).arg(sanitizeLine(step.title));
    m_bar->setStepTitles(titles);
}

void TimeControls::clear()
{
    m_knownStepCount = 0;
    m_bar->clear();
}

void TimeControls::resizeEvent(QResizeEvent*)
{
    // An inspector may cover the right end of a narrow timeline, so move the buttons to the left to keep them visible.
    auto* row = static_cast<QHBoxLayout*>(layout());
    const bool isNarrow = width() < compactTimeControlsWidth * Theme::letter();
    if (isNarrow != (row->indexOf(m_liveButton) == 0)) {
        row->removeWidget(m_branchButton);
        row->removeWidget(m_liveButton);
        row->insertWidget(isNarrow ? 0 : row->count(), m_liveButton);
        row->insertWidget(isNarrow ? 1 : row->count() - 1, m_branchButton);
    }
    const bool usesLongLabels = width() > QFontMetrics(Theme::font()).averageCharWidth() * compactTimeControlsWidth;
    m_liveButton->setText(usesLongLabels ? tr("Back to live") : tr("Live"));
    m_branchButton->setText(usesLongLabels ? tr("Go on from here") : tr("Go on"));
}

void TimeControls::setBranchable(bool branchable)
{
    setLook(m_branchButton, "look", branchable ? QString() : QStringLiteral("unavailable"));
    m_branchButton->setToolTip(branchable
            ? tr("Go back to this moment and do something else (Ctrl+G)")
            : tr("You can change the past only in a simulated lab. Click to run this lab simulated (Ctrl+G)"));
    m_branchButton->setAccessibleDescription(m_branchButton->toolTip());
}

void TimeControls::setOffersBranchAfterEnd(bool offers)
{
    m_offersBranchAfterEnd = offers;
    setBranchable(offers);
    m_branchButton->setToolTip(
        tr("Run the lab from this moment and do something else. The recording does not change (Ctrl+G)"));
    m_branchButton->setAccessibleDescription(m_branchButton->toolTip());
    refresh();
}

void TimeControls::disableBranching()
{
    m_isBranchingDisabled = true;
    refresh();
}

void TimeControls::refresh()
{
    const bool isLive = m_playhead.isLive();
    m_labClockLabel->setText(isZero(m_playhead.end()) ? QString() : labTime(m_playhead.end(), m_playhead.labStart()));
    if (isLive && (m_liveButton->hasFocus() || m_branchButton->hasFocus() || m_nextMarkButton->hasFocus()))
        m_bar->setFocus(Qt::OtherFocusReason); // before the button is hidden, or Qt would move the focus arbitrarily
    m_liveButton->setVisible(!isLive && !m_playhead.isFinished());
    m_branchButton->setVisible(
        !isLive && !m_isBranchingDisabled && (!m_playhead.isFinished() || m_offersBranchAfterEnd));
    m_nextMarkButton->setEnabled(!isLive && m_playhead.moment() < m_playhead.end());
    m_previousMarkButton->setEnabled(!isZero(m_playhead.end()));
}

void TimeControls::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_previousMarkButton->setIcon(symbolIcon(Symbol::Previous, colors.text));
    m_nextMarkButton->setIcon(symbolIcon(Symbol::Next, colors.text));
    m_liveButton->setIcon(symbolIcon(Symbol::Live, colors.onAccent));
    m_labClockLabel->setStyleSheet(QStringLiteral("color:%1; font-weight:600;").arg(colors.ok.name()));
}

} // namespace halab::app
