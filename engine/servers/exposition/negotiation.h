#pragma once

#include "exposition/escaping.h"
#include "exposition/parser.h"

#include <string_view>

namespace halab::exposition {

struct NegotiatedFormat {
    Format format = Format::Text;
    std::string_view contentType;
};

/// What an Accept field gets from a page that offers both formats: the client's first choice by quality among text/plain
/// 0.0.4 and OpenMetrics 0.0.1 and 1.0.0, or else the text format. As client_golang's promhttp with OpenMetrics enabled
/// (Prometheus 2.42 and Alertmanager 0.25 do not enable it: their own /metrics is text for every Accept field).
NegotiatedFormat negotiate(std::string_view accept);

/// How a page in the text format shows names to who sends this Accept field, by the rules of the servers since 2.53: what
/// the client's choices say, up to the first that is the text format.
EscapingScheme negotiateEscaping(std::string_view accept);

} // namespace halab::exposition
