#include "lab/words/timeline_block.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "cluster/design/vocabulary.h"
#include "exercise/vocabulary.h"
#include "explain/formatting.h"
#include "host/reason_texts.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <string_view>

namespace halab::lab {

namespace {

using TimelineKind = TimelineBlock::Kind;

const std::map<std::string_view, TimelineKind>& blockKindsByEvent()
{
    static const std::map<std::string_view, TimelineKind> table{
        {kind::nodeStopped, TimelineKind::Stopped},
        {kind::nodeKilled, TimelineKind::Killed},
        {kind::nodePaused, TimelineKind::Paused},
        {kind::nodeSilent, TimelineKind::Stopped},
        {kind::nodeAnswers, TimelineKind::Started},
        {kind::nodeStarted, TimelineKind::Started},
        {kind::nodeResumed, TimelineKind::Started},
        {kind::nodeFailed, TimelineKind::Failed},
        {kind::nodeWiped, TimelineKind::Changed},
        {kind::nodeSkewed, TimelineKind::ClockSkewed},
        {kind::nodeAdded, TimelineKind::Changed},
        {kind::nodeRemoved, TimelineKind::Changed},
        {kind::nodeMoved, TimelineKind::Changed},
        {kind::nodeRestored, TimelineKind::Changed},
        {kind::configChanged, TimelineKind::Changed},
        {kind::flagsChanged, TimelineKind::Changed},
        {kind::configReloaded, TimelineKind::Changed},
        {kind::linkChanged, TimelineKind::Link},
        {kind::fault, TimelineKind::Changed},
        {kind::containerKilling, TimelineKind::Failed},
        {kind::containerBackOff, TimelineKind::Changed},
        {kind::podReady, TimelineKind::Started},
        {kind::podReplaced, TimelineKind::Changed},
        {kind::podEvicted, TimelineKind::Changed},
        {kind::evictionRefused, TimelineKind::Changed},
        {kind::podPending, TimelineKind::Failed},
        {kind::podScheduled, TimelineKind::Changed},
        {kind::machineCordoned, TimelineKind::Changed},
        {kind::machineDrained, TimelineKind::Changed},
        {kind::machineUncordoned, TimelineKind::Changed},
        {kind::memberFailed, TimelineKind::LostPeer},
        {kind::targetDown, TimelineKind::TargetDown},
        {kind::targetUp, TimelineKind::TargetUp},
        {kind::alertPending, TimelineKind::Pending},
        {kind::alertFiring, TimelineKind::Firing},
        {kind::alertResolved, TimelineKind::Resolved},
        {kind::alertDropped, TimelineKind::Dropped},
        {kind::alertLost, TimelineKind::Undelivered},
        {kind::groupCreated, TimelineKind::GroupWait},
        {kind::notifyWait, TimelineKind::PeerWait},
        {kind::notificationSend, TimelineKind::Notification},
        {kind::notificationReceived, TimelineKind::Received},
        {kind::decision, TimelineKind::NotSent},
        {kind::silenceCreated, TimelineKind::Silence},
        {kind::silenceUpdated, TimelineKind::Silence},
        {kind::silenceExpired, TimelineKind::Silence},
        {kind::silenceMerged, TimelineKind::Silence},
        {kind::remoteWriteStuck, TimelineKind::RemoteWrite},
        {kind::remoteWriteResumed, TimelineKind::RemoteWrite},
        {kind::remoteWriteLost, TimelineKind::RemoteWrite},
        {kind::remoteWriteRefused, TimelineKind::RemoteWrite},
        {kind::replicaElected, TimelineKind::RemoteWrite},
    };
    return table;
}

/// Formats the duration of a timeline entry. Returns an empty string if the duration is zero or `block.showsDuration`
/// is false.
std::string blockDurationText(const TimelineBlock& block, Time now)
{
    using std::chrono::floor, std::chrono::seconds;
    const auto elapsed =
        block.isOpen() ? floor<seconds>(std::max(now, block.from) - block.from) : block.to - block.from;
    if (!block.showsDuration || elapsed <= Duration::zero())
        return {};
    return block.isOpen() &&
            block.kind == TimelineKind::PeerWait // "waits 3 s" would state the length of the whole wait
        ? formatText(I18n::tr("%1 so far", "a duration"), {formatHumanDuration(elapsed)})
        : formatHumanDuration(elapsed);
}

/// Returns true if silences muted only a part of the flush. A decision names the last stage and counts the alerts that
/// reached it, and only inhibition removes single alerts before the silences.
bool isPartlyInhibited(const Event& decision, const std::optional<Event>& flush)
{
    const auto silencedCount = decision.reason == reason::silenced ? field::alerts(decision) : 0;
    return flush && silencedCount > 0 && silencedCount < field::alerts(*flush);
}

} // namespace

std::string decisionReasonLabel(const Event& decision, const std::optional<Event>& flush)
{
    return isPartlyInhibited(decision, flush) ? I18n::tr("partly silenced, partly inhibited")
                                              : reasonLabel(decision.reason);
}

std::string decisionLabel(const Event& decision, const std::optional<Event>& flush)
{
    return isPartlyInhibited(decision, flush) ? I18n::tr("not sent: partly silenced, partly inhibited")
                                              : formatEventBrief(decision);
}

bool isRoutineSkipReason(std::string_view skipReason)
{
    return skipReason == reason::alreadyNotified || skipReason == reason::nothingToSend;
}

std::optional<TimelineBlock::Kind> timelineKindOf(const Event& event)
{
    const auto found = blockKindsByEvent().find(event.kind);
    if (found == blockKindsByEvent().end())
        return std::nullopt;
    const auto by = field::actor(event);
    if (event.kind == kind::nodeStarted && by != "student" && by != "solve" && by != "kubernetes")
        return std::nullopt; // the lab's initial start is not shown
    if (event.kind == kind::decision && (field::wasSent(event) || isRoutineSkipReason(event.reason)))
        return std::nullopt; // the notification or the previous flush already shows it
    return found->second;
}

std::string timelineText(const TimelineBlock& block, Time now)
{
    const auto duration = blockDurationText(block, now);
    if (duration.empty())
        return block.text;
    return block.kind == TimelineBlock::Kind::PeerWait // its text ends with a number
        ? formatText(I18n::tr("%1: %2", "waits for position 0: 3 s"), {block.text, duration})
        : block.text + " " + duration;
}

std::vector<std::string> timelineLabels(const TimelineBlock& block, Time now)
{
    const auto duration = blockDurationText(block, now);
    std::vector<std::string> out;
    const auto add = [&](const std::string& text) {
        // A group may be named after its receiver, which the row or the text then names already.
        const bool isNamed = block.subjectKey.ends_with("\n" + block.group) &&
            (block.group == block.node ||
                (block.kind == TimelineKind::Notification && text.contains(" " + block.group)));
        if (!block.group.empty() && !isNamed)
            out.push_back(formatText(I18n::tr("%1: %2", "a group, and what happens to it"), {block.group, text}));
        out.push_back(text);
    };
    add(timelineText(block, now));
    if (!block.brief.empty())
        add(duration.empty() ? block.brief : block.brief + " " + duration);
    if (!duration.empty())
        out.push_back(duration);
    return out;
}

std::string timelineLine(const TimelineBlock& block, Time now)
{
    return block.isCommand
        ? block.sentence
        : formatText(I18n::tr("%1: %2", "a node, and what it tells"), {block.node, timelineText(block, now)});
}

std::string timelineSentence(const Event& event)
{
    const auto command = formatEventAsCommand(event);
    if (!command)
        return prefixWithNode(event, formatEventText(event));
    const bool isByLab = field::actor(event) == "solve" || field::createdBy(event) == "lab";
    return formatText(isByLab ? I18n::tr("The lab %1") : I18n::tr("You %1"), {*command});
}

bool isDowntime(TimelineBlock::Kind kind)
{
    using enum TimelineBlock::Kind;
    return kind == Stopped || kind == Killed || kind == Paused;
}

bool isGroupBlock(TimelineBlock::Kind kind)
{
    using enum TimelineBlock::Kind;
    return kind == GroupWait || kind == Flush || kind == PeerWait || kind == Notification || kind == Retry ||
        kind == Received || kind == NotSent;
}

bool isAlertBlock(TimelineBlock::Kind kind)
{
    using enum TimelineBlock::Kind;
    return kind == Pending || kind == Firing || kind == Resolved || kind == Dropped;
}

bool isWait(TimelineBlock::Kind kind)
{
    using enum TimelineBlock::Kind;
    return kind == Pending || kind == GroupWait || kind == PeerWait || kind == Retry;
}

bool hasDuration(TimelineBlock::Kind kind)
{
    using enum TimelineBlock::Kind;
    return isDowntime(kind) || isWait(kind) || kind == Link || kind == Firing || kind == Notification ||
        kind == HeartbeatGap;
}

bool isTick(TimelineBlock::Kind kind)
{
    using enum TimelineBlock::Kind;
    return kind == Flush || kind == FailedRetry || kind == Scrape || kind == Post || kind == FailedJoin;
}

} // namespace halab::lab
