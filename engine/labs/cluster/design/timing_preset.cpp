#include "cluster/design/timing_preset.h"

#include "base/text.h"
#include "base/yaml.h"
#include "cluster/nodes/kinds.h"
#include "exercise/substitute.h"

#include <algorithm>
#include <set>

namespace halab::lab {

namespace {

/// A configuration value that the lab's timing preset has overridden. A preset is a named set of intervals under
/// `timings` in lab.yaml.
struct TimingChange {
    std::string path; ///< The dotted YAML path of the value, such as "route.group_wait".
    /// The value after the lab's timing preset was applied.
    std::string timed;
    std::string original; ///< The author's value; empty if the author's file has no such key.
};

void collectTimingChanges(
    const yaml::Node& timed, const yaml::Node* original, const std::string& path, std::vector<TimingChange>& out)
{
    const auto childPath = [&](const std::string& name) { return path.empty() ? name : path + "." + name; };
    if (timed.kind == yaml::Node::Kind::Scalar && (original == nullptr || original->scalar != timed.scalar))
        out.push_back(
            {.path = path, .timed = timed.scalar, .original = original == nullptr ? std::string() : original->scalar});
    for (std::size_t i = 0; i < timed.items.size(); ++i)
        if (original != nullptr && i < original->items.size())
            collectTimingChanges(timed.items[i], &original->items[i], childPath(std::to_string(i)), out);
    for (const yaml::Member& member : timed.members)
        if (original != nullptr)
            collectTimingChanges(member.value, original->find(member.key.scalar), childPath(member.key.scalar), out);
}

std::vector<TimingChange> findTimingChanges(const std::string& original, const std::string& timed)
{
    const auto originalRoot = yaml::load(original, {}, yaml::Dialect::GoV2);
    const auto timedRoot = yaml::load(timed, {}, yaml::Dialect::GoV2);
    std::vector<TimingChange> changes;
    if (originalRoot && timedRoot)
        collectTimingChanges(*timedRoot, &*originalRoot, {}, changes);
    return changes;
}

/// Returns the value at the dotted `path` and the last map key on that path. Either can be nullptr.
std::pair<const yaml::Node*, const yaml::Node*> findAtPath(const yaml::Node& root, std::string_view path)
{
    const yaml::Node* value = &root;
    const yaml::Node* key = nullptr;
    while (value != nullptr && !path.empty()) {
        const auto name = path.substr(0, path.find('.'));
        path.remove_prefix(std::min(name.size() + 1, path.size()));
        const yaml::Node* next = nullptr;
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

/// Removes a line that the lab's timing preset inserted into the YAML `text`. A preset inserts a missing key on its own
/// line, before the other keys of the map. `key` is the inserted key's node. `member` is the expected text of the line,
/// such as "group_wait: 2s". Returns `text` unchanged if the line doesn't match.
std::string removeInsertedLine(const std::string& text, const yaml::Node& key, const std::string& member)
{
    std::size_t begin = 0;
    for (int line = 1; line < key.line && begin != std::string::npos; ++line)
        begin = text.find('\n', begin) + 1;
    const auto at = begin + static_cast<std::size_t>(std::max(key.column, 1) - 1);
    const auto indent = std::string(at - begin, ' ');
    const bool isInsertedLine = text.compare(at, member.size() + 1 + indent.size(), member + "\n" + indent) == 0;
    return isInsertedLine ? text.substr(0, at) + text.substr(at + member.size() + 1 + indent.size()) : text;
}

/// Returns the entry of `nodes` that has the same name as `node`. A node that was added later has no such entry, so
/// this falls back to the first entry of the same kind. Returns nullptr if neither exists.
const NodeSpec* findOriginalNode(const std::vector<NodeSpec>& nodes, const NodeSpec& node)
{
    const auto named = std::ranges::find(nodes, node.name, &NodeSpec::name);
    const auto found = named != nodes.end() ? named : std::ranges::find(nodes, node.kind, &NodeSpec::kind);
    return found == nodes.end() ? nullptr : &*found;
}

std::string argumentFlagName(const std::string& argument) { return argument.substr(0, argument.find('=')); }

/// Undoes the lab's timing preset in the command-line `arguments`. Removes the preset's flags and restores the original
/// flags. Flags that were edited since are kept.
void revertTimingFlags(std::vector<std::string>& arguments, const NodeSpec& loaded)
{
    std::erase_if(arguments, [&](const std::string& argument) {
        return std::ranges::contains(loaded.arguments, argument) &&
            !std::ranges::contains(loaded.originalArguments, argument);
    });
    for (const std::string& argument : loaded.originalArguments) {
        const auto isSameFlag = [&](const std::string& other) {
            return argumentFlagName(other) == argumentFlagName(argument);
        };
        if (!std::ranges::contains(loaded.arguments, argument) && std::ranges::none_of(arguments, isSameFlag))
            arguments.push_back(argument);
    }
}

void applyTimingFlags(std::vector<std::string>& arguments, const NodeSpec& loaded)
{
    const auto argumentsLike = [](const std::vector<std::string>& list, const std::string& argument) {
        std::vector<std::string> out;
        std::ranges::copy_if(list, std::back_inserter(out),
            [&](const std::string& other) { return argumentFlagName(other) == argumentFlagName(argument); });
        return out;
    };
    const auto designed = arguments;
    for (const std::string& argument : loaded.arguments) {
        const auto original = argumentsLike(loaded.originalArguments, argument),
                   timed = argumentsLike(loaded.arguments, argument);
        if (original == timed || argumentsLike(designed, argument) != original ||
            std::ranges::contains(arguments, argument))
            continue;
        std::erase_if(arguments, [&](const std::string& other) {
            return std::ranges::contains(original, other) && !std::ranges::contains(timed, other);
        });
        // The loader sorts flags by name.
        const auto next = std::ranges::find_if(
            arguments, [&](const std::string& other) { return argumentFlagName(other) > argumentFlagName(argument); });
        arguments.insert(next, argument);
    }
}

/// One section of a timing preset: "key: value" entries by file path or by kind of node.
struct PresetSection {
    std::map<std::string, std::set<std::string>> entries;

    /// Keeps only the entries that all nodes agree on, because a preset applies to all of them.
    void intersect(const std::string& owner, const std::set<std::string>& ofNode)
    {
        std::erase_if(entries.try_emplace(owner, ofNode).first->second,
            [&](const std::string& entry) { return !ofNode.contains(entry); });
    }

    std::string toYaml(const std::string& name) const
    {
        std::string out;
        for (const auto& [owner, lines] : entries)
            if (!lines.empty())
                out += "      " + yaml::quoteScalar(owner) + ":\n        " + joined(lines, "\n        ") + "\n";
        return out.empty() ? out : "    " + name + ":\n" + out;
    }
};

} // namespace

TimingPreset::TimingPreset(const Exercise& loaded)
    : m_name(loaded.timing.empty() ? "workshop" : loaded.timing)
    , m_loaded(loaded.timing.empty() ? std::vector<NodeSpec>() : loaded.nodes)
    , m_isEmpty(std::ranges::all_of(m_loaded, [](const NodeSpec& node) {
        return node.arguments == node.originalArguments &&
            std::ranges::all_of(
                node.originalFiles, [&](const auto& file) { return node.files.at(file.first) == file.second; });
    }))
{
}

NodeSpec TimingPreset::apply(NodeSpec node) const
{
    const NodeSpec* loaded = m_isEmpty ? nullptr : findOriginalNode(m_loaded, node);
    if (!loaded)
        return node;
    for (auto& [path, text] : node.files)
        if (const auto original = loaded->originalFiles.find(path); original != loaded->originalFiles.end())
            text = applyTiming(std::move(text), original->second, loaded->files.at(path));
    applyTimingFlags(node.arguments, *loaded);
    return node;
}

NodeSpec TimingPreset::revert(NodeSpec node) const
{
    if (const NodeSpec* loaded = m_isEmpty ? nullptr : findOriginalNode(m_loaded, node)) {
        for (auto& [path, text] : node.files)
            if (const auto original = loaded->originalFiles.find(path); original != loaded->originalFiles.end())
                text = revertTiming(std::move(text), original->second, loaded->files.at(path));
        revertTimingFlags(node.arguments, *loaded);
    }
    node.originalFiles = node.files;
    return node;
}

std::string TimingPreset::toYaml(const std::vector<NodeSpec>& nodes) const
{
    PresetSection files, arguments;
    for (const NodeSpec& node : nodes) {
        const NodeSpec running = apply(node);
        for (const auto& [path, text] : running.files) {
            std::set<std::string> entries;
            if (text != node.files.at(path))
                for (const TimingChange& change : findTimingChanges(node.files.at(path), text))
                    entries.insert(yaml::quoteScalar(change.path) + ": " + yaml::quoteScalar(change.timed));
            files.intersect(path, entries);
        }
        std::set<std::string> flags;
        for (const std::string& argument : running.arguments)
            if (const std::string flag = argumentFlagName(argument); !std::ranges::contains(node.arguments, argument))
                flags.insert(flag.substr(2) + ": " +
                    (flag == argument ? "true" : yaml::quoteScalar(argument.substr(flag.size() + 1))));
        arguments.intersect(std::string(kindOf(node.kind).keyword), flags);
    }
    const std::string body = files.toYaml("files") + arguments.toYaml("args");
    return "timings:\n  " + yaml::quoteScalar(m_name) + (body.empty() ? ": {}\n" : ":\n" + body);
}

std::string applyTiming(std::string current, const std::string& original, const std::string& timed)
{
    if (current == original || original == timed)
        return current == original ? timed : current;
    const auto root = yaml::load(current, {}, yaml::Dialect::GoV2);
    for (const TimingChange& change : root ? findTimingChanges(original, timed) : std::vector<TimingChange>()) {
        const yaml::Node* value = findAtPath(*root, change.path).first;
        if ((value ? value->scalar : std::string()) == change.original)
            current = substituteScalar(current, change.path, change.timed).value_or(current);
    }
    return current;
}

std::string revertTiming(std::string current, const std::string& original, const std::string& timed)
{
    if (current == timed || original == timed)
        return current == timed ? original : current;
    for (const TimingChange& change : findTimingChanges(original, timed)) {
        const auto root = yaml::load(current, {}, yaml::Dialect::GoV2);
        const auto [value, key] =
            root ? findAtPath(*root, change.path) : std::pair<const yaml::Node*, const yaml::Node*>();
        if (value == nullptr || value->scalar != change.timed)
            continue;
        if (change.original.empty() && key != nullptr)
            current = removeInsertedLine(current, *key, key->scalar + ": " + change.timed);
        else if (auto text = substituteScalar(current, change.path, change.original))
            current = std::move(*text);
    }
    return current;
}

} // namespace halab::lab
