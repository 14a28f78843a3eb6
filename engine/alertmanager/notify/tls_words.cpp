#include "alertmanager/notify/tls_words.h"

#include <optional>
#include <string_view>

namespace halab::alertmanager {

namespace tls_words {

/// The parts of the error `unable to VERB specified client cert (CERT) & key (KEY): REASON`.
struct PairComplaint {
    std::string_view verb, cert, key, reason;
};

std::optional<PairComplaint> readPairComplaint(std::string_view text)
{
    constexpr std::string_view begin = "unable to ", cert = " specified client cert (", key = ") & key (", end = "): ";
    const auto certAt = text.find(cert), keyAt = text.find(key, certAt), endAt = text.find(end, keyAt);
    if (!text.starts_with(begin) || certAt == std::string_view::npos || keyAt == std::string_view::npos ||
        endAt == std::string_view::npos)
        return std::nullopt;
    const auto between = [&](std::size_t from, std::size_t to) { return text.substr(from, to - from); };
    return PairComplaint{.verb = between(begin.size(), certAt),
        .cert = between(certAt + cert.size(), keyAt),
        .key = between(keyAt + key.size(), endAt),
        .reason = text.substr(endAt + end.size())};
}

std::string unreadable(const std::string& what, std::string_view file, std::string_view reason)
{
    return "unable to read " + what + ": unable to read file " + std::string(file) + ": " + std::string(reason);
}

} // namespace tls_words

std::string tlsWords(const Traits& traits, std::string text)
{
    constexpr std::string_view unreadCa = "unable to load specified CA cert ",
                               badCa = "unable to use specified CA cert ";
    if (!traits.saysLaterTls)
        return text;
    if (text.starts_with("x509: "))
        return "tls: failed to verify certificate: " + text;
    if (text.starts_with(unreadCa))
        return "unable to read CA cert: unable to read file " + text.substr(unreadCa.size());
    if (text.starts_with(badCa))
        return std::string(badCa) + "file " + text.substr(badCa.size());
    const auto pair = tls_words::readPairComplaint(text);
    if (!pair)
        return text;
    if (pair->verb != "read")
        return "unable to use specified client cert (file " + std::string(pair->cert) + ") & key (file " +
            std::string(pair->key) + "): " + std::string(pair->reason);
    const bool isCert = pair->reason.starts_with("open " + std::string(pair->cert) + ":");
    return tls_words::unreadable(
        isCert ? "specified client cert" : "specified client key", isCert ? pair->cert : pair->key, pair->reason);
}

} // namespace halab::alertmanager
