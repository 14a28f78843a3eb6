#include "check/rule_requirements.h"

#include "base/i18n.h"

#include <algorithm>
#include <map>

namespace halab::deploy::lint {

namespace {

/// A part of a server's setup, such as its flags, that must be known before a lint rule can be applied.
struct RuleRequirement {
    /// The kind of server that the requirement applies to. `Other` means both Prometheus and Alertmanager.
    ServerKind kind;
    ServerAspect aspect;
    std::string_view keys = {}; ///< Space-separated names of the individual settings that the rule reads. See Gap::key.
    /// True if the rule needs `aspect` (a category of facts about a server) to have been read completely. A rule that
    /// reports something as missing is unreliable otherwise.
    bool mustBeComplete = false;
};

constexpr RuleRequirement needsPrometheus(ServerAspect aspect, std::string_view keys = {})
{
    return {ServerKind::Prometheus, aspect, keys};
}
constexpr RuleRequirement needsAlertmanager(ServerAspect aspect, std::string_view keys = {})
{
    return {ServerKind::Alertmanager, aspect, keys};
}
constexpr RuleRequirement needsBoth(ServerAspect aspect, std::string_view keys = {})
{
    return {ServerKind::Other, aspect, keys};
}
/// Returns a copy of `requirement` with `mustBeComplete` set. Use it for a lint rule that reports something as missing,
/// which is reliable only if the input was read completely.
constexpr RuleRequirement complete(RuleRequirement requirement)
{
    return {requirement.kind, requirement.aspect, requirement.keys, true};
}

const std::map<std::string_view, std::vector<RuleRequirement>>& requirementsByRule()
{
    using enum ServerAspect;
    constexpr RuleRequirement pair = needsPrometheus(Replicas, "pair"), cluster = needsAlertmanager(Replicas, "pair");
    constexpr RuleRequirement prometheusYml = needsPrometheus(Configuration),
                              alertmanagerYml = needsAlertmanager(Configuration);
    constexpr RuleRequirement alerting = needsPrometheus(Configuration, "alertmanagers");
    constexpr RuleRequirement rules = needsPrometheus(Rules), expressions = needsPrometheus(Rules, "expr");
    constexpr RuleRequirement jobs = needsPrometheus(Jobs), targets = needsPrometheus(Jobs, "targets");
    constexpr RuleRequirement variables = needsPrometheus(Environment, "external_labels");
    constexpr RuleRequirement network = needsAlertmanager(Network);
    constexpr RuleRequirement peers = needsAlertmanager(Flags, "cluster.peer cluster.listen-address");
    constexpr RuleRequirement advertised = needsAlertmanager(Flags, "cluster.advertise-address cluster.listen-address");
    constexpr std::string_view path = "web.route-prefix web.external-url";
    static const std::map<std::string_view, std::vector<RuleRequirement>> requirements{
        {"flag-refused", {needsBoth(Flags), needsBoth(Release)}},
        {"key-refused", {needsBoth(Configuration), needsBoth(Release, "loader"), rules}},
        {"file-refused", {needsBoth(Configuration), needsBoth(Release, "loader"), rules}},
        {"alert-api-refused", {alerting, needsBoth(Release)}},

        {"replica-label-in-alerts",
            {pair, complete(needsPrometheus(Configuration, "alert_relabel_configs")), variables}},
        {"same-external-labels", {pair, prometheusYml, variables}},
        {"replica-variable-unset", {prometheusYml, complete(variables)}},
        {"replica-variable-not-expanded",
            {prometheusYml, complete(needsPrometheus(Flags, "enable-feature")), needsPrometheus(Release)}},
        {"prometheus-servers-differ", {pair, complete(alerting), complete(rules), complete(jobs)}},
        {"nobody-watches", {prometheusYml, targets}},
        {"down-without-alert", {prometheusYml, jobs, expressions}},
        {"gone-target-not-down", {prometheusYml, jobs, expressions}},
        {"for-shorter-than-a-scrape", {prometheusYml, jobs, expressions}},
        {"alert-never-fires",
            {prometheusYml, complete(jobs), expressions, complete(needsPrometheus(Flags, "query.lookback-delta"))}},
        {"rule-not-loaded", {prometheusYml, rules}},
        {"value-in-label", {prometheusYml, rules}},
        {"rule-file-missing", {prometheusYml, rules}},
        {"no-dead-mans-switch", {prometheusYml, expressions}},
        {"dead-mans-switch-muted", {alerting, expressions, needsAlertmanager(Configuration, "matchers")}},
        {"scrape-path-wrong", {prometheusYml, complete(jobs), complete(needsBoth(Flags, path))}},

        {"alerts-through-load-balancer", {alerting, network, needsAlertmanager(Replicas)}},
        {"alertmanager-not-told",
            {complete(alerting), cluster, complete(network), needsPrometheus(State, "alertmanagers")}},
        {"gossip-port-as-target",
            {alerting, complete(needsAlertmanager(Flags, "web.listen-address cluster.listen-address"))}},
        {"path-prefix-missing", {complete(alerting), complete(needsAlertmanager(Flags, path))}},
        {"alertmanager-unknown",
            {alerting, complete(needsPrometheus(Network)), complete(needsAlertmanager(Flags, "web.listen-address"))}},

        {"cluster-not-connected", {cluster, complete(peers), complete(network), needsAlertmanager(State, "peers")}},
        {"gossip-half-open",
            {complete(needsAlertmanager(Flags, "cluster.listen-address")), complete(network),
                needsAlertmanager(State, "counters udp")}},
        {"cluster-switched-off", {cluster, needsAlertmanager(Flags, "cluster.listen-address")}},
        {"cluster-peer-once", {}},
        {"peer-not-resolvable", {peers, network}},
        {"advertise-address-missing", {complete(advertised), network}},
        {"advertise-address-is-a-name", {needsAlertmanager(Flags, "cluster.advertise-address")}},
        {"advertised-address-unreachable", {advertised, network}},
        {"cluster-without-a-label", {needsAlertmanager(Flags, "cluster.reconnect-timeout")}},
        {"cluster-labels-differ", {cluster, complete(needsAlertmanager(Flags, "cluster.label"))}},
        {"peer-names-equal", {cluster, needsAlertmanager(Flags, "cluster.peer-name")}},

        {"alertmanager-configs-differ", {cluster, complete(needsAlertmanager(Configuration, "matchers"))}},
        {"repeat-beyond-retention", {alertmanagerYml, needsAlertmanager(Flags, "data.retention")}},
        {"peer-timeout-too-short", {alertmanagerYml, needsAlertmanager(Flags, "cluster.peer-timeout")}},
        {"flush-before-last-in-line", {cluster, alertmanagerYml, needsAlertmanager(Flags, "cluster.peer-timeout")}},
        {"lab-receiver-left", {alertmanagerYml, complete(network)}},
        {"nobody-is-told", {needsAlertmanager(Configuration, "matchers")}},
        {"alerts-not-accepted", {alerting, network}},
        {"receiver-unreached", {rules, needsAlertmanager(Configuration, "matchers")}},
        {"always-inhibited", {rules, alertmanagerYml}},
        {"alert-muted", {rules, needsAlertmanager(Configuration, "matchers")}},
        {"always-dropped", {rules, needsPrometheus(Configuration, "alert_relabel_configs")}},
        {"template-undefined", {alertmanagerYml}},
        {"receiver-on-localhost", {alertmanagerYml, network}},
        {"series-not-scraped", {prometheusYml, jobs, expressions}},
        {"teams-webhooks-ended", {alertmanagerYml}},
        {"opsgenie-ends", {alertmanagerYml}},

        {"single", {needsBoth(Replicas)}},
        {"one-machine", {needsBoth(Placement)}},
        {"one-zone", {needsBoth(Placement)}},
        {"same-node", {needsBoth(Placement)}},
        {"drained-together", {needsBoth(Placement)}},
        {"budget-blocks-drains", {needsBoth(Placement)}},
        {"budget-refused", {needsBoth(Placement)}},
        {"pod-unschedulable", {needsBoth(Placement)}},
        {"queries-take-turns", {needsPrometheus(Network)}},
        {"shared-data-folder", {needsBoth(Storage)}},
        {"forgetful", {needsBoth(Storage)}},
        {"file-mounted-alone", {needsBoth(Storage)}},
        {"network-file-system", {needsPrometheus(Storage)}},
        {"operator-refuses-key", {alertmanagerYml}},
        {"namespace-matcher", {alertmanagerYml}},
        {"chart-ignores-it", {}},
        {"killed-while-replaying", {}},
        {"open-to-be-stopped", {needsPrometheus(Flags, "web.listen-address"), needsPrometheus(Network)}},

        // Rules for running servers only. The running module creates the gaps with these keys.
        {"cannot-be-asked", {}},
        {"server-named-twice", {needsPrometheus(State, "start")}},
        {"alertmanager-not-reached", {needsPrometheus(State, "counters alertmanagers")}},
        {"alerts-dropped", {needsPrometheus(State, "counters alertmanagers start")}},
        {"notifications-fail", {needsAlertmanager(State, "counters")}},
        {"receiver-fails", {needsAlertmanager(State, "counters attempts")}},
        {"everything-muted", {needsAlertmanager(State, "silences alerts"), rules}},
        {"targets-differ", {pair, prometheusYml, needsPrometheus(State, "targets")}},
        {"alert-on-one-alertmanager", {needsAlertmanager(State, "alerts")}},
        {"silences-differ", {needsAlertmanager(State, "silences")}},
        {"notification-logs-differ", {needsAlertmanager(State, "counters")}},
        {"heartbeat-lost", {needsAlertmanager(State, "alerts"), rules}},
        {"reload-failed", {needsPrometheus(State, "start"), needsAlertmanager(State, "counters")}},
        {"rule-fails", {rules}},
        {"cannot-save", {needsAlertmanager(State, "counters saves")}},
        {"releases-differ", {}},
        {"clocks-differ", {}},
    };
    return requirements;
}

bool wordListContains(std::string_view words, const std::string& word)
{
    return (" " + std::string(words) + " ").find(" " + word + " ") != std::string::npos;
}

/// Finds the requirements of the lint rule `rule` that `gap` (an unknown or assumed fact) leaves unmet. Returns true if
/// the predicate `test` is true for any of them. A rule without an entry in requirementsByRule() is assumed to need
/// every ServerAspect except Other.
template <class Test> bool anyUnmetRequirement(const LintRule& rule, ServerKind kind, const Gap& gap, Test test)
{
    const auto entry = requirementsByRule().find(rule.id);
    if (entry == requirementsByRule().end())
        return gap.aspect != ServerAspect::Other && test(complete(needsBoth(gap.aspect)));
    return std::ranges::any_of(entry->second, [&](const RuleRequirement& requirement) {
        return (requirement.kind == kind || requirement.kind == ServerKind::Other || kind == ServerKind::Other) &&
            (requirement.aspect == gap.aspect || gap.aspect == ServerAspect::All) &&
            (gap.key.empty() || wordListContains(requirement.keys, gap.key)) && test(requirement);
    });
}

/// Returns true if an error reported by `rule` may be wrong because of `gap`, a piece of missing or assumed
/// information. If the rule compares several parts of a server's setup, `findingAspect` is the part that the error is
/// about.
bool makesUncertain(const LintRule& rule, ServerKind kind, const Gap& gap, std::optional<ServerAspect> findingAspect)
{
    return anyUnmetRequirement(rule, kind, gap, [&](const RuleRequirement& requirement) {
        if (requirement.keys == "loader") // the validator already tries every possible release
            return false;
        return gap.reason == Gap::Reason::Assumed || gap.aspect == ServerAspect::All ||
            (requirement.mustBeComplete && requirement.aspect == findingAspect.value_or(requirement.aspect));
    });
}

} // namespace

bool hasDeclaredRequirements(const LintRule& rule) { return requirementsByRule().contains(rule.id); }

bool isRuleAffectedByGap(const LintRule& rule, ServerKind kind, const Gap& gap)
{
    return anyUnmetRequirement(rule, kind, gap, [](const RuleRequirement&) { return true; });
}

void downgradeUncertainErrors(const Deployment& deployment, std::vector<CheckFinding>& findings)
{
    std::map<const DeployedServer*, std::vector<Gap>> gaps;
    for (const DeployedServer& server : deployment.servers)
        if (server.kind != ServerKind::Other)
            gaps[&server] = gapsOf(deployment, server);
    const auto findUncertainGap = [&](const CheckFinding& finding, const LintRule& rule) -> const Gap* {
        const auto affectsFinding = [&](ServerKind kind, const Gap& gap) {
            return makesUncertain(rule, kind, gap, finding.aspect);
        };
        for (const auto& [server, serverGaps] : gaps)
            if (finding.servers.empty() || std::ranges::find(finding.servers, server->name) != finding.servers.end())
                for (const Gap& gap : serverGaps)
                    if (affectsFinding(server->kind, gap))
                        return &gap;
        const auto found = std::ranges::find_if(
            deployment.gaps, [&](const Gap& gap) { return affectsFinding(ServerKind::Other, gap); });
        return found == deployment.gaps.end() ? nullptr : &*found;
    };
    for (CheckFinding& finding : findings) {
        const Gap* uncertainGap =
            finding.severity == Severity::Error ? findUncertainGap(finding, *findRule(finding.rule)) : nullptr;
        if (uncertainGap == nullptr)
            continue;
        finding.severity = Severity::Warning;
        finding.message += " " +
            formatText(I18n::tr("This is not certain: %1"), {formatGapLine({.gap = *uncertainGap, .servers = {}})});
    }
}

} // namespace halab::deploy::lint
