#include "gui/learn/guide/step_title.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_frame.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QKeyEvent>
#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

// The round badge with the step's number scales with the font size.
int markLeft() { return Theme::letter(); }
int markSide() { return qRound(1.7 * Theme::letter()); }
constexpr int titleRight = 12, chevronSide = 12, titleGap = 7;
constexpr int titlePadding = 4;

QFont stepTitleFont() { return Theme::font(1.0, QFont::DemiBold); }
QFont stepPointsFont() { return Theme::font(0.95); }

int longestWord(const QString& text)
{
    const QFontMetrics metrics(stepTitleFont());
    int longest = 0;
    for (const auto& word : text.split(u' '))
        longest = std::max(longest, metrics.horizontalAdvance(word));
    return longest;
}

/// Returns "10 of 10", or only the maximum if the step hasn't started.
QString pointsText(const lab::StepView& step)
{
    if (step.points == 0)
        return {};
    return step.state == lab::StepState::Waiting ? QString::number(step.points)
                                                 : StepTitle::tr("%1 of %2").arg(step.earned).arg(step.points);
}

} // namespace

QString stepTold(int number, const lab::StepView& step)
{
    const auto state = step.state == lab::StepState::Passed ? StepTitle::tr("done")
        : step.state == lab::StepState::Skipped             ? StepTitle::tr("skipped")
        : step.state == lab::StepState::Current             ? StepTitle::tr("current step")
                                                            : StepTitle::tr("comes later");
    QStringList parts{StepTitle::tr("Step %1").arg(number), shownLine(step.title), state};
    if (step.points > 0)
        parts << StepTitle::tr("%1 of %2 points").arg(step.earned).arg(step.points);
    return parts.join(QStringLiteral(", "));
}

int StepTitle::textLeft() { return markLeft() + markSide() + qRound(0.85 * Theme::letter()); }

StepTitle::StepTitle(int number, QWidget* parent)
    : QAbstractButton(parent)
    , m_number(number)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setFocusPolicy(Qt::StrongFocus);
    setEnabled(false); // until the step is done
    connect(this, &QAbstractButton::clicked, this, [this] {
        if (isDone())
            Q_EMIT openWanted(!m_open);
    });
}

void StepTitle::show(const lab::StepView& step, bool isOpen)
{
    const auto title = shownLine(step.title);
    const auto points = pointsText(step);
    if (title == text() && points == m_points && step.state == m_state && isOpen == m_open)
        return;
    setText(title);
    m_points = points;
    m_state = step.state;
    m_open = isOpen;
    setEnabled(isDone());
    setCursor(isDone() ? Qt::PointingHandCursor : Qt::ArrowCursor);
    auto told = stepTold(m_number, step);
    if (isDone())
        told += QStringLiteral(", ") + (isOpen ? tr("expanded") : tr("collapsed"));
    setAccessibleName(told);
    updateGeometry();
    update();
}

QRect StepTitle::titleRect(int width) const
{
    const int points = m_points.isEmpty() || hasPointsBelow(width) ? 0 : pointsWidth();
    const int room = std::max(60, lineWidth(width) - points);
    const int line = QFontMetrics(stepTitleFont()).height();
    return {textLeft(), titlePadding + std::max(0, (markSide() - line) / 2), room,
        wrappedTextHeight(text(), stepTitleFont(), room)};
}

int StepTitle::lineWidth(int width) const
{
    return width - textLeft() - titleRight - (isDone() ? chevronSide + titleGap : 0);
}

int StepTitle::pointsWidth() const { return QFontMetrics(stepPointsFont()).horizontalAdvance(m_points) + titleGap; }

bool StepTitle::hasPointsBelow(int width) const
{
    return !m_points.isEmpty() && longestWord(text()) > lineWidth(width) - pointsWidth();
}

QSize StepTitle::minimumSizeHint() const
{
    const int below = hasPointsBelow(width()) ? QFontMetrics(stepPointsFont()).height() : 0;
    const int high = std::max(markSide(), titleRect(width()).height() + below);
    return {textLeft() + 60, Theme::target(high + 2 * titlePadding)};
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
    const bool unfolds = event->key() == Qt::Key_Right && !m_open, folds = event->key() == Qt::Key_Left && m_open;
    if (isDone() && (toggles || unfolds || folds))
        return Q_EMIT openWanted(!m_open);
    QAbstractButton::keyPressEvent(event);
}

void StepTitle::paintMark(QPainter& painter, const QRectF& box) const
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
    const qreal line = QFontMetricsF(stepTitleFont()).height();
    paintMark(painter, {markLeft() + 0.5, title.top() + (line - markSide()) / 2, markSide() - 1.0, markSide() - 1.0});
    painter.setPen(m_state == lab::StepState::Waiting ? colors.muted : colors.text);
    painter.setFont(stepTitleFont());
    drawWrappedText(painter, title, text());
    int right = width() - titleRight;
    if (isDone()) {
        painter.setPen(QPen(colors.muted, 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        const QPointF middle(right - chevronSide / 2.0, title.top() + line / 2);
        constexpr qreal half = 4;
        const QPolygonF open{
            middle + QPointF(-half, -half / 2), middle + QPointF(0, half / 2), middle + QPointF(half, -half / 2)};
        const QPolygonF closed{
            middle + QPointF(-half / 2, -half), middle + QPointF(half / 2, 0), middle + QPointF(-half / 2, half)};
        painter.setBrush(Qt::NoBrush);
        painter.drawPolyline(m_open ? open : closed);
        right -= chevronSide + titleGap;
    }
    painter.setPen(colors.muted);
    painter.setFont(stepPointsFont());
    if (hasPointsBelow(width()))
        painter.drawText(QRectF(title.left(), title.bottom() + 1, title.width(), height() - title.bottom()),
            Qt::AlignLeft | Qt::AlignTop, m_points);
    else
        painter.drawText(QRectF(title.right(), title.top(), right - title.right(), line),
            Qt::AlignRight | Qt::AlignVCenter, m_points);
}

} // namespace halab::app
