#include "base/url_text.h"

#include "base/url.h"

#include <QUrl>

#include <algorithm>

namespace halab {

namespace {

/// Returns true if Go accepts `c` in an already encoded path or fragment.
bool isValidEncodedChar(char c)
{
    static constexpr std::string_view allowed = "!$&'()*+,;=:@[]%-_.~/";
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || allowed.contains(c);
}

/// Formats a path or fragment like Go's URL.String: it is re-encoded only if it contains an invalid character.
std::string formatUrlPart(std::string_view part)
{
    if (std::ranges::all_of(part, isValidEncodedChar))
        return std::string(part);
    return percentEncodeExcept(percentDecode(part), "$&+,/:;=@");
}

} // namespace

std::string percentEncodeExcept(std::string_view text, const char* unescaped)
{
    return QByteArray::fromRawData(text.data(), qsizetype(text.size())).toPercentEncoding(unescaped).toStdString();
}

std::string canonicalUrl(std::string_view text)
{
    const auto url = parseUrl(text);
    if (!url)
        return std::string(text);
    // The authority is copied unchanged.
    const auto schemeEnd = url->scheme.empty() ? 0 : url->scheme.size() + 1;
    auto rest = text.substr(schemeEnd);
    std::string out = url->scheme.empty() ? std::string{} : url->scheme + ":";
    if (rest.starts_with("//")) {
        const auto authority = rest.substr(0, std::min(rest.find_first_of("/?#", 2), rest.size()));
        if (authority != "//" || rest.size() > 2) // A "//" with nothing after it is omitted.
            out += authority;
        rest.remove_prefix(authority.size());
    }
    const auto hash = rest.find('#');
    const auto question = rest.substr(0, hash).find('?');
    out += formatUrlPart(rest.substr(0, std::min(hash, question)));
    if (question != std::string_view::npos)
        out += rest.substr(question, hash == std::string_view::npos ? hash : hash - question);
    if (hash != std::string_view::npos && hash + 1 < rest.size())
        out += "#" + formatUrlPart(rest.substr(hash + 1));
    return out;
}

std::string escapeHost(std::string_view hostAndPort) { return percentEncodeExcept(hostAndPort, "!$&'()*+,;=:[]<>\""); }

std::string asciiHost(const std::string& host)
{
    const auto isPlain = [](char c) { return static_cast<unsigned char>(c) < 0x80 && c != '%'; };
    if (std::ranges::all_of(host, isPlain))
        return host;
    const auto decoded = percentDecode(host);
    const auto ascii = QUrl::toAce(QString::fromStdString(decoded));
    return ascii.isEmpty() ? decoded : ascii.toStdString();
}

std::string withoutPassword(const std::string& url)
{
    const auto begin = url.find("//");
    const auto end = begin == std::string::npos ? begin : url.find_first_of("/?#", begin + 2);
    const auto at = begin == std::string::npos ? begin : url.substr(0, end).rfind('@');
    const auto colon = at == std::string::npos ? at : url.find(':', begin + 2);
    return colon < at ? url.substr(0, colon) + ":xxxxx" + url.substr(at) : url;
}

} // namespace halab
