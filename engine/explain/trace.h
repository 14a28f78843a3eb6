#pragma once

#include "explain/record.h"
#include "explain/story.h"
#include "host/trace.h"

#include <functional>
#include <span>

namespace halab::explain {

/// The same from the events of Alertmanagers that run here, which tell all of it.
Record readTrace(std::span<const Event> events);
/// Their stories, in which each notification has the kind that the picture gives it.
Account explainTrace(std::span<const Event> events);

/// Returns the kinds of events that readTrace() uses. A caller may omit all others.
std::vector<std::string_view> traceKinds();

/// The cause of one notification, independent of the trace that it was derived from.
struct NotificationCause {
    std::string name; ///< A name or alias from the catalogue of causes.
    std::string answer, brief, advice; ///< See Ruling.
    std::string previousSender; ///< The sender of the notification that it repeats, if any.
};

/// Returns what *Why?* answers about the notification that `sender` delivered at `arrived`, for a target that
/// `isWanted` accepts. Returns std::nullopt if that notification needs no explanation.
std::optional<NotificationCause> findNotificationCause(std::span<const Event> events, const std::string& sender,
    Time arrived, const std::function<bool(const Target&)>& isWanted);

} // namespace halab::explain
