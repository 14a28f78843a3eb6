#include "host/dns/message.h"

#include "base/ascii.h"
#include "host/address.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <optional>
#include <utility>

namespace halab::dns {

namespace {

constexpr std::size_t dnsHeaderBytes = 12;
constexpr std::size_t labelBytesMax = 63;
constexpr std::size_t nameBytesMax = 255;
/// Maximum number of DNS compression pointers followed in one domain name.
constexpr std::size_t compressionPointersMax = 64;
constexpr std::uint16_t datagramBytesMax = 4096;
constexpr std::uint16_t internetClass = 1;
constexpr std::uint16_t optRecordType = 41;

constexpr std::array<std::pair<std::string_view, DnsRecordType>, 5> typeNames{{{"A", DnsRecordType::A},
    {"AAAA", DnsRecordType::AAAA}, {"MX", DnsRecordType::MX}, {"NS", DnsRecordType::NS}, {"SRV", DnsRecordType::SRV}}};

std::unexpected<Error> dnsError(const char* what) { return fail(ErrorKind::InvalidInput, std::string("dns: ") + what); }

void appendUint16(std::string& out, std::uint16_t value)
{
    out += static_cast<char>(value >> 8U);
    out += static_cast<char>(value & 0xFFU);
}

/// Reads a DNS message sequentially. Reads past the end return std::nullopt.
class MessageReader {
public:
    explicit MessageReader(std::string_view bytes)
        : m_bytes(bytes)
    {
    }

    std::optional<std::uint16_t> readUint16()
    {
        if (m_bytes.size() - m_position < 2)
            return std::nullopt;
        m_position += 2;
        return static_cast<std::uint16_t>(byteAt(m_position - 2) << 8U | byteAt(m_position - 1));
    }

    std::optional<std::string_view> readBytes(std::size_t size)
    {
        if (m_bytes.size() - m_position < size)
            return std::nullopt;
        m_position += size;
        return m_bytes.substr(m_position - size, size);
    }

    /// Reads a domain name, following compression pointers. Returns it in zone file notation, with a trailing dot.
    std::optional<std::string> readName()
    {
        std::string out;
        std::size_t at = m_position, pointers = 0;
        bool isBeforeFirstPointer = true;
        while (at < m_bytes.size()) {
            const std::size_t length = byteAt(at++);
            if (length >= 0xC0) {
                if (at >= m_bytes.size() || ++pointers > compressionPointersMax)
                    return std::nullopt;
                const std::size_t to = (length & 0x3FU) << 8U | byteAt(at++);
                if (std::exchange(isBeforeFirstPointer, false))
                    m_position = at;
                at = to;
                continue;
            }
            if (isBeforeFirstPointer)
                m_position = at + length;
            if (length == 0)
                return out.empty() ? "." : out;
            if (length > labelBytesMax || m_bytes.size() - at < length || out.size() > 4 * nameBytesMax)
                return std::nullopt;
            for (const char c : m_bytes.substr(at, length))
                addEscaped(out, c);
            out += '.';
            at += length;
        }
        return std::nullopt;
    }

    std::size_t position() const { return m_position; }
    void seek(std::size_t at) { m_position = at; }

private:
    std::size_t byteAt(std::size_t at) const { return static_cast<unsigned char>(m_bytes[at]); }

    static void addEscaped(std::string& out, char c)
    {
        if (c < '!' || c > '~') {
            std::array<char, 8> digits{};
            (void)std::snprintf(
                digits.data(), digits.size(), "\\%03u", static_cast<unsigned>(static_cast<unsigned char>(c)));
            out += digits.data();
            return;
        }
        if (std::string_view(".'@;()\"\\").contains(c))
            out += '\\';
        out += c;
    }

    std::string_view m_bytes;
    std::size_t m_position = 0;
};

/// Parses the RDATA at the reader's position. Returns std::nullopt if it is malformed or of an unknown type.
std::optional<DnsRecord> parseRecordData(MessageReader& reader, std::uint16_t type, std::size_t size)
{
    DnsRecord record{.type = static_cast<DnsRecordType>(type), .target = {}};
    const auto withTargetName = [&]() -> std::optional<DnsRecord> {
        auto name = reader.readName();
        if (!name)
            return std::nullopt;
        record.target = std::move(*name);
        return record;
    };
    switch (record.type) {
    case DnsRecordType::A:
    case DnsRecordType::AAAA: {
        const auto bytes = reader.readBytes(size);
        const auto address = bytes && size == (record.type == DnsRecordType::A ? 4 : 16) ? IpAddress::fromBytes(*bytes)
                                                                                         : dnsError("bad address");
        if (!address)
            return std::nullopt;
        record.target = address->toString();
        return record;
    }
    case DnsRecordType::MX:
        return reader.readUint16() ? withTargetName() : std::nullopt;
    case DnsRecordType::SRV: {
        const auto priority = reader.readUint16(), weight = reader.readUint16(), port = reader.readUint16();
        if (!priority || !weight || !port)
            return std::nullopt;
        record.port = *port;
        return withTargetName();
    }
    case DnsRecordType::NS:
    case DnsRecordType::CNAME:
        return withTargetName();
    }
    return std::nullopt;
}

bool isKnownType(std::uint16_t type)
{
    return type == static_cast<std::uint16_t>(DnsRecordType::CNAME) ||
        std::ranges::any_of(
            typeNames, [type](const auto& entry) { return static_cast<std::uint16_t>(entry.second) == type; });
}

/// Reads one record, and appends it to `out` if its type is known. Returns false if it is truncated or malformed.
bool readRecord(MessageReader& reader, std::vector<DnsRecord>& out)
{
    if (!reader.readName())
        return false;
    const auto type = reader.readUint16(), klass = reader.readUint16();
    if (!type || !klass || !reader.readBytes(4)) // skip the TTL
        return false;
    const auto size = reader.readUint16();
    const auto begin = reader.position();
    if (!size || !reader.readBytes(*size))
        return false;
    const auto end = reader.position();
    if (isKnownType(*type)) {
        reader.seek(begin);
        auto record = parseRecordData(reader, *type, *size);
        if (!record)
            return false;
        out.push_back(std::move(*record));
    }
    reader.seek(end);
    return true;
}

} // namespace

DnsRecordType parseRecordType(std::string_view name)
{
    const auto* found =
        std::ranges::find_if(typeNames, [name](const auto& entry) { return equalIgnoringCase(entry.first, name); });
    return found == typeNames.end() ? DnsRecordType::SRV : found->second;
}

Result<std::string> encodeQuery(std::uint16_t id, std::string_view name, DnsRecordType type)
{
    std::string out;
    appendUint16(out, id);
    appendUint16(out, 0x0100); // recursion desired
    for (const std::uint16_t count : {1, 0, 0, 1})
        appendUint16(out, count);
    if (name.ends_with('.'))
        name.remove_suffix(1);
    if (name.size() + 2 > nameBytesMax)
        return dnsError("bad rdata");
    while (!name.empty()) {
        const auto dot = name.find('.');
        const auto label = name.substr(0, dot);
        if (label.empty() || label.size() > labelBytesMax)
            return dnsError("bad rdata");
        out += static_cast<char>(label.size());
        out += label;
        name.remove_prefix(dot == std::string_view::npos ? name.size() : dot + 1);
    }
    out += '\0';
    appendUint16(out, static_cast<std::uint16_t>(type));
    appendUint16(out, internetClass);
    // The EDNS OPT record advertises the largest UDP response that we accept.
    out += '\0';
    appendUint16(out, optRecordType);
    appendUint16(out, datagramBytesMax);
    out.append(6, '\0');
    return out;
}

Result<DnsResponse> parseResponse(std::string_view bytes, std::string_view query)
{
    constexpr std::size_t optRecordBytes = 11;
    const auto questionSection = query.substr(dnsHeaderBytes, query.size() - dnsHeaderBytes - optRecordBytes);
    if (bytes.size() < dnsHeaderBytes || bytes.substr(0, 2) != query.substr(0, 2))
        return dnsError("id mismatch");
    MessageReader reader(bytes);
    (void)reader.readUint16();
    const auto flags = reader.readUint16().value_or(0);
    const auto questions = reader.readUint16().value_or(0), answers = reader.readUint16().value_or(0);
    (void)reader.readBytes(4);
    if ((flags & 0x8000U) == 0 || questions > 1)
        return dnsError("bad message");
    // The response must echo the question. Names are case-insensitive.
    if (questions == 1) {
        const auto repeated = reader.readBytes(questionSection.size());
        if (!repeated || !equalIgnoringCase(*repeated, questionSection))
            return dnsError("answer to another question");
    }
    DnsResponse response{.responseCode = flags & 0xF, .isTruncated = (flags & 0x0200U) != 0, .records = {}};
    for (int i = 0; i < answers; ++i)
        if (!readRecord(reader, response.records)) {
            if (response.isTruncated)
                break;
            return dnsError("overflow unpacking");
        }
    return response;
}

} // namespace halab::dns
