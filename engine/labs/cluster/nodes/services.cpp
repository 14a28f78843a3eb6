#include "cluster/nodes/services.h"

#include "alertmanager/config/config.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "base/file_path.h"
#include "base/release_flag.h"
#include "base/text.h"
#include "base/url.h"
#include "exercise/exercise.h"

#include <algorithm>
#include <charconv>

namespace halab::lab {

namespace {

Endpoint integrationEndpoint(const alertmanager::IntegrationConfig& integration)
{
    const auto& settings = integration.settings;
    if (integration.type == "pushover")
        return {.host = "api.pushover.net", .port = 443};
    if (integration.type == "sns")
        return alertmanager::snsPlace(settings);
    if (integration.type == "email") {
        const auto parts = splitHostPort(settings.text("smarthost"));
        Endpoint out{.host = parts ? parts->first : std::string(), .port = 25};
        if (parts)
            std::from_chars(parts->second.data(), parts->second.data() + parts->second.size(), out.port);
        return out;
    }
    for (const auto* key : {"url", "api_url", "webhook_url"})
        if (const auto url = parseUrl(settings.text(key)); url && !url->host.empty())
            return {.host = url->host, .port = url->portOrDefault()};
    return {};
}

std::string proxyHostOf(const alertmanager::IntegrationConfig& integration, const Endpoint& endpoint)
{
    const auto* http = integration.settings.block("http_config");
    if (http == nullptr)
        return {};
    for (const std::string& entry : splitAt(http->text("no_proxy"), ','))
        if (const auto suffix = trimmed(entry, " *"); !entry.empty() && endpoint.host.ends_with(suffix))
            return {};
    const auto url = parseUrl(http->text("proxy_url"));
    return url ? url->host : std::string();
}

Endpoint findEndpointInFile(
    const alertmanager::IntegrationConfig& integration, const NodeSpec& node, const std::string& configPath)
{
    for (const auto* key : {"url_file", "api_url_file", "webhook_url_file"}) {
        const std::string path(integration.settings.text(key));
        const auto file = path.empty() ? node.files.end() : node.files.find(resolveNodePath(configPath, path));
        if (file == node.files.end())
            continue;
        if (const auto url = parseUrl(trimSpace(file->second)); url && !url->host.empty())
            return {.host = url->host, .port = url->portOrDefault()};
    }
    return {};
}

std::vector<NotificationEndpoint> collectEndpoints(
    const std::string& alertmanagerYml, const NodeSpec& node, const std::string& configPath)
{
    std::vector<NotificationEndpoint> out;
    // A future release supports the most integrations, and skips unknown keys.
    const auto config =
        alertmanager::loadConfig(alertmanagerYml, "alertmanager.yml", alertmanager::closestRelease(ReleaseFlag::never));
    if (!config)
        return out;
    for (const auto& receiver : config->receivers) {
        for (const auto& integration : receiver.integrations) {
            const auto inFile = findEndpointInFile(integration, node, configPath);
            const auto endpoint = inFile.host.empty() ? integrationEndpoint(integration) : inFile;
            if (endpoint.host.empty())
                continue;
            auto entry = std::ranges::find(out, endpoint, &NotificationEndpoint::endpoint);
            if (entry == out.end())
                entry = out.insert(entry, {.integration = integration.type, .endpoint = endpoint});
            entry->isFromFile = !inFile.host.empty();
            entry->receivers.push_back(receiver.name);
            entry->proxyHosts.push_back(proxyHostOf(integration, endpoint));
        }
    }
    return out;
}

} // namespace

std::vector<NotificationEndpoint> notificationEndpointsOf(const std::string& alertmanagerYml)
{
    return collectEndpoints(alertmanagerYml, {}, {});
}

std::vector<NotificationEndpoint> notificationEndpointsOf(const NodeSpec& alertmanager, const std::string& configPath)
{
    const auto file = alertmanager.files.find(configPath);
    return file == alertmanager.files.end() ? std::vector<NotificationEndpoint>()
                                            : collectEndpoints(file->second, alertmanager, configPath);
}

std::string resolveNodePath(const std::string& configPath, const std::string& path)
{
    const std::string folder = folderOf(configPath);
    return cleanFilePath(path.starts_with('/') || folder.empty() ? path : folder + "/" + path);
}

} // namespace halab::lab
