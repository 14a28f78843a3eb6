#include "pairing/second_machine.h"

#include "lint/network/one_sided_addresses.h"
#include "lint/server_facts.h"
#include "pairing/pair.h"

namespace halab::pairing {

std::vector<std::string> findPairedMachines(const deploy::DeploymentInput& input, const deploy::Deployment& deployment)
{
    const auto alertmanagers = deployment.serversOfKind(deploy::ServerKind::Alertmanager);
    if (alertmanagers.size() != 2)
        return {};
    PairOptions options{.machines = {"", ""}};
    for (const deploy::DeployedServer* server : alertmanagers) {
        const deploy::SourceValue* advertised = server->flag("cluster.advertise-address");
        const deploy::SourceValue* address =
            advertised != nullptr ? advertised : server->flag("cluster.listen-address");
        const std::size_t machine = lint::isMarkedAsSecond(input, *server) ? 1 : 0;
        if (address != nullptr)
            options.machines.at(machine) = lint::parseHostAndPort(address->value).host;
    }
    return validateOptions(options) ? options.machines : std::vector<std::string>();
}

} // namespace halab::pairing
