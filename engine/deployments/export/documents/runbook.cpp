// Writes the parts of a runbook that all export targets share.

#include "export/documents/runbook.h"

#include "base/append_unique.h"
#include "base/shell_quote.h"
#include "base/text.h"
#include "export/documents/markdown.h"
#include "export/targets/writers.h"
#include "lint/server_facts.h"

#include <utility>

namespace halab::exports {

namespace {

/// Names the data folders of the input that the export does not carry over. Starts with a space, or is empty.
std::string describeOldDataFolders(const ExportPlan& plan)
{
    std::vector<std::string> folders;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        for (const PlannedServer& member : group->members)
            if (member.server != nullptr && !member.server->storage.path.empty() && keptDataFlag(plan, member).empty())
                appendUnique(folders,
                    markdownCode(member.server->storage.path) + " of " + markdownCode(member.server->baseName()));
    return folders.empty() ? ""
                           : " Yours are in " + lint::joinWithAnd(folders) +
            ". A server starts empty unless its new folder or volume is the same.";
}

/// Returns what the user needs, with the needs that all targets share.
std::vector<std::string> allPrerequisites(
    const ExportTarget& target, const ExportPlan& plan, std::vector<std::string> items)
{
    if (target.needsMachineAddresses && plan.machineCount() > 1)
        items.emplace_back("Open ports between the machines: 9090, 9093 and 9094 for TCP, and 9094 for UDP.");
    if (const std::string size = plan.prometheus.flagValue("storage.tsdb.retention.size", "");
        !plan.platform.isKubernetes && !plan.prometheus.empty())
        items.push_back("For each Prometheus: a local disk for " +
            (size.empty() ? retentionTime(plan.prometheus) + " of samples."
                          : size + " of samples, and a quarter more for compaction."));
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        if (group->web.hasTls)
            items.push_back("A certificate for " + joined(group->members, ", ", [](const PlannedServer& member) {
                return markdownCode(member.host);
            }) + ", or for the `server_name` that your configuration sets.");
    if (!plan.hasLabNodes)
        items.push_back("A copy of your samples and silences, if you want to keep them. The export contains no data." +
            describeOldDataFolders(plan));
    return items;
}

/// Lists the machines with their servers. For a target without machines, lists those of the user's design.
std::string describeMachines(const ExportTarget& target, const ExportPlan& plan)
{
    std::vector<std::string> items;
    for (std::size_t i = 0; i < plan.machineCount(); ++i) {
        const deploy::ServerPlacement& placement = plan.machinePlacements[i];
        std::vector<std::string> servers;
        for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
            if (const PlannedServer* member = group->memberOnMachine(i))
                servers.push_back(member->name);
        const std::string rest = (placement.zone.empty() ? "" : " in " + markdownCode(placement.zone)) + " runs " +
            joined(servers, " and ") + ".";
        if (target.needsMachineAddresses)
            items.push_back(markdownCode(plan.machineNames[i]) + rest);
        else if (!placement.machine.empty())
            items.push_back("In your design, " + markdownCode(placement.machine) + rest);
    }
    std::string out = markdownList(items);
    if (plan.platform.hasTestReceiver && plan.machineCount() > 1)
        out += std::string(out.empty() ? "" : "\n") +
            "Here all servers run on one machine, so they fail together. This is fine for a test. For production, "
            "export again with `--target=compose-two-machines`, `debian` or `kubernetes`.\n";
    else if (!target.needsMachineAddresses && !out.empty())
        out += "\nThis target does not tie a server to one of these machines.\n";
    return out;
}

/// Names the releases that the files are for, and those that our tests run.
std::string describeReleases(const ExportPlan& plan)
{
    if (plan.prometheus.release.source == ExportRelease::Source::Debian13)
        return "These files are for the packages of Debian 13: Prometheus 2.53 and Alertmanager 0.28. HA Lab's own "
               "tests let these programs check files and flags like these.\n";
    if (plan.platform.isForDebian)
        return "These files are for the packages of Debian 12 and 13: Prometheus 2.42 or 2.53, and Alertmanager 0.25 "
               "or 0.28. Use the same release on all machines. HA Lab's own tests run pairs like this one with the "
               "programs of Debian 12. Those of Debian 13 only check their files and flags.\n";
    std::vector<std::string> releases;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        if (!group->empty())
            releases.push_back(group->release.explainChoice());
    return joined(releases, " ") +
        " HA Lab has not run these images. Its own tests let Prometheus 2.53 and 3.5 and Alertmanager 0.28 and 0.33 "
        "check files and flags like these." +
        (plan.platform.hasOperator
                ? " They also apply such files with prometheus-operator 0.87.1, without running the pods."
                : "") +
        "\n";
}

/// Says what tests/systems/try_export.sh has shown for the target. Keep it in step with
/// docs/export-reference.md.
std::string describeRealRuns(const PlatformTraits& platform)
{
    if (platform.hasOperator)
        return "No such export has run under a kubelet, and none of its recipes was tried.\n";
    if (platform.isKubernetes)
        return "A sample export ran under two emulated kubelets, with Debian's builds in its images. It went through "
               "Install, Verify, Reload, Remove and power cuts. Its NetworkPolicy, TLS and an upgrade were not "
               "tried.\n";
    return std::string("A sample export ran on emulated Debian 13 machines, behind a firewall, with Debian's builds. "
                       "It went through Install, Verify, Reload, Remove, the recipes for TLS and for an upgrade, ") +
        (platform.hasMachines ? "reboots and power cuts" : "and a reboot") + ". The upgrade was to the same release.\n";
}

} // namespace

std::string secretFileCommand(const std::string& folder, const std::string& path)
{
    return "install -d -m 700 secrets && mkdir -p " + quotedForShell(folder) + " && printf %s 'VALUE' > " +
        quotedForShell(path);
}

void completeRunbook(const ExportTarget& target, const ExportPlan& plan, Runbook& runbook)
{
    runbook.title = describeServerCounts(plan) + ", for " + std::string(target.name);
    runbook.machines = describeMachines(target, plan);
    if (!plan.prometheus.empty() && !plan.alertmanager.empty())
        runbook.heartbeat = "The alert " + escapeMarkdownLine(markdownCode(plan.heartbeatAlert)) +
            " always fires. It is the heartbeat: a service outside your network should get it regularly, and warn you "
            "when it stops. Check there that it arrives.\n";
    runbook.releases = describeReleases(plan) + "\n" + describeRealRuns(plan.platform);
    runbook.recipes = renderRecipes(plan, runbook);
    runbook.prerequisites = allPrerequisites(target, plan, std::move(runbook.prerequisites));
    for (const PlannedServer& member : plan.prometheus.members)
        if (member.server != nullptr && member.server->prometheus)
            for (const deploy::ScrapeJob& job : member.server->prometheus->jobs)
                if (job.exporterAddress)
                    appendUnique(runbook.prerequisites,
                        "The exporter at " + markdownCode(*job.exporterAddress) + ", with the module that the job " +
                            markdownCode(job.name.value) + " asks for. The export does not install it.");
    if ((!plan.prometheus.empty() && !plan.prometheus.web.hasTls) ||
        (!plan.alertmanager.empty() && !plan.alertmanager.web.hasTls))
        runbook.advice.insert(0,
            "By default, both programs work without passwords and without encryption. [RECIPES.md](RECIPES.md) says "
            "how to switch on TLS.\n" +
                std::string(runbook.advice.empty() ? "" : "\n"));
}

} // namespace halab::exports
