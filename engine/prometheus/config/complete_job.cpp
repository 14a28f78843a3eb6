// Applies the defaults from `global` to a scrape job and validates the result.
// Source: config/config.go, ScrapeConfig.Validate.

#include "base/gotext.h"
#include "prometheus/config/config_keys.h"

#include <algorithm>
#include <array>
#include <set>
#include <span>

namespace halab::prometheus {

namespace {

/// The scrape protocols, in the order in which Prometheus lists them.
constexpr std::array<std::string_view, 5> knownProtocols{
    "OpenMetricsText0.0.1", "OpenMetricsText1.0.0", "PrometheusProto", "PrometheusText0.0.4", "PrometheusText1.0.0"};

/// Returns the scrape protocols that the release supports. PrometheusText1.0.0 was added in 3.0.
std::span<const std::string_view> protocolsOf(const Traits& traits)
{
    return std::span(knownProtocols).first(traits.knows(v3_0) ? 5 : 4);
}

template <class Texts> std::string listed(const Texts& texts)
{
    std::string out;
    for (const auto& text : texts)
        (out += out.empty() ? "" : " ") += text;
    return "[" + out + "]";
}

std::string protocolComplaint(const std::string& protocol, const Traits& traits)
{
    const auto known = protocolsOf(traits);
    return std::ranges::find(known, protocol) != known.end()
        ? std::string()
        : "unknown scrape protocol " + protocol + ", supported: " + listed(known);
}

void takeLimits(ScrapeConfig& job, const GlobalConfig& global)
{
    const auto take = [](std::uint64_t& own, std::uint64_t common) { own = own == 0 ? common : own; };
    take(job.bodySizeLimit, global.bodySizeLimit);
    take(job.sampleLimit, global.sampleLimit);
    take(job.targetLimit, global.targetLimit);
    take(job.labelLimit, global.labelLimit);
    take(job.labelNameLengthLimit, global.labelNameLengthLimit);
    take(job.labelValueLengthLimit, global.labelValueLengthLimit);
    take(job.keepDroppedTargets, global.keepDroppedTargets);
    if (job.scrapeFailureLogFile.empty())
        job.scrapeFailureLogFile = global.scrapeFailureLogFile;
}

/// Returns the scrape protocols of a job that does not set its own.
std::vector<std::string> usualProtocols(const ScrapeConfig& job, const GlobalConfig& global, const Traits& traits)
{
    if (!global.formats.protocols.empty())
        return global.formats.protocols;
    auto usual = defaultProtocols(traits);
    if (job.nativeHistograms.scrapeNative.value_or(false))
        usual.insert(usual.begin(), "PrometheusProto");
    return usual;
}

/// Fills in and validates the job's metric name validation scheme and escaping scheme.
Complaint completeNames(ScrapeFormats& job, const ScrapeFormats& global)
{
    const auto isScheme = [](const std::string& name) { return name == "utf8" || name == "legacy"; };
    static constexpr char wrongScheme[] = " name validation method specified, must be either 'legacy' or 'utf8', got ";
    const std::string common = global.validationScheme.empty() ? "utf8" : global.validationScheme;
    if (!isScheme(common))
        return {"unknown global" + (wrongScheme + common)};
    if (job.validationScheme.empty())
        job.validationScheme = common;
    if (!isScheme(job.validationScheme))
        return {"unknown scrape config" + (wrongScheme + job.validationScheme), "metric_name_validation_scheme"};

    const auto isEscaping = [](const std::string& name) {
        return name == "allow-utf-8" || name == "underscores" || name == "dots" || name == "values";
    };
    // Like Prometheus, these two messages show the validation scheme instead of the escaping scheme.
    static constexpr char wrongEscaping[] =
        " name escaping method specified, must be one of 'allow-utf-8', 'underscores', 'dots', or 'values', got ";
    std::string escaping = global.escapingScheme;
    if (escaping.empty())
        escaping = common == "legacy" ? "underscores" : "allow-utf-8";
    if (!isEscaping(escaping))
        return {"unknown global" + (wrongEscaping + common)};
    if (job.escapingScheme.empty())
        job.escapingScheme = escaping;
    if (!isEscaping(job.escapingScheme))
        return {"unknown scrape config" + (wrongEscaping + job.validationScheme), "metric_name_escaping_scheme"};
    if (job.escapingScheme == "allow-utf-8" && job.validationScheme != "utf8")
        return {
            "utf8 metric names requested but validation scheme is not set to UTF8", "metric_name_validation_scheme"};
    return {};
}

} // namespace

std::vector<std::string> defaultProtocols(const Traits& traits)
{
    if (!traits.knows(v2_49))
        return {};
    if (!traits.knows(v3_0))
        return {"OpenMetricsText1.0.0", "OpenMetricsText0.0.1", "PrometheusText0.0.4"};
    return {"OpenMetricsText1.0.0", "OpenMetricsText0.0.1", "PrometheusText1.0.0", "PrometheusText0.0.4"};
}

std::vector<std::string> unsetProtocols() { return {""}; }

Complaint checkProtocols(const std::vector<std::string>& protocols, const Traits& traits, const std::string& where)
{
    if (!traits.knows(v2_49))
        return {};
    if (protocols.empty())
        return {"scrape_protocols cannot be empty for " + where, "scrape_protocols"};
    std::set<std::string> seen;
    for (const std::string& protocol : protocols) {
        if (!seen.insert(protocol).second)
            return {"duplicated protocol in scrape_protocols, got " + listed(protocols) + " for " + where,
                "scrape_protocols"};
        if (const auto complaint = protocolComplaint(protocol, traits); !complaint.empty())
            return {"scrape_protocols: " + complaint + " for " + where, "scrape_protocols"};
    }
    return {};
}

Complaint completeJob(ScrapeConfig& job, const GlobalConfig& global, const Traits& traits)
{
    const std::string where = "scrape config with job name " + goQuote(job.jobName);
    if (job.scrapeInterval == Duration{})
        job.scrapeInterval = global.scrapeInterval;
    if (job.scrapeTimeout > job.scrapeInterval)
        return {"scrape timeout greater than scrape interval for " + where, "scrape_timeout"};
    if (job.scrapeTimeout == Duration{})
        job.scrapeTimeout = std::min(global.scrapeTimeout, job.scrapeInterval);
    takeLimits(job, global);
    if (!job.extraScrapeMetrics)
        job.extraScrapeMetrics = global.extraScrapeMetrics;
    if (!job.nativeHistograms.scrapeNative)
        job.nativeHistograms.scrapeNative = global.scrapeNativeHistograms;
    if (job.formats.protocols == unsetProtocols())
        job.formats.protocols = usualProtocols(job, global, traits);
    if (auto complaint = checkProtocols(job.formats.protocols, traits, where); !complaint.text.empty())
        return complaint;
    if (!traits.readsUtf8)
        return {};
    if (!job.formats.fallbackProtocol.empty())
        if (const auto complaint = protocolComplaint(job.formats.fallbackProtocol, traits); !complaint.empty())
            return {"invalid fallback_scrape_protocol for " + where + ": " + complaint, "fallback_scrape_protocol"};
    auto& histograms = job.nativeHistograms;
    if (!histograms.convertClassic)
        histograms.convertClassic = global.convertClassicHistograms.value_or(false);
    if (!histograms.alwaysScrapeClassic)
        histograms.alwaysScrapeClassic = global.alwaysScrapeClassicHistograms.value_or(false);
    if (traits.knows(v3_7) && job.formats.readsLegacyNames() && job.formats.escapingScheme.empty())
        job.formats.escapingScheme = "underscores";
    return completeNames(job.formats, global.formats);
}

} // namespace halab::prometheus
