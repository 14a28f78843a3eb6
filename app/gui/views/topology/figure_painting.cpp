#include "gui/views/topology/figure_painting.h"

#include "gui/kit/theme/text_width.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <algorithm>
#include <array>

namespace halab::app {

namespace {

using lab::picture::DiagramColor;
using lab::picture::Figure;

/// Returns the opaque colour that `tone` has on the canvas at this opacity. Qt paints opaque colours faster than
/// translucent ones.
QColor toneColor(DiagramColor tone, double opacity)
{
    constexpr std::array colorsByTone{&Palette::canvas, &Palette::panel, &Palette::text, &Palette::muted,
        &Palette::accentText, &Palette::ok, &Palette::pending, &Palette::scrape, &Palette::alert, &Palette::gossip,
        &Palette::notification};
    static_assert(colorsByTone.size() == std::size_t(DiagramColor::Notification));
    const auto& colors = Theme::instance().colors();
    return Theme::mix(colors.*colorsByTone[std::size_t(tone) - 1], colors.canvas, opacity);
}

QFont figureFont(double fontSize, bool isBold)
{
    return Theme::font(fontSize / Theme::letter(), isBold ? QFont::DemiBold : QFont::Normal);
}

QPolygonF toQPolygonF(const lab::picture::Polyline& polyline)
{
    QPolygonF points;
    for (const auto& point : polyline)
        points << toQPointF(point);
    return points;
}

/// Fills the background of a frame without antialiasing, which is faster. The frame's outline hides the aliased edge.
void paintTintedBox(QPainter& painter, const Figure& figure)
{
    painter.setPen(Qt::NoPen);
    painter.setBrush(toneColor(figure.fill, figure.opacity));
    painter.setRenderHint(QPainter::Antialiasing, false);
    painter.drawRoundedRect(toQRectF(figure.box), figure.radius, figure.radius);
    painter.setRenderHint(QPainter::Antialiasing);
}

void paintFigure(QPainter& painter, const Figure& figure)
{
    if (figure.kind == Figure::Kind::Box && figure.fill != DiagramColor::None && figure.opacity < 1)
        return paintTintedBox(painter, figure);
    constexpr std::array strokes{Qt::SolidLine, Qt::DashLine, Qt::DotLine};
    painter.setBrush(figure.fill == DiagramColor::None ? QBrush() : QBrush(toneColor(figure.fill, figure.opacity)));
    painter.setPen(figure.color == DiagramColor::None
            ? QPen(Qt::NoPen)
            : QPen(toneColor(figure.color, figure.opacity), figure.width, strokes[std::size_t(figure.stroke)],
                  Qt::FlatCap, Qt::BevelJoin));
    if (figure.kind == Figure::Kind::Box) {
        painter.drawRoundedRect(toQRectF(figure.box), figure.radius, figure.radius);
    } else if (figure.kind == Figure::Kind::Text) {
        painter.setFont(figureFont(figure.width, figure.isBold));
        QRectF box = toQRectF(figure.box);
        const auto text = sanitizeLine(figure.text);
        box.setWidth(std::max(box.width(), cachedTextWidth(painter.font(), text)));
        drawCachedText(painter, box, Qt::AlignLeft, text);
    } else if (figure.fill == DiagramColor::None) {
        painter.drawPolyline(toQPolygonF(figure.points));
    } else {
        painter.drawPolygon(toQPolygonF(figure.points));
    }
}

} // namespace

QPainterPath toPainterPath(const lab::picture::Polyline& polyline)
{
    QPainterPath path;
    path.addPolygon(toQPolygonF(polyline));
    return path;
}

double paintedTextWidth(const std::string& text, double fontSize, bool isBold)
{
    return cachedTextWidth(figureFont(fontSize, isBold), sanitizeLine(text));
}

void paintFigures(QPainter& painter, const lab::picture::Figures& figures, const QRectF& area)
{
    constexpr double widestLine = 5;
    std::vector<const Figure*> visible;
    for (const auto& figure : figures)
        if (toQRectF(figure.box.expanded(widestLine)).intersects(area))
            visible.push_back(&figure);
    // Paint faint lines before strong ones. Their colours are opaque, so a faint line would otherwise cut a gap into a
    // strong line that it crosses. Other figures keep their place in the order.
    const auto isLine = [](const Figure* figure) { return figure->kind == Figure::Kind::Line; };
    for (auto first = visible.begin(); first != visible.end();) {
        const auto last = std::find_if_not(first, visible.end(), isLine);
        std::ranges::stable_sort(first, last, {}, &Figure::opacity);
        first = std::find_if(last, visible.end(), isLine);
    }
    for (const auto* figure : visible)
        paintFigure(painter, *figure);
}

} // namespace halab::app
