#include "cluster/design/lab_text.h"

#include "base/ascii.h"
#include "base/durations.h"
#include "base/text.h"
#include "cluster/nodes/kinds.h"

#include <algorithm>
#include <array>
#include <optional>

namespace halab::lab {

namespace {

using YamlEntries = std::map<std::string, std::string>; ///< maps each key to its already serialized value

constexpr std::size_t lineWidthMax = 110;

/// Formats `text` as a YAML scalar that is also valid in flow style, quoting it if necessary.
std::string yamlScalar(const std::string& text)
{
    static constexpr std::array<std::string_view, 8> reservedWords{"", "~", "null", "true", "false", "yes", "no", "on"};
    const auto isPlain = [](char c) { return isAsciiAlphanumeric(c) || std::string_view("/._-:+=@").contains(c); };
    const bool hasPlainStart = !text.empty() && !std::string_view("-:=@.").contains(text.front());
    if (hasPlainStart && !text.ends_with(':') && std::ranges::all_of(text, isPlain) &&
        !std::ranges::contains(reservedWords, text))
        return text;
    std::string out = "\"";
    for (const char c : text)
        out += c == '\n' ? "\\n" : c == '\t' ? "\\t" : c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
    return out + "\"";
}

std::string yamlFlowList(const std::vector<std::string>& items) { return "[" + joined(items, ", ", yamlScalar) + "]"; }

/// Formats "key: {a: 1, b: 2}", or a block mapping if that is too long. Returns an empty string if there are no values.
std::string yamlMapping(const std::string& key, const YamlEntries& values, std::size_t indent)
{
    if (values.empty())
        return {};
    const std::string padding(indent, ' ');
    std::string line, lines;
    for (const auto& [name, value] : values) {
        line += (line.empty() ? "" : ", ") + name + ": " + value;
        lines += padding + "  " + name + ": " + value + "\n";
    }
    return indent + key.size() + line.size() + 4 <= lineWidthMax ? padding + key + ": {" + line + "}\n"
                                                                 : padding + key + ":\n" + lines;
}

/// Converts a node's command-line arguments to the entries of its `args` mapping.
YamlEntries argsEntriesOf(const NodeSpec& node)
{
    std::map<std::string, std::vector<std::string>> flags;
    for (const std::string& argument : node.arguments) {
        const auto equals = argument.find('=');
        const auto name = argument.substr(2, equals == std::string::npos ? equals : equals - 2);
        if (equals != std::string::npos)
            flags[name].push_back(argument.substr(equals + 1));
        else if (name.starts_with("no-"))
            flags[name.substr(3)] = {"false"};
        else
            flags[name] = {"true"};
    }
    YamlEntries out;
    for (const auto& [name, values] : flags) {
        const bool isSwitch = values.size() == 1 && (values.front() == "true" || values.front() == "false");
        out[name] = values.size() > 1 ? yamlFlowList(values) : isSwitch ? values.front() : yamlScalar(values.front());
    }
    return out;
}

/// Formats a note as "# - …". Control characters are replaced, because the note may quote a user's file.
std::string noteAsComment(const std::string& note)
{
    std::string out = "# - ";
    for (const char c : note)
        out += static_cast<unsigned char>(c) < 0x20 ? ' ' : c;
    return out + "\n";
}

/// The `files`, `args` and `environment` sections of a node in lab.yaml. Entries that all nodes of one kind share can
/// be moved to that kind's defaults.
struct NodeYamlSections {
    YamlEntries files, arguments, environment;

    std::string toYaml(std::size_t indent) const
    {
        return yamlMapping("files", files, indent) + yamlMapping("args", arguments, indent) +
            yamlMapping("environment", environment, indent);
    }
};

void retainCommonEntries(YamlEntries& common, const YamlEntries& entries)
{
    std::erase_if(common, [&](const auto& entry) {
        const auto found = entries.find(entry.first);
        return found == entries.end() || found->second != entry.second;
    });
}

void removeCommonEntries(YamlEntries& values, const YamlEntries& common)
{
    std::erase_if(values, [&](const auto& entry) { return common.contains(entry.first); });
}

/// Adds a file with the content `text` to `files` and returns its path, such as "conf/rules.yml". If a file with
/// different content has that path, uses a subfolder named after the first node with this text, such as
/// "conf/prometheus-2/rules.yml".
std::string storeFile(
    const std::string& wanted, const NodeSpec& node, const std::string& text, std::map<std::string, std::string>& files)
{
    const bool isInsideFolder = !wanted.empty() && wanted.front() != '/' && !wanted.starts_with("../") &&
        !wanted.contains("/../") && wanted != "lab.yaml";
    const std::string fileName = wanted.substr(wanted.rfind('/') + 1);
    std::string path = isInsideFolder ? wanted : "conf/" + fileName;
    if (const auto taken = files.find(path); taken != files.end() && taken->second != text)
        for (const auto& [other, otherText] : files)
            if (otherText == text && other.ends_with("/" + fileName))
                return other;
    for (int n = 1; !files.emplace(path, text).second && files.at(path) != text; ++n)
        path = "conf/" + node.name + (n == 1 ? "" : "-" + std::to_string(n)) + "/" + fileName;
    return path;
}

NodeYamlSections collectNodeSettings(const NodeSpec& node, std::map<std::string, std::string>& files)
{
    NodeYamlSections out;
    for (const auto& [path, text] : node.files) {
        const auto source = node.sources.find(path);
        const auto wanted = source == node.sources.end() ? path.substr(path.rfind('/') + 1) : source->second;
        out.files[yamlScalar(path)] = yamlScalar(storeFile(wanted, node, text, files));
    }
    out.arguments = argsEntriesOf(node);
    for (const auto& [name, value] : node.environment)
        out.environment[name] = yamlScalar(value);
    return out;
}

std::string formatNodeYaml(const NodeSpec& node, const NodeYamlSections& settings, const std::vector<NodeSpec>& nodes)
{
    YamlEntries ports, blocked;
    for (const auto& [other, what] : node.blocked)
        if (std::ranges::contains(nodes, other, &NodeSpec::name))
            blocked[other] = what == Blocked::All ? "all" : "udp";
    for (const auto& [nodePort, hostPort] : node.publish)
        ports[std::to_string(nodePort)] = std::to_string(hostPort);
    std::string out = "    " + node.name + ":\n      kind: " + std::string(kindOf(node.kind).keyword) + "\n";
    if (!node.plays.empty())
        out += "      plays: " + yamlScalar(node.plays) + "\n";
    if (!node.names.empty())
        out += "      names: " + yamlFlowList(node.names) + "\n";
    if (!node.unreachable.empty())
        out += "      unreachable: " + yamlFlowList(node.unreachable) + "\n";
    if (!node.machine.empty())
        out += "      machine: " + yamlScalar(node.machine) + "\n";
    if (node.hasOwnLocalhost)
        out += "      localhost: own\n";
    if (node.mayShareMachine)
        out += "      may_share_machine: true\n";
    if (node.isInvented)
        out += "      invented: true\n";
    if (!node.hasVolume)
        out += "      volume: false\n";
    if (node.replay > Duration::zero())
        out += "      replay: " + formatDuration(node.replay) + "\n";
    if (!node.start)
        out += "      start: false\n";
    return out + yamlMapping("blocked", blocked, 6) + yamlMapping("publish", ports, 6) + settings.toYaml(6);
}

/// Formats the zones and machines. Returns an empty string if they can all be inferred from the nodes.
std::string formatSiteYaml(const Site& given, const std::vector<NodeSpec>& nodes)
{
    const Site site = given.completedBy(nodes);
    if (site == Site{}.completedBy(nodes))
        return {};
    std::string out = site.zones.empty() ? "" : "  zones: " + yamlFlowList(site.zones) + "\n";
    out += site.machines.empty() ? "" : "  machines:\n";
    for (const MachineSpec& machine : site.machines) {
        std::vector<std::string> entries;
        if (!machine.zone.empty())
            entries.push_back("zone: " + yamlScalar(machine.zone));
        if (!machine.address.empty())
            entries.push_back("address: " + yamlScalar(machine.address));
        out += "    " + yamlScalar(machine.name) + ": {" + joined(entries) + "}\n";
    }
    return out;
}

/// Returns true if lab.yaml gets a key that version 2 of the format lacks.
bool needsVersion3(const ClusterMetadata& metadata, const std::vector<NodeSpec>& nodes)
{
    return metadata.hasRealIntervals ||
        std::ranges::any_of(metadata.site.machines, [](const auto& machine) { return !machine.address.empty(); }) ||
        std::ranges::any_of(nodes, [](const NodeSpec& node) { return !node.unreachable.empty(); });
}

} // namespace

std::string labIdFromTitle(const std::string& title)
{
    static constexpr std::size_t lengthMax = 60;
    std::string out;
    for (const char c : title) {
        if (isAsciiAlphanumeric(c))
            out += lowerAscii(c);
        else if (!out.empty() && out.back() != '-')
            out += '-';
    }
    out = out.substr(0, lengthMax);
    while (out.ends_with('-'))
        out.pop_back();
    return out.empty() ? "cluster" : out;
}

std::map<std::string, std::string> generateLabFiles(const ClusterMetadata& metadata, const std::vector<NodeSpec>& nodes)
{
    std::map<std::string, std::string> files;
    std::vector<NodeYamlSections> settings;
    settings.reserve(nodes.size());
    for (const NodeSpec& node : nodes)
        settings.push_back(collectNodeSettings(node, files));

    std::string defaults;
    for (const NodeKindInfo& kind : kinds()) {
        std::optional<NodeYamlSections> common;
        std::size_t count = 0;
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            if (nodes[i].kind != kind.kind)
                continue;
            ++count;
            if (!common)
                common = settings[i];
            retainCommonEntries(common->files, settings[i].files);
            retainCommonEntries(common->arguments, settings[i].arguments);
            retainCommonEntries(common->environment, settings[i].environment);
        }
        const auto text = count > 1 ? common->toYaml(6) : std::string();
        if (text.empty())
            continue;
        defaults += "    " + std::string(kind.keyword) + ":\n" + text;
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            if (nodes[i].kind != kind.kind)
                continue;
            removeCommonEntries(settings[i].files, common->files);
            removeCommonEntries(settings[i].arguments, common->arguments);
            removeCommonEntries(settings[i].environment, common->environment);
        }
    }
    const bool hasNames =
        std::ranges::any_of(nodes, [](const NodeSpec& node) { return !node.names.empty() || !node.plays.empty(); });
    std::string notes;
    for (const std::string& note : metadata.notes)
        notes += noteAsComment(note);
    std::string title = metadata.title;
    for (auto at = title.find("{{"); at != std::string::npos; at = title.find("{{"))
        title.erase(at, 1); // "{{" would be read as a template
    std::string text = "# A cluster of your own. `halab FOLDER` opens it in the window, and `halab run FOLDER` runs it "
                       "in a terminal.\n"
                       "# `halab check` and `halab export` accept the folder, too.\n" +
        notes + "halab: " + (needsVersion3(metadata, nodes) ? "3" : "2") + "\nid: " + labIdFromTitle(metadata.title) +
        "\ntitle: " + yamlScalar(title) + "\n" + (metadata.timingsYaml.empty() ? "" : "\n" + metadata.timingsYaml) +
        (metadata.setupYaml.empty() ? "" : "\n" + metadata.setupYaml) + "\ntopology:\n" +
        (metadata.hasRealIntervals ? "  intervals: real # an export keeps them\n" : "") +
        formatSiteYaml(metadata.site, nodes);
    if (!defaults.empty())
        text += "  defaults: # settings for all nodes of a kind\n" + defaults;
    if (hasNames)
        text +=
            "  # names: how the configurations call a node. These names work only in this lab, so nothing is sent to "
            "your real servers.\n";
    text += nodes.empty() ? "  nodes: {}\n" : "  nodes:\n";
    for (std::size_t i = 0; i < nodes.size(); ++i)
        text += formatNodeYaml(nodes[i], settings[i], nodes);
    files["lab.yaml"] = text;
    return files;
}

std::vector<std::string> parseHeaderNotes(std::string_view lab)
{
    constexpr std::string_view mark = "# - ";
    std::vector<std::string> out;
    while (lab.starts_with('#')) {
        const auto end = std::min(lab.find('\n'), lab.size());
        if (lab.starts_with(mark))
            out.emplace_back(lab.substr(mark.size(), end - mark.size()));
        lab.remove_prefix(std::min(end + 1, lab.size()));
    }
    return out;
}

} // namespace halab::lab
