#pragma once

// prometheus.yml as a whole, its jobs and its Alertmanagers.

#include "prometheus/config/config.h"
#include "prometheus/config/keys.h"

namespace halab::prometheus {

void keysOf(Keys& keys, GlobalConfig& global);
void keysOf(Keys& keys, RetentionConfig& retention);
void keysOf(Keys& keys, ScrapeConfig& job);
void keysOf(Keys& keys, AlertmanagerConfig& block);
void keysOf(Keys& keys, Config& config);

/// scrape_protocols where nobody sets them; empty for releases without the key.
std::vector<std::string> defaultProtocols(const Traits& traits);

/// scrape_configs, which other files may have, too.
void scrapeConfigsKey(Keys& keys, std::vector<ScrapeConfig>& jobs);

/// What a job has until it is completed; an empty list is one that the file says.
std::vector<std::string> unsetProtocols();
Complaint checkProtocols(const std::vector<std::string>& protocols, const Traits& traits, const std::string& where);

/// What a job takes from `global`, and whether all of it goes together.
Complaint completeJob(ScrapeConfig& job, const GlobalConfig& global, const Traits& traits);

} // namespace halab::prometheus
