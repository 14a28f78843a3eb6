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

namespace kinds_detail {

/// Limits memory use: at 50x speed, one hour produces two days of samples that nobody queries.
constexpr Duration retentionDefault = std::chrono::hours{6};

constexpr std::uint16_t mailPort = 2525;

std::string listenAddress(const NodeSpec& spec) { return ":" + std::to_string(spec.webPort); }

/// Returns the options before any flag is parsed, for the default release.
template <typename Options> Options begun() { return {}; }
template <> prometheus::Options begun() { return prometheus::Options(prometheus::usualRelease()); }
template <> alertmanager::Options begun() { return alertmanagerDefaults(); }

/// Reads a program's flags into its options.
template <typename Options, void (*bind)(Flags&, Options&)>
Status read(const std::vector<std::string>& arguments, Options& options)
{
    Flags flags("", "");
    bind(flags, options);
    return flags.parse(arguments);
}

template <typename Options, void (*bind)(Flags&, Options&)> Status check(const std::vector<std::string>& arguments)
{
    Options options;
    return read<Options, bind>(arguments, options);
}

/// Also rejects flags that only a later release has.
Status checkAlertmanager(const std::vector<std::string>& arguments)
{
    auto options = begun<alertmanager::Options>();
    HALAB_TRY((read<alertmanager::Options, alertmanager::bindFlags>(arguments, options)));
    return alertmanager::checkRelease(options);
}

Status checkPrometheus(const std::vector<std::string>& arguments)
{
    auto options = begun<prometheus::Options>();
    HALAB_TRY((read<prometheus::Options, prometheus::bindFlags>(arguments, options)));
    return prometheus::checkRelease(options);
}

/// Lists a program's flags, with the descriptions from its shell completion.
template <typename Options, void (*bind)(Flags&, Options&)> std::vector<FlagInfo> flagsOf()
{
    auto options = begun<Options>();
    Flags flags("", "");
    bind(flags, options);
    std::vector<FlagInfo> out;
    for (const auto& [name, value] : flags.values())
        out.push_back({.name = name, .value = value, .about = {}});
    (void)flags.parse({"--complete", "--"});
    const auto offered = "\n" + flags.help();
    for (auto& flag : out) {
        const auto line = "\n--" + flag.name + "\t";
        if (const auto at = offered.find(line); at != std::string::npos)
            flag.about = offered.substr(at + line.size(), offered.find('\n', at + 1) - at - line.size());
    }
    return out;
}

/// As in a container, the program listens on its host's address unless a flag overrides that.
Result<std::unique_ptr<Node>> makeAlertmanager(const NodeSpec& spec, Host& host)
{
    auto options = begun<alertmanager::Options>();
    options.environment = spec.environment;
    HALAB_TRY((read<alertmanager::Options, alertmanager::bindFlags>(spec.arguments, options)));
    if (options.webListenAddresses.empty())
        options.webListenAddresses = {listenAddress(spec)};
    return alertmanager::makeServer(host, std::move(options));
}

Result<std::unique_ptr<Node>> makePrometheus(const NodeSpec& spec, Host& host)
{
    auto options = begun<prometheus::Options>();
    options.webListenAddresses = {listenAddress(spec)};
    options.fqdn = spec.name;
    options.environment = spec.environment;
    options.environment.emplace("HOSTNAME", spec.name); // as in a container
    HALAB_TRY((read<prometheus::Options, prometheus::bindFlags>(spec.arguments, options)));
    auto& storage = options.storage;
    if (storage.retentionTime == Duration::zero() && storage.retentionOld == Duration::zero() &&
        storage.retentionSizeBytes == 0)
        storage.retentionTime = retentionDefault;
    return prometheus::makeServer(host, std::move(options));
}

Result<std::unique_ptr<Node>> makeReceiver(const NodeSpec& spec, Host& host)
{
    receiver::Options options;
    HALAB_TRY((read<receiver::Options, receiver::bindFlags>(spec.arguments, options)));
    options.webListenAddress = listenAddress(spec);
    const auto isForMail = [](const HostAlias& alias) { return alias.inside == mailPort; };
    if (std::ranges::any_of(aliasesOf(spec), isForMail))
        options.mailListenAddress = ":" + std::to_string(mailPort);
    return receiver::makeReceiver(host, std::move(options));
}

Result<std::unique_ptr<Node>> makeBalancerNode(const NodeSpec& spec, Host& host)
{
    BalancerOptions options;
    HALAB_TRY((read<BalancerOptions, bindFlags>(spec.arguments, options)));
    options.listenAddress = listenAddress(spec);
    return makeBalancer(host, std::move(options));
}

Result<std::unique_ptr<Node>> makeTargetNode(const NodeSpec& spec, Host& host)
{
    TargetOptions options;
    HALAB_TRY((read<TargetOptions, bindFlags>(spec.arguments, options)));
    options.listenAddress = listenAddress(spec);
    return makeTarget(host, std::move(options));
}

Result<std::unique_ptr<Node>> makeStoreNode(const NodeSpec& spec, Host& host)
{
    StoreOptions options;
    HALAB_TRY((read<StoreOptions, bindFlags>(spec.arguments, options)));
    options.listenAddress = listenAddress(spec);
    return makeStore(host, options);
}

Result<std::unique_ptr<Node>> makeKubernetesNode(const NodeSpec& spec, Host& host)
{
    kubernetes::ApiOptions options;
    HALAB_TRY((read<kubernetes::ApiOptions, kubernetes::bindFlags>(spec.arguments, options)));
    return kubernetes::makeApiNode(host, spec, options);
}

constexpr std::array prometheusAnswers{"/api/v1/targets", "/api/v1/rules", "/api/v1/alerts"};
constexpr std::array alertmanagerAnswers{"/api/v2/status", "/api/v2/alerts", "/api/v2/silences"};
constexpr std::array prometheusBinaries{"prometheus"};
constexpr std::array alertmanagerBinaries{"alertmanager", "prometheus-alertmanager"}; ///< the second is Debian's name
constexpr std::array receiverAnswers{"/api/notifications"};

constexpr auto table = std::to_array<KindInfo>({
    {.kind = NodeKind::Prometheus,
        .word = "prometheus",
        .program = "Prometheus",
        .firstName = "prometheus-1",
        .webPort = 9090,
        .readyPath = "/-/ready",
        .shown = prometheusAnswers,
        .answersQueries = true,
        .binaries = prometheusBinaries,
        .check = checkPrometheus,
        .flags = flagsOf<prometheus::Options, prometheus::bindFlags>,
        .make = makePrometheus},
    {.kind = NodeKind::Alertmanager,
        .word = "alertmanager",
        .program = "Alertmanager",
        .firstName = "alertmanager-1",
        .webPort = 9093,
        .otherPort = 9094,
        .readyPath = "/-/healthy",
        .shown = alertmanagerAnswers,
        .binaries = alertmanagerBinaries,
        .check = checkAlertmanager,
        .flags = flagsOf<alertmanager::Options, alertmanager::bindFlags>,
        .make = makeAlertmanager},
    {.kind = NodeKind::Receiver,
        .word = "receiver",
        .program = "webhook receiver",
        .firstName = "webhook",
        .webPort = 8080,
        .otherPort = mailPort,
        .readyPath = "/-/healthy",
        .shown = receiverAnswers,
        .check = check<receiver::Options, receiver::bindFlags>,
        .flags = flagsOf<receiver::Options, receiver::bindFlags>,
        .make = makeReceiver},
    {.kind = NodeKind::Balancer,
        .word = "balancer",
        .program = "load balancer",
        .firstName = "balancer",
        .webPort = 9093,
        .readyPath = "/-/healthy",
        .targetFlag = "target",
        .check = check<BalancerOptions, bindFlags>,
        .flags = flagsOf<BalancerOptions, bindFlags>,
        .make = makeBalancerNode},
    {.kind = NodeKind::Target,
        .word = "target",
        .program = "target",
        .firstName = "app",
        .webPort = 8080,
        .readyPath = "/-/healthy",
        .check = check<TargetOptions, bindFlags>,
        .flags = flagsOf<TargetOptions, bindFlags>,
        .make = makeTargetNode},
    {.kind = NodeKind::Store,
        .word = "store",
        .program = "store",
        .firstName = "store",
        .webPort = 9090,
        .readyPath = "/-/ready",
        .answersQueries = true,
        .check = check<StoreOptions, bindFlags>,
        .flags = flagsOf<StoreOptions, bindFlags>,
        .make = makeStoreNode},
    {.kind = NodeKind::Kubernetes,
        .word = "kubernetes",
        .program = "model of Kubernetes",
        .firstName = "kubernetes",
        .webPort = 6443,
        .readyPath = "/readyz",
        .check = check<kubernetes::ApiOptions, kubernetes::bindFlags>,
        .flags = flagsOf<kubernetes::ApiOptions, kubernetes::bindFlags>,
        .make = makeKubernetesNode},
});

std::vector<NodeKind> kindsThat(bool (*fits)(const KindInfo&))
{
    std::vector<NodeKind> out;
    for (const auto& info : table)
        if (fits(info))
            out.push_back(info.kind);
    return out;
}

bool isOf(const std::string& argument, const std::string& flag)
{
    return argument == "--" + flag || argument == "--no-" + flag || argument.starts_with("--" + flag + "=");
}

} // namespace kinds_detail

std::span<const KindInfo> kinds() { return kinds_detail::table; }

const KindInfo& kindOf(NodeKind kind)
{
    const auto all = kinds();
    const auto found = std::find_if(all.begin(), all.end(), [&](const KindInfo& info) { return info.kind == kind; });
    return found == all.end() ? all.front() : *found;
}

const KindInfo* kindNamed(std::string_view word)
{
    const auto all = kinds();
    const auto found = std::find_if(all.begin(), all.end(), [&](const KindInfo& info) { return info.word == word; });
    return found == all.end() ? nullptr : &*found;
}

std::vector<NodeKind> everyKind()
{
    return kinds_detail::kindsThat([](const KindInfo& /*info*/) { return true; });
}

std::vector<NodeKind> queriedKinds()
{
    return kinds_detail::kindsThat([](const KindInfo& info) { return info.answersQueries; });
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

std::string asArgument(const std::string& flag, const std::string& value)
{
    if (value == "true")
        return "--" + flag;
    return value == "false" ? "--no-" + flag : "--" + flag + "=" + value;
}

std::vector<std::string> withFlags(std::vector<std::string> arguments, const FlagValues& flags)
{
    for (const auto& [flag, values] : flags) {
        const auto isIt = [&flag = flag](const std::string& argument) { return kinds_detail::isOf(argument, flag); };
        const auto place = std::find_if(arguments.begin(), arguments.end(), isIt) - arguments.begin();
        std::erase_if(arguments, isIt);
        std::vector<std::string> now;
        for (const auto& value : values)
            now.push_back(asArgument(flag, value));
        arguments.insert(arguments.begin() + std::min(place, std::ssize(arguments)), now.begin(), now.end());
    }
    return arguments;
}

} // namespace halab::lab
