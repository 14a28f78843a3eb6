#pragma once

// Reconstructs the in-flight messages that the topology view draws for a past moment.

#include "gui/session/message_animator.h"
#include "host/trace.h"

#include <algorithm>
#include <iterator>
#include <vector>

namespace halab::app {

/// When the past is viewed, a message is drawn as in flight for this much lab time after it was sent.
inline constexpr Duration pastMessageTravelTime = std::chrono::milliseconds{700};

/// Returns the messages to draw as in flight at a past `moment`. `events` must be sorted by time.
template <class Events> std::vector<MovingGlyph> messagesAt(const Events& events, Time moment)
{
    /// The fraction of its path at which a message is first drawn. At 0, the sender's card would hide the message.
    constexpr double initialProgress = 0.35;
    std::vector<MovingGlyph> messages;
    for (auto event = std::ranges::upper_bound(events, moment, {}, &Event::at); event != events.begin();) {
        --event;
        const auto age = moment - event->at;
        if (age > pastMessageTravelTime || messages.size() >= MessageAnimator::glyphsMax)
            break;
        auto glyph = MessageAnimator::glyphOf(*event);
        const auto isDuplicate = [&](const MovingGlyph& other) { // gossip is retransmitted
            return other.from == glyph->from && other.to == glyph->to && other.glyph == glyph->glyph;
        };
        if (glyph && !glyph->to.isEmpty() && glyph->to != glyph->from && std::ranges::none_of(messages, isDuplicate)) {
            glyph->progress = initialProgress + (1 - initialProgress) * seconds(age) / seconds(pastMessageTravelTime);
            messages.push_back(std::move(*glyph));
        }
    }
    return messages;
}

} // namespace halab::app
