#pragma once

#include "base/result.h"
#include "host/host.h"

#include <string_view>

namespace halab::http {

/// The address of a --web.listen-address flag: "127.0.0.1:9093", "[::1]:9093", ":9093" for all of the host's own, and by
/// name as "localhost:9093", which is looked up at once: of several addresses the first of IPv4, as Go's net.Listen.
/// Errors in its words (`address X: missing port in address`, `lookup tcp/x: unknown port`, `listen tcp: lookup x: no such
/// host`).
Result<SocketAddress> parseListenAddress(Host& host, std::string_view text);

} // namespace halab::http
