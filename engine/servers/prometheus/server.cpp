#include "prometheus/server.h"

#include "base/byte_units.h"
#include "base/durations.h"
#include "base/gotext.h"
#include "base/hash.h"
#include "exposition/program_metrics.h"
#include "host/aside.h"
#include "host/http/listen_address.h"
#include "host/http/server.h"
#include "host/vocabulary.h"
#include "host/web/access.h"
#include "prometheus/agent.h"
#include "prometheus/api/api.h"
#include "prometheus/config/config.h"
#include "prometheus/config/external_labels.h"
#include "prometheus/config/load.h"
#include "prometheus/config/skip_unsupported.h"
#include "prometheus/discovery/discovery.h"
#include "prometheus/query_log.h"
#include "prometheus/flags/release_flags.h"
#include "prometheus/remote/remote_writer.h"
#include "prometheus/rules/alerting_rule.h"
#include "prometheus/rules/heartbeat.h"
#include "prometheus/storage/retention.h"
#include "prometheus/ticker.h"
#include "tsdb/replicas.h"

#include <algorithm>
#include <vector>

namespace halab::prometheus {

namespace {

constexpr Duration discoveryInterval = std::chrono::seconds{5};

/// prometheus.yml and the rule files that it names.
struct LoadedConfig {
    Config config;
    std::vector<RuleGroupConfig> groups;
    std::vector<std::string> withoutEffect; ///< places in the file
};

/// Logs a failure with its place, and hands it on.
Status logged(Host& host, std::string_view what, const Error& error)
{
    Fields fields{{"err", error.message}};
    if (!error.file.empty())
        fields.emplace_back("file", error.file);
    if (error.line > 0) {
        fields.emplace_back("line", static_cast<std::int64_t>(error.line));
        fields.emplace_back("column", static_cast<std::int64_t>(error.column));
    }
    host.trace().log("error", "", what, std::move(fields));
    return std::unexpected(error);
}

class PrometheusNode : public Node {
public:
    PrometheusNode(Host& host, Options options);

    Status start() override;
    void stop(std::function<void()> done) override;
    Status reload() override;
    exposition::Registry& metrics() { return m_metrics; }
    bool isDiscoveringTargets() const { return m_scrapeDiscovery.hasPendingChanges(); }
    Notifier& notifier() { return m_notifier; }
    const ScrapeManager& scrapes() const { return m_scrapes; }
    std::vector<AlertingRule*> alertingRules() const { return m_rules.alertingRules(); }

private:
    /// `prefix` goes before what is wrong with the configuration file (not its rule files).
    Result<LoadedConfig> load(const std::string& prefix);
    Status apply(LoadedConfig loaded);
    Status loadAndApply();
    Status listen();
    void declareMetrics();
    void becomeAgent();
    void tellOfRetention();
    void takeRetention(const Config& config);
    void applyOwnKeys(Config& config);
    void tellOfFeatures();
    void tellOfIdleKeys(const std::vector<std::string>& places);
    Status startServing();
    std::uint64_t configContent() const;
    void reloadWhereChanged();
    std::string externalUrl(const SocketAddress& address) const;
    Status failed(std::string_view what, const Error& error);
    void notify(std::string_view text, bool holds) const;
    bool sendAlerts(const std::string& query, const std::vector<ActiveAlert>& alerts);

    Host& m_host;
    Options m_options;
    tsdb::Head m_head;
    promql::Engine m_engine;
    exposition::Registry m_metrics;
    Storage m_storage;
    http::Client m_client;
    ScrapeCauses m_causes;
    QueryLog m_queryLog;
    Services m_services;
    ServerState m_state;
    exposition::Scalar& m_reloadOk;
    exposition::Scalar& m_reloadTime;

    Notifier m_notifier;
    ScrapeManager m_scrapes;
    RemoteWriter m_remoteWriter;
    RuleManager m_rules;
    Discovery m_scrapeDiscovery;
    Discovery m_notifyDiscovery;
    std::unique_ptr<Api> m_api;
    std::unique_ptr<web::Access> m_access; ///< of --web.config.file
    std::vector<std::unique_ptr<http::Server>> m_servers; ///< one an address
    Ticker m_autoReload;
    std::optional<Retention> m_toldRetention;
    struct {
        std::vector<std::string> rules, scrapes;
    } m_configPatterns; ///< of the configuration that is in force
    std::uint64_t m_configContent = 0; ///< hash of the files, when they were last looked at
    bool m_isQuitting = false; ///< told by the API
    std::vector<std::string> m_toldPlaces; ///< of the configuration, which nothing comes of
    Duration m_lastCut{};      ///< of an agent's log
};

promql::EngineOptions engineOptions(Host& host, const Options& options)
{
    promql::EngineOptions engine{.semantics = semanticsOf(options)};
    engine.lookback = options.lookbackDelta;
    engine.samplesMax = static_cast<std::size_t>(std::max(0LL, options.queryMaxSamples));
    engine.perStepStatistics = options.hasFeature("promql-per-step-stats");
    engine.seriesOrder = options.traits().sortsSeries ? promql::SeriesOrder::Labels : promql::SeriesOrder::Creation;
    engine.stopwatch = stopwatchOf(host.clock());
    engine.timeout = options.queryTimeout;
    return engine;
}

PrometheusNode::PrometheusNode(Host& host, Options options)
    : m_host(host), m_options(std::move(options)), m_engine(engineOptions(m_host, m_options))
    , m_storage(host, m_options.storage, m_head, m_metrics), m_client(host)
    , m_queryLog(host, m_metrics, m_options.traits())
    , m_services{host, m_options, m_head, m_engine, m_metrics, m_client, m_causes, &m_queryLog}
    , m_reloadOk(m_metrics.gauge("prometheus_config_last_reload_successful",
          "Whether the last configuration reload attempt was successful."))
    , m_reloadTime(m_metrics.gauge("prometheus_config_last_reload_success_timestamp_seconds",
          "Timestamp of the last successful configuration reload."))
    , m_notifier(m_services, [this] { m_rules.goOn(); }), m_scrapes(m_services, m_options.fqdn.empty() ? host.name() : m_options.fqdn)
    , m_remoteWriter(m_services, m_storage, [this] { return collectScrapedMetadata(m_scrapes); })
    , m_rules(m_services, [this](const std::string& query, const auto& alerts) { return sendAlerts(query, alerts); })
    , m_scrapeDiscovery(m_services, "scrape", [this](const TargetGroups& groups) { m_scrapes.sync(groups); })
    , m_notifyDiscovery(m_services, "notify", [this](const TargetGroups& groups) { m_notifier.sync(groups); })
    , m_autoReload(host)
{
    m_options.storage.maxBlockDuration = maxBlockDurationOf(m_options.storage);
    m_storage.declareReleaseMetrics(m_metrics, m_options.traits());
    m_state.storage = &m_storage;
    if (m_options.agent.isOn || m_options.hasFeature("agent"))
        becomeAgent();
    const auto& replicas = m_options.replicas;
    if (replicas.mode == ReplicaOptions::Mode::Merge)
        m_head.readReplicas({.replicaLabel = replicas.replicaLabel, .correctsCounters = replicas.correctsCounters});
    if (replicas.mode == ReplicaOptions::Mode::Dedup)
        m_head.readReplicas({.interval = replicas.dedupInterval / std::chrono::milliseconds{1}});
}

void PrometheusNode::becomeAgent()
{
    m_options.agent.isOn = true;
    m_options.storage = agentStorage(m_options);
    declareAgentMetrics(m_metrics, m_head);
    m_storage.keepBy([this] {
        const auto now = m_host.clock().elapsed();
        if (now - m_lastCut < m_options.agent.truncateEvery)
            return nothingToDrop;
        m_lastCut = now;
        return oldestRetainedTimestamp(m_options.agent, m_remoteWriter.lowestSentTimestamp(), m_host.clock().now());
    });
}

Status PrometheusNode::failed(std::string_view what, const Error& error) { return logged(m_host, what, error); }

/// On the pages of later releases.
void PrometheusNode::notify(std::string_view text, bool holds) const
{
    auto* const notifications = m_api ? m_api->notifications() : nullptr;
    if (notifications == nullptr)
        return;
    if (holds)
        notifications->show(text);
    else
        notifications->withdraw(text);
}

void PrometheusNode::tellOfRetention()
{
    const StorageOptions& storage = m_options.storage;
    Tracer& trace = m_host.trace();
    if (storage.retentionOld > Duration::zero())
        trace.log("warn", "", "",
            {{"deprecation_notice",
                std::string("'storage.tsdb.retention' flag is deprecated use 'storage.tsdb.retention.time' instead.")}});
    if (storage.retentionOld == Duration::zero() && storage.retentionTime == Duration::zero()
        && storage.retentionSizeBytes == 0 && !m_options.traits().isAtLeast(v3_8))
        trace.log("info", "", "No time or size retention was set so using the default time retention",
            {{"duration", formatDuration(retentionDefault)}});
}

void PrometheusNode::takeRetention(const Config& config)
{
    auto& retention = m_options.storage.retentionOfFile;
    retention.reset();
    if (config.retention && !m_options.agent.isOn)
        retention = Retention{.time = config.retention->time,
            .sizeBytes = static_cast<std::int64_t>(config.retention->sizeBytes),
            .percentage = config.retention->percentage};
}

/// Keys that have taken the place of flags. `config` gets what is in force, as the status shows it.
void PrometheusNode::applyOwnKeys(Config& config)
{
    const bool hasExtraMetrics = m_options.hasFeature("extra-scrape-metrics");
    config.global.extraScrapeMetrics = config.global.extraScrapeMetrics.value_or(hasExtraMetrics);
    for (ScrapeConfig& job : config.scrapeConfigs)
        job.extraScrapeMetrics = job.extraScrapeMetrics.value_or(hasExtraMetrics);
    if (m_options.onLogLevel)
        m_options.onLogLevel(config.runtime.logLevel.empty() ? m_options.logLevel : config.runtime.logLevel);
    if (!m_options.traits().isAtLeast(v3_8) || m_options.agent.isOn)
        return;
    takeRetention(config);
    const Retention retention = m_storage.retention();
    config.namesTsdb = true;
    config.retention = RetentionConfig{.time = retention.time,
        .sizeBytes = static_cast<std::uint64_t>(retention.sizeBytes),
        .percentage = retention.percentage};
    if (std::exchange(m_toldRetention, retention) != retention)
        m_host.trace().log("info", "", "TSDB retention updated",
            {{"duration", formatDuration(retention.time)}, {"size", formatByteUnits(retention.sizeBytes)},
                {"percentage", goFormatG(retention.percentage)}});
}

/// What the log says of a name of --enable-feature; null = nothing.
const char* remarkOn(FeatureSupport kind)
{
    switch (kind) {
    case FeatureSupport::Implemented:
        return nullptr;
    case FeatureSupport::NotImplemented:
        return "This version does not have the feature";
    case FeatureSupport::AlwaysOn:
        return "This option for --enable-feature is now permanently enabled and therefore a no-op.";
    case FeatureSupport::Unknown:
        break;
    }
    return "Unknown option for --enable-feature";
}

void PrometheusNode::tellOfFeatures()
{
    const Traits& traits = m_options.traits();
    if (traits.isFutureRelease)
        m_host.trace().log("warn", "", "This release is newer than all that are known here. It runs as the newest one",
            {{"like", m_options.like}, {"runs_as", std::string(traits.name)}});
    for (const auto& name : m_options.featureNames()) {
        const char* const replaced = replacedFeatureWarning(name, traits);
        if (const auto* said = replaced != nullptr ? replaced : remarkOn(featureSupport(name, traits)))
            m_host.trace().log("warn", "", said, {{"option", name}});
    }
}

// The order of cmd/prometheus/main.go: the listener, then the storage, then the configuration, then ready.
Status PrometheusNode::start()
{
    m_state.startedAt = m_host.clock().now();
    tellOfRetention();
    m_host.trace().log("info", "", "Starting Prometheus Server",
        {{"version", "(version=" + std::string(m_options.traits().version) + ", program=halab " + HALAB_VERSION + ")"}});
    // Nothing starts with a configuration that is wrong: not even the listener, whose address
    // another node may want.
    const auto loaded = load({});
    if (!loaded)
        return failed("Error loading config (--config.file=" + m_options.configFile + ")", loaded.error());
    takeRetention(loaded->config);
    HALAB_TRY(listen());
    declareMetrics();
    tellOfFeatures();
    // While a long log is being replayed the node answers that it is not ready. What fails then ends it, as before.
    const auto replayed = [this](const Status& status) {
        if (const auto serving = status ? startServing() : failed("", status.error()); !serving)
            quit(serving);
    };
    if (const auto opened = m_storage.open(replayed); !opened)
        return failed("", opened.error());
    return m_storage.isOpen() ? startServing() : Status{};
}

Status PrometheusNode::startServing()
{
    if (auto applied = loadAndApply(); !applied)
        return failed("Error loading config (--config.file=" + m_options.configFile + ")", applied.error());
    const Duration interval = std::max(discoveryInterval, m_options.discoveryReloadInterval);
    m_notifyDiscovery.start(interval);
    m_scrapeDiscovery.start(interval);
    if (m_options.reloadsByItself()) {
        m_configContent = configContent();
        m_autoReload.start(std::max<Duration>(m_options.autoReloadInterval, std::chrono::seconds{1}),
            [this] { reloadWhereChanged(); });
    }
    m_state.isReady = true;
    notify(startingUpNotice, false);
    m_host.trace().log("info", "", "Server is ready to receive web requests.");
    m_host.trace().record(kind::nodeReady, {{"node_kind", m_options.role}});
    return {};
}

/// Of the configuration file and of all files that it names patterns for.
std::uint64_t PrometheusNode::configContent() const
{
    const Disk& disk = m_host.disk();
    std::vector<std::string> files{m_options.configFile};
    for (const auto* const patterns : {&m_configPatterns.rules, &m_configPatterns.scrapes})
        for (const std::string& pattern : *patterns)
            for (std::string& file : glob(disk, pattern))
                files.push_back(std::move(file));
    std::string all;
    for (const std::string& file : files)
        all += file + '\0' + disk.read(file).value_or(std::string()) + '\0';
    return xxh64(all);
}

/// A wrong file is told once, until it changes again.
void PrometheusNode::reloadWhereChanged()
{
    const auto content = configContent();
    if (content == m_configContent)
        return;
    m_host.trace().log("info", "", "Configuration file change detected, reloading the configuration.");
    static_cast<void>(reload()); // which says what became of it
}

Status PrometheusNode::listen()
{
    std::vector<SocketAddress> addresses;
    for (const std::string& text : m_options.webListenAddresses) {
        const auto address = http::parseListenAddress(m_host, text);
        if (!address)
            return failed("Unable to start web listener", address.error());
        addresses.push_back(*address);
        if (m_state.listenAddress.empty()) // the first stands for all
            m_state.listenAddress = text;
    }
    http::Handler handler = [this](const http::Request& request, http::Responder responder) {
        m_api->handle(request, std::move(responder));
    };
    http::TlsSource tls;
    if (!m_options.webConfigFile.empty()) {
        auto access = web::Access::open(m_host, m_options.webConfigFile);
        if (!access)
            return failed("Unable to validate web configuration file", access.error());
        m_access = std::move(*access);
        handler = m_access->guard(std::move(handler));
        tls = m_access->tlsSource();
    }
    http::Limits limits;
    limits.connectionsMax = static_cast<std::size_t>(std::max(1LL, m_options.maxConnections));
    limits.requestTimeout = limits.idleTimeout = m_options.readTimeout;
    for (SocketAddress& address : addresses) {
        auto server = http::Server::listen(m_host, address, handler, limits, tls);
        if (!server)
            return failed("Unable to start web listener", server.error());
        const SocketAddress got = (*server)->address();
        m_servers.push_back(std::move(*server));
        m_host.trace().log("info", "web", "Start listening for connections", {{"address", got.toString()}});
        web::Access::logTls(m_host, "web", static_cast<bool>(tls), got);
        if (address.port == 0)
            address.port = got.port;
    }
    m_state.externalUrl = externalUrl(addresses.front());
    m_state.routePrefix = m_options.routePrefix;
    if (m_state.routePrefix.empty())
        if (const auto url = parseUrl(m_state.externalUrl))
            m_state.routePrefix = url->path;
    while (m_state.routePrefix.ends_with('/'))
        m_state.routePrefix.pop_back();
    if (!m_state.routePrefix.empty() && m_state.routePrefix.front() != '/')
        m_state.routePrefix.insert(0, "/");
    m_state.flags = flagsOfRelease(m_options);
    auto origins = AllowedOrigins::make(m_options.corsOrigin, m_options.traits().isAtLeast(v3_5));
    if (!origins)
        return failed("could not compile CORS regex string", origins.error());
    m_api = std::make_unique<Api>(
        ApiSources{m_services, m_state, m_scrapes, m_rules, m_notifier, [this] { return reload(); },
            [this] {
                m_isQuitting = true;
                quit();
            }},
        std::move(*origins));
    notify(startingUpNotice, true);
    return {};
}

std::string PrometheusNode::externalUrl(const SocketAddress& address) const
{
    std::string url = m_options.externalUrl;
    // The original's name for the machine may lead elsewhere on it (on a Debian to 127.0.1.1), and does not reach a node
    // that listens on 127.0.0.1 alone: the links in its alerts name what does.
    if (url.empty() && address.ip.isLoopback())
        url = "http://" + address.toString();
    else if (url.empty())
        url = "http://" + m_host.name() + ":" + std::to_string(address.port);
    else if (url.find("://") == std::string::npos)
        url.insert(0, "http://");
    while (url.ends_with('/'))
        url.pop_back();
    return url;
}

void PrometheusNode::declareMetrics()
{
    const Traits& traits = m_options.traits();
    std::vector<std::string> names{"branch", "goarch", "goos", "goversion", "revision", "version"};
    exposition::LabelValues values{
        "halab", "", "linux", "none: C++20", "halab-" HALAB_VERSION, std::string(traits.version)};
    if (traits.isAtLeast(v2_53)) {
        names.insert(names.end() - 1, "tags");
        values.insert(values.end() - 1, "");
    }
    m_metrics
        .gauge("prometheus_build_info",
            "A metric with a constant '1' value labeled by version, revision, branch, goversion from which prometheus "
            "was built, and the goos and goarch for the build.",
            names, values)
        .set(1);
    exposition::declareProcessMetrics(m_host, m_metrics, traits.isAtLeast(v2_53));
    m_metrics.collect("gauge", "prometheus_ready",
        "Whether Prometheus startup was fully completed and the server is ready for normal operation.", {}, [this] {
            return std::vector<std::pair<exposition::LabelValues, double>>{{{}, m_state.isReady ? 1.0 : 0.0}};
        });
}

Result<LoadedConfig> PrometheusNode::load(const std::string& prefix)
{
    std::vector<std::string> withoutEffect;
    auto config = loadConfigFile(m_host.disk(), m_options.configFile, m_options.traits(),
        m_options.hasFeature(skipUnsupportedFeature), &withoutEffect);
    if (!config) {
        Error error = std::move(config).error();
        error.message.insert(0, prefix);
        return std::unexpected(std::move(error));
    }
    if (m_options.agent.isOn)
        HALAB_TRY(checkAgentConfig(*config));
    m_configPatterns = {config->ruleFiles, config->scrapeConfigFiles}; // also where a file that they name is wrong
    std::vector<UnknownKey> unknownKeys;
    auto groups = loadRuleFiles(m_host.disk(), *config, m_options.traits(), m_services.semantics(), &unknownKeys);
    HALAB_TRY(groups);
    for (const UnknownKey& key : unknownKeys)
        withoutEffect.push_back(key.toString());
    return LoadedConfig{std::move(*config), std::move(*groups), std::move(withoutEffect)};
}

/// Once for a configuration, not once for each time it is read.
void PrometheusNode::tellOfIdleKeys(const std::vector<std::string>& places)
{
    const bool isLeftOut = m_options.hasFeature(skipUnsupportedFeature);
    for (const std::string& place : places)
        if (std::ranges::find(m_toldPlaces, place) == m_toldPlaces.end())
            m_host.trace().log("warn", "",
                isLeftOut ? "Passed over what this version does not support" : "Read, without effect in this version",
                {{"place", place}});
    m_toldPlaces = places;
}

// The order of the original's reloaders, as far as they exist here.
Status PrometheusNode::apply(LoadedConfig loaded)
{
    Config& config = loaded.config;
    applyOwnKeys(config);
    if (m_options.hasFeature("exemplar-storage")) {
        if (!config.maxExemplars)
            config.maxExemplars = exemplarsMaxDefault;
        m_head.exemplars().setMax(static_cast<std::size_t>(std::max(0LL, *config.maxExemplars)));
    }
    HALAB_TRY(m_storage.setOutOfOrderWindow(config.outOfOrderTimeWindow));
    m_remoteWriter.apply(config);
    m_engine.options().defaultSubqueryStep = config.global.evaluationInterval;
    const Status queryLog = m_queryLog.open(config.global.queryLogFile); // the rest is applied all the same
    m_scrapes.apply(config);
    std::map<std::string, WantedTargets> jobs;
    for (const ScrapeConfig& job : config.scrapeConfigs)
        jobs[job.jobName] = {job.staticConfigs, job.discoveries};
    m_scrapeDiscovery.apply(jobs);
    m_notifier.apply(config);
    std::map<std::string, WantedTargets> blocks;
    for (std::size_t i = 0; i < config.alertmanagers.size(); ++i)
        blocks[Notifier::blockName(i)] = {config.alertmanagers[i].staticConfigs, config.alertmanagers[i].discoveries};
    m_notifyDiscovery.apply(blocks);
    HALAB_TRY(m_rules.apply(
        loaded.groups, config.global.evaluationInterval, {config.global.externalLabels, m_state.externalUrl, config.global.ruleQueryOffset}));
    m_state.configYaml = printConfig(config, m_options.traits());
    m_state.externalLabels = config.global.externalLabels;
    return queryLog;
}

Status PrometheusNode::loadAndApply()
{
    Tracer& trace = m_host.trace();
    trace.log("info", "", "Loading configuration file", {{"filename", m_options.configFile}});
    auto loaded = load("couldn't load configuration (--config.file=" + goQuote(m_options.configFile) + "): ");
    if (loaded) {
        tellOfIdleKeys(loaded->withoutEffect);
        model::Labels& labels = loaded->config.global.externalLabels;
        if (m_options.traits().expandsExternalLabels || m_options.hasFeature("expand-external-labels"))
            labels = expandExternalLabels(labels, m_options.environment, trace);
        else
            warnAboutUnexpandedVariables(labels, trace);
    }
    Status applied = loaded ? apply(std::move(*loaded)) : std::unexpected(loaded.error());
    m_state.reloadSucceeded = applied.has_value();
    m_reloadOk.set(applied ? 1 : 0);
    notify(reloadFailedNotice, !applied);
    if (!applied)
        return applied;
    m_state.lastReload = m_host.clock().now();
    m_reloadTime.set(static_cast<double>(unixMilliseconds(m_state.lastReload)) / 1000);
    trace.log("info", "", "Completed loading of configuration file", {{"filename", m_options.configFile}});
    return {};
}

Status PrometheusNode::reload()
{
    const Status reloaded = loadAndApply();
    if (m_options.reloadsByItself())
        m_configContent = configContent();
    if (reloaded) {
        std::string survivors; // the alerts of a removed rule vanish without an event
        for (const AlertingRule* rule : alertingRules())
            for (const auto& [key, alert] : rule->alerts())
                if (survivors.size() < 16'384)
                    survivors += (survivors.empty() ? "" : ",") + model::fingerprintText(alert.labels.fingerprint());
        m_host.trace().record(kind::configReloaded, {{"ok", true}, {"fingerprints", survivors}});
        return reloaded;
    }
    m_host.trace().record(kind::configReloaded, {{"ok", false}, {"error", reloaded.error().toString()}});
    return failed("Error reloading config", reloaded.error());
}

bool PrometheusNode::sendAlerts(const std::string& query, const std::vector<ActiveAlert>& alerts)
{
    const std::string generatorUrl = m_state.externalUrl + "/graph?g0.expr=" + queryEscape(query) + "&g0.tab=1";
    std::vector<OutgoingAlert> outgoing;
    for (const ActiveAlert& alert : alerts) {
        const bool isResolved = !isZero(alert.resolvedAt);
        outgoing.push_back({alert.labels, alert.annotations, alert.firedAt,
            isResolved ? alert.resolvedAt : alert.validUntil, generatorUrl, isResolved, alert.lastEvent});
    }
    return m_notifier.send(std::move(outgoing));
}

// No staleness markers are written. What waits for the Alertmanagers is sent first by releases that do so.
void PrometheusNode::stop(std::function<void()> done)
{
    if (m_isQuitting)
        m_host.trace().log("warn", "", "Received termination request via web service, exiting gracefully...");
    else if (m_options.traits().logsSignalName)
        m_host.trace().log(
            "warn", "", "Received an OS signal, exiting gracefully...", {{"signal", std::string("terminated")}});
    else
        m_host.trace().log("warn", "", "Received SIGTERM, exiting gracefully...");
    m_state.isReady = false;
    m_state.isStopping = true;
    notify(shuttingDownNotice, true);
    if (auto* const notifications = m_api->notifications())
        notifications->disconnectAll();
    m_scrapeDiscovery.stop();
    m_notifyDiscovery.stop();
    m_scrapes.apply({});
    m_rules.stop();
    m_autoReload.stop();
    for (const auto& server : m_servers)
        server->finish();
    m_notifier.stop([this, done = std::move(done)] {
        m_api->stop([this, done] {
            m_servers.clear();
            m_remoteWriter.stop([this, done] {
                m_storage.close();
                m_host.trace().log("info", "", "See you next time!");
                const auto last = done; // the call may destroy this node and with it the lambda
                last();
            });
        });
    });
}

} // namespace

Status checkConfigFile(Host& host, const Options& options)
{
    if (const auto origins = AllowedOrigins::make(options.corsOrigin); !origins)
        return fail(ErrorKind::InvalidInput,
            "could not compile CORS regex string " + goQuote(options.corsOrigin) + ": " + origins.error().message);
    if (options.externalUrl.find("://") != std::string::npos)
        if (const auto url = parseUrl(options.externalUrl); !url)
            return fail(ErrorKind::InvalidInput,
                "parse external URL " + goQuote(options.externalUrl) + ": " + url.error().message);
    const auto config =
        loadConfigFile(host.disk(), options.configFile, options.traits(), options.hasFeature(skipUnsupportedFeature));
    if (!config)
        return logged(host, "Error loading config (--config.file=" + options.configFile + ")", config.error());
    if (options.agent.isOn)
        if (const auto fitting = checkAgentConfig(*config); !fitting)
            return logged(host, "Error loading config (--config.file=" + options.configFile + ")", fitting.error());
    if (!options.traits().validatesRulesBeforeListening)
        return {};
    const auto rules = loadRuleFiles(host.disk(), *config, options.traits(), semanticsOf(options));
    return rules ? Status{}
                 : logged(host,
                       "Error loading rule file patterns from config (--config.file=" + goQuote(options.configFile) + ")",
                       rules.error());
}

bool injectAlert(Node& node, const std::map<std::string, std::string>& labels, Time startsAt, Time endsAt, bool isResolved)
{
    auto* server = dynamic_cast<PrometheusNode*>(&node);
    if (server == nullptr || server->notifier().activeUrls().empty())
        return false;
    server->notifier().send({{model::Labels::from({labels.begin(), labels.end()}), {}, startsAt, endsAt, {}, isResolved, 0}});
    return true;
}

void exposeOnlyMetrics(Node& node, const std::set<std::string>& names)
{
    if (auto* server = dynamic_cast<PrometheusNode*>(&node))
        server->metrics().exposeOnly(names);
}

bool forgetAlerts(Node& node)
{
    auto* server = dynamic_cast<PrometheusNode*>(&node);
    if (server == nullptr)
        return false;
    for (AlertingRule* rule : server->alertingRules())
        rule->forgetAlerts();
    return true;
}

std::optional<model::HeldAlerts> heldAlertsOf(const Node& node, Duration skew)
{
    const auto* server = dynamic_cast<const PrometheusNode*>(&node);
    if (server == nullptr)
        return std::nullopt;
    model::HeldAlerts out;
    const auto add = [&](const ActiveAlert& alert) {
        const bool isPending = alert.state == AlertState::Pending, isResolved = alert.state == AlertState::Inactive;
        out.push_back({.labels = alert.labels,
            .phase = isPending ? model::AlertPhase::Pending : model::AlertPhase::Firing,
            .isResolved = isResolved,
            .since = std::max({alert.activeAt, alert.firedAt, alert.resolvedAt}) - skew});
    };
    for (const AlertingRule* rule : server->alertingRules())
        for (const auto& [hash, alert] : rule->alerts())
            add(alert);
    std::stable_partition(out.begin(), out.end(), [](const model::HeldAlert& alert) { return !alert.isResolved; });
    out.resize(std::min(out.size(), model::heldAlertsMax));
    return out;
}

std::optional<TargetCounts> countTargetsOf(const Node& node)
{
    const auto* server = dynamic_cast<const PrometheusNode*>(&node);
    if (server == nullptr)
        return std::nullopt;
    TargetCounts out{.isDiscovering = server->isDiscoveringTargets()};
    for (const auto& [name, pool] : server->scrapes().pools())
        for (const TargetPtr& target : pool->activeTargets()) {
            ++out.total;
            out.scraped += target->health != TargetHealth::Unknown ? 1 : 0;
            out.up += target->health == TargetHealth::Up ? 1 : 0;
        }
    return out;
}

bool firesOnlyHeartbeats(const Node& node)
{
    const auto* server = dynamic_cast<const PrometheusNode*>(&node);
    return server != nullptr && std::ranges::all_of(server->alertingRules(), [](const AlertingRule* rule) {
        return rule->state() == AlertState::Inactive || isHeartbeat(promql::parseOfAnyRelease(rule->query()).get());
    });
}

std::unique_ptr<Node> makeServer(Host& host, Options options)
{
    return std::make_unique<PrometheusNode>(host, std::move(options));
}

} // namespace halab::prometheus
