// Creates harmless stand-ins for the secret files that a configuration refers to.

#include "base/url.h"
#include "convert/server_node.h"
#include "deploy/paths.h"
#include "redact/stand_in_certificate.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::convert {

namespace {

/// A dummy URL that replaces the content of a secret URL file, such as api_url_file. It applies to one section of
/// alertmanager.yml, such as slack_configs.
struct StandInUrl {
    std::string_view section, integration, url;
};

/// Dummy URLs that replace the contents of secret URL files. There is one for each kind of receiver that can read its
/// URL from a file.
constexpr std::array<StandInUrl, 8> standInUrls{{
    {"slack_configs", "slack", "https://hooks.slack.com/services/stand-in"},
    {"discord_configs", "discord", "https://discord.com/api/webhooks/stand-in"},
    {"msteams_configs", "msteams", "https://outlook.office.com/webhook/stand-in"},
    {"msteamsv2_configs", "msteamsv2", "https://prod.logic.azure.com/workflows/stand-in"},
    {"mattermost_configs", "mattermost", "https://mattermost.invalid/hooks/stand-in"},
    {"incidentio_configs", "incidentio", "https://api.incident.io/v2/alert_events/alertmanager/stand-in"},
    {"webhook_configs", "webhook", "http://webhook.invalid/"},
    {"global", "slack", "https://hooks.slack.com/services/stand-in"},
}};

/// Walks a configuration and gives the node a stand-in for each secret file that it names.
class SecretFileVisitor {
public:
    SecretFileVisitor(lab::NodeSpec& node, std::string folder)
        : m_node(node)
        , m_folder(std::move(folder))
    {
    }

    void visit(const yaml::Node& node, const StandInUrl* section)
    {
        for (const yaml::Node& item : node.items)
            visit(item, section);
        for (const yaml::Member& member : node.members) {
            const auto found = std::ranges::find(standInUrls, member.key.scalar, &StandInUrl::section);
            if (member.key.scalar.ends_with("_file") && !member.key.scalar.ends_with("log_file") &&
                !member.value.scalar.empty())
                addFile(deploy::resolvePath(m_folder, member.value.scalar), standInContent(member.key.scalar, section));
            else if (member.key.scalar == "token_url")
                addService("login", member.value.scalar);
            else
                visit(member.value, found == standInUrls.end() ? section : &*found);
        }
    }

    /// The external services found in the configuration. They come from `token_url` settings, and from the dummy URLs
    /// that replace the content of secret URL files.
    std::vector<lab::NotificationEndpoint> services;

private:
    std::string standInContent(std::string_view key, const StandInUrl* section)
    {
        if (key == "ca_file" || key == "cert_file")
            return redact::standInCertificate;
        if (key == "key_file")
            return redact::standInKey;
        if (!key.ends_with("url_file") || section == nullptr)
            return "stand-in\n";
        addService(section->integration, section->url);
        return std::string(section->url);
    }

    void addService(std::string_view integration, std::string_view address)
    {
        if (const auto url = parseUrl(address); url && !url->host.empty())
            services.push_back({.integration = std::string(integration),
                .endpoint = {.host = url->host, .port = url->portOrDefault()}});
    }

    void addFile(const std::string& path, std::string text)
    {
        m_node.sources[path] = "conf/stand-ins/" + std::string(fileNameOf(path));
        m_node.originalFiles[path] = m_node.files[path] = std::move(text);
    }

    lab::NodeSpec& m_node;
    std::string m_folder;
};

} // namespace

std::vector<lab::NotificationEndpoint> addStandInSecrets(lab::NodeSpec& node)
{
    const auto path = flagValues(node, "config.file");
    const auto file = path.empty() ? node.files.end() : node.files.find(path.back());
    if (file == node.files.end())
        return {};
    const auto root = yaml::load(file->second, path.back(), yaml::Dialect::GoV2);
    SecretFileVisitor visitor(node, folderOf(path.back()));
    if (root)
        visitor.visit(*root, nullptr);
    return std::move(visitor.services);
}

} // namespace halab::convert
