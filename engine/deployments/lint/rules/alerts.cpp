// Check rules for alerts that fail to fire, and for alerts that fire needlessly.

#include "base/ascii.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "deploy/sources/folders.h"
#include "lint/expressions.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "promql/functions.h"

#include <algorithm>
#include <array>
#include <set>

namespace halab::lint {

namespace {

/// Returns true if the job's service discovery drops targets that no longer exist. File and HTTP discovery do not,
/// because somebody maintains their lists.
bool canTargetsVanish(const deploy::ScrapeJob& job)
{
    return std::ranges::any_of(job.targets.discoveryKeys, [](const deploy::SourceValue& discovery) {
        const std::string kind = lowerAscii(discovery.value);
        return !kind.starts_with("file") && !kind.starts_with("http");
    });
}

/// Returns the expressions of the alerts that may notice a missing job.
std::vector<const promql::Expr*> findAbsenceAlerts(const DeploymentView& view, const deploy::PrometheusSetup& setup)
{
    std::vector<const promql::Expr*> out;
    for (const deploy::AlertRule& alert : setup.alerts)
        if (const auto* expression = view.expressionOf(alert);
            expression != nullptr && mayDetectMissingJob(*expression))
            out.push_back(expression);
    return out;
}

/// Returns the `up` selector of an alert that tests for down targets, or nullptr for any other alert.
const promql::VectorSelector* downSelector(const DeploymentView& view, const deploy::AlertRule& alert)
{
    const auto* expression = view.expressionOf(alert);
    return expression != nullptr ? findTargetDownSelector(*expression) : nullptr;
}

/// Returns the Prometheus servers to check. The pods of one resource behave alike, so only the first pod is included.
std::vector<const deploy::DeployedServer*> distinctPrometheusServers(const DeploymentView& view)
{
    std::vector<const deploy::DeployedServer*> out;
    std::set<std::string> resources;
    for (const deploy::DeployedServer& server : view.deployment().servers)
        if (server.prometheus &&
            (server.resource.empty() || resources.insert(server.site + "/" + server.resource).second))
            out.push_back(&server);
    return out;
}

/// Returns true if the job finds only Alertmanagers, and an alert compares the number of their peers. A pod that
/// disappears from service discovery also leaves its cluster.
bool isWatchedByPeers(const DeploymentView& view, const deploy::PrometheusSetup& setup, const deploy::ScrapeJob& job)
{
    std::set<deploy::ServerKind> kinds;
    for (const deploy::MonitorEndpoint& endpoint :
        job.monitorEndpoints.value_or(std::vector<deploy::MonitorEndpoint>()))
        for (const deploy::MonitorTarget& target : endpoint.targets)
            if (const deploy::DeployedServer* server = view.deployment().server(target.server))
                kinds.insert(server->kind);
    const auto countsPeers = [&](const deploy::AlertRule& alert) {
        const auto* expression = view.expressionOf(alert);
        return expression != nullptr && std::ranges::any_of(allSelectors(*expression), [&](const auto* selector) {
            return selector->name == "alertmanager_cluster_members" && mayMatchJob(*selector, job);
        });
    };
    return kinds == std::set{deploy::ServerKind::Alertmanager} && std::ranges::any_of(setup.alerts, countsPeers);
}

void checkVanishingTargets(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer* server : distinctPrometheusServers(view)) {
        const deploy::PrometheusSetup& setup = *server->prometheus;
        const auto absenceAlerts = findAbsenceAlerts(view, setup);
        const auto vanishesUnnoticed = [&](const deploy::ScrapeJob* job) {
            return canTargetsVanish(*job) && !isWatchedByPeers(view, setup, *job) &&
                std::ranges::none_of(absenceAlerts, [&](const auto* alert) { return detectsMissingJob(*alert, *job); });
        };
        for (const deploy::AlertRule& alert : setup.alerts) {
            const auto* up = downSelector(view, alert);
            if (up == nullptr)
                continue;
            const auto jobs = view.jobIndexOf(setup).jobsOf(*up);
            if (const auto job = std::ranges::find_if(jobs, vanishesUnnoticed); job != jobs.end())
                report.add(alert.expression.location,
                    formatText(
                        I18n::tr("%2 does not fire if a target of the job %1 disappears from service discovery."),
                        {(*job)->name.value, alert.name.value}));
        }
    }
}

Duration scrapeIntervalOf(const deploy::PrometheusSetup& setup, const deploy::ScrapeJob& job)
{
    return job.interval.value_or(setup.scrapeInterval);
}

/// Returns the shortest scrape interval among the jobs that the PromQL `selector` may match. Returns zero if the
/// interval is unknown.
Duration scrapeIntervalOf(
    const DeploymentView& view, const deploy::PrometheusSetup& setup, const promql::VectorSelector& selector)
{
    std::optional<Duration> out;
    for (const deploy::ScrapeJob* job : view.jobIndexOf(setup).jobsOf(selector))
        out = std::min(out.value_or(Duration::max()), scrapeIntervalOf(setup, *job));
    return out.value_or(setup.jobs.empty() && setup.areJobsKnown ? setup.scrapeInterval : Duration{});
}

constexpr Duration defaultLookback = std::chrono::minutes{5};

std::optional<Duration> lookbackOf(const deploy::DeployedServer& server)
{
    return durationOfFlag(server, "query.lookback-delta", defaultLookback);
}

/// Returns true if `expression` only compares and combines the latest samples, so that its result ends when they do.
bool followsLatestSamples(const promql::Expr& expression)
{
    if (expression.as<promql::Call>() != nullptr || expression.as<promql::Aggregate>() != nullptr)
        return false;
    return std::ranges::all_of(
        promql::childrenOf(expression), [](const promql::ExprPtr* child) { return followsLatestSamples(**child); });
}

/// Returns the scrape interval of the alert's series if each sample expires before `for` is over, otherwise zero.
Duration findStarvingInterval(
    const DeploymentView& view, const deploy::DeployedServer& server, const deploy::AlertRule& alert)
{
    const auto* expression = view.expressionOf(alert);
    const auto lookback = lookbackOf(server);
    if (expression == nullptr || !lookback || alert.forDuration < lookback || !followsLatestSamples(*expression))
        return {};
    const deploy::PrometheusSetup& setup = *server.prometheus;
    const auto selectors = instantSelectors(*expression);
    if (selectors.empty() || selectors.size() != allSelectors(*expression).size())
        return {};
    Duration interval = Duration::max();
    for (const auto* selector : selectors)
        interval = std::min(interval, scrapeIntervalOf(view, setup, *selector));
    // An evaluation has to fall between the expiry of one sample and the next scrape.
    return interval > *lookback && interval >= *lookback + alert.groupInterval.value_or(setup.evaluationInterval)
        ? interval
        : Duration{};
}

void checkAlertNeverFires(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer* server : distinctPrometheusServers(view))
        for (const deploy::AlertRule& alert : server->prometheus->alerts)
            if (const Duration interval = findStarvingInterval(view, *server, alert); interval > Duration{})
                report.add({server}, alert.forLocation,
                    formatText(I18n::tr("%1 can never fire. Its `for` is %2, but its series is scraped every %3 and "
                                        "ends %4 after each scrape."),
                        {alert.name.value, formatDuration(*alert.forDuration), formatDuration(interval),
                            formatDuration(*lookbackOf(*server))}));
}

/// Adds the ranges in `expression` that are passed to a function which needs two samples.
void collectTwoSampleRanges(const promql::Expr& expression, std::vector<const promql::MatrixSelector*>& out)
{
    constexpr auto functions =
        std::to_array<std::string_view>({"rate", "irate", "increase", "delta", "idelta", "deriv", "predict_linear"});
    if (const auto* call = expression.as<promql::Call>();
        call != nullptr && std::ranges::contains(functions, std::string_view(call->function->name)))
        if (const auto* range = call->arguments.front()->as<promql::MatrixSelector>())
            out.push_back(range);
    for (const promql::ExprPtr* child : promql::childrenOf(expression))
        collectTwoSampleRanges(**child, out);
}

void checkRangeTooShort(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer* server : distinctPrometheusServers(view)) {
        const deploy::PrometheusSetup& setup = *server->prometheus;
        Duration shortest = setup.scrapeInterval;
        for (const deploy::ScrapeJob& job : setup.jobs)
            shortest = std::min(shortest, scrapeIntervalOf(setup, job));
        for (const deploy::AlertRule& alert : setup.alerts) {
            std::vector<const promql::MatrixSelector*> ranges;
            if (const auto* expression = view.expressionOf(alert))
                collectTwoSampleRanges(*expression, ranges);
            for (const promql::MatrixSelector* range : ranges) {
                const auto& selector = *range->selector->as<promql::VectorSelector>();
                const Duration interval = std::max(shortest, scrapeIntervalOf(view, setup, selector));
                const Duration length = std::chrono::milliseconds{range->range};
                if (length <= interval && !selector.name.contains(':')) // not a recorded series
                    report.add({server}, alert.expression.location,
                        formatText(I18n::tr("%1 needs two samples within %2, but the scrape interval is %3."),
                            {alert.name.value, formatDuration(length), formatDuration(interval)}));
            }
        }
    }
}

/// Returns the time from the first evaluation that finds the alert's condition true to the one at which it fires.
Duration pendingTimeOf(const deploy::PrometheusSetup& setup, const deploy::AlertRule& alert)
{
    const Duration hold = alert.forDuration.value_or(Duration{});
    const Duration step = alert.groupInterval.value_or(setup.evaluationInterval);
    return step > Duration{} ? (hold + step - Duration{1}) / step * step : hold;
}

/// Reports `alert` if it fires before the next scrape replaces the sample that made it pending. A missing or zero `for`
/// is reported only if the alert tests for down targets.
void checkForDuration(const DeploymentView& view, const deploy::DeployedServer& server, const deploy::AlertRule& alert,
    RuleReporter& report)
{
    const deploy::PrometheusSetup& setup = *server.prometheus;
    const auto* expression = view.expressionOf(alert);
    if (expression == nullptr || findStarvingInterval(view, server, alert) > Duration{})
        return;
    Duration interval{};
    for (const auto* selector : instantSelectors(*expression)) {
        const Duration selectorInterval = scrapeIntervalOf(view, setup, *selector);
        if (selectorInterval == Duration{})
            return;
        interval = std::max(interval, selectorInterval);
    }
    const bool isAboutUp = findTargetDownSelector(*expression) != nullptr;
    const Duration forDuration = alert.forDuration.value_or(Duration{});
    const bool hasForKey = alert.forLocation.line > 0;
    if (interval == Duration{} || pendingTimeOf(setup, alert) >= interval || (hasForKey && !alert.forDuration) ||
        (forDuration == Duration{} && !isAboutUp))
        return;
    const auto text = isAboutUp
        ? I18n::tr("One missed scrape can make %1 fire. Its `for` is %2, and the scrape interval is %3.")
        : I18n::tr("A single sample can make %1 fire. Its `for` is %2, and the scrape interval is %3.");
    CheckFinding& finding = report.add(hasForKey ? alert.forLocation : alert.expression.location,
        formatText(text, {alert.name.value, formatDuration(forDuration), formatDuration(interval)}));
    if (interval >= lookbackOf(server).value_or(defaultLookback)) // a longer `for` would never be reached
        finding.fix = I18n::tr(alertNeverFires.fix.data());
    else if (hasForKey)
        finding.repair =
            view.files().replace(alert.forLocation, formatDuration(forDuration), formatDuration(2 * interval));
}

/// Reports jobs whose scrape interval is too long to tolerate one failed scrape. A series ends when it has no sample
/// within the lookback period. Only jobs that have an alert for down targets are reported.
void checkIntervalsAgainstLookback(
    const DeploymentView& view, const deploy::DeployedServer& server, RuleReporter& report)
{
    const auto lookback = lookbackOf(server);
    if (!lookback)
        return;
    const deploy::PrometheusSetup& setup = *server.prometheus;
    for (const deploy::ScrapeJob& job : setup.jobs) {
        const Duration interval = scrapeIntervalOf(setup, job);
        const auto isDownAlert = [&](const deploy::AlertRule& alert) {
            const auto* up = downSelector(view, alert);
            return up != nullptr && mayMatchJob(*up, job);
        };
        if (5 * interval > 2 * *lookback && std::ranges::any_of(setup.alerts, isDownAlert))
            report.add(job.location,
                formatText(
                    I18n::tr("The job %1 is scraped every %2. One missed scrape leaves a gap, because queries only "
                             "look back %3."),
                    {job.name.value, formatDuration(interval), formatDuration(*lookback)}));
    }
}

void checkShortForDurations(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer* server : distinctPrometheusServers(view)) {
        for (const deploy::AlertRule& alert : server->prometheus->alerts)
            checkForDuration(view, *server, alert, report);
        checkIntervalsAgainstLookback(view, *server, report);
    }
}

void checkMissingRuleFiles(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        for (const deploy::SourceValue& file : server.prometheus->missingRuleFiles) {
            if (file.value.find_first_of("*?[") == std::string::npos)
                report.add({&server}, file.location,
                    formatText(I18n::tr("The rule file %1 does not exist, so its alerts never fire."), {file.value}));
            else
                report
                    .add(file.location,
                        formatText(I18n::tr("No rule file matches %1, so Prometheus loads no alerts from there."),
                            {file.value}))
                    .severity = Severity::Warning;
        }
    }
}

/// Reports the rule files that are mounted for `server`, but whose alerts are all missing from `loadedAlerts`.
void checkUnlistedRuleFiles(
    const deploy::DeployedServer& server, const std::set<std::string>& loadedAlerts, RuleReporter& report)
{
    for (const deploy::ServerFile& file : server.files) {
        const bool hasRuleExtension =
            file.path.ends_with(".yml") || file.path.ends_with(".yaml") || file.path.ends_with(".rules");
        if (!file.document.root || !hasRuleExtension || deploy::isSamplePath({}, file.path))
            continue;
        deploy::PrometheusSetup content;
        deploy::addRules(*file.document.root, file.document.location.file, content);
        const auto isLoaded = [&](const deploy::AlertRule& alert) { return loadedAlerts.contains(alert.name.value); };
        if (!content.alerts.empty() && std::ranges::none_of(content.alerts, isLoaded))
            report.add({&server}, content.alerts.front().location,
                formatText(I18n::tr("No entry of rule_files matches %1, so its alerts never fire."), {file.path}));
    }
}

void checkRulesNotLoaded(const DeploymentView& view, RuleReporter& report)
{
    const deploy::Deployment& deployment = view.deployment();
    for (const deploy::IgnoredSetting& ignored : deployment.ignoredSettings)
        if (const auto* server = deployment.server(ignored.subject);
            server != nullptr && ignored.reason == deploy::IgnoredSetting::Reason::RulesNotSelected)
            report.add({server}, ignored.key.location,
                formatText(I18n::tr("No Prometheus selects the PrometheusRule %1, so its alerts never fire."),
                    {ignored.key.value}));
    for (const deploy::IgnoredSetting& ignored : deployment.ignoredSettings)
        if (ignored.reason == deploy::IgnoredSetting::Reason::RuleListBesideMap)
            report
                .add(ignored.key.location,
                    I18n::tr(
                        "The chart ignores additionalPrometheusRules beside additionalPrometheusRulesMap, so these "
                        "alerts never fire."))
                .fix = I18n::tr("Move these rules into additionalPrometheusRulesMap.");
    std::set<std::string> loadedAlerts;
    for (const deploy::DeployedServer* server : distinctPrometheusServers(view))
        for (const deploy::AlertRule& alert : server->prometheus->alerts)
            loadedAlerts.insert(alert.name.value);
    // A wrong entry of rule_files is reported by rule-file-missing.
    for (const deploy::DeployedServer* server : distinctPrometheusServers(view))
        if (server->areNamesKnown && !deployment.isLab && areAllRulesLoaded(*server->prometheus))
            checkUnlistedRuleFiles(*server, loadedAlerts, report);
}

/// Returns true if the template `text` prints the alert's value. A template that only compares the value does not
/// count, because it produces few distinct outputs.
bool printsAlertValue(std::string_view text)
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

void checkValuesInLabels(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer* server : distinctPrometheusServers(view))
        for (const deploy::AlertRule& alert : server->prometheus->alerts)
            for (const auto& [name, text] : alert.labels)
                if (printsAlertValue(text))
                    report.add(alert.location,
                        formatText(I18n::tr("The label %1 of %2 contains the alert's value. Each new value is a new "
                                            "alert, and replicas send different ones."),
                            {name, alert.name.value}));
}

} // namespace

const LintRule vanishedTargetNotDetected{
    .id = "gone-target-not-down",
    .severity = Severity::Warning,
    .description =
        "An alert uses up == 0 for targets from service discovery, and no rule notices when such a target disappears.",
    .consequence = "A deleted pod disappears from the target list. Its up series ends instead of falling to 0, so the "
                   "alert never fires, or resolves at once.",
    .fix = I18n::trNoop("List the expected targets in static_configs, or add an alert for missing ones: "
                        "count(up{job=\"…\"}) < 2 or absent(up{job=\"…\"})."),
    .evidence = "PO#1648 HC#4368 P#1504",
    .requirements = RuleRequirements({needs::prometheusYml, needs::jobs, needs::expressions}),
    .check = checkVanishingTargets,
};

const LintRule forShorterThanAScrape{
    .id = "for-shorter-than-a-scrape",
    .severity = Severity::Warning,
    .description =
        "A single missed scrape can make an alert fire. Its `for` ends before the next scrape, or it "
        "checks up and has no `for` at all. The rule also reports targets that are scraped less often than every "
        "two minutes, because queries only look back five minutes.",
    .consequence = "If one of the two servers misses a single scrape, the alert fires and resolves again.",
    .fix = I18n::trNoop(
        "Set `for` to at least two scrape intervals. If an alert keeps coming and going, add keep_firing_for."),
    .evidence = "AM#204 P#6816 https://github.com/m-lab/prometheus-support/issues/630",
    .requirements = RuleRequirements({needs::prometheusYml, needs::jobs, needs::expressions}),
    .check = checkShortForDurations,
};

const LintRule alertNeverFires{
    .id = "alert-never-fires",
    .severity = Severity::Error,
    .description = "An alert has a `for` of five minutes or more, and its series is scraped less often than that.",
    .consequence = "Queries only look back five minutes. The series ends between two scrapes, so the alert becomes "
                   "pending again and again, but never fires.",
    .fix = I18n::trNoop(
        "Scrape at least every 2 minutes, or read the series with last_over_time() over two scrape intervals."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/querying/basics/",
    .requirements = RuleRequirements({needs::prometheusYml, needs::complete(needs::jobs), needs::expressions,
        needs::complete(needs::prometheus(deploy::ServerAspect::Flags, "query.lookback-delta"))}),
    .check = checkAlertNeverFires,
    .lossHeadline = I18n::trNoop("An alert cannot fire."),
};

constexpr auto ruleNotLoadedAdvice = std::to_array<SyntaxAdvice>({
    {deploy::ServerSyntax::Operator,
        I18n::trNoop("Give it the labels and the namespace that ruleSelector and ruleNamespaceSelector of the %1 "
                     "resource ask for.")},
});

const LintRule ruleNotLoaded{
    .id = "rule-not-loaded",
    .severity = Severity::Warning,
    .description = "No Prometheus loads a mounted rule file, or selects a PrometheusRule of its cluster.",
    .consequence = "Prometheus starts without an error, but these alerts are missing.",
    .fix = I18n::trNoop("Add the file to rule_files."),
    .evidence = "",
    .requirements = RuleRequirements({needs::prometheusYml, needs::ruleFiles}),
    .check = checkRulesNotLoaded,
    .chartAdvice =
        {.stackPrometheus =
                "prometheusSpec: {ruleSelectorNilUsesHelmValues: false, ruleSelector: {}, ruleNamespaceSelector: {}}"},
    .syntaxAdvice = ruleNotLoadedAdvice,
    .lossHeadline = I18n::trNoop("A rule is not loaded."),
};

const LintRule valueInLabel{
    .id = "value-in-label",
    .severity = Severity::Warning,
    .description = "A label of an alerting rule contains $value. Labels are the identity of an alert.",
    .consequence =
        "When the value changes, the alert resolves and a new one starts, so `for` may never be reached. Two "
        "servers scrape at different moments and send different alerts, which Alertmanager cannot deduplicate.",
    .fix = I18n::trNoop("Move the value to an annotation."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/",
    .requirements = RuleRequirements({needs::prometheusYml, needs::ruleFiles}),
    .check = checkValuesInLabels,
    .untriedImpact = deploy::AlertingImpact::Delivery,
};

const LintRule rangeTooShort{
    .id = "range-too-short",
    .severity = Severity::Warning,
    .description = "An alert uses a function that needs two samples, such as rate(), on a range that is no longer than "
                   "the scrape interval of its series.",
    .consequence = "The range hardly ever holds two samples, so the function has no result.",
    .fix = I18n::trNoop("Use a range of at least four scrape intervals."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/querying/functions/#rate",
    .requirements = RuleRequirements({needs::prometheusYml, needs::ruleFiles}),
    .check = checkRangeTooShort,
    .untriedImpact = deploy::AlertingImpact::Delivery,
};

const LintRule ruleFileMissing{
    .id = "rule-file-missing",
    .severity = Severity::Error,
    .description =
        "An entry of rule_files names a file that does not exist. A pattern that matches no file is only a warning.",
    .consequence = "Prometheus starts without an error, but these alerts are missing.",
    .isMeasured = true,
    .fix = I18n::trNoop("Write the path relative to prometheus.yml, and check that the file is mounted."),
    .evidence = "",
    .requirements = RuleRequirements({needs::prometheusYml, needs::ruleFiles}),
    .check = checkMissingRuleFiles,
    .lossHeadline = I18n::trNoop("A rule file is not loaded."),
};

} // namespace halab::lint
