// The StoryBuilder handlers for the path of an alert group: it waits, is flushed, and its notification is sent or
// skipped.

#include "base/words.h"
#include "host/reason_words.h"
#include "host/vocabulary.h"
#include "lab/words/event_words.h"
#include "lab/words/step_story.h"

#include <algorithm>
#include <chrono>

namespace halab::lab {

namespace story_groups_detail {

/// Shorter group waits are not shown.
constexpr auto waitMin = std::chrono::milliseconds{50};

/// Returns the decision of the group's previous flush for `integration`, or nullptr.
const Event* lastDecision(const explain::GroupState& group, const std::string& integration)
{
    if (!group.before)
        return nullptr;
    const auto found = group.before->deliveries.find(integration);
    return found == group.before->deliveries.end() || !found->second.decision ? nullptr : &*found->second.decision;
}

/// Returns true if `flush` has nothing new compared with the group's previous flush.
bool isRoutine(const explain::GroupState& group, const Event& flush)
{
    if (!group.before || !group.before->flush)
        return false;
    const auto& before = *group.before->flush;
    const auto isAsBefore = [&](const char* count) { return flush.fieldInteger(count) == before.fieldInteger(count); };
    // Prometheus resends resolved alerts for 15 minutes, and each resend creates a new group.
    if (flush.fieldInteger("firing") == 0 && before.fieldInteger("firing") == 0)
        return true;
    const bool isNewGroup = group.created && group.created->at > before.at;
    return !isNewGroup && isAsBefore("firing") && isAsBefore("resolved");
}

} // namespace story_groups_detail

/// Removes backslashes, because a notification has its receiver's name regex-escaped: web\.hook for web.hook.
std::string StoryReader::groupOf(const Event& event)
{
    auto receiver = event.fieldText("receiver");
    std::erase(receiver, '\\');
    return event.fieldText("group") + "\n" + receiver;
}

void StoryReader::beginGroup(const Event& event)
{
    if (!m_blocks.empty() && m_blocks.back().kind == StoryBlock::Kind::Arrival && m_blocks.back().event == event.cause)
        m_blocks.pop_back(); // the group wait implies the arrival
    auto& block = open(event, StoryBlock::Kind::GroupWait);
    block.about = groupOf(event);
    block.brief = Words::tr("waits", "and how long");
}

void StoryReader::beginFlush(const Event& event)
{
    const auto& group = *m_place.group;
    const auto about = groupOf(event);
    if (auto* wait = begunBy(group.created)) {
        end(wait, event.at);
        wait->text = Words::tr("group waits", "and how long");
        wait->isCounted = true;
        wait->isShown = wait->to - wait->from >= story_groups_detail::waitMin;
    }
    if (story_groups_detail::isRoutine(group, event))
        m_routine.insert(keyOf(event, about));
    else
        m_routine.erase(keyOf(event, about));
    auto& flush = tick(m_ticks, event, StoryBlock::Kind::Flush);
    flush.about = about;
    flush.text = Words::tr("flush", "a noun");
    ++m_revision;
}

void StoryReader::beginTurn(const Event& event)
{
    if (event.fieldNumber("wait") <= 0)
        return;
    auto& block = open(event, StoryBlock::Kind::TurnWait);
    block.about = groupOf(event);
    block.brief = Words::tr("waits", "and how long");
    block.isCounted = true;
    block.isShown = !m_routine.contains(keyOf(event, block.about));
}

void StoryReader::notify(const Event& event)
{
    const auto about = groupOf(event);
    const auto& attempts = m_place.delivery->attempts;
    auto* wait = begunBy(m_place.delivery->wait);
    if (wait) {
        wait->isShown = true;
        end(wait, event.at);
    }
    const auto* before = attempts.size() > 1 ? attempts[attempts.size() - 2].get() : nullptr;
    if (before && before->isFailed() && !openOf(StoryBlock::Kind::Retry, event.node, about)) {
        auto& retry = open(*before->answer, StoryBlock::Kind::Retry);
        retry.about = about;
        retry.brief = Words::tr("tries again");
        retry.text = filled(Words::tr("%1, tries again", "could not notify webhook"), {retry.text});
    }
    auto& block = open(event, StoryBlock::Kind::Notification);
    block.about = about;
    block.isResolved = event.fieldText("status") == "resolved";
    block.brief = Words::tr("notifies");
    const auto& log = m_deliveries.member(event.node)->log;
    if (block.isResolved) {
        block.text = filled(Words::tr("%1: resolved", "notifies webhook"), {block.text});
    } else if (wait && !log.contains(m_place.group->group + "\n" + m_place.group->receiver)) {
        block.brief = Words::tr("no log entry");
        block.text = filled(Words::tr("%1: no entry in its log", "notifies webhook"), {block.text});
    }
    if (before)
        block.text = filled(Words::tr("%1, attempt %2"), {block.text, event.fieldText("attempt")});
}

void StoryReader::noteAnswer(const Event& event)
{
    auto* block = m_place.attempt ? find(m_place.attempt->begin.id) : nullptr;
    if (!block)
        return;
    end(block, event.at);
    ++m_revision;
    auto* retry = openOf(StoryBlock::Kind::Retry, event.node, block->about);
    if (event.kind == kind::notificationSent) {
        end(retry, block->from);
        const auto* arrival = m_place.attempt->arrival ? find(m_place.attempt->arrival->id) : nullptr;
        const bool isHeartbeat = arrival && arrival->judged == explain::NotificationKind::Heartbeat;
        block->isReminder = isHeartbeat || event.reason == reason::repeatInterval;
        if (block->isReminder)
            block->text = filled(isHeartbeat ? Words::tr("%1: heartbeat", "notifies webhook")
                                             : Words::tr("%1: reminder", "notifies webhook"),
                {eventInBrief(m_place.attempt->begin)});
        return;
    }
    block->isFailed = true;
    block->text = eventInBrief(event);
    block->brief = outcomeInShort("failed");
    block->sentence = storySentence(event);
    block->isShown = !retry;
    if (retry)
        tick(m_ticks, event, StoryBlock::Kind::FailedRetry).about = block->about;
}

void StoryReader::noteArrival(const Event& event)
{
    auto& block = append(event, StoryBlock::Kind::Received);
    block.about = groupOf(event);
    if (const auto status = event.fieldText("status"); status == "firing" || status == "resolved")
        block.brief = status; // some integrations have no status; their blocks retain the event's text
}

void StoryReader::nameArrival(const explain::JudgedNotification& judged)
{
    using enum explain::NotificationKind;
    auto* block = find(judged.event);
    if (!block || block->brief.empty())
        return;
    block->judged = judged.kind;
    block->original = judged.original;
    block->isResolved = judged.saysResolved;
    block->isReminder = judged.kind == Reminder || judged.kind == Heartbeat;
    block->brief = explain::wordOf(judged.kind);
    block->text = filled(Words::tr("%1 from %2", "duplicate, alertmanager-2"), {block->brief, judged.sender});
    ++m_revision;
}

void StoryReader::decide(const Event& event)
{
    const auto about = groupOf(event);
    end(begunBy(m_place.delivery->wait), event.at);
    if (event.fieldText("outcome") == "sent")
        return; // the notification has its own block
    if (!m_place.delivery->attempts.empty()) {
        end(find(m_place.delivery->attempts.back()->begin.id), event.at);
        return end(openOf(StoryBlock::Kind::Retry, event.node, about), event.at);
    }
    const bool isRoutine = m_routine.contains(keyOf(event, about));
    const auto* last = story_groups_detail::lastDecision(*m_place.group, event.fieldText("integration"));
    const bool isSame = last && last->reason == event.reason;
    if (isRoutine && (isSame || isUsual(event.reason)))
        return;
    auto& block = append(event, StoryBlock::Kind::NotSent);
    block.about = about;
    block.brief = reasonInShort(event.reason);
}

void StoryReader::logEntry(const Event& event) { m_logged.insert(keyOf(event, "nflog")); }

/// Shows that a log entry or silence is lost at a cut link. Gossip retransmits it, but the loss is shown only once.
void StoryReader::sendEntry(const Event& event)
{
    const auto message = event.fieldText("message");
    if (!m_logged.contains(keyOf(event, message)))
        return;
    const auto to = event.fieldText("to");
    const auto link = m_faults.find(std::min(event.node, to) + "\n" + std::max(event.node, to));
    if (link == m_faults.end() || !link->second.contains(event.node) ||
        link->second.at(event.node).fieldText("state") != "cut")
        return;
    m_logged.erase(keyOf(event, message));
    const bool isSilence = message == "silence";
    auto& block = append(event, isSilence ? StoryBlock::Kind::Silence : StoryBlock::Kind::LogEntry);
    block.isFailed = true;
    block.text = filled(
        isSilence ? Words::tr("silence for %1 is lost at the cut") : Words::tr("log entry for %1 is lost at the cut"),
        {to});
    block.brief = isSilence ? Words::tr("silence lost") : Words::tr("log entry lost");
}

/// Shows a received log entry only if the node is in a visible peer wait for that group.
void StoryReader::mergeEntry(const Event& event)
{
    const auto about = groupOf(event);
    const auto* wait = openOf(StoryBlock::Kind::TurnWait, event.node, about);
    if (!wait || !wait->isShown)
        return;
    auto& block = append(event, StoryBlock::Kind::LogEntry);
    block.about = about;
    block.text = Words::tr("receives the log entry");
}

} // namespace halab::lab
