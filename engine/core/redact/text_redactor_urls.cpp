// The part of TextRedactor that redacts URLs. It does not use parseUrl(), because invalid URLs hold secrets, too.

#include "base/ascii.h"
#include "base/text.h"
#include "base/url.h"
#include "redact/patterns.h"
#include "redact/text_range.h"
#include "redact/text_redactor.h"

#include <algorithm>

namespace halab::redact {

namespace {

constexpr std::size_t minTokenLengthInUrl = 10;

/// Returns whether a path segment looks like an API key or a UUID.
bool isKeySegment(std::string segment)
{
    constexpr std::size_t minKeyLength = 16;
    const bool isName = !isDistinctive(segment) || isCamelCaseName(segment);
    std::erase_if(segment, [](char c) { return c == '-' || c == '_'; });
    return !isName && looksGenerated(segment, minKeyLength);
}

/// Returns true if `host` and `path` look like the URL of a chat webhook, or of a service for paging, heartbeats or
/// remote write that takes its key in the path. The decision does not depend on the configuration key that holds the
/// URL.
bool isKnownWebhook(const std::string& host, const std::string& path)
{
    if (host.starts_with("hooks.") || host.contains(".webhook.") ||
        isListed(" hc-ping.com hchk.io cronitor.link nosnch.in ntfy.sh api.telegram.org ", host))
        return true;
    bool isBelowHooks = false, isBelowEndpoint = false;
    for (const auto& segment : splitAt(path, '/')) {
        if ((isBelowHooks && isDistinctive(segment)) || (isBelowEndpoint && isKeySegment(segment)) ||
            hasTokenPrefix(segment))
            return true;
        isBelowHooks = isBelowHooks || isListed(" hook hooks webhook webhookb2 webhooks ", segment);
        isBelowEndpoint = isBelowEndpoint ||
            isListed(" events heartbeat heartbeats incidents ingest integration integrations ping push receive "
                     "receiver remote_write write ",
                segment);
    }
    return false;
}

/// Returns whether `host` has no dot and is not an IPv6 address. Such a host is assumed to be a lab node or a service
/// on the servers' own network.
bool isLocalHost(const std::string& host) { return host.find_first_of(".[") == std::string::npos; }

bool isSecretPath(const std::string& host, const std::string& path, bool isWebhook, bool includesSuspected)
{
    constexpr std::size_t minMixedLength = 4; // longer than "v2"
    if (path.size() <= 1 || path == "/api/chat.postMessage") // Slack's public API, which needs a token
        return false;
    if (isKnownWebhook(host, path) || (isWebhook && (!isLocalHost(host) || isDistinctive(path))))
        return true;
    return includesSuspected &&
        (looksGenerated(path, isWebhook ? minMixedLength : minTokenLengthInUrl) ||
            (isWebhook && path != lowerAscii(path)) || path.contains('@'));
}

bool isSecretParameter(const std::string& name, const std::string& value, bool includesSuspected)
{
    const bool hasAt = value.contains('@');
    if (isSecretName("_" + name) || isListed(" auth key sig ", lowerAscii(name)) || hasTokenPrefix(value) ||
        (hasAt && value.find(':') < value.find('@')))
        return true;
    if (includesSuspected)
        return suggestsSecret(name) || name == "p" || hasAt || looksGenerated(value, minTokenLengthInUrl);
    return (suggestsSecret(name) || name == "p") && isDistinctive(value); // "p" is InfluxDB's password
}

std::string lowerAlphanumerics(std::string_view text) { return lowerAscii(joined(splitWords(text), "")); }

} // namespace

void TextRedactor::addName(std::string_view name) { m_names.insert(lowerAlphanumerics(name)); }

SecretSet::Copies TextRedactor::copiesOfUrlPart(std::string_view ending) const
{
    constexpr std::size_t minNameLength = 4;
    const std::string letters = lowerAlphanumerics(ending);
    const bool isName = letters.size() >= minNameLength &&
        std::ranges::any_of(m_names, [&](const std::string& name) { return name.contains(letters); });
    return isName ? SecretSet::Copies::MayBeNames : SecretSet::Copies::AreSecret;
}

std::size_t TextRedactor::findUrlEnd(std::string_view text, std::size_t separator)
{
    const auto end = std::min(text.find_first_of(" \t\r\n\"`<>{}|", separator), text.size());
    return text.find_last_not_of("')],.;\\$", end - 1) + 1;
}

std::string TextRedactor::redactUserInfo(std::string_view userInfo)
{
    const auto secret = userInfo.substr(userInfo.find(':') + 1); // all of it, if there is no colon
    if (isReference(secret) && m_policy.scope == RedactionScope::Recognized)
        return std::string(userInfo);
    replaceSecret(secret.empty() ? userInfo.substr(0, userInfo.size() - 1) : secret);
    auto replacement =
        m_policy.usesMocks() ? m_policy.replacement() + ":" + m_policy.replacement() : m_policy.placeholder;
    m_secrets.add(std::string(userInfo) + "@", replacement + "@", m_source);
    return replacement;
}

std::string TextRedactor::redactPath(const std::string& host, const std::string& path)
{
    auto replacement = "/" + m_policy.replacement();
    if (path.starts_with(replacement))
        return path;
    if (m_policy.usesMocks())
        replacement += "-" + std::to_string(m_pathNumbers.emplace(path, m_pathNumbers.size() + 1).first->second);
    m_secrets.add(host + path, host + replacement, m_source);
    const auto lastSegment = fileNameOf(path);
    const auto copies = copiesOfUrlPart(lastSegment);
    m_secrets.add(path, replacement, m_source, copies);
    // Earlier segments, such as the ID of a Slack workspace, also occur in public links.
    if (copies == SecretSet::Copies::AreSecret && looksGenerated(lastSegment, minTokenLengthInUrl))
        replaceSecret(lastSegment);
    return replacement;
}

std::string TextRedactor::redactRequestPath(std::string_view target, Strictness strictness)
{
    const auto queryBegin = findOrEnd(target, "?", 0);
    const std::string path = joined(splitAt(target.substr(0, queryBegin), '/'), "/", [&](const std::string& segment) {
        const bool isKey = isKeySegment(segment) && copiesOfUrlPart(segment) == SecretSet::Copies::AreSecret;
        return isKey ? replaceSecret(segment) : segment;
    });
    return path + redactQuery(target.substr(queryBegin), false, strictness);
}

/// Redacts the secrets in a URL's query and fragment. `query` includes the leading "?" or "#".
std::string TextRedactor::redactQuery(std::string_view query, bool isWebhook, Strictness strictness)
{
    std::string out;
    for (std::size_t begin = 0, end = 0; begin < query.size(); begin = end) {
        end = std::min(query.find_first_of("&#", begin + 1), query.size());
        const auto parameter = query.substr(begin + 1, end - begin - 1);
        const auto valueOffset = parameter.find('=') + 1; // 0 if there is no name
        const auto value = parameter.substr(valueOffset);
        const std::string name(parameter.substr(0, std::max<std::size_t>(valueOffset, 1) - 1));
        const bool isSecret = isSecretParameter(name, percentDecode(value), strictness != Strictness::Recognized);
        out.append(query.substr(begin, valueOffset + 1));
        if (value.empty() || !(isSecret || isWebhook)) {
            out.append(value);
            continue;
        }
        const auto replacement = isSecret ? replaceSecret(value) : m_policy.replacement();
        m_secrets.add(
            parameter, std::string(parameter.substr(0, valueOffset)) + replacement, m_source, copiesOfUrlPart(value));
        out.append(replacement);
    }
    return out;
}

std::string TextRedactor::redactUrl(std::string_view url, bool isWebhook, Strictness strictness)
{
    constexpr auto npos = std::string_view::npos;
    const bool includesSuspected = strictness != Strictness::Recognized;
    std::string out(url.substr(0, url.find("://") + 3));
    url.remove_prefix(out.size());
    // If the port is not a number, it is the start of a password with a "/" or "#" in it.
    const auto authority = url.substr(0, url.find_first_of("/?#"));
    const auto colon = authority.rfind(':');
    const bool hasInvalidPort = colon != npos && authority.find_first_not_of("0123456789]", colon + 1) != npos;
    if (const auto at = (hasInvalidPort && !authority.contains('@') ? url : authority).rfind('@'); at != npos) {
        out += redactUserInfo(url.substr(0, at)) + "@";
        url.remove_prefix(at + 1);
    }
    const auto pathBegin = std::min(url.find_first_of("/?#"), url.size());
    const auto queryBegin = std::min(url.find_first_of("?#", pathBegin), url.size());
    const std::string host(url.substr(0, pathBegin)), path(url.substr(pathBegin, queryBegin - pathBegin));
    out += host + (isSecretPath(host, path, isWebhook, includesSuspected) ? redactPath(host, path) : path);
    return out +
        redactQuery(url.substr(queryBegin), isWebhook && (includesSuspected || !isLocalHost(host)), strictness);
}

} // namespace halab::redact
