#include "prometheus/flags/options.h"

#include "base/text.h"
#include "prometheus/flags/release_flags.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

void bindWebFlags(Flags& flags, Options& options)
{
    flags.strings("web.listen-address", options.webListenAddresses,
        "Address to listen on for UI, API, and telemetry. 0.0.0.0:9090 listens on every address. Can be repeated (since "
        "2.55).");
    flags.string("web.config.file", options.webConfigFile,
        "[EXPERIMENTAL] Path to configuration file that can enable TLS or authentication.");
    flags.string("web.external-url", options.externalUrl,
        "The URL under which Prometheus is externally reachable (for example, if Prometheus is served via a reverse "
        "proxy). Used for generating relative and absolute links back to Prometheus itself.");
    flags.string("web.route-prefix", options.routePrefix,
        "Prefix for the internal routes of web endpoints. Defaults to path of --web.external-url.");
    flags.boolean("web.enable-lifecycle", options.enableLifecycle, "Enable shutdown and reload via HTTP request.");
    flags.boolean("web.enable-admin-api", options.enableAdminApi, "Enable API endpoints for admin control actions.");
    flags.boolean("web.enable-remote-write-receiver", options.enableRemoteWriteReceiver,
        "Enable API endpoint accepting remote write requests.");
    flags.strings("web.remote-write-receiver.accepted-protobuf-messages", options.acceptedMessages,
        "The remote write protobuf messages to accept when receiving the remote writes. Can be repeated. Since 2.54.");
    flags.string("web.cors.origin", options.corsOrigin,
        "Regex for CORS origin. It is fully anchored. Example: 'https?://(domain1|domain2)\\.com'");
    flags.prometheusDuration("web.read-timeout", options.readTimeout,
        "Maximum duration before timing out read of the request, and closing idle connections.");
    flags.string("web.page-title", options.pageTitle, "Document title of Prometheus instance.");
    flags.integer("web.max-connections", options.maxConnections, "Maximum number of simultaneous connections.");
}

void bindQueryFlags(Flags& flags, Options& options)
{
    flags.prometheusDuration("query.lookback-delta", options.lookbackDelta,
        "The maximum lookback duration for retrieving metrics during expression evaluations and federation.");
    flags.prometheusDuration(
        "query.timeout", options.queryTimeout, "Maximum time a query may take before being aborted.");
    flags.integer("query.max-concurrency", options.queryMaxConcurrency,
        "Maximum number of queries executed concurrently.");
    flags.integer("query.max-samples", options.queryMaxSamples,
        "Maximum number of samples a single query can load into memory.");
}

void bindRuleFlags(Flags& flags, Options& options)
{
    flags.prometheusDuration("rules.alert.for-outage-tolerance", options.forOutageTolerance,
        "Max time to tolerate prometheus outage for restoring \"for\" state of alert.");
    flags.prometheusDuration("rules.alert.for-grace-period", options.forGracePeriod,
        "Minimum duration between alert and restored \"for\" state. This is maintained only for alerts with configured "
        "\"for\" time greater than grace period.");
    flags.prometheusDuration("rules.alert.resend-delay", options.resendDelay,
        "Minimum amount of time to wait before resending an alert to Alertmanager.");
    flags.integer("alertmanager.notification-queue-capacity", options.notificationQueueCapacity,
        "The capacity of the queue for pending Alertmanager notifications. Since 3.10 each Alertmanager has a queue of "
        "this size.");
    flags.integer("alertmanager.notification-batch-size", options.notificationBatchSize,
        "The maximum number of notifications per batch to send to the Alertmanager. 0: the default of the release, "
        "which is 64 before 3.4 and 256 since then.");
    flags.boolean("alertmanager.drain-notification-queue-on-shutdown", options.drainsNotifications,
        "Send any outstanding Alertmanager notifications when shutting down. If false, any outstanding Alertmanager "
        "notifications will be dropped when shutting down. Releases before 2.54 always drop them.");
}

void bindAgentFlags(Flags& flags, AgentOptions& agent)
{
    flags.boolean("agent", agent.isOn, "Run Prometheus in 'Agent mode'.");
    flags.string(
        "storage.agent.path", agent.path, "Base path for metrics storage. Use with agent mode only.");
    flags.prometheusDuration("storage.agent.wal-truncate-frequency", agent.truncateEvery,
        "The frequency at which to truncate the WAL and remove old data. Use with agent mode only.");
    flags.prometheusDuration("storage.agent.retention.min-time", agent.retentionMin,
        "Minimum age samples may be before being considered for deletion when the WAL is truncated. Use with agent mode "
        "only.");
    flags.prometheusDuration("storage.agent.retention.max-time", agent.retentionMax,
        "Maximum age samples may be before being forcibly deleted when the WAL is truncated. Use with agent mode only.");
}

void bindRemoteFlags(Flags& flags, Options& options)
{
    bindAgentFlags(flags, options.agent);
    flags.prometheusDuration("storage.remote.flush-deadline", options.remoteFlushDeadline,
        "How long to wait flushing sample on shutdown or config reload.");
}

/// Comma-separated names, in one flag or in several.
void bindFeatures(Flags& flags, Options& options)
{
    flags.strings("enable-feature", options.features,
        "Comma separated feature names to enable: auto-reload-config, exemplar-storage, expand-external-labels, "
        "extra-scrape-metrics, promql-per-step-stats, remote-write-receiver (DEPRECATED). Two more exist only in this "
        "program. promql-3 evaluates queries as Prometheus 3 does (ranges open on the left, atan2 drops the name, "
        "compensated sums, a dot matches a newline). pass-over-unsupported ignores settings that this release or this "
        "program does not support, and logs a warning instead of an error. With --like=2.42 it also ignores service "
        "discovery, remote write and credentials.");
}

} // namespace

std::vector<std::string> Options::featureNames() const
{
    std::vector<std::string> names;
    for (const std::string& list : features)
        for (std::string& name : splitAt(list, ','))
            if (!name.empty())
                names.push_back(std::move(name));
    return names;
}

bool Options::hasFeature(std::string_view name) const
{
    const auto names = featureNames();
    return std::ranges::find(names, name) != names.end() && featureSupport(name, traits()) == FeatureSupport::Implemented;
}

void bindFlags(Flags& flags, Options& options)
{
    flags.choice("like", options.like, releaseNames(),
        "The release of Prometheus that this node imitates, in PromQL, scraping, timing, configuration files and "
        "API. " +
            std::string(newestRelease().name) + " is the closest to the servers that people run today, but was made " +
            "from the source and not compared with the real program. " +
            std::string(defaultRelease().name) + " suits programs that expect an old release. A later release, such as " +
            "3.17, runs as the newest one and ignores keys that it does not know.",
        isFutureReleaseName);
    flags.string("config.file", options.configFile, "Prometheus configuration file path.");
    flags.boolean("config.auto-reload", options.autoReload,
        "Reload the configuration when one of its files has changed. Since 3.12.");
    flags.prometheusDuration("config.auto-reload-interval", options.autoReloadInterval,
        "Specifies the interval for checking and automatically reloading the Prometheus configuration file upon "
        "detecting changes; at least 1s. With --config.auto-reload or --enable-feature=auto-reload-config.");
    bindWebFlags(flags, options);
    bindStorageFlags(flags, options.storage);
    bindRemoteFlags(flags, options);
    bindRuleFlags(flags, options);
    bindQueryFlags(flags, options);
    bindIgnoredFlags(flags, options);
    bindFeatures(flags, options);
    flags.prometheusDuration("scrape.discovery-reload-interval", options.discoveryReloadInterval,
        "Interval used by scrape manager to throttle target groups updates; at least 5s.");
    flags.choice("log.level", options.logLevel, {"debug", "info", "warn", "error"},
        "Only log messages with the given severity or above.");
    flags.choice("log.format", options.logFormat, {"logfmt", "json"}, "Output format of log messages.");
}

} // namespace halab::prometheus
