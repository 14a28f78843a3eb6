#pragma once

// Detects reverse proxies in front of the servers: nginx, HAProxy, Caddy, Traefik and Envoy.

#include "deploy/deployment.h"

#include <cstddef>
#include <string_view>

namespace halab::deploy {

/// Returns true if `image` contains the name of a supported proxy, such as "nginx".
bool isProxyImage(std::string_view image);

/// Finds the proxies among the servers from index `firstServer` on, and adds a frontend for each group of backends in
/// their configurations.
void addProxyFrontends(Deployment& deployment, std::size_t firstServer);

} // namespace halab::deploy
