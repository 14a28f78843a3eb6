// Supplies configuration files that were not read, and values for placeholders. Declared in missing_parts.h.

#include "base/i18n.h"
#include "base/regex.h"
#include "convert/server_node.h"
#include "deploy/paths.h"
#include "deploy/placeholders.h"
#include "deploy/setups.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/sources/programs.h"
#include "deploy/yaml_serializer.h"
#include "deploy/yaml_values.h"
#include "lint/file_rejections.h"
#include "lint/server_facts.h"
#include "redact/patterns.h"
#include "rootcause/missing_parts.h"

#include <algorithm>
#include <fnmatch.h>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

namespace halab::rootcause {

namespace {

/// Removes the members that a merge key has overridden. They would be duplicates in the serialized text.
void dropOverriddenMembers(yaml::Node& node)
{
    for (auto it = node.members.begin(); it != node.members.end();) {
        const auto overrides = [&](const yaml::Member& later) {
            return later.key.scalar == it->key.scalar && later.key.part != it->key.part;
        };
        dropOverriddenMembers(it->value);
        it = std::any_of(it + 1, node.members.end(), overrides) ? node.members.erase(it) : it + 1;
    }
    std::ranges::for_each(node.items, dropOverriddenMembers);
}

void setConfiguration(deploy::DeployedServer& server, deploy::SourceDocument document)
{
    const deploy::SourceValue* flag = server.flag("config.file");
    const std::string defaultPath = server.kind == deploy::ServerKind::Prometheus
        ? "/etc/prometheus/prometheus.yml"
        : "/etc/alertmanager/alertmanager.yml";
    const deploy::ServerFile* current = deploy::configurationFile(server);
    const std::string path = current != nullptr           ? current->path
        : flag != nullptr && flag->value.starts_with('/') ? flag->value
                                                          : defaultPath;
    std::erase_if(server.files, [&](const deploy::ServerFile& file) { return file.path == path; });
    server.files.push_back({.path = path, .document = std::move(document), .mountLocation = server.location});
    std::erase_if(server.flags, [](const deploy::ServerFlag& entry) { return entry.name == "config.file"; });
    server.flags.push_back({.name = "config.file", .value = {.value = path, .location = server.location}});
    server.prometheus.reset();
    server.alertmanager.reset();
}

/// Returns a configuration among the server's own files, or else the input file that is closest to its definition.
std::optional<deploy::SourceDocument> findLikelyConfiguration(
    const deploy::DeploymentInput& input, const deploy::DeployedServer& server)
{
    for (const deploy::ServerFile& file : server.files)
        if (deploy::kindOfConfiguration(file.document.root.get()) == server.kind)
            return file.document;
    for (const deploy::SourceDocument& document : server.podFiles)
        if (deploy::kindOfConfiguration(document.root.get()) == server.kind)
            return document;
    std::set<std::string> mountedElsewhere;
    for (const deploy::DeployedServer& other : input.deployment.servers)
        if (const deploy::ServerFile* file = deploy::configurationFile(other);
            file != nullptr && other.site != deploy::standaloneSite)
            mountedElsewhere.insert(file->document.location.file);
    const auto closeness = [&](const std::string& name) {
        return std::pair(deploy::commonFolder(name, server.location.file).size(), -std::ssize(name));
    };
    std::optional<deploy::SourceDocument> best;
    for (const auto& [name, text] : input.files) {
        if (text.find(server.kind == deploy::ServerKind::Prometheus ? "_configs" : "receivers") == std::string::npos ||
            mountedElsewhere.contains(name) || deploy::isSamplePath(input.files, folderOf(name) + "/") ||
            (best && closeness(name) <= closeness(best->location.file)))
            continue;
        if (auto document = deploy::makeDocument(text, {.file = name, .line = 1, .column = 1});
            deploy::kindOfConfiguration(document.root.get()) == server.kind)
            best = std::move(document);
    }
    return best;
}

/// Returns the input files that contain `keyword` and have the file name in `pattern`, from the one folder closest to
/// `origin`.
std::vector<std::string> findFilesNamedLike(
    const deploy::DeploymentInput& input, const std::string& pattern, const char* keyword, const std::string& origin)
{
    const std::string namePattern(fileNameOf(pattern));
    std::map<std::string, std::vector<std::string>> byFolder;
    for (const auto& [name, text] : input.files)
        if (::fnmatch(namePattern.c_str(), std::string(fileNameOf(name)).c_str(), 0) == 0 &&
            ("\n" + text).find(keyword) != std::string::npos && !deploy::isSamplePath(input.files, name))
            byFolder[folderOf(name)].push_back(name);
    const auto best = std::ranges::max_element(
        byFolder, {}, [&](const auto& entry) { return deploy::commonFolder(entry.second.front(), origin).size(); });
    return best == byFolder.end() ? std::vector<std::string>() : best->second;
}

/// Returns true for a placeholder in place of an e-mail address. It loads, but fails when a notification is sent.
bool isMailPlaceholder(std::string_view key, const yaml::Node& value)
{
    return (key == "to" || key == "from" || key == "smtp_from") && value.scalar.find('@') == std::string::npos &&
        (deploy::hasPlaceholder(value.scalar) ||
            (value.scalar.find("{{") == std::string::npos && deploy::mayBePlaceholder(value.scalar)));
}

bool hasMailPlaceholder(const yaml::Node& node)
{
    return std::ranges::any_of(node.items, hasMailPlaceholder) ||
        std::ranges::any_of(node.members, [](const yaml::Member& member) {
            return isMailPlaceholder(member.key.text(), member.value) || hasMailPlaceholder(member.value);
        });
}

/// Returns a valid value for `key` if `value` is a placeholder, or a secret that was blanked or overwritten.
std::optional<std::string> standInValueFor(const std::string& key, const yaml::Node& value)
{
    static const Regex wellFormed =
        *Regex::compile(R"(^(\w*url=https?://[\w.:@-]+(/\S*)?|\w*smarthost=[\w.-]+:\d+|chat_id=-?[1-9]\d*)$)");
    static const Regex schemeless = *Regex::compile(R"(^[\w.-]+:\d+(/|$))"); // a mistake, and no placeholder
    if (!value.items.empty() || (!value.members.empty() && !deploy::isUnquotedPlaceholder(value)))
        return std::nullopt;
    if (auto dummy = lint::dummyValueFor(key))
        return wellFormed.matches(key + "=" + value.scalar) || schemeless.matches(value.scalar) ? std::nullopt : dummy;
    const bool isRequired = redact::isSecretName(key) || key == "to" || key.ends_with("from");
    if (deploy::isUnquotedPlaceholder(value) || isMailPlaceholder(key, value) || (isRequired && value.text().empty()))
        return "stand-in@placeholder.example";
    return std::nullopt;
}

/// Fills in the values below `node`, and adds their keys to `keys`. A duration or a boolean falls back to its default.
void fillPlaceholders(yaml::Node& node, std::set<std::string>& keys)
{
    static const Regex hasDefault =
        *Regex::compile("(_interval|_wait|timeout|require_tls|send_resolved|skip_verify|^scheme)$");
    static const Regex withFallback = *Regex::compile(R"(\$\{\w+:?[-=]([^}]+)\})");
    for (yaml::Node& item : node.items)
        fillPlaceholders(item, keys);
    for (auto it = node.members.begin(); it != node.members.end();) {
        const std::string key = it->key.scalar;
        yaml::Node& value = it->value;
        if (withFallback.matches(value.scalar)) {
            keys.insert(key);
            value.scalar = withFallback.replaceAll(value.scalar, "$1");
        }
        if (hasDefault.matches(key) && (deploy::isUnquotedPlaceholder(value) || deploy::hasPlaceholder(value.scalar))) {
            keys.insert(key);
            it = node.members.erase(it);
            continue;
        }
        if (const auto standIn = key == "port" ? std::nullopt : standInValueFor(key, value)) {
            keys.insert(key);
            value = deploy::kubernetes::parseSnippetAt(*standIn, value);
        }
        fillPlaceholders(value, keys);
        ++it;
    }
}

/// Sets one global secret of an Alertmanager and adds it to `keys`, if that is all that its configuration lacks.
void addMissingGlobalSecret(deploy::DeployedServer& server, std::set<std::string>& keys)
{
    for (const std::string key : {"slack_api_url", "smtp_smarthost", "opsgenie_api_key"}) {
        if (server.kind != deploy::ServerKind::Alertmanager || canStart(server))
            return;
        deploy::DeployedServer completed = server;
        editConfiguration(completed, [&](yaml::Node& root) {
            deploy::kubernetes::setScalar(
                deploy::kubernetes::ensureMember(deploy::kubernetes::ensureMember(root, "global"), key),
                *standInValueFor(key, {}));
        });
        if (canStart(completed)) {
            server = std::move(completed);
            keys.insert(key);
        }
    }
}

} // namespace

bool canStart(const deploy::DeployedServer& server)
{
    std::set<std::string> names;
    convert::ClusterNotes notes;
    return convert::makeServerNode(server, names, notes).has_value();
}

void editConfiguration(deploy::DeployedServer& server, const std::function<void(yaml::Node& root)>& change)
{
    if (server.kind == deploy::ServerKind::Alertmanager && !server.operatorGeneratedFiles.empty())
        server.files = std::exchange(server.operatorGeneratedFiles, {});
    const deploy::ServerFile* file = deploy::configurationFile(server);
    if (file == nullptr || !file->document.root)
        return;
    auto root = std::make_shared<yaml::Node>(*file->document.root);
    dropOverriddenMembers(*root);
    change(*root);
    setConfiguration(server, {.text = deploy::toBlockYaml(*root), .location = file->document.location, .root = root});
}

void supplyConfigurations(
    const deploy::DeploymentInput& input, deploy::Deployment& deployment, std::vector<std::string>& caveats)
{
    const bool areAnyRoutesKnown = std::ranges::any_of(
        deployment.servers, [](const deploy::DeployedServer& server) { return server.alertmanager.has_value(); });
    for (deploy::DeployedServer& server : deployment.servers) {
        const deploy::ServerFile* file = deploy::configurationFile(server);
        const bool isBroken = file != nullptr && file->document.known && !deploy::isTemplateFile(file->document);
        if (server.kind == deploy::ServerKind::Other || server.prometheus || server.alertmanager || isBroken)
            continue;
        const bool isAlertmanager = server.kind == deploy::ServerKind::Alertmanager;
        if (!server.operatorGeneratedFiles.empty()) {
            server.files = std::exchange(server.operatorGeneratedFiles, {});
            caveats.push_back(isAlertmanager ? I18n::tr("The Secret of Alertmanager was not read. The drill takes only "
                                                        "the AlertmanagerConfig resources.")
                                             : I18n::tr("No configuration is mounted for Prometheus. The drill takes "
                                                        "the example file of its image."));
        } else if (auto likely = findLikelyConfiguration(input, server)) {
            caveats.push_back(
                formatText(I18n::tr("The configuration of %1 was not read. The drill assumes that it is made from %2."),
                    {lint::kindName(server.kind, 1), likely->location.file}));
            setConfiguration(server, std::move(*likely));
        } else if (isAlertmanager && !areAnyRoutesKnown) { // stand-in routes would differ from those of its peers
            caveats.push_back(I18n::tr("The configuration of Alertmanager was not read. The drill sends all alerts to "
                                       "a stand-in, with the default intervals."));
            setConfiguration(server,
                deploy::makeDocument(
                    "{route: {receiver: stand-in, group_by: [alertname]}, receivers: [{name: stand-in, "
                    "webhook_configs: [{url: 'http://stand-in.example/'}]}]}",
                    server.location));
            // The real routes decide whether a heartbeat or a meta-alert reaches anybody.
            server.gaps.push_back({.aspect = deploy::ServerAspect::Rules,
                .location = server.location,
                .text = I18n::tr("The routes are stand-ins.")});
        }
    }
    deploy::readSetups(deployment);
}

void supplyReferencedFiles(
    const deploy::DeploymentInput& input, deploy::Deployment& deployment, std::vector<std::string>& caveats)
{
    for (deploy::DeployedServer& server : deployment.servers) {
        const deploy::ServerFile* found = deploy::configurationFile(server);
        const bool mayLackFiles =
            server.prometheus ? !server.prometheus->areRulesKnown : server.alertmanager && !server.areFilesKnown;
        if (found == nullptr || !mayLackFiles)
            continue;
        const deploy::ServerFile configuration = *found;
        const char* key = server.prometheus ? "rule_files" : "templates";
        if (std::ranges::any_of(
                deploy::referencedDocuments(server, configuration, key), &deploy::SourceDocument::known))
            continue;
        std::set<std::string> names;
        for (const yaml::Node& pattern : deploy::itemsOf(deploy::memberOf(configuration.document.root.get(), key)))
            for (const std::string& name : findFilesNamedLike(input, pattern.scalar,
                     server.prometheus ? "\ngroups:" : "define \"", configuration.document.location.file)) {
                if (!names.insert(name).second)
                    continue;
                const auto path = deploy::resolvePath(
                    folderOf(deploy::resolvePath(folderOf(configuration.path), pattern.scalar)), fileNameOf(name));
                std::erase_if(server.files, [&](const deploy::ServerFile& file) { return file.path == path; });
                server.files.push_back({.path = path,
                    .document = deploy::makeDocument(input.files.at(name), {.file = name, .line = 1, .column = 1}),
                    .isMountedAlone = true,
                    .mountLocation = server.location});
            }
        if (names.empty())
            continue;
        server.prometheus.reset();
        caveats.push_back(formatText(I18n::tr("No file says what is installed for %1. The drill assumes: %2."),
            {key, convert::joinAbbreviated(names)}));
    }
    deploy::readSetups(deployment);
}

void supplyPlaceholderValues(deploy::Deployment& deployment, std::vector<std::string>& caveats)
{
    for (deploy::DeployedServer& server : deployment.servers) {
        const deploy::ServerFile* file =
            server.kind == deploy::ServerKind::Other ? nullptr : deploy::configurationFile(server);
        if (file == nullptr || !file->document.root || (canStart(server) && !hasMailPlaceholder(*file->document.root)))
            continue;
        deploy::DeployedServer filled = server;
        std::set<std::string> keys;
        editConfiguration(filled, [&](yaml::Node& root) { fillPlaceholders(root, keys); });
        // A wrapper script or further Helm values can add a secret that the file leaves out.
        if (!server.areFlagsKnown || server.syntax == deploy::ServerSyntax::StackChart ||
            server.syntax == deploy::ServerSyntax::AlertmanagerChart)
            addMissingGlobalSecret(filled, keys);
        if (keys.empty())
            continue;
        server = std::move(filled);
        caveats.push_back(
            formatText(I18n::tr("%1 does not work until these are filled in: %2. The drill uses stand-in values."),
                {deploy::configurationFile(server)->document.location.file, joined(keys)}));
    }
    deploy::readSetups(deployment);
}

} // namespace halab::rootcause
