#pragma once

// The shell functions and commands that the scripts of exports and of `halab pair` share.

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

/// Returns the command that lets programs, and Docker's published ports, bind an address that comes late in the boot,
/// as that of a VPN does. Otherwise they exit, and systemd and Docker give up. The setting goes into `file`.
std::string formatNonlocalBindCommand(bool isIpv6, const std::string& file);

} // namespace halab::exports
