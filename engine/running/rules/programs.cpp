// Live rules that compare the releases and the clocks of the servers.

#include "base/durations.h"
#include "base/words.h"
#include "running/rules/live_rule.h"

namespace halab::running {

using deploy::lint::Report;
using deploy::lint::Rule;
using deploy::lint::Severity;

namespace programs_detail {

/// Returns the release without the packager's suffix: "2.53.3" for "2.53.3+ds1".
std::string numberOf(const Member& member)
{
    const auto& release = member.seen->release;
    return release.substr(0, release.find_first_of("+~"));
}

} // namespace programs_detail

void lookForOtherReleases(const Cluster& cluster, Report& report)
{
    using programs_detail::numberOf;
    for (const auto* members : {&cluster.prometheus, &cluster.alertmanagers})
        for (const Member& member : *members) {
            const Member& first = members->front();
            if (numberOf(member) == numberOf(first))
                continue;
            report.add(member.page("/status"),
                filled(Words::tr("%1 runs release %2, but %3 runs %4. They may decide differently."),
                    {first.name(), numberOf(first), member.name(), numberOf(member)}));
            break;
        }
}

void lookForOtherClocks(const Cluster& cluster, Report& report)
{
    constexpr Duration harmless = std::chrono::seconds{5};
    std::vector<const Member*> all;
    for (const auto* members : {&cluster.prometheus, &cluster.alertmanagers})
        for (const Member& member : *members)
            if (member.facts.clock)
                all.push_back(&member);
    for (const Member* a : all)
        for (const Member* b : all) {
            const Duration ahead = a->facts.clock->least - b->facts.clock->most;
            if (ahead < harmless)
                continue;
            report.add(a->page(),
                filled(Words::tr("The clock of %1 is at least %2 ahead of the clock of %3."),
                    {a->name(), formatDuration(std::chrono::floor<std::chrono::seconds>(ahead)), b->name()}));
            return; // Other differences have the same cause, or are found once this one is fixed.
        }
}

const Rule releasesDiffer{
    .id = "releases-differ",
    .severity = Severity::Warning,
    .found = "Servers of the same kind run different releases.",
    .happens =
        "Releases differ in PromQL, in matchers and in what they accept as configuration. The servers of a pair may "
        "then decide differently. During an upgrade this is normal.",
    .fix = Words::marked("Finish the upgrade: run the same release on all of them."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/migration/",
};

const Rule clocksDiffer{
    .id = "clocks-differ",
    .severity = Severity::Warning,
    .found = "The clocks of two servers differ by at least 5 seconds.",
    .happens =
        "Alerts and silences carry times. If the clock of an Alertmanager is ahead, it treats alerts as resolved that "
        "are still firing, and it ends silences early.",
    .fix = Words::marked("Synchronise the clocks of all machines, for example with chrony or systemd-timesyncd."),
    .evidence = "https://prometheus.io/docs/alerting/latest/high_availability/",
};

} // namespace halab::running
