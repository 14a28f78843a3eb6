// Describes the keys of a scrape job and of an `alertmanagers` block.

#include "base/gotext.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/config_keys.h"
#include "prometheus/config/discovery_keys.h"
#include "prometheus/config/remote_keys.h"

#include <algorithm>
#include <array>

namespace halab::prometheus {

namespace {

/// Visits a job's keys that choose between native and classic histograms. The bucket limits are in visitLimitKeys().
void visitHistogramKeys(ConfigVisitor& keys, NativeHistogramConfig& histograms)
{
    keys.boolean(
        ConfigKey("scrape_classic_histograms").addedIn(245).removedIn(300).ignored(), histograms.scrapeClassic);
    keys.optionalBoolean(
        ConfigKey("scrape_native_histograms").addedIn(308).alwaysPrinted().ignored(), histograms.scrapeNative);
    keys.optionalBoolean(
        ConfigKey("always_scrape_classic_histograms").addedIn(300).ignored(), histograms.alwaysScrapeClassic);
    keys.optionalBoolean(
        ConfigKey("convert_classic_histograms_to_nhcb").addedIn(300).ignored(), histograms.convertClassic);
}

void visitLimitKeys(ConfigVisitor& keys, ScrapeConfig& job)
{
    keys.byteSize("body_size_limit", job.bodySizeLimit);
    keys.unsignedInteger("sample_limit", job.sampleLimit);
    keys.unsignedInteger("target_limit", job.targetLimit);
    keys.unsignedInteger("label_limit", job.labelLimit);
    keys.unsignedInteger("label_name_length_limit", job.labelNameLengthLimit);
    keys.unsignedInteger("label_value_length_limit", job.labelValueLengthLimit);
    keys.unsignedInteger(
        ConfigKey("native_histogram_bucket_limit").addedIn(245).ignored(), job.nativeHistograms.bucketLimit);
    keys.number(
        ConfigKey("native_histogram_min_bucket_factor").addedIn(250).ignored(), job.nativeHistograms.minBucketFactor);
    keys.unsignedInteger(ConfigKey("keep_dropped_targets").addedIn(247), job.keepDroppedTargets);
}

BlockError checkAlertmanager(const AlertmanagerConfig& block, const Traits& traits)
{
    const bool hasOtherAuth = block.client.basicAuth || block.client.authorization || block.client.oauth2;
    if (block.sigv4 && hasOtherAuth)
        return {"at most one of basic_auth, authorization, oauth2, & sigv4 must be configured"};
    const bool isSupportedVersion = block.apiVersion == "v2" || (block.apiVersion == "v1" && !traits.isAtLeast(v3_0));
    if (!isSupportedVersion)
        return {"expected Alertmanager api version to be one of [" +
                std::string(traits.isAtLeast(v3_0) ? "v2" : "v1 v2") + "] but got " + block.apiVersion,
            "api_version"};
    return block.relabelConfigs.empty() ? checkStaticTargets(block.staticConfigs) : BlockError();
}

} // namespace

void keysOf(ConfigVisitor& keys, ScrapeConfig& job)
{
    if (keys.isNewBlock() && keys.traits().isAtLeast(v2_49))
        job.formats.protocols = unsetProtocols();
    keys.text(ConfigKey("job_name").alwaysPrinted(), job.jobName);
    keys.boolean("honor_labels", job.honorLabels);
    keys.boolean(ConfigKey("honor_timestamps").alwaysPrinted(), job.honorTimestamps);
    keys.boolean(ConfigKey("track_timestamps_staleness").addedIn(248).alwaysPrinted(), job.trackTimestampsStaleness);
    keys.stringListMap("params", job.params);
    keys.duration("scrape_interval", job.scrapeInterval);
    keys.duration("scrape_timeout", job.scrapeTimeout);
    keys.stringList(ConfigKey("scrape_protocols").addedIn(249), job.formats.protocols, "[]config.ScrapeProtocol");
    keys.text(ConfigKey("fallback_scrape_protocol").addedIn(300), job.formats.fallbackProtocol);
    visitHistogramKeys(keys, job.nativeHistograms);
    keys.path(ConfigKey("scrape_failure_log_file").addedIn(255), job.scrapeFailureLogFile);
    keys.text("metrics_path", job.metricsPath);
    keys.text("scheme", job.scheme);
    keys.boolean(ConfigKey("enable_compression").addedIn(249).alwaysPrinted(), job.enableCompression);
    visitLimitKeys(keys, job);
    keys.text(ConfigKey("metric_name_validation_scheme").addedIn(255), job.formats.validationScheme);
    keys.text(ConfigKey("metric_name_escaping_scheme").addedIn(304), job.formats.escapingScheme);
    keys.optionalBoolean(ConfigKey("extra_scrape_metrics").addedIn(310).alwaysPrinted(), job.extraScrapeMetrics);
    visitClientKeys(keys, job.client);
    keys.relabelConfigs("relabel_configs", job.relabelConfigs, "empty or null target relabeling rule in scrape config");
    keys.relabelConfigs(
        "metric_relabel_configs", job.metricRelabelConfigs, "empty or null metric relabeling rule in scrape config");
    visitDiscoveryKeys(keys, job.discoveries, job.staticConfigs);
    keys.addValidator([&job] {
        if (job.jobName.empty())
            return BlockError("job_name is empty", "job_name");
        return job.relabelConfigs.empty() ? checkStaticTargets(job.staticConfigs) : BlockError();
    });
}

void keysOf(ConfigVisitor& keys, AlertmanagerConfig& block)
{
    visitClientKeys(keys, block.client);
    keys.block(ConfigKey("sigv4").addedIn(248), "sigv4.plain", block.sigv4);
    keys.text("scheme", block.scheme);
    keys.text("path_prefix", block.pathPrefix);
    keys.duration("timeout", block.timeout);
    keys.text(ConfigKey("api_version").alwaysPrinted(), block.apiVersion);
    keys.relabelConfigs("relabel_configs", block.relabelConfigs, "empty or null Alertmanager target relabeling rule");
    keys.relabelConfigs(ConfigKey("alert_relabel_configs").addedIn(251), block.alertRelabelConfigs,
        "empty or null Alertmanager alert relabeling rule");
    visitDiscoveryKeys(keys, block.discoveries, block.staticConfigs);
    keys.addValidator([&block, &keys] { return checkAlertmanager(block, keys.traits()); });
}

} // namespace halab::prometheus
