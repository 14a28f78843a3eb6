#pragma once

// The result of an API handler: either a ready response, or work that produces one over several iterations of the event
// loop. This keeps a large response from blocking the node, whose other requests, timers and gossip share the same
// thread.

#include "host/http/message.h"

#include <functional>
#include <optional>
#include <utility>

namespace halab::alertmanager::api {

class Answer {
public:
    /// Does a few milliseconds of work at most. Returns the response when finished, otherwise std::nullopt.
    using Step = std::function<std::optional<http::Response>()>;

    Answer(http::Response response) // NOLINT(google-explicit-constructor): most answers are just that
        : m_step([response = std::move(response)]() mutable { return std::optional(std::move(response)); })
    {
    }
    explicit Answer(Step step)
        : m_step(std::move(step))
    {
    }
    /// Creates a response whose slow `backgroundWork` runs on a worker thread before the first step.
    Answer(std::function<void()> beside, Step step)
        : m_beside(std::move(beside))
        , m_step(std::move(step))
    {
    }

    /// Moves out the work that must run before the first step. The result is empty if there is none or it was already
    /// taken.
    std::function<void()> takeBeside() { return std::exchange(m_beside, {}); }

    /// Runs the next step. Call it repeatedly until it returns the response.
    std::optional<http::Response> proceed() { return m_step(); }

    /// Returns a deferred response that applies `edit` to this one's result.
    Answer with(std::function<void(http::Response&)> change) &&
    {
        return {std::move(m_beside), [step = std::move(m_step), change = std::move(change)] {
                    auto response = step();
                    if (response)
                        change(*response);
                    return response;
                }};
    }

private:
    std::function<void()> m_beside;
    Step m_step;
};

} // namespace halab::alertmanager::api
