#include "lint/network/resolved_address.h"

#include "base/i18n.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"

#include <algorithm>

namespace halab::lint {

bool ResolvedAddress::includes(const deploy::DeployedServer& server) const
{
    return std::ranges::contains(servers, &server);
}

bool ResolvedAddress::mayReferTo(const deploy::DeployedServer& server) const
{
    const auto mayHavePort = [&](const ServerSocket& socket) { return socket.port == port || !socket.isPortKnown; };
    return !isKnown &&
        (port == 0 || std::ranges::any_of(listSockets(server), mayHavePort) ||
            std::ranges::contains(server.publishedPorts, port, &deploy::PublishedPort::hostPort));
}

bool ResolvedAddress::isOutsideSiteOf(const deploy::DeployedServer& server) const
{
    return frontend == nullptr && std::ranges::all_of(servers, [&](const deploy::DeployedServer* candidate) {
        return candidate->site != server.site;
    });
}

FindingMessage describeObstacle(
    const deploy::DeployedServer& from, const std::string& address, const ResolvedAddress& resolved)
{
    // In each text, %1 is the address, %2 the server that it is meant for, and %3 the sender.
    const auto describe = [&](const std::string& pattern) {
        const auto ifUsed = [&](const char* placeholder, const std::string& name) {
            return !pattern.contains(placeholder) ? FindingMessage() : asSubject(name);
        };
        return formatMessage(pattern, asSubject(address),
            ifUsed("%2", resolved.servers.empty() ? "" : resolved.servers.front()->name), ifUsed("%3", from.name));
    };
    switch (resolved.obstacle) {
    case AddressObstacle::None:
    case AddressObstacle::NoServer:
        break;
    case AddressObstacle::ClosedPort:
    case AddressObstacle::BoundElsewhere:
        return describe(I18n::tr("%2 does not listen at %1."));
    case AddressObstacle::OwnLocalhost:
        return describe(I18n::tr("%1 points to the container of %3 itself, where nothing listens at this port."));
    case AddressObstacle::HostPortInsideNetwork:
        return describe(I18n::tr("%1 names the published port of %2, which exists only on the machine."));
    case AddressObstacle::PortNotPublished:
        return describe(I18n::tr("%2 does not publish a port at %1."));
    case AddressObstacle::OtherNetwork:
        return describe(I18n::tr("%3 and %2 share no network, so %1 does not resolve."));
    case AddressObstacle::NotSelected:
        return describe(I18n::tr("%1 leads to no pod, because the selector of the Service does not match."));
    case AddressObstacle::NoServicePort:
        return describe(I18n::tr("The Service does not have the port of %1, or its pods lack the targetPort."));
    }
    return describe(I18n::tr("These files contain no server for %1."));
}

std::string adviceForObstacle(const std::string& address, const ResolvedAddress& resolved)
{
    switch (resolved.obstacle) {
    case AddressObstacle::HostPortInsideNetwork:
        return formatText(I18n::tr("Use the container's own port: %1."),
            {parseHostAndPort(address).host + ":" + std::to_string(resolved.port)});
    case AddressObstacle::PortNotPublished:
        return I18n::tr("Publish the port on this address of the machine, or use the port that is published.");
    case AddressObstacle::BoundElsewhere:
        return I18n::tr("Let the server listen on an address that the sender can reach, such as 0.0.0.0.");
    case AddressObstacle::OtherNetwork:
        return I18n::tr("Put both services on one network.");
    case AddressObstacle::NotSelected:
        return I18n::tr("Make the selector of the Service match the labels of the pods.");
    case AddressObstacle::NoServicePort:
        return I18n::tr("Use a port that the Service lists, with a targetPort that the pods have.");
    default:
        return {};
    }
}

} // namespace halab::lint
