#include "common/node_state/timeline_part.h"

#include "base/text.h"
#include "cluster/picture/columns.h"
#include "common/node_state/state_history.h"

#include <algorithm>

namespace halab::app {

namespace {

const lab::StepView* findGuideStep(const lab::GuideView& guide, const std::string& id)
{
    const auto found = std::ranges::find(guide.steps, id, &lab::StepView::id);
    return found == guide.steps.end() ? nullptr : &*found;
}

bool isQuestionOnlyStep(const lab::GuideView& guide, const std::string& id)
{
    const auto* step = findGuideStep(guide, id);
    return step && onlyAsksQuestions(*step);
}

bool anyBlockStartsBetween(const lab::StepTimelineBuilder& reader, Time from, Time until)
{
    return std::ranges::any_of(
        reader.blocks(from, until), [&](const lab::TimelineBlock& block) { return block.from > from; });
}

} // namespace

TimelinePart findTimelinePart(
    const lab::StepTimelineBuilder& reader, const lab::Snapshot& snapshot, Time now, const std::string& stepId)
{
    std::vector<const lab::StepTimelineBuilder::Step*> timelineSteps;
    Time until = now;
    bool hasReachedStep = false;
    for (const auto& step : reader.steps()) {
        if (step.from > now)
            break;
        if (hasReachedStep) { // later events count as effects of this step until the step after the next begins
            if (&step != &reader.steps().back())
                until = step.from;
            break;
        }
        hasReachedStep = step.id == stepId;
        if (timelineSteps.empty() || !isQuestionOnlyStep(snapshot.guide, step.id))
            timelineSteps.push_back(&step);
    }
    if (timelineSteps.empty())
        return {.from = snapshot.startedAt, .until = now};
    const bool isOver = snapshot.guide.finished || !stepId.empty();
    while (isOver && timelineSteps.size() > 1 && !anyBlockStartsBetween(reader, timelineSteps.back()->from, until))
        timelineSteps.pop_back(); // the step's task was already done during the previous step
    const auto* shownStep = findGuideStep(snapshot.guide, timelineSteps.back()->id);
    return {.from = timelineSteps.back()->from,
        .passedAt = timelineSteps.back()->passedAt,
        .until = until,
        .display = shownStep ? shownStep->topologyOptions : lab::TopologyDisplayOptions()};
}

std::vector<std::string> nodesInOrder(const lab::Snapshot& snapshot)
{
    std::vector<std::string> out;
    for (std::size_t column = 0; column < lab::columnCount; ++column)
        for (const auto& node : snapshot.nodes)
            if (lab::columnOf(actsAsScrapeTarget(snapshot, node) ? lab::NodeKind::Target : node.kind) == column)
                out.push_back(node.name);
    return out;
}

bool isOffTopic(const lab::TimelineBlock& block, const lab::TopologyDisplayOptions& display)
{
    const auto subject =
        block.kind == lab::TimelineBlock::Kind::Silence ? lab::StepEvidence::Silence : lab::StepEvidence::Alert;
    return display.evidence == subject && !block.labels.empty() && !block.labels.contains(display.evidenceSubject);
}

void hideReminder(lab::TimelineBlock& block)
{
    if (!block.isReminder)
        return;
    if (block.kind == lab::TimelineBlock::Kind::Received)
        block.brief = tracking::notificationKindText(tracking::NotificationKind::Firing);
    block.text = block.brief;
}

std::string describeTimelineRow(const lab::TimelineRow& row, Time now)
{
    std::vector<std::string> entries;
    for (const auto& block : row.blocks)
        if (!lab::isTick(block.kind))
            entries.push_back(lab::timelineText(block, now));
    return entries.empty() ? "" : row.node + (row.peer.empty() ? "" : " – " + row.peer) + ": " + joined(entries, " → ");
}

} // namespace halab::app
