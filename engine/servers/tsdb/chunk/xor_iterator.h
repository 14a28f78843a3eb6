#pragma once

// Reads the samples of a chunk in Prometheus' XOR encoding (xor_writer.h). Sixty-four bits are loaded at a time.

#include "model/sample.h"
#include "tsdb/chunk/chunk.h"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace halab::tsdb {

/// Walks over a chunk's bytes, which must outlive it. Damaged bytes end the walk; they are never read past the end.
/// The functions that run for each sample are inlined by force, because Clang would otherwise call them.
class XorIterator {
public:
    XorIterator() = default;
    /// Bytes from elsewhere.
    explicit XorIterator(std::string_view bytes) : XorIterator(bytes, 0) {}
    /// A chunk of ours.
    explicit XorIterator(const Chunk& chunk) : XorIterator(chunk.bytes(), Chunk::padding) {}

    /// False at the end.
    [[gnu::always_inline]] bool next(model::Sample& sample)
    {
        if (m_left == 0)
            return false;
        if (m_state == State::Running) [[likely]]
            readDeltaOfDelta();
        else if (!start(sample))
            return false;
        else if (m_state == State::Second) // `sample` is the first one
            return true;
        m_t = static_cast<std::int64_t>(static_cast<std::uint64_t>(m_t) + m_delta);
        if (!readValue() || m_bit > m_bits) [[unlikely]] {
            m_left = 0;
            return false;
        }
        --m_left;
        sample = {m_t, std::bit_cast<double>(m_value)};
        return true;
    }

    /// Samples that are still to come, if the bytes are whole.
    std::size_t left() const { return m_left; }

private:
    enum class State : std::uint8_t { First, Second, Running };

    XorIterator(std::string_view bytes, std::size_t padding)
        : m_bytes(bytes.data()), m_bits(bytes.size() * 8), m_safe(bytes.size() + padding)
    {
        if (bytes.size() >= 2)
            m_left = (static_cast<std::uint32_t>(static_cast<unsigned char>(bytes[0])) << 8U)
                | static_cast<unsigned char>(bytes[1]);
    }

    /// The next bits, at least 57 of them, highest first; zeros behind the end.
    [[gnu::always_inline]] std::uint64_t peek() const
    {
        const auto byte = m_bit / 8;
        std::uint64_t word = 0;
        if (byte + 8 <= m_safe) [[likely]]
            std::memcpy(&word, m_bytes + byte, 8);
        else if (byte < m_safe)
            std::memcpy(&word, m_bytes + byte, m_safe - byte);
        return __builtin_bswap64(word) << (m_bit % 8);
    }
    /// 1 to 64 bits.
    std::uint64_t read(unsigned count)
    {
        if (count > 57) [[unlikely]] {
            const auto high = peek() >> 32;
            m_bit += 32;
            const auto low = peek() >> (96 - count);
            m_bit += count - 32;
            return (high << (count - 32)) | low;
        }
        const auto bits = peek() >> (64 - count);
        m_bit += count;
        return bits;
    }
    [[gnu::always_inline]] void readDeltaOfDelta()
    {
        const auto bits = peek();
        if (static_cast<std::int64_t>(bits) >= 0) { // 0: as before
            ++m_bit;
            return;
        }
        const auto ones = static_cast<unsigned>(std::countl_one(bits | (std::uint64_t{1} << 59)));
        if (ones >= 4 && (bits >> 60) == 15) [[unlikely]] {
            m_bit += 4;
            m_delta += read(64);
            return;
        }
        // 10: 14 bits, 110: 17, 1110: 20. Half the range and one more is still positive.
        const unsigned width = 8 + 3 * ones + 3;
        auto delta = (bits << (ones + 1)) >> (64 - width);
        if (delta > (std::uint64_t{1} << (width - 1)))
            delta -= std::uint64_t{1} << width;
        m_delta += delta;
        m_bit += ones + 1 + width;
    }
    /// False for a window of values that is wider than a value.
    [[gnu::always_inline]] bool readValue()
    {
        const auto bits = peek();
        if (static_cast<std::int64_t>(bits) >= 0) { // 0: as before
            ++m_bit;
            return true;
        }
        unsigned used = 2;
        if ((bits >> 62) == 3) { // 11: a new window
            const auto leading = static_cast<unsigned>(bits >> 57) & 31;
            const auto width = static_cast<unsigned>(bits >> 51) & 63;
            used = 13;
            m_width = width == 0 ? 64 : width;
            if (leading + m_width > 64)
                return false;
            m_trailing = 64 - leading - m_width;
        }
        if (used + m_width <= 57) {
            m_value ^= ((bits << used) >> (64 - m_width)) << m_trailing;
            m_bit += used + m_width;
            return true;
        }
        m_bit += used;
        m_value ^= read(m_width) << m_trailing;
        return true;
    }
    /// The first sample, then the first delta; both are rare. False if the bytes end.
    bool start(model::Sample& sample);
    bool readUvarint(std::uint64_t& out);

    const char* m_bytes = nullptr;
    std::size_t m_bits = 0;  ///< where the encoding ends
    std::size_t m_safe = 0;  ///< bytes that may be loaded
    std::size_t m_bit = 16;  ///< next bit to read, behind the count
    std::int64_t m_t = 0;
    std::uint64_t m_delta = 0;
    std::uint64_t m_value = 0;
    std::uint32_t m_left = 0;
    unsigned m_width = 64; ///< significant bits of the values' window
    unsigned m_trailing = 0;
    State m_state = State::First;
};

} // namespace halab::tsdb
