#include "gui/learn/guide/step_title.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/row_frame.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QKeyEvent>
#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

// The round badge with the step's number scales with the font size.
int stepBadgeLeft() { return Theme::letter(); }
int stepBadgeDiameter() { return qRound(1.7 * Theme::letter()); }
constexpr int titleRightMargin = 12, chevronSide = 12, titleGap = 7;
constexpr int titlePadding = 4;

QFont stepTitleFont() { return Theme::font(1.0, QFont::DemiBold); }
QFont stepPointsFont() { return Theme::font(0.95); }

int longestWordWidth(const QString& text)
{
    const QFontMetrics metrics(stepTitleFont());
    int longest = 0;
    for (const auto& word : text.split(u' '))
        longest = std::max(longest, metrics.horizontalAdvance(word));
    return longest;
}

/// Formats the step's earned and maximum points, such as "7 of 10". Returns only the maximum if the step has not
/// started, and an empty string if the step gives no points.
QString stepPointsText(const lab::StepView& step)
{
    if (step.points == 0)
        return {};
    return step.state == lab::StepState::Waiting ? QString::number(step.points)
                                                 : StepTitle::tr("%1 of %2").arg(step.earned).arg(step.points);
}

} // namespace

QString stepAccessibleName(int number, const lab::StepView& step)
{
    const auto state = step.state == lab::StepState::Passed ? StepTitle::tr("done")
        : step.state == lab::StepState::Skipped             ? StepTitle::tr("skipped")
        : step.state == lab::StepState::Current             ? StepTitle::tr("current step")
                                                            : StepTitle::tr("comes later");
    QStringList parts{StepTitle::tr("Step %1").arg(number), sanitizeLine(step.title), state};
    if (step.points > 0)
        parts << StepTitle::tr("%1 of %2 points").arg(step.earned).arg(step.points);
    return parts.join(QStringLiteral(", "));
}

int StepTitle::textLeft() { return stepBadgeLeft() + stepBadgeDiameter() + qRound(0.85 * Theme::letter()); }

StepTitle::StepTitle(int number, QWidget* parent)
    : QAbstractButton(parent)
    , m_number(number)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setFocusPolicy(Qt::StrongFocus);
    setEnabled(false); // until the step is done
    connect(this, &QAbstractButton::clicked, this, [this] {
        if (isDone())
            Q_EMIT expandRequested(!m_isExpanded);
    });
}

void StepTitle::show(const lab::StepView& step, bool isExpanded)
{
    const auto title = sanitizeLine(step.title);
    const auto points = stepPointsText(step);
    if (title == text() && points == m_pointsText && step.state == m_state && isExpanded == m_isExpanded)
        return;
    setText(title);
    m_pointsText = points;
    m_state = step.state;
    m_isExpanded = isExpanded;
    setEnabled(isDone());
    setCursor(isDone() ? Qt::PointingHandCursor : Qt::ArrowCursor);
    auto name = stepAccessibleName(m_number, step);
    if (isDone())
        name += QStringLiteral(", ") + (isExpanded ? tr("expanded") : tr("collapsed"));
    setAccessibleName(name);
    updateGeometry();
    update();
}

QRect StepTitle::titleRect(int width) const
{
    const int points = m_pointsText.isEmpty() || hasPointsBelow(width) ? 0 : pointsWidth();
    const int titleWidth = std::max(60, lineWidth(width) - points);
    const int lineHeight = QFontMetrics(stepTitleFont()).height();
    return {textLeft(), titlePadding + std::max(0, (stepBadgeDiameter() - lineHeight) / 2), titleWidth,
        wrappedTextHeight(text(), stepTitleFont(), titleWidth)};
}

int StepTitle::lineWidth(int width) const
{
    return width - textLeft() - titleRightMargin - (isDone() ? chevronSide + titleGap : 0);
}

int StepTitle::pointsWidth() const { return QFontMetrics(stepPointsFont()).horizontalAdvance(m_pointsText) + titleGap; }

bool StepTitle::hasPointsBelow(int width) const
{
    return !m_pointsText.isEmpty() && longestWordWidth(text()) > lineWidth(width) - pointsWidth();
}

QSize StepTitle::minimumSizeHint() const
{
    const int pointsHeight = hasPointsBelow(width()) ? QFontMetrics(stepPointsFont()).height() : 0;
    const int contentHeight = std::max(stepBadgeDiameter(), titleRect(width()).height() + pointsHeight);
    return {textLeft() + 60, Theme::target(contentHeight + 2 * titlePadding)};
}

void StepTitle::resizeEvent(QResizeEvent* event)
{
    QAbstractButton::resizeEvent(event);
    if (event->oldSize().width() != width() || height() != minimumSizeHint().height())
        updateGeometry();
}

void StepTitle::keyPressEvent(QKeyEvent* event)
{
    const bool toggles = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const bool expands = event->key() == Qt::Key_Right && !m_isExpanded,
               collapses = event->key() == Qt::Key_Left && m_isExpanded;
    if (isDone() && (toggles || expands || collapses))
        return Q_EMIT expandRequested(!m_isExpanded);
    QAbstractButton::keyPressEvent(event);
}

void StepTitle::paintBadge(QPainter& painter, const QRectF& box) const
{
    const auto& colors = Theme::instance().colors();
    const bool passed = m_state == lab::StepState::Passed, current = m_state == lab::StepState::Current;
    painter.setPen(QPen(passed ? colors.ok : current ? colors.accent : colors.hairline, current ? 2 : 1.4));
    painter.setBrush(passed ? colors.ok : colors.panel);
    painter.drawEllipse(box);
    if (passed)
        return drawSymbol(painter, box.adjusted(box.width() / 4, box.width() / 4, -box.width() / 4, -box.width() / 4),
            Symbol::Check, colors.panel);
    painter.setPen(current ? colors.accentText : colors.muted);
    painter.setFont(Theme::font(0.88, QFont::DemiBold));
    painter.drawText(box, Qt::AlignCenter, QString::number(m_number));
}

void StepTitle::paintEvent(QPaintEvent*)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (isDone())
        paintRowFrame(painter, *this, underMouse());
    const auto title = titleRect(width());
    const qreal lineHeight = QFontMetricsF(stepTitleFont()).height();
    paintBadge(painter,
        {stepBadgeLeft() + 0.5, title.top() + (lineHeight - stepBadgeDiameter()) / 2, stepBadgeDiameter() - 1.0,
            stepBadgeDiameter() - 1.0});
    painter.setPen(m_state == lab::StepState::Waiting ? colors.muted : colors.text);
    painter.setFont(stepTitleFont());
    drawWrappedText(painter, title, text());
    int right = width() - titleRightMargin;
    if (isDone()) {
        painter.setPen(QPen(colors.muted, 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        const QPointF middle(right - chevronSide / 2.0, title.top() + lineHeight / 2);
        constexpr qreal half = 4;
        const QPolygonF open{
            middle + QPointF(-half, -half / 2), middle + QPointF(0, half / 2), middle + QPointF(half, -half / 2)};
        const QPolygonF closed{
            middle + QPointF(-half / 2, -half), middle + QPointF(half / 2, 0), middle + QPointF(-half / 2, half)};
        painter.setBrush(Qt::NoBrush);
        painter.drawPolyline(m_isExpanded ? open : closed);
        right -= chevronSide + titleGap;
    }
    painter.setPen(colors.muted);
    painter.setFont(stepPointsFont());
    if (hasPointsBelow(width()))
        painter.drawText(QRectF(title.left(), title.bottom() + 1, title.width(), height() - title.bottom()),
            Qt::AlignLeft | Qt::AlignTop, m_pointsText);
    else
        painter.drawText(QRectF(title.right(), title.top(), right - title.right(), lineHeight),
            Qt::AlignRight | Qt::AlignVCenter, m_pointsText);
}

} // namespace halab::app
