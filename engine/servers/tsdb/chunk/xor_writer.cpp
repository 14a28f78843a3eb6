#include "tsdb/chunk/xor_writer.h"

#include <algorithm>
#include <bit>
#include <cstring>

namespace halab::tsdb {

namespace {

/// Sizes that, with a chunk's header, fill the allocator's blocks.
constexpr std::size_t firstCapacity = 88 - sizeof(Chunk);
/// The longest sample has 145 bits; the writer stores eight bytes at a time.
constexpr std::size_t reserveBytes = 19 + 8;

/// Bits, highest first, behind those that are there. What follows the last bit is zero.
class BitCursor {
public:
    BitCursor(char* bytes, std::uint32_t bit) : m_bytes(bytes), m_bit(bit) {}

    /// The lowest `count` (1–56) bits of `bits`, above which there must be nothing.
    void write(std::uint64_t bits, unsigned count)
    {
        char* at = m_bytes + m_bit / 8;
        const unsigned used = m_bit % 8;
        auto word = static_cast<std::uint64_t>(static_cast<unsigned char>(*at)) << 56U;
        word = __builtin_bswap64(word | (bits << (64 - used - count)));
        std::memcpy(at, &word, sizeof word);
        m_bit += count;
    }
    /// Up to 64 bits.
    void writeLong(std::uint64_t bits, unsigned count)
    {
        if (count > 32) {
            write(bits >> 32U, count - 32);
            count = 32;
            bits &= 0xffffffffU;
        }
        write(bits, count);
    }
    void writeUvarint(std::uint64_t value)
    {
        for (; value >= 0x80; value >>= 7U)
            write((value & 0x7f) | 0x80, 8);
        write(value, 8);
    }
    std::uint32_t bit() const { return m_bit; }

private:
    char* m_bytes;
    std::uint32_t m_bit;
};

/// −(2^(n−1)−1) … 2^(n−1): the asymmetric range of a delta of deltas in n bits.
bool fitsBits(std::int64_t value, unsigned bits)
{
    const auto limit = std::int64_t{1} << (bits - 1);
    return -(limit - 1) <= value && value <= limit;
}

void writeDeltaOfDelta(BitCursor& out, std::uint64_t delta)
{
    const auto value = static_cast<std::int64_t>(delta);
    const auto low = [&](unsigned bits) { return delta & ((std::uint64_t{1} << bits) - 1); };
    if (value == 0) {
        out.write(0, 1);
    } else if (fitsBits(value, 14)) {
        out.write(0b10U << 14U | low(14), 16);
    } else if (fitsBits(value, 17)) {
        out.write(0b110U << 17U | low(17), 20);
    } else if (fitsBits(value, 20)) {
        out.write(0b1110U << 20U | low(20), 24);
    } else {
        out.write(0b1111, 4);
        out.writeLong(delta, 64);
    }
}

/// The bits of a value that lie in a window; 0: it was the same value.
unsigned writeValue(BitCursor& out, std::uint64_t difference, unsigned& leading, unsigned& trailing)
{
    if (difference == 0) {
        out.write(0, 1);
        return 0;
    }
    const auto zerosBefore = static_cast<unsigned>(std::min(std::countl_zero(difference), 31));
    const auto zerosBehind = static_cast<unsigned>(std::countr_zero(difference));
    std::uint64_t prefix = 0b10;
    unsigned prefixBits = 2;
    if (leading == 0xff || zerosBefore < leading || zerosBehind < trailing) {
        leading = zerosBefore;
        trailing = zerosBehind;
        // 64 significant bits do not fit into 6 bits; they are written as 0, which cannot occur otherwise.
        prefix = 0b11U << 11U | zerosBefore << 6U | ((64 - zerosBefore - zerosBehind) & 63U);
        prefixBits = 13;
    }
    const unsigned significant = 64U - leading - trailing;
    const auto bits = difference >> trailing;
    if (prefixBits + significant <= 56) {
        out.write(prefix << significant | bits, prefixBits + significant);
    } else {
        out.write(prefix, prefixBits);
        out.writeLong(bits, significant);
    }
    return significant;
}

} // namespace

void XorWriter::start()
{
    m_chunk = ChunkPtr::make(firstCapacity);
    m_chunk.m_chunk->m_bits = 16; // the count
}

Chunk& XorWriter::makeRoom()
{
    auto& chunk = *m_chunk.m_chunk;
    const auto needed = chunk.m_bits / 8 + reserveBytes;
    const bool isShared = chunk.m_owners.load(std::memory_order_acquire) != 1;
    if (!isShared && needed <= chunk.m_capacity) [[likely]]
        return chunk;
    std::size_t capacity = chunk.m_capacity;
    if (needed > capacity)
        capacity += std::max<std::size_t>(64, capacity / 2 / 16 * 16);
    m_chunk = m_chunk.clone(capacity);
    return *m_chunk.m_chunk;
}

void XorWriter::append(std::int64_t t, double v)
{
    auto& chunk = makeRoom();
    const unsigned count = chunk.m_count;
    const auto value = std::bit_cast<std::uint64_t>(v);
    BitCursor out(chunk.data(), chunk.m_bits);
    unsigned lastBits = 64; // written at once, at the end
    if (count == 0) {
        const auto zigzag = static_cast<std::uint64_t>(t) << 1U;
        out.writeUvarint(t < 0 ? ~zigzag : zigzag);
        out.writeLong(value, 64);
        chunk.m_minTime = t;
    } else {
        const auto delta = static_cast<std::uint64_t>(t) - static_cast<std::uint64_t>(m_t);
        if (count == 1)
            out.writeUvarint(delta);
        else
            writeDeltaOfDelta(out, delta - m_delta);
        unsigned leading = chunk.m_leading;
        unsigned trailing = chunk.m_trailing;
        lastBits = writeValue(out, value ^ m_value, leading, trailing);
        chunk.m_leading = static_cast<std::uint8_t>(leading);
        chunk.m_trailing = static_cast<std::uint8_t>(trailing & 0x7fU);
        m_delta = delta;
    }
    chunk.m_bits = out.bit();
    chunk.m_hasEmptyByte = lastBits != 0 && lastBits % 8 == 0 && out.bit() % 8 == 0;
    chunk.m_maxTime = t;
    chunk.m_count = static_cast<std::uint16_t>(count + 1);
    const auto encodedCount = __builtin_bswap16(chunk.m_count);
    std::memcpy(chunk.data(), &encodedCount, sizeof encodedCount);
    m_t = t;
    m_value = value;
}

ChunkPtr XorWriter::take()
{
    const auto wanted = m_chunk->bytes().size() + Chunk::padding;
    auto taken = std::exchange(m_chunk, ChunkPtr());
    // A reader may hold it: they keep theirs, which is no larger than what a copy would save.
    return taken->m_capacity > wanted ? taken.clone(wanted) : taken;
}

} // namespace halab::tsdb
