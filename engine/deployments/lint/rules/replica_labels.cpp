// Lint rules for replica labels. Prometheus replicas need an external label that distinguishes them, and their alerts
// must not carry it.

#include "base/i18n.h"
#include "deploy/pair_discovery.h"
#include "lint/finding_message.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <functional>
#include <set>

namespace halab::lint {

namespace {

/// The labels with which a sample alert reaches Alertmanager. They are empty if relabelling drops the alert.
struct SentAlert {
    /// True if `labels` could be computed. False if the external labels or the relabelling rules are unknown.
    bool isKnown = false;
    model::Labels labels;
};

SentAlert simulateSentAlert(const deploy::DeployedServer& server, const deploy::AlertmanagerTargets& entry)
{
    const deploy::PrometheusSetup& setup = *server.prometheus;
    const auto external = externalLabelsOf(server);
    if (!external || !setup.isAlertRelabellingKnown || !entry.isAlertRelabellingKnown)
        return {};
    std::vector<model::Labels::Pair> pairs{
        {"alertname", "Any"}, {"severity", "page"}, {"job", "any"}, {"instance", "any"}};
    pairs.append_range(*external);
    SentAlert out{.isKnown = true, .labels = model::Labels::from(std::move(pairs))};
    if (!prometheus::relabel(out.labels, setup.alertRelabelling) ||
        !prometheus::relabel(out.labels, entry.alertRelabelling))
        out.labels = {};
    return out;
}

/// Returns the name of a label in which the two sets differ, or an empty string.
std::string findDifferingLabel(const model::Labels& a, const model::Labels& b)
{
    for (const auto& [name, value] : a)
        if (b.get(name) != value)
            return std::string(name);
    for (const auto& [name, value] : b)
        if (a.get(name) != value)
            return std::string(name);
    return {};
}

/// A label that makes the alerts of two Prometheus replicas differ. `sender` is a replica whose alerts carry the label,
/// or nullptr if no such label was found.
struct LeakedReplicaLabel {
    std::string name;
    const deploy::DeployedServer* sender = nullptr;
};

LeakedReplicaLabel findLeakedReplicaLabel(const deploy::DeployedServer& first, const deploy::DeployedServer& other)
{
    const auto& firstEntries = first.prometheus->alertmanagers;
    const auto& otherEntries = other.prometheus->alertmanagers;
    for (std::size_t i = 0; i < std::min(firstEntries.size(), otherEntries.size()); ++i) {
        if (!hasAlertmanagerTargets(firstEntries[i]) || !hasAlertmanagerTargets(otherEntries[i]))
            continue;
        const SentAlert firstAlert = simulateSentAlert(first, firstEntries[i]),
                        otherAlert = simulateSentAlert(other, otherEntries[i]);
        if (!firstAlert.isKnown || !otherAlert.isKnown || firstAlert.labels.empty() || otherAlert.labels.empty())
            continue;
        if (const auto label = findDifferingLabel(firstAlert.labels, otherAlert.labels); !label.empty())
            return {.name = label, .sender = firstAlert.labels.get(label).empty() ? &other : &first};
    }
    return {};
}

void checkReplicaLabelInAlerts(const DeploymentView& view, RuleReporter& report)
{
    for (const ReplicaGroup& group : view.groups()) {
        if (group.kind != deploy::ServerKind::Prometheus || group.servers.size() < 2)
            continue;
        const deploy::DeployedServer& first = *group.servers.front();
        for (const deploy::DeployedServer* other : group.servers) {
            if (!first.prometheus || !other->prometheus || !maySendAlerts(*first.prometheus) ||
                !maySendAlerts(*other->prometheus))
                continue;
            const auto [label, sender] = findLeakedReplicaLabel(first, *other);
            if (!sender)
                continue;
            const deploy::PrometheusSetup& setup = *sender->prometheus;
            const auto externalLabel = setup.externalLabels.find(label);
            CheckFinding& finding = report.add({&first, other},
                externalLabel == setup.externalLabels.end() ? setup.location : externalLabel->second.location,
                formatMessage(
                    I18n::tr("The alerts of %1 and %2 differ in the label %3, so Alertmanager keeps both. Whether "
                             "they share a notification depends on group_by."),
                    asSubject(first.name), asSubject(other->name), label));
            finding.fix =
                formatText(I18n::tr("Remove the label from alerts. Below alerting, add alert_relabel_configs: "
                                    "[{regex: %1, action: labeldrop}]."),
                    {label});
            if (setup.alertingLocation.line > 0)
                finding.repair = view.files().addMember(
                    setup.alertingLocation, "alert_relabel_configs: [{regex: " + label + ", action: labeldrop}]");
            break;
        }
    }
}

/// Returns true if the server federates from at least two servers of the group. It may also federate from others.
bool federatesFrom(const DeploymentView& view, const deploy::DeployedServer& server, const ReplicaGroup& group)
{
    std::set<const deploy::DeployedServer*> sources;
    if (!server.prometheus)
        return false;
    for (const deploy::ScrapeJob& job : server.prometheus->jobs)
        if (job.canonicalSettings.contains("/federate\""))
            for (const deploy::SourceValue& target : job.targets.staticTargets)
                for (const deploy::DeployedServer* source :
                    view.resolveAddress(server, target, deploy::ServerKind::Prometheus).servers)
                    if (source != &server && std::ranges::contains(group.servers, source))
                        sources.insert(source);
    return sources.size() > 1;
}

/// Returns true if the Prometheus replicas in `group` probably have their samples stored in one place. Any of these is
/// enough:
/// - Several replicas use remote write. The destinations are not compared.
/// - Thanos runs in the same site, such as the same Compose project or Kubernetes cluster.
/// - A Prometheus in that site federates from several replicas.
bool areSamplesStoredTogether(const DeploymentView& view, const ReplicaGroup& group)
{
    const auto sends = [](const deploy::DeployedServer* server) {
        return server->prometheus && !server->prometheus->remoteWriteLocations.empty();
    };
    if (std::ranges::count_if(group.servers, sends) > 1)
        return true;
    return std::ranges::any_of(view.deployment().servers, [&](const deploy::DeployedServer& server) {
        return server.site == group.servers.front()->site &&
            (federatesFrom(view, server, group) || server.image.contains("thanos"));
    });
}

/// Returns true if the two Prometheus servers have different scrape job settings. Their target labels may then tell the
/// servers apart.
bool doJobsDiffer(const deploy::DeployedServer& a, const deploy::DeployedServer& b)
{
    const auto settings = [](const deploy::DeployedServer& server) {
        std::multiset<std::string> out;
        for (const deploy::ScrapeJob& job : server.prometheus->jobs)
            out.insert(job.canonicalSettings);
        return out;
    };
    return settings(a) != settings(b);
}

/// Returns true if a variable in an external label may be unset or unexpanded. If replicas then have identical external
/// labels, that is only a symptom of the faulty variable.
bool hasFaultyVariable(const deploy::DeployedServer& server)
{
    return std::ranges::any_of(server.prometheus->externalLabels, [&](const auto& label) {
        const auto variables = variablesIn(label.second.value);
        return !variables.empty() &&
            (expandsExternalLabels(server) != deploy::Tristate::Yes ||
                std::ranges::any_of(variables,
                    [&](const std::string& name) { return hasVariable(server, name) != deploy::Tristate::Yes; }));
    });
}

/// Returns true for a server of `halab pair`, which adds no replica label, so that the series and alerts of the first
/// server stay the same. A configuration that drops a label from its alerts may be meant to have one.
bool lacksLabelOnPurpose(const deploy::PrometheusSetup& setup)
{
    const auto dropsLabel = [](const auto& rule) { return rule.action == prometheus::RelabelAction::LabelDrop; };
    const auto isAddedJob = [](const deploy::ScrapeJob& job) { return job.name.value == deploy::selfMonitoringName; };
    return std::ranges::none_of(setup.alertRelabelling, dropsLabel) &&
        (std::ranges::contains(setup.alerts, deploy::selfMonitoringName, &deploy::AlertRule::group) ||
            std::ranges::any_of(setup.jobs, isAddedJob));
}

void checkSameExternalLabels(const DeploymentView& view, RuleReporter& report)
{
    for (const ReplicaGroup& group : view.groups()) {
        if (group.kind != deploy::ServerKind::Prometheus)
            continue;
        for (std::size_t i = 1; i < group.servers.size(); ++i) {
            const deploy::DeployedServer& a = *group.servers.front();
            const deploy::DeployedServer& b = *group.servers[i];
            const auto labelsA = externalLabelsOf(a);
            const auto labelsB = externalLabelsOf(b);
            if (!labelsA || !labelsB || *labelsA != *labelsB || hasFaultyVariable(a) || doJobsDiffer(a, b))
                continue;
            const auto& labels = a.prometheus->externalLabels;
            const bool areStoredTogether = areSamplesStoredTogether(view, group);
            if (!areStoredTogether && view.deployment().hasRealIntervals) // the export of a design adds the label
                break;
            if (!areStoredTogether && lacksLabelOnPurpose(*a.prometheus))
                break;
            const std::string consequence = areStoredTogether
                ? I18n::tr("Their samples are stored together and collide.")
                : I18n::tr("Their samples will collide if you ever store them together.");
            report
                .add(labels.empty() ? a.prometheus->location : labels.rbegin()->second.location,
                    formatMessage(I18n::tr("%1 and %2 have the same external labels. %3"), asSubject(a.name),
                        asSubject(b.name), consequence))
                .severity = areStoredTogether ? Severity::Warning : Severity::Hint;
            break;
        }
    }
}

using LabelVariableVisitor = std::function<void(const deploy::DeployedServer& server, const std::string& label,
    const deploy::SourceValue& value, const std::string& name)>;

void forEachExternalLabelVariable(const DeploymentView& view, const LabelVariableVisitor& visit)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        for (const auto& [label, value] : server.prometheus->externalLabels)
            if (value.known)
                for (const auto& name : variablesIn(value.value))
                    visit(server, label, value, name);
    }
}

void checkReplicaVariableUnset(const DeploymentView& view, RuleReporter& report)
{
    forEachExternalLabelVariable(view,
        [&](const deploy::DeployedServer& server, const std::string& label, const deploy::SourceValue& value,
            const std::string& name) {
            if (expandsExternalLabels(server) == deploy::Tristate::No ||
                hasVariable(server, name) != deploy::Tristate::No)
                return;
            report
                .add({&server}, value.location,
                    formatMessage(I18n::tr("The variable %1 is not set for %2, so its label %3 is empty."), name,
                        asSubject(server.name), label))
                .fix =
                formatText(I18n::tr("Set %1 to a different value on each server: in `environment` of the compose file, "
                                    "in `env` of the pod, or in /etc/default/prometheus."),
                    {name});
        });
}

void checkReplicaVariableNotExpanded(const DeploymentView& view, RuleReporter& report)
{
    forEachExternalLabelVariable(view,
        [&](const deploy::DeployedServer& server, const std::string&, const deploy::SourceValue& value,
            const std::string& name) {
            if (expandsExternalLabels(server) == deploy::Tristate::No)
                report.add({&server}, value.location,
                    formatMessage(
                        I18n::tr("%1 runs a version that does not expand the variable %2. Every server gets the text "
                                 "%3 as its label."),
                        asSubject(server.name), name, value.value));
        });
}

} // namespace

const LintRule replicaLabelInAlerts{
    .id = "replica-label-in-alerts",
    .severity = Severity::Error,
    .description =
        "Redundant Prometheus servers send their alerts with different values of an external label, and no relabelling "
        "removes it. metric_relabel_configs and write_relabel_configs only change samples, not alerts.",
    .consequence = "One alert caused three notifications instead of one: one for each server, and then one for both.",
    .isMeasured = true,
    .fix = I18n::trNoop(
        "Remove the label from alerts: add a rule with action: labeldrop to alerting.alert_relabel_configs."),
    .evidence = "AM#2210 AM#2212 https://github.com/kubermatic/kubermatic/issues/11191 "
                "https://promlabs.com/blog/2023/08/31/high-availability-for-prometheus-and-alertmanager-an-overview",
    .requirements = RuleRequirements({needs::prometheusPair,
        needs::complete(needs::prometheus(deploy::ServerAspect::Configuration, "alert_relabel_configs")),
        needs::labelVariables}),
    .check = checkReplicaLabelInAlerts,
};

const LintRule sameExternalLabels{
    .id = "same-external-labels",
    .severity = Severity::Warning,
    .description =
        "Redundant Prometheus servers have the same external labels, and their targets have the same labels, too. "
        "This is a hint until their samples are stored together, by remote write, Thanos or federation.",
    .consequence = "The storage takes both for the same series and rejects or mixes the samples: \"out of order\", "
                   "\"duplicate sample for timestamp\". Measurements also showed that both servers scrape at the same "
                   "moment, because the labels determine the offset.",
    .fix = I18n::trNoop("Give each server its own value of an external label such as replica. Remove this label from "
                        "alerts with action: labeldrop."),
    .evidence = "P#9218 P#9214 P#12052 P#1546 https://github.com/thanos-io/thanos/issues/4651",
    .requirements = RuleRequirements({needs::prometheusPair, needs::prometheusYml, needs::labelVariables}),
    .check = checkSameExternalLabels,
};

const LintRule replicaVariableUnset{
    .id = "replica-variable-unset",
    .severity = Severity::Error,
    .description =
        "An external label uses a variable that is not set for the process. HOSTNAME is set in every container.",
    .consequence = "The label is empty, which is the same as no label. Only one line in the log mentions it. If the "
                   "variable is missing on both servers, their labels are the same.",
    .isMeasured = true,
    .fix = I18n::trNoop("Set the variable to a different value on each server."),
    .evidence = "https://github.com/cortexproject/cortex/issues/3011",
    .requirements = RuleRequirements({needs::prometheusYml, needs::complete(needs::labelVariables)}),
    .check = checkReplicaVariableUnset,
};

const LintRule replicaVariableNotExpanded{
    .id = "replica-variable-not-expanded",
    .severity = Severity::Error,
    .description = "An external label uses a variable, but this Prometheus 2.x does not expand variables.",
    .consequence = "The value of the label is the text ${REPLICA} itself, the same on both servers.",
    .isMeasured = true,
    .fix = I18n::trNoop(
        "Start Prometheus with --enable-feature=expand-external-labels, or use 3.x, which always expands variables."),
    .evidence = "https://github.com/prometheus/prometheus/releases/tag/v2.27.0 "
                "https://github.com/prometheus/prometheus/releases/tag/v3.0.0",
    .requirements = RuleRequirements(
        {needs::prometheusYml, needs::complete(needs::prometheus(deploy::ServerAspect::Flags, "enable-feature")),
            needs::prometheus(deploy::ServerAspect::Release)}),
    .check = checkReplicaVariableNotExpanded,
};

} // namespace halab::lint
