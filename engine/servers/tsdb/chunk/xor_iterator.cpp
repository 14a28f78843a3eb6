#include "tsdb/chunk/xor_iterator.h"

namespace halab::tsdb {

bool XorIterator::readUvarint(std::uint64_t& out)
{
    out = 0;
    for (unsigned shift = 0; shift < 64 && m_bit + 8 <= m_bits; shift += 7) {
        const auto byte = read(8);
        out |= (byte & 0x7f) << shift;
        if (byte < 0x80)
            return true;
    }
    return false;
}

bool XorIterator::start(model::Sample& sample)
{
    if (m_state == State::Second) {
        m_state = State::Running;
        if (readUvarint(m_delta))
            return true;
        m_left = 0;
        return false;
    }
    std::uint64_t zigzag = 0;
    if (!readUvarint(zigzag) || m_bit + 64 > m_bits) {
        m_left = 0;
        return false;
    }
    m_t = static_cast<std::int64_t>((zigzag & 1U) != 0 ? ~(zigzag >> 1) : zigzag >> 1);
    m_value = read(64);
    m_state = State::Second;
    --m_left;
    sample = {m_t, std::bit_cast<double>(m_value)};
    return true;
}

} // namespace halab::tsdb
