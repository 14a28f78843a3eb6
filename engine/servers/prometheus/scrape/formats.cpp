#include "prometheus/scrape/formats.h"

#include "base/gotext.h"
#include "base/media_type.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

struct ScrapeProtocol {
    std::string_view name;
    std::string_view mediaType;
    exposition::Format format;
    /// Whether the media type takes an `escaping` parameter. Only OpenMetricsText1.0.0 and PrometheusText1.0.0 do.
    bool hasEscaping;
};

using exposition::Format;
constexpr std::array<ScrapeProtocol, 4> scrapeProtocols{{
    {"OpenMetricsText1.0.0", "application/openmetrics-text;version=1.0.0", Format::OpenMetrics, true},
    {"OpenMetricsText0.0.1", "application/openmetrics-text;version=0.0.1", Format::OpenMetrics, false},
    {"PrometheusText1.0.0", "text/plain;version=1.0.0", Format::Text, true},
    {"PrometheusText0.0.4", "text/plain;version=0.0.4", Format::Text, false},
}};

constexpr char legacyAcceptHeader[] =
    "application/openmetrics-text;version=1.0.0,application/openmetrics-text;version=0.0.1;q=0.75,"
    "text/plain;version=0.0.4;q=0.5,*/*;q=0.1";

const ScrapeProtocol* findScrapeProtocol(std::string_view name)
{
    const auto* found = std::ranges::find(scrapeProtocols, name, &ScrapeProtocol::name);
    return found == scrapeProtocols.end() ? nullptr : found;
}

std::vector<const ScrapeProtocol*> requestedProtocols(const ScrapeFormats& formats, const Traits& traits)
{
    std::vector<const ScrapeProtocol*> requested;
    for (const std::string& name : formats.protocols)
        if (const auto* protocol = findScrapeProtocol(name))
            requested.push_back(protocol);
    if (formats.protocols.empty())
        for (const ScrapeProtocol& protocol : scrapeProtocols)
            if (traits.allowsUtf8Names || protocol.name != "PrometheusText1.0.0")
                requested.push_back(&protocol);
    return requested;
}

/// Returns the exposition format for the media type "text/plain" or "application/openmetrics-text". Returns
/// std::nullopt for any other type.
std::optional<Format> formatForMediaType(std::string_view type)
{
    if (type == "application/openmetrics-text")
        return Format::OpenMetrics;
    return type == "text/plain" ? std::optional(Format::Text) : std::nullopt;
}

constexpr std::string_view protobufType = "application/vnd.google.protobuf";

std::unexpected<Error> unexpectedProtobufError()
{
    return fail(ErrorKind::Unsupported, "the target answers in protobuf, which was not requested");
}

} // namespace

std::string scrapeAcceptHeader(const ScrapeFormats& formats, const Traits& traits)
{
    if (formats.protocols.empty() && !traits.readsQuotedNames)
        return legacyAcceptHeader;
    const std::string_view defaultEscaping = acceptsUtf8Names(formats, traits) ? "allow-utf-8" : "underscores";
    const std::string escaping(formats.escapingScheme.empty() ? defaultEscaping : formats.escapingScheme);
    // The first q value, in tenths. It is one more than the number of protocols in the release, counting
    // PrometheusProto.
    int weight = traits.allowsUtf8Names ? 6 : 5;
    std::string accept;
    for (const ScrapeProtocol* protocol : requestedProtocols(formats, traits)) {
        accept += protocol->mediaType;
        if (protocol->hasEscaping && traits.allowsUtf8Names)
            accept += ";escaping=" + escaping;
        accept += ";q=0." + std::to_string(weight--) + ",";
    }
    return accept + "*/*;q=0." + std::to_string(weight);
}

Result<exposition::Format> scrapeResponseFormat(
    const std::string& contentType, const ScrapeFormats& formats, const Traits& traits)
{
    if (!traits.requiresContentType) {
        const auto format = exposition::formatOf(contentType);
        return format ? Result<Format>(*format) : unexpectedProtobufError();
    }
    const MediaType media = parseMediaType(contentType);
    if (media.fault.empty()) {
        if (const auto format = formatForMediaType(media.type))
            return *format;
        if (media.type == protobufType)
            return unexpectedProtobufError();
    }
    if (const auto* fallback = findScrapeProtocol(formats.fallbackProtocol))
        return fallback->format;
    if (contentType.empty())
        return fail(ErrorKind::InvalidInput,
            "non-compliant scrape target sending blank Content-Type and no fallback_scrape_protocol specified for "
            "target");
    if (!media.fault.empty())
        return fail(ErrorKind::InvalidInput,
            "cannot parse Content-Type " + goQuote(contentType) + " and no fallback_scrape_protocol for target\n" +
                media.fault);
    return fail(ErrorKind::InvalidInput,
        "received unsupported Content-Type " + goQuote(contentType) +
            " and no fallback_scrape_protocol specified for target");
}

exposition::ParserVersion scrapeParserRules(const Traits& traits)
{
    if (traits.isAtLeast(v3_12))
        return exposition::ParserVersion::V3_11;
    if (traits.writesFloatBounds)
        return exposition::ParserVersion::V3;
    return traits.readsQuotedNames ? exposition::ParserVersion::V2_53 : exposition::ParserVersion::V2_42;
}

} // namespace halab::prometheus
