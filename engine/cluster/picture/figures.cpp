// Draws frames and job cards. line_figures.cpp draws the links.

#include "cluster/picture/figures.h"

#include "base/visible.h"
#include "base/words.h"

#include <algorithm>
#include <cmath>

namespace halab::lab::picture {

namespace {

// All in em.
constexpr double zoneLetters = 1, machineLetters = 0.86, jobLetters = 1.05, countLetters = 0.92;
constexpr double jobPad = 0.8, jobLine = 1.35, signRoom = 1.1;

double lettersOf(const Frame& frame, double em) { return (frame.isZone ? zoneLetters : machineLetters) * em; }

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

/// Returns the height above the dots, in em. A job with one dot has no count line.
double jobHead(const Job& job) { return jobPad * 0.7 + jobLine * (job.dots.size() > 1 ? 2 : 1) + 0.15; }

} // namespace

Figure textFigure(const Box& box, std::string text, double letters, Tone ink, bool isBold)
{
    return {.kind = Figure::Kind::Text,
        .box = box,
        .ink = ink,
        .width = letters,
        .text = std::move(text),
        .isBold = isBold};
}

std::string titleOf(const Frame& frame)
{
    auto title = visibleLine(frame.name);
    if (title.find(frame.isZone ? "zone" : "machine") == std::string::npos)
        title = filled(frame.isZone ? Words::tr("zone %1") : Words::tr("machine %1"), {title});
    if (frame.isOff)
        return filled(Words::tr("%1 · off", "a machine or a zone"), {title});
    if (frame.isCordoned && !frame.isCutOff) // without "machine", so that it fits where "cut off" does
        return filled(Words::tr("%1 · cordoned", "a machine"), {visibleLine(frame.name)});
    return frame.isCutOff ? filled(Words::tr("%1 · cut off", "a machine or a zone"), {title}) : title;
}

double titleWidth(const Frame& frame, double em, const TextWidth& width)
{
    const auto with = [&](bool isOff) {
        const Frame failed{.name = frame.name, .isZone = frame.isZone, .isOff = isOff, .isCutOff = !isOff};
        return width(titleOf(failed), lettersOf(frame, em), true);
    };
    return std::max(with(true), with(false)) + signRoom * em;
}

Figure titleFigure(const Scene& scene, std::size_t frame)
{
    const auto& one = scene.plan.frames[frame];
    Tone ink = one.isZone && !one.isOff ? Tone::Accent : Tone::Muted;
    if (one.isCutOff && !one.isOff)
        ink = Tone::Alert;
    return textFigure(scene.layout.frames[frame].title, titleOf(one), lettersOf(one, scene.em), ink, true);
}

void addFrames(const Scene& scene, const Focus& focus, Figures& out)
{
    for (std::size_t i = 0; i < scene.plan.frames.size(); ++i) {
        const auto& frame = scene.plan.frames[i];
        const auto& box = scene.layout.frames[i].box;
        const double radius = scene.em * (frame.isZone ? 1.1 : 0.9);
        const Tone usual = frame.isZone ? Tone::Accent : Tone::Muted, tone = frame.isOff ? Tone::Muted : usual;
        out.push_back({.box = box, .fill = tone, .opacity = frame.isOff ? 0.09 : 0.05, .radius = radius});
        Figure edge{.box = box, .ink = tone, .opacity = 0.22, .radius = radius};
        if (frame.isOff || frame.isCutOff) {
            edge.ink = frame.isOff ? Tone::Muted : Tone::Alert;
            edge.opacity = frame.isOff ? 0.55 : 0.9;
            edge.width = frame.isOff ? 1.2 : 1.8;
            edge.stroke = Figure::Stroke::Dashed;
        }
        if (&frame == focus.frame)
            edge = {.box = box, .ink = Tone::Accent, .width = 2.4, .stroke = edge.stroke, .radius = radius};
        out.push_back(std::move(edge));
        out.push_back(titleFigure(scene, i));
    }
}

std::string marksOf(const NodeView& node)
{
    std::string out;
    const auto add = [&](const std::string& mark) { out += (out.empty() ? "" : " · ") + mark; };
    if (!node.plays.empty())
        add(Words::tr("stand-in"));
    if (!node.hasVolume)
        add(Words::tr("no volume"));
    if (node.mayShareMachine)
        add(Words::tr("may share a machine"));
    return out;
}

Size jobSize(const Job& job, double em, const TextWidth& width)
{
    const DotGrid grid(job.dots.size());
    const auto all = std::to_string(job.dots.size());
    const double inside = std::max({width(visibleLine(job.title), jobLetters * em, true),
        width(filled(Words::tr("%1 of %2 running"), {all, all}), countLetters * em, false) + em / 2,
        double(std::min(grid.perRow, job.dots.size())) * grid.pitch * em});
    return {inside + 2 * jobPad * em, (jobHead(job) + double(grid.rows) * grid.pitch + jobPad * 0.8) * em};
}

Box dotBox(const Scene& scene, const std::string& card, std::size_t dot)
{
    const auto& job = scene.plan.jobs.at(card);
    const auto& box = scene.layout.places.at(card).card;
    const DotGrid grid(job.dots.size());
    const auto row = dot / grid.perRow;
    const double pitch = grid.pitch * scene.em;
    return {box.x + jobPad * scene.em - pitch * 0.12 + double(dot % grid.perRow) * pitch,
        box.y + jobHead(job) * scene.em + double(row) * pitch, pitch, pitch};
}

void addJob(const Scene& scene, const NodeView& card, const std::string& selected, Figures& out)
{
    const auto& job = scene.plan.jobs.at(card.name);
    const auto& box = scene.layout.places.at(card.name).card;
    const double em = scene.em;
    const bool isRunning = card.state == NodeState::Running;
    Box line{box.x + jobPad * em, box.y + jobPad * 0.7 * em, box.width - 2 * jobPad * em, jobLine * em};
    out.push_back(
        textFigure(line, visibleLine(job.title), jobLetters * em, isRunning ? Tone::Text : Tone::Muted, true));
    line.y += line.height;
    if (job.dots.size() > 1)
        out.push_back(textFigure(line, card.stateText, countLetters * em, Tone::Muted));
    for (std::size_t i = 0; i < job.dots.size(); ++i) {
        const auto cell = dotBox(scene, card.name, i), dot = cell.grown(-cell.width * 0.14);
        if (job.dots[i].isRunning) // stopped targets are rings, so that they differ by more than colour
            out.push_back({.box = dot, .fill = Tone::Ok, .radius = dot.width / 2});
        else
            out.push_back({.box = dot.grown(-0.7),
                .ink = isRunning ? Tone::Alert : Tone::Muted,
                .width = 1.5,
                .radius = dot.width / 2 - 0.7});
        if (job.dots[i].node == selected && selected != card.name)
            out.push_back({.box = cell.grown(0.5), .ink = Tone::Accent, .width = 1.6, .radius = cell.width / 2 + 0.5});
    }
}

} // namespace halab::lab::picture
