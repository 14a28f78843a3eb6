#include "prometheus/scrape/formats.h"

#include "base/gotext.h"
#include "base/media_type.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

struct Protocol {
    std::string_view name;
    std::string_view mediaType;
    exposition::Format format;
    bool hasEscaping; ///< whether the media type takes an `escaping` parameter; only 1.0.0 does
};

using exposition::Format;
constexpr std::array<Protocol, 4> protocols{{
    {"OpenMetricsText1.0.0", "application/openmetrics-text;version=1.0.0", Format::OpenMetrics, true},
    {"OpenMetricsText0.0.1", "application/openmetrics-text;version=0.0.1", Format::OpenMetrics, false},
    {"PrometheusText1.0.0", "text/plain;version=1.0.0", Format::Text, true},
    {"PrometheusText0.0.4", "text/plain;version=0.0.4", Format::Text, false},
}};

constexpr char earlyAccept[] =
    "application/openmetrics-text;version=1.0.0,application/openmetrics-text;version=0.0.1;q=0.75,"
    "text/plain;version=0.0.4;q=0.5,*/*;q=0.1";

const Protocol* protocolNamed(std::string_view name)
{
    const auto* found = std::ranges::find(protocols, name, &Protocol::name);
    return found == protocols.end() ? nullptr : found;
}

std::vector<const Protocol*> wantedProtocols(const ScrapeFormats& formats, const Traits& traits)
{
    std::vector<const Protocol*> wanted;
    for (const std::string& name : formats.protocols)
        if (const auto* protocol = protocolNamed(name))
            wanted.push_back(protocol);
    if (formats.protocols.empty())
        for (const Protocol& protocol : protocols)
            if (traits.readsUtf8 || protocol.name != "PrometheusText1.0.0")
                wanted.push_back(&protocol);
    return wanted;
}

/// Returns std::nullopt unless `type` is one of the two text media types.
std::optional<Format> knownFormat(std::string_view type)
{
    if (type == "application/openmetrics-text")
        return Format::OpenMetrics;
    return type == "text/plain" ? std::optional(Format::Text) : std::nullopt;
}

constexpr std::string_view protobufType = "application/vnd.google.protobuf";

tl::unexpected<Error> isProtobuf()
{
    return fail(ErrorKind::Unsupported, "the target answers in protobuf, which was not requested");
}

} // namespace

std::string acceptOf(const ScrapeFormats& formats, const Traits& traits)
{
    if (formats.protocols.empty() && !traits.readsQuotedNames)
        return earlyAccept;
    const std::string_view usualEscaping = readsAnyName(formats, traits) ? "allow-utf-8" : "underscores";
    const std::string escaping(formats.escapingScheme.empty() ? usualEscaping : formats.escapingScheme);
    // The first q value, in tenths, is the number of protocols that the release has (including PrometheusProto) plus
    // one.
    int weight = traits.readsUtf8 ? 6 : 5;
    std::string accept;
    for (const Protocol* protocol : wantedProtocols(formats, traits)) {
        accept += protocol->mediaType;
        if (protocol->hasEscaping && traits.readsUtf8)
            accept += ";escaping=" + escaping;
        accept += ";q=0." + std::to_string(weight--) + ",";
    }
    return accept + "*/*;q=0." + std::to_string(weight);
}

Result<exposition::Format> formatOfAnswer(
    const std::string& contentType, const ScrapeFormats& formats, const Traits& traits)
{
    if (!traits.asksContentType) {
        const auto format = exposition::formatOf(contentType);
        return format ? Result<Format>(*format) : isProtobuf();
    }
    const MediaType media = parseMediaType(contentType);
    if (media.fault.empty()) {
        if (const auto format = knownFormat(media.type))
            return *format;
        if (media.type == protobufType)
            return isProtobuf();
    }
    if (const auto* fallback = protocolNamed(formats.fallbackProtocol))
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

exposition::Rules pageRules(const Traits& traits)
{
    if (traits.writesFloatBounds)
        return exposition::Rules::V3;
    return traits.readsQuotedNames ? exposition::Rules::V2_53 : exposition::Rules::V2_42;
}

} // namespace halab::prometheus
