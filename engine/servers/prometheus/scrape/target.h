#pragma once

// A scrape target: how its labels and URL come about (scrape/target.go of Prometheus 2.42 and 3.5).

#include "base/result.h"
#include "base/time.h"
#include "model/labels.h"
#include "prometheus/config/config.h"
#include "prometheus/target_url.h"
#include "prometheus/traits.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace halab::prometheus {

enum class TargetHealth { Unknown, Up, Down };
std::string_view targetHealthName(TargetHealth health);

struct Target {
    model::Labels discoveredLabels; ///< before relabelling
    model::Labels labels;           ///< after it, with those that begin with __
    model::Labels publicLabels;     ///< what its series get
    TargetUrl place;
    std::uint64_t hash = 0; ///< identity: labels and URL
    Duration interval{}, timeout{};

    // Of its last scrape.
    TargetHealth health = TargetHealth::Unknown;
    std::string lastError;
    Time lastScrape = zeroTime;
    Duration lastDuration{};
};
using TargetPtr = std::shared_ptr<Target>;

struct BuiltTarget {
    model::Labels discoveredLabels;
    TargetPtr target; ///< null: dropped by relabelling
};

/// What an address without a port becomes, and one with the port of its scheme.
enum class UsualPorts {
    Added,   ///< until 3.0: 127.0.0.1 → 127.0.0.1:80
    Removed, ///< 127.0.0.1:80 → 127.0.0.1, with the feature no-default-scrape-port
    AsGiven, ///< 3.0
};

/// Errors in the real words: `no address`, `"a/b" is not a valid hostname` …
Result<BuiltTarget> buildTarget(const ScrapeConfig& config, const TargetGroup& group, const std::string& address,
    const Traits& traits, UsualPorts ports = UsualPorts::Added);

} // namespace halab::prometheus
