#include "gui/operate/cluster/node_changes.h"

#include "base/text.h"
#include "gui/operate/cluster/cluster_start.h"

#include <algorithm>

namespace halab::app {

namespace {

using Lines = std::vector<std::string>;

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

std::optional<std::string> applyTextChange(
    const std::string& current, const std::string& before, const std::string& after)
{
    if (current == before)
        return after;
    const auto old = splitAt(before, '\n'), updated = splitAt(after, '\n');
    auto lines = splitAt(current, '\n');
    const auto shorter = std::min(old.size(), updated.size());
    std::size_t prefix = 0, suffix = 0; // numbers of common lines at the start and at the end
    while (prefix < shorter && old[prefix] == updated[prefix])
        ++prefix;
    while (suffix < shorter - prefix && old[old.size() - 1 - suffix] == updated[updated.size() - 1 - suffix])
        ++suffix;
    // The old lines, plus one line of context on each side, must occur exactly once.
    const std::size_t contextAbove = prefix > 0 ? 1 : 0, contextBelow = suffix > 0 ? 1 : 0;
    const Lines hunk(
        old.begin() + std::ptrdiff_t(prefix - contextAbove), old.end() - std::ptrdiff_t(suffix - contextBelow));
    const auto match = std::search(lines.begin(), lines.end(), hunk.begin(), hunk.end());
    if (match == lines.end() || std::search(match + 1, lines.end(), hunk.begin(), hunk.end()) != lines.end())
        return std::nullopt;
    const auto begin = match + std::ptrdiff_t(contextAbove);
    const auto gap = lines.erase(begin, match + std::ptrdiff_t(hunk.size() - contextBelow));
    lines.insert(gap, updated.begin() + std::ptrdiff_t(prefix), updated.end() - std::ptrdiff_t(suffix));
    return joined(lines, "\n");
}

} // namespace halab::app
