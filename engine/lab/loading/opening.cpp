#include "lab/loading/opening.h"

#include "base/letters.h"
#include "base/url.h"
#include "base/yaml.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "host/address.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>

namespace halab::lab {

namespace opening_detail {

template <std::size_t N> bool isOneOf(std::string_view word, const std::array<std::string_view, N>& all)
{
    return std::find(all.begin(), all.end(), word) != all.end();
}

/// Collects the addresses outside the lab that nodes would connect to.
class Places {
public:
    explicit Places(const Exercise& exercise)
        : m_exercise(exercise)
        , m_names(exercise.nodes)
    {
    }

    /// Adds `text` if it is a URL, or if it is "host:port" and `allowHostPort` is set.
    void add(const std::string& text, bool isPlace)
    {
        if (const auto url = text.find("://") != std::string::npos ? parseUrl(text) : fail(ErrorKind::NotFound, "");
            url)
            return add(Endpoint{url->host, url->portOrDefault()});
        const auto parts = isPlace ? splitHostPort(text) : fail(ErrorKind::NotFound, "");
        Endpoint place;
        if (parts &&
            std::from_chars(parts->second.data(), parts->second.data() + parts->second.size(), place.port).ec ==
                std::errc{}) {
            place.host = parts->first;
            add(place);
        }
    }

    /// Adds the addresses in a YAML tree. Skips keys such as annotations, whose links are only for people to read.
    void walk(const yaml::Node& node, std::string_view key)
    {
        static constexpr std::array<std::string_view, 7> texts{
            "annotations", "labels", "external_labels", "expr", "description", "summary", "text"};
        static constexpr std::array<std::string_view, 4> places{"targets", "smarthost", "server", "host"};
        if (isOneOf(key, texts))
            return;
        if (node.kind == yaml::Node::Kind::Scalar)
            add(node.scalar, isOneOf(key, places));
        for (const auto& item : node.items)
            walk(item, key);
        for (const auto& member : node.members)
            walk(member.value, member.key.scalar);
    }

    /// Sets the node whose configuration is being scanned; "localhost" refers to it.
    void readsOf(const NodeSpec& node) { m_own = &node; }

    std::set<std::string> outside;
    Reach wanted = Reach::Lab;

private:
    void add(const Endpoint& place)
    {
        const auto address = IpAddress::parse(place.host);
        const bool isLocalhost = lowerCase(place.host) == "localhost";
        const bool isMachine = address ? address->isLoopback() : isLocalhost;
        const auto isPublished = [&](const NodeSpec& node) {
            return std::any_of(
                node.publish.begin(), node.publish.end(), [&](const auto& port) { return port.second == place.port; });
        };
        const bool isLab = m_exercise.node(place.host) || (m_own && !m_names.at(*m_own, place).empty()) ||
            (isLocalhost && m_own && m_own->webPort == place.port) ||
            (isMachine && std::any_of(m_exercise.nodes.begin(), m_exercise.nodes.end(), isPublished));
        if (isLab || place.host.empty() || place.host.ends_with(".invalid")) // reserved by RFC 2606
            return;
        outside.insert(place.toString());
        wanted = std::max(wanted, isMachine ? Reach::Loopback : Reach::All);
    }

    const Exercise& m_exercise;
    NodeNames m_names;
    const NodeSpec* m_own = nullptr;
};

} // namespace opening_detail

Opening openingOf(const Exercise& exercise)
{
    Opening out;
    opening_detail::Places places(exercise);
    std::set<std::string> files;
    for (const auto& node : exercise.nodes) {
        out.nodes.push_back(node.name + " (" + std::string(kindOf(node.kind).program) + ")");
        places.readsOf(node);
        for (const auto& [inside, outside] : node.publish)
            out.ports.push_back("127.0.0.1:" + std::to_string(outside) + " (" + node.name + ")");
        for (const auto& [path, source] : node.sources)
            files.insert(source);
        for (const auto& [path, text] : node.files) {
            if (const auto document = yaml::load(text, path, yaml::Dialect::GoV2))
                places.walk(*document, {});
        }
        for (const auto& argument : node.arguments) {
            const auto value = argument.find('=');
            if (value != std::string::npos && argument.find("external-url") == std::string::npos)
                places.add(argument.substr(value + 1), argument.starts_with("--cluster.peer="));
        }
    }
    out.files.assign(files.begin(), files.end());
    out.outside.assign(places.outside.begin(), places.outside.end());
    out.wanted = places.wanted;
    return out;
}

} // namespace halab::lab
