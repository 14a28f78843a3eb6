// Creates harmless stand-ins for the secret files that a configuration refers to.

#include "analysis/cluster/server_node.h"
#include "base/url.h"
#include "deploy/paths.h"
#include "redact/stand_in_certificate.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::deploy {

namespace cluster_secrets_detail {

/// The URL that replaces the content of a *url_file within one section of the configuration.
struct Usual {
    std::string_view section, integration, url;
};

/// One entry for each kind of receiver whose URL can be read from a file.
constexpr std::array<Usual, 8> usual{{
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
class Walk {
public:
    Walk(lab::NodeSpec& node, std::string folder)
        : m_node(node)
        , m_folder(std::move(folder))
    {
    }

    void go(const yaml::Node& node, const Usual* section)
    {
        for (const yaml::Node& item : node.items)
            go(item, section);
        for (const yaml::Member& member : node.members) {
            const auto found = std::ranges::find(usual, member.key.scalar, &Usual::section);
            if (member.key.scalar.ends_with("_file") && !member.key.scalar.ends_with("log_file") &&
                !member.value.scalar.empty())
                give(pathFrom(m_folder, member.value.scalar), textFor(member.key.scalar, section));
            else if (member.key.scalar == "token_url")
                addPlace("login", member.value.scalar);
            else
                go(member.value, found == usual.end() ? section : &*found);
        }
    }

    /// The services that the stand-in URLs and the token_url settings point to.
    std::vector<lab::ServicePlace> places;

private:
    std::string textFor(std::string_view key, const Usual* section)
    {
        if (key == "ca_file" || key == "cert_file")
            return redact::standInCertificate;
        if (key == "key_file")
            return redact::standInKey;
        if (!key.ends_with("url_file") || section == nullptr)
            return "stand-in\n";
        addPlace(section->integration, section->url);
        return std::string(section->url);
    }

    void addPlace(std::string_view integration, std::string_view address)
    {
        if (const auto url = parseUrl(address); url && !url->host.empty())
            places.push_back(
                {.integration = std::string(integration), .place = {.host = url->host, .port = url->portOrDefault()}});
    }

    void give(const std::string& path, std::string text)
    {
        m_node.sources[path] = "conf/stand-ins/" + std::string(fileNameOf(path));
        m_node.originalFiles[path] = m_node.files[path] = std::move(text);
    }

    lab::NodeSpec& m_node;
    std::string m_folder;
};

} // namespace cluster_secrets_detail

std::vector<lab::ServicePlace> addSecrets(lab::NodeSpec& node)
{
    const auto path = flagValues(node, "config.file");
    const auto file = path.empty() ? node.files.end() : node.files.find(path.back());
    if (file == node.files.end())
        return {};
    const auto root = yaml::load(file->second, path.back(), yaml::Dialect::GoV2);
    cluster_secrets_detail::Walk walk(node, folderOf(path.back()));
    if (root)
        walk.go(*root, nullptr);
    return std::move(walk.places);
}

} // namespace halab::deploy
