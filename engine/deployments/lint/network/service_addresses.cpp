#include "lint/network/service_addresses.h"

#include "base/i18n.h"
#include "base/url.h"
#include "lint/sockets.h"

#include <algorithm>

namespace halab::lint {

namespace {

/// Returns true if the definition of `container` names a port, and nowhere mentions `port`.
bool namesOnlyOtherPorts(const deploy::DeployedServer& container, std::uint16_t port)
{
    const auto mentionsPort = [number = std::to_string(port)](const deploy::SourceValue& text) {
        return !text.known || text.value == number || text.value.ends_with(":" + number);
    };
    return (!container.publishedPorts.empty() || container.environment.contains("PORT")) &&
        !std::ranges::contains(container.publishedPorts, port, &deploy::PublishedPort::port) &&
        std::ranges::none_of(container.flags, mentionsPort, &deploy::ServerFlag::value) &&
        std::ranges::none_of(container.environment, [&](const auto& entry) { return mentionsPort(entry.second); });
}

} // namespace

ResolvedAddress resolveForAnyKind(
    const AddressResolver& addresses, const deploy::DeployedServer& from, const deploy::SourceValue& address)
{
    using enum deploy::ServerKind;
    ResolvedAddress out;
    for (const auto kind : {Prometheus, Alertmanager, Other}) {
        out = addresses.resolve(from, address, kind);
        if (!out.servers.empty())
            break;
    }
    return out;
}

std::optional<deploy::SourceValue> findRemoteAddress(const deploy::DeployedIntegration& integration)
{
    const auto url = parseUrl(integration.url.value);
    if (!url || !integration.url.known || integration.usesProxy || isLoopback(url->host))
        return std::nullopt;
    return {{.value = url->host + ":" + std::to_string(url->portOrDefault()), .location = integration.url.location}};
}

std::vector<deploy::Gap> findUnconfirmedPorts(const AddressResolver& addresses, const deploy::DeployedServer& server)
{
    std::vector<deploy::Gap> out;
    const auto check = [&](const deploy::SourceValue& address, deploy::AlertingImpact impact) {
        const ResolvedAddress resolved = resolveForAnyKind(addresses, server, address);
        if (const auto* service = resolved.frontend; service != nullptr && service->servers.empty() &&
            !service->isProxy && server.dockerNetworks.empty() && impact != deploy::AlertingImpact::None)
            out.push_back({.location = service->location,
                .text = formatText(
                    I18n::tr("The Service %1 selects no pod in these files, so notifications to it may fail."),
                    {service->names.front()}),
                .impact = service->areServersKnown ? impact : deploy::AlertingImpact::None});
        if (server.dockerNetworks.empty() || resolved.reach != AddressReach::Unknown || resolved.frontend != nullptr ||
            resolved.servers.size() != 1)
            return;
        const deploy::DeployedServer& container = *resolved.servers.front();
        const bool isByOwnName = !container.machineNames.contains(parseHostAndPort(address.value).host);
        if (container.kind == deploy::ServerKind::Other && hasOwnNetwork(container) && isByOwnName &&
            resolved.port != 0 && namesOnlyOtherPorts(container, resolved.port))
            out.push_back({.location = address.location,
                .text = formatText(I18n::tr("It is not known whether %1 listens on port %2. Its definition names only "
                                            "other ports."),
                    {container.name, std::to_string(resolved.port)}),
                .impact = impact});
    };

    for (std::size_t i = 0; server.prometheus && !server.dockerNetworks.empty() && i < server.prometheus->jobs.size();
         ++i)
        for (const deploy::SourceValue& target : server.prometheus->jobs[i].targets.staticTargets)
            check(target, deploy::AlertingImpact::None);
    for (std::size_t i = 0; server.alertmanager && i < server.alertmanager->receivers.size(); ++i)
        for (const deploy::DeployedIntegration& integration : server.alertmanager->receivers[i].integrations)
            if (const auto address = findRemoteAddress(integration))
                check(*address, deploy::AlertingImpact::Delivery);
    return out;
}

} // namespace halab::lint
