#include "deploy/links/secret_text.h"

#include "base/ascii.h"
#include "base/text.h"
#include "deploy/cluster/stand_in_certificate.h"
#include "deploy/targets/secret_words.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::links {

namespace secret_text_detail {

constexpr auto none = std::string_view::npos;
constexpr std::size_t madeWordMin = 20, madePartMin = 10; ///< letters and digits in a row; of a part of an address
constexpr std::size_t plainPartMax = 3; ///< of the same in a path that people write: "v2"

bool isDigit(char c) { return c >= '0' && c <= '9'; }
bool isAlphanumeric(char c) { return isDigit(c) || (lowerAscii(c) >= 'a' && lowerAscii(c) <= 'z'); }
bool isInWord(char c) { return isAlphanumeric(c) || c == '_' || c == '-'; }

std::size_t endAt(std::string_view text, std::string_view ends, std::size_t from)
{
    return std::min(text.find_first_of(ends, from), text.size());
}

/// As a machine makes a token: with a well-known beginning, or a long row of letters with digits among them.
bool looksMade(std::string_view text, std::size_t rowMin)
{
    constexpr std::array<std::string_view, 8> known{
        "xoxb-", "xoxp-", "xapp-", "ghp_", "glpat-", "glsa_", "AKIA", "eyJ"};
    if (text.size() >= madePartMin && std::ranges::any_of(known, [&](auto one) { return text.starts_with(one); }))
        return true;
    std::size_t row = 0, digits = 0;
    return std::ranges::any_of(text, [&](char c) {
        row = isAlphanumeric(c) ? row + 1 : 0;
        digits = row == 0 ? 0 : digits + (isDigit(c) ? 1 : 0);
        return row >= rowMin && digits > 0 && digits < row;
    });
}

/// The end of the line, and of those below it that are indented further than `column`, or are its list.
std::size_t blockEnd(std::string_view text, std::size_t from, std::size_t column)
{
    auto end = endAt(text, "\n", from);
    for (auto next = text.find_first_not_of(" \r\n", end); next != none; next = text.find_first_not_of(" \r\n", end)) {
        const auto indent = next - text.rfind('\n', next) - 1;
        if (indent < column || (indent == column && text[next] != '-'))
            break;
        end = endAt(text, "\n", next);
    }
    return end;
}

/// From where to where the value stands that is given to the name between `name` and `at`. Empty if it gets none.
std::pair<std::size_t, std::size_t> valueBehind(std::string_view text, std::size_t name, std::size_t at)
{
    const auto sign = text.find_first_not_of("\"' ", at);
    if (sign == none || sign + 1 == text.size() || (text[sign] != ':' && text[sign] != '='))
        return {};
    const auto begin = std::min(text.find_first_not_of(" ~", sign + 1), text.size() - 1);
    if (text[begin] == '"' || text[begin] == '\'') {
        auto end = begin + 1;
        while (end < text.size() && text[end] != text[begin])
            end += text[end] == '\\' ? 2 : 1;
        return {begin + 1, std::min(end, text.size())};
    }
    if (text[sign] == '=')
        return {begin, endAt(text, " \t\r\n&,;\"'(){}", begin)};
    if (isDigit(text[sign + 1])) // a host and its port
        return {};
    const auto end = blockEnd(text, begin, name - (text.rfind('\n', name) + 1));
    return {begin, std::min(text.substr(0, end).find("{{", begin), end)}; // a template stays whole
}

/// The same of a secret, by the word before it.
std::pair<std::size_t, std::size_t> secretBehind(std::string_view text, std::size_t word, std::size_t at, bool isStrict)
{
    const auto name = text.substr(word, at - word);
    const bool isAnchor = isStrict && word > 0 && text[word - 1] == '&';
    if ((name == "Bearer" || isAnchor) && text.substr(at).starts_with(' '))
        return {at + 1, endAt(text, isAnchor ? "\r\n" : " \t\r\n\"'{}", at + 1)};
    const bool isSecret = isSecretName(name) || (isStrict && deploy::soundsSecret(name) && !name.ends_with("file"));
    return isSecret ? valueBehind(text, word, at) : std::pair<std::size_t, std::size_t>();
}

/// A query or a fragment, from its ? or # on.
std::string cleanedQuery(std::string_view query, bool isSecret)
{
    std::string out;
    for (std::size_t at = 0, end = 0; at < query.size(); at = end) {
        end = endAt(query, "&#", at + 1);
        const auto part = query.substr(at + 1, end - at - 1);
        const auto value = part.substr(part.find('=') + 1); // npos + 1 = 0
        Url asked;
        asked.query = part;
        const bool goes = isSecret || deploy::hasSecretPart(asked) || looksMade(value, madePartMin) ||
            percentDecode(value).find('@') != none;
        out.append(query.substr(at, end - at - value.size())).append(goes && !value.empty() ? removedWord : value);
    }
    return out;
}

} // namespace secret_text_detail

bool isSecretName(std::string_view name)
{
    constexpr std::array<std::string_view, 15> endings{"password", "passwd", "passphrase", "pwd", "_pass", "secret",
        "secrets", "token", "credentials", "authorization", "cookie", "apikey", "access_key", "private_key",
        "integration_key"};
    auto plain = lowerAscii(std::string(name));
    std::ranges::replace_if(
        plain, [](char c) { return c == '-' || c == '.'; }, '_');
    return plain.find('/') == std::string::npos && // a file of a node
        (deploy::isSecretField(plain) || std::ranges::any_of(endings, [&](auto one) { return plain.ends_with(one); }));
}

/// A key goes with its certificate: programs look whether the two belong together.
std::string SecretText::cleaned(std::string_view text, bool isStrict)
{
    constexpr std::string_view opening = "-----BEGIN ", closing = "-----END ", dashes = "-----";
    std::string out;
    for (auto begin = text.find(opening); begin != std::string_view::npos; begin = text.find(opening)) {
        const auto last = std::min(text.find(closing, begin), text.size());
        const auto end = std::min(text.find(dashes, last + closing.size()), text.size());
        const bool isCertificate = text.substr(begin + opening.size()).starts_with("CERTIFICATE");
        out += words(text.substr(0, begin), isStrict);
        out += trimSpace(isCertificate ? deploy::standInCertificate : deploy::standInKey);
        text.remove_prefix(std::min(end + dashes.size(), text.size()));
    }
    return out + words(text, isStrict);
}

std::string SecretText::words(std::string_view text, bool isStrict)
{
    namespace detail = secret_text_detail;
    std::string out;
    for (std::size_t at = 0, end = 0; at < text.size(); at = end) {
        while (end < text.size() && detail::isInWord(text[end]))
            ++end;
        if (end == at) {
            out += text[end++];
        } else if (text.substr(end).starts_with("://")) {
            end = text.find_last_not_of("')],.;", detail::endAt(text, " \t\r\n\"`<>{}", end) - 1) + 1;
            out += address(text.substr(at, end - at), isStrict);
        } else {
            const auto word = text.substr(at, end - at);
            const bool isHost = text.substr(end).starts_with('.') && end + 1 < text.size() &&
                detail::isInWord(text[end + 1]) && word == lowerAscii(std::string(word));
            out += !isHost && detail::looksMade(word, detail::madeWordMin) ? removedWord : word;
            if (const auto [begin, behind] = detail::secretBehind(text, at, end, isStrict); begin < behind) {
                out.append(text.substr(end, begin - end)).append(text[begin - 1] == ':' ? " " : "").append(removedWord);
                end = behind;
            }
        }
    }
    return out;
}

std::string SecretText::address(std::string_view url, bool isSecret)
{
    namespace detail = secret_text_detail;
    std::string out(url.substr(0, url.find("://") + 3));
    url.remove_prefix(out.size());
    const auto first = url.substr(0, detail::endAt(url, "/?#", 0));
    const auto colon = first.rfind(':');
    const bool isCut = colon != detail::none && first.find_first_not_of("0123456789]", colon + 1) != detail::none;
    if (const auto user = (isCut ? url : first).rfind('@'); user != detail::none) { // a password may hold a / or a #
        out += std::string(removedWord) + ":" + removedWord + "@";
        url.remove_prefix(user + 1);
    }
    const auto pathAt = detail::endAt(url, "/?#", 0), queryAt = detail::endAt(url, "?#", pathAt);
    Url place;
    place.host = url.substr(0, pathAt);
    place.path = url.substr(pathAt, queryAt - pathAt);
    const bool isPlain = place.host.find('.') == detail::none && place.path == lowerAscii(place.path) &&
        !detail::looksMade(place.path, detail::plainPartMax + 1); // "http://webhook:8080/team-1" of a lab
    const bool pathGoes = (isSecret && !isPlain && place.path != "/api/chat.postMessage") ||
        deploy::isSecretAddress(place) || detail::looksMade(place.path, detail::madePartMin) ||
        place.path.find('@') != detail::none;
    if (const auto gone = "/" + std::string(removedWord) + "-";
        pathGoes && place.path.size() > 1 && !place.path.starts_with(gone))
        place.path = gone + std::to_string(m_paths.emplace(place.path, m_paths.size() + 1).first->second);
    return out + place.host + place.path + detail::cleanedQuery(url.substr(queryAt), isSecret);
}

} // namespace halab::links
