#pragma once

// What a server needs in order to start on its machine. An export and `halab pair` both take it from here.

#include <string>

namespace halab::exports {

/// Returns the command that lets programs, and Docker's published ports, bind an address that comes late in the boot,
/// as that of a VPN does. Otherwise they exit, and systemd and Docker give up. The setting goes into `file`.
std::string formatNonlocalBindCommand(bool isIpv6, const std::string& file);

} // namespace halab::exports
