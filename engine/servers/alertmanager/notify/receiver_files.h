#pragma once

// Checks the files that a receiver needs when it is created.

#include "alertmanager/config/config.h"
#include "base/result.h"
#include "host/disk.h"

namespace halab::alertmanager {

/// Checks the files that upstream Alertmanager reads when it builds a receiver. The tls_config files must be readable,
/// and so must the token files of incident.io and Rocket.Chat. An http_config must not refer to a secret manager.
/// Returns the first error of each integration, joined by "; ". Files that are used later (for an OAuth 2.0 token or an
/// e-mail's tls_config) are not checked.
Status checkReceiverFiles(const Disk& disk, const ReceiverConfig& receiver, const Traits& traits);

} // namespace halab::alertmanager
