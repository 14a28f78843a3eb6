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

constexpr std::size_t headBytes = 12;
constexpr std::size_t labelBytesMax = 63;
constexpr std::size_t nameBytesMax = 255;
constexpr std::size_t pointersMax = 64; ///< Limit per name.
constexpr std::uint16_t datagramBytesMax = 4096;
constexpr std::uint16_t internetClass = 1;
constexpr std::uint16_t optionsType = 41;

constexpr std::array<std::pair<std::string_view, Type>, 5> typeNames{
    {{"A", Type::A}, {"AAAA", Type::AAAA}, {"MX", Type::MX}, {"NS", Type::NS}, {"SRV", Type::SRV}}};

tl::unexpected<Error> dnsError(const char* what) { return fail(ErrorKind::InvalidInput, std::string("dns: ") + what); }

void putNumber(std::string& out, std::uint16_t value)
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

    std::optional<std::uint16_t> number()
    {
        if (m_bytes.size() - m_at < 2)
            return std::nullopt;
        m_at += 2;
        return static_cast<std::uint16_t>(byteAt(m_at - 2) << 8U | byteAt(m_at - 1));
    }

    std::optional<std::string_view> take(std::size_t size)
    {
        if (m_bytes.size() - m_at < size)
            return std::nullopt;
        m_at += size;
        return m_bytes.substr(m_at - size, size);
    }

    /// Reads a domain name, following compression pointers. Returns it in zone file notation, with a trailing dot.
    std::optional<std::string> name()
    {
        std::string out;
        std::size_t at = m_at, pointers = 0;
        bool isHere = true;
        while (at < m_bytes.size()) {
            const std::size_t length = byteAt(at++);
            if (length >= 0xC0) {
                if (at >= m_bytes.size() || ++pointers > pointersMax)
                    return std::nullopt;
                const std::size_t to = (length & 0x3FU) << 8U | byteAt(at++);
                if (std::exchange(isHere, false))
                    m_at = at;
                at = to;
                continue;
            }
            if (isHere)
                m_at = at + length;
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

    std::size_t at() const { return m_at; }
    void moveTo(std::size_t at) { m_at = at; }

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
        if (std::string_view(".'@;()\"\\").find(c) != std::string_view::npos)
            out += '\\';
        out += c;
    }

    std::string_view m_bytes;
    std::size_t m_at = 0;
};

/// Parses the RDATA at the reader's position. Returns std::nullopt if it is malformed or of an unknown type.
std::optional<Record> recordOf(MessageReader& reader, std::uint16_t type, std::size_t size)
{
    Record record{.type = static_cast<Type>(type), .target = {}};
    const auto named = [&]() -> std::optional<Record> {
        auto name = reader.name();
        if (!name)
            return std::nullopt;
        record.target = std::move(*name);
        return record;
    };
    switch (record.type) {
    case Type::A:
    case Type::AAAA: {
        const auto bytes = reader.take(size);
        const auto address =
            bytes && size == (record.type == Type::A ? 4 : 16) ? IpAddress::fromBytes(*bytes) : dnsError("bad address");
        if (!address)
            return std::nullopt;
        record.target = address->toString();
        return record;
    }
    case Type::MX:
        return reader.number() ? named() : std::nullopt;
    case Type::SRV: {
        const auto priority = reader.number(), weight = reader.number(), port = reader.number();
        if (!priority || !weight || !port)
            return std::nullopt;
        record.port = *port;
        return named();
    }
    case Type::NS:
    case Type::CNAME:
        return named();
    }
    return std::nullopt;
}

bool isKnownType(std::uint16_t type)
{
    return type == static_cast<std::uint16_t>(Type::CNAME) || std::ranges::any_of(typeNames, [type](const auto& one) {
        return static_cast<std::uint16_t>(one.second) == type;
    });
}

/// Reads one record, and appends it to `out` if its type is known. Returns false if it is truncated or malformed.
bool readRecord(MessageReader& reader, std::vector<Record>& out)
{
    if (!reader.name())
        return false;
    const auto type = reader.number(), klass = reader.number();
    if (!type || !klass || !reader.take(4)) // skip the TTL
        return false;
    const auto size = reader.number();
    const auto begin = reader.at();
    if (!size || !reader.take(*size))
        return false;
    const auto end = reader.at();
    if (isKnownType(*type)) {
        reader.moveTo(begin);
        auto record = recordOf(reader, *type, *size);
        if (!record)
            return false;
        out.push_back(std::move(*record));
    }
    reader.moveTo(end);
    return true;
}

} // namespace

Type typeNamed(std::string_view name)
{
    const auto* found =
        std::ranges::find_if(typeNames, [name](const auto& one) { return equalIgnoringCase(one.first, name); });
    return found == typeNames.end() ? Type::SRV : found->second;
}

Result<std::string> questionFor(std::uint16_t id, std::string_view name, Type type)
{
    std::string out;
    putNumber(out, id);
    putNumber(out, 0x0100); // recursion desired
    for (const std::uint16_t count : {1, 0, 0, 1})
        putNumber(out, count);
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
    putNumber(out, static_cast<std::uint16_t>(type));
    putNumber(out, internetClass);
    // The EDNS OPT record advertises the largest UDP response that we accept.
    out += '\0';
    putNumber(out, optionsType);
    putNumber(out, datagramBytesMax);
    out.append(6, '\0');
    return out;
}

Result<Answer> readAnswer(std::string_view bytes, std::string_view question)
{
    constexpr std::size_t optionsBytes = 11;
    const auto asked = question.substr(headBytes, question.size() - headBytes - optionsBytes);
    if (bytes.size() < headBytes || bytes.substr(0, 2) != question.substr(0, 2))
        return dnsError("id mismatch");
    MessageReader reader(bytes);
    (void)reader.number();
    const auto flags = reader.number().value_or(0);
    const auto questions = reader.number().value_or(0), answers = reader.number().value_or(0);
    (void)reader.take(4);
    if ((flags & 0x8000U) == 0 || questions > 1)
        return dnsError("bad message");
    // The response must echo the question. Names are case-insensitive.
    if (questions == 1) {
        const auto repeated = reader.take(asked.size());
        if (!repeated || !equalIgnoringCase(*repeated, asked))
            return dnsError("answer to another question");
    }
    Answer answer{.code = flags & 0xF, .isCut = (flags & 0x0200U) != 0, .records = {}};
    for (int i = 0; i < answers; ++i)
        if (!readRecord(reader, answer.records)) {
            if (answer.isCut)
                break;
            return dnsError("overflow unpacking");
        }
    return answer;
}

} // namespace halab::dns
