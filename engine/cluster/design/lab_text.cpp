#include "cluster/design/lab_text.h"

#include "base/durations.h"
#include "base/text.h"
#include "cluster/nodes/kinds.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

namespace halab::lab {

namespace lab_text_detail {

using Values = std::map<std::string, std::string>; ///< maps each key to its already serialized value

constexpr std::size_t columns = 110;

/// Formats `text` as a YAML scalar that is also valid in flow style, quoting it if necessary.
std::string word(const std::string& text)
{
    static constexpr std::array<std::string_view, 8> others{"", "~", "null", "true", "false", "yes", "no", "on"};
    const auto isPlain = [](unsigned char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '/' || c == '.' ||
            c == '_' || c == '-' || c == ':' || c == '+' || c == '=' || c == '@';
    };
    const bool begins = !text.empty() && text.front() != '-' && text.front() != ':' && text.front() != '=' &&
        text.front() != '@' && text.front() != '.';
    if (begins && !text.ends_with(':') && std::ranges::all_of(text, isPlain) &&
        std::ranges::find(others, text) == others.end())
        return text;
    std::string out = "\"";
    for (const char c : text)
        out += c == '\n' ? "\\n" : c == '\t' ? "\\t" : c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
    return out + "\"";
}

std::string list(const std::vector<std::string>& items) { return "[" + joined(items, ", ", word) + "]"; }

/// Formats "key: {a: 1, b: 2}", or a block mapping if that is too long. Returns an empty string if there are no values.
std::string section(const std::string& key, const Values& values, std::size_t indent)
{
    if (values.empty())
        return {};
    const std::string blanks(indent, ' ');
    std::string line, lines;
    for (const auto& [name, value] : values) {
        line += (line.empty() ? "" : ", ") + name + ": " + value;
        lines += blanks + "  " + name + ": " + value + "\n";
    }
    return indent + key.size() + line.size() + 4 <= columns ? blanks + key + ": {" + line + "}\n"
                                                            : blanks + key + ":\n" + lines;
}

/// Converts a node's command-line arguments to the entries of its `args` mapping.
Values argumentsOf(const NodeSpec& node)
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
    Values out;
    for (const auto& [name, values] : flags) {
        const bool isSwitch = values.size() == 1 && (values.front() == "true" || values.front() == "false");
        out[name] = values.size() > 1 ? list(values) : isSwitch ? values.front() : word(values.front());
    }
    return out;
}

/// Formats a note as "# - …". Control characters are replaced, because the note may quote a user's file.
std::string comment(const std::string& note)
{
    std::string out = "# - ";
    for (const char c : note)
        out += static_cast<unsigned char>(c) < 0x20 ? ' ' : c;
    return out + "\n";
}

/// The sections of a node in lab.yaml that can be moved to the defaults of its kind.
struct Part {
    Values files, arguments, environment;

    std::string text(std::size_t indent) const
    {
        return section("files", files, indent) + section("args", arguments, indent) +
            section("environment", environment, indent);
    }
};

void keepCommon(Values& all, const Values& one)
{
    std::erase_if(all, [&](const auto& entry) {
        const auto found = one.find(entry.first);
        return found == one.end() || found->second != entry.second;
    });
}

void takeOut(Values& values, const Values& common)
{
    std::erase_if(values, [&](const auto& entry) { return common.contains(entry.first); });
}

/// Adds `text` to `files` and returns its path, such as "conf/rules.yml". If a different file has that path, uses
/// "conf/prometheus-2/rules.yml".
std::string place(
    const std::string& wanted, const NodeSpec& node, const std::string& text, std::map<std::string, std::string>& files)
{
    const bool isBelow = !wanted.empty() && wanted.front() != '/' && !wanted.starts_with("../") &&
        wanted.find("/../") == std::string::npos && wanted != "lab.yaml";
    const std::string last = wanted.substr(wanted.rfind('/') + 1);
    std::string path = isBelow ? wanted : "conf/" + last;
    for (int n = 1; !files.emplace(path, text).second && files.at(path) != text; ++n)
        path = "conf/" + node.name + (n == 1 ? "" : "-" + std::to_string(n)) + "/" + last;
    return path;
}

Part partOf(const NodeSpec& node, std::map<std::string, std::string>& files)
{
    Part out;
    for (const auto& [path, text] : node.files) {
        const auto source = node.sources.find(path);
        const auto wanted = source == node.sources.end() ? path.substr(path.rfind('/') + 1) : source->second;
        out.files[word(path)] = word(place(wanted, node, text, files));
    }
    out.arguments = argumentsOf(node);
    for (const auto& [name, value] : node.environment)
        out.environment[name] = word(value);
    return out;
}

std::string nodeText(const NodeSpec& node, const Part& own, const std::vector<NodeSpec>& all)
{
    Values ports, blocked;
    for (const auto& [other, what] : node.blocked)
        if (std::ranges::find(all, other, &NodeSpec::name) != all.end())
            blocked[other] = what == Blocked::All ? "all" : "udp";
    for (const auto& [inside, outside] : node.publish)
        ports[std::to_string(inside)] = std::to_string(outside);
    std::string out = "    " + node.name + ":\n      kind: " + std::string(kindOf(node.kind).word) + "\n";
    if (!node.plays.empty())
        out += "      plays: " + word(node.plays) + "\n";
    if (!node.names.empty())
        out += "      names: " + list(node.names) + "\n";
    if (!node.machine.empty())
        out += "      machine: " + word(node.machine) + "\n";
    if (node.hasOwnLocalhost)
        out += "      localhost: own\n";
    if (node.mayShareMachine)
        out += "      may_share_machine: true\n";
    if (!node.hasVolume)
        out += "      volume: false\n";
    if (node.replay > Duration::zero())
        out += "      replay: " + formatDuration(node.replay) + "\n";
    if (!node.start)
        out += "      start: false\n";
    return out + section("blocked", blocked, 6) + section("publish", ports, 6) + own.text(6);
}

/// Formats the zones and machines. Returns an empty string if they can all be inferred from the nodes.
std::string siteText(const Site& given, const std::vector<NodeSpec>& nodes)
{
    const Site site = given.completedBy(nodes);
    if (site == Site{}.completedBy(nodes))
        return {};
    std::string out = site.zones.empty() ? "" : "  zones: " + list(site.zones) + "\n";
    out += site.machines.empty() ? "" : "  machines:\n";
    for (const MachineSpec& one : site.machines)
        out += "    " + word(one.name) + ": {" + (one.zone.empty() ? "" : "zone: " + word(one.zone)) + "}\n";
    return out;
}

} // namespace lab_text_detail

std::string idFor(const std::string& title)
{
    static constexpr std::size_t lengthMax = 60;
    std::string out;
    for (const char c : title) {
        const char small = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
        if ((small >= 'a' && small <= 'z') || (small >= '0' && small <= '9'))
            out += small;
        else if (!out.empty() && out.back() != '-')
            out += '-';
    }
    out = out.substr(0, lengthMax);
    while (out.ends_with('-'))
        out.pop_back();
    return out.empty() ? "cluster" : out;
}

std::map<std::string, std::string> labFiles(const ClusterHead& head, const std::vector<NodeSpec>& nodes)
{
    using namespace lab_text_detail;
    std::map<std::string, std::string> files;
    std::vector<Part> parts;
    parts.reserve(nodes.size());
    for (const NodeSpec& node : nodes)
        parts.push_back(partOf(node, files));

    std::string defaults;
    for (const KindInfo& kind : kinds()) {
        std::optional<Part> common;
        std::size_t count = 0;
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            if (nodes[i].kind != kind.kind)
                continue;
            ++count;
            if (!common)
                common = parts[i];
            keepCommon(common->files, parts[i].files);
            keepCommon(common->arguments, parts[i].arguments);
            keepCommon(common->environment, parts[i].environment);
        }
        const auto text = count > 1 ? common->text(6) : std::string();
        if (text.empty())
            continue;
        defaults += "    " + std::string(kind.word) + ":\n" + text;
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            if (nodes[i].kind != kind.kind)
                continue;
            takeOut(parts[i].files, common->files);
            takeOut(parts[i].arguments, common->arguments);
            takeOut(parts[i].environment, common->environment);
        }
    }
    const bool hasNames =
        std::ranges::any_of(nodes, [](const NodeSpec& node) { return !node.names.empty() || !node.plays.empty(); });
    std::string notes;
    for (const std::string& note : head.notes)
        notes += comment(note);
    std::string title = head.title;
    for (auto at = title.find("{{"); at != std::string::npos; at = title.find("{{"))
        title.erase(at, 1); // "{{" would be read as a template
    std::string text = "# A cluster of your own. `halab FOLDER` opens it in the window, and `halab run FOLDER` runs it "
                       "in a terminal.\n"
                       "# `halab check` and `halab export` accept the folder, too.\n" +
        notes + "halab: 2\nid: " + idFor(head.title) + "\ntitle: " + word(title) + "\n" +
        (head.timings.empty() ? "" : "\n" + head.timings) + (head.setup.empty() ? "" : "\n" + head.setup) +
        "\ntopology:\n" + siteText(head.site, nodes);
    if (!defaults.empty())
        text += "  defaults: # settings for all nodes of a kind\n" + defaults;
    if (hasNames)
        text +=
            "  # names: how the configurations call a node. These names work only in this lab, so nothing is sent to "
            "your real servers.\n";
    text += "  nodes:\n";
    for (std::size_t i = 0; i < nodes.size(); ++i)
        text += nodeText(nodes[i], parts[i], nodes);
    files["lab.yaml"] = text;
    return files;
}

std::vector<std::string> notesOf(std::string_view lab)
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
