#include "alertmanager/traits.h"
#include "host/address.h"
#include "lab/loading/loading.h"
#include "exercise/substitute.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/kubernetes/api_node.h"
#include "cluster/nodes/names.h"
#include "prometheus/traits.h"

#include <algorithm>
#include <cctype>
#include <charconv>

namespace halab::lab::loading {

namespace topology_detail {

using Arguments = std::map<std::string, std::vector<std::string>>;

/// A file that a node is given.
struct Source {
    std::string path; ///< beside lab.yaml
    const yaml::Node* where = nullptr;
};

struct Section {
    Arguments arguments;
    std::map<std::string, Source> files; ///< by the path in the container
    std::map<std::string, std::string> environment;
};

void arguments(const yaml::Node& node, Arguments& out, Reading& reading)
{
    if (node.kind != yaml::Node::Kind::Map) {
        reading.complain(node, "“args” must be a map of flags and values: {cluster.peer-timeout: 15s}");
        return;
    }
    for (const auto& [flag, value] : node.members) {
        auto& values = out[flag.scalar];
        values.clear();
        if (value.kind == yaml::Node::Kind::Sequence) {
            for (const auto& item : value.items)
                values.push_back(item.scalar);
        } else {
            readString(value, "the flag “" + flag.scalar + "”", reading, values.emplace_back());
        }
    }
}

void environment(MapReader& fields, Section& out, Reading& reading)
{
    std::map<std::string, std::string> variables;
    fields.stringMap("environment", variables);
    for (auto& [name, value] : variables) {
        if (name.empty() || name.find('=') != std::string::npos)
            reading.complain(*fields.optional("environment"), "“" + name + "” is not a valid name for a variable");
        out.environment[name] = std::move(value);
    }
}

/// Takes args, files and environment; of two that say the same the later one counts.
void section(MapReader& fields, Section& out, Reading& reading)
{
    if (const auto* args = fields.optional("args"))
        arguments(*args, out.arguments, reading);
    std::map<std::string, std::string> files;
    fields.stringMap("files", files);
    for (auto& [path, source] : files)
        out.files[path] = {source, fields.optional("files")->find(path)};
    environment(fields, out, reading);
}

std::vector<std::string> kindWords()
{
    std::vector<std::string> out;
    for (const auto& info : kinds())
        out.emplace_back(info.keyword);
    return out;
}

/// Which release of its program a node answers as.
void like(const yaml::Node& node, NodeKind kind, Arguments& out, Reading& reading)
{
    const bool isAlertmanager = kind == NodeKind::Alertmanager;
    if (!isAlertmanager && kind != NodeKind::Prometheus)
        return reading.complain(
            node, "only Prometheus and Alertmanager nodes can have “like”");
    const auto names = isAlertmanager ? alertmanager::releaseNames() : prometheus::releaseNames();
    const auto isLater = isAlertmanager ? alertmanager::isFutureReleaseName : prometheus::isFutureReleaseName;
    if (std::ranges::find(names, node.scalar) != names.end() || isLater(node.scalar)) {
        out["like"] = {node.scalar};
        return;
    }
    std::string all; // "0.25, 0.28 or 0.33"
    for (const auto& name : names)
        all += (all.empty() ? "" : name == names.back() ? " or " : ", ") + name;
    reading.complain(node,
        "“like” of " + std::string(isAlertmanager ? "an Alertmanager" : "a Prometheus") + " must be " + all +
            ", not “" + node.scalar + "”");
}

/// What the lab says for all nodes of a kind.
void likeOfAll(const yaml::Node& root, std::map<std::string, Section>& defaults, Reading& reading)
{
    const auto* node = root.find("like");
    if (!node)
        return;
    MapReader fields(*node, "“like”", reading);
    for (const auto* kind : {"prometheus", "alertmanager"})
        if (const auto* release = fields.optional(kind))
            like(*release, kindNamed(kind)->kind, defaults[kind].arguments, reading);
    fields.finish();
}

void publish(MapReader& fields, NodeSpec& out, Reading& reading)
{
    const auto* node = fields.optional("publish");
    if (!node)
        return;
    const auto port = [&](const yaml::Node& n) -> std::uint16_t {
        int value = 0;
        std::from_chars(n.scalar.data(), n.scalar.data() + n.scalar.size(), value);
        if (n.kind == yaml::Node::Kind::Scalar && value > 0 && value < 65536)
            return static_cast<std::uint16_t>(value);
        reading.complain(n, "“publish” maps ports of the node to ports of this machine: {9093: 9094}");
        return 0;
    };
    for (const auto& [inside, outside] : node->members)
        out.publish[port(inside)] = port(outside);
}

void names(MapReader& fields, NodeSpec& out, Reading& reading)
{
    fields.strings("names", out.names);
    for (const auto& name : out.names) {
        if (const auto alias = parseHostAlias(name); !alias)
            reading.complain(*fields.optional("names"), alias.error().message);
    }
}

/// `nodes` is the map of all nodes.
void blocked(const yaml::Node& list, const yaml::Node& nodes, NodeSpec& out, Reading& reading)
{
    if (list.kind != yaml::Node::Kind::Map)
        return reading.complain(list, "“blocked” must be a map of nodes: {alertmanager-2: all, alertmanager-3: udp}");
    for (const auto& [other, what] : list.members) {
        if (!nodes.find(other.scalar) || other.scalar == out.name)
            reading.complain(other, "“blocked” must name another node of this lab, not “" + other.scalar + "”");
        if (what.scalar != "all" && what.scalar != "udp")
            reading.complain(what, "what is blocked must be all or udp, not “" + what.scalar + "”");
        out.blocked[other.scalar] = what.scalar == "udp" ? Blocked::Udp : Blocked::All;
    }
}

/// Replaces values in the text of one mounted file as the timing wants it.
void applyValues(const yaml::Node& values, const std::string& path, std::string& file, Reading& reading)
{
    for (const auto& [key, value] : values.members) {
        if (auto text = substituteScalar(file, key.scalar, value.scalar))
            file = std::move(*text);
        else
            reading.complain(key, path + ": " + text.error().message);
    }
}

void applyTiming(const yaml::Node& timing, std::vector<NodeSpec>& nodes, Reading& reading)
{
    const auto* files = timing.find("files");
    if (!files)
        return;
    for (const auto& [path, values] : files->members) {
        bool mounted = false;
        for (auto& node : nodes) {
            const auto found = node.files.find(path.scalar);
            if (found == node.files.end())
                continue;
            mounted = true;
            applyValues(values, path.scalar, found->second, reading);
        }
        if (!mounted)
            reading.complain(path, "no node has a file at “" + path.scalar + "”");
    }
}

void checkPlaceName(const std::string& name, const yaml::Node& where, Reading& reading)
{
    const auto isControl = [](unsigned char c) { return c < 0x20; };
    if (name.empty() || name.size() > Site::nameBytesMax || std::ranges::any_of(name, isControl))
        reading.complain(where,
            "the name of a machine or a zone must be one line of 1 to " + std::to_string(Site::nameBytesMax) + " bytes");
}

/// “zones” and “machines”. A list need not be there; where it is, it has all names.
void site(MapReader& fields, Site& out, Reading& reading)
{
    const bool hasZones = fields.strings("zones", out.zones);
    if (out.zones.size() > Site::zonesMax)
        return reading.complain(
            *fields.optional("zones"), "a lab can have at most " + std::to_string(Site::zonesMax) + " zones");
    for (const auto& zone : out.zones) {
        checkPlaceName(zone, *fields.optional("zones"), reading);
        if (std::ranges::count(out.zones, zone) > 1)
            return reading.complain(*fields.optional("zones"), "two zones are called “" + zone + "”");
    }
    const auto* machines = fields.optional("machines");
    if (!machines)
        return;
    if (machines->kind != yaml::Node::Kind::Map || machines->members.size() > Site::machinesMax)
        return reading.complain(*machines,
            "“machines” must be a map of at most " + std::to_string(Site::machinesMax) +
                " machines: {a: {zone: east}, b: {}}");
    for (const auto& [name, value] : machines->members) {
        checkPlaceName(name.scalar, name, reading);
        if (out.machine(name.scalar))
            reading.complain(name, "two machines are called “" + name.scalar + "”");
        out.machines.push_back({.name = name.scalar});
        auto& zone = out.machines.back().zone;
        MapReader own(value, "the machine “" + name.scalar + "”", reading);
        if (own.string("zone", zone)) {
            checkPlaceName(zone, value, reading);
            if (const auto known = out.has(true, zone); hasZones && !known)
                reading.complain(*own.optional("zone"), known.error().message);
        }
        if (auto& address = out.machines.back().address; own.string("address", address) && !isPlainIpAddress(address))
            reading.complain(*own.optional("address"), "“address” must be an IP address, such as 192.0.2.11");
        own.finish();
    }
}

void placement(MapReader& fields, NodeSpec& out, const Site& site, Reading& reading)
{
    fields.string("machine", out.machine);
    if (!out.machine.empty() && !site.machines.empty())
        if (const auto known = site.has(false, out.machine); !known)
            reading.complain(*fields.optional("machine"), known.error().message);
    std::string localhost = "machine";
    fields.choice("localhost", localhost, {"machine", "own"});
    out.hasOwnLocalhost = localhost == "own";
    fields.boolean("may_share_machine", out.mayShareMachine);
}

std::vector<std::string> formatArguments(const Arguments& arguments)
{
    std::vector<std::string> out;
    for (const auto& [flag, values] : arguments)
        for (const auto& value : values)
            out.push_back(formatFlagArgument(flag, value));
    return out;
}

void mount(const Section& section, const yaml::Node& where, LabFiles& files, NodeSpec& out, Reading& reading)
{
    for (const auto& [path, source] : section.files) {
        const auto text = files.read(source.path);
        if (!text)
            reading.complain(*source.where, "the file “" + source.path + "” for " + out.name + " " + text.error().message);
        out.sources[path] = source.path;
        out.files[path] = text.value_or("");
        out.originalFiles[path] = out.files[path];
    }
    out.arguments = formatArguments(section.arguments);
    if (auto status = kindOf(out.kind).validateArguments(out.arguments); !status)
        reading.complain(where, out.name + ": " + status.error().message);
}

void node(const std::string& name, const yaml::Node& value, const std::map<std::string, Section>& defaults,
    const yaml::Node* timing, LabFiles& files, Exercise& out, Reading& reading)
{
    MapReader fields(value, "the node “" + name + "”", reading);
    auto& spec = out.nodes.emplace_back();
    spec.name = name;
    std::string kind = "receiver";
    fields.required("kind");
    fields.choice("kind", kind, kindWords());
    const auto* info = kindNamed(kind);
    spec.kind = info ? info->kind : NodeKind::Receiver;
    spec.webPort = kindOf(spec.kind).webPort;
    Section all;
    if (const auto found = defaults.find(kind); found != defaults.end())
        all = found->second;
    if (const auto* release = fields.optional("like"))
        like(*release, spec.kind, all.arguments, reading);
    section(fields, all, reading);
    spec.originalArguments = formatArguments(all.arguments);
    for (const auto& who : {kind, name}) {
        const auto* args = timing ? timing->find("args") : nullptr;
        if (const auto* own = args ? args->find(who) : nullptr)
            arguments(*own, all.arguments, reading);
    }
    publish(fields, spec, reading);
    fields.boolean("start", spec.start);
    placement(fields, spec, out.site, reading);
    fields.string("plays", spec.plays);
    names(fields, spec, reading);
    fields.strings("unreachable", spec.unreachable);
    std::string data = "own";
    fields.choice("data", data, {"own", "shared"});
    spec.sharesDisk = data == "shared";
    fields.boolean("invented", spec.isInvented);
    fields.boolean("volume", spec.hasVolume);
    if (spec.sharesDisk && !spec.hasVolume)
        reading.complain(*fields.optional("volume"), "a node with “data: shared” has a volume; remove one of the two");
    if (fields.duration("replay", spec.replay) && spec.kind != NodeKind::Prometheus)
        reading.complain(*fields.optional("replay"), "only a Prometheus can have “replay”");
    fields.boolean("watched", spec.isWatched);
    fields.optional("blocked"); // read where all names are at hand
    fields.finish();
    validateNodeName(name, value, reading);
    spec.environment = all.environment;
    mount(all, value, files, spec, reading);
}

const yaml::Node* timingNode(const yaml::Node& root, const std::string& name)
{
    const auto* all = root.find("timings");
    return all ? all->find(name) : nullptr;
}

} // namespace topology_detail

void timings(const yaml::Node& node, Exercise& out, Reading& reading)
{
    if (node.kind != yaml::Node::Kind::Map || node.members.empty()) {
        reading.complain(node, "“timings” must be a map of names, such as workshop and classroom");
        return;
    }
    for (const auto& [name, value] : node.members)
        out.timings.push_back(name.scalar);
    for (const auto& [name, value] : node.members) {
        MapReader fields(value, "the timing “" + name.scalar + "”", reading);
        std::map<std::string, std::string> values;
        fields.stringMap("values", values);
        fields.areShown("values");
        fields.optional("files");
        if (const auto* args = fields.optional("args")) {
            topology_detail::Arguments unused;
            for (const auto& member : args->members)
                topology_detail::arguments(member.value, unused, reading);
        }
        fields.finish();
        if (name.scalar == out.timing || (out.timing.empty() && name.scalar == out.timings.front()))
            out.values = std::move(values);
    }
}

/// The name is a folder's, a place in URLs, and stands beside those of the machine and of the student.
void validateNodeName(const std::string& name, const yaml::Node& where, Reading& reading)
{
    static constexpr std::size_t lengthMax = 63;
    const auto isPlain = [](unsigned char c) { return c < 0x80 && (std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.'); };
    const bool isName = !name.empty() && name.size() <= lengthMax && std::all_of(name.begin(), name.end(), isPlain)
        && std::isalnum(static_cast<unsigned char>(name.front())) != 0 && !IpAddress::parse(name);
    if (!isName)
        reading.complain(where,
            "“" + name +
                "” is not a valid node name: it must have at most 63 letters, digits, dots, dashes and underscores, "
                "start with a letter or digit, and not be an address");
    else if ((isRole(name) && !canNameNode(name)) || name == "student" || name == "localhost")
        reading.complain(where, "“" + name + "” is not a valid node name: the word has a special meaning in labs");
}

void topology(const yaml::Node& root, LabFiles& files, Exercise& out, Reading& reading)
{
    const auto* node = root.find("topology");
    if (!node)
        return;
    MapReader fields(*node, "“topology”", reading);
    std::map<std::string, topology_detail::Section> defaults;
    topology_detail::likeOfAll(root, defaults, reading);
    if (const auto* all = fields.optional("defaults")) {
        MapReader kinds(*all, "“defaults”", reading);
        for (const auto& kind : topology_detail::kindWords()) {
            if (const auto* one = kinds.optional(kind)) {
                MapReader inner(*one, "the defaults of " + kind, reading);
                topology_detail::section(inner, defaults[kind], reading);
                inner.finish();
            }
        }
        kinds.finish();
    }
    const auto* timing = topology_detail::timingNode(root, out.timing);
    topology_detail::site(fields, out.site, reading);
    std::string intervals = "lab";
    fields.choice("intervals", intervals, {"lab", "real"});
    out.hasRealIntervals = intervals == "real";
    const auto* nodes = fields.required("nodes");
    fields.finish();
    if (!nodes)
        return;
    for (const auto& [name, value] : nodes->members) {
        topology_detail::node(name.scalar, value, defaults, timing, files, out, reading);
        if (const auto* list = value.find("blocked"))
            topology_detail::blocked(*list, *nodes, out.nodes.back(), reading);
    }
    out.site = out.site.completedBy(out.nodes);
    if (const auto pods = kubernetes::validateKubernetesNodes(out.nodes); !pods)
        reading.complain(*nodes, pods.error().toString());
    reading.fileFor = [&files, timing, &reading](const std::string& source, const std::string& path, const yaml::Node& where) {
        auto text = files.read(source);
        if (!text) {
            reading.complain(where, "the file “" + source + "” " + text.error().message);
            return std::string();
        }
        const auto* changes = timing && timing->find("files") ? timing->find("files")->find(path) : nullptr;
        if (changes)
            topology_detail::applyValues(*changes, path, *text, reading);
        return std::move(*text);
    };
    if (timing)
        topology_detail::applyTiming(*timing, out.nodes, reading);
}

} // namespace halab::lab::loading
