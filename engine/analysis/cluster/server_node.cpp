#include "analysis/cluster/server_node.h"

#include "alertmanager/config/config.h"
#include "analysis/cluster/job_targets.h"
#include "base/letters.h"
#include "base/regex.h"
#include "base/release_flag.h"
#include "base/words.h"
#include "check/releases.h"
#include "check/server_facts.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/release.h"
#include "deploy/paths.h"
#include "deploy/placeholders.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/source.h"
#include "export/plan.h"
#include "host/address.h"
#include "prometheus/config/passing_over.h"
#include "prometheus/config/rule_file.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <utility>

namespace halab::deploy {

namespace server_node_detail {

using lab::NodeKind, lab::NodeSpec;

NodeKind kindFor(Kind kind) { return kind == Kind::Prometheus ? NodeKind::Prometheus : NodeKind::Alertmanager; }

/// Returns the key or item of `original` that corresponds to `line` of `reparsed`, or nullptr. Both trees hold the same
/// document, but only `original` has the line numbers of the user's file.
const yaml::Node* usersNodeAt(const yaml::Node& read, const yaml::Node& users, int line)
{
    if (read.items.size() != users.items.size() || read.members.size() != users.members.size())
        return nullptr;
    const yaml::Node* out = nullptr;
    for (std::size_t i = 0; i < read.members.size() && out == nullptr; ++i)
        out = read.members[i].key.line == line ? &users.members[i].key
                                               : usersNodeAt(read.members[i].value, users.members[i].value, line);
    for (std::size_t i = 0; i < read.items.size() && out == nullptr; ++i)
        out = usersNodeAt(read.items[i], users.items[i], line);
    return out == nullptr && read.line == line ? &users : out;
}

/// Maps a line of the document's text to a line of the user's file, or returns 0. The document may be embedded in that
/// file or generated from a chart's values.
int lineInFile(const Document& document, int line)
{
    if (line <= 0 || document.place.line <= 0)
        return 0;
    const auto read = document.root ? makeDocument(document.text, {.file = {}, .line = 1}).root : nullptr;
    const yaml::Node* node = read ? usersNodeAt(*read, *document.root, line) : nullptr;
    return node != nullptr ? node->line : line + document.place.line - 1;
}

/// Returns `error` with its location mapped from the document's text to the user's file.
Error atPlace(Error error, const Document& document)
{
    static const Regex ownLines = *Regex::compile(R"(line \d+: |\b\d+:\d+: )");
    error.file = document.place.file;
    if (const int line = lineInFile(document, error.line); std::exchange(error.line, line) != line) {
        error.column = 0;
        error.message = ownLines.replaceAll(error.message, "");
    }
    return error;
}

/// Returns a file's path in the lab folder: "conf/rules/node.yml" for "/etc/prometheus/rules/node.yml" if `main` is
/// "/etc/prometheus/prometheus.yml".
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

bool isJobs(const File& file) { return file.document.root && file.document.root->find("scrape_configs"); }

/// Adds a note that a configuration key is ignored. `key` has the form "FILE:3: name", with a line of the document's
/// text.
void tellPassedOver(std::string_view key, const Document& document, std::vector<std::string>& notes)
{
    Place place{.file = document.place.file};
    key.remove_prefix(std::min(place.file.size() + 1, key.size()));
    std::from_chars(key.data(), key.data() + key.size(), place.line);
    place.line = lineInFile(document, place.line);
    notes.push_back(filled(Words::tr("%1 has no effect here, because the lab's program does not support it."),
        {placeText(place) + ": " + std::string(key.substr(key.find(' ') + 1))}));
}

Status checkPrometheus(const Server& server, const File& main, const NodeSpec& node, std::vector<std::string>& notes)
{
    const auto& traits = lab::prometheusReleaseOf(node);
    std::vector<std::string> passedOver;
    const auto config =
        prometheus::readConfigPassingOver(main.document.text, main.document.place.file, passedOver, traits);
    if (!config)
        return tl::unexpected(atPlace(config.error(), main.document));
    const auto features = splitAt(joined(flagValues(node, "enable-feature"), ","), ',');
    const auto has = [&](std::string_view name) { return std::ranges::find(features, name) != features.end(); };
    auto semantics = *traits.semantics;
    semantics.hasExperimentalFunctions = has("promql-experimental-functions");
    semantics.calculatesDurations = semantics.calculatesDurations || has("promql-duration-expr");
    for (const std::string& key : passedOver)
        tellPassedOver(key, main.document, notes);
    for (const File* file : filesNamedBy(server, main)) {
        std::vector<UnknownKey> unknown;
        const Document& rules = file->document;
        const auto groups = isRules(*file)
            ? prometheus::readRuleFile(rules.text, rules.place.file, traits, semantics, false, &unknown)
            : Result<std::vector<prometheus::RuleGroupConfig>>();
        if (!groups)
            return tl::unexpected(atPlace(groups.error(), rules));
        for (const UnknownKey& key : unknown)
            tellPassedOver(key.toString(), rules, notes);
    }
    return {};
}

Status checkAlertmanager(
    const std::string& text, const File& main, const NodeSpec& node, std::vector<std::string>& notes)
{
    const auto config = alertmanager::loadConfig(text, main.document.place.file, lab::alertmanagerReleaseOf(node));
    if (!config)
        return tl::unexpected(atPlace(config.error(), main.document));
    for (const UnknownKey& key : config->unknownKeys)
        tellPassedOver(key.toString(), main.document, notes);
    return {};
}

std::string releaseName(const NodeSpec& node)
{
    return std::string(node.kind == NodeKind::Prometheus ? lab::prometheusReleaseOf(node).name
                                                         : lab::alertmanagerReleaseOf(node).name);
}

/// Returns the --like values to try: the closest to the server's release, then fallbacks in case it rejects the files.
/// An older release is a fallback only for a Prometheus 2 or one of unknown release.
std::vector<std::string> likesFor(const Server& server)
{
    const bool isPrometheus = server.kind == Kind::Prometheus;
    const std::string newest(isPrometheus ? prometheus::newestRelease().name : alertmanager::newestRelease().name);
    const std::string later = releaseText(releaseNumber(newest) + 1);
    if (!server.version)
        return isPrometheus ? std::vector{newest, std::string(prometheus::usualRelease().name)} : std::vector{newest};
    const int number = server.version->major * 100 + std::min(server.version->minor, 99);
    if (number >= releaseNumber(later))
        return {isPrometheus ? prometheus::likeOf(number) : alertmanager::likeOf(number)};
    if (!isPrometheus)
        return {alertmanager::likeOf(number), newest};
    if (server.version->major >= 3)
        return {prometheus::likeOf(number), newest};
    // Try 2.42 last, because it would ignore settings that the lab supports.
    return {prometheus::likeOf(std::max(number, prometheus::usualRelease().number + 1)), newest,
        std::string(prometheus::usualRelease().name)};
}

/// Sets the node's --like to the first candidate release that accepts its files and flags. If none does, returns the
/// error of the closest one.
Status chooseRelease(
    const Server& server, const File& main, const std::string& text, NodeSpec& node, std::vector<std::string>& notes)
{
    Status first;
    for (const std::string& like : likesFor(server)) {
        NodeSpec other = node;
        setFlag(other, "like", {like});
        std::vector<std::string> said;
        auto checked = lab::kindOf(node.kind).check(other.arguments);
        if (checked)
            checked = server.kind == Kind::Prometheus ? checkPrometheus(server, main, other, said)
                                                      : checkAlertmanager(text, main, other, said);
        if (!checked) {
            first = first ? checked : first;
            continue;
        }
        if (!first)
            notes.push_back(filled(Words::tr("%1 runs as %2 here, because %3 refuses its files: %4"),
                {server.name, releaseName(other), releaseName(node), first.error().toString()}));
        notes.insert(notes.end(), said.begin(), said.end());
        node = std::move(other);
        return {};
    }
    return first;
}

void tellRelease(const Server& server, const NodeSpec& node, std::vector<std::string>& notes)
{
    const std::string program = lint::kindName(server.kind, 1), here = releaseName(node);
    const auto version = server.version.value_or(Version{});
    const std::string own = std::to_string(version.major) + "." + std::to_string(version.minor);
    if (!server.version || lint::isReleaseAssumed(server))
        notes.push_back(filled(Words::tr("The release of %1 is not known. Here it runs as %2."), {program, here}));
    else if (own != here)
        notes.push_back(filled(Words::tr("You run %1 %2. Here it runs as %3."), {program, own, here}));
    if (!server.image.empty() && !startsPlainly(server.image))
        notes.push_back(filled(
            Words::tr("The image %1 does not run here. The lab's own %2 takes its place."), {server.image, program}));
}

/// Gives the workshop's configuration to a node whose server has no configuration file.
void configure(const Server& server, NodeSpec& node, std::vector<std::string>& notes)
{
    auto usual = lab::workshopNode(node.kind, {});
    for (auto& file : usual.files) // It scrapes itself, and a host name that does not resolve would make an alert fire.
        replaceAll(file.second, usual.name + ":9090", "localhost:9090");
    node.files = node.originalFiles = usual.files;
    node.sources = usual.sources;
    setFlag(node, "config.file", {usual.files.begin()->first});
    notes.push_back(
        filled(Words::tr("The configuration of %1 was not read, so it runs with the workshop's."), {server.name}));
}

/// Copies the server's flags that the node accepts. Flags with unknown values are skipped; they are reported as gaps of
/// the deployment.
void takeFlags(const Server& server, NodeSpec& node, std::vector<std::string>& notes)
{
    const auto& kind = lab::kindOf(node.kind);
    const std::string like = "--like=" + likesFor(server).front();
    std::map<std::string, std::vector<std::string>> flags;
    for (const Flag& flag : server.flags) {
        if (flag.name == "web.config.file" && flag.value.place != server.place)
            notes.push_back(Words::tr("The nodes use no TLS and no passwords, so --web.config.file has no effect."));
        // A single-character flag belongs to a shell.
        if (flag.name.size() < 2 || isFlagOfLab(flag.name) || !flag.value.known)
            continue;
        const bool isSwitch = flag.value.value.empty() && kind.check({like, "--" + flag.name});
        const std::string value = isSwitch ? "true" : flag.value.value;
        if (kind.check({like, lab::asArgument(flag.name, value)}))
            flags[flag.name].push_back(value);
        else
            notes.push_back(filled(Words::tr("The flag --%1 is left out, because the lab's %2 does not accept it."),
                {flag.name, lint::kindName(server.kind, 1)}));
    }
    if (server.kind == Kind::Alertmanager && lint::isGossipOff(server))
        flags["cluster.listen-address"] = {""};
    node.arguments = lab::withFlags({}, flags);
    node.arguments.insert(node.arguments.begin(), like);
}

/// Copies only the environment variables that external labels use. The others may be secret.
void takeEnvironment(const Server& server, NodeSpec& node)
{
    for (const auto& [name, label] :
        server.prometheus ? server.prometheus->externalLabels : std::map<std::string, Text>())
        for (const std::string& variable : lint::variablesIn(label.value))
            if (const auto found = server.environment.find(variable);
                found != server.environment.end() && found->second.known)
                node.environment[variable] = found->second.value;
}

/// Replaces variables in receiver URLs such as "api_url: ${SLACK_HOOK}", which a deployment expands before Alertmanager
/// reads the file. Each gets its default, as in "${HOOK:=https://…}", or else the name of a stand-in.
std::string withFilledAddresses(std::string text, std::vector<std::string>& notes)
{
    constexpr std::string_view key = "url:";
    const auto isOfName = [](char c) { return c == '_' || std::isalnum(static_cast<unsigned char>(c)) != 0; };
    for (auto at = text.find(key); at != std::string::npos; at = text.find(key, at + 1)) {
        const auto begin = text.find_first_not_of(" '\"", at + key.size());
        const auto dollar = text.find_first_of("$ \n", begin);
        if (dollar == std::string::npos || text[dollar] != '$' || dollar + 1 == text.size())
            continue;
        const bool isBraced = text[dollar + 1] == '{' || text[dollar + 1] == '(';
        const auto first = dollar + (isBraced ? 2 : 1);
        auto last = first;
        while (last < text.size() && isOfName(text[last]))
            ++last;
        const auto end = isBraced ? text.find_first_of("})\n", last) : last - 1;
        const std::string before = text.substr(begin, dollar - begin), name = text.substr(first, last - first);
        const bool isOfHost = before.empty() || std::ranges::count(before, '/') == 2;
        if (name.empty() || end == std::string::npos || text[end] == '\n' || !isOfHost)
            continue;
        const auto sign = text.find_first_not_of(':', last);
        const bool hasDefault = isBraced && sign + 1 < end && (text[sign] == '=' || text[sign] == '-');
        std::string host = lowerCase(name);
        std::ranges::replace(host, '_', '-');
        const std::string value = hasDefault ? text.substr(sign + 1, end - sign - 1)
            : before.empty()                 ? "https://" + host + ".example"
            : before.ends_with(':')          ? "80"
                                             : host;
        text.replace(dollar, end + 1 - dollar, value);
        notes.push_back(
            filled(Words::tr("The variable %1 in the address of a receiver has no value here. It leads to a stand-in."),
                {name}));
        --at; // The URL may contain another variable.
    }
    return text;
}

} // namespace server_node_detail

std::string nodeName(std::string_view wanted, std::set<std::string>& taken)
{
    static constexpr std::size_t lengthMax = 50; // Leaves space for a numeric suffix.
    const auto isPlain = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_' ||
            c == '.';
    };
    std::string stem;
    static constexpr std::size_t endKept = 20; // Pod names differ in their last characters.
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

bool isFlagOfLab(std::string_view name)
{
    constexpr auto own = std::to_array<std::string_view>({"config.file", "web.listen-address", "web.config.file",
        "cluster.listen-address", "cluster.advertise-address", "cluster.tls-config", "web.systemd-socket"});
    return std::ranges::find(own, name) != own.end();
}

std::string someOf(const std::set<std::string>& names)
{
    constexpr std::size_t shownMax = 20;
    if (names.size() <= shownMax)
        return joined(names);
    const std::vector<std::string> first(names.begin(), std::next(names.begin(), shownMax));
    return filled(Words::tr("%1 and %2 more"), {joined(first), std::to_string(names.size() - shownMax)});
}

std::string placeText(const Place& place)
{
    return place.file + (place.line > 0 ? ":" + std::to_string(place.line) : std::string());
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
        const auto text = isPrometheus ? main->document.text : withFilledAddresses(main->document.text, notes);
        auto chosen = chooseRelease(server, *main, text, node, notes);
        if (!chosen && isTemplateFile(main->document))
            chosen.error().message = Words::tr("This file is a template. Check the file that is made of it.");
        HALAB_TRY(chosen);
        give(node, main->path, text, pathInLab(*main, main->path));
        for (const File* file : filesNamedBy(server, *main))
            if (!isPrometheus || isRules(*file) || isJobs(*file) || isTargetFile(*file))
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
    tellRelease(server, node, notes);
    takeEnvironment(server, node);
    return node;
}

} // namespace halab::deploy
