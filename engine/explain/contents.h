#pragma once

// Extracts the alerts of two notifications in a comparable form.

#include "explain/causes.h"

#include <string>
#include <utility>
#include <vector>

namespace halab::explain {

/// The sorted identifiers (hashes or fingerprints) of a notification's alerts.
struct Content {
    std::vector<std::string> firing, resolved;

    bool isEmpty() const { return firing.empty() && resolved.empty(); }
    bool operator==(const Content&) const = default;
};

/// Returns the contents of the previous and the current notification, from their notification log entries or else from
/// fingerprints. A content is empty if it is unknown.
std::pair<Content, Content> contentsOf(const Repeat& repeat);

/// Returns the alerts that are resolved in the previous notification and firing in the current one. Omits alerts
/// without a fingerprint.
std::vector<AlertMark> firingAgain(const Repeat& repeat);

} // namespace halab::explain
