#pragma once

#include "gui/session/message_animator.h"
#include "host/trace.h"

#include <algorithm>
#include <iterator>
#include <vector>

namespace halab::app {

/// Of the lab's time: so long before a moment a message may have been sent to be seen on its way.
inline constexpr Duration pastMessageTime = std::chrono::milliseconds{700};

/// The messages that were on their way at a moment of the past. `events` are in order of time.
template <class Events> std::vector<MovingGlyph> messagesAt(const Events& events, Time moment)
{
    /// At the moment in which it is sent it would be hidden by its sender.
    constexpr double progressAtFirst = 0.35;
    std::vector<MovingGlyph> messages;
    for (auto event = std::ranges::upper_bound(events, moment, {}, &Event::at); event != events.begin();) {
        --event;
        const auto since = moment - event->at;
        if (since > pastMessageTime || messages.size() >= MessageAnimator::glyphsMax)
            break;
        auto glyph = MessageAnimator::glyphOf(*event);
        const auto isLike = [&](const MovingGlyph& other) { // gossip repeats itself
            return other.from == glyph->from && other.to == glyph->to && other.glyph == glyph->glyph;
        };
        if (glyph && !glyph->to.isEmpty() && glyph->to != glyph->from && std::ranges::none_of(messages, isLike)) {
            glyph->progress = progressAtFirst + (1 - progressAtFirst) * seconds(since) / seconds(pastMessageTime);
            messages.push_back(std::move(*glyph));
        }
    }
    return messages;
}

} // namespace halab::app
