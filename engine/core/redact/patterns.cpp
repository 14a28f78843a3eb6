#include "redact/patterns.h"

#include "base/ascii.h"
#include "base/regex.h"

#include <algorithm>
#include <array>
#include <string>

namespace halab::redact {

namespace {

constexpr std::string_view digits = "0123456789";

bool hasDigit(std::string_view text) { return text.find_first_of(digits) != std::string_view::npos; }

} // namespace

bool isAlphanumeric(char c) { return (c >= '0' && c <= '9') || (lowerAscii(c) >= 'a' && lowerAscii(c) <= 'z'); }

std::vector<std::string_view> splitWords(std::string_view text)
{
    std::vector<std::string_view> words;
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = ++end) {
        while (end < text.size() && isAlphanumeric(text[end]))
            ++end;
        if (end > begin)
            words.push_back(text.substr(begin, end - begin));
    }
    return words;
}

bool isListed(std::string_view list, std::string_view word) { return list.contains(" " + std::string(word) + " "); }

bool isSecretName(std::string_view name)
{
    static constexpr auto suffixes = std::to_array<std::string_view>({"password", "passwd", "passphrase", "pwd",
        "_pass", "secret", "secrets", "token", "token_id", "credentials", "authorization", "cookie", "apikey",
        "access_key", "api_key", "certificate_key", "consumer_key", "integration_key", "private_key", "routing_key",
        "secret_key", "service_key", "user_key", "webhook_url", "slack_api_url", "accountkey", "accesskey", "secretkey",
        "privatekey", "passwort", "kennwort", "wachtwoord", "senha"});
    auto normalized = lowerAscii(std::string(name));
    std::ranges::replace_if(
        normalized, [](char c) { return c == '-' || c == '.'; }, '_');
    return !normalized.contains('/') && // lab.yaml uses file paths as keys
        std::ranges::any_of(suffixes, [&](auto suffix) { return normalized.ends_with(suffix); });
}

bool suggestsSecret(std::string_view name)
{
    static constexpr auto parts =
        std::to_array<std::string_view>({"secret", "token", "password", "auth", "key", "cookie", "signature"});
    const auto lower = lowerAscii(std::string(name));
    return std::ranges::any_of(parts, [&](auto part) { return lower.contains(part); }) || isSecretName("_" + lower) ||
        isListed(" community code sig ", lower);
}

bool hasTokenPrefix(std::string_view text)
{
    constexpr std::size_t minLength = 10;
    static constexpr auto prefixes =
        std::to_array<std::string_view>({"xoxb-", "xoxp-", "xapp-", "ghp_", "glpat-", "glsa_", "AKIA", "eyJ"});
    return text.size() >= minLength &&
        std::ranges::any_of(prefixes, [&](auto prefix) { return text.starts_with(prefix); });
}

bool looksGenerated(std::string_view text, std::size_t minLength)
{
    return hasTokenPrefix(text) || std::ranges::any_of(splitWords(text), [&](std::string_view word) {
        return word.size() >= minLength && hasDigit(word) && word.find_first_not_of(digits) != std::string_view::npos;
    });
}

bool isCamelCaseName(std::string_view text)
{
    static const Regex name =
        *Regex::compileAnchored(R"((?:[A-Z]{1,5}(?:[a-z]{2,}|[a-z]*\d{1,3}[a-z]{0,2}[A-Z][a-z]{2,}))+)");
    return name.matches(text);
}

bool isDistinctive(std::string_view value)
{
    constexpr std::size_t minLength = 8;
    static const Regex ordinaryWord =
        *Regex::compileAnchored(R"((?:[A-Z]?[a-z]{1,19}|[A-Z]{1,19})\d{0,2}|\d{1,9}|\w{1,4})");
    return value.size() >= minLength &&
        !std::ranges::all_of(splitWords(value), [](std::string_view word) { return ordinaryWord.matches(word); });
}

bool isReference(std::string_view value)
{
    static const Regex reference = *Regex::compileAnchored(
        R"(\$\{\w+(?::?-|:?\?[^}]*)?\}|\$\(\w+\)|\$[A-Z][A-Z0-9_]*|\$\d|\{\{[^"]*\}\}|<[\w -]+>|__[A-Z0-9_]+__)");
    return reference.matches(value);
}

bool isProse(std::string_view comment)
{
    constexpr std::size_t maxWordLength = 20, maxLengthWithDigits = 5; // "v2", "15s"
    const auto lower = lowerAscii(std::string(comment));
    return !lower.contains('@') && std::ranges::none_of(splitWords(lower), [](std::string_view word) {
        return word.size() > (hasDigit(word) ? maxLengthWithDigits : maxWordLength) || suggestsSecret(word) ||
            isListed(" pw pin login user http https ", word);
    });
}

} // namespace halab::redact
