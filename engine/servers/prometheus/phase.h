#pragma once

// Computes when a server scrapes and evaluates. Each target and each rule group has its own offset (phase) within the
// interval, derived from a hash of labels. Two servers are in phase only if their hashes give the same offset.

#include "base/time.h"
#include "model/labels.h"
#include "prometheus/traits.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace halab::prometheus {

/// Returns the XXH64 label hash from which Prometheus derives the time offsets of scrapes and rule evaluations. The
/// hashed bytes depend on the release. Each label name and value is either followed by 0xFF or prefixed with its
/// length.
std::uint64_t phaseHash(const model::Labels& labels, const Traits& traits);

/// Returns a rule group's last evaluation time at or before `now`. Evaluations are due when unix time ≡ hash({file,
/// name}) modulo the interval.
Time evaluationSlot(
    Time now, const std::string& file, const std::string& name, Duration interval, const Traits& traits);

/// Returns the per-server seed of the scrape offsets. Replicas get different seeds if their host names or external
/// labels differ.
std::uint64_t jitterSeed(std::string_view fqdn, const model::Labels& externalLabels);

/// Returns how long a scrape loop that starts at `now` waits for its first scrape. It waits until unix time mod
/// interval = (targetHash XOR seed) mod interval.
Duration firstScrapeDelay(Time now, Duration interval, std::uint64_t targetHash, std::uint64_t seed);

} // namespace halab::prometheus
