#include "classroom/join_code.h"

#include "base/url.h"
#include "classroom/messages.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <optional>

namespace halab::classroom {

namespace {

/// Crockford's base 32, which omits I, L, O and U because they are easily misread.
constexpr std::string_view codeAlphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr std::size_t shortCodeLength = 8, longCodeLength = 12, charactersPerGroup = 4;
constexpr int bitsPerCharacter = 5, shortChecksumBits = 8, longChecksumBits = 12, portBits = 16;

/// Returns a checksum of `bits` bits that detects wrong or swapped characters.
std::uint64_t checksumOf(std::uint64_t value, int bits)
{
    constexpr std::uint64_t multiplier = 0x9E3779B97F4A7C15; // Fibonacci hashing
    return ((value + 1) * multiplier) >> (64 - bits);
}

std::optional<std::uint64_t> decodeBase32Digit(char c)
{
    if (c >= 'a' && c <= 'z')
        c = static_cast<char>(c - 'a' + 'A');
    c = c == 'O' ? '0' : c == 'I' || c == 'L' ? '1' : c;
    const auto at = codeAlphabet.find(c);
    return at == std::string_view::npos ? std::nullopt : std::optional<std::uint64_t>(at);
}

/// Decodes a join code into the address of the class. Returns std::nullopt if `input` does not look like a join code.
/// Returns an error if it looks like a code but has a wrong checksum.
std::optional<Result<Endpoint>> decodeJoinCode(std::string_view input)
{
    std::uint64_t value = 0;
    std::size_t count = 0;
    for (const char c : input) {
        if (c == '-' || c == ' ')
            continue;
        const auto digit = decodeBase32Digit(c);
        if (!digit || ++count > longCodeLength)
            return std::nullopt;
        value = (value << bitsPerCharacter) | *digit;
    }
    if (count != shortCodeLength && count != longCodeLength)
        return std::nullopt;
    const int bits = count == shortCodeLength ? shortChecksumBits : longChecksumBits;
    const auto packedAddress = value >> bits;
    const bool isChecksumValid = checksumOf(packedAddress, bits) == (value & ((1U << bits) - 1));
    if (!isChecksumValid && input.find_first_of("-0123456789") == std::string_view::npos)
        return std::nullopt; // more likely a host name
    if (!isChecksumValid)
        return fail(ErrorKind::InvalidInput,
            "this code has a mistake: please compare it with the one on the wall. If it is a machine's name, add the "
            "port: NAME:7410");
    const auto port = count == shortCodeLength ? defaultClassPort : static_cast<std::uint16_t>(packedAddress & 0xFFFF);
    const auto ip = count == shortCodeLength ? packedAddress : packedAddress >> portBits;
    const auto byte = [ip](int at) { return static_cast<std::uint8_t>((ip >> at) & 0xFF); };
    return Endpoint{.host = IpAddress::v4(byte(24), byte(16), byte(8), byte(0)).toString(), .port = port};
}

} // namespace

std::string joinCodeOf(const SocketAddress& address)
{
    if (!address.ip.isV4())
        return {};
    std::uint64_t packedAddress = 0;
    for (const char byte : address.ip.bytes())
        packedAddress = (packedAddress << 8) | static_cast<std::uint8_t>(byte);
    const bool isShort = address.port == defaultClassPort;
    if (!isShort)
        packedAddress = (packedAddress << portBits) | address.port;
    const int bits = isShort ? shortChecksumBits : longChecksumBits;
    const auto value = (packedAddress << bits) | checksumOf(packedAddress, bits);
    const auto count = isShort ? shortCodeLength : longCodeLength;
    std::string code;
    for (std::size_t i = 0; i < count; ++i) {
        if (i > 0 && i % charactersPerGroup == 0)
            code += '-';
        code += codeAlphabet[(value >> (bitsPerCharacter * (count - 1 - i))) & 31];
    }
    return code;
}

Result<Endpoint> parseClassAddress(std::string_view input)
{
    while (!input.empty() && input.front() == ' ')
        input.remove_prefix(1);
    while (!input.empty() && (input.back() == ' ' || input.back() == '/'))
        input.remove_suffix(1);
    if (input.starts_with("http://"))
        input.remove_prefix(7);
    if (input.empty())
        return fail(ErrorKind::InvalidInput, "an address or the code on the wall is missing");
    if (const auto code = decodeJoinCode(input))
        return *code;
    if (const auto ip = IpAddress::parse(input))
        return Endpoint{.host = ip->toString(), .port = defaultClassPort};
    const auto isInvalidInHost = [](char c) {
        return c == '/' || c == '@' || c == '?' || c == '#' || c == '%' || c <= ' ';
    };
    if (std::ranges::any_of(input, isInvalidInHost))
        return fail(ErrorKind::InvalidInput, "this is neither an address nor a code");
    if (!input.contains(':'))
        return Endpoint{.host = std::string(input), .port = defaultClassPort};
    const auto parts = splitHostPort(input);
    HALAB_TRY(parts);
    std::uint16_t port = 0;
    const auto& digits = parts->second;
    const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), port);
    if (parts->first.empty() || read.ec != std::errc() || read.ptr != digits.data() + digits.size() || port == 0)
        return fail(ErrorKind::InvalidInput, "the port must be a number from 1 to 65535");
    return Endpoint{.host = parts->first, .port = port};
}

} // namespace halab::classroom
