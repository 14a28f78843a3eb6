#pragma once

// Detects reverse proxies in front of the servers: nginx, HAProxy, Caddy, Traefik and Envoy.

#include "deploy/deployment.h"

#include <cstddef>
#include <string_view>

namespace halab::deploy {

/// Returns true if `image` contains the name of a supported proxy, such as "nginx".
bool isProxyImage(std::string_view image);

/// Finds reverse proxies, such as nginx, in `deployment.servers`, starting at index `firstServer`. Adds a
/// ServiceFrontend (an address in front of several servers) for each group of backends in a proxy's configuration.
void addProxyFrontends(Deployment& deployment, std::size_t firstServer);

} // namespace halab::deploy
