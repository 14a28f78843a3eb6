// CRC-32C: with the processor's instruction where there is one, else eight bytes at a time through tables.

#include "base/hash.h"

#include <array>
#include <bit>
#include <cstring>

#if defined(__x86_64__)
#include <nmmintrin.h>
#endif

namespace halab {

namespace {

constexpr std::uint32_t castagnoli = 0x82f63b78; // 0x1edc6f41, lowest bit first

using Crc32cTables = std::array<std::array<std::uint32_t, 256>, 8>;

constexpr Crc32cTables makeCrc32cTables()
{
    Crc32cTables tables{};
    for (std::uint32_t byte = 0; byte < 256; ++byte) {
        std::uint32_t state = byte;
        for (int bit = 0; bit < 8; ++bit)
            state = (state >> 1) ^ ((state & 1) != 0 ? castagnoli : 0);
        tables[0][byte] = state;
    }
    for (std::size_t k = 1; k < tables.size(); ++k)
        for (std::size_t byte = 0; byte < 256; ++byte)
            tables[k][byte] = (tables[k - 1][byte] >> 8) ^ tables[0][tables[k - 1][byte] & 0xff];
    return tables;
}

std::uint32_t crc32cSlices(std::string_view bytes, std::uint32_t state)
{
    static constexpr Crc32cTables tables = makeCrc32cTables();
    for (; bytes.size() >= 8 && std::endian::native == std::endian::little; bytes.remove_prefix(8)) {
        std::uint64_t word = 0;
        std::memcpy(&word, bytes.data(), 8);
        word ^= state;
        state = 0;
        for (std::size_t k = 0; k < 8; ++k)
            state ^= tables[7 - k][(word >> (8 * k)) & 0xff];
    }
    for (const char c : bytes)
        state = (state >> 8) ^ tables[0][(state ^ static_cast<unsigned char>(c)) & 0xff];
    return state;
}

#if defined(__x86_64__)
__attribute__((target("sse4.2"))) std::uint32_t crc32cByInstruction(std::string_view bytes, std::uint32_t state)
{
    std::uint64_t wide = state;
    for (; bytes.size() >= 8; bytes.remove_prefix(8)) {
        std::uint64_t word = 0;
        std::memcpy(&word, bytes.data(), 8);
        wide = _mm_crc32_u64(wide, word);
    }
    state = static_cast<std::uint32_t>(wide);
    for (const char c : bytes)
        state = _mm_crc32_u8(state, static_cast<unsigned char>(c));
    return state;
}
#endif

} // namespace

std::uint32_t crc32c(std::string_view bytes, std::uint32_t before)
{
#if defined(__x86_64__)
    static const bool hasInstruction = __builtin_cpu_supports("sse4.2");
    if (hasInstruction)
        return ~crc32cByInstruction(bytes, ~before);
#endif
    return crc32cByTable(bytes, before);
}

std::uint32_t crc32cByTable(std::string_view bytes, std::uint32_t before) { return ~crc32cSlices(bytes, ~before); }

} // namespace halab
