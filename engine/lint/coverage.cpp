#include "lint/coverage.h"

#include "base/i18n.h"
#include "lint/loaders.h"
#include "lint/releases.h"
#include "lint/server_facts.h"
#include "lint/uncertainty.h"

#include <algorithm>
#include <map>
#include <set>

namespace halab::deploy::lint {

namespace {

/// Collects the facts about one server that lint rules need but that are unknown. Each is recorded as a Gap. A lint
/// rule that lacks a fact reports no finding about it.
class ServerGapCollector {
public:
    ServerGapCollector(const DeploymentView& view, const DeployedServer& server)
        : m_view(view)
        , m_server(server)
        , m_gaps(gapsOf(view.deployment(), server))
    {
    }

    std::vector<Gap> collect() &&
    {
        collectReleaseGaps();
        collectInfrastructureGaps();
        collectPeerGaps();
        if (m_server.prometheus) {
            collectAlertingGaps(*m_server.prometheus);
            collectJobAndRuleGaps(*m_server.prometheus);
        }
        if (m_server.alertmanager)
            collectRouteGaps(m_server.alertmanager->route);
        return std::move(m_gaps);
    }

private:
    /// Records a missing fact about the server as a Gap, unless the fact is already recorded. An existing Gap with the
    /// same `aspect` counts as the same fact in two cases:
    /// - It has the same key, and `aspect` is not ServerAspect::Other.
    /// - It has an empty key and the same location, and `key` is not "pair".
    void addGap(ServerAspect aspect, const std::string& key, const SourceLocation& location, std::string text)
    {
        const bool isDuplicate = std::ranges::any_of(m_gaps, [&](const Gap& gap) {
            return gap.aspect == aspect &&
                ((gap.key == key && aspect != ServerAspect::Other) ||
                    (gap.key.empty() && gap.location == location && key != "pair"));
        });
        if (!isDuplicate)
            m_gaps.push_back({.reason = Gap::Reason::Unknown,
                .aspect = aspect,
                .location = location,
                .text = std::move(text),
                .key = key});
    }

    void collectReleaseGaps()
    {
        if (m_view.deployment().isRunning)
            return;
        const std::string emptyText;
        const ServerFileValidator loader(m_server, emptyText);
        const auto& version = m_server.version;
        const bool isReleaseKnown = version && (m_server.image.empty() || releaseOf(m_server));
        if (!isReleaseKnown)
            addGap(ServerAspect::Release, {}, m_server.location,
                releaseOf(m_server) ? I18n::tr("The image has no fixed release. HA Lab takes it for the newest one.")
                                    : I18n::tr("The release is not known."));
        else if (isLegacyRelease(m_server) || loader.mayBeNewer())
            addGap(ServerAspect::Release, {}, m_server.location,
                formatText(I18n::tr("HA Lab does not know %1."), {releaseName(m_server)}));
        else if (!releaseName(m_server).ends_with(" " + loader.primaryReleaseText()))
            addGap(ServerAspect::Release, "loader", m_server.location,
                formatText(I18n::tr("HA Lab reads the files of %1 as release %2 does."),
                    {releaseName(m_server), loader.primaryReleaseText()}));
    }

    void collectInfrastructureGaps()
    {
        // A running deployment reports this once for all servers.
        if (m_server.storage.outlivesServer == Tristate::Unknown && !m_view.deployment().isRunning)
            addGap(ServerAspect::Storage, {}, m_server.location, I18n::tr("It is not known where the data is kept."));
        const SourceValue* web = m_server.flag("web.config.file");
        if (web != nullptr && web->originIfKnown == ValueOrigin::Read && !web->value.empty() &&
            !m_view.deployment().isRunning)
            addGap(ServerAspect::Other, {}, web->location,
                I18n::tr(
                    "HA Lab does not check whether all others have the passwords and certificates for this server."));
        const WorkloadResource* resource = m_view.resourceOf(m_server);
        if (resource != nullptr && resource->isKubernetes && resource->replicas.value_or(1) > 1 &&
            (resource->antiAffinity == WorkloadResource::AntiAffinity::Unknown ||
                resource->mayBeDrainedTogether == Tristate::Unknown))
            addGap(ServerAspect::Placement, {}, resource->location,
                I18n::tr("It is not known whether the pods are kept apart and protected from eviction."));
    }

    void collectPeerGaps()
    {
        const auto& groups = m_view.groups();
        if (m_view.groupOf(m_server).servers.size() == 1 &&
            std::ranges::count(groups, m_server.kind, &ReplicaGroup::kind) > 1)
            addGap(ServerAspect::Replicas, "pair", m_server.location,
                I18n::tr("No other server was taken for its replica, so it was compared with none."));
        for (const SourceValue* peer : m_server.flagsNamed("cluster.peer"))
            if (peer->known && !m_view.resolveAddress(m_server, *peer, ServerKind::Alertmanager).isKnown)
                addGap(ServerAspect::Flags, "cluster.peer", peer->location, unknownAddressText(*peer));
    }

    static std::string unknownAddressText(const SourceValue& address)
    {
        return formatText(
            I18n::tr("It is not known which server answers at %1."), {parseHostAndPort(address.value).host});
    }

    void collectAlertingGaps(const PrometheusSetup& setup)
    {
        const std::string relabelling = I18n::tr("A rule in alert_relabel_configs is not understood.");
        if (!setup.isAlertRelabellingKnown)
            addGap(ServerAspect::Configuration, "alert_relabel_configs", setup.location, relabelling);
        if (!externalLabelsOf(m_server))
            addGap(ServerAspect::Environment, "external_labels", setup.location,
                I18n::tr("The value of an external label is not known."));
        for (const AlertmanagerTargets& entry : setup.alertmanagers) {
            if (!entry.isAlertRelabellingKnown)
                addGap(ServerAspect::Configuration, "alert_relabel_configs", entry.location, relabelling);
            const auto& targets = entry.targets;
            if (entry.relabelsTargets || targets.discoveryKeys.size() > (targets.dnsTargets.empty() ? 0U : 1U))
                addGap(ServerAspect::Configuration, "alertmanagers", entry.location,
                    I18n::tr("Service discovery or relabelling decides which Alertmanagers get the alerts."));
            for (const auto* list : {&targets.staticTargets, &targets.dnsTargets})
                for (const SourceValue& target : *list)
                    if (!m_view.resolveAddress(m_server, target, ServerKind::Alertmanager).isKnown)
                        addGap(
                            ServerAspect::Configuration, "alertmanagers", target.location, unknownAddressText(target));
        }
    }

    void collectJobAndRuleGaps(const PrometheusSetup& setup)
    {
        for (const ScrapeJob& job : setup.jobs)
            if (!job.targets.discoveryKeys.empty())
                addGap(ServerAspect::Jobs, "targets", job.location,
                    I18n::tr("Service discovery decides which targets are scraped."));
        for (const AlertRule& alert : setup.alerts)
            if (m_view.expressionOf(alert) == nullptr)
                addGap(ServerAspect::Rules, "expr", alert.expression.location,
                    formatText(I18n::tr("The expression of %1 is not understood."), {alert.name.value}));
    }

    void collectRouteGaps(const DeployedRoute& route)
    {
        if (!route.areMatchersKnown)
            addGap(ServerAspect::Configuration, "matchers", route.location,
                I18n::tr("The matchers of a route are not understood."));
        for (const DeployedRoute& child : route.routes)
            collectRouteGaps(child);
    }

    const DeploymentView& m_view;
    const DeployedServer& m_server;
    std::vector<Gap> m_gaps;
};

/// The servers that share one Gap (an unknown or assumed fact), and their kinds.
struct ServersWithGap {
    std::vector<std::string> servers;
    std::set<ServerKind> kinds;
};

} // namespace

CheckCoverage coverageOf(const DeploymentInput& input)
{
    const DeploymentView view(input);
    CheckCoverage out;
    std::map<Gap, ServersWithGap> serversByGap;
    for (const Gap& gap : input.deployment.gaps)
        serversByGap[gap].kinds.insert(ServerKind::Other);
    for (const ReplicaGroup& group : view.groups()) {
        out.groups.push_back({.kind = group.kind, .servers = {}});
        for (const DeployedServer* server : group.servers) {
            out.groups.back().servers.push_back(server->name);
            for (const Gap& gap : ServerGapCollector(view, *server).collect()) {
                serversByGap[gap].servers.push_back(server->name);
                serversByGap[gap].kinds.insert(server->kind);
            }
        }
    }
    for (const auto& entry : serversByGap) {
        const Gap& gap = entry.first;
        CheckCoverage::UncheckedGap unchecked{.listed = {.gap = gap, .servers = entry.second.servers}, .rules = {}};
        for (const LintRule& rule : rules())
            if ((rule.check != nullptr || input.deployment.isRunning) &&
                std::ranges::any_of(
                    entry.second.kinds, [&](ServerKind kind) { return isRuleAffectedByGap(rule, kind, gap); }))
                unchecked.rules.emplace_back(rule.id);
        // The value of a flag that no rule uses cannot change the result.
        if (gap.key.empty() || gap.aspect == ServerAspect::Other || !unchecked.rules.empty())
            out.gaps.push_back(std::move(unchecked));
    }
    std::ranges::stable_sort(
        out.gaps, [](const auto& a, const auto& b) { return a.listed.gap.location < b.listed.gap.location; });
    return out;
}

std::vector<std::string> describeCheckedGroups(const CheckCoverage& coverage)
{
    std::vector<std::string> out;
    for (const auto& group : coverage.groups)
        if (group.servers.size() > 1)
            out.push_back(
                formatText(group.kind == ServerKind::Prometheus ? I18n::tr("%1 were checked as replicas of each other.")
                                                                : I18n::tr("%1 were checked as one cluster."),
                    {joinWithAnd(group.servers)}));
    return out;
}

std::string describeIncompleteRules(const std::vector<std::string>& rules)
{
    std::string names;
    for (const std::string& rule : rules)
        names += (names.empty() ? "" : ", ") + rule;
    return names.empty() ? names : formatText(I18n::tr("Rules that could not be applied in full: %1."), {names});
}

} // namespace halab::deploy::lint
