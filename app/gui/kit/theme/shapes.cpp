#include "gui/kit/theme/shapes.h"

#include "gui/kit/theme/node_kind_styles.h"
#include "gui/kit/theme/theme.h"

#include <QCoreApplication>
#include <QPainterPath>
#include <QPixmap>

#include <cmath>
#include <numbers>

namespace halab::app {

namespace {

/// A mark inside the shape that says the state without colour.
void drawStateMark(QPainter& painter, const QRectF& box, lab::NodeState state, const QColor& color)
{
    const QPointF c = box.center();
    const qreal s = box.width() * 0.16;
    switch (state) {
    case lab::NodeState::Stopped:
        painter.fillRect(QRectF(c.x() - s, c.y() - s, 2 * s, 2 * s), color);
        break;
    case lab::NodeState::Killed:
    case lab::NodeState::Failed:
        drawSymbol(painter, QRectF(c.x() - 1.3 * s, c.y() - 1.3 * s, 2.6 * s, 2.6 * s), Symbol::Cross, color);
        break;
    case lab::NodeState::Paused:
        drawSymbol(painter, QRectF(c.x() - 1.5 * s, c.y() - 1.5 * s, 3 * s, 3 * s), Symbol::Pause, color);
        break;
    default:
        painter.setPen(Qt::NoPen);
        painter.setBrush(color);
        painter.drawEllipse(c, s * 0.8, s * 0.8);
        break;
    }
}

} // namespace

QColor stateColor(lab::NodeState state)
{
    const auto& colors = Theme::instance().colors();
    switch (state) {
    case lab::NodeState::Running:
        return colors.ok;
    case lab::NodeState::Starting:
    case lab::NodeState::Settling:
    case lab::NodeState::Stopping:
    case lab::NodeState::Paused:
        return colors.pending;
    case lab::NodeState::Killed:
    case lab::NodeState::Failed:
        return colors.alert;
    case lab::NodeState::Stopped:
        break;
    }
    return colors.muted;
}

void drawNodeShape(QPainter& painter, const QRectF& box, lab::NodeKind kind, lab::NodeState state, const QString& inside, qreal ring)
{
    const QColor color = kind == lab::NodeKind::Receiver && state == lab::NodeState::Running
        ? Theme::instance().colors().notification
        : stateColor(state);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    QPen pen(color, 2);
    pen.setJoinStyle(Qt::RoundJoin);
    if (state == lab::NodeState::Starting || state == lab::NodeState::Stopping)
        pen.setStyle(Qt::DotLine);
    if (state == lab::NodeState::Killed)
        pen.setDashPattern({3, 2});
    const auto outline = nodeKindStyle(kind).shape(box);
    painter.setBrush(Qt::NoBrush);
    if (state == lab::NodeState::Settling && ring < 1) {
        painter.setPen(QPen(Theme::instance().soft(color), 2));
        painter.drawPath(outline);
        const qreal length = outline.length() / pen.widthF(); // dashes are counted in pen widths
        pen.setDashPattern({std::max(0.01, length * ring), length + 1});
        pen.setCapStyle(Qt::FlatCap);
    }
    painter.setPen(pen);
    painter.drawPath(outline);
    const bool alive = state == lab::NodeState::Running || state == lab::NodeState::Settling;
    if (alive && !inside.isEmpty()) {
        painter.setPen(color);
        QFont font = Theme::font(1.0, QFont::Bold);
        font.setPixelSize(int(box.height() * 0.48));
        painter.setFont(font);
        painter.drawText(box, Qt::AlignCenter, inside);
    } else if (kind != lab::NodeKind::Receiver || !alive) {
        drawStateMark(painter, box, state, color);
    }
    painter.restore();
}

void drawGlyph(QPainter& painter, const QPointF& at, qreal size, Glyph glyph)
{
    const auto& colors = Theme::instance().colors();
    const qreal r = size / 2;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(at);
    const auto diamond = [&](const QColor& color) {
        painter.setPen(QPen(colors.canvas, 1));
        painter.setBrush(color);
        painter.drawPolygon(QPolygonF{{0, -r}, {r, 0}, {0, r}, {-r, 0}});
    };
    const auto triangle = [&](bool filled) {
        painter.setPen(QPen(filled ? colors.alert : colors.ok, 1.6));
        painter.setBrush(filled ? colors.alert : colors.panel);
        painter.drawPolygon(QPolygonF{{0, -r}, {r, r * 0.8}, {-r, r * 0.8}});
    };
    const auto envelope = [&](bool filled) {
        const QRectF box(-r, -r * 0.72, size, size * 0.72);
        painter.setPen(QPen(colors.notification, 1.6));
        painter.setBrush(filled ? colors.notification : colors.panel);
        painter.drawRoundedRect(box, 2, 2);
        painter.setPen(QPen(filled ? colors.panel : colors.notification, 1.4));
        painter.drawPolyline(QPolygonF{{-r + 1, -r * 0.55}, {0, r * 0.08}, {r - 1, -r * 0.55}});
    };
    switch (glyph) {
    case Glyph::Scrape:
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.scrape);
        painter.drawEllipse(QPointF(), r * 0.5, r * 0.5);
        break;
    case Glyph::ScrapeFailed:
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.scrape);
        painter.drawEllipse(QPointF(), r * 0.5, r * 0.5);
        drawSymbol(painter, QRectF(r * 0.3, -r * 1.3, r * 1.2, r * 1.2), Symbol::Cross, colors.alert);
        break;
    case Glyph::Samples:
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.scrape);
        for (const int place : {-1, 0, 1})
            painter.drawEllipse(QPointF(place * r * 0.75, 0), r * 0.32, r * 0.32);
        break;
    case Glyph::AlertFiring:
        triangle(true);
        break;
    case Glyph::AlertResolved:
        triangle(false);
        break;
    case Glyph::Silence:
        painter.setPen(QPen(colors.gossip, 1.8));
        painter.setBrush(colors.panel);
        painter.drawEllipse(QPointF(), r * 0.78, r * 0.78);
        painter.drawLine(QPointF(-r * 0.52, r * 0.52), QPointF(r * 0.52, -r * 0.52));
        break;
    case Glyph::LogEntry:
        diamond(colors.gossip);
        drawSymbol(painter, QRectF(-r * 0.5, -r * 0.5, r, r), Symbol::Check, colors.panel);
        break;
    case Glyph::Membership:
        painter.scale(0.6, 0.6);
        diamond(colors.gossip);
        break;
    case Glyph::NotificationFiring:
        envelope(true);
        break;
    case Glyph::NotificationResolved:
        envelope(false);
        break;
    }
    painter.restore();
}

void drawSymbol(QPainter& painter, const QRectF& box, Symbol symbol, const QColor& color)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(box.topLeft());
    painter.scale(box.width() / 16, box.height() / 16);
    QPen pen(color, 1.9, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin);
    painter.setPen(pen);
    painter.setBrush(Qt::NoBrush);
    switch (symbol) {
    case Symbol::Back:
        painter.drawPolyline(QPolygonF{{10, 3}, {5, 8}, {10, 13}});
        break;
    case Symbol::Reset:
        painter.drawArc(QRectF(3, 3, 10, 10), 60 * 16, 290 * 16);
        painter.drawPolyline(QPolygonF{{12.6, 1.8}, {11.2, 4.6}, {13.8, 6.4}});
        break;
    case Symbol::Pause:
        painter.drawLine(QPointF(5.5, 4), QPointF(5.5, 12));
        painter.drawLine(QPointF(10.5, 4), QPointF(10.5, 12));
        break;
    case Symbol::Play:
        painter.setBrush(color);
        painter.drawPolygon(QPolygonF{{5, 3.5}, {12.5, 8}, {5, 12.5}});
        break;
    case Symbol::Theme:
        painter.drawEllipse(QRectF(2.5, 2.5, 11, 11));
        painter.setBrush(color);
        painter.drawPie(QRectF(2.5, 2.5, 11, 11), 90 * 16, 180 * 16);
        break;
    case Symbol::More:
        painter.setPen(Qt::NoPen);
        painter.setBrush(color);
        for (const qreal x : {3.5, 8.0, 12.5})
            painter.drawEllipse(QPointF(x, 8), 1.3, 1.3);
        break;
    case Symbol::Check:
        painter.drawPolyline(QPolygonF{{3, 8.5}, {6.5, 12}, {13, 4.5}});
        break;
    case Symbol::Clock:
        painter.drawEllipse(QRectF(2.5, 2.5, 11, 11));
        painter.drawPolyline(QPolygonF{{8, 5}, {8, 8}, {10.5, 9.5}});
        break;
    case Symbol::Cross:
        painter.drawLine(QPointF(4, 4), QPointF(12, 12));
        painter.drawLine(QPointF(12, 4), QPointF(4, 12));
        break;
    case Symbol::Circle:
        painter.drawEllipse(QRectF(3, 3, 10, 10));
        break;
    case Symbol::Table:
        painter.drawRect(QRectF(2.5, 3.5, 11, 9));
        painter.drawLine(QPointF(2.5, 6.8), QPointF(13.5, 6.8));
        painter.drawLine(QPointF(6.5, 3.5), QPointF(6.5, 12.5));
        break;
    case Symbol::Down:
        painter.drawPolyline(QPolygonF{{3.5, 6}, {8, 10.5}, {12.5, 6}});
        break;
    case Symbol::Stop:
        painter.setBrush(color);
        painter.drawRect(QRectF(4.5, 4.5, 7, 7));
        break;
    case Symbol::Hourglass:
        painter.drawPolygon(QPolygonF{{4, 2.5}, {12, 2.5}, {8, 8}, {12, 13.5}, {4, 13.5}, {8, 8}});
        painter.setBrush(color);
        painter.drawPolygon(QPolygonF{{8, 9}, {11, 13}, {5, 13}});
        break;
    case Symbol::Heighten:
        painter.drawLine(QPointF(8, 2.5), QPointF(8, 13.5));
        painter.drawPolyline(QPolygonF{{5, 5.5}, {8, 2.5}, {11, 5.5}});
        painter.drawPolyline(QPolygonF{{5, 10.5}, {8, 13.5}, {11, 10.5}});
        break;
    case Symbol::Plus:
        painter.drawLine(QPointF(8, 3.5), QPointF(8, 12.5));
        painter.drawLine(QPointF(3.5, 8), QPointF(12.5, 8));
        break;
    case Symbol::Minus:
        painter.drawLine(QPointF(3.5, 8), QPointF(12.5, 8));
        break;
    case Symbol::Up:
        painter.drawPolyline(QPolygonF{{3.5, 10}, {8, 5.5}, {12.5, 10}});
        break;
    case Symbol::Previous:
        painter.drawLine(QPointF(4, 3.5), QPointF(4, 12.5));
        painter.drawPolyline(QPolygonF{{12, 3.5}, {7.5, 8}, {12, 12.5}});
        break;
    case Symbol::Next:
        painter.drawLine(QPointF(12, 3.5), QPointF(12, 12.5));
        painter.drawPolyline(QPolygonF{{4, 3.5}, {8.5, 8}, {4, 12.5}});
        break;
    case Symbol::Live:
        painter.drawLine(QPointF(12.5, 3.5), QPointF(12.5, 12.5));
        painter.setBrush(color);
        painter.drawPolygon(QPolygonF{{3.5, 4}, {9.5, 8}, {3.5, 12}});
        break;
    case Symbol::TornLink:
        painter.drawLine(QPointF(1.5, 8), QPointF(5, 8));
        painter.drawLine(QPointF(11, 8), QPointF(14.5, 8));
        painter.drawLine(QPointF(5.5, 4), QPointF(5.5, 12));
        painter.drawLine(QPointF(10.5, 4), QPointF(10.5, 12));
        break;
    case Symbol::Copy:
        painter.drawRoundedRect(QRectF(5.5, 5.5, 8, 8), 1.5, 1.5);
        painter.drawPolyline(QPolygonF{{2.5, 10}, {2.5, 2.5}, {10, 2.5}});
        break;
    case Symbol::Undo:
        painter.drawPolyline(QPolygonF{{6, 2.5}, {3, 5.5}, {6, 8.5}});
        painter.drawPolyline(QPolygonF{{3, 5.5}, {9.5, 5.5}});
        painter.drawArc(QRectF(5.5, 5.5, 7.5, 7.5), -90 * 16, 180 * 16);
        painter.drawLine(QPointF(9.2, 13), QPointF(6.5, 13));
        break;
    case Symbol::Search:
        painter.drawEllipse(QRectF(2.5, 2.5, 8, 8));
        painter.drawLine(QPointF(9.8, 9.8), QPointF(13.5, 13.5));
        break;
    case Symbol::Warning:
        painter.drawPolygon(QPolygonF{{8, 2.5}, {14, 13}, {2, 13}});
        painter.drawLine(QPointF(8, 6.5), QPointF(8, 9));
        painter.drawPoint(QPointF(8, 11.2));
        break;
    case Symbol::Folder:
        painter.drawPolygon(QPolygonF{{2, 4}, {6, 4}, {7.5, 5.8}, {14, 5.8}, {14, 12.5}, {2, 12.5}});
        break;
    case Symbol::Hint:
        painter.drawEllipse(QRectF(2.2, 2.2, 11.6, 11.6));
        painter.drawLine(QPointF(8, 7.6), QPointF(8, 10.8));
        painter.drawPoint(QPointF(8, 5.2));
        break;
    case Symbol::Into:
        painter.drawLine(QPointF(8, 2), QPointF(8, 9.5));
        painter.drawPolyline(QPolygonF{{4.8, 6.5}, {8, 9.7}, {11.2, 6.5}});
        painter.drawPolyline(QPolygonF{{2, 10}, {2, 13.5}, {14, 13.5}, {14, 10}});
        break;
    case Symbol::Reload: // the lines of a file, read anew
        for (const qreal y : {4.0, 8.0, 12.0})
            painter.drawLine(QPointF(2.5, y), QPointF(7.5, y));
        painter.drawLine(QPointF(11.5, 3), QPointF(11.5, 12.5));
        painter.drawPolyline(QPolygonF{{8.8, 9.8}, {11.5, 12.7}, {14.2, 9.8}});
        break;
    case Symbol::Wipe: // a disk, struck through
        painter.drawEllipse(QRectF(3.5, 2.5, 9, 3.6));
        painter.drawLine(QPointF(3.5, 4.3), QPointF(3.5, 11.7));
        painter.drawLine(QPointF(12.5, 4.3), QPointF(12.5, 11.7));
        painter.drawArc(QRectF(3.5, 9.9, 9, 3.6), 180 * 16, 180 * 16);
        painter.drawLine(QPointF(1.8, 13.2), QPointF(14.2, 3.4));
        break;
    }
    painter.restore();
}

namespace {

/// Qt would make the picture of a button that is off by itself, and on a dark ground it would look as if it were on.
template <class Draw> QIcon iconOf(const Draw& draw)
{
    constexpr qreal off = 0.4;
    QIcon icon;
    for (const auto mode : {QIcon::Normal, QIcon::Disabled}) {
        for (const int size : {16, 32}) {
            QPixmap pixmap(size, size);
            pixmap.fill(Qt::transparent);
            QPainter painter(&pixmap);
            painter.setOpacity(mode == QIcon::Disabled ? off : 1);
            draw(painter, size);
            painter.end();
            icon.addPixmap(pixmap, mode);
        }
    }
    return icon;
}

} // namespace

QIcon symbolIcon(Symbol symbol, const QColor& color)
{
    return iconOf(
        [&](QPainter& painter, int size) { drawSymbol(painter, QRectF(0, 0, size, size), symbol, color); });
}

QIcon glyphIcon(Glyph glyph, qreal glyphSize)
{
    return iconOf([&](QPainter& painter, int size) {
        painter.scale(size / 16.0, size / 16.0);
        drawGlyph(painter, QPointF(8, 8), glyphSize, glyph);
    });
}

QString positionTold(int position)
{
    return position == 0 ? QCoreApplication::translate("Shapes", "The 0 is its position in the cluster. The Alertmanager at position 0 sends at once.")
                         : QCoreApplication::translate("Shapes", "The %1 is its position in the cluster. It waits %1 × --cluster.peer-timeout "
                               "and then sends, unless a peer has already sent the notification.").arg(position);
}

} // namespace halab::app
