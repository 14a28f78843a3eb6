#pragma once

// prometheus.yml as values, defaults filled in. What this program cannot act on is refused by the reader, or read and
// told of.

#include "base/result.h"
#include "base/time.h"
#include "base/unknown_key.h"
#include "host/outbound/client_config.h"
#include "model/labels.h"
#include "prometheus/config/discovery_config.h"
#include "prometheus/config/ignored_config.h"
#include "prometheus/config/remote_write_config.h"
#include "prometheus/relabel/relabel.h"
#include "prometheus/traits.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

/// How answers of targets are asked for and read: values for all jobs, or for one.
struct ScrapeFormats {
    std::vector<std::string> protocols; ///< scrape_protocols; empty = the release has no such key
    std::string fallbackProtocol; ///< of a job: how an answer of unknown type is read; empty = not at all
    std::string validationScheme; ///< metric_name_validation_scheme: utf8 or legacy; a job always has one since 3.0
    std::string escapingScheme; ///< metric_name_escaping_scheme; a job always has one since 3.0

    bool readsLegacyNames() const { return validationScheme == "legacy"; }

    bool operator==(const ScrapeFormats&) const = default;
};

struct GlobalConfig {
    Duration scrapeInterval = std::chrono::minutes{1};
    Duration scrapeTimeout = std::chrono::seconds{10};
    Duration evaluationInterval = std::chrono::minutes{1};
    Duration ruleQueryOffset{};
    std::string queryLogFile, scrapeFailureLogFile;
    ScrapeFormats formats;
    model::Labels externalLabels;
    // Limits of jobs that have none of their own.
    std::uint64_t bodySizeLimit = 0, sampleLimit = 0, targetLimit = 0;
    std::uint64_t labelLimit = 0, labelNameLengthLimit = 0, labelValueLengthLimit = 0;
    std::uint64_t keepDroppedTargets = 0;
    std::optional<bool> convertClassicHistograms, alwaysScrapeClassicHistograms;
    std::optional<bool> scrapeNativeHistograms, extraScrapeMetrics;

    bool operator==(const GlobalConfig&) const = default;
};

struct ScrapeConfig {
    std::string jobName;
    std::string file; ///< of scrape_config_files; empty = the configuration itself
    bool honorLabels = false;
    bool honorTimestamps = true;
    std::map<std::string, std::vector<std::string>> params;
    Duration scrapeInterval{};
    Duration scrapeTimeout{};
    std::string metricsPath = "/metrics";
    std::string scheme = "http";
    // Limits; 0 = none.
    std::uint64_t bodySizeLimit = 0;
    std::uint64_t sampleLimit = 0;
    std::uint64_t targetLimit = 0;
    std::uint64_t labelLimit = 0;
    std::uint64_t labelNameLengthLimit = 0;
    std::uint64_t labelValueLengthLimit = 0;
    std::uint64_t keepDroppedTargets = 0; ///< how many of them the API lists; 0 = all
    ScrapeFormats formats;
    bool enableCompression = true;
    std::optional<bool> extraScrapeMetrics; ///< unsaid, also by `global`: as the feature extra-scrape-metrics says
    bool trackTimestampsStaleness = false;
    std::string scrapeFailureLogFile;
    NativeHistogramConfig nativeHistograms;
    outbound::ClientConfig client;
    RelabelConfigs relabelConfigs;
    RelabelConfigs metricRelabelConfigs;
    std::vector<TargetGroup> staticConfigs;
    Discoveries discoveries;

    bool operator==(const ScrapeConfig&) const = default;
};

struct AlertmanagerConfig {
    outbound::ClientConfig client;
    std::string scheme = "http";
    std::string pathPrefix;
    Duration timeout = std::chrono::seconds{10};
    std::string apiVersion = "v2";
    RelabelConfigs relabelConfigs;
    RelabelConfigs alertRelabelConfigs; ///< for what is sent to these alone, after the global ones
    std::vector<TargetGroup> staticConfigs;
    Discoveries discoveries;
    std::optional<Sigv4Config> sigv4;

    bool operator==(const AlertmanagerConfig&) const = default;
};

/// storage.tsdb.retention, since 3.8. It replaces both flags, also for what it does not say.
struct RetentionConfig {
    Duration time{};
    std::uint64_t sizeBytes = 0;
    double percentage = 0; ///< of the disk

    bool operator==(const RetentionConfig&) const = default;
};

/// How many exemplars are kept where the configuration does not say (and the feature exemplar-storage is on).
inline constexpr long long exemplarsMaxDefault = 100'000;

struct Config {
    GlobalConfig global;
    RuntimeConfig runtime;
    RelabelConfigs alertRelabelConfigs;
    std::vector<AlertmanagerConfig> alertmanagers;
    std::vector<std::string> ruleFiles; ///< patterns as written; the server puts the configuration's folder before them
    std::vector<std::string> scrapeConfigFiles; ///< the same
    std::vector<ScrapeConfig> scrapeConfigs;
    std::optional<long long> maxExemplars; ///< storage.exemplars; less than 1 = none are kept
    Duration outOfOrderTimeWindow{}; ///< storage.tsdb.out_of_order_time_window
    std::optional<RetentionConfig> retention;
    double staleSeriesThreshold = 0; ///< storage.tsdb.stale_series_compaction_threshold, without effect
    bool namesTsdb = false; ///< storage.tsdb is there, which the printed form shows
    std::optional<TracingConfig> tracing;
    std::vector<RemoteWriteConfig> remoteWrites;
    std::vector<RemoteReadConfig> remoteReads;
    OtlpConfig otlp;
    std::vector<UnknownKey> unknownKeys; ///< passed over by a later release; also among the places without effect

    bool operator==(const Config&) const = default;
};

/// Reads and checks a configuration as a release does. Errors carry file, line and column and the real program's
/// message without its prefix `parsing YAML file F: `.
/// `withoutEffect` gets the places of what was read and nothing comes of: "prometheus.yml:12: tracing".
Result<Config> readConfig(std::string_view text, std::string_view file, const Traits& traits,
    std::vector<std::string>* withoutEffect = nullptr);

/// Reads a file of scrape_config_files; its jobs take from `global` what they do not say.
Result<std::vector<ScrapeConfig>> readScrapeConfigs(std::string_view text, std::string_view file,
    const GlobalConfig& global, const Traits& traits, std::vector<std::string>* withoutEffect = nullptr,
    bool passesOver = false);

/// The effective configuration as /api/v1/status/config prints it.
std::string printConfig(const Config& config, const Traits& traits);

/// "1KiB", "10MB" (both mean powers of 1024); `units: unknown unit X in 10X`.
Result<std::uint64_t> parseByteSize(std::string_view text);
std::string formatByteSize(std::uint64_t bytes);

} // namespace halab::prometheus
