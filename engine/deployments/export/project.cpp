#include "export/project.h"

#include "base/json.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "deploy/sources/source.h"
#include "export/configuration/sample_jobs.h"
#include "export/plan.h"

#include <algorithm>
#include <ranges>

namespace halab::exports {

namespace {

constexpr int projectSettingsVersion = 2;

/// A secret URL stays in its file below secrets/, and the settings have that file's path.
std::string referenceToUrl(const ExportPlan& plan, const std::string& url)
{
    const auto secret = std::ranges::find(plan.givenSecrets, url, &GivenSecret::url);
    if (secret != plan.givenSecrets.end())
        return secret->path;
    return isSecretFilePath(url) || !redact::isSecretWebhookUrl(url) ? url : std::string();
}

Status validateUrlSetting(const std::string& text)
{
    return isSecretFilePath(text) ? Status() : validateReceiverUrl(text);
}

std::string readValidText(const json::Value& value, Status (*validate)(const std::string&))
{
    return validate(value.text()) ? value.text() : std::string();
}

std::map<std::string, std::string> listGivenAddresses(const ExportPlan& plan)
{
    std::map<std::string, std::string> earlier = plan.options->earlier.givenAddresses, out;
    if (!plan.platform.hasMachines)
        return earlier;
    for (std::size_t i = 0; i < plan.machineCount(); ++i)
        if (const std::string& address = plan.machineAddresses[i];
            address != plan.defaultMachineAddresses[i] || address == earlier[plan.machineNames[i]])
            out[plan.machineNames[i]] = address;
    return out;
}

std::map<std::string, deploy::DesignedServer> listDesignedServers(const ExportPlan& plan)
{
    const bool hasMachines = std::ranges::any_of(
        plan.machinePlacements, [](const deploy::ServerPlacement& placement) { return !placement.machine.empty(); });
    std::map<std::string, deploy::DesignedServer> out;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const PlannedServer& member : group->members) {
            deploy::DesignedServer& server = out[member.name];
            server.name = member.designedName;
            if (!hasMachines)
                continue;
            server.machine = plan.machineNames[member.machineIndex];
            server.zone = plan.machinePlacements[member.machineIndex].zone;
            if (const std::string& address = plan.machineAddresses[member.machineIndex]; !isExampleAddress(address))
                server.address = address;
        }
    return out;
}

/// Gives the rule files that the export has added the comment by which they are recognized. A formatter may have
/// removed it, and the rule that a chart gets never has it.
void markAddedRules(deploy::DeployedServer& server)
{
    for (auto* files : {&server.files, &server.operatorGeneratedFiles})
        for (deploy::ServerFile& file : *files) {
            const auto& groups = yaml::itemsOf(file.document.root.get(), "groups");
            const bool isAdded = std::ranges::any_of(groups, deploy::isExportedRuleGroup) ||
                (groups.size() == 1 && isChartDownGroup(groups.front()));
            if (!isAdded || file.document.text.starts_with(deploy::generatedRulesHeader))
                continue;
            SourceLocation location = file.document.location;
            --location.line;
            file.document =
                deploy::makeDocument(std::string(deploy::generatedRulesHeader) + '\n' + file.document.text, location);
        }
}

} // namespace

ProjectSettings makeProjectSettings(const ExportTarget& target, const ExportPlan& plan, const SampleTargets& samples)
{
    const ExportOptions& options = *plan.options;
    ProjectSettings out{.target = std::string(target.name),
        .name = options.name,
        .nameSpace = options.nameSpace,
        .notificationUrl = plan.usesNotificationUrl ? referenceToUrl(plan, options.notificationUrl) : "",
        .heartbeatUrl = plan.usesHeartbeatUrl ? referenceToUrl(plan, options.heartbeatUrl) : "",
        .keepLabTimings = options.keepLabTimings,
        .keepsSampleJobs = options.keepsSampleJobs,
        .givenAddresses = listGivenAddresses(plan),
        .sampleTargets = samples.addresses};
    if (!plan.platform.hasMachines)
        out.servers = listDesignedServers(plan);
    return out;
}

std::string formatProjectSettings(const ProjectSettings& settings)
{
    json::Writer out;
    out.beginObject().field("halab-export", projectSettingsVersion).field("target", settings.target);
    out.field("name", settings.name).field("namespace", settings.nameSpace);
    out.key("machines").objectOf(settings.givenAddresses);
    out.field("labTimings", settings.keepLabTimings).field("sampleJobs", settings.keepsSampleJobs);
    out.field("notifications", settings.notificationUrl).field("heartbeat", settings.heartbeatUrl);
    out.key("sampleTargets").stringArray(settings.sampleTargets).key("servers").beginObject();
    for (const auto& [name, server] : settings.servers) {
        out.key(name).beginObject().field("name", server.name).field("machine", server.machine);
        out.field("zone", server.zone).field("address", server.address).endObject();
    }
    return out.endObject().endObject().take() + '\n';
}

std::optional<ProjectSettings> parseProjectSettings(std::string_view text)
{
    const json::Value root = json::parse(text).value_or(json::Value());
    const double version = root["halab-export"].numberOr(0);
    if (version < 1 || version > projectSettingsVersion || findExportTarget(root["target"].text()) == nullptr)
        return std::nullopt;
    ProjectSettings out{.target = root["target"].text(),
        .name = readValidText(root["name"], validateExportName),
        .nameSpace = readValidText(root["namespace"], validateNamespace),
        .notificationUrl = readValidText(root["notifications"], validateUrlSetting),
        .heartbeatUrl = readValidText(root["heartbeat"], validateUrlSetting),
        .keepLabTimings = root["labTimings"].boolOr(false),
        .keepsSampleJobs = root["sampleJobs"].boolOr(true)};
    for (std::size_t i = 0; i < root["sampleTargets"].size(); ++i)
        out.sampleTargets.insert(root["sampleTargets"].at(i).text());
    if (const auto* machines = root["machines"].object())
        for (const auto& [name, address] : *machines)
            if (validateMachineAddress(address.text()))
                out.givenAddresses[name] = address.text();
    if (const auto* servers = root["servers"].object())
        for (const auto& [name, server] : *servers)
            out.servers[name] = {.name = server["name"].text(),
                .machine = server["machine"].text(),
                .zone = server["zone"].text(),
                .address = readValidText(server["address"], validateMachineAddress)};
    return out;
}

void applyProjectSettings(const ProjectSettings& settings, deploy::Deployment& deployment)
{
    deployment.designedServers = settings.servers;
    deployment.sampleTargets = settings.sampleTargets;
    auto servers = deployment.servers | std::views::filter([](const deploy::DeployedServer& server) {
        return server.kind != deploy::ServerKind::Other;
    });
    std::ranges::for_each(servers, markAddedRules);
    // The design's machines replace assumed ones only while the manifests still keep the replicas apart.
    const auto isSpread = [&](const deploy::DeployedServer& server) {
        const auto designed = settings.servers.find(server.name);
        return server.placement.source == deploy::ServerPlacement::Source::Scheduler &&
            !server.placement.mayShareMachine && designed != settings.servers.end() &&
            !designed->second.machine.empty();
    };
    if (!std::ranges::all_of(servers, isSpread))
        return;
    const bool hasZones =
        std::ranges::any_of(servers, [](const auto& server) { return !server.placement.zone.empty(); });
    for (deploy::DeployedServer& server : servers) {
        server.placement = placementOf(settings.servers.at(server.name));
        if (!hasZones)
            server.placement.zone.clear();
    }
}

ExportOptions withProjectSettings(ExportOptions options, const ExportTarget& target, const ProjectSettings& settings,
    const std::vector<ExportedMachine>& machines)
{
    const auto complete = [](std::string& option, const std::string& stored) {
        if (option.empty())
            option = stored;
    };
    options.earlier = settings;
    complete(options.notificationUrl, settings.notificationUrl);
    complete(options.heartbeatUrl, settings.heartbeatUrl);
    if (!target.defaultName.empty())
        complete(options.name, settings.name);
    if (target.hasNamespace)
        complete(options.nameSpace, settings.nameSpace);
    if (target.needsMachineAddresses && options.machineAddresses.empty())
        for (const ExportedMachine& machine : machines)
            options.machineAddresses.push_back(settings.givenAddresses.contains(machine.name)
                    ? settings.givenAddresses.at(machine.name)
                    : machine.defaultAddress);
    return options;
}

} // namespace halab::exports
