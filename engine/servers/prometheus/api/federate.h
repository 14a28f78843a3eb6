#pragma once

#include "base/result.h"
#include "base/time.h"
#include "exposition/escaping.h"
#include "host/http/message.h"
#include "model/labels.h"
#include "prometheus/traits.h"
#include "tsdb/head.h"

#include <functional>
#include <string>
#include <vector>

namespace halab::prometheus {

/// How /metrics and /federate answer a client. Since 2.53 the type says how names are shown.
struct OwnPage {
    std::string contentType;
    exposition::EscapingScheme escaping;
};
OwnPage ownPage(const http::Request& request, const Traits& traits);

struct FederationOptions {
    std::int64_t now = 0; ///< milliseconds
    Duration lookback{};  ///< older samples are not shown
    model::Labels externalLabels;
    exposition::EscapingScheme escaping = exposition::EscapingScheme::AllowUtf8;
    promql::Semantics semantics; ///< in whose PromQL the selectors are
    bool quotesNames = true; ///< 2.42 writes any name as it is
};

/// The page of /federate: the newest sample of each series that a selector matches, in the text format 0.0.4 with its
/// timestamp; staleness markers are left out. Families by name, series in the order of their labels (the original's is
/// that of an unstable sort). A series' labels come first on its line, then the external labels that it lacks;
/// `instance` is always there, so that the server that scrapes this one does not add its own. Error: of a selector, as
/// the original says it. Source: Prometheus 2.42 web/federate.go; 3.5 for names in quotes, or escaped.
///
/// What is returned reads the head, on the node's thread, and gives who writes the page, on any thread.
struct FederationPage {
    std::function<std::string()> write;
    std::size_t series = 0; ///< at most
};
using ReadFederation = std::function<FederationPage(const tsdb::Head& head)>;
Result<ReadFederation> federate(const std::vector<std::string>& selectors, const FederationOptions& options);

} // namespace halab::prometheus
