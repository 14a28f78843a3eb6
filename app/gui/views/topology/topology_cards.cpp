// The part of TopologyView that paints nodes: as cards, as icons with a name if cards don't fit, or as circles for
// scrape targets.

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/topology/figure_painting.h"
#include "gui/views/topology/node_texts.h"
#include "gui/views/topology/state_painting.h"
#include "gui/views/topology/state_texts.h"
#include "gui/views/topology/topology_view.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

constexpr qreal cardRadius = 10;

QString positionOf(const lab::NodeView& view)
{
    return view.kind == lab::NodeKind::Alertmanager && view.position >= 0 ? QString::number(view.position) : QString();
}

/// Returns a card's texts, with the pill replaced by the text of `mark` if another view has set one.
CardTexts markedTexts(const lab::NodeView& view, const NodeMark& mark)
{
    auto texts = cardTexts(view);
    if (!mark.text.isEmpty()) {
        texts.pill = mark.text;
        texts.brief.clear();
        texts.meaning = QStringLiteral("gossip");
    }
    return texts;
}

} // namespace

void TopologyView::paintNode(QPainter& painter, const lab::NodeView& view) const
{
    const auto* state = shownStateOf(view.name);
    if (plan().jobOf(view.name))
        paintJob(painter, view);
    else if (state && state->phone)
        paintPhone(painter, view);
    else if (view.kind == lab::NodeKind::Target && !state)
        paintTarget(painter, view);
    else if (m_form.kind == CardForm::Kind::Shape)
        paintSmall(painter, view);
    else if (m_form.kind == CardForm::Kind::Large)
        paintLarge(painter, view);
    else
        paintCard(painter, view);
}

qreal TopologyView::settledShare(const lab::NodeView& view) const
{
    // The settling time depends on gossip, so the progress ring approaches completion without reaching it.
    const double past = m_snapshot ? secondsSince(m_snapshot->now, view.stateSince) : 0;
    return 1 - std::exp(-past / 3.5);
}

void TopologyView::paintCard(QPainter& painter, const lab::NodeView& view) const
{
    const auto name = QString::fromStdString(view.name);
    QRectF box = boxOf(view);
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto mark = m_marks.value(name);
    const auto texts = markedTexts(view, mark);
    paintGround(painter, box, view, cardRadius);
    if (const auto* state = shownStateOf(view.name)) { // the area above the state is the header
        const qreal head = box.height() - StateMeasures(m_form).heightOf(*state);
        StatePainter(painter, m_form, m_state).paintParts(box.adjusted(m_form.pad(), head, -m_form.pad(), 0), view);
        box.setHeight(head);
    }
    box = paintBand(painter, box, view);
    // A compact card has only one line, and missing peers matter more than "no alerts".
    const bool isFull = m_form.kind == CardForm::Kind::Full;
    const bool lacksPeers = !isFull && view.badge.empty() && mark.text.isEmpty() && view.members < view.membersExpected;
    const bool hasPill = !texts.pill.isEmpty() && !m_isStill && !lacksPeers, hasRole = isFull || !hasPill;
    const QFontMetricsF names(m_form.nameFont()), roles(m_form.roleFont());
    const qreal roleHigh = hasRole ? roles.height() + 2 : 0,
                gap = m_form.em() * (m_form.kind == CardForm::Kind::Low ? 0.15 : 0.45);
    const qreal high = names.height() + roleHigh + (hasPill ? gap + m_form.pillHeight() : 0);
    const QRectF inside = box.adjusted(m_form.pad(), 0, -m_form.pad(), 0);
    QRectF line(inside.left(), box.center().y() - high / 2, inside.width(), names.height());
    if (m_form.hasShape) {
        const QRectF sign(line.right() - line.height(), line.top(), line.height(), line.height());
        drawNodeShape(painter, sign, view.kind, view.state, positionOf(view), settledShare(view));
        line.setRight(sign.left() - gap);
    }
    painter.setPen(isGone(view) ? colors.muted : colors.text);
    painter.setFont(m_form.nameFont());
    painter.drawText(
        line, Qt::AlignLeft | Qt::AlignVCenter, names.elidedText(shownLine(view.name), Qt::ElideMiddle, line.width()));
    if (hasRole) {
        const QRectF role(inside.left(), line.bottom() + 2, inside.width(), roles.height());
        const auto fitted = fittedText(texts.role, m_form.roleFont(), role.width());
        painter.setPen(theme.readable(colors.muted, mark.strength > 0 ? shadeOf(mark) : colors.panel));
        painter.setFont(fitted.font);
        painter.drawText(role, Qt::AlignLeft | Qt::AlignVCenter, fitted.text);
    }
    if (hasPill)
        paintPill(painter, {inside.left(), line.bottom() + roleHigh + gap, inside.width(), m_form.pillHeight()}, view);
    paintChip(painter, box, view);
}

QRectF TopologyView::paintBand(QPainter& painter, const QRectF& card, const lab::NodeView& view) const
{
    if (!m_showsBands || !m_state.of(view.name))
        return card;
    const qreal band = StatePainter::bandHeight(m_form), below = m_form.em() * 0.35;
    const QRectF place(card.left() + m_form.pad(), card.bottom() - band - below, card.width() - 2 * m_form.pad(), band);
    StatePainter(painter, m_form, m_state).paintBand(place, view);
    return card.adjusted(0, 0, 0, -band);
}

void TopologyView::paintPhone(QPainter& painter, const lab::NodeView& view) const
{
    const QRectF box = boxOf(view);
    paintGround(painter, box, view, StatePainter::phoneRadius(m_form));
    StatePainter(painter, m_form, m_state).paintPhone(box, view);
    paintChip(painter, box, view);
}

/// Paints a projector card: the name, and the node's most important status in one or two lines.
void TopologyView::paintLarge(QPainter& painter, const lab::NodeView& view) const
{
    const auto name = QString::fromStdString(view.name);
    QRectF box = boxOf(view);
    const auto& colors = Theme::instance().colors();
    const auto texts = markedTexts(view, m_marks.value(name));
    paintGround(painter, box, view, cardRadius);
    box = paintBand(painter, box, view);
    const bool hasPill = !texts.pill.isEmpty();
    const QFontMetricsF names(m_form.nameFont()), words(m_form.pillFont());
    const QRectF inside = box.adjusted(m_form.pad(), 0, -m_form.pad(), 0);
    const auto fitted = fittedLines(
        hasPill ? texts.pill : texts.role, hasPill ? m_form.pillFont() : m_form.roleFont(), inside.width(), 2);
    const qreal below = words.height() * fitted.lines + (hasPill ? m_form.em() * 0.2 : 0), gap = m_form.em() * 0.2;
    QRectF line(inside.left(), box.center().y() - (names.height() + gap + below) / 2, inside.width(), names.height());
    const QRectF rest(inside.left(), line.bottom() + gap, inside.width(), below);
    if (m_form.hasShape) {
        const QRectF sign(line.right() - line.height(), line.top(), line.height(), line.height());
        drawNodeShape(painter, sign, view.kind, view.state, positionOf(view), settledShare(view));
        line.setRight(sign.left() - gap);
    }
    painter.setPen(isGone(view) ? colors.muted : colors.text);
    painter.setFont(m_form.nameFont());
    painter.drawText(
        line, Qt::AlignLeft | Qt::AlignVCenter, names.elidedText(shownLine(view.name), Qt::ElideMiddle, line.width()));
    if (hasPill)
        return paintPill(painter, rest, view);
    painter.setFont(fitted.font);
    painter.setPen(colors.muted);
    painter.drawText(rest, Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap, fitted.text);
}

void TopologyView::paintPill(QPainter& painter, const QRectF& box, const lab::NodeView& view) const
{
    const auto texts = markedTexts(view, m_marks.value(QString::fromStdString(view.name)));
    const auto& theme = Theme::instance();
    const auto color = theme.meaning(texts.meaning);
    QPainterPath shape;
    constexpr qreal radius = 5;
    shape.addRoundedRect(box, radius, radius);
    painter.setOpacity(texts.meaning.isEmpty() ? 0.5 : 1);
    painter.fillPath(shape, theme.soft(color));
    painter.setOpacity(1);
    if (view.waitFraction >= 0) {
        QPainterPath past;
        past.addRect({box.left(), box.top(), box.width() * std::clamp(view.waitFraction, 0.0, 1.0), box.height()});
        QColor fill = color;
        fill.setAlphaF(0.22F);
        painter.fillPath(shape.intersected(past), fill);
    }
    const qreal inner = box.width() - m_form.em() * 0.5;
    const bool isLarge = m_form.kind == CardForm::Kind::Large;
    const auto fitted = isLarge ? fittedLines(texts.pill, m_form.pillFont(), box.width(), 2)
                                : fittedPill(texts, m_form.pillFont(), inner);
    painter.setPen(theme.readable(color, theme.soft(color)));
    painter.setFont(fitted.font);
    painter.drawText(box, int(Qt::AlignCenter) | (isLarge ? int(Qt::TextWordWrap) : 0), fitted.text);
}

void TopologyView::paintJob(QPainter& painter, const lab::NodeView& view) const
{
    const QRectF box = boxOf(view);
    paintGround(painter, box, view, cardRadius);
    lab::picture::Figures figures;
    addJob(m_scene, view, m_selected.toStdString(), figures);
    paintFigures(painter, figures, box);
    paintChip(painter, box, view);
}

/// Paints a tag with the node's special properties on the card's upper edge.
void TopologyView::paintChip(QPainter& painter, const QRectF& box, const lab::NodeView& view) const
{
    const auto text = shownLine(lab::picture::marksOf(view));
    if (text.isEmpty())
        return;
    const auto& colors = Theme::instance().colors();
    const QFont font = m_form.chipFont();
    const QFontMetricsF metrics(font);
    const qreal wide = metrics.horizontalAdvance(text) + 12, high = metrics.height() + 2;
    const QRectF chip(box.right() - wide - 8, box.top() - high / 2, wide, high);
    painter.setPen(QPen(colors.hairline, 1));
    painter.setBrush(colors.canvas);
    painter.drawRoundedRect(chip, 5, 5);
    painter.setFont(font);
    painter.setPen(view.hasVolume && !view.mayShareMachine ? colors.muted : colors.pending);
    painter.drawText(chip, Qt::AlignCenter, text);
}

void TopologyView::paintTarget(QPainter& painter, const lab::NodeView& view) const
{
    const auto name = QString::fromStdString(view.name);
    const QRectF card = boxOf(view), rim = rectOf(m_scene.layout.places.at(view.name).rim);
    const auto& colors = Theme::instance().colors();
    const bool isSelected = name == m_selected;
    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.panel);
    painter.drawEllipse(rim);
    drawNodeShape(painter, rim.adjusted(2, 2, -2, -2), view.kind, view.state);
    if (isSelected || m_marks.value(name).strength > 0) {
        QColor halo = isSelected ? colors.accent : colors.gossip;
        halo.setAlphaF(isSelected && hasFocus() ? 0.6F : 0.25F);
        painter.setPen(QPen(halo, 4));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(rim.adjusted(1, 1, -1, -1)); // stay inside, as the name is directly below
    }
    const qreal wide = card.width() + 8;
    const auto write = [&](const FittedText& fitted, const QFont& font, const QColor& color, qreal top) {
        const QFontMetricsF metrics(font);
        painter.setFont(fitted.font);
        painter.setPen(color);
        painter.drawText(QRectF(card.left() - 4, top, wide, metrics.height()), Qt::AlignCenter, fitted.text);
        return top + metrics.height();
    };
    const bool isUp = view.state == lab::NodeState::Running || view.state == lab::NodeState::Settling;
    const qreal below = write(fittedName(shownLine(name), m_form.targetFont(), wide), m_form.targetFont(),
        isUp ? colors.text : colors.muted, rim.bottom() + 1);
    const auto more = isUp ? shownLine(lab::picture::marksOf(view)) : cardTexts(view).role;
    if (const QFont small = m_form.targetStateFont();
        !more.isEmpty() && below + QFontMetricsF(small).height() <= card.bottom() + 6)
        write(fittedText(more, small, wide), small, colors.muted, below - 2);
}

void TopologyView::paintGround(QPainter& painter, const QRectF& box, const lab::NodeView& view, qreal radius) const
{
    const auto name = QString::fromStdString(view.name);
    const auto& colors = Theme::instance().colors();
    const bool gone = isGone(view),
               isAlarming = view.state == lab::NodeState::Killed || view.state == lab::NodeState::Failed;
    const bool isSelected = view.name == cardName(m_selected);
    if (isSelected && hasFocus()) {
        QColor halo = colors.accent;
        halo.setAlphaF(0.3F);
        painter.setPen(QPen(halo, 4));
        painter.setBrush(Qt::NoBrush);
        const qreal out = m_form.kind == CardForm::Kind::Shape ? 1 : 3; // an icon has its name directly below
        painter.drawRoundedRect(box.adjusted(-out, -out, out, out), radius + out, radius + out);
    } else if (!gone && plan().bundles.empty()) { // shadows are too slow for a large cluster
        constexpr int depth = 4;
        painter.setPen(Qt::NoPen);
        painter.setBrush(QColor(0, 0, 0, 6));
        for (int i = 1; i <= depth; ++i)
            painter.drawRoundedRect(box.adjusted(-i, 2 - i, i, 2 + i), radius + i, radius + i);
    }
    const auto& rim = isSelected ? colors.accent
        : isAlarming             ? colors.alert
        : view.name == m_hovered ? colors.muted
                                 : colors.hairline;
    painter.setPen(QPen(rim, isSelected ? 2 : 1.2, gone || view.isGuest ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(gone ? colors.canvas : colors.panel);
    painter.drawRoundedRect(box, radius, radius);
    QPainterPath inside;
    inside.addRoundedRect(box.adjusted(1, 1, -1, -1), radius - 1, radius - 1);
    if (view.state == lab::NodeState::Paused)
        painter.fillPath(inside, QBrush(Theme::instance().soft(colors.pending), Qt::BDiagPattern));
    if (const auto mark = m_marks.value(name); mark.strength > 0)
        painter.fillPath(inside, shadeOf(mark));
}

void TopologyView::paintSmall(QPainter& painter, const lab::NodeView& view) const
{
    const auto name = QString::fromStdString(view.name);
    const QRectF card = boxOf(view), box = rectOf(m_scene.layout.places.at(view.name).rim);
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto texts = markedTexts(view, m_marks.value(name));
    paintGround(painter, box, view, cardRadius);
    const qreal inset = m_form.em() * 0.55;
    drawNodeShape(painter, box.adjusted(inset, inset, -inset, -inset), view.kind, view.state, positionOf(view),
        settledShare(view));
    const bool isUp = view.state == lab::NodeState::Running || view.state == lab::NodeState::Settling;
    const QFontMetricsF metrics(m_form.nameFont());
    const auto write = [&](const QString& text, const QFont& font, const QColor& color, qreal top) {
        painter.setFont(font);
        painter.setPen(theme.readable(color, colors.canvas));
        painter.drawText(QRectF(card.left() - 6, top, card.width() + 12, metrics.height()), Qt::AlignCenter, text);
    };
    const qreal below = box.bottom() + 2;
    const auto called = fittedName(shownLine(view.name), m_form.nameFont(), card.width() + 12);
    write(called.text, called.font, isUp ? colors.text : colors.muted, below);
    const bool hasPill = isUp && !texts.pill.isEmpty();
    const auto fitted = hasPill ? fittedPill(texts, m_form.nameFont(), card.width() + 10)
                                : fittedText(texts.role, m_form.nameFont(), card.width() + 10);
    write(fitted.text, fitted.font, hasPill ? theme.meaning(texts.meaning) : colors.muted, below + metrics.height());
}

} // namespace halab::app
