#include "gui/views/sequence/step_timeline_panel.h"

#include "common/lab_time.h"
#include "common/node_state/state_history.h"
#include "common/node_state/trial_picture.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

/// Time between updates of the panel. Ten updates per second are enough for text.
constexpr int timelineRefreshIntervalMs = 100;

/// Returns true if all that remains of the step is to answer questions about past events. Returns false for a
/// prediction step.
bool asksAboutTimeline(const lab::StepView& step)
{
    bool hasOpenQuestion = false;
    for (const auto& check : step.checks) {
        const bool isOpen = check.verdict != lab::ExerciseVerdict::Pass; // a wrong answer leaves the check open
        if (isOpen && check.questions.empty())
            return false; // an action is still required
        hasOpenQuestion = hasOpenQuestion || (isOpen && !check.questions.empty());
    }
    return hasOpenQuestion && !step.kind.isPrediction;
}

} // namespace

StepTimelinePanel::StepTimelinePanel(QWidget* parent)
    : QWidget(parent)
    , m_tools(new QWidget(this))
    , m_note(new ElidedLabel(this))
    , m_clock(new QLabel(this))
    , m_view(new StepTimelineView(m_reader, this))
{
    setObjectName(QStringLiteral("stepStory"));
    auto* header = new QHBoxLayout(m_tools);
    header->setContentsMargins(12, 7, 12, 5);
    header->setSpacing(12);
    header->addWidget(m_note, 1);
    header->addWidget(m_clock);
    auto* column = makeTightColumn(this);
    column->addWidget(m_tools);
    column->addWidget(m_view, 1);
    m_note->setProperty("role", "muted");
    m_clock->setObjectName(QStringLiteral("storyClock"));
    m_refreshTimer.setSingleShot(true);
    m_refreshTimer.setInterval(timelineRefreshIntervalMs);
    connect(&m_refreshTimer, &QTimer::timeout, this, &StepTimelinePanel::refresh);
    connect(m_view, &StepTimelineView::itemActivated, this, &StepTimelinePanel::eventRequested);
    connect(m_view, &StepTimelineView::nodeSelected, this, &StepTimelinePanel::nodeSelected);
    connect(m_view->horizontalScrollBar(), &QScrollBar::valueChanged, this, &StepTimelinePanel::refreshHeader);
    connect(&Theme::instance(), &Theme::changed, this, &StepTimelinePanel::applyTheme);
    applyTheme();
    refreshHeader();
}

void StepTimelinePanel::addEvents(const lab::EventBatch& events)
{
    for (const auto& event : *events)
        m_reader.onEvent(event);
}

void StepTimelinePanel::clear()
{
    m_reader.clear();
    m_snapshot.reset();
    m_frozenAt = m_shownTime = zeroTime;
    m_frozenStepId.clear();
    m_reviewedStep = -1;
    refresh();
}

void StepTimelinePanel::setReviewedStep(int step)
{
    if (std::exchange(m_reviewedStep, step) == step)
        return;
    m_shownTime = zeroTime;
    if (m_snapshot)
        updateFrozenState();
    refresh();
}

void StepTimelinePanel::setHeldTime(Time time)
{
    m_heldTime = time;
    m_shownTime = zeroTime;
    refresh();
}

void StepTimelinePanel::showCopy(const TrialPicture* copy)
{
    delete std::exchange(m_copyView, nullptr);
    m_copyReader.clear();
    m_view->setVisible(copy == nullptr);
    if (copy) {
        for (const auto& event : *copy->events)
            m_copyReader.onEvent(event);
        m_copyView = new StepTimelineView(m_copyReader, this);
        static_cast<QVBoxLayout*>(layout())->addWidget(m_copyView, 1);
        m_copyView->showPart(findTimelinePart(m_copyReader, *copy->snapshot, copy->snapshot->now, {}), *copy->snapshot);
    }
    refreshHeader();
}

void StepTimelinePanel::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    const bool isFirst = !m_snapshot;
    m_snapshot = snapshot;
    updateFrozenState();
    if (isFirst)
        refresh();
    else if (isVisible() && !m_refreshTimer.isActive())
        m_refreshTimer.start();
}

void StepTimelinePanel::showEvent(QShowEvent*) { refresh(); }

void StepTimelinePanel::paintEvent(QPaintEvent*) { QPainter(this).fillRect(rect(), Theme::instance().colors().panel); }

/// Stops the displayed timeline from advancing while the current step has an open question about past events. The
/// timeline resumes once all questions are answered correctly. It is never stopped in the first step.
void StepTimelinePanel::updateFrozenState()
{
    const auto& guide = m_snapshot->guide;
    const bool hasStep = guide.currentStep >= 0 && guide.currentStep < int(guide.steps.size());
    const auto* step = hasStep ? &guide.steps[std::size_t(guide.currentStep)] : nullptr;
    // the first step has no earlier timeline to ask about
    const bool hasOpenQuestion = step && guide.currentStep > 0 && asksAboutTimeline(*step);
    if (!hasOpenQuestion) {
        m_frozenAt = zeroTime;
        m_frozenStepId.clear();
    } else if (m_frozenStepId != step->id && m_reviewedStep < 0) { // freeze when the question becomes visible
        m_frozenStepId = step->id;
        m_frozenAt = m_snapshot->now;
    }
}

void StepTimelinePanel::refresh()
{
    refreshView();
    refreshHeader();
}

void StepTimelinePanel::refreshView()
{
    if (!m_snapshot)
        return m_view->clear();
    // Redraw only after new events, or once per second to extend the blocks in progress.
    const auto latest = isFrozen() ? m_frozenAt : std::min(m_snapshot->now, m_snapshot->eventsKnownUntil);
    const auto now = isZero(m_heldTime) ? latest : m_heldTime;
    const auto second = std::chrono::floor<std::chrono::seconds>(now);
    if (m_shownRevision == m_reader.revision() && m_shownTime == second)
        return;
    m_shownRevision = m_reader.revision();
    m_shownTime = second;
    const auto& steps = m_snapshot->guide.steps;
    const auto last = m_reviewedStep >= 0 && m_reviewedStep < int(steps.size()) ? steps[std::size_t(m_reviewedStep)].id
                                                                                : std::string();
    m_view->showPart(findTimelinePart(m_reader, *m_snapshot, now, last), *m_snapshot);
}

void StepTimelinePanel::refreshHeader()
{
    const auto timeOf = [this](Time at) { return m_snapshot ? labTime(at, m_snapshot->startedAt) : QString(); };
    // the question isn't visible while a finished step is reviewed
    const bool hasOpenQuestion = isFrozen() && m_reviewedStep < 0;
    const auto scopeNote =
        m_reader.steps().size() > 1 ? tr("main events only · scroll left for earlier steps") : tr("main events only");
    const auto note = hasOpenQuestion ? tr("not updated until you answer the question") : scopeNote;
    if (m_note->text() != note)
        m_note->setText(note);
    const auto time = m_snapshot ? timeOf(m_snapshot->now) : QString();
    const bool isPaused = m_snapshot && m_snapshot->speed <= 0;
    const auto presentText = isPaused ? tr("paused %1").arg(time) : tr("● live %1").arg(time);
    const bool endsInPast = isFrozen() || !isZero(m_heldTime) || m_view->shownUntil() < m_shownTime;
    const auto shownTimeText = endsInPast ? tr("until %1").arg(timeOf(m_view->shownUntil())) : presentText;
    const bool isOver =
        !m_snapshot || m_copyView || (m_snapshot->guide.finished && !isPaused); // the timeline ends with the last step
    const auto text = isOver ? QString() : shownTimeText;
    if (text == m_clock->text())
        return;
    // Use a fixed size, or the entire window would be laid out ten times per second.
    const QFontMetrics metrics(m_clock->font());
    const QSize neededSize(metrics.horizontalAdvance(text) + metrics.averageCharWidth(), metrics.height());
    if (neededSize.width() > m_clock->width() || neededSize.height() != m_clock->height())
        m_clock->setFixedSize(neededSize);
    m_clock->setText(text);
    setLook(m_clock, "role", endsInPast ? QStringLiteral("muted") : QStringLiteral("ok"));
}

void StepTimelinePanel::applyTheme()
{
    m_clock->setFont(Theme::font(0.95, QFont::DemiBold));
    m_clock->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
}

} // namespace halab::app
