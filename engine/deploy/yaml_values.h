#pragma once

// Lenient accessors for users' YAML. A missing value or one of the wrong type gives an empty result, never an error,
// because the file is meant for another program that may accept more than we do.

#include "base/time.h"
#include "deploy/source_value.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// Returns the value of `key`, or nullptr if `node` is nullptr or not a map, or if the key is missing or null.
const yaml::Node* memberOf(const yaml::Node* node, std::string_view key);
/// Returns the items of a list, or an empty vector if `node` is not a list.
const std::vector<yaml::Node>& itemsOf(const yaml::Node* node);

SourceLocation locationOf(const yaml::Node& node, const std::string& file);
/// Returns a scalar with its location, or an empty value for other nodes. It is marked as unknown if it contains a
/// template such as `{{ .Values.x }}` or `${X}`.
SourceValue scalarOf(const yaml::Node* node, const std::string& file);
/// Returns the scalar values of a map by key, or an empty map for other nodes.
std::map<std::string, std::string> stringMapOf(const yaml::Node* node);
/// Parses a duration such as "30s" or "5m". Returns std::nullopt if `node` is not a valid duration.
std::optional<Duration> durationOf(const yaml::Node* node);

/// Returns true if `text` contains "{{" or "${".
bool isTemplate(std::string_view text);

/// Serializes `node` with sorted keys, so that equivalent nodes give equal strings. Omits `excludedKeys` from the
/// top-level map.
std::string canonicalYaml(const yaml::Node& node, const std::vector<std::string_view>& excludedKeys = {});

} // namespace halab::deploy
