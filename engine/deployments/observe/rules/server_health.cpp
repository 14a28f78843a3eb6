// Live rules about the availability and the reported health of individual servers.

#include "base/i18n.h"
#include "lint/finding_message.h"
#include "observe/rules/live_rule.h"

namespace halab::observe {

void checkUnavailableServers(const LiveCluster& cluster, RuleReporter& report)
{
    for (const ObservedServer& server : cluster.observation.servers)
        if (!server.error.empty())
            report.add({.file = server.address.text()},
                formatMessage(server.unavailableReason == UnavailableReason::Down
                        ? I18n::tr("%1 could not be asked: %2. If it is down, you have one server less.")
                        : I18n::tr("%1 could not be asked: %2."),
                    asSubject(server.name), server.error));
}

void checkDuplicateServers(const LiveCluster& cluster, RuleReporter& report)
{
    for (const ObservedServer& server : cluster.observation.servers)
        for (const ServerAddress& other : server.aliasAddresses)
            report.add({.file = other.text()},
                formatMessage(I18n::tr("%1 and %2 lead to the same server, so it counts once."),
                    asSubject(server.address.text()), asSubject(other.text())));
}

void checkFailedSaves(const LiveCluster& cluster, RuleReporter& report)
{
    for (const LiveServer& member : cluster.alertmanagers) {
        const auto& saves = member.facts.alertmanager->saves;
        if (!saves || saves->failed == 0)
            continue;
        auto& finding = report.add(member.pageLocation(),
            formatMessage(
                I18n::tr("%1 could not save its silences or its notification log: %2 attempts failed since it "
                         "started."),
                asSubject(member.name()), formatFailureRatio(*saves)));
        if (saves->failed < saves->total) // The problem may have ended.
            finding.severity = Severity::Warning;
    }
}

void checkFailedReloads(const LiveCluster& cluster, RuleReporter& report)
{
    for (const auto* members : {&cluster.prometheus, &cluster.alertmanagers})
        for (const LiveServer& member : *members)
            if (member.facts.lastReloadSucceeded == false)
                report.add(member.pageLocation(),
                    formatMessage(
                        I18n::tr("The last reload of %1 failed, so it still runs with its old configuration."),
                        asSubject(member.name())));
}

void checkFailingRules(const LiveCluster& cluster, RuleReporter& report)
{
    for (const LiveServer& member : cluster.prometheus)
        for (const auto& [rule, error] : member.facts.prometheus->failingRules) {
            report.add(member.pageLocation("/rules"),
                formatMessage(I18n::tr("%1 cannot evaluate the rule %2: %3"), asSubject(member.name()), rule, error));
            break; // the others often have the same cause, and the page lists them
        }
}

const LintRule serverUnavailable{
    .id = "cannot-be-asked",
    .severity = Severity::Error,
    .description =
        "A server that you named does not answer, is still starting, wants a password, or is no Prometheus and no "
        "Alertmanager.",
    .consequence =
        "If the server is down, the others work without a replacement. Rules that compare it with the others "
        "stay silent.",
    .fix = I18n::trNoop("Start the server, or correct its address. If it wants a password or a token, name a file with "
                        "--http.config.file."),
    .evidence = "",
    .requirements = RuleRequirements(),
};

const LintRule serverNamedTwice{
    .id = "server-named-twice",
    .severity = Severity::Warning,
    .description = "Two addresses lead to one process: it started at the same instant, and has the same settings.",
    .consequence = "What looks like a pair is one server. If there is a second one, it was not checked.",
    .fix = I18n::trNoop("Name each server by an address of its own, and not by that of a load balancer or a Service."),
    .evidence = "",
    .requirements = RuleRequirements({needs::prometheus(ServerAspect::State, "start")}),
};

const LintRule cannotSave{
    .id = "cannot-save",
    .severity = Severity::Error,
    .description =
        "An Alertmanager failed to write its silences or its notification log. It tries every 15 minutes. If some "
        "attempts have succeeded, this is a warning.",
    .consequence = "If all Alertmanagers restart together, silences are lost and notifications are sent again.",
    .fix =
        I18n::trNoop("Check that the folder of --storage.path has free space, and that Alertmanager may write to it."),
    .evidence = "",
    .requirements = RuleRequirements({needs::alertmanager(ServerAspect::State, "counters saves")}),
};

const LintRule reloadFailed{
    .id = "reload-failed",
    .severity = Severity::Error,
    .description = "The last reload of a server failed.",
    .consequence = "The server keeps its old configuration until somebody restarts it. Then it does not start at all.",
    .fix = I18n::trNoop("Read the error in the log of the server, or check the file with promtool check config or "
                        "amtool check-config. Then reload it."),
    .evidence = "https://github.com/prometheus/prometheus/tree/main/documentation/prometheus-mixin",
    .requirements = RuleRequirements(
        {needs::prometheus(ServerAspect::State, "start"), needs::alertmanager(ServerAspect::State, "counters")}),
};

const LintRule ruleFails{
    .id = "rule-fails",
    .severity = Severity::Error,
    .description = "A Prometheus cannot evaluate one of its rules.",
    .consequence = "An alert that cannot be evaluated never fires.",
    .fix = I18n::trNoop("Correct the expression. The page Rules of Prometheus shows the error of each rule."),
    .evidence = "https://github.com/prometheus/prometheus/tree/main/documentation/prometheus-mixin",
    .requirements = RuleRequirements({needs::ruleFiles}),
};

} // namespace halab::observe
