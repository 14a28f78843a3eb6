#include "analysis/running_lab.h"

#include "analysis/lab_folder.h"
#include "base/yaml.h"
#include "cluster/nodes/kinds.h"
#include "exercise/substitute.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

namespace halab::deploy {

namespace running_lab_detail {

using lab::NodeSpec;
using yaml::Node;

/// A value that a timing has changed.
struct Change {
    std::string path; ///< The path as timings write it, such as "route.group_wait".
    /// The value that the timing set.
    std::string timed;
    std::string written; ///< The author's value; empty if the author's file has no such key.
};

void compare(const Node& timed, const Node* written, const std::string& path, std::vector<Change>& out)
{
    const auto below = [&](const std::string& name) { return path.empty() ? name : path + "." + name; };
    if (timed.kind == Node::Kind::Scalar && (written == nullptr || written->scalar != timed.scalar))
        out.push_back(
            {.path = path, .timed = timed.scalar, .written = written == nullptr ? std::string() : written->scalar});
    for (std::size_t i = 0; i < timed.items.size(); ++i)
        if (written != nullptr && i < written->items.size())
            compare(timed.items[i], &written->items[i], below(std::to_string(i)), out);
    for (const yaml::Member& member : timed.members)
        if (written != nullptr)
            compare(member.value, written->find(member.key.scalar), below(member.key.scalar), out);
}

/// Returns the value at the dotted `path` and the last map key on that path. Either can be nullptr.
std::pair<const Node*, const Node*> find(const Node& root, std::string_view path)
{
    const Node* value = &root;
    const Node* key = nullptr;
    while (value != nullptr && !path.empty()) {
        const auto name = path.substr(0, path.find('.'));
        path.remove_prefix(std::min(name.size() + 1, path.size()));
        const Node* next = nullptr;
        for (const yaml::Member& member : value->members)
            if (member.key.scalar == name)
                std::tie(key, next) = std::pair{&member.key, &member.value};
        for (std::size_t i = 0; i < value->items.size(); ++i)
            if (std::to_string(i) == name)
                next = &value->items[i];
        value = next;
    }
    return {value, key};
}

/// Removes the line `member` that starts at `key`. A timing inserts a missing key on its own line, before the other
/// keys of its map. Returns `text` unchanged if it does not have that form.
std::string withoutLine(const std::string& text, const Node& key, const std::string& member)
{
    std::size_t begin = 0;
    for (int line = 1; line < key.line && begin != std::string::npos; ++line)
        begin = text.find('\n', begin) + 1;
    const auto at = begin + static_cast<std::size_t>(std::max(key.column, 1) - 1);
    const auto indent = std::string(at - begin, ' ');
    const bool isIt = text.compare(at, member.size() + 1 + indent.size(), member + "\n" + indent) == 0;
    return isIt ? text.substr(0, at) + text.substr(at + member.size() + 1 + indent.size()) : text;
}

/// Returns the entry of `nodes` with the name of `node`. For a node that was added later, returns the first one of the
/// same kind, or nullptr.
const NodeSpec* originOf(const std::vector<NodeSpec>& nodes, const NodeSpec& node)
{
    const auto named = std::ranges::find(nodes, node.name, &NodeSpec::name);
    const auto found = named != nodes.end() ? named : std::ranges::find(nodes, node.kind, &NodeSpec::kind);
    return found == nodes.end() ? nullptr : &*found;
}

std::string nameOf(const std::string& argument) { return argument.substr(0, argument.find('=')); }

/// Removes from `arguments` the flags that the timing set, and restores those that it replaced.
void takeBackFlags(std::vector<std::string>& now, const NodeSpec& written, const NodeSpec& timed)
{
    const auto has = [](const std::vector<std::string>& all, const std::string& one) {
        return std::ranges::find(all, one) != all.end();
    };
    std::erase_if(
        now, [&](const std::string& one) { return has(timed.arguments, one) && !has(written.arguments, one); });
    for (const std::string& one : written.arguments) {
        const auto isSame = [&](const std::string& other) { return nameOf(other) == nameOf(one); };
        if (!has(timed.arguments, one) && std::ranges::none_of(now, isSame))
            now.push_back(one);
    }
}

/// Loads the nodes of the lab folder that consists of `files`, and sets `site` to the lab's site.
Result<std::vector<NodeSpec>> nodesIn(const std::map<std::string, std::string>& files, lab::Site& site)
{
    const std::string folder = "/lab";
    const auto world = makeSimulatedWorld();
    auto& disk = world->addHost({.name = "reader", .publishedPorts = {}, .mountedFiles = {}}).disk();
    for (const auto& [path, text] : files)
        HALAB_TRY(disk.replace(folder + "/" + path, text));
    if (const auto exercise = lab::loadExercise(disk, folder))
        site = exercise->site;
    return lab::loadNodes(disk, folder);
}

void write(std::vector<NodeSpec>& nodes, const std::vector<lab::LabCommand>& written)
{
    for (const lab::LabCommand& command : written) {
        const auto node = std::ranges::find(nodes, command.node, &NodeSpec::name);
        if (node == nodes.end())
            continue;
        if (const auto file = node->originalFiles.find(command.file); file != node->originalFiles.end())
            file->second = command.text;
        node->arguments = lab::withFlags(std::move(node->arguments), command.flags);
    }
}

} // namespace running_lab_detail

std::string withoutTiming(std::string now, const std::string& written, const std::string& timed)
{
    using namespace running_lab_detail;
    if (now == timed || written == timed)
        return now == timed ? written : now;
    const auto before = yaml::load(written, {}, yaml::Dialect::GoV2);
    const auto after = yaml::load(timed, {}, yaml::Dialect::GoV2);
    std::vector<Change> changes;
    if (before && after)
        compare(*after, &*before, {}, changes);
    for (const Change& change : changes) {
        const auto root = yaml::load(now, {}, yaml::Dialect::GoV2);
        const auto [value, key] = root ? find(*root, change.path) : std::pair<const Node*, const Node*>();
        if (value == nullptr || value->scalar != change.timed)
            continue;
        if (change.written.empty() && key != nullptr)
            now = withoutLine(now, *key, key->scalar + ": " + change.timed);
        else if (auto text = lab::substituteScalar(now, change.path, change.written))
            now = std::move(*text);
    }
    return now;
}

Result<Deployment> readRunningLab(const Disk& disk, const std::string& folder, const std::string& timing,
    const std::map<std::string, std::string>& files, const std::vector<lab::LabCommand>& written)
{
    using namespace running_lab_detail;
    const auto before = lab::loadNodes(disk, folder);
    HALAB_TRY(before);
    const auto timed = lab::loadExercise(disk, folder, timing);
    HALAB_TRY(timed);
    lab::Site site;
    auto now = nodesIn(files, site);
    HALAB_TRY(now);
    write(*now, written);
    for (NodeSpec& node : *now) {
        const auto* asWritten = originOf(*before, node);
        const auto* asTimed = originOf(timed->nodes, node);
        if (asWritten == nullptr || asTimed == nullptr)
            continue;
        for (auto& [path, text] : node.originalFiles)
            if (const auto found = asTimed->files.find(path); found != asTimed->files.end())
                text = withoutTiming(text, asTimed->originalFiles.at(path), found->second);
        takeBackFlags(node.arguments, *asWritten, *asTimed);
        if (asWritten->name != node.name)
            continue;
        node.sharesDisk = asWritten->sharesDisk;
        node.isWatched = asWritten->isWatched;
        for (const auto& [path, source] : asWritten->sources)
            if (node.sources.contains(path))
                node.sources[path] = source;
    }
    auto deployment = deploymentOf(*now, folder, site);
    deployment.isLab = hasLabTimings(*timed);
    return deployment;
}

} // namespace halab::deploy
