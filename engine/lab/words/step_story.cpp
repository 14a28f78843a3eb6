#include "lab/words/step_story.h"

#include "base/words.h"
#include "cluster/design/vocabulary.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/words/event_words.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace halab::lab {

std::string StoryReader::keyOf(const Event& event, const std::string& about) { return event.node + "\n" + about; }

const std::map<std::string_view, StoryReader::Handler>& StoryReader::handlers()
{
    using S = StoryReader;
    static const std::map<std::string_view, Handler> all{
        {kind::stepStarted, &S::beginStep},
        {kind::stepPassed, &S::passStep},
        {kind::roundStarted, &S::beginRound},
        {kind::nodeStopped, &S::goAway},
        {kind::nodeKilled, &S::goAway},
        {kind::nodePaused, &S::goAway},
        {kind::nodeStarted, &S::comeBack},
        {kind::nodeResumed, &S::comeBack},
        {kind::nodeReady, &S::noteReady},
        {kind::nodeFailed, &S::tell},
        {kind::nodeWiped, &S::tell},
        {kind::nodeSkewed, &S::tell},
        {kind::nodeAdded, &S::tell},
        {kind::nodeRemoved, &S::tell},
        {kind::nodeMoved, &S::tell},
        {kind::nodeRestored, &S::tell},
        {kind::configChanged, &S::tell},
        {kind::flagsChanged, &S::tell},
        {kind::configReloaded, &S::noteReload},
        {kind::linkChanged, &S::noteLink},
        {kind::fault, &S::tell},
        {kind::containerKilling, &S::tellOfPod},
        {kind::containerBackOff, &S::tellOfPod},
        {kind::podReady, &S::tell},
        {kind::podReplaced, &S::tellOfPod},
        {kind::podEvicted, &S::tellOfPod},
        {kind::evictionRefused, &S::tellOfPod},
        {kind::podPending, &S::tellOfPod},
        {kind::podScheduled, &S::tellOfPod},
        {kind::machineCordoned, &S::tellOfPod},
        {kind::machineDrained, &S::tellOfPod},
        {kind::machineUncordoned, &S::tellOfPod},
        {kind::memberFailed, &S::losePeer},
        {kind::memberJoined, &S::findPeer},
        {kind::targetDown, &S::noteTarget},
        {kind::targetUp, &S::noteTarget},
        {kind::scrapeOk, &S::noteScrape},
        {kind::scrapeFailed, &S::noteScrape},
        {kind::alertPending, &S::noteAlert},
        {kind::alertFiring, &S::noteAlert},
        {kind::alertResolved, &S::noteAlert},
        {kind::alertDropped, &S::noteAlert},
        {kind::alertLost, &S::tellOnce},
        {kind::alertPost, &S::notePost},
        {kind::requestForwarded, &S::notePost},
        {kind::alertReceived, &S::receiveAlert},
        {kind::groupCreated, &S::beginGroup},
        {kind::groupFlush, &S::beginFlush},
        {kind::notifyWait, &S::beginTurn},
        {kind::notificationSend, &S::notify},
        {kind::notificationSent, &S::noteAnswer},
        {kind::notificationFailed, &S::noteAnswer},
        {kind::notificationReceived, &S::noteArrival},
        {kind::decision, &S::decide},
        {kind::nflogLogged, &S::logEntry},
        {kind::gossipSend, &S::sendEntry},
        {kind::nflogMerged, &S::mergeEntry},
        {kind::silenceCreated, &S::tell},
        {kind::silenceUpdated, &S::tell},
        {kind::silenceExpired, &S::tell},
        {kind::silenceMerged, &S::tell},
        {kind::remoteWriteStuck, &S::tellOnce},
        {kind::remoteWriteResumed, &S::tell},
        {kind::remoteWriteLost, &S::tellOnce},
        {kind::remoteWriteRefused, &S::tellOnce},
        {kind::replicaElected, &S::tell},
    };
    return all;
}

void StoryReader::take(const Event& event)
{
    if (event.id != 0 && event.id <= m_first)
        clear(); // a new run has started
    if (m_first == 0)
        m_first = event.id;
    m_place = m_deliveries.take(event);
    if (const auto found = handlers().find(event.kind); found != handlers().end())
        (this->*found->second)(event);
    if (const auto judged = m_judge.take(event); judged && judged->kind != explain::NotificationKind::Failed)
        nameArrival(*judged);
}

void StoryReader::clear()
{
    m_first = 0;
    m_blocks.clear();
    m_open.clear();
    m_ticks.clear();
    m_scrapes.clear();
    m_steps.clear();
    m_deliveries.clear();
    m_place = {};
    m_firing.clear();
    m_posts.clear();
    m_judge = {};
    for (auto* known : {&m_ready, &m_down, &m_up, &m_lostPeers, &m_routine, &m_held, &m_logged})
        known->clear();
    m_faults.clear();
    ++m_revision;
}

StoryBlock StoryReader::blockOf(const Event& event, StoryBlock::Kind kind)
{
    return {.kind = kind,
        .event = event.id,
        .from = event.at,
        .to = event.at,
        .node = event.node,
        .text = eventInBrief(event),
        .sentence = storySentence(event),
        .isCommand = commandOf(event).has_value()};
}

StoryBlock& StoryReader::tick(std::deque<StoryBlock>& ticks, const Event& event, StoryBlock::Kind kind)
{
    if (ticks.size() >= blocksMax)
        ticks.pop_front();
    return ticks.emplace_back(blockOf(event, kind));
}

StoryBlock& StoryReader::append(const Event& event, StoryBlock::Kind kind)
{
    if (m_blocks.size() >= blocksMax) {
        std::erase(m_open, &m_blocks.front());
        m_blocks.pop_front();
    }
    ++m_revision;
    return m_blocks.emplace_back(blockOf(event, kind));
}

StoryBlock& StoryReader::open(const Event& event, StoryBlock::Kind kind)
{
    auto& block = append(event, kind);
    block.to = zeroTime;
    m_open.push_back(&block);
    return block;
}

void StoryReader::end(StoryBlock* block, Time at)
{
    if (!block || std::erase(m_open, block) == 0)
        return;
    block->to = at;
    ++m_revision;
}

StoryBlock* StoryReader::find(EventId event)
{
    const auto found = std::ranges::find(m_blocks | std::views::reverse, event, &StoryBlock::event);
    return found == m_blocks.rend() ? nullptr : &*found;
}

StoryBlock* StoryReader::begunBy(const std::optional<Event>& event) const
{
    const auto found =
        std::ranges::find_if(m_open, [&](const auto* block) { return event && block->event == event->id; });
    return found == m_open.end() ? nullptr : *found;
}

StoryBlock* StoryReader::openOf(StoryBlock::Kind kind, const std::string& node, const std::string& about) const
{
    const auto found = std::ranges::find_if(
        m_open, [&](const auto* block) { return block->kind == kind && block->node == node && block->about == about; });
    return found == m_open.end() ? nullptr : *found;
}

bool StoryReader::interrupt(const Event& event)
{
    bool wasWaiting = false;
    for (auto* block : std::vector(m_open)) {
        const bool isOutside = isAbsence(block->kind) || block->kind == StoryBlock::Kind::Link;
        if (block->node != event.node || isOutside)
            continue;
        end(block, event.at);
        if (block->kind != StoryBlock::Kind::GroupWait)
            continue;
        block->text = Words::tr("group waited", "and how long");
        block->isCounted = wasWaiting = true;
    }
    return wasWaiting;
}

void StoryReader::beginStep(const Event& event)
{
    m_steps.push_back({.id = event.fieldText("step"), .title = event.fieldText("title"), .from = event.at});
    ++m_revision;
}

void StoryReader::passStep(const Event& event)
{
    if (!m_steps.empty())
        m_steps.back().passedAt = event.at;
    ++m_revision;
}

/// Adds a hidden block that marks where the time axis starts.
void StoryReader::beginRound(const Event& event)
{
    auto& block = append(event, StoryBlock::Kind::Changed);
    block.about = event.kind;
    block.isShown = false;
}

bool StoryReader::isOfThisStep(const StoryBlock& block) const
{
    return m_steps.empty() || block.from >= m_steps.back().from;
}

void StoryReader::tell(const Event& event)
{
    const auto told = storyKindOf(event);
    if (told && (event.kind != kind::fault || event.fieldText("target") == event.node)) // a machine has no row
        append(event, *told);
    if (told == StoryBlock::Kind::Silence && event.kind != kind::silenceMerged)
        m_logged.insert(keyOf(event, "silence"));
}

StoryBlock* StoryReader::decisionBefore(const Event& event)
{
    const auto last = std::ranges::find(m_blocks | std::views::reverse, event.node, &StoryBlock::node);
    const bool isOne =
        last != m_blocks.rend() && last->about == "kubernetes" && event.at - last->from < std::chrono::seconds{1};
    return isOne ? &*last : nullptr;
}

/// Merges simultaneous Kubernetes decisions into one block, because separate blocks would have no space for their
/// labels.
void StoryReader::tellOfPod(const Event& event)
{
    auto* block = decisionBefore(event);
    if (!block) {
        append(event, *storyKindOf(event)).about = "kubernetes";
        return;
    }
    block->brief = block->text;
    block->text += ", " + eventInBrief(event);
    block->sentence += ". " + storySentence(event);
    ++m_revision;
}

void StoryReader::tellOnce(const Event& event)
{
    if (event.fieldText("why") == why::noneKnownYet)
        return; // normal just after each start and reload
    const auto text = eventInBrief(event);
    const auto isOfNode = [&](const StoryBlock& block) { return block.node == event.node; };
    const auto last = std::ranges::find_if(m_blocks | std::views::reverse, isOfNode);
    if (last == m_blocks.rend() || last->text != text || !isOfThisStep(*last))
        tell(event);
}

void StoryReader::endAbsence(const Event& event)
{
    const auto found = std::ranges::find_if(
        m_open, [&](const auto* block) { return block->node == event.node && isAbsence(block->kind); });
    if (found != m_open.end())
        end(*found, event.at);
}

void StoryReader::goAway(const Event& event)
{
    endAbsence(event);
    const bool losesAlerts = event.kind != kind::nodePaused && interrupt(event); // a paused node keeps its timers
    if (event.kind != kind::nodePaused)
        std::erase_if(m_firing, [&](const auto& one) { return one.first.starts_with(keyOf(event, {})); });
    if (auto* decision = event.fieldText("by") == "kubernetes" ? decisionBefore(event) : nullptr) {
        decision->kind = *storyKindOf(event); // the downtime is labelled with its reason
        decision->to = zeroTime;
        m_open.push_back(decision);
        ++m_revision;
        return;
    }
    auto& block = open(event, *storyKindOf(event));
    if (!losesAlerts)
        return;
    block.brief = block.text;
    block.text = filled(Words::tr("%1: it loses the alerts that were waiting", "killed by you"), {block.text});
}

void StoryReader::comeBack(const Event& event)
{
    endAbsence(event);
    if (event.kind == kind::nodeStarted) {
        m_ready.erase(event.node);
        const auto isOfNode = [&](const std::string& key) { return key.starts_with(keyOf(event, {})); };
        std::erase_if(m_down, isOfNode);
        std::erase_if(m_held, isOfNode);
    }
    if (event.fieldText("by") != "kubernetes" || !decisionBefore(event))
        tell(event);
}

void StoryReader::noteReady(const Event& event) { m_ready.insert(event.node); }

/// Ignores the initial load during startup.
void StoryReader::noteReload(const Event& event)
{
    const bool isDone = event.fieldBool("ok");
    if (isDone && !m_ready.contains(event.node))
        return;
    if (isDone) // groups restart, and a rule may vanish silently (see confirmFiring)
        interrupt(event);
    tell(event);
}

/// Combines the events of both directions into one block for the link.
void StoryReader::noteLink(const Event& event)
{
    const auto from = event.fieldText("from"), to = event.fieldText("to");
    const auto link = std::min(from, to) + "\n" + std::max(from, to);
    auto& faults = m_faults[link];
    const bool isWhole = event.fieldText("state") == "healthy";
    if (isWhole && faults.erase(from) == 0)
        return;
    if (!isWhole)
        faults[from] = event;
    showLink(event, link);
}

void StoryReader::showLink(const Event& event, const std::string& link)
{
    const auto& faults = m_faults[link];
    const auto one = link.substr(0, link.find('\n')), other = link.substr(one.size() + 1);
    auto* block = openOf(StoryBlock::Kind::Link, one, link);
    constexpr std::chrono::milliseconds moment{100}; // one command cuts both directions
    const bool isSameMoment = block && event.at - block->from <= moment;
    end(block, event.at);
    if (isSameMoment)
        block->isShown = false;
    auto& now = faults.empty() ? append(event, StoryBlock::Kind::Link) : open(event, StoryBlock::Kind::Link);
    now.node = one;
    now.peer = other;
    now.about = link;
    if (faults.empty())
        return;
    now.text = eventInBrief(faults.begin()->second);
    if (faults.size() == 1)
        now.text = filled(
            Words::tr("%1 towards %2", "cut, alertmanager-2"), {now.text, faults.begin()->second.fieldText("to")});
}

void StoryReader::losePeer(const Event& event)
{
    m_lostPeers.insert(keyOf(event, event.fieldText("member")));
    tell(event);
}

void StoryReader::findPeer(const Event& event)
{
    if (m_lostPeers.erase(keyOf(event, event.fieldText("member"))) > 0)
        append(event, StoryBlock::Kind::LostPeer);
}

} // namespace halab::lab
