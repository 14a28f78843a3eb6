#pragma once

// Describes the keys of remote_write (see keys.h).

#include "prometheus/config/keys.h"
#include "prometheus/config/remote_write_config.h"

namespace halab::prometheus {

/// Each keysOf() overload visits the configuration keys of one block.
void keysOf(ConfigVisitor& keys, QueueConfig& queue);
void keysOf(ConfigVisitor& keys, MetadataConfig& metadata);
void keysOf(ConfigVisitor& keys, RemoteWriteConfig& config);

/// Rejects custom headers of remote_write or remote_read that are reserved for the protocol.
BlockError checkRemoteHeaders(const std::map<std::string, std::string>& headers);

} // namespace halab::prometheus
