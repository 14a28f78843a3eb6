#include "deploy/sources/compose/service.h"

#include "base/i18n.h"
#include "base/text.h"
#include "deploy/paths.h"
#include "deploy/sources/compose/syntax.h"
#include "deploy/sources/compose/volumes.h"
#include "deploy/sources/shell/words.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::deploy::compose {

namespace {

/// Merges one YAML service definition into a ComposeService.
class ServiceReader {
public:
    ServiceReader(
        const ComposeContext& context, const yaml::Node& node, const std::string& file, ComposeService& service)
        : m_context(context)
        , m_node(node)
        , m_file(file)
        , m_folder(context.baseFolderOf(file))
        , m_service(service)
    {
    }

    void read()
    {
        if (const auto* image = member("image"))
            m_service.image = interpolate(*image);
        if (const auto* user = member("user"))
            m_service.user = interpolate(*user);
        readBuild();
        readPlatformSettings();
        readCommand("entrypoint", m_service.entrypoint);
        readCommand("command", m_service.command);
        readEnvironmentAndLabels();
        readPorts();
        for (const auto& volume : itemsOf(member("volumes")))
            addVolume(m_service.volumes, readVolumeMount(m_context, volume, m_file, m_service.gaps));
        for (const auto& folder : listOf(member("tmpfs")))
            addVolume(m_service.volumes,
                {.type = ContainerVolume::Type::Tmpfs,
                    .source = {},
                    .target = folder.value,
                    .document = {},
                    .location = folder.location});
        for (const auto& config : itemsOf(member("configs")))
            addVolume(m_service.volumes, readConfigMount(m_context, config, m_file, m_context.topLevel->configs, "/"));
        for (const auto& secret : itemsOf(member("secrets")))
            addVolume(m_service.volumes,
                readConfigMount(m_context, secret, m_file, m_context.topLevel->secrets, "/run/secrets/"));
        if (const auto* volumesFrom = member("volumes_from"))
            m_service.gaps.push_back({.reason = Gap::Reason::Skipped,
                .aspect = ServerAspect::Storage,
                .location = locationOf(*volumesFrom, m_file),
                .text = I18n::tr("HA Lab does not follow volumes_from.")});
        readNetworking();
        readDeploySettings();
        readProfiles();
    }

private:
    const yaml::Node* member(std::string_view key) const { return memberOf(&m_node, key); }

    SourceValue interpolate(const yaml::Node& node) const
    {
        return interpolateVariables(
            node.scalar, locationOf(node, m_file), *m_context.variables, m_context.referencedVariables);
    }

    void readPlatformSettings()
    {
        PlatformSettings& platform = m_service.platform;
        for (const char* key : {"mem_limit", "mem_reservation", "cpus"})
            if (const auto* value = member(key))
                platform.readOption(key, interpolate(*value).value);
        for (const std::string section : {"limits", "reservations"})
            for (const char* key : {"memory", "cpus"})
                if (const auto* value = memberOf(memberOf(memberOf(member("deploy"), "resources"), section), key))
                    platform.readOption(section + "." + key, interpolate(*value).value);
        platform.readOthers(
            m_node, "image command environment env_file ports deploy extends mem_limit mem_reservation cpus");
        if (const auto* deploy = member("deploy"))
            platform.readOthers(*deploy, "replicas resources", "deploy.");
    }

    void readBuild()
    {
        const auto* node = member("build");
        if (node == nullptr)
            return;
        const bool isPath = node->kind == yaml::Node::Kind::Scalar;
        const auto* context = isPath ? node : memberOf(node, "context");
        const auto* file = isPath ? nullptr : memberOf(node, "dockerfile");
        m_service.buildContext = resolvePath(m_folder, context == nullptr ? "." : interpolate(*context).value);
        m_service.dockerfile =
            resolvePath(m_service.buildContext, file == nullptr ? "Dockerfile" : interpolate(*file).value);
    }

    /// Returns the interpolated items of a list. A scalar counts as a list of one.
    std::vector<SourceValue> listOf(const yaml::Node* node) const
    {
        std::vector<SourceValue> out;
        if (node != nullptr && node->kind == yaml::Node::Kind::Scalar)
            out.push_back(interpolate(*node));
        for (const auto& item : itemsOf(node))
            out.push_back(interpolate(item));
        return out;
    }

    /// Calls `visit(name, value)` for each entry of a map, or of a list of "NAME=value" or "name:value" strings.
    /// `value` is nullptr if the entry has none.
    template <class Visitor>
    void forEachPair(const yaml::Node* node, std::string_view separators, const Visitor& visit) const
    {
        for (const SourceValue& item : listOf(node)) {
            const auto end = item.value.find_first_of(separators);
            const SourceValue name{.value = item.value.substr(0, end), .location = item.location};
            if (end == std::string::npos) {
                visit(name, nullptr);
                continue;
            }
            const SourceValue value{
                .value = item.value.substr(end + 1), .location = item.location, .known = item.known};
            visit(name, &value);
        }
        if (node == nullptr || node->kind != yaml::Node::Kind::Map)
            return;
        for (const auto& [key, valueNode] : node->members) {
            const SourceValue name{.value = std::string(key.text()), .location = locationOf(key, m_file)};
            const SourceValue value = interpolate(valueNode);
            visit(name, valueNode.isNull() ? nullptr : &value);
        }
    }

    void readCommand(std::string_view key, std::optional<std::vector<SourceValue>>& out) const
    {
        const auto* node = m_node.find(key);
        if (node == nullptr)
            return;
        out.emplace();
        if (node->kind == yaml::Node::Kind::Scalar)
            out = shell::splitWords(interpolate(*node));
        for (const auto& item : itemsOf(node))
            out->push_back(interpolate(item));
        if (out->empty() && key == "command")
            out.reset(); // null selects the image's default
    }

    void readEnvironmentAndLabels()
    {
        for (const auto& entry : itemsOrScalar(member("env_file"))) {
            const auto* path = entry->kind == yaml::Node::Kind::Map ? memberOf(entry, "path") : entry;
            if (path == nullptr)
                continue;
            const SourceValue envFile = interpolate(*path);
            const auto name = resolvePath(m_folder, envFile.value);
            const auto found = m_context.input->files.find(name);
            if (found == m_context.input->files.end()) {
                m_service.isEnvironmentKnown = false;
                m_service.gaps.push_back(missingEnvFileGap(envFile));
                continue;
            }
            m_context.input->usedFiles.insert(name);
            for (auto& [variable, value] :
                readEnvironmentFile(found->second, name, *m_context.variables, &m_service.gaps))
                m_service.environment[variable] = value;
        }
        forEachPair(member("environment"), "=", [&](const SourceValue& name, const SourceValue* value) {
            if (value != nullptr) {
                m_service.environment[name.value] = *value;
                return;
            }
            // A variable without a value is inherited from the user's shell or .env.
            if (m_context.referencedVariables != nullptr)
                m_context.referencedVariables->insert(name.value);
            const auto inherited = m_context.variables->find(name.value);
            const SourceValue unknown{.value = {}, .location = name.location, .known = false};
            m_service.environment[name.value] = inherited == m_context.variables->end() ? unknown : inherited->second;
        });
        forEachPair(member("labels"), "=", [&](const SourceValue& name, const SourceValue* value) {
            m_service.labels[name.value] = value == nullptr ? "" : value->value;
        });
    }

    static std::vector<const yaml::Node*> itemsOrScalar(const yaml::Node* node)
    {
        std::vector<const yaml::Node*> out;
        for (const auto& item : itemsOf(node))
            out.push_back(&item);
        if (node != nullptr && node->kind == yaml::Node::Kind::Scalar)
            out.push_back(node);
        return out;
    }

    void readPorts()
    {
        for (const auto& port : itemsOf(member("ports"))) {
            if (port.kind != yaml::Node::Kind::Map) {
                addPublishedPort(m_service.publishedPorts, interpolate(port));
                continue;
            }
            const auto part = [&](std::string_view key) {
                const auto* node = memberOf(&port, key);
                return node == nullptr ? std::string() : interpolate(*node).value;
            };
            const std::string address = part("host_ip");
            const std::string hostPort = part("published");
            const std::string protocol = part("protocol");
            std::string spec = !address.contains(':') ? address : "[" + address + "]";
            spec.append(":").append(hostPort).append(":").append(part("target")).append("/");
            spec += protocol.empty() ? "tcp" : protocol;
            addPublishedPort(m_service.publishedPorts,
                SourceValue{.value = spec, .location = locationOf(port, m_file), .known = !spec.contains("${")});
        }
    }

    void readNetworking()
    {
        if (const auto* mode = member("network_mode"))
            m_service.networkMode = interpolate(*mode).value;
        if (const auto* name = member("container_name"))
            m_service.containerName = interpolate(*name).value;
        if (const auto* name = member("hostname"))
            m_service.hostName = interpolate(*name).value;
        for (const SourceValue& link : listOf(member("links"))) // "service:name"
            if (const auto colon = link.value.find(':');
                colon != std::string::npos && link.value.substr(0, colon) != link.value.substr(colon + 1))
                m_service.extraHosts.emplace_back(link.value.substr(colon + 1), "");
        const auto* networks = member("networks");
        for (const SourceValue& name : listOf(networks))
            m_service.networks.try_emplace(name.value);
        if (networks != nullptr && networks->kind == yaml::Node::Kind::Map)
            for (const auto& [key, value] : networks->members)
                for (const auto* field : {"aliases", "ipv4_address"})
                    for (auto& names = m_service.networks[std::string(key.text())];
                         const SourceValue& name : listOf(memberOf(&value, field)))
                        if (name.known)
                            names.push_back(name.value);
        forEachPair(member("extra_hosts"), "=:", [&](const SourceValue& name, const SourceValue* address) {
            if (address != nullptr)
                m_service.extraHosts.emplace_back(name.value, address->known ? address->value : "");
        });
    }

    void setReplicas(const yaml::Node* node)
    {
        if (node == nullptr)
            return;
        const SourceValue countText = interpolate(*node);
        const auto count = parseWholeNumber<int>(countText.value);
        m_service.replicasLocation = countText.location;
        m_service.replicas.reset();
        if (countText.known && count && *count >= 0)
            m_service.replicas = count;
    }

    void readDeploySettings()
    {
        setReplicas(member("scale"));
        const auto* deploy = member("deploy");
        if (deploy == nullptr)
            return;
        setReplicas(memberOf(deploy, "replicas"));
        if (m_service.isInSwarm == Tristate::No)
            m_service.isInSwarm = Tristate::Unknown;
        const auto* mode = memberOf(deploy, "mode");
        m_service.isGlobal = mode != nullptr && mode->scalar == "global";
        if (const auto* placement = memberOf(deploy, "placement")) {
            std::vector<std::string> constraints;
            for (const auto& constraint : itemsOf(memberOf(placement, "constraints"))) {
                constraints.push_back(interpolate(constraint).value);
                std::erase(constraints.back(), ' ');
            }
            std::ranges::sort(constraints);
            m_service.nodeConstraints.clear();
            for (const auto& constraint : constraints)
                m_service.nodeConstraints += "|" + constraint;
            const auto* maxPerNode = memberOf(placement, "max_replicas_per_node");
            m_service.isOncePerNode = maxPerNode != nullptr && maxPerNode->scalar == "1";
        }
        for (const std::string_view key : {"endpoint_mode", "placement", "update_config", "rollback_config"})
            if (memberOf(deploy, key) != nullptr)
                m_service.isInSwarm = Tristate::Yes;
    }

    /// Applies COMPOSE_PROFILES. If it is not set, the service is assumed to run, because profiles can also be chosen
    /// on the command line.
    void readProfiles()
    {
        const auto serviceProfiles = listOf(member("profiles"));
        const auto chosen = m_context.variables->find("COMPOSE_PROFILES");
        if (serviceProfiles.empty())
            return;
        if (chosen == m_context.variables->end() || !chosen->second.known) {
            m_service.profilesLocation = serviceProfiles.front().location;
            for (const SourceValue& profile : serviceProfiles)
                m_service.assumedProfiles.insert(profile.value);
            return;
        }
        const std::string activeProfiles = "," + chosen->second.value + ",";
        m_service.isDisabledByProfile =
            activeProfiles != ",*," && std::ranges::none_of(serviceProfiles, [&](const SourceValue& profile) {
                return !profile.known || activeProfiles.contains("," + profile.value + ",");
            });
    }

    const ComposeContext& m_context;
    const yaml::Node& m_node;
    const std::string& m_file;
    std::string m_folder;
    ComposeService& m_service;
};

} // namespace

std::string ComposeContext::baseFolderOf(const std::string& file) const
{
    return folderOf(std::ranges::contains(projectFiles, file) ? projectFiles.front() : file);
}

void readService(
    const ComposeContext& context, const yaml::Node& node, const std::string& file, ComposeService& service)
{
    service.location = {.file = file, .line = node.line, .column = node.column};
    addUnknownKeyGaps(node, file, service);
    ServiceReader(context, applyMergeTags(context, node, file, service), file, service).read();
}

} // namespace halab::deploy::compose
