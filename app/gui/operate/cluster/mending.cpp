#include "gui/operate/cluster/mending.h"

#include "base/text.h"
#include "gui/operate/cluster/cluster_start.h"

#include <algorithm>

namespace halab::app {

namespace {

using Lines = std::vector<std::string>;

lab::FlagValues valuesOf(const std::vector<std::string>& arguments)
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
    auto old = valuesOf(before);
    lab::FlagValues out;
    for (const auto& [name, values] : valuesOf(after)) {
        if (old[name] != values)
            out[name] = values;
        old.erase(name);
    }
    for (const auto& [name, values] : old)
        out[name] = {}; // the flag was removed
    return out;
}

} // namespace

Result<std::vector<NodeChange>> changesBetween(const deploy::ClusterFiles& before, const deploy::ClusterFiles& after)
{
    const auto old = loadCluster(before);
    HALAB_TRY(old);
    const auto now = loadCluster(after);
    HALAB_TRY(now);
    return changesBetween(old->nodes, now->nodes);
}

std::vector<NodeChange> changesBetween(
    const std::vector<lab::NodeSpec>& before, const std::vector<lab::NodeSpec>& after)
{
    std::vector<NodeChange> out;
    for (const auto& node : after) {
        const auto was = std::ranges::find(before, node.name, &lab::NodeSpec::name);
        if (was == before.end())
            continue;
        for (const auto& [path, text] : node.files) {
            const auto file = was->files.find(path);
            if (file != was->files.end() && file->second != text)
                out.push_back({.node = node.name, .file = path, .before = file->second, .after = text, .flags = {}});
        }
        if (auto flags = changedFlags(was->arguments, node.arguments); !flags.empty())
            out.push_back({.node = node.name, .file = {}, .before = {}, .after = {}, .flags = std::move(flags)});
    }
    return out;
}

std::vector<lab::LabCommand> commandsFor(const NodeChange& change)
{
    const bool isFile = !change.file.empty();
    return {{.fault = isFile ? "config.set" : "args.set",
                .node = change.node,
                .other = {},
                .file = change.file,
                .text = change.after,
                .flags = change.flags},
        {.fault = isFile ? "reload" : "restart", .node = change.node, .other = {}}};
}

std::optional<std::string> withChange(const std::string& current, const std::string& before, const std::string& after)
{
    if (current == before)
        return after;
    const auto old = splitAt(before, '\n'), now = splitAt(after, '\n');
    auto lines = splitAt(current, '\n');
    const auto shorter = std::min(old.size(), now.size());
    std::size_t first = 0, last = 0; // numbers of common lines at the start and at the end
    while (first < shorter && old[first] == now[first])
        ++first;
    while (last < shorter - first && old[old.size() - 1 - last] == now[now.size() - 1 - last])
        ++last;
    // The old lines, plus one line of context on each side, must occur exactly once.
    const std::size_t above = first > 0 ? 1 : 0, below = last > 0 ? 1 : 0;
    const Lines wanted(old.begin() + std::ptrdiff_t(first - above), old.end() - std::ptrdiff_t(last - below));
    const auto place = std::search(lines.begin(), lines.end(), wanted.begin(), wanted.end());
    if (place == lines.end() || std::search(place + 1, lines.end(), wanted.begin(), wanted.end()) != lines.end())
        return std::nullopt;
    const auto begin = place + std::ptrdiff_t(above);
    const auto gap = lines.erase(begin, place + std::ptrdiff_t(wanted.size() - below));
    lines.insert(gap, now.begin() + std::ptrdiff_t(first), now.end() - std::ptrdiff_t(last));
    return joined(lines, "\n");
}

} // namespace halab::app
