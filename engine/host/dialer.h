#pragma once

// Resolves a configured host name and opens a TCP stream to it.

#include "host/host.h"

namespace halab {

/// Connects to the first reachable address of `endpoint`, like Go's net.Dialer. The addresses are tried in order and
/// share the timeout. Those of the other IP family are tried in parallel after 300 ms, or as soon as the first family
/// has failed. The error is `dial tcp: lookup NAME: no such host`, or that of the first address, such as `dial tcp A:
/// connect: connection refused`.
[[nodiscard]] Call dialEndpoint(Host& host, Endpoint endpoint, Duration timeout, Network::DialCallback done);

} // namespace halab
