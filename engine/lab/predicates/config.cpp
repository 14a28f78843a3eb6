// The predicate `config: {at, file, path, has}` or `{at, flag, has}`: checks a node's files or flags as last written.
// With `in_use`, the node must also have loaded them. `has` matches a substring, `equals` a complete value, and
// `at_least` a minimum duration. The result for a path in a file that is not valid YAML is unknown, so its `not` does
// not hold either.

#include "base/durations.h"
#include "cluster/nodes/kinds.h"
#include "exercise/documents.h"
#include "exercise/substitute.h"
#include "lab/predicates/in_use.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"

#include <algorithm>
#include <set>

namespace halab::lab {

namespace config_predicate_detail {

/// Returns true if any key or scalar in the tree contains `text`.
bool mentions(const yaml::Node& node, const std::string& text)
{
    if (node.kind == yaml::Node::Kind::Scalar && node.scalar.find(text) != std::string::npos)
        return true;
    return std::any_of(node.items.begin(), node.items.end(), [&](const auto& item) { return mentions(item, text); }) ||
        std::any_of(node.members.begin(), node.members.end(), [&](const auto& member) {
            return member.key.scalar.find(text) != std::string::npos || mentions(member.value, text);
        });
}

/// Returns true if any scalar value in the tree equals `text`.
bool holdsValue(const yaml::Node& node, const std::string& text)
{
    return (node.kind == yaml::Node::Kind::Scalar && node.scalar == text) ||
        std::ranges::any_of(node.items, [&](const auto& item) { return holdsValue(item, text); }) ||
        std::ranges::any_of(node.members, [&](const auto& member) { return holdsValue(member.value, text); });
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

bool isLongEnough(const std::string& value, Duration least)
{
    if (least == Duration::zero())
        return true;
    const auto time = parseDuration(value);
    const auto goTime = time ? time : parseGoDuration(value); // Alertmanager's flags use Go syntax, e.g. 1.5s
    return goTime && *goTime >= least;
}

class Config final : public OfNodes {
public:
    Config(const yaml::Node& node, Reading& reading)
        : OfNodes(everyKind())
    {
        MapReader fields(node, "a “config” predicate", reading);
        readNodes(fields);
        fields.string("file", m_file);
        fields.string("path", m_path);
        fields.string("flag", m_flag);
        fields.string("has", m_has);
        fields.string("equals", m_equals);
        fields.duration("at_least", m_least);
        fields.boolean("in_use", m_inUse);
        fields.boolean("differs", m_differs);
        fields.finish();
        if (m_file.empty() == m_flag.empty())
            reading.complain(node, "a “config” predicate needs either a “file” or a “flag”");
    }

private:
    Finding ofNode(const std::string& node, const Scope& /*scope*/, Evidence& evidence) const override
    {
        const auto* spec = evidence.exercise().node(node);
        const auto text = resolveName(m_has, evidence); // may be a {{value}} of the timing
        if (!spec || !text || (!m_inUse && !m_path.empty() && isUnreadable(*spec)))
            return Finding::unknown();
        const bool has = m_flag.empty() ? isInFile(*spec, *text) : isInFlags(*spec, *text);
        const bool holds = has && (!m_inUse || isInUse(node, evidence)) && (!m_differs || isAlone(*spec, evidence));
        return holds ? Finding::yes(evidence.now()) : Finding::no();
    }

    bool isUnreadable(const NodeSpec& spec) const
    {
        const auto file = spec.files.find(m_file);
        return file != spec.files.end() && !documentOf(file->second);
    }

    /// Returns true if no other node in `at` has the same value for the setting.
    bool isAlone(const NodeSpec& spec, const Evidence& evidence) const
    {
        const auto own = valueOf(spec);
        const auto others = names();
        return std::ranges::none_of(others, [&](const std::string& name) {
            const auto* other = evidence.exercise().node(name);
            return other && other->name != spec.name && valueOf(*other) == own;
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
            const auto* document = documentOf(file->second);
            const auto* value = document ? valueAt(*document, m_path) : nullptr;
            out = value ? comparableText(*value) : std::string();
        }
        return out.size() > 1 && out.ends_with('/') ? out.substr(0, out.size() - 1) : out;
    }

    /// Returns true if the node has loaded the file or flags since they were last changed.
    bool isInUse(const std::string& node, const Evidence& evidence) const
    {
        return m_flag.empty() ? hasReadFile(node, m_file, evidence) : hasReadFlags(node, evidence);
    }

    bool isInFile(const NodeSpec& spec, const std::string& text) const
    {
        const auto file = spec.files.find(m_file);
        const auto* document = documentOf(file == spec.files.end() ? std::string() : file->second);
        const auto* value = document ? valueAt(*document, m_path) : nullptr;
        return value && mentions(*value, text) && (m_equals.empty() || holdsValue(*value, m_equals)) &&
            isLongEnough(value->scalar, m_least);
    }

    bool isInFlags(const NodeSpec& spec, const std::string& text) const
    {
        const auto name = "--" + m_flag;
        return std::ranges::any_of(spec.arguments, [&](const std::string& argument) {
            const auto value = argument.substr(std::min(argument.size(), name.size() + 1));
            return (argument == name || argument.starts_with(name + "=")) &&
                argument.find(text, name.size()) != std::string::npos && (m_equals.empty() || value == m_equals) &&
                isLongEnough(value, m_least);
        });
    }

    std::string m_file, m_path, m_flag, m_has, m_equals;
    Duration m_least{};
    bool m_inUse = false, m_differs = false;
};

} // namespace config_predicate_detail

const PredicateKind configPredicate{"config", readPredicate<config_predicate_detail::Config>};

} // namespace halab::lab
