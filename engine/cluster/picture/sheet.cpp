#include "cluster/picture/sheet.h"

#include "base/visible.h"
#include "base/words.h"

#include <algorithm>
#include <array>

namespace halab::lab::picture {

namespace {

constexpr double sheetEm = 14, sheetPad = 12, sheetLine = 19, sheetSide = 14;
constexpr double nameLetters = 15, smallLetters = 12.5;
constexpr std::size_t roleBytesMax = 48, faultNotesMax = 12;

bool isLaterByte(char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80; }

/// Estimates slightly more than the width in DejaVu Sans, the widest common font.
double estimatedWidth(const std::string& text, double letters, bool isBold)
{
    const auto isOneOf = [](std::string_view these, char c) { return these.find(c) != std::string_view::npos; };
    double width = 0;
    for (const char c : text) {
        if (isLaterByte(c))
            continue;
        if (isOneOf(" .,:;'|!-()/fijlrtI", c))
            width += 0.38;
        else if (isOneOf("mwMW@%", c) || static_cast<unsigned char>(c) >= 0xE0)
            width += 1;
        else
            width += c >= '0' && c <= 'z' && (c <= '9' || c >= 'a') ? 0.62 : 0.76;
    }
    return width * letters * (isBold ? 1.12 : 1);
}

/// Returns the text lines below a node's name.
std::vector<std::string> linesOf(const NodeView& node)
{
    auto role = visibleLine(node.plays.empty() || node.state != NodeState::Running ? node.stateText : node.plays);
    if (auto end = roleBytesMax; role.size() > end) {
        while (isLaterByte(role[end]))
            --end;
        role = role.substr(0, end) + "…";
    }
    std::vector<std::string> lines{role, visibleLine(node.badge), marksOf(node)};
    std::erase(lines, "");
    return lines;
}

Measures measuresOf(const Plan& plan)
{
    Measures out{.em = sheetEm, .gap = 90, .rowGap = 16, .gossipGap = 30};
    for (const auto& node : plan.nodes) {
        const auto lines = linesOf(node);
        double width = estimatedWidth(visibleLine(node.name), nameLetters, true);
        for (const auto& line : lines)
            width = std::max(width, estimatedWidth(line, smallLetters, false));
        const auto* job = plan.jobOf(node.name);
        out.cards[node.name].size = job ? jobSize(*job, sheetEm, estimatedWidth)
                                        : Size{width + 2 * sheetPad, sheetLine * double(lines.size() + 2)};
    }
    for (const auto& frame : plan.frames)
        out.titles.push_back(titleWidth(frame, sheetEm, estimatedWidth));
    return out;
}

void addCard(const Scene& scene, const NodeView& node, Figures& out)
{
    const auto& box = scene.layout.places.at(node.name).card;
    const bool isUp = node.state == NodeState::Running || node.state == NodeState::Settling;
    const double radius = 9;
    out.push_back({.box = box, .fill = isUp ? Tone::Panel : Tone::Canvas, .radius = radius});
    out.push_back({.box = box,
        .ink = Tone::Muted,
        .opacity = 0.45,
        .stroke = isUp ? Figure::Stroke::Solid : Figure::Stroke::Dashed,
        .radius = radius});
    if (scene.plan.jobOf(node.name))
        return addJob(scene, node, {}, out);
    Box line{box.x + sheetPad, box.y + sheetLine / 2, box.width - 2 * sheetPad, sheetLine};
    out.push_back(textFigure(line, visibleLine(node.name), nameLetters, isUp ? Tone::Text : Tone::Muted, true));
    for (auto& text : linesOf(node)) {
        line.y += sheetLine;
        const bool warns = !node.hasVolume || node.mayShareMachine;
        const Tone ink = warns && text == marksOf(node) ? Tone::Pending : Tone::Muted;
        out.push_back(textFigure(line, std::move(text), smallLetters, ink));
    }
}

/// Adds a text at the bottom of the sheet and widens the sheet if needed. The caller increases the height.
void addNote(const std::string& text, double x, Tone ink, Sheet& sheet)
{
    const Box box{x, sheet.size.height, estimatedWidth(text, smallLetters, false), sheetLine};
    sheet.figures.push_back(textFigure(box, text, smallLetters, ink));
    sheet.size.width = std::max(sheet.size.width, box.right() + sheetSide);
}

void addLegend(const Plan& plan, Sheet& sheet)
{
    constexpr double sample = 22;
    const std::array<std::pair<LinkLayer, std::string>, 5> layers{{{LinkLayer::Scrape, Words::tr("scrapes")},
        {LinkLayer::Write, Words::tr("remote write")}, {LinkLayer::Alert, Words::tr("alerts")},
        {LinkLayer::Gossip, Words::tr("gossip")}, {LinkLayer::Notification, Words::tr("notifications")}}};
    double x = sheetSide;
    for (const auto& one : layers) {
        const auto isDrawn = [&](const LinkView& link) {
            return link.layer == one.first && !link.areStrangers && howShown(plan, link, {}) != Shown::Not;
        };
        if (std::ranges::none_of(plan.links, isDrawn))
            continue;
        const double y = sheet.size.height + sheetLine / 2;
        sheet.figures.push_back(lineFigure(one.first, {{x, y}, {x + sample, y}}, false));
        addNote(one.second, x + sample + 6, Tone::Muted, sheet);
        x = sheet.figures.back().box.right() + sheetSide;
    }
    sheet.size.height += sheetLine;
    if (plan.bundles.empty())
        return;
    addNote(Words::tr("Links that all members share are drawn as one line."), sheetSide, Tone::Muted, sheet);
    sheet.size.height += sheetLine;
}

void addFaults(const Plan& plan, Sheet& sheet)
{
    const auto nameOf = [&](const std::string& card) { return plan.jobOf(card) ? plan.jobOf(card)->title : card; };
    std::set<std::pair<std::string, std::string>> told;
    for (const auto* links : {&plan.links, &plan.missing}) {
        for (const auto& link : *links) {
            if (link.fault.empty() || howShown(plan, link, {}) != Shown::Alone ||
                !told.insert(std::minmax(link.from, link.to)).second || told.size() > faultNotesMax + 1)
                continue;
            const auto text =
                told.size() > faultNotesMax ? "…" : nameOf(link.from) + " – " + nameOf(link.to) + ": " + link.fault;
            addNote(visibleLine(text), sheetSide, link.cut ? Tone::Alert : Tone::Pending, sheet);
            sheet.size.height += sheetLine;
        }
    }
}

} // namespace

Sheet sheetOf(const Snapshot& snapshot, const std::string& title)
{
    Scene scene{.plan = planOf(snapshot), .layout = {}, .em = sheetEm};
    for (const auto& [card, job] : scene.plan.jobs)
        if (isZero(snapshot.now)) // a snapshot from files does not know what is running
            scene.plan.nodes[scene.plan.places.at(card)].stateText =
                Words::tr("%n target|%n targets", nullptr, int(job.dots.size()));
    scene.layout = layOut(scene.plan, measuresOf(scene.plan), {});
    Sheet sheet{.title = visibleLine(title), .size = scene.layout.size, .figures = {}};
    const Focus focus{.quiet = 0.75};
    addFrames(scene, focus, sheet.figures);
    addLines(scene, focus, sheet.figures);
    for (const auto& node : scene.plan.nodes)
        addCard(scene, node, sheet.figures);
    addLegend(scene.plan, sheet);
    addFaults(scene.plan, sheet);
    sheet.size.height += sheetPad;
    if (title.empty())
        return sheet;
    constexpr double head = 36, letters = 18;
    for (auto& figure : sheet.figures) {
        figure.box.y += head;
        for (auto& point : figure.way)
            point.y += head;
    }
    const Box box{sheetSide, sheetPad, estimatedWidth(sheet.title, letters, true), head - sheetPad};
    sheet.figures.push_back(textFigure(box, sheet.title, letters, Tone::Text, true));
    sheet.size = {std::max(sheet.size.width, box.right() + sheetSide), sheet.size.height + head};
    return sheet;
}

} // namespace halab::lab::picture
