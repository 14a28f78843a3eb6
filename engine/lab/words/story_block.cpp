#include "lab/words/story_block.h"

#include "base/human_duration.h"
#include "base/words.h"
#include "cluster/design/vocabulary.h"
#include "exercise/vocabulary.h"
#include "explain/words.h"
#include "host/vocabulary.h"
#include "lab/words/event_words.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <string_view>

namespace halab::lab {

namespace story_block_detail {

using Kind = StoryBlock::Kind;

const std::map<std::string_view, Kind>& kinds()
{
    static const std::map<std::string_view, Kind> all{
        {kind::nodeStopped, Kind::Stopped},
        {kind::nodeKilled, Kind::Killed},
        {kind::nodePaused, Kind::Paused},
        {kind::nodeSilent, Kind::Stopped},
        {kind::nodeAnswers, Kind::Back},
        {kind::nodeStarted, Kind::Back},
        {kind::nodeResumed, Kind::Back},
        {kind::nodeFailed, Kind::Failed},
        {kind::nodeWiped, Kind::Changed},
        {kind::nodeSkewed, Kind::Skewed},
        {kind::nodeAdded, Kind::Changed},
        {kind::nodeRemoved, Kind::Changed},
        {kind::nodeMoved, Kind::Changed},
        {kind::nodeRestored, Kind::Changed},
        {kind::configChanged, Kind::Changed},
        {kind::flagsChanged, Kind::Changed},
        {kind::configReloaded, Kind::Changed},
        {kind::linkChanged, Kind::Link},
        {kind::fault, Kind::Changed},
        {kind::containerKilling, Kind::Failed},
        {kind::containerBackOff, Kind::Changed},
        {kind::podReady, Kind::Back},
        {kind::podReplaced, Kind::Changed},
        {kind::podEvicted, Kind::Changed},
        {kind::evictionRefused, Kind::Changed},
        {kind::podPending, Kind::Failed},
        {kind::podScheduled, Kind::Changed},
        {kind::machineCordoned, Kind::Changed},
        {kind::machineDrained, Kind::Changed},
        {kind::machineUncordoned, Kind::Changed},
        {kind::memberFailed, Kind::LostPeer},
        {kind::targetDown, Kind::Target},
        {kind::targetUp, Kind::TargetBack},
        {kind::alertPending, Kind::Pending},
        {kind::alertFiring, Kind::Firing},
        {kind::alertResolved, Kind::Resolved},
        {kind::alertDropped, Kind::Dropped},
        {kind::alertLost, Kind::Undelivered},
        {kind::groupCreated, Kind::GroupWait},
        {kind::notifyWait, Kind::TurnWait},
        {kind::notificationSend, Kind::Notification},
        {kind::notificationReceived, Kind::Received},
        {kind::decision, Kind::NotSent},
        {kind::silenceCreated, Kind::Silence},
        {kind::silenceUpdated, Kind::Silence},
        {kind::silenceExpired, Kind::Silence},
        {kind::silenceMerged, Kind::Silence},
        {kind::remoteWriteStuck, Kind::Samples},
        {kind::remoteWriteResumed, Kind::Samples},
        {kind::remoteWriteLost, Kind::Samples},
        {kind::remoteWriteRefused, Kind::Samples},
        {kind::replicaElected, Kind::Samples},
    };
    return all;
}

/// Returns the formatted duration of `block`, or an empty string if it is zero or not shown.
std::string spanOf(const StoryBlock& block, Time now)
{
    using std::chrono::floor, std::chrono::seconds;
    const auto took = block.isOpen() ? floor<seconds>(std::max(now, block.from) - block.from) : block.to - block.from;
    return block.isCounted && took > Duration::zero() ? formatHumanDuration(took) : std::string();
}

} // namespace story_block_detail

bool isUsual(std::string_view why) { return why == reason::alreadyNotified || why == reason::nothingToSend; }

std::optional<StoryBlock::Kind> storyKindOf(const Event& event)
{
    const auto found = story_block_detail::kinds().find(event.kind);
    if (found == story_block_detail::kinds().end())
        return std::nullopt;
    const auto by = event.fieldText("by");
    if (event.kind == kind::nodeStarted && by != "student" && by != "solve" && by != "kubernetes")
        return std::nullopt; // the lab's initial start is not shown
    if (event.kind == kind::decision && (event.fieldText("outcome") == "sent" || isUsual(event.reason)))
        return std::nullopt; // the notification or the previous flush already shows it
    return found->second;
}

std::string storyWords(const StoryBlock& block, Time now)
{
    const auto span = story_block_detail::spanOf(block, now);
    if (span.empty())
        return block.text;
    return block.kind == StoryBlock::Kind::TurnWait // its text ends with a number
        ? filled(Words::tr("%1: %2", "waits for position 0: 3 s"), {block.text, span})
        : block.text + " " + span;
}

std::vector<std::string> storyLabels(const StoryBlock& block, Time now)
{
    const auto span = story_block_detail::spanOf(block, now);
    std::vector<std::string> out;
    const auto add = [&](const std::string& words) {
        if (!block.group.empty())
            out.push_back(filled(Words::tr("%1: %2", "a group, and what happens to it"), {block.group, words}));
        out.push_back(words);
    };
    add(storyWords(block, now));
    if (!block.brief.empty())
        add(span.empty() ? block.brief : block.brief + " " + span);
    if (!span.empty())
        out.push_back(span);
    return out;
}

std::string storyLine(const StoryBlock& block, Time now)
{
    return block.isCommand
        ? block.sentence
        : filled(Words::tr("%1: %2", "a node, and what it tells"), {block.node, storyWords(block, now)});
}

std::string storySentence(const Event& event)
{
    const auto command = commandOf(event);
    if (!command)
        return withNode(event, eventInWords(event));
    const bool isByLab = event.fieldText("by") == "solve" || event.fieldText("created_by") == "lab";
    return filled(isByLab ? Words::tr("The lab %1") : Words::tr("You %1"), {*command});
}

bool isAbsence(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return kind == Stopped || kind == Killed || kind == Paused;
}

bool isOfGroup(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return kind == GroupWait || kind == Flush || kind == TurnWait || kind == Notification || kind == Retry ||
        kind == Received || kind == NotSent;
}

bool isOfAlert(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return kind == Pending || kind == Firing || kind == Resolved || kind == Dropped;
}

bool isWait(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return kind == Pending || kind == GroupWait || kind == TurnWait || kind == Retry;
}

bool isLasting(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return isAbsence(kind) || isWait(kind) || kind == Link || kind == Firing || kind == Notification;
}

bool isTick(StoryBlock::Kind kind)
{
    using enum StoryBlock::Kind;
    return kind == Flush || kind == FailedRetry || kind == Scrape;
}

} // namespace halab::lab
