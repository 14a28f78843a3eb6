#include "lab/demo/storyboard_cursor.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

StoryboardCursor::StoryboardCursor(std::span<const SceneScript> scenes)
    : m_remaining(scenes)
{
    if (isNext(SceneTrigger::Kind::Previous))
        advance();
}

bool StoryboardCursor::isNext(SceneTrigger::Kind kind) const
{
    return !m_remaining.empty() && m_remaining.front().trigger.kind == kind;
}

/// Queues the next scene, and those that share its moment. Earlier scenes cannot wait longer than they do.
void StoryboardCursor::advance(const Event& event)
{
    const auto& trigger = m_remaining.front().trigger;
    const Time dueAt = trigger.delay > Duration::zero() ? event.at + trigger.delay : zeroTime;
    for (auto& earlier : m_reached)
        earlier.dueAt = std::min(earlier.dueAt, dueAt);
    for (bool isFirst = true; isFirst || isNext(SceneTrigger::Kind::Previous); isFirst = false) {
        m_reached.push_back({.script = &m_remaining.front(), .trigger = trigger.kind, .event = event, .dueAt = dueAt});
        m_remaining = m_remaining.subspan(1);
    }
}

bool StoryboardCursor::onAction(const std::string& keyword)
{
    const bool isAnnounced = isNext(SceneTrigger::Kind::Action) && m_remaining.front().trigger.id == keyword;
    if (isAnnounced)
        advance();
    return isAnnounced;
}

void StoryboardCursor::onEvent(const Event& event, const Evidence& evidence)
{
    if (isNext(SceneTrigger::Kind::Event) && fits(event, m_remaining.front().trigger.event, evidence))
        advance(event);
}

void StoryboardCursor::skipTo(SceneTrigger::Kind kind, const std::string& id)
{
    const auto found = std::ranges::find_if(
        m_remaining, [&](const SceneScript& scene) { return scene.trigger.kind == kind && scene.trigger.id == id; });
    if (found == m_remaining.end())
        return;
    m_remaining = {found, m_remaining.end()};
    advance();
}

void StoryboardCursor::onStepPassed()
{
    for (auto& delayed : m_reached)
        delayed.dueAt = zeroTime;
    while (!m_remaining.empty()) {
        if (isNext(SceneTrigger::Kind::End) || isNext(SceneTrigger::Kind::Moment))
            advance();
        else
            m_remaining = m_remaining.subspan(1);
    }
}

void StoryboardCursor::skipAnnouncement()
{
    if (isNext(SceneTrigger::Kind::Action))
        m_remaining = m_remaining.subspan(1);
    while (isNext(SceneTrigger::Kind::Previous))
        m_remaining = m_remaining.subspan(1);
}

std::vector<StoryboardCursor::DueScene> StoryboardCursor::takeDueScenes(Time now)
{
    std::vector<DueScene> out;
    for (; !m_reached.empty() && m_reached.front().dueAt <= now; m_reached.pop_front())
        out.push_back(std::move(m_reached.front()));
    return out;
}

} // namespace halab::lab
