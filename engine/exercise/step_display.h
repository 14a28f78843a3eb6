#pragma once

// The display options of a step. They are parsed from lab.yaml and passed to the window unchanged.

#include <chrono>
#include <cstddef>
#include <string>

namespace halab::lab {

/// Which state of the nodes the picture shows during a step: the key “picture” of lab.yaml.
struct PictureParts {
    bool samples = false; ///< of each Prometheus, and who scrapes a target
    bool log = false; ///< the notification log of each Alertmanager
    bool silences = false;
    bool phone = false; ///< a receiver is one
    bool heartbeat = false; ///< the phone expects its notifications at regular intervals

    bool operator==(const PictureParts&) const = default;
};

/// An expression that a step offers to draw over the run so far.
struct StepChart {
    static constexpr std::size_t countMax = 4; ///< of a step
    static constexpr std::chrono::seconds reach{3600}, step{1};

    std::string title, node, expression;
};

} // namespace halab::lab
