#include "deploy/sources/compose/project.h"

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/commands.h"
#include "deploy/sources/other_tools.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

namespace halab::deploy::compose {

namespace {

constexpr int extendsMax = 20; ///< Maximum depth of `extends` and `include` chains.

constexpr std::array<std::string_view, 4> usualNames{
    "compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"};
constexpr std::array<std::string_view, 4> overrideNames{
    "compose.override.yaml", "compose.override.yml", "docker-compose.override.yml", "docker-compose.override.yaml"};

const yaml::Node* rootOf(Reading& reading, const std::string& name)
{
    const auto& all = documentsOf(reading, name);
    return all.empty() ? nullptr : all.front().root.get();
}

/// Returns the `services` map of an input file, or nullptr if it is not a compose file.
const yaml::Node* servicesOf(Reading& reading, const std::string& name)
{
    const auto file = reading.files.find(name);
    if (file == reading.files.end() || !(name.ends_with(".yml") || name.ends_with(".yaml")))
        return nullptr;
    // Check the text before parsing, because most files in a large folder are manifests.
    if (!file->second.starts_with("services:") && file->second.find("\nservices:") == std::string::npos)
        return nullptr;
    const auto* services = memberOf(rootOf(reading, name), "services");
    const bool isMap = services != nullptr && services->kind == yaml::Node::Kind::Map;
    const auto isService = [](const yaml::Member& one) { return one.value.kind == yaml::Node::Kind::Map; };
    return isMap && std::ranges::any_of(services->members, isService) ? services : nullptr;
}

/// Returns true if every service has `image`, `build` or `extends`, so the file is not just an override.
bool isWhole(const yaml::Node& services)
{
    return std::ranges::all_of(services.members, [](const yaml::Member& service) {
        return memberOf(&service.value, "image") != nullptr || memberOf(&service.value, "build") != nullptr ||
            memberOf(&service.value, "extends") != nullptr;
    });
}

bool haveCommon(const yaml::Node& a, const yaml::Node& b)
{
    return std::ranges::any_of(a.members, [&](const yaml::Member& one) { return b.find(one.key.text()) != nullptr; });
}

/// Returns the files that the compose files `names` refer to with `extends` or `include`. They are not separate
/// projects.
std::set<std::string> takenIn(Reading& reading, const std::vector<std::string>& names)
{
    std::set<std::string> out;
    for (const std::string& name : names) {
        const auto add = [&](const yaml::Node* path) {
            if (path != nullptr && path->kind == yaml::Node::Kind::Scalar)
                out.insert(pathFrom(folderOf(name), path->scalar));
        };
        for (const auto& [key, service] : servicesOf(reading, name)->members)
            add(memberOf(memberOf(&service, "extends"), "file"));
        const auto* includes = memberOf(rootOf(reading, name), "include");
        for (const auto& include : itemsOf(includes)) {
            const auto* path = include.kind == yaml::Node::Kind::Map ? memberOf(&include, "path") : &include;
            add(path);
            for (const auto& one : itemsOf(path))
                add(&one);
        }
    }
    return out;
}

/// Returns those of `names` that Compose loads by default in `folder`: COMPOSE_FILE from .env, or else the default file
/// and its override.
std::vector<std::string> mainFiles(Reading& reading, const std::string& folder, const std::vector<std::string>& names)
{
    std::vector<std::string> out;
    const auto take = [&](std::string_view name) {
        const auto path = pathFrom(folder, name);
        if (std::ranges::find(names, path) == names.end())
            return false;
        out.push_back(path);
        return true;
    };
    if (const auto file = reading.files.find(pathFrom(folder, ".env")); file != reading.files.end()) {
        const auto variables = readEnvironmentFile(file->second, file->first);
        if (const auto given = variables.find("COMPOSE_FILE"); given != variables.end()) {
            for (std::string_view rest = given->second.value; !rest.empty();) {
                const auto name = rest.substr(0, rest.find(':'));
                rest.remove_prefix(std::min(name.size() + 1, rest.size()));
                take(name);
            }
            return out;
        }
    }
    if (std::ranges::any_of(usualNames, take))
        std::ranges::any_of(overrideNames, take);
    return out;
}

/// A `docker compose up` or `docker stack deploy` command in a script.
struct Start {
    std::string folder;
    /// Empty if the command uses the default files of `folder`.
    std::vector<std::string> files;
    bool isInSwarm = false;
};

std::vector<Start> startsOf(const Reading& reading)
{
    std::vector<Start> out;
    for (const shell::Command& command : commandsOf(reading, "docker")) {
        const auto has = [&](std::string_view word) {
            return std::ranges::any_of(command.words, [&](const Text& one) { return one.value == word; });
        };
        const bool isInSwarm = has("stack") && has("deploy");
        if (!isInSwarm && !(has("up") && (has("compose") || command.words.front().value.ends_with("compose"))))
            continue;
        Start start{.folder = command.folder, .files = {}, .isInSwarm = isInSwarm};
        for (const Text& file : optionsOf(command, {"-f", "--file", "-c", "--compose-file"}))
            start.files.push_back(fileNear(reading, command.folder, file.value));
        if (std::ranges::none_of(start.files, &std::string::empty))
            out.push_back(std::move(start));
    }
    return out;
}

/// Returns Yes if any script deploys the project to a Swarm, No if scripts only start it with Compose, and otherwise
/// Unknown.
Answer isStartedInSwarm(const std::vector<Start>& starts, const Project& project)
{
    const std::string& main = project.files.front();
    Answer out = Answer::Unknown;
    for (const Start& start : starts) {
        const bool isIts = start.files.empty()
            ? start.folder == project.folder && std::ranges::find(usualNames, fileNameOf(main)) != usualNames.end()
            : start.files.front() == main;
        if (isIts && out != Answer::Yes)
            out = start.isInSwarm ? Answer::Yes : Answer::No;
    }
    return out;
}

/// Returns true if the override `changes` affects a service of `files` that may be a Prometheus or Alertmanager.
bool changesServer(Reading& reading, const yaml::Node& changes, const std::vector<std::string>& files)
{
    return std::ranges::any_of(changes.members, [&](const yaml::Member& one) {
        return speaksOfServers(one.key.text()) || std::ranges::any_of(files, [&](const std::string& file) {
            const auto* service = memberOf(servicesOf(reading, file), one.key.text());
            return speaksOfServers(textOf(memberOf(service, "image"), file).value);
        });
    });
}

/// Returns the projects of one folder, adding each of `candidates` to `mainProject` or to a new project. Unused
/// override files are skipped.
std::vector<Project> projectsOf(Reading& reading, Project first, const std::vector<std::string>& all)
{
    const bool hasMain = !first.files.empty();
    std::vector<Project> out;
    for (const std::string& name : all) {
        if (std::ranges::find(first.files, name) != first.files.end())
            continue;
        const auto& services = *servicesOf(reading, name);
        const auto hasSame = [&](const std::string& file) { return haveCommon(services, *servicesOf(reading, file)); };
        if (!std::ranges::any_of(first.files, hasSame)) {
            if (!first.files.empty())
                first.guessed.push_back(name);
            first.files.push_back(name);
        } else if (!isWhole(services) && reading.alone.contains(name)) {
            first.files.push_back(name);
        } else if (isWhole(services) || !hasMain) {
            out.push_back(
                {.folder = first.folder, .site = first.site + ", " + std::string(fileNameOf(name)), .files = {name}});
        } else if (changesServer(reading, services, first.files)) {
            reading.deployment.gaps.push_back({.why = Gap::Why::PassedOver,
                .place = {.file = name},
                .text = filled(Words::tr("These changes were not applied, because no file says that they are used. To "
                                         "apply them, name this file together with %1."),
                    {first.files.front()})});
        }
    }
    if (!first.files.empty())
        out.insert(out.begin(), std::move(first));
    return out;
}

/// Collects the service definitions from a project's files and merges them by name.
class ServicesReader {
public:
    explicit ServicesReader(const Context& context, Shared& shared)
        : m_context(context)
        , m_shared(shared)
    {
    }

    void file(const std::string& name, int depth = 0)
    {
        if (!m_files.insert(name).second)
            return;
        const auto* root = rootOf(*m_context.reading, name);
        if (root == nullptr)
            noteNotIncluded({.file = name});
        else
            m_context.reading->used.insert(name);
        for (const auto& include : itemsOf(memberOf(root, "include"))) {
            const auto* path = include.kind == yaml::Node::Kind::Map ? memberOf(&include, "path") : &include;
            if (path != nullptr && path->kind == yaml::Node::Kind::Scalar && depth < extendsMax)
                file(pathFrom(folderOf(name), path->scalar), depth + 1);
            else
                noteNotIncluded(placeOf(include, name));
        }
        const auto add = [&](std::string_view key, std::map<std::string, Shared::Entry>& entries) {
            if (const auto* all = memberOf(root, key))
                for (const auto& [entry, value] : all->members)
                    entries[std::string(entry.text())] = {.node = &value, .file = name};
        };
        add("volumes", m_shared.volumes);
        add("networks", m_shared.networks);
        add("configs", m_shared.configs);
        add("secrets", m_shared.secrets);
        if (const auto* services = memberOf(root, "services"))
            for (const auto& [key, service] : services->members)
                m_parts.emplace_back(key.text(), &service, name);
    }

    std::vector<Service> read()
    {
        std::vector<Service> out;
        for (const auto& [name, node, file] : m_parts) {
            auto found = std::ranges::find(out, name, &Service::name);
            if (found == out.end()) {
                found = out.emplace(out.end());
                found->name = name;
            }
            service(*node, file, *found, 0);
        }
        return out;
    }

private:
    /// The definition of a service in one file, before merging.
    struct Part {
        Part(std::string_view itsName, const yaml::Node* itsNode, std::string itsFile)
            : name(itsName)
            , node(itsNode)
            , file(std::move(itsFile))
        {
        }
        std::string name;
        const yaml::Node* node;
        std::string file;
    };

    void noteNotIncluded(Place place)
    {
        m_shared.gaps.push_back({.why = Gap::Why::Unknown,
            .place = std::move(place),
            .text = filled(Words::tr("These included services were not read. HA Lab follows single files that are at "
                                     "hand, %1 steps deep."),
                {std::to_string(extendsMax)})});
    }

    /// Merges the definition `node` into `out`, after the services that it extends.
    void service(const yaml::Node& node, const std::string& file, Service& out, int depth)
    {
        if (const auto* extends = memberOf(&node, "extends")) {
            const bool isName = extends->kind == yaml::Node::Kind::Scalar;
            const auto* name = isName ? extends : memberOf(extends, "service");
            const auto* path = memberOf(extends, "file");
            const std::string from = path == nullptr ? file : pathFrom(folderOf(file), path->scalar);
            const auto* base = memberOf(rootOf(*m_context.reading, from), "services");
            const auto* one = name == nullptr ? nullptr : memberOf(base, name->scalar);
            if (one != nullptr && depth < extendsMax) {
                service(*one, from, out, depth + 1);
                m_context.reading->used.insert(from);
            } else {
                out.gaps.push_back({.why = Gap::Why::Unknown,
                    .aspect = Aspect::All,
                    .place = placeOf(*extends, file),
                    .text = filled(
                        Words::tr("The service that it extends is not among the files, or more than %1 steps away."),
                        {std::to_string(extendsMax)})});
            }
        }
        readService(m_context, node, file, out);
    }

    const Context& m_context;
    Shared& m_shared;
    std::vector<Part> m_parts;
    std::set<std::string> m_files;
};

} // namespace

std::vector<Project> findProjects(Reading& reading)
{
    std::vector<std::string> names;
    for (const auto& [name, text] : reading.files)
        if (servicesOf(reading, name) != nullptr)
            names.push_back(name);
    const auto taken = takenIn(reading, names);
    std::set<std::string> layered; // files that a script merges with others
    const auto siteOf = [](const std::string& folder) { return "compose project " + (folder.empty() ? "." : folder); };
    const auto starts = names.empty() ? std::vector<Start>() : startsOf(reading);
    std::vector<Project> out;
    for (const Start& start : starts) {
        if (start.files.size() < 2 || std::ranges::find(out, start.files, &Project::files) != out.end())
            continue;
        const std::string folder = folderOf(start.files.front());
        out.push_back({.folder = folder,
            .site = siteOf(folder) + ", " + joined(start.files, " + ", fileNameOf),
            .files = start.files});
        layered.insert(start.files.begin(), start.files.end());
    }
    for (const Start& start : starts) // unless a script also starts them on their own
        if (start.files.size() < 2)
            for (const std::string& name : start.files.empty() ? mainFiles(reading, start.folder, names) : start.files)
                layered.erase(name);
    std::map<std::string, std::vector<std::string>> folders;
    for (const std::string& name : names)
        if (!layered.contains(name))
            folders[folderOf(name)].push_back(name);
    for (auto& [folder, all] : folders) {
        const auto main = mainFiles(reading, folder, all);
        std::erase_if(all, [&](const std::string& name) { return taken.contains(name); });
        std::ranges::move(projectsOf(reading, {.folder = folder, .site = siteOf(folder), .files = main}, all),
            std::back_inserter(out));
    }
    for (Project& project : out)
        project.isInSwarm = isStartedInSwarm(starts, project);
    return out;
}

std::vector<Service> readServices(
    Reading& reading, const Project& project, const Variables& variables, Shared& shared, std::set<std::string>* used)
{
    const Context context{
        .reading = &reading, .shared = &shared, .variables = &variables, .used = used, .site = project.site};
    ServicesReader reader(context, shared);
    for (const std::string& file : project.files)
        reader.file(file);
    return reader.read();
}

} // namespace halab::deploy::compose
