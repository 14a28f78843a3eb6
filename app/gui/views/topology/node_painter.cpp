#include "gui/views/topology/node_painter.h"

#include "common/lab_time.h"
#include "common/node_state/state_texts.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/text_width.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/audience_card.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/node_texts.h"
#include "gui/views/topology/state_painting.h"
#include "gui/views/topology/topology_view.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

constexpr qreal cardRadius = 10, addressFontScale = 0.9;

QString addressTextOf(const lab::NodeView& view)
{
    return sanitizeLine(view.address) + (view.webUrl.empty() ? QString() : QStringLiteral(" ↗"));
}

/// Returns the text inside a node's icon: an Alertmanager's position, or the sign of a receiver's destination.
QString iconLabelOf(const lab::NodeView& view)
{
    if (const QString destination = sanitizeLine(view.standsInFor); view.kind == lab::NodeKind::Receiver)
        return destination.contains(u'@') ? QStringLiteral("@") : destination.left(1).toUpper();
    return view.kind == lab::NodeKind::Alertmanager && view.position >= 0 ? QString::number(view.position) : QString();
}

/// Returns what was done to the node in this step, and its special properties.
QString tagsOf(const lab::NodeView& view, const TopologyState& state)
{
    QStringList tags{cardTagsText(view)};
    if (const auto action = state.actions.find(view.name); action != state.actions.end())
        tags.prepend(action->second);
    tags.removeAll(QString());
    return tags.join(QStringLiteral(" · "));
}

/// Returns the texts for a node's card. If another view has set `mark.text`, that text replaces the text of the status
/// badge.
CardTexts cardTextsWithMark(const lab::NodeView& view, const NodeMark& mark)
{
    auto texts = cardTexts(view);
    if (!mark.text.isEmpty()) {
        texts.pill = mark.text;
        texts.shortPill.clear();
        texts.pillColorName = QStringLiteral("gossip");
    }
    return texts;
}

/// Paints a centred line of text below a node's icon.
void paintIconCaption(QPainter& painter, const QRectF& line, const FittedText& fitted, const QColor& color)
{
    const auto& theme = Theme::instance();
    painter.setFont(fitted.font);
    painter.setPen(theme.readable(color, theme.colors().canvas));
    painter.drawText(line, Qt::AlignCenter, fitted.text);
}

bool isNodeResponding(const lab::NodeView& view)
{
    return view.state == lab::NodeState::Running || view.state == lab::NodeState::Settling;
}

void paintIconName(QPainter& painter, const QRectF& line, const lab::NodeView& view, const QFont& font)
{
    const auto& colors = Theme::instance().colors();
    paintIconCaption(painter, line, fittedName(sanitizeLine(view.shownName()), font, line.width()),
        isNodeResponding(view) ? colors.text : colors.muted);
}

} // namespace

NodePainter::Shape NodePainter::shapeOf(const lab::NodeView& view) const
{
    const auto* state = shownStateOf(view.name);
    if (m_topology.plan().jobOf(view.name))
        return Shape::Job;
    if (m_cardStyle.kind == NodeCardStyle::Kind::Large)
        return Shape::Audience;
    if (state && state->phone)
        return Shape::Phone;
    if (view.kind == lab::NodeKind::Target && !state && !m_cardStyle.hasFooters)
        return Shape::Target;
    return m_cardStyle.kind == NodeCardStyle::Kind::Icon ? Shape::Icon : Shape::Card;
}

void NodePainter::paintNode(QPainter& painter, const lab::NodeView& view) const
{
    if (m_state.highlightedNodes.contains(view.name)) {
        constexpr qreal outset = 4;
        const qreal radius =
            outset + (shapeOf(view) == Shape::Phone ? StatePainter::phoneRadius(m_cardStyle) : cardRadius);
        painter.setPen(QPen(Theme::instance().colors().pending, 3));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(m_topology.boxOf(view).adjusted(-outset, -outset, outset, outset), radius, radius);
    }
    switch (shapeOf(view)) {
    case Shape::Card:
        paintCard(painter, view);
        break;
    case Shape::Job:
        paintJob(painter, view);
        break;
    case Shape::Audience:
        AudienceCard(view, m_state, m_cardStyle).paint(painter, m_topology.boxOf(view));
        break;
    case Shape::Phone:
        paintPhone(painter, view);
        break;
    case Shape::Target:
        paintTarget(painter, view);
        break;
    case Shape::Icon:
        paintIconCard(painter, view);
        break;
    }
    paintAddress(painter, view);
}

QRectF NodePainter::stateBox(const lab::NodeView& view) const
{
    const auto* state = shownStateOf(view.name);
    if (!state || shapeOf(view) != Shape::Card)
        return {};
    QRectF box =
        m_topology.boxOf(view).adjusted(m_cardStyle.padding(), 0, -m_cardStyle.padding(), -m_cardStyle.footerHeight());
    box.setTop(box.bottom() - StateCardMetrics(m_cardStyle).heightOf(*state));
    return box;
}

bool NodePainter::covers(const lab::NodeView& view, const QRectF& area) const
{
    constexpr qreal inset = 4; // keeps clear of the border, also in the rounded corners
    return m_topology.boxOf(view).adjusted(inset, inset, -inset, -inset).contains(area) && shapeOf(view) == Shape::Card;
}

QRectF NodePainter::addressBox(const lab::NodeView& view) const
{
    const QRectF footer = m_topology.footerOf(view).adjusted(m_cardStyle.em() / 2, 0, 0, 0);
    if (footer.isEmpty() || !view.standsInFor.empty()) // the address of a mock means nothing to the design

        return {};
    const auto fitted = fittedName(addressTextOf(view), m_cardStyle.font(addressFontScale), footer.width());
    if (fitted.text != addressTextOf(view)) // half an address is of no use; the tooltip has it
        return {};
    return {footer.topLeft(), QSizeF(cachedTextWidth(fitted.font, fitted.text) + 1, footer.height())};
}

/// Paints the address at which the node listens. It looks like a link if a browser can open it.
void NodePainter::paintAddress(QPainter& painter, const lab::NodeView& view) const
{
    const QRectF box = addressBox(view);
    if (box.isEmpty() || isProcessDown(view))
        return;
    const auto& theme = Theme::instance();
    const auto fitted = fittedName(addressTextOf(view), m_cardStyle.font(addressFontScale), box.width());
    painter.setFont(fitted.font);
    painter.setPen(view.webUrl.empty() ? theme.colors().muted : theme.colors().accentText);
    drawCachedText(painter, box, Qt::AlignLeft, fitted.text);
}

qreal NodePainter::settlingProgress(const lab::NodeView& view) const
{
    // The settling time depends on gossip, so the progress ring approaches completion without reaching it.
    const double elapsed = m_topology.snapshot() ? secondsSince(m_topology.snapshot()->now, view.stateSince) : 0;
    return 1 - std::exp(-elapsed / 3.5);
}

void NodePainter::paintCard(QPainter& painter, const lab::NodeView& view) const
{
    const auto name = QString::fromStdString(view.name);
    QRectF box = m_topology.boxOf(view);
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto mark = m_marks.value(name);
    const auto texts = cardTextsWithMark(view, mark);
    paintCardBackground(painter, box, view, cardRadius);
    if (const auto* card = m_state.findCard(view.name); card && card->phone) // a receiver keeps its shape
        StatePainter(painter, m_cardStyle, m_state).paintPhoneFrame(box, view, cardRadius);
    box.adjust(0, 0, 0, -m_cardStyle.footerHeight());
    if (const QRectF parts = stateBox(view); !parts.isEmpty()) { // the area above the state is the header
        StatePainter(painter, m_cardStyle, m_state).paintParts(parts, view);
        box.setBottom(parts.top());
        if (painter.hasClipping() && painter.clipBoundingRect().top() >= box.bottom())
            return;
    }
    box = paintBand(painter, box, view);
    // A compact card has only one line, and missing peers matter more than "no alerts".
    const bool isFull = m_cardStyle.kind == NodeCardStyle::Kind::Full;
    const bool lacksPeers = !isFull && view.badge.empty() && mark.text.isEmpty() && view.members < view.membersExpected;
    const auto tokens = m_state.tokens.find(view.name);
    const int tokenCount = tokens == m_state.tokens.end() || !mark.text.isEmpty()
        ? 0
        : std::min(int(tokens->second.size()), m_cardStyle.tokenSlots);
    const qreal pillHeight = tokenCount > 0 ? tokenCount * m_cardStyle.tokenHeight() : m_cardStyle.pillHeight();
    const bool hasPill = tokenCount > 0 || (!texts.pill.isEmpty() && !m_topology.isPreview() && !lacksPeers),
               hasRole = isFull || !hasPill;
    const QFontMetricsF nameMetrics(m_cardStyle.nameFont()), roleMetrics(m_cardStyle.roleFont());
    const qreal roleHeight = hasRole ? roleMetrics.height() + 2 : 0,
                gap = m_cardStyle.em() * (m_cardStyle.kind == NodeCardStyle::Kind::Compact ? 0.15 : 0.45);
    // The room for tokens counts even while it is empty, so that the title stays in place.
    const qreal contentHeight = nameMetrics.height() +
        (tokens != m_state.tokens.end() && m_cardStyle.tokenSlots > 0
                ? (isFull ? roleHeight : 0) + gap + m_cardStyle.tokenSlots * m_cardStyle.tokenHeight()
                : roleHeight + (hasPill || (isFull && view.alerts) ? gap + pillHeight : 0));
    const QRectF inside = box.adjusted(m_cardStyle.padding(), 0, -m_cardStyle.padding(), 0);
    const QRectF line(inside.left(), box.center().y() - contentHeight / 2, inside.width(), nameMetrics.height());
    paintNameLine(painter, line, view);
    if (hasRole) {
        const QRectF role(inside.left(), line.bottom() + 2, inside.width(), roleMetrics.height());
        const auto fitted = fittedRole(view, m_cardStyle.roleFont(), role.width());
        painter.setPen(theme.readable(colors.muted, mark.strength > 0 ? highlightColorOf(mark) : colors.panel));
        painter.setFont(fitted.font);
        drawCachedText(painter, role, Qt::AlignLeft, fitted.text);
    }
    const QRectF pill(inside.left(), line.bottom() + roleHeight + gap, inside.width(), pillHeight);
    if (tokenCount > 0)
        StatePainter(painter, m_cardStyle, m_state).paintTokens(pill, tokens->second);
    else if (hasPill)
        paintPill(painter, pill, view);
    paintChip(painter, view);
}

QRectF NodePainter::paintBand(QPainter& painter, const QRectF& card, const lab::NodeView& view) const
{
    if (!m_topology.showsBands() || !m_state.findCard(view.name) || view.kind == lab::NodeKind::Target)
        return card;
    const qreal band = StatePainter::bandHeight(m_cardStyle), below = m_cardStyle.em() * 0.35;
    const QRectF bandBox(card.left() + m_cardStyle.padding(), card.bottom() - band - below,
        card.width() - 2 * m_cardStyle.padding(), band);
    StatePainter(painter, m_cardStyle, m_state).paintBand(bandBox, view);
    return card.adjusted(0, 0, 0, -band);
}

void NodePainter::paintPhone(QPainter& painter, const lab::NodeView& view) const
{
    const QRectF box = m_topology.boxOf(view);
    paintCardBackground(painter, box, view, StatePainter::phoneRadius(m_cardStyle));
    StatePainter(painter, m_cardStyle, m_state).paintPhone(box, view, m_topology.offersWhy());
    paintChip(painter, view);
}

void NodePainter::paintNameLine(QPainter& painter, QRectF line, const lab::NodeView& view) const
{
    const auto& colors = Theme::instance().colors();
    const qreal nameWidth = cachedTextWidth(m_cardStyle.nameFont(), sanitizeLine(view.shownName()));
    const qreal gap = m_cardStyle.em() * 0.45;
    if (m_cardStyle.showsIcon && nameWidth + gap + line.height() <= line.width()) {
        const QRectF iconBox(line.left(), line.top(), line.height(), line.height());
        drawNodeShape(painter, iconBox, view.kind, view.state, iconLabelOf(view), settlingProgress(view));
        line.setLeft(iconBox.right() + gap);
    }
    painter.setPen(isProcessDown(view) ? colors.muted : colors.text);
    painter.setFont(m_cardStyle.nameFont());
    drawCachedText(painter, line, Qt::AlignLeft,
        elidedText(sanitizeLine(view.shownName()), painter.font(), Qt::ElideMiddle, line.width()));
}

void NodePainter::paintPill(QPainter& painter, const QRectF& box, const lab::NodeView& view) const
{
    const auto texts = cardTextsWithMark(view, m_marks.value(QString::fromStdString(view.name)));
    const auto& theme = Theme::instance();
    const auto color = theme.meaning(texts.pillColorName);
    QPainterPath shape;
    constexpr qreal radius = 5;
    shape.addRoundedRect(box, radius, radius);
    painter.setOpacity(texts.pillColorName.isEmpty() ? 0.5 : 1);
    painter.fillPath(shape, theme.soft(color));
    painter.setOpacity(1);
    if (view.waitFraction >= 0) {
        QPainterPath elapsed;
        elapsed.addRect({box.left(), box.top(), box.width() * std::clamp(view.waitFraction, 0.0, 1.0), box.height()});
        QColor fill = color;
        fill.setAlphaF(0.22F);
        painter.fillPath(shape.intersected(elapsed), fill);
    }
    const qreal inner = box.width() - m_cardStyle.em() * 0.5;
    const auto fitted = fittedPill(texts, m_cardStyle.pillFont(), inner);
    painter.setPen(theme.readable(color, theme.soft(color)));
    painter.setFont(fitted.font);
    drawCachedText(painter, box, Qt::AlignHCenter, fitted.text);
}

void NodePainter::paintJob(QPainter& painter, const lab::NodeView& view) const
{
    const QRectF box = m_topology.boxOf(view);
    paintCardBackground(painter, box, view, cardRadius);
    lab::picture::Figures figures;
    addJobCardContent(m_scene, view, m_topology.selectedNode().toStdString(), figures);
    paintFigures(painter, figures, box);
    paintChip(painter, view);
}

QRectF NodePainter::chipBox(const lab::NodeView& view) const
{
    const auto text = tagsOf(view, m_state);
    if (const auto shape = shapeOf(view);
        text.isEmpty() || (shape != Shape::Card && shape != Shape::Phone && shape != Shape::Job))
        return {};
    const QRectF card = m_topology.boxOf(view);
    const QFontMetricsF metrics(m_cardStyle.chipFont());
    const qreal width = metrics.horizontalAdvance(text) + 12, height = metrics.height() + 2;
    return {card.right() - width - 8, std::max(0.0, card.top() - 0.65 * height), width, height};
}

/// Paints a small tag on the upper edge of a node's card. The tag lists special properties of the node, such as "no
/// volume".
void NodePainter::paintChip(QPainter& painter, const lab::NodeView& view) const
{
    const QRectF chip = chipBox(view);
    if (chip.isNull())
        return;
    const auto& colors = Theme::instance().colors();
    painter.setPen(QPen(colors.hairline, 1));
    painter.setBrush(colors.canvas);
    painter.drawRoundedRect(chip, 5, 5);
    painter.setFont(m_cardStyle.chipFont());
    const bool isNotable = !view.hasVolume || view.mayShareMachine || view.clockSkew != Duration::zero() ||
        m_state.actions.contains(view.name);
    painter.setPen(isNotable ? colors.pending : colors.muted);
    painter.drawText(chip, Qt::AlignCenter, tagsOf(view, m_state));
}

void NodePainter::paintTarget(QPainter& painter, const lab::NodeView& view) const
{
    const auto name = QString::fromStdString(view.name);
    const QRectF card = m_topology.boxOf(view), rim = toQRectF(m_scene.layout.cards.at(view.name).anchor);
    const auto& colors = Theme::instance().colors();
    const bool isSelected = name == m_topology.selectedNode();
    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.panel);
    painter.drawEllipse(rim);
    drawNodeShape(painter, rim.adjusted(2, 2, -2, -2), view.kind, view.state);
    if (isSelected || m_marks.value(name).strength > 0) {
        QColor halo = isSelected ? colors.accent : colors.gossip;
        halo.setAlphaF(isSelected && m_topology.hasFocus() ? 0.6F : 0.25F);
        painter.setPen(QPen(halo, 4));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(rim.adjusted(1, 1, -1, -1)); // stay inside, as the name is directly below
    }
    const QFont nameFont = m_cardStyle.targetFont(), statusFont = m_cardStyle.targetStateFont();
    const QRectF line(card.left() - 4, rim.bottom() + 1, card.width() + 8, QFontMetricsF(nameFont).height());
    paintIconName(painter, line, view, nameFont);
    const QRectF status(line.left(), line.bottom() - 2, line.width(), QFontMetricsF(statusFont).height());
    const auto statusText = isNodeResponding(view) ? tagsOf(view, m_state) : cardTexts(view).role;
    if (!statusText.isEmpty() && status.bottom() <= card.bottom() + 4)
        paintIconCaption(painter, status, fittedText(statusText, statusFont, status.width()), colors.muted);
}

void NodePainter::paintCardBackground(
    QPainter& painter, const QRectF& box, const lab::NodeView& view, qreal radius) const
{
    const auto name = QString::fromStdString(view.name);
    const auto& colors = Theme::instance().colors();
    const bool isDown = isProcessDown(view),
               isAlarming = view.state == lab::NodeState::Killed || view.state == lab::NodeState::Failed;
    const bool isSelected = view.name == m_topology.cardName(m_topology.selectedNode());
    if (isSelected && m_topology.hasFocus()) {
        QColor halo = colors.accent;
        halo.setAlphaF(0.3F);
        painter.setPen(QPen(halo, 4));
        painter.setBrush(Qt::NoBrush);
        // an icon has its name directly below
        const qreal outset = m_cardStyle.kind == NodeCardStyle::Kind::Icon ? 1 : 3;
        painter.drawRoundedRect(box.adjusted(-outset, -outset, outset, outset), radius + outset, radius + outset);
    }
    const auto& borderColor = isSelected        ? colors.accent
        : isAlarming                            ? colors.alert
        : view.name == m_topology.hoveredCard() ? colors.muted
                                                : colors.hairline;
    painter.setPen(QPen(borderColor, isSelected ? 2 : 1.2, isDown || view.isGuest ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(isDown ? colors.canvas : colors.panel);
    painter.drawRoundedRect(box, radius, radius);
    QPainterPath inside;
    inside.addRoundedRect(box.adjusted(1, 1, -1, -1), radius - 1, radius - 1);
    if (view.state == lab::NodeState::Paused)
        painter.fillPath(inside, QBrush(Theme::instance().soft(colors.pending), Qt::BDiagPattern));
    if (const auto mark = m_marks.value(name); mark.strength > 0)
        painter.fillPath(inside, highlightColorOf(mark));
}

void NodePainter::paintIconCard(QPainter& painter, const lab::NodeView& view) const
{
    const auto name = QString::fromStdString(view.name);
    const QRectF card = m_topology.boxOf(view), box = toQRectF(m_scene.layout.cards.at(view.name).anchor);
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto texts = cardTextsWithMark(view, m_marks.value(name));
    paintCardBackground(painter, box, view, cardRadius);
    const qreal inset = m_cardStyle.em() * 0.55;
    drawNodeShape(painter, box.adjusted(inset, inset, -inset, -inset), view.kind, view.state, iconLabelOf(view),
        settlingProgress(view));
    const QRectF line(
        card.left() - 6, box.bottom() + 2, card.width() + 12, QFontMetricsF(m_cardStyle.nameFont()).height());
    paintIconName(painter, line, view, m_cardStyle.nameFont());
    const bool hasPill = isNodeResponding(view) && !texts.pill.isEmpty();
    const auto fitted = hasPill ? fittedPill(texts, m_cardStyle.nameFont(), card.width() + 10)
                                : fittedText(texts.role, m_cardStyle.nameFont(), card.width() + 10);
    paintIconCaption(painter, line.translated(0, line.height()), fitted,
        hasPill ? theme.meaning(texts.pillColorName) : colors.muted);
}

} // namespace halab::app
