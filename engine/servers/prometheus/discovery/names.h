#pragma once

// Converts discovered names into label names.

#include <string>
#include <string_view>

namespace halab::prometheus {

/// Replaces each byte other than an ASCII letter, digit or underscore with an underscore. For example,
/// "app.kubernetes.io/name" becomes "app_kubernetes_io_name".
inline std::string sanitizeLabelName(std::string_view text)
{
    std::string out(text);
    for (char& c : out) {
        const bool isValid = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
        if (!isValid)
            c = '_';
    }
    return out;
}

} // namespace halab::prometheus
