#include "redact/messages.h"

#include "base/text.h"
#include "redact/patterns.h"
#include "redact/redactor.h"

#include <algorithm>

namespace halab::redact {

namespace {

const std::string secretMark = "<secret>";

/// Redacts each quoted text in `message` for which `isSecret` returns true. A quoted text starts after `opening`, whose
/// last character is the quote character, and ends at the next unescaped quote. Returns whether anything was replaced.
template <class Predicate> bool replaceQuoted(std::string& message, std::string_view opening, const Predicate& isSecret)
{
    bool replaced = false;
    for (auto begin = message.find(opening); begin != std::string::npos; begin = message.find(opening, begin)) {
        begin += opening.size();
        auto end = begin;
        while (end < message.size() && message[end] != opening.back())
            end += message[end] == '\\' ? 2 : 1;
        if (isSecret(message.substr(begin, end - begin))) {
            message.replace(begin, end - begin, secretMark);
            replaced = true;
        }
    }
    return replaced;
}

} // namespace

/// Returns the redaction policy for error messages and warnings.
RedactionPolicy messagePolicy()
{
    return {.scope = RedactionScope::Recognized, .comments = CommentHandling::Redact, .placeholder = secretMark};
}

SecretSet findSecretsInFiles(const std::map<std::string, std::string>& files)
{
    Redactor redactor(messagePolicy());
    for (const auto& [name, content] : files)
        redactor.redactFile(name, content);
    return redactor.secrets();
}

std::string redactMessage(std::string_view message, const SecretSet& secrets)
{
    constexpr auto strictness = TextRedactor::Strictness::Recognized;
    TextRedactor redactor(messagePolicy());
    std::string text(message);

    // Go's URL parser quotes the whole URL, and then the part that it rejects. Any part of an invalid URL may be
    // secret.
    const bool quotesSecretUrl = replaceQuoted(text, "parse \"",
        [&](const std::string& url) { return url.contains("://") || url.contains('@') || secrets.anyStartsWith(url); });
    for (const auto* opening : {"invalid port \"", "invalid URL escape \""})
        replaceQuoted(text, opening, [&](const std::string&) { return quotesSecretUrl; });
    // Go's YAML parser quotes the start of a value of the wrong type.
    for (const auto* opening : {"!!str `", "!!int `", "!!float `", "scheme \""})
        replaceQuoted(
            text, opening, [&](const std::string& value) { return secrets.anyStartsWith(trimmed(value, ".")); });
    // An unquoted secret that begins with * is taken for an alias. The file has not been parsed, so it may be any
    // key's.
    replaceQuoted(text, "unknown anchor '", [](const std::string&) { return true; });

    std::string out;
    std::string_view rest = text;
    for (auto separator = rest.find("://"); separator != std::string::npos; separator = rest.find("://")) {
        const auto end = TextRedactor::findUrlEnd(rest, separator);
        out += redactor.redactUrl(rest.substr(0, end), false, strictness);
        rest.remove_prefix(end);
    }
    return secrets.replaceIn(out.append(rest));
}

std::string redactLogText(std::string_view text)
{
    using enum TextRedactor::Strictness;
    TextRedactor redactor({.placeholder = secretMark});
    std::string out;
    for (auto separator = text.find("://"); separator != std::string::npos; separator = text.find("://")) {
        const auto begin =
            text.find_last_not_of("abcdefghijklmnopqrstuvwxyz", separator - std::min<std::size_t>(separator, 1)) + 1;
        auto end = TextRedactor::findUrlEnd(text, separator);
        end -= text[end - 1] == ':' ? 1 : 0; // as in "Post URL: dial tcp"
        const auto url = text.substr(std::min(begin, separator), end - std::min(begin, separator));
        const bool isAlertApi = url.ends_with("/api/v1/alerts") || url.ends_with("/api/v2/alerts");
        out += redactor.redactText(text.substr(0, end - url.size()), Recognized);
        out += redactor.redactUrl(url, !isAlertApi, isAlertApi ? Recognized : Suspected);
        text.remove_prefix(end);
    }
    return redactMessage(out + redactor.redactText(text, Recognized));
}

std::string redactExcerpt(std::string_view lines, const SecretSet& secrets)
{
    TextRedactor redactor({.placeholder = secretMark});
    return joined(splitAt(lines, '\n'), "\n", [&](const std::string& line) {
        const auto commentBegin = std::min(line.find(" #"), line.size());
        const auto code = line.substr(0, commentBegin), comment = line.substr(commentBegin);
        const auto redacted = secrets.replaceIn(redactor.redactText(code, TextRedactor::Strictness::Suspected));
        return redacted == code && isProse(comment) ? code + secrets.replaceIn(comment) : redacted;
    });
}

std::string redactUrlPasswords(std::string text)
{
    // JSON escapes an "&" in a password as \u0026. Any other backslash ends the URL.
    const auto findAuthorityEnd = [&](std::size_t from) {
        auto end = std::min(text.find_first_of("/?# \t\r\n\"'<>\\", from), text.size());
        while (text.compare(end, 2, "\\u") == 0)
            end = std::min(text.find_first_of("/?# \t\r\n\"'<>\\", end + 1), text.size());
        return end;
    };
    for (auto scheme = text.find("://"); scheme != std::string::npos; scheme = text.find("://", scheme)) {
        scheme += 3;
        const auto at = std::string_view(text).substr(scheme, findAuthorityEnd(scheme) - scheme).rfind('@');
        const auto colon = text.find(':', scheme);
        if (at != std::string::npos && colon < scheme + at)
            text.replace(colon + 1, scheme + at - colon - 1, "***");
    }
    return text;
}

} // namespace halab::redact
