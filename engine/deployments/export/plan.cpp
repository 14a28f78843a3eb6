#include "export/plan.h"

#include "base/ascii.h"
#include "base/hash.h"
#include "base/text.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "deploy/yaml_editor.h"
#include "export/configuration/heartbeat_routes.h"
#include "export/configuration/pair_needs.h"
#include "export/file_index.h"

#include <algorithm>
#include <cctype>
#include <set>
#include <utility>

namespace halab::exports {

namespace {

/// Returns whether `name` can be used unescaped in a shell, in a URL and as a host name.
bool isPlainName(std::string_view name)
{
    const auto isPlain = [](char c) { return isAsciiWordCharacter(c) || c == '-' || c == '.'; };
    return !name.empty() && name.size() <= 63 && name.front() != '-' && std::ranges::all_of(name, isPlain);
}

/// Returns the name of the next member of `group`. `server` is nullptr if the export adds it.
std::string chooseDesignedName(
    const deploy::Deployment& deployment, const ServerGroup& group, const deploy::DeployedServer* server)
{
    std::string name = server != nullptr ? server->name : std::string();
    if (const auto stored = deployment.designedServers.find(name);
        stored != deployment.designedServers.end() && deployment.server(stored->second.name) == nullptr)
        name = stored->second.name;
    const auto isTaken = [&] { return std::ranges::contains(group.members, name, &PlannedServer::designedName); };
    for (std::size_t number = group.size() + 1; !isPlainName(name) || isTaken(); ++number)
        name = programName(group.kind) + "-" + std::to_string(number);
    return name;
}

void addGroupMembers(const deploy::Deployment& deployment, const PlatformTraits& platform, ServerGroup& group,
    std::vector<std::string>& omissionNotes)
{
    std::vector<const deploy::DeployedServer*> servers = deployment.serversOfKind(group.kind);
    if (group.kind == deploy::ServerKind::Prometheus && platform.isKubernetes) { // all pods share one configuration
        const auto allServers = std::exchange(servers, serversOfFirstSite(deployment, servers));
        for (const deploy::DeployedServer* server : allServers)
            if (!std::ranges::contains(servers, server))
                omissionNotes.push_back("`" + server->name +
                    "`: its external labels say that it belongs to another site than " + servers.front()->name +
                    ". Export each site from a folder of its own.");
    }
    if (group.kind == deploy::ServerKind::Alertmanager && servers.size() > 1 &&
        servers.size() < platform.minAlertmanagers &&
        (deployment.isLab || peerWaitFitsGroupIntervals(*servers.front(), platform.minAlertmanagers)))
        servers.resize(platform.minAlertmanagers, nullptr);
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const std::string designedName = chooseDesignedName(deployment, group, servers[i]);
        const std::size_t shard = i % group.shardCount, replica = i / group.shardCount;
        const std::string name = shard == 0
            ? platform.serverNameOf(group.kind, designedName, replica)
            : platform.statefulSetOf(group.kind) + "-shard-" + std::to_string(shard) + "-" + std::to_string(replica);
        group.members.push_back({.server = servers[i],
            .name = name,
            .host = platform.hostNameOf(group.kind, name),
            .designedName = designedName});
    }
}

/// Returns the host name of a server in compose-two-machines. There each machine has the services `prometheus` and
/// `alertmanager`, so these two names cannot denote one server.
std::string chooseComposeHost(const ExportPlan& plan, const std::string& name)
{
    if (name != "prometheus" && name != "alertmanager")
        return name;
    for (int number = 1;; ++number)
        if (std::string host = name + "-" + std::to_string(number);
            std::ranges::count(plan.prometheus.members, host, &PlannedServer::name) +
                std::ranges::count(plan.alertmanager.members, host, &PlannedServer::name) ==
            0)
            return host;
}

Status assignMachineAddresses(ExportPlan& plan, const ExportOptions& options)
{
    const std::size_t count = plan.machineCount();
    if (!options.machineAddresses.empty())
        plan.machineAddresses = options.machineAddresses;
    if (plan.machineAddresses.size() != count)
        return fail(ErrorKind::InvalidInput,
            std::to_string(count) + " machines are needed, but the number of addresses is " +
                std::to_string(plan.machineAddresses.size()));
    if (std::set(plan.machineAddresses.begin(), plan.machineAddresses.end()).size() != count)
        return fail(ErrorKind::InvalidInput, "two machines have the same address; give each its own");
    for (ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (PlannedServer& member : group->members)
            if (plan.platform.isForDebian) // DNS may have failed, and cloud-init rewrites /etc/hosts
                member.host = plan.machineHost(member.machineIndex);
            else if (plan.platform.hasMachines)
                member.host = chooseComposeHost(plan, member.name);
    return {};
}

/// Collects the values that might be file paths: all non-empty scalars under `node`, except those of `*_file` keys.
/// `key` is the mapping key that `node` belongs to.
void collectPathCandidates(const yaml::Node& node, std::string_view key, std::vector<std::string>& out)
{
    // Files named by password_file and similar keys are not exported.
    const bool isSecret = key.ends_with("_file");
    if (node.kind == yaml::Node::Kind::Scalar && !isSecret && !node.scalar.empty())
        out.push_back(node.scalar);
    for (const yaml::Node& item : node.items)
        collectPathCandidates(item, key, out);
    for (const yaml::Member& member : node.members)
        collectPathCandidates(member.value, member.key.scalar, out);
}

} // namespace

std::uint16_t defaultWebPort(deploy::ServerKind kind) { return kind == deploy::ServerKind::Prometheus ? 9090 : 9093; }

std::string ServerGroup::addressOf(const PlannedServer& member) const
{
    return member.host + ":" + std::to_string(defaultWebPort(kind));
}

std::string bothOrAll(std::size_t count) { return count == 2 ? "both" : "all"; }

std::string fillPlaceholders(std::string_view text, const std::vector<PlaceholderValue>& values)
{
    std::string out(text);
    for (const PlaceholderValue& value : values) {
        const std::string placeholder = "@" + std::string(value.name) + "@";
        for (auto at = out.find(placeholder); at != std::string::npos;
             at = out.find(placeholder, at + value.text.size())) {
            const auto begin = at == 0 ? 0 : out.rfind('\n', at - 1) + 1;
            const auto end = at + placeholder.size();
            const bool isAlone = out.find_first_not_of(' ', begin) == at && end < out.size() && out[end] == '\n';
            if (isAlone && (value.text.empty() || value.text.ends_with('\n'))) {
                out.replace(begin, end + 1 - begin, value.text);
                at = begin;
            } else {
                out.replace(at, placeholder.size(), value.text);
            }
        }
    }
    return out;
}

const deploy::ServerFile* mainConfigFile(const deploy::DeployedServer& server)
{
    const deploy::ServerFile* file = deploy::configurationFile(server);
    return file != nullptr && file->document.known ? file : nullptr;
}

std::vector<const deploy::ServerFile*> filesReferencedBy(
    const deploy::DeployedServer& server, const deploy::ServerFile& main)
{
    std::vector<std::string> texts;
    if (main.document.root)
        collectPathCandidates(*main.document.root, {}, texts);
    const ServerFileIndex index(server, &main);
    std::set<const deploy::ServerFile*> out; // in the order of server.files
    for (const std::string& text : texts)
        for (const deploy::ServerFile* file : index.findMatches(text))
            out.insert(file);
    out.erase(&main);
    return {out.begin(), out.end()};
}

std::string exportedRelativePath(
    const PlatformTraits& platform, const deploy::ServerFile& main, const std::string& path)
{
    const std::string folder = folderOf(main.path), resolved = deploy::resolvePath(folder, path);
    std::string out(folder.empty() ? resolved : deploy::relativeToFolder(deploy::normalizePath(folder), resolved));
    if (out.empty() || out.starts_with('/') || out.starts_with("../"))
        out = fileNameOf(resolved);
    const auto isInvalidInKey = [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) == 0 &&
            !std::ranges::contains(std::string_view("._*?[]"), c);
    };
    if (platform.encodesFileNames)
        out = joined(out, "", [](char c) {
            return static_cast<unsigned char>(c) < 0x80 ? std::string{c} : toHex({&c, 1});
        });
    if (platform.isKubernetes)
        std::ranges::replace_if(out, isInvalidInKey, '-');
    return out;
}

const deploy::ServerFile* fileNamedByFlag(const deploy::DeployedServer& server, std::string_view flag)
{
    const deploy::SourceValue* path = server.flag(flag);
    const deploy::ServerFile* file = path != nullptr ? server.file(deploy::normalizePath(path->value)) : nullptr;
    return file != nullptr && file->document.known && file->document.root ? file : nullptr;
}

std::map<std::string, std::string> auxiliaryFileTexts(const deploy::DeployedServer& server)
{
    std::map<std::string, std::string> out;
    for (const deploy::ServerFile* file : filesReferencedBy(server, *mainConfigFile(server)))
        out[file->path] = file->document.text;
    for (const SecurityFileKind& kind : securityFileKinds)
        if (const deploy::ServerFile* file = fileNamedByFlag(server, kind.flag))
            out[std::string(kind.flag)] = file->document.text;
    return out;
}

std::string ExportPlan::machineHost(std::size_t machine) const
{
    const std::string& address = machineAddresses[machine];
    return std::ranges::contains(address, ':') ? "[" + address + "]" : address;
}

namespace {

Status verifyConfigsAreKnown(const ServerGroup& group)
{
    for (const PlannedServer& member : group.members) {
        if (member.server == nullptr || mainConfigFile(*member.server) != nullptr)
            continue;
        const deploy::SourceValue* path =
            member.server->isOperatorManaged ? nullptr : member.server->flag("config.file");
        return fail(ErrorKind::NotFound,
            "the configuration file of " + member.server->name + " is missing" +
                (path != nullptr ? ": none of your files is mounted at " + path->value : "") +
                "; if an image, a script or a Secret provides it, add it to the folder and mount it");
    }
    return {};
}

/// Returns the number of shards for the operator. Fails if the export would give each shard all targets.
Result<std::size_t> countShards(const deploy::Deployment& deployment, const PlatformTraits& platform)
{
    std::set<std::string> shards, resources;
    const auto servers = deployment.serversOfKind(deploy::ServerKind::Prometheus);
    for (const deploy::DeployedServer* server : servers)
        if (platform.isKubernetes || server->isOperatorManaged) { // otherwise each keeps its own prometheus.yml
            shards.insert(server->shard);
            resources.insert(server->isOperatorManaged ? server->resource : server->name);
        }
    if (shards.size() <= 1)
        return 1U;
    if (platform.hasOperator && resources.size() == 1)
        return shards.size();
    return fail(ErrorKind::Unsupported,
        "your Prometheus has " + std::to_string(shards.size()) +
            " shards, which this export cannot keep: each server would scrape all targets; " +
            (resources.size() == 1 ? "use the target operator or helm" : "export each shard by itself"));
}

bool haveClashingFileNames(const deploy::Deployment& deployment, const PlatformTraits& platform)
{
    return std::ranges::any_of(deployment.servers, [&](const deploy::DeployedServer& server) {
        const deploy::ServerFile* main = mainConfigFile(server);
        std::set<std::string> paths;
        return main != nullptr && std::ranges::any_of(filesReferencedBy(server, *main), [&](const auto* file) {
            return !paths.insert(exportedRelativePath(platform, *main, file->path)).second;
        });
    });
}

/// Returns an error if two files of a server get the same path in the export.
Status verifyDistinctPaths(const ServerGroup& group)
{
    for (const ConfigFiles& files : group.files) {
        std::set<std::string> paths;
        for (const ExportedFile& file : files)
            if (!paths.insert(file.path).second)
                return fail(ErrorKind::Unsupported,
                    "two files would both be exported as " + file.path + "; rename one of them");
    }
    return {};
}

} // namespace

const deploy::DeployedServer& originalSender(const ExportPlan& plan)
{
    return *(plan.prometheus.empty() ? plan.alertmanager : plan.prometheus).members.front().server;
}

std::string exportedAddress(const ExportPlan& plan, std::string_view address)
{
    const lint::AddressResolver& addresses = *plan.originalAddresses;
    const deploy::DeployedServer* server = addresses.findIntendedServer(originalSender(plan), std::string(address));
    for (const auto kind : {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager}) {
        // A Service in front of one server is another name for it.
        const auto resolved =
            addresses.resolve(originalSender(plan), {.value = std::string(address), .location = {}}, kind);
        if (resolved.reach == lint::AddressReach::WebSocket && resolved.servers.size() == 1 &&
            resolved.frontend != nullptr && !resolved.frontend->isProxy)
            server = resolved.servers.front();
    }
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const PlannedServer& member : group->members)
            if (server != nullptr && member.server == server)
                return group->addressOf(member);
    return {};
}

Result<ExportPlan> makeExportPlan(const deploy::Deployment& deployment, const PlatformTraits& platform,
    const ExportOptions& options, redact::Redactor redactor)
{
    const auto shardCount = countShards(deployment, platform);
    HALAB_TRY(shardCount);
    ExportPlan plan;
    plan.prometheus.shardCount = *shardCount;
    plan.inputReleases = releasesOf(deployment);
    plan.options = &options;
    plan.platform = platform;
    if (platform.isKubernetes && haveClashingFileNames(deployment, platform))
        plan.platform.encodesFileNames = true;
    plan.redactor = std::move(redactor);
    plan.isLab = deployment.isLab && !deployment.hasRealIntervals;
    plan.hasLabNodes = deployment.isLab;
    plan.clusterName = deployment.clusterName.empty() ? "high-availability" : deployment.clusterName;
    plan.originalAddresses.emplace(deployment);
    for (const deploy::DeployedServer* other : deployment.serversOfKind(deploy::ServerKind::Other))
        plan.otherServiceNames.append_range(other->names);
    for (ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        addGroupMembers(deployment, platform, *group, plan.omissionNotes);
    assignMachines(plan, deployment);
    if (plan.machineCount() == 0)
        return fail(ErrorKind::InvalidInput, "there is no Prometheus and no Alertmanager to export");
    HALAB_TRY(assignMachineAddresses(plan, options));
    plan.heartbeatAlert = chooseHeartbeatName(firstPrometheusSetup(plan));
    plan.severity = findPagingSeverity(deployment);
    for (ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
        HALAB_TRY(verifyConfigsAreKnown(*group));
        group->release = chooseRelease(plan, group->kind);
        planArguments(*group, platform, plan.isLab, plan.omissionNotes);
        planSizing(plan, *group);
        HALAB_TRY(planWebSecurity(plan, *group));
    }
    HALAB_TRY(planAlertmanagerFiles(deployment, plan));
    HALAB_TRY(planPrometheusFiles(deployment, plan));
    for (ServerGroup* group : {&plan.prometheus, &plan.alertmanager}) {
        HALAB_TRY(verifyDistinctPaths(*group));
        if (platform.hasOperator && !group->empty())
            planOperatorFields(plan, *group);
    }
    if (platform.hasOperator && !plan.prometheus.empty())
        plan.selection = planKeptSelection(plan);
    findDeadAddresses(deployment, plan);
    return plan;
}

} // namespace halab::exports
