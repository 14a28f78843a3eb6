#include "alertmanager/server.h"

#include "alertmanager/api/web.h"
#include "alertmanager/gossip/tls_transport.h"
#include "alertmanager/external_url.h"
#include "alertmanager/generation.h"
#include "alertmanager/held_alerts.h"
#include "alertmanager/log_notice.h"
#include "alertmanager/notify/templates.h"
#include "base/ascii.h"
#include "base/text.h"
#include "base/url.h"
#include "exposition/program_metrics.h"
#include "host/http/listen_address.h"
#include "host/http/server.h"
#include "host/vocabulary.h"
#include "host/web/access.h"

#include <map>
#include <optional>
#include <utility>

namespace halab::alertmanager {

namespace {

constexpr char defaultWebAddress[] = "127.0.0.1:9093";
constexpr Duration resolveTimeoutDefault = std::chrono::seconds{15};

std::string inFolder(const std::string& folder, const std::string& name)
{
    return folder.empty() || folder.ends_with('/') ? folder + name : folder + "/" + name;
}

class AlertmanagerNode : public Node {
public:
    AlertmanagerNode(Host& host, Options options)
        : m_host(host)
        , m_options(std::move(options))
        , m_traits(m_options.traits())
    {
    }
    ~AlertmanagerNode() override
    {
        m_servers.clear(); // before what they answer from
    }

    Status start() override;
    void stop(std::function<void()> done) override;
    Status reload() override;
    exposition::Registry& metrics() { return m_metrics; }
    model::HeldAlerts heldAlerts(Time steadyEpoch, Duration skew, std::size_t countMax) const
    {
        if (!m_generation)
            return {};
        return readHeldAlerts({m_host.clock(), *m_alerts, *m_silences, *m_log, *m_generation, steadyEpoch, skew}, countMax);
    }
    void forgetAlerts()
    {
        if (!m_generation)
            return;
        m_alerts->clear();
        m_log->clear();
        replaceGeneration(m_generation->config, m_templates);
    }

private:
    Status startParts();
    Status checkFeatures();
    Status checkWeb();
    Status startGossip();
    Status loadStores();
    SnapshotFile snapshotFile(const char* name) const;
    Status joinAndServe();
    Status listen();
    /// `last`: at the end of the node.
    void maintain(bool last);
    /// Reads the configuration file; what is wrong with it is in the trace.
    Result<Config> readConfig();
    void countAlertsInGroups();
    void scheduleMaintenance();
    void declareMetrics();
    void replaceGeneration(Config config, std::shared_ptr<const Templates> templates);
    Status failed(std::string_view component, std::string_view what, const Error& error);
    void logFailure(std::string_view component, std::string_view what, const Error& error);

    Host& m_host;
    Options m_options;
    const Traits& m_traits;
    Features m_features;
    Time m_started = zeroTime;
    std::string m_failedStep; ///< of a start that fails, for releases that tell it in their last line
    Url m_externalUrl;
    exposition::Registry m_metrics;
    std::unique_ptr<NotifyMetrics> m_notifyMetrics;
    exposition::Scalar& m_configHash = m_metrics.gauge("alertmanager_config_hash",
        std::string("Hash of the currently loaded alertmanager configuration.") +
            (m_traits.hasReasonMetrics ? " Note that this is not a cryptographically strong hash." : ""));
    exposition::Scalar& m_reloadOk = m_metrics.gauge(
        "alertmanager_config_last_reload_successful", "Whether the last configuration reload attempt was successful.");
    exposition::Scalar& m_reloadTime = m_metrics.gauge("alertmanager_config_last_reload_success_timestamp_seconds",
        "Timestamp of the last successful configuration reload.");

    std::unique_ptr<Peer> m_peer;
    std::unique_ptr<NotificationLog> m_log;
    std::unique_ptr<Silences> m_silences;
    std::unique_ptr<Marker> m_marker;
    std::unique_ptr<AlertStore> m_alerts;
    std::unique_ptr<ApiV2> m_api;
    std::unique_ptr<ApiV1> m_apiV1;
    std::unique_ptr<Web> m_web;
    std::unique_ptr<Generation> m_generation;
    std::shared_ptr<const Templates> m_templates; ///< Those of m_generation.
    std::optional<Config> m_firstConfig; ///< read before joining, and not yet in use
    std::unique_ptr<web::Access> m_access; ///< of --web.config.file
    std::vector<std::unique_ptr<http::Server>> m_servers;
    Timer m_maintenance;
    Timer m_unwind; ///< lets the peer's last call return before the node may be destroyed
};

Status AlertmanagerNode::start()
{
    Status started = startParts();
    if (!started && m_traits.usesNewShutdownSequence) {
        Error error = started.error();
        error.message.insert(0, m_failedStep.empty() ? "" : m_failedStep + ": ");
        logFailure("", "alertmanager exited with error", error);
    }
    return started;
}

// The order of cmd/alertmanager/main.go: cluster, log, silences, join, store, API, configuration, HTTP.
Status AlertmanagerNode::startParts()
{
    m_started = m_host.clock().now();
    m_host.trace().log("info", "", "Starting Alertmanager", {{"version", api::versionInfoText(m_traits.version)}});
    m_host.trace().log(
        "info", "", m_traits.logsAsSlog ? "Build context" : "", {{"build_context", api::buildContextText()}});
    declareMetrics();
    HALAB_TRY(checkFeatures());
    HALAB_TRY(checkWeb());
    HALAB_TRY(startGossip());
    if (m_traits.readsConfigFirst) {
        auto config = readConfig();
        if (!config)
            return failed("", "error loading configuration file", config.error());
        m_firstConfig = std::move(*config);
    }
    HALAB_TRY(loadStores());
    if (auto served = joinAndServe(); !served) {
        maintain(true); // the original leaves its files behind here too
        return served;
    }
    scheduleMaintenance();
    return {};
}

/// Without a component it is a step of the start.
Status AlertmanagerNode::failed(std::string_view component, std::string_view what, const Error& error)
{
    if (component.empty() && m_traits.usesNewShutdownSequence)
        m_failedStep = what;
    else
        logFailure(component, what, error);
    return std::unexpected(error);
}

void AlertmanagerNode::logFailure(std::string_view component, std::string_view what, const Error& error)
{
    Fields fields;
    if (!error.file.empty())
        fields.emplace_back("file", error.file);
    fields.emplace_back("err", error.message);
    if (error.line > 0) {
        fields.emplace_back("line", static_cast<std::int64_t>(error.line));
        fields.emplace_back("column", static_cast<std::int64_t>(error.column));
    }
    m_host.trace().log("error", component, what, std::move(fields));
}

Status AlertmanagerNode::checkFeatures()
{
    if (const auto known = checkRelease(m_options); !known)
        return failed("", "error parsing the command line", known.error());
    auto features = featuresOf(m_options.features, m_traits);
    if (!features)
        return failed("", "error parsing the feature flag list", features.error());
    m_features = std::move(*features);
    if (m_traits.isFutureRelease)
        m_host.trace().log("warn", "", "This release is newer than all that are known here. It runs as the newest one",
            {{"like", m_options.like}, {"runs_as", std::string(m_traits.name)}});
    for (const auto& notice : m_features.notices)
        m_host.trace().log("warn", "", notice);
    m_notifyMetrics = std::make_unique<NotifyMetrics>(m_metrics, m_traits, m_features.receiverNames);
    return {};
}

/// What the original finds out later, but before it listens anywhere.
Status AlertmanagerNode::checkWeb()
{
    if (m_options.webListenAddresses.empty())
        m_options.webListenAddresses.emplace_back(defaultWebAddress);
    auto url = externalUrl(m_options.externalUrl, m_host.name(), m_options.webListenAddresses.front());
    if (!url)
        return failed("", "failed to determine external URL", url.error());
    m_externalUrl = std::move(*url);
    return {};
}

Status AlertmanagerNode::startGossip()
{
    m_metrics.gauge("alertmanager_cluster_enabled", "Indicates whether the clustering is enabled or not.")
        .set(m_options.clustered() ? 1 : 0);
    if (!m_options.clustered())
        return {};
    auto& cluster = m_options.cluster;
    cluster.forgetLeftNodes = cluster.forgetLeftNodes || m_traits.forgetsLeftMembers;
    cluster.countsConflicts = m_traits.hasApiResponseMetrics;
    if (m_traits.isAtLeast(v0_30) && cluster.resolveTimeout == Duration{})
        cluster.resolveTimeout = resolveTimeoutDefault;
    if (!m_options.clusterTlsConfig.empty()) {
        auto transport = makeTlsTransportFactory(m_host, m_options.clusterTlsConfig, m_metrics);
        if (!transport)
            return failed("",
                transport.error().message.starts_with("tls transport: ")
                    ? "unable to initialize gossip mesh"
                    : "unable to initialize TLS transport configuration for gossip mesh",
                transport.error());
        m_options.cluster.transport = std::move(*transport);
        m_host.trace().log("info", "cluster", "using TLS for gossip");
    }
    auto peer = Peer::create(m_host, m_options.cluster, m_metrics);
    if (!peer)
        return failed("", "unable to initialize gossip mesh", peer.error());
    m_peer = std::move(*peer);
    return {};
}

SnapshotFile AlertmanagerNode::snapshotFile(const char* name) const
{
    return {.path = inFolder(m_options.storagePath, name), .holdsChanges = !m_options.snapshotsOnly};
}

Status AlertmanagerNode::loadStores()
{
    m_log = std::make_unique<NotificationLog>(m_host,
        LogOptions{.snapshot = snapshotFile("nflog"), .retention = m_options.retention, .traits = m_traits},
        m_metrics);
    if (const auto loaded = m_log->load(); !loaded)
        return failed("", "", loaded.error());
    m_silences = std::make_unique<Silences>(m_host,
        SilencesOptions{.snapshot = snapshotFile("silences"),
            .retention = m_options.retention,
            .matcherMode = m_features.matcherMode,
            .traits = m_traits,
            .countMax = m_options.silencesMax,
            .bytesMax = m_options.silenceBytesMax,
            .logsChanges = m_options.logSilences},
        m_metrics);
    if (const auto loaded = m_silences->load(); !loaded)
        return failed("", "", loaded.error());
    if (!m_peer)
        return {};
    m_peer->addState({.key = "nfl",
        .marshal = [this] { return m_log->marshal(); },
        .merge = [this](std::string_view records, const std::string& from) { return m_log->merge(records, from); }});
    m_log->onBroadcast([this](std::string records) { m_peer->broadcast("nfl", std::move(records)); });
    m_peer->addState({.key = "sil",
        .marshal = [this] { return m_silences->marshal(); },
        .merge = [this](
                     std::string_view records, const std::string& from) { return m_silences->merge(records, from); }});
    m_silences->onBroadcast([this](std::string records) { m_peer->broadcast("sil", std::move(records)); });
    return {};
}

Status AlertmanagerNode::joinAndServe()
{
    if (m_peer)
        m_peer->join();
    m_marker = std::make_unique<Marker>(m_metrics, m_traits);
    m_alerts = std::make_unique<AlertStore>(m_host, m_options.alertGcInterval, *m_marker, m_metrics,
        AlertStore::Limits{
            .traits = m_traits, .perName = m_options.alertsPerName, .tellsNames = m_features.alertNames});
    if (m_traits.hasApiResponseMetrics)
        countAlertsInGroups();
    const ApiV2::Parts parts{.host = m_host,
        .alerts = *m_alerts,
        .silences = *m_silences,
        .marker = *m_marker,
        .peer = m_peer.get(),
        .metrics = m_metrics,
        .matcherMode = m_features.matcherMode,
        .traits = m_traits};
    m_api = std::make_unique<ApiV2>(parts);
    m_apiV1 = std::make_unique<ApiV1>(parts, *m_api);
    const auto prefix = normalisePrefix(m_options.routePrefix.empty() ? m_externalUrl.path : m_options.routePrefix);
    m_web = std::make_unique<Web>(Web::Parts{.host = m_host,
        .api = *m_api,
        .v1 = *m_apiV1,
        .metrics = m_metrics,
        .routePrefix = prefix,
        .reload = [this] { return reload(); },
        .getConcurrency = m_options.getConcurrency,
        .timeout = m_options.webTimeout,
        .traits = m_traits});
    m_host.trace().log("debug", "", m_traits.logsAsSlog ? "external url" : "",
        {{m_traits.logsAsSlog ? "externalUrl" : "externalURL", m_externalUrl.toString()}});
    HALAB_TRY(reload());
    m_host.trace().log("debug", "", m_traits.logsAsSlog ? "route prefix" : "", {{"routePrefix", prefix}});
    HALAB_TRY(listen());
    m_host.trace().record(kind::nodeReady, {{"node_kind", std::string("alertmanager")}});
    return {};
}

Status AlertmanagerNode::listen()
{
    if (m_options.systemdSocket)
        return failed("", "Listen error",
            {.kind = ErrorKind::Unsupported,
                .message = "--web.systemd-socket is not supported, because this program opens its own sockets; use "
                           "--web.listen-address",
                .file = {}});
    http::Handler handler = [this](const http::Request& request, const http::Responder& responder) {
        m_web->handle(request, responder);
    };
    http::TlsSource tls;
    if (!m_options.webConfigFile.empty()) {
        auto access = web::Access::open(m_host, m_options.webConfigFile);
        if (!access)
            return failed("", "Listen error", access.error());
        m_access = std::move(*access);
        handler = m_access->guard(std::move(handler));
        tls = m_access->tlsSource();
    }
    for (const auto& text : m_options.webListenAddresses) {
        const auto address = http::parseListenAddress(m_host, text);
        if (!address)
            return failed("", "Listen error", address.error());
        auto server = http::Server::listen(m_host, *address, handler, {}, tls);
        if (!server)
            return failed("", "Listen error", server.error());
        m_host.trace().log("info", "", "Listening on", {{"address", (*server)->address().toString()}});
        web::Access::logTls(m_host, "", static_cast<bool>(tls), (*server)->address());
        m_servers.push_back(std::move(*server));
    }
    return {};
}

void AlertmanagerNode::declareMetrics()
{
    std::vector<std::string> names{"branch", "goarch", "goos", "goversion", "revision", "version"};
    exposition::LabelValues values{api::versionBranch, api::versionArchitecture, "linux", api::versionLanguage,
        api::versionRevision, std::string(m_traits.version)};
    if (m_traits.hasReasonMetrics) {
        names.emplace_back("tags");
        values.emplace_back("unknown");
    }
    m_metrics
        .gauge("alertmanager_build_info",
            "A metric with a constant '1' value labeled by version, revision, branch, goversion from which "
            "alertmanager was built, and the goos and goarch for the build.",
            names, values)
        .set(1);
    exposition::declareProcessMetrics(m_host, m_metrics, m_traits.isAtLeast(v0_28));
}

/// As 0.33 counts: what has not been flushed is unprocessed, and before --dispatch.start-delay is over there is nothing.
void AlertmanagerNode::countAlertsInGroups()
{
    std::vector<std::string> names{"state"};
    if (m_features.groupKeys)
        names.emplace_back("group_key");
    m_metrics.collect("gauge", "alertmanager_alerts", "How many alerts by state.", names, [this] {
        std::vector<std::pair<exposition::LabelValues, double>> series;
        const auto now = m_host.clock().now();
        if (!m_generation || now < m_started + m_options.startDelay)
            return series;
        using Counts = std::map<AlertState, double>;
        static const Counts none{{AlertState::Active, 0}, {AlertState::Suppressed, 0}, {AlertState::Unprocessed, 0}};
        std::map<std::string, Counts> byGroup;
        if (!m_features.groupKeys)
            byGroup[""] = none;
        for (const auto& [place, group] : m_generation->dispatcher.groups()) {
            auto& counts = byGroup.try_emplace(m_features.groupKeys ? group->key() : "", none).first->second;
            for (const auto& [labels, alert] : group->alerts())
                ++counts[group->hasFlushed() ? m_marker->status(alert->fingerprint()).state : AlertState::Unprocessed];
        }
        for (const auto& [key, counts] : byGroup)
            for (const auto& [state, count] : counts) {
                exposition::LabelValues values{std::string(alertStateName(state))};
                if (m_features.groupKeys)
                    values.push_back(key);
                series.emplace_back(std::move(values), count);
            }
        return series;
    });
}

Result<Config> AlertmanagerNode::readConfig()
{
    const auto text = m_host.disk().read(m_options.configFile);
    auto config = text ? loadConfig(*text, m_options.configFile, m_features.matcherMode, m_traits)
                       : Result<Config>(std::unexpected(text.error()));
    if (!config) {
        m_reloadOk.set(0);
        m_host.trace().record(kind::configReloaded, {{"ok", false}, {"error", config.error().toString()}});
        config.error().file = m_options.configFile; // a file that is missing has told no name yet
        return config;
    }
    for (const auto& notice : config->notices)
        logNotice(m_host, notice, "config");
    for (const auto& sentence : config->warnings)
        m_host.trace().log("warn", "configuration", sentence);
    return config;
}

Status AlertmanagerNode::reload()
{
    auto& trace = m_host.trace();
    const bool isFirst = m_firstConfig.has_value();
    if (!isFirst)
        trace.log("info", "configuration", "Loading configuration file", {{"file", m_options.configFile}});
    auto config = isFirst ? Result<Config>(std::move(*m_firstConfig)) : readConfig();
    m_firstConfig.reset();
    if (!config)
        return failed("configuration", "Loading configuration file failed", config.error());
    if (!isFirst)
        trace.log("info", "configuration", "Completed loading of configuration file", {{"file", m_options.configFile}});
    const auto cannotApply = [&](const Error& error) {
        m_reloadOk.set(0);
        trace.record(kind::configReloaded, {{"ok", false}, {"error", error.toString()}});
        return failed("configuration", "one or more config change subscribers failed to apply new config", error);
    };
    auto templates = Templates::load(m_host.disk(), config->templates, {}, // the paths already include the folder
        {m_options.traits(), [&clock = m_host.clock()] { return clock.now(); }});
    if (!templates) {
        templates.error().message = "failed to parse templates: " + templates.error().message;
        return cannotApply(templates.error());
    }
    if (auto built = checkReceivers(m_host.disk(), *config, m_options.traits()); !built) {
        built.error().file = m_options.configFile;
        return cannotApply(built.error());
    }
    const auto event = trace.record(kind::configReloaded, {{"ok", true}});
    const auto because = trace.because(event);
    replaceGeneration(std::move(*config), std::move(*templates));
    m_reloadOk.set(1);
    m_reloadTime.set(static_cast<double>(unixMilliseconds(m_host.clock().now())) / 1000);
    return {};
}

void AlertmanagerNode::replaceGeneration(Config config, std::shared_ptr<const Templates> templates)
{
    m_configHash.set(config.hash());
    m_templates = templates;
    m_api->update(nullptr);
    if (m_generation)
        m_generation->dispatcher.stop();
    m_generation.reset();
    m_generation = std::make_unique<Generation>(std::move(config),
        Surroundings{.host = m_host,
            .alerts = *m_alerts,
            .marker = *m_marker,
            .silences = *m_silences,
            .log = *m_log,
            .peer = m_peer.get(),
            .notifyMetrics = *m_notifyMetrics,
            .metrics = m_metrics,
            .externalUrl = m_externalUrl.toString(),
            .retention = m_options.retention,
            .traits = m_traits,
            .proxies = outbound::readProxyEnvironment(m_options.environment),
            .flushesFrom = m_options.startDelay > Duration::zero() ? std::optional(m_started + m_options.startDelay)
                                                                   : std::nullopt,
            .groupMaintenanceInterval = m_options.groupMaintenanceInterval,
            .showsDebugLines = lowerAscii(m_options.logLevel) == "debug"},
        std::move(templates));
    m_api->update(&m_generation->view);
}

void AlertmanagerNode::maintain(bool last)
{
    const auto complain = [&](const char* component, const char* level, const Error& error) {
        m_host.trace().log(last ? level : "error", component,
            last ? "Creating shutdown snapshot failed" : "Running maintenance failed", {{"err", error.message}});
    };
    if (const auto done = m_silences->maintain(); !done)
        complain("silences", "info", done.error());
    if (const auto done = m_log->maintain(); !done)
        complain("nflog", "error", done.error());
}

void AlertmanagerNode::scheduleMaintenance()
{
    if (m_options.maintenanceInterval <= Duration::zero())
        return;
    m_maintenance = m_host.clock().after(m_options.maintenanceInterval, [this] {
        maintain(false);
        scheduleMaintenance();
    });
}

// HTTP, dispatcher, cluster, then the last snapshots. Since 0.34 the cluster comes last.
void AlertmanagerNode::stop(std::function<void()> done)
{
    m_host.trace().log("info", "", m_traits.usesNewShutdownSequence ? "Shutting down gracefully" : "Received SIGTERM, exiting gracefully...");
    m_maintenance.stop();
    for (const auto& server : m_servers)
        server->finish();
    if (m_generation)
        m_generation->dispatcher.stop();
    if (m_traits.usesNewShutdownSequence && m_silences && m_log)
        maintain(true);
    auto finish = [this, done = std::move(done)] {
        m_unwind = m_host.clock().after({}, [this, done] {
            if (m_traits.usesNewShutdownSequence)
                m_host.trace().log("info", "", "Received shutdown signal, exiting gracefully...");
            else if (m_silences && m_log)
                maintain(true);
            m_servers.clear();
            const auto last = done; // the call may destroy this node and with it the lambda
            last();
        });
    };
    if (m_peer)
        m_peer->leave(std::move(finish));
    else
        finish();
}

} // namespace

std::optional<model::HeldAlerts> heldAlertsOf(const Node& node, Time steadyEpoch, Duration skew, std::size_t countMax)
{
    const auto* server = dynamic_cast<const AlertmanagerNode*>(&node);
    return server ? std::optional(server->heldAlerts(steadyEpoch, skew, countMax)) : std::nullopt;
}

void exposeOnlyMetrics(Node& node, const std::set<std::string>& names)
{
    if (auto* server = dynamic_cast<AlertmanagerNode*>(&node))
        server->metrics().exposeOnly(names);
}

bool forgetAlerts(Node& node)
{
    auto* server = dynamic_cast<AlertmanagerNode*>(&node);
    if (server != nullptr)
        server->forgetAlerts();
    return server != nullptr;
}

std::unique_ptr<Node> makeServer(Host& host, Options options)
{
    return std::make_unique<AlertmanagerNode>(host, std::move(options));
}

} // namespace halab::alertmanager
