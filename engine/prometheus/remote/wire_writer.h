#pragma once

// Writes the Protocol Buffers wire format like the Go code that gogo/protobuf generates: fields are in order, and those
// with a zero value are omitted.

#include <bit>
#include <cstdint>
#include <string>
#include <string_view>

namespace halab::prometheus {

/// Appends the fields of one protobuf message to `out`.
class WireWriter {
public:
    explicit WireWriter(std::string& out)
        : m_out(out)
    {
    }

    void number(int field, std::uint64_t value)
    {
        if (value != 0) {
            tag(field, 0);
            varint(value);
        }
    }
    void real(int field, double value)
    {
        const auto bits = std::bit_cast<std::uint64_t>(value);
        if (bits == 0)
            return;
        tag(field, 1);
        for (int shift = 0; shift < 64; shift += 8)
            m_out += static_cast<char>(bits >> shift);
    }
    void text(int field, std::string_view value)
    {
        if (!value.empty())
            bytes(field, value);
    }
    /// Writes a length-delimited field even if it is empty, as needed for repeated fields and nested messages.
    void bytes(int field, std::string_view value)
    {
        tag(field, 2);
        varint(value.size());
        m_out += value;
    }
    void varint(std::uint64_t value)
    {
        for (; value >= 0x80; value >>= 7)
            m_out += static_cast<char>(value | 0x80);
        m_out += static_cast<char>(value);
    }

private:
    void tag(int field, unsigned type) { varint(static_cast<std::uint64_t>(field) << 3 | type); }

    std::string& m_out;
};

} // namespace halab::prometheus
