#include "deploy/deployment.h"

#include "base/yaml_access.h"

#include <algorithm>

namespace halab::deploy {

const SourceValue* DeployedServer::flag(std::string_view flagName) const
{
    const auto values = flagsNamed(flagName);
    return values.empty() ? nullptr : values.back();
}

std::vector<const SourceValue*> DeployedServer::flagsNamed(std::string_view flagName) const
{
    std::vector<const SourceValue*> out;
    for (const ServerFlag& entry : flags)
        if (entry.name == flagName)
            out.push_back(&entry.value);
    return out;
}

const alertmanager::Traits& DeployedServer::alertmanagerRelease() const
{
    return version && version->major == 0 ? alertmanager::closestRelease(version->minor)
                                          : alertmanager::newestRelease();
}

void DeployedServer::setPlacementFromFiles()
{
    const auto zone = environment.find(zoneVariable);
    placement = {.machine = machine, .zone = zone != environment.end() && zone->second.known ? zone->second.value : ""};
}

const ServerFile* DeployedServer::file(std::string_view path) const
{
    const auto found = std::ranges::find(files, path, &ServerFile::path);
    return found == files.end() ? nullptr : &*found;
}

std::vector<const DeployedServer*> Deployment::serversOfKind(ServerKind kind) const
{
    std::vector<const DeployedServer*> out;
    for (const DeployedServer& server : servers)
        if (server.kind == kind)
            out.push_back(&server);
    return out;
}

const DeployedServer* Deployment::server(std::string_view name) const
{
    const auto found = std::ranges::find(servers, name, &DeployedServer::name);
    return found == servers.end() ? nullptr : &*found;
}

bool Deployment::mayResolveExternally(std::string_view site, std::string_view name) const
{
    const auto isCoveredBy = [&](const KnownDnsDomain& domain) {
        if (domain.site != site)
            return false;
        const std::string suffix = domain.name.empty() ? "" : "." + domain.name;
        if (!name.ends_with(suffix))
            return false;
        const auto label = name.substr(0, name.size() - suffix.size());
        const auto lastNonDigit = label.find_last_not_of("0123456789");
        const bool isNumbered =
            lastNonDigit != std::string_view::npos && lastNonDigit + 1 < label.size() && label[lastNonDigit] == '-';
        return !label.contains('.') && (isNumbered || !domain.coversOnlyPodNames);
    };
    return std::ranges::contains(sitesWithExternalNames, site) && std::ranges::none_of(knownDomains, isCoveredBy);
}

bool isExportedRuleGroup(const yaml::Node& group)
{
    return yaml::memberText(&group, "name") == "high-availability" &&
        std::ranges::any_of(yaml::itemsOf(&group, "rules"),
            [](const yaml::Node& rule) { return yaml::memberText(&rule, "alert") == "PrometheusMissesAlertmanagers"; });
}

bool Deployment::isExport() const
{
    return std::ranges::any_of(servers, [](const DeployedServer& server) {
        return std::ranges::any_of(
            server.files, [](const ServerFile& file) { return file.document.text.starts_with(generatedRulesHeader); });
    });
}

} // namespace halab::deploy
