#pragma once

// Describes the keys of remote_write (see keys.h).

#include "prometheus/config/keys.h"
#include "prometheus/config/remote_write_config.h"

namespace halab::prometheus {

/// Each keysOf() overload visits the configuration keys of one block.
void keysOf(ConfigVisitor& keys, QueueConfig& queue);
void keysOf(ConfigVisitor& keys, MetadataConfig& metadata);
void keysOf(ConfigVisitor& keys, RemoteWriteConfig& config);

/// Validates the custom `headers` of remote_write or remote_read. Returns an error for a reserved header, such as Host
/// or Authorization.
BlockError checkRemoteHeaders(const std::map<std::string, std::string>& headers);

} // namespace halab::prometheus
