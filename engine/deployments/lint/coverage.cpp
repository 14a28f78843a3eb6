#include "lint/coverage.h"

#include "base/i18n.h"
#include "base/text.h"
#include "lint/files/loaders.h"
#include "lint/files/unchecked_settings.h"
#include "lint/network/service_addresses.h"
#include "lint/releases.h"
#include "lint/server_facts.h"
#include "lint/uncertainty.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

namespace halab::lint {

namespace {

/// Collects the facts about one server that lint rules need but that are unknown. Each is recorded as a Gap. A lint
/// rule that lacks a fact reports no finding about it.
class ServerGapCollector {
public:
    ServerGapCollector(const DeploymentView& view, const deploy::DeployedServer& server)
        : m_view(view)
        , m_server(server)
        , m_gaps(deploy::gapsOf(view.deployment(), server))
    {
    }

    std::vector<deploy::Gap> collect() &&
    {
        collectReleaseGaps();
        collectInfrastructureGaps();
        collectPeerGaps();
        std::ranges::move(findUnconfirmedPorts(m_view.addresses(), m_server), std::back_inserter(m_gaps));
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
    void addGap(deploy::ServerAspect aspect, const std::string& key, const SourceLocation& location, std::string text)
    {
        const bool isDuplicate = std::ranges::any_of(m_gaps, [&](const deploy::Gap& gap) {
            return gap.aspect == aspect &&
                ((gap.key == key && aspect != deploy::ServerAspect::Other) ||
                    (gap.key.empty() && gap.location == location && key != "pair"));
        });
        if (!isDuplicate)
            m_gaps.push_back({.reason = deploy::Gap::Reason::Unknown,
                .aspect = aspect,
                .location = location,
                .text = std::move(text),
                .key = key});
    }

    void collectReleaseGaps()
    {
        if (m_view.deployment().isRunning)
            return;
        const std::vector<FileRejection> none; // loading the files is expensive
        const auto unchecked =
            findUncheckedSettings(m_server, findNewerRelease(m_server) ? m_view.fileRejections() : none);
        m_gaps.append_range(unchecked);
        const std::string emptyText;
        const ServerFileValidator loader(m_server, emptyText);
        const auto& version = m_server.version;
        const bool isReleaseKnown = version && (m_server.image.empty() || releaseOf(m_server));
        if (!isReleaseKnown)
            addGap(deploy::ServerAspect::Release, {}, m_server.location,
                releaseOf(m_server) ? I18n::tr("The image has no fixed release. HA Lab takes it for the newest one.")
                                    : I18n::tr("The release is not known."));
        else if (isLegacyRelease(m_server) || loader.mayBeNewer())
            addGap(deploy::ServerAspect::Release, {}, m_server.location,
                formatText(I18n::tr("HA Lab does not know %1."), {releaseName(m_server)}) +
                    (unchecked.empty() ? "" : " " + summarizeUncheckedSettings(unchecked)));
        else if (!releaseName(m_server).ends_with(" " + loader.primaryReleaseText()))
            addGap(deploy::ServerAspect::Release, "loader", m_server.location,
                formatText(I18n::tr("HA Lab reads the files of %1 as release %2 does."),
                    {releaseName(m_server), loader.primaryReleaseText()}));
    }

    void collectInfrastructureGaps()
    {
        // A running deployment reports this once for all servers.
        if (m_server.storage.outlivesServer == deploy::Tristate::Unknown && !m_view.deployment().isRunning)
            addGap(deploy::ServerAspect::Storage, {}, m_server.location,
                I18n::tr("It is not known where the data is kept."));
        const deploy::SourceValue* web = m_server.flag("web.config.file");
        if (web != nullptr && web->originIfKnown == deploy::ValueOrigin::Read && !web->value.empty() &&
            !m_view.deployment().isRunning)
            addGap(deploy::ServerAspect::Other, {}, web->location,
                I18n::tr(
                    "HA Lab does not check whether all others have the passwords and certificates for this server."));
        const deploy::WorkloadResource* resource = m_view.resourceOf(m_server);
        if (resource != nullptr && resource->isKubernetes && resource->replicas.value_or(1) > 1 &&
            (resource->antiAffinity == deploy::WorkloadResource::AntiAffinity::Unknown ||
                resource->mayBeDrainedTogether == deploy::Tristate::Unknown))
            addGap(deploy::ServerAspect::Placement, {}, resource->location,
                I18n::tr("It is not known whether the pods are kept apart and protected from eviction."));
    }

    void collectPeerGaps()
    {
        const auto& groups = m_view.groups();
        if (m_view.groupOf(m_server).servers.size() == 1 &&
            std::ranges::count(groups, m_server.kind, &ReplicaGroup::kind) > 1)
            addGap(deploy::ServerAspect::Replicas, "pair", m_server.location,
                I18n::tr("No other server was taken for its replica, so it was compared with none."));
        for (const deploy::SourceValue* peer : m_server.flagsNamed("cluster.peer"))
            if (peer->known && isUnknown(*peer))
                addGap(deploy::ServerAspect::Flags, "cluster.peer", peer->location, unknownAddressText(*peer));
    }

    bool isUnknown(const deploy::SourceValue& address) const
    {
        const ResolvedAddress resolved = m_view.resolveAddress(m_server, address, deploy::ServerKind::Alertmanager);
        return m_view.deployment().isRunning ? !resolved.isKnown : resolved.reach == AddressReach::Unknown;
    }

    static std::string unknownAddressText(const deploy::SourceValue& address)
    {
        return formatText(
            I18n::tr("It is not known which server answers at %1."), {parseHostAndPort(address.value).host});
    }

    void collectAlertingGaps(const deploy::PrometheusSetup& setup)
    {
        const std::string relabelling = I18n::tr("A rule in alert_relabel_configs is not understood.");
        if (!setup.isAlertRelabellingKnown)
            addGap(deploy::ServerAspect::Configuration, "alert_relabel_configs", setup.location, relabelling);
        if (!externalLabelsOf(m_server))
            addGap(deploy::ServerAspect::Environment, "external_labels", setup.location,
                I18n::tr("The value of an external label is not known."));
        for (const deploy::AlertmanagerTargets& entry : setup.alertmanagers) {
            if (!entry.isAlertRelabellingKnown)
                addGap(deploy::ServerAspect::Configuration, "alert_relabel_configs", entry.location, relabelling);
            const auto& targets = entry.targets;
            if (entry.relabelsTargets || targets.discoveryKeys.size() > (targets.dnsTargets.empty() ? 0U : 1U))
                addGap(deploy::ServerAspect::Configuration, "alertmanagers", entry.location,
                    I18n::tr("Service discovery or relabelling decides which Alertmanagers get the alerts."));
            for (const auto* list : {&targets.staticTargets, &targets.dnsTargets})
                for (const deploy::SourceValue& target : *list)
                    if (isUnknown(target))
                        addGap(deploy::ServerAspect::Configuration, "alertmanagers", target.location,
                            unknownAddressText(target));
        }
    }

    void collectJobAndRuleGaps(const deploy::PrometheusSetup& setup)
    {
        for (const deploy::ScrapeJob& job : setup.jobs)
            if (!job.targets.discoveryKeys.empty())
                addGap(deploy::ServerAspect::Jobs, "targets", job.location,
                    I18n::tr("Service discovery decides which targets are scraped."));
        for (const deploy::AlertRule& alert : setup.alerts)
            if (m_view.expressionOf(alert) == nullptr)
                addGap(deploy::ServerAspect::Rules, "expr", alert.expression.location,
                    formatText(I18n::tr("The expression of %1 is not understood."), {alert.name.value}));
    }

    void collectRouteGaps(const deploy::DeployedRoute& route)
    {
        if (!route.areMatchersKnown)
            addGap(deploy::ServerAspect::Configuration, "matchers", route.location,
                I18n::tr("The matchers of a route are not understood."));
        for (const deploy::DeployedRoute& child : route.routes)
            collectRouteGaps(child);
    }

    const DeploymentView& m_view;
    const deploy::DeployedServer& m_server;
    std::vector<deploy::Gap> m_gaps;
};

/// The servers that share one Gap (an unknown or assumed fact), and their kinds.
struct ServersWithGap {
    std::vector<std::string> servers;
    std::set<deploy::ServerKind> kinds;
};

} // namespace

CheckCoverage coverageOf(const deploy::DeploymentInput& input)
{
    const DeploymentView view(input);
    CheckCoverage out;
    out.brokenFiles = input.errors;
    std::map<deploy::Gap, ServersWithGap> serversByGap;
    for (const deploy::Gap& gap : input.deployment.gaps)
        serversByGap[gap].kinds.insert(deploy::ServerKind::Other);
    for (const ReplicaGroup& group : view.groups()) {
        out.groups.push_back({.kind = group.kind, .servers = {}});
        for (const deploy::DeployedServer* server : group.servers) {
            out.groups.back().servers.push_back(server->name);
            for (const deploy::Gap& gap : ServerGapCollector(view, *server).collect()) {
                serversByGap[gap].servers.push_back(server->name);
                serversByGap[gap].kinds.insert(server->kind);
            }
        }
    }
    for (const auto& entry : serversByGap) {
        const deploy::Gap& gap = entry.first;
        CheckCoverage::UncheckedGap unchecked{.listed = {.gap = gap, .servers = entry.second.servers}, .rules = {}};
        for (const LintRule& rule : rules())
            if ((rule.check != nullptr || input.deployment.isRunning) &&
                std::ranges::any_of(
                    entry.second.kinds, [&](deploy::ServerKind kind) { return isRuleAffectedByGap(rule, kind, gap); }))
                unchecked.rules.emplace_back(rule.id);
        // The value of a flag that no rule uses cannot change the result.
        if (gap.key.empty() || gap.aspect == deploy::ServerAspect::Other || !unchecked.rules.empty())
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
            out.push_back(formatText(group.kind == deploy::ServerKind::Prometheus
                    ? I18n::tr("%1 were checked as replicas of each other.")
                    : I18n::tr("%1 were checked as one cluster."),
                {joinWithAnd(group.servers)}));
    return out;
}

std::string describeIncompleteRules(const std::vector<std::string>& rules)
{
    return rules.empty() ? std::string()
                         : formatText(I18n::tr("Rules that could not be applied in full: %1."), {joined(rules)});
}

} // namespace halab::lint
