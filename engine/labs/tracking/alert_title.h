#pragma once

// The short titles by which cards, phones and log entries name an alert.

#include "host/trace.h"

#include <string>
#include <string_view>

namespace halab::tracking {

/// Returns a title for the notification or alert group of `event`, such as "AppDown · app-2". Returns an empty string
/// if the event has no alert name.
std::string alertTitle(const Event& event);
std::string alertTitle(std::string_view name, std::string_view instance);

} // namespace halab::tracking
