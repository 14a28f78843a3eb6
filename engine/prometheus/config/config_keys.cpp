#include "prometheus/config/config_keys.h"

#include "base/gotext.h"
#include "base/text.h"
#include "prometheus/config/idle_keys.h"
#include "prometheus/config/remote_keys.h"

#include <algorithm>
#include <set>

namespace halab::prometheus {

namespace {

/// Fills in the unset values of the `global` block and validates it.
Complaint completeGlobal(GlobalConfig& global, const Traits& traits)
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
    if (traits.knows(v3_8) && global.formats.validationScheme.empty())
        global.formats.validationScheme = "utf8";
    if (global.formats.protocols == unsetProtocols() && traits.knows(v3_8)) {
        global.formats.protocols.clear(); // the default is chosen per job
        return {};
    }
    return checkProtocols(global.formats.protocols, traits, "global config");
}

/// These wrappers select the keysOf() overload for a YAML block whose values are stored directly in Config.
struct AlertingBlock {
    Config& config;
};
struct StorageBlock {
    Config& config;
};
struct TsdbBlock {
    Config& config;
};
struct ExemplarsBlock {
    Config& config;
};

/// Describes a YAML block whose values are stored directly in `config`. `Part` is the block's wrapper type.
template <class Part>
Keys::Block partOf(
    Config& config, const char* type, bool isThere, const std::function<void()>& clear,
    const std::function<bool(bool)>& make = [](bool) { return false; })
{
    return {.type = type, .isThere = isThere, .clear = clear, .make = make, .describe = [&config](Keys& keys) {
                Part part{config};
                keysOf(keys, part);
            }};
}

void keysOf(Keys& keys, AlertingBlock& alerting)
{
    Config& config = alerting.config;
    keys.relabels("alert_relabel_configs", config.alertRelabelConfigs, "empty or null alert relabeling rule");
    // Prometheus crashes on a null element.
    keys.list("alertmanagers",
        {"config.AlertmanagerConfigs", "config.AlertmanagerConfig", "empty or null Alertmanager section"},
        config.alertmanagers);
}

struct ChunkEncodingBlock {
    Config& config;
};

void keysOf(Keys& keys, ChunkEncodingBlock&)
{
    std::string& floats = keys.note();
    keys.text("floats", floats);
    keys.check([&floats] {
        return floats.empty() || floats == "xor" || floats == "xor2"
            ? Complaint()
            : Complaint(
                  "'storage.tsdb.chunk_encoding.floats' must be 'xor' or 'xor2', got " + goQuote(floats), "floats");
    });
}

void keysOf(Keys& keys, TsdbBlock& tsdb)
{
    // Prometheus prints the window a second time, in milliseconds.
    auto& window = tsdb.config.outOfOrderTimeWindow;
    const auto milliseconds = std::chrono::duration_cast<std::chrono::milliseconds>(window).count();
    keys.integer(Key("outofordertimewindow").always(), keys.note(milliseconds));
    keys.duration("out_of_order_time_window", window);
    // These two keys tune Prometheus' storage format, so they have no effect on ours.
    keys.number(Key("stale_series_compaction_threshold").from(310).idle(), tsdb.config.staleSeriesThreshold);
    keys.visitBlock(Key("chunk_encoding").from(313).idle(),
        partOf<ChunkEncodingBlock>(tsdb.config, "config.ChunkEncodingConfig", false, [] {}));
    keys.block(Key("retention").from(308), "config.plain", tsdb.config.retention);
}

void keysOf(Keys& keys, ExemplarsBlock& exemplars) { keys.integer("max_exemplars", *exemplars.config.maxExemplars); }

void keysOf(Keys& keys, StorageBlock& storage)
{
    Config& config = storage.config;
    auto& exemplars = config.maxExemplars;
    const auto nameTsdb = [&config](bool isNamed) {
        config.outOfOrderTimeWindow = {};
        config.retention.reset();
        return config.namesTsdb = isNamed;
    };
    const auto makeExemplars = [&exemplars](bool) {
        exemplars = exemplars.value_or(0);
        return false;
    };
    keys.visitBlock("tsdb",
        partOf<TsdbBlock>(
            config, "config.plain", config.namesTsdb, [nameTsdb] { nameTsdb(false); },
            [nameTsdb](bool) { return nameTsdb(true); }));
    keys.visitBlock("exemplars",
        partOf<ExemplarsBlock>(
            config, "config.ExemplarsConfig", exemplars.has_value(), [&exemplars] { exemplars.reset(); },
            makeExemplars));
}

/// Rejects a pattern that has wildcards outside its last path component.
Complaint checkPatterns(const std::vector<std::string>& patterns, const char* what, const char* key)
{
    for (std::size_t item = 0; const std::string& pattern : patterns) {
        ++item;
        if (folderOf(pattern).find_first_of("*?[") != std::string::npos)
            return {"invalid " + std::string(what) + " file path " + goQuote(pattern), key, item};
    }
    return {};
}

template <class Remote> Complaint checkNames(const std::vector<Remote>& remotes, const char* what, const char* key)
{
    std::set<std::string> seen;
    for (const Remote& remote : remotes)
        if (!remote.name.empty() && !seen.insert(remote.name).second)
            return {"found multiple " + std::string(what) + " configs with job name " + goQuote(remote.name), key};
    return {};
}

Complaint checkTranslation(const Config& config)
{
    const std::string& strategy = config.otlp.translationStrategy;
    const bool needsUtf8 = strategy == "NoTranslation" || strategy == "NoUTF8EscapingWithSuffixes";
    return needsUtf8 && config.global.formats.readsLegacyNames()
        ? Complaint("OTLP translation strategy " + goQuote(strategy) + " is not allowed when UTF8 is disabled", "otlp")
        : Complaint();
}

GlobalConfig defaultGlobal(const Traits& traits)
{
    GlobalConfig global;
    if (!traits.knows(v3_8))
        global.formats.protocols = defaultProtocols(traits);
    if (traits.readsUtf8) {
        global.formats.validationScheme = "utf8";
        global.formats.escapingScheme = "allow-utf-8";
    }
    return global;
}

} // namespace

void keysOf(Keys& keys, GlobalConfig& global)
{
    if (keys.isNew()) {
        global.scrapeInterval = global.scrapeTimeout = global.evaluationInterval = {}; // defaults are set after parsing
        global.formats.protocols = keys.traits().knows(v3_8) ? unsetProtocols() : defaultProtocols(keys.traits());
    }
    keys.duration("scrape_interval", global.scrapeInterval);
    keys.duration("scrape_timeout", global.scrapeTimeout);
    keys.texts(Key("scrape_protocols").from(249), global.formats.protocols, "[]config.ScrapeProtocol");
    keys.duration("evaluation_interval", global.evaluationInterval);
    keys.duration(Key("rule_query_offset").from(253), global.ruleQueryOffset);
    keys.path("query_log_file", global.queryLogFile);
    keys.path(Key("scrape_failure_log_file").from(255), global.scrapeFailureLogFile);
    keys.labels("external_labels", global.externalLabels, "map[string]string");
    keys.byteSize(Key("body_size_limit").from(245), global.bodySizeLimit);
    keys.count(Key("sample_limit").from(245), global.sampleLimit);
    keys.count(Key("target_limit").from(245), global.targetLimit);
    keys.count(Key("label_limit").from(245), global.labelLimit);
    keys.count(Key("label_name_length_limit").from(245), global.labelNameLengthLimit);
    keys.count(Key("label_value_length_limit").from(245), global.labelValueLengthLimit);
    keys.count(Key("keep_dropped_targets").from(247), global.keepDroppedTargets);
    keys.text(Key("metric_name_validation_scheme").from(255), global.formats.validationScheme);
    keys.text(Key("metric_name_escaping_scheme").from(304), global.formats.escapingScheme);
    keys.choice(Key("scrape_native_histograms").from(308).always().idle(), global.scrapeNativeHistograms);
    keys.choice(Key("convert_classic_histograms_to_nhcb").from(304).idle(), global.convertClassicHistograms);
    keys.choice(Key("always_scrape_classic_histograms").from(305).idle(), global.alwaysScrapeClassicHistograms);
    keys.choice(Key("extra_scrape_metrics").from(310).always(), global.extraScrapeMetrics);
    keys.check([&global, &keys] { return completeGlobal(global, keys.traits()); });
}

void keysOf(Keys& keys, RetentionConfig& retention)
{
    keys.duration("time", retention.time);
    keys.byteSize("size", retention.sizeBytes);
    keys.number(Key("percentage").from(311).idle(), retention.percentage);
    keys.check([&retention] {
        return retention.percentage >= 0 && retention.percentage <= 100
            ? Complaint()
            : Complaint("'storage.tsdb.retention.percentage' must be in the range [0, 100], got " +
                      goFormatG(retention.percentage),
                  "percentage");
    });
}

void scrapeConfigsKey(Keys& keys, std::vector<ScrapeConfig>& jobs)
{
    keys.list("scrape_configs",
        {"[]*config.ScrapeConfig", "config.ScrapeConfig", "empty or null scrape config section"}, jobs);
}

void keysOf(Keys& keys, Config& config)
{
    if (keys.isNew())
        config.global = defaultGlobal(keys.traits());
    keys.block("global", "config.plain", config.global, defaultGlobal(keys.traits()));
    keys.block(keys.traits().knows(v3_15) ? Key("runtime") : Key("runtime").from(253).idle(), "config.RuntimeConfig",
        config.runtime);
    const auto clearAlerting = [&config] {
        config.alertRelabelConfigs.clear();
        config.alertmanagers.clear();
    };
    keys.visitBlock("alerting",
        partOf<AlertingBlock>(config, "config.plain",
            !config.alertRelabelConfigs.empty() || !config.alertmanagers.empty(), clearAlerting, [clearAlerting](bool) {
                clearAlerting();
                return true;
            }));
    keys.paths("rule_files", config.ruleFiles);
    keys.paths(Key("scrape_config_files").from(243), config.scrapeConfigFiles);
    scrapeConfigsKey(keys, config.scrapeConfigs);
    const auto clearStorage = [&config] {
        config.namesTsdb = false;
        config.outOfOrderTimeWindow = {};
        config.retention.reset();
        config.maxExemplars.reset();
    };
    keys.visitBlock("storage",
        partOf<StorageBlock>(
            config, "config.StorageConfig", config.namesTsdb || config.maxExemplars.has_value(), clearStorage));
    keys.block(Key("tracing").idle(), "config.plain", config.tracing);
    keys.list("remote_write",
        {"[]*config.RemoteWriteConfig", "config.plain", "empty or null remote write config section"},
        config.remoteWrites);
    keys.list(Key("remote_read").idle(),
        {"[]*config.RemoteReadConfig", "config.plain", "empty or null remote read config section"}, config.remoteReads);
    keys.block(Key("otlp").from(255).idle(), "config.plain", config.otlp);
    keys.check([&config] { return checkPatterns(config.ruleFiles, "rule", "rule_files"); });
    keys.check([&config] { return checkPatterns(config.scrapeConfigFiles, "scrape config", "scrape_config_files"); });
    keys.check([&config] { return checkNames(config.remoteWrites, "remote write", "remote_write"); });
    keys.check([&config] { return checkNames(config.remoteReads, "remote read", "remote_read"); });
    keys.check([&config] { return checkTranslation(config); });
}

} // namespace halab::prometheus
