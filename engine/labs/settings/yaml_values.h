#pragma once

// Reads values of users' YAML together with their source locations.

#include "base/time.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "settings/source_value.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

SourceLocation locationOf(const yaml::Node& node, const std::string& file);
/// Returns a scalar with its location, or an empty value for other nodes. It is marked as unknown if it contains a
/// template such as `{{ .Values.x }}` or `${X}`.
SourceValue scalarOf(const yaml::Node* node, const std::string& file);
/// Parses a duration such as "30s" or "5m". Returns std::nullopt if `node` is not a valid duration.
std::optional<Duration> durationOf(const yaml::Node* node);

/// Returns true if `text` contains "{{" or "${".
bool isTemplate(std::string_view text);

} // namespace halab::deploy
