#include "prometheus/config/config_keys.h"

#include "base/gotext.h"
#include "base/text.h"
#include "prometheus/config/ignored_keys.h"
#include "prometheus/config/remote_keys.h"

#include <algorithm>
#include <set>

namespace halab::prometheus {

namespace {

/// Fills in the unset values of the `global` block and validates it.
BlockError finalizeGlobalConfig(GlobalConfig& global, const Traits& traits)
{
    const GlobalConfig defaults;
    // First set the scrape interval, as the timeout depends on it.
    if (global.scrapeInterval == Duration{})
        global.scrapeInterval = defaults.scrapeInterval;
    if (global.scrapeTimeout > global.scrapeInterval)
        return {"global scrape timeout greater than scrape interval", "scrape_timeout"};
    if (global.scrapeTimeout == Duration{})
        global.scrapeTimeout = std::min(defaults.scrapeTimeout, global.scrapeInterval);
    if (global.evaluationInterval == Duration{})
        global.evaluationInterval = defaults.evaluationInterval;
    if (traits.isAtLeast(v3_8) && global.formats.validationScheme.empty())
        global.formats.validationScheme = "utf8";
    if (global.formats.protocols == unsetProtocols() && traits.isAtLeast(v3_8)) {
        global.formats.protocols.clear(); // the default is chosen per job
        return {};
    }
    return checkProtocols(global.formats.protocols, traits, "global config");
}

void visitAlertingKeys(ConfigVisitor& keys, Config& config)
{
    keys.relabelConfigs("alert_relabel_configs", config.alertRelabelConfigs, "empty or null alert relabeling rule");
    // Prometheus crashes on a null element.
    keys.list("alertmanagers",
        {"config.AlertmanagerConfigs", "config.AlertmanagerConfig", "empty or null Alertmanager section"},
        config.alertmanagers);
}

void visitChunkEncodingKeys(ConfigVisitor& keys)
{
    std::string& floats = keys.scratchValue();
    keys.text("floats", floats);
    keys.addValidator([&floats] {
        return floats.empty() || floats == "xor" || floats == "xor2"
            ? BlockError()
            : BlockError(
                  "'storage.tsdb.chunk_encoding.floats' must be 'xor' or 'xor2', got " + goQuote(floats), "floats");
    });
}

void visitTsdbKeys(ConfigVisitor& keys, Config& config)
{
    // Prometheus prints the window a second time, in milliseconds.
    auto& window = config.outOfOrderTimeWindow;
    const auto milliseconds = std::chrono::duration_cast<std::chrono::milliseconds>(window).count();
    keys.integer(ConfigKey("outofordertimewindow").alwaysPrinted(), keys.scratchValue(milliseconds));
    keys.duration("out_of_order_time_window", window);
    // These two keys tune Prometheus' storage format, so they have no effect on ours.
    keys.number(ConfigKey("stale_series_compaction_threshold").addedIn(310).ignored(), config.staleSeriesThreshold);
    keys.visitBlock(ConfigKey("chunk_encoding").addedIn(313).ignored(),
        {.goType = "config.ChunkEncodingConfig", .isPresent = false, .visitKeys = visitChunkEncodingKeys});
    keys.block(ConfigKey("retention").addedIn(308), "config.plain", config.retention);
}

void visitStorageKeys(ConfigVisitor& keys, Config& config)
{
    auto& exemplars = config.maxExemplars;
    const auto resetTsdb = [&config](bool isPresent) {
        config.outOfOrderTimeWindow = {};
        config.retention.reset();
        return config.namesTsdb = isPresent;
    };
    const auto makeExemplars = [&exemplars](bool) {
        exemplars = exemplars.value_or(0);
        return false;
    };
    keys.visitBlock("tsdb",
        {.goType = "config.plain",
            .isPresent = config.namesTsdb,
            .clear = [resetTsdb] { resetTsdb(false); },
            .create = [resetTsdb](bool) { return resetTsdb(true); },
            .visitKeys = [&config](ConfigVisitor& inner) { visitTsdbKeys(inner, config); }});
    keys.visitBlock("exemplars",
        {.goType = "config.ExemplarsConfig",
            .isPresent = exemplars.has_value(),
            .clear = [&exemplars] { exemplars.reset(); },
            .create = makeExemplars,
            .visitKeys = [&exemplars](ConfigVisitor& inner) { inner.integer("max_exemplars", *exemplars); }});
}

/// Rejects a pattern that has wildcards outside its last path component.
BlockError checkFilePatterns(const std::vector<std::string>& patterns, const char* kindName, const char* key)
{
    for (std::size_t item = 0; const std::string& pattern : patterns) {
        ++item;
        if (folderOf(pattern).find_first_of("*?[") != std::string::npos)
            return {"invalid " + std::string(kindName) + " file path " + goQuote(pattern), key, item};
    }
    return {};
}

template <class Remote>
BlockError checkUniqueRemoteNames(const std::vector<Remote>& remotes, const char* kindName, const char* key)
{
    std::set<std::string> seen;
    for (const Remote& remote : remotes)
        if (!remote.name.empty() && !seen.insert(remote.name).second)
            return {"found multiple " + std::string(kindName) + " configs with job name " + goQuote(remote.name), key};
    return {};
}

BlockError checkOtlpTranslation(const Config& config)
{
    const std::string& strategy = config.otlp.translationStrategy;
    const bool needsUtf8 = strategy == "NoTranslation" || strategy == "NoUTF8EscapingWithSuffixes";
    return needsUtf8 && config.global.formats.readsLegacyNames()
        ? BlockError("OTLP translation strategy " + goQuote(strategy) + " is not allowed when UTF8 is disabled", "otlp")
        : BlockError();
}

GlobalConfig defaultGlobalConfig(const Traits& traits)
{
    GlobalConfig global;
    if (!traits.isAtLeast(v3_8))
        global.formats.protocols = defaultProtocols(traits);
    if (traits.allowsUtf8Names) {
        global.formats.validationScheme = "utf8";
        global.formats.escapingScheme = "allow-utf-8";
    }
    return global;
}

} // namespace

void keysOf(ConfigVisitor& keys, GlobalConfig& global)
{
    if (keys.isNewBlock()) {
        global.scrapeInterval = global.scrapeTimeout = global.evaluationInterval = {}; // defaults are set after parsing
        global.formats.protocols = keys.traits().isAtLeast(v3_8) ? unsetProtocols() : defaultProtocols(keys.traits());
    }
    keys.duration("scrape_interval", global.scrapeInterval);
    keys.duration("scrape_timeout", global.scrapeTimeout);
    keys.stringList(ConfigKey("scrape_protocols").addedIn(249), global.formats.protocols, "[]config.ScrapeProtocol");
    keys.duration("evaluation_interval", global.evaluationInterval);
    keys.duration(ConfigKey("rule_query_offset").addedIn(253), global.ruleQueryOffset);
    keys.path("query_log_file", global.queryLogFile);
    keys.path(ConfigKey("scrape_failure_log_file").addedIn(255), global.scrapeFailureLogFile);
    keys.labels("external_labels", global.externalLabels, "map[string]string");
    keys.byteSize(ConfigKey("body_size_limit").addedIn(245), global.bodySizeLimit);
    keys.unsignedInteger(ConfigKey("sample_limit").addedIn(245), global.sampleLimit);
    keys.unsignedInteger(ConfigKey("target_limit").addedIn(245), global.targetLimit);
    keys.unsignedInteger(ConfigKey("label_limit").addedIn(245), global.labelLimit);
    keys.unsignedInteger(ConfigKey("label_name_length_limit").addedIn(245), global.labelNameLengthLimit);
    keys.unsignedInteger(ConfigKey("label_value_length_limit").addedIn(245), global.labelValueLengthLimit);
    keys.unsignedInteger(ConfigKey("keep_dropped_targets").addedIn(247), global.keepDroppedTargets);
    keys.text(ConfigKey("metric_name_validation_scheme").addedIn(255), global.formats.validationScheme);
    keys.text(ConfigKey("metric_name_escaping_scheme").addedIn(304), global.formats.escapingScheme);
    keys.optionalBoolean(
        ConfigKey("scrape_native_histograms").addedIn(308).alwaysPrinted().ignored(), global.scrapeNativeHistograms);
    keys.optionalBoolean(
        ConfigKey("convert_classic_histograms_to_nhcb").addedIn(304).ignored(), global.convertClassicHistograms);
    keys.optionalBoolean(
        ConfigKey("always_scrape_classic_histograms").addedIn(305).ignored(), global.alwaysScrapeClassicHistograms);
    keys.optionalBoolean(ConfigKey("extra_scrape_metrics").addedIn(310).alwaysPrinted(), global.extraScrapeMetrics);
    keys.addValidator([&global, &keys] { return finalizeGlobalConfig(global, keys.traits()); });
}

void keysOf(ConfigVisitor& keys, RetentionConfig& retention)
{
    keys.duration("time", retention.time);
    keys.byteSize("size", retention.sizeBytes);
    keys.number(ConfigKey("percentage").addedIn(311).ignored(), retention.percentage);
    keys.addValidator([&retention] {
        return retention.percentage >= 0 && retention.percentage <= 100
            ? BlockError()
            : BlockError("'storage.tsdb.retention.percentage' must be in the range [0, 100], got " +
                      goFormatG(retention.percentage),
                  "percentage");
    });
}

void visitScrapeConfigsKey(ConfigVisitor& keys, std::vector<ScrapeConfig>& jobs)
{
    keys.list("scrape_configs",
        {"[]*config.ScrapeConfig", "config.ScrapeConfig", "empty or null scrape config section"}, jobs);
}

void keysOf(ConfigVisitor& keys, Config& config)
{
    if (keys.isNewBlock())
        config.global = defaultGlobalConfig(keys.traits());
    keys.block("global", "config.plain", config.global, defaultGlobalConfig(keys.traits()));
    keys.block(keys.traits().isAtLeast(v3_15) ? ConfigKey("runtime") : ConfigKey("runtime").addedIn(253).ignored(),
        "config.RuntimeConfig", config.runtime);
    const auto clearAlerting = [&config] {
        config.alertRelabelConfigs.clear();
        config.alertmanagers.clear();
    };
    keys.visitBlock("alerting",
        {.goType = "config.plain",
            .isPresent = !config.alertRelabelConfigs.empty() || !config.alertmanagers.empty(),
            .clear = clearAlerting,
            .create =
                [clearAlerting](bool) {
                    clearAlerting();
                    return true;
                },
            .visitKeys = [&config](ConfigVisitor& inner) { visitAlertingKeys(inner, config); }});
    keys.paths("rule_files", config.ruleFiles);
    keys.paths(ConfigKey("scrape_config_files").addedIn(243), config.scrapeConfigFiles);
    visitScrapeConfigsKey(keys, config.scrapeConfigs);
    const auto clearStorage = [&config] {
        config.namesTsdb = false;
        config.outOfOrderTimeWindow = {};
        config.retention.reset();
        config.maxExemplars.reset();
    };
    keys.visitBlock("storage",
        {.goType = "config.StorageConfig",
            .isPresent = config.namesTsdb || config.maxExemplars.has_value(),
            .clear = clearStorage,
            .visitKeys = [&config](ConfigVisitor& inner) { visitStorageKeys(inner, config); }});
    keys.block(ConfigKey("tracing").ignored(), "config.plain", config.tracing);
    keys.list("remote_write",
        {"[]*config.RemoteWriteConfig", "config.plain", "empty or null remote write config section"},
        config.remoteWrites);
    keys.list(ConfigKey("remote_read").ignored(),
        {"[]*config.RemoteReadConfig", "config.plain", "empty or null remote read config section"}, config.remoteReads);
    keys.block(ConfigKey("otlp").addedIn(255).ignored(), "config.plain", config.otlp);
    keys.addValidator([&config] { return checkFilePatterns(config.ruleFiles, "rule", "rule_files"); });
    keys.addValidator(
        [&config] { return checkFilePatterns(config.scrapeConfigFiles, "scrape config", "scrape_config_files"); });
    keys.addValidator(
        [&config] { return checkUniqueRemoteNames(config.remoteWrites, "remote write", "remote_write"); });
    keys.addValidator([&config] { return checkUniqueRemoteNames(config.remoteReads, "remote read", "remote_read"); });
    keys.addValidator([&config] { return checkOtlpTranslation(config); });
}

} // namespace halab::prometheus
