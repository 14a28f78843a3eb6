#include "gui/operate/cluster/node_changes.h"

#include "base/text.h"
#include "gui/operate/cluster/cluster_start.h"

#include <algorithm>

namespace halab::app {

namespace {

lab::FlagValues parseFlagValues(const std::vector<std::string>& arguments)
{
    lab::FlagValues out;
    for (const auto& argument : arguments) {
        const auto name = argument.substr(std::min(argument.find_first_not_of('-'), argument.size()));
        const auto equals = name.find('=');
        out[name.substr(0, equals)].push_back(equals == std::string::npos ? "true" : name.substr(equals + 1));
    }
    return out;
}

lab::FlagValues changedFlags(const std::vector<std::string>& before, const std::vector<std::string>& after)
{
    auto old = parseFlagValues(before);
    lab::FlagValues out;
    for (const auto& [name, values] : parseFlagValues(after)) {
        if (old[name] != values)
            out[name] = values;
        old.erase(name);
    }
    for (const auto& [name, values] : old)
        out[name] = {}; // the flag was removed
    return out;
}

} // namespace

Result<std::vector<NodeChange>> changesBetween(const convert::ClusterFiles& before, const convert::ClusterFiles& after)
{
    const auto old = loadCluster(before);
    HALAB_TRY(old);
    const auto updated = loadCluster(after);
    HALAB_TRY(updated);
    return changesBetween(old->nodes, updated->nodes);
}

std::vector<NodeChange> changesBetween(
    const std::vector<lab::NodeSpec>& before, const std::vector<lab::NodeSpec>& after)
{
    std::vector<NodeChange> out;
    for (const auto& node : after) {
        const auto oldNode = std::ranges::find(before, node.name, &lab::NodeSpec::name);
        if (oldNode == before.end())
            continue;
        for (const auto& [path, text] : node.files) {
            const auto file = oldNode->files.find(path);
            if (file != oldNode->files.end() && file->second != text)
                out.push_back({.node = node.name, .file = path, .before = file->second, .after = text, .flags = {}});
        }
        if (auto flags = changedFlags(oldNode->arguments, node.arguments); !flags.empty())
            out.push_back({.node = node.name, .file = {}, .before = {}, .after = {}, .flags = std::move(flags)});
    }
    return out;
}

std::vector<lab::LabCommand> commandsFor(const NodeChange& change)
{
    const bool isFile = !change.file.empty();
    return {{.fault = isFile ? "config.set" : "args.set",
                .node = change.node,
                .otherNode = {},
                .file = change.file,
                .text = change.after,
                .flags = change.flags},
        {.fault = isFile ? "reload" : "restart", .node = change.node, .otherNode = {}}};
}

} // namespace halab::app
