#pragma once

// The command-line flags and features that differ between Prometheus releases, and the flags that are accepted only for
// compatibility.

#include "base/flags.h"
#include "base/release_flag.h"
#include "prometheus/flags/options.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::prometheus {

/// Registers the flags that have no effect in this program, with their defaults, so that a Prometheus command line
/// works unchanged.
void bindIgnoredFlags(Flags& flags, Options& options);

/// Validates the flags against the release selected by --like. A flag that the release lacks is an error only if its
/// value differs from the default. Also validates the number of listen addresses and the accepted remote write
/// messages. Uses kingpin's error messages.
Status checkRelease(const Options& options);

/// Returns the name and value of each flag that the emulated release has.
std::vector<std::pair<std::string, std::string>> flagsOfRelease(Options options);

/// Returns which Prometheus releases support the command-line flag `name`. Returns std::nullopt if neither the real
/// Prometheus nor HA Lab's emulation has the flag.
std::optional<ReleaseFlag> releaseFlag(std::string_view name);
/// Returns which releases have this --enable-feature value, or nullptr if it is unknown.
const ReleaseFlag* releaseFeature(std::string_view name);

/// How a node supports an --enable-feature value when it emulates a given release.
enum class FeatureSupport {
    Implemented,
    NotImplemented, ///< Prometheus has the feature, but this program does not
    AlwaysOn,
    /// The release does not have the feature.
    Unknown,
};
FeatureSupport featureSupport(std::string_view feature, const Traits& traits);
/// Returns the warning that the emulated release logs for an obsolete --enable-feature value, or nullptr if there is no
/// warning. An obsolete feature has been replaced by a configuration key or a flag.
const char* replacedFeatureWarning(std::string_view feature, const Traits& traits);

} // namespace halab::prometheus
