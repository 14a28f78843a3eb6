#pragma once

// What two messages say, in terms in which they can be compared.

#include "explain/causes.h"

#include <string>
#include <utility>
#include <vector>

namespace halab::explain {

/// The alerts of a message, each as something that tells it from the others; in order.
struct Content {
    std::vector<std::string> firing, resolved;

    bool isEmpty() const { return firing.empty() && resolved.empty(); }
    bool operator==(const Content&) const = default;
};

/// Of the earlier message and the later one: by their log entries, or else by fingerprints. Empty where it is not
/// known.
std::pair<Content, Content> contentsOf(const Repeat& repeat);

/// The alerts that the later message calls firing and the earlier one resolved, as far as their fingerprints are known.
std::vector<AlertMark> firingAgain(const Repeat& repeat);

} // namespace halab::explain
