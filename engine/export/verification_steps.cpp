// Builds the shell commands with which the user verifies that an exported deployment is highly available.

#include "base/text.h"
#include "export/writers.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace {

std::string amtoolCommandPrefix(const ExportPlan& plan)
{
    return "amtool --alertmanager.url=http://127.0.0.1:9093" + routePrefixOf(plan.alertmanager) + " ";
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

/// Fills in the template `command` for the server at index `member` of `group`. @NAME@ becomes the server's name, and
/// @N@ its 1-based number.
std::string commandForMember(std::string_view command, const ServerGroup& group, std::size_t member)
{
    return fillPlaceholders(command, {{"NAME", group.members[member].name}, {"N", std::to_string(member + 1)}});
}

} // namespace

std::string describeServerCounts(const ExportPlan& plan)
{
    std::string out;
    if (!plan.prometheus.empty())
        out = spellCount(plan.prometheus.size(), "Prometheus server", "Prometheus servers");
    if (!plan.alertmanager.empty())
        out += (out.empty() ? "" : " and ") + spellCount(plan.alertmanager.size(), "Alertmanager", "Alertmanagers");
    out.front() = static_cast<char>(out.front() - 'a' + 'A');
    return out;
}

std::string otherMachinesHint(const ExportPlan& plan, const std::string& suffix)
{
    std::string out;
    for (std::size_t i = 1; i < plan.machineAddresses.size(); ++i)
        out += (i == 1 ? "" : ", ") + ("machine-" + std::to_string(i + 1)) + suffix;
    return out.empty() ? out
                       : (plan.machineAddresses.size() == 2 ? "On the other machine: " : "On the others: ") + out + ".";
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
    out.verificationSteps.push_back({commands.deployCommand, describeServerCounts(plan) + " start."});
    if (alertmanagers.size() > 1)
        out.verificationSteps.push_back({commandForMember(commands.execPrefix, alertmanagers, 0) +
                amtoolCommandPrefix(plan) + "cluster show -o extended",
            "You see the status ready, and " + spellCount(alertmanagers.size(), "address", "addresses") + ".",
            ExportPromise::ClusterForms});
    if (!plan.prometheus.empty())
        out.verificationSteps.push_back({commandForMember(commands.execPrefix, plan.prometheus, 0) +
                "promtool query instant http://127.0.0.1:9090" + routePrefixOf(plan.prometheus) + " up",
            "You see the value 1 for each server.", ExportPromise::AllServersScraped});
    if (!commands.logs.empty())
        out.verificationSteps.push_back({commands.logs,
            notifiesLabReceiver(plan) ? "Prints every notification, in place of your pager."
                                      : "Prints the heartbeat. Notifications go to your own receivers."});
    if (!alertmanagers.empty()) {
        std::string command = commandForMember(commands.execPrefix, alertmanagers, 0) + amtoolCommandPrefix(plan) +
            testAlertArguments(plan);
        if (alertmanagers.size() > 1) {
            const std::string names = hasSequentialNames(alertmanagers) ? "alertmanager-$n" : "$n";
            command = "for n in " +
                (hasSequentialNames(alertmanagers) ? numberSequence(alertmanagers.size())
                                                   : joinMemberNames(alertmanagers)) +
                "; do " + fillPlaceholders(commands.execPrefix, {{"NAME", names}, {"N", "$n"}}) +
                amtoolCommandPrefix(plan) + testAlertArguments(plan) + "; done";
        }
        out.verificationSteps.push_back({command,
            alertmanagers.size() == 1 ? "Sends a test alert. You get a notification."
                                      : "Sends a test alert to " + bothOrAll(alertmanagers.size()) +
                    " Alertmanagers. You get one notification.",
            ExportPromise::TestAlert});
    }
    if (!plan.prometheusDownAlert.empty()) {
        const std::size_t last = plan.prometheus.size() - 1;
        out.verificationSteps.push_back({commandForMember(commands.stop, plan.prometheus, last),
            "You get one notification for " + plan.prometheusDownAlert + ".", ExportPromise::PrometheusStops});
        out.verificationSteps.push_back({commandForMember(commands.start, plan.prometheus, last),
            "You get one notification that it is resolved.", ExportPromise::PrometheusReturns});
    }
    out.verificationSteps.push_back({commands.reload, "Reloads the files on all servers after a change."});
}

void addOperatorVerificationSteps(
    const ExportPlan& plan, ExportResult& out, const std::string& deployCommand, const std::string& name)
{
    const std::string kubectl = "kubectl --namespace monitoring ";
    const std::string pod = "alertmanager-" + name + "-";
    const std::size_t count = plan.alertmanager.size();
    out.verificationSteps.push_back({deployCommand, "The operator starts the pods."});
    out.verificationSteps.push_back({kubectl + "get prometheus,alertmanager", "All replicas are ready."});
    if (count == 0)
        return;
    const std::string amtool = " -c alertmanager -- " + amtoolCommandPrefix(plan);
    if (count > 1) // the operator disables gossip for a single replica
        out.verificationSteps.push_back({kubectl + "exec " + pod + "0" + amtool + "cluster show -o extended",
            "You see the status ready, and " + spellCount(count, "address", "addresses") + ".",
            ExportPromise::ClusterForms});
    std::string numbers = "0";
    for (std::size_t i = 1; i < count; ++i)
        numbers += " " + std::to_string(i);
    out.verificationSteps.push_back({"for n in " + numbers + "; do " + kubectl + "exec " + pod + "$n" + amtool +
            testAlertArguments(plan) + "; done",
        "Sends a test alert to all Alertmanagers. You get one notification.", ExportPromise::TestAlert});
}

} // namespace halab::deploy
