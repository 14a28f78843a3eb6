#pragma once

// Parses the target lists of file and HTTP discovery: [{"targets": ["web-1:80"], "labels": {"env": "lab"}}].

#include "base/result.h"
#include "prometheus/config/discovery_config.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

inline constexpr std::size_t targetListBytesMax = 16UL * 1024 * 1024;
inline constexpr std::size_t sourceTargetsMax = 100'000; ///< Maximum number of targets from one file or URL.

/// readJsonTargets() and readYamlTargets() parse a service discovery target list. Errors use Go's wording. If
/// `allowsUtf8` is true, label names may be any UTF-8, as in Prometheus 3.0 and later.
Result<std::vector<TargetGroup>> readJsonTargets(std::string_view text, bool allowsUtf8);
Result<std::vector<TargetGroup>> readYamlTargets(std::string_view text, const std::string& file, bool allowsUtf8);

std::size_t countTargets(const std::vector<TargetGroup>& groups);

/// Sets a label on every group, replacing any existing value.
void setLabelOnGroups(std::vector<TargetGroup>& groups, std::string_view name, std::string_view value);

} // namespace halab::prometheus
