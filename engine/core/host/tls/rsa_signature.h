#pragma once

// RSA signatures (PKCS #1 v1.5) for JSON Web Tokens.

#include "base/result.h"

#include <string>
#include <string_view>

namespace halab::tls {

/// Signs `text` with the PKCS #1 or PKCS #8 private key `pem`. `digest` is "SHA256", "SHA384" or "SHA512". Errors use
/// Go's wording, such as `invalid key: Key must be a PEM encoded PKCS1 or PKCS8 key`.
Result<std::string> signRsa(std::string_view pem, const char* digest, std::string_view text);

} // namespace halab::tls
