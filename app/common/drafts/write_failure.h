#pragma once

#include "base/result.h"

#include <functional>
#include <utility>

namespace halab::app {

/// Tells the user when the background writes of a draft or of the progress begin to fail, without repeating it for each
/// further attempt.
class WriteFailureReporter {
public:
    using Handler = std::function<void(const Error& error)>;

    explicit WriteFailureReporter(Handler onFailure)
        : m_onFailure(std::move(onFailure))
    {
    }

    /// Calls the handler if `written` is an error and the previous write has succeeded.
    void check(const Status& written)
    {
        if (!std::exchange(m_isFailing, !written) && !written)
            m_onFailure(written.error());
    }
    bool isFailing() const { return m_isFailing; }

private:
    Handler m_onFailure;
    bool m_isFailing = false;
};

} // namespace halab::app
