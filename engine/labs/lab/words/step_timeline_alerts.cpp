// The StepTimelineBuilder handlers for the path of an alert: scraped, pending, firing, and sent to the Alertmanagers.

#include "base/i18n.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "lab/words/step_timeline.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace halab::lab {

namespace {

constexpr std::size_t recentPostsMax = 100;

/// Returns a key made of the Prometheus server, alert name and instance. The fingerprint would not work, because an
/// alert has different labels in Prometheus and in Alertmanager.
std::string alertKey(const std::string& prometheus, const Event& alert)
{
    return prometheus + "\n" + field::alertName(alert) + "\n" + field::instance(alert);
}

} // namespace

void StepTimelineBuilder::onTargetHealthChanged(const Event& event)
{
    const auto instance = field::instance(event), key = nodeKey(event, instance);
    const bool isDown = event.kind == kind::targetDown;
    const bool hasChanged = isDown ? m_downTargets.insert(key).second : m_downTargets.erase(key) > 0;
    if (isDown)
        m_upTargets.erase(key);
    else
        m_upTargets.insert(key);
    if (!hasChanged)
        return;
    auto& block = appendBlock(event, *timelineKindOf(event));
    block.subjectKey = instance;
    if (isDown)
        block.text = formatText(I18n::tr("%1 is down"), {targetLabel(event)});
}

void StepTimelineBuilder::onScrape(const Event& event)
{
    auto& block = appendTick(m_scrapes, event, TimelineBlock::Kind::Scrape);
    block.isFailed = event.kind == kind::scrapeFailed;
    block.text = block.isFailed ? I18n::tr("failed scrape") : I18n::tr("scrape", "a noun");
}

std::string StepTimelineBuilder::targetLabel(const Event& event) const
{
    const auto instance = field::instance(event), host = hostOf(instance);
    const auto hostPrefix = nodeKey(event, host + ":"), instanceKey = nodeKey(event, instance);
    auto other = m_upTargets.lower_bound(hostPrefix);
    if (other != m_upTargets.end() && *other == instanceKey)
        ++other;
    return other != m_upTargets.end() && other->starts_with(hostPrefix) ? instance : host;
}

void StepTimelineBuilder::hideTarget(const Event& alert)
{
    const auto instance = field::instance(alert);
    const auto isTargetBlock = [&](const TimelineBlock& block) {
        const bool isTarget =
            block.kind == TimelineBlock::Kind::TargetDown || block.kind == TimelineBlock::Kind::TargetUp;
        return isTarget && block.node == alert.node && block.subjectKey == instance;
    };
    const auto found = std::ranges::find_if(m_blocks | std::views::reverse, isTargetBlock);
    if (found != m_blocks.rend())
        found->isShown = false;
}

std::string StepTimelineBuilder::alertLabel(const Event& alert) const
{
    auto name = field::alertName(alert);
    const auto instance = field::instance(alert), host = hostOf(instance);
    if (host.empty())
        return name;
    if (!name.ends_with("Down"))
        return formatText(I18n::tr("%1 for %2", "an alert, and where"), {name, host});
    const auto target = targetLabel(alert);
    return m_downTargets.contains(nodeKey(alert, instance)) ? formatText(I18n::tr("%1 is down"), {target}) : target;
}

TimelineBlock* StepTimelineBuilder::confirmFiring(const std::string& prometheus, const Event& alert)
{
    const auto known = m_firingAlerts.find(alertKey(prometheus, alert));
    auto* block = known == m_firingAlerts.end() ? nullptr : findBlock(known->second.firing);
    if (block && std::exchange(known->second.isUnconfirmed, false) && !block->isOpen()) { // its rule survived a reload
        block->to = zeroTime;
        m_openBlocks.push_back(block);
        ++m_revision;
    }
    return block;
}

void StepTimelineBuilder::onAlertStateChanged(const Event& event)
{
    using enum TimelineBlock::Kind;
    const auto fingerprint = field::fingerprint(event), key = alertKey(event.node, event);
    const auto kind = *timelineKindOf(event);
    if (kind == Resolved) {
        confirmFiring(event.node, event);
        m_firingAlerts.erase(key);
    }
    for (const auto before : {Pending, Firing})
        closeBlock(findOpenBlock(before, event.node, fingerprint), event.at);
    if (kind == Firing)
        m_firingAlerts[key] = {.firing = event.id};
    hideTarget(event);
    auto& block = hasDuration(kind) ? openBlock(event, kind) : appendBlock(event, kind);
    block.subjectKey = fingerprint;
    block.showsDuration = kind == Pending;
    block.brief = block.text;
    block.text = formatText(I18n::tr("%1: %2", "app-1 is down: pending"), {alertLabel(event), block.brief});
}

void StepTimelineBuilder::onAlertPosted(const Event& event)
{
    const bool isFirstOfBatch = m_posts.empty() || m_posts.back().node != event.node || m_posts.back().from != event.at;
    if (event.kind == kind::alertPost && isFirstOfBatch) { // one tick stands for the copies to all Alertmanagers
        auto& tick = appendTick(m_posts, event, TimelineBlock::Kind::Post);
        tick.isResolved = field::firing(event) == 0;
        tick.text = formatText(tick.isResolved ? I18n::tr("sends %1 as “resolved”") : I18n::tr("sends %1", "an alert"),
            {field::alertName(event)});
    }
    m_recentPosts.push_back(event);
    if (m_recentPosts.size() > recentPostsMax)
        m_recentPosts.pop_front();
}

const Event* StepTimelineBuilder::findCausingPost(const Event& event) const
{
    const auto found = std::ranges::find(m_recentPosts, event.cause, &Event::id);
    if (found == m_recentPosts.end())
        return nullptr;
    return found->kind == kind::alertPost ? &*found : findCausingPost(*found);
}

void StepTimelineBuilder::onAlertSendEnded(const Event& event)
{
    // The cause of a post is the latest change of state among its alerts.
    const auto* post = findCausingPost(event);
    const EventId latestChange = post ? post->cause : event.id;
    const auto prefix = nodeKey(event, {});
    for (auto& [key, alert] : m_firingAlerts)
        if (alert.firstSendEnd == 0 && alert.firing <= latestChange && key.starts_with(prefix))
            alert.firstSendEnd = event.id;
    if (event.kind == kind::alertLost)
        appendEventOnce(event);
}

void StepTimelineBuilder::onAlertReceived(const Event& event)
{
    if (!field::isFiring(event))
        return;
    const auto* post = findCausingPost(event);
    const auto* firing = post ? confirmFiring(post->node, event) : nullptr;
    if (!m_update.isNewAlert)
        return;
    const EventId firstSendEnd = firing ? m_firingAlerts.at(alertKey(post->node, event)).firstSendEnd : 0;
    if (firstSendEnd != 0 && post->id > firstSendEnd && !findBlock(post->id)) {
        auto& resend = appendBlock(*post, TimelineBlock::Kind::Resent);
        resend.subjectKey = firing->subjectKey;
        resend.text = formatText(I18n::tr("resends %1, and %2 gets it"), {field::alertName(event), event.node});
        resend.brief = formatText(I18n::tr("resends %1", "an alert"), {field::alertName(event)});
    }
    auto& block = appendBlock(event, TimelineBlock::Kind::AlertArrival);
    block.text = formatText(I18n::tr("new alert: %1"), {alertLabel(event)});
    block.brief = formatText(I18n::tr("gets %1", "an alert"), {field::alertName(event)});
}

} // namespace halab::lab
