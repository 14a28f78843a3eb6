// Lint rules for replica labels. Prometheus replicas need an external label that distinguishes them, and their alerts
// must not carry it.

#include "base/words.h"
#include "check/families.h"
#include "check/server_facts.h"

#include <algorithm>
#include <functional>
#include <set>

namespace halab::deploy::lint {

namespace replica_labels {

/// The labels with which a sample alert reaches Alertmanager. They are empty if relabelling drops the alert.
struct Sent {
    /// False if the external labels or the relabelling rules are unknown.
    bool isKnown = false;
    model::Labels labels;
};

Sent sentBy(const Server& server, const AlertmanagerTargets& told)
{
    const PrometheusSetup& setup = *server.prometheus;
    const auto external = externalLabelsOf(server);
    if (!external || !setup.isAlertRelabellingKnown || !told.isAlertRelabellingKnown)
        return {};
    std::vector<model::Labels::Pair> pairs{
        {"alertname", "Any"}, {"severity", "page"}, {"job", "any"}, {"instance", "any"}};
    pairs.insert(pairs.end(), external->begin(), external->end());
    Sent out{.isKnown = true, .labels = model::Labels::from(std::move(pairs))};
    if (!prometheus::relabel(out.labels, setup.alertRelabelling) ||
        !prometheus::relabel(out.labels, told.alertRelabelling))
        out.labels = {};
    return out;
}

/// Returns the name of a label in which the two sets differ, or an empty string.
std::string difference(const model::Labels& a, const model::Labels& b)
{
    for (const auto& [name, value] : a)
        if (b.get(name) != value)
            return std::string(name);
    for (const auto& [name, value] : b)
        if (a.get(name) != value)
            return std::string(name);
    return {};
}

/// A label in which the alerts of two replicas differ, and a server that sends it. `sender` is nullptr if there is no
/// such label.
struct SentLabel {
    std::string name;
    const Server* sender = nullptr;
};

SentLabel replicaLabelOf(const Server& first, const Server& other)
{
    const auto& ours = first.prometheus->alertmanagers;
    const auto& theirs = other.prometheus->alertmanagers;
    for (std::size_t i = 0; i < std::min(ours.size(), theirs.size()); ++i) {
        if (!tellsAnybody(ours[i]) || !tellsAnybody(theirs[i]))
            continue;
        const Sent its = sentBy(first, ours[i]), others = sentBy(other, theirs[i]);
        if (!its.isKnown || !others.isKnown || its.labels.empty() || others.labels.empty())
            continue;
        if (const auto label = difference(its.labels, others.labels); !label.empty())
            return {.name = label, .sender = its.labels.get(label).empty() ? &other : &first};
    }
    return {};
}

void lookForReplicaLabel(const View& view, Report& report)
{
    for (const Group& group : view.groups()) {
        if (group.kind != Kind::Prometheus || group.servers.size() < 2)
            continue;
        const Server& first = *group.servers.front();
        for (const Server* other : group.servers) {
            if (!first.prometheus || !other->prometheus || !maySendAlerts(*first.prometheus) ||
                !maySendAlerts(*other->prometheus))
                continue;
            const auto [label, sender] = replicaLabelOf(first, *other);
            if (!sender)
                continue;
            const PrometheusSetup& setup = *sender->prometheus;
            const auto known = setup.externalLabels.find(label);
            Finding& finding = report.add({&first, other},
                known == setup.externalLabels.end() ? setup.place : known->second.place,
                filled(Words::tr("The alerts of %1 and %2 differ in the label %3, so Alertmanager keeps both. Whether "
                                 "they share a notification depends on group_by."),
                    {first.name, other->name, label}));
            finding.fix = filled(Words::tr("Remove the label from alerts. Below alerting, add alert_relabel_configs: "
                                           "[{regex: %1, action: labeldrop}]."),
                {label});
            if (setup.alerting.line > 0)
                finding.repair = view.files().addMember(
                    setup.alerting, "alert_relabel_configs: [{regex: " + label + ", action: labeldrop}]");
            break;
        }
    }
}

/// Returns true if the server federates from at least two servers of the group. It may also federate from others.
bool federatesFrom(const View& view, const Server& server, const Group& group)
{
    std::set<const Server*> sources;
    if (!server.prometheus)
        return false;
    for (const ScrapeJob& job : server.prometheus->jobs)
        if (job.settings.find("/federate\"") != std::string::npos)
            for (const Text& target : job.targets.fixed)
                for (const Server* source : view.reach(server, target, Kind::Prometheus).servers)
                    if (source != &server && std::ranges::find(group.servers, source) != group.servers.end())
                        sources.insert(source);
    return sources.size() > 1;
}

/// Returns true if remote write, federation or Thanos combines the samples of several servers of the group.
bool doesDataMeet(const View& view, const Group& group)
{
    const auto sends = [](const Server* server) { return server->prometheus && !server->prometheus->sendsTo.empty(); };
    if (std::ranges::count_if(group.servers, sends) > 1)
        return true;
    return std::ranges::any_of(view.deployment().servers, [&](const Server& server) {
        return server.site == group.servers.front()->site &&
            (federatesFrom(view, server, group) || server.image.find("thanos") != std::string::npos);
    });
}

/// Returns true if the scrape job settings differ, in which case target labels may distinguish the servers.
bool doJobsDiffer(const Server& a, const Server& b)
{
    const auto settings = [](const Server& server) {
        std::multiset<std::string> out;
        for (const ScrapeJob& job : server.prometheus->jobs)
            out.insert(job.settings);
        return out;
    };
    return settings(a) != settings(b);
}

/// Returns true if a variable in an external label may be unset or unexpanded. Equal labels are then only a symptom.
bool hasFaultyVariable(const Server& server)
{
    return std::ranges::any_of(server.prometheus->externalLabels, [&](const auto& label) {
        const auto variables = variablesIn(label.second.value);
        return !variables.empty() &&
            (fillsInVariables(server) != Answer::Yes || std::ranges::any_of(variables, [&](const std::string& name) {
                return hasVariable(server, name) != Answer::Yes;
            }));
    });
}

void lookForSameLabels(const View& view, Report& report)
{
    for (const Group& group : view.groups()) {
        if (group.kind != Kind::Prometheus)
            continue;
        for (std::size_t i = 1; i < group.servers.size(); ++i) {
            const Server& a = *group.servers.front();
            const Server& b = *group.servers[i];
            const auto its = externalLabelsOf(a);
            const auto others = externalLabelsOf(b);
            if (!its || !others || *its != *others || hasFaultyVariable(a) || doJobsDiffer(a, b))
                continue;
            const auto& labels = a.prometheus->externalLabels;
            const bool doMeet = doesDataMeet(view, group);
            const std::string where = doMeet ? Words::tr("Their samples are stored together and collide.")
                                             : Words::tr("Their samples will collide if you ever store them together.");
            report
                .add(labels.empty() ? a.prometheus->place : labels.rbegin()->second.place,
                    filled(Words::tr("%1 and %2 have the same external labels. %3"), {a.name, b.name, where}))
                .severity = doMeet ? Severity::Warning : Severity::Hint;
            break;
        }
    }
}

using Use =
    std::function<void(const Server& server, const std::string& label, const Text& value, const std::string& name)>;

void eachVariable(const View& view, const Use& use)
{
    for (const Server& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        for (const auto& [label, value] : server.prometheus->externalLabels)
            if (value.known)
                for (const auto& name : variablesIn(value.value))
                    use(server, label, value, name);
    }
}

void lookForUnset(const View& view, Report& report)
{
    eachVariable(view, [&](const Server& server, const std::string& label, const Text& value, const std::string& name) {
        if (fillsInVariables(server) == Answer::No || hasVariable(server, name) != Answer::No)
            return;
        report
            .add({&server}, value.place,
                filled(Words::tr("The variable %1 is not set for %2, so its label %3 is empty."),
                    {name, server.name, label}))
            .fix = filled(Words::tr("Set %1 to a different value on each server: in `environment` of the compose file, "
                                    "in `env` of the pod, or in /etc/default/prometheus."),
            {name});
    });
}

void lookForNotExpanded(const View& view, Report& report)
{
    eachVariable(view, [&](const Server& server, const std::string&, const Text& value, const std::string& name) {
        if (fillsInVariables(server) == Answer::No)
            report.add({&server}, value.place,
                filled(Words::tr("%1 runs a version that does not expand the variable %2. Every server gets the text "
                                 "%3 as its label."),
                    {server.name, name, value.value}));
    });
}

} // namespace replica_labels

const Rule replicaLabelInAlerts{
    .id = "replica-label-in-alerts",
    .severity = Severity::Error,
    .found =
        "Redundant Prometheus servers send their alerts with different values of an external label, and no relabelling "
        "removes it. metric_relabel_configs and write_relabel_configs only change samples, not alerts.",
    .happens = "One alert caused three notifications instead of one: one for each server, and then one for both.",
    .isMeasured = true,
    .fix = Words::marked(
        "Remove the label from alerts: add a rule with action: labeldrop to alerting.alert_relabel_configs."),
    .evidence = "AM#2210 AM#2212 https://github.com/kubermatic/kubermatic/issues/11191 "
                "https://promlabs.com/blog/2023/08/31/high-availability-for-prometheus-and-alertmanager-an-overview",
    .look = replica_labels::lookForReplicaLabel,
};

const Rule sameExternalLabels{
    .id = "same-external-labels",
    .severity = Severity::Warning,
    .found = "Redundant Prometheus servers have the same external labels, and their targets have the same labels, too. "
             "This is a hint until their samples are stored together, by remote write, Thanos or federation.",
    .happens = "The storage takes both for the same series and rejects or mixes the samples: \"out of order\", "
               "\"duplicate sample for timestamp\". Measurements also showed that both servers scrape at the same "
               "moment, because the labels determine the offset.",
    .fix = Words::marked("Give each server its own value of an external label such as replica. Remove this label from "
                         "alerts with action: labeldrop."),
    .evidence = "P#9218 P#9214 P#12052 P#1546 https://github.com/thanos-io/thanos/issues/4651",
    .look = replica_labels::lookForSameLabels,
};

const Rule replicaVariableUnset{
    .id = "replica-variable-unset",
    .severity = Severity::Error,
    .found = "An external label uses a variable that is not set for the process. HOSTNAME is set in every container.",
    .happens = "The label is empty, which is the same as no label. Only one line in the log mentions it. If the "
               "variable is missing on both servers, their labels are the same.",
    .isMeasured = true,
    .fix = Words::marked("Set the variable to a different value on each server."),
    .evidence = "https://github.com/cortexproject/cortex/issues/3011",
    .look = replica_labels::lookForUnset,
};

const Rule replicaVariableNotExpanded{
    .id = "replica-variable-not-expanded",
    .severity = Severity::Error,
    .found = "An external label uses a variable, but this Prometheus 2.x does not expand variables.",
    .happens = "The value of the label is the text ${REPLICA} itself, the same on both servers.",
    .isMeasured = true,
    .fix = Words::marked(
        "Start Prometheus with --enable-feature=expand-external-labels, or use 3.x, which always expands variables."),
    .evidence = "https://github.com/prometheus/prometheus/releases/tag/v2.27.0 "
                "https://github.com/prometheus/prometheus/releases/tag/v3.0.0",
    .look = replica_labels::lookForNotExpanded,
};

} // namespace halab::deploy::lint
