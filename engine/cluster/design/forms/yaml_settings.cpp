#include "cluster/design/forms/yaml_settings.h"

#include "base/i18n.h"
#include "base/text.h"
#include "cluster/design/link_settings.h"

namespace halab::lab {

namespace {

std::string quoteInFlow(const std::string& text)
{
    std::string out = yaml::quoteScalar(text);
    if (out != text || text.find_first_of(",[]{}:?") == std::string::npos)
        return out;
    replaceAll(out, "'", "''");
    return "'" + out + "'";
}

/// Replaces the collection at `path` by `node`, written on one line. Only its own comments are lost.
Status rewriteCollection(edit::YamlEditor& file, const edit::YamlPath& path, const yaml::Node& node)
{
    return file.set(path, formatFlowYaml(node), {});
}

} // namespace

Status editNodeFile(NodeSpec& node, const std::string& path, const FileEdit& change)
{
    auto file = edit::YamlEditor::openVerbatim(node.files.at(path), path);
    HALAB_TRY(file);
    const std::string before = edit::textOf(file->lines());
    HALAB_TRY(change(*file));
    if (auto after = edit::textOf(file->lines()); after != before)
        node.files[path] = std::move(after);
    return {};
}

Status editNodeConfig(NodeSpec& node, const FileEdit& change)
{
    const auto path = mainConfigPathOf(node);
    if (path.empty())
        return fail(ErrorKind::NotFound, formatText(I18n::tr("%1 has no configuration file."), {node.name}));
    return editNodeFile(node, path, change);
}

Status setYamlText(edit::YamlEditor& file, const edit::YamlPath& map, const std::string& key, const std::string& value)
{
    if (value.empty())
        return removeYamlKey(file, map, key);
    if (file.at(map / key) != nullptr && file.replace(map / key, value, {}))
        return {};
    return setYamlSource(file, map, key, quoteInFlow(value));
}

Status setYamlSource(
    edit::YamlEditor& file, const edit::YamlPath& map, const std::string& key, const std::string& source)
{
    if (file.has(map / key) &&
        (source.starts_with('[') ? file.set(map / key, source, {}) : file.substitute(map / key, source)))
        return {};
    HALAB_TRY(removeYamlKey(file, map, key));
    return file.addMembers(map, key + ": " + source + "\n", {});
}

Status removeYamlKey(edit::YamlEditor& file, const edit::YamlPath& map, const std::string& key)
{
    if (!file.has(map / key) || (file.removeMember(map / key) && !file.has(map / key)))
        return {};
    yaml::Node rest = *file.at(map);
    std::erase_if(rest.members, [&](const yaml::Member& member) { return member.key.scalar == key; });
    return rewriteCollection(file, map, rest);
}

Status removeYamlItem(edit::YamlEditor& file, const edit::YamlPath& list, std::size_t index)
{
    if (file.removeItem(list / index, {}))
        return {};
    yaml::Node rest = *file.at(list);
    rest.items.erase(rest.items.begin() + std::ptrdiff_t(index));
    return rewriteCollection(file, list, rest);
}

std::string formatFlowYaml(const yaml::Node& node)
{
    switch (node.kind) {
    case yaml::Node::Kind::Null:
        return "null";
    case yaml::Node::Kind::Scalar:
        return !node.quoted && node.scalar.find_first_of(",[]{}:?#\n") == std::string::npos ? node.scalar
                                                                                            : quoteInFlow(node.scalar);
    case yaml::Node::Kind::Sequence:
        return "[" + joined(node.items, ", ", formatFlowYaml) + "]";
    case yaml::Node::Kind::Map:
        break;
    }
    const auto formatMember = [](const yaml::Member& member) {
        return formatFlowYaml(member.key) + ": " + formatFlowYaml(member.value);
    };
    return "{" + joined(node.members, ", ", formatMember) + "}";
}

std::string formatFlowList(const std::vector<std::string>& texts)
{
    return "[" + joined(texts, ", ", quoteInFlow) + "]";
}

std::optional<std::size_t> findItemWith(const yaml::Node* list, std::string_view key, const std::string& value)
{
    for (std::size_t i = 0; list && i < list->items.size(); ++i)
        if (scalarAtKey(list->items[i], key) == value)
            return i;
    return std::nullopt;
}

} // namespace halab::lab
