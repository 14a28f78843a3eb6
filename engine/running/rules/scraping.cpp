// The live rule that compares the targets of Prometheus replicas. Even with the same jobs, they may discover or reach
// different ones.

#include "base/url.h"
#include "base/words.h"
#include "running/rules/live_rule.h"

#include <algorithm>
#include <map>
#include <optional>

namespace halab::running {

using deploy::lint::Report;
using deploy::lint::Rule;
using deploy::lint::Severity;

namespace scraping_detail {

struct Difference {
    Severity severity = Severity::Warning;
    std::string message;
};

/// Returns whether the target has a loopback address, which means a different machine on each server.
bool isOwnMachine(const TargetFact& target)
{
    const auto url = parseUrl(target.url);
    return url && (url->host == "localhost" || url->host == "127.0.0.1" || url->host == "::1");
}

/// Returns whether the job uses, or may use, service discovery. Static targets are left to the comparison of the
/// configurations, in which each server may list itself.
bool asksDiscovery(const Member& member, const std::string& job)
{
    const auto& setup = member.server->prometheus;
    if (!setup)
        return false;
    const auto found = std::ranges::find_if(setup->jobs, [&](const auto& one) { return one.name.value == job; });
    return found == setup->jobs.end() ? !setup->areJobsKnown : !found->targets.discovered.empty();
}

/// Describes the first target of `job` that `a` discovers or reaches but `b` does not. Returns std::nullopt if there is
/// none.
std::optional<Difference> differenceIn(const std::string& job, const Member& a, const Member& b)
{
    const auto& its = a.facts.prometheus->targets.at(job);
    const auto& all = b.facts.prometheus->targets;
    const bool isDiscovered = asksDiscovery(a, job) && asksDiscovery(b, job);
    if (!all.contains(job) && isDiscovered)
        return Difference{.severity = Severity::Error,
            .message = filled(Words::tr("%2 finds no target of the job %3, while %1 finds %4. If %1 fails, nobody "
                                        "scrapes them."),
                {a.name(), b.name(), job, std::to_string(its.size())})};
    if (!all.contains(job))
        return std::nullopt;
    std::map<std::string_view, const TargetFact*> others;
    for (const TargetFact& target : all.at(job))
        others[target.url] = &target;
    for (const TargetFact& target : its) {
        const auto other = others.find(target.url);
        if (other == others.end() && isDiscovered && !isOwnMachine(target))
            return Difference{.message = filled(Words::tr("%1 finds the target %4 of the job %3, but %2 does not."),
                                  {a.name(), b.name(), job, target.instance})};
        if (other != others.end() && target.health == "up" && other->second->health == "down" && !isOwnMachine(target))
            return Difference{.message = filled(Words::tr("%1 scrapes the target %4 of the job %3, but %2 cannot: %5"),
                                  {a.name(), b.name(), job, target.instance, other->second->error})};
    }
    return std::nullopt;
}

/// Returns whether the server's targets were read, and it is not still waiting for its first discovery.
bool hasTargets(const Member& member)
{
    const auto& facts = *member.facts.prometheus;
    return facts.areTargetsKnown && !(facts.targets.empty() && isFresh(member, discoveryTime));
}

/// Returns the most severe case in which `member` misses targets of its replicas, or std::nullopt if there is none.
std::optional<Difference> lackOf(const Member& member, const Cluster& cluster)
{
    std::optional<Difference> out;
    for (const Member& other : cluster.prometheus) {
        if (&other == &member || &cluster.view.groupOf(*other.server) != &cluster.view.groupOf(*member.server))
            continue;
        for (const auto& [job, targets] : other.facts.prometheus->targets)
            if (auto one = differenceIn(job, other, member); one && (!out || one->severity < out->severity))
                out = std::move(one);
    }
    return out;
}

} // namespace scraping_detail

void lookForOtherTargets(const Cluster& cluster, Report& report)
{
    using namespace scraping_detail;
    for (const Member& member : cluster.prometheus)
        if (const auto lack = hasTargets(member) ? lackOf(member, cluster) : std::nullopt)
            report.add(member.page("/targets"), lack->message).severity = lack->severity;
}

const Rule targetsDiffer{
    .id = "targets-differ",
    .severity = Severity::Error,
    .found = "The service discovery of one Prometheus of a pair finds no target of a job. If it only misses some "
             "targets, or cannot scrape one that the other server can, this is a warning: they may have just changed.",
    .happens = "Alerts about these targets depend on a single server. A server that cannot reach a healthy target "
               "reports it as down.",
    .fix =
        Words::marked("Compare the page Targets of both servers. Check that both can read the same files of targets, "
                      "and reach the service discovery and the targets."),
    .evidence = "https://prometheus.io/docs/introduction/faq/",
};

} // namespace halab::running
