#include "deploy/sources/compose/project.h"

#include "base/i18n.h"
#include "deploy/paths.h"
#include "deploy/sources/commands.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/rendering.h"
#include "host/standard_input.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace halab::deploy::compose {

namespace {

constexpr int includeDepthMax = 20; ///< Maximum depth of `extends` and `include` chains.

constexpr std::array<std::string_view, 4> defaultFileNames{
    "compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"};
constexpr std::array<std::string_view, 4> overrideNames{
    "compose.override.yaml", "compose.override.yml", "docker-compose.override.yml", "docker-compose.override.yaml"};

const yaml::Node* rootOf(DeploymentInput& input, const std::string& name)
{
    const auto& documents = documentsOf(input, name);
    return documents.empty() ? nullptr : documents.front().root.get();
}

/// Returns the `services` map of an input file, or nullptr if it is not a compose file.
const yaml::Node* servicesOf(DeploymentInput& input, const std::string& name)
{
    const auto file = input.files.find(name);
    if (file == input.files.end() || !(name.ends_with(".yml") || name.ends_with(".yaml") || name == standardInputName))
        return nullptr;
    // Check the text before parsing, because most files in a large folder are manifests.
    const std::string& text = file->second;
    const auto contains = [&](std::string_view part) { return text.contains(part); };
    const bool mayBeFlowStyle =
        (text.starts_with('{') || contains("\n{")) && contains("services") && !contains("apiVersion");
    if (!text.starts_with("services:") && !contains("\nservices:") && !mayBeFlowStyle)
        return nullptr;
    const auto* services = memberOf(rootOf(input, name), "services");
    const bool isMap = services != nullptr && services->kind == yaml::Node::Kind::Map;
    const auto isService = [](const yaml::Member& member) { return member.value.kind == yaml::Node::Kind::Map; };
    return isMap && std::ranges::any_of(services->members, isService) ? services : nullptr;
}

/// Returns true if every service has `image`, `build` or `extends`, so the file is not just an override.
bool isSelfContained(const yaml::Node& services)
{
    return std::ranges::all_of(services.members, [](const yaml::Member& service) {
        return memberOf(&service.value, "image") != nullptr || memberOf(&service.value, "build") != nullptr ||
            memberOf(&service.value, "extends") != nullptr;
    });
}

bool haveCommonKey(const yaml::Node& a, const yaml::Node& b)
{
    return std::ranges::any_of(
        a.members, [&](const yaml::Member& member) { return b.find(member.key.text()) != nullptr; });
}

/// Returns the files that are referenced by `extends` or `include` in the compose files `names`. Referenced files do
/// not form projects of their own.
std::set<std::string> findIncludedFiles(DeploymentInput& input, const std::vector<std::string>& names)
{
    std::set<std::string> out;
    for (const std::string& name : names) {
        const auto add = [&](const yaml::Node* path) {
            if (path != nullptr && path->kind == yaml::Node::Kind::Scalar)
                out.insert(resolvePath(folderOf(name), path->scalar));
        };
        for (const auto& [key, service] : servicesOf(input, name)->members)
            add(memberOf(memberOf(&service, "extends"), "file"));
        const auto* includes = memberOf(rootOf(input, name), "include");
        for (const auto& include : itemsOf(includes)) {
            const auto* path = include.kind == yaml::Node::Kind::Map ? memberOf(&include, "path") : &include;
            add(path);
            for (const auto& item : itemsOf(path))
                add(&item);
        }
    }
    return out;
}

/// Returns the files that Compose loads by default in `folder`, limited to those in `names`. COMPOSE_FILE in .env
/// selects the files if it is set. Otherwise they are the default file and its override file.
std::vector<std::string> mainFiles(
    DeploymentInput& input, const std::string& folder, const std::vector<std::string>& names)
{
    std::vector<std::string> out;
    const auto addIfPresent = [&](std::string_view name) {
        const auto path = resolvePath(folder, name);
        if (!std::ranges::contains(names, path))
            return false;
        out.push_back(path);
        return true;
    };
    if (const auto file = input.files.find(resolvePath(folder, ".env")); file != input.files.end()) {
        const auto variables = readEnvironmentFile(file->second, file->first);
        if (const auto composeFile = variables.find("COMPOSE_FILE"); composeFile != variables.end()) {
            for (const std::string& name : splitAt(composeFile->second.value, ':'))
                addIfPresent(name);
            return out;
        }
    }
    if (std::ranges::any_of(defaultFileNames, addIfPresent))
        for (const auto& overrideName : overrideNames)
            if (addIfPresent(overrideName))
                break;
    return out;
}

/// Returns the folder of the project that the file belongs to. An override file may lie below the file that it changes.
std::string findProjectFolder(DeploymentInput& input, const std::string& name, const std::vector<std::string>& names)
{
    const auto& services = *servicesOf(input, name);
    const auto isChanged = [&](const std::string& file) { return haveCommonKey(services, *servicesOf(input, file)); };
    for (std::string folder = folderOf(name); !isSelfContained(services); folder = folderOf(folder)) {
        if (std::ranges::any_of(mainFiles(input, folder, names), isChanged))
            return folder;
        if (folder == folderOf(folder))
            break;
    }
    return folderOf(name);
}

/// A `docker compose up` or `docker stack deploy` command in a script.
struct StartCommand {
    std::string folder;
    /// The compose files named on the command line. Empty if the command uses the default files in `folder`.
    std::vector<std::string> files;
    bool isInSwarm = false;
};

std::vector<StartCommand> findStartCommands(const DeploymentInput& input)
{
    std::vector<StartCommand> out;
    for (const shell::ShellCommand& command : findScriptCommands(input, "docker")) {
        const auto has = [&](std::string_view word) {
            return std::ranges::contains(command.words, word, &SourceValue::value);
        };
        const bool isInSwarm = has("stack") && has("deploy");
        if (!isInSwarm && !(has("up") && (has("compose") || command.words.front().value.ends_with("compose"))))
            continue;
        StartCommand start{.folder = command.folder, .files = {}, .isInSwarm = isInSwarm};
        for (const SourceValue& file : optionValues(command, {"-f", "--file", "-c", "--compose-file"}))
            start.files.push_back(findFileUpwards(input, command.folder, file.value));
        if (std::ranges::none_of(start.files, &std::string::empty))
            out.push_back(std::move(start));
    }
    return out;
}

/// Returns Yes if any script deploys the project to a Swarm, No if scripts only start it with Compose, and otherwise
/// Unknown.
Tristate isStartedInSwarm(const std::vector<StartCommand>& starts, const ComposeProject& project)
{
    const std::string& main = project.files.front();
    Tristate out = Tristate::Unknown;
    for (const StartCommand& start : starts) {
        const bool startsProject = start.files.empty() ? start.folder == project.folder &&
                std::ranges::find(defaultFileNames, fileNameOf(main)) != defaultFileNames.end()
                                                       : start.files.front() == main;
        if (startsProject && out != Tristate::Yes)
            out = start.isInSwarm ? Tristate::Yes : Tristate::No;
    }
    return out;
}

/// Returns true if an override file changes a service that may be a Prometheus or Alertmanager. `changes` is the
/// override's `services` map, and `files` are the compose files that it overrides.
bool changesServer(DeploymentInput& input, const yaml::Node& changes, const std::vector<std::string>& files)
{
    return std::ranges::any_of(changes.members, [&](const yaml::Member& member) {
        return mentionsServers(member.key.text()) || std::ranges::any_of(files, [&](const std::string& file) {
            const auto* service = memberOf(servicesOf(input, file), member.key.text());
            return mentionsServers(scalarOf(memberOf(service, "image"), file).value);
        });
    });
}

/// Groups the Compose files of one folder into projects. Each file in `candidates` either joins `mainProject` or
/// becomes a new project. Unused override files are skipped.
std::vector<ComposeProject> groupIntoProjects(
    DeploymentInput& input, ComposeProject mainProject, const std::vector<std::string>& candidates)
{
    const bool hasMain = !mainProject.files.empty();
    std::vector<ComposeProject> out;
    for (const std::string& name : candidates) {
        if (std::ranges::contains(mainProject.files, name))
            continue;
        const auto& services = *servicesOf(input, name);
        const auto sharesService = [&](const std::string& file) {
            return haveCommonKey(services, *servicesOf(input, file));
        };
        if (!std::ranges::any_of(mainProject.files, sharesService) &&
            memberOf(rootOf(input, name), otherMachineKey) == nullptr) {
            if (!mainProject.files.empty())
                mainProject.assumedFiles.push_back(name);
            mainProject.files.push_back(name);
        } else if (!isSelfContained(services) && input.individualFiles.contains(name)) {
            mainProject.files.push_back(name);
        } else if (isSelfContained(services) || !hasMain) {
            out.push_back({.folder = mainProject.folder,
                .site = mainProject.site + ", " + std::string(fileNameOf(name)),
                .files = {name}});
        } else if (changesServer(input, services, mainProject.files)) {
            input.deployment.gaps.push_back({.reason = Gap::Reason::Skipped,
                .location = locationOf(services, name),
                .text =
                    formatText(I18n::tr("These changes were not applied, because no file says that they are used. To "
                                        "apply them, list this file after %1 in COMPOSE_FILE in .env."),
                        {mainProject.files.front()})});
        }
    }
    if (!mainProject.files.empty())
        out.insert(out.begin(), std::move(mainProject));
    return out;
}

/// Collects the service definitions from a project's files and merges them by name.
class ServiceMerger {
public:
    explicit ServiceMerger(const ComposeContext& context, TopLevelElements& topLevel)
        : m_context(context)
        , m_topLevel(topLevel)
    {
    }

    void addFile(const std::string& name, int depth = 0)
    {
        if (!m_visitedFiles.insert(name).second)
            return;
        const auto* root = rootOf(*m_context.input, name);
        if (root == nullptr)
            addIncludeGap({.file = name});
        else
            m_context.input->usedFiles.insert(name);
        for (const auto& include : itemsOf(memberOf(root, "include"))) {
            const auto* path = include.kind == yaml::Node::Kind::Map ? memberOf(&include, "path") : &include;
            if (path != nullptr && path->kind == yaml::Node::Kind::Scalar && depth < includeDepthMax)
                addFile(resolvePath(folderOf(name), path->scalar), depth + 1);
            else
                addIncludeGap(locationOf(include, name));
            for (const auto& member : include.members)
                if (member.key.text() != "path")
                    m_topLevel.gaps.push_back(notEmulatedGap(member.key.scalar, locationOf(member.key, name)));
        }
        if (const auto variables = resolvePath(folderOf(name), ".env"); depth > 0 &&
            folderOf(name) != folderOf(m_context.projectFiles.front()) && m_context.input->files.contains(variables))
            m_topLevel.gaps.push_back(notEmulatedGap(variables, {.file = name}));
        const auto add = [&](std::string_view key, std::map<std::string, TopLevelElements::Entry>& entries) {
            if (const auto* section = memberOf(root, key))
                for (const auto& [entry, value] : section->members)
                    entries[std::string(entry.text())] = {.node = &value, .file = name};
        };
        add("volumes", m_topLevel.volumes);
        add("networks", m_topLevel.networks);
        add("configs", m_topLevel.configs);
        add("secrets", m_topLevel.secrets);
        if (const auto* services = memberOf(root, "services"))
            for (const auto& [key, service] : services->members)
                m_definitions.push_back({.name = std::string(key.text()), .node = &service, .file = name});
    }

    std::vector<ComposeService> read()
    {
        std::vector<ComposeService> out;
        for (const auto& [name, node, file] : m_definitions) {
            auto found = std::ranges::find(out, name, &ComposeService::name);
            if (found == out.end()) {
                found = out.emplace(out.end());
                found->name = name;
            }
            mergeDefinition(*node, file, *found, 0);
        }
        return out;
    }

private:
    /// The definition of a service in one file, before merging.
    struct Definition {
        std::string name;
        const yaml::Node* node;
        std::string file;
    };

    void addIncludeGap(SourceLocation location)
    {
        m_topLevel.gaps.push_back({.reason = Gap::Reason::Unknown,
            .location = std::move(location),
            .text =
                formatText(I18n::tr("These included services were not read. HA Lab follows single files that are at "
                                    "hand, %1 steps deep."),
                    {std::to_string(includeDepthMax)}),
            .impact = AlertingImpact::Delivery});
    }

    /// Merges the service definition `node` into `out`. If it has `extends`, the base service is merged first.
    void mergeDefinition(const yaml::Node& node, const std::string& file, ComposeService& out, int depth)
    {
        if (const auto* extends = memberOf(&node, "extends")) {
            const bool isName = extends->kind == yaml::Node::Kind::Scalar;
            const auto* name = isName ? extends : memberOf(extends, "service");
            const auto* path = memberOf(extends, "file");
            const std::string baseFile = path == nullptr ? file : resolvePath(folderOf(file), path->scalar);
            const auto* baseServices = memberOf(rootOf(*m_context.input, baseFile), "services");
            const auto* baseService = name == nullptr ? nullptr : memberOf(baseServices, name->scalar);
            if (baseService != nullptr && depth < includeDepthMax) {
                mergeDefinition(*baseService, baseFile, out, depth + 1);
                m_context.input->usedFiles.insert(baseFile);
            } else {
                out.gaps.push_back({.reason = Gap::Reason::Unknown,
                    .aspect = ServerAspect::All,
                    .location = locationOf(*extends, file),
                    .text = formatText(
                        I18n::tr("The service that it extends is not among the files, or more than %1 steps away."),
                        {std::to_string(includeDepthMax)})});
            }
        }
        readService(m_context, node, file, out);
    }

    const ComposeContext& m_context;
    TopLevelElements& m_topLevel;
    std::vector<Definition> m_definitions;
    std::set<std::string> m_visitedFiles;
};

} // namespace

std::vector<ComposeProject> findProjects(DeploymentInput& input)
{
    std::vector<std::string> names;
    for (const auto& [name, text] : input.files)
        if (servicesOf(input, name) != nullptr)
            names.push_back(name);
    const auto included = findIncludedFiles(input, names);
    std::set<std::string> layered; // files that a script merges with others
    const auto siteOf = [](const std::string& folder) { return "compose project " + (folder.empty() ? "." : folder); };
    const auto starts = names.empty() ? std::vector<StartCommand>() : findStartCommands(input);
    std::vector<ComposeProject> out;
    for (const StartCommand& start : starts) {
        if (start.files.size() < 2 || std::ranges::contains(out, start.files, &ComposeProject::files))
            continue;
        const std::string folder = folderOf(start.files.front());
        out.push_back({.folder = folder,
            .site = siteOf(folder) + ", " + joined(start.files, " + ", fileNameOf),
            .files = start.files});
        layered.insert(start.files.begin(), start.files.end());
    }
    for (const StartCommand& start : starts) // a file that a script also starts alone keeps its own project
        if (start.files.size() < 2)
            for (const std::string& name : start.files.empty() ? mainFiles(input, start.folder, names) : start.files)
                layered.erase(name);
    for (const std::string& name : names) // COMPOSE_FILE may add files of other folders
        if (const auto main = mainFiles(input, folderOf(name), names); main.size() > 1 && main.front() == name)
            for (const std::string& added : main)
                if (folderOf(added) != folderOf(name))
                    layered.insert(added);
    std::map<std::string, std::vector<std::string>> folders;
    for (const std::string& name : names)
        if (!layered.contains(name))
            folders[findProjectFolder(input, name, names)].push_back(name);
    for (auto& [folder, candidates] : folders) {
        auto available = candidates;
        std::ranges::copy_if(layered, std::back_inserter(available),
            [&here = folder](const std::string& name) { return folderOf(name) != here; });
        const auto main = mainFiles(input, folder, available);
        std::erase_if(candidates, [&](const std::string& name) { return included.contains(name); });
        std::ranges::move(
            groupIntoProjects(input, {.folder = folder, .site = siteOf(folder), .files = main}, candidates),
            std::back_inserter(out));
    }
    for (ComposeProject& project : out)
        project.isInSwarm = isStartedInSwarm(starts, project);
    return out;
}

std::vector<ComposeService> readServices(DeploymentInput& input, const ComposeProject& project,
    const VariableMap& variables, TopLevelElements& topLevel, std::set<std::string>* referencedVariables)
{
    const ComposeContext context{.input = &input,
        .topLevel = &topLevel,
        .variables = &variables,
        .referencedVariables = referencedVariables,
        .site = project.site,
        .projectFiles = project.files};
    ServiceMerger reader(context, topLevel);
    for (const std::string& file : project.files)
        reader.addFile(file);
    return reader.read();
}

} // namespace halab::deploy::compose
