#include "deploy/cluster/server_node.h"

#include "alertmanager/config/config.h"
#include "base/durations.h"
#include "deploy/cluster/job_targets.h"
#include "deploy/paths.h"
#include "deploy/rules/server_facts.h"
#include "deploy/targets/plan.h"
#include "host/address.h"
#include "lab/cluster/workshop.h"
#include "lab/nodes/kinds.h"
#include "lab/nodes/release.h"
#include "prometheus/config/passing_over.h"
#include "prometheus/config/rule_file.h"

#include <algorithm>
#include <array>
#include <cctype>

namespace halab::deploy {

namespace server_node_detail {

using lab::NodeKind, lab::NodeSpec;

NodeKind kindFor(Kind kind) { return kind == Kind::Prometheus ? NodeKind::Prometheus : NodeKind::Alertmanager; }

/// Where it listens, and with which certificate, is the lab's; `names` leads each port to its own.
constexpr std::array<std::string_view, 7> ofTheLab{"config.file", "web.listen-address", "web.config.file",
    "cluster.listen-address", "cluster.advertise-address", "cluster.tls-config", "web.systemd-socket"};

/// An error of a program, at its place in the user's file.
Error atPlace(Error error, const Document& document)
{
    error.file = document.place.file;
    if (error.line > 0 && document.place.line > 1)
        error.line += document.place.line - 1;
    return error;
}

/// "rules/node.yml" for "/etc/prometheus/rules/node.yml" beside "/etc/prometheus/prometheus.yml".
std::string pathInLab(const File& main, const std::string& path)
{
    const auto beside = below(folderOf(main.path), path);
    return "conf/" + std::string(beside.empty() ? fileNameOf(path) : beside);
}

void give(NodeSpec& node, const std::string& path, const std::string& text, const std::string& source)
{
    node.files[path] = node.originalFiles[path] = text;
    node.sources[path] = source;
}

bool isRules(const File& file) { return file.document.root && file.document.root->find("groups"); }

Status checkPrometheus(
    const Server& server, const File& main, const prometheus::Traits& traits, std::vector<std::string>& notes)
{
    std::vector<std::string> passedOver;
    const auto config =
        prometheus::readConfigPassingOver(main.document.text, main.document.place.file, passedOver, traits);
    if (!config)
        return tl::unexpected(atPlace(config.error(), main.document));
    for (const std::string& place : passedOver)
        notes.push_back(place + " has no effect here, because the lab's Prometheus does not support it.");
    for (const File* file : filesNamedBy(server, main)) {
        const auto groups = isRules(*file)
            ? prometheus::readRuleFile(file->document.text, file->document.place.file, traits, *traits.semantics)
            : Result<std::vector<prometheus::RuleGroupConfig>>();
        if (!groups)
            return tl::unexpected(atPlace(groups.error(), file->document));
    }
    return {};
}

/// The closest release to that of the user's image; the newest one where the files do not tell.
std::string_view closestRelease(const Server& server)
{
    const bool isPrometheus = server.kind == Kind::Prometheus;
    if (!server.version)
        return isPrometheus ? prometheus::newestRelease().name : alertmanager::newestRelease().name;
    if (!isPrometheus) { // the next one knows all that it did
        const auto releases = alertmanager::releases();
        const auto next = std::ranges::find_if(
            releases, [&](const auto& one) { return one.minor >= server.version->minor || server.version->major > 0; });
        return next == releases.end() ? alertmanager::newestRelease().name : next->name;
    }
    std::string_view out;
    for (const auto& one : prometheus::releases()) // 2.42 would pass over what the lab can do
        if (!one.passesOverOldKeys && (out.empty() || one.number / 100 <= server.version->major))
            out = one.name;
    return out;
}

std::string closestLike(const Server& server, std::vector<std::string>& notes)
{
    const std::string name(closestRelease(server));
    const auto version = server.version.value_or(Version{});
    const std::string own = std::to_string(version.major) + "." + std::to_string(version.minor);
    if (server.version && own != name)
        notes.push_back("Your files run " + lint::kindName(server.kind, 1) + " " + own + ". Here it runs as " + name +
            ", the closest release that the lab has.");
    return "--like=" + name;
}

/// Files that this release does not read run as another one: the newest, or the one that nodes have without `like`.
Status chooseRelease(const Server& server, const File& main, NodeSpec& node, std::vector<std::string>& notes)
{
    const auto &wanted = lab::prometheusReleaseOf(node), &usual = prometheus::usualRelease();
    std::vector<std::string> said;
    auto checked = checkPrometheus(server, main, wanted, said);
    if (checked) {
        notes.insert(notes.end(), said.begin(), said.end());
        return {};
    }
    for (const auto* other : {&prometheus::newestRelease(), &usual}) {
        said.clear();
        const auto like = other == &usual ? std::vector<std::string>() : std::vector{std::string(other->name)};
        const auto arguments = lab::withFlags(node.arguments, lab::FlagValues{{"like", like}});
        if (!lab::kindOf(node.kind).check(arguments) || !checkPrometheus(server, main, *other, said))
            continue;
        node.arguments = arguments;
        said.push_back(server.name + " runs as " + std::string(other->name) + ", because " + std::string(wanted.name) +
            " does not accept " + main.document.place.file + ".");
        notes.insert(notes.end(), said.begin(), said.end());
        return {};
    }
    return checked;
}

/// The same of an Alertmanager.
Status chooseAlertmanager(const std::string& text, const File& main, NodeSpec& node)
{
    const auto& newest = alertmanager::newestRelease();
    if (alertmanager::loadConfig(text, main.document.place.file, lab::alertmanagerReleaseOf(node)))
        return {};
    if (const auto config = alertmanager::loadConfig(text, main.document.place.file, newest); !config)
        return tl::unexpected(atPlace(config.error(), main.document));
    setFlag(node, "like", {std::string(newest.name)});
    return {};
}

/// What an operator would write: its resources are no file that our program reads.
std::string prometheusYml(const PrometheusSetup& setup)
{
    std::string out = "# Generated from the resources of prometheus-operator.\nglobal:\n";
    if (setup.scrapeInterval > Duration{})
        out += "  scrape_interval: " + formatDuration(setup.scrapeInterval) + "\n";
    if (setup.evaluationInterval > Duration{})
        out += "  evaluation_interval: " + formatDuration(setup.evaluationInterval) + "\n";
    std::string labels;
    for (const auto& [name, value] : setup.externalLabels)
        if (value.known)
            labels += "    " + name + ": " + yaml::quoteScalar(value.value) + "\n";
    if (!labels.empty())
        out += "  external_labels:\n" + labels;
    return out + "\nrule_files:\n- rules.yml\n\nscrape_configs: []\n";
}

std::string rulesYml(const PrometheusSetup& setup)
{
    std::string rules;
    for (const AlertRule& alert : setup.alerts) {
        if (!alert.name.known || !alert.expression.known)
            continue;
        rules += "  - alert: " + yaml::quoteScalar(alert.name.value) +
            "\n    expr: " + yaml::quoteScalar(alert.expression.value) + "\n";
        if (alert.holds && *alert.holds > Duration{})
            rules += "    for: " + formatDuration(*alert.holds) + "\n";
        if (!alert.labels.empty())
            rules += "    labels:\n";
        for (const auto& [name, value] : alert.labels)
            rules += "      " + name + ": " + yaml::quoteScalar(value) + "\n";
    }
    return rules.empty() ? "groups: []\n" : "groups:\n- name: alerts\n  rules:\n" + rules;
}

/// Without a file of its own.
void configure(const Server& server, NodeSpec& node, std::vector<std::string>& notes)
{
    if (server.kind == Kind::Prometheus && server.prometheus) {
        give(node, "/etc/prometheus/prometheus.yml", prometheusYml(*server.prometheus), "conf/prometheus.yml");
        give(node, "/etc/prometheus/rules.yml", rulesYml(*server.prometheus), "conf/rules.yml");
        setFlag(node, "config.file", {"/etc/prometheus/prometheus.yml"});
        return;
    }
    const auto usual = lab::workshopNode(node.kind, {});
    node.files = usual.files;
    node.originalFiles = usual.originalFiles;
    node.sources = usual.sources;
    setFlag(node, "config.file", {usual.files.begin()->first});
    notes.push_back(
        "Your files do not contain the configuration of " + server.name + ", so it runs with the workshop's.");
}

void takeFlags(const Server& server, NodeSpec& node, std::vector<std::string>& notes)
{
    const auto& kind = lab::kindOf(node.kind);
    const auto like = closestLike(server, notes);
    std::map<std::string, std::vector<std::string>> flags;
    for (const Flag& flag : server.flags) {
        if (flag.name.size() < 2)
            continue; // a shell's
        const std::string shown = "`--" + flag.name + "` of " + server.name;
        const bool isSwitch = flag.value.value.empty() && flag.name.starts_with("web.enable");
        const std::string value = isSwitch ? "true" : flag.value.value;
        if (flag.name == "web.config.file")
            notes.push_back(shown + " has no effect here, because the nodes use no TLS and no passwords.");
        if (std::ranges::find(ofTheLab, flag.name) != ofTheLab.end())
            continue;
        if (!flag.value.known)
            notes.push_back(shown + " is left out, because your files do not contain its value.");
        else if (!kind.check({like, lab::asArgument(flag.name, value)}))
            notes.push_back(shown + " is left out, because the lab's program does not support it.");
        else
            flags[flag.name].push_back(value);
    }
    if (server.kind == Kind::Alertmanager && lint::isGossipOff(server))
        flags["cluster.listen-address"] = {""};
    node.arguments = lab::withFlags({}, flags);
    node.arguments.insert(node.arguments.begin(), like);
}

/// Only what external labels ask for: the rest may be secret.
void takeEnvironment(const Server& server, NodeSpec& node)
{
    for (const auto& [name, label] :
        server.prometheus ? server.prometheus->externalLabels : std::map<std::string, Text>())
        for (const std::string& variable : lint::variablesIn(label.value))
            if (const auto found = server.environment.find(variable);
                found != server.environment.end() && found->second.known)
                node.environment[variable] = found->second.value;
}

/// "api_url: ${SLACK_HOOK}" is filled in before an Alertmanager reads it. Here that is the name of a stand-in.
std::string withFilledAddresses(std::string text)
{
    constexpr std::string_view key = "url:";
    const auto isOfName = [](char c) { return c == '_' || std::isalnum(static_cast<unsigned char>(c)) != 0; };
    for (auto at = text.find(key); at != std::string::npos; at = text.find(key, at + 1)) {
        const auto begin = text.find_first_not_of(" '\"", at + key.size());
        if (begin == std::string::npos || text[begin] != '$')
            continue;
        std::string host;
        auto end = begin + 1;
        for (; end < text.size() && (isOfName(text[end]) || text[end] == '{' || text[end] == '}'); ++end)
            if (isOfName(text[end]))
                host += text[end] == '_' ? '-' : static_cast<char>(text[end] | 0x20);
        text.replace(begin, end - begin, "https://" + host + ".example");
    }
    return text;
}

} // namespace server_node_detail

std::string nodeName(std::string_view wanted, std::set<std::string>& taken)
{
    static constexpr std::size_t lengthMax = 50; // a number may follow
    const auto isPlain = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_' ||
            c == '.';
    };
    std::string stem;
    static constexpr std::size_t endKept = 20; // pods differ in their last letters
    std::string shorter(wanted);
    if (shorter.size() > lengthMax)
        shorter.replace(lengthMax - endKept - 1, shorter.size() - lengthMax + 1, " ");
    for (const char c : shorter)
        if (isPlain(c) || (!stem.empty() && stem.back() != '-'))
            stem += isPlain(c) ? c : '-';
    stem.erase(0, stem.find_first_not_of("-_."));
    while (stem.ends_with('-') || stem.ends_with('.'))
        stem.pop_back();
    if (stem.empty() || IpAddress::parse(stem) || lab::isRole(stem) || stem == "student" || stem == "localhost")
        stem = "node" + (stem.empty() ? stem : "-" + stem);
    std::string name = stem;
    for (int n = 2; !taken.insert(name).second; ++n)
        name = stem + "-" + std::to_string(n);
    return name;
}

void setFlag(lab::NodeSpec& node, const std::string& name, std::vector<std::string> values)
{
    node.arguments = lab::withFlags(std::move(node.arguments), {{name, std::move(values)}});
}

std::vector<std::string> flagValues(const lab::NodeSpec& node, std::string_view name)
{
    const std::string begin = "--" + std::string(name) + "=";
    std::vector<std::string> out;
    for (const std::string& argument : node.arguments)
        if (argument.starts_with(begin))
            out.push_back(argument.substr(begin.size()));
    return out;
}

Result<lab::NodeSpec> nodeOf(const Server& server, std::set<std::string>& taken, std::vector<std::string>& notes)
{
    using namespace server_node_detail;
    NodeSpec node;
    node.name = nodeName(server.name, taken);
    node.kind = kindFor(server.kind);
    node.webPort = lab::kindOf(node.kind).webPort;
    takeFlags(server, node, notes);
    if (const File* main = mainFile(server)) {
        const bool isPrometheus = server.kind == Kind::Prometheus;
        const auto text = isPrometheus ? main->document.text : withFilledAddresses(main->document.text);
        if (isPrometheus) {
            HALAB_TRY(chooseRelease(server, *main, node, notes));
        } else {
            HALAB_TRY(chooseAlertmanager(text, *main, node));
        }
        give(node, main->path, text, pathInLab(*main, main->path));
        for (const File* file : filesNamedBy(server, *main))
            if (server.kind == Kind::Alertmanager || isRules(*file) || isTargetFile(*file))
                give(node, file->path, file->document.text, pathInLab(*main, file->path));
        setFlag(node, "config.file", {main->path});
    } else {
        configure(server, node, notes);
    }
    if (node.kind == NodeKind::Prometheus) {
        auto features = flagValues(node, "enable-feature");
        features.emplace_back(prometheus::passOverFeature);
        setFlag(node, "enable-feature", features);
    }
    takeEnvironment(server, node);
    return node;
}

} // namespace halab::deploy
