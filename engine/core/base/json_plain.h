#pragma once

// Finds the part of a JSON string that needs no escaping, 16 bytes at a time. Most of what the servers read and write
// is such text.

#include <array>
#include <bit>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace halab::json {

/// Returns the length of the prefix of `text` that needs no JSON escaping. The prefix ends at the first quote,
/// backslash, byte below 0x20, non-ASCII byte or character in `others`.
template <char... others> std::size_t plainPrefixLength(std::string_view text)
{
    using Bytes [[gnu::vector_size(16)]] = unsigned char;
    std::size_t at = 0;
    if constexpr (std::endian::native == std::endian::little)
        for (; at + sizeof(Bytes) <= text.size(); at += sizeof(Bytes)) {
            Bytes bytes;
            std::memcpy(&bytes, text.data() + at, sizeof bytes);
            const auto equals = [&](char c) { return bytes == static_cast<unsigned char>(c); };
            // Bytes below the space wrap around, so one comparison finds both them and non-ASCII bytes.
            const auto isControlOrNonAscii = (bytes - ' ') >= static_cast<unsigned char>(0x80 - ' ');
            const auto special = ((isControlOrNonAscii | equals('"') | equals('\\')) | ... | equals(others));
            const auto halves = std::bit_cast<std::array<std::uint64_t, 2>>(special);
            if (halves[0] != 0)
                return at + static_cast<std::size_t>(std::countr_zero(halves[0])) / 8;
            if (halves[1] != 0)
                return at + sizeof halves[0] + static_cast<std::size_t>(std::countr_zero(halves[1])) / 8;
        }
    const auto isPlain = [](char c) {
        return c >= ' ' && c != '"' && c != '\\' && static_cast<unsigned char>(c) < 0x80 && ((c != others) && ...);
    };
    while (at < text.size() && isPlain(text[at]))
        ++at;
    return at;
}

} // namespace halab::json
