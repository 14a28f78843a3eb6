#pragma once

// Converts discovered names into label names.

#include <string>
#include <string_view>

namespace halab::prometheus {

/// Replaces each character that is invalid in a label name with an underscore, as needed for "app.kubernetes.io/name".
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
