#pragma once

// The result of an API handler: either a ready response, or work that produces one over several iterations of the event
// loop. This keeps a large response from blocking the node, whose other requests, timers and gossip share the same
// thread.

#include "host/http/message.h"

#include <functional>
#include <optional>
#include <utility>

namespace halab::alertmanager::api {

class DeferredResponse {
public:
    /// Does a few milliseconds of work at most. Returns the response when finished, otherwise std::nullopt.
    using Step = std::function<std::optional<http::Response>()>;

    DeferredResponse(http::Response response) // NOLINT(google-explicit-constructor): most answers are just that
        : m_step([response = std::move(response)]() mutable { return std::optional(std::move(response)); })
    {
    }
    explicit DeferredResponse(Step step)
        : m_step(std::move(step))
    {
    }
    /// Creates an API response that first runs the slow `backgroundWork` on a worker thread. The callback `step` is
    /// called only after that work is done.
    DeferredResponse(std::function<void()> backgroundWork, Step step)
        : m_backgroundWork(std::move(backgroundWork))
        , m_step(std::move(step))
    {
    }

    /// Hands the caller the background task that must run before the first runStep() call. Returns an empty function if
    /// there is no such task, or if it was already taken.
    std::function<void()> takeBackgroundWork() { return std::exchange(m_backgroundWork, {}); }

    /// Runs the next step. Call it repeatedly until it returns the response.
    std::optional<http::Response> runStep() { return m_step(); }

    /// Returns a deferred response that applies `edit` to this one's result.
    DeferredResponse withEdit(std::function<void(http::Response&)> edit) &&
    {
        return {std::move(m_backgroundWork), [step = std::move(m_step), edit = std::move(edit)] {
                    auto response = step();
                    if (response)
                        edit(*response);
                    return response;
                }};
    }

private:
    std::function<void()> m_backgroundWork;
    Step m_step;
};

} // namespace halab::alertmanager::api
