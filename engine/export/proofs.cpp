// Builds the shell commands with which the user verifies that an exported deployment is highly available.

#include "base/text.h"
#include "export/writers.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace proofs_detail {

std::string amtool(const Plan& plan)
{
    return "amtool --alertmanager.url=http://127.0.0.1:9093" + servedPath(plan.alertmanager) + " ";
}

std::string inWords(std::size_t number)
{
    static constexpr std::array<std::string_view, 10> words{
        "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"};
    return number < words.size() ? std::string(words[number]) : std::to_string(number);
}

std::string counted(std::size_t number, std::string_view one, std::string_view many)
{
    return inWords(number) + " " + std::string(number == 1 ? one : many);
}

/// Fills @NAME@ and @N@ in `command` with the member's name and 1-based number.
std::string in(std::string_view command, const Fleet& fleet, std::size_t member)
{
    return fillBlanks(command, {{"NAME", fleet.members[member].name}, {"N", std::to_string(member + 1)}});
}

} // namespace proofs_detail

std::string serversInWords(const Plan& plan)
{
    namespace detail = proofs_detail;
    std::string out;
    if (!plan.prometheus.empty())
        out = detail::counted(plan.prometheus.size(), "Prometheus server", "Prometheus servers");
    if (!plan.alertmanager.empty())
        out +=
            (out.empty() ? "" : " and ") + detail::counted(plan.alertmanager.size(), "Alertmanager", "Alertmanagers");
    out.front() = static_cast<char>(out.front() - 'a' + 'A');
    return out;
}

std::string onOtherMachines(const Plan& plan, const std::string& ending)
{
    std::string out;
    for (std::size_t i = 1; i < plan.machines.size(); ++i)
        out += (i == 1 ? "" : ", ") + ("machine-" + std::to_string(i + 1)) + ending;
    return out.empty() ? out : (plan.machines.size() == 2 ? "On the other machine: " : "On the others: ") + out + ".";
}

std::string namesOf(const Fleet& fleet) { return joined(fleet.members, " ", &Member::name); }

std::string namesOfAll(const Plan& plan)
{
    const bool isBoth = !plan.prometheus.empty() && !plan.alertmanager.empty();
    return namesOf(plan.prometheus) + (isBoth ? " " : "") + namesOf(plan.alertmanager);
}

std::string tryItCommand(const Plan& plan)
{
    return "alert add alertname=TryIt " + quotedForShell("severity=" + plan.severity);
}

void addProofs(const Plan& plan, Export& out, const Commands& commands)
{
    namespace detail = proofs_detail;
    const Fleet& tellers = plan.alertmanager;
    out.proofs.push_back({commands.up, serversInWords(plan) + " start."});
    if (tellers.size() > 1)
        out.proofs.push_back({detail::in(commands.run, tellers, 0) + detail::amtool(plan) + "cluster show -o extended",
            "You see the status ready, and " + detail::counted(tellers.size(), "address", "addresses") + ".",
            Promise::Cluster});
    if (!plan.prometheus.empty())
        out.proofs.push_back({detail::in(commands.run, plan.prometheus, 0) +
                "promtool query instant http://127.0.0.1:9090" + servedPath(plan.prometheus) + " up",
            "You see the value 1 for each server.", Promise::Scrapes});
    if (!commands.logs.empty())
        out.proofs.push_back({commands.logs,
            notifiesReceiver(plan) ? "Prints every notification, in place of your pager."
                                   : "Prints the heartbeat. Notifications go to your own receivers."});
    if (!tellers.empty()) {
        std::string command = detail::in(commands.run, tellers, 0) + detail::amtool(plan) + tryItCommand(plan);
        if (tellers.size() > 1) {
            const std::string names = areNumbered(tellers) ? "alertmanager-$n" : "$n";
            command = "for n in " + (areNumbered(tellers) ? numbersTo(tellers.size()) : namesOf(tellers)) + "; do " +
                fillBlanks(commands.run, {{"NAME", names}, {"N", "$n"}}) + detail::amtool(plan) + tryItCommand(plan) +
                "; done";
        }
        out.proofs.push_back({command,
            tellers.size() == 1
                ? "Sends a test alert. You get a notification."
                : "Sends a test alert to " + bothOrAll(tellers.size()) + " Alertmanagers. You get one notification.",
            Promise::TestAlert});
    }
    if (!plan.stopAlert.empty()) {
        const std::size_t last = plan.prometheus.size() - 1;
        out.proofs.push_back({detail::in(commands.stop, plan.prometheus, last),
            "You get one notification for " + plan.stopAlert + ".", Promise::PrometheusStops});
        out.proofs.push_back({detail::in(commands.start, plan.prometheus, last),
            "You get one notification that it is resolved.", Promise::PrometheusReturns});
    }
    out.proofs.push_back({commands.reload, "Reloads the files on all servers after a change."});
}

void addOperatorsProofs(const Plan& plan, Export& out, const std::string& up, const std::string& name)
{
    namespace detail = proofs_detail;
    const std::string kubectl = "kubectl --namespace monitoring ";
    const std::string pod = "alertmanager-" + name + "-";
    const std::size_t count = plan.alertmanager.size();
    out.proofs.push_back({up, "The operator starts the pods."});
    out.proofs.push_back({kubectl + "get prometheus,alertmanager", "All replicas are ready."});
    if (count == 0)
        return;
    const std::string amtool = " -c alertmanager -- " + detail::amtool(plan);
    if (count > 1) // the operator disables gossip for a single replica
        out.proofs.push_back({kubectl + "exec " + pod + "0" + amtool + "cluster show -o extended",
            "You see the status ready, and " + detail::counted(count, "address", "addresses") + ".", Promise::Cluster});
    std::string numbers = "0";
    for (std::size_t i = 1; i < count; ++i)
        numbers += " " + std::to_string(i);
    out.proofs.push_back(
        {"for n in " + numbers + "; do " + kubectl + "exec " + pod + "$n" + amtool + tryItCommand(plan) + "; done",
            "Sends a test alert to all Alertmanagers. You get one notification.", Promise::TestAlert});
}

} // namespace halab::deploy
