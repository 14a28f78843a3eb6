#include "cluster/picture/svg.h"

#include "base/html.h"

#include <array>
#include <cmath>

namespace halab::lab {

namespace picture {

namespace {

/// The window's light and dark colours, indexed by DiagramColor.
constexpr std::array<std::array<const char*, 2>, 12> svgColors{
    {{"none", "none"}, {"#F8FAFC", "#14181D"}, {"#FFFFFF", "#1B2026"}, {"#1B2430", "#E7ECF2"}, {"#5B6776", "#A3AFBC"},
        {"#064171", "#5AAEFF"}, {"#047D4C", "#21D993"}, {"#906C05", "#F0AF0D"}, {"#696F7C", "#838B92"},
        {"#A8121B", "#EB683F"}, {"#064171", "#0E86F8"}, {"#AA35BF", "#E7B5F1"}}};
static_assert(svgColors.size() == std::size_t(DiagramColor::Notification) + 1);

/// Formats a number with up to two decimals, independent of the locale. Diagrams have no negative values.
std::string svgNumber(double value)
{
    const auto hundredths = std::llround(std::max(value, 0.0) * 100);
    auto text = std::to_string(hundredths / 100) + "." + std::to_string(100 + hundredths % 100).substr(1);
    text.erase(text.find_last_not_of('0') + 1);
    return text.ends_with('.') ? text.substr(0, text.size() - 1) : text;
}

std::string svgAttribute(const char* name, const std::string& value)
{
    return std::string(" ") + name + "=\"" + value + "\"";
}
std::string svgAttribute(const char* name, double value) { return svgAttribute(name, svgNumber(value)); }

std::string svgElementOf(const Figure& figure, bool isDark)
{
    const auto color = [&](DiagramColor tone) { return std::string(svgColors[std::size_t(tone)][isDark ? 1 : 0]); };
    const auto& box = figure.box;
    if (figure.kind == Figure::Kind::Text) {
        constexpr double baseline = 0.35; // below the centre, as a fraction of the font size
        return "<text" + svgAttribute("x", box.x) + svgAttribute("y", box.center().y + baseline * figure.width) +
            svgAttribute("font-size", figure.width) + (figure.isBold ? svgAttribute("font-weight", 600) : "") +
            svgAttribute("fill", color(figure.color)) + ">" + escapeXml(figure.text) + "</text>\n";
    }
    auto style =
        svgAttribute("fill", color(figure.fill)) + (figure.opacity < 1 ? svgAttribute("opacity", figure.opacity) : "");
    if (figure.color != DiagramColor::None)
        style += svgAttribute("stroke", color(figure.color)) + svgAttribute("stroke-width", figure.width);
    if (figure.stroke != Figure::Stroke::Solid)
        style += svgAttribute("stroke-dasharray",
            svgNumber(figure.width * (figure.stroke == Figure::Stroke::Dashed ? 4 : 1)) + " " +
                svgNumber(figure.width * 2));
    if (figure.kind == Figure::Kind::Box)
        return "<rect" + svgAttribute("x", box.x) + svgAttribute("y", box.y) + svgAttribute("width", box.width) +
            svgAttribute("height", box.height) + svgAttribute("rx", figure.radius) + style + "/>\n";
    std::string points;
    for (const auto& point : figure.points)
        points += (points.empty() ? "" : " ") + svgNumber(point.x) + "," + svgNumber(point.y);
    return "<polyline" + svgAttribute("points", points) + style + "/>\n";
}

} // namespace

std::string renderSvg(const DiagramSheet& sheet, bool isDark)
{
    const Box bounds{0, 0, std::ceil(sheet.size.width), std::ceil(sheet.size.height)};
    auto out = "<svg" + svgAttribute("xmlns", "http://www.w3.org/2000/svg") + svgAttribute("width", bounds.width) +
        svgAttribute("height", bounds.height) +
        svgAttribute("viewBox", "0 0 " + svgNumber(bounds.width) + " " + svgNumber(bounds.height)) +
        svgAttribute("font-family", "Inter, 'Segoe UI', Helvetica, Arial, sans-serif") + ">\n";
    if (!sheet.title.empty())
        out += "<title>" + escapeXml(sheet.title) + "</title>\n";
    out += svgElementOf({.box = bounds, .fill = DiagramColor::Canvas}, isDark);
    for (const auto& figure : sheet.figures)
        out += svgElementOf(figure, isDark);
    return out + "</svg>\n";
}

} // namespace picture

std::string renderTopologySvg(const Exercise& exercise)
{
    return picture::renderSvg(picture::buildDiagramSheet(staticSnapshotOf(exercise), {}), false);
}

} // namespace halab::lab
