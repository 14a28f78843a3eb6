#include "check/needs.h"

#include "base/words.h"

#include <algorithm>
#include <map>

namespace halab::deploy::lint {

namespace needs {

/// One aspect of a server that a rule must know in order to be applied.
struct Need {
    Kind kind; ///< Other means both Prometheus and Alertmanager
    Aspect aspect;
    std::string_view keys = {}; ///< Space-separated names of the individual settings that the rule reads. See Gap::key.
    bool isWhole = false; ///< the rule draws conclusions from what is absent
};

constexpr Need ofPrometheus(Aspect aspect, std::string_view keys = {}) { return {Kind::Prometheus, aspect, keys}; }
constexpr Need ofAlertmanager(Aspect aspect, std::string_view keys = {}) { return {Kind::Alertmanager, aspect, keys}; }
constexpr Need ofBoth(Aspect aspect, std::string_view keys = {}) { return {Kind::Other, aspect, keys}; }
/// Returns the requirement with `mustBeComplete` set.
constexpr Need whole(Need need) { return {need.kind, need.aspect, need.keys, true}; }

const std::map<std::string_view, std::vector<Need>>& table()
{
    using enum Aspect;
    constexpr Need pair = ofPrometheus(Replicas, "pair"), cluster = ofAlertmanager(Replicas, "pair");
    constexpr Need prometheusYml = ofPrometheus(Configuration), alertmanagerYml = ofAlertmanager(Configuration);
    constexpr Need alerting = ofPrometheus(Configuration, "alertmanagers");
    constexpr Need rules = ofPrometheus(Rules), expressions = ofPrometheus(Rules, "expr");
    constexpr Need jobs = ofPrometheus(Jobs), targets = ofPrometheus(Jobs, "targets");
    constexpr Need variables = ofPrometheus(Environment, "external_labels");
    constexpr Need network = ofAlertmanager(Network);
    constexpr Need peers = ofAlertmanager(Flags, "cluster.peer cluster.listen-address");
    constexpr Need advertised = ofAlertmanager(Flags, "cluster.advertise-address cluster.listen-address");
    constexpr std::string_view path = "web.route-prefix web.external-url";
    static const std::map<std::string_view, std::vector<Need>> all{
        {"flag-refused", {ofBoth(Flags), ofBoth(Release)}},
        {"key-refused", {ofBoth(Configuration), ofBoth(Release, "loader"), rules}},
        {"file-refused", {ofBoth(Configuration), ofBoth(Release, "loader"), rules}},
        {"alert-api-refused", {alerting, ofBoth(Release)}},

        {"replica-label-in-alerts", {pair, whole(ofPrometheus(Configuration, "alert_relabel_configs")), variables}},
        {"same-external-labels", {pair, prometheusYml, variables}},
        {"replica-variable-unset", {prometheusYml, whole(variables)}},
        {"replica-variable-not-expanded",
            {prometheusYml, whole(ofPrometheus(Flags, "enable-feature")), ofPrometheus(Release)}},
        {"prometheus-servers-differ", {pair, whole(alerting), whole(rules), whole(jobs)}},
        {"nobody-watches", {prometheusYml, targets}},
        {"down-without-alert", {prometheusYml, jobs, expressions}},
        {"gone-target-not-down", {prometheusYml, jobs, expressions}},
        {"for-shorter-than-a-scrape", {prometheusYml, jobs, expressions}},
        {"value-in-label", {prometheusYml, rules}},
        {"rule-file-missing", {prometheusYml, rules}},
        {"no-dead-mans-switch", {prometheusYml, expressions}},
        {"dead-mans-switch-muted", {alerting, expressions, ofAlertmanager(Configuration, "matchers")}},
        {"scrape-path-wrong", {prometheusYml, whole(jobs), whole(ofBoth(Flags, path))}},

        {"alerts-through-load-balancer", {alerting, network, ofAlertmanager(Replicas)}},
        {"alertmanager-not-told", {whole(alerting), cluster, whole(network), ofPrometheus(State, "alertmanagers")}},
        {"gossip-port-as-target",
            {alerting, whole(ofAlertmanager(Flags, "web.listen-address cluster.listen-address"))}},
        {"path-prefix-missing", {whole(alerting), whole(ofAlertmanager(Flags, path))}},
        {"alertmanager-unknown",
            {alerting, whole(ofPrometheus(Network)), whole(ofAlertmanager(Flags, "web.listen-address"))}},

        {"cluster-not-connected", {cluster, whole(peers), whole(network), ofAlertmanager(State, "peers")}},
        {"gossip-half-open",
            {whole(ofAlertmanager(Flags, "cluster.listen-address")), whole(network),
                ofAlertmanager(State, "counters udp")}},
        {"cluster-switched-off", {cluster, ofAlertmanager(Flags, "cluster.listen-address")}},
        {"cluster-peer-once", {}},
        {"peer-not-resolvable", {peers, network}},
        {"advertise-address-missing", {whole(advertised), network}},
        {"advertise-address-is-a-name", {ofAlertmanager(Flags, "cluster.advertise-address")}},
        {"advertised-address-unreachable", {advertised, network}},
        {"cluster-without-a-label", {ofAlertmanager(Flags, "cluster.reconnect-timeout")}},
        {"cluster-labels-differ", {cluster, whole(ofAlertmanager(Flags, "cluster.label"))}},
        {"peer-names-equal", {cluster, ofAlertmanager(Flags, "cluster.peer-name")}},

        {"alertmanager-configs-differ", {cluster, whole(ofAlertmanager(Configuration, "matchers"))}},
        {"repeat-beyond-retention", {alertmanagerYml, ofAlertmanager(Flags, "data.retention")}},
        {"peer-timeout-too-short", {alertmanagerYml, ofAlertmanager(Flags, "cluster.peer-timeout")}},
        {"flush-before-last-in-line", {cluster, alertmanagerYml, ofAlertmanager(Flags, "cluster.peer-timeout")}},
        {"lab-receiver-left", {alertmanagerYml, whole(network)}},
        {"nobody-is-told", {ofAlertmanager(Configuration, "matchers")}},
        {"teams-webhooks-ended", {alertmanagerYml}},
        {"opsgenie-ends", {alertmanagerYml}},

        {"single", {ofBoth(Replicas)}},
        {"one-machine", {ofBoth(Placement)}},
        {"one-zone", {ofBoth(Placement)}},
        {"same-node", {ofBoth(Placement)}},
        {"drained-together", {ofBoth(Placement)}},
        {"budget-blocks-drains", {ofBoth(Placement)}},
        {"budget-refused", {ofBoth(Placement)}},
        {"pod-unschedulable", {ofBoth(Placement)}},
        {"queries-take-turns", {ofPrometheus(Network)}},
        {"shared-data-folder", {ofBoth(Storage)}},
        {"forgetful", {ofBoth(Storage)}},
        {"file-mounted-alone", {ofBoth(Storage)}},
        {"network-file-system", {ofPrometheus(Storage)}},
        {"namespace-matcher", {alertmanagerYml}},
        {"chart-ignores-it", {}},
        {"killed-while-replaying", {}},
        {"open-to-be-stopped", {ofPrometheus(Flags, "web.listen-address"), ofPrometheus(Network)}},

        // Rules for running servers only. The running module creates the gaps with these keys.
        {"cannot-be-asked", {}},
        {"server-named-twice", {ofPrometheus(State, "start")}},
        {"alertmanager-not-reached", {ofPrometheus(State, "counters alertmanagers")}},
        {"alerts-dropped", {ofPrometheus(State, "counters alertmanagers start")}},
        {"notifications-fail", {ofAlertmanager(State, "counters")}},
        {"receiver-fails", {ofAlertmanager(State, "counters attempts")}},
        {"everything-muted", {ofAlertmanager(State, "silences alerts"), rules}},
        {"targets-differ", {pair, prometheusYml, ofPrometheus(State, "targets")}},
        {"alert-on-one-alertmanager", {ofAlertmanager(State, "alerts")}},
        {"silences-differ", {ofAlertmanager(State, "silences")}},
        {"notification-logs-differ", {ofAlertmanager(State, "counters")}},
        {"heartbeat-lost", {ofAlertmanager(State, "alerts"), rules}},
        {"reload-failed", {ofPrometheus(State, "start"), ofAlertmanager(State, "counters")}},
        {"rule-fails", {rules}},
        {"cannot-save", {ofAlertmanager(State, "counters saves")}},
        {"releases-differ", {}},
        {"clocks-differ", {}},
    };
    return all;
}

bool hasWord(std::string_view words, const std::string& word)
{
    return (" " + std::string(words) + " ").find(" " + word + " ") != std::string::npos;
}

/// Returns true if `test` holds for a requirement of the rule that `gap` leaves unmet.
template <class Test> bool isAnyOpen(const Rule& rule, Kind kind, const Gap& gap, Test test)
{
    const auto known = table().find(rule.id);
    if (known == table().end())
        return gap.aspect != Aspect::Other && test(whole(ofBoth(gap.aspect)));
    return std::ranges::any_of(known->second, [&](const Need& need) {
        return (need.kind == kind || need.kind == Kind::Other || kind == Kind::Other) &&
            (need.aspect == gap.aspect || gap.aspect == Aspect::All) &&
            (gap.key.empty() || hasWord(need.keys, gap.key)) && test(need);
    });
}

/// Returns true if `gap` makes an error of this rule uncertain. If the rule compares several aspects, `findingAspect`
/// is the one that the finding is about.
bool makesUncertain(const Rule& rule, Kind kind, const Gap& gap, std::optional<Aspect> compared)
{
    return isAnyOpen(rule, kind, gap, [&](const Need& need) {
        if (need.keys == "loader") // the validator already tries every possible release
            return false;
        return gap.why == Gap::Why::Assumed || gap.aspect == Aspect::All ||
            (need.isWhole && need.aspect == compared.value_or(need.aspect));
    });
}

} // namespace needs

bool hasNeeds(const Rule& rule) { return needs::table().contains(rule.id); }

bool isHindered(const Rule& rule, Kind kind, const Gap& gap)
{
    return needs::isAnyOpen(rule, kind, gap, [](const needs::Need&) { return true; });
}

void weigh(const Deployment& deployment, std::vector<Finding>& findings)
{
    std::map<const Server*, std::vector<Gap>> gaps;
    for (const Server& server : deployment.servers)
        if (server.kind != Kind::Other)
            gaps[&server] = gapsOf(deployment, server);
    const auto doubtOf = [&](const Finding& finding, const Rule& rule) -> const Gap* {
        const auto isSpoiled = [&](Kind kind, const Gap& gap) {
            return needs::makesUncertain(rule, kind, gap, finding.aspect);
        };
        for (const auto& [server, its] : gaps)
            if (finding.servers.empty() || std::ranges::find(finding.servers, server->name) != finding.servers.end())
                for (const Gap& gap : its)
                    if (isSpoiled(server->kind, gap))
                        return &gap;
        const auto found =
            std::ranges::find_if(deployment.gaps, [&](const Gap& gap) { return isSpoiled(Kind::Other, gap); });
        return found == deployment.gaps.end() ? nullptr : &*found;
    };
    for (Finding& finding : findings) {
        const Gap* doubt = finding.severity == Severity::Error ? doubtOf(finding, *findRule(finding.rule)) : nullptr;
        if (doubt == nullptr)
            continue;
        finding.severity = Severity::Warning;
        finding.message += " " + filled(Words::tr("This is not certain: %1"), {asLine({.gap = *doubt, .servers = {}})});
    }
}

} // namespace halab::deploy::lint
