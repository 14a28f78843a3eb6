// Check rules for alerts that fail to fire, and for alerts that fire needlessly.

#include "base/ascii.h"
#include "base/durations.h"
#include "base/regex.h"
#include "base/words.h"
#include "check/expressions.h"
#include "check/families.h"
#include "check/server_facts.h"

#include <algorithm>
#include <set>

namespace halab::deploy::lint {

namespace alerts {

/// Returns true if the job's service discovery drops targets that no longer exist. File and HTTP discovery do not,
/// because somebody maintains their lists.
bool doTargetsVanish(const ScrapeJob& job)
{
    return std::ranges::any_of(job.targets.discovered, [](const Text& one) {
        const std::string kind = lowerAscii(one.value);
        return !kind.starts_with("file") && !kind.starts_with("http");
    });
}

bool isNoticed(const View& view, const PrometheusSetup& setup, const ScrapeJob& job)
{
    return std::ranges::any_of(setup.alerts, [&](const AlertRule& alert) {
        const auto* expression = view.expressionOf(alert);
        return expression != nullptr && noticesAbsence(*expression, job);
    });
}

/// Returns the `up` selector of an alert that tests for down targets, or nullptr for any other alert.
const promql::VectorSelector* downSelector(const View& view, const AlertRule& alert)
{
    const auto* expression = view.expressionOf(alert);
    return expression != nullptr ? asksWhoIsDown(*expression) : nullptr;
}

/// Returns the Prometheus servers, with only the first pod of each resource, because its pods behave alike.
std::vector<const Server*> differentServers(const View& view)
{
    std::vector<const Server*> out;
    std::set<std::string> resources;
    for (const Server& server : view.deployment().servers)
        if (server.prometheus &&
            (server.resource.empty() || resources.insert(server.site + "/" + server.resource).second))
            out.push_back(&server);
    return out;
}

void lookForGoneTargets(const View& view, Report& report)
{
    for (const Server* server : differentServers(view)) {
        const PrometheusSetup& setup = *server->prometheus;
        for (const AlertRule& alert : setup.alerts) {
            const auto* up = downSelector(view, alert);
            if (up == nullptr)
                continue;
            const auto job = std::ranges::find_if(setup.jobs, [&](const ScrapeJob& one) {
                return doTargetsVanish(one) && mayMean(*up, one) && !isNoticed(view, setup, one);
            });
            if (job != setup.jobs.end())
                report.add(alert.expression.place,
                    filled(Words::tr("%2 does not fire if a target of the job %1 disappears from service discovery."),
                        {job->name.value, alert.name.value}));
        }
    }
}

Duration intervalOf(const PrometheusSetup& setup, const ScrapeJob& job)
{
    return job.interval.value_or(setup.scrapeInterval);
}

/// Returns the shortest scrape interval of the jobs that `selector` may match, or zero if it is unknown.
Duration intervalOf(const PrometheusSetup& setup, const promql::VectorSelector& selector)
{
    std::optional<Duration> out;
    for (const ScrapeJob& job : setup.jobs)
        if (mayMean(selector, job))
            out = std::min(out.value_or(Duration::max()), intervalOf(setup, job));
    return out.value_or(setup.jobs.empty() && setup.areJobsKnown ? setup.scrapeInterval : Duration{});
}

/// Reports `alert` if its `for` is so short that a single scrape can make it fire.
void checkAlert(const View& view, const PrometheusSetup& setup, const AlertRule& alert, Report& report)
{
    const auto* expression = view.expressionOf(alert);
    if (expression == nullptr)
        return;
    Duration interval{};
    for (const auto* selector : newestSamples(*expression)) {
        const Duration its = intervalOf(setup, *selector);
        if (its == Duration{})
            return;
        interval = std::max(interval, its);
    }
    const bool isAboutUp = asksWhoIsDown(*expression) != nullptr;
    const Duration holds = alert.holds.value_or(Duration{});
    const bool isWritten = alert.holdsPlace.line > 0;
    if (interval == Duration{} || holds >= 2 * interval || (isWritten && !alert.holds) ||
        (holds == Duration{} && !isAboutUp))
        return;
    const auto text = isAboutUp
        ? Words::tr("One missed scrape can make %1 fire. Its `for` is %2, and the scrape interval is %3.")
        : Words::tr("A single sample can make %1 fire. Its `for` is %2, and the scrape interval is %3.");
    Finding& finding = report.add(isWritten ? alert.holdsPlace : alert.expression.place,
        filled(text, {alert.name.value, formatDuration(holds), formatDuration(interval)}));
    if (isWritten)
        finding.repair = view.files().replace(alert.holdsPlace, formatDuration(holds), formatDuration(2 * interval));
}

/// Reports jobs whose interval is too long to tolerate one failed scrape. A series ends when it has no sample within
/// the lookback period.
void checkIntervals(const View& view, const Server& server, Report& report)
{
    const auto lookback = spanOfFlag(server, "query.lookback-delta", std::chrono::minutes{5});
    if (!lookback)
        return;
    const PrometheusSetup& setup = *server.prometheus;
    for (const ScrapeJob& job : setup.jobs) {
        const Duration interval = intervalOf(setup, job);
        const bool isAskedFor = std::ranges::any_of(setup.alerts, [&](const AlertRule& alert) {
            const auto* up = downSelector(view, alert);
            return up != nullptr && mayMean(*up, job);
        });
        if (5 * interval > 2 * *lookback && isAskedFor)
            report.add(job.place,
                filled(Words::tr("The job %1 is scraped every %2. One missed scrape leaves a gap, because queries only "
                                 "look back %3."),
                    {job.name.value, formatDuration(interval), formatDuration(*lookback)}));
    }
}

void lookForShortWaits(const View& view, Report& report)
{
    for (const Server* server : differentServers(view)) {
        for (const AlertRule& alert : server->prometheus->alerts)
            checkAlert(view, *server->prometheus, alert, report);
        checkIntervals(view, *server, report);
    }
}

void lookForMissingFiles(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        for (const Text& file : server.prometheus->missingRuleFiles) {
            if (file.value.find_first_of("*?[") == std::string::npos)
                report.add({&server}, file.place,
                    filled(Words::tr("The rule file %1 does not exist, so its alerts never fire."), {file.value}));
            else
                report
                    .add(file.place,
                        filled(Words::tr("No rule file matches %1, so Prometheus loads no alerts from there."),
                            {file.value}))
                    .severity = Severity::Warning;
        }
    }
}

/// Returns true if the template `text` prints the alert's value. One that only compares it has few distinct results.
bool writesValue(std::string_view text)
{
    static const Regex value = *Regex::compile(R"((\$value|\.Value)\b)");
    static const Regex control = *Regex::compile(R"(^[-\s]*(if|else|with|range|/\*|\$\w+\s*:?=)\W)");
    for (auto at = text.find("{{"); at != std::string_view::npos; at = text.find("{{")) {
        text.remove_prefix(at + 2);
        const auto action = text.substr(0, text.find("}}"));
        if (value.matches(action) && !control.matches(action))
            return true;
        text.remove_prefix(action.size());
    }
    return false;
}

void lookForValuesInLabels(const View& view, Report& report)
{
    for (const Server* server : differentServers(view))
        for (const AlertRule& alert : server->prometheus->alerts)
            for (const auto& [name, text] : alert.labels)
                if (writesValue(text))
                    report.add(alert.place,
                        filled(Words::tr("The label %1 of %2 contains the alert's value. Each new value is a new "
                                         "alert, and replicas send different ones."),
                            {name, alert.name.value}));
}

} // namespace alerts

const Rule goneTargetNotDown{
    .id = "gone-target-not-down",
    .severity = Severity::Warning,
    .found =
        "An alert uses up == 0 for targets from service discovery, and no rule notices when such a target disappears.",
    .happens = "A deleted pod disappears from the target list. Its up series ends instead of falling to 0, so the "
               "alert never fires, or resolves at once.",
    .fix = Words::marked("List the expected targets in static_configs, or add an alert for missing ones: "
                         "count(up{job=\"…\"}) < 2 or absent(up{job=\"…\"})."),
    .evidence = "PO#1648 HC#4368 P#1504",
    .look = alerts::lookForGoneTargets,
};

const Rule forShorterThanAScrape{
    .id = "for-shorter-than-a-scrape",
    .severity = Severity::Warning,
    .found = "A single missed scrape can make an alert fire. Its `for` is shorter than two scrape intervals, or it "
             "checks up and has no `for` at all. The rule also reports targets that are scraped less often than every "
             "two minutes, because queries only look back five minutes.",
    .happens = "If one of the two servers misses a single scrape, the alert fires and resolves again.",
    .fix = Words::marked(
        "Set `for` to at least two scrape intervals. If an alert keeps coming and going, add keep_firing_for."),
    .evidence = "AM#204 P#6816 https://github.com/m-lab/prometheus-support/issues/630",
    .look = alerts::lookForShortWaits,
};

const Rule valueInLabel{
    .id = "value-in-label",
    .severity = Severity::Warning,
    .found = "A label of an alerting rule contains $value. Labels are the identity of an alert.",
    .happens = "When the value changes, the alert resolves and a new one starts, so `for` may never be reached. Two "
               "servers scrape at different moments and send different alerts, which Alertmanager cannot deduplicate.",
    .fix = Words::marked("Move the value to an annotation."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/",
    .look = alerts::lookForValuesInLabels,
};

const Rule ruleFileMissing{
    .id = "rule-file-missing",
    .severity = Severity::Error,
    .found =
        "An entry of rule_files names a file that does not exist. A pattern that matches no file is only a warning.",
    .happens = "Prometheus starts without an error, but these alerts are missing.",
    .isMeasured = true,
    .fix = Words::marked("Write the path relative to prometheus.yml, and check that the file is mounted."),
    .evidence = "",
    .look = alerts::lookForMissingFiles,
};

} // namespace halab::deploy::lint
