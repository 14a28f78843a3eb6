#include "lab/words/step_timeline.h"

#include "base/i18n.h"
#include "cluster/design/vocabulary.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "lab/words/join_attempts.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace halab::lab {

std::string StepTimelineBuilder::nodeKey(const Event& event, const std::string& about)
{
    return event.node + "\n" + about;
}

const std::map<std::string_view, StepTimelineBuilder::Handler>& StepTimelineBuilder::handlers()
{
    using S = StepTimelineBuilder;
    static const std::map<std::string_view, Handler> table{
        {kind::stepStarted, &S::onStepStarted},
        {kind::stepPassed, &S::onStepPassed},
        {kind::roundStarted, &S::onRoundStarted},
        {kind::nodeStopped, &S::onNodeDown},
        {kind::nodeKilled, &S::onNodeDown},
        {kind::nodePaused, &S::onNodeDown},
        {kind::nodeStarted, &S::onNodeUp},
        {kind::nodeResumed, &S::onNodeUp},
        {kind::nodeReady, &S::onNodeReady},
        {kind::nodeFailed, &S::appendEvent},
        {kind::nodeWiped, &S::appendEvent},
        {kind::nodeSkewed, &S::appendEvent},
        {kind::nodeAdded, &S::appendEvent},
        {kind::nodeRemoved, &S::appendEvent},
        {kind::nodeMoved, &S::appendEvent},
        {kind::nodeRestored, &S::appendEvent},
        {kind::configChanged, &S::appendEvent},
        {kind::flagsChanged, &S::appendEvent},
        {kind::configReloaded, &S::onConfigReloaded},
        {kind::linkChanged, &S::onLinkChanged},
        {kind::fault, &S::appendEvent},
        {kind::containerKilling, &S::onKubernetesEvent},
        {kind::containerBackOff, &S::onKubernetesEvent},
        {kind::podReady, &S::appendEvent},
        {kind::podReplaced, &S::onKubernetesEvent},
        {kind::podEvicted, &S::onKubernetesEvent},
        {kind::evictionRefused, &S::onKubernetesEvent},
        {kind::podPending, &S::onKubernetesEvent},
        {kind::podScheduled, &S::onKubernetesEvent},
        {kind::machineCordoned, &S::onKubernetesEvent},
        {kind::machineDrained, &S::onKubernetesEvent},
        {kind::machineUncordoned, &S::onKubernetesEvent},
        {kind::memberFailed, &S::onPeerFailed},
        {kind::memberJoined, &S::onPeerJoined},
        {kind::log, &S::onLog},
        {kind::targetDown, &S::onTargetHealthChanged},
        {kind::targetUp, &S::onTargetHealthChanged},
        {kind::scrapeOk, &S::onScrape},
        {kind::scrapeFailed, &S::onScrape},
        {kind::alertPending, &S::onAlertStateChanged},
        {kind::alertFiring, &S::onAlertStateChanged},
        {kind::alertResolved, &S::onAlertStateChanged},
        {kind::alertDropped, &S::onAlertStateChanged},
        {kind::alertLost, &S::onAlertSendEnded},
        {kind::alertPostOk, &S::onAlertSendEnded},
        {kind::alertPostFailed, &S::onAlertSendEnded},
        {kind::alertPost, &S::onAlertPosted},
        {kind::requestForwarded, &S::onAlertPosted},
        {kind::alertReceived, &S::onAlertReceived},
        {kind::groupCreated, &S::onGroupCreated},
        {kind::groupFlush, &S::onGroupFlush},
        {kind::notifyWait, &S::onPeerWait},
        {kind::notificationSend, &S::onNotificationAttempt},
        {kind::notificationSent, &S::onNotificationResult},
        {kind::notificationFailed, &S::onNotificationResult},
        {kind::notificationReceived, &S::onNotificationReceived},
        {kind::decision, &S::onDecision},
        {kind::nflogLogged, &S::onNflogLogged},
        {kind::gossipSend, &S::onGossipSent},
        {kind::nflogMerged, &S::onNflogMerged},
        {kind::silenceCreated, &S::appendEvent},
        {kind::silenceUpdated, &S::appendEvent},
        {kind::silenceExpired, &S::appendEvent},
        {kind::silenceMerged, &S::appendEvent},
        {kind::remoteWriteStuck, &S::appendEventOnce},
        {kind::remoteWriteResumed, &S::appendEvent},
        {kind::remoteWriteLost, &S::appendEventOnce},
        {kind::remoteWriteRefused, &S::appendEventOnce},
        {kind::replicaElected, &S::appendEvent},
    };
    return table;
}

void StepTimelineBuilder::onEvent(const Event& event)
{
    if (event.id != 0 && event.id <= m_firstEvent)
        clear(); // a new run has started
    if (m_firstEvent == 0)
        m_firstEvent = event.id;
    m_update = m_model.add(event);
    if (const auto found = handlers().find(event.kind); found != handlers().end())
        (this->*found->second)(event);
    if (const auto* judged = m_update.notification; judged && judged->kind != tracking::NotificationKind::Failed)
        labelReceivedNotification(*judged);
}

void StepTimelineBuilder::clear()
{
    m_firstEvent = 0;
    m_blocks.clear();
    m_openBlocks.clear();
    m_ticks.clear();
    m_scrapes.clear();
    m_posts.clear();
    m_failedJoins.clear();
    m_steps.clear();
    m_model = {};
    m_update = {};
    m_firingAlerts.clear();
    m_recentPosts.clear();
    for (auto* keys : {&m_readyNodes, &m_downTargets, &m_upTargets, &m_lostPeers, &m_routineFlushes, &m_pendingGossip})
        keys->clear();
    m_linkFaults.clear();
    m_linkChanges = {};
    ++m_revision;
}

TimelineBlock StepTimelineBuilder::makeBlock(const Event& event, TimelineBlock::Kind kind)
{
    return {.kind = kind,
        .event = event.id,
        .from = event.at,
        .to = event.at,
        .node = event.node,
        .text = formatEventBrief(event),
        .sentence = timelineSentence(event),
        .isCommand = formatEventAsCommand(event).has_value(),
        .labels = field::labels(event) + field::group(event) + field::matchers(event)};
}

TimelineBlock& StepTimelineBuilder::appendTick(
    std::deque<TimelineBlock>& ticks, const Event& event, TimelineBlock::Kind kind)
{
    if (ticks.size() >= blocksMax)
        ticks.pop_front();
    return ticks.emplace_back(makeBlock(event, kind));
}

TimelineBlock& StepTimelineBuilder::appendBlock(const Event& event, TimelineBlock::Kind kind)
{
    if (m_blocks.size() >= blocksMax) {
        std::erase(m_openBlocks, &m_blocks.front());
        m_blocks.pop_front();
    }
    ++m_revision;
    return m_blocks.emplace_back(makeBlock(event, kind));
}

TimelineBlock& StepTimelineBuilder::openBlock(const Event& event, TimelineBlock::Kind kind)
{
    auto& block = appendBlock(event, kind);
    block.to = zeroTime;
    m_openBlocks.push_back(&block);
    return block;
}

void StepTimelineBuilder::closeBlock(TimelineBlock* block, Time at)
{
    if (!block || std::erase(m_openBlocks, block) == 0)
        return;
    block->to = at;
    ++m_revision;
}

TimelineBlock* StepTimelineBuilder::findBlock(EventId event)
{
    const auto found = std::ranges::find(m_blocks | std::views::reverse, event, &TimelineBlock::event);
    return found == m_blocks.rend() ? nullptr : &*found;
}

TimelineBlock* StepTimelineBuilder::findOpenBlockStartedBy(const std::optional<Event>& event) const
{
    const auto found =
        std::ranges::find_if(m_openBlocks, [&](const auto* block) { return event && block->event == event->id; });
    return found == m_openBlocks.end() ? nullptr : *found;
}

TimelineBlock* StepTimelineBuilder::findOpenBlock(
    TimelineBlock::Kind kind, const std::string& node, const std::string& about) const
{
    const auto found = std::ranges::find_if(m_openBlocks,
        [&](const auto* block) { return block->kind == kind && block->node == node && block->subjectKey == about; });
    return found == m_openBlocks.end() ? nullptr : *found;
}

bool StepTimelineBuilder::closeNodeBlocks(const Event& event)
{
    bool wasWaiting = false;
    for (auto* block : std::vector(m_openBlocks)) {
        const bool survivesInterruption = isDowntime(block->kind) || block->kind == TimelineBlock::Kind::Link ||
            (field::fingerprints.isIn(event) && m_model.alerts().isActiveOn(event.node, block->subjectKey));
        if (block->node != event.node || survivesInterruption)
            continue;
        closeBlock(block, event.at);
        if (block->kind != TimelineBlock::Kind::GroupWait)
            continue;
        if (!block->isStartDelay)
            block->text = I18n::tr("group waited", "and how long");
        block->showsDuration = wasWaiting = true;
    }
    return wasWaiting;
}

void StepTimelineBuilder::onStepStarted(const Event& event)
{
    m_steps.push_back({.id = event.fieldText("step"), .title = field::title(event), .from = event.at});
    ++m_revision;
}

void StepTimelineBuilder::onStepPassed(const Event& event)
{
    if (!m_steps.empty())
        m_steps.back().passedAt = event.at;
    ++m_revision;
}

/// Adds a hidden timeline entry at the start of a round, so that the time axis begins at that point. A round is one
/// repetition of a step's experiment.
void StepTimelineBuilder::onRoundStarted(const Event& event)
{
    auto& block = appendBlock(event, TimelineBlock::Kind::Changed);
    block.subjectKey = event.kind;
    block.isShown = false;
}

bool StepTimelineBuilder::isInCurrentStep(const TimelineBlock& block) const
{
    return m_steps.empty() || block.from >= m_steps.back().from;
}

void StepTimelineBuilder::appendEvent(const Event& event)
{
    const auto blockKind = timelineKindOf(event);
    if (blockKind && (event.kind != kind::fault || event.fieldText("target") == event.node)) // a machine has no row
        appendBlock(event, *blockKind);
    if (blockKind == TimelineBlock::Kind::Silence && event.kind != kind::silenceMerged)
        m_pendingGossip.insert(nodeKey(event, "silence"));
}

TimelineBlock* StepTimelineBuilder::recentKubernetesBlock(const Event& event)
{
    const auto last = std::ranges::find(m_blocks | std::views::reverse, event.node, &TimelineBlock::node);
    const bool isRecentDecision =
        last != m_blocks.rend() && last->subjectKey == "kubernetes" && event.at - last->from < std::chrono::seconds{1};
    return isRecentDecision ? &*last : nullptr;
}

/// Adds a Kubernetes event to the timeline. Events of one node within a second share one timeline item, because
/// separate items would have no space for their labels.
void StepTimelineBuilder::onKubernetesEvent(const Event& event)
{
    auto* block = recentKubernetesBlock(event);
    if (!block) {
        appendBlock(event, *timelineKindOf(event)).subjectKey = "kubernetes";
        return;
    }
    block->brief = block->text;
    block->text += ", " + formatEventBrief(event);
    block->sentence += ". " + timelineSentence(event);
    ++m_revision;
}

void StepTimelineBuilder::appendEventOnce(const Event& event)
{
    if (field::why(event) == why::noneKnownYet)
        return; // normal just after each start and reload
    const auto text = formatEventBrief(event);
    const auto last = std::ranges::find(m_blocks | std::views::reverse, event.node, &TimelineBlock::node);
    if (last == m_blocks.rend() || last->text != text || !isInCurrentStep(*last))
        appendEvent(event);
}

void StepTimelineBuilder::closeDowntimeBlock(const Event& event)
{
    const auto found = std::ranges::find_if(
        m_openBlocks, [&](const auto* block) { return block->node == event.node && isDowntime(block->kind); });
    if (found != m_openBlocks.end())
        closeBlock(*found, event.at);
}

void StepTimelineBuilder::onNodeDown(const Event& event)
{
    closeDowntimeBlock(event);
    const bool losesAlerts = event.kind != kind::nodePaused && closeNodeBlocks(event); // a paused node keeps its timers
    if (event.kind != kind::nodePaused)
        std::erase_if(m_firingAlerts, [&](const auto& entry) { return entry.first.starts_with(nodeKey(event, {})); });
    if (auto* decision = field::actor(event) == "kubernetes" ? recentKubernetesBlock(event) : nullptr) {
        decision->kind = *timelineKindOf(event); // the downtime is labelled with its reason
        decision->to = zeroTime;
        m_openBlocks.push_back(decision);
        ++m_revision;
        return;
    }
    auto& block = openBlock(event, *timelineKindOf(event));
    if (!losesAlerts)
        return;
    block.brief = block.text;
    block.text = formatText(I18n::tr("%1: it loses the alerts that were waiting", "killed by you"), {block.text});
}

void StepTimelineBuilder::onNodeUp(const Event& event)
{
    closeDowntimeBlock(event);
    if (event.kind == kind::nodeStarted) {
        m_readyNodes.erase(event.node);
        std::erase_if(m_downTargets, [&](const std::string& key) { return key.starts_with(nodeKey(event, {})); });
    }
    if (field::actor(event) != "kubernetes" || !recentKubernetesBlock(event))
        appendEvent(event);
}

void StepTimelineBuilder::onNodeReady(const Event& event) { m_readyNodes.insert(event.node); }

/// Adds a configuration reload to the timeline. Ignores a node's initial load during startup.
void StepTimelineBuilder::onConfigReloaded(const Event& event)
{
    const bool succeeded = event.fieldBool("ok");
    if (succeeded && !m_readyNodes.contains(event.node))
        return;
    if (succeeded) // groups restart, and rules may vanish
        closeNodeBlocks(event);
    if (succeeded && !field::fingerprints.isIn(event))
        for (auto& [key, alert] : m_firingAlerts)
            alert.isUnconfirmed = alert.isUnconfirmed || key.starts_with(nodeKey(event, {}));
    appendEvent(event);
}

/// Handles a change of a network link. Combines the events of the link's two directions into one diagram item.
void StepTimelineBuilder::onLinkChanged(const Event& event)
{
    if (std::exchange(m_linkChanges.last, event.id) + 1 != event.id)
        m_linkChanges.first = event.id;
    const auto from = field::from(event), to = field::to(event);
    const auto link = std::min(from, to) + "\n" + std::max(from, to);
    auto& faults = m_linkFaults[link];
    const bool isHealthy = field::state(event) == "healthy";
    if (isHealthy && faults.erase(from) == 0)
        return;
    if (!isHealthy)
        faults[from] = event;
    updateLinkBlock(event, link);
}

void StepTimelineBuilder::updateLinkBlock(const Event& event, const std::string& link)
{
    const auto& faults = m_linkFaults[link];
    const auto firstNode = link.substr(0, link.find('\n')), secondNode = link.substr(firstNode.size() + 1);
    auto* block = findOpenBlock(TimelineBlock::Kind::Link, firstNode, link);
    const bool isSameMoment = block && (block->event >= m_linkChanges.first || block->from == event.at);
    closeBlock(block, event.at);
    if (isSameMoment)
        block->isShown = false;
    auto& current =
        faults.empty() ? appendBlock(event, TimelineBlock::Kind::Link) : openBlock(event, TimelineBlock::Kind::Link);
    current.node = firstNode;
    current.peer = secondNode;
    current.subjectKey = link;
    if (faults.empty())
        return;
    current.text = formatEventBrief(faults.begin()->second);
    if (faults.size() == 1)
        current.text = formatText(
            I18n::tr("%1 towards %2", "cut, alertmanager-2"), {current.text, field::to(faults.begin()->second)});
}

void StepTimelineBuilder::onPeerFailed(const Event& event)
{
    m_lostPeers.insert(nodeKey(event, event.fieldText("member")));
    appendEvent(event);
}

void StepTimelineBuilder::onPeerJoined(const Event& event)
{
    if (m_lostPeers.erase(nodeKey(event, event.fieldText("member"))) > 0)
        appendBlock(event, TimelineBlock::Kind::LostPeer);
}

void StepTimelineBuilder::onLog(const Event& event)
{
    if (findFailedJoins(event).empty())
        return;
    auto& tick = appendTick(m_failedJoins, event, TimelineBlock::Kind::FailedJoin);
    tick.isFailed = true;
    tick.text = I18n::tr("join failed");
}

} // namespace halab::lab
