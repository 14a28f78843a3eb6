#include "lab/loading/lab_footprint.h"

#include "base/letters.h"
#include "base/url.h"
#include "base/yaml.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "host/address.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <ranges>
#include <set>

namespace halab::lab {

namespace {

/// Collects the addresses outside the lab that nodes would connect to.
class ExternalAddressCollector {
public:
    explicit ExternalAddressCollector(const Exercise& exercise)
        : m_exercise(exercise)
        , m_names(exercise.nodes)
    {
    }

    /// Records the address in `text` if it is outside the lab. `text` must be a URL; "host:port" is also accepted if
    /// `allowHostPort` is set.
    void add(const std::string& text, bool allowHostPort)
    {
        if (const auto url = text.contains("://") ? parseUrl(text) : fail(ErrorKind::NotFound, ""); url)
            return add(Endpoint{url->host, url->portOrDefault()});
        const auto parts = allowHostPort ? splitHostPort(text) : fail(ErrorKind::NotFound, "");
        Endpoint endpoint;
        if (parts &&
            std::from_chars(parts->second.data(), parts->second.data() + parts->second.size(), endpoint.port).ec ==
                std::errc{}) {
            endpoint.host = parts->first;
            add(endpoint);
        }
    }

    /// Adds the addresses in a YAML tree. Skips keys such as annotations, whose links are only for people to read.
    void walk(const yaml::Node& node, std::string_view key)
    {
        static constexpr std::array<std::string_view, 7> textKeys{
            "annotations", "labels", "external_labels", "expr", "description", "summary", "text"};
        static constexpr std::array<std::string_view, 4> addressKeys{"targets", "smarthost", "server", "host"};
        if (std::ranges::contains(textKeys, key))
            return;
        if (node.kind == yaml::Node::Kind::Scalar)
            add(node.scalar, std::ranges::contains(addressKeys, key));
        for (const auto& item : node.items)
            walk(item, key);
        for (const auto& member : node.members)
            walk(member.value, member.key.scalar);
    }

    /// Sets the node whose configuration is being scanned; "localhost" refers to it.
    void setCurrentNode(const NodeSpec& node) { m_currentNode = &node; }

    std::set<std::string> externalAddresses;
    Reach requiredReach = Reach::Lab;

private:
    void add(const Endpoint& endpoint)
    {
        const auto address = IpAddress::parse(endpoint.host);
        const bool isLocalhost = lowerCase(endpoint.host) == "localhost";
        const bool isLoopback = address ? address->isLoopback() : isLocalhost;
        const auto isPublished = [&](const NodeSpec& node) {
            return std::ranges::contains(node.publish | std::views::values, endpoint.port);
        };
        const bool isLab = m_exercise.node(endpoint.host) ||
            (m_currentNode && !m_names.resolve(*m_currentNode, endpoint).empty()) ||
            (isLocalhost && m_currentNode && m_currentNode->webPort == endpoint.port) ||
            (isLoopback && std::ranges::any_of(m_exercise.nodes, isPublished));
        if (isLab || endpoint.host.empty() || endpoint.host.ends_with(".invalid")) // reserved by RFC 2606
            return;
        externalAddresses.insert(endpoint.toString());
        requiredReach = std::max(requiredReach, isLoopback ? Reach::Loopback : Reach::All);
    }

    const Exercise& m_exercise;
    NodeNameResolver m_names;
    const NodeSpec* m_currentNode = nullptr;
};

} // namespace

LabFootprint footprintOf(const Exercise& exercise)
{
    LabFootprint out;
    ExternalAddressCollector collector(exercise);
    std::set<std::string> files;
    for (const auto& node : exercise.nodes) {
        out.nodes.push_back(node.name + " (" + std::string(kindOf(node.kind).displayName) + ")");
        collector.setCurrentNode(node);
        for (const auto& [inside, outside] : node.publish)
            out.ports.push_back("127.0.0.1:" + std::to_string(outside) + " (" + node.name + ")");
        for (const auto& [path, source] : node.sources)
            files.insert(source);
        for (const auto& [path, text] : node.files) {
            if (const auto document = yaml::load(text, path, yaml::Dialect::GoV2))
                collector.walk(*document, {});
        }
        for (const auto& argument : node.arguments) {
            const auto value = argument.find('=');
            if (value != std::string::npos && !argument.contains("external-url"))
                collector.add(argument.substr(value + 1), argument.starts_with("--cluster.peer="));
        }
    }
    out.files.assign(files.begin(), files.end());
    out.externalAddresses.assign(collector.externalAddresses.begin(), collector.externalAddresses.end());
    out.requiredReach = collector.requiredReach;
    return out;
}

} // namespace halab::lab
