#include "export/review/connection_settings.h"

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"

#include <algorithm>
#include <array>
#include <set>

namespace halab::exports {

namespace {

using SettingNames = std::set<std::string>;
/// The settings of each client. The key is a job's name, or a receiver's name and an integration type.
using SettingsByClient = std::map<std::pair<std::string, std::string>, SettingNames>;

/// Adds the names of the client settings in `node`. A secret has the same name inline and in a file.
void collectClientSettings(const yaml::Node* node, const SettingNames& variables, SettingNames& out)
{
    static constexpr auto keys = std::to_array<std::string_view>({"authorization", "basic_auth", "bearer_token", "ca",
        "cert", "force_implicit_tls", "http_headers", "insecure_skip_verify", "key", "max_version", "min_version",
        "no_proxy", "oauth2", "proxy_connect_header", "proxy_from_environment", "proxy_url", "server_name"});
    if (node == nullptr)
        return;
    for (const auto& [key, value] : node->members) {
        const std::string name = key.scalar.substr(0, key.scalar.rfind("_file"));
        if (value.isNull() || value.scalar == "false")
            continue;
        if (std::ranges::contains(keys, name))
            out.insert(name);
        if (name == "tls_config" || name == "oauth2")
            collectClientSettings(&value, variables, out);
        if (name == "proxy_from_environment")
            out.insert(variables.begin(), variables.end());
    }
}

/// Reads a prometheus.yml or an alertmanager.yml. `environment` has the server's variables as its keys.
SettingsByClient readClientSettings(const std::string& text, const auto& environment)
{
    SettingNames variables;
    for (const char* name : {"HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY", "http_proxy", "https_proxy", "no_proxy"})
        if (environment.contains(name))
            variables.insert(name);
    const yaml::Node root = yaml::parseResolvedYaml(text);
    SettingsByClient out;
    for (const yaml::Node& job : yaml::itemsOf(yaml::memberOf(&root, "scrape_configs")))
        collectClientSettings(&job, variables, out[{memberText(&job, "job_name"), {}}]);
    for (const yaml::Node& receiver : yaml::itemsOf(yaml::memberOf(&root, "receivers")))
        for (const auto& [type, integrations] : receiver.members)
            for (const yaml::Node& integration : integrations.items) {
                const bool isMail = type.scalar == "email_configs";
                const yaml::Node* own = yaml::memberOf(&integration, isMail ? "tls_config" : "http_config");
                const yaml::Node* global = memberAt(&root, isMail ? "global.smtp_tls_config" : "global.http_config");
                SettingNames& names = out[{memberText(&receiver, "name"), type.scalar}];
                collectClientSettings(&integration, variables, names);
                collectClientSettings(own != nullptr ? own : global, variables, names);
            }
    return out;
}

} // namespace

std::map<std::string, std::string> findDroppedConnectionSettings(const ServerGroup& group)
{
    const std::string message = group.kind == deploy::ServerKind::Prometheus
        ? I18n::tr("The job %1 has to connect without %2 after this export.")
        : I18n::tr("The receiver %1 has to connect without %2 after this export.");
    std::map<std::string, std::string> out;
    for (std::size_t i = 0; i < group.files.size(); ++i) {
        const deploy::DeployedServer& server = *group.members[i].server;
        const auto exported = readClientSettings(deploy::textOf(group.files[i].back().lines), group.environment);
        for (const auto& [client, names] :
            readClientSettings(mainConfigFile(server)->document.text, server.environment))
            for (const std::string& name : names)
                if (const auto kept = exported.find(client); kept != exported.end() && !kept->second.contains(name))
                    out.try_emplace(client.first, formatText(message, {client.first, name}));
    }
    return out;
}

} // namespace halab::exports
