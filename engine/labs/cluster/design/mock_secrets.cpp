#include "cluster/design/mock_secrets.h"

#include "base/url.h"
#include "cluster/design/link_settings.h"
#include "redact/mock_certificate.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::lab {

namespace {

/// A dummy URL that replaces the content of a secret URL file, such as api_url_file. It applies to one section of
/// alertmanager.yml, such as slack_configs.
struct MockUrl {
    std::string_view section, integration, url;
};

/// Dummy URLs that replace the contents of secret URL files. There is one for each kind of receiver that can read its
/// URL from a file.
constexpr std::array<MockUrl, 8> mockUrls{{
    {"slack_configs", "slack", "https://hooks.slack.com/services/stand-in"},
    {"discord_configs", "discord", "https://discord.com/api/webhooks/stand-in"},
    {"msteams_configs", "msteams", "https://outlook.office.com/webhook/stand-in"},
    {"msteamsv2_configs", "msteamsv2", "https://prod.logic.azure.com/workflows/stand-in"},
    {"mattermost_configs", "mattermost", "https://mattermost.invalid/hooks/stand-in"},
    {"incidentio_configs", "incidentio", "https://api.incident.io/v2/alert_events/alertmanager/stand-in"},
    {"webhook_configs", "webhook", "http://webhook.invalid/"},
    {"global", "slack", "https://hooks.slack.com/services/stand-in"},
}};

/// Walks a configuration and collects a mock for each secret file that it names.
class SecretFileVisitor {
public:
    explicit SecretFileVisitor(std::string configPath)
        : m_configPath(std::move(configPath))
    {
    }

    void visit(const yaml::Node& node, const MockUrl* section)
    {
        for (const yaml::Node& item : node.items)
            visit(item, section);
        for (const yaml::Member& member : node.members) {
            const auto found = std::ranges::find(mockUrls, member.key.scalar, &MockUrl::section);
            if (member.key.scalar.ends_with("_file") && !member.key.scalar.ends_with("log_file") &&
                !member.value.scalar.empty())
                addFile(resolveNodePath(m_configPath, member.value.scalar), member.key.scalar, section);
            else if (member.key.scalar == "token_url")
                addService({.integration = "login", .endpoint = {}}, member.value.scalar);
            else
                visit(member.value, found == mockUrls.end() ? section : &*found);
        }
    }

    SecretMocks result;

private:
    std::string mockContent(std::string_view key, const MockUrl* section)
    {
        if (key == "ca_file" || key == "cert_file")
            return redact::mockCertificate;
        if (key == "key_file")
            return redact::mockKey;
        if (!key.ends_with("url_file") || section == nullptr)
            return "stand-in\n";
        // Each file gets a host of its own, so that each receiver gets a card.
        const int number = ++m_urlCounts[section->integration];
        std::string url = number == 1 ? std::string(section->url)
                                      : "https://" + std::string(section->integration) + "-" + std::to_string(number) +
                ".invalid" + parseUrl(section->url)->path;
        addService({.integration = std::string(section->integration), .endpoint = {}, .isFromFile = true}, url);
        return url;
    }

    /// Adds `service` with the endpoint of `address`, unless that is no URL with a host.
    void addService(NotificationEndpoint service, std::string_view address)
    {
        if (const auto url = parseUrl(address); url && !url->host.empty()) {
            service.endpoint = {.host = url->host, .port = url->portOrDefault()};
            result.services.push_back(std::move(service));
        }
    }

    void addFile(const std::string& path, std::string_view key, const MockUrl* section)
    {
        if (!result.files.contains(path))
            result.files[path] = mockContent(key, section);
    }

    std::string m_configPath;
    std::map<std::string_view, int> m_urlCounts; ///< By integration.
};

} // namespace

SecretMocks listSecretMocks(const yaml::Node& config, const std::string& configPath)
{
    SecretFileVisitor visitor(configPath);
    visitor.visit(config, nullptr);
    return std::move(visitor.result);
}

} // namespace halab::lab
