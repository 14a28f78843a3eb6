#include "observe/address.h"

#include "base/ascii.h"
#include "base/i18n.h"

#include <algorithm>

namespace halab::observe {

namespace {

/// Prepares a URL for an error message by removing its user information and query. `text` need not be a valid URL.
std::string stripUserInfoAndQuery(std::string_view text)
{
    const auto scheme = text.find("://");
    const auto rest = scheme == std::string_view::npos ? 0 : scheme + 3;
    // An unescaped "/", "?" or "#" in a password makes the URL invalid, so its user information may end anywhere.
    const auto end = parseUrl(text) ? std::min(text.find_first_of("/?#", rest), text.size()) : text.size();
    const auto at = text.substr(0, end).rfind('@');
    const auto host = at == std::string_view::npos || at < rest ? rest : at + 1;
    return std::string(text.substr(0, rest)) + std::string(text.substr(host, text.find('?', host) - host));
}

} // namespace

std::string ServerAddress::text() const { return url.scheme + "://" + url.authority() + url.path; }

bool hasHttpScheme(std::string_view argument)
{
    const auto lower = lowerAscii(std::string(argument.substr(0, 8)));
    return lower.starts_with("http://") || lower.starts_with("https://");
}

bool isAddressWithoutScheme(std::string_view argument)
{
    const auto url = parseUrl("http://" + std::string(argument));
    return !hasHttpScheme(argument) && url && !url->host.empty() && url->port != 0;
}

Result<ServerAddress> parseServerAddress(std::string_view text)
{
    const auto reject = [&](const std::string& reason) {
        return fail(ErrorKind::InvalidInput, stripUserInfoAndQuery(text) + ": " + reason);
    };
    if (!hasHttpScheme(text))
        return reject(I18n::tr("an address starts with http:// or https://"));
    auto url = parseUrl(text);
    if (!url || url->host.empty())
        return reject(
            I18n::tr("this is not an address. Write it as http://HOST:PORT, or http://HOST/PATH behind a proxy"));
    if (!url->query.empty())
        return reject(I18n::tr(
            "leave out the question mark and what follows. A token belongs into the file of --http.config.file"));
    url->fragment.clear();
    while (url->path.ends_with('/'))
        url->path.pop_back();
    return ServerAddress{.url = std::move(*url)};
}

} // namespace halab::observe
