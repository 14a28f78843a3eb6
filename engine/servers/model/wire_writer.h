#pragma once

// Writes the Protocol Buffers wire format like the Go code that gogo/protobuf generates: fields are in order, and those
// with a zero value are omitted.

#include <bit>
#include <cstdint>
#include <string>
#include <string_view>

namespace halab::model {

/// Appends the fields of one protobuf message to `out`.
class WireWriter {
public:
    explicit WireWriter(std::string& out)
        : m_out(out)
    {
    }

    void writeUint64(int field, std::uint64_t value)
    {
        if (value != 0) {
            writeTag(field, 0);
            writeVarint(value);
        }
    }
    void writeDouble(int field, double value)
    {
        const auto bits = std::bit_cast<std::uint64_t>(value);
        if (bits == 0)
            return;
        writeTag(field, 1);
        for (int shift = 0; shift < 64; shift += 8)
            m_out += static_cast<char>(bits >> shift);
    }
    void writeString(int field, std::string_view value)
    {
        if (!value.empty())
            writeBytes(field, value);
    }
    /// Writes a length-delimited field even if it is empty, as needed for repeated fields and nested messages.
    void writeBytes(int field, std::string_view value)
    {
        writeTag(field, 2);
        writeVarint(value.size());
        m_out += value;
    }
    void writeVarint(std::uint64_t value)
    {
        for (; value >= 0x80; value >>= 7)
            m_out += static_cast<char>(value | 0x80);
        m_out += static_cast<char>(value);
    }

private:
    void writeTag(int field, unsigned wireType) { writeVarint(static_cast<std::uint64_t>(field) << 3 | wireType); }

    std::string& m_out;
};

} // namespace halab::model
