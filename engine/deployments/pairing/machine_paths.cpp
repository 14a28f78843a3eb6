#include "pairing/machine_paths.h"

#include "deploy/paths.h"

#include <algorithm>

namespace halab::pairing {

namespace {

/// `named_in` in pair.sh applies the same rule to the text, for files that the owner adds later.
void collectNamedFiles(const yaml::Node& node, std::string_view key, std::vector<const yaml::Node*>& out)
{
    for (const yaml::Node& item : node.items)
        collectNamedFiles(item, key, out);
    for (const yaml::Member& member : node.members)
        collectNamedFiles(member.value, member.key.scalar, out);
    const bool namesFile = key.ends_with("files") || key.ends_with("_file") || key == "templates";
    if (namesFile && !key.ends_with("log_file") && !node.isNull() && !node.scalar.empty())
        out.push_back(&node);
}

} // namespace

bool isInFolder(const std::string& folder, const std::string& path)
{
    const std::string outer = deploy::normalizePath(folder);
    const std::string inner = deploy::normalizePath(path);
    if (outer.empty())
        return !inner.starts_with('/') && !inner.starts_with('~') && !(inner + "/").starts_with("../");
    return inner == outer || inner.starts_with(outer == "/" ? outer : outer + "/");
}

std::string pathFrom(const std::string& folder, const std::string& path)
{
    if (path.starts_with('/') != folder.starts_with('/'))
        return path;
    auto from = splitAt(deploy::normalizePath(folder), '/');
    auto to = splitAt(deploy::normalizePath(path), '/');
    std::erase(from, "");
    std::erase(to, "");
    const auto [fromRest, toRest] = std::ranges::mismatch(from, to);
    std::vector<std::string> parts(std::size_t(from.end() - fromRest), "..");
    parts.insert(parts.end(), toRest, to.end());
    return parts.empty() ? "." : joined(parts, "/");
}

std::vector<const yaml::Node*> listNamedFiles(const yaml::Node& configuration)
{
    std::vector<const yaml::Node*> out;
    collectNamedFiles(configuration, {}, out);
    return out;
}

} // namespace halab::pairing
