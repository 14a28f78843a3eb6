#include "pairing/compose/compose_sibling.h"

#include "base/edit/yaml_nodes.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "lint/sockets.h"
#include "pairing/draft.h"
#include "pairing/machine_paths.h"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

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

/// Splits the short syntax of a mount at the colons outside of variables, as in "${DATA:-./data}:/prometheus:z".
std::vector<std::string> splitMount(const std::string& text)
{
    std::vector<std::string> out{""};
    int depth = 0;
    for (const char c : text) {
        depth += int(c == '{') - int(c == '}');
        if (c == ':' && depth == 0)
            out.emplace_back();
        else
            out.back() += c;
    }
    return out;
}

std::string targetOfMount(const yaml::Node& mount)
{
    if (mount.kind == yaml::Node::Kind::Map)
        return deploy::normalizePath(yaml::memberText(&mount, "target"));
    const auto parts = splitMount(mount.scalar);
    return deploy::normalizePath(parts.at(parts.size() > 1 ? 1 : 0));
}

/// Turns a list of "NAME=value" into a map, which Compose treats alike.
yaml::Node toEntryMap(yaml::Node entries, std::string_view separators)
{
    for (const yaml::Node& item : std::exchange(entries.items, {})) {
        const auto end = item.scalar.find_first_of(separators);
        yaml::Node& value = yaml::ensureMember(entries, item.scalar.substr(0, end));
        value = end == std::string::npos ? yaml::Node() : yaml::makeStringNode(item.scalar.substr(end + 1));
    }
    return entries;
}

/// Appends the items of `later`. Each replaces those of `list` that have the same `keyOf`.
void mergeItems(yaml::Node& list, const yaml::Node& later, const std::function<std::string(const yaml::Node&)>& keyOf)
{
    const auto itemsOf = [](const yaml::Node& node) {
        return node.kind == yaml::Node::Kind::Scalar ? std::vector{node} : node.items;
    };
    auto items = itemsOf(list);
    for (const yaml::Node& item : itemsOf(later)) {
        std::erase_if(items, [&](const yaml::Node& other) { return keyOf(other) == keyOf(item); });
        items.push_back(item);
    }
    list = yaml::makeListNode(std::move(items));
}

bool asksFirstServer(const yaml::Node& healthCheck, const deploy::DeployedServer& first)
{
    const std::string text = yaml::canonicalYaml(healthCheck);
    const auto isNamed = [&](const std::string& host) {
        return text.contains(host + ":") || text.contains("//" + host + "/");
    };
    return !lint::hasOwnNetwork(first) || std::ranges::any_of(first.names, isNamed);
}

} // namespace

const CopyTable& composeCopyRules()
{
    using enum CopyRule;
    static const CopyTable table{
        {"", Copy,
            "annotations attach blkio_config cap_add cap_drop cgroup cgroup_parent command cpu_* cpus cpuset dns "
            "dns_opt "
            "dns_search domainname entrypoint expose group_add image init isolation logging mem_* memswap_limit "
            "oom_kill_disable oom_score_adj pids_limit platform privileged pull_policy pull_refresh_after read_only "
            "restart runtime scale shm_size stdin_open stop_grace_period stop_signal storage_opt sysctls "
            "tmpfs tty ulimits user userns_mode working_dir x-*"},
        {"", Adapt,
            "build configs container_name depends_on deploy env_file environment external_links extra_hosts "
            "healthcheck "
            "hostname labels links network_mode networks ports profiles secrets security_opt volumes"},
        {"", LeaveOut, "develop mac_address"},
        {"", Refuse,
            "credential_spec device_cgroup_rules devices extends gpus ipc label_file models pid post_start pre_stop "
            "provider use_api_socket uts volumes_from"},
        {"deploy", Copy,
            "endpoint_mode mode placement replicas resources restart_policy rollback_config update_config x-*"},
        {"deploy", LeaveOut, "labels"},
    };
    return table;
}

const deploy::ContainerVolume* findDataMount(
    const deploy::compose::ComposeService& service, const deploy::DeployedServer& server)
{
    const auto findMountOf = [&](const std::string& path) {
        const deploy::ContainerVolume* out = nullptr;
        for (const deploy::ContainerVolume& volume : service.volumes)
            if (!volume.isCopied && isInFolder(volume.target, path) &&
                (out == nullptr || volume.target.size() > out->target.size()))
                out = &volume;
        return out;
    };
    const deploy::ContainerVolume* data = findMountOf(server.storage.path);
    const deploy::ServerFile* configuration = deploy::configurationFile(server);
    const bool isOwn = data != nullptr && !data->source.value.empty() &&
        (configuration == nullptr || findMountOf(configuration->path) != data);
    return isOwn ? data : nullptr;
}

void mergeServiceDefinition(yaml::Node& definition, const yaml::Node& later)
{
    constexpr std::array replacedKeys{"command", "entrypoint", "test"};
    constexpr std::array entryKeys{"annotations", "args", "depends_on", "environment", "labels", "networks", "sysctls"};
    constexpr std::array listKeys{"dns", "dns_search", "env_file", "tmpfs"}; // one value may stand alone
    for (const auto& [key, value] : later.members) {
        yaml::Node& own = yaml::ensureMember(definition, key.scalar);
        const bool changesLogDriver = key.scalar == "logging" && value.find("driver") != nullptr &&
            own.find("driver") != nullptr && own.find("driver")->scalar != value.find("driver")->scalar;
        if (own.isNull() || changesLogDriver || std::ranges::contains(replacedKeys, key.scalar)) {
            own = value;
        } else if (key.scalar == "extra_hosts" || std::ranges::contains(entryKeys, key.scalar)) {
            const std::string_view separators = key.scalar == "extra_hosts" ? "=:" : "=";
            own = toEntryMap(own, separators);
            mergeServiceDefinition(own, toEntryMap(value, separators));
        } else if (key.scalar == "volumes") {
            mergeItems(own, value, targetOfMount);
        } else if (!own.items.empty() || std::ranges::contains(listKeys, key.scalar)) {
            mergeItems(own, value, [](const yaml::Node& item) { return yaml::canonicalYaml(item); });
        } else if (!own.members.empty() && value.kind != yaml::Node::Kind::Scalar) {
            mergeServiceDefinition(own, value);
        } else {
            own = yaml::Node(value);
        }
    }
}

void removeIdentity(yaml::Node& definition, const deploy::DeployedServer& first, const std::string& suffix)
{
    composeCopyRules().removeLeftOutKeys(definition);
    for (auto& [key, value] : definition.members) {
        if (key.scalar == "container_name" || key.scalar == "hostname")
            value.scalar += suffix;
        if (key.scalar == "networks")
            for (yaml::Member& network : value.members)
                for (const char* setting : {"aliases", "ipv4_address", "ipv6_address", "link_local_ips", "mac_address"})
                    yaml::takeMember(network.value, setting);
    }
    yaml::takeMember(definition, "ports");
    if (const yaml::Node* check = definition.find("healthcheck"); check != nullptr && asksFirstServer(*check, first))
        yaml::takeMember(definition, "healthcheck");
    // Other programs act on these: they publish the container, or run jobs for it.
    removeEntries(definition, "labels", {"traefik.", "caddy", "homepage.", "ofelia.", "swag", "tsdproxy."});
    removeEntries(definition, "environment", {"VIRTUAL_", "LETSENCRYPT_"});
}

void setEntry(yaml::Node& definition, std::string_view key, const std::string& name, const std::string& value)
{
    yaml::Node& entries = yaml::ensureMember(definition, key);
    if (entries.kind == yaml::Node::Kind::Map) {
        yaml::ensureMember(entries, name) = yaml::makeStringNode(value);
        return;
    }
    entries.kind = yaml::Node::Kind::Sequence;
    yaml::setScalar(entries.items.emplace_back(), name + "=" + value);
}

std::string findMountSource(const yaml::Node& definition, const std::string& target)
{
    for (const yaml::Node& mount : yaml::itemsOf(&definition, "volumes")) {
        if (targetOfMount(mount) != deploy::normalizePath(target))
            continue;
        const auto parts = splitMount(mount.scalar);
        return parts.size() > 1 ? parts.front() : yaml::memberText(&mount, "source");
    }
    return {};
}

void setMountSource(yaml::Node& definition, const std::string& target, const std::string& source)
{
    for (yaml::Node& mount : yaml::ensureMember(definition, "volumes").items) {
        if (targetOfMount(mount) != deploy::normalizePath(target))
            continue;
        if (mount.kind == yaml::Node::Kind::Map)
            yaml::setScalar(yaml::ensureMember(mount, "source"), source);
        else
            mount.scalar.replace(0, splitMount(mount.scalar).front().size(), source);
    }
}

std::string formatPortItem(const std::string& address, std::uint16_t hostPort, std::uint16_t port, bool isUdp)
{
    return "- \"" + (address.empty() ? std::to_string(hostPort) : formatAddress(address, hostPort)) + ":" +
        std::to_string(port) + (isUdp ? "/udp" : "") + "\"\n";
}

} // namespace halab::pairing
