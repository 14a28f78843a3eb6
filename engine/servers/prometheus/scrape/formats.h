#pragma once

// Content negotiation for scrapes: which formats are requested, and how the response is parsed. Source:
// scrape/scrape.go of 2.42, 2.53 and 3.5.

#include "base/result.h"
#include "exposition/parser.h"
#include "prometheus/config/config.h"
#include "prometheus/traits.h"

#include <string>

namespace halab::prometheus {

/// Returns the Accept header of a scrape. It omits PrometheusProto, which this program cannot parse.
std::string scrapeAcceptHeader(const ScrapeFormats& formats, const Traits& traits);

/// Returns the format for a response's Content-Type. Protobuf is an error. In 3.x an unknown type is also an error,
/// unless the job has a fallback protocol.
Result<exposition::Format> scrapeResponseFormat(
    const std::string& contentType, const ScrapeFormats& formats, const Traits& traits);

/// Returns the release's rules for parsing a scrape response.
exposition::ParserVersion scrapeParserRules(const Traits& traits);

/// Returns true if the job accepts any UTF-8 in metric and label names.
inline bool acceptsUtf8Names(const ScrapeFormats& formats, const Traits& traits)
{
    return traits.allowsUtf8Names && !formats.readsLegacyNames();
}

} // namespace halab::prometheus
