#pragma once

// What a server needs in order to start on its machine. An export and `halab pair` both take it from here.

#include <string>
#include <string_view>

namespace halab::exports {

/// Returns the lines of a [Unit] section that delay the unit until the machine has its addresses. A server that binds
/// a missing address exits, and systemd gives up after five quick starts.
std::string formatNetworkWait(std::string_view otherTargets = {});

/// The file that formatNonlocalBindCommand() writes.
inline constexpr char nonlocalBindFile[] = "/etc/sysctl.d/60-monitoring.conf";
/// Returns the command that lets programs, and Docker's published ports, bind an address that comes late in the boot.
std::string formatNonlocalBindCommand(bool isIpv6);

} // namespace halab::exports
