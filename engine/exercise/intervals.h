#pragma once

#include "alertmanager/defaults.h"
#include "base/time.h"

namespace halab::lab {

/// What decides when something happens, by the nodes' configurations and flags; the originals' defaults where they say
/// nothing.
struct Intervals {
    Duration scrape = std::chrono::minutes{1};
    Duration evaluation = std::chrono::minutes{1};
    Duration hold{}; ///< `for` of the first alert
    Duration groupWait = std::chrono::seconds{30};
    Duration groupInterval = std::chrono::minutes{5};
    Duration peerTimeout = alertmanager::defaultPeerTimeout;

    /// Until a scrape fails and an evaluation sees it, at the longest.
    Duration seen() const { return scrape + evaluation; }
};

} // namespace halab::lab
