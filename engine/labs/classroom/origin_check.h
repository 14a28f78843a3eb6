#pragma once

// Protects the class API against cross-origin requests and DNS rebinding.

#include "host/http/message.h"

#include <string>

namespace halab::classroom {

/// Returns true if `request` may use the class API. Requests without origin headers are accepted, because the installed
/// program sends none. A browser's request must come from a page of this server. It must also address the server by IP
/// address, as localhost or by the machine's own name. An attacker could point any other name here (DNS rebinding).
bool hasTrustedOrigin(const http::Request& request, const std::string& machineName);

} // namespace halab::classroom
