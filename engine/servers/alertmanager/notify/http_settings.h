#pragma once

// Converts http_config and tls_config blocks into the configuration of the outbound HTTP client.

#include "alertmanager/config/settings.h"
#include "host/outbound/client_config.h"
#include "host/outbound/jwt_bearer_client.h"

#include <optional>
#include <string>

namespace halab::alertmanager {

/// Converts an http_config block. Returns the defaults if `settings` is nullptr.
outbound::ClientConfig clientConfig(const Settings* settings);

/// Returns the JWT bearer grant of an http_config's oauth2 block, or std::nullopt if it does not use that grant type.
std::optional<outbound::JwtBearerGrant> signedGrant(const Settings* settings);

/// Returns the error for an http_config that refers to a secret manager (`password_ref`), or an empty string.
/// Alertmanager has no secret manager, and reports this when it creates the receiver: `unable to use password: cannot
/// use secret ref without manager`.
std::string secretRefError(const Settings& settings);
/// Returns an error message if oauth2.tls_config in `settings` refers to a secret manager, otherwise an empty string.
/// Alertmanager has no secret manager, but reports this error only when it sends a notification.
std::string oauth2SecretRefError(const Settings* settings);

/// Converts a tls_config block.
outbound::TlsConfig tlsConfig(const Settings& settings);

} // namespace halab::alertmanager
