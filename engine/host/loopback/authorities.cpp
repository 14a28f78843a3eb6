#include "host/loopback/authorities.h"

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

constexpr qint64 authorityBytesMax = 16LL * 1024 * 1024;

// The locations that Linux distributions use, in the order of crypto/x509.
const QStringList& systemFiles()
{
    static const QStringList files{"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt",
        "/etc/ssl/ca-bundle.pem", "/etc/pki/tls/cacert.pem", "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
        "/etc/ssl/cert.pem"};
    return files;
}

const QStringList& systemFolders()
{
    static const QStringList folders{"/etc/ssl/certs", "/etc/pki/tls/certs"};
    return folders;
}

std::optional<QList<QSslCertificate>> readFile(const QString& path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return std::nullopt;
    const auto pem = file.read(authorityBytesMax);
    return tls::parseAuthorities({pem.constData(), static_cast<std::size_t>(pem.size())});
}

/// Detects the hash-named links that certificate folders have for each certificate.
bool isLinkToNeighbour(const QFileInfo& entry)
{
    return entry.isSymLink() && QFileInfo(entry.symLinkTarget()).absolutePath() == entry.absolutePath();
}

} // namespace

QList<QSslCertificate> readAuthorities(const QStringList& files, const QStringList& folders)
{
    QList<QSslCertificate> found;
    QSet<QByteArray> known;
    const auto add = [&](const QList<QSslCertificate>& certificates) {
        for (const auto& certificate : certificates) {
            const auto digest = certificate.digest(QCryptographicHash::Sha256);
            if (!known.contains(digest))
                found.append(certificate);
            known.insert(digest);
        }
    };
    for (const auto& path : files) {
        if (const auto certificates = readFile(path)) {
            add(*certificates);
            break;
        }
    }
    for (const auto& folder : folders)
        for (const auto& entry : QDir(folder).entryInfoList(QDir::Files | QDir::Hidden))
            if (!isLinkToNeighbour(entry))
                add(readFile(entry.filePath()).value_or(QList<QSslCertificate>()));
    return found;
}

std::optional<QList<QSslCertificate>> chosenAuthorities()
{
    static std::mutex mutex;
    static std::pair<QString, QString> readFor;
    static QList<QSslCertificate> authorities;
    const std::pair chosen{qEnvironmentVariable("SSL_CERT_FILE"), qEnvironmentVariable("SSL_CERT_DIR")};
    const auto& [file, folders] = chosen;
    if (file.isEmpty() && folders.isEmpty())
        return std::nullopt;
    const std::scoped_lock lock(mutex);
    if (chosen != readFor) {
        authorities = readAuthorities(file.isEmpty() ? systemFiles() : QStringList{file},
            folders.isEmpty() ? systemFolders() : folders.split(':'));
        readFor = chosen;
    }
    return authorities;
}

} // namespace halab::loopback
