#pragma once

// Classifies the errors with which an Alertmanager logs a failed notification.

#include <string_view>

namespace halab::explain {

enum class SendErrorKind {
    Failed, ///< The receiver or the network failed.
    Canceled, ///< A reload or a shutdown ended an attempt.
    CanceledBeforeAttempt, ///< A reload or a shutdown ended the flush while it waited, so nothing was sent.
};

/// Returns the kind of `error`, a chain of Go errors whose innermost cause comes last.
constexpr SendErrorKind classifySendError(std::string_view error)
{
    constexpr std::string_view canceled = "context canceled"; // https://pkg.go.dev/context#Canceled
    if (error == canceled)
        return SendErrorKind::CanceledBeforeAttempt;
    return error.ends_with(canceled) ? SendErrorKind::Canceled : SendErrorKind::Failed;
}

constexpr bool isCancellation(std::string_view error) { return classifySendError(error) != SendErrorKind::Failed; }

} // namespace halab::explain
