#include "alertmanager/notify/request_event.h"

#include "alertmanager/notify/setting_values.h"
#include "base/url.h"
#include "host/http/error_text.h"
#include "host/vocabulary.h"

namespace halab::alertmanager {

namespace request_event {

/// At most `most` bytes, cut between code points.
std::string bounded(std::string_view text, std::size_t most)
{
    if (text.size() <= most)
        return std::string(text);
    auto end = most;
    while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0) == 0x80)
        --end;
    return std::string(text.substr(0, end)) + "… (" + std::to_string(text.size()) + " bytes)";
}

} // namespace request_event

redact::SecretSet credentialsOf(const Settings& settings)
{
    redact::SecretSet out;
    for (const auto& secret : secretsOf(settings))
        out.addCredential(secret, credentialMask);
    return out;
}

void recordRequest(Host& host, const MessageContext& context, const IntegrationConfig& config,
    const SentRequest& request, const redact::SecretSet& secrets)
{
    using request_event::bounded;
    constexpr std::size_t urlMax = 2048;
    // A secret at the edge of what is kept must not be cut in two and so stay: mask first.
    const auto body = request.body.size() > 4 * tracedBodyMax ? bounded(request.body, 4 * tracedBodyMax)
                                                              : std::string(request.body);
    const auto parsed = parseUrl(request.url);
    const auto url = secrets.replaceIn(parsed ? http::urlWithoutPassword(*parsed) : request.url);
    host.trace().record(kind::notificationRequest,
        {{"group", context.groupKey}, {"receiver", context.receiver}, {"integration", config.label()},
            {"method", std::string(request.method)}, {"url", bounded(url, urlMax)},
            {"content_type", std::string(request.contentType)},
            {"bytes", static_cast<std::int64_t>(request.body.size())},
            {"body", bounded(secrets.replaceIn(body), tracedBodyMax)}});
}

} // namespace halab::alertmanager
