// Live rules about the availability and the reported health of individual servers.

#include "base/words.h"
#include "running/rules/live_rule.h"

namespace halab::running {

using deploy::lint::Report;
using deploy::lint::Rule;
using deploy::lint::Severity;

void lookForSilentServers(const Cluster& cluster, Report& report)
{
    for (const SeenServer& server : cluster.observation.servers)
        if (!server.trouble.empty())
            report.add({.file = server.address.text()},
                filled(server.absence == Absence::Down
                        ? Words::tr("%1 could not be asked: %2. If it is down, you have one server less.")
                        : Words::tr("%1 could not be asked: %2."),
                    {server.name, server.trouble}));
}

void lookForDoubles(const Cluster& cluster, Report& report)
{
    for (const SeenServer& server : cluster.observation.servers)
        for (const Address& other : server.alsoAt)
            report.add({.file = other.text()},
                filled(Words::tr("%1 and %2 lead to the same server, so it counts once."),
                    {server.address.text(), other.text()}));
}

void lookForFailedSaves(const Cluster& cluster, Report& report)
{
    for (const Member& member : cluster.alertmanagers) {
        const auto& saves = member.facts.alertmanager->saves;
        if (!saves || saves->failed == 0)
            continue;
        auto& finding = report.add(member.page(),
            filled(Words::tr("%1 could not save its silences or its notification log: %2 attempts failed since it "
                             "started."),
                {member.name(), shareText(*saves)}));
        if (saves->failed < saves->all) // The problem may have ended.
            finding.severity = Severity::Warning;
    }
}

void lookForFailedReloads(const Cluster& cluster, Report& report)
{
    for (const auto* members : {&cluster.prometheus, &cluster.alertmanagers})
        for (const Member& member : *members)
            if (member.facts.isReloaded == false)
                report.add(member.page(),
                    filled(Words::tr("The last reload of %1 failed, so it still runs with its old configuration."),
                        {member.name()}));
}

void lookForFailingRules(const Cluster& cluster, Report& report)
{
    for (const Member& member : cluster.prometheus)
        for (const auto& [rule, error] : member.facts.prometheus->failingRules) {
            report.add(member.page("/rules"),
                filled(Words::tr("%1 cannot evaluate the rule %2: %3"), {member.name(), rule, error}));
            break; // the others often have the same cause, and the page lists them
        }
}

const Rule cannotBeAsked{
    .id = "cannot-be-asked",
    .severity = Severity::Error,
    .found = "A server that you named does not answer, is still starting, wants a password, or is no Prometheus and no "
             "Alertmanager.",
    .happens = "If the server is down, the others work without a replacement. Rules that compare it with the others "
               "stay silent.",
    .fix =
        Words::marked("Start the server, or correct its address. If it wants a password or a token, name a file with "
                      "--http.config.file."),
    .evidence = "",
};

const Rule serverNamedTwice{
    .id = "server-named-twice",
    .severity = Severity::Warning,
    .found = "Two addresses lead to one process: it started at the same instant, and has the same settings.",
    .happens = "What looks like a pair is one server. If there is a second one, it was not checked.",
    .fix = Words::marked("Name each server by an address of its own, and not by that of a load balancer or a Service."),
    .evidence = "",
};

const Rule cannotSave{
    .id = "cannot-save",
    .severity = Severity::Error,
    .found = "An Alertmanager failed to write its silences or its notification log. It tries every 15 minutes. If some "
             "attempts have succeeded, this is a warning.",
    .happens = "If all Alertmanagers restart together, silences are lost and notifications are sent again.",
    .fix =
        Words::marked("Check that the folder of --storage.path has free space, and that Alertmanager may write to it."),
    .evidence = "",
};

const Rule reloadFailed{
    .id = "reload-failed",
    .severity = Severity::Error,
    .found = "The last reload of a server failed.",
    .happens = "The server keeps its old configuration until somebody restarts it. Then it does not start at all.",
    .fix = Words::marked("Read the error in the log of the server, or check the file with promtool check config or "
                         "amtool check-config. Then reload it."),
    .evidence = "https://github.com/prometheus/prometheus/tree/main/documentation/prometheus-mixin",
};

const Rule ruleFails{
    .id = "rule-fails",
    .severity = Severity::Error,
    .found = "A Prometheus cannot evaluate one of its rules.",
    .happens = "An alert that cannot be evaluated never fires.",
    .fix = Words::marked("Correct the expression. The page Rules of Prometheus shows the error of each rule."),
    .evidence = "https://github.com/prometheus/prometheus/tree/main/documentation/prometheus-mixin",
};

} // namespace halab::running
