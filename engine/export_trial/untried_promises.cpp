#include "export_trial/untried_promises.h"

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "convert/server_node.h"
#include "export/plan.h"

#include <algorithm>
#include <initializer_list>

namespace halab::export_trial {

namespace {

/// Compares each server with the node that would run in its place.
struct NodeDifferences {
    using Promise = exports::ExportPromise;

    std::map<Promise, std::string> reasons;

    void exclude(std::initializer_list<Promise> promises, const std::string& reason)
    {
        for (const Promise promise : promises)
            reasons.try_emplace(promise, reason);
    }

    void excludeNotifications(const std::string& reason)
    {
        exclude({Promise::TestAlert, Promise::PrometheusStops, Promise::PrometheusReturns, Promise::AlertmanagerStops,
                    Promise::HeartbeatArrives},
            reason);
    }

    void compareFlags(const deploy::DeployedServer& server, const lab::NodeSpec& node)
    {
        for (const deploy::ServerFlag& flag : server.flags) {
            const std::string& name = flag.name;
            const bool isSecurity = std::ranges::find(exports::securityFileKinds, name,
                                        &exports::SecurityFileKind::flag) != exports::securityFileKinds.end();
            const auto setsFlag = [&](const std::string& argument) { return argument.starts_with("--" + name); };
            if (!isSecurity &&
                (convert::isLabManagedFlag(name) || name == "cluster.peer" ||
                    std::ranges::any_of(node.arguments, setsFlag)))
                continue;
            const std::string reason =
                formatText(I18n::tr("The trial would have to run %1 without --%2."), {server.name, name});
            exclude({Promise::ServersStart}, reason);
            if (name.starts_with("cluster."))
                exclude({Promise::ClusterForms}, reason);
            if (name == "web.config.file" || name.starts_with("scrape."))
                exclude({Promise::AllServersScraped, Promise::PrometheusStops, Promise::PrometheusReturns}, reason);
            if (server.kind == deploy::ServerKind::Alertmanager || name.starts_with("rules.") ||
                name.starts_with("alertmanager."))
                excludeNotifications(reason);
        }
    }

    void compareFiles(const deploy::DeployedServer& server, const lab::NodeSpec& node)
    {
        const auto reason = formatText(I18n::tr("The trial would have to change the files of %1."), {server.name});
        for (const deploy::ServerFile* file : exports::filesReferencedBy(server, *exports::mainConfigFile(server)))
            if (yaml::memberOf(file->document.root.get(), "groups") != nullptr && !node.files.contains(file->path))
                exclude({Promise::ServersStart, Promise::PrometheusStops, Promise::PrometheusReturns,
                            Promise::HeartbeatArrives},
                    reason);
        const auto path = convert::flagValues(node, "config.file");
        yaml::Node written = yaml::parseResolvedYaml(exports::mainConfigFile(server)->document.text);
        yaml::Node run = yaml::parseResolvedYaml(
            !path.empty() && node.files.contains(path.back()) ? node.files.at(path.back()) : "");
        if (server.kind == deploy::ServerKind::Alertmanager &&
            yaml::canonicalYaml(written) != yaml::canonicalYaml(run)) {
            exclude({Promise::ServersStart}, reason);
            excludeNotifications(reason);
        }
        if (!server.prometheus)
            return;
        if (!server.isOperatorManaged &&
            yaml::canonicalYaml(yaml::takeMember(written, "alerting")) !=
                yaml::canonicalYaml(yaml::takeMember(run, "alerting")))
            excludeNotifications(reason);
        for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers)
            if (entry.scheme == "https")
                excludeNotifications(formatText(
                    I18n::tr("%1 sends alerts with TLS, and the trial has no certificates."), {server.name}));
            else if (!entry.isAlertRelabellingKnown || !server.prometheus->isAlertRelabellingKnown)
                excludeNotifications(reason);
    }

    /// Looks for jobs that scrape one of the servers with TLS, which a node would do in plain text.
    void compareScrapes(const deploy::DeployedServer& server, const deploy::Deployment& deployment)
    {
        for (const yaml::Node& job :
            yaml::itemsOf(yaml::memberOf(exports::mainConfigFile(server)->document.root.get(), "scrape_configs"))) {
            const std::string text = yaml::memberText(&job, "scheme") == "https" ? yaml::canonicalYaml(job) : "";
            for (const deploy::DeployedServer& target : deployment.servers)
                for (const std::string& name : target.names)
                    if (text.find('"' + name + ":" + std::to_string(exports::defaultWebPort(target.kind))) !=
                        std::string::npos)
                        exclude({Promise::AllServersScraped, Promise::PrometheusStops, Promise::PrometheusReturns},
                            formatText(
                                I18n::tr("%1 is scraped with TLS, and the trial has no certificates."), {target.name}));
        }
    }
};

} // namespace

std::map<exports::ExportPromise, std::string> findUntriedPromises(
    const deploy::Deployment& deployment, const convert::ClusterNodes& cluster)
{
    NodeDifferences differences;
    const deploy::Deployment written = exports::withoutOperator(deployment).value_or(deployment);
    for (const lab::NodeSpec& node : cluster.nodes) {
        const auto name = cluster.serverNameByNode.find(node.name);
        const deploy::DeployedServer* server =
            name != cluster.serverNameByNode.end() ? written.server(name->second) : nullptr;
        if (server == nullptr || server->kind == deploy::ServerKind::Other ||
            exports::mainConfigFile(*server) == nullptr)
            continue;
        differences.compareFlags(*server, node);
        differences.compareFiles(*server, node);
        differences.compareScrapes(*server, written);
        if (server->isOperatorManaged && !server->shard.empty())
            differences.exclude({exports::ExportPromise::AllServersScraped, exports::ExportPromise::PrometheusStops,
                                    exports::ExportPromise::PrometheusReturns},
                I18n::tr("The trial cannot divide the targets among shards."));
    }
    return differences.reasons;
}

} // namespace halab::export_trial
