#pragma once

// Reads an archive written by base/zip.h through its central directory, as unzip tools do.

#include "base/compression.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace halab::test {

inline std::uint32_t numberAt(std::string_view bytes, std::size_t at, std::size_t count)
{
    std::uint32_t value = 0;
    for (std::size_t i = 0; i < count && at + i < bytes.size(); ++i)
        value |= std::uint32_t(static_cast<unsigned char>(bytes[at + i])) << (8 * i);
    return value;
}

/// Returns the contents of the entries, keyed by name. Omits a compressed entry whose checksum or length is wrong.
inline std::map<std::string, std::string> partsOf(std::string_view zip)
{
    constexpr std::size_t endBytes = 22, centralBytes = 46, localBytes = 30, bytesMax = 64 * 1024 * 1024;
    std::map<std::string, std::string> parts;
    if (zip.size() < endBytes)
        return parts;
    const auto end = zip.size() - endBytes;
    auto at = std::size_t(numberAt(zip, end + 16, 4));
    for (auto left = numberAt(zip, end + 10, 2); left > 0; --left) {
        const auto nameBytes = numberAt(zip, at + 28, 2);
        const auto name = std::string(zip.substr(at + centralBytes, nameBytes));
        const auto local = numberAt(zip, at + 42, 4), packedBytes = numberAt(zip, at + 20, 4);
        const auto packed = zip.substr(local + localBytes + numberAt(zip, local + 26, 2), packedBytes);
        if (numberAt(zip, at + 10, 2) == 0) {
            parts[name] = std::string(packed);
        } else { // wrap the deflate data as gzip, which verifies the CRC and size
            const std::string head("\x1f\x8b\x08\0\0\0\0\0\0\x03", 10);
            const auto sums = std::string(zip.substr(at + 16, 4)) + std::string(zip.substr(at + 24, 4));
            if (const auto text = gunzip(head + std::string(packed) + sums, bytesMax))
                parts[name] = *text;
        }
        at += centralBytes + nameBytes;
    }
    return parts;
}

} // namespace halab::test
