#include "check/server_facts.h"

#include "base/durations.h"
#include "base/url.h"
#include "base/words.h"
#include "host/address.h"

#include <algorithm>
#include <charconv>

namespace halab::deploy::lint {

namespace server_facts {

constexpr std::uint16_t prometheusPort = 9090;
constexpr std::uint16_t alertmanagerPort = 9093;
constexpr std::uint16_t gossipPort = 9094;

/// Calls `onVariable` with the name of each variable ("$NAME", "${NAME}") and `onLiteral` with the text between them.
/// "$$" is a literal dollar sign.
template <class Use, class Keep> void eachVariable(std::string_view text, Use use, Keep keep)
{
    const auto isName = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
    };
    while (!text.empty()) {
        const auto dollar = std::min(text.find('$'), text.size());
        keep(text.substr(0, dollar));
        text.remove_prefix(dollar);
        if (text.size() < 2) {
            keep(text);
            return;
        }
        text.remove_prefix(1);
        if (text.front() == '$') {
            keep(text.substr(0, 1));
            text.remove_prefix(1);
        } else if (const auto end = text.find('}'); text.front() == '{' && end != std::string_view::npos) {
            use(std::string(text.substr(1, end - 1)));
            text.remove_prefix(end + 1);
        } else {
            const auto* const stop = std::ranges::find_if_not(text, isName);
            const auto size = static_cast<std::size_t>(stop - text.begin());
            if (size == 0)
                keep("$"); // Prometheus does not expand "$(NAME)"
            else
                use(std::string(text.substr(0, size)));
            text.remove_prefix(size);
        }
    }
}

} // namespace server_facts

HostAndPort hostAndPort(std::string_view address)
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

std::string ownLoopbackOf(const Server& server)
{
    const Text* listens = server.flag("web.listen-address");
    const std::string host = listens != nullptr && listens->known ? hostAndPort(listens->value).host : "";
    const bool isOwn =
        host.starts_with("127.") && host != "127.0.0.1" && (!isContainer(server) || isOnHostNetwork(server));
    return isOwn ? host : "";
}

bool isAddress(std::string_view host) { return IpAddress::parse(host).has_value(); }

std::uint16_t webPortOf(const Server& server)
{
    const Text* given = server.flag("web.listen-address");
    const std::uint16_t port = given == nullptr ? std::uint16_t{0} : hostAndPort(given->value).port;
    if (port != 0)
        return port;
    return server.kind == Kind::Prometheus ? server_facts::prometheusPort : server_facts::alertmanagerPort;
}

std::uint16_t gossipPortOf(const Server& server)
{
    const Text* given = server.flag("cluster.listen-address");
    const std::uint16_t port = given == nullptr ? std::uint16_t{0} : hostAndPort(given->value).port;
    return port != 0 ? port : server_facts::gossipPort;
}

bool isGossipOff(const Server& server)
{
    const Text* given = server.flag("cluster.listen-address");
    return given != nullptr && given->known && given->value.empty();
}

std::string webPathOf(const Server& server)
{
    std::string path;
    if (const Text* prefix = server.flag("web.route-prefix"))
        path = prefix->value;
    else if (const Text* outside = server.flag("web.external-url")) {
        const auto scheme = outside->value.find("://");
        const auto slash = outside->value.find('/', scheme == std::string::npos ? 0 : scheme + 3);
        if (const auto url = parseUrl(outside->value))
            path = url->path;
        else if (!outside->known) // the host is a variable, but the path may be literal
            path = slash == std::string::npos ? "$" : outside->value.substr(slash);
    }
    while (path.ends_with('/'))
        path.pop_back();
    return path.empty() || path.starts_with('/') ? path : "/" + path;
}

std::optional<Duration> spanOfFlag(const Server& server, std::string_view flag, Duration usual)
{
    const Text* given = server.flag(flag);
    if (given == nullptr)
        return server.areFlagsKnown ? std::optional(usual) : std::nullopt;
    if (!given->known)
        return std::nullopt;
    if (const auto span = parseGoDuration(given->value))
        return *span;
    const auto span = parseDuration(given->value);
    return span ? std::optional(*span) : std::nullopt;
}

bool isAgent(const Server& server)
{
    return server.flag("agent") != nullptr ||
        std::ranges::any_of(server.flagsNamed("enable-feature"),
            [](const Text* one) { return ("," + one->value + ",").find(",agent,") != std::string::npos; });
}

bool isContainer(const Server& server) { return !server.image.empty(); }

bool isOnHostNetwork(const Server& server)
{
    return std::ranges::find(server.names, "localhost") != server.names.end();
}

Answer fillsInVariables(const Server& server)
{
    for (const Text* features : server.flagsNamed("enable-feature"))
        if (features->value.find("expand-external-labels") != std::string::npos)
            return Answer::Yes;
    if (server.version)
        return server.version->major >= 3 ? Answer::Yes : server.areFlagsKnown ? Answer::No : Answer::Unknown;
    // An image without a version is the latest release. The version of a package is unknown.
    return isContainer(server) ? Answer::Yes : Answer::Unknown;
}

std::vector<std::string> variablesIn(std::string_view text)
{
    std::vector<std::string> out;
    server_facts::eachVariable(
        text, [&](std::string name) { out.push_back(std::move(name)); }, [](std::string_view) {});
    return out;
}

Answer hasVariable(const Server& server, const std::string& name)
{
    const auto given = server.environment.find(name);
    if (given != server.environment.end())
        return !given->second.known ? Answer::Unknown : given->second.value.empty() ? Answer::No : Answer::Yes;
    if (isContainer(server) && name == "HOSTNAME")
        return Answer::Yes;
    return server.isEnvironmentKnown ? Answer::No : Answer::Unknown;
}

std::optional<std::map<std::string, std::string>> externalLabelsOf(const Server& server)
{
    if (!server.prometheus)
        return std::nullopt;
    std::map<std::string, std::string> out;
    for (const auto& [label, written] : server.prometheus->externalLabels) {
        if (!written.known)
            return std::nullopt;
        const auto variables = variablesIn(written.value);
        const Answer isFilledIn = variables.empty() ? Answer::No : fillsInVariables(server);
        if (isFilledIn == Answer::Unknown)
            return std::nullopt;
        if (isFilledIn == Answer::No) {
            out[label] = written.value;
            continue;
        }
        for (const auto& name : variables)
            if (hasVariable(server, name) == Answer::Unknown)
                return std::nullopt;
        std::string value;
        const auto fillIn = [&](const std::string& name) {
            const auto given = server.environment.find(name);
            value += given != server.environment.end() ? given->second.value : name == "HOSTNAME" ? server.name : "";
        };
        server_facts::eachVariable(written.value, fillIn, [&](std::string_view text) { value += text; });
        out[label] = std::move(value);
    }
    return out;
}

bool areRulesAtHand(const PrometheusSetup& setup) { return setup.areRulesKnown && setup.missingRuleFiles.empty(); }

bool tellsAnybody(const AlertmanagerTargets& entry)
{
    return !entry.targets.fixed.empty() || !entry.targets.discovered.empty();
}

bool maySendAlerts(const PrometheusSetup& setup)
{
    return std::ranges::any_of(setup.alertmanagers, tellsAnybody) && (!setup.alerts.empty() || !areRulesAtHand(setup));
}

std::string spokenList(const std::vector<std::string>& names)
{
    std::string out;
    for (std::size_t i = 0; i < names.size(); ++i)
        out += (i == 0 ? "" : i + 1 == names.size() ? Words::tr(" and ") : ", ") + names[i];
    return out;
}

std::string spokenNames(const std::vector<const Server*>& servers)
{
    std::vector<std::string> names;
    names.reserve(servers.size());
    for (const Server* server : servers)
        names.push_back(server->name);
    return spokenList(names);
}

std::string kindName(Kind kind, std::size_t count)
{
    if (kind == Kind::Prometheus)
        return count == 1 ? "Prometheus" : Words::tr("Prometheus servers");
    return count == 1 ? "Alertmanager" : "Alertmanagers";
}

} // namespace halab::deploy::lint
