#pragma once

#include <string>
#include <utility>

namespace halab::lab {

/// What the guide says about a check, and whether that sends the student back to the start of the step.
struct CheckMessage {
    /// Implicit, because most messages give no such advice.
    CheckMessage(std::string messageText = {}, bool isRetryAdvice = false)
        : text(std::move(messageText))
        , advisesRetry(isRetryAdvice)
    {
    }

    bool empty() const { return text.empty(); }
    bool operator==(const CheckMessage&) const = default;

    std::string text;
    bool advisesRetry;
};

} // namespace halab::lab
