#include "export/targets/embedded_yaml.h"

#include "base/edit/yaml_nodes.h"
#include "base/yaml_writer.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace halab::exports {

namespace {

/// Quotes the values that the servers read as strings, but Helm and Kubernetes would not. Returns whether any changed.
bool quoteStringSettings(yaml::Node& node, bool isString)
{
    static constexpr auto stringKeys = std::to_array<std::string_view>({"alert", "annotations", "expr", "for",
        "interval", "job_name", "keep_firing_for", "labels", "match", "match_re", "name", "params", "query_offset",
        "receiver", "record", "regex", "replacement", "source_match", "target_match"});
    bool isChanged = isString && node.kind == yaml::Node::Kind::Scalar && yaml::tagOf(node) != "!!str";
    node.quoted = node.quoted || isChanged || node.scalar.contains('\n');
    for (yaml::Node& item : node.items)
        isChanged = quoteStringSettings(item, isString) || isChanged;
    for (auto& [key, value] : node.members) {
        isChanged = isChanged || yaml::tagOf(key) != "!!str" || key.part != 0 || (isString && value.isNull());
        if (isString && value.isNull())
            value = yaml::makeStringNode("");
        isChanged = quoteStringSettings(value, isString || std::ranges::contains(stringKeys, key.scalar)) || isChanged;
    }
    return isChanged;
}

} // namespace

void convertToStrings(yaml::Node& node) { quoteStringSettings(node, true); }

deploy::AnnotatedLines embeddableLines(deploy::AnnotatedLines lines, yaml::Node node)
{
    std::erase_if(lines, [](const deploy::AnnotatedLine& line) { return line.text == "---"; });
    yaml::Node embedded = yaml::parseResolvedYaml("value:\n" + yaml::indentedText(deploy::textOf(lines), 2));
    if (quoteStringSettings(node, false) ||
        yaml::canonicalYaml(takeMember(embedded, "value")) != yaml::canonicalYaml(node))
        return deploy::linesOf(formatYaml(node));
    return lines;
}

Status addMissingMembers(deploy::YamlEditor& file, const yaml::Node& defaults, const deploy::EditReason& reason,
    const deploy::YamlPath& path)
{
    using edit::operator/;
    for (const auto& [key, value] : defaults.members) {
        const deploy::YamlPath member = path / key.scalar;
        if (file.at(member) != nullptr || (file.has(member) && !value.members.empty())) {
            HALAB_TRY(addMissingMembers(file, value, reason, member));
        } else if (!file.has(member) && yaml::memberOf(file.at(path), key.scalar) == nullptr) {
            yaml::Node added;
            ensureMember(added, key.scalar) = value;
            HALAB_TRY(file.addMembers(path, formatYaml(added), reason));
        }
    }
    return {};
}

} // namespace halab::exports
