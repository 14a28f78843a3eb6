#include "gui/learn/guide/step_bar.h"

#include "gui/kit/theme/theme.h"
#include "gui/learn/guide/step_title.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

// In multiples of the font size.
constexpr double segmentWide = 2.3, segmentNarrow = 1.2, segmentHigh = 1.9, barMost = 13;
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
    const auto told = stepTold(number, step);
    if (told == accessibleName() && step.state == m_state && count == m_count)
        return;
    m_state = step.state;
    m_count = count;
    setAccessibleName(told);
    arrange();
}

void StepSegment::setShown(bool isShown)
{
    if (isShown == m_isShown)
        return;
    m_isShown = isShown;
    arrange();
}

void StepSegment::arrange()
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
    const double wide = std::clamp(barMost / std::max(m_count, 1), segmentNarrow, segmentWide);
    return {qRound(wide * Theme::letter()), Theme::target(qRound(segmentHigh * Theme::letter()))};
}

void StepSegment::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        return click();
    QAbstractButton::keyPressEvent(event);
}

void StepSegment::paintEvent(QPaintEvent*)
{
    constexpr qreal usual = 5, shown = 8;
    const auto& colors = Theme::instance().colors();
    const bool isCurrent = m_state == lab::StepState::Current;
    const qreal high = m_isShown || underMouse() ? shown : usual;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_state == lab::StepState::Passed ? colors.ok
            : isCurrent                                ? colors.accent
            : m_state == lab::StepState::Skipped       ? colors.muted
                                                       : colors.hairline);
    painter.drawRoundedRect(QRectF(0, (height() - high) / 2, width(), high), high / 2, high / 2);
    if (!hasFocus())
        return;
    painter.setPen(QPen(colors.accent, 2));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 3, -1, -3), 4, 4);
}

StepBar::StepBar(QWidget* parent)
    : QWidget(parent)
    , m_row(new QHBoxLayout(this))
    , m_text(new QLabel(this))
{
    setAccessibleName(tr("Steps"));
    m_row->setContentsMargins(2 * segmentGap, 0, 0, 0);
    m_row->setSpacing(segmentGap);
    m_text->setObjectName(QStringLiteral("progress"));
    m_text->setProperty("role", "muted");
    m_text->setContentsMargins(segmentGap, 0, 0, 0);
    m_row->addWidget(m_text);
}

void StepBar::clear()
{
    qDeleteAll(m_segments);
    m_segments.clear();
    m_earned.clear();
    m_shown = m_unread = -1;
    m_text->clear();
}

void StepBar::setShown(int step, int unread)
{
    m_shown = step;
    m_unread = unread;
    showText();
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
            connect(segment, &StepSegment::clicked, this, [this, i] { Q_EMIT chosen(i); });
            m_row->insertWidget(i, segment);
            m_segments << segment;
        }
    }
    for (int i = 0; i < int(m_segments.size()); ++i)
        m_segments[i]->show(i + 1, int(m_segments.size()), guide.steps[std::size_t(i)]);
    m_earned.clear();
    for (const auto& step : guide.steps)
        m_earned << step.earned;
    m_score = guide.score;
    m_stage = guide.finished ? tr("Finished") : guide.ready ? tr("All steps done") : QString();
    m_current = guide.currentStep;
    showText();
}

/// Excludes the points of unread steps, because the lab may be ahead of the student.
void StepBar::showText()
{
    if (m_earned.isEmpty())
        return;
    const int step = m_shown >= 0 ? m_shown : m_current;
    const auto where = step >= 0 ? tr("Step %1 of %2").arg(step + 1).arg(m_earned.size()) : m_stage;
    int points = m_score;
    for (int i = m_unread; i >= 0 && i < int(m_earned.size()); ++i)
        points -= m_earned[i];
    m_text->setText(where.isEmpty() ? tr("%1 steps").arg(m_earned.size())
                                    : QStringLiteral("%1 · %2").arg(where, tr("%1 points").arg(std::max(0, points))));
}

} // namespace halab::app
