#include "check/coverage.h"

#include "base/words.h"
#include "check/loaders.h"
#include "check/needs.h"
#include "check/releases.h"
#include "check/server_facts.h"

#include <algorithm>
#include <map>
#include <set>

namespace halab::deploy::lint {

namespace coverage {

/// Collects the gaps of one server: facts that rules need but that the deployment model lacks. The rules report nothing
/// in those cases.
class OpenQuestions {
public:
    OpenQuestions(const View& view, const Server& server)
        : m_view(view)
        , m_server(server)
        , m_gaps(gapsOf(view.deployment(), server))
    {
    }

    std::vector<Gap> gaps() &&
    {
        askRelease();
        askSurroundings();
        askOthers();
        if (m_server.prometheus) {
            askAlerting(*m_server.prometheus);
            askWork(*m_server.prometheus);
        }
        if (m_server.alertmanager)
            askRoute(m_server.alertmanager->route);
        return std::move(m_gaps);
    }

private:
    /// Adds a gap, unless its aspect already has one with this key, or one without a key at this location.
    void add(Aspect aspect, const std::string& key, const Place& place, std::string text)
    {
        const bool isSaid = std::ranges::any_of(m_gaps, [&](const Gap& gap) {
            return gap.aspect == aspect &&
                ((gap.key == key && aspect != Aspect::Other) ||
                    (gap.key.empty() && gap.place == place && key != "pair"));
        });
        if (!isSaid)
            m_gaps.push_back(
                {.why = Gap::Why::Unknown, .aspect = aspect, .place = place, .text = std::move(text), .key = key});
    }

    void askRelease()
    {
        if (m_view.deployment().isRunning)
            return;
        const std::string none;
        const Loader loader(m_server, none);
        const auto& version = m_server.version;
        const bool isTold = version && (m_server.image.empty() || releaseOf(m_server));
        if (!isTold)
            add(Aspect::Release, {}, m_server.place,
                releaseOf(m_server) ? Words::tr("The image has no fixed release. HA Lab takes it for the newest one.")
                                    : Words::tr("The release is not known."));
        else if (isAncient(m_server) || loader.mayBeNewer())
            add(Aspect::Release, {}, m_server.place,
                filled(Words::tr("HA Lab does not know %1."), {releaseName(m_server)}));
        else if (!releaseName(m_server).ends_with(" " + loader.speaker()))
            add(Aspect::Release, "loader", m_server.place,
                filled(Words::tr("HA Lab reads the files of %1 as release %2 does."),
                    {releaseName(m_server), loader.speaker()}));
    }

    void askSurroundings()
    {
        // A running deployment reports this once for all servers.
        if (m_server.data.outlivesServer == Answer::Unknown && !m_view.deployment().isRunning)
            add(Aspect::Storage, {}, m_server.place, Words::tr("It is not known where the data is kept."));
        const Text* web = m_server.flag("web.config.file");
        if (web != nullptr && web->from == Origin::Read && !web->value.empty() && !m_view.deployment().isRunning)
            add(Aspect::Other, {}, web->place,
                Words::tr("HA Lab does not check whether others have the passwords and certificates for this server."));
        const Resource* resource = m_view.resourceOf(m_server);
        if (resource != nullptr && resource->isKubernetes && resource->replicas.value_or(1) > 1 &&
            (resource->areKeptApart == Resource::Apart::Unknown || resource->mayBeDrainedTogether == Answer::Unknown))
            add(Aspect::Placement, {}, resource->place,
                Words::tr("It is not known whether the pods are kept apart and protected from eviction."));
    }

    void askOthers()
    {
        const auto& groups = m_view.groups();
        if (m_view.groupOf(m_server).servers.size() == 1 && std::ranges::count(groups, m_server.kind, &Group::kind) > 1)
            add(Aspect::Replicas, "pair", m_server.place,
                Words::tr("No other server was taken for its replica, so it was compared with none."));
        for (const Text* peer : m_server.flagsNamed("cluster.peer"))
            if (peer->known && !m_view.reach(m_server, *peer, Kind::Alertmanager).isKnown)
                add(Aspect::Flags, "cluster.peer", peer->place, unknownAddress(*peer));
    }

    static std::string unknownAddress(const Text& address)
    {
        return filled(Words::tr("It is not known which server answers at %1."), {hostAndPort(address.value).host});
    }

    void askAlerting(const PrometheusSetup& setup)
    {
        const std::string relabelling = Words::tr("A rule in alert_relabel_configs is not understood.");
        if (!setup.isAlertRelabellingKnown)
            add(Aspect::Configuration, "alert_relabel_configs", setup.place, relabelling);
        if (!externalLabelsOf(m_server))
            add(Aspect::Environment, "external_labels", setup.place,
                Words::tr("The value of an external label is not known."));
        for (const AlertmanagerTargets& entry : setup.alertmanagers) {
            if (!entry.isAlertRelabellingKnown)
                add(Aspect::Configuration, "alert_relabel_configs", entry.place, relabelling);
            const auto& targets = entry.targets;
            if (entry.relabels || targets.discovered.size() > (targets.lookedUp.empty() ? 0U : 1U))
                add(Aspect::Configuration, "alertmanagers", entry.place,
                    Words::tr("Service discovery or relabelling decides which Alertmanagers get the alerts."));
            for (const auto* list : {&targets.fixed, &targets.lookedUp})
                for (const Text& target : *list)
                    if (!m_view.reach(m_server, target, Kind::Alertmanager).isKnown)
                        add(Aspect::Configuration, "alertmanagers", target.place, unknownAddress(target));
        }
    }

    void askWork(const PrometheusSetup& setup)
    {
        for (const ScrapeJob& job : setup.jobs)
            if (!job.targets.discovered.empty())
                add(Aspect::Jobs, "targets", job.place,
                    Words::tr("Service discovery decides which targets are scraped."));
        for (const AlertRule& alert : setup.alerts)
            if (m_view.expressionOf(alert) == nullptr)
                add(Aspect::Rules, "expr", alert.expression.place,
                    filled(Words::tr("The expression of %1 is not understood."), {alert.name.value}));
    }

    void askRoute(const Route& route)
    {
        if (!route.areMatchersKnown)
            add(Aspect::Configuration, "matchers", route.place,
                Words::tr("The matchers of a route are not understood."));
        for (const Route& below : route.routes)
            askRoute(below);
    }

    const View& m_view;
    const Server& m_server;
    std::vector<Gap> m_gaps;
};

/// The servers that have a gap, and their kinds.
struct Having {
    std::vector<std::string> servers;
    std::set<Kind> kinds;
};

} // namespace coverage

Coverage coverageOf(const Reading& reading)
{
    const View view(reading);
    Coverage out;
    std::map<Gap, coverage::Having> all;
    for (const Gap& gap : reading.deployment.gaps)
        all[gap].kinds.insert(Kind::Other);
    for (const Group& group : view.groups()) {
        out.groups.push_back({.kind = group.kind, .servers = {}});
        for (const Server* server : group.servers) {
            out.groups.back().servers.push_back(server->name);
            for (const Gap& gap : coverage::OpenQuestions(view, *server).gaps()) {
                all[gap].servers.push_back(server->name);
                all[gap].kinds.insert(server->kind);
            }
        }
    }
    for (const auto& entry : all) {
        const Gap& gap = entry.first;
        Coverage::Unchecked one{.listed = {.gap = gap, .servers = entry.second.servers}, .rules = {}};
        for (const Rule& rule : rules())
            if ((rule.look != nullptr || reading.deployment.isRunning) &&
                std::ranges::any_of(entry.second.kinds, [&](Kind kind) { return isHindered(rule, kind, gap); }))
                one.rules.emplace_back(rule.id);
        // The value of a flag that no rule uses cannot change the result.
        if (gap.key.empty() || !one.rules.empty())
            out.gaps.push_back(std::move(one));
    }
    std::ranges::stable_sort(
        out.gaps, [](const auto& a, const auto& b) { return a.listed.gap.place < b.listed.gap.place; });
    return out;
}

std::vector<std::string> groupSentences(const Coverage& coverage)
{
    std::vector<std::string> out;
    for (const auto& group : coverage.groups)
        if (group.servers.size() > 1)
            out.push_back(
                filled(group.kind == Kind::Prometheus ? Words::tr("%1 were checked as replicas of each other.")
                                                      : Words::tr("%1 were checked as one cluster."),
                    {spokenList(group.servers)}));
    return out;
}

std::string rulesSentence(const std::vector<std::string>& rules)
{
    std::string names;
    for (const std::string& rule : rules)
        names += (names.empty() ? "" : ", ") + rule;
    return names.empty() ? names : filled(Words::tr("Rules that could not be applied in full: %1."), {names});
}

} // namespace halab::deploy::lint
