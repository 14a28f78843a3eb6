// Builds the shell commands with which the user verifies that an exported deployment is highly available.

#include "base/text.h"
#include "export/targets/writers.h"

#include <algorithm>
#include <array>
#include <cctype>

namespace halab::exports {

namespace {

/// Returns the URL of a server, followed by the flag for its TLS settings and credentials if it needs them.
std::string toolConnection(const ExportPlan& plan, const ServerGroup& group, const std::string& host)
{
    const std::string url = group.web.urlPrefix() + host + ":" + std::to_string(defaultWebPort(group.kind)) +
        quotedForShell(routePrefixOf(group));
    if (!group.web.hasTls && !group.web.mayNeedCredentials)
        return url + " ";
    return url + " --http.config.file=" + plan.platform.secretsFolderOf(group.kind) + std::string(toolClientFileName) +
        " ";
}

std::string spellNumber(std::size_t number)
{
    static constexpr std::array<std::string_view, 10> words{
        "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"};
    return number < words.size() ? std::string(words[number]) : std::to_string(number);
}

std::string spellCount(std::size_t number, std::string_view singular, std::string_view plural)
{
    return spellNumber(number) + " " + std::string(number == 1 ? singular : plural);
}

/// Returns the start of a command that runs amtool or a promtool query inside the server `name`.
std::string toolInServer(
    const ExportPlan& plan, const ServerGroup& group, const std::string& execPrefix, const std::string& name)
{
    const bool usesName = group.web.hasTls || plan.platform.isForDebian; // there, no server listens on loopback
    const std::string host = usesName ? plan.platform.hostNameOf(group.kind, name) : "127.0.0.1";
    return fillPlaceholders(execPrefix, {{"NAME", name}, {"PROGRAM", programName(group.kind)}}) +
        (group.kind == deploy::ServerKind::Prometheus ? "promtool query instant " + toolConnection(plan, group, host)
                                                      : amtoolCommand(plan, host));
}

} // namespace

std::string describeServerCounts(const ExportPlan& plan)
{
    std::string out;
    if (!plan.prometheus.empty())
        out = spellCount(plan.prometheus.size(), "Prometheus server", "Prometheus servers");
    if (!plan.alertmanager.empty())
        out += (out.empty() ? "" : " and ") + spellCount(plan.alertmanager.size(), "Alertmanager", "Alertmanagers");
    out.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(out.front())));
    return out;
}

std::vector<std::string> machinesOf(const ExportPlan& plan, const ServerGroup& group)
{
    std::vector<std::string> out;
    for (std::size_t i = 0; i < plan.machineCount(); ++i)
        if (group.memberOnMachine(i) != nullptr)
            out.push_back(plan.machineNames[i]);
    return out;
}

void addContainerSecretsStep(const ExportPlan& plan, ExportResult& out, std::vector<std::string> machines)
{
    if (!plan.prometheus.secretFiles.empty() || !plan.alertmanager.secretFiles.empty())
        out.runbook.installation.push_back({.command = "chmod 700 secrets && chmod -R a+rX secrets/*",
            .description = "Lets the containers read the secret files, but no other user of the machine.",
            .machines = std::move(machines)});
}

std::string joinMemberNames(const ServerGroup& group) { return joined(group.members, " ", &PlannedServer::name); }

std::string joinAllServerNames(const ExportPlan& plan)
{
    const bool hasBothKinds = !plan.prometheus.empty() && !plan.alertmanager.empty();
    return joinMemberNames(plan.prometheus) + (hasBothKinds ? " " : "") + joinMemberNames(plan.alertmanager);
}

std::string testAlertArguments(const ExportPlan& plan)
{
    return "alert add alertname=TryIt " + quotedForShell("severity=" + plan.severity);
}

void addVerificationSteps(const ExportPlan& plan, ExportResult& out, const PlatformCommands& commands)
{
    const ServerGroup& alertmanagers = plan.alertmanager;
    if (alertmanagers.size() > 1)
        out.runbook.verification.push_back(
            {toolInServer(plan, alertmanagers, commands.execPrefix, alertmanagers.members.front().name) +
                    "cluster show -o extended",
                "You see the status ready, and " + spellCount(alertmanagers.size(), "address", "addresses") + ".",
                ExportPromise::ClusterForms});
    if (!plan.prometheus.empty())
        out.runbook.verification.push_back(
            {toolInServer(plan, plan.prometheus, commands.execPrefix, plan.prometheus.members.front().name) + "up",
                "You see the value 1 for " +
                    spellCount(plan.prometheus.size() + alertmanagers.size(), "server", "servers") +
                    ", and for each of your own targets.",
                ExportPromise::AllServersScraped});
    if (!commands.logs.empty())
        out.runbook.verification.push_back({commands.logs,
            notifiesLabReceiver(plan) ? "Prints every notification, in place of your pager."
                                      : "Prints the heartbeat. Notifications go to your own receivers."});
    if (!alertmanagers.empty()) {
        std::string command =
            toolInServer(plan, alertmanagers, commands.execPrefix, alertmanagers.members.front().name) +
            testAlertArguments(plan);
        if (alertmanagers.size() > 1) {
            const std::string names = hasSequentialNames(alertmanagers) ? "alertmanager-$n" : "$n";
            command = "for n in " +
                (hasSequentialNames(alertmanagers) ? numberSequence(alertmanagers.size())
                                                   : joinMemberNames(alertmanagers)) +
                "; do " + toolInServer(plan, alertmanagers, commands.execPrefix, names) + testAlertArguments(plan) +
                "; done";
        }
        out.runbook.verification.push_back({command,
            (alertmanagers.size() == 1
                    ? "Sends a test alert. "
                    : "Sends a test alert to " + bothOrAll(alertmanagers.size()) + " Alertmanagers. ") +
                std::string(testAlertOutcome),
            ExportPromise::TestAlert});
    }
    addOutageSteps(plan, out, commands.stop, commands.start);
}

void addOutageSteps(
    const ExportPlan& plan, ExportResult& out, const std::string& stop, const std::string& start, bool namesMachine)
{
    if (plan.prometheusDownAlert.empty() || stop.empty())
        return;
    const PlannedServer& last = plan.prometheus.members.back();
    const auto machines = namesMachine ? std::vector{plan.machineNames[last.machineIndex]} : std::vector<std::string>();
    out.runbook.verification.push_back({fillPlaceholders(stop, {{"NAME", last.name}}),
        "Stops one Prometheus. You get one notification for " + plan.prometheusDownAlert + ".",
        ExportPromise::PrometheusStops, machines});
    out.runbook.verification.push_back({fillPlaceholders(start, {{"NAME", last.name}}),
        "Starts it again. You get one notification that " + plan.prometheusDownAlert + " is resolved.",
        ExportPromise::PrometheusReturns, machines});
}

std::string amtoolCommand(const ExportPlan& plan, const std::string& host)
{
    return "amtool --alertmanager.url=" + toolConnection(plan, plan.alertmanager, host);
}

std::string containerReloadCommand(const std::string& execPrefix, const std::string& servers)
{
    return "for server in " + servers + "; do " + fillPlaceholders(execPrefix, {{"NAME", "$server"}}) +
        "kill -HUP 1; done";
}

} // namespace halab::exports
