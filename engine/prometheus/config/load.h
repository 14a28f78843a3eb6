#pragma once

// What a server reads when it starts and when it is reloaded: its configuration file, and the rule files that this
// names.

#include "host/disk.h"
#include "prometheus/config/config.h"
#include "prometheus/config/rule_file.h"
#include "promql/semantics.h"

#include <string>
#include <vector>

namespace halab::prometheus {

/// The file alone. Paths in it are seen from its folder, and are printed so, too.
/// Errors: `open FILE: …`, `parsing YAML file FILE: …`.
/// `passesOver`: what this program does not support is left out instead of refused (passing_over.h).
/// `withoutEffect` gets the places of what nothing comes of.
Result<Config> loadConfigFile(const Disk& disk, const std::string& file, const Traits& traits, bool passesOver = false,
    std::vector<std::string>* withoutEffect = nullptr);

/// In the order of the patterns, below each by name.
/// Errors: `error retrieving rule files for PATTERN: …`, `error loading rules, previous rule set restored: …`.
Result<std::vector<RuleGroupConfig>> loadRuleFiles(const Disk& disk, const Config& config, const Traits& traits,
    const promql::Semantics& semantics, std::vector<UnknownKey>* unknownKeys = nullptr);

} // namespace halab::prometheus
