#pragma once

// Converts between the address of a class and the short join code that the teacher shows to students.

#include "base/result.h"
#include "host/address.h"

#include <string>
#include <string_view>

namespace halab::classroom {

/// Encodes the address as a join code, such as "K7QM-2XHP". The code has eight characters for the default port, and
/// twelve for any other port. It includes a checksum against typos. Returns an empty string for IPv6.
std::string joinCodeOf(const SocketAddress& address);

/// Parses what a student types: a join code (case and dashes are ignored), or an IP address or host name with an
/// optional port. Errors are user-facing messages.
Result<Endpoint> parseClassAddress(std::string_view input);

} // namespace halab::classroom
