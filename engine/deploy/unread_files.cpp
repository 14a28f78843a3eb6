// Files that are there and could not be read, as gaps of the deployment.

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/source.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace unread_files {

/// By its name: it may say how a server is started, or what is around it.
bool mayDescribe(std::string_view path)
{
    constexpr std::array<std::string_view, 10> endings{
        ".yml", ".yaml", ".env", ".sh", ".service", ".conf", ".container", ".network", ".volume", "Dockerfile"};
    return std::ranges::any_of(endings, [&](std::string_view ending) { return path.ends_with(ending); }) ||
        fileNameOf(path).starts_with(".env") || path.find("etc/") != std::string_view::npos;
}

/// Whether a file lies beside the one that describes a server, or in the folders of the same machine.
bool isNear(const std::string& path, const Server& server)
{
    return namedFolder(folderOf(path)) == namedFolder(folderOf(server.place.file)) ||
        (server.place.file.find("etc/") != std::string::npos &&
            path.starts_with(server.place.file.substr(0, server.place.file.find("etc/") + 4)));
}

/// A file that a server needs, and has a gap for, says nothing about its start.
bool isReadByServer(const Deployment& deployment, const std::string& path)
{
    return std::ranges::any_of(deployment.servers, [&](const Server& server) {
        const auto isOwn = [](const Gap& gap) { return gap.why == Gap::Why::Unreadable && gap.aspect != Aspect::All; };
        return std::ranges::any_of(server.gaps, isOwn) && std::ranges::any_of(server.files, [&](const File& file) {
            return !file.document.root && fileNameOf(file.path) == fileNameOf(path);
        });
    });
}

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

} // namespace unread_files

void noteUnread(Reading& reading)
{
    constexpr std::size_t namedMax = 100;
    std::size_t count = 0;
    for (const Error& error : reading.errors)
        if (++count <= namedMax)
            unread_files::add(reading.deployment, {.file = error.file, .line = error.line, .column = error.column},
                filled(Words::tr("This file could not be read: %1."), {error.message}));
    for (const std::string& name : reading.unread) {
        // A link to a folder has no ending; the blocks of a database have digits or no dot either.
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
