#pragma once

#include "alertmanager/alert.h"

#include <string>
#include <vector>

namespace halab::alertmanager {

/// Returns the value of the trace field `fingerprints`: those of the first 20 `alerts`, separated by commas.
inline std::string fingerprintList(const std::vector<AlertPtr>& alerts)
{
    constexpr std::size_t listedMax = 20;
    std::string out;
    for (std::size_t i = 0; i < alerts.size() && i < listedMax; ++i)
        out += (i > 0 ? "," : "") + model::fingerprintText(alerts[i]->fingerprint());
    return out;
}

} // namespace halab::alertmanager
