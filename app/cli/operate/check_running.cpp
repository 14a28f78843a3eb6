#include "cli/operate/check_running.h"

#include "host/world.h"
#include "observe/check.h"

#include <algorithm>

namespace halab::app {

int checkRunningServers(
    const std::vector<std::string>& addresses, const ServerQueryOptions& options, const CheckOutputOptions& output)
{
    const auto cluster = queryServers(addresses, options);
    if (!cluster)
        return reportCheckError(cluster.error().toString());
    const auto& servers = cluster->observation.servers;
    if (std::ranges::none_of(servers, &observe::ObservedServer::isAvailable)) {
        for (const auto& server : servers)
            reportCheckError(server.address.text() + ": " + server.error);
        return 2;
    }
    const auto input = observe::toDeploymentInput(cluster->observation, cluster->unqueried);
    auto findings = observe::checkRunningCluster(cluster->observation, input);
    const auto machine = makeMachineHost();
    const auto suppressed = removeAcceptedFindings(machine->host().disk(), addresses, input, findings);
    if (!suppressed)
        return reportCheckError(suppressed.error().toString());
    return printCheckFindings(input, findings, *suppressed, output);
}

} // namespace halab::app
