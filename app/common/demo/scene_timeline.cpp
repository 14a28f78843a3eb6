#include "common/demo/scene_timeline.h"

#include "base/i18n.h"
#include "common/node_state/timeline_part.h"

#include <algorithm>

namespace halab::app {

namespace {

/// Shows a stop and a start as one restart if they are too close for two labels.
void mergeRestarts(std::vector<lab::TimelineBlock>& blocks, const lab::TimelinePeriod& period)
{
    constexpr int marksPerAxis = 20;
    for (std::size_t i = 0; i + 1 < blocks.size(); ++i) {
        auto& start = blocks[i + 1];
        if (blocks[i].kind != lab::TimelineBlock::Kind::Stopped || start.kind != lab::TimelineBlock::Kind::Started ||
            start.from - blocks[i].from > (period.to - period.from) / marksPerAxis)
            continue;
        start.text = start.brief = I18n::tr("restarted");
        blocks.erase(blocks.begin() + std::ptrdiff_t(i));
    }
}

} // namespace

SceneTimeline selectSceneTimeline(
    const lab::Scene& scene, const lab::Snapshot& snapshot, const lab::StepTimelineBuilder& timeline)
{
    const auto& focus = scene.focus;
    const auto& steps = snapshot.guide.steps;
    const Time now = snapshot.now;
    const bool hasStep = scene.step >= 0 && scene.step < std::ssize(steps);
    const auto part =
        findTimelinePart(timeline, snapshot, now, hasStep ? steps[std::size_t(scene.step)].id : std::string());
    SceneTimeline out{.period = timeline.period(part.from, part.passedAt, now)};
    if (focus.range.count() > 0) // leaves room for the last label
        out.period = {.from = std::max<Time>(snapshot.startedAt, now - focus.range), .to = now + focus.range / 6};
    const auto isOmitted = [&](const lab::TimelineBlock& block) {
        const auto isInLabels = [&](const std::string& alert) { return block.labels.contains(alert); };
        return focus.alerts.empty() ? isOffTopic(block, part.display)
                                    : !block.labels.empty() && std::ranges::none_of(focus.alerts, isInLabels);
    };
    const auto isNamed = [&](const std::string& node) {
        return node.empty() || std::ranges::contains(focus.rows, node);
    };
    for (auto& row : timeline.rows(nodesInOrder(snapshot), out.period, now, part.display)) {
        std::erase_if(row.blocks, isOmitted);
        mergeRestarts(row.blocks, out.period);
        for (auto& block : row.blocks) {
            if (snapshot.hidesCause())
                hideReminder(block);
            if (focus.alerts.size() == 1)
                block.group.clear();
        }
        const auto isNotified = [&](const lab::LinkView& link) {
            return link.layer == lab::LinkLayer::Notification && link.to == row.node;
        };
        if (focus.rows.empty() ? !row.blocks.empty() || std::ranges::any_of(snapshot.links, isNotified)
                               : isNamed(row.node) && isNamed(row.peer))
            out.rows.push_back(std::move(row));
    }
    return out;
}

} // namespace halab::app
