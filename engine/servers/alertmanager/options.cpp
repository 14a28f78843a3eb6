#include "alertmanager/options.h"

#include "base/url.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace halab::alertmanager {

namespace {

/// The gossip of versions before 0.15 was another library's, on port 6783; today's is on 9094.
std::string translateMeshAddress(std::string_view address)
{
    const auto parts = splitHostPort(address);
    if (!parts)
        return std::string(address) + ":9094"; // the port was optional
    const auto& [host, port] = *parts;
    const bool isV6 = host.find(':') != std::string::npos;
    return (isV6 ? "[" + host + "]" : host) + ":" + (port == "6783" || port.empty() ? "9094" : port);
}

void bindMeshFlags(Flags& flags, Options& options)
{
    flags.custom(
        "mesh.peer",
        [&options](std::string_view value) -> Status {
            const auto peer = translateMeshAddress(value);
            options.cluster.peers.push_back(peer);
            options.notices.push_back("--mesh.peer=" + std::string(value) +
                " is a flag of versions before 0.15. "
                "It works as --cluster.peer=" +
                peer);
            return {};
        },
        "For versions before 0.15. Works as --cluster.peer, with port 9094 instead of 6783 (repeatable).");
    flags.custom(
        "mesh.listen-address",
        [&options](std::string_view value) -> Status {
            options.cluster.listenAddress = value.empty() ? "" : translateMeshAddress(value);
            options.notices.push_back("--mesh.listen-address=" + std::string(value) +
                " is a flag of versions before 0.15. "
                "It works as --cluster.listen-address=" +
                options.cluster.listenAddress);
            return {};
        },
        "For versions before 0.15. Works as --cluster.listen-address, with port 9094 instead of 6783.");
}

void bindClusterFlags(Flags& flags, Options& options)
{
    auto& cluster = options.cluster;
    flags.string("cluster.listen-address", cluster.listenAddress,
        "Listen address for cluster. Set to empty string to disable HA mode; 0.0.0.0:9094 listens on every address.");
    flags.string("cluster.advertise-address", cluster.advertiseAddress, "Explicit address to advertise in cluster.");
    flags.strings("cluster.peer", cluster.peers, "Initial peers (may be repeated).");
    flags.string("cluster.peer-name", cluster.peerName,
        "This node's name in the cluster, as in version 0.30. Empty: a new ULID at each start.");
    flags.goDuration("cluster.peer-timeout", cluster.peerTimeout, "Time to wait between peers to send notifications.");
    flags.goDuration("cluster.gossip-interval", cluster.gossipInterval,
        "Interval between sending gossip messages. By lowering this value (more frequent) gossip messages are "
        "propagated across the cluster more quickly at the expense of increased bandwidth.");
    flags.goDuration("cluster.pushpull-interval", cluster.pushPullInterval,
        "Interval for gossip state syncs. Setting this interval lower (more frequent) will increase convergence speeds "
        "across larger clusters at the expense of increased bandwidth usage.");
    flags.goDuration("cluster.tcp-timeout", cluster.tcpTimeout,
        "Timeout for establishing a stream connection with a remote node for a full state sync, and for stream read "
        "and "
        "write operations.");
    flags.goDuration("cluster.probe-timeout", cluster.probeTimeout,
        "Timeout to wait for an ack from a probed node before assuming it is unhealthy.");
    flags.goDuration("cluster.probe-interval", cluster.probeInterval, "Interval between random node probes.");
    flags.goDuration("cluster.settle-timeout", cluster.settleTimeout,
        "Maximum time to wait for cluster connections to settle before evaluating notifications.");
    flags.goDuration("cluster.reconnect-interval", cluster.reconnectInterval,
        "Interval between attempting to reconnect to lost peers.");
    flags.goDuration("cluster.reconnect-timeout", cluster.reconnectTimeout,
        "Length of time to attempt to reconnect to a lost peer.");
    flags.goDuration("cluster.peers-resolve-timeout", cluster.resolveTimeout,
        "Maximum time to resolve the names of all peers. The default is 15s, and no limit before version 0.30.");
    flags.boolean("cluster.allow-insecure-public-advertise-address-discovery", cluster.allowPublicAdvertise,
        "[EXPERIMENTAL] Allow alertmanager to discover and listen on a public IP address.");
    flags.string("cluster.label", cluster.label,
        "The cluster label is an optional string to include on each packet and stream. It uniquely identifies the "
        "cluster and prevents cross-communication issues when sending gossip messages. As of version 0.26.");
    flags.boolean("cluster.forget-left-nodes", cluster.forgetLeftNodes,
        "Forget peers 30 s after they have left, as memberlist 0.5 does. --like=0.28 and later always do this. Without "
        "it, peers that have left are never forgotten, as with memberlist 0.2.2 in Debian 12's Alertmanager. They "
        "still count in how long a suspect may take to answer, and how often gossip is repeated.");
    flags.boolean("cluster.thorough-gossip", cluster.thoroughGossip,
        "Send gossip to all peers in turn, so that none is missed by chance. With --no-cluster.thorough-gossip the "
        "peers are chosen at random, as in the real program.");
    flags.string("cluster.tls-config", options.clusterTlsConfig,
        "[EXPERIMENTAL] Path to config yaml file that can enable mutual TLS within the gossip protocol.");
}

constexpr char featureHelp[] =
    "Features of version 0.27 and later, comma separated (repeatable). These add labels to metrics: "
    "receiver-name-in-metrics, alert-names-in-metrics, group-key-in-metrics. These set how matchers and label names "
    "are parsed. classic-mode: as in version 0.25, the default with --like=0.25. utf8-mode: any UTF-8, the default of "
    "later versions; if a matcher is invalid or has another meaning there, it is parsed in the classic way, with a "
    "warning. utf8-strict-mode: any UTF-8, and never the classic way.";

} // namespace

namespace options_detail {

/// A feature, the version that knows it, and from which on no more; 0 = always.
struct Feature {
    const char* name;
    int since = 0, until = 0;
    std::optional<MatcherMode> mode = {};
    bool Features::*isOn = nullptr;
    const char* notice = nullptr;
};

const std::array<Feature, 9> allFeatures{{
    {"classic-mode", 0, 0, MatcherMode::Classic, nullptr, "Classic mode enabled"},
    {"utf8-mode", 0, 0, MatcherMode::Fallback, nullptr, "UTF-8 mode enabled"}, // ours: the default of later versions
    {"utf8-strict-mode", 0, 0, MatcherMode::Utf8, nullptr, "UTF-8 strict mode enabled"},
    {"receiver-name-in-metrics", 27, 0, {}, &Features::receiverNames, "Experimental receiver name in metrics enabled"},
    {"alert-names-in-metrics", 31, 0, {}, &Features::alertNames, "Alert names in metrics enabled"},
    {"group-key-in-metrics", 33, 0, {}, &Features::groupKeys, "Experimental group key in metrics enabled"},
    {"auto-gomemlimit", 28, 0, {}, nullptr, "auto-gomemlimit has no effect here: this program has no Go runtime"},
    {"auto-gomaxprocs", 28, 33, {}, nullptr, "auto-gomaxprocs has no effect here: this program has no Go runtime"},
    {"event-recorder", 33, 0, {}, nullptr, "event-recorder has no effect here: no events are recorded"},
}};

constexpr ReleaseFlag taken(std::string_view name, int since = ReleaseFlag::never)
{
    return {name, since, ReleaseFlag::never, {}, ReleaseFlag::Note::AlwaysAccepted};
}

/// The flags that not all releases have.
constexpr auto flagRows = std::to_array<ReleaseFlag>({
    {"alerts.per-alertname-limit", 31},
    {"auto-gomemlimit.ratio", 28},
    taken("cluster.forget-left-nodes"),
    taken("cluster.label", 26),
    taken("cluster.peer-name", 30),
    {"cluster.peers-resolve-timeout", 30},
    taken("cluster.thorough-gossip"),
    taken("data.snapshots-only"),
    {"dispatch.maintenance-interval", 29},
    {"dispatch.start-delay", 30},
    taken("enable-feature", 27),
    taken("like"),
    {"log.silences", 32},
    taken("mesh.listen-address"),
    taken("mesh.peer"),
    {"silences.max-silence-size-bytes", 28},
    {"silences.max-silences", 28},
});

/// Null: every release has it, or none.
const ReleaseFlag* rowOf(std::string_view flag)
{
    const auto* found = std::ranges::find(flagRows, flag, &ReleaseFlag::name);
    return found == flagRows.end() ? nullptr : found;
}

std::vector<std::pair<std::string, std::string>> valuesOf(Options options)
{
    Flags flags("alertmanager", "");
    bindFlags(flags, options);
    return flags.values();
}

std::vector<std::string> namesIn(const std::vector<std::string>& flags)
{
    std::vector<std::string> names;
    for (std::string_view rest : flags)
        while (!rest.empty()) {
            names.emplace_back(rest.substr(0, rest.find(',')));
            rest.remove_prefix(std::min(names.back().size() + 1, rest.size()));
        }
    return names;
}

/// Since 0.34. --cluster.peers-resolve-timeout is not among them, because 0 stands for its default here.
Status checkDurations(const Options& options)
{
    struct Span {
        const char* name;
        Duration value;
        bool isOfCluster = false;
    };
    const auto& cluster = options.cluster;
    for (const auto& [name, value, isOfCluster] : std::initializer_list<Span>{{"Retention", options.retention},
             {"MaintenanceInterval", options.maintenanceInterval}, {"AlertGCInterval", options.alertGcInterval},
             {"DispatchMaintenanceInterval", options.groupMaintenanceInterval},
             {"PeerTimeout", cluster.peerTimeout, true}, {"GossipInterval", cluster.gossipInterval, true},
             {"PushPullInterval", cluster.pushPullInterval, true}, {"TCPTimeout", cluster.tcpTimeout, true},
             {"ProbeTimeout", cluster.probeTimeout, true}, {"ProbeInterval", cluster.probeInterval, true},
             {"ReconnectInterval", cluster.reconnectInterval, true},
             {"PeerReconnectTimeout", cluster.reconnectTimeout, true}})
        if (value <= Duration{} && (!isOfCluster || options.clustered()))
            return fail(ErrorKind::InvalidInput,
                "alertmanager/app: Options." + std::string(name) + " must be positive" +
                    (isOfCluster ? " when clustering is enabled" : ""));
    return {};
}

} // namespace options_detail

Result<Features> featuresOf(const std::vector<std::string>& flags, const Traits& traits)
{
    Features features;
    std::optional<MatcherMode> chosen;
    for (const auto& name : options_detail::namesIn(flags)) {
        const auto* feature = std::ranges::find(options_detail::allFeatures, std::string_view(name),
            [](const auto& one) { return std::string_view(one.name); });
        const bool exists = feature != options_detail::allFeatures.end() && (feature->until == 0 || !traits.isAtLeast(feature->until));
        if (!exists && traits.isFutureRelease) {
            features.notices.push_back(name + " has no effect here: " + std::string(traits.name) + " does not have it");
            continue;
        }
        if (!exists || !traits.isAtLeast(feature->since))
            return fail(ErrorKind::InvalidInput,
                "unknown option '" + name + "' for --enable-feature" + (exists ? ": " + knownSinceText(feature->since) : ""));
        if (feature->isOn)
            features.*feature->isOn = true;
        features.notices.emplace_back(feature->notice);
        if (!feature->mode)
            continue;
        if (chosen && *chosen != *feature->mode)
            return fail(ErrorKind::InvalidInput,
                *chosen == MatcherMode::Classic || feature->mode == MatcherMode::Classic
                    ? "cannot have both classic and UTF-8 modes enabled"
                    : "cannot have both utf8-mode and utf8-strict-mode enabled");
        chosen = feature->mode;
    }
    features.matcherMode = chosen.value_or(matcherModeOf(traits));
    return features;
}

Status checkRelease(const Options& options)
{
    using namespace options_detail;
    const auto usual = valuesOf(Options(options.traits())), given = valuesOf(options);
    for (std::size_t i = 0; i < given.size(); ++i) {
        const ReleaseFlag* row = given[i] == usual[i] ? nullptr : rowOf(given[i].first);
        if (row != nullptr && row->note != ReleaseFlag::Note::AlwaysAccepted && !row->existsIn(options.traits().minor))
            return fail(
                ErrorKind::InvalidInput, "unknown long flag '--" + given[i].first + "': " + knownSinceText(row->since));
    }
    return options.traits().isAtLeast(v0_34) ? checkDurations(options) : Status{};
}

std::optional<ReleaseFlag> releaseFlag(std::string_view name)
{
    using namespace options_detail;
    if (const ReleaseFlag* row = rowOf(name))
        return *row;
    static const auto bound = valuesOf(Options(newestRelease()));
    const auto found = std::ranges::find(bound, name, [](const auto& flag) { return std::string_view(flag.first); });
    return found == bound.end() ? std::nullopt : std::optional(ReleaseFlag{.name = found->first});
}

/// Flags of versions after 0.25, see checkRelease().
static void bindLaterFlags(Flags& flags, Options& options)
{
    flags.integer("silences.max-silences", options.silencesMax,
        "Maximum number of silences, including expired silences. If negative or zero, no limit is set. Silences from "
        "other peers are always accepted. As of version 0.28.");
    flags.integer("silences.max-silence-size-bytes", options.silenceBytesMax,
        "Maximum silence size in bytes. If negative or zero, no limit is set. As of version 0.28.");
    flags.integer("alerts.per-alertname-limit", options.alertsPerName,
        "Maximum number of alerts per alertname. If negative or zero, no limit is set. Each Alertmanager drops the "
        "alerts above its own limit. As of version 0.31.");
    flags.goDuration("dispatch.maintenance-interval", options.groupMaintenanceInterval,
        "Interval between maintenance of aggregation groups in the dispatcher. As of version 0.29.");
    flags.goDuration("dispatch.start-delay", options.startDelay,
        "Minimum amount of time to wait before dispatching alerts, so that after a start the alerts that inhibit "
        "others can arrive first. Use the value of --rules.alert.resend-delay of Prometheus. As of version 0.30.");
    flags.boolean("log.silences", options.logSilences,
        "Log each change of a silence that is made on this Alertmanager. As of version 0.32.");
    flags.custom(
        "auto-gomemlimit.ratio", [](std::string_view) { return Status{}; },
        "Accepted for compatibility. Has no effect, because this program has no Go runtime.");
}

void bindFlags(Flags& flags, Options& options)
{
    flags.choice("like", options.like, releaseNames(),
        "The release of Alertmanager that this node imitates, in API, configuration file, timing and clustering. " +
            std::string(newestRelease().name) + " is the closest to the servers that people run today, but was made " +
            "from the source and not compared with the real program. " +
            std::string(defaultRelease().name) + " suits programs that expect an old release. A later release, such as " +
            "0.35, runs as the newest one and ignores keys that it does not know.",
        isFutureReleaseName);
    flags.string("config.file", options.configFile, "Alertmanager configuration file name.");
    flags.string("storage.path", options.storagePath, "Base path for data storage.");
    flags.goDuration("data.retention", options.retention, "How long to keep data for.");
    flags.goDuration("data.maintenance-interval", options.maintenanceInterval,
        "Interval between garbage collection and snapshotting to disk of the silences and the notification logs.");
    flags.boolean("data.snapshots-only", options.snapshotsOnly,
        "Save silences and the notification log only at each --data.maintenance-interval and at a graceful stop, as "
        "the real program does. A crash then loses all changes since the last save, even silences that were created "
        "with status 200. With --no-data.snapshots-only, a new silence is saved before the request is answered.");
    flags.goDuration("alerts.gc-interval", options.alertGcInterval, "Interval between alert GC.");
    flags.boolean("web.systemd-socket", options.systemdSocket, "Not supported: this program opens its own sockets.");
    flags.strings("web.listen-address", options.webListenAddresses,
        "Addresses on which to expose metrics and the API (repeatable). The default is 127.0.0.1:9093. Use "
        "--web.listen-address=:9093 to listen on every address.");
    flags.string("web.config.file", options.webConfigFile,
        "[EXPERIMENTAL] Path to configuration file that can enable TLS or authentication.");
    flags.string("web.external-url", options.externalUrl,
        "The URL under which Alertmanager is externally reachable (for example, if Alertmanager is served via a "
        "reverse "
        "proxy). Used for generating relative and absolute links back to Alertmanager itself. If the URL has a path "
        "portion, it will be used to prefix all HTTP endpoints served by Alertmanager.");
    flags.string("web.route-prefix", options.routePrefix,
        "Prefix for the internal routes of web endpoints. Defaults to path of --web.external-url.");
    flags.integer("web.get-concurrency", options.getConcurrency,
        "Maximum number of GET requests processed concurrently. If negative or zero, the limit is the number of "
        "processors or 8, whichever is larger. A request counts until its client has received the answer.");
    flags.goDuration("web.timeout", options.webTimeout,
        "Timeout for HTTP requests. If negative or zero, no timeout is set.");
    flags.custom(
        "web.ui-path", [](std::string_view) { return Status{}; },
        "Accepted for compatibility with Debian's package. Has no effect, because the page at / is part of this "
        "program.");
    bindLaterFlags(flags, options);
    bindClusterFlags(flags, options);
    bindMeshFlags(flags, options);
    flags.strings("enable-feature", options.features, featureHelp);
    flags.choice("log.level", options.logLevel, {"debug", "info", "warn", "error"},
        "Only log messages with the given severity or above.");
    flags.choice("log.format", options.logFormat, {"logfmt", "json"}, "Output format of log messages.");
}

} // namespace halab::alertmanager
