// Lint rules for what goes wrong when a target is added to a configuration that replicas share.

#include "base/i18n.h"
#include "lint/finding_message.h"
#include "lint/network/one_sided_addresses.h"
#include "lint/rule_table.h"
#include "settings/static_targets.h"

#include <map>
#include <set>
#include <string>

namespace halab::lint {

namespace {

std::string describeOneSidedReason(OneSidedAddress::Reason reason)
{
    switch (reason) {
    case OneSidedAddress::Reason::OwnMachine:
        return I18n::tr("The address leads each server to its own machine, and the second one runs no such program.");
    case OneSidedAddress::Reason::NameUnknown:
        return I18n::tr("The name of a Compose service resolves only on its own machine.");
    case OneSidedAddress::Reason::PortNotPublished:
        return I18n::tr("The service does not publish this port to the other machine.");
    }
    return {};
}

void checkTargetReachedByOneReplica(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        std::set<std::string> reported; // one exporter may probe many targets
        for (const OneSidedAddress& found : findOneSidedAddresses(view, server)) {
            if (!reported.insert(found.address.value).second)
                continue;
            FindingMessage message = formatMessage(I18n::tr("%1 cannot reach %2, although %3 can."),
                asSubject(server.name), found.address.value, asSubject(found.reaching->name));
            message.append(describeOneSidedReason(found.reason));
            message.append(server.kind == deploy::ServerKind::Prometheus
                    ? I18n::tr("One server therefore reports a healthy target as down.")
                    : I18n::tr("Only one Alertmanager can therefore notify this receiver."));
            report.add({&server, found.reaching}, found.address.location, message);
        }
    }
}

void checkTargetsWithSameLabels(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        for (const deploy::ScrapeJob& job : server.prometheus->jobs) {
            const auto targets = deploy::locateStaticTargets(job);
            std::map<model::Labels, const deploy::StaticTarget*> firstByLabels;
            for (const auto& [target, location] : targets) {
                const deploy::StaticTarget& first = *firstByLabels.try_emplace(target.labels, &target).first->second;
                if (first.request == target.request) // Prometheus scrapes equal targets once.
                    continue;
                report.add({&server}, location,
                    formatText(
                        I18n::tr("The targets %1 and %2 of the job %3 have the same labels, with instance=\"%4\". "
                                 "They write the same series."),
                        {first.address, target.address, job.name.value, std::string(target.labels.get("instance"))}));
                break;
            }
        }
    }
}

} // namespace

const LintRule targetReachedByOneReplica{
    .id = "reached-by-one-replica",
    .severity = Severity::Warning,
    .description = "Replicas on two machines share a configuration, and only one of them reaches a target or a webhook "
                   "in it. It is a Compose service that the other machine cannot resolve or whose port is not "
                   "published, or it is at localhost, and the second machine of a pair does not run it.",
    .consequence = "The other Prometheus reports a healthy target as down, and its alerts on that target's metrics "
                   "never fire. The other Alertmanager cannot deliver to that receiver.",
    .isMeasured = true,
    .fix = I18n::trNoop("Run halab pair on these files. Its patch lets both machines reach the address."),
    .evidence = "https://docs.docker.com/compose/how-tos/networking/",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Configuration)}),
    .check = checkTargetReachedByOneReplica,
    .isMaskedByLab = true,
    .untriedImpact = deploy::AlertingImpact::Delivery,
};

const LintRule targetsWithSameLabels{
    .id = "targets-with-same-labels",
    .severity = Severity::Warning,
    .description = "Two static targets of one job have the same labels after relabelling, usually because their group "
                   "sets the label instance.",
    .consequence = "Both write the same series, including up. An alert flaps, or names the wrong machine.",
    .isMeasured = true,
    .fix = I18n::trNoop("Give each target its own label instance. If a group of static_configs sets that label, move "
                        "the other targets to a new group."),
    .evidence = "https://prometheus.io/docs/concepts/jobs_instances/",
    .requirements = RuleRequirements({needs::prometheusYml}),
    .check = checkTargetsWithSameLabels,
};

} // namespace halab::lint
