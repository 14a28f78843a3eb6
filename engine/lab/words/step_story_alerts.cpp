// The StoryBuilder handlers for the path of an alert: scraped, pending, firing, and sent to the Alertmanagers.

#include "base/words.h"
#include "host/vocabulary.h"
#include "lab/words/event_words.h"
#include "lab/words/step_story.h"

#include <algorithm>
#include <chrono>
#include <ranges>

namespace halab::lab {

namespace story_alerts_detail {

constexpr std::size_t postsKept = 100;
/// A post that comes later than this after the alert started firing counts as a resend.
constexpr auto firstPostWithin = std::chrono::milliseconds{900};

/// Identifies an alert without its fingerprint, which differs between Prometheus and Alertmanager because their labels
/// do.
std::string alertKey(const std::string& prometheus, const Event& alert)
{
    return prometheus + "\n" + alert.fieldText("alertname") + "\n" + alert.fieldText("instance");
}

} // namespace story_alerts_detail

void StoryReader::noteTarget(const Event& event)
{
    const auto instance = event.fieldText("instance"), key = keyOf(event, instance);
    const bool isDown = event.kind == kind::targetDown;
    const bool isNews = isDown ? m_down.insert(key).second : m_down.erase(key) > 0;
    if (isDown)
        m_up.erase(key);
    else
        m_up.insert(key);
    if (!isNews)
        return;
    auto& block = append(event, *storyKindOf(event));
    block.about = instance;
    if (isDown)
        block.text = filled(Words::tr("%1 is down"), {placeOf(event)});
}

void StoryReader::noteScrape(const Event& event)
{
    auto& block = tick(m_scrapes, event, StoryBlock::Kind::Scrape);
    block.isFailed = event.kind == kind::scrapeFailed;
    block.text = block.isFailed ? Words::tr("failed scrape") : Words::tr("scrape", "a noun");
}

std::string StoryReader::placeOf(const Event& event) const
{
    const auto instance = event.fieldText("instance"), host = hostOf(instance);
    const auto ofHost = keyOf(event, host + ":"), own = keyOf(event, instance);
    auto other = m_up.lower_bound(ofHost);
    if (other != m_up.end() && *other == own)
        ++other;
    return other != m_up.end() && other->starts_with(ofHost) ? instance : host;
}

void StoryReader::hideTarget(const Event& alert)
{
    const auto instance = alert.fieldText("instance");
    const auto isIt = [&](const StoryBlock& block) {
        const bool isTarget = block.kind == StoryBlock::Kind::Target || block.kind == StoryBlock::Kind::TargetBack;
        return isTarget && block.node == alert.node && block.about == instance;
    };
    const auto found = std::ranges::find_if(m_blocks | std::views::reverse, isIt);
    if (found != m_blocks.rend())
        found->isShown = false;
}

std::string StoryReader::subjectOf(const Event& alert) const
{
    auto name = alert.fieldText("alertname");
    const auto instance = alert.fieldText("instance"), host = hostOf(instance);
    if (host.empty())
        return name;
    if (!name.ends_with("Down"))
        return filled(Words::tr("%1 for %2", "an alert, and where"), {name, host});
    const auto place = placeOf(alert);
    return m_down.contains(keyOf(alert, instance)) ? filled(Words::tr("%1 is down"), {place}) : place;
}

StoryBlock* StoryReader::confirmFiring(const std::string& prometheus, const Event& alert)
{
    const auto known = m_firing.find(story_alerts_detail::alertKey(prometheus, alert));
    auto* block = known == m_firing.end() ? nullptr : find(known->second);
    if (block && !block->isOpen()) { // its rule survived a reload
        block->to = zeroTime;
        m_open.push_back(block);
        ++m_revision;
    }
    return block;
}

void StoryReader::noteAlert(const Event& event)
{
    using enum StoryBlock::Kind;
    const auto fingerprint = event.fieldText("fingerprint"), key = story_alerts_detail::alertKey(event.node, event);
    const auto kind = *storyKindOf(event);
    if (kind == Resolved) {
        confirmFiring(event.node, event);
        m_firing.erase(key);
    }
    for (const auto before : {Pending, Firing})
        end(openOf(before, event.node, fingerprint), event.at);
    if (kind == Firing)
        m_firing[key] = event.id;
    hideTarget(event);
    auto& block = isLasting(kind) ? open(event, kind) : append(event, kind);
    block.about = fingerprint;
    block.isCounted = kind == Pending;
    block.brief = block.text;
    block.text = filled(Words::tr("%1: %2", "app-1 is down: pending"), {subjectOf(event), block.brief});
}

void StoryReader::notePost(const Event& event)
{
    m_posts.push_back(event);
    if (m_posts.size() > story_alerts_detail::postsKept)
        m_posts.pop_front();
}

const Event* StoryReader::postOf(const Event& event) const
{
    const auto found = std::ranges::find(m_posts, event.cause, &Event::id);
    if (found == m_posts.end())
        return nullptr;
    return found->kind == kind::alertPost ? &*found : postOf(*found);
}

void StoryReader::receiveAlert(const Event& event)
{
    const auto held = keyOf(event, event.fieldText("fingerprint"));
    if (event.fieldText("status") != "firing") {
        m_held.erase(held);
        return;
    }
    const auto* post = postOf(event);
    const auto* firing = post ? confirmFiring(post->node, event) : nullptr;
    if (!m_held.insert(held).second)
        return;
    if (firing && post->at - firing->from > story_alerts_detail::firstPostWithin && !find(post->id)) {
        auto& again = append(*post, StoryBlock::Kind::Resent);
        again.about = firing->about;
        again.text = filled(Words::tr("sends the alert again: %1 gets it"), {event.node});
        again.brief = Words::tr("sent again", "an alert");
    }
    auto& block = append(event, StoryBlock::Kind::Arrival);
    block.text = filled(Words::tr("new alert: %1"), {subjectOf(event)});
    block.brief = Words::tr("new alert");
}

} // namespace halab::lab
