#pragma once

#include "exposition/escaping.h"
#include "host/http/message.h"
#include "prometheus/traits.h"

#include <string>

namespace halab::prometheus {

/// How /metrics and /federate answer a client. Since 2.53 the type says how names are shown.
struct OwnPage {
    std::string contentType;
    exposition::EscapingScheme escaping;
};
OwnPage ownPage(const http::Request& request, const Traits& traits);

} // namespace halab::prometheus
