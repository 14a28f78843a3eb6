#pragma once

// The shell functions that the scripts of exports and of `halab pair` share.

#include <string>
#include <string_view>

namespace halab::exports {

/// Returns `loaded_at SERVER` and `reload SERVER`. The script must define `metrics_of SERVER SCHEME`, `signal_reload
/// SERVER` and `log_since SERVER SECONDS`.
std::string reloadShellFunctions();

/// Returns `metrics_of` and `signal_reload` for containers. The script must define `inside SERVER COMMAND...`.
/// `metricsAddress` is shell text for the address, port and path of the server $1.
std::string containerShellFunctions(std::string_view metricsAddress);

/// Returns `restart SERVICE` for systemd units. It needs reloadShellFunctions(), and a `metrics_of` that runs curl.
std::string restartShellFunction();

} // namespace halab::exports
