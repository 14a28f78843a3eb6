#include "redact/secret_set.h"

#include "base/ascii.h"
#include "base/base64.h"
#include "base/i18n.h"
#include "base/json.h"
#include "base/text.h"
#include "base/url.h"
#include "redact/patterns.h"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <utility>

namespace halab::redact {

namespace {

constexpr std::size_t minPatternLength = 4;

/// Returns a 16-bit hash of the first minPatternLength bytes of `text`.
std::size_t hashPrefix(const char* text)
{
    std::uint32_t prefix = 0;
    std::memcpy(&prefix, text, minPatternLength);
    return (prefix * 2654435761U) >> 16U;
}

/// Returns true if `value` consists only of short numbers and reserved words, such as "firing". Redacting such a value
/// would break the servers' APIs and HA Lab's own formats.
bool isReservedName(std::string_view value)
{
    constexpr std::size_t maxNumberLength = 5; // ports, years, status codes
    constexpr std::string_view reserved =
        " active alert alertmanager alerts api cluster config data default down error firing gossip groups halab "
        "health "
        "healthy http https in labels lab metrics name node none notification notifications notify password pass peer "
        "pending prometheus query ready receiver resolved rules running scrape secret silence silences stand state "
        "status step stopped success target targets text token type user v1 v2 value webhook write ";
    const auto lower = lowerAscii(std::string(value));
    return std::ranges::all_of(splitWords(lower), [&](std::string_view word) {
        const bool isNumber = word.find_first_not_of("0123456789") == std::string_view::npos;
        return isNumber ? word.size() <= maxNumberLength : isListed(reserved, word);
    });
}

bool isWholeWord(std::string_view text, std::size_t begin, std::size_t end)
{
    const auto continuesWord = [](char c) { return isAlphanumeric(c) || c == '_'; };
    const bool followsEscape = (begin >= 2 && text[begin - 2] == '\\') || (begin >= 3 && text[begin - 3] == '%');
    return (begin == 0 || !continuesWord(text[begin - 1]) || followsEscape) &&
        (end == text.size() || !continuesWord(text[end]));
}

/// Replaces `value` where it is a whole JSON string, a whole element of a URL's path, or a parameter's value.
void replaceWholeElements(std::string& text, const std::string& value, const std::string& replacement)
{
    replaceAll(text, json::quote(value), '"' + replacement + '"');
    const bool isJson = text.starts_with('{') || text.starts_with('[');
    const auto isAmong = [](char c, std::string_view delimiters) { return delimiters.contains(c); };
    for (auto at = text.find(value, 1); !isJson && at != std::string::npos; at = text.find(value, at + 1)) {
        const auto end = at + value.size();
        if (isAmong(text[at - 1], "/=:") && (end == text.size() || isAmong(text[end], "/?&@#")))
            text.replace(at, value.size(), replacement);
    }
}

/// Returns the forms in which `value` may appear: verbatim, escaped for YAML, JSON or a URL, and in Base64.
std::vector<std::string> encodingsOf(std::string_view value)
{
    const auto unquoted = [](const std::string& quoted) { return quoted.substr(1, quoted.size() - 2); };
    std::string singleQuoted(value);
    replaceAll(singleQuoted, "'", "''");
    std::vector<std::string> encodings{std::string(value), singleQuoted, unquoted(json::quotePlain(value)),
        queryEscape(value), pathEscape(value), percentDecode(value)};
    // An API response wraps any of these in JSON.
    for (std::size_t i = 0, count = encodings.size(); i < count; ++i) {
        encodings.push_back(unquoted(json::quote(encodings[i])));
        encodings.push_back(unquoted(json::quotePlain(encodings[i])));
    }
    // Base64 encodes groups of three bytes, and the value may start at any offset in a group.
    constexpr std::size_t minBase64Bytes = 6;
    for (std::size_t skipped = 0; skipped < 3 && value.size() >= skipped + minBase64Bytes; ++skipped)
        encodings.push_back(base64Encode(value.substr(skipped, (value.size() - skipped) / 3 * 3)));
    return encodings;
}

} // namespace

void SecretSet::add(std::string_view value, const std::string& replacement, const std::string& source, Copies copies)
{
    value = trimmed(value, asciiSpace);
    if (replacement.contains(value) || isReference(value) || !m_values.emplace(value).second)
        return;
    const Pattern pattern{.replacement = replacement,
        .source = source,
        .isDistinctive = copies == Copies::AreSecret && isDistinctive(value)};
    if (!value.contains('\n') && value.size() >= minPatternLength && !isReservedName(value))
        for (auto& encoding : encodingsOf(value))
            addPattern(std::move(encoding), pattern);
    // YAML may fold or indent a long value, so its parts are searched for, too.
    for (std::size_t begin = 0, end = 0; begin < value.size(); begin = end + 1) {
        end = std::min(value.find_first_of(asciiSpace, begin), value.size());
        if (const auto part = value.substr(begin, end - begin); isDistinctive(part) && !value.contains("{{"))
            add(part, replacement, source);
    }
}

void SecretSet::addCredential(std::string_view value, const std::string& replacement)
{
    if (value.empty() || !m_values.emplace(value).second)
        return;
    if (value.size() < minPatternLength)
        m_shortCredentials.emplace(value, replacement);
    else
        for (auto& encoding : encodingsOf(value))
            addPattern(std::move(encoding), {.replacement = replacement, .source = {}, .isDistinctive = true});
}

void SecretSet::addPattern(std::string text, const Pattern& pattern)
{
    if (text.size() < minPatternLength)
        return;
    m_prefixHashes.set(hashPrefix(text.data()));
    m_lengths.insert(text.size());
    m_patterns.emplace(std::move(text), pattern);
}

void SecretSet::ignoreNamesIn(std::string_view publicText)
{
    std::set<std::string> names;
    for (const Match& match : findAll(publicText, Search::All))
        if (!match.pattern->isDistinctive)
            names.emplace(publicText.substr(match.offset, match.length));
    for (const auto& name : names)
        m_patterns.erase(name);
}

bool SecretSet::anyStartsWith(std::string_view prefix) const
{
    const auto value = m_values.lower_bound(prefix);
    return !prefix.empty() && value != m_values.end() && value->starts_with(prefix);
}

std::vector<SecretSet::Match> SecretSet::findAll(std::string_view text, Search search) const
{
    std::vector<Match> matches;
    for (std::size_t offset = 0; !m_patterns.empty() && offset + minPatternLength <= text.size(); ++offset) {
        if (!m_prefixHashes[hashPrefix(&text[offset])])
            continue;
        for (auto length = m_lengths.lower_bound(text.size() - offset); length != m_lengths.end(); ++length) {
            const auto found = m_patterns.find(text.substr(offset, *length));
            if (found != m_patterns.end() &&
                (found->second.isDistinctive ||
                    (search == Search::All && isWholeWord(text, offset, offset + *length)))) {
                matches.push_back({.offset = offset, .length = *length, .pattern = &found->second});
                offset += *length - 1;
                break;
            }
        }
    }
    return matches;
}

std::string SecretSet::replace(std::string_view text, Search search) const
{
    std::string out;
    std::size_t copied = 0;
    for (const Match& match : findAll(text, search)) {
        out.append(text.substr(copied, match.offset - copied)).append(match.pattern->replacement);
        copied = match.offset + match.length;
    }
    out.append(text.substr(copied));
    for (const auto& [value, replacement] : m_shortCredentials)
        replaceWholeElements(out, value, replacement);
    return out;
}

std::string SecretSet::replaceInJson(std::string_view text) const
{
    std::string out;
    for (auto open = text.find('"'); open != std::string_view::npos && !m_patterns.empty(); open = text.find('"')) {
        auto close = open + 1;
        while (close < text.size() && text[close] != '"')
            close += text[close] == '\\' ? 2 : 1;
        if (close >= text.size())
            break;
        const auto literal = text.substr(open, close + 1 - open);
        out.append(text.substr(0, open));
        text.remove_prefix(close + 1);
        const bool isKey = text.starts_with(':');
        const auto value = isKey ? std::string() : json::parse(literal).value_or(json::Value()).text();
        const auto redacted = replaceIn(value);
        out.append(redacted == value ? std::string(literal) : json::quotePlain(redacted));
    }
    return out.append(text);
}

Status SecretSet::verifyAbsent(std::string_view output, const std::string& outputName) const
{
    const auto matches = findAll(output, Search::Distinctive);
    if (matches.empty())
        return {};
    return fail(ErrorKind::InvalidInput,
        replaceDistinctiveIn(
            formatText(I18n::tr("Nothing was written, because %1 would contain a secret from %2. Check "
                                "whether the secret is also used as a name."),
                {outputName, matches.front().pattern->source})));
}

} // namespace halab::redact
