// The StepTimelineBuilder handlers for the path of an alert group: it waits, is flushed, and its notification is sent
// or skipped.

#include "base/i18n.h"
#include "host/reason_texts.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "lab/words/step_timeline.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <chrono>

namespace halab::lab {

namespace {

/// The shortest group_wait period that the timeline shows.
constexpr auto shownGroupWaitMin = std::chrono::milliseconds{50};

/// Returns the decision of the group's previous flush for `integration`, or nullptr.
const Event* previousDecision(const tracking::GroupDeliveryState& group, const std::string& integration)
{
    if (!group.previous)
        return nullptr;
    const auto found = group.previous->deliveries.find(integration);
    return found == group.previous->deliveries.end() || !found->second.decision ? nullptr : &*found->second.decision;
}

/// Returns true if `flush` has the same alerts as the group's previous flush, and as many of them are firing.
bool isRoutineFlush(const tracking::GroupDeliveryState& group, const Event& flush)
{
    if (!group.previous || !group.previous->flush)
        return false;
    const auto& before = *group.previous->flush;
    // Prometheus resends resolved alerts for 15 minutes, and each resend creates a new group.
    if (field::firing(flush) == 0 && field::firing(before) == 0)
        return true;
    const bool isNewGroup = group.created && group.created->at > before.at;
    return !isNewGroup && field::firing.isEqualIn(flush, before) && field::resolved.isEqualIn(flush, before) &&
        field::fingerprints.isEqualIn(flush, before);
}

} // namespace

/// Returns a lookup key made of the event's group and receiver. Removes backslashes from the receiver's name, because
/// notifications have it regex-escaped: web\.hook for web.hook.
std::string StepTimelineBuilder::groupReceiverKey(const Event& event)
{
    auto receiver = field::receiver(event);
    std::erase(receiver, '\\');
    return field::group(event) + "\n" + receiver;
}

void StepTimelineBuilder::onGroupCreated(const Event& event)
{
    if (!m_blocks.empty() && m_blocks.back().kind == TimelineBlock::Kind::AlertArrival &&
        m_blocks.back().event == event.cause)
        m_blocks.pop_back(); // the group wait implies the arrival
    auto& block = openBlock(event, TimelineBlock::Kind::GroupWait);
    block.subjectKey = groupReceiverKey(event);
    block.brief = I18n::tr("waits", "and how long");
    block.isStartDelay = field::startDelay.isIn(event);
    if (block.isStartDelay)
        block.text = I18n::tr("start delay");
}

void StepTimelineBuilder::onGroupFlush(const Event& event)
{
    const auto& group = *m_update.pipeline.group;
    const auto about = groupReceiverKey(event);
    if (auto* wait = findOpenBlockStartedBy(group.created)) {
        closeBlock(wait, event.at);
        if (!wait->isStartDelay)
            wait->text = I18n::tr("group waits", "and how long");
        wait->showsDuration = true;
        wait->isShown = wait->to - wait->from >= shownGroupWaitMin;
    }
    if (isRoutineFlush(group, event))
        m_routineFlushes.insert(nodeKey(event, about));
    else
        m_routineFlushes.erase(nodeKey(event, about));
    auto& flush = appendTick(m_ticks, event, TimelineBlock::Kind::Flush);
    flush.subjectKey = about;
    flush.text = I18n::tr("flush", "a noun");
    ++m_revision;
}

void StepTimelineBuilder::onPeerWait(const Event& event)
{
    if (field::wait(event) == Duration::zero())
        return;
    auto& block = openBlock(event, TimelineBlock::Kind::PeerWait);
    block.subjectKey = groupReceiverKey(event);
    block.brief = I18n::tr("waits", "and how long");
    block.showsDuration = true;
    block.isShown = !m_routineFlushes.contains(nodeKey(event, block.subjectKey));
}

void StepTimelineBuilder::onNotificationAttempt(const Event& event)
{
    const auto about = groupReceiverKey(event);
    const auto& attempts = m_update.pipeline.delivery->attempts;
    auto* wait = findOpenBlockStartedBy(m_update.pipeline.delivery->wait);
    if (wait) {
        wait->isShown = true;
        closeBlock(wait, event.at);
    }
    const auto* before = attempts.size() > 1 ? attempts[attempts.size() - 2].get() : nullptr;
    if (before && before->isFailed() && !findOpenBlock(TimelineBlock::Kind::Retry, event.node, about)) {
        auto& retry = openBlock(*before->outcome, TimelineBlock::Kind::Retry);
        retry.subjectKey = about;
        retry.brief = I18n::tr("tries again");
        retry.text = formatText(I18n::tr("%1, tries again", "not confirmed by webhook"), {retry.text});
    }
    auto& block = openBlock(event, TimelineBlock::Kind::Notification);
    block.subjectKey = about;
    block.isResolved = field::isResolved(event);
    block.brief = I18n::tr("notifies");
    // Older recordings and the real programs lack the field, so their log is reconstructed.
    const auto& log = m_model.deliveries().member(event.node)->notificationLog;
    const bool hasNoEntry = field::hasNoEntry.isIn(event)
        ? field::hasNoEntry(event)
        : !log.contains(m_update.pipeline.group->group + "\n" + m_update.pipeline.group->receiver);
    if (block.isResolved) {
        block.text = formatText(I18n::tr("%1: resolved", "notifies webhook"), {block.text});
    } else if (wait && hasNoEntry) {
        block.brief = I18n::tr("no log entry");
        block.text = formatText(I18n::tr("%1: no entry in its log", "notifies webhook"), {block.text});
    }
    if (before)
        block.text = formatText(I18n::tr("%1, attempt %2"), {block.text, field::attempt.text(event)});
}

void StepTimelineBuilder::onNotificationResult(const Event& event)
{
    auto* block = m_update.pipeline.attempt ? findBlock(m_update.pipeline.attempt->begin.id) : nullptr;
    if (!block)
        return;
    closeBlock(block, event.at);
    ++m_revision;
    auto* retry = findOpenBlock(TimelineBlock::Kind::Retry, event.node, block->subjectKey);
    if (event.kind == kind::notificationSent) {
        closeBlock(retry, block->from);
        const auto* arrival =
            m_update.pipeline.attempt->arrival ? findBlock(m_update.pipeline.attempt->arrival->id) : nullptr;
        const bool isHeartbeat = arrival && arrival->notificationKind == tracking::NotificationKind::Heartbeat;
        block->isReminder = isHeartbeat || event.reason == reason::repeatInterval;
        if (block->isReminder)
            block->text = formatText(isHeartbeat ? I18n::tr("%1: heartbeat", "notifies webhook")
                                                 : I18n::tr("%1: reminder", "notifies webhook"),
                {formatEventBrief(m_update.pipeline.attempt->begin)});
        return;
    }
    block->isFailed = true;
    block->text = formatEventBrief(event);
    block->brief = formatOutcomeBrief("failed");
    block->sentence = timelineSentence(event);
    block->isShown = !retry;
    if (retry)
        appendTick(m_ticks, event, TimelineBlock::Kind::FailedRetry).subjectKey = block->subjectKey;
}

void StepTimelineBuilder::onNotificationReceived(const Event& event)
{
    auto& block = appendBlock(event, TimelineBlock::Kind::Received);
    block.subjectKey = groupReceiverKey(event);
    if (const auto status = field::status(event); status == "firing" || status == "resolved")
        block.brief = status; // some integrations have no status; their blocks retain the event's text
}

void StepTimelineBuilder::labelReceivedNotification(const tracking::ClassifiedNotification& judged)
{
    using enum tracking::NotificationKind;
    auto* block = findBlock(judged.event);
    if (!block || block->brief.empty())
        return;
    block->notificationKind = judged.kind;
    block->originalAt = judged.originalAt;
    block->isResolved = judged.saysResolved;
    block->isReminder = judged.kind == Reminder || judged.kind == Heartbeat;
    block->brief = tracking::notificationKindText(judged.kind);
    block->text = formatText(I18n::tr("%1 from %2", "duplicate, alertmanager-2"), {block->brief, judged.sender});
    ++m_revision;
}

void StepTimelineBuilder::onDecision(const Event& event)
{
    const auto about = groupReceiverKey(event);
    closeBlock(findOpenBlockStartedBy(m_update.pipeline.delivery->wait), event.at);
    if (field::wasSent(event))
        return; // the notification has its own block
    if (!m_update.pipeline.delivery->attempts.empty()) {
        closeBlock(findBlock(m_update.pipeline.delivery->attempts.back()->begin.id), event.at);
        return closeBlock(findOpenBlock(TimelineBlock::Kind::Retry, event.node, about), event.at);
    }
    const bool isRoutine = m_routineFlushes.contains(nodeKey(event, about));
    const auto* last = previousDecision(*m_update.pipeline.group, field::integration(event));
    const bool isSame = last && last->reason == event.reason;
    if (isRoutine && (isSame || isRoutineSkipReason(event.reason)))
        return;
    auto& block = appendBlock(event, TimelineBlock::Kind::NotSent);
    block.subjectKey = about;
    const auto& flush = m_update.pipeline.group->flush;
    block.text = decisionLabel(event, flush);
    block.brief = decisionReasonLabel(event, flush);
    // The node may have sent "firing", so the label names what it does not send.
    if (flush && field::firing.valueOr(*flush, 1) == 0) {
        // With send_resolved off, a peer writes its log entry without notifying.
        const auto saysResolved = [&](const TimelineBlock& other) {
            return other.subjectKey == about && other.isResolved;
        };
        if ((event.reason == reason::deduplicated || event.reason == reason::alreadyNotified) &&
            std::ranges::none_of(m_blocks, saysResolved))
            block.brief = reasonLabel(reason::nothingToSend);
        block.text = formatText(I18n::tr("“resolved” not sent: %1"), {block.brief});
        block.brief = I18n::tr("“resolved” not sent");
    }
}

void StepTimelineBuilder::onNflogLogged(const Event& event) { m_pendingGossip.insert(nodeKey(event, "nflog")); }

/// Adds a timeline entry if a gossiped log entry or silence is lost at a cut link. Retransmissions are not shown again.
void StepTimelineBuilder::onGossipSent(const Event& event)
{
    const auto message = event.fieldText("message");
    if (!m_pendingGossip.contains(nodeKey(event, message)))
        return;
    const auto to = field::to(event);
    const auto link = m_linkFaults.find(std::min(event.node, to) + "\n" + std::max(event.node, to));
    if (link == m_linkFaults.end() || !link->second.contains(event.node) ||
        field::state(link->second.at(event.node)) != "cut")
        return;
    m_pendingGossip.erase(nodeKey(event, message));
    const bool isSilence = message == "silence";
    auto& block = appendBlock(event, isSilence ? TimelineBlock::Kind::Silence : TimelineBlock::Kind::LogEntry);
    block.isFailed = true;
    block.text = formatText(isSilence ? I18n::tr("packet with the silence for %1 is lost at the cut")
                                      : I18n::tr("log entry for %1 is lost at the cut"),
        {to});
    block.brief = isSilence ? I18n::tr("packet lost") : I18n::tr("log entry lost");
}

/// Adds the arrival of a gossiped notification log entry to the timeline. Does so only if the timeline shows the node
/// waiting for its peers for the same alert group.
void StepTimelineBuilder::onNflogMerged(const Event& event)
{
    const auto about = groupReceiverKey(event);
    const auto* wait = findOpenBlock(TimelineBlock::Kind::PeerWait, event.node, about);
    if (!wait || !wait->isShown)
        return;
    auto& block = appendBlock(event, TimelineBlock::Kind::LogEntry);
    block.subjectKey = about;
    block.text = field::firing.valueOr(event, 1) == 0 ? I18n::tr("receives a “resolved” entry")
                                                      : I18n::tr("receives the log entry");
}

} // namespace halab::lab
