#pragma once

// Describes the keys of the blocks in ignored_config.h (see keys.h).

#include "prometheus/config/idle_config.h"
#include "prometheus/config/keys.h"

namespace halab::prometheus {

/// Each keysOf() overload visits the configuration keys of one block.
void keysOf(Keys& keys, RuntimeConfig& runtime);
void keysOf(Keys& keys, OtlpConfig& otlp);
void keysOf(Keys& keys, TracingConfig& tracing);
void keysOf(Keys& keys, Sigv4Config& sigv4);
void keysOf(Keys& keys, RemoteReadConfig& config);

} // namespace halab::prometheus
