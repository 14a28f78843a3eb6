#pragma once

// Describes the keys of the blocks in ignored_config.h (see keys.h).

#include "prometheus/config/ignored_config.h"
#include "prometheus/config/keys.h"

namespace halab::prometheus {

/// Each keysOf() overload visits the configuration keys of one block.
void keysOf(ConfigVisitor& keys, RuntimeConfig& runtime);
void keysOf(ConfigVisitor& keys, OtlpConfig& otlp);
void keysOf(ConfigVisitor& keys, TracingConfig& tracing);
void keysOf(ConfigVisitor& keys, Sigv4Config& sigv4);
void keysOf(ConfigVisitor& keys, RemoteReadConfig& config);

} // namespace halab::prometheus
