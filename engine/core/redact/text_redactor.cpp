#include "redact/text_redactor.h"

#include "base/ascii.h"
#include "base/regex.h"
#include "base/text.h"
#include "redact/embedded_passwords.h"
#include "redact/mock_certificate.h"
#include "redact/patterns.h"

#include <algorithm>

namespace halab::redact {

namespace {

using Strictness = TextRedactor::Strictness;

constexpr auto notFound = std::string_view::npos;
constexpr std::string_view pemBegin = "-----BEGIN ";
/// The replacement for a redacted password hash. It is the bcrypt hash of "removed", the text that replaces passwords,
/// so a redacted client configuration can still authenticate.
constexpr std::string_view mockHash = "$2b$04$removedremovedremoved.pjzF0GCM2khxAYLPd5BqUBhJ7O8rbHS";

bool isWordCharacter(char c) { return isAlphanumeric(c) || c == '_' || c == '-'; }

/// Returns a string of as many newlines as `text` contains.
std::string lineBreaksOf(std::string_view text)
{
    std::string breaks(static_cast<std::size_t>(std::ranges::count(text, '\n')), '\n');
    return breaks;
}

bool startsWithPasswordHash(std::string_view text)
{
    static const Regex hash = *Regex::compile(R"(^\$\$?(?:2[aby]\$\$?\d\d|apr1)\$)"); // Compose doubles each "$"
    return text.starts_with('$') && hash.matches(text);
}

/// Returns the part of the line before `offset`, but at most its last 200 bytes. That limit keeps the work linear on
/// very long lines.
std::string_view lineBefore(std::string_view text, std::size_t offset)
{
    const auto length = std::min<std::size_t>(offset, 200);
    const auto before = text.substr(offset - length, length);
    return before.substr(before.rfind('\n') + 1);
}

/// Returns the end offset of the YAML value that starts at `from`. The value covers the rest of its line and all lines
/// nested below its key. `column` is the key's column.
std::size_t findBlockEnd(std::string_view text, std::size_t from, std::size_t column)
{
    auto end = findOrEnd(text, "\n", from);
    for (auto next = text.find_first_not_of(" \r\n", end); next != notFound;
         next = text.find_first_not_of(" \r\n", end)) {
        const auto indent = next - text.rfind('\n', next) - 1;
        if (indent < column || (indent == column && text[next] != '-'))
            break;
        end = findOrEnd(text, "\n", next);
    }
    return end;
}

/// Returns the value in "name: value" or "name=value", or an empty range if no value follows the name.
TextRange findAssignedValue(std::string_view text, TextRange name)
{
    const auto sign = text.find_first_not_of("\"' ", name.end);
    if (sign == notFound || sign + 1 == text.size() || (text[sign] != ':' && text[sign] != '=') ||
        text[sign + 1] == '=')
        return {};
    const auto begin = std::min(text.find_first_not_of(" ~", sign + 1), text.size() - 1);
    if (text[begin] == '"' || text[begin] == '\'') {
        auto end = begin + 1;
        while (end < text.size() && text[end] != text[begin])
            end += text[end] == '\\' ? 2 : 1;
        return {begin + 1, std::min(end, text.size())};
    }
    if (text[sign] == '=' && text.substr(begin).starts_with("${")) // its default may be a secret
        return {begin, std::min(findOrEnd(text, "}", begin) + 1, findOrEnd(text, "\r\n", begin))};
    if (text[sign] == '=')
        return {begin, findOrEnd(text, " \t\r\n&,;\"'(){}", begin)};
    if (text[sign + 1] >= '0' && text[sign + 1] <= '9') // a host and its port
        return {};
    const auto before = lineBefore(text, name.begin);
    const bool isInFlowMap = std::ranges::count(before, '{') > std::ranges::count(before, '}');
    const auto end = isInFlowMap ? findOrEnd(text, ",}\n", begin) : findBlockEnd(text, begin, before.size());
    return {begin, std::min(text.substr(0, end).find("{{", begin), end)}; // template actions must stay complete
}

/// Decides which part of `value` is a secret, given that `text` assigns it to the secret-like `name`. If `name` is a
/// YAML key or a parameter, returns the whole value. Otherwise returns the value's first word if that word looks like a
/// secret, and an empty range if not. The name alone proves nothing, because sentences and PromQL also contain "token:
/// expired" and `secret="tls"`.
TextRange confirmAssignedSecret(std::string_view text, TextRange name, TextRange value)
{
    const auto before = lineBefore(text, name.begin);
    const auto lowerName = lowerAscii(std::string(name.slice(text)));
    const bool isYamlKey = name.begin > before.size() && trimmed(before, " -").empty() &&
        lowerName == name.slice(text) && text.substr(name.end).starts_with(": ");
    const bool isParameter = text[name.end] == '=' &&
        (before.ends_with('?') || before.ends_with('&') || before.ends_with(';') || lowerName.find("pass") != notFound);
    if (isYamlKey || isParameter)
        return value;
    const TextRange firstWord{value.begin, std::min(value.end, findOrEnd(text, " \t\r\n\"'`", value.begin))};
    return isDistinctive(firstWord.slice(text)) ? firstWord : TextRange{};
}

/// Returns the secret that follows a keyword such as "Bearer" or "password" at `word`, or an empty range.
TextRange findSecretAfter(std::string_view text, TextRange word, Strictness strictness)
{
    constexpr std::size_t minBearerLength = 8; // not "Bearer token"
    const auto name = word.slice(text), rest = text.substr(word.end);
    const auto wordAfter = [&](std::size_t gap) {
        return TextRange{word.end + gap, findOrEnd(text, " \t\r\n\"'`{}", word.end + gap)};
    };
    if (rest.starts_with(' ')) {
        if (strictness == Strictness::Unparsed && word.begin > 0 && text[word.begin - 1] == '&') // a YAML anchor
            return {word.end + 1, findOrEnd(text, "\r\n", word.end)};
        if (name == "Bearer" &&
            (strictness != Strictness::Recognized || wordAfter(1).slice(text).size() >= minBearerLength))
            return wordAfter(1);
        if (name == "Basic" && isDistinctive(wordAfter(1).slice(text)))
            return wordAfter(1);
    }
    const bool isHeader = name.starts_with("X-");
    if (!isSecretName(name) &&
        !((isHeader || strictness == Strictness::Unparsed) && suggestsSecret(name) && !name.ends_with("file")))
        return {};
    if (const auto value = findAssignedValue(text, word); !value.empty())
        return strictness == Strictness::Recognized ? confirmAssignedSecret(text, word, value) : value;
    for (const std::string_view gap : {" is ", " was ", " "})
        if (rest.starts_with(gap) && looksGenerated(wordAfter(gap.size()).slice(text), minBearerLength - 1))
            return wordAfter(gap.size());
    return {};
}

/// Returns whether the word looks like an access token.
bool isToken(std::string_view text, TextRange word, Strictness strictness)
{
    constexpr std::size_t minTokenLength = 20;
    const auto name = word.slice(text);
    if (strictness == Strictness::Recognized || name.size() < minTokenLength)
        return hasTokenPrefix(name);
    const bool isHost = word.end + 1 < text.size() && text[word.end] == '.' && isWordCharacter(text[word.end + 1]) &&
        name == lowerAscii(std::string(name));
    return !isHost && looksGenerated(name, minTokenLength) && !isCamelCaseName(name);
}

/// Returns whether `offset` follows a key such as "url:". In unstructured text the enclosing keys are unknown, so any
/// such URL may be a webhook URL.
bool followsWebhookKey(std::string_view text, std::size_t offset)
{
    static const Regex key = *Regex::compile(R"((?:^|\W|api_|webhook_)url["']?: *["']?$)");
    return key.matches(lineBefore(text, offset));
}

} // namespace

std::string TextRedactor::replaceSecret(std::string_view secret)
{
    if (m_policy.scope == RedactionScope::Recognized && isReference(secret))
        return std::string(secret);
    auto replacement =
        m_policy.usesMocks() && startsWithPasswordHash(secret) ? std::string(mockHash) : m_policy.replacement();
    m_secrets.add(secret, replacement, m_source);
    return replacement;
}

std::string TextRedactor::redactValue(const ConfigField& field, std::string_view value)
{
    const auto strictness = m_policy.scope == RedactionScope::Recognized || field.holdsCode() ? Strictness::Recognized
                                                                                              : Strictness::Suspected;
    if (field.holdsWebhookUrl() && value.find("://") != notFound)
        return m_secrets.replaceDistinctiveIn(redactUrl(value, true, strictness));
    if (field.holdsRequestPath())
        return redactText(redactRequestPath(value, strictness), strictness);
    if (field.isSecret(value, m_policy.scope) && value.find(pemBegin) == notFound)
        return replaceSecret(value);
    return redactText(value, strictness);
}

/// Returns the replacement for a PEM block. If keys are replaced by a mock key, certificates are replaced by the
/// matching mock certificate, because the servers check that the two belong together.
std::string TextRedactor::redactPemBlock(std::string_view block)
{
    const bool isCertificate = block.substr(pemBegin.size()).starts_with("CERTIFICATE");
    auto mock = trimSpace(isCertificate ? mockCertificate : mockKey);
    if (!isCertificate)
        for (const auto& line : splitAt(block, '\n'))
            if (line.find("-----") == notFound && mock.find(trimSpace(line)) == notFound)
                replaceSecret(line);
    if (m_policy.usesMocks())
        return mock;
    return isCertificate ? std::string(block) : m_policy.placeholder + lineBreaksOf(block);
}

std::string TextRedactor::redactText(std::string_view text, Strictness strictness)
{
    constexpr std::string_view pemEnd = "-----END ", dashes = "-----";
    std::string out;
    for (auto begin = text.find(pemBegin); begin != notFound; begin = text.find(pemBegin)) {
        const auto lastLine = std::min(text.find(pemEnd, begin), text.size());
        const auto end =
            std::min(text.find(dashes, lastLine + pemEnd.size()), text.size() - dashes.size()) + dashes.size();
        out += redactWords(text.substr(0, begin), strictness);
        out += redactPemBlock(text.substr(begin, end - begin));
        text.remove_prefix(end);
    }
    return out + redactWords(text, strictness);
}

std::string TextRedactor::redactComment(std::string_view comment) const
{
    TextRedactor scratch({.scope = m_policy.scope, .placeholder = m_policy.replacement()});
    return m_secrets.replaceDistinctiveIn(scratch.redactText(comment, Strictness::Suspected));
}

std::string TextRedactor::redactWords(std::string_view text, Strictness strictness)
{
    std::string out;
    for (TextRange word; word.begin < text.size(); word.begin = word.end) {
        while (word.end < text.size() && isWordCharacter(text[word.end]))
            ++word.end;
        if (startsWithPasswordHash(text.substr(word.begin)) || isToken(text, word, strictness)) {
            if (word.empty() || word.slice(text).starts_with("eyJ")) // hashes and JSON web tokens contain punctuation
                word.end = findOrEnd(text, " \t\r\n\"'`,&)]}", word.begin);
            out += replaceSecret(word.slice(text));
        } else if (word.empty()) {
            out += text[word.end++];
        } else if (text.substr(word.end).starts_with("://")) {
            word.end = findUrlEnd(text, word.end);
            out += redactUrl(word.slice(text),
                strictness == Strictness::Unparsed || followsWebhookKey(text, word.begin), strictness);
        } else {
            const auto embedded = findEmbeddedPassword(text, word);
            const auto secret = embedded.empty() ? findSecretAfter(text, word, strictness) : embedded;
            if (secret.empty() || (word.slice(text).ends_with("url") && secret.slice(text).starts_with("http"))) {
                out += word.slice(text);
                continue; // a later iteration redacts the URL, and keeps it valid
            }
            out.append(TextRange{word.begin, secret.begin}.slice(text));
            out.append(embedded.empty() && text[secret.begin - 1] == ':' ? " " : "");
            out += replaceSecret(secret.slice(text)) + lineBreaksOf(secret.slice(text));
            word.end = secret.end;
        }
    }
    return m_secrets.replaceDistinctiveIn(out);
}

} // namespace halab::redact
