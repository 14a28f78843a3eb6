#include "deploy/sources/docker_network.h"

#include "base/i18n.h"

#include <algorithm>
#include <string_view>

namespace halab::deploy {

namespace {

bool isPrivateSubnet(std::string_view subnet)
{
    for (const std::string_view prefix : {"10.", "192.168."})
        if (subnet.starts_with(prefix))
            return true;
    if (!subnet.starts_with("172."))
        return false;
    const auto secondOctet = subnet.substr(4, subnet.find('.', 4) - 4);
    return secondOctet.size() == 2 && secondOctet >= "16" && secondOctet <= "31";
}

} // namespace

Tristate detectsOwnAddress(const std::vector<const DockerNetwork*>& networks)
{
    if (networks.size() > 1)
        return Tristate::No;
    for (const DockerNetwork* network : networks) {
        if (network == nullptr)
            return Tristate::Unknown;
        if (network->isInternal || (!network->subnet.empty() && !isPrivateSubnet(network->subnet)))
            return Tristate::No;
    }
    return Tristate::Yes;
}

bool needsPublishedPorts(const std::vector<const DockerNetwork*>& networks)
{
    return std::ranges::all_of(
        networks, [](const DockerNetwork* network) { return network != nullptr && network->isHostLocal; });
}

Gap customDnsGap(const std::string& setting, const SourceLocation& location)
{
    return {.reason = Gap::Reason::Skipped,
        .location = location,
        .text = formatText(
            I18n::tr("HA Lab does not apply %1. It assumes that the DNS server answers in every failure."), {setting}),
        .key = customDnsKey,
        .impact = AlertingImpact::Delivery};
}

bool usesCustomDns(const std::vector<Gap>& gaps)
{
    return std::ranges::any_of(gaps, [](const Gap& gap) { return gap.key == customDnsKey; });
}

} // namespace halab::deploy
