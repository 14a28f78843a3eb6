// Live rules that compare the releases and the clocks of the servers.

#include "base/durations.h"
#include "base/i18n.h"
#include "lint/finding_message.h"
#include "observe/rules/live_rule.h"

namespace halab::observe {

namespace {

/// Returns the release without the packager's suffix: "2.53.3" for "2.53.3+ds1".
std::string upstreamVersion(const LiveServer& member)
{
    const auto& release = member.observed->release;
    return release.substr(0, release.find_first_of("+~"));
}

} // namespace

void checkReleaseMismatch(const LiveCluster& cluster, RuleReporter& report)
{
    for (const auto* members : {&cluster.prometheus, &cluster.alertmanagers})
        for (const LiveServer& member : *members) {
            const LiveServer& first = members->front();
            if (upstreamVersion(member) == upstreamVersion(first))
                continue;
            report.add(member.pageLocation("/status"),
                formatMessage(I18n::tr("%1 runs release %2, but %3 runs %4. They may decide differently."),
                    asSubject(first.name()), upstreamVersion(first), asSubject(member.name()),
                    upstreamVersion(member)));
            break;
        }
}

void checkClockSkew(const LiveCluster& cluster, RuleReporter& report)
{
    constexpr Duration skewThreshold = std::chrono::seconds{5};
    std::vector<const LiveServer*> servers;
    for (const auto* members : {&cluster.prometheus, &cluster.alertmanagers})
        for (const LiveServer& member : *members)
            if (member.facts.clockOffset)
                servers.push_back(&member);
    for (const LiveServer* a : servers)
        for (const LiveServer* b : servers) {
            const Duration ahead = a->facts.clockOffset->minOffset - b->facts.clockOffset->maxOffset;
            if (ahead < skewThreshold)
                continue;
            report.add(a->pageLocation(),
                formatMessage(I18n::tr("The clock of %1 is at least %2 ahead of the clock of %3."),
                    asSubject(a->name()), formatDuration(std::chrono::floor<std::chrono::seconds>(ahead)),
                    asSubject(b->name())));
            return; // Other differences have the same cause, or are found once this one is fixed.
        }
}

const LintRule releasesDiffer{
    .id = "releases-differ",
    .severity = Severity::Warning,
    .description = "Servers of the same kind run different releases.",
    .consequence =
        "Releases differ in PromQL, in matchers and in what they accept as configuration. The servers of a pair may "
        "then decide differently. During an upgrade this is normal.",
    .fix = I18n::trNoop("Finish the upgrade: run the same release on all of them."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/migration/",
    .requirements = RuleRequirements(),
};

const LintRule clocksDiffer{
    .id = "clocks-differ",
    .severity = Severity::Warning,
    .description = "The clocks of two servers differ by at least 5 seconds.",
    .consequence =
        "Alerts and silences carry times. If the clock of an Alertmanager is ahead, it treats alerts as resolved that "
        "are still firing, and it ends silences early.",
    .fix = I18n::trNoop("Synchronise the clocks of all machines, for example with chrony or systemd-timesyncd."),
    .evidence = "https://prometheus.io/docs/alerting/latest/high_availability/",
    .requirements = RuleRequirements(),
};

} // namespace halab::observe
