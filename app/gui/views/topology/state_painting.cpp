#include "gui/views/topology/state_painting.h"

#include "common/node_state/state_texts.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/text_width.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/node_texts.h"

#include <QFontMetricsF>
#include <QPainterPath>

#include <algorithm>
#include <array>
#include <utility>

namespace halab::app {

namespace {

constexpr qreal stateCornerRadius = 6;

QRectF withTopInset(const QRectF& box, qreal inset) { return box.adjusted(0, inset, 0, 0); }

QRectF squareAt(const QPointF& centre, qreal side)
{
    return {centre.x() - side / 2, centre.y() - side / 2, side, side};
}

/// The appearance of one kind of notification. Kinds differ in border and icon as well as in colour.
struct NotificationStyle {
    QColor color, background;
    Qt::PenStyle border = Qt::NoPen;
    std::optional<Symbol> symbol = {}; ///< The notification's icon. If std::nullopt, an envelope is drawn.
};

NotificationStyle notificationStyleOf(PhoneNotification::Kind kind)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    switch (kind) {
    case PhoneNotification::Kind::Duplicate:
        return {.color = colors.alert, .background = colors.panel, .border = Qt::SolidLine, .symbol = Symbol::Copy};
    case PhoneNotification::Kind::FalseResolved:
        return {.color = colors.pending,
            .background = theme.soft(colors.pending),
            .border = Qt::SolidLine,
            .symbol = Symbol::Warning};
    case PhoneNotification::Kind::Outdated:
        return {.color = colors.alert,
            .background = theme.soft(colors.alert),
            .border = Qt::DotLine,
            .symbol = Symbol::Clock};
    case PhoneNotification::Kind::Failed:
        return {.color = colors.alert, .background = colors.canvas, .border = Qt::DashLine, .symbol = Symbol::Cross};
    case PhoneNotification::Kind::Resolved:
        return {.color = colors.ok, .background = colors.panel};
    case PhoneNotification::Kind::Firing:
    case PhoneNotification::Kind::Reminder:
    case PhoneNotification::Kind::Heartbeat:
        break;
    }
    return {.color = colors.notification, .background = colors.panel};
}

} // namespace

QColor serverColor(int serverIndex)
{
    constexpr std::array<qsizetype, 4> hues{2, 0, 5, 8}; // chart line colours that cannot be mistaken for an alert
    const auto& colors = Theme::instance().colors();
    return colors.lines.value(hues.at(std::size_t(std::max(serverIndex, 0)) % hues.size()), colors.scrape);
}

std::vector<QRectF> layOutPhone(
    const QRectF& box, const lab::NodeView& node, const PhoneState& phone, const NodeCardStyle& style)
{
    const StateCardMetrics m(style);
    const qreal side = m.phoneBorderWidth + m.spacing;
    qreal top = box.top() + m.phoneBorderWidth + m.phoneHeaderHeight;
    if (node.state != lab::NodeState::Running || !node.receiverFault.empty())
        top += m.lineHeight + m.spacing;
    if (!isZero(phone.silentSince))
        top += m.recordHeight + 2 * m.spacing;
    std::vector<QRectF> out;
    bool hasDivider = false;
    for (const auto& notification : phone.recentNotifications) {
        top += notification.isFromEarlierStep && !std::exchange(hasDivider, true) ? m.lineHeight : 0;
        if (top + m.notificationHeight + m.lineHeight > box.bottom() - style.footerHeight() - side + 1)
            break;
        top =
            out.emplace_back(box.left() + side, top, box.width() - 2 * side, m.notificationHeight).bottom() + m.spacing;
    }
    return out;
}

void drawServerMark(QPainter& painter, const QPointF& at, qreal size, int serverIndex, bool isHollow)
{
    const auto& colors = Theme::instance().colors();
    const auto variant = std::max(serverIndex, 0) % 4;
    const auto color = serverColor(serverIndex);
    painter.setPen(QPen(color, 1.2));
    painter.setBrush(isHollow ? colors.panel : color);
    const qreal half = size / 2;
    if (variant == 0)
        painter.drawEllipse(squareAt(at, size - 1));
    else if (variant == 1)
        painter.drawRect(squareAt(at, size - 1.8));
    else if (variant == 2)
        painter.drawPolygon(QPolygonF{{0, -half}, {half, 0}, {0, half}, {-half, 0}}.translated(at));
    else
        painter.drawPolygon(QPolygonF{{-half, -half}, {half, -half}, {0, half}}.translated(at));
}

StatePainter::StatePainter(QPainter& painter, const NodeCardStyle& style, const TopologyState& state)
    : m_painter(painter)
    , m_style(style)
    , m_state(state)
    , m_metrics(style)
{
}

void StatePainter::drawTextLine(
    const QRectF& box, const QString& text, const QFont& font, const QColor& color, Qt::Alignment align)
{
    const auto fitted = fittedClauses(text, font, box.width());
    m_painter.setFont(fitted.font);
    m_painter.setPen(color);
    drawCachedText(m_painter, {box.topLeft(), QSizeF(box.width(), QFontMetricsF(font).height())}, align, fitted.text);
}

void StatePainter::drawName(const QRectF& box, const QString& name, const QFont& font, const QColor& color)
{
    const QFontMetricsF metrics(font);
    auto fitted = fittedName(name, font, box.width());
    if (fitted.text != name)
        fitted = fittedName(name.section(QStringLiteral(" · "), 0, 0), font, box.width());
    m_painter.setFont(fitted.font);
    m_painter.setPen(color);
    drawCachedText(m_painter, {box.topLeft(), QSizeF(box.width(), metrics.height())}, Qt::AlignLeft, fitted.text);
}

void StatePainter::paintParts(const QRectF& box, const lab::NodeView& node)
{
    const auto& m = m_metrics;
    const auto& card = *m_state.findCard(node.name);
    qreal top = box.top();
    const auto takeRow = [&](qreal height) {
        top += height + m.spacing;
        return QRectF(box.left(), top - height - m.spacing, box.width(), height);
    };
    if (card.strip) {
        const auto area = takeRow(m.lineHeight + m.stripHeight);
        drawTextLine(area, StateText::stripCaption(node.name, card.strip->target), m.plainFont,
            Theme::instance().colors().muted);
        paintStrip(withTopInset(area, m.lineHeight + 1), *card.strip, m_state.serverIndexOf(node.name));
    }
    if (!card.scrapeCounts.empty())
        paintScrapeCounts(takeRow(m.lineHeight * qreal(1 + card.scrapeCounts.size())), card.scrapeCounts);
    const qreal recordsHeight = m.lineHeight + 2 + m.recordHeight;
    if (card.log && !isProcessDown(node) && card.log->newest && m_state.parts.groupKeys) {
        const auto previous = card.log->previous.value_or(StoredRecord());
        paintTwoRows(takeRow(recordsHeight), StateText::groupKeysHeading(*card.log),
            {sanitizeLine(card.log->newest->groupKey), sanitizeLine(previous.groupKey)},
            {card.log->newest->isKeyInUse, previous.isKeyInUse});
    } else if (card.log && !isProcessDown(node)) {
        paintRecords(takeRow(recordsHeight), *card.log, true);
    }
    if (card.copies)
        paintTwoRows(takeRow(recordsHeight), StateText::copiesHeading(card), StateText::silenceCopies(*card.copies),
            {card.copies->inMemory > 0, card.copies->onDisk > 0});
    else if (card.silences && !isProcessDown(node))
        paintRecords(takeRow(recordsHeight), *card.silences, false);
}

void StatePainter::paintTwoRows(
    const QRectF& box, const QString& heading, const QStringList& rows, const std::array<bool, 2>& isStrong)
{
    const auto& m = m_metrics;
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    drawTextLine(box, heading, m.boldFont, colors.muted);
    QRectF row(box.left(), box.top() + m.lineHeight + 2, box.width(), m.recordHeight / 2 - 1);
    for (std::size_t i = 0; i < isStrong.size() && !rows[qsizetype(i)].isEmpty();
         ++i, row.translate(0, m.recordHeight / 2)) {
        const auto background = isStrong.at(i) ? theme.soft(colors.gossip) : colors.canvas;
        m_painter.setPen(QPen(colors.hairline, 1, isStrong.at(i) ? Qt::SolidLine : Qt::DashLine));
        m_painter.setBrush(background);
        m_painter.drawRoundedRect(row, stateCornerRadius / 2, stateCornerRadius / 2);
        drawName(row.adjusted(m.spacing, (row.height() - m.lineHeight) / 2, -m.spacing / 2, 0), rows[qsizetype(i)],
            isStrong.at(i) ? m.boldFont : m.plainFont,
            theme.readable(isStrong.at(i) ? colors.gossip : colors.muted, background));
    }
}

void StatePainter::paintTokens(const QRectF& box, const std::vector<CardToken>& tokens)
{
    const auto nameOf = [](const CardToken& token) { return token.title.section(QStringLiteral(" · "), 0, 0); };
    const auto count = std::min(tokens.size(), std::size_t(m_style.tokenSlots));
    QRectF row(
        box.left() - m_metrics.spacing, box.top(), box.width() + 2 * m_metrics.spacing, m_style.tokenHeight() - 2);
    // A card with one slot must not look all clear while the node holds an active alert.
    const std::size_t first = count == 1 && tokens.size() > 1 && tokens[0].isResolved && !tokens[1].isResolved ? 1 : 0;
    // "firing +1" reads as two firing alerts, so the number leaves out the resolved ones.
    const auto hiddenCount = std::count_if(tokens.begin() + std::ptrdiff_t(first + count), tokens.end(),
        [&](const CardToken& token) { return !token.isResolved || tokens[first + count - 1].isResolved; });
    for (std::size_t i = 0; i < count; ++i, row.translate(0, m_style.tokenHeight()))
        paintToken(row, tokens[first + i], std::ranges::count(tokens, nameOf(tokens[first + i]), nameOf) > 1,
            i + 1 == count ? int(hiddenCount) : 0);
}

/// Paints the title of a token above its status. The title of a firing alert is red, whatever its status.
/// `hasNamesake` is true if another token has the same alert name, so that the rest of the title must stay visible.
void StatePainter::paintToken(const QRectF& box, const CardToken& token, bool hasNamesake, int hiddenCount)
{
    const auto& m = m_metrics;
    const auto& theme = Theme::instance();
    const auto color = theme.meaning(token.colorName);
    const auto background = theme.soft(color);
    const auto textColor = theme.readable(color, background);
    QPainterPath shape, upperHalf;
    shape.addRoundedRect(box, stateCornerRadius, stateCornerRadius);
    upperHalf.addRect(box.adjusted(0, 0, 0, -box.height() / 2));
    m_painter.fillPath(shape, background);
    if (token.isFiring)
        m_painter.fillPath(shape.intersected(upperHalf), theme.colors().alert);
    const QRectF title = box.adjusted(m.spacing, (box.height() / 2 - m.lineHeight) / 2, -m.spacing / 2, 0);
    QRectF status = withTopInset(title, box.height() / 2);
    if (token.waitFraction >= 0)
        m_painter.fillRect(QRectF(title.left(), box.bottom() - 1, title.width() * token.waitFraction, 2), color);
    if (token.hasLogEntry) {
        drawGlyph(m_painter, {status.left() + m_style.em() * 0.4, status.top() + m.lineHeight / 2}, m_style.em() * 0.85,
            Glyph::LogEntry);
        status.adjust(m_style.em(), 0, 0, 0);
    }
    if (hiddenCount > 0) {
        const auto others = QStringLiteral(" +%1").arg(hiddenCount);
        drawTextLine(status, others, m.boldFont, theme.readable(theme.colors().muted, background), Qt::AlignRight);
        status.adjust(0, 0, -cachedTextWidth(m.boldFont, others), 0);
    }
    const auto fitted = fittedText(token.title, m.boldFont, title.width());
    drawTextLine(title, fitted.text, fitted.font, token.isFiring ? theme.colors().panel : textColor);
    const auto qualifier =
        hasNamesake && fitted.text != token.title ? token.title.section(QStringLiteral(" · "), 1) : QString();
    drawTextLine(status, qualifier.isEmpty() ? token.status : qualifier + QStringLiteral(" · ") + token.status,
        m.plainFont, textColor);
}

void StatePainter::paintBand(const QRectF& box, const lab::NodeView& node)
{
    const auto& colors = Theme::instance().colors();
    const auto& card = *m_state.findCard(node.name);
    if (card.strip)
        return paintStrip(box, *card.strip, m_state.serverIndexOf(node.name));
    if (card.phone)
        return paintNotificationIcons(box, *card.phone);
    const auto& records = card.log ? card.log : card.silences;
    if (!records || isProcessDown(node))
        return;
    const bool isActive = records->newest && records->newest->state == StoredRecord::State::Active;
    m_painter.setOpacity(isActive ? 1 : 0.4);
    drawGlyph(m_painter, {box.left() + m_style.em() / 2, box.center().y()}, m_style.em(),
        card.log ? Glyph::LogEntry : Glyph::Silence);
    m_painter.setOpacity(1);
    const auto font = m_style.roleFont();
    drawTextLine(box.adjusted(m_metrics.iconWidth, (box.height() - QFontMetricsF(font).height()) / 2, 0, 0),
        StateText::recordSummary(*records, card.log.has_value()), font,
        Theme::instance().readable(isActive ? colors.gossip : colors.muted, colors.panel));
}

/// Paints icons for the latest notifications, with the newest on the right.
void StatePainter::paintNotificationIcons(const QRectF& box, const PhoneState& phone)
{
    const qreal side = box.height(), pitch = side + m_metrics.spacing;
    const bool isHeartbeatMissing = !isZero(phone.silentSince);
    const auto slotCount =
        std::size_t(std::max(1.0, (box.width() + m_metrics.spacing) / pitch)) - (isHeartbeatMissing ? 1 : 0);
    QRectF area(box.topLeft(), QSizeF(side, side));
    for (auto i = std::min(slotCount, phone.recentNotifications.size()); i > 0; --i, area.translate(pitch, 0)) {
        const auto& notification = phone.recentNotifications[i - 1];
        const auto style = notificationStyleOf(notification.kind);
        m_painter.setPen(QPen(style.color, 1, style.border));
        m_painter.setBrush(style.background);
        m_painter.drawRoundedRect(area, stateCornerRadius / 2, stateCornerRadius / 2);
        paintNotificationIcon(area.center(), notification);
    }
    if (isHeartbeatMissing)
        drawSymbol(m_painter, area, Symbol::Hourglass, Theme::instance().colors().alert);
}

void StatePainter::paintNotificationIcon(const QPointF& at, const PhoneNotification& notification)
{
    if (const auto style = notificationStyleOf(notification.kind); style.symbol)
        drawSymbol(m_painter, squareAt(at, m_metrics.iconWidth * 0.85), *style.symbol, style.color);
    else
        drawGlyph(m_painter, at + QPointF(0, 0.5), m_style.em() * 0.9,
            notification.isResolved ? Glyph::NotificationResolved : Glyph::NotificationFiring);
}

/// Paints one Prometheus server's scrapes of a target as a small graph of `up`. Failed scrapes are drawn lower than
/// successful scrapes.
void StatePainter::paintStrip(const QRectF& bounds, const SampleStrip& strip, int serverIndex)
{
    const auto& colors = Theme::instance().colors();
    m_painter.setPen(QPen(colors.hairline, 1));
    m_painter.setBrush(colors.canvas);
    m_painter.drawRoundedRect(bounds, stateCornerRadius - 2, stateCornerRadius - 2);
    const qreal size = std::min(bounds.width() / 28, m_style.em() * 0.62);
    const QRectF axis = bounds.adjusted(size, bounds.height() * 0.3, -size, -bounds.height() * 0.28);
    const auto xOf = [&](double fraction) { return axis.left() + axis.width() * fraction; };
    for (const double fold : strip.samples.empty() ? std::vector<double>() : strip.folds) {
        m_painter.setPen(QPen(colors.muted, 1));
        for (const qreal x : {xOf(fold) - 1.5, xOf(fold) + 1.5})
            m_painter.drawLine(QPointF(x + 1.5, bounds.top() + 3), QPointF(x - 1.5, bounds.bottom() - 3));
    }
    for (const auto& sample : strip.samples) {
        if (sample.isUp)
            drawServerMark(m_painter, {xOf(sample.x), axis.top()}, size, serverIndex);
        else
            drawSymbol(m_painter, squareAt({xOf(sample.x), axis.bottom()}, size * 1.8), Symbol::Cross, colors.alert);
    }
}

void StatePainter::paintScrapeCounts(const QRectF& box, const std::vector<ScrapeCount>& counts)
{
    const auto& m = m_metrics;
    const auto& colors = Theme::instance().colors();
    drawTextLine(box, StateText::totalScrapes(counts), m.boldFont, colors.text);
    QRectF row = box;
    for (const auto& count : counts) {
        row.translate(0, m.lineHeight);
        drawServerMark(m_painter, {row.left() + m.iconWidth * 0.3, row.top() + m.lineHeight / 2}, m_style.em() * 0.66,
            m_state.serverIndexOf(count.server));
        drawName(row.adjusted(m.iconWidth, 0, 0, 0), StateText::scrapesBy(count), m.plainFont, colors.muted);
    }
}

void StatePainter::paintRecords(const QRectF& box, const StoredRecords& records, bool isLog)
{
    const auto& m = m_metrics;
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    drawTextLine(box, isLog ? StateText::logHeading() : StateText::silencesHeading(), m.boldFont, colors.muted);
    const QRectF row = withTopInset(box, m.lineHeight + 2);
    if (!records.newest) {
        const bool isEmpty = records.otherCount == 0; // after a restart, only the number of records is known
        const auto fill = isEmpty ? colors.panel : theme.soft(colors.gossip);
        m_painter.setPen(QPen(colors.hairline, 1, isEmpty ? Qt::DashLine : Qt::SolidLine));
        m_painter.setBrush(isEmpty ? QBrush() : QBrush(fill));
        m_painter.drawRoundedRect(row, stateCornerRadius, stateCornerRadius);
        return drawTextLine(withTopInset(row, (row.height() - m.lineHeight) / 2),
            isLog ? StateText::noEntry(records) : StateText::noSilence(records), m.plainFont,
            isEmpty ? colors.muted : theme.readable(colors.gossip, fill), Qt::AlignHCenter);
    }
    if (records.otherCount > 0)
        drawTextLine(box, QStringLiteral("+%1").arg(records.otherCount), m.boldFont, colors.muted, Qt::AlignRight);
    const auto& record = *records.newest;
    const bool isActive = record.state == StoredRecord::State::Active;
    const auto background = isActive ? theme.soft(colors.gossip) : colors.canvas;
    m_painter.setPen(record.isNew ? QPen(colors.gossip, 1.8) : QPen(colors.hairline, 1));
    m_painter.setBrush(background);
    m_painter.drawRoundedRect(row, stateCornerRadius, stateCornerRadius);
    m_painter.setOpacity(isActive ? 1 : 0.5);
    drawGlyph(m_painter, {row.left() + m.spacing + m.iconWidth * 0.4, row.center().y()}, m_style.em() * 1.15,
        isLog ? Glyph::LogEntry : Glyph::Silence);
    m_painter.setOpacity(1);
    const QRectF textBox = row.adjusted(m.spacing + m.iconWidth, m.spacing / 2, -m.spacing + 1, 0);
    drawName(textBox, StateText::recordTitle(record), m.boldFont,
        theme.readable(isActive ? colors.gossip : colors.muted, background));
    drawTextLine(withTopInset(textBox, m.lineHeight), StateText::recordOrigin(record, m_state.labStartTime),
        m.plainFont, theme.readable(colors.muted, background));
}

void StatePainter::paintPhoneFrame(const QRectF& box, const lab::NodeView& node, qreal radius)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const bool isOn = node.state == lab::NodeState::Running;
    const qreal width = m_metrics.phoneBorderWidth * std::min(1.0, radius / phoneRadius(m_style)),
                inset = width / 2 + 1;
    const auto& body = theme.isDark() ? colors.muted : colors.text;
    m_painter.setPen(QPen(isOn ? body : colors.hairline, width - 1));
    QColor tint = isOn ? theme.soft(colors.notification) : colors.canvas;
    tint.setAlphaF(0.55F);
    m_painter.setBrush(tint);
    m_painter.drawRoundedRect(box.adjusted(inset, inset, -inset, -inset), radius - inset, radius - inset);
}

void StatePainter::paintPhone(const QRectF& box, const lab::NodeView& node, bool offersWhy)
{
    const auto& m = m_metrics;
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto& phone = *m_state.findCard(node.name)->phone;
    const bool isOn = node.state == lab::NodeState::Running;
    const auto screen = isOn ? theme.soft(colors.notification) : colors.canvas;
    paintPhoneFrame(box, node, phoneRadius(m_style));
    if (phone.isRinging)
        paintRinging(box);

    const qreal side = m.phoneBorderWidth + m.spacing;
    QRectF rest = box.adjusted(side, m.phoneBorderWidth + 2 * m.spacing, -side, -m.phoneBorderWidth - m.spacing);
    const auto muted = theme.readable(colors.muted, screen);
    drawTextLine(
        rest, sanitizeLine(node.shownName()), m_style.nameFont(), isOn ? colors.text : muted, Qt::AlignHCenter);
    drawTextLine(withTopInset(rest, QFontMetricsF(m_style.nameFont()).height()),
        StateText::notificationCount(phone.stepCount()), m.countFont,
        isOn && phone.stepCount() > 0 ? theme.readable(colors.notification, screen) : muted, Qt::AlignHCenter);
    rest.setTop(box.top() + m.phoneBorderWidth + m.phoneHeaderHeight);
    drawTextLine(withTopInset(rest, -2 * m.lineHeight - m.spacing), StateText::countedPeriod(phone, m_state),
        m.plainFont, muted, Qt::AlignHCenter);
    drawTextLine(withTopInset(rest, -m.lineHeight - m.spacing), StateText::countsByStatus(phone), m.plainFont, muted,
        Qt::AlignHCenter);
    const auto takeRow = [&](qreal height) {
        rest.setTop(rest.top() + height + m.spacing);
        return QRectF(rest.left(), rest.top() - height - m.spacing, rest.width(), height);
    };
    if (!isOn)
        drawTextLine(takeRow(m.lineHeight), cardTexts(node).role, m.boldFont, muted, Qt::AlignHCenter);
    else if (!node.receiverFault.empty())
        drawTextLine(takeRow(m.lineHeight), sanitizeLine(node.receiverFault), m.boldFont,
            theme.readable(colors.alert, screen), Qt::AlignHCenter);
    if (!isZero(phone.silentSince))
        paintNoHeartbeat(takeRow(m.recordHeight + m.spacing), phone.silentSince);
    int hiddenCount = phone.receivedCount;
    bool hasDivider = false;
    auto next = phone.recentNotifications.begin();
    for (const auto& row : layOutPhone(box, node, phone, m_style)) {
        const auto& notification = *next++;
        rest.setTop(row.bottom() + m.spacing);
        if (notification.isFromEarlierStep && !std::exchange(hasDivider, true))
            drawTextLine(
                row.translated(0, -m.lineHeight), StateText::earlierSteps(), m.boldFont, muted, Qt::AlignHCenter);
        paintNotification(row, notification, offersWhy);
        hiddenCount -= notification.kind == PhoneNotification::Kind::Failed ? 0 : 1;
    }
    if (hiddenCount > 0)
        drawTextLine(withTopInset(rest, 2 - m.spacing), StateText::earlierCount(hiddenCount), m.plainFont, muted,
            Qt::AlignHCenter);
}

/// Paints "ringing" arcs at the upper corners of a receiver's card, which is drawn as a phone. The arcs aren't
/// animated, so they need no repaints.
void StatePainter::paintRinging(const QRectF& box)
{
    constexpr int degree = 16;
    const qreal radius = phoneRadius(m_style);
    m_painter.setPen(QPen(Theme::instance().colors().notification, 2.2, Qt::SolidLine, Qt::RoundCap));
    m_painter.setBrush(Qt::NoBrush);
    for (const qreal offset : {5.0, 10.0}) {
        const qreal side = 2 * (radius + offset);
        m_painter.drawArc(squareAt(box.topLeft() + QPointF(radius, radius), side), 105 * degree, 60 * degree);
        m_painter.drawArc(squareAt(box.topRight() + QPointF(-radius, radius), side), 15 * degree, 60 * degree);
    }
}

void StatePainter::paintNoHeartbeat(const QRectF& box, Time since)
{
    const auto& m = m_metrics;
    const auto& colors = Theme::instance().colors();
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(colors.alert);
    m_painter.drawRoundedRect(box, stateCornerRadius, stateCornerRadius);
    drawSymbol(m_painter, squareAt({box.left() + m.spacing + m.iconWidth * 0.4, box.center().y()}, m.iconWidth),
        Symbol::Hourglass, colors.panel);
    const QRectF textBox = box.adjusted(m.spacing + m.iconWidth, m.spacing, -m.spacing + 1, 0);
    drawTextLine(textBox, StateText::noHeartbeat(), m.boldFont, colors.panel);
    drawTextLine(
        withTopInset(textBox, m.lineHeight), StateText::since(since, m_state.labStartTime), m.plainFont, colors.panel);
}

void StatePainter::paintNotification(const QRectF& box, const PhoneNotification& notification, bool offersWhy)
{
    const auto& m = m_metrics;
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto style = notificationStyleOf(notification.kind);
    m_painter.setPen(QPen(style.color, 1.5, style.border));
    m_painter.setBrush(style.background);
    if (notification.kind == PhoneNotification::Kind::Duplicate) // drawn as a stack of two
        m_painter.drawRoundedRect(box.adjusted(3, 3, -3, 3), stateCornerRadius, stateCornerRadius);
    m_painter.drawRoundedRect(box, stateCornerRadius, stateCornerRadius);
    const QRectF textBox = box.adjusted(m.spacing, m.spacing * 0.75, -m.spacing + 1, 0);
    const auto link = offersWhy && tracking::isUnwanted(notification.kind) ? u' ' + StateText::tr("Why?") : QString();
    drawName(textBox, StateText::notificationTitle(notification), m.boldFont, colors.text);
    drawTextLine(withTopInset(textBox, m.lineHeight), link, m.boldFont, colors.accentText, Qt::AlignRight);
    paintNotificationIcon({textBox.left() + m.iconWidth * 0.4, textBox.top() + m.lineHeight * 1.5}, notification);
    drawTextLine(textBox.adjusted(m.iconWidth, m.lineHeight, -cachedTextWidth(m.boldFont, link), 0),
        StateText::notificationKind(notification, m_state), m.boldFont, theme.readable(style.color, style.background));
    drawTextLine(withTopInset(textBox, 2 * m.lineHeight), StateText::notificationSender(notification), m.plainFont,
        theme.readable(colors.muted, style.background));
}

} // namespace halab::app
