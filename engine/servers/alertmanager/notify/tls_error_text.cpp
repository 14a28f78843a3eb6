#include "alertmanager/notify/tls_error_text.h"

#include <optional>
#include <string_view>

namespace halab::alertmanager {

namespace {

/// The parts of the error `unable to VERB specified client cert (CERT) & key (KEY): REASON`.
struct KeyPairError {
    std::string_view verb, cert, key, reason;
};

std::optional<KeyPairError> parseKeyPairError(std::string_view text)
{
    constexpr std::string_view begin = "unable to ", cert = " specified client cert (", key = ") & key (", end = "): ";
    const auto certAt = text.find(cert), keyAt = text.find(key, certAt), endAt = text.find(end, keyAt);
    if (!text.starts_with(begin) || certAt == std::string_view::npos || keyAt == std::string_view::npos ||
        endAt == std::string_view::npos)
        return std::nullopt;
    const auto between = [&](std::size_t from, std::size_t to) { return text.substr(from, to - from); };
    return KeyPairError{.verb = between(begin.size(), certAt),
        .cert = between(certAt + cert.size(), keyAt),
        .key = between(keyAt + key.size(), endAt),
        .reason = text.substr(endAt + end.size())};
}

std::string formatUnreadableFile(const std::string& description, std::string_view file, std::string_view reason)
{
    return "unable to read " + description + ": unable to read file " + std::string(file) + ": " + std::string(reason);
}

} // namespace

std::string rewordTlsError(const Traits& traits, std::string text)
{
    constexpr std::string_view unreadableCaPrefix = "unable to load specified CA cert ",
                               invalidCaPrefix = "unable to use specified CA cert ";
    if (!traits.usesNewTlsErrors)
        return text;
    if (text.starts_with("x509: "))
        return "tls: failed to verify certificate: " + text;
    if (text.starts_with(unreadableCaPrefix))
        return "unable to read CA cert: unable to read file " + text.substr(unreadableCaPrefix.size());
    if (text.starts_with(invalidCaPrefix))
        return std::string(invalidCaPrefix) + "file " + text.substr(invalidCaPrefix.size());
    const auto pair = parseKeyPairError(text);
    if (!pair)
        return text;
    if (pair->verb != "read")
        return "unable to use specified client cert (file " + std::string(pair->cert) + ") & key (file " +
            std::string(pair->key) + "): " + std::string(pair->reason);
    const bool isCert = pair->reason.starts_with("open " + std::string(pair->cert) + ":");
    return formatUnreadableFile(
        isCert ? "specified client cert" : "specified client key", isCert ? pair->cert : pair->key, pair->reason);
}

} // namespace halab::alertmanager
