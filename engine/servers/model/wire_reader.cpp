#include "model/wire_reader.h"

#include <bit>
#include <cstring>

namespace halab::model {

namespace {

constexpr char wireCut[] = "unexpected EOF";
constexpr char wireOverflow[] = "proto: integer overflow";
constexpr char wireNegative[] = "proto: negative length found during unmarshaling";

} // namespace

bool WireReader::fail(std::string error)
{
    if (m_error.empty())
        m_error = std::move(error);
    m_at = m_end;
    return false;
}

bool WireReader::readVarint(std::uint64_t& out)
{
    // Most are of one byte: tags and short lengths.
    if (m_at != m_end && static_cast<unsigned char>(*m_at) < 0x80) {
        out = static_cast<unsigned char>(*m_at++);
        return true;
    }
    out = 0;
    for (unsigned shift = 0;; shift += 7) {
        if (shift >= 64)
            return fail(wireOverflow);
        if (m_at == m_end)
            return fail(wireCut);
        const auto byte = static_cast<unsigned char>(*m_at++);
        out |= static_cast<std::uint64_t>(byte & 0x7f) << shift;
        if (byte < 0x80)
            return true;
    }
}

bool WireReader::readLength(std::string_view& out)
{
    std::uint64_t length = 0;
    if (!readVarint(length))
        return false;
    if (static_cast<std::int64_t>(length) < 0)
        return fail(wireNegative);
    if (length > static_cast<std::uint64_t>(m_end - m_at))
        return fail(wireCut);
    out = {m_at, static_cast<std::size_t>(length)};
    m_at += length;
    return true;
}

bool WireReader::readFixed64(std::uint64_t& out)
{
    if (m_end - m_at < 8)
        return fail(wireCut);
    static_assert(std::endian::native == std::endian::little);
    std::memcpy(&out, m_at, 8);
    m_at += 8;
    return true;
}

bool WireReader::next()
{
    if (m_at == m_end)
        return false;
    m_fieldStart = m_at;
    if (!readVarint(m_tag))
        return false;
    m_field = static_cast<std::int32_t>(m_tag >> 3);
    if (hasType(WireType::EndGroup))
        return fail(std::string("proto: ") + m_message + ": wiretype end group for non-group");
    if (m_field <= 0)
        return fail(std::string("proto: ") + m_message + ": illegal tag " + std::to_string(m_field) + " (wire type " +
            std::to_string(m_tag) + ")");
    return true;
}

bool WireReader::expect(WireType type, const char* name)
{
    if (hasType(type))
        return true;
    return fail("proto: wrong wireType = " + std::to_string(m_tag & 7) + " for field " + name);
}

bool WireReader::bytes(const char* name, std::string_view& out)
{
    return expect(WireType::Bytes, name) && readLength(out);
}

bool WireReader::varint(const char* name, std::uint64_t& out)
{
    return expect(WireType::Varint, name) && readVarint(out);
}

bool WireReader::fixed64(const char* name, std::uint64_t& out)
{
    return expect(WireType::Fixed64, name) && readFixed64(out);
}

bool WireReader::real(const char* name, double& out)
{
    std::uint64_t bits = 0;
    if (!fixed64(name, bits))
        return false;
    out = std::bit_cast<double>(bits);
    return true;
}

bool WireReader::skipVarints(const char* name)
{
    std::vector<std::uint64_t> values;
    return varints(name, values);
}

bool WireReader::varints(const char* name, std::vector<std::uint64_t>& out, std::size_t keptMax)
{
    std::uint64_t value = 0;
    const auto keep = [&] {
        if (out.size() < keptMax)
            out.push_back(value);
        return true;
    };
    if (!hasType(WireType::Bytes))
        return varint(name, value) && keep();
    std::string_view packed;
    if (!readLength(packed))
        return false;
    // A number may not reach beyond its pack, but the original looks only for the end of the message.
    const char* const last = packed.data() + packed.size();
    for (m_at = packed.data(); m_at < last; keep())
        if (!readVarint(value))
            return false;
    return true;
}

bool WireReader::skipFixed64s(const char* name)
{
    std::uint64_t value = 0;
    if (!hasType(WireType::Bytes))
        return fixed64(name, value);
    std::string_view packed;
    if (!readLength(packed))
        return false;
    const char* const last = packed.data() + packed.size();
    for (m_at = packed.data(); m_at < last;)
        if (!readFixed64(value))
            return false;
    return true;
}

bool WireReader::skipValue(WireType type)
{
    std::uint64_t number = 0;
    std::string_view bytes;
    switch (type) {
    case WireType::Varint:
        return readVarint(number);
    case WireType::Fixed64:
        return readFixed64(number);
    case WireType::Bytes:
        return readLength(bytes);
    case WireType::Fixed32:
        if (m_end - m_at < 4)
            return fail(wireCut);
        m_at += 4;
        return true;
    default:
        return fail("proto: illegal wireType " + std::to_string(static_cast<unsigned>(type)));
    }
}

bool WireReader::skip()
{
    m_at = m_fieldStart;
    for (std::size_t depth = 0; m_at != m_end;) {
        std::uint64_t tag = 0;
        if (!readVarint(tag))
            return false;
        const auto type = wireTypeOf(tag);
        if (type == WireType::StartGroup) {
            ++depth;
        } else if (type == WireType::EndGroup) {
            if (depth == 0)
                return fail("proto: unexpected end of group");
            --depth;
        } else if (!skipValue(type)) {
            return false;
        }
        if (depth == 0)
            return true;
    }
    return fail(wireCut);
}

} // namespace halab::model
