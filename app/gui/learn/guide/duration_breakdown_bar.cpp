#include "gui/learn/guide/duration_breakdown_bar.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QHelpEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <QToolTip>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int breakdownBarHeight = 18;
constexpr qreal breakdownBarRadius = 5;
/// Segments of the bar up to this width in pixels are drawn in full colour, so that they stay visible.
constexpr qreal thinPartWidthMax = 24;
/// The longest predicted duration that is drawn to scale, as a multiple of the measured total. A longer prediction by
/// the student is marked at the right edge.
constexpr double predictionRatioMax = 2;

QFont breakdownFont(QFont::Weight weight = QFont::Normal) { return Theme::font(0.86, weight); }

double totalSeconds(const std::vector<lab::LatencyPart>& parts)
{
    double sum = 0;
    for (const auto& part : parts)
        sum += seconds(part.duration);
    return sum;
}

} // namespace

DurationBreakdownBar::DurationBreakdownBar(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setMouseTracking(true);
}

void DurationBreakdownBar::setParts(const std::vector<lab::LatencyPart>& parts, std::optional<double> predictedSeconds)
{
    m_parts = parts;
    m_predictedSeconds = predictedSeconds;
    QStringList partTexts;
    for (const auto& part : parts)
        partTexts << tr("%1 %2").arg(sanitizeText(part.text)).arg(decimalText(seconds(part.duration)));
    auto name = tr("%1 seconds: %2.").arg(decimalText(totalSeconds(parts))).arg(partTexts.join(QStringLiteral(", ")));
    if (predictedSeconds)
        name += u' ' + tr("Your answer: %1.").arg(*predictedSeconds);
    setAccessibleName(name);
    updateGeometry();
    update();
}

int DurationBreakdownBar::lineHeight() const { return QFontMetrics(breakdownFont()).height(); }

double DurationBreakdownBar::pixelsPerSecond() const
{
    const double sum = std::max(0.1, totalSeconds(m_parts));
    return width() / std::max(sum, std::min(m_predictedSeconds.value_or(0), sum * predictionRatioMax));
}

QRectF DurationBreakdownBar::partRect(std::size_t index) const
{
    double startSeconds = 0;
    for (std::size_t i = 0; i < index; ++i)
        startSeconds += seconds(m_parts[i].duration);
    const qreal top = m_predictedSeconds ? lineHeight() + 6 : 0;
    return {startSeconds * pixelsPerSecond(), top, seconds(m_parts[index].duration) * pixelsPerSecond(),
        breakdownBarHeight};
}

QString DurationBreakdownBar::partText(std::size_t index) const
{
    return tr("%1, %2 s").arg(sanitizeText(m_parts[index].text)).arg(decimalText(seconds(m_parts[index].duration)));
}

bool DurationBreakdownBar::labelFits(std::size_t index) const
{
    return QFontMetrics(breakdownFont(QFont::DemiBold)).horizontalAdvance(partText(index)) + 10 <=
        partRect(index).width();
}

QString DurationBreakdownBar::overflowLabels() const
{
    QStringList out;
    for (std::size_t i = 0; i < m_parts.size(); ++i)
        if (!labelFits(i))
            out << partText(i).replace(u' ', QChar::Nbsp); // a line may break only between two parts
    return out.join(QStringLiteral(" · "));
}

QSize DurationBreakdownBar::minimumSizeHint() const
{
    const auto names = overflowLabels();
    const int labelsHeight = names.isEmpty() ? 0 : 4 + wrappedTextHeight(names, breakdownFont(), std::max(40, width()));
    return {60, (m_predictedSeconds ? lineHeight() + 6 : 0) + breakdownBarHeight + labelsHeight};
}

void DurationBreakdownBar::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    if (event->oldSize().width() != width() || height() != minimumSizeHint().height())
        updateGeometry();
}

int DurationBreakdownBar::partAt(const QPoint& position) const
{
    for (std::size_t i = 0; i < m_parts.size(); ++i)
        if (partRect(i).contains(position))
            return int(i);
    return -1;
}

void DurationBreakdownBar::mousePressEvent(QMouseEvent* event)
{
    if (const int part = partAt(event->pos()); part >= 0)
        Q_EMIT showEventRequested(m_parts[std::size_t(part)].to);
}

bool DurationBreakdownBar::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const int part = partAt(help->pos());
    if (part < 0)
        QToolTip::hideText();
    else
        QToolTip::showText(help->globalPos(),
            partText(std::size_t(part)) + u'\n' + sanitizeText(m_parts[std::size_t(part)].boundsText), this);
    return true;
}

void DurationBreakdownBar::paintEvent(QPaintEvent*)
{
    const auto& theme = Theme::instance();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_parts.empty())
        return;
    const QRectF bar = partRect(0).united(partRect(m_parts.size() - 1));
    QPainterPath shape;
    shape.addRoundedRect(bar, breakdownBarRadius, breakdownBarRadius);
    painter.setClipPath(shape);
    for (std::size_t i = 0; i < m_parts.size(); ++i) {
        const auto color = theme.meaning(QString::fromStdString(m_parts[i].colorRole));
        const auto background = theme.soft(color);
        const auto box = partRect(i);
        painter.fillRect(box, box.width() > thinPartWidthMax ? background : color);
        if (i > 0)
            painter.fillRect(QRectF(box.left(), box.top(), 1, box.height()), theme.colors().panel);
        if (!labelFits(i))
            continue;
        painter.setPen(theme.readable(color, background));
        painter.setFont(breakdownFont(QFont::DemiBold));
        painter.drawText(box, Qt::AlignCenter, partText(i));
    }
    painter.setClipping(false);
    painter.setFont(breakdownFont());
    painter.setPen(theme.colors().muted);
    const int labelsTop = int(bar.bottom()) + 4;
    drawWrappedText(painter, {0, labelsTop, width(), height() - labelsTop + 2}, overflowLabels());
    if (!m_predictedSeconds)
        return;
    const bool isOffScale = *m_predictedSeconds > totalSeconds(m_parts) * predictionRatioMax;
    const qreal x = std::clamp(*m_predictedSeconds * pixelsPerSecond(), 4.0, width() - 4.0);
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.colors().accentText);
    painter.drawPolygon(QPolygonF{{x - 4, bar.top() - 6}, {x + 4, bar.top() - 6}, {x, bar.top() - 1}});
    const auto text = isOffScale ? tr("your answer: %1 s →").arg(*m_predictedSeconds)
                                 : tr("your answer: %1 s").arg(*m_predictedSeconds);
    const qreal textWidth = QFontMetricsF(breakdownFont(QFont::DemiBold)).horizontalAdvance(text) + 2;
    painter.setPen(theme.colors().accentText);
    painter.setFont(breakdownFont(QFont::DemiBold));
    painter.drawText(
        QRectF(std::clamp(x - textWidth / 2, 0.0, std::max(0.0, width() - textWidth)), 0, textWidth, lineHeight()),
        Qt::AlignCenter, text);
}

} // namespace halab::app
