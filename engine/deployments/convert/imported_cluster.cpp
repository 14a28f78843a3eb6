#include "convert/imported_cluster.h"

#include "base/edit/yaml_nodes.h"
#include "base/hash.h"
#include "base/text.h"
#include "convert/cluster_nodes.h"
#include "convert/design_deployment.h"
#include "convert/selection.h"
#include "export/plan.h"

#include <algorithm>
#include <set>
#include <utility>

namespace halab::convert {

namespace {

/// Applies the members in which the maps `opened` and `current` differ to `original`.
void applyEditedMembers(yaml::Node& original, yaml::Node opened, const yaml::Node& current)
{
    for (const auto& [key, value] : current.members) {
        yaml::Node before = yaml::takeMember(opened, key.scalar);
        if (yaml::canonicalYaml(before) == yaml::canonicalYaml(value))
            continue;
        if (value.members.empty())
            yaml::ensureMember(original, key.scalar) = value;
        else
            applyEditedMembers(yaml::ensureMember(original, key.scalar), std::move(before), value);
    }
    for (const yaml::Member& removed : opened.members)
        yaml::takeMember(original, removed.key.scalar);
}

/// Applies the edits of a node's generated prometheus.yml to the operator's. The rest of the node's file names jobs,
/// files and labels that exist only in the simulation.
std::string applyGeneratedConfigEdits(
    const std::string& original, const std::string& opened, const std::string& current)
{
    yaml::Node out = yaml::parseResolvedYaml(original), before = yaml::parseResolvedYaml(opened),
               after = yaml::parseResolvedYaml(current);
    if (after.isNull())
        return current;
    std::set<std::string> simulatedJobs;
    for (const yaml::Node& job : yaml::itemsOf(yaml::memberOf(&before, "scrape_configs")))
        simulatedJobs.insert(yaml::memberText(&job, "job_name"));
    for (const yaml::Node& job : yaml::itemsOf(yaml::memberOf(&out, "scrape_configs")))
        simulatedJobs.erase(yaml::memberText(&job, "job_name"));
    for (yaml::Node* config : {&before, &after})
        std::erase_if(yaml::ensureMember(*config, "scrape_configs").items,
            [&](const yaml::Node& job) { return simulatedJobs.contains(yaml::memberText(&job, "job_name")); });
    applyEditedMembers(out, std::move(before), after);
    return yaml::formatYaml(out);
}

/// Applies the differences between `opened` and `current`, two states of a node, to the server that it stands for.
void applyNodeEdits(
    const deploy::DeployedServer& opened, const deploy::DeployedServer& current, deploy::DeployedServer& server)
{
    const auto isEdited = [&](const deploy::ServerFlag& flag) {
        return !std::ranges::equal(opened.flagsNamed(flag.name), current.flagsNamed(flag.name), {},
            &deploy::SourceValue::value, &deploy::SourceValue::value);
    };
    if (opened.version != current.version)
        server.version = current.version;
    std::erase_if(server.flags, isEdited);
    for (const deploy::ServerFlag& flag : current.flags)
        if (isEdited(flag))
            server.flags.push_back(flag);
    for (const auto& [name, variable] : current.environment)
        if (!opened.environment.contains(name) || opened.environment.at(name).value != variable.value)
            server.environment[name] = variable;
    auto& files = server.operatorGeneratedFiles.empty() ? server.files : server.operatorGeneratedFiles;
    for (const deploy::ServerFile& file : current.files) {
        const deploy::ServerFile* before = opened.file(file.path);
        if (before != nullptr && before->document.text == file.document.text)
            continue;
        const auto original = std::ranges::find(files, file.path, &deploy::ServerFile::path);
        if (original == files.end())
            files.push_back(file);
        else if (before != nullptr && server.isOperatorManaged && server.prometheus &&
            &file == exports::mainConfigFile(current))
            original->document = deploy::makeDocument(
                applyGeneratedConfigEdits(original->document.text, before->document.text, file.document.text),
                original->document.location);
        else
            *original = file;
        server.prometheus = current.prometheus;
        server.alertmanager = current.alertmanager;
    }
}

bool hasSameFiles(const deploy::DeployedServer& opened, const deploy::DeployedServer& current)
{
    return std::ranges::all_of(current.files, [&](const deploy::ServerFile& file) {
        const deploy::ServerFile* before = opened.file(file.path);
        return before != nullptr && before->document.text == file.document.text;
    });
}

} // namespace

Result<deploy::Deployment> applyClusterEdits(const deploy::Deployment& source, const deploy::Deployment& cluster)
{
    const auto nodes = makeNodesWithoutRejectedSettings(source);
    HALAB_TRY(nodes);
    const auto opened = readLabFiles(toLabFolder(*nodes, "opened").files);
    HALAB_TRY(opened);
    const bool isRedesigned = std::ranges::any_of(cluster.servers, [&](const deploy::DeployedServer& node) {
        const deploy::DeployedServer* before = opened->server(node.name);
        return before != nullptr ? before->placement.machine != node.placement.machine ||
                before->placement.zone != node.placement.zone || before->placement.address != node.placement.address
                                 : node.kind != deploy::ServerKind::Other;
    });
    deploy::Deployment out = source;
    std::erase_if(
        out.servers, [](const deploy::DeployedServer& server) { return server.kind != deploy::ServerKind::Other; });
    for (const deploy::DeployedServer& node : cluster.servers) {
        if (node.kind == deploy::ServerKind::Other) {
            if (opened->server(node.name) == nullptr) // The user has added this target or receiver.
                out.servers.push_back(node);
            continue;
        }
        const auto siblings = opened->serversOfKind(node.kind); // a new node is a copy of one of them
        const auto same = std::ranges::find(siblings, node.name, &deploy::DeployedServer::name);
        const deploy::DeployedServer* before = same != siblings.end() ? *same
            : siblings.empty()                                        ? nullptr
                                                                      : siblings.front();
        const auto name = nodes->serverNameByNode.find(before != nullptr ? before->name : "");
        const deploy::DeployedServer* original =
            name != nodes->serverNameByNode.end() ? source.server(name->second) : nullptr;
        if (original == nullptr && same != siblings.end() && !isRedesigned && hasSameFiles(*before, node))
            continue; // HA Lab added this node so that the cluster can run, and the user has not adopted it.
        if (before == nullptr || original == nullptr) {
            out.servers.push_back(node);
            continue;
        }
        deploy::DeployedServer& server = out.servers.emplace_back(*original);
        // Without a configuration the node runs on an example, which must not hide that from the export.
        if (original->prometheus || original->alertmanager)
            applyNodeEdits(*before, node, server);
        const auto nodeCount = std::ranges::count_if(
            nodes->serverNameByNode, [&](const auto& entry) { return entry.second == original->name; });
        if (before->name != node.name || nodeCount > 1) {
            // A name that the lab has derived from a qualifier stays qualified, so that an export chooses another.
            server.name = original->baseName() != original->name && node.name.starts_with(before->name)
                ? original->name + node.name.substr(before->name.size())
                : node.name;
            server.names.clear();
            server.publishedPorts.clear();
        }
        server.names.push_back(node.name);
        if (isRedesigned)
            server.placement = node.placement;
    }
    return out;
}

Result<std::optional<deploy::DeploymentInput>> readImportedFiles(const Disk& disk, const std::string& folder)
{
    const std::string listPath = folder + "/" + importedFromFileName;
    if (!disk.exists(listPath))
        return std::nullopt;
    const auto list = disk.read(listPath);
    HALAB_TRY(list);
    auto paths = deploy::splitLines(*list);
    deploy::ReadOptions options;
    if (!paths.empty() && paths.back().starts_with(importedDeploymentPrefix)) {
        options.deploymentName = paths.back().substr(importedDeploymentPrefix.size());
        paths.pop_back();
    }
    auto files = deploy::collectFiles(disk, paths);
    HALAB_TRY(files);
    deploy::addReferencedFiles(disk, std::nullopt, *files);
    files->options = options;
    return deploy::readDeployment(std::move(*files));
}

Result<deploy::Deployment> restoreImportedSettings(
    const Disk& disk, const std::string& folder, const deploy::Deployment& cluster)
{
    const std::string listPath = folder + "/" + importedFromFileName;
    const auto input = readImportedFiles(disk, folder);
    if (input && !*input)
        return cluster;
    const auto source = input ? selectDeployment(**input) : std::unexpected(input.error());
    if (!source)
        return fail(ErrorKind::NotFound,
            "the export needs the files from which this cluster was opened: " + source.error().toString() +
                "; correct the paths in " + listPath +
                ", or delete it to export without their TLS, resources and other settings");
    return applyClusterEdits(source->deployment, cluster);
}

std::string formatImportedChecksums(const std::map<std::string, std::string>& texts)
{
    std::set<std::string> lines;
    for (const auto& [path, text] : texts)
        lines.insert(std::to_string(fnv1a(text)) + "\n");
    return joined(lines, "");
}

bool isImportedText(const std::string& checksums, const std::string& text)
{
    return std::ranges::contains(splitAt(checksums, '\n'), std::to_string(fnv1a(text)));
}

std::map<std::string, std::string> labFilesToSave(
    const Disk& disk, const std::string& folder, std::map<std::string, std::string> files)
{
    for (const char* name : {importedFromFileName, importedChecksumsFileName})
        if (const auto text = disk.read(folder + "/" + name))
            files[name] = *text;
    return files;
}

} // namespace halab::convert
