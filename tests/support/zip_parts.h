#pragma once

// Reads an archive written by base/zip.h through its central directory, as unzip tools do.

#include "base/compression.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace halab::test {

inline std::uint32_t readLittleEndian(std::string_view bytes, std::size_t offset, std::size_t byteCount)
{
    std::uint32_t value = 0;
    for (std::size_t i = 0; i < byteCount && offset + i < bytes.size(); ++i)
        value |= std::uint32_t(static_cast<unsigned char>(bytes[offset + i])) << (8 * i);
    return value;
}

/// Returns the contents of the entries, keyed by name. Omits a compressed entry whose checksum or length is wrong.
inline std::map<std::string, std::string> unzipEntries(std::string_view zip)
{
    constexpr std::size_t endBytes = 22, centralBytes = 46, localBytes = 30, bytesMax = 64 * 1024 * 1024;
    std::map<std::string, std::string> entries;
    if (zip.size() < endBytes)
        return entries;
    const auto end = zip.size() - endBytes;
    auto offset = std::size_t(readLittleEndian(zip, end + 16, 4));
    for (auto remaining = readLittleEndian(zip, end + 10, 2); remaining > 0; --remaining) {
        const auto nameBytes = readLittleEndian(zip, offset + 28, 2);
        const auto name = std::string(zip.substr(offset + centralBytes, nameBytes));
        const auto localOffset = readLittleEndian(zip, offset + 42, 4),
                   packedBytes = readLittleEndian(zip, offset + 20, 4);
        const auto packed =
            zip.substr(localOffset + localBytes + readLittleEndian(zip, localOffset + 26, 2), packedBytes);
        if (readLittleEndian(zip, offset + 10, 2) == 0) {
            entries[name] = std::string(packed);
        } else { // wrap the deflate data as gzip, which verifies the CRC and size
            const std::string gzipHeader("\x1f\x8b\x08\0\0\0\0\0\0\x03", 10);
            const auto gzipTrailer = std::string(zip.substr(offset + 16, 4)) + std::string(zip.substr(offset + 24, 4));
            if (const auto text = gunzip(gzipHeader + std::string(packed) + gzipTrailer, bytesMax))
                entries[name] = *text;
        }
        offset += centralBytes + nameBytes;
    }
    return entries;
}

} // namespace halab::test
