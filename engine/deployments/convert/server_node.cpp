#include "convert/server_node.h"

#include "alertmanager/config/config.h"
#include "base/ascii.h"
#include "base/i18n.h"
#include "base/letters.h"
#include "base/regex.h"
#include "base/release_flag.h"
#include "base/text.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/mock_nodes.h"
#include "cluster/design/mock_secrets.h"
#include "cluster/design/workshop.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/release.h"
#include "convert/translation/job_targets.h"
#include "deploy/paths.h"
#include "deploy/placeholders.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/source.h"
#include "export/plan.h"
#include "lint/releases.h"
#include "lint/server_facts.h"
#include "prometheus/config/rule_file.h"
#include "prometheus/config/skip_unsupported.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace halab::convert {

namespace {

using lab::NodeKind, lab::NodeSpec;

/// Finds the YAML node that starts at `line` in `reparsed`, and returns its counterpart in `original`, or nullptr. Both
/// trees hold the same document, but only `original` has the line numbers of the user's file.
const yaml::Node* findOriginalYamlNode(const yaml::Node& reparsed, const yaml::Node& original, int line)
{
    if (reparsed.items.size() != original.items.size() || reparsed.members.size() != original.members.size())
        return nullptr;
    const yaml::Node* out = nullptr;
    for (std::size_t i = 0; i < reparsed.members.size() && out == nullptr; ++i)
        out = reparsed.members[i].key.line == line
            ? &original.members[i].key
            : findOriginalYamlNode(reparsed.members[i].value, original.members[i].value, line);
    for (std::size_t i = 0; i < reparsed.items.size() && out == nullptr; ++i)
        out = findOriginalYamlNode(reparsed.items[i], original.items[i], line);
    return out == nullptr && reparsed.line == line ? &original : out;
}

/// Converts a line number in `document` to a line number in the user's file. Returns 0 if the line is unknown. The
/// numbers can differ, because the document may be embedded in the file or generated from Helm values.
int lineInFile(const deploy::SourceDocument& document, int line)
{
    if (line <= 0 || document.location.line <= 0)
        return 0;
    const auto reparsed = document.root ? deploy::makeDocument(document.text, {.file = {}, .line = 1}).root : nullptr;
    const yaml::Node* node = reparsed ? findOriginalYamlNode(*reparsed, *document.root, line) : nullptr;
    return node != nullptr ? node->line : line + document.location.line - 1;
}

/// Returns `error` with its location mapped from the document's text to the user's file.
Error withUserLocation(Error error, const deploy::SourceDocument& document)
{
    static const Regex positionPattern = *Regex::compile(R"(line \d+: |\b\d+:\d+: )");
    error.file = document.location.file;
    if (const int line = lineInFile(document, error.line); std::exchange(error.line, line) != line) {
        error.column = 0;
        error.message = positionPattern.replaceAll(error.message, "");
    }
    return error;
}

/// Returns a file's path in the lab folder: "conf/rules/node.yml" for "/etc/prometheus/rules/node.yml" if `main` is
/// "/etc/prometheus/prometheus.yml".
std::string pathInLab(const deploy::ServerFile& main, const std::string& path)
{
    const auto relative = deploy::relativeToFolder(folderOf(main.path), path);
    return "conf/" + std::string(relative.empty() ? fileNameOf(path) : relative);
}

void addNodeFile(NodeSpec& node, const std::string& path, const std::string& text, const std::string& source)
{
    node.files[path] = node.originalFiles[path] = text;
    node.sources[path] = source;
}

bool hasRuleGroups(const deploy::ServerFile& file) { return file.document.root && file.document.root->find("groups"); }

bool hasScrapeConfigs(const deploy::ServerFile& file)
{
    return file.document.root && file.document.root->find("scrape_configs");
}

/// Adds a note that a configuration key is ignored. `key` has the form "FILE:3: name". The line number refers to the
/// document's text, and is mapped to the user's file.
void noteIgnoredKey(std::string_view key, const deploy::SourceDocument& document, ClusterNotes& notes)
{
    SourceLocation location{.file = document.location.file};
    key.remove_prefix(std::min(location.file.size() + 1, key.size()));
    std::from_chars(key.data(), key.data() + key.size(), location.line);
    location.line = lineInFile(document, location.line);
    notes.emplace_back(formatText(I18n::tr("%1 has no effect here, because the lab's program does not support it."),
        {formatFileAndLine(location) + ": " + std::string(key.substr(key.find(' ') + 1))}));
}

Status validatePrometheusFiles(
    const deploy::DeployedServer& server, const deploy::ServerFile& main, const NodeSpec& node, ClusterNotes& notes)
{
    const auto& traits = lab::prometheusReleaseOf(node);
    std::vector<std::string> ignoredKeys;
    const auto config =
        prometheus::readConfigSkippingUnsupported(main.document.text, main.document.location.file, ignoredKeys, traits);
    if (!config)
        return std::unexpected(withUserLocation(config.error(), main.document));
    const auto features = splitAt(joined(lab::flagValuesOf(node, "enable-feature"), ","), ',');
    auto semantics = *traits.semantics;
    semantics.hasExperimentalFunctions = std::ranges::contains(features, "promql-experimental-functions");
    semantics.allowsDurationExpressions |= std::ranges::contains(features, "promql-duration-expr");
    for (const std::string& key : ignoredKeys)
        noteIgnoredKey(key, main.document, notes);
    for (const deploy::ServerFile* file : exports::filesReferencedBy(server, main)) {
        std::vector<UnknownKey> unknown;
        const deploy::SourceDocument& rules = file->document;
        const auto groups = hasRuleGroups(*file)
            ? prometheus::readRuleFile(rules.text, rules.location.file, traits, semantics, false, &unknown)
            : Result<std::vector<prometheus::RuleGroupConfig>>();
        if (!groups)
            return std::unexpected(withUserLocation(groups.error(), rules));
        for (const UnknownKey& key : unknown)
            noteIgnoredKey(key.toString(), rules, notes);
    }
    return {};
}

Status validateAlertmanagerConfig(
    const std::string& text, const deploy::ServerFile& main, const NodeSpec& node, ClusterNotes& notes)
{
    const auto config = alertmanager::loadConfig(text, main.document.location.file, lab::alertmanagerReleaseOf(node));
    if (!config)
        return std::unexpected(withUserLocation(config.error(), main.document));
    for (const UnknownKey& key : config->unknownKeys)
        noteIgnoredKey(key.toString(), main.document, notes);
    return {};
}

std::string emulatedReleaseName(const NodeSpec& node)
{
    return std::string(node.kind == NodeKind::Prometheus ? lab::prometheusReleaseOf(node).name
                                                         : lab::alertmanagerReleaseOf(node).name);
}

/// Returns the --like values to try for `server`, best match first. The other values are fallbacks for when the best
/// match rejects the server's files. Only a Prometheus 2, or a Prometheus of unknown release, can fall back to an older
/// release.
std::vector<std::string> candidateReleases(const deploy::DeployedServer& server)
{
    const bool isPrometheus = server.kind == deploy::ServerKind::Prometheus;
    const std::string newest(isPrometheus ? prometheus::newestRelease().name : alertmanager::newestRelease().name);
    const std::string firstFutureRelease = releaseText(releaseNumber(newest) + 1);
    if (!server.version)
        return isPrometheus ? std::vector{newest, std::string(prometheus::defaultRelease().name)} : std::vector{newest};
    const int number = server.version->major * 100 + std::min(server.version->minor, 99);
    if (number >= releaseNumber(firstFutureRelease))
        return {isPrometheus ? prometheus::likeFlagValue(number) : alertmanager::likeFlagValue(number)};
    if (!isPrometheus)
        return {alertmanager::likeFlagValue(number), newest};
    if (server.version->major >= 3)
        return {prometheus::likeFlagValue(number), newest};
    // Try 2.42 last, because it would ignore settings that the lab supports.
    return {prometheus::likeFlagValue(std::max(number, prometheus::defaultRelease().number + 1)), newest,
        std::string(prometheus::defaultRelease().name)};
}

/// Chooses the release that `node` emulates, and sets its --like flag. Takes the first release from candidateReleases()
/// that accepts the server's files and flags. If no release accepts them, returns the first release's error.
Status chooseRelease(const deploy::DeployedServer& server, const deploy::ServerFile& main, const std::string& text,
    NodeSpec& node, ClusterNotes& notes)
{
    Status firstFailure;
    for (const std::string& like : candidateReleases(server)) {
        NodeSpec candidate = node;
        setFlag(candidate, "like", {like});
        ClusterNotes candidateNotes;
        auto checked = lab::kindOf(node.kind).validateArguments(candidate.arguments);
        if (checked)
            checked = server.kind == deploy::ServerKind::Prometheus
                ? validatePrometheusFiles(server, main, candidate, candidateNotes)
                : validateAlertmanagerConfig(text, main, candidate, candidateNotes);
        if (!checked) {
            firstFailure = firstFailure ? checked : firstFailure;
            continue;
        }
        if (!firstFailure)
            notes.emplace_back(formatText(I18n::tr("%1 runs as %2 here, because %3 refuses its files: %4"),
                {server.name, emulatedReleaseName(candidate), emulatedReleaseName(node),
                    firstFailure.error().toString()}));
        notes.append_range(candidateNotes);
        node = std::move(candidate);
        return {};
    }
    return firstFailure;
}

void noteReleaseDifferences(const deploy::DeployedServer& server, const NodeSpec& node, ClusterNotes& notes)
{
    const std::string program = lint::kindName(server.kind, 1), labRelease = emulatedReleaseName(node);
    const auto version = server.version.value_or(deploy::Version{});
    const std::string userRelease = std::to_string(version.major) + "." + std::to_string(version.minor);
    if (!server.version || lint::isReleaseAssumed(server))
        notes.emplace_back(
            formatText(I18n::tr("The release of %1 is not known. Here it runs as %2."), {program, labRelease}));
    else if (userRelease != labRelease)
        notes.emplace_back(
            formatText(I18n::tr("You run %1 %2. Here it runs as %3."), {program, userRelease, labRelease}));
    if (!server.image.empty() && !deploy::hasDirectEntrypoint(server.image))
        notes.emplace_back(formatText(
            I18n::tr("The image %1 does not run here. The lab's own %2 takes its place."), {server.image, program}));
}

/// Gives the lab node HA Lab's built-in workshop configuration, and says so in `notes`. Used if the configuration file
/// of the user's `server` is not available.
void useWorkshopConfig(const deploy::DeployedServer& server, NodeSpec& node, ClusterNotes& notes)
{
    auto workshop = lab::workshopNode(node.kind, {});
    // It scrapes itself, and a host name that does not resolve would make an alert fire.
    for (auto& file : workshop.files)
        replaceAll(file.second, workshop.name + ":9090", "localhost:9090");
    node.files = node.originalFiles = workshop.files;
    node.sources = workshop.sources;
    setFlag(node, "config.file", {workshop.files.begin()->first});
    notes.emplace_back(
        formatText(I18n::tr("The configuration of %1 was not read, so it runs with HA Lab's default."), {server.name}));
}

bool affectsAlerting(std::string_view flag)
{
    return std::ranges::any_of(std::array{"alertmanager.", "alerts.", "cluster.", "data.", "dispatch.", "rules."},
        [&](const char* prefix) { return flag.starts_with(prefix); });
}

/// Copies the server's flags that the node accepts. Flags with unknown values are skipped; they are reported among the
/// parts of the deployment that could not be read.
void copySupportedFlags(const deploy::DeployedServer& server, NodeSpec& node, ClusterNotes& notes)
{
    const auto& kind = lab::kindOf(node.kind);
    const std::string like = "--like=" + candidateReleases(server).front();
    std::map<std::string, std::vector<std::string>> flags;
    for (const deploy::ServerFlag& flag : server.flags) {
        if (flag.name == "web.config.file" && flag.value.location != server.location)
            notes.emplace_back(I18n::tr("The nodes use no TLS and no passwords, so --web.config.file has no effect."));
        // A single-character flag belongs to a shell.
        if (flag.name.size() < 2 || isLabManagedFlag(flag.name) || !flag.value.known)
            continue;
        const bool isSwitch = flag.value.value.empty() && kind.validateArguments({like, "--" + flag.name});
        const std::string value = isSwitch ? "true" : flag.value.value;
        // Old charts and manifests pass a bare path, which the oldest Alertmanager that we emulate refuses.
        const bool isOutdated = flag.name == "web.external-url" && value == "/" &&
            server.kind == deploy::ServerKind::Alertmanager && server.version &&
            *server.version < deploy::Version{.minor = 25};
        if (!isOutdated && kind.validateArguments({like, lab::formatFlagArgument(flag.name, value)}))
            flags[flag.name].push_back(value);
        else
            notes.emplace_back(
                formatText(I18n::tr("The flag --%1 is left out, because the lab's %2 does not accept it."),
                    {flag.name, lint::kindName(server.kind, 1)}),
                affectsAlerting(flag.name) ? ClusterNote::Kind::OmittedFlag : ClusterNote::Kind::General);
    }
    if (server.kind == deploy::ServerKind::Alertmanager && lint::isGossipOff(server))
        flags["cluster.listen-address"] = {""};
    node.arguments = lab::withFlags({}, flags);
    node.arguments.insert(node.arguments.begin(), like);
}

/// Copies only the environment variables that external labels use. The others may be secret.
void copyLabelEnvironment(const deploy::DeployedServer& server, NodeSpec& node)
{
    for (const auto& [name, label] :
        server.prometheus ? server.prometheus->externalLabels : std::map<std::string, deploy::SourceValue>())
        for (const std::string& variable : lint::variablesIn(label.value))
            if (const auto found = server.environment.find(variable);
                found != server.environment.end() && found->second.known)
                node.environment[variable] = found->second.value;
}

/// Replaces variables in receiver URLs, such as "api_url: ${SLACK_HOOK}". A real deployment expands them before
/// Alertmanager reads the file. A variable with a default, as in "${HOOK:=https://…}", gets that default. Other
/// variables get a mock's address. Variables in a URL's path are left unchanged.
std::string expandUrlVariables(std::string text, ClusterNotes& notes)
{
    constexpr std::string_view key = "url:";
    for (auto at = text.find(key); at != std::string::npos; at = text.find(key, at + 1)) {
        const auto begin = text.find_first_not_of(" '\"", at + key.size());
        const auto dollar = text.find_first_of("$ \n", begin);
        if (dollar == std::string::npos || text[dollar] != '$' || dollar + 1 == text.size())
            continue;
        const bool isBraced = text[dollar + 1] == '{' || text[dollar + 1] == '(';
        const auto nameBegin = dollar + (isBraced ? 2 : 1);
        auto nameEnd = nameBegin;
        while (nameEnd < text.size() && isAsciiWordCharacter(text[nameEnd]))
            ++nameEnd;
        const auto end = isBraced ? text.find_first_of("})\n", nameEnd) : nameEnd - 1;
        const std::string urlPrefix = text.substr(begin, dollar - begin),
                          name = text.substr(nameBegin, nameEnd - nameBegin);
        const bool isInHost = urlPrefix.empty() || std::ranges::count(urlPrefix, '/') == 2;
        if (name.empty() || end == std::string::npos || text[end] == '\n' || !isInHost)
            continue;
        const auto sign = text.find_first_not_of(':', nameEnd);
        const bool hasDefault = isBraced && sign + 1 < end && (text[sign] == '=' || text[sign] == '-');
        std::string host = lowerCase(name);
        std::ranges::replace(host, '_', '-');
        const std::string value = hasDefault ? text.substr(sign + 1, end - sign - 1)
            : urlPrefix.empty()              ? "https://" + host + ".example"
            : urlPrefix.ends_with(':')       ? "80"
                                             : host;
        text.replace(dollar, end + 1 - dollar, value);
        notes.emplace_back(formatText(
            I18n::tr("The variable %1 in the address of a receiver has no value here. It leads to a mock."), {name}));
        --at; // The URL may contain another variable.
    }
    return text;
}

} // namespace

std::vector<lab::NotificationEndpoint> addMockSecrets(lab::NodeSpec& node)
{
    const auto config = lab::loadMainConfig(node);
    auto mocks = config ? lab::listSecretMocks(*config, lab::mainConfigPathOf(node)) : lab::SecretMocks();
    for (const auto& [path, text] : mocks.files)
        addNodeFile(node, path, text, "conf/stand-ins/" + std::string(fileNameOf(path)));
    return std::move(mocks.services);
}

bool isLabManagedFlag(std::string_view name)
{
    constexpr auto managedFlags =
        std::to_array<std::string_view>({"config.file", "web.listen-address", "web.config.file",
            "cluster.listen-address", "cluster.advertise-address", "cluster.tls-config", "web.systemd-socket"});
    return std::ranges::contains(managedFlags, name);
}

std::string joinFirstNames(std::vector<std::string> names, std::size_t namesMax)
{
    const std::size_t count = names.size();
    names.resize(std::min(count, namesMax));
    return count <= namesMax
        ? joined(names)
        : formatText(I18n::tr("%1 and %2 more"), {joined(names), std::to_string(count - namesMax)});
}

std::string joinAbbreviated(const std::set<std::string>& names)
{
    constexpr std::size_t shownMax = 20;
    return joinFirstNames({names.begin(), names.end()}, shownMax);
}

void setFlag(lab::NodeSpec& node, const std::string& name, std::vector<std::string> values)
{
    node.arguments = lab::withFlags(std::move(node.arguments), {{name, std::move(values)}});
}

Result<lab::NodeSpec> makeServerNode(
    const deploy::DeployedServer& server, std::set<std::string>& taken, ClusterNotes& notes)
{
    NodeSpec node;
    node.name = lab::claimNodeName(server.name, taken);
    node.kind = server.kind == deploy::ServerKind::Prometheus ? NodeKind::Prometheus : NodeKind::Alertmanager;
    node.webPort = lab::kindOf(node.kind).webPort;
    copySupportedFlags(server, node, notes);
    if (const deploy::ServerFile* main = exports::mainConfigFile(server)) {
        const bool isPrometheus = server.kind == deploy::ServerKind::Prometheus;
        const auto text = isPrometheus ? main->document.text : expandUrlVariables(main->document.text, notes);
        auto chosen = chooseRelease(server, *main, text, node, notes);
        if (!chosen && deploy::isTemplateFile(main->document))
            chosen.error().message = I18n::tr("This file is a template. Check the file that is made of it.");
        HALAB_TRY(chosen);
        addNodeFile(node, main->path, text, pathInLab(*main, main->path));
        for (const deploy::ServerFile* file : exports::filesReferencedBy(server, *main))
            if (!isPrometheus || hasRuleGroups(*file) || hasScrapeConfigs(*file) || isTargetFile(*file) ||
                trimmed(file->document.text, " \t\r\n").empty())
                addNodeFile(node, file->path, file->document.text, pathInLab(*main, file->path));
        setFlag(node, "config.file", {main->path});
    } else {
        useWorkshopConfig(server, node, notes);
    }
    if (node.kind == NodeKind::Prometheus) {
        auto features = lab::flagValuesOf(node, "enable-feature");
        features.emplace_back(prometheus::skipUnsupportedFeature);
        setFlag(node, "enable-feature", features);
    }
    noteReleaseDifferences(server, node, notes);
    copyLabelEnvironment(server, node);
    return node;
}

} // namespace halab::convert
