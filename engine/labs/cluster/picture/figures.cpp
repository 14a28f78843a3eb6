// Draws frames and job cards. line_figures.cpp draws the links.

#include "cluster/picture/figures.h"

#include "base/display_escape.h"
#include "base/human_duration.h"
#include "base/i18n.h"

#include <algorithm>
#include <cmath>

namespace halab::lab::picture {

namespace {

// All in em.
constexpr double jobPadding = 0.8, jobLineHeight = 1.35, titleIconWidth = 1.1;

double frameFontSize(const DiagramFrame& frame, double em)
{
    return std::max(frame.isZone ? em : cardDetailScale * em, nameFontPixelsMin);
}

/// The arrangement of the target dots on a job card.
struct DotGrid {
    explicit DotGrid(std::size_t count)
        : perRow(std::clamp(std::size_t(std::sqrt(double(count) * 3)), std::size_t{7}, std::size_t{25}))
        , rows((count + perRow - 1) / perRow)
        , pitch(count > 30 ? 0.66 : 1.15)
    {
    }

    std::size_t perRow, rows;
    double pitch; ///< the distance between dots, in em
};

/// Returns the height of the header of a scrape job's card, in em. The header is above the dots that represent the
/// targets. It has a title line, plus a line with the count if there are several dots.
double jobHeaderHeight(const JobCard& job)
{
    return jobPadding * 0.7 + jobLineHeight * (job.dots.size() > 1 ? 2 : 1) + 0.15;
}

} // namespace

Figure textFigure(const Box& box, std::string text, double fontSize, DiagramColor color, bool isBold)
{
    return {.kind = Figure::Kind::Text,
        .box = box,
        .color = color,
        .width = fontSize,
        .text = std::move(text),
        .isBold = isBold};
}

std::string titleOf(const DiagramFrame& frame)
{
    auto title = escapeLineForDisplay(frame.name);
    const auto machineTitle = frame.isKubernetesNode ? I18n::tr("node %1", "of Kubernetes") : I18n::tr("machine %1");
    if (!title.contains(frame.isZone ? "zone" : "machine"))
        title = formatText(frame.isZone ? I18n::tr("zone %1") : machineTitle, {title});
    if (frame.isOff)
        return formatText(I18n::tr("%1 · off", "a machine or a zone"), {title});
    // omits the word "machine", so that the title fits the width reserved for "cut off"
    if (frame.isCordoned && !frame.isCutOff)
        return formatText(I18n::tr("%1 · cordoned", "a machine"), {escapeLineForDisplay(frame.name)});
    return frame.isCutOff ? formatText(I18n::tr("%1 · cut off", "a machine or a zone"), {title}) : title;
}

double titleWidth(const DiagramFrame& frame, double em, const TextWidthFunction& textWidth)
{
    const auto widthInState = [&](bool isOff) {
        const DiagramFrame failed{.name = frame.name, .isZone = frame.isZone, .isOff = isOff, .isCutOff = !isOff};
        return textWidth(titleOf(failed), frameFontSize(frame, em), true);
    };
    return std::max(widthInState(true), widthInState(false)) + titleIconWidth * em;
}

Figure titleFigure(const DiagramScene& scene, std::size_t frame)
{
    const auto& planFrame = scene.plan.frames[frame];
    DiagramColor color = planFrame.isZone && !planFrame.isOff ? DiagramColor::Accent : DiagramColor::Muted;
    if (planFrame.isCutOff && !planFrame.isOff)
        color = DiagramColor::Alert;
    return textFigure(
        scene.layout.frames[frame].title, titleOf(planFrame), frameFontSize(planFrame, scene.em), color, true);
}

void addFrames(const DiagramScene& scene, const DiagramFocus& focus, Figures& out)
{
    for (std::size_t i = 0; i < scene.plan.frames.size(); ++i) {
        const auto& frame = scene.plan.frames[i];
        const auto& box = scene.layout.frames[i].box;
        const double radius = scene.em * (frame.isZone ? 1.1 : 0.9);
        const DiagramColor defaultColor = frame.isZone ? DiagramColor::Accent : DiagramColor::Muted,
                           tone = frame.isOff ? DiagramColor::Muted : defaultColor;
        out.push_back({.box = box, .fill = tone, .opacity = frame.isOff ? 0.09 : 0.05, .radius = radius});
        Figure edge{.box = box, .color = tone, .opacity = 0.22, .radius = radius};
        if (frame.isOff || frame.isCutOff) {
            edge.color = frame.isOff ? DiagramColor::Muted : DiagramColor::Alert;
            edge.opacity = frame.isOff ? 0.55 : 0.9;
            edge.width = frame.isOff ? 1.2 : 1.8;
            edge.stroke = Figure::Stroke::Dashed;
        }
        if (&frame == focus.highlightedFrame)
            edge = {.box = box, .color = DiagramColor::Accent, .width = 2.4, .stroke = edge.stroke, .radius = radius};
        out.push_back(std::move(edge));
        out.push_back(titleFigure(scene, i));
    }
}

std::string nodeTagsText(const NodeView& node)
{
    std::string out;
    const auto add = [&](const std::string& mark) { out += (out.empty() ? "" : " · ") + mark; };
    if (!node.settingsText.empty())
        add(escapeLineForDisplay(node.settingsText));
    if (!node.routeText.empty())
        add(node.routeText);
    if (!node.standsInFor.empty())
        add(I18n::tr("mock"));
    if (node.isInvented)
        add(I18n::tr("not in your files"));
    if (!node.hasVolume)
        add(I18n::tr("no volume"));
    if (node.mayShareMachine)
        add(I18n::tr("may share a machine"));
    if (node.clockSkew != Duration::zero())
        add(formatText(I18n::tr("clock %1"),
            {(node.clockSkew > Duration::zero() ? "+" : "−") + formatHumanDuration(std::chrono::abs(node.clockSkew))}));
    return out;
}

Size jobCardSize(const JobCard& job, double em, const TextWidthFunction& textWidth)
{
    const DotGrid grid(job.dots.size());
    const auto total = std::to_string(job.dots.size());
    const double contentWidth = std::max({textWidth(escapeLineForDisplay(job.title), cardNameScale * em, true),
        textWidth(formatText(I18n::tr("%1 of %2 running"), {total, total}), cardDetailScale * em, false) + em / 2,
        double(std::min(grid.perRow, job.dots.size())) * grid.pitch * em});
    return {contentWidth + 2 * jobPadding * em,
        (jobHeaderHeight(job) + double(grid.rows) * grid.pitch + jobPadding * 0.8) * em};
}

Box dotBox(const DiagramScene& scene, const std::string& card, std::size_t dot)
{
    const auto& job = scene.plan.jobs.at(card);
    const auto& box = scene.layout.cards.at(card).card;
    const DotGrid grid(job.dots.size());
    const auto row = dot / grid.perRow;
    const double pitch = grid.pitch * scene.em;
    return {box.x + jobPadding * scene.em - pitch * 0.12 + double(dot % grid.perRow) * pitch,
        box.y + jobHeaderHeight(job) * scene.em + double(row) * pitch, pitch, pitch};
}

void addJobCardContent(const DiagramScene& scene, const NodeView& card, const std::string& selected, Figures& out)
{
    const auto& job = scene.plan.jobs.at(card.name);
    const auto& box = scene.layout.cards.at(card.name).card;
    const double em = scene.em;
    const bool isRunning = card.state == NodeState::Running;
    Box line{
        box.x + jobPadding * em, box.y + jobPadding * 0.7 * em, box.width - 2 * jobPadding * em, jobLineHeight * em};
    out.push_back(textFigure(line, escapeLineForDisplay(job.title), cardNameScale * em,
        isRunning ? DiagramColor::Text : DiagramColor::Muted, true));
    line.y += line.height;
    if (job.dots.size() > 1)
        out.push_back(textFigure(line, card.stateText, cardDetailScale * em, DiagramColor::Muted));
    for (std::size_t i = 0; i < job.dots.size(); ++i) {
        const auto cell = dotBox(scene, card.name, i), dot = cell.expanded(-cell.width * 0.14);
        if (job.dots[i].isRunning) // stopped targets are rings, so that they differ by more than colour
            out.push_back({.box = dot, .fill = DiagramColor::Ok, .radius = dot.width / 2});
        else
            out.push_back({.box = dot.expanded(-0.7),
                .color = isRunning ? DiagramColor::Alert : DiagramColor::Muted,
                .width = 1.5,
                .radius = dot.width / 2 - 0.7});
        if (job.dots[i].node == selected && selected != card.name)
            out.push_back({.box = cell.expanded(0.5),
                .color = DiagramColor::Accent,
                .width = 1.6,
                .radius = cell.width / 2 + 0.5});
    }
}

} // namespace halab::lab::picture
