#include "cluster/picture/sheet.h"

#include "base/display_escape.h"
#include "base/i18n.h"

#include <algorithm>
#include <array>

namespace halab::lab::picture {

namespace {

constexpr double sheetEm = 14, sheetPadding = 12, sheetLineHeight = 19, sheetSideMargin = 14;
constexpr double nameFontSize = 15, smallFontSize = 12.5;
constexpr std::size_t roleBytesMax = 48, faultNotesMax = 12;

bool isUtf8ContinuationByte(char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80; }

/// Estimates the width of `text`. The result is slightly more than its width in DejaVu Sans, the widest common font.
double estimatedWidth(const std::string& text, double fontSize, bool isBold)
{
    double width = 0;
    for (const char c : text) {
        if (isUtf8ContinuationByte(c))
            continue;
        if (std::string_view(" .,:;'|!-()/fijlrtI").contains(c))
            width += 0.38;
        else if (std::string_view("mwMW@%").contains(c) || static_cast<unsigned char>(c) >= 0xE0)
            width += 1;
        else
            width += c >= '0' && c <= 'z' && (c <= '9' || c >= 'a') ? 0.62 : 0.76;
    }
    return width * fontSize * (isBold ? 1.12 : 1);
}

/// Returns the text lines below a node's name.
std::vector<std::string> cardDetailLines(const NodeView& node)
{
    auto role = escapeLineForDisplay(
        node.standsInFor.empty() || node.state != NodeState::Running ? node.stateText : node.standsInFor);
    if (auto end = roleBytesMax; role.size() > end) {
        while (isUtf8ContinuationByte(role[end]))
            --end;
        role = role.substr(0, end) + "…";
    }
    std::vector<std::string> lines{role, escapeLineForDisplay(node.badge), nodeTagsText(node)};
    std::erase(lines, "");
    return lines;
}

DiagramMetrics estimateMetrics(const DiagramPlan& plan)
{
    DiagramMetrics out{.em = sheetEm, .columnGap = 90, .rowGap = 16, .alertmanagerGap = 30};
    for (const auto& node : plan.nodes) {
        const auto lines = cardDetailLines(node);
        double width = estimatedWidth(escapeLineForDisplay(node.shownName()), nameFontSize, true);
        for (const auto& line : lines)
            width = std::max(width, estimatedWidth(line, smallFontSize, false));
        const auto* job = plan.jobOf(node.name);
        out.cards[node.name].size = job ? jobCardSize(*job, sheetEm, estimatedWidth)
                                        : Size{width + 2 * sheetPadding, sheetLineHeight * double(lines.size() + 2)};
    }
    for (const auto& frame : plan.frames)
        out.titleWidths.push_back(titleWidth(frame, sheetEm, estimatedWidth));
    return out;
}

void addCard(const DiagramScene& scene, const NodeView& node, bool isNew, Figures& out)
{
    const auto& box = scene.layout.cards.at(node.name).card;
    const bool isUp = node.state == NodeState::Running || node.state == NodeState::Settling;
    const double radius = 9;
    out.push_back({.box = box, .fill = isUp ? DiagramColor::Panel : DiagramColor::Canvas, .radius = radius});
    out.push_back({.box = box,
        .color = isNew ? DiagramColor::Ok : DiagramColor::Muted,
        .opacity = isNew ? 1 : 0.45,
        .width = isNew ? 2.0 : 1.0,
        .stroke = isUp && !isNew ? Figure::Stroke::Solid : Figure::Stroke::Dashed,
        .radius = radius});
    if (scene.plan.jobOf(node.name))
        return addJobCardContent(scene, node, {}, out);
    Box line{box.x + sheetPadding, box.y + sheetLineHeight / 2, box.width - 2 * sheetPadding, sheetLineHeight};
    out.push_back(textFigure(line, escapeLineForDisplay(node.shownName()), nameFontSize,
        isUp ? DiagramColor::Text : DiagramColor::Muted, true));
    for (auto& text : cardDetailLines(node)) {
        line.y += sheetLineHeight;
        const bool warns = !node.hasVolume || node.mayShareMachine || node.isInvented;
        const DiagramColor color = warns && text == nodeTagsText(node) ? DiagramColor::Pending : DiagramColor::Muted;
        out.push_back(textFigure(line, std::move(text), smallFontSize, color));
    }
}

/// Adds a line of text below the diagram in `sheet`, and widens the sheet if needed. The caller must increase the
/// sheet's height.
void addFooterText(const std::string& text, double x, DiagramColor color, DiagramSheet& sheet)
{
    const Box box{x, sheet.size.height, estimatedWidth(text, smallFontSize, false), sheetLineHeight};
    sheet.figures.push_back(textFigure(box, text, smallFontSize, color));
    sheet.size.width = std::max(sheet.size.width, box.right() + sheetSideMargin);
}

void addLegend(const DiagramPlan& plan, DiagramSheet& sheet)
{
    constexpr double sampleLineLength = 22;
    const std::array<std::pair<LinkLayer, std::string>, 5> layers{{{LinkLayer::Scrape, I18n::tr("scrapes")},
        {LinkLayer::Write, I18n::tr("remote write")}, {LinkLayer::Alert, I18n::tr("alerts")},
        {LinkLayer::Gossip, I18n::tr("gossip")}, {LinkLayer::Notification, I18n::tr("notifications")}}};
    double x = sheetSideMargin;
    for (const auto& entry : layers) {
        const auto isDrawn = [&](const LinkView& link) {
            return link.layer == entry.first && !link.areNotPeers &&
                linkVisibility(plan, link, {}) != LinkVisibility::Hidden;
        };
        if (std::ranges::none_of(plan.links, isDrawn))
            continue;
        const double y = sheet.size.height + sheetLineHeight / 2;
        sheet.figures.push_back(lineFigure(entry.first, {{x, y}, {x + sampleLineLength, y}}, false));
        addFooterText(entry.second, x + sampleLineLength + 6, DiagramColor::Muted, sheet);
        x = sheet.figures.back().box.right() + sheetSideMargin;
    }
    sheet.size.height += sheetLineHeight;
    if (plan.bundles.empty())
        return;
    addFooterText(
        I18n::tr("Links that all members share are drawn as one line."), sheetSideMargin, DiagramColor::Muted, sheet);
    sheet.size.height += sheetLineHeight;
}

void addFaultNotes(const DiagramPlan& plan, DiagramSheet& sheet)
{
    const auto nameOf = [&](const std::string& card) { return plan.jobOf(card) ? plan.jobOf(card)->title : card; };
    std::set<std::pair<std::string, std::string>> listed;
    for (const auto* links : {&plan.links, &plan.missingLinks}) {
        for (const auto& link : *links) {
            if (link.fault.empty() || linkVisibility(plan, link, {}) != LinkVisibility::Separate ||
                !listed.insert(std::minmax(link.from, link.to)).second || listed.size() > faultNotesMax + 1)
                continue;
            const auto text =
                listed.size() > faultNotesMax ? "…" : nameOf(link.from) + " – " + nameOf(link.to) + ": " + link.fault;
            addFooterText(escapeLineForDisplay(text), sheetSideMargin,
                link.cut ? DiagramColor::Alert : DiagramColor::Pending, sheet);
            sheet.size.height += sheetLineHeight;
        }
    }
}

} // namespace

DiagramSheet buildDiagramSheet(
    const Snapshot& snapshot, const std::string& title, const std::set<std::string>& newNodes)
{
    DiagramScene scene{.plan = planDiagram(snapshot), .layout = {}, .em = sheetEm};
    for (const auto& [card, job] : scene.plan.jobs)
        if (isZero(snapshot.now)) // a snapshot from files does not know what is running
            scene.plan.nodes[scene.plan.cardIndexByName.at(card)].stateText =
                I18n::tr("%n target|%n targets", nullptr, int(job.dots.size()));
    scene.layout = layOut(scene.plan, estimateMetrics(scene.plan), {});
    DiagramSheet sheet{.title = escapeLineForDisplay(title), .size = scene.layout.size, .figures = {}};
    const DiagramFocus focus{.idleOpacity = 0.75};
    addFrames(scene, focus, sheet.figures);
    addLines(scene, focus, sheet.figures);
    for (const auto& node : scene.plan.nodes)
        addCard(scene, node, newNodes.contains(node.name), sheet.figures);
    addLegend(scene.plan, sheet);
    addFaultNotes(scene.plan, sheet);
    sheet.size.height += sheetPadding;
    if (title.empty())
        return sheet;
    constexpr double headerHeight = 36, fontSize = 18;
    for (auto& figure : sheet.figures) {
        figure.box.y += headerHeight;
        for (auto& point : figure.points)
            point.y += headerHeight;
    }
    const Box box{
        sheetSideMargin, sheetPadding, estimatedWidth(sheet.title, fontSize, true), headerHeight - sheetPadding};
    sheet.figures.push_back(textFigure(box, sheet.title, fontSize, DiagramColor::Text, true));
    sheet.size = {std::max(sheet.size.width, box.right() + sheetSideMargin), sheet.size.height + headerHeight};
    return sheet;
}

} // namespace halab::lab::picture
