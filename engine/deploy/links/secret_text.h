#pragma once

// Secrets in a text that has no structure to go by: addresses, keys, "password=…", and words that nobody would write.

#include <map>
#include <string>
#include <string_view>

namespace halab::links {

inline constexpr char removedWord[] = "removed"; ///< stands in the place of a secret

/// Of a setting, a flag or a label: "smtp_auth_password", "api-token".
bool isSecretName(std::string_view name);

class SecretText {
public:
    /// `isStrict`: in a file that cannot be read, whatever may be a secret is one.
    std::string cleaned(std::string_view text, bool isStrict = false);
    /// `isSecret`: whoever knows its path may post there.
    std::string address(std::string_view url, bool isSecret);

private:
    std::string words(std::string_view text, bool isStrict);

    std::map<std::string, std::size_t> m_paths; ///< two webhooks stay two
};

} // namespace halab::links
