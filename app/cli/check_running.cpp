#include "cli/check_running.h"

#include "host/world.h"
#include "running/check.h"

#include <algorithm>

namespace halab::app {

int checkRunning(const std::vector<std::string>& addresses, const AskingOptions& options, const CheckOutput& output)
{
    const auto seen = askServers(addresses, options);
    if (!seen)
        return complainOfCheck(seen.error().toString());
    const auto& servers = seen->observation.servers;
    if (std::ranges::none_of(servers, &running::SeenServer::answered)) {
        for (const auto& server : servers)
            complainOfCheck(server.address.text() + ": " + server.trouble);
        return 2;
    }
    const auto reading = running::readingOf(seen->observation, seen->unasked);
    auto findings = running::check(seen->observation, reading);
    const auto machine = makeMachineHost();
    const auto accepted = takeAccepted(machine->host().disk(), addresses, reading, findings);
    if (!accepted)
        return complainOfCheck(accepted.error().toString());
    return tellFindings(reading, findings, {.accepted = *accepted, .meant = {}}, output);
}

} // namespace halab::app
