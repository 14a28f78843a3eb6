#include "pairing/server_settings.h"

#include "base/edit/yaml_nodes.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "deploy/sources/compose/machines.h"
#include "pairing/kubernetes/kubernetes_objects.h"
#include "pairing/systemd/systemd_unit.h"

#include <algorithm>
#include <array>

namespace halab::pairing {

namespace {

void addFlags(const PairMember& member, ServerSettings& out)
{
    constexpr std::array ownFlags{"cluster.advertise-address", "cluster.listen-address", "cluster.peer", "storage.path",
        "storage.tsdb.path", "web.external-url", "web.listen-address"};
    for (const deploy::ServerFlag& flag : member->flags)
        if (!std::ranges::contains(ownFlags, flag.name))
            out.values["--" + flag.name] += flag.value.value + '\n';
}

void addVariables(const PairMember& member, ServerSettings& out)
{
    // ARGS has the flags of a package. A reverse proxy publishes a container that has one of the other two.
    constexpr std::array<std::string_view, 4> ownVariables{identityVariable, "ARGS", "VIRTUAL_", "LETSENCRYPT_"};
    for (const auto& [name, value] : member->environment)
        if (std::ranges::none_of(ownVariables, [&](std::string_view own) { return name.starts_with(own); }))
            out.values['$' + name] = value.value;
}

void addServiceSettings(const deploy::compose::ComposeService& service, const PairMember& member, ServerSettings& out)
{
    out.values["user"] = service.user.value;
    out.values["network_mode"] = service.networkMode;
    for (const auto& [network, aliases] : service.networks)
        out.values["networks"] += network + '\n';
    for (const deploy::ContainerVolume& volume : service.volumes) {
        const std::string target = deploy::normalizePath(volume.target);
        const bool holdsData = volume.location == member->storage.location && isInFolder(target, member->storage.path);
        // A volume belongs to its machine, so two machines can agree only in having one.
        const bool isLocal = !member.machineAddress.empty() && volume.type == deploy::ContainerVolume::Type::Named;
        out.values[target] = holdsData || isLocal ? "its own" : deploy::normalizePath(volume.source.value) + '\n';
        if (!holdsData && !volume.isCopied && !volume.source.value.empty())
            out.sharedMounts.push_back(target);
    }
}

void addUnitSettings(const ServerUnit& unit, ServerSettings& out)
{
    for (const char* key : {"User", "Group", "SupplementaryGroups", "WorkingDirectory", "ExecCondition", "ExecStartPre",
             "ExecStartPost", "ExecStop", "ExecStopPost"})
        out.values[key] = joined(unit.listWords(key), " ");
}

/// Compares the pod as it is written, because its variables and flags may expand the pod's name.
void addPodSettings(const KubernetesWorkload& workload, ServerSettings& out)
{
    const auto add = [&](const std::string& prefix, const yaml::Node* list, std::string_view nameKey) {
        for (const yaml::Node& item : yaml::itemsOf(list))
            out.values[prefix + yaml::memberText(&item, nameKey)] = yaml::canonicalYaml(item);
    };
    add("volumes: ", yaml::memberOf(workload.pod.get(), "volumes"), "name");
    out.values.erase("volumes: " + workload.dataVolume);
    out.values["serviceAccountName"] = yaml::memberText(workload.pod.get(), "serviceAccountName");
    for (const yaml::Node& container : yaml::itemsOf(workload.pod.get(), "containers")) {
        const std::string name = yaml::memberText(&container, "name");
        add(name + ": ", container.find("volumeMounts"), "mountPath");
        add(name + ": $", container.find("env"), "name");
        out.values.erase(name + ": $" + identityVariable);
        for (const yaml::Node& source : yaml::itemsOf(&container, "envFrom"))
            out.values[name + ": envFrom"] += yaml::canonicalYaml(source);
    }
}

std::vector<deploy::compose::ComposeService> readAllServices(deploy::DeploymentInput& input)
{
    std::vector<deploy::compose::ComposeService> out;
    for (const auto& project : deploy::compose::findProjects(input)) {
        deploy::compose::TopLevelElements topLevel;
        std::set<std::string> used;
        readServices(input, project, {}, topLevel, &used);
        std::ranges::move(
            readServices(input, project, findMachines(input, project, used).front().variables, topLevel, nullptr),
            std::back_inserter(out));
    }
    return out;
}

} // namespace

std::vector<ServerSettings> readServerSettings(const PairDraft& draft)
{
    const bool isCompose = draft.members().front()->syntax == deploy::ServerSyntax::Compose;
    deploy::DeploymentInput files = isCompose ? draft.input() : deploy::DeploymentInput();
    const auto services = readAllServices(files);
    std::vector<ServerSettings> out;
    for (const PairMember& member : draft.members()) {
        ServerSettings& settings = out.emplace_back();
        settings.values["image"] = member->image;
        addFlags(member, settings);
        if (const deploy::ServerFile* file = deploy::configurationFile(*member.server))
            settings.values["--config.file"] = file->path + '\n' + file->document.location.file;
        if (member->syntax == deploy::ServerSyntax::Workload) {
            addPodSettings(workloadOf(draft, member), settings);
            continue;
        }
        addVariables(member, settings);
        if (const auto service =
                std::ranges::find(services, member->location, &deploy::compose::ComposeService::location);
            service != services.end())
            addServiceSettings(*service, member, settings);
        else if (member->syntax == deploy::ServerSyntax::Other)
            addUnitSettings(findUnit(draft, member), settings);
    }
    for (ServerSettings& settings : out)
        std::erase_if(settings.values, [](const auto& setting) { return setting.second.empty(); });
    return out;
}

} // namespace halab::pairing
