#include "gui/learn/guide/step_bar.h"

#include "exercise/score.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>

#include <algorithm>

namespace halab::app {

/// Describes a step for screen readers and tooltips: "Step 2, Stop one Prometheus, done, 20 of 20 points".
static QString stepAccessibleName(int number, const lab::StepView& step)
{
    const auto state = step.state == lab::StepState::Passed ? StepBar::tr("done")
        : step.state == lab::StepState::Skipped             ? StepBar::tr("skipped")
        : step.state == lab::StepState::Current             ? StepBar::tr("current step")
                                                            : StepBar::tr("comes later");
    QStringList parts{StepBar::tr("Step %1").arg(number), sanitizeLine(step.title), state};
    if (step.points > 0)
        parts << StepBar::tr("%1 of %2 points").arg(step.earned).arg(step.points);
    return parts.join(QStringLiteral(", "));
}

namespace {

// In multiples of the font size.
constexpr double segmentWidthMax = 2.3, segmentWidthMin = 1.2, segmentHeight = 1.9, stepBarTargetWidth = 13;
constexpr int segmentGap = 5;

} // namespace

StepSegment::StepSegment(QWidget* parent)
    : QAbstractButton(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    connect(&Theme::instance(), &Theme::changed, this, [this] { updateGeometry(); });
}

void StepSegment::show(int number, int count, const lab::StepView& step)
{
    const auto description = stepAccessibleName(number, step);
    if (description == accessibleName() && step.state == m_state && count == m_stepCount)
        return;
    m_state = step.state;
    m_stepCount = count;
    setAccessibleName(description);
    updateClickability();
}

void StepSegment::setShown(bool isShown)
{
    if (isShown == m_isShown)
        return;
    m_isShown = isShown;
    updateClickability();
}

void StepSegment::updateClickability()
{
    const bool isDone = m_state == lab::StepState::Passed || m_state == lab::StepState::Skipped;
    setToolTip(isDone ? tr("%1\nClick to see it again").arg(accessibleName()) : accessibleName());
    // The current step is clickable too, to return to it from a finished one.
    setEnabled(isDone || (m_state == lab::StepState::Current && !m_isShown));
    setCursor(isEnabled() ? Qt::PointingHandCursor : Qt::ArrowCursor);
    update();
}

QSize StepSegment::sizeHint() const
{
    const double segmentWidth =
        std::clamp(stepBarTargetWidth / std::max(m_stepCount, 1), segmentWidthMin, segmentWidthMax);
    return {qRound(segmentWidth * Theme::letter()), Theme::target(qRound(segmentHeight * Theme::letter()))};
}

void StepSegment::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        return click();
    QAbstractButton::keyPressEvent(event);
}

void StepSegment::paintEvent(QPaintEvent*)
{
    constexpr qreal normalThickness = 5, highlightedThickness = 8;
    const auto& colors = Theme::instance().colors();
    const bool isCurrent = m_state == lab::StepState::Current;
    const qreal thickness = m_isShown || underMouse() ? highlightedThickness : normalThickness;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_state == lab::StepState::Passed ? colors.ok
            : isCurrent                                ? colors.accent
            : m_state == lab::StepState::Skipped       ? colors.muted
                                                       : colors.hairline);
    painter.drawRoundedRect(QRectF(0, (height() - thickness) / 2, width(), thickness), thickness / 2, thickness / 2);
    if (!hasFocus())
        return;
    painter.setPen(QPen(colors.accent, 2));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 3, -1, -3), 4, 4);
}

StepBar::StepBar(QWidget* parent)
    : QWidget(parent)
    , m_row(new QHBoxLayout(this))
    , m_progressLabel(new QLabel(this))
{
    setAccessibleName(tr("Steps"));
    m_row->setContentsMargins(2 * segmentGap, 0, 0, 0);
    m_row->setSpacing(segmentGap);
    m_progressLabel->setObjectName(QStringLiteral("progress"));
    m_progressLabel->setProperty("role", "muted");
    m_progressLabel->setContentsMargins(segmentGap, 0, 0, 0);
    m_row->addWidget(m_progressLabel);
}

void StepBar::clear()
{
    qDeleteAll(m_segments);
    m_segments.clear();
    m_pointsByStep.clear();
    m_shownStep = m_firstUnreadStep = -1;
    m_progressLabel->clear();
}

void StepBar::setShown(int step, int firstUnread)
{
    m_shownStep = step;
    m_firstUnreadStep = firstUnread;
    updateProgressLabel();
    for (int i = 0; i < int(m_segments.size()); ++i)
        m_segments[i]->setShown(i == step);
}

void StepBar::show(const lab::GuideView& guide)
{
    if (m_segments.size() != qsizetype(guide.steps.size())) {
        clear();
        for (int i = 0; i < int(guide.steps.size()); ++i) {
            auto* segment = new StepSegment(this);
            segment->setObjectName(QStringLiteral("segment:") + QString::fromStdString(guide.steps[std::size_t(i)].id));
            connect(segment, &StepSegment::clicked, this, [this, i] { Q_EMIT stepClicked(i); });
            m_row->insertWidget(i, segment);
            m_segments << segment;
        }
    }
    for (int i = 0; i < int(m_segments.size()); ++i)
        m_segments[i]->show(i + 1, int(m_segments.size()), guide.steps[std::size_t(i)]);
    m_pointsByStep.clear();
    m_score = lab::normalizedScore(guide);
    for (const auto& step : guide.steps) {
        // The next edit can reopen the checks of an unfinished repair, and the score would fall.
        const int provisional = step.state == lab::StepState::Current && step.kind.judgesEdits ? step.earned : 0;
        m_pointsByStep << step.earned - provisional;
        m_score -= provisional;
    }
    m_completionText = guide.finished ? tr("Finished") : guide.ready ? tr("All steps done") : QString();
    m_currentStep = guide.currentStep;
    updateProgressLabel();
}

/// Updates the "Step 3 of 5 · 35 points" label. The score excludes steps that the student hasn't viewed yet, because
/// the lab may be ahead of the student.
void StepBar::updateProgressLabel()
{
    if (m_pointsByStep.isEmpty())
        return;
    const int step = m_shownStep >= 0 ? m_shownStep : m_currentStep;
    const auto position = step >= 0 ? tr("Step %1 of %2").arg(step + 1).arg(m_pointsByStep.size()) : m_completionText;
    int points = m_score;
    for (int i = m_firstUnreadStep; i >= 0 && i < int(m_pointsByStep.size()); ++i)
        points -= m_pointsByStep[i];
    m_progressLabel->setText(position.isEmpty()
            ? (m_pointsByStep.size() == 1 ? tr("1 step") : tr("%1 steps").arg(m_pointsByStep.size()))
            : QStringLiteral("%1 · %2").arg(position, tr("%1 points").arg(std::max(0, points))));
}

} // namespace halab::app
