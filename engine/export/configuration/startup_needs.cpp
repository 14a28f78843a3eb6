#include "export/configuration/startup_needs.h"

namespace halab::exports {

std::string formatNetworkWait(std::string_view otherTargets)
{
    const std::string targets = "network-online.target" + (otherTargets.empty() ? "" : " " + std::string(otherTargets));
    return "Wants=" + targets + "\nAfter=" + targets + "\n";
}

std::string formatNonlocalBindCommand(bool isIpv6)
{
    return "echo net.ipv" + std::string(isIpv6 ? "6" : "4") + ".ip_nonlocal_bind=1 | sudo tee " + nonlocalBindFile +
        " && sudo sysctl --system";
}

} // namespace halab::exports
