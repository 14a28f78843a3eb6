#include "gui/learn/guide/sum_bar.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QHelpEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <QToolTip>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int barHeight = 18;
constexpr qreal barRadius = 5;
constexpr qreal thinPart = 24; ///< parts up to this width are drawn in full colour, to stay visible
constexpr double farthest = 2; ///< a prediction above this multiple of the total is marked at the right edge

QFont smallFont(QFont::Weight weight = QFont::Normal) { return Theme::font(0.86, weight); }

double whole(const std::vector<lab::SumPart>& parts)
{
    double sum = 0;
    for (const auto& part : parts)
        sum += seconds(part.took);
    return sum;
}

} // namespace

QString sumText(const std::vector<lab::SumPart>& parts)
{
    QStringList texts;
    for (const auto& part : parts)
        texts << decimalText(seconds(part.took));
    return SumBar::tr("%1 = %2 s").arg(texts.join(QStringLiteral(" + "))).arg(decimalText(whole(parts)));
}

QString namedSum(const std::vector<lab::SumPart>& parts)
{
    QStringList texts;
    for (const auto& part : parts)
        texts << QStringLiteral("%1 %2").arg(decimalText(seconds(part.took)), shownLine(part.text));
    return texts.join(QStringLiteral(" + "));
}

SumBar::SumBar(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setMouseTracking(true);
}

void SumBar::set(const std::vector<lab::SumPart>& parts, std::optional<double> said)
{
    m_parts = parts;
    m_said = said;
    QStringList words;
    for (const auto& part : parts)
        words << tr("%1 %2").arg(shownText(part.text)).arg(decimalText(seconds(part.took)));
    auto name = tr("%1 seconds: %2.").arg(decimalText(whole(parts))).arg(words.join(QStringLiteral(", ")));
    if (said)
        name += u' ' + tr("Your answer: %1.").arg(*said);
    setAccessibleName(name);
    updateGeometry();
    update();
}

int SumBar::lineHeight() const { return QFontMetrics(smallFont()).height(); }

double SumBar::scale() const
{
    const double sum = std::max(0.1, whole(m_parts));
    return width() / std::max(sum, std::min(m_said.value_or(0), sum * farthest));
}

QRectF SumBar::partRect(std::size_t index) const
{
    double before = 0;
    for (std::size_t i = 0; i < index; ++i)
        before += seconds(m_parts[i].took);
    const qreal top = m_said ? lineHeight() + 6 : 0;
    return {before * scale(), top, seconds(m_parts[index].took) * scale(), barHeight};
}

QString SumBar::partText(std::size_t index) const
{
    return tr("%1, %2 s").arg(shownText(m_parts[index].text)).arg(decimalText(seconds(m_parts[index].took)));
}

bool SumBar::hasRoom(std::size_t index) const
{
    return QFontMetrics(smallFont(QFont::DemiBold)).horizontalAdvance(partText(index)) + 10 <= partRect(index).width();
}

QString SumBar::below() const
{
    QStringList out;
    for (std::size_t i = 0; i < m_parts.size(); ++i)
        if (!hasRoom(i))
            out << partText(i);
    return out.join(QStringLiteral(" · "));
}

QSize SumBar::minimumSizeHint() const
{
    const auto names = below();
    const int under = names.isEmpty() ? 0 : 4 + wrappedTextHeight(names, smallFont(), std::max(40, width()));
    return {60, (m_said ? lineHeight() + 6 : 0) + barHeight + under};
}

void SumBar::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    if (event->oldSize().width() != width() || height() != minimumSizeHint().height())
        updateGeometry();
}

int SumBar::partAt(const QPoint& place) const
{
    for (std::size_t i = 0; i < m_parts.size(); ++i)
        if (partRect(i).contains(place))
            return int(i);
    return -1;
}

void SumBar::mousePressEvent(QMouseEvent* event)
{
    if (const int part = partAt(event->pos()); part >= 0)
        Q_EMIT eventWanted(m_parts[std::size_t(part)].to);
}

bool SumBar::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const int part = partAt(help->pos());
    if (part < 0)
        QToolTip::hideText();
    else
        QToolTip::showText(help->globalPos(),
            partText(std::size_t(part)) + u'\n' + shownText(m_parts[std::size_t(part)].between), this);
    return true;
}

void SumBar::paintEvent(QPaintEvent*)
{
    const auto& theme = Theme::instance();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_parts.empty())
        return;
    const QRectF bar = partRect(0).united(partRect(m_parts.size() - 1));
    QPainterPath shape;
    shape.addRoundedRect(bar, barRadius, barRadius);
    painter.setClipPath(shape);
    for (std::size_t i = 0; i < m_parts.size(); ++i) {
        const auto color = theme.meaning(QString::fromStdString(m_parts[i].meaning));
        const auto ground = theme.soft(color);
        const auto box = partRect(i);
        painter.fillRect(box, box.width() > thinPart ? ground : color);
        if (i > 0)
            painter.fillRect(QRectF(box.left(), box.top(), 1, box.height()), theme.colors().panel);
        if (!hasRoom(i))
            continue;
        painter.setPen(theme.readable(color, ground));
        painter.setFont(smallFont(QFont::DemiBold));
        painter.drawText(box, Qt::AlignCenter, partText(i));
    }
    painter.setClipping(false);
    painter.setFont(smallFont());
    painter.setPen(theme.colors().muted);
    const int under = int(bar.bottom()) + 4;
    drawWrappedText(painter, {0, under, width(), height() - under + 2}, below());
    if (!m_said)
        return;
    const bool isFar = *m_said > whole(m_parts) * farthest;
    const qreal x = std::clamp(*m_said * scale(), 4.0, width() - 4.0);
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.colors().accentText);
    painter.drawPolygon(QPolygonF{{x - 4, bar.top() - 6}, {x + 4, bar.top() - 6}, {x, bar.top() - 1}});
    const auto text = isFar ? tr("your answer: %1 s →").arg(*m_said) : tr("your answer: %1 s").arg(*m_said);
    const qreal wide = QFontMetricsF(smallFont(QFont::DemiBold)).horizontalAdvance(text) + 2;
    painter.setPen(theme.colors().accentText);
    painter.setFont(smallFont(QFont::DemiBold));
    painter.drawText(QRectF(std::clamp(x - wide / 2, 0.0, std::max(0.0, width() - wide)), 0, wide, lineHeight()),
        Qt::AlignCenter, text);
}

} // namespace halab::app
