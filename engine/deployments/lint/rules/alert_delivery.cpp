// Lint rules for alert delivery. Every Prometheus must send its alerts to every Alertmanager, at the port and path
// where it listens.

#include "base/i18n.h"
#include "lint/finding_message.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <utility>

namespace halab::lint {

namespace {

/// One Alertmanager target of a Prometheus, and the servers that it resolves to.
struct AlertDestination {
    const deploy::DeployedServer& prometheus;
    const deploy::AlertmanagerTargets& entry;
    const deploy::SourceValue& target;
    /// True if `target` is a name from DNS service discovery. Alerts then go to all addresses of that name.
    bool isDnsDiscovered;
    ResolvedAddress resolved;
};

/// Calls `visit` with each static or DNS-discovered Alertmanager target of every Prometheus. Skips an
/// `alerting.alertmanagers` entry if it relabels its targets.
void forEachAlertDestination(const DeploymentView& view, const std::function<void(const AlertDestination&)>& visit)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers) {
            if (entry.relabelsTargets)
                continue;
            for (deploy::SourceValue target : entry.targets.staticTargets) {
                if (target.known && !target.value.contains(':')) // Prometheus adds the scheme's port
                    target.value += entry.scheme == "https" ? ":443" : ":80";
                visit({server, entry, target, false,
                    view.resolveAddress(server, target, deploy::ServerKind::Alertmanager)});
            }
            for (const deploy::SourceValue& name : entry.targets.dnsTargets)
                visit({server, entry, name, true, view.resolveAddress(server, name, deploy::ServerKind::Alertmanager)});
        }
    }
}

/// Returns true if each alert reaches only one of the Alertmanagers behind `destination`.
bool isLoadBalanced(const AlertDestination& destination)
{
    const deploy::ServiceFrontend* frontend = destination.resolved.frontend;
    return frontend != nullptr && destination.resolved.servers.size() > 1 &&
        (!destination.isDnsDiscovered || frontend->routing == deploy::ServiceFrontend::Routing::LoadBalanced);
}

void checkAlertsThroughLoadBalancer(const DeploymentView& view, RuleReporter& report)
{
    std::set<std::pair<const deploy::DeployedServer*, const deploy::DeployedServer*>> directLinks;
    forEachAlertDestination(view, [&](const AlertDestination& destination) {
        for (const deploy::DeployedServer* member : destination.resolved.servers)
            if (!isLoadBalanced(destination) && destination.resolved.reach == AddressReach::WebSocket)
                directLinks.emplace(&destination.prometheus, member);
    });
    forEachAlertDestination(view, [&](const AlertDestination& destination) {
        const auto isReachedDirectly = [&](const deploy::DeployedServer* member) {
            return directLinks.contains({&destination.prometheus, member});
        };
        if (isLoadBalanced(destination) && !std::ranges::all_of(destination.resolved.servers, isReachedDirectly))
            report.add({&destination.prometheus, destination.resolved.servers.front()}, destination.target.location,
                formatMessage(
                    I18n::tr("%1 sends each alert to only one Alertmanager. The others miss it, so notifications "
                             "may be wrong or arrive twice."),
                    asSubject(destination.target.value)));
    });
}

/// Returns the Alertmanagers that a Prometheus sends alerts to, or std::nullopt if the list is not fully known.
std::optional<std::vector<const deploy::DeployedServer*>> alertmanagersTargetedBy(
    const DeploymentView& view, const deploy::DeployedServer& server)
{
    std::vector<const deploy::DeployedServer*> out;
    for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers) {
        const bool usesOnlyDns = entry.targets.discoveryKeys.size() == 1 && !entry.targets.dnsTargets.empty();
        if (entry.relabelsTargets || (!entry.targets.discoveryKeys.empty() && !usesOnlyDns))
            return std::nullopt;
        auto targets = entry.targets.staticTargets;
        targets.append_range(entry.targets.dnsTargets);
        for (const deploy::SourceValue& target : targets) {
            const ResolvedAddress resolved = view.resolveAddress(server, target, deploy::ServerKind::Alertmanager);
            const auto isOther = [](const deploy::DeployedServer* candidate) {
                return candidate->kind != deploy::ServerKind::Alertmanager;
            };
            if (!resolved.isKnown || resolved.servers.empty() || std::ranges::any_of(resolved.servers, isOther))
                return std::nullopt; // if this target is wrong, another rule reports it
            out.append_range(resolved.servers);
        }
    }
    return out;
}

/// Returns a host name of `server` in the same style as the host in `target`, or an empty string if there is none. The
/// same style means the same number of dots. An IP address matches only another IP address.
std::string hostNameInStyleOf(const std::string& target, const deploy::DeployedServer& server)
{
    const auto host = parseHostAndPort(target).host;
    const auto dots = std::ranges::count(host, '.');
    const auto fits = [&](const std::string& name) {
        return std::ranges::count(name, '.') == dots && isIpLiteral(name) == isIpLiteral(host);
    };
    // Prefer a name that identifies this server, because a machine has names for all its servers.
    const auto own = std::ranges::find_if(
        server.names, [&](const std::string& name) { return fits(name) && server.name.starts_with(name); });
    if (own != server.names.end())
        return *own;
    const auto any = std::ranges::find_if(server.names, fits);
    return any == server.names.end() ? std::string() : *any;
}

/// Reports a Prometheus with alerting rules but no Alertmanager. In real files it is only a warning, because a
/// ruler may send the alerts. A design has no such part.
void checkNoAlertmanagerTargets(const DeploymentView& view, const deploy::DeployedServer& server, RuleReporter& report)
{
    const auto members = view.deployment().serversOfKind(deploy::ServerKind::Alertmanager);
    const bool hasAlertmanagerInSite = std::ranges::contains(members, server.site, &deploy::DeployedServer::site);
    const bool isDesign = view.deployment().hasRealIntervals;
    if (hasAlertmanagerInSite && (isDesign || !view.deployment().isLab) && !view.deployment().isRunning &&
        !server.prometheus->alerts.empty() &&
        std::ranges::none_of(server.prometheus->alertmanagers, hasAlertmanagerTargets))
        report
            .add({&server}, server.prometheus->location,
                formatMessage(I18n::tr("%1 has alerting rules, but sends its alerts to no Alertmanager."),
                    asSubject(server.name)))
            .severity = isDesign ? Severity::Error : Severity::Warning;
}

void checkAlertmanagerNotTargeted(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (server.prometheus)
            checkNoAlertmanagerTargets(view, server, report);
        if (!server.prometheus || server.prometheus->alertmanagers.empty() ||
            (server.prometheus->alerts.empty() && areAllRulesLoaded(*server.prometheus)))
            continue;
        const auto targeted = alertmanagersTargetedBy(view, server);
        if (!targeted || targeted->empty())
            continue;
        for (const deploy::DeployedServer* member : view.groupOf(*targeted->front()).servers) {
            if (std::ranges::contains(*targeted, member))
                continue;
            const deploy::AlertmanagerTargets& entry = server.prometheus->alertmanagers.front();
            const deploy::SourceValue* last =
                entry.targets.staticTargets.empty() ? nullptr : &entry.targets.staticTargets.back();
            CheckFinding& finding = report.add({&server, member}, last == nullptr ? entry.location : last->location,
                formatMessage(
                    I18n::tr(
                        "%1 sends no alerts to %2. If the other Alertmanagers fail, the alerts of %3 reach nobody."),
                    asSubject(server.name), asSubject(member->name), asSubject(server.name)));
            const std::string name = last == nullptr ? std::string() : hostNameInStyleOf(last->value, *member);
            if (!name.empty())
                finding.repair = view.files().addElement(
                    last->location, last->value, name + ":" + std::to_string(webPortOf(*member)));
        }
    }
}

void checkGossipPortAsTarget(const DeploymentView& view, RuleReporter& report)
{
    forEachAlertDestination(view, [&](const AlertDestination& destination) {
        for (const deploy::DeployedServer* member : destination.resolved.servers) {
            const auto gossip = gossipPortOf(*member);
            const auto web = webPortOf(*member);
            if (member->kind != deploy::ServerKind::Alertmanager || destination.resolved.port != gossip ||
                gossip == web)
                continue;
            CheckFinding& finding = report.add({&destination.prometheus, member}, destination.target.location,
                formatMessage(isGossipOff(*member)
                        ? I18n::tr("%1 is the usual gossip port, and gossip is off. Alerts sent there are lost. The "
                                   "web port is %2.")
                        : I18n::tr("%1 is a gossip port, so alerts sent there are lost. The web port is %2."),
                    asSubject(destination.target.value), std::to_string(web)));
            const auto host = destination.target.value.substr(0, destination.target.value.rfind(':'));
            const auto correctTarget = host + ":" + std::to_string(web);
            const auto& staticTargets = destination.entry.targets.staticTargets;
            // If the corrected target is already listed, this target probably means another Alertmanager.
            if (!std::ranges::contains(staticTargets, correctTarget, &deploy::SourceValue::value))
                finding.repair =
                    view.files().replace(destination.target.location, destination.target.value, correctTarget);
        }
    });
}

std::string normalizePathPrefix(const std::string& prefix)
{
    std::string out = prefix;
    while (out.ends_with('/'))
        out.pop_back();
    return out.empty() || out.starts_with('/') ? out : "/" + out;
}

void checkPathPrefixMissing(const DeploymentView& view, RuleReporter& report)
{
    forEachAlertDestination(view, [&](const AlertDestination& destination) {
        const std::string prefix = normalizePathPrefix(destination.entry.pathPrefix);
        for (const deploy::DeployedServer* member : destination.resolved.servers) {
            const std::string path = webPathOf(*member);
            const bool isKnown =
                member->kind == deploy::ServerKind::Alertmanager && member->areFlagsKnown && !path.contains('$');
            if (!isKnown || path == prefix ||
                (destination.resolved.frontend != nullptr && !destination.isDnsDiscovered))
                continue;
            CheckFinding& finding = report.add({&destination.prometheus, member}, destination.target.location,
                formatMessage(I18n::tr("%1 expects alerts below %2, but %3 sends them to %4. They are lost."),
                    asSubject(member->name), (path.empty() ? "/" : path), asSubject(destination.prometheus.name),
                    (prefix.empty() ? "/" : prefix)));
            const bool allUseSamePath =
                std::ranges::all_of(destination.entry.targets.staticTargets, [&](const deploy::SourceValue& target) {
                    const auto others =
                        view.resolveAddress(destination.prometheus, target, deploy::ServerKind::Alertmanager).servers;
                    return !others.empty() && std::ranges::all_of(others, [&](const deploy::DeployedServer* candidate) {
                        return webPathOf(*candidate) == path;
                    });
                });
            if (prefix.empty() && allUseSamePath)
                finding.repair = view.files().addMember(destination.entry.location, "path_prefix: " + path);
            if (path.empty())
                finding.fix = formatText(I18n::tr("Remove path_prefix from prometheus.yml, or start %1 with "
                                                  "--web.route-prefix=%2."),
                    {member->name, prefix});
        }
    });
}

/// Reports alerts that are sent by HTTPS to an Alertmanager without TLS.
void checkScheme(const AlertDestination& destination, RuleReporter& report)
{
    const ResolvedAddress& resolved = destination.resolved;
    if (resolved.reach != AddressReach::WebSocket || resolved.frontend != nullptr || resolved.servers.size() != 1)
        return;
    const deploy::DeployedServer& member = *resolved.servers.front();
    if (member.kind == deploy::ServerKind::Alertmanager && member.areFlagsKnown &&
        destination.entry.scheme == "https" && member.flag("web.config.file") == nullptr)
        report
            .add({&destination.prometheus, &member}, destination.target.location,
                formatMessage(I18n::tr("%1 sends alerts by HTTPS, but %2 has no TLS. They are lost."),
                    asSubject(destination.prometheus.name), asSubject(member.name)))
            .fix =
            I18n::tr("Compare scheme and target with --web.listen-address and --web.config.file of the Alertmanager.");
}

void reportUnreachedDestination(const DeploymentView& view, const AlertDestination& destination, RuleReporter& report)
{
    const ResolvedAddress& resolved = destination.resolved;
    const deploy::SourceValue& target = destination.target;
    const deploy::DeployedServer* member = resolved.servers.empty() ? nullptr : resolved.servers.front();
    // alerts-not-accepted and gossip-port-as-target report these.
    if (resolved.obstacle == AddressObstacle::OtherNetwork ||
        (member != nullptr && resolved.port == gossipPortOf(*member) && resolved.port != webPortOf(*member)))
        return;
    FindingMessage message = describeObstacle(destination.prometheus, target.value, resolved);
    message.append(I18n::tr("Alerts sent there are lost."));
    auto servers = resolved.servers;
    servers.insert(servers.begin(), &destination.prometheus);
    CheckFinding& finding = report.add(servers, target.location, message);
    finding.fix = adviceForObstacle(target.value, resolved);
    if (finding.fix.empty())
        finding.fix =
            I18n::tr("Compare scheme and target with --web.listen-address and --web.config.file of the Alertmanager.");
    if (resolved.obstacle == AddressObstacle::HostPortInsideNetwork)
        finding.repair = view.files().replace(
            target.location, target.value, parseHostAndPort(target.value).host + ":" + std::to_string(resolved.port));
}

void checkAlertmanagerUnknown(const DeploymentView& view, RuleReporter& report)
{
    forEachAlertDestination(view, [&](const AlertDestination& destination) {
        const deploy::SourceValue& target = destination.target;
        if (!destination.resolved.resolvesToNothing()) {
            if (destination.resolved.reach == AddressReach::Nothing)
                reportUnreachedDestination(view, destination, report);
            else if (!view.deployment().isRunning)
                checkScheme(destination, report);
        } else if (isLoopback(parseHostAndPort(target.value).host)) {
            report.add({&destination.prometheus}, target.location,
                formatMessage(
                    I18n::tr("%1 points to the container of %2 itself, where no Alertmanager runs. Alerts sent "
                             "there are lost."),
                    asSubject(target.value), asSubject(destination.prometheus.name)));
        } else {
            report.add({&destination.prometheus}, target.location,
                formatMessage(
                    I18n::tr("These files contain no server for %1. If it does not exist, alerts sent there are lost."),
                    asSubject(target.value)));
        }
    });
}

} // namespace

const LintRule alertsThroughLoadBalancer{
    .id = "alerts-through-load-balancer",
    .severity = Severity::Error,
    .description =
        "Prometheus sends its alerts to a load balancer instead of to every Alertmanager. This can be a Service "
        "with its own IP address, an Ingress, a proxy, or a service with replicas.",
    .consequence =
        "Alertmanagers do not pass alerts on to each other. When a pair received the alerts in turn, it sent "
        "firing, resolved, firing and resolved. One Alertmanager had not received the resolved alert and kept "
        "it firing. When two Prometheus servers sent at the same time, two notifications arrived.",
    .isMeasured = true,
    .fix = I18n::trNoop("List every Alertmanager by its own name. Or use dns_sd_configs with type: A, and a headless "
                        "Service or, in a Swarm, tasks.NAME."),
    .evidence = "AM#787 AM#2198 AM#4249 https://prometheus.io/docs/alerting/latest/high_availability/",
    .requirements = RuleRequirements(
        {needs::alertingSection, needs::alertmanagerNetwork, needs::alertmanager(deploy::ServerAspect::Replicas)}),
    .check = checkAlertsThroughLoadBalancer,
};

constexpr auto alertmanagerNotTargetedAdvice = std::to_array<SyntaxAdvice>({
    {deploy::ServerSyntax::Operator,
        I18n::trNoop(
            "In the spec of the %1 resource, name the Service of all Alertmanagers below alerting.alertmanagers.")},
});

const LintRule alertmanagerNotTargeted{
    .id = "alertmanager-not-told",
    .severity = Severity::Error,
    .description = "A Prometheus with alerting rules does not send its alerts to every Alertmanager of the cluster.",
    .consequence = "One Alertmanager never receives an alert. If the others fail, there are no more notifications.",
    .fix = I18n::trNoop("List every Alertmanager below alerting in every prometheus.yml."),
    .evidence = "AM#4249 https://prometheus.io/docs/alerting/latest/high_availability/",
    .requirements = RuleRequirements({needs::complete(needs::alertingSection), needs::alertmanagerCluster,
        needs::complete(needs::alertmanagerNetwork), needs::prometheus(deploy::ServerAspect::State, "alertmanagers")}),
    .check = checkAlertmanagerNotTargeted,
    .missingLink = MissingLink::Alerts,
    .syntaxAdvice = alertmanagerNotTargetedAdvice,
};

const LintRule gossipPortAsTarget{
    .id = "gossip-port-as-target",
    .severity = Severity::Error,
    .description = "Prometheus sends its alerts to the gossip port of an Alertmanager.",
    .consequence = "Prometheus shows the target as an active Alertmanager, but every request ends with EOF. "
                   "prometheus_notifications_errors_total grows, and Alertmanager receives no alerts.",
    .isMeasured = true,
    .fix = I18n::trNoop("Use the web port. It is 9093 by default."),
    .evidence = "PO#2231",
    .requirements = RuleRequirements({needs::alertingSection,
        needs::complete(
            needs::alertmanager(deploy::ServerAspect::Flags, "web.listen-address cluster.listen-address"))}),
    .check = checkGossipPortAsTarget,
    .breaksLessons = true,
};

constexpr auto pathPrefixMissingAdvice = std::to_array<SyntaxAdvice>({
    {deploy::ServerSyntax::Operator,
        I18n::trNoop(
            "In the spec of the %1 resource, set pathPrefix below alerting.alertmanagers to the routePrefix of "
            "the Alertmanagers.")},
    {deploy::ServerSyntax::StackChart,
        I18n::trNoop("In the chart's values, set pathPrefix below alertingEndpoints to the routePrefix of the "
                     "Alertmanagers.")},
});

const LintRule pathPrefixMissing{
    .id = "path-prefix-missing",
    .severity = Severity::Error,
    .description =
        "Prometheus sends its alerts to the wrong path of an Alertmanager. The path depends on --web.external-url "
        "and --web.route-prefix.",
    .consequence = "Alertmanager answers every alert with 404, and the alert is lost.",
    .fix = I18n::trNoop(
        "Set path_prefix below alertmanagers in prometheus.yml, or start Alertmanager with --web.route-prefix=/."),
    .evidence = "P#3890",
    .requirements = RuleRequirements({needs::complete(needs::alertingSection),
        needs::complete(needs::alertmanager(deploy::ServerAspect::Flags, needs::pathFlags))}),
    .check = checkPathPrefixMissing,
    .syntaxAdvice = pathPrefixMissingAdvice,
};

const LintRule alertmanagerUnknown{
    .id = "alertmanager-unknown",
    .severity = Severity::Error,
    .description =
        "Prometheus sends its alerts to an address at which it reaches no Alertmanager: a wrong name or port, "
        "a published port behind a container's name, a server that listens only on loopback, or a Service "
        "that selects no pod.",
    .consequence =
        "Alerts sent there are dropped. If it is the only address, nobody is ever notified, and the status page "
        "of Prometheus looks normal.",
    .fix = I18n::trNoop("Use the name and web port of an Alertmanager."),
    .evidence = "",
    .requirements =
        RuleRequirements({needs::alertingSection, needs::complete(needs::prometheus(deploy::ServerAspect::Network)),
            needs::complete(needs::alertmanager(deploy::ServerAspect::Flags, "web.listen-address"))}),
    .check = checkAlertmanagerUnknown,
    .breaksLessons = true,
};

} // namespace halab::lint
