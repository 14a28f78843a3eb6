#pragma once

// Handles the YAML tags of a Compose service, and reports the tags and keys that the service reader does not know.

#include "deploy/sources/compose/service.h"

#include <string>

namespace halab::deploy::compose {

/// Adds a gap to `service` for each key of `definition` that is neither read nor known to be irrelevant.
void addUnknownKeyGaps(const yaml::Node& definition, const std::string& file, ComposeService& service);

/// Clears the settings of `service` that `definition` tags with !override or !reset, and adds a gap for any other tag.
/// Returns what remains to be merged.
yaml::Node applyMergeTags(
    const ComposeContext& context, yaml::Node definition, const std::string& file, ComposeService& service);

} // namespace halab::deploy::compose
