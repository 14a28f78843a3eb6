#include "gui/views/topology/figure_painting.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"

#include <QFontMetricsF>

#include <array>

namespace halab::app {

namespace figure_painting_detail {

using lab::picture::Figure;
using lab::picture::Tone;

QColor colorOf(Tone tone, double opacity)
{
    constexpr std::array ofTones{&Palette::canvas, &Palette::panel, &Palette::text, &Palette::muted,
        &Palette::accentText, &Palette::ok, &Palette::pending, &Palette::scrape, &Palette::alert, &Palette::gossip,
        &Palette::notification};
    static_assert(ofTones.size() == std::size_t(Tone::Notification));
    QColor color = Theme::instance().colors().*ofTones[std::size_t(tone) - 1];
    color.setAlphaF(float(opacity));
    return color;
}

QFont fontOf(double letters, bool isBold)
{
    return Theme::font(letters / Theme::letter(), isBold ? QFont::DemiBold : QFont::Normal);
}

QPolygonF pointsOf(const lab::picture::Way& way)
{
    QPolygonF points;
    for (const auto& point : way)
        points << pointOf(point);
    return points;
}

/// Fills a translucent frame background with a pre-blended opaque colour, because blending such a large area takes
/// longer than all other painting. The frame's outline hides the aliased edge.
void paintTint(QPainter& painter, const Figure& figure)
{
    const QColor tint = colorOf(figure.fill, 1), ground = Theme::instance().colors().canvas;
    const auto mixed = [&](float a, float b) { return a * float(figure.opacity) + b * float(1 - figure.opacity); };
    painter.setPen(Qt::NoPen);
    painter.setBrush(QColor::fromRgbF(
        mixed(tint.redF(), ground.redF()), mixed(tint.greenF(), ground.greenF()), mixed(tint.blueF(), ground.blueF())));
    painter.setRenderHint(QPainter::Antialiasing, false);
    painter.drawRoundedRect(rectOf(figure.box), figure.radius, figure.radius);
    painter.setRenderHint(QPainter::Antialiasing);
}

void paint(QPainter& painter, const Figure& figure)
{
    if (figure.kind == Figure::Kind::Box && figure.fill != Tone::None && figure.opacity < 1)
        return paintTint(painter, figure);
    constexpr std::array strokes{Qt::SolidLine, Qt::DashLine, Qt::DotLine};
    painter.setBrush(figure.fill == Tone::None ? QBrush() : QBrush(colorOf(figure.fill, figure.opacity)));
    painter.setPen(figure.ink == Tone::None ? QPen(Qt::NoPen)
                                            : QPen(colorOf(figure.ink, figure.opacity), figure.width,
                                                  strokes[std::size_t(figure.stroke)], Qt::FlatCap, Qt::BevelJoin));
    if (figure.kind == Figure::Kind::Box) {
        painter.drawRoundedRect(rectOf(figure.box), figure.radius, figure.radius);
    } else if (figure.kind == Figure::Kind::Text) {
        painter.setFont(fontOf(figure.width, figure.isBold));
        painter.drawText(
            rectOf(figure.box), int(Qt::AlignLeft | Qt::AlignVCenter) | int(Qt::TextDontClip), shownLine(figure.text));
    } else if (figure.fill == Tone::None) {
        painter.drawPolyline(pointsOf(figure.way));
    } else {
        painter.drawPolygon(pointsOf(figure.way));
    }
}

} // namespace figure_painting_detail

QPainterPath pathOf(const lab::picture::Way& way)
{
    QPainterPath path;
    path.addPolygon(figure_painting_detail::pointsOf(way));
    return path;
}

double paintedWidth(const std::string& text, double letters, bool isBold)
{
    return QFontMetricsF(figure_painting_detail::fontOf(letters, isBold)).horizontalAdvance(shownLine(text));
}

void paintFigures(QPainter& painter, const lab::picture::Figures& figures, const QRectF& area)
{
    constexpr double widestLine = 5;
    for (const auto& figure : figures)
        if (rectOf(figure.box.grown(widestLine)).intersects(area))
            figure_painting_detail::paint(painter, figure);
}

} // namespace halab::app
