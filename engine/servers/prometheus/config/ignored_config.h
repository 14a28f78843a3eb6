#pragma once

// Configuration blocks that are parsed, validated and printed, but have no effect unless noted.

#include "base/time.h"
#include "host/outbound/client_config.h"
#include "model/labels.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::prometheus {

struct RuntimeConfig {
    long long gogc = 75;
    /// The log level from the configuration file, supported since 3.15. The emulation applies it, overriding
    /// --log.level.
    std::string logLevel;

    bool operator==(const RuntimeConfig&) const = default;
};

struct OtlpConfig {
    bool promoteAllResourceAttributes = false;
    std::vector<std::string> promoteResourceAttributes, ignoreResourceAttributes;
    std::string translationStrategy = "UnderscoreEscapingWithSuffixes";
    bool keepIdentifyingResourceAttributes = false, convertHistogramsToNhcb = false;
    bool promoteScopeMetadata = false, sanitizesUnderscores = true, preservesMultipleUnderscores = true;

    bool operator==(const OtlpConfig&) const = default;
};

struct TracingConfig {
    std::string clientType = "grpc", endpoint;
    double samplingFraction = 0;
    bool insecure = false;
    std::optional<outbound::TlsConfig> tls;
    std::map<std::string, std::string> headers;
    std::string compression;
    Duration timeout{};

    bool operator==(const TracingConfig&) const = default;
};

/// The settings for signing requests with AWS Signature Version 4.
struct Sigv4Config {
    std::string region, accessKey, secretKey, profile, roleArn;

    bool operator==(const Sigv4Config&) const = default;
};

struct RemoteReadConfig {
    std::string url;
    Duration remoteTimeout = std::chrono::minutes{1};
    std::uint64_t chunkedReadLimit = 50'000'000;
    std::map<std::string, std::string> headers;
    bool readRecent = false;
    std::string name;
    outbound::ClientConfig client;
    model::Labels requiredMatchers;
    bool filterExternalLabels = true;

    bool operator==(const RemoteReadConfig&) const = default;
};

/// A scrape job's native histogram settings. The server does not store native histograms.
struct NativeHistogramConfig {
    std::uint64_t bucketLimit = 0;
    double minBucketFactor = 0;
    bool scrapeClassic = false; ///< The value of `scrape_classic_histograms`, a key of Prometheus 2.45 to 2.55.
    std::optional<bool> alwaysScrapeClassic, convertClassic, scrapeNative;

    bool operator==(const NativeHistogramConfig&) const = default;
};

} // namespace halab::prometheus
