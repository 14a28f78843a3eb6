#include "deploy/deployment.h"

#include <algorithm>

namespace halab::deploy {

const Text* Server::flag(std::string_view flagName) const
{
    const auto given = flagsNamed(flagName);
    return given.empty() ? nullptr : given.back();
}

std::vector<const Text*> Server::flagsNamed(std::string_view flagName) const
{
    std::vector<const Text*> out;
    for (const Flag& one : flags)
        if (one.name == flagName)
            out.push_back(&one.value);
    return out;
}

const alertmanager::Traits& Server::alertmanagerRelease() const
{
    return version && version->major == 0 ? alertmanager::closestRelease(version->minor)
                                          : alertmanager::newestRelease();
}

void Server::placeAsWritten()
{
    const auto zone = environment.find(zoneVariable);
    placement = {.machine = machine, .zone = zone != environment.end() && zone->second.known ? zone->second.value : ""};
}

const File* Server::file(std::string_view path) const
{
    const auto found = std::ranges::find(files, path, &File::path);
    return found == files.end() ? nullptr : &*found;
}

std::vector<const Server*> Deployment::ofKind(Kind kind) const
{
    std::vector<const Server*> out;
    for (const Server& server : servers)
        if (server.kind == kind)
            out.push_back(&server);
    return out;
}

const Server* Deployment::server(std::string_view name) const
{
    const auto found = std::ranges::find(servers, name, &Server::name);
    return found == servers.end() ? nullptr : &*found;
}

bool Deployment::mayBeElsewhere(std::string_view site, std::string_view name) const
{
    const auto isDecided = [&](const Domain& domain) {
        if (domain.site != site)
            return false;
        const std::string ending = domain.name.empty() ? "" : "." + domain.name;
        if (!name.ends_with(ending))
            return false;
        const auto own = name.substr(0, name.size() - ending.size());
        const auto letters = own.find_last_not_of("0123456789");
        const bool isNumbered = letters != std::string_view::npos && letters + 1 < own.size() && own[letters] == '-';
        return own.find('.') == std::string_view::npos && (isNumbered || !domain.isOfPods);
    };
    return std::ranges::find(sitesWithOtherNames, site) != sitesWithOtherNames.end() &&
        std::ranges::none_of(domains, isDecided);
}

} // namespace halab::deploy
