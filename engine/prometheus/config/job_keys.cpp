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

/// Visits a job's native histogram keys.
void histogramKeys(Keys& keys, NativeHistogramConfig& histograms)
{
    keys.boolean(Key("scrape_classic_histograms").from(245).before(300).idle(), histograms.scrapeClassic);
    keys.choice(Key("scrape_native_histograms").from(308).always().idle(), histograms.scrapeNative);
    keys.choice(Key("always_scrape_classic_histograms").from(300).idle(), histograms.alwaysScrapeClassic);
    keys.choice(Key("convert_classic_histograms_to_nhcb").from(300).idle(), histograms.convertClassic);
}

void limitKeys(Keys& keys, ScrapeConfig& job)
{
    keys.byteSize("body_size_limit", job.bodySizeLimit);
    keys.count("sample_limit", job.sampleLimit);
    keys.count("target_limit", job.targetLimit);
    keys.count("label_limit", job.labelLimit);
    keys.count("label_name_length_limit", job.labelNameLengthLimit);
    keys.count("label_value_length_limit", job.labelValueLengthLimit);
    keys.count(Key("native_histogram_bucket_limit").from(245).idle(), job.nativeHistograms.bucketLimit);
    keys.number(Key("native_histogram_min_bucket_factor").from(250).idle(), job.nativeHistograms.minBucketFactor);
    keys.count(Key("keep_dropped_targets").from(247), job.keepDroppedTargets);
}

Complaint checkAlertmanager(const AlertmanagerConfig& block, const Traits& traits)
{
    const bool hasOther = block.client.basicAuth || block.client.authorization || block.client.oauth2;
    if (block.sigv4 && hasOther)
        return {"at most one of basic_auth, authorization, oauth2, & sigv4 must be configured"};
    const bool isKnown = block.apiVersion == "v2" || (block.apiVersion == "v1" && !traits.knows(v3_0));
    if (!isKnown)
        return {"expected Alertmanager api version to be one of [" + std::string(traits.knows(v3_0) ? "v2" : "v1 v2") +
                "] but got " + block.apiVersion,
            "api_version"};
    return block.relabelConfigs.empty() ? checkStaticTargets(block.staticConfigs) : Complaint();
}

} // namespace

void keysOf(Keys& keys, ScrapeConfig& job)
{
    if (keys.isNew() && keys.traits().knows(v2_49))
        job.formats.protocols = unsetProtocols();
    keys.text(Key("job_name").always(), job.jobName);
    keys.boolean("honor_labels", job.honorLabels);
    keys.boolean(Key("honor_timestamps").always(), job.honorTimestamps);
    keys.boolean(Key("track_timestamps_staleness").from(248).always(), job.trackTimestampsStaleness);
    keys.listsByName("params", job.params);
    keys.duration("scrape_interval", job.scrapeInterval);
    keys.duration("scrape_timeout", job.scrapeTimeout);
    keys.texts(Key("scrape_protocols").from(249), job.formats.protocols, "[]config.ScrapeProtocol");
    keys.text(Key("fallback_scrape_protocol").from(300), job.formats.fallbackProtocol);
    histogramKeys(keys, job.nativeHistograms);
    keys.path(Key("scrape_failure_log_file").from(255), job.scrapeFailureLogFile);
    keys.text("metrics_path", job.metricsPath);
    keys.text("scheme", job.scheme);
    keys.boolean(Key("enable_compression").from(249).always(), job.enableCompression);
    limitKeys(keys, job);
    keys.text(Key("metric_name_validation_scheme").from(255), job.formats.validationScheme);
    keys.text(Key("metric_name_escaping_scheme").from(304), job.formats.escapingScheme);
    keys.choice(Key("extra_scrape_metrics").from(310).always(), job.extraScrapeMetrics);
    clientKeys(keys, job.client);
    keys.relabels("relabel_configs", job.relabelConfigs, "empty or null target relabeling rule in scrape config");
    keys.relabels(
        "metric_relabel_configs", job.metricRelabelConfigs, "empty or null metric relabeling rule in scrape config");
    discoveryKeys(keys, job.discoveries, job.staticConfigs);
    keys.check([&job] {
        if (job.jobName.empty())
            return Complaint("job_name is empty", "job_name");
        return job.relabelConfigs.empty() ? checkStaticTargets(job.staticConfigs) : Complaint();
    });
}

void keysOf(Keys& keys, AlertmanagerConfig& block)
{
    clientKeys(keys, block.client);
    keys.block(Key("sigv4").from(248), "sigv4.plain", block.sigv4);
    keys.text("scheme", block.scheme);
    keys.text("path_prefix", block.pathPrefix);
    keys.duration("timeout", block.timeout);
    keys.text(Key("api_version").always(), block.apiVersion);
    keys.relabels("relabel_configs", block.relabelConfigs, "empty or null Alertmanager target relabeling rule");
    keys.relabels(Key("alert_relabel_configs").from(251), block.alertRelabelConfigs,
        "empty or null Alertmanager alert relabeling rule");
    discoveryKeys(keys, block.discoveries, block.staticConfigs);
    keys.check([&block, &keys] { return checkAlertmanager(block, keys.traits()); });
}

} // namespace halab::prometheus
