#include "export/configuration/startup_needs.h"

namespace halab::exports {

std::string formatNonlocalBindCommand(bool isIpv6, const std::string& file)
{
    return "echo net.ipv" + std::string(isIpv6 ? "6" : "4") + ".ip_nonlocal_bind=1 | sudo tee " + file +
        " && sudo sysctl --system";
}

} // namespace halab::exports
