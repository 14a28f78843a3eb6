// Where pods may end up. Only what the scheduler must obey counts: a preference is no guarantee. Within that, pods
// stand as close together as they can, since that is the case to survive.

#include "deploy/sources/kubernetes/site.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <limits>

namespace halab::deploy::kubernetes {

namespace scheduling {

constexpr std::array<std::string_view, 1> hostKeys{"kubernetes.io/hostname"};
constexpr std::array<std::string_view, 2> zoneKeys{
    "topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"};
constexpr std::string_view required = "requiredDuringSchedulingIgnoredDuringExecution";
constexpr int usualZones = 3; ///< of a cluster that spreads pods, and does not say over how many
constexpr int enough = std::numeric_limits<int>::max();

/// What two pods cannot have in common. Another rack or region is another machine, too.
enum class Between { Nothing, Machines, Zones };

struct Pod {
    const Pods* of;
    std::size_t number;
    std::vector<std::size_t> servers; ///< its containers
    std::string pinnedMachine, pinnedZone;
    bool needsZone = false;
    std::string machine = {}, zone = {};
};

/// The one value that a label of its node must have; empty where several will do.
template <class Keys> std::string pinnedTo(const yaml::Node* spec, const Keys& keys)
{
    std::string out;
    const auto& terms =
        itemsOf(memberOf(memberOf(memberAt(spec, "affinity.nodeAffinity"), required), "nodeSelectorTerms"));
    for (const std::string_view key : keys) {
        for (const auto& one : itemsOf(terms.size() == 1 ? memberOf(terms.data(), "matchExpressions") : nullptr))
            if (const auto& values = itemsOf(memberOf(&one, "values"));
                memberText(&one, "key") == key && memberText(&one, "operator") == "In" && values.size() == 1)
                out = values.front().scalar;
        if (const auto* value = memberOf(memberOf(spec, "nodeSelector"), key))
            out = value->scalar;
    }
    return isTemplate(out) ? std::string() : out;
}

class Scheduler {
public:
    explicit Scheduler(Site& site)
        : m_site(site)
    {
        for (const Pods& pods : site.pods)
            for (std::size_t i = 0; pods.hasResource && i < pods.servers.size(); ++i)
                add(pods, i);
        m_between.assign(m_pods.size(), std::vector(m_pods.size(), Between::Nothing));
        for (std::size_t i = 0; i < m_pods.size(); ++i)
            readRules(i);
    }

    void run()
    {
        for (std::size_t i = 0; i < m_pods.size(); ++i)
            place(i);
        for (std::size_t i = 0; i < m_pods.size(); ++i)
            for (const std::size_t server : m_pods[i].servers)
                m_site.deployment.servers[server].placement = {.machine = m_pods[i].machine,
                    .zone = m_pods[i].zone,
                    .by = m_pods[i].pinnedMachine.empty() ? Placement::By::Scheduler : Placement::By::Files,
                    .isZoneAssumed = m_pods[i].zone != m_pods[i].pinnedZone,
                    .mayShare = mayShare(i, m_site.deployment.servers[server].kind)};
    }

private:
    void add(const Pods& pods, std::size_t number)
    {
        const auto same = std::ranges::find_if(
            m_pods, [&](const Pod& one) { return one.of->spec == pods.spec && one.number == number; });
        if (same != m_pods.end() && pods.spec != nullptr)
            return same->servers.push_back(pods.servers[number]);
        const std::string named = memberText(pods.spec, "nodeName");
        m_pods.push_back({.of = &pods,
            .number = number,
            .servers = {pods.servers[number]},
            .pinnedMachine = named.empty() || isTemplate(named) ? pinnedTo(pods.spec, hostKeys) : named,
            .pinnedZone = pinnedTo(pods.spec, zoneKeys)});
        m_pods.back().zone = m_pods.back().pinnedZone;
    }

    void separate(std::size_t a, std::size_t b, Between what)
    {
        if (a == b)
            return;
        m_between[a][b] = m_between[b][a] = std::max(m_between[a][b], what);
        if (what == Between::Zones)
            m_pods[a].needsZone = m_pods[b].needsZone = true;
    }

    static Between levelOf(const yaml::Node& term)
    {
        const bool isZone = std::ranges::find(zoneKeys, memberText(&term, "topologyKey")) != zoneKeys.end();
        return isZone ? Between::Zones : Between::Machines;
    }

    std::vector<std::size_t> selectedBy(const yaml::Node& term, const Pod& pod) const
    {
        std::vector<std::size_t> out;
        for (std::size_t i = 0; i < m_pods.size(); ++i)
            if (mayBeSameNamespace(m_pods[i].of->nameSpace, pod.of->nameSpace) &&
                selects(term.find("labelSelector"), m_pods[i].of->labels) == Answer::Yes)
                out.push_back(i);
        return out;
    }

    /// Each domain takes `maxSkew` pods before the next one has to get any.
    void spread(std::size_t pod, const yaml::Node& term)
    {
        const std::string otherwise = memberText(&term, "whenUnsatisfiable");
        const auto skew = memberOf(&term, "maxSkew") == nullptr ? 1 : numberOf(memberOf(&term, "maxSkew"));
        const auto all = selectedBy(term, m_pods[pod]);
        const auto own = std::ranges::find(all, pod);
        if ((!otherwise.empty() && otherwise != "DoNotSchedule") || skew.value_or(0) < 1 || own == all.end())
            return;
        const Between level = levelOf(term);
        const int least = numberOf(memberOf(&term, "minDomains")).value_or(0);
        const int domains = least > 1 ? least : level == Between::Zones ? usualZones : enough;
        for (auto other = all.begin(); other != all.end(); ++other)
            if ((own - all.begin()) / *skew % domains != (other - all.begin()) / *skew % domains)
                separate(pod, *other, level);
    }

    void readRules(std::size_t i)
    {
        const Pods& pods = *m_pods[i].of;
        const bool isOnceANode =
            pods.takesPortsOfItsNode || m_site.deployment.resources[pods.resource].name.starts_with("daemonset/");
        for (std::size_t k = 0; isOnceANode && k < m_pods.size(); ++k)
            if (m_pods[k].of == &pods)
                separate(i, k, Between::Machines);
        for (const auto& term : itemsOf(memberOf(memberAt(pods.spec, "affinity.podAntiAffinity"), required)))
            for (const std::size_t other : selectedBy(term, m_pods[i]))
                separate(i, other, levelOf(term));
        for (const auto& term : itemsOf(memberOf(pods.spec, "topologySpreadConstraints")))
            spread(i, term);
    }

    /// Whether no pod that is there has to be kept so far from this one.
    bool fits(std::size_t pod, std::string Pod::*where, const std::string& name, Between what) const
    {
        for (std::size_t k = 0; k < m_pods.size(); ++k)
            if (m_pods[k].*where == name && m_between[pod][k] >= what)
                return false;
        return true;
    }

    void place(std::size_t i)
    {
        constexpr int letters = 26;
        Pod& pod = m_pods[i];
        for (int n = 0; pod.needsZone && pod.zone.empty(); ++n) {
            const auto name = "zone-" + (n < letters ? std::string(1, char('a' + n)) : std::to_string(n + 1));
            if (fits(i, &Pod::zone, name, Between::Zones))
                pod.zone = name;
        }
        pod.machine = pod.pinnedMachine;
        for (int n = 1; pod.machine.empty(); ++n) {
            const auto name = "node-" + std::to_string(n);
            const bool isOther = std::ranges::any_of(m_pods, [&](const Pod& one) {
                return one.pinnedMachine == name || (one.machine == name && one.zone != pod.zone);
            });
            if (!isOther && fits(i, &Pod::machine, name, Between::Machines))
                pod.machine = name;
        }
    }

    bool mayShare(std::size_t i, Kind kind) const
    {
        const auto isOfKind = [&](std::size_t server) { return m_site.deployment.servers[server].kind == kind; };
        for (std::size_t k = 0; k < m_pods.size(); ++k) {
            const Pod &a = m_pods[i], &b = m_pods[k];
            const bool isSaid = (!a.pinnedMachine.empty() && !b.pinnedMachine.empty()) ||
                (!a.pinnedZone.empty() && !b.pinnedZone.empty() && a.pinnedZone != b.pinnedZone);
            if (k != i && !isSaid && m_between[i][k] == Between::Nothing && std::ranges::any_of(b.servers, isOfKind))
                return true;
        }
        return false;
    }

    Site& m_site;
    std::vector<Pod> m_pods;
    std::vector<std::vector<Between>> m_between;
};

} // namespace scheduling

void placePods(Site& site)
{
    constexpr std::size_t serversMax = 200; // each is compared with all others; more have no machine
    std::size_t count = 0;
    for (const Pods& pods : site.pods)
        count += pods.hasResource ? pods.servers.size() : 0;
    if (count <= serversMax)
        scheduling::Scheduler(site).run();
}

} // namespace halab::deploy::kubernetes
