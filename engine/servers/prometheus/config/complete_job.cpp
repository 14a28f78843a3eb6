// Applies the defaults from `global` to a scrape job and validates the result.
// Source: config/config.go, ScrapeConfig.Validate.

#include "base/gotext.h"
#include "base/text.h"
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
std::span<const std::string_view> supportedProtocols(const Traits& traits)
{
    return std::span(knownProtocols).first(traits.isAtLeast(v3_0) ? 5 : 4);
}

template <class Texts> std::string formatAsGoSlice(const Texts& texts) { return "[" + joined(texts, " ") + "]"; }

std::string validateProtocol(const std::string& protocol, const Traits& traits)
{
    const auto known = supportedProtocols(traits);
    return std::ranges::contains(known, protocol)
        ? std::string()
        : "unknown scrape protocol " + protocol + ", supported: " + formatAsGoSlice(known);
}

void inheritGlobalLimits(ScrapeConfig& job, const GlobalConfig& global)
{
    const auto inherit = [](std::uint64_t& jobValue, std::uint64_t globalValue) {
        jobValue = jobValue == 0 ? globalValue : jobValue;
    };
    inherit(job.bodySizeLimit, global.bodySizeLimit);
    inherit(job.sampleLimit, global.sampleLimit);
    inherit(job.targetLimit, global.targetLimit);
    inherit(job.labelLimit, global.labelLimit);
    inherit(job.labelNameLengthLimit, global.labelNameLengthLimit);
    inherit(job.labelValueLengthLimit, global.labelValueLengthLimit);
    inherit(job.keepDroppedTargets, global.keepDroppedTargets);
    if (job.scrapeFailureLogFile.empty())
        job.scrapeFailureLogFile = global.scrapeFailureLogFile;
}

/// Returns the scrape protocols of a job that does not set its own.
std::vector<std::string> inheritedProtocols(const ScrapeConfig& job, const GlobalConfig& global, const Traits& traits)
{
    if (!global.formats.protocols.empty())
        return global.formats.protocols;
    auto protocols = defaultProtocols(traits);
    if (job.nativeHistograms.scrapeNative.value_or(false))
        protocols.insert(protocols.begin(), "PrometheusProto");
    return protocols;
}

/// Fills in and validates the job's metric name validation scheme and escaping scheme.
BlockError resolveNameSchemes(ScrapeFormats& job, const ScrapeFormats& global)
{
    const auto isScheme = [](const std::string& name) { return name == "utf8" || name == "legacy"; };
    static constexpr char wrongScheme[] = " name validation method specified, must be either 'legacy' or 'utf8', got ";
    const std::string globalScheme = global.validationScheme.empty() ? "utf8" : global.validationScheme;
    if (!isScheme(globalScheme))
        return {"unknown global" + (wrongScheme + globalScheme)};
    if (job.validationScheme.empty())
        job.validationScheme = globalScheme;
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
        escaping = globalScheme == "legacy" ? "underscores" : "allow-utf-8";
    if (!isEscaping(escaping))
        return {"unknown global" + (wrongEscaping + globalScheme)};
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
    if (!traits.isAtLeast(v2_49))
        return {};
    if (!traits.isAtLeast(v3_0))
        return {"OpenMetricsText1.0.0", "OpenMetricsText0.0.1", "PrometheusText0.0.4"};
    return {"OpenMetricsText1.0.0", "OpenMetricsText0.0.1", "PrometheusText1.0.0", "PrometheusText0.0.4"};
}

std::vector<std::string> unsetProtocols() { return {""}; }

BlockError checkProtocols(
    const std::vector<std::string>& protocols, const Traits& traits, const std::string& blockDescription)
{
    if (!traits.isAtLeast(v2_49))
        return {};
    if (protocols.empty())
        return {"scrape_protocols cannot be empty for " + blockDescription, "scrape_protocols"};
    std::set<std::string> seen;
    for (const std::string& protocol : protocols) {
        if (!seen.insert(protocol).second)
            return {"duplicated protocol in scrape_protocols, got " + formatAsGoSlice(protocols) + " for " +
                    blockDescription,
                "scrape_protocols"};
        if (const auto error = validateProtocol(protocol, traits); !error.empty())
            return {"scrape_protocols: " + error + " for " + blockDescription, "scrape_protocols"};
    }
    return {};
}

BlockError finalizeScrapeConfig(ScrapeConfig& job, const GlobalConfig& global, const Traits& traits)
{
    const std::string blockDescription = "scrape config with job name " + goQuote(job.jobName);
    if (job.scrapeInterval == Duration{})
        job.scrapeInterval = global.scrapeInterval;
    if (job.scrapeTimeout > job.scrapeInterval)
        return {"scrape timeout greater than scrape interval for " + blockDescription, "scrape_timeout"};
    if (job.scrapeTimeout == Duration{})
        job.scrapeTimeout = std::min(global.scrapeTimeout, job.scrapeInterval);
    inheritGlobalLimits(job, global);
    if (!job.extraScrapeMetrics)
        job.extraScrapeMetrics = global.extraScrapeMetrics;
    if (!job.nativeHistograms.scrapeNative)
        job.nativeHistograms.scrapeNative = global.scrapeNativeHistograms;
    if (job.formats.protocols == unsetProtocols())
        job.formats.protocols = inheritedProtocols(job, global, traits);
    if (auto error = checkProtocols(job.formats.protocols, traits, blockDescription); !error.text.empty())
        return error;
    if (!traits.allowsUtf8Names)
        return {};
    if (!job.formats.fallbackProtocol.empty())
        if (const auto error = validateProtocol(job.formats.fallbackProtocol, traits); !error.empty())
            return {
                "invalid fallback_scrape_protocol for " + blockDescription + ": " + error, "fallback_scrape_protocol"};
    auto& histograms = job.nativeHistograms;
    if (!histograms.convertClassic)
        histograms.convertClassic = global.convertClassicHistograms.value_or(false);
    if (!histograms.alwaysScrapeClassic)
        histograms.alwaysScrapeClassic = global.alwaysScrapeClassicHistograms.value_or(false);
    if (traits.isAtLeast(v3_7) && job.formats.readsLegacyNames() && job.formats.escapingScheme.empty())
        job.formats.escapingScheme = "underscores";
    return resolveNameSchemes(job.formats, global.formats);
}

} // namespace halab::prometheus
