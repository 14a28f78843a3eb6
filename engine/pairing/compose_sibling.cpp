#include "pairing/compose_sibling.h"

#include "base/edit/yaml_nodes.h"
#include "base/ranges.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "pairing/draft.h"

#include <algorithm>

namespace halab::pairing {

namespace {

/// Removes the entries with these prefixes from `labels` or `environment`, which may be a list or a map.
void removeEntries(yaml::Node& definition, std::string_view key, std::initializer_list<std::string_view> prefixes)
{
    const auto matches = [&](const yaml::Node& name) {
        return std::ranges::any_of(prefixes, [&](std::string_view prefix) { return name.scalar.starts_with(prefix); });
    };
    yaml::Node& entries = yaml::ensureMember(definition, key);
    std::erase_if(entries.items, matches);
    std::erase_if(entries.members, [&](const yaml::Member& member) { return matches(member.key); });
    if (entries.items.empty() && entries.members.empty())
        yaml::takeMember(definition, key);
}

} // namespace

const deploy::ContainerVolume* findDataMount(
    const deploy::compose::ComposeService& service, const deploy::DeployedServer& server)
{
    const auto found = std::ranges::find(service.volumes, server.storage.location, &deploy::ContainerVolume::location);
    const deploy::ServerFile* configuration = deploy::configurationFile(server);
    const bool isOwn = found != service.volumes.end() && !found->source.value.empty() &&
        (configuration == nullptr || configuration->mountLocation != found->location);
    return isOwn ? &*found : nullptr;
}

void mergeServiceDefinition(yaml::Node& definition, const yaml::Node& later)
{
    for (const auto& [key, value] : later.members) {
        yaml::Node& own = yaml::ensureMember(definition, key.scalar);
        if (!own.members.empty() && !value.members.empty())
            mergeServiceDefinition(own, value);
        else if (own.items.empty() || key.scalar == "command" || key.scalar == "entrypoint" || key.scalar == "test")
            own = value;
        else
            own.items.insert(own.items.end(), value.items.begin(), value.items.end());
    }
}

void removeIdentity(yaml::Node& definition, const std::string& suffix)
{
    for (auto& [key, value] : definition.members) {
        if (key.scalar == "container_name" || key.scalar == "hostname")
            value.scalar += suffix;
        if (key.scalar == "networks")
            for (yaml::Member& network : value.members)
                for (const char* setting : {"aliases", "ipv4_address", "ipv6_address", "mac_address"})
                    yaml::takeMember(network.value, setting);
    }
    for (const char* key : {"ports", "mac_address"})
        yaml::takeMember(definition, key);
    removeEntries(definition, "labels", {"traefik.", "caddy"});
    removeEntries(definition, "environment", {"VIRTUAL_", "LETSENCRYPT_"});
}

std::string renameMountSource(yaml::Node& definition, const std::string& target, const std::string& suffix)
{
    const auto renamed = [&](const std::string& source) {
        return source.substr(0, source.find_last_not_of('/') + 1) + suffix;
    };
    if (yaml::memberOf(&definition, "volumes") == nullptr)
        return {};
    for (yaml::Node& mount : yaml::ensureMember(definition, "volumes").items) {
        if (yaml::memberText(&mount, "target") == target)
            return yaml::ensureMember(mount, "source").scalar = renamed(yaml::memberText(&mount, "source"));
        if (const auto end = (mount.scalar + ":").rfind(":" + target + ":"); end != std::string::npos) {
            std::string source = renamed(mount.scalar.substr(0, end));
            mount.scalar.replace(0, end, source);
            return source;
        }
    }
    return {};
}

std::string formatPortItem(const std::string& address, std::uint16_t hostPort, std::uint16_t port, bool isUdp)
{
    return "- \"" + (address.empty() ? std::to_string(hostPort) : formatAddress(address, hostPort)) + ":" +
        std::to_string(port) + (isUdp ? "/udp" : "") + "\"\n";
}

} // namespace halab::pairing
