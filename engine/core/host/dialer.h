#pragma once

// Resolves a configured host name and opens a TCP stream to it.

#include "host/host.h"

namespace halab {

/// Connects to the first reachable address of `endpoint`, like Go's net.Dialer. The addresses in the first address's IP
/// family are tried in order and share the timeout. The other family starts in parallel after 300 ms, or as soon as the
/// first family has failed. A failed lookup gives `dial tcp: lookup NAME: no such host`. If all addresses fail, the
/// first address's error is reported, such as `dial tcp A: connect: connection refused`.
[[nodiscard]] Call dialEndpoint(Host& host, Endpoint endpoint, Duration timeout, Network::DialCallback done);

} // namespace halab
