#include "alertmanager/notify/receiver_files.h"

#include "alertmanager/notify/http_settings.h"
#include "alertmanager/notify/tls_words.h"
#include "host/outbound/tls_files.h"

#include <array>
#include <string_view>

namespace halab::alertmanager {

namespace receiver_files {

/// A token whose file is read once, when the receiver is created.
struct EarlyToken {
    std::string_view integration;
    const char* key;
    const char* fileKey;
    bool namesFile; ///< Whether the error message includes the path: `could not read F: …`.
};
constexpr std::array<EarlyToken, 3> earlyTokens{{
    {"incidentio", "alert_source_token", "alert_source_token_file", false},
    {"rocketchat", "token", "token_file", true},
    {"rocketchat", "token_id", "token_id_file", true},
}};

/// Returns the first error in an integration's files and secret references, or an empty string.
std::string complaintAbout(const Disk& disk, const IntegrationConfig& integration, const Traits& traits)
{
    const auto& settings = integration.settings;
    const auto* client = settings.block("http_config");
    if (auto complaint = client ? referenceComplaint(*client) : std::string(); !complaint.empty())
        return complaint;
    if (const auto* block = client ? client->block("tls_config") : nullptr) {
        const auto context = outbound::TlsFiles().context(disk, tlsConfig(*block));
        if (!context && context.error().message.starts_with("unable to "))
            return tlsWords(traits, context.error().message);
    }
    for (const auto& token : earlyTokens) {
        if (token.integration != integration.type || !settings.isSet(token.fileKey))
            continue;
        const auto file = settings.text(token.fileKey);
        if (const auto text = disk.read(file); !text)
            return (token.namesFile ? "could not read " + file : std::string("failed to read ") + token.fileKey) +
                ": " + text.error().message;
    }
    return {};
}

} // namespace receiver_files

Status checkReceiverFiles(const Disk& disk, const ReceiverConfig& receiver, const Traits& traits)
{
    std::string complaints;
    for (const auto& integration : receiver.integrations)
        if (const auto complaint = receiver_files::complaintAbout(disk, integration, traits); !complaint.empty())
            complaints += (complaints.empty() ? "" : "; ") + complaint;
    return complaints.empty() ? Status{} : fail(ErrorKind::InvalidInput, std::move(complaints));
}

} // namespace halab::alertmanager
