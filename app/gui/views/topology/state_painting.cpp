#include "gui/views/topology/state_painting.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/views/topology/node_texts.h"
#include "gui/views/topology/state_texts.h"

#include <QFontMetricsF>

#include <algorithm>
#include <array>

namespace halab::app {

namespace state_painting_detail {

constexpr qreal stateRadius = 6;

QRectF lowered(const QRectF& box, qreal by) { return box.adjusted(0, by, 0, 0); }

QRectF squareAt(const QPointF& centre, qreal side)
{
    return {centre.x() - side / 2, centre.y() - side / 2, side, side};
}

/// The appearance of one kind of notification. Kinds differ in border and icon as well as in colour.
struct CallLook {
    QColor color, ground;
    Qt::PenStyle edge = Qt::NoPen;
    std::optional<Symbol> symbol = {}; ///< std::nullopt draws the envelope.
};

CallLook lookOfCall(PhoneCall::Kind kind)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    switch (kind) {
    case PhoneCall::Kind::Duplicate:
        return {.color = colors.alert, .ground = colors.panel, .edge = Qt::SolidLine, .symbol = Symbol::Copy};
    case PhoneCall::Kind::FalseResolved:
        return {.color = colors.pending,
            .ground = theme.soft(colors.pending),
            .edge = Qt::SolidLine,
            .symbol = Symbol::Warning};
    case PhoneCall::Kind::Outdated:
        return {
            .color = colors.alert, .ground = theme.soft(colors.alert), .edge = Qt::DotLine, .symbol = Symbol::Clock};
    case PhoneCall::Kind::Failed:
        return {.color = colors.alert, .ground = colors.canvas, .edge = Qt::DashLine, .symbol = Symbol::Cross};
    case PhoneCall::Kind::Resolved:
        return {.color = colors.ok, .ground = colors.panel};
    case PhoneCall::Kind::Firing:
    case PhoneCall::Kind::Reminder:
    case PhoneCall::Kind::Heartbeat:
        break;
    }
    return {.color = colors.notification, .ground = colors.panel};
}

} // namespace state_painting_detail

void drawServerMark(QPainter& painter, const QPointF& at, qreal size, int mark)
{
    // indexes of chart line colours that cannot be mistaken for an alert
    constexpr std::array<qsizetype, 4> hues{2, 0, 5, 8};
    const auto& colors = Theme::instance().colors();
    const auto place = std::size_t(std::max(mark, 0)) % hues.size();
    const auto color = colors.lines.value(hues.at(place), colors.scrape);
    painter.setPen(QPen(color, 1.2));
    painter.setBrush(place < 2 ? color : colors.panel);
    if (place % 2 == 0)
        painter.drawEllipse(state_painting_detail::squareAt(at, size - 1));
    else
        painter.drawRect(state_painting_detail::squareAt(at, size - 1.8));
}

StatePainter::StatePainter(QPainter& painter, const CardForm& form, const PictureState& state)
    : m_painter(painter)
    , m_form(form)
    , m_state(state)
    , m_measures(form)
{
}

void StatePainter::write(
    const QRectF& box, const QString& text, const QFont& font, const QColor& color, Qt::Alignment align)
{
    const auto fitted = fittedLines(text, font, box.width(), 1);
    m_painter.setFont(fitted.font);
    m_painter.setPen(color);
    m_painter.drawText(QRectF(box.topLeft(), QSizeF(box.width(), QFontMetricsF(font).height())),
        int(align | Qt::AlignVCenter), fitted.text);
}

void StatePainter::writeName(const QRectF& box, const QString& name, const QFont& font, const QColor& color)
{
    const QFontMetricsF metrics(font);
    const auto shown = metrics.horizontalAdvance(name) > box.width() ? name.section(QStringLiteral(" · "), 0, 0) : name;
    m_painter.setFont(font);
    m_painter.setPen(color);
    m_painter.drawText(QRectF(box.topLeft(), QSizeF(box.width(), metrics.height())), Qt::AlignLeft | Qt::AlignVCenter,
        metrics.elidedText(shown, Qt::ElideMiddle, box.width()));
}

void StatePainter::paintParts(const QRectF& box, const lab::NodeView& node)
{
    const auto& m = m_measures;
    const auto& card = *m_state.of(node.name);
    qreal top = box.top();
    const auto next = [&](qreal high) {
        top += high + m.air;
        return QRectF(box.left(), top - high - m.air, box.width(), high);
    };
    if (card.strip) {
        const auto place = next(m.line + m.strip);
        write(place, StateText::stripCaption(node.name, card.strip->target), m.plain, Theme::instance().colors().muted);
        paintStrip(state_painting_detail::lowered(place, m.line + 1), *card.strip, m_state.markOf(node.name));
    }
    if (!card.scrapes.empty())
        paintCounts(next(m.line * qreal(1 + card.scrapes.size())), card.scrapes);
    if (card.log && !isGone(node))
        paintRecords(next(m.line + 2 + m.record), *card.log, true);
    if (card.silences && !isGone(node))
        paintRecords(next(m.line + 2 + m.record), *card.silences, false);
}

void StatePainter::paintBand(const QRectF& box, const lab::NodeView& node)
{
    using namespace state_painting_detail;
    const auto& colors = Theme::instance().colors();
    const auto& card = *m_state.of(node.name);
    if (card.strip)
        return paintStrip(box, *card.strip, m_state.markOf(node.name));
    if (card.phone)
        return paintSigns(box, *card.phone);
    const auto& records = card.log ? card.log : card.silences;
    if (!records || isGone(node))
        return;
    const bool isActive = records->newest && records->newest->state == StoredRecord::State::Active;
    m_painter.setOpacity(isActive ? 1 : 0.4);
    drawGlyph(m_painter, {box.left() + m_form.em() / 2, box.center().y()}, m_form.em(),
        card.log ? Glyph::LogEntry : Glyph::Silence);
    m_painter.setOpacity(1);
    const auto font = m_form.roleFont();
    write(box.adjusted(m_measures.icon, (box.height() - QFontMetricsF(font).height()) / 2, 0, 0),
        StateText::recordInBrief(*records, card.log.has_value()), font,
        Theme::instance().readable(isActive ? colors.gossip : colors.muted, colors.panel));
}

/// Paints icons for the latest notifications, with the newest on the right.
void StatePainter::paintSigns(const QRectF& box, const Phone& phone)
{
    using namespace state_painting_detail;
    const qreal side = box.height(), pitch = side + m_measures.air;
    const bool isSilent = !isZero(phone.silentSince);
    const auto places = std::size_t(std::max(1.0, (box.width() + m_measures.air) / pitch)) - (isSilent ? 1 : 0);
    QRectF place(box.topLeft(), QSizeF(side, side));
    for (auto i = std::min(places, phone.calls.size()); i > 0; --i, place.translate(pitch, 0)) {
        const auto& call = phone.calls[i - 1];
        const auto look = lookOfCall(call.kind);
        m_painter.setPen(QPen(look.color, 1, look.edge));
        m_painter.setBrush(look.ground);
        m_painter.drawRoundedRect(place, stateRadius / 2, stateRadius / 2);
        paintSign(place.center(), call);
    }
    if (isSilent)
        drawSymbol(m_painter, place, Symbol::Hourglass, Theme::instance().colors().alert);
}

void StatePainter::paintSign(const QPointF& at, const PhoneCall& call)
{
    using namespace state_painting_detail;
    if (const auto look = lookOfCall(call.kind); look.symbol)
        drawSymbol(m_painter, squareAt(at, m_measures.icon * 0.85), *look.symbol, look.color);
    else
        drawGlyph(m_painter, at + QPointF(0, 0.5), m_form.em() * 0.9,
            call.saysResolved ? Glyph::NotificationResolved : Glyph::NotificationFiring);
}

/// Paints the strip like a graph of `up`, with failed scrapes lower than successful ones.
void StatePainter::paintStrip(const QRectF& ground, const SampleStrip& strip, int mark)
{
    using namespace state_painting_detail;
    const auto& colors = Theme::instance().colors();
    m_painter.setPen(QPen(colors.hairline, 1));
    m_painter.setBrush(colors.canvas);
    m_painter.drawRoundedRect(ground, stateRadius - 2, stateRadius - 2);
    const qreal size = std::min(ground.width() / 28, m_form.em() * 0.62);
    const QRectF axis = ground.adjusted(size, ground.height() * 0.3, -size, -ground.height() * 0.28);
    const auto xOf = [&](double share) { return axis.left() + axis.width() * share; };
    for (const double fold : strip.samples.empty() ? std::vector<double>() : strip.folds) {
        m_painter.setPen(QPen(colors.muted, 1));
        for (const qreal x : {xOf(fold) - 1.5, xOf(fold) + 1.5})
            m_painter.drawLine(QPointF(x + 1.5, ground.top() + 3), QPointF(x - 1.5, ground.bottom() - 3));
    }
    for (const auto& sample : strip.samples) {
        if (sample.isUp)
            drawServerMark(m_painter, {xOf(sample.x), axis.top()}, size, mark);
        else
            drawSymbol(m_painter, squareAt({xOf(sample.x), axis.bottom()}, size * 1.8), Symbol::Cross, colors.alert);
    }
}

void StatePainter::paintCounts(const QRectF& box, const std::vector<ScrapeCount>& counts)
{
    const auto& m = m_measures;
    const auto& colors = Theme::instance().colors();
    write(box, StateText::scrapesInAll(counts), m.strong, colors.text);
    QRectF row = box;
    for (const auto& count : counts) {
        row.translate(0, m.line);
        drawServerMark(m_painter, {row.left() + m.icon * 0.3, row.top() + m.line / 2}, m_form.em() * 0.66,
            m_state.markOf(count.server));
        writeName(row.adjusted(m.icon, 0, 0, 0), StateText::scrapesBy(count), m.plain, colors.muted);
    }
}

void StatePainter::paintRecords(const QRectF& box, const StoredRecords& records, bool isLog)
{
    using namespace state_painting_detail;
    const auto& m = m_measures;
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    write(box, isLog ? StateText::logHeading() : StateText::silencesHeading(), m.strong, colors.muted);
    const QRectF row = lowered(box, m.line + 2);
    if (!records.newest) {
        m_painter.setPen(QPen(colors.hairline, 1, Qt::DashLine));
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawRoundedRect(row, stateRadius, stateRadius);
        return write(lowered(row, (row.height() - m.line) / 2),
            isLog ? StateText::noEntry(records) : StateText::noSilence(records), m.plain, colors.muted,
            Qt::AlignHCenter);
    }
    if (records.more > 0)
        write(box, QStringLiteral("+%1").arg(records.more), m.strong, colors.muted, Qt::AlignRight);
    const auto& record = *records.newest;
    const bool isActive = record.state == StoredRecord::State::Active;
    const auto ground = isActive ? theme.soft(colors.gossip) : colors.canvas;
    m_painter.setPen(record.isNew ? QPen(colors.gossip, 1.8) : QPen(colors.hairline, 1));
    m_painter.setBrush(ground);
    m_painter.drawRoundedRect(row, stateRadius, stateRadius);
    m_painter.setOpacity(isActive ? 1 : 0.5);
    drawGlyph(m_painter, {row.left() + m.air + m.icon * 0.4, row.center().y()}, m_form.em() * 1.15,
        isLog ? Glyph::LogEntry : Glyph::Silence);
    m_painter.setOpacity(1);
    const QRectF words = row.adjusted(m.air + m.icon, m.air / 2, -m.air + 1, 0);
    writeName(words, StateText::recordTitle(record), m.strong,
        theme.readable(isActive ? colors.gossip : colors.muted, ground));
    write(lowered(words, m.line), StateText::recordOrigin(record, m_state.start), m.plain,
        theme.readable(colors.muted, ground));
}

void StatePainter::paintPhone(const QRectF& box, const lab::NodeView& node)
{
    using namespace state_painting_detail;
    const auto& m = m_measures;
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto& phone = *m_state.of(node.name)->phone;
    const bool isOn = node.state == lab::NodeState::Running;
    const auto screen = isOn ? theme.soft(colors.notification) : colors.canvas;
    const qreal inset = m.frame / 2 + 1, round = phoneRadius(m_form) - inset;
    const auto& body = theme.isDark() ? colors.muted : colors.text;
    m_painter.setPen(QPen(isOn ? body : colors.hairline, m.frame - 1));
    QColor tint = screen;
    tint.setAlphaF(0.55F);
    m_painter.setBrush(tint);
    m_painter.drawRoundedRect(box.adjusted(inset, inset, -inset, -inset), round, round);
    if (phone.isRinging)
        paintRinging(box);

    const qreal side = m.frame + m.air;
    QRectF rest = box.adjusted(side, m.frame + 2 * m.air, -side, -m.frame - m.air);
    const auto muted = theme.readable(colors.muted, screen);
    write(rest, shownLine(node.name), m_form.nameFont(), isOn ? colors.text : muted, Qt::AlignHCenter);
    write(lowered(rest, QFontMetricsF(m_form.nameFont()).height()), StateText::received(phone.received), m.count,
        isOn && phone.received > 0 ? theme.readable(colors.notification, screen) : muted, Qt::AlignHCenter);
    rest.setTop(box.top() + m.frame + m.phoneHead);
    const auto next = [&](qreal high) {
        rest.setTop(rest.top() + high + m.air);
        return QRectF(rest.left(), rest.top() - high - m.air, rest.width(), high);
    };
    if (!isOn)
        write(next(m.line), cardTexts(node).role, m.strong, muted, Qt::AlignHCenter);
    if (!isZero(phone.silentSince))
        paintNoHeartbeat(next(m.record + m.air), phone.silentSince);
    int earlier = phone.received;
    for (const auto& call : phone.calls) {
        if (rest.height() + 1 < m.call + m.line)
            break;
        paintCall(next(m.call), call);
        earlier -= call.kind == PhoneCall::Kind::Failed ? 0 : 1;
    }
    if (earlier > 0)
        write(lowered(rest, 2 - m.air), StateText::earlier(earlier), m.plain, muted, Qt::AlignHCenter);
}

/// Paints arcs at the phone's upper corners. They aren't animated, so ringing needs no repaints.
void StatePainter::paintRinging(const QRectF& box)
{
    constexpr int degree = 16;
    const qreal round = phoneRadius(m_form);
    m_painter.setPen(QPen(Theme::instance().colors().notification, 2.2, Qt::SolidLine, Qt::RoundCap));
    m_painter.setBrush(Qt::NoBrush);
    for (const qreal out : {5.0, 10.0}) {
        const qreal side = 2 * (round + out);
        using state_painting_detail::squareAt;
        m_painter.drawArc(squareAt(box.topLeft() + QPointF(round, round), side), 105 * degree, 60 * degree);
        m_painter.drawArc(squareAt(box.topRight() + QPointF(-round, round), side), 15 * degree, 60 * degree);
    }
}

void StatePainter::paintNoHeartbeat(const QRectF& box, Time since)
{
    using namespace state_painting_detail;
    const auto& m = m_measures;
    const auto& colors = Theme::instance().colors();
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(colors.alert);
    m_painter.drawRoundedRect(box, stateRadius, stateRadius);
    drawSymbol(m_painter, squareAt({box.left() + m.air + m.icon * 0.4, box.center().y()}, m.icon), Symbol::Hourglass,
        colors.panel);
    const QRectF words = box.adjusted(m.air + m.icon, m.air, -m.air + 1, 0);
    write(words, StateText::noHeartbeat(), m.strong, colors.panel);
    write(lowered(words, m.line), StateText::since(since, m_state.start), m.plain, colors.panel);
}

void StatePainter::paintCall(const QRectF& box, const PhoneCall& call)
{
    using namespace state_painting_detail;
    const auto& m = m_measures;
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto look = lookOfCall(call.kind);
    m_painter.setPen(QPen(look.color, 1.5, look.edge));
    m_painter.setBrush(look.ground);
    if (call.kind == PhoneCall::Kind::Duplicate) // drawn as a stack of two
        m_painter.drawRoundedRect(box.adjusted(3, 3, -3, 3), stateRadius, stateRadius);
    m_painter.drawRoundedRect(box, stateRadius, stateRadius);
    const QRectF words = box.adjusted(m.air, m.air * 0.75, -m.air + 1, 0);
    writeName(words, StateText::callTitle(call), m.strong, colors.text);
    paintSign({words.left() + m.icon * 0.4, words.top() + m.line * 1.5}, call);
    write(words.adjusted(m.icon, m.line, 0, 0), StateText::callKind(call, m_state), m.strong,
        theme.readable(look.color, look.ground));
    write(lowered(words, 2 * m.line), StateText::callSender(call), m.plain, theme.readable(colors.muted, look.ground));
}

} // namespace halab::app
