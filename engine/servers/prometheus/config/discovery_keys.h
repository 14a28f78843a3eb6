#pragma once

// Describes the keys of static_configs and of the *_sd_configs (see keys.h).

#include "prometheus/config/discovery_config.h"
#include "prometheus/config/keys.h"

namespace halab::prometheus {

/// Visits the service discovery keys of a scrape job or of an `alertmanagers` entry in prometheus.yml. `groups` holds
/// static_configs, and `discoveries` holds the supported *_sd_configs.
void visitDiscoveryKeys(ConfigVisitor& keys, Discoveries& discoveries, std::vector<TargetGroup>& groups);

/// Each keysOf() overload visits the configuration keys of one block.
void keysOf(ConfigVisitor& keys, TargetGroup& group);
void keysOf(ConfigVisitor& keys, FileDiscovery& discovery);
void keysOf(ConfigVisitor& keys, DnsDiscovery& discovery);
void keysOf(ConfigVisitor& keys, HttpDiscovery& discovery);
void keysOf(ConfigVisitor& keys, DockerDiscovery& discovery);
void keysOf(ConfigVisitor& keys, DockerDiscovery::Filter& filter);
void keysOf(ConfigVisitor& keys, KubernetesDiscovery& discovery);
void keysOf(ConfigVisitor& keys, KubernetesDiscovery::Selector& selector);

/// Rejects a static target whose address contains a slash. Use it only if no relabelling could still correct the
/// address.
BlockError checkStaticTargets(const std::vector<TargetGroup>& groups);

} // namespace halab::prometheus
