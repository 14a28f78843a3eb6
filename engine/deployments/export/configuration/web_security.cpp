// Carries the servers' TLS settings and passwords over to an export, with the settings that their clients need.

#include "base/append_unique.h"
#include "base/edit/yaml_nodes.h"
#include "export/plan.h"
#include "export/targets/writers.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::exports {

namespace {

bool hasSecurityFlag(const deploy::DeployedServer& server, std::string_view flag)
{
    return server.flag(flag) != nullptr && !server.flag(flag)->value.empty();
}

/// Returns whether a scrape job or an `alertmanagers` entry has a server of `group` among its static targets.
bool connectsToGroup(const ExportPlan& plan, const ServerGroup& group, const yaml::Node& entry)
{
    for (const yaml::Node& config : yaml::itemsOf(yaml::memberOf(&entry, "static_configs")))
        for (const yaml::Node& target : yaml::itemsOf(yaml::memberOf(&config, "targets"))) {
            const auto [host, port] = lint::parseHostAndPort(target.scalar);
            if (lint::isLoopback(host)
                    ? port == lint::webPortOf(*group.members.front().server)
                    : exportedAddress(plan, target.scalar).ends_with(":" + std::to_string(defaultWebPort(group.kind))))
                return true;
        }
    return false;
}

/// Returns the TLS settings and credentials with which the user's Prometheus connects to `group`, or a null node.
yaml::Node findClientSettings(const ExportPlan& plan, const ServerGroup& group)
{
    static constexpr auto clientKeys = std::to_array<std::string_view>({"scheme", "tls_config", "basic_auth"});
    const deploy::ServerFile* main =
        plan.prometheus.empty() ? nullptr : mainConfigFile(*plan.prometheus.members.front().server);
    const yaml::Node root = yaml::parseResolvedYaml(main != nullptr ? main->document.text : "");
    for (const char* list : {"alerting.alertmanagers", "scrape_configs"})
        for (yaml::Node entry : yaml::itemsOf(memberAt(&root, list)))
            if (connectsToGroup(plan, group, entry) &&
                (memberText(&entry, "scheme") == "https" || yaml::memberOf(&entry, "basic_auth") != nullptr)) {
                std::erase_if(entry.members,
                    [](const yaml::Member& member) { return !std::ranges::contains(clientKeys, member.key.scalar); });
                return entry;
            }
    return {};
}

Status verifySecurityIsExportable(const ExportPlan& plan, const ServerGroup& group)
{
    const deploy::DeployedServer& first = *group.members.front().server;
    for (const SecurityFileKind& kind : securityFileKinds) {
        const std::string flag = "--" + std::string(kind.flag);
        for (const PlannedServer& member : group.members)
            if (member.server != nullptr &&
                (hasSecurityFlag(*member.server, kind.flag) != hasSecurityFlag(first, kind.flag) ||
                    (fileNamedByFlag(*member.server, kind.flag) == nullptr) !=
                        (fileNamedByFlag(first, kind.flag) == nullptr)))
                return fail(ErrorKind::Unsupported,
                    "only one of " + first.name + " and " + member.server->name + " has a file for " + flag +
                        ", but exported replicas have the same flags; give both a file");
        if (!plan.platform.hasOperator || !hasSecurityFlag(first, kind.flag))
            continue;
        const deploy::ServerFile* file = fileNamedByFlag(first, kind.flag);
        if (file == nullptr)
            return fail(ErrorKind::NotFound,
                "the operator needs the settings in " + flag + " of " + first.name +
                    ", but that file is missing or invalid; add it to the folder");
        for (const std::string setting : {"basic_auth_users", "tls_server_config.client_allowed_sans"})
            if (memberAt(file->document.root.get(), setting) != nullptr)
                return fail(ErrorKind::Unsupported,
                    first.name + " restricts access with " + setting +
                        ", for which prometheus-operator has no field; use the target kubernetes");
        if (kind.name == "web" &&
            memberText(yaml::memberOf(file->document.root.get(), "tls_server_config"), "client_auth_type")
                .starts_with("Require"))
            return fail(ErrorKind::Unsupported,
                first.name +
                    " requires client certificates, which the probes of prometheus-operator do not have; use the "
                    "target kubernetes");
    }
    return {};
}

} // namespace

Status planWebSecurity(ExportPlan& plan, ServerGroup& group)
{
    if (group.empty())
        return {};
    HALAB_TRY(verifySecurityIsExportable(plan, group));
    const deploy::DeployedServer& server = *group.members.front().server;
    if (!hasSecurityFlag(server, "web.config.file"))
        return {};
    const yaml::Node client = findClientSettings(plan, group);
    const deploy::ServerFile* file = fileNamedByFlag(server, "web.config.file");
    const yaml::Node* root = file != nullptr ? file->document.root.get() : nullptr;
    const yaml::Node* tls = yaml::memberOf(root, "tls_server_config");
    const auto users = yaml::stringMapOf(yaml::memberOf(root, "basic_auth_users"));
    const bool needsCertificate = memberText(tls, "client_auth_type").starts_with("Require");
    group.web = {.hasTls = file != nullptr ? tls != nullptr : memberText(&client, "scheme") == "https",
        .mayNeedCredentials = file == nullptr || needsCertificate || !users.empty(),
        .clientYaml = formatYaml(client)};
    if (!client.isNull())
        return {};
    const std::string program = programName(group.kind);
    std::string& text = group.web.clientYaml;
    if (group.web.hasTls)
        text += "scheme: https\ntls_config:\n  ca_file: " + program + "-ca.pem\n";
    if (needsCertificate)
        text += "  cert_file: " + program + "-client.pem\n  key_file: " + program + "-client.key\n";
    if (!users.empty())
        text += "basic_auth:\n  username: " + quotedForYaml(users.begin()->first) + "\n  password_file: " + program +
            "-password\n";
    if (file == nullptr)
        plan.omissionNotes.push_back("The TLS settings and credentials for scraping `" + server.name +
            "`: its `--web.config.file` is not among your files. Add them to its scrape job.");
    return {};
}

Status addSecurityFiles(
    ExportPlan& plan, const deploy::DeployedServer& server, const std::string& ownFolder, ConfigFiles& files)
{
    ServerGroup& group = plan.groupOf(server.kind);
    const bool isPrometheus = server.kind == deploy::ServerKind::Prometheus;
    if (needsCurl(group))
        requestSecretFile(plan, server.kind, ownFolder, std::string(curlOptionsFileName),
            "the options with which curl connects in the commands below, such as `cacert = FILE` and `user = "
            "NAME:PASSWORD`, one on each line");
    else if (group.web.isProtected())
        requestSecretFile(plan, server.kind, ownFolder, std::string(toolClientFileName),
            std::string("the `tls_config` and `basic_auth` with which ") + (isPrometheus ? "promtool" : "amtool") +
                " connects in the commands below");
    for (const SecurityFileKind& kind : securityFileKinds) {
        if (!hasSecurityFlag(server, kind.flag))
            continue;
        const std::string name = programName(server.kind) + "-" + std::string(kind.name) + ".yml";
        const std::string flag = "--" + std::string(kind.flag);
        const deploy::ServerFile* source = fileNamedByFlag(server, kind.flag);
        if (source == nullptr) {
            appendUnique(group.arguments,
                flag + "=" +
                    requestSecretFile(plan, server.kind, ownFolder, name,
                        "your file for `" + flag + "`. The server also needs the files that it names"));
            continue;
        }
        auto editor = deploy::YamlEditor::open(source->document.text, source->path);
        HALAB_TRY(editor);
        HALAB_TRY(moveSecretsToFiles(*editor, plan, server.kind, ownFolder));
        deploy::AnnotatedLines lines = editor->lines();
        redactRemainingSecrets(lines, plan, name);
        if (plan.platform.hasOperator) {
            ensureMember(group.securitySettings, kind.name) = yaml::parseResolvedYaml(deploy::textOf(lines));
            continue;
        }
        files.push_back({.path = name, .lines = std::move(lines), .isGenerated = false});
        appendUnique(group.arguments,
            flag + "=" + (isPrometheus ? "/etc/prometheus" : plan.platform.alertmanagerFolder) + "/" + name);
    }
    return {};
}

} // namespace halab::exports
