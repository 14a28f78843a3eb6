#include "host/loopback/ca_certificates.h"

#include "host/tls/pem.h"

#include <QByteArray>
#include <QDir>
#include <QFile>
#include <QSet>

#include <mutex>
#include <string_view>
#include <utility>

namespace halab::loopback {

namespace {

constexpr qint64 caFileBytesMax = 16LL * 1024 * 1024;

// The locations that Linux distributions use, in the order of crypto/x509.
const QStringList& systemCaFiles()
{
    static const QStringList files{"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
        "/etc/ssl/ca-bundle.pem", "/etc/pki/tls/cacert.pem", "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
        "/etc/ssl/cert.pem"};
    return files;
}

const QStringList& systemCaFolders()
{
    static const QStringList folders{"/etc/ssl/certs", "/etc/pki/tls/certs"};
    return folders;
}

std::optional<QList<QSslCertificate>> readCertificateFile(const QString& path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return std::nullopt;
    const auto pem = file.read(caFileBytesMax);
    return tls::parseAuthorities({pem.constData(), static_cast<std::size_t>(pem.size())});
}

/// Returns true for a symlink to a file in the same folder. Certificate folders have such a link, named by hash, for
/// each certificate.
bool isSameFolderSymlink(const QFileInfo& entry)
{
    return entry.isSymLink() && QFileInfo(entry.symLinkTarget()).absolutePath() == entry.absolutePath();
}

} // namespace

QList<QSslCertificate> readCaCertificates(const QStringList& files, const QStringList& folders)
{
    QList<QSslCertificate> found;
    QSet<QByteArray> seenDigests;
    const auto add = [&](const QList<QSslCertificate>& certificates) {
        for (const auto& certificate : certificates) {
            const auto digest = certificate.digest(QCryptographicHash::Sha256);
            if (!seenDigests.contains(digest))
                found.append(certificate);
            seenDigests.insert(digest);
        }
    };
    for (const auto& path : files) {
        if (const auto certificates = readCertificateFile(path)) {
            add(*certificates);
            break;
        }
    }
    for (const auto& folder : folders)
        for (const auto& entry : QDir(folder).entryInfoList(QDir::Files | QDir::Hidden))
            if (!isSameFolderSymlink(entry))
                add(readCertificateFile(entry.filePath()).value_or(QList<QSslCertificate>()));
    return found;
}

std::optional<QList<QSslCertificate>> caCertificatesFromEnvironment()
{
    static std::mutex mutex;
    static std::pair<QString, QString> cacheKey;
    static QList<QSslCertificate> authorities;
    const std::pair variables{qEnvironmentVariable("SSL_CERT_FILE"), qEnvironmentVariable("SSL_CERT_DIR")};
    const auto& [file, folders] = variables;
    if (file.isEmpty() && folders.isEmpty())
        return std::nullopt;
    const std::scoped_lock lock(mutex);
    if (variables != cacheKey) {
        authorities = readCaCertificates(file.isEmpty() ? systemCaFiles() : QStringList{file},
            folders.isEmpty() ? systemCaFolders() : folders.split(':'));
        cacheKey = variables;
    }
    return authorities;
}

} // namespace halab::loopback
