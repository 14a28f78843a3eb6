#pragma once

// Loads a server's configuration file and the rule files that it refers to, at startup and on reload.

#include "host/disk.h"
#include "prometheus/config/config.h"
#include "prometheus/config/rule_file.h"
#include "promql/semantics.h"

#include <string>
#include <vector>

namespace halab::prometheus {

/// Loads the configuration file and its scrape_config_files, but not the rule files. Paths are resolved relative to the
/// file's directory, and are later printed that way.
/// If `skipsUnsupported` is true, unsupported keys are skipped instead of rejected (skip_unsupported.h). `ignoredKeys`
/// receives the locations of keys that have no effect.
/// Errors: `open FILE: …`, `parsing YAML file FILE: …`.
Result<Config> loadConfigFile(const Disk& disk, const std::string& file, const Traits& traits,
    bool skipsUnsupported = false, std::vector<std::string>* ignoredKeys = nullptr);

/// Loads the rule files in the order of the rule_files patterns, and by file name within each pattern.
/// Errors: `error retrieving rule files for PATTERN: …`, `error loading rules, previous rule set restored: …`.
Result<std::vector<RuleGroupConfig>> loadRuleFiles(const Disk& disk, const Config& config, const Traits& traits,
    const promql::Semantics& semantics, std::vector<UnknownKey>* unknownKeys = nullptr);

} // namespace halab::prometheus
