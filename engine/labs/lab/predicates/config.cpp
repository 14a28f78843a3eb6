// The predicate `config: {at, file, path, has}` or `{at, flag, has}`: checks a node's files or flags as last written.
// With `in_use`, the node must also have loaded them. `has` matches a substring, `equals` a complete value, `reaches`
// any address of a node's port, and `at_least` a minimum duration. If the file is not valid YAML, a `path` check
// without `in_use` gives an unknown result. Wrapping such a check in `not` therefore does not make it pass.

#include "base/durations.h"
#include "base/url.h"
#include "cluster/nodes/kinds.h"
#include "exercise/documents.h"
#include "exercise/substitute.h"
#include "host/kernel/aliases.h"
#include "host/vocabulary.h"
#include "lab/predicates/in_use.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>

namespace halab::lab {

namespace {

/// Returns true if any key or scalar in the tree contains `text`.
bool yamlContainsText(const yaml::Node& node, const std::string& text)
{
    if (node.kind == yaml::Node::Kind::Scalar && node.scalar.contains(text))
        return true;
    return std::ranges::any_of(node.items, [&](const auto& item) { return yamlContainsText(item, text); }) ||
        std::ranges::any_of(node.members, [&](const auto& member) {
            return member.key.scalar.contains(text) || yamlContainsText(member.value, text);
        });
}

/// Returns true if any scalar value in the tree satisfies `accepts`.
bool yamlHasScalar(const yaml::Node& node, const std::function<bool(const std::string&)>& accepts)
{
    return (node.kind == yaml::Node::Kind::Scalar && accepts(node.scalar)) ||
        std::ranges::any_of(node.items, [&](const auto& item) { return yamlHasScalar(item, accepts); }) ||
        std::ranges::any_of(node.members, [&](const auto& member) { return yamlHasScalar(member.value, accepts); });
}

/// Serializes a YAML tree for comparison, independently of the order of its keys.
std::string comparableText(const yaml::Node& node)
{
    std::set<std::string> members;
    for (const auto& [key, value] : node.members)
        members.insert("{" + key.scalar + ": " + comparableText(value) + "}");
    auto out = node.scalar;
    for (const auto& member : members)
        out += member;
    for (const auto& item : node.items)
        out += "[" + comparableText(item) + "]";
    return out;
}

bool isDurationAtLeast(const std::string& value, Duration minimum)
{
    if (minimum == Duration::zero())
        return true;
    const auto time = parseDuration(value);
    const auto goTime = time ? time : parseGoDuration(value); // Alertmanager's flags use Go syntax, e.g. 1.5s
    return goTime && *goTime >= minimum;
}

/// Parses a URL or "host:port".
Result<Url> parseConfiguredAddress(const std::string& text)
{
    return parseUrl(!text.contains("://") ? "http://" + text : text);
}

/// Returns true if `port` of localhost leads to `destination`, as the address on a node's card does.
bool isPublishedAt(std::uint16_t port, const Url& destination, const Evidence& evidence)
{
    const auto* node = evidence.exercise().node(destination.host);
    if (node == nullptr) // the check itself asks for localhost
        return kernel::HostAliasTable::isLocalhost(destination.host) && port == destination.port;
    const auto published = node->publish.find(destination.port);
    return evidence.hasSockets() && published != node->publish.end() && published->second == port;
}

/// Returns true if `address` leads to the node and port of `destination`. The IP address of an Alertmanager is known
/// from its last join, so this also works for a node that is down, and in a recording.
bool addressReaches(const std::string& address, const Url& destination, const Evidence& evidence)
{
    const auto url = parseConfiguredAddress(address);
    if (!url || url->scheme != destination.scheme)
        return false;
    if (kernel::HostAliasTable::isLocalhost(url->host))
        return isPublishedAt(url->portOrDefault(), destination, evidence);
    if (url->portOrDefault() != destination.port)
        return false;
    if (url->host == destination.host)
        return true;
    const auto* join = evidence.events().last(
        kind::memberJoined, [&](const Event& event) { return event.fieldText("member") == destination.host; });
    return join && join->fieldText("address").starts_with(url->host + ":");
}

class ConfigPredicate final : public PerNodePredicate {
public:
    ConfigPredicate(const yaml::Node& node, Reading& reading)
        : PerNodePredicate(allNodeKinds())
    {
        MapReader fields(node, "a “config” predicate", reading);
        readNodes(fields);
        fields.string("file", m_file);
        fields.string("path", m_path);
        fields.string("flag", m_flag);
        fields.string("has", m_substring);
        fields.string("equals", m_exactValue);
        if (std::string address; fields.string("reaches", address)) {
            if (const auto url = parseConfiguredAddress(address); url && url->port != 0)
                m_destination = *url;
            else
                reading.complain(node, "“reaches” needs a node and a port, such as “alertmanager-1:9093”");
        }
        fields.duration("at_least", m_minDuration);
        fields.boolean("in_use", m_mustBeLoaded);
        fields.boolean("differs", m_mustBeUnique);
        fields.finish();
        if (m_file.empty() == m_flag.empty())
            reading.complain(node, "a “config” predicate needs either a “file” or a “flag”");
    }

private:
    PredicateResult evaluateNode(
        const std::string& node, const EvidenceScope& /*scope*/, Evidence& evidence) const override
    {
        const auto* spec = evidence.exercise().node(node);
        const auto text = resolveName(m_substring, evidence); // may be a {{value}} of the timing
        if (!spec || !text || (!m_mustBeLoaded && !m_path.empty() && hasInvalidYaml(*spec)))
            return PredicateResult::unknown();
        const bool has = m_flag.empty() ? fileMatches(*spec, *text, evidence) : flagMatches(*spec, *text, evidence);
        const bool holds =
            has && (!m_mustBeLoaded || isInUse(node, evidence)) && (!m_mustBeUnique || hasUniqueValue(*spec, evidence));
        return holds ? PredicateResult::yes(evidence.now()) : PredicateResult::no();
    }

    bool hasInvalidYaml(const NodeSpec& spec) const
    {
        const auto file = spec.files.find(m_file);
        return file != spec.files.end() && !parseYamlCached(file->second);
    }

    /// Returns true if the node `spec` has a unique value for the checked setting. It is compared with the other nodes
    /// listed under the predicate's `at` key.
    bool hasUniqueValue(const NodeSpec& spec, const Evidence& evidence) const
    {
        const auto value = valueOf(spec);
        const auto others = referencedNodes();
        return std::ranges::none_of(others, [&](const std::string& name) {
            const auto* other = evidence.exercise().node(name);
            return other && other->name != spec.name && valueOf(*other) == value;
        });
    }

    /// Returns the node's value for the flag or file path as comparable text, without a trailing slash.
    std::string valueOf(const NodeSpec& spec) const
    {
        std::string out;
        const auto flag = "--" + m_flag + "=";
        for (const auto& argument : spec.arguments) {
            if (!m_flag.empty() && argument.starts_with(flag))
                out = argument.substr(flag.size());
        }
        if (const auto file = spec.files.find(m_file); file != spec.files.end()) {
            const auto* document = parseYamlCached(file->second);
            const auto* value = document ? valueAt(*document, m_path) : nullptr;
            out = value ? comparableText(*value) : std::string();
        }
        return out.size() > 1 && out.ends_with('/') ? out.substr(0, out.size() - 1) : out;
    }

    /// Returns true if `node` has loaded the latest version of the configuration that this predicate checks, which is
    /// either a file or the flags.
    bool isInUse(const std::string& node, const Evidence& evidence) const
    {
        return m_flag.empty() ? hasReadFile(node, m_file, evidence) : hasReadFlags(node, evidence);
    }

    bool valueMatches(const std::string& value, const Evidence& evidence) const
    {
        return (m_exactValue.empty() || value == m_exactValue) &&
            (!m_destination || addressReaches(value, *m_destination, evidence));
    }

    bool fileMatches(const NodeSpec& spec, const std::string& text, const Evidence& evidence) const
    {
        const auto matches = [&](const std::string& scalar) { return valueMatches(scalar, evidence); };
        const auto file = spec.files.find(m_file);
        const auto* document = parseYamlCached(file == spec.files.end() ? std::string() : file->second);
        const auto* value = document ? valueAt(*document, m_path) : nullptr;
        return value && yamlContainsText(*value, text) &&
            ((m_exactValue.empty() && !m_destination) || yamlHasScalar(*value, matches)) &&
            isDurationAtLeast(value->scalar, m_minDuration);
    }

    bool flagMatches(const NodeSpec& spec, const std::string& text, const Evidence& evidence) const
    {
        const auto name = "--" + m_flag;
        return std::ranges::any_of(spec.arguments, [&](const std::string& argument) {
            const auto value = argument.substr(std::min(argument.size(), name.size() + 1));
            return (argument == name || argument.starts_with(name + "=")) &&
                argument.find(text, name.size()) != std::string::npos && valueMatches(value, evidence) &&
                isDurationAtLeast(value, m_minDuration);
        });
    }

    std::string m_file, m_path, m_flag, m_substring, m_exactValue;
    std::optional<Url> m_destination;
    Duration m_minDuration{};
    bool m_mustBeLoaded = false, m_mustBeUnique = false;
};

} // namespace

const PredicateKind configPredicate{"config", readPredicate<ConfigPredicate>};

} // namespace halab::lab
