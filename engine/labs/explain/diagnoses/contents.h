#pragma once

// Extracts the alerts of two notifications in a comparable form.

#include "explain/diagnoses/causes.h"

#include <string>
#include <utility>
#include <vector>

namespace halab::explain {

/// The sorted identifiers (hashes or fingerprints) of a notification's alerts.
struct NotificationContent {
    std::vector<std::string> firing, resolved;

    bool isEmpty() const { return firing.empty() && resolved.empty(); }
    bool operator==(const NotificationContent&) const = default;
};

/// Returns the firing and resolved alerts of `repeat.previous` and of `repeat.current`. They are taken from the
/// notification log entries if possible, otherwise from the alerts' fingerprints. An element of the pair is empty if
/// that notification's alerts are unknown.
std::pair<NotificationContent, NotificationContent> contentsOf(const RepeatedNotification& repeat);

/// Returns the alerts that are resolved in the previous notification and firing in the current one. Omits alerts
/// without a fingerprint.
std::vector<AlertRef> alertsFiringAgain(const RepeatedNotification& repeat);

} // namespace halab::explain
