#pragma once

// Loads the CA certificates selected by SSL_CERT_FILE and SSL_CERT_DIR, as Go's crypto/x509 does.

#include <QList>
#include <QSslCertificate>
#include <QString>
#include <QStringList>

#include <optional>

namespace halab::loopback {

/// Returns the certificates of the first readable file in `files`, and of all files in `folders`. Skips files without
/// certificates.
QList<QSslCertificate> readCaCertificates(const QStringList& files, const QStringList& folders);

/// Returns the CA certificates selected by SSL_CERT_FILE and SSL_CERT_DIR, or std::nullopt if neither is set.
/// SSL_CERT_FILE replaces the system's bundle. SSL_CERT_DIR is a colon-separated list that replaces the system's
/// folders. An unset variable keeps the system default. The result is cached until the variables change.
std::optional<QList<QSslCertificate>> caCertificatesFromEnvironment();

} // namespace halab::loopback
