#pragma once

// What a notifier sent, as the trace keeps it: bounded, and without the secrets.

#include "alertmanager/config/config.h"
#include "alertmanager/notify/notifier.h"
#include "redact/secret_set.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::alertmanager {

/// Of a rendered body the trace keeps this much.
inline constexpr std::size_t tracedBodyMax = 16 * 1024;

struct SentRequest {
    std::string_view method; ///< "POST"; "MAIL" for mail
    std::string url;
    std::string_view contentType;
    std::string_view body;
};

inline constexpr char credentialMask[] = "<secret>";

/// Returns the secrets among an integration's settings, each to be replaced by credentialMask.
redact::SecretSet credentialsOf(const Settings& settings);

/// Records `notification.request`, without `secrets`.
void recordRequest(Host& host, const MessageContext& context, const IntegrationConfig& config,
    const SentRequest& request, const redact::SecretSet& secrets);

} // namespace halab::alertmanager
