#pragma once

// Describes the HTTP client keys shared by scrape jobs, Alertmanagers, discoveries and remote stores (see keys.h). The
// validation follows config/http_config.go of prometheus/common.

#include "host/outbound/client_config.h"
#include "prometheus/config/keys.h"

namespace halab::prometheus {

/// Visits the HTTP client keys. If `validates` is false, errors from the final validation of the whole client are
/// ignored. Prometheus 2.42 does this for http_sd.
void visitClientKeys(ConfigVisitor& keys, outbound::ClientConfig& client, bool validates = true);

/// Each keysOf() overload visits the configuration keys of one block.
void keysOf(ConfigVisitor& keys, outbound::TlsConfig& tls);
void keysOf(ConfigVisitor& keys, outbound::BasicAuth& basic);
void keysOf(ConfigVisitor& keys, outbound::Authorization& authorization);
void keysOf(ConfigVisitor& keys, outbound::OAuth2& oauth2);
void keysOf(ConfigVisitor& keys, outbound::HeaderValues& header);

} // namespace halab::prometheus
