#include "cluster/design/forms/yaml_settings.h"

#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_writer.h"
#include "cluster/design/link_settings.h"

namespace halab::lab {

namespace {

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
    return setYamlSource(file, map, key, yaml::quoteInFlow(value));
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

Status removeYamlItem(edit::YamlEditor& file, const edit::YamlPath& item)
{
    auto removed = file.removeItem(item, {});
    if (removed || !file.at(item))
        return removed;
    const edit::YamlPath list(item.begin(), item.end() - 1);
    yaml::Node rest = *file.at(list);
    rest.items.erase(rest.items.begin() + std::stol(item.back()));
    return rewriteCollection(file, list, rest);
}

} // namespace halab::lab
