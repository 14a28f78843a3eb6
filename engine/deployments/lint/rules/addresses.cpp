// Lint rules for scrape targets and receivers whose address reaches nothing, and for ports that are taken twice.

#include "base/i18n.h"
#include "base/spelling.h"
#include "lint/finding_message.h"
#include "lint/network/one_sided_addresses.h"
#include "lint/network/service_addresses.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"

#include <algorithm>

namespace halab::lint {

namespace {

/// Returns true if `host` does not exist, and a container next to `from` has nearly that name.
bool isMistypedName(const DeploymentView& view, const deploy::DeployedServer& from, const std::string& host)
{
    // "node-2" beside "node-1" is more likely a service that is started in another way.
    const auto withoutDigits = [](std::string name) {
        std::erase_if(name, [](char c) { return c >= '0' && c <= '9'; });
        return name;
    };
    return std::ranges::any_of(view.deployment().servers, [&](const deploy::DeployedServer& server) {
        return server.site == from.site && std::ranges::any_of(server.names, [&](const std::string& name) {
            return withoutDigits(name) != withoutDigits(host) && differsByOneTypo(name, host);
        });
    });
}

void reportObstacle(const deploy::DeployedServer& from, const deploy::SourceValue& address,
    const ResolvedAddress& resolved, const std::string& consequence, Severity severity, RuleReporter& report)
{
    FindingMessage message = describeObstacle(from, address.value, resolved);
    message.append(consequence);
    auto servers = resolved.servers;
    servers.insert(servers.begin(), &from);
    CheckFinding& finding = report.add(servers, address.location, message);
    finding.severity = severity;
    if (auto advice = adviceForObstacle(address.value, resolved); !advice.empty())
        finding.fix = std::move(advice);
}

/// Returns true if alertmanager-unknown or alerts-not-accepted reports the same obstacle.
bool alsoSendsAlertsTo(const deploy::PrometheusSetup& setup, const std::string& address)
{
    return std::ranges::any_of(setup.alertmanagers, [&](const deploy::AlertmanagerTargets& entry) {
        return std::ranges::contains(entry.targets.staticTargets, address, &deploy::SourceValue::value);
    });
}

void checkScrapeAddressWrong(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.prometheus || view.deployment().isLab)
            continue;
        for (const deploy::ScrapeJob& job : server.prometheus->jobs) {
            if (job.metricsPath.empty()) // relabelling may change the address, too
                continue;
            for (const deploy::SourceValue& target : job.targets.staticTargets) {
                const ResolvedAddress resolved = resolveForAnyKind(view.addresses(), server, target);
                if (resolved.reach != AddressReach::Nothing || alsoSendsAlertsTo(*server.prometheus, target.value) ||
                    (resolved.obstacle == AddressObstacle::NoServer &&
                        !(hasOwnNetwork(server) && isMistypedName(view, server, parseHostAndPort(target.value).host))))
                    continue;
                const bool isServer =
                    !resolved.servers.empty() && resolved.servers.front()->kind != deploy::ServerKind::Other;
                reportObstacle(server, target, resolved, I18n::tr("The target is always down."),
                    isServer ? Severity::Error : Severity::Warning, report);
            }
        }
    }
}

void checkReceiverAddress(const DeploymentView& view, const deploy::DeployedServer& server,
    const deploy::DeployedIntegration& integration, RuleReporter& report)
{
    const auto address = findRemoteAddress(integration);
    if (!address)
        return;
    const ResolvedAddress resolved = resolveForAnyKind(view.addresses(), server, *address);
    // Only Docker's names, which have no dot, are known completely. lab-receiver-left reports the lab's webhook.
    const bool mayExistElsewhere = resolved.obstacle == AddressObstacle::NoServer &&
        (server.dockerNetworks.empty() || address->value.contains('.') || address->value == "webhook:8080");
    const auto isThisAddress = [&](const OneSidedAddress& other) { return other.address.value == address->value; };
    if (resolved.reach == AddressReach::Nothing && !mayExistElsewhere &&
        std::ranges::none_of(findOneSidedAddresses(view, server), isThisAddress)) // which has its own rule
        reportObstacle(
            server, *address, resolved, I18n::tr("Each notification to it fails."), Severity::Warning, report);
}

void checkReceiverAddressWrong(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers)
        if (server.alertmanager && !view.deployment().isLab)
            for (const deploy::DeployedReceiver& receiver : server.alertmanager->receivers)
                for (const deploy::DeployedIntegration& integration : receiver.integrations)
                    checkReceiverAddress(view, server, integration, report);
}

/// A port that a server takes in a network namespace.
struct PortBinding {
    const deploy::DeployedServer* server;
    deploy::PublishedPort port; ///< `hostPort` is the port that is taken.
};

std::vector<PortBinding> listSocketBindings(const deploy::DeployedServer& server)
{
    std::vector<PortBinding> out;
    for (const ServerSocket& socket : server.areFlagsKnown ? listSockets(server) : std::vector<ServerSocket>())
        if (socket.isPortKnown)
            out.push_back({&server, {.address = socket.host, .hostPort = socket.port, .location = socket.location}});
    return out;
}

/// Returns the ports that `server` takes on its machine.
std::vector<PortBinding> listMachineBindings(const deploy::DeployedServer& server)
{
    if (!hasOwnNetwork(server))
        return listSocketBindings(server);
    std::vector<PortBinding> out;
    for (const deploy::PublishedPort& port : server.publishedPorts)
        if (port.hostPort != 0)
            out.push_back({&server, port});
    return out;
}

bool areInConflict(const deploy::PublishedPort& first, const deploy::PublishedPort& second)
{
    return first.hostPort == second.hostPort && ((first.tcp && second.tcp) || (first.udp && second.udp)) &&
        (first.address.empty() || second.address.empty() || first.address == second.address);
}

/// Returns true if the files show that both servers are started, and on the same machine.
bool runOnSameMachine(const deploy::DeployedServer& first, const deploy::DeployedServer& second)
{
    if (first.machine.empty() || first.machine != second.machine)
        return false;
    if (first.syntax == deploy::ServerSyntax::Compose) // Replicas may share a range of ports.
        return first.site == second.site && (first.resource.empty() || first.resource != second.resource);
    // Two scripts may be alternatives, and loose units may be meant for different machines.
    return first.syntax == deploy::ServerSyntax::Other &&
        (first.location.file == second.location.file ||
            (!isContainer(first) && first.site == second.site && first.areNamesKnown && second.areNamesKnown));
}

void checkPortTakenTwice(const DeploymentView& view, RuleReporter& report)
{
    if (view.deployment().isLab || view.deployment().isRunning)
        return;
    std::multimap<std::uint16_t, PortBinding> taken;
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        const auto sockets = listSocketBindings(server);
        if (findGossipSocket(server) && sockets.size() > 1 && areInConflict(sockets.front().port, sockets.back().port))
            report.add({&server}, sockets.back().port.location,
                formatMessage(I18n::tr("%1 does not start, because it needs port %2 for both its web API and gossip."),
                    asSubject(server.name), std::to_string(sockets.back().port.hostPort)));
        for (const PortBinding& binding : listMachineBindings(server)) {
            const auto [first, last] = taken.equal_range(binding.port.hostPort);
            for (auto it = first; it != last; ++it) {
                const deploy::DeployedServer& other = *it->second.server;
                const bool involvesServer =
                    other.kind != deploy::ServerKind::Other || server.kind != deploy::ServerKind::Other;
                if (&other != &server && involvesServer && runOnSameMachine(other, server) &&
                    areInConflict(it->second.port, binding.port))
                    report.add({&other, &server}, binding.port.location,
                        formatMessage(I18n::tr("%1 and %2 both take port %3 of their machine. One of them does not "
                                               "start."),
                            asSubject(other.name), asSubject(server.name), std::to_string(binding.port.hostPort)));
            }
            taken.emplace(binding.port.hostPort, binding);
        }
    }
}

} // namespace

const LintRule scrapeAddressWrong{
    .id = "scrape-address-wrong",
    .severity = Severity::Error,
    .description = "A job scrapes a service of the deployment at an address where it does not answer, such as its "
                   "published port, localhost or a mistyped name. For other programs than Prometheus and Alertmanager, "
                   "this is a warning.",
    .consequence = "The target counts as down. Alerts on up == 0 fire all the time, and alerts on its metrics never.",
    .fix = I18n::trNoop("Use the name of the service, and the port on which it listens."),
    .evidence = "https://docs.docker.com/compose/how-tos/networking/",
    .requirements = RuleRequirements({needs::prometheusYml, needs::complete(needs::both(deploy::ServerAspect::Network)),
        needs::complete(needs::both(deploy::ServerAspect::Flags, "web.listen-address"))}),
    .check = checkScrapeAddressWrong,
    .untriedImpact = deploy::AlertingImpact::Delivery,
};

const LintRule receiverAddressWrong{
    .id = "receiver-address-wrong",
    .severity = Severity::Warning,
    .description = "A webhook names a container that does not exist, that is on another network, or its published port "
                   "instead of its own.",
    .consequence = "Each notification fails. Alertmanager retries for a while and then drops it.",
    .fix = I18n::trNoop("Use the name of the service, and the port on which it listens."),
    .evidence = "https://docs.docker.com/compose/how-tos/networking/",
    .requirements = RuleRequirements({needs::alertmanagerYml, needs::complete(needs::alertmanagerNetwork)}),
    .check = checkReceiverAddressWrong,
    .lossHeadline = I18n::trNoop("A receiver cannot be reached. The other results assume that it can."),
};

const LintRule portTakenTwice{
    .id = "port-taken-twice",
    .severity = Severity::Error,
    .description = "Two services on one machine publish or listen on the same port, or an Alertmanager has the same "
                   "port for its web API and for gossip.",
    .consequence = "The one that starts later ends with the error \"address already in use\".",
    .isMeasured = true,
    .fix = I18n::trNoop("Give one of them another port."),
    .evidence = "",
    .requirements =
        RuleRequirements({needs::both(deploy::ServerAspect::Network), needs::both(deploy::ServerAspect::Replicas),
            needs::complete(needs::both(deploy::ServerAspect::Flags, "web.listen-address cluster.listen-address"))}),
    .check = checkPortTakenTwice,
    .preventsStart = true,
    .isMaskedByLab = true,
    .lossHeadline = I18n::trNoop("A server does not start. The other results assume that it does."),
};

} // namespace halab::lint
