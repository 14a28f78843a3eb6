#pragma once

// Protects the class API against cross-origin requests and DNS rebinding.

#include "host/http/message.h"

#include <string>

namespace halab::classroom {

/// Returns true if the request comes from an installed program, which sends no origin headers, or from a page of this
/// server. A browser must address the server by IP address or by the machine's own name, because an attacker could
/// point any other name here (DNS rebinding).
bool hasTrustedOrigin(const http::Request& request, const std::string& machineName);

} // namespace halab::classroom
