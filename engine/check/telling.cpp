// Lint rules for alert delivery. Every Prometheus must send its alerts to every Alertmanager, at the port and path
// where it listens.

#include "base/words.h"
#include "check/families.h"
#include "check/server_facts.h"

#include <algorithm>
#include <functional>

namespace halab::deploy::lint {

namespace telling {

/// One Alertmanager target of a Prometheus, and the servers that it resolves to.
struct Told {
    const Server& prometheus;
    const AlertmanagerTargets& entry;
    const Text& target;
    bool isLookedUp; ///< a DNS discovery name; alerts go to all its addresses
    Reach reach;
};

/// Calls `visit` with each static or DNS-discovered Alertmanager target, skipping entries that relabel their targets.
void eachTarget(const View& view, const std::function<void(const Told&)>& use)
{
    for (const Server& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        for (const AlertmanagerTargets& entry : server.prometheus->alertmanagers) {
            if (entry.relabels)
                continue;
            for (const Text& target : entry.targets.fixed)
                use({server, entry, target, false, view.reach(server, target, Kind::Alertmanager)});
            for (const Text& name : entry.targets.lookedUp)
                use({server, entry, name, true, view.reach(server, name, Kind::Alertmanager)});
        }
    }
}

void lookForLoadBalancer(const View& view, Report& report)
{
    eachTarget(view, [&](const Told& told) {
        const Front* front = told.reach.front;
        if (front != nullptr && told.reach.servers.size() > 1 &&
            (!told.isLookedUp || front->leads == Front::Leads::ToAnyOne))
            report.add({&told.prometheus, told.reach.servers.front()}, told.target.place,
                filled(Words::tr("%1 sends each alert to only one Alertmanager. The others miss it, so notifications "
                                 "may be wrong or arrive twice."),
                    {told.target.value}));
    });
}

/// Returns the Alertmanagers that a Prometheus sends alerts to, or std::nullopt if the list is not fully known.
std::optional<std::vector<const Server*>> toldBy(const View& view, const Server& server)
{
    std::vector<const Server*> out;
    for (const AlertmanagerTargets& entry : server.prometheus->alertmanagers) {
        const bool isOnlyLookedUp = entry.targets.discovered.size() == 1 && !entry.targets.lookedUp.empty();
        if (entry.relabels || (!entry.targets.discovered.empty() && !isOnlyLookedUp))
            return std::nullopt;
        auto targets = entry.targets.fixed;
        targets.insert(targets.end(), entry.targets.lookedUp.begin(), entry.targets.lookedUp.end());
        for (const Text& target : targets) {
            const Reach reach = view.reach(server, target, Kind::Alertmanager);
            const auto isOther = [](const Server* one) { return one->kind != Kind::Alertmanager; };
            if (!reach.isKnown || reach.servers.empty() || std::ranges::any_of(reach.servers, isOther))
                return std::nullopt; // if this target is wrong, another rule reports it
            out.insert(out.end(), reach.servers.begin(), reach.servers.end());
        }
    }
    return out;
}

/// Returns a name of the server that has the same form as `target`: as many dots, and an IP address only if it is one.
/// Returns an empty string if there is none.
std::string nameLike(const std::string& target, const Server& server)
{
    const auto host = hostAndPort(target).host;
    const auto dots = std::ranges::count(host, '.');
    const auto fits = [&](const std::string& name) {
        return std::ranges::count(name, '.') == dots && isAddress(name) == isAddress(host);
    };
    // Prefer a name that identifies this server, because a machine has names for all its servers.
    const auto own = std::ranges::find_if(
        server.names, [&](const std::string& name) { return fits(name) && server.name.starts_with(name); });
    if (own != server.names.end())
        return *own;
    const auto any = std::ranges::find_if(server.names, fits);
    return any == server.names.end() ? std::string() : *any;
}

/// Reports a Prometheus with alerting rules but no Alertmanager. This is only a warning, because it may be intended,
/// for example if a ruler sends the alerts.
void lookForMute(const View& view, const Server& server, Report& report)
{
    const auto members = view.deployment().ofKind(Kind::Alertmanager);
    const bool isBeside = std::ranges::find(members, server.site, &Server::site) != members.end();
    if (isBeside && !view.deployment().isLab && !view.deployment().isRunning && !server.prometheus->alerts.empty() &&
        std::ranges::none_of(server.prometheus->alertmanagers, tellsAnybody))
        report
            .add({&server}, server.prometheus->place,
                filled(Words::tr("%1 has alerting rules, but sends its alerts to no Alertmanager."), {server.name}))
            .severity = Severity::Warning;
}

void lookForNotTold(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers) {
        if (server.prometheus)
            lookForMute(view, server, report);
        if (!server.prometheus || server.prometheus->alertmanagers.empty() ||
            (server.prometheus->alerts.empty() && areRulesAtHand(*server.prometheus)))
            continue;
        const auto told = toldBy(view, server);
        if (!told || told->empty())
            continue;
        for (const Server* member : view.groupOf(*told->front()).servers) {
            if (std::ranges::find(*told, member) != told->end())
                continue;
            const AlertmanagerTargets& entry = server.prometheus->alertmanagers.front();
            const Text* last = entry.targets.fixed.empty() ? nullptr : &entry.targets.fixed.back();
            Finding& finding = report.add({&server, member}, last == nullptr ? entry.place : last->place,
                filled(Words::tr("%1 sends no alerts to %2. If the other Alertmanagers fail, %3 cannot notify anyone."),
                    {server.name, member->name, member->name}));
            const std::string name = last == nullptr ? std::string() : nameLike(last->value, *member);
            if (!name.empty())
                finding.repair =
                    view.files().addElement(last->place, last->value, name + ":" + std::to_string(webPortOf(*member)));
        }
    }
}

void lookForGossipPort(const View& view, Report& report)
{
    eachTarget(view, [&](const Told& told) {
        for (const Server* member : told.reach.servers) {
            const auto gossip = gossipPortOf(*member);
            const auto web = webPortOf(*member);
            if (member->kind != Kind::Alertmanager || told.reach.port != gossip || gossip == web)
                continue;
            Finding& finding = report.add({&told.prometheus, member}, told.target.place,
                filled(isGossipOff(*member)
                        ? Words::tr("%1 is the usual gossip port, and gossip is off. Alerts sent there are lost. The "
                                    "web port is %2.")
                        : Words::tr("%1 is a gossip port, so alerts sent there are lost. The web port is %2."),
                    {told.target.value, std::to_string(web)}));
            const auto host = told.target.value.substr(0, told.target.value.rfind(':'));
            const auto right = host + ":" + std::to_string(web);
            const auto& all = told.entry.targets.fixed;
            // otherwise the target refers to another Alertmanager
            if (std::ranges::find(all, right, &Text::value) == all.end())
                finding.repair = view.files().replace(told.target.place, told.target.value, right);
        }
    });
}

std::string pathOf(const std::string& prefix)
{
    std::string out = prefix;
    while (out.ends_with('/'))
        out.pop_back();
    return out.empty() || out.starts_with('/') ? out : "/" + out;
}

void lookForPathPrefix(const View& view, Report& report)
{
    eachTarget(view, [&](const Told& told) {
        const std::string prefix = pathOf(told.entry.pathPrefix);
        for (const Server* member : told.reach.servers) {
            const std::string path = webPathOf(*member);
            const bool isKnown =
                member->kind == Kind::Alertmanager && member->areFlagsKnown && path.find('$') == std::string::npos;
            if (!isKnown || path == prefix || (told.reach.front != nullptr && !told.isLookedUp))
                continue;
            Finding& finding = report.add({&told.prometheus, member}, told.target.place,
                filled(Words::tr("%1 expects alerts below %2, but %3 sends them to %4. They are lost."),
                    {member->name, (path.empty() ? "/" : path), told.prometheus.name,
                        (prefix.empty() ? "/" : prefix)}));
            const bool areAllThere = std::ranges::all_of(told.entry.targets.fixed, [&](const Text& target) {
                const auto others = view.reach(told.prometheus, target, Kind::Alertmanager).servers;
                return !others.empty() &&
                    std::ranges::all_of(others, [&](const Server* one) { return webPathOf(*one) == path; });
            });
            if (prefix.empty() && areAllThere)
                finding.repair = view.files().addMember(told.entry.place, "path_prefix: " + path);
            if (path.empty())
                finding.fix = filled(Words::tr("Remove path_prefix from prometheus.yml, or start %1 with "
                                               "--web.route-prefix=%2."),
                    {member->name, prefix});
        }
    });
}

/// Returns why the single Alertmanager behind a target cannot receive alerts there, or an empty string if it may.
std::string whyUnheard(const View& view, const Told& told)
{
    if (told.reach.front != nullptr || told.reach.servers.size() != 1 || view.deployment().isRunning)
        return {};
    const Server& member = *told.reach.servers.front();
    const bool isWeb = told.reach.port == webPortOf(member);
    if (member.kind != Kind::Alertmanager || !member.areFlagsKnown || told.reach.port == gossipPortOf(member))
        return {};
    if (view.isClosed(member, hostAndPort(told.target.value).host, told.reach.port))
        return filled(
            Words::tr("%1 does not listen at %2, so alerts sent there are lost."), {member.name, told.target.value});
    if (isWeb && told.entry.scheme == "https" && member.flag("web.config.file") == nullptr)
        return filled(Words::tr("%1 sends alerts by HTTPS, but %2 has no TLS. They are lost."),
            {told.prometheus.name, member.name});
    return {};
}

void lookForUnknown(const View& view, Report& report)
{
    eachTarget(view, [&](const Told& told) {
        if (const auto why = whyUnheard(view, told); !why.empty())
            report.add({&told.prometheus, told.reach.servers.front()}, told.target.place, why).fix = Words::tr(
                "Compare scheme and target with --web.listen-address and --web.config.file of the Alertmanager.");
        if (!told.reach.isNobody())
            return;
        if (isLoopback(hostAndPort(told.target.value).host))
            report.add({&told.prometheus}, told.target.place,
                filled(Words::tr("%1 points to the container of %2 itself, where no Alertmanager runs. Alerts sent "
                                 "there are lost."),
                    {told.target.value, told.prometheus.name}));
        else
            report.add({&told.prometheus}, told.target.place,
                filled(Words::tr(
                           "These files contain no server for %1. If it does not exist, alerts sent there are lost."),
                    {told.target.value}));
    });
}

} // namespace telling

const Rule alertsThroughLoadBalancer{
    .id = "alerts-through-load-balancer",
    .severity = Severity::Error,
    .found = "Prometheus sends its alerts to a load balancer instead of to every Alertmanager. This can be a Service "
             "with its own IP address, an Ingress, a proxy, or a service with replicas.",
    .happens = "Alertmanagers do not pass alerts on to each other. When a pair received the alerts in turn, it sent "
               "firing, resolved, firing and resolved. One Alertmanager had not received the resolved alert and kept "
               "it firing. When two Prometheus servers sent at the same time, two notifications arrived.",
    .isMeasured = true,
    .fix = Words::marked("List every Alertmanager by its own name. Or use dns_sd_configs with type: A, and a headless "
                         "Service or, in a Swarm, tasks.NAME."),
    .evidence = "AM#787 AM#2198 AM#4249 https://prometheus.io/docs/alerting/latest/high_availability/",
    .look = telling::lookForLoadBalancer,
};

const Rule alertmanagerNotTold{
    .id = "alertmanager-not-told",
    .severity = Severity::Error,
    .found = "A Prometheus with alerting rules does not send its alerts to every Alertmanager of the cluster.",
    .happens = "One Alertmanager never receives an alert. If the others fail, there are no more notifications.",
    .fix = Words::marked("List every Alertmanager below alerting in every prometheus.yml."),
    .evidence = "AM#4249 https://prometheus.io/docs/alerting/latest/high_availability/",
    .look = telling::lookForNotTold,
};

const Rule gossipPortAsTarget{
    .id = "gossip-port-as-target",
    .severity = Severity::Error,
    .found = "Prometheus sends its alerts to the gossip port of an Alertmanager.",
    .happens = "Prometheus shows the target as an active Alertmanager, but every request ends with EOF. "
               "prometheus_notifications_errors_total grows, and Alertmanager receives no alerts.",
    .isMeasured = true,
    .fix = Words::marked("Use the web port. It is 9093 by default."),
    .evidence = "PO#2231",
    .look = telling::lookForGossipPort,
};

const Rule pathPrefixMissing{
    .id = "path-prefix-missing",
    .severity = Severity::Error,
    .found = "Prometheus sends its alerts to the wrong path of an Alertmanager. The path depends on --web.external-url "
             "and --web.route-prefix.",
    .happens = "Alertmanager answers every alert with 404, and the alert is lost.",
    .fix = Words::marked(
        "Set path_prefix below alertmanagers in prometheus.yml, or start Alertmanager with --web.route-prefix=/."),
    .evidence = "P#3890",
    .look = telling::lookForPathPrefix,
};

const Rule alertmanagerUnknown{
    .id = "alertmanager-unknown",
    .severity = Severity::Error,
    .found = "Prometheus sends its alerts to an address that does not exist in this deployment.",
    .happens = "Alerts sent there are dropped. If it is the only address, nobody is ever notified, and the status page "
               "of Prometheus looks normal.",
    .fix = Words::marked("Use the name and web port of an Alertmanager."),
    .evidence = "",
    .look = telling::lookForUnknown,
};

} // namespace halab::deploy::lint
