#include "alertmanager/notify/receiver_files.h"

#include "alertmanager/notify/http_settings.h"
#include "alertmanager/notify/tls_error_text.h"
#include "host/outbound/tls_files.h"

#include <array>
#include <string_view>

namespace halab::alertmanager {

namespace {

/// A token whose file is read once, when the receiver is created.
struct StartupToken {
    std::string_view integration;
    const char* key;
    const char* fileKey;
    /// True if the error for an unreadable token file starts with the file's path: `could not read PATH: …`. If false,
    /// the error names the configuration key instead.
    bool errorIncludesPath;
};
constexpr std::array<StartupToken, 3> startupTokens{{
    {"incidentio", "alert_source_token", "alert_source_token_file", false},
    {"rocketchat", "token", "token_file", true},
    {"rocketchat", "token_id", "token_id_file", true},
}};

/// Returns the first error in an integration's files and secret references, or an empty string.
std::string integrationFileError(const Disk& disk, const IntegrationConfig& integration, const Traits& traits)
{
    const auto& settings = integration.settings;
    const auto* client = settings.block("http_config");
    if (auto error = client ? secretRefError(*client) : std::string(); !error.empty())
        return error;
    if (const auto* block = client ? client->block("tls_config") : nullptr) {
        const auto context = outbound::TlsFiles().context(disk, tlsConfig(*block));
        if (!context && context.error().message.starts_with("unable to "))
            return rewordTlsError(traits, context.error().message);
    }
    for (const auto& token : startupTokens) {
        if (token.integration != integration.type || !settings.isSet(token.fileKey))
            continue;
        const auto file = settings.text(token.fileKey);
        if (const auto text = disk.read(file); !text)
            return (token.errorIncludesPath ? "could not read " + file
                                            : std::string("failed to read ") + token.fileKey) +
                ": " + text.error().message;
    }
    return {};
}

} // namespace

Status checkReceiverFiles(const Disk& disk, const ReceiverConfig& receiver, const Traits& traits)
{
    std::string errors;
    for (const auto& integration : receiver.integrations)
        if (const auto error = integrationFileError(disk, integration, traits); !error.empty())
            errors += (errors.empty() ? "" : "; ") + error;
    return errors.empty() ? Status{} : fail(ErrorKind::InvalidInput, std::move(errors));
}

} // namespace halab::alertmanager
