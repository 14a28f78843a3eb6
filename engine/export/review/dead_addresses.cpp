// Finds the addresses in the exported configuration that lead nowhere after the export.

#include "base/ranges.h"
#include "base/url.h"
#include "export/configuration/reasons.h"
#include "export/documents/markdown.h"
#include "export/plan.h"
#include "export/review/missing_values.h"
#include "export/targets/yaml_nodes.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <set>

namespace halab::exports {

namespace {

/// Adds the "host:port" or "host" of each setting below `node` to which the server connects. `key` is that of `node`.
void collectAddresses(const yaml::Node& node, std::string_view key, std::set<std::string>& out)
{
    static constexpr auto addressKeys = std::to_array<std::string_view>(
        {"api_server", "host", "names", "replacement", "server", "servers", "smarthost", "smtp_smarthost", "targets"});
    static constexpr auto linkKeys = std::to_array<std::string_view>({"actions", "annotations", "avatar_url",
        "client_url", "details", "groups", "icon_url", "image_url", "labels", "thumb_url"});
    if (containsValue(linkKeys, key) || memberText(&node, "target_label") == "instance") // only people read these
        return;
    for (const yaml::Node& item : node.items)
        collectAddresses(item, key, out);
    for (const auto& [name, value] : node.members)
        collectAddresses(value, name.scalar, out);
    const bool isUrl = node.scalar.find("://") != std::string::npos;
    // A probe's exporter is in a replacement. The URLs that it probes are its own business.
    if (key == "replacement" ? lint::parseHostAndPort(node.scalar).port != 0 && !isUrl
            : isUrl          ? key.ends_with("url") || key == "server" || key == "api_server"
                             : !node.scalar.empty() && containsValue(addressKeys, key))
        out.insert(authorityOf(node.scalar));
}

/// Returns the addresses that the exported servers of `group` connect to, including those that become secrets.
std::set<std::string> addressesUsedBy(const ExportPlan& plan, const ServerGroup& group)
{
    std::set<std::string> out;
    for (const ConfigFiles& files : group.files)
        for (const ExportedFile& file : files) {
            deploy::AnnotatedLines lines = file.lines;
            collectAddresses(parseResolvedYaml(deploy::textOf(lines)), {}, out);
            bool hasSecrets = false;
            for (deploy::AnnotatedLine& line : lines)
                if (line.reason.text == reasons::secret.text) {
                    line.text = line.originalText;
                    hasSecrets = true;
                }
            if (hasSecrets)
                collectAddresses(parseResolvedYaml(deploy::textOf(lines)), {}, out);
        }
    if (group.kind == deploy::ServerKind::Alertmanager)
        for (const GivenSecret& secret : plan.givenSecrets)
            out.insert(authorityOf(secret.url));
    return out;
}

/// Returns true if two servers come from one machine, so that the export moves one away from its neighbours.
bool needsNewMachine(const ServerGroup& group)
{
    std::set<std::string> machines;
    return std::ranges::any_of(group.members, [&](const PlannedServer& member) {
        return member.server == nullptr || !machines.insert(member.server->machine).second;
    });
}

/// Returns why `address` leads nowhere from the exported servers of `group`, or an empty string.
std::string explainDeadAddress(
    const deploy::Deployment& input, const ExportPlan& plan, const ServerGroup& group, const std::string& address)
{
    const deploy::DeployedServer& server = *group.members.front().server;
    const auto [host, port] = lint::parseHostAndPort(address);
    const auto isGiven = [&](const std::string& url) { return authorityOf(url) == address; };
    const bool isGivenUrl = isGiven(plan.options->notificationUrl) || isGiven(plan.options->heartbeatUrl);
    const auto isServer = [&, &host = host](std::string PlannedServer::*field) {
        return std::ranges::count(plan.prometheus.members, host, field) > 0 ||
            std::ranges::count(plan.alertmanager.members, host, field) > 0;
    };
    if (isLabReceiverUrl(plan, "http://" + address) || isServer(&PlannedServer::host))
        return {};
    if (lint::isLoopback(host) || host == "0.0.0.0") {
        const bool meansTheSame =
            plan.platform.isForDebian && (isGivenUrl || (!lint::isContainer(server) && !needsNewMachine(group)));
        if (meansTheSame || (port == defaultWebPort(group.kind) && !isGivenUrl))
            return {};
        return std::string(" now means the ") + (plan.platform.isForDebian ? "machine" : "container") + " of each " +
            lint::kindName(group.kind, 1) + ", where the export starts nothing at this port.";
    }
    if (plan.platform.isForDebian && isServer(&PlannedServer::name))
        return " is the name of a server, which the machines do not resolve.";
    if (host == "host.docker.internal" || host == "host.containers.internal")
        return " is a name that the exported servers may not have for their machine.";
    const bool wasInCluster =
        server.syntax != deploy::ServerSyntax::Other && server.syntax != deploy::ServerSyntax::Compose;
    if (host.ends_with(".svc") || host.ends_with(".svc.cluster.local") ||
        (wasInCluster && !isGivenUrl && !plan.platform.isKubernetes && host.find_first_of(".:$") == std::string::npos &&
            host != secretPlaceholder))
        return plan.platform.isKubernetes ? "" : " is a name inside a Kubernetes cluster.";
    for (const deploy::DeployedServer* other : input.serversOfKind(deploy::ServerKind::Other))
        if (other->name == host || containsValue(other->names, host))
            return " is not part of the export, which has only Prometheus servers and Alertmanagers.";
    return {};
}

} // namespace

void findDeadAddresses(const deploy::Deployment& deployment, ExportPlan& plan)
{
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const std::string& address : addressesUsedBy(plan, *group))
            if (const std::string reason = explainDeadAddress(deployment, plan, *group, address); !reason.empty())
                addMissingValue(plan.missingValues,
                    {.kind = MissingValue::Kind::DeadAddress,
                        .name = address,
                        .text = address,
                        .instruction = markdownCode(address) + reason + " Write the address of the real program."});
}

} // namespace halab::exports
