#pragma once

// The resources of prometheus-operator, with all that the operator adds by itself.

#include "deploy/sources/kubernetes/site.h"

#include <string>
#include <string_view>

namespace halab::deploy::kubernetes {

inline constexpr std::string_view operatorGroup = "monitoring.coreos.com";

/// The servers of `Alertmanager` and `Prometheus`, and the headless Services that the operator makes for them.
void addOperatedServers(Site& site);

/// What the Prometheus servers do: rules, jobs, and whom they tell. Needs all fronts.
void addOperatedSetups(Site& site);

/// `Server::made` of the Prometheus servers.
void addOperatedFiles(Site& site);

/// Whether a resource is picked: `what` is "rule", "serviceMonitor" and so on.
Answer picks(const Cluster& cluster, const Manifest& owner, std::string_view what, const Manifest& candidate);

/// Fills in what an Alertmanager of the operator has for its configuration: the Secret as its file, and in
/// `Server::made` what the operator makes of it and each AlertmanagerConfig.
void addOperatedConfiguration(Site& site, const Manifest& manifest, Server& server);

/// Routes of AlertmanagerConfigs that wait for alerts without a namespace.
void findNamespaceMatchers(Site& site);

} // namespace halab::deploy::kubernetes
