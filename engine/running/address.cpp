#include "running/address.h"

#include "base/ascii.h"
#include "base/words.h"

#include <algorithm>

namespace halab::running {

namespace address_detail {

/// Returns a possibly invalid URL without its user information and query, for error messages.
std::string shown(std::string_view text)
{
    const auto scheme = text.find("://");
    const auto rest = scheme == std::string_view::npos ? 0 : scheme + 3;
    const auto end = std::min(text.find_first_of("/?#", rest), text.size());
    const auto at = text.substr(0, end).rfind('@');
    const auto host = at == std::string_view::npos || at < rest ? rest : at + 1;
    return std::string(text.substr(0, rest)) + std::string(text.substr(host, text.find('?', host) - host));
}

} // namespace address_detail

std::string Address::text() const { return url.scheme + "://" + url.authority() + url.path; }

bool isAddress(std::string_view word)
{
    const auto lower = lowerAscii(std::string(word.substr(0, 8)));
    return lower.starts_with("http://") || lower.starts_with("https://");
}

bool lacksScheme(std::string_view word)
{
    const auto url = parseUrl("http://" + std::string(word));
    return !isAddress(word) && url && !url->host.empty() && url->port != 0;
}

Result<Address> readAddress(std::string_view text)
{
    const auto refuse = [&](const std::string& why) {
        return fail(ErrorKind::InvalidInput, address_detail::shown(text) + ": " + why);
    };
    if (!isAddress(text))
        return refuse(Words::tr("an address starts with http:// or https://"));
    auto url = parseUrl(text);
    if (!url || url->host.empty())
        return refuse(
            Words::tr("this is not an address. Write it as http://HOST:PORT, or http://HOST/PATH behind a proxy"));
    if (!url->query.empty())
        return refuse(Words::tr(
            "leave out the question mark and what follows. A token belongs into the file of --http.config.file"));
    url->fragment.clear();
    while (url->path.ends_with('/'))
        url->path.pop_back();
    return Address{.url = std::move(*url)};
}

std::string withoutPasswords(std::string text)
{
    // JSON escapes an "&" in a password as \u0026. Any other backslash ends the URL.
    const auto endOf = [&](std::size_t from) {
        auto end = std::min(text.find_first_of("/?# \t\r\n\"'<>\\", from), text.size());
        while (text.compare(end, 2, "\\u") == 0)
            end = std::min(text.find_first_of("/?# \t\r\n\"'<>\\", end + 1), text.size());
        return end;
    };
    for (auto scheme = text.find("://"); scheme != std::string::npos; scheme = text.find("://", scheme)) {
        scheme += 3;
        const auto at = std::string_view(text).substr(scheme, endOf(scheme) - scheme).rfind('@');
        const auto colon = text.find(':', scheme);
        if (at != std::string::npos && colon < scheme + at)
            text.replace(colon + 1, scheme + at - colon - 1, "***");
    }
    return text;
}

} // namespace halab::running
