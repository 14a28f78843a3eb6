#include "gui/views/topology/audience_card.h"

#include "cluster/picture/figures.h"
#include "common/node_state/state_texts.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/figure_painting.h"

#include <QPainter>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

// All in em.
constexpr qreal audiencePadding = 0.42, audienceNameHeight = 1.5, audienceLabelPadding = 0.3;
constexpr qreal audienceTextWidthMax = 10, audienceTargetTextWidthMax = 6, audienceServerWidthMin = 9;
constexpr qreal audienceNumberSize = 3, audienceNumberHeight = 3.3, audienceNotificationGap = 0.25;
constexpr int audienceNotificationsMin = 2, audienceNameLengthMax = 40;

} // namespace

AudienceCard::AudienceCard(const lab::NodeView& node, const TopologyState& state, const NodeCardStyle& style)
    : m_node(node)
    , m_style(style)
    , m_card(sceneCardOf(node, state))
    , m_name(sanitizeLine(node.shownName()).left(audienceNameLengthMax))
{
    const qreal widthMax = std::max(widthOf(m_name, style.nameFont()) - style.em(),
        (node.kind == lab::NodeKind::Target ? audienceTargetTextWidthMax : audienceTextWidthMax) * style.em());
    if (!m_card.topics.isEmpty()) {
        const auto fits = [&](const QString& topic) { return widthOf(topic, style.pillFont()) <= widthMax; };
        const auto topic = std::ranges::find_if(m_card.topics, fits);
        m_lines = topic != m_card.topics.end() ? QStringList{*topic}
                                               : wrap(QString(m_card.topics.last()).remove(u'·'), widthMax);
    }
    m_lines << wrap(m_card.state.text, widthMax);
    m_secondLines = wrap(m_card.secondTopic, widthMax) + wrap(m_card.secondState.text, widthMax);
    m_card.notifications = m_card.notifications.mid(0, audienceNotificationsMin + 1);
}

qreal AudienceCard::widthOf(const QString& text, const QFont& font) const
{
    return QFontMetricsF(font).horizontalAdvance(text) + m_style.em() / 8; // glyphs are wider when they are scaled
}

/// Breaks `text` at spaces, and within words that are too wide, such as AlertmanagerConfigsDiffer. Keeps at most three
/// lines.
QStringList AudienceCard::wrap(const QString& text, qreal width) const
{
    static const QRegularExpression breakPoint(QStringLiteral("(?<=\\p{Ll})(?=\\p{Lu}[^\"]*$)|(?<=[=_])"));
    constexpr int linesMax = 3, pieceLengthMax = 40;
    QStringList pieces, lines;
    for (const auto& word : text.split(u' ', Qt::SkipEmptyParts)) {
        pieces << (widthOf(word, m_style.pillFont()) > width ? word.split(breakPoint, Qt::SkipEmptyParts)
                                                             : QStringList{word});
        pieces.last() += u' ';
    }
    for (const auto& piece : std::as_const(pieces)) {
        if (lines.isEmpty() || widthOf((lines.last() + piece).trimmed(), m_style.pillFont()) > width)
            lines << piece.left(pieceLengthMax);
        else
            lines.last() += piece;
    }
    for (auto& line : lines)
        line = line.trimmed();
    if (lines.size() > linesMax)
        lines = lines.mid(0, linesMax - 1) << lines[linesMax - 1] + u'…';
    return lines;
}

qreal AudienceCard::lineHeight() const { return 1.22 * m_style.em(); }

/// A server has room for two lines, so that its card keeps its size when an alert comes.
qreal AudienceCard::stateHeight() const
{
    const bool isServer = m_node.kind == lab::NodeKind::Prometheus || m_node.kind == lab::NodeKind::Alertmanager;
    return labelHeight(std::max<qsizetype>(isServer ? 2 : 1, m_lines.size())) + labelHeight(m_secondLines.size());
}

qreal AudienceCard::labelHeight(qsizetype lineCount) const
{
    return lineCount == 0 ? 0 : qreal(lineCount) * lineHeight() + audienceLabelPadding * m_style.em();
}

QStringList AudienceCard::wrapNotification(const SceneCard::Label& label) const
{
    return wrap(label.text, audienceTextWidthMax * m_style.em());
}

QSizeF AudienceCard::size() const
{
    const qreal em = m_style.em();
    qreal width = widthOf(m_name, m_style.nameFont());
    QStringList notificationLines;
    for (const auto& label : m_card.notifications)
        notificationLines << wrapNotification(label);
    for (const auto& line : m_lines + m_secondLines + notificationLines)
        width = std::max(width, widthOf(line, m_style.pillFont()) + 2 * audienceLabelPadding * em);
    width += 2 * audiencePadding * em;
    const qreal frame = (audienceNameHeight + 1.5 * audiencePadding) * em;
    if (m_card.count < 0)
        return {std::max(width, m_node.kind == lab::NodeKind::Target ? 0 : audienceServerWidthMin * em),
            frame + stateHeight()};
    return {std::max(width, audienceServerWidthMin * em),
        frame + (audienceNumberHeight + audiencePadding) * em + qreal(m_lines.size()) * lineHeight() +
            qreal(std::max<qsizetype>(audienceNotificationsMin, notificationLines.size())) *
                (lineHeight() + (audienceLabelPadding + audienceNotificationGap) * em)};
}

void AudienceCard::paint(QPainter& painter, const QRectF& box) const
{
    const auto& colors = Theme::instance().colors();
    const qreal em = m_style.em(), padding = audiencePadding * em;
    const bool isPhone = m_card.count >= 0, isDown = isProcessDown(m_node);
    const qreal radius = (isPhone ? 1 : 0.5) * em;
    const QColor& edge = isPhone && !isDown ? colors.text : colors.muted;
    painter.setPen(QPen(edge, (isPhone && !isDown ? 0.2 : 0.08) * em, isDown ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(isDown ? colors.canvas : colors.panel);
    painter.drawRoundedRect(box, radius, radius);
    const QRectF inside = box.adjusted(padding, (isPhone ? 1 : 0.5) * padding, -padding, -padding);
    painter.setFont(m_style.nameFont());
    painter.setPen(isDown ? colors.muted : colors.text);
    painter.drawText(
        QRectF(inside.topLeft(), QSizeF(inside.width(), audienceNameHeight * em)), Qt::AlignCenter, m_name);
    const QRectF rest = inside.adjusted(0, audienceNameHeight * em, 0, 0);
    if (isPhone)
        return paintCount(painter, rest);
    const QRectF first = rest.adjusted(0, 0, 0, -labelHeight(m_secondLines.size()));
    paintLabel(painter, first, m_lines, m_card.state.colorName);
    if (!m_secondLines.isEmpty())
        paintLabel(
            painter, rest.adjusted(0, first.height() + em / 8, 0, em / 8), m_secondLines, m_card.secondState.colorName);
}

void AudienceCard::paintLabel(
    QPainter& painter, const QRectF& box, const QStringList& lines, const QString& colorName) const
{
    const auto& theme = Theme::instance();
    const QColor color = theme.meaning(colorName), fill = m_card.isAlarm ? color : theme.soft(color);
    painter.setPen(Qt::NoPen);
    painter.setBrush(fill);
    painter.drawRoundedRect(box, m_style.em() / 3, m_style.em() / 3);
    painter.setFont(m_style.pillFont());
    painter.setPen(theme.readable(m_card.isAlarm ? theme.colors().panel : color, fill));
    QRectF line(box.left(), box.center().y() - qreal(lines.size()) * lineHeight() / 2, box.width(), lineHeight());
    for (const auto& text : lines) {
        painter.drawText(line, int(Qt::AlignCenter) | Qt::TextDontClip, text);
        line.translate(0, lineHeight());
    }
}

/// Paints the number of a receiver's notifications, and the kinds of the latest ones.
void AudienceCard::paintCount(QPainter& painter, const QRectF& area) const
{
    const auto& theme = Theme::instance();
    const qreal em = m_style.em();
    painter.setPen(
        theme.readable(m_card.count > 0 ? theme.colors().notification : theme.colors().muted, theme.colors().panel));
    painter.setFont(m_style.font(audienceNumberSize, QFont::Bold));
    QRectF line(area.topLeft(), QSizeF(area.width(), audienceNumberHeight * em));
    painter.drawText(line, int(Qt::AlignCenter) | Qt::TextDontClip, QString::number(m_card.count));
    painter.setFont(m_style.pillFont());
    for (const auto& text : m_lines) {
        line = {line.left(), line.bottom(), line.width(), lineHeight()};
        painter.drawText(line, int(Qt::AlignCenter) | Qt::TextDontClip, text);
    }
    for (const auto& label : m_card.notifications) {
        const auto lines = wrapNotification(label);
        line = {line.left(), line.bottom() + audienceNotificationGap * em, line.width(), labelHeight(lines.size())};
        paintLabel(painter, line, lines, label.colorName);
    }
}

lab::picture::DiagramMetrics measureAudienceTopology(
    const lab::picture::DiagramPlan& plan, const TopologyState& state, const NodeCardStyle& style)
{
    constexpr qreal smallestFigureFont = 0.86; // of the titles of machines, in em
    const qreal em = style.em();
    lab::picture::DiagramMetrics out{.em = std::ceil(em / smallestFigureFont),
        .columnGap = 1.6 * em,
        .rowGap = 0.5 * em,
        .alertmanagerGap = (plan.bundles.empty() ? 2.1 : 0.5) * em};
    for (const auto& node : plan.nodes) {
        const auto* job = plan.jobOf(node.name);
        const auto size = AudienceCard(node, state, style).size();
        out.cards[node.name].size =
            job ? jobCardSize(*job, out.em, paintedTextWidth) : lab::picture::Size{size.width(), size.height()};
    }
    for (const auto& frame : plan.frames)
        out.titleWidths.push_back(paintedTextWidth(titleOf(frame), out.em, true));
    return out;
}

} // namespace halab::app
