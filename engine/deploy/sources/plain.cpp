// Reads standalone configurations: a folder with a prometheus.yml, its rules or an alertmanager.yml. The servers'
// flags, replica counts and host names are unknown.

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/container.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/readers.h"
#include "deploy/yaml_values.h"

#include <algorithm>

namespace halab::deploy {

namespace {

Kind kindOfConfiguration(const yaml::Node* root)
{
    if (memberOf(root, "route") != nullptr && memberOf(root, "receivers") != nullptr)
        return Kind::Alertmanager;
    const bool isPrometheus = memberOf(root, "scrape_configs") != nullptr || memberOf(root, "rule_files") != nullptr ||
        memberOf(memberOf(root, "alerting"), "alertmanagers") != nullptr;
    return isPrometheus && memberOf(root, "apiVersion") == nullptr ? Kind::Prometheus : Kind::Other;
}

bool mayBeConfiguration(const std::string& name, const std::string& text)
{
    if (!name.ends_with(".yml") && !name.ends_with(".yaml"))
        return false;
    return text.find("scrape_configs") != std::string::npos || text.find("rule_files") != std::string::npos ||
        text.find("alertmanagers") != std::string::npos || text.find("receivers") != std::string::npos;
}

std::string_view programOf(Kind kind) { return kind == Kind::Prometheus ? "prometheus" : "alertmanager"; }

/// Derives a server name from its configuration path: "prometheus-1" for "prometheus-1.yml" or
/// "prometheus-1/prometheus.yml", "prometheus on mon1" for "mon1/etc/prometheus/prometheus.yml". The folder is only
/// used if there are several servers of that kind.
std::string nameOf(const std::string& file, std::string_view program, bool isOnly)
{
    const auto last = fileNameOf(file);
    std::string stem(last.substr(0, last.rfind('.')));
    if (stem != program && stem != "config")
        return stem;
    const std::string folder = isOnly ? std::string() : namedFolder(folderOf(file));
    if (folder.empty())
        return std::string(program);
    const std::string own(fileNameOf(folder));
    return folder == folderOf(file) ? own : std::string(program) + " on " + own;
}

/// Uses `file` as the content of same-named, unresolved mounts of servers defined in its folder. Returns true if there
/// was one. Compose files often mount the host's "/etc/prometheus/prometheus.yml", and the file to copy there is stored
/// next to them.
bool isMountedElsewhere(Reading& reading, const std::string& file, Kind kind)
{
    const std::string* site = nullptr;
    for (Server& server : reading.deployment.servers) {
        if (server.kind != kind || folderOf(server.place.file) != folderOf(file) ||
            (site != nullptr && *site != server.site))
            continue;
        const auto mounted = std::ranges::find_if(server.files,
            [&](const File& one) { return !one.document.known && fileNameOf(one.path) == fileNameOf(file); });
        if (mounted == server.files.end())
            continue;
        site = &server.site;
        server.gaps.push_back(assumedCopy(mounted->path, file, mounted->mount));
        mounted->document = documentOf(reading, file);
        mounted->isMountedAlone = true;
    }
    return site != nullptr;
}

/// Marks rule files as unknown rather than missing if a file of that name exists elsewhere in the input. An image build
/// or an installer may put them in place.
void addRulesElsewhere(const std::set<std::string_view>& lastNames, const yaml::Node* configuration,
    const std::string& home, Server& server)
{
    for (const auto& rule : itemsOf(memberOf(configuration, "rule_files"))) {
        const std::string path = pathFrom(home, rule.scalar);
        if (server.file(path) != nullptr || !lastNames.contains(fileNameOf(rule.scalar)))
            continue;
        Document unknown;
        unknown.known = false;
        server.files.push_back({.path = path, .document = std::move(unknown), .isMountedAlone = false, .mount = {}});
    }
}

/// Adds a server for the configuration `file`. `remainingBytes` is the file size budget shared by all such servers,
/// because a folder may hold many configurations.
void addServer(Reading& reading, const std::string& file, Kind kind, bool isOnly,
    const std::set<std::string_view>& lastNames, std::size_t& left)
{
    const std::string folder = folderOf(file);
    const std::string_view program = programOf(kind);
    const std::string home = "/etc/" + std::string(program);
    Server server;
    server.kind = kind;
    server.name = nameOf(file, program, isOnly);
    if (reading.deployment.server(server.name) != nullptr && !folder.empty())
        server.name = std::string(program) + " on " + std::string(fileNameOf(folder));
    if (reading.deployment.server(server.name) != nullptr)
        server.name = file;
    server.place = {.file = file};
    server.flags.push_back(
        {.name = "config.file", .value = {.value = pathFrom(home, fileNameOf(file)), .place = server.place}});
    server.gaps.push_back({.why = Gap::Why::Unknown,
        .aspect = Aspect::Flags,
        .place = server.place,
        .text = Words::tr("Only the configuration was read. Nothing that was read says how it is started, or by which "
                          "names others reach it.")});
    server.areFlagsKnown = false;
    server.isEnvironmentKnown = false;
    server.areFilesKnown = false;
    server.areNamesKnown = false;
    server.site = "configurations";
    Document unknown;
    unknown.known = false;
    bool areAllThere = !reading.alone.contains(file);
    for (auto it = reading.files.lower_bound(folder); it != reading.files.end(); ++it) {
        if (!it->first.starts_with(folder))
            break;
        const std::size_t bytes = it->second.size() + sizeof(File);
        const bool isItself = it->first == file;
        areAllThere = areAllThere && (bytes <= left || isItself);
        if (bytes > left && !isItself)
            continue;
        left -= std::min(bytes, left);
        if (const auto name = below(folder, it->first); !name.empty())
            server.files.push_back({.path = pathFrom(home, name),
                .document = documentOf(reading, it->first),
                .isMountedAlone = false,
                .mount = {}});
    }
    for (const std::string& name : reading.unread)
        if (const auto path = below(folder, name); !path.empty())
            server.files.push_back(
                {.path = pathFrom(home, path), .document = unknown, .isMountedAlone = false, .mount = {}});
    if (!areAllThere && !reading.alone.contains(file))
        server.gaps.push_back({.why = Gap::Why::CutOff,
            .place = server.place,
            .text = Words::tr(
                "Not all files beside it were read. HA Lab reads 64 MiB for all such configurations together.")});
    if (!areAllThere)
        server.files.push_back({.path = home, .document = unknown, .isMountedAlone = false, .mount = {}});
    addRulesElsewhere(lastNames, documentsOf(reading, file).front().root.get(), home, server);
    addUncounted(reading.deployment, server);
    reading.deployment.servers.push_back(std::move(server));
}

} // namespace

void readPlain(Reading& reading)
{
    std::vector<std::pair<std::string, Kind>> found;
    for (const auto& [name, text] : reading.files) {
        if (reading.used.contains(name) || !mayBeConfiguration(name, text))
            continue;
        const auto& all = documentsOf(reading, name);
        const Kind kind = all.empty() ? Kind::Other : kindOfConfiguration(all.front().root.get());
        if (kind != Kind::Other && !isMountedElsewhere(reading, name, kind))
            found.emplace_back(name, kind);
        else if (kind != Kind::Other)
            reading.used.insert(name);
    }
    std::set<std::string_view> lastNames;
    for (const auto& [name, text] : reading.files)
        if (!found.empty())
            lastNames.insert(fileNameOf(name));
    std::size_t left = 64 * 1024 * 1024;
    const auto countOf = [&](Kind kind) {
        return std::ranges::count(found, kind, &std::pair<std::string, Kind>::second);
    };
    const bool isOnePrometheus = countOf(Kind::Prometheus) == 1, isOneAlertmanager = countOf(Kind::Alertmanager) == 1;
    for (const auto& [name, kind] : found) {
        reading.used.insert(name);
        addServer(reading, name, kind, kind == Kind::Prometheus ? isOnePrometheus : isOneAlertmanager, lastNames, left);
    }
    if (!found.empty())
        reading.deployment.sitesWithOtherNames.emplace_back("configurations");
}

} // namespace halab::deploy
