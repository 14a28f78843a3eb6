#include "deploy/sources/compose/service.h"

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/compose/volumes.h"
#include "deploy/sources/shell/words.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <charconv>

namespace halab::deploy::compose {

namespace {

/// Merges one YAML service definition into a ComposeService.
class ServiceReader {
public:
    ServiceReader(const Context& context, const yaml::Node& node, const std::string& file, Service& service)
        : m_context(context)
        , m_node(node)
        , m_file(file)
        , m_folder(folderOf(file))
        , m_service(service)
    {
    }

    void read()
    {
        if (const auto* image = member("image"))
            m_service.image = text(*image);
        build();
        command("entrypoint", m_service.entrypoint);
        command("command", m_service.command);
        environment();
        ports();
        for (const auto& volume : itemsOf(member("volumes")))
            addVolume(m_service.volumes, volumeOf(m_context, volume, m_file));
        for (const auto& folder : listOf(member("tmpfs")))
            addVolume(m_service.volumes,
                {.type = Volume::Type::Memory,
                    .source = {},
                    .target = folder.value,
                    .document = {},
                    .place = folder.place});
        for (const auto& config : itemsOf(member("configs")))
            addVolume(m_service.volumes, configOf(m_context, config, m_file, m_context.shared->configs, "/"));
        for (const auto& secret : itemsOf(member("secrets")))
            addVolume(
                m_service.volumes, configOf(m_context, secret, m_file, m_context.shared->secrets, "/run/secrets/"));
        if (const auto* others = member("volumes_from"))
            m_service.gaps.push_back({.why = Gap::Why::PassedOver,
                .aspect = Aspect::Storage,
                .place = placeOf(*others, m_file),
                .text = Words::tr("HA Lab does not follow volumes_from.")});
        network();
        amount();
        profiles();
    }

private:
    const yaml::Node* member(std::string_view key) const { return memberOf(&m_node, key); }

    Text text(const yaml::Node& node) const
    {
        return withVariables(node.scalar, placeOf(node, m_file), *m_context.variables, m_context.used);
    }

    void build()
    {
        const auto* node = member("build");
        if (node == nullptr)
            return;
        const bool isPath = node->kind == yaml::Node::Kind::Scalar;
        const auto* context = isPath ? node : memberOf(node, "context");
        const auto* file = isPath ? nullptr : memberOf(node, "dockerfile");
        m_service.buildContext = pathFrom(m_folder, context == nullptr ? "." : text(*context).value);
        m_service.dockerfile = pathFrom(m_service.buildContext, file == nullptr ? "Dockerfile" : text(*file).value);
    }

    /// Returns the interpolated items of a list. A scalar counts as a list of one.
    std::vector<Text> listOf(const yaml::Node* node) const
    {
        std::vector<Text> out;
        if (node != nullptr && node->kind == yaml::Node::Kind::Scalar)
            out.push_back(text(*node));
        for (const auto& item : itemsOf(node))
            out.push_back(text(item));
        return out;
    }

    /// Calls `visit(name, value)` for each entry of a map, or of a list of "NAME=value" or "name:value" strings.
    /// `value` is nullptr if the entry has none.
    template <class Use> void pairs(const yaml::Node* node, std::string_view separators, const Use& use) const
    {
        for (const Text& item : listOf(node)) {
            const auto end = item.value.find_first_of(separators);
            const Text name{.value = item.value.substr(0, end), .place = item.place};
            if (end == std::string::npos) {
                use(name, nullptr);
                continue;
            }
            const Text value{.value = item.value.substr(end + 1), .place = item.place, .known = item.known};
            use(name, &value);
        }
        if (node == nullptr || node->kind != yaml::Node::Kind::Map)
            return;
        for (const auto& [key, written] : node->members) {
            const Text name{.value = std::string(key.text()), .place = placeOf(key, m_file)};
            const Text value = text(written);
            use(name, written.isNull() ? nullptr : &value);
        }
    }

    void command(std::string_view key, std::optional<std::vector<Text>>& out) const
    {
        const auto* node = m_node.find(key);
        if (node == nullptr)
            return;
        out.emplace();
        if (node->kind == yaml::Node::Kind::Scalar)
            out = shell::splitWords(text(*node));
        for (const auto& item : itemsOf(node))
            out->push_back(text(item));
        if (out->empty() && key == "command")
            out.reset(); // null selects the image's default
    }

    void environment()
    {
        for (const auto& entry : itemsOfOrOne(member("env_file"))) {
            const auto* path = entry->kind == yaml::Node::Kind::Map ? memberOf(entry, "path") : entry;
            if (path == nullptr)
                continue;
            const Text written = text(*path);
            const auto name = pathFrom(m_folder, written.value);
            const auto found = m_context.reading->files.find(name);
            if (found == m_context.reading->files.end()) {
                m_service.isEnvironmentKnown = false;
                m_service.gaps.push_back(missingVariables(written));
                continue;
            }
            m_context.reading->used.insert(name);
            for (auto& [variable, value] :
                readEnvironmentFile(found->second, name, *m_context.variables, &m_service.gaps))
                m_service.environment[variable] = value;
        }
        pairs(member("environment"), "=", [&](const Text& name, const Text* value) {
            if (value != nullptr) {
                m_service.environment[name.value] = *value;
                return;
            }
            // A variable without a value is inherited from the user's shell or .env.
            if (m_context.used != nullptr)
                m_context.used->insert(name.value);
            const auto given = m_context.variables->find(name.value);
            const Text unknown{.value = {}, .place = name.place, .known = false};
            m_service.environment[name.value] = given == m_context.variables->end() ? unknown : given->second;
        });
        pairs(member("labels"), "=", [&](const Text& name, const Text* value) {
            m_service.labels[name.value] = value == nullptr ? "" : value->value;
        });
    }

    static std::vector<const yaml::Node*> itemsOfOrOne(const yaml::Node* node)
    {
        std::vector<const yaml::Node*> out;
        for (const auto& item : itemsOf(node))
            out.push_back(&item);
        if (node != nullptr && node->kind == yaml::Node::Kind::Scalar)
            out.push_back(node);
        return out;
    }

    void ports()
    {
        for (const auto& port : itemsOf(member("ports"))) {
            if (port.kind != yaml::Node::Kind::Map) {
                addPublished(m_service.published, text(port));
                continue;
            }
            const auto part = [&](std::string_view key) {
                const auto* node = memberOf(&port, key);
                return node == nullptr ? std::string() : text(*node).value;
            };
            const std::string address = part("host_ip");
            const std::string outside = part("published");
            const std::string protocol = part("protocol");
            std::string written = address.find(':') == std::string::npos ? address : "[" + address + "]";
            written.append(":").append(outside).append(":").append(part("target")).append("/");
            written += protocol.empty() ? "tcp" : protocol;
            addPublished(m_service.published,
                Text{.value = written,
                    .place = placeOf(port, m_file),
                    .known = written.find("${") == std::string::npos});
        }
    }

    void network()
    {
        if (const auto* mode = member("network_mode"))
            m_service.networkMode = text(*mode).value;
        if (const auto* name = member("container_name"))
            m_service.containerName = text(*name).value;
        if (const auto* name = member("hostname"))
            m_service.hostName = text(*name).value;
        for (const Text& link : listOf(member("links"))) // "service:name"
            if (const auto colon = link.value.find(':'); colon != std::string::npos)
                m_service.hosts.emplace_back(link.value.substr(colon + 1), "");
        const auto* networks = member("networks");
        for (const Text& name : listOf(networks))
            m_service.networks.try_emplace(name.value);
        if (networks != nullptr && networks->kind == yaml::Node::Kind::Map)
            for (const auto& [key, value] : networks->members)
                for (const auto* which : {"aliases", "ipv4_address"})
                    for (auto& names = m_service.networks[std::string(key.text())];
                         const Text& name : listOf(memberOf(&value, which)))
                        if (name.known)
                            names.push_back(name.value);
        pairs(member("extra_hosts"), "=:", [&](const Text& name, const Text* address) {
            if (address != nullptr)
                m_service.hosts.emplace_back(name.value, address->known ? address->value : "");
        });
    }

    void setReplicas(const yaml::Node* node)
    {
        if (node == nullptr)
            return;
        const Text written = text(*node);
        int count = 0;
        const auto* const end = written.value.data() + written.value.size();
        const auto [stop, error] = std::from_chars(written.value.data(), end, count);
        m_service.replicasPlace = written.place;
        m_service.replicas.reset();
        if (written.known && error == std::errc{} && stop == end && count >= 0)
            m_service.replicas = count;
    }

    void amount()
    {
        setReplicas(member("scale"));
        const auto* deploy = member("deploy");
        if (deploy == nullptr)
            return;
        setReplicas(memberOf(deploy, "replicas"));
        if (m_service.isInSwarm == Answer::No)
            m_service.isInSwarm = Answer::Unknown;
        const auto* mode = memberOf(deploy, "mode");
        m_service.isOnEachNode = mode != nullptr && mode->scalar == "global";
        if (const auto* placement = memberOf(deploy, "placement")) {
            std::vector<std::string> constraints;
            for (const auto& one : itemsOf(memberOf(placement, "constraints"))) {
                constraints.push_back(text(one).value);
                std::erase(constraints.back(), ' ');
            }
            std::ranges::sort(constraints);
            m_service.nodes.clear();
            for (const auto& one : constraints)
                m_service.nodes += "|" + one;
            const auto* most = memberOf(placement, "max_replicas_per_node");
            m_service.isOncePerNode = most != nullptr && most->scalar == "1";
        }
        for (const std::string_view key : {"endpoint_mode", "placement", "update_config", "rollback_config"})
            if (memberOf(deploy, key) != nullptr)
                m_service.isInSwarm = Answer::Yes;
    }

    /// Applies COMPOSE_PROFILES. If it is not set, the service is assumed to run, because profiles can also be chosen
    /// on the command line.
    void profiles()
    {
        const auto own = listOf(member("profiles"));
        const auto chosen = m_context.variables->find("COMPOSE_PROFILES");
        if (own.empty())
            return;
        if (chosen == m_context.variables->end() || !chosen->second.known) {
            m_service.gaps.push_back({.why = Gap::Why::Assumed,
                .aspect = Aspect::Replicas,
                .place = own.front().place,
                .text = Words::tr("No file chooses a profile. HA Lab assumes that this service is started.")});
            return;
        }
        const std::string all = "," + chosen->second.value + ",";
        m_service.isLeftOut = all != ",*," && std::ranges::none_of(own, [&](const Text& one) {
            return !one.known || all.find("," + one.value + ",") != std::string::npos;
        });
    }

    const Context& m_context;
    const yaml::Node& m_node;
    const std::string& m_file;
    std::string m_folder;
    Service& m_service;
};

} // namespace

void readService(const Context& context, const yaml::Node& node, const std::string& file, Service& service)
{
    service.place = {.file = file, .line = node.line, .column = node.column};
    ServiceReader(context, node, file, service).read();
}

} // namespace halab::deploy::compose
