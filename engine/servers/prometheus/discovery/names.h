#pragma once

#include "base/ascii.h"

// Converts discovered names into label names.

#include <string>
#include <string_view>

namespace halab::prometheus {

/// Replaces each byte other than an ASCII letter, digit or underscore with an underscore. For example,
/// "app.kubernetes.io/name" becomes "app_kubernetes_io_name".
inline std::string sanitizeLabelName(std::string_view text)
{
    std::string out(text);
    for (char& c : out)
        if (!isAsciiWordCharacter(c))
            c = '_';
    return out;
}

} // namespace halab::prometheus
