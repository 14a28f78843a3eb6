// Records gaps for input files that could not be read, or that contain placeholders.

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/placeholders.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/source.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace unread_files {

/// Returns true if the file name suggests that the file describes how a server is started, or its environment.
bool mayDescribe(std::string_view path)
{
    constexpr std::array<std::string_view, 10> endings{
        ".yml", ".yaml", ".env", ".sh", ".service", ".conf", ".container", ".network", ".volume", "Dockerfile"};
    return std::ranges::any_of(endings, [&](std::string_view ending) { return path.ends_with(ending); }) ||
        fileNameOf(path).starts_with(".env") || path.find("etc/") != std::string_view::npos;
}

/// Returns true if `path` is next to the file that defines `server`, or in the same machine's folder tree.
bool isNear(const std::string& path, const Server& server)
{
    return namedFolder(folderOf(path)) == namedFolder(folderOf(server.place.file)) ||
        (server.place.file.find("etc/") != std::string::npos &&
            path.starts_with(server.place.file.substr(0, server.place.file.find("etc/") + 4)));
}

/// Returns true if a server loads this file and already has a gap for it. Such a file does not affect how the server is
/// started.
bool isReadByServer(const Deployment& deployment, const std::string& path)
{
    return std::ranges::any_of(deployment.servers, [&](const Server& server) {
        const auto isOwn = [](const Gap& gap) { return gap.why == Gap::Why::Unreadable && gap.aspect != Aspect::All; };
        return std::ranges::any_of(server.gaps, isOwn) && std::ranges::any_of(server.files, [&](const File& file) {
            return !file.document.root && fileNameOf(file.path) == fileNameOf(path);
        });
    });
}

/// Adds a gap for an unreadable file to the servers that it may affect, or else to the deployment.
void add(Deployment& deployment, const Place& place, const std::string& text)
{
    const bool mayMatter = mayDescribe(place.file) && !isReadByServer(deployment, place.file);
    Gap gap{.why = Gap::Why::Unreadable, .aspect = Aspect::All, .place = place, .text = text};
    for (Server& server : deployment.servers)
        if (server.kind != Kind::Other && mayMatter && isNear(place.file, server))
            server.gaps.push_back(gap);
    gap.aspect = Aspect::Other;
    const auto isSaid = [&](const Gap& one) { return one.why == gap.why && one.place.file == place.file; };
    const auto saysIt = [&](const Server& server) { return std::ranges::any_of(server.gaps, isSaid); };
    if (std::ranges::none_of(deployment.servers, saysIt) && std::ranges::none_of(deployment.gaps, isSaid))
        deployment.gaps.push_back(std::move(gap));
}

/// Adds `gaps` to `server`, skipping locations for which it already has a gap.
void addNew(Server& server, const std::vector<Gap>& gaps)
{
    for (const Gap& gap : gaps)
        if (std::ranges::find(server.gaps, gap.place, &Gap::place) == server.gaps.end())
            server.gaps.push_back(gap);
}

/// Adds gaps for the placeholders in compose services to the servers that these services define.
void searchServices(const Document& document, const yaml::Node& services, const std::vector<Server*>& beside)
{
    for (const auto& member : services.members) {
        const Document service{.text = {}, .place = document.place, .root = {document.root, &member.value}};
        for (Server* server : beside)
            if (std::ranges::find(server->names, member.key.text()) != server->names.end() ||
                server->name.starts_with(member.key.scalar + "-"))
                addNew(*server, placeholdersIn(service, FileRole::ComposeService));
    }
}

/// Adds gaps for the placeholders in a manifest or Helm values to the servers that the document defines or may affect.
void searchManifest(const Document& document, const std::vector<Server*>& beside)
{
    const auto gaps = placeholdersIn(document, FileRole::Manifest);
    const Text kind = textOf(memberOf(document.root.get(), "kind"), {});
    const bool isAround = !kind.known || kind.value == "Service" || kind.value == "PodDisruptionBudget";
    const auto lastLine = document.place.line + std::ranges::count(document.text, '\n');
    const bool namesOne = std::ranges::any_of(beside, [&](const Server* server) {
        return document.text.find(server->name.substr(0, server->name.find('-'))) != std::string::npos;
    });
    for (Server* server : beside) {
        const Place& place = server->place;
        const bool hasIt =
            place.file == document.place.file && place.line >= document.place.line && place.line < lastLine;
        if (hasIt || kind.value == "NetworkPolicy" || (isAround && namesOne))
            addNew(*server, gaps);
    }
}

/// Adds gaps for placeholders in all compose files, manifests and Helm values.
void notePlaceholders(Reading& reading)
{
    for (const auto& entry : reading.documents) {
        std::vector<Server*> beside;
        for (Server& server : reading.deployment.servers)
            if (server.kind != Kind::Other && isNear(entry.first, server))
                beside.push_back(&server);
        if (beside.empty())
            continue;
        const auto isOfKubernetes = [&](const Document& document) { // a manifest, or the values of a chart
            return memberOf(document.root.get(), "apiVersion") != nullptr ||
                std::ranges::any_of(reading.deployment.resources,
                    [&](const Resource& one) { return one.isKubernetes && one.place.file == entry.first; });
        };
        for (const Document& document : entry.second) {
            if (const auto* services = memberOf(document.root.get(), "services"))
                searchServices(document, *services, beside);
            else if (isOfKubernetes(document))
                searchManifest(document, beside);
        }
    }
}

} // namespace unread_files

void noteUnread(Reading& reading)
{
    constexpr std::size_t namedMax = 100;
    unread_files::notePlaceholders(reading);
    std::size_t count = 0;
    for (const Error& error : reading.errors)
        if (++count <= namedMax)
            unread_files::add(reading.deployment, {.file = error.file, .line = error.line, .column = error.column},
                filled(Words::tr("This file could not be read: %1."), {error.message}));
    for (const std::string& name : reading.unread) {
        // A link to a folder has no extension. Neither do TSDB files, but these contain digits or are called "index".
        const auto last = fileNameOf(name);
        const bool mayBeFolder = last.find_first_of(".0123456789") == std::string_view::npos && last != "index";
        if ((unread_files::mayDescribe(name) || mayBeFolder) && ++count <= namedMax)
            unread_files::add(reading.deployment, {.file = name},
                Words::tr("This file was not read. It is protected, binary, larger than 16 MiB, or behind a link that "
                          "leads out of the folder."));
    }
    if (count > namedMax)
        reading.deployment.gaps.push_back({.why = Gap::Why::CutOff,
            .aspect = Aspect::All,
            .place = {},
            .text = filled(Words::tr("Further files that were not read: %1."), {std::to_string(count - namedMax)})});
}

} // namespace halab::deploy
