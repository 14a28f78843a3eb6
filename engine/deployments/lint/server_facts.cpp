#include "lint/server_facts.h"

#include "base/ascii.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "base/url.h"
#include "host/address.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace halab::lint {

namespace {

constexpr std::uint16_t defaultPrometheusPort = 9090;
constexpr std::uint16_t defaultAlertmanagerPort = 9093;
constexpr std::uint16_t defaultGossipPort = 9094;

/// Calls `onVariable` with the name of each variable ("$NAME", "${NAME}") and `onLiteral` with the text between them.
/// "$$" is a literal dollar sign.
template <class OnVariable, class OnLiteral>
void scanVariables(std::string_view text, OnVariable onVariable, OnLiteral onLiteral)
{
    while (!text.empty()) {
        const auto dollar = std::min(text.find('$'), text.size());
        onLiteral(text.substr(0, dollar));
        text.remove_prefix(dollar);
        if (text.size() < 2) {
            onLiteral(text);
            return;
        }
        text.remove_prefix(1);
        if (text.front() == '$') {
            onLiteral(text.substr(0, 1));
            text.remove_prefix(1);
        } else if (const auto end = text.find('}'); text.front() == '{' && end != std::string_view::npos) {
            onVariable(std::string(text.substr(1, end - 1)));
            text.remove_prefix(end + 1);
        } else {
            const auto* const stop = std::ranges::find_if_not(text, isAsciiWordCharacter);
            const auto size = static_cast<std::size_t>(stop - text.begin());
            if (size == 0)
                onLiteral("$"); // Prometheus does not expand "$(NAME)"
            else
                onVariable(std::string(text.substr(0, size)));
            text.remove_prefix(size);
        }
    }
}

} // namespace

HostAndPort parseHostAndPort(std::string_view address)
{
    if (const auto scheme = address.find("://"); scheme != std::string_view::npos)
        address.remove_prefix(scheme + 3);
    address = address.substr(0, address.find('/'));
    const auto parts = splitHostPort(address);
    if (!parts)
        return {.host = std::string(address)};
    HostAndPort out{.host = parts->first};
    std::from_chars(parts->second.data(), parts->second.data() + parts->second.size(), out.port);
    return out;
}

bool isLoopback(std::string_view host) { return host == "localhost" || host == "::1" || host.starts_with("127."); }

std::string dedicatedLoopbackOf(const deploy::DeployedServer& server)
{
    const deploy::SourceValue* listenAddress = server.flag("web.listen-address");
    const std::string host =
        listenAddress != nullptr && listenAddress->known ? parseHostAndPort(listenAddress->value).host : "";
    const bool isOwn =
        host.starts_with("127.") && host != "127.0.0.1" && (!isContainer(server) || isOnHostNetwork(server));
    return isOwn ? host : "";
}

bool isIpLiteral(std::string_view host) { return IpAddress::parse(host).has_value(); }

std::uint16_t webPortOf(const deploy::DeployedServer& server)
{
    const deploy::SourceValue* flagValue = server.flag("web.listen-address");
    const std::uint16_t port = flagValue == nullptr ? std::uint16_t{0} : parseHostAndPort(flagValue->value).port;
    if (port != 0)
        return port;
    return server.kind == deploy::ServerKind::Prometheus ? defaultPrometheusPort : defaultAlertmanagerPort;
}

std::uint16_t gossipPortOf(const deploy::DeployedServer& server)
{
    const deploy::SourceValue* flagValue = server.flag("cluster.listen-address");
    const std::uint16_t port = flagValue == nullptr ? std::uint16_t{0} : parseHostAndPort(flagValue->value).port;
    return port != 0 ? port : defaultGossipPort;
}

bool isGossipOff(const deploy::DeployedServer& server)
{
    const deploy::SourceValue* flagValue = server.flag("cluster.listen-address");
    return flagValue != nullptr && flagValue->known && flagValue->value.empty();
}

std::string webPathOf(const deploy::DeployedServer& server)
{
    std::string path;
    if (const deploy::SourceValue* prefix = server.flag("web.route-prefix"))
        path = prefix->value;
    else if (const deploy::SourceValue* externalUrl = server.flag("web.external-url")) {
        const auto scheme = externalUrl->value.find("://");
        const auto slash = externalUrl->value.find('/', scheme == std::string::npos ? 0 : scheme + 3);
        if (const auto url = parseUrl(externalUrl->value))
            path = url->path;
        else if (!externalUrl->known) // the host is a variable, but the path may be literal
            path = slash == std::string::npos ? "$" : externalUrl->value.substr(slash);
    }
    while (path.ends_with('/'))
        path.pop_back();
    return path.empty() || path.starts_with('/') ? path : "/" + path;
}

std::optional<Duration> durationOfFlag(
    const deploy::DeployedServer& server, std::string_view flag, Duration defaultValue)
{
    const deploy::SourceValue* flagValue = server.flag(flag);
    if (flagValue == nullptr)
        return server.areFlagsKnown ? std::optional(defaultValue) : std::nullopt;
    if (!flagValue->known)
        return std::nullopt;
    if (const auto duration = parseGoDuration(flagValue->value))
        return *duration;
    const auto duration = parseDuration(flagValue->value);
    return duration ? std::optional(*duration) : std::nullopt;
}

bool isAgent(const deploy::DeployedServer& server)
{
    return server.flag("agent") != nullptr ||
        std::ranges::any_of(server.flagsNamed("enable-feature"),
            [](const deploy::SourceValue* features) { return ("," + features->value + ",").contains(",agent,"); });
}

bool isContainer(const deploy::DeployedServer& server) { return !server.image.empty(); }

bool isOnHostNetwork(const deploy::DeployedServer& server) { return std::ranges::contains(server.names, "localhost"); }

deploy::Tristate expandsExternalLabels(const deploy::DeployedServer& server)
{
    for (const deploy::SourceValue* features : server.flagsNamed("enable-feature"))
        if (features->value.contains("expand-external-labels"))
            return deploy::Tristate::Yes;
    if (server.version)
        return server.version->major >= 3 ? deploy::Tristate::Yes
            : server.areFlagsKnown        ? deploy::Tristate::No
                                          : deploy::Tristate::Unknown;
    // An image without a version is the latest release. The version of a package is unknown.
    return isContainer(server) ? deploy::Tristate::Yes : deploy::Tristate::Unknown;
}

std::vector<std::string> variablesIn(std::string_view text)
{
    std::vector<std::string> out;
    scanVariables(
        text, [&](std::string name) { out.push_back(std::move(name)); }, [](std::string_view) {});
    return out;
}

deploy::Tristate hasVariable(const deploy::DeployedServer& server, const std::string& name)
{
    const auto variable = server.environment.find(name);
    if (variable != server.environment.end())
        return !variable->second.known       ? deploy::Tristate::Unknown
            : variable->second.value.empty() ? deploy::Tristate::No
                                             : deploy::Tristate::Yes;
    if (isContainer(server) && name == "HOSTNAME")
        return deploy::Tristate::Yes;
    return server.isEnvironmentKnown ? deploy::Tristate::No : deploy::Tristate::Unknown;
}

std::optional<std::map<std::string, std::string>> externalLabelsOf(const deploy::DeployedServer& server)
{
    if (!server.prometheus)
        return std::nullopt;
    std::map<std::string, std::string> out;
    for (const auto& [label, labelValue] : server.prometheus->externalLabels) {
        if (!labelValue.known)
            return std::nullopt;
        const auto variables = variablesIn(labelValue.value);
        const deploy::Tristate isExpanded = variables.empty() ? deploy::Tristate::No : expandsExternalLabels(server);
        if (isExpanded == deploy::Tristate::Unknown)
            return std::nullopt;
        if (isExpanded == deploy::Tristate::No) {
            out[label] = labelValue.value;
            continue;
        }
        for (const auto& name : variables)
            if (hasVariable(server, name) == deploy::Tristate::Unknown)
                return std::nullopt;
        std::string value;
        const auto expand = [&](const std::string& name) {
            const auto variable = server.environment.find(name);
            value += variable != server.environment.end() ? variable->second.value
                : name == "HOSTNAME"                      ? server.name
                                                          : "";
        };
        scanVariables(labelValue.value, expand, [&](std::string_view text) { value += text; });
        out[label] = std::move(value);
    }
    return out;
}

bool areAllRulesLoaded(const deploy::PrometheusSetup& setup)
{
    return setup.areRulesKnown && setup.missingRuleFiles.empty();
}

bool hasAlertmanagerTargets(const deploy::AlertmanagerTargets& entry)
{
    return !entry.targets.staticTargets.empty() || !entry.targets.discoveryKeys.empty();
}

bool maySendAlerts(const deploy::PrometheusSetup& setup)
{
    return std::ranges::any_of(setup.alertmanagers, hasAlertmanagerTargets) &&
        (!setup.alerts.empty() || !areAllRulesLoaded(setup));
}

std::string joinWithAnd(const std::vector<std::string>& names)
{
    std::string out;
    for (std::size_t i = 0; i < names.size(); ++i)
        out += (i == 0 ? "" : i + 1 == names.size() ? I18n::tr(" and ") : ", ") + names[i];
    return out;
}

std::string formatServerNames(const std::vector<const deploy::DeployedServer*>& servers)
{
    std::vector<std::string> names;
    names.reserve(servers.size());
    for (const deploy::DeployedServer* server : servers)
        names.push_back(server->name);
    return joinWithAnd(names);
}

std::string kindName(deploy::ServerKind kind, std::size_t count)
{
    if (kind == deploy::ServerKind::Prometheus)
        return count == 1 ? "Prometheus" : I18n::tr("Prometheus servers");
    return count == 1 ? "Alertmanager" : "Alertmanagers";
}

bool isDiscardReceiverName(std::string_view name)
{
    constexpr std::array<std::string_view, 9> words{
        "null", "none", "blackhole", "black-hole", "black_hole", "silent", "drop", "devnull", "noop"};
    const std::string lower = lowerAscii(std::string(name));
    return std::ranges::any_of(words, [&](std::string_view word) { return lower.contains(word); });
}

bool isPagingSeverity(std::string_view severity) { return severity == "critical" || severity == "page"; }

bool isUnreplicatedShard(const deploy::Deployment& deployment, const deploy::DeployedServer& server)
{
    return !server.shard.empty() && std::ranges::none_of(deployment.servers, [&](const deploy::DeployedServer& other) {
        return &other != &server && other.site == server.site && other.shard == server.shard;
    });
}

bool wereAllRulesRead(const deploy::Deployment& deployment)
{
    const auto lacksConfiguration = [](const deploy::DeployedServer* server) { return !server->prometheus; };
    return std::ranges::none_of(deployment.serversOfKind(deploy::ServerKind::Prometheus), lacksConfiguration) &&
        std::ranges::none_of(deploy::gapsOf(deployment), [](const deploy::GapWithServers& listed) {
            return listed.gap.aspect == deploy::ServerAspect::Rules || listed.gap.key == "defaultRules";
        });
}

bool mayReceiveSamples(const deploy::DeployedServer& server)
{
    return std::ranges::any_of(server.flags,
        [](const deploy::ServerFlag& flag) { return (flag.name + flag.value.value).contains("-receiver"); });
}

} // namespace halab::lint
