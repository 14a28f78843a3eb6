// Implements the helpers in writers.h that several export targets share.

#include "base/shell_quote.h"
#include "base/text.h"
#include "base/url.h"
#include "export/configuration/reasons.h"
#include "export/targets/writers.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>

namespace halab::exports {

namespace {

constexpr std::string_view receiverScript = R"(#!/bin/sh
# A mock of your pager during tests: prints every notification.
cat >&2
echo >&2
printf 'Content-Type: text/plain\r\n\r\nok\n'
)";

} // namespace

void addGeneratedFile(ExportResult& out, std::string path, std::string_view text, bool isScript)
{
    out.files.push_back({.path = std::move(path), .lines = annotateGeneratedText(text), .isScript = isScript});
}

void addScript(ExportResult& out, std::string path, std::string_view text)
{
    out.files.push_back({.path = std::move(path), .lines = deploy::linesOf(text), .isScript = true});
}

std::string secretsFolderInExport(const ServerGroup& group, const std::string& server)
{
    return std::string(exportSecretsFolder) + (group.areFilesShared() ? programName(group.kind) : server);
}

std::string configFolderOf(const ExportPlan& plan, const ServerGroup& group, std::size_t member)
{
    if (plan.platform.isForDebian)
        return plan.machineNames[group.members[member].machineIndex] + "/etc/prometheus";
    return group.areFilesShared() ? "conf" : "conf/" + group.members[member].name;
}

void addConfigFiles(const ExportPlan& plan, ExportResult& out)
{
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (std::size_t i = 0; i < group->size(); ++i)
            for (const ExportedFile& file : group->filesOf(i))
                if (std::string path = configFolderOf(plan, *group, i) + "/" + file.path; out.file(path) == nullptr)
                    out.files.emplace_back(file).path = std::move(path);
}

void addReceiverScript(const ExportPlan& plan, ExportResult& out)
{
    if (usesLabReceiver(plan))
        addGeneratedFile(out, "webhook/cgi-bin/index.cgi", receiverScript, true);
}

std::uint16_t localPort(const ExportPlan& plan, const ServerGroup& group, std::size_t member)
{
    // The first server keeps its published port, and the others get the following ports.
    const auto firstPortOf = [](const ServerGroup& servers) -> std::size_t {
        const deploy::DeployedServer* server = servers.empty() ? nullptr : servers.members.front().server;
        for (const deploy::PublishedPort& port :
            server != nullptr ? server->publishedPorts : std::vector<deploy::PublishedPort>{})
            if (port.port == defaultWebPort(servers.kind) && port.hostPort != 0)
                return port.hostPort;
        return defaultWebPort(servers.kind);
    };
    std::size_t first = firstPortOf(group);
    if (const std::size_t end = firstPortOf(plan.prometheus) + plan.prometheus.size();
        group.kind == deploy::ServerKind::Alertmanager && first < end &&
        first + group.size() > firstPortOf(plan.prometheus))
        first = end;
    return static_cast<std::uint16_t>(first + member);
}

std::string externalUrlPath(const ServerGroup& group)
{
    const deploy::DeployedServer* server = group.empty() ? nullptr : group.members.front().server;
    const deploy::SourceValue* url = server != nullptr ? server->flag("web.external-url") : nullptr;
    const auto host = url != nullptr ? url->value.find("://") : std::string::npos;
    const auto path = host != std::string::npos ? url->value.find('/', host + 3) : std::string::npos;
    return path == std::string::npos || path + 1 == url->value.size() ? "" : url->value.substr(path);
}

std::string routePrefixOf(const ServerGroup& group)
{
    std::string out = group.flagValue("web.route-prefix", externalUrlPath(group));
    while (out.ends_with('/'))
        out.pop_back();
    return out.empty() || out.starts_with('/') ? out : "/" + out;
}

std::string keptDataFlag(const ExportPlan& plan, const PlannedServer& member)
{
    const deploy::DeployedServer* server = member.server;
    if (!plan.platform.isForDebian || plan.hasLabNodes || server == nullptr || lint::isContainer(*server) ||
        server->syntax != deploy::ServerSyntax::Other || fileNameOf(server->location.file) == "lab.yaml")
        return {};
    const std::string name = server->kind == deploy::ServerKind::Prometheus ? "storage.tsdb.path" : "storage.path";
    const deploy::SourceValue* path = server->flag(name);
    const bool isUsable =
        path != nullptr && path->known && path->value.starts_with('/') && quotedForShell(path->value) == path->value;
    return isUsable ? "--" + name + "=" + path->value : "";
}

std::string retentionTime(const ServerGroup& group)
{
    const bool hasSize = !group.flagValue("storage.tsdb.retention.size", "").empty();
    return group.flagValue("storage.tsdb.retention.time", hasSize ? "0" : "15d");
}

std::string customExternalUrl(const ServerGroup& group, std::size_t member)
{
    const deploy::DeployedServer* server = group.members[member].server;
    const deploy::SourceValue* text = server != nullptr ? server->flag("web.external-url") : nullptr;
    const auto url = text != nullptr && text->known ? parseUrl(text->value) : fail(ErrorKind::NotFound, {});
    const auto isServerHost = [&](const std::string& host) {
        return host.empty() || lint::isLoopback(host) || lint::isIpLiteral(host) || host == server->name ||
            host == server->machine || std::ranges::contains(server->names, host);
    };
    return !url || isServerHost(url->host) ? "" : text->value;
}

std::string sharedExternalUrl(const ServerGroup& group)
{
    std::string first = group.empty() ? "" : customExternalUrl(group, 0);
    for (std::size_t i = 1; i < group.size(); ++i)
        if (group.members[i].server != nullptr && customExternalUrl(group, i) != first)
            return {};
    return first;
}

bool hasDifferingExternalUrls(const ServerGroup& group)
{
    for (std::size_t i = 0; i < group.size(); ++i)
        if (customExternalUrl(group, i) != sharedExternalUrl(group))
            return true;
    return false;
}

void reportDifferingExternalUrls(const ExportPlan& plan, ExportResult& out)
{
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (std::size_t i = 0; sharedExternalUrl(*group).empty() && i < group->size(); ++i)
            if (const std::string url = customExternalUrl(*group, i); !url.empty())
                out.omissionNotes.push_back("`--web.external-url=" + url + "` of " + group->members[i].name +
                    ": all servers of a kind use the same flags. Add it by hand.");
}

std::string formatExtraFlags(
    const ServerGroup& group, std::string_view lineTemplate, std::string (*quote)(std::string_view))
{
    static constexpr std::array<std::string_view, 2> handledPrefixes{
        "--storage.tsdb.retention.time=", "--storage.tsdb.retention.size="};
    std::string out;
    for (const std::string& argument : group.arguments)
        if (std::ranges::none_of(
                handledPrefixes, [&](std::string_view prefix) { return argument.starts_with(prefix); }))
            out += fillPlaceholders(lineTemplate, {{"A", quote(argument)}});
    return out;
}

std::string secretsMount(const ServerGroup& group, const std::string& server)
{
    return secretsFolderInExport(group, server) + ":/run/secrets:ro,z";
}

std::string composeServiceTail(const ServerGroup& group, const std::string& server)
{
    return (group.secretFiles.empty() ? "" : "    - ./" + secretsMount(group, server) + "\n") +
        formatResourceLines(
            group, {"    mem_limit: @SIZE@\n", "    mem_reservation: @SIZE@\n", "    cpus: @CORES@\n"}) +
        "    logging: {driver: json-file, options: {max-size: 10m, max-file: '3'}}\n";
}

std::string composeProjectName(const ExportPlan& plan)
{
    return plan.options->name.empty() ? "" : "name: " + plan.options->name + "\n";
}

std::string quotedForYaml(std::string_view text) { return yaml::quoteScalar(text); }

std::string quotedForCompose(std::string_view text)
{
    std::string escaped(text);
    replaceAll(escaped, "$", "$$");
    return yaml::quoteScalar(escaped);
}

} // namespace halab::exports
