#include "base/hash.h"

#include "base/ascii.h"

#include <QCryptographicHash>
#include <QMessageAuthenticationCode>
#include <xxhash.h>
#include <zlib.h>

namespace halab {

namespace {

    std::string cryptographicHash(std::string_view bytes, QCryptographicHash::Algorithm algorithm)
    {
        const QByteArrayView view(bytes.data(), static_cast<qsizetype>(bytes.size()));
        QCryptographicHash hash(algorithm);
        hash.addData(view);
        return hash.result().toStdString();
    }

} // namespace

std::uint64_t xxh64(std::string_view bytes) { return XXH64(bytes.data(), bytes.size(), 0); }

std::uint32_t crc32(std::string_view bytes)
{
    return static_cast<std::uint32_t>(::crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
}

std::string sha1Hex(std::string_view bytes) { return toHex(cryptographicHash(bytes, QCryptographicHash::Sha1)); }

std::string md5(std::string_view bytes) { return cryptographicHash(bytes, QCryptographicHash::Md5); }

std::string hmacSha256(std::string_view key, std::string_view bytes)
{
    return QMessageAuthenticationCode::hash(QByteArray(bytes.data(), qsizetype(bytes.size())),
        QByteArray(key.data(), qsizetype(key.size())), QCryptographicHash::Sha256)
        .toStdString();
}

std::string sha256Hex(std::string_view bytes) { return toHex(cryptographicHash(bytes, QCryptographicHash::Sha256)); }

std::string toHex(std::string_view bytes)
{
    return QByteArray::fromRawData(bytes.data(), qsizetype(bytes.size())).toHex().toStdString();
}

std::string fromHex(std::string_view text)
{
    // Qt skips other characters, and pads an odd number of digits.
    if (text.size() % 2 != 0 || !std::ranges::all_of(text, isHexDigit))
        return {};
    return QByteArray::fromHex(QByteArray::fromRawData(text.data(), qsizetype(text.size()))).toStdString();
}

} // namespace halab
