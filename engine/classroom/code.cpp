#include "classroom/code.h"

#include "base/url.h"
#include "classroom/messages.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <optional>

namespace halab::classroom {

namespace code_detail {

/// Crockford's base 32, which omits I, L, O and U because they are easily misread.
constexpr std::string_view letters = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr std::size_t shortCode = 8, longCode = 12, group = 4;
constexpr int bitsOfLetter = 5, bitsOfCheck = 8, bitsOfLongCheck = 12, bitsOfPort = 16;

/// Returns a checksum of `bits` bits that detects wrong or swapped characters.
std::uint64_t checkOf(std::uint64_t value, int bits)
{
    constexpr std::uint64_t spread = 0x9E3779B97F4A7C15; // Fibonacci hashing
    return ((value + 1) * spread) >> (64 - bits);
}

std::optional<std::uint64_t> valueOf(char c)
{
    if (c >= 'a' && c <= 'z')
        c = static_cast<char>(c - 'a' + 'A');
    c = c == 'O' ? '0' : c == 'I' || c == 'L' ? '1' : c;
    const auto at = letters.find(c);
    return at == std::string_view::npos ? std::nullopt : std::optional<std::uint64_t>(at);
}

/// Returns std::nullopt if the text does not look like a join code, and an error if its checksum is wrong.
std::optional<Result<Endpoint>> readCode(std::string_view typed)
{
    std::uint64_t value = 0;
    std::size_t count = 0;
    for (const char c : typed) {
        if (c == '-' || c == ' ')
            continue;
        const auto letter = valueOf(c);
        if (!letter || ++count > longCode)
            return std::nullopt;
        value = (value << bitsOfLetter) | *letter;
    }
    if (count != shortCode && count != longCode)
        return std::nullopt;
    const int bits = count == shortCode ? bitsOfCheck : bitsOfLongCheck;
    const auto place = value >> bits;
    const bool isRight = checkOf(place, bits) == (value & ((1U << bits) - 1));
    if (!isRight && typed.find_first_of("-0123456789") == std::string_view::npos)
        return std::nullopt; // more likely a host name
    if (!isRight)
        return fail(ErrorKind::InvalidInput,
            "this code has a mistake: please compare it with the one on the wall. If it is a machine's name, add the "
            "port: NAME:7410");
    const auto port = count == shortCode ? usualPort : static_cast<std::uint16_t>(place & 0xFFFF);
    const auto ip = count == shortCode ? place : place >> bitsOfPort;
    const auto byte = [ip](int at) { return static_cast<std::uint8_t>((ip >> at) & 0xFF); };
    return Endpoint{.host = IpAddress::v4(byte(24), byte(16), byte(8), byte(0)).toString(), .port = port};
}

} // namespace code_detail

std::string codeOf(const SocketAddress& address)
{
    using namespace code_detail;
    if (!address.ip.isV4())
        return {};
    std::uint64_t place = 0;
    for (const char byte : address.ip.bytes())
        place = (place << 8) | static_cast<std::uint8_t>(byte);
    const bool isShort = address.port == usualPort;
    if (!isShort)
        place = (place << bitsOfPort) | address.port;
    const int bits = isShort ? bitsOfCheck : bitsOfLongCheck;
    const auto value = (place << bits) | checkOf(place, bits);
    const auto count = isShort ? shortCode : longCode;
    std::string code;
    for (std::size_t i = 0; i < count; ++i) {
        if (i > 0 && i % group == 0)
            code += '-';
        code += letters[(value >> (bitsOfLetter * (count - 1 - i))) & 31];
    }
    return code;
}

Result<Endpoint> placeOf(std::string_view typed)
{
    while (!typed.empty() && typed.front() == ' ')
        typed.remove_prefix(1);
    while (!typed.empty() && (typed.back() == ' ' || typed.back() == '/'))
        typed.remove_suffix(1);
    if (typed.starts_with("http://"))
        typed.remove_prefix(7);
    if (typed.empty())
        return fail(ErrorKind::InvalidInput, "an address or the code on the wall is missing");
    if (const auto code = code_detail::readCode(typed))
        return *code;
    if (const auto ip = IpAddress::parse(typed))
        return Endpoint{.host = ip->toString(), .port = usualPort};
    const auto isOdd = [](char c) { return c == '/' || c == '@' || c == '?' || c == '#' || c == '%' || c <= ' '; };
    if (std::ranges::any_of(typed, isOdd))
        return fail(ErrorKind::InvalidInput, "this is neither an address nor a code");
    if (typed.find(':') == std::string_view::npos)
        return Endpoint{.host = std::string(typed), .port = usualPort};
    const auto parts = splitHostPort(typed);
    HALAB_TRY(parts);
    std::uint16_t port = 0;
    const auto& digits = parts->second;
    const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), port);
    if (parts->first.empty() || read.ec != std::errc() || read.ptr != digits.data() + digits.size() || port == 0)
        return fail(ErrorKind::InvalidInput, "the port must be a number from 1 to 65535");
    return Endpoint{.host = parts->first, .port = port};
}

} // namespace halab::classroom
