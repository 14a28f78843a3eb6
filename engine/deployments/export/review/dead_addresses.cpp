// Finds the addresses in the exported configuration that lead nowhere after the export.

#include "base/edit/yaml_nodes.h"
#include "base/url.h"
#include "export/configuration/pair_needs.h"
#include "export/configuration/reasons.h"
#include "export/configuration/sample_jobs.h"
#include "export/documents/markdown.h"
#include "export/plan.h"
#include "export/review/missing_values.h"
#include "lint/network/address_resolver.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <set>

namespace halab::exports {

namespace {

/// Returns the addresses that the exported servers of `group` connect to, including those that become secrets.
std::set<std::string> addressesUsedBy(const ExportPlan& plan, const ServerGroup& group)
{
    std::set<std::string> out;
    for (const ConfigFiles& files : group.files)
        for (const ExportedFile& file : files) {
            deploy::AnnotatedLines lines = file.lines;
            out.merge(listConnectedAddresses(yaml::parseResolvedYaml(deploy::textOf(lines))));
            bool hasSecrets = false;
            for (deploy::AnnotatedLine& line : lines)
                if (line.reason.text == reasons::secret.text) {
                    line.text = line.originalText;
                    hasSecrets = true;
                }
            if (hasSecrets)
                out.merge(listConnectedAddresses(yaml::parseResolvedYaml(deploy::textOf(lines))));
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
        return std::ranges::contains(plan.prometheus.members, host, field) ||
            std::ranges::contains(plan.alertmanager.members, host, field);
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
    const auto isLeftBehind = [](const deploy::DeployedServer* other) {
        return other->kind == deploy::ServerKind::Other;
    };
    const auto resolved =
        plan.originalAddresses->resolve(server, {.value = address, .location = {}}, deploy::ServerKind::Other);
    // A name that did not resolve in the input, or only through an external network.
    const auto isMeant = [&host = host](const deploy::DeployedServer* other) {
        return other->name == host || std::ranges::contains(other->names, host);
    };
    const bool isInSameCluster = wasInCluster && plan.platform.isKubernetes; // its Services remain
    if (input.sampleTargets.contains(address) ||
        (std::ranges::any_of(resolved.servers, isLeftBehind)
                ? !isInSameCluster
                : std::ranges::any_of(input.serversOfKind(deploy::ServerKind::Other), isMeant)))
        return " is not part of the export, which has only Prometheus servers and Alertmanagers.";
    return {};
}

} // namespace

void findDeadAddresses(const deploy::Deployment& deployment, ExportPlan& plan)
{
    const std::set<std::string> samples = findSampleTargets(deployment).addresses;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const std::string& address : addressesUsedBy(plan, *group))
            if (const std::string reason = explainDeadAddress(deployment, plan, *group, address); !reason.empty())
                addMissingValue(plan.missingValues,
                    {.kind = MissingValue::Kind::DeadAddress,
                        .name = address,
                        .text = address,
                        .instruction = markdownCode(address) + reason + " Write the address of the real program." +
                            (samples.contains(address) ? " If you have none, export again with `--no-sample-jobs`."
                                                       : ""),
                        .isSampleTarget = samples.contains(address)});
}

} // namespace halab::exports
