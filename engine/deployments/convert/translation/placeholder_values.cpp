#include "convert/translation/placeholder_values.h"

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "base/text.h"
#include "convert/configuration_edits.h"
#include "deploy/placeholders.h"
#include "deploy/setups.h"
#include "deploy/sources/kubernetes/charts.h"
#include "lint/files/file_rejections.h"
#include "redact/patterns.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace halab::convert {

namespace {

/// Returns true for a placeholder in place of an e-mail address. It loads, but fails when a notification is sent.
bool isMailPlaceholder(std::string_view key, const yaml::Node& value)
{
    return (key == "to" || key == "from" || key == "smtp_from") && !value.scalar.contains('@') &&
        (deploy::hasPlaceholder(value.scalar) ||
            (!value.scalar.contains("{{") && deploy::mayBePlaceholder(value.scalar)));
}

bool hasMailPlaceholder(const yaml::Node& node)
{
    return std::ranges::any_of(node.items, hasMailPlaceholder) ||
        std::ranges::any_of(node.members, [](const yaml::Member& member) {
            return isMailPlaceholder(member.key.text(), member.value) || hasMailPlaceholder(member.value);
        });
}

/// Returns a valid value for `key` if `value` is a placeholder, or a secret that was blanked or overwritten.
std::optional<std::string> mockValueFor(const std::string& key, const yaml::Node& value)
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
        if (const auto mock = key == "port" ? std::nullopt : mockValueFor(key, value)) {
            keys.insert(key);
            value = deploy::kubernetes::parseSnippetAt(*mock, value);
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
            yaml::setScalar(yaml::ensureMember(yaml::ensureMember(root, "global"), key), *mockValueFor(key, {}));
        });
        if (canStart(completed)) {
            server = std::move(completed);
            keys.insert(key);
        }
    }
}

} // namespace

std::vector<std::string> fillPlaceholderValues(deploy::Deployment& deployment)
{
    std::vector<std::string> out;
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
        out.push_back(formatText(I18n::tr("%1 does not work until these are filled in: %2. HA Lab uses mock values."),
            {deploy::configurationFile(server)->document.location.file, joined(keys)}));
    }
    if (!out.empty())
        deploy::readSetups(deployment);
    return out;
}

} // namespace halab::convert
