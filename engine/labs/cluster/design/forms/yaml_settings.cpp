#include "cluster/design/forms/yaml_settings.h"

#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_writer.h"
#include "cluster/design/link_settings.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Replaces the collection at `path` by `node`, written on one line. Only its own comments are lost.
Status rewriteCollection(edit::YamlEditor& file, const edit::YamlPath& path, const yaml::Node& node)
{
    return file.set(path, formatFlowYaml(node), {});
}

/// Returns the index of the first line of each item of a block list, with its comments, and the index behind the last.
std::vector<std::ptrdiff_t> findItemBounds(const edit::YamlEditor& file, const edit::YamlPath& list)
{
    const auto& lines = file.lines();
    std::vector<std::ptrdiff_t> out;
    for (const yaml::Node& item : file.at(list)->items) {
        auto line = std::size_t(item.line - 1);
        while (line > 0 && (edit::isComment(lines[line - 1].text) || trimSpace(lines[line - 1].text) == "-"))
            --line;
        out.push_back(std::ptrdiff_t(line));
    }
    auto shorter = file;
    (void)shorter.removeItem(
        list / (out.size() - 1), {}); // fails for a flow list, whose items have no lines of their own
    out.push_back(std::min(out.back() + std::ssize(lines) - std::ssize(shorter.lines()), std::ssize(lines)));
    return out;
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

Status editConfigFiles(NodeSpec& node, bool (*isConfig)(const edit::YamlEditor&),
    const std::function<Result<bool>(edit::YamlEditor&)>& change)
{
    for (auto& [path, text] : node.files) {
        auto file = edit::YamlEditor::open(text, path);
        if (!file || !isConfig(*file))
            continue;
        const auto isChanged = change(*file);
        HALAB_TRY(isChanged);
        if (*isChanged)
            text = edit::textOf(file->lines());
    }
    return {};
}

Status setYamlText(edit::YamlEditor& file, const edit::YamlPath& map, const std::string& key, const std::string& value)
{
    if (value.empty())
        return removeYamlKey(file, map, key);
    if (!value.contains('\n') && file.at(map / key) != nullptr &&
        file.replace(map / key, value, {})) // keeps its quotes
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

Status moveYamlItem(edit::YamlEditor& file, const edit::YamlPath& item, const edit::YamlPath& place)
{
    const edit::YamlPath list(item.begin(), item.end() - 1);
    const long from = std::stol(item.back()), to = std::stol(place.back());
    const long first = std::min(from, to), middle = from < to ? from + 1 : from, last = std::max(from, to) + 1;
    yaml::Node wanted = *file.at(list);
    std::rotate(wanted.items.begin() + first, wanted.items.begin() + middle, wanted.items.begin() + last);

    auto lines = file.lines();
    const auto bounds = findItemBounds(file, list);
    const auto lineOf = [&](long index) { return lines.begin() + bounds[std::size_t(index)]; };
    if (std::ranges::is_sorted(bounds))
        std::rotate(lineOf(first), lineOf(middle), lineOf(last));
    auto moved = edit::YamlEditor::openVerbatim(edit::textOf(lines), {});
    if (!moved || !moved->at(list) || canonicalYaml(*moved->at(list)) != canonicalYaml(wanted))
        return rewriteCollection(file, list, wanted); // a flow list, or an alias would precede its anchor
    file = std::move(*moved);
    return {};
}

} // namespace halab::lab
