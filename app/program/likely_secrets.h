#pragma once

#include <string>
#include <vector>

namespace halab::app {

/// The lines of a file, from 1, that look as if they held a password or its hash, a token, a private key or a secret address.
std::vector<int> linesWithSecrets(const std::string& text);

} // namespace halab::app
