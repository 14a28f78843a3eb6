#pragma once

// Describes the keys of prometheus.yml: the top level, the scrape jobs and the Alertmanager blocks (see keys.h).

#include "prometheus/config/config.h"
#include "prometheus/config/keys.h"

namespace halab::prometheus {

/// Each keysOf() overload visits the configuration keys of one block.
void keysOf(ConfigVisitor& keys, GlobalConfig& global);
void keysOf(ConfigVisitor& keys, RetentionConfig& retention);
void keysOf(ConfigVisitor& keys, ScrapeConfig& job);
void keysOf(ConfigVisitor& keys, AlertmanagerConfig& block);
void keysOf(ConfigVisitor& keys, Config& config);

/// Returns the default of scrape_protocols, or an empty list if the release does not have that key.
std::vector<std::string> defaultProtocols(const Traits& traits);

/// Visits the scrape_configs key. Used for the main file and for each file in scrape_config_files.
void visitScrapeConfigsKey(ConfigVisitor& keys, std::vector<ScrapeConfig>& jobs);

/// Returns the sentinel for "scrape_protocols is not set", which differs from an explicit empty list.
std::vector<std::string> unsetProtocols();
/// Validates scrape_protocols. `blockDescription` is used in error messages, for example "global config".
BlockError checkProtocols(
    const std::vector<std::string>& protocols, const Traits& traits, const std::string& blockDescription);

/// Applies the defaults from `global` to the job and validates the result.
BlockError finalizeScrapeConfig(ScrapeConfig& job, const GlobalConfig& global, const Traits& traits);

} // namespace halab::prometheus
