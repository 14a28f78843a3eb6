#pragma once

// What the releases' flags and features differ in, and those that are taken for the sake of command lines alone.

#include "base/flags.h"
#include "base/release_flag.h"
#include "prometheus/flags/options.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::prometheus {

/// Flags whose subject this program does not have: taken with their defaults, so that a command line works unchanged.
void bindIdleFlags(Flags& flags, Options& options);

/// Refuses flags that the release of --like does not have, in kingpin's words.
Status checkRelease(const Options& options);

/// Name and value of the flags that the release has.
std::vector<std::pair<std::string, std::string>> flagsOfRelease(Options options);

/// What the releases know of a flag; nothing for one that none of them has, and our nodes neither.
std::optional<ReleaseFlag> releaseFlag(std::string_view name);
/// The same of a name of --enable-feature; null for one that is not known here.
const ReleaseFlag* releaseFeature(std::string_view name);

/// What a release says of a name of --enable-feature.
enum class FeatureKind {
    Works,
    Absent, ///< the original has it, and we do not
    Usual, ///< always on
    Unknown,
};
FeatureKind kindOf(std::string_view feature, const Traits& traits);
/// The release's warning about a feature that a key or a flag has replaced; null for others.
const char* replacedFeatureWarning(std::string_view feature, const Traits& traits);

} // namespace halab::prometheus
