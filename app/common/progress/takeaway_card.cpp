#include "common/progress/takeaway_card.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/picture/columns.h"
#include "common/node_state/timeline_part.h"
#include "lab/words/incident_words.h"

#include <algorithm>

namespace halab::app {

namespace {

using CardBlockKind = lab::TimelineBlock::Kind;

constexpr Duration cardLeadTime = std::chrono::milliseconds{500};

/// Returns true if something has happened in `row` since `from`. An Alertmanager or a receiver always has a row,
/// because its silence is a result, too.
bool belongsOnCard(const lab::TimelineRow& row, Time from, const lab::Snapshot& snapshot)
{
    const auto* node = row.peer.empty() ? snapshot.node(row.node) : nullptr;
    if (node == nullptr || node->kind == lab::NodeKind::Prometheus)
        return !row.blocks.empty();
    if (actsAsScrapeTarget(snapshot, *node))
        return std::ranges::any_of(row.blocks, [&](const lab::TimelineBlock& block) { return block.from >= from; });
    return node->kind == lab::NodeKind::Alertmanager || node->kind == lab::NodeKind::Receiver;
}

/// Returns the rows of `period`, without the notifications from before `since`.
TakeawayCard::Run makeCardRun(const lab::StepTimelineBuilder& timeline, const lab::TimelinePeriod& period, Time since,
    const lab::StepView& step, const lab::Snapshot& snapshot)
{
    TakeawayCard::Run out{
        .title = {}, .notificationCount = {}, .labStart = snapshot.startedAt, .from = period.from, .to = period.to};
    for (auto row : timeline.rows(nodesInOrder(snapshot), period, period.to)) {
        std::erase_if(row.blocks, [&](const lab::TimelineBlock& block) {
            const bool isEarlierNotification = block.kind == CardBlockKind::Received && block.from < since;
            return isEarlierNotification || isOffTopic(block, step.topologyOptions) ||
                !std::ranges::contains(cardBlockKinds(), block.kind, [](const auto& entry) { return entry.first; });
        });
        if (belongsOnCard(row, out.from, snapshot))
            out.rows.push_back(std::move(row));
    }
    return out;
}

TakeawayCard::Run makeStepRun(const lab::StepTimelineBuilder& timeline, const lab::StepTimelineBuilder::Step& times,
    const lab::StepView& step, const lab::Snapshot& snapshot)
{
    const Time since = isZero(step.countsFrom) ? times.from : step.countsFrom;
    const Time until = std::max(since, step.outcome ? step.outcome->snapshot->now : times.passedAt);
    Time from = timeline.period(since, until, until).from; // may leave out what came before a long pause
    for (const auto& block : timeline.blocks(since, until))
        if (block.from >= since && !lab::isTick(block.kind))
            from = std::min(from, block.from - cardLeadTime);
    auto out = makeCardRun(timeline, {.from = from, .to = until}, since, step, snapshot);
    if (!step.topologyOptions.phone)
        return out;
    out.notificationCount = 0;
    for (const auto& row : out.rows)
        *out.notificationCount += int(std::ranges::count_if(
            row.blocks, [](const auto& block) { return block.kind == CardBlockKind::Received && !block.isFailed; }));
    return out;
}

std::optional<TakeawayCard> makeIncidentCard(const lab::IncidentReport& report, const lab::Snapshot& snapshot)
{
    if (!report.timeline || !report.latestTry || report.outcome == lab::IncidentReport::Outcome::GivenUp)
        return std::nullopt;
    TakeawayCard out{.labTitle = snapshot.guide.title,
        .sentence = joined(report.faults, ". ", &lab::IncidentFault::title) + '.',
        .description = {},
        .changedLines = lab::listRepairLines(report.ownRepair),
        .moves = joined(report.ownRepair.commands)};
    for (const auto& [title, outage] :
        {std::pair{I18n::tr("Before"), report.firstOutage}, {I18n::tr("After your repair"), *report.latestTry}}) {
        const auto length =
            std::max(outage.length, outage.messages.empty() ? Duration() : outage.messages.back().after);
        const lab::TimelinePeriod period{
            .from = outage.start - cardLeadTime, .to = outage.start + length + cardLeadTime};
        auto& run = out.runs.emplace_back(
            makeCardRun(*report.timeline, period, outage.start, snapshot.guide.steps.front(), snapshot));
        std::erase_if(
            run.rows, [&](const lab::TimelineRow& row) { return row.blocks.empty() && row.node != outage.pager; });
        run.title = formatText(I18n::tr("%1: %2"), {title, lab::describePageCount(outage)});
    }
    return out;
}

} // namespace

const std::vector<std::pair<lab::TimelineBlock::Kind, std::string_view>>& cardBlockKinds()
{
    using enum lab::TimelineBlock::Kind;
    static const std::vector<std::pair<CardBlockKind, std::string_view>> kinds{{Stopped, "stopped"}, {Killed, "killed"},
        {Paused, "paused"}, {Started, "started"}, {Link, "link"}, {TargetDown, "target down"}, {Pending, "pending"},
        {Firing, "firing"}, {Undelivered, "undelivered"}, {GroupWait, "group wait"}, {PeerWait, "peer wait"},
        {Notification, "sent"}, {NotSent, "not sent"}, {Received, "received"}, {Silence, "silence"},
        {Scrape, "scrape"}};
    return kinds;
}

std::optional<TakeawayCard> makeTakeawayCard(const lab::StepTimelineBuilder& timeline, const lab::Snapshot& snapshot)
{
    const auto& guide = snapshot.guide;
    if (guide.incident)
        return makeIncidentCard(*guide.incident->report, snapshot);
    TakeawayCard out{.labTitle = guide.title, .sentence = guide.card.sentence, .description = guide.card.description};
    for (const auto& run : guide.card.runs) {
        const auto& step = guide.steps.at(std::size_t(run.step));
        const auto times = std::ranges::find(timeline.steps(), step.id, &lab::StepTimelineBuilder::Step::id);
        if (step.state != lab::StepState::Passed || times == timeline.steps().end())
            return std::nullopt;
        out.runs.push_back(makeStepRun(timeline, *times, step, snapshot));
        out.runs.back().title = run.title;
    }
    if (out.runs.empty())
        return std::nullopt;
    if (const auto& goal = guide.steps.back(); goal.moves && goal.outcome) {
        out.changedLines = goal.outcome->changedLines;
        out.moves = out.changedLines.empty() ? goal.moves->names : std::string();
    }
    return out;
}

std::string describeCardResult(const TakeawayCard::Run& run)
{
    if (!run.notificationCount)
        return {};
    const int count = *run.notificationCount;
    if (count == 0)
        return I18n::tr("no notification");
    int resolvedCount = 0;
    Time alertArrivedAt = Time::max(), notifiedAt = zeroTime;
    for (const auto& row : run.rows) {
        for (const auto& block : row.blocks) {
            if (block.kind == CardBlockKind::GroupWait)
                alertArrivedAt = std::min(alertArrivedAt, block.from);
            if (block.kind != CardBlockKind::Received || block.isFailed)
                continue;
            resolvedCount += int(block.isResolved);
            notifiedAt = block.from;
        }
    }
    if (resolvedCount > 0)
        return formatText(I18n::tr("%1 firing, %2 resolved", "notifications"),
            {std::to_string(count - resolvedCount), std::to_string(resolvedCount)});
    if (count > 1 || notifiedAt <= alertArrivedAt)
        return I18n::tr("%n notification|%n notifications", nullptr, count);
    return formatText(I18n::tr("1 notification, %1 after the alert"),
        {formatHumanDuration(std::chrono::round<std::chrono::seconds>(notifiedAt - alertArrivedAt))});
}

} // namespace halab::app
