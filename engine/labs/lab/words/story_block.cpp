#include "lab/words/story_block.h"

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

using StoryKind = StoryBlock::Kind;

const std::map<std::string_view, StoryKind>& blockKindsByEvent()
{
    static const std::map<std::string_view, StoryKind> table{
        {kind::nodeStopped, StoryKind::Stopped},
        {kind::nodeKilled, StoryKind::Killed},
        {kind::nodePaused, StoryKind::Paused},
        {kind::nodeSilent, StoryKind::Stopped},
        {kind::nodeAnswers, StoryKind::Started},
        {kind::nodeStarted, StoryKind::Started},
        {kind::nodeResumed, StoryKind::Started},
        {kind::nodeFailed, StoryKind::Failed},
        {kind::nodeWiped, StoryKind::Changed},
        {kind::nodeSkewed, StoryKind::ClockSkewed},
        {kind::nodeAdded, StoryKind::Changed},
        {kind::nodeRemoved, StoryKind::Changed},
        {kind::nodeMoved, StoryKind::Changed},
        {kind::nodeRestored, StoryKind::Changed},
        {kind::configChanged, StoryKind::Changed},
        {kind::flagsChanged, StoryKind::Changed},
        {kind::configReloaded, StoryKind::Changed},
        {kind::linkChanged, StoryKind::Link},
        {kind::fault, StoryKind::Changed},
        {kind::containerKilling, StoryKind::Failed},
        {kind::containerBackOff, StoryKind::Changed},
        {kind::podReady, StoryKind::Started},
        {kind::podReplaced, StoryKind::Changed},
        {kind::podEvicted, StoryKind::Changed},
        {kind::evictionRefused, StoryKind::Changed},
        {kind::podPending, StoryKind::Failed},
        {kind::podScheduled, StoryKind::Changed},
        {kind::machineCordoned, StoryKind::Changed},
        {kind::machineDrained, StoryKind::Changed},
        {kind::machineUncordoned, StoryKind::Changed},
        {kind::memberFailed, StoryKind::LostPeer},
        {kind::targetDown, StoryKind::TargetDown},
        {kind::targetUp, StoryKind::TargetUp},
        {kind::alertPending, StoryKind::Pending},
        {kind::alertFiring, StoryKind::Firing},
        {kind::alertResolved, StoryKind::Resolved},
        {kind::alertDropped, StoryKind::Dropped},
        {kind::alertLost, StoryKind::Undelivered},
        {kind::groupCreated, StoryKind::GroupWait},
        {kind::notifyWait, StoryKind::PeerWait},
        {kind::notificationSend, StoryKind::Notification},
        {kind::notificationReceived, StoryKind::Received},
        {kind::decision, StoryKind::NotSent},
        {kind::silenceCreated, StoryKind::Silence},
        {kind::silenceUpdated, StoryKind::Silence},
        {kind::silenceExpired, StoryKind::Silence},
        {kind::silenceMerged, StoryKind::Silence},
        {kind::remoteWriteStuck, StoryKind::RemoteWrite},
        {kind::remoteWriteResumed, StoryKind::RemoteWrite},
        {kind::remoteWriteLost, StoryKind::RemoteWrite},
        {kind::remoteWriteRefused, StoryKind::RemoteWrite},
        {kind::replicaElected, StoryKind::RemoteWrite},
    };
    return table;
}

/// Formats the duration of a timeline entry. Returns an empty string if the duration is zero or `block.showsDuration`
/// is false.
std::string blockDurationText(const StoryBlock& block, Time now)
{
    using std::chrono::floor, std::chrono::seconds;
    const auto elapsed =
        block.isOpen() ? floor<seconds>(std::max(now, block.from) - block.from) : block.to - block.from;
    if (!block.showsDuration || elapsed <= Duration::zero())
        return {};
    return block.isOpen() && block.kind == StoryKind::PeerWait // "waits 3 s" would state the length of the whole wait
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

std::optional<StoryBlock::Kind> storyKindOf(const Event& event)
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

std::string storyText(const StoryBlock& block, Time now)
{
    const auto duration = blockDurationText(block, now);
    if (duration.empty())
        return block.text;
    return block.kind == StoryBlock::Kind::PeerWait // its text ends with a number
        ? formatText(I18n::tr("%1: %2", "waits for position 0: 3 s"), {block.text, duration})
        : block.text + " " + duration;
}

std::vector<std::string> storyLabels(const StoryBlock& block, Time now)
{
    const auto duration = blockDurationText(block, now);
    std::vector<std::string> out;
    const auto add = [&](const std::string& text) {
        // A group may be named after its receiver, which the row or the text then names already.
        const bool isNamed = block.subjectKey.ends_with("\n" + block.group) &&
            (block.group == block.node ||
                (block.kind == StoryKind::Notification && text.find(" " + block.group) != std::string::npos));
        if (!block.group.empty() && !isNamed)
            out.push_back(formatText(I18n::tr("%1: %2", "a group, and what happens to it"), {block.group, text}));
        out.push_back(text);
    };
    add(storyText(block, now));
    if (!block.brief.empty())
        add(duration.empty() ? block.brief : block.brief + " " + duration);
    if (!duration.empty())
        out.push_back(duration);
    return out;
}

std::string storyLine(const StoryBlock& block, Time now)
{
    return block.isCommand
        ? block.sentence
        : formatText(I18n::tr("%1: %2", "a node, and what it tells"), {block.node, storyText(block, now)});
}

std::string storySentence(const Event& event)
{
    const auto command = formatEventAsCommand(event);
    if (!command)
        return prefixWithNode(event, formatEventText(event));
    const bool isByLab = field::actor(event) == "solve" || field::createdBy(event) == "lab";
    return formatText(isByLab ? I18n::tr("The lab %1") : I18n::tr("You %1"), {*command});
}

bool isDowntime(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return kind == Stopped || kind == Killed || kind == Paused;
}

bool isGroupBlock(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return kind == GroupWait || kind == Flush || kind == PeerWait || kind == Notification || kind == Retry ||
        kind == Received || kind == NotSent;
}

bool isAlertBlock(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return kind == Pending || kind == Firing || kind == Resolved || kind == Dropped;
}

bool isWait(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return kind == Pending || kind == GroupWait || kind == PeerWait || kind == Retry;
}

bool hasDuration(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return isDowntime(kind) || isWait(kind) || kind == Link || kind == Firing || kind == Notification ||
        kind == HeartbeatGap;
}

bool isTick(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return kind == Flush || kind == FailedRetry || kind == Scrape || kind == Post || kind == FailedJoin;
}

} // namespace halab::lab
