#pragma once

// Describes the keys of static_configs and of the *_sd_configs (see keys.h).

#include "prometheus/config/discovery_config.h"
#include "prometheus/config/keys.h"

namespace halab::prometheus {

/// Visits static_configs, stored in `groups`, and all *_sd_configs of a scrape job or an Alertmanager block.
void discoveryKeys(Keys& keys, Discoveries& discoveries, std::vector<TargetGroup>& groups);

/// Each keysOf() overload visits the configuration keys of one block.
void keysOf(Keys& keys, TargetGroup& group);
void keysOf(Keys& keys, FileDiscovery& discovery);
void keysOf(Keys& keys, DnsDiscovery& discovery);
void keysOf(Keys& keys, HttpDiscovery& discovery);
void keysOf(Keys& keys, DockerDiscovery& discovery);
void keysOf(Keys& keys, DockerDiscovery::Filter& filter);
void keysOf(Keys& keys, KubernetesDiscovery& discovery);
void keysOf(Keys& keys, KubernetesDiscovery::Selector& selector);

/// Rejects a static target whose address contains a slash. Use it only if no relabelling could still correct the
/// address.
Complaint checkStaticTargets(const std::vector<TargetGroup>& groups);

} // namespace halab::prometheus
