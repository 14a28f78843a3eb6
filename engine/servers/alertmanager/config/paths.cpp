// Validates URLs in the configuration.

#include "alertmanager/config/schema.h"
#include "base/gotext.h"
#include "base/url.h"

namespace halab::alertmanager {

std::optional<std::string> checkUrl(std::string_view text)
{
    const auto url = parseUrl(text);
    if (!url)
        return url.error().message;
    if (url->scheme != "http" && url->scheme != "https")
        return "unsupported scheme " + goQuote(url->scheme) + " for URL";
    if (url->host.empty() && url->port == 0)
        return "missing host for URL";
    return std::nullopt;
}

} // namespace halab::alertmanager
