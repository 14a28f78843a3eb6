#include "cluster/nodes/kinds.h"

#include "alertmanager/server.h"
#include "base/url.h"
#include "cluster/nodes/alertmanager_defaults.h"
#include "cluster/nodes/balancer.h"
#include "cluster/nodes/kubernetes/api_node.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/store.h"
#include "cluster/nodes/target.h"
#include "prometheus/flags/release_flags.h"
#include "prometheus/server.h"
#include "receiver/receiver.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace {

/// Default sample retention of a lab's Prometheus. It is short to limit memory use: at 50x speed, one hour produces two
/// days of samples that nobody queries.
constexpr Duration retentionDefault = std::chrono::hours{6};

constexpr std::uint16_t mailPort = 2525;

std::string listenAddress(const NodeSpec& spec) { return ":" + std::to_string(spec.webPort); }

/// Returns the options before any flag is parsed, for the default release.
template <typename Options> Options defaultOptions() { return {}; }
template <> prometheus::Options defaultOptions() { return prometheus::Options(prometheus::defaultRelease()); }
template <> alertmanager::Options defaultOptions() { return alertmanagerDefaults(); }

/// Reads a program's flags into its options.
template <typename Options> Status parseArguments(const std::vector<std::string>& arguments, Options& options)
{
    Flags flags("", "");
    bindFlags(flags, options);
    return flags.parse(arguments);
}

template <typename Options> Status validateFlags(const std::vector<std::string>& arguments)
{
    Options options;
    return parseArguments(arguments, options);
}

/// Validates a server's command-line arguments. Also rejects flags that are newer than the emulated release.
template <typename Options> Status validateServerFlags(const std::vector<std::string>& arguments)
{
    auto options = defaultOptions<Options>();
    HALAB_TRY(parseArguments(arguments, options));
    return checkRelease(options);
}

/// Lists a program's flags, with the descriptions from its shell completion.
template <typename Options> std::vector<FlagInfo> describeFlags()
{
    auto options = defaultOptions<Options>();
    Flags flags("", "");
    bindFlags(flags, options);
    std::vector<FlagInfo> out;
    for (const auto& [name, value] : flags.values())
        out.push_back({.name = name, .defaultValue = value, .description = {}});
    (void)flags.parse({"--complete", "--"});
    const auto completions = "\n" + flags.help();
    for (auto& flag : out) {
        const auto line = "\n--" + flag.name + "\t";
        if (const auto at = completions.find(line); at != std::string::npos)
            flag.description = completions.substr(at + line.size(), completions.find('\n', at + 1) - at - line.size());
    }
    return out;
}

/// Creates an emulated Alertmanager. As in a container, it listens on its host's address unless a flag overrides that.
Result<std::unique_ptr<Node>> makeAlertmanager(const NodeSpec& spec, Host& host)
{
    auto options = defaultOptions<alertmanager::Options>();
    options.environment = spec.environment;
    HALAB_TRY(parseArguments(spec.arguments, options));
    if (options.webListenAddresses.empty())
        options.webListenAddresses = {listenAddress(spec)};
    return alertmanager::makeServer(host, std::move(options));
}

Result<std::unique_ptr<Node>> makePrometheus(const NodeSpec& spec, Host& host)
{
    auto options = defaultOptions<prometheus::Options>();
    options.webListenAddresses = {listenAddress(spec)};
    options.fqdn = spec.name;
    options.environment = spec.environment;
    options.environment.emplace("HOSTNAME", spec.name); // as in a container
    HALAB_TRY(parseArguments(spec.arguments, options));
    auto& storage = options.storage;
    if (storage.retentionTime == Duration::zero() && storage.retentionOld == Duration::zero() &&
        storage.retentionSizeBytes == 0)
        storage.retentionTime = retentionDefault;
    return prometheus::makeServer(host, std::move(options));
}

Result<std::unique_ptr<Node>> makeReceiver(const NodeSpec& spec, Host& host)
{
    receiver::Options options;
    HALAB_TRY(parseArguments(spec.arguments, options));
    options.webListenAddress = listenAddress(spec);
    const auto isForMail = [](const HostAlias& alias) { return alias.inside == mailPort; };
    if (std::ranges::any_of(aliasesOf(spec), isForMail))
        options.mailListenAddress = ":" + std::to_string(mailPort);
    return receiver::makeReceiver(host, std::move(options));
}

template <typename Options, auto make> Result<std::unique_ptr<Node>> makeListeningNode(const NodeSpec& spec, Host& host)
{
    Options options;
    HALAB_TRY(parseArguments(spec.arguments, options));
    options.listenAddress = listenAddress(spec);
    return make(host, options);
}

Result<std::unique_ptr<Node>> makeKubernetesNode(const NodeSpec& spec, Host& host)
{
    kubernetes::ApiOptions options;
    HALAB_TRY(parseArguments(spec.arguments, options));
    return kubernetes::makeApiNode(host, spec, options);
}

constexpr std::array prometheusPolledPaths{"/api/v1/targets", "/api/v1/rules", "/api/v1/alerts"};
constexpr std::array alertmanagerPolledPaths{"/api/v2/status", "/api/v2/alerts", "/api/v2/silences"};
constexpr std::array prometheusBinaries{"prometheus"};
/// The possible file names of the Alertmanager executable. Debian uses "prometheus-alertmanager".
constexpr std::array alertmanagerBinaries{"alertmanager", "prometheus-alertmanager"};
constexpr std::array receiverPolledPaths{"/api/notifications"};

constexpr auto nodeKindTable = std::to_array<NodeKindInfo>({
    {.kind = NodeKind::Prometheus,
        .keyword = "prometheus",
        .displayName = "Prometheus",
        .firstNodeName = "prometheus-1",
        .webPort = 9090,
        .readyPath = "/-/ready",
        .polledPaths = prometheusPolledPaths,
        .answersQueries = true,
        .binaryNames = prometheusBinaries,
        .validateArguments = validateServerFlags<prometheus::Options>,
        .flags = describeFlags<prometheus::Options>,
        .createNode = makePrometheus},
    {.kind = NodeKind::Alertmanager,
        .keyword = "alertmanager",
        .displayName = "Alertmanager",
        .firstNodeName = "alertmanager-1",
        .webPort = 9093,
        .secondaryPort = 9094,
        .readyPath = "/-/healthy",
        .polledPaths = alertmanagerPolledPaths,
        .binaryNames = alertmanagerBinaries,
        .validateArguments = validateServerFlags<alertmanager::Options>,
        .flags = describeFlags<alertmanager::Options>,
        .createNode = makeAlertmanager},
    {.kind = NodeKind::Receiver,
        .keyword = "receiver",
        .displayName = "webhook receiver",
        .firstNodeName = "webhook",
        .webPort = 8080,
        .secondaryPort = mailPort,
        .readyPath = "/-/healthy",
        .polledPaths = receiverPolledPaths,
        .validateArguments = validateFlags<receiver::Options>,
        .flags = describeFlags<receiver::Options>,
        .createNode = makeReceiver},
    {.kind = NodeKind::Balancer,
        .keyword = "balancer",
        .displayName = "load balancer",
        .firstNodeName = "balancer",
        .webPort = 9093,
        .readyPath = "/-/healthy",
        .targetFlag = "target",
        .validateArguments = validateFlags<BalancerOptions>,
        .flags = describeFlags<BalancerOptions>,
        .createNode = makeListeningNode<BalancerOptions, makeBalancer>},
    {.kind = NodeKind::Target,
        .keyword = "target",
        .displayName = "target",
        .firstNodeName = "app",
        .webPort = 8080,
        .readyPath = "/-/healthy",
        .validateArguments = validateFlags<TargetOptions>,
        .flags = describeFlags<TargetOptions>,
        .createNode = makeListeningNode<TargetOptions, makeTarget>},
    {.kind = NodeKind::Store,
        .keyword = "store",
        .displayName = "store",
        .firstNodeName = "store",
        .webPort = 9090,
        .readyPath = "/-/ready",
        .answersQueries = true,
        .validateArguments = validateFlags<StoreOptions>,
        .flags = describeFlags<StoreOptions>,
        .createNode = makeListeningNode<StoreOptions, makeStore>},
    {.kind = NodeKind::Kubernetes,
        .keyword = "kubernetes",
        .displayName = "model of Kubernetes",
        .firstNodeName = "kubernetes",
        .webPort = 6443,
        .readyPath = "/readyz",
        .validateArguments = validateFlags<kubernetes::ApiOptions>,
        .flags = describeFlags<kubernetes::ApiOptions>,
        .createNode = makeKubernetesNode},
});

std::vector<NodeKind> kindsMatching(bool (*predicate)(const NodeKindInfo&))
{
    std::vector<NodeKind> out;
    for (const auto& info : nodeKindTable)
        if (predicate(info))
            out.push_back(info.kind);
    return out;
}

bool setsFlag(const std::string& argument, const std::string& flag)
{
    return argument == "--" + flag || argument == "--no-" + flag || argument.starts_with("--" + flag + "=");
}

} // namespace

std::span<const NodeKindInfo> kinds() { return nodeKindTable; }

const NodeKindInfo& kindOf(NodeKind kind)
{
    const auto found = std::ranges::find(nodeKindTable, kind, &NodeKindInfo::kind);
    return found == nodeKindTable.end() ? nodeKindTable.front() : *found;
}

const NodeKindInfo* kindNamed(std::string_view keyword)
{
    const auto found = std::ranges::find(nodeKindTable, keyword, &NodeKindInfo::keyword);
    return found == nodeKindTable.end() ? nullptr : &*found;
}

std::vector<NodeKind> allNodeKinds()
{
    return kindsMatching([](const NodeKindInfo& /*info*/) { return true; });
}

std::vector<NodeKind> queryableKinds()
{
    return kindsMatching([](const NodeKindInfo& info) { return info.answersQueries; });
}

std::string webPathOf(const NodeSpec& node)
{
    std::string path;
    for (const auto& [flag, isUrl] :
        {std::pair<std::string_view, bool>{"--web.external-url=", true}, {"--web.route-prefix=", false}}) {
        for (const auto& argument : node.arguments) {
            const auto value = argument.starts_with(flag) ? argument.substr(flag.size()) : std::string();
            const auto url = isUrl ? parseUrl(value) : fail(ErrorKind::NotFound, {});
            if (!value.empty())
                path = url ? url->path : isUrl ? path : value;
        }
    }
    while (path.ends_with('/'))
        path.pop_back();
    return path.empty() || path.starts_with('/') ? path : "/" + path;
}

std::string formatFlagArgument(const std::string& flag, const std::string& value)
{
    if (value == "true")
        return "--" + flag;
    return value == "false" ? "--no-" + flag : "--" + flag + "=" + value;
}

std::vector<std::string> withFlags(std::vector<std::string> arguments, const FlagValues& flags)
{
    for (const auto& [flag, values] : flags) {
        const auto matchesFlag = [&flag = flag](const std::string& argument) { return setsFlag(argument, flag); };
        const auto position = std::ranges::find_if(arguments, matchesFlag) - arguments.begin();
        std::erase_if(arguments, matchesFlag);
        std::vector<std::string> replacements;
        for (const auto& value : values)
            replacements.push_back(formatFlagArgument(flag, value));
        arguments.insert(
            arguments.begin() + std::min(position, std::ssize(arguments)), replacements.begin(), replacements.end());
    }
    return arguments;
}

} // namespace halab::lab
