#include "host/outbound/tls_files.h"

namespace halab::outbound {

namespace {

tls::Version versionNamed(const std::string& name, tls::Version otherwise)
{
    if (name == "TLS10")
        return tls::Version::Tls10;
    if (name == "TLS11")
        return tls::Version::Tls11;
    if (name == "TLS12")
        return tls::Version::Tls12;
    return name == "TLS13" ? tls::Version::Tls13 : otherwise;
}

/// Versions that nobody can agree on are another matter, which comes up with the first request.
bool isAboutPair(const Error& error)
{
    return error.message.starts_with("tls: ") && error.message.find("MinVersion") == std::string::npos &&
        error.kind != ErrorKind::Unsupported;
}

} // namespace

Result<std::string> readText(const Disk& disk, const ValueOrFile& text)
{
    return text.value.empty() && !text.file.empty() ? disk.read(text.file) : text.value;
}

Result<std::shared_ptr<const tls::ClientContext>> TlsFiles::context(const Disk& disk, const TlsConfig& config)
{
    auto authorities = readText(disk, config.ca);
    if (!authorities)
        return fail(
            ErrorKind::Io, "unable to load specified CA cert " + config.ca.file + ": " + authorities.error().message);
    auto certificates = readText(disk, config.cert), key = readText(disk, config.key);
    const auto pairError = [&](const char* verb, const Error& error) {
        return fail(ErrorKind::Io,
            std::string("unable to ") + verb + " specified client cert (" + config.cert.file + ") & key (" +
                config.key.file + "): " + error.message);
    };
    if (!certificates)
        return pairError("read", certificates.error());
    if (!key)
        return pairError("read", key.error());
    auto contents = *authorities + '\0' + *certificates + '\0' + *key;
    if (m_context && contents == m_contents)
        return m_context;
    auto made = tls::makeClientContext({.authorities = std::move(*authorities),
        .certificates = std::move(*certificates),
        .privateKey = std::move(*key),
        .serverName = config.serverName,
        .insecureSkipVerify = config.insecureSkipVerify,
        .least = versionNamed(config.minVersion, tls::Version::Tls12),
        .most = versionNamed(config.maxVersion, tls::Version::Tls13)});
    if (!made && made.error().message == "unable to use specified CA cert")
        return fail(ErrorKind::InvalidInput, made.error().message + " " + config.ca.file);
    if (!made && !config.cert.file.empty() && isAboutPair(made.error()))
        return pairError("use", made.error());
    HALAB_TRY(made);
    m_context = std::move(*made);
    m_contents = std::move(contents);
    return m_context;
}

} // namespace halab::outbound
