// The live rule that compares the targets of Prometheus replicas. Even with the same jobs, they may discover or reach
// different ones.

#include "base/i18n.h"
#include "base/url.h"
#include "lint/finding_message.h"
#include "observe/rules/live_rule.h"

#include <algorithm>
#include <map>
#include <optional>

namespace halab::observe {

using lint::FindingMessage;

namespace {

struct TargetDifference {
    Severity severity = Severity::Warning;
    FindingMessage message;
};

/// Returns whether the target has a loopback address, which means a different machine on each server.
bool isLoopbackTarget(const TargetFact& target)
{
    const auto url = parseUrl(target.url);
    return url && (url->host == "localhost" || url->host == "127.0.0.1" || url->host == "::1");
}

/// Returns whether `job` uses, or may use, service discovery on the Prometheus `member`. Only the targets of such jobs
/// are compared here. Static target lists are compared by the configuration check, which allows each server to list
/// itself as a target.
bool usesServiceDiscovery(const LiveServer& member, const std::string& job)
{
    const auto& setup = member.server->prometheus;
    if (!setup)
        return false;
    const auto found =
        std::ranges::find_if(setup->jobs, [&](const auto& scrapeJob) { return scrapeJob.name.value == job; });
    return found == setup->jobs.end() ? !setup->areJobsKnown : !found->targets.discoveryKeys.empty();
}

/// Compares the targets of the scrape job `job` on two Prometheus servers. Describes the first target that only `a`
/// discovers, or that only `a` can scrape. Returns std::nullopt if there is no such target.
std::optional<TargetDifference> compareJobTargets(const std::string& job, const LiveServer& a, const LiveServer& b)
{
    const auto& targetsA = a.facts.prometheus->targets.at(job);
    const auto& jobsB = b.facts.prometheus->targets;
    const bool isDiscovered = usesServiceDiscovery(a, job) && usesServiceDiscovery(b, job);
    if (!jobsB.contains(job) && isDiscovered)
        return TargetDifference{.severity = Severity::Error,
            .message =
                formatMessage(I18n::tr("%2 finds no target of the job %3, while %1 finds %4. If %1 fails, nobody "
                                       "scrapes them."),
                    asSubject(a.name()), asSubject(b.name()), job, std::to_string(targetsA.size()))};
    if (!jobsB.contains(job))
        return std::nullopt;
    std::map<std::string_view, const TargetFact*> targetsBByUrl;
    for (const TargetFact& target : jobsB.at(job))
        targetsBByUrl[target.url] = &target;
    for (const TargetFact& target : targetsA) {
        const auto other = targetsBByUrl.find(target.url);
        if (other == targetsBByUrl.end() && isDiscovered && !isLoopbackTarget(target))
            return TargetDifference{
                .message = formatMessage(I18n::tr("%1 finds the target %4 of the job %3, but %2 does not."),
                    asSubject(a.name()), asSubject(b.name()), job, asSubject(target.instance))};
        if (other != targetsBByUrl.end() && target.health == "up" && other->second->health == "down" &&
            !isLoopbackTarget(target))
            return TargetDifference{
                .message = formatMessage(I18n::tr("%1 scrapes the target %4 of the job %3, but %2 cannot: %5"),
                    asSubject(a.name()), asSubject(b.name()), job, asSubject(target.instance), other->second->error)};
    }
    return std::nullopt;
}

/// Returns whether the server's targets were read, and it is not still waiting for its first discovery.
bool areTargetsComparable(const LiveServer& member)
{
    const auto& facts = *member.facts.prometheus;
    return facts.areTargetsKnown && !(facts.targets.empty() && startedWithin(member, discoveryTime));
}

/// Looks for scrape targets that a replica of the Prometheus `member` has, but that `member` lacks or cannot scrape.
/// Returns the most severe such difference, or std::nullopt if there is none.
std::optional<TargetDifference> worstTargetDifference(const LiveServer& member, const LiveCluster& cluster)
{
    std::optional<TargetDifference> out;
    for (const LiveServer& other : cluster.prometheus) {
        if (&other == &member || &cluster.view.groupOf(*other.server) != &cluster.view.groupOf(*member.server))
            continue;
        for (const auto& [job, targets] : other.facts.prometheus->targets)
            if (auto difference = compareJobTargets(job, other, member);
                difference && (!out || difference->severity < out->severity))
                out = std::move(difference);
    }
    return out;
}

} // namespace

void checkTargetMismatch(const LiveCluster& cluster, RuleReporter& report)
{
    for (const LiveServer& member : cluster.prometheus)
        if (const auto difference =
                areTargetsComparable(member) ? worstTargetDifference(member, cluster) : std::nullopt)
            report.add(member.pageLocation("/targets"), difference->message).severity = difference->severity;
}

const LintRule targetsDiffer{
    .id = "targets-differ",
    .severity = Severity::Error,
    .description =
        "The service discovery of one Prometheus of a pair finds no target of a job. If it only misses some "
        "targets, or cannot scrape one that the other server can, this is a warning: they may have just changed.",
    .consequence = "Alerts about these targets depend on a single server. A server that cannot reach a healthy target "
                   "reports it as down.",
    .fix = I18n::trNoop("Compare the page Targets of both servers. Check that both can read the same files of targets, "
                        "and reach the service discovery and the targets."),
    .evidence = "https://prometheus.io/docs/introduction/faq/",
    .requirements = RuleRequirements(
        {needs::prometheusPair, needs::prometheusYml, needs::prometheus(ServerAspect::State, "targets")}),
};

} // namespace halab::observe
