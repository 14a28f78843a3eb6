// Builds the shell commands with which the user verifies that an exported deployment is highly available.

#include "base/append_unique.h"
#include "base/shell_quote.h"
#include "base/text.h"
#include "export/documents/markdown.h"
#include "export/documents/route_examples.h"
#include "export/targets/writers.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <cctype>

namespace halab::exports {

namespace {

std::string spellCount(std::size_t number, std::string_view singular, std::string_view plural)
{
    static constexpr std::array<std::string_view, 10> words{
        "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"};
    return (number < words.size() ? std::string(words[number]) : std::to_string(number)) + " " +
        std::string(number == 1 ? singular : plural);
}

std::string toolUrl(const ExportPlan& plan, const ServerGroup& group, const PlannedServer& member)
{
    // On Debian, no server listens on loopback. With TLS, the certificate must fit the host, if that has a name.
    const bool usesHost = plan.platform.isForDebian || (group.web.hasTls && !plan.platform.hasMachines);
    return group.web.urlPrefix() + (usesHost ? member.host : "127.0.0.1") + ":" +
        std::to_string(defaultWebPort(group.kind)) + routePrefixOf(group);
}

/// Returns the URL of a server for amtool or promtool, any flag for its TLS settings and credentials, and a space.
std::string toolConnection(const ExportPlan& plan, const ServerGroup& group, const PlannedServer& member)
{
    const std::string url = quotedForShell(toolUrl(plan, group, member)) + " ";
    return group.web.isProtected() ? url + "--http.config.file=" + plan.platform.secretsFolderOf(group.kind) +
            std::string(toolClientFileName) + " "
                                   : url;
}

/// Returns the names of the machines that have a server of `group`.
std::vector<std::string> machinesOf(const ExportPlan& plan, const ServerGroup& group)
{
    std::vector<std::string> out;
    for (std::size_t i = 0; i < plan.machineCount(); ++i)
        if (group.memberOnMachine(i) != nullptr)
            out.push_back(plan.machineNames[i]);
    return out;
}

/// Writes the steps of one export.
class VerificationWriter {
public:
    VerificationWriter(const ExportPlan& plan, const PlatformCommands& commands, Runbook& runbook)
        : m_plan(plan)
        , m_commands(commands)
        , m_runbook(runbook)
    {
    }

    void addSteps()
    {
        const ServerGroup &servers = m_plan.prometheus, &alertmanagers = m_plan.alertmanager;
        m_runbook.execPrefix = m_commands.execPrefix;
        if (!alertmanagers.empty())
            m_runbook.amtool = m_plan.platform.isForDebian ? "amtool " : amtoolIn(alertmanagers.members.front());
        if (alertmanagers.size() > 1)
            add(m_runbook.amtool + "cluster show -o extended",
                "Show the cluster. You see the status ready, and " +
                    spellCount(alertmanagers.size(), "address", "addresses") + ".",
                RunbookStep::Purpose::ClusterForms, alertmanagers.members.front());
        if (!servers.empty())
            add(queryCommand(m_plan, m_commands.execPrefix, "up"),
                "Ask Prometheus for its targets. You see the value 1 for " +
                    (servers.shardCount > 1 ? "each one of its shard."
                                            : spellCount(servers.size() + alertmanagers.size(), "server", "servers") +
                                ", and for each of your own targets."),
                {}, servers.members.front());
        if (!m_commands.logs.empty())
            m_runbook.verification.push_back({m_commands.logs,
                notifiesLabReceiver(m_plan)
                    ? "Watch the test receiver. It prints every notification, in place of your pager."
                    : "Watch the test receiver. It prints the heartbeat. Notifications go to "
                      "your own receivers."});
        if (!alertmanagers.empty())
            addTestAlertStep();
        if (!m_plan.prometheusDownAlert.empty() && servers.replicaCount() > 1)
            addPrometheusOutage();
        if (alertmanagers.size() > 1)
            addAlertmanagerOutage();
        if (m_plan.platform.hasMachines && !m_plan.prometheusDownAlert.empty() && servers.size() > 1 &&
            alertmanagers.size() > 1)
            addMachineOutage();
    }

private:
    void add(std::string command, std::string description, RunbookStep::Purpose purpose, const PlannedServer& at)
    {
        m_runbook.verification.push_back({std::move(command), std::move(description), purpose,
            m_plan.platform.hasMachines ? std::vector{m_plan.machineNames[at.machineIndex]}
                                        : std::vector<std::string>()});
    }

    std::string amtoolIn(const PlannedServer& member) const
    {
        const ServerGroup& group = m_plan.alertmanager;
        return fillPlaceholders(m_commands.execPrefix, {{"NAME", member.name}, {"PROGRAM", "alertmanager"}}) +
            "amtool --alertmanager.url=" + toolConnection(m_plan, group, member);
    }

    std::string testAlertArguments(const std::string& name) const
    {
        return "alert add alertname=" + name + " " + quotedForShell("severity=" + m_plan.severity);
    }

    /// Returns the sentence that says who is notified of the test alert `name`.
    std::string describeTestAlertReceivers(const std::string& name) const
    {
        const auto setup = readPlannedRoutes(m_plan, m_plan.alertmanager.files.front());
        std::vector<std::string> notified, silent;
        for (const auto* route : setup.matchingRoutes({{"alertname", name}, {"severity", m_plan.severity}})) {
            const deploy::DeployedReceiver* receiver = setup.receiver(route->receiver.value);
            appendUnique(receiver != nullptr && receiver->integrations.empty() ? silent : notified,
                markdownCode(route->receiver.value));
        }
        if (notified.empty() && !silent.empty())
            return "Your routes send " + name + " to " + lint::joinWithAnd(silent) +
                ", which notifies nobody. Add the labels of one of your own alerts to get a notification.";
        return "You get one notification for " + name +
            (notified.empty()              ? ""
                    : notified.size() == 1 ? " at the receiver " + notified.front()
                                           : " at each of the receivers " + lint::joinWithAnd(notified)) +
            ". The alert ends by itself after a few minutes, which can bring a second one.";
    }

    void addTestAlertStep()
    {
        const ServerGroup& group = m_plan.alertmanager;
        const bool isPerMachine = m_plan.platform.hasMachines && !m_plan.platform.isForDebian;
        std::vector<std::string> commands;
        commands.reserve(group.size());
        for (std::size_t i = 0; i < (isPerMachine ? 1 : group.size()); ++i)
            commands.push_back(amtoolIn(group.members[i]) + testAlertArguments("TryIt"));
        std::string description = "Send a test alert";
        if (group.size() > 1)
            description += isPerMachine ? " on each machine at the same time"
                                        : " to " + bothOrAll(group.size()) + " Alertmanagers";
        add(joined(commands, "\n"), description + ". " + describeTestAlertReceivers("TryIt"),
            RunbookStep::Purpose::TestAlert, group.members.front());
        if (isPerMachine)
            m_runbook.verification.back().machines = machinesOf(m_plan, group);
    }

    void addPrometheusOutage()
    {
        const ServerGroup& group = m_plan.prometheus;
        const std::string alert = markdownCode(m_plan.prometheusDownAlert);
        add(m_commands.setLastServerRunning(group, false),
            std::string(group.shardCount > 1 ? "Stop one Prometheus of each shard" : "Stop one Prometheus") +
                ". You get one notification for " + alert + ".",
            RunbookStep::Purpose::PrometheusStops, group.members.back());
        add(m_commands.setLastServerRunning(group, true),
            "Start it again. You get one notification that " + alert + " is resolved.",
            RunbookStep::Purpose::PrometheusReturns, group.members.back());
    }

    void addAlertmanagerOutage()
    {
        const ServerGroup& group = m_plan.alertmanager;
        add(m_commands.setLastServerRunning(group, false),
            "Stop one Alertmanager. Your rules may report that after a few minutes.", {}, group.members.back());
        add(amtoolIn(group.members.front()) + testAlertArguments("TryAgain"),
            "Send another test alert. You still get one notification for it. If your routes put it into one group with "
            "TryIt, that waits for the `group_interval`.",
            RunbookStep::Purpose::AlertmanagerStops, group.members.front());
        add(m_commands.setLastServerRunning(group, true), "Start the Alertmanager again.", {}, group.members.back());
    }

    /// Unlike a test alert, this outage needs the way from a Prometheus to the Alertmanager that is left.
    void addMachineOutage()
    {
        const PlannedServer& stopped = m_plan.prometheus.members.back();
        add(m_plan.platform.isForDebian ? "systemctl poweroff" : "sudo systemctl poweroff",
            "Switch this whole machine off, if you can switch it on again and nothing else needs it. You get one "
            "notification for " +
                markdownCode(m_plan.prometheusDownAlert) + ", and the heartbeat goes on.",
            {}, stopped);
        add(queryCommand(m_plan, m_commands.execPrefix, "up"),
            "Switch " + markdownCode(m_plan.machineNames[stopped.machineIndex]) +
                " on again. Its servers start by themselves, and you see the value 1 for each.",
            {}, m_plan.prometheus.members.front());
    }

    const ExportPlan& m_plan;
    const PlatformCommands& m_commands;
    Runbook& m_runbook;
};

} // namespace

bool needsCurl(const ServerGroup& group)
{
    constexpr int firstPromtoolWithClientFile = 243;
    return group.kind == deploy::ServerKind::Prometheus && group.web.isProtected() && group.release.isDebianBuild() &&
        group.release.number() < firstPromtoolWithClientFile;
}

std::string queryCommand(const ExportPlan& plan, const std::string& execPrefix, const std::string& query)
{
    const ServerGroup& group = plan.prometheus;
    const PlannedServer& member = group.members.front();
    if (needsCurl(group))
        return "curl --globoff --config " + plan.platform.secretsFolderOf(group.kind) +
            std::string(curlOptionsFileName) + " --data-urlencode " + quotedForShell("query=" + query) + " " +
            quotedForShell(toolUrl(plan, group, member) + "/api/v1/query");
    return fillPlaceholders(execPrefix, {{"NAME", member.name}, {"PROGRAM", "prometheus"}}) +
        "promtool query instant " + toolConnection(plan, group, member) + quotedForShell(query);
}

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

std::string joinMemberNames(const ServerGroup& group) { return joined(group.members, " ", &PlannedServer::name); }

void addVerificationSteps(const ExportPlan& plan, ExportResult& out, const PlatformCommands& commands)
{
    VerificationWriter(plan, commands, out.runbook).addSteps();
}

} // namespace halab::exports
