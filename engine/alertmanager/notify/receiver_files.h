#pragma once

// Checks the files that a receiver needs when it is created.

#include "alertmanager/config/config.h"
#include "base/result.h"
#include "host/disk.h"

namespace halab::alertmanager {

/// Checks that a receiver's integrations can be created, as upstream Alertmanager does when it builds the receiver.
/// Their tls_config files, and for some their token files, must be readable, and they must not refer to a secret
/// manager. Returns all errors, joined by "; ". Files that are used later (for an OAuth 2.0 token or an e-mail's
/// tls_config) are not checked.
Status checkReceiverFiles(const Disk& disk, const ReceiverConfig& receiver, const Traits& traits);

} // namespace halab::alertmanager
