// Lint rules for redundant servers: Prometheus replicas must have the same configuration, and every server must be
// monitored by another one.

#include "base/ascii.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "base/text.h"
#include "lint/expressions.h"
#include "lint/finding_message.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "promql/engine.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace halab::lint {

namespace {

/// The rules and scrape jobs of one Prometheus, in a form that can be compared with those of its replicas.
struct PrometheusWorkload {
    const deploy::DeployedServer& server;
    /// The server's alerting rules, by alert name. Each value holds the rule's definition, normalized for comparison,
    /// and its source location.
    std::map<std::string, std::pair<std::string, SourceLocation>> alerts;
    std::set<std::string> recordingRules;
    std::map<std::string, std::string> settingsByJob;
    /// The scrape targets of each job, by job name. Targets that are the Prometheus replicas themselves are left out.
    std::map<std::string, std::set<std::string>> targetsByJob;
    /// The names of the scrape jobs whose only targets are the Prometheus replicas themselves. An example is a job
    /// "prom-a" that scrapes localhost:9090.
    std::set<std::string> selfMonitoringJobs;
};

/// Replaces the names of both servers and their machines in `text` with "~".
std::string maskServerNames(std::string text, const deploy::DeployedServer& a, const deploy::DeployedServer& b)
{
    auto names = a.names;
    names.append_range(b.names);
    names.insert(names.end(), {a.name, a.machine, b.name, b.machine});
    std::ranges::sort(names, [](const std::string& a, const std::string& b) { return a.size() > b.size(); });
    for (const std::string& name : names) {
        constexpr std::size_t nameLengthMin = 3; // a shorter name could be part of an unrelated word
        if (name.size() >= nameLengthMin)
            replaceAll(text, name, "~");
    }
    return text;
}

/// Returns true if the texts `a` and `b` are equal apart from the names of the two servers. Each server may
/// legitimately use its own name in addresses, sidecars and labels.
bool areEqualIgnoringServerNames(const std::string& a, const deploy::DeployedServer& first, const std::string& b,
    const deploy::DeployedServer& other)
{
    return a == b || maskServerNames(a, first, other) == maskServerNames(b, first, other);
}

bool areEqualIgnoringServerNames(const PrometheusWorkload& a, const PrometheusWorkload& b,
    const std::set<std::string>& textsA, const std::set<std::string>& textsB)
{
    return std::ranges::equal(textsA, textsB, [&](const std::string& x, const std::string& y) {
        return areEqualIgnoringServerNames(x, a.server, y, b.server);
    });
}

std::string canonicalAlertText(const DeploymentView& view, const deploy::AlertRule& alert)
{
    const auto* expression = view.expressionOf(alert);
    std::string out = expression != nullptr ? promql::printExpr(*expression) : alert.expression.value;
    out += " for " + formatDuration(alert.forDuration.value_or(Duration{}));
    for (const auto& [name, value] : alert.labels)
        out.append(" ").append(name).append("=").append(value);
    return out;
}

PrometheusWorkload workloadOf(
    const DeploymentView& view, const ReplicaGroup& group, const deploy::DeployedServer& server)
{
    PrometheusWorkload out{server, {}, {}, {}, {}, {}};
    const deploy::PrometheusSetup& setup = *server.prometheus;
    for (const deploy::AlertRule& alert : setup.alerts) {
        auto& entry = out.alerts[alert.name.value];
        entry.first += canonicalAlertText(view, alert) + "\n";
        entry.second = alert.location;
    }
    out.recordingRules = setup.recordingRules;
    const auto isReplicaTarget = [&](const deploy::SourceValue& target) {
        const ResolvedAddress reach = view.resolveAddress(server, target, deploy::ServerKind::Prometheus);
        const auto mayBeTarget = [&](const deploy::DeployedServer* candidate) {
            return !candidate->areNamesKnown && reach.port == webPortOf(*candidate);
        };
        return isLoopback(parseHostAndPort(target.value).host) ||
            (!reach.isKnown && std::ranges::any_of(group.servers, mayBeTarget)) ||
            std::ranges::any_of(reach.servers,
                [&](const deploy::DeployedServer* candidate) {
                    return std::ranges::contains(group.servers, candidate);
                }) ||
            std::ranges::any_of(view.resolveAddress(server, target, deploy::ServerKind::Other).servers,
                [](const deploy::DeployedServer* candidate) {
                    return candidate->flag("prometheus.url") != nullptr;
                }); // its own sidecar
    };
    for (const deploy::ScrapeJob& job : setup.jobs) {
        out.settingsByJob[job.name.value] += job.canonicalSettings;
        if (job.targets.discoveryKeys.empty() && std::ranges::all_of(job.targets.staticTargets, isReplicaTarget))
            out.selfMonitoringJobs.insert(job.name.value);
        for (const deploy::SourceValue& target : job.targets.staticTargets)
            if (!isReplicaTarget(target))
                out.targetsByJob[job.name.value].insert(target.value);
    }
    return out;
}

FindingMessage listAsSubjects(const std::vector<const deploy::DeployedServer*>& servers)
{
    FindingMessage out(formatServerNames(servers));
    for (const deploy::DeployedServer* server : servers)
        out.subjects.push_back(server->name);
    return out;
}

struct ReplicaDifference {
    SourceLocation location;
    FindingMessage message;
    deploy::ServerAspect aspect = deploy::ServerAspect::Rules;
};

std::optional<ReplicaDifference> findAlertDifference(const PrometheusWorkload& a, const PrometheusWorkload& b)
{
    const deploy::DeployedServer& first = a.server;
    const deploy::DeployedServer& other = b.server;
    const auto missingAlertMessage = [](const std::string& name, const deploy::DeployedServer& has,
                                         const deploy::DeployedServer& lacks) {
        return formatMessage(I18n::tr("The alert %1 exists on %2 but not on %4. If %3 fails, the alert cannot fire."),
            name, asSubject(has.name), asSubject(has.name), asSubject(lacks.name));
    };
    for (const auto& [name, definition] : a.alerts) {
        const auto counterpart = b.alerts.find(name);
        if (counterpart == b.alerts.end())
            return ReplicaDifference{.location = definition.second, .message = missingAlertMessage(name, first, other)};
        if (!areEqualIgnoringServerNames(definition.first, first, counterpart->second.first, other))
            return ReplicaDifference{.location = counterpart->second.second,
                .message =
                    formatMessage(I18n::tr("The alert %1 is different on %2 and %3. It may fire on only one of them."),
                        name, asSubject(first.name), asSubject(other.name))};
    }
    for (const auto& [name, definition] : b.alerts)
        if (!a.alerts.contains(name))
            return ReplicaDifference{.location = definition.second, .message = missingAlertMessage(name, other, first)};
    return std::nullopt;
}

/// Returns a scrape job in which the two servers differ, or nullptr.
const deploy::ScrapeJob* findDifferingJob(const PrometheusWorkload& a, const PrometheusWorkload& b)
{
    const auto isTheSame = [&](const std::string& name) {
        const auto jobA = a.settingsByJob.find(name);
        const auto jobB = b.settingsByJob.find(name);
        if ((jobA == a.settingsByJob.end() || a.selfMonitoringJobs.contains(name)) &&
            (jobB == b.settingsByJob.end() || b.selfMonitoringJobs.contains(name)))
            return true; // nobody-watches covers missing self-monitoring
        if (jobA == a.settingsByJob.end() || jobB == b.settingsByJob.end() ||
            !areEqualIgnoringServerNames(jobA->second, a.server, jobB->second, b.server))
            return false;
        const auto targetsOf = [&](const PrometheusWorkload& workload) {
            const auto found = workload.targetsByJob.find(name);
            return found == workload.targetsByJob.end() ? std::set<std::string>{} : found->second;
        };
        return areEqualIgnoringServerNames(a, b, targetsOf(a), targetsOf(b));
    };
    for (const PrometheusWorkload* workload : {&b, &a})
        for (const deploy::ScrapeJob& job : workload->server.prometheus->jobs)
            if (!isTheSame(job.name.value))
                return &job;
    return nullptr;
}

std::optional<ReplicaDifference> findScrapeOrRecordingDifference(
    const PrometheusWorkload& a, const PrometheusWorkload& b)
{
    const deploy::PrometheusSetup& setupA = *a.server.prometheus;
    const deploy::PrometheusSetup& setupB = *b.server.prometheus;
    const FindingMessage serverNames =
        formatMessage(I18n::tr("%1 and %2"), asSubject(a.server.name), asSubject(b.server.name));
    const auto differ = [](Duration x, Duration y) {
        return x != y && x != Duration{} && y != Duration{};
    }; // 0 means unknown
    if (differ(setupA.scrapeInterval, setupB.scrapeInterval) ||
        differ(setupA.evaluationInterval, setupB.evaluationInterval))
        return ReplicaDifference{.location = setupB.location,
            .message = formatMessage(
                I18n::tr("%1 have different scrape or evaluation intervals. Alerts may fire at different times."),
                serverNames),
            .aspect = deploy::ServerAspect::Jobs};
    if (areAllRulesLoaded(setupA) && areAllRulesLoaded(setupB) &&
        !areEqualIgnoringServerNames(a, b, a.recordingRules, b.recordingRules))
        return ReplicaDifference{.location = setupB.location,
            .message = formatMessage(
                I18n::tr("%1 have different recording rules. Alerts that use them may fire on only one server."),
                serverNames)};
    const deploy::ScrapeJob* job = setupA.areJobsKnown && setupB.areJobsKnown ? findDifferingJob(a, b) : nullptr;
    if (job == nullptr)
        return std::nullopt;
    return ReplicaDifference{.location = job->location,
        .message = formatMessage(I18n::tr("%1 differ in the scrape job %2. Some alerts may fire on only one server."),
            serverNames, job->name.value),
        .aspect = deploy::ServerAspect::Jobs};
}

/// Returns whether relabelling drops the alert for all Alertmanagers, judging by the labels of its rule and the
/// external labels.
deploy::Tristate isDroppedByRelabelling(const deploy::DeployedServer& server, const deploy::AlertRule& alert)
{
    const deploy::PrometheusSetup& setup = *server.prometheus;
    auto knownLabels = externalLabelsOf(server);
    if (!knownLabels || !setup.isAlertRelabellingKnown ||
        !std::ranges::all_of(setup.alertmanagers, &deploy::AlertmanagerTargets::isAlertRelabellingKnown))
        return deploy::Tristate::Unknown;
    for (const auto& label : alert.labels)
        (*knownLabels)[label.first] = label.second;
    (*knownLabels)["alertname"] = alert.name.value;
    auto labels = model::Labels::from({knownLabels->begin(), knownLabels->end()});
    // The labels of the series are unknown, so a `keep` rule that uses one would wrongly appear to drop the alert.
    const auto keepsBySeriesLabel = [&](const prometheus::RelabelConfig& rule) {
        return rule.action == prometheus::RelabelAction::Keep &&
            std::ranges::any_of(
                rule.sourceLabels, [&](const std::string& name) { return !knownLabels->contains(name); });
    };
    if (std::ranges::any_of(setup.alertRelabelling, keepsBySeriesLabel))
        return deploy::Tristate::Unknown;
    const auto dropsAlert = [&](const deploy::AlertmanagerTargets& entry) {
        auto entryLabels = labels;
        return std::ranges::none_of(entry.alertRelabelling, keepsBySeriesLabel) &&
            !prometheus::relabel(entryLabels, entry.alertRelabelling);
    };
    return !prometheus::relabel(labels, setup.alertRelabelling) ||
            (!setup.alertmanagers.empty() && std::ranges::all_of(setup.alertmanagers, dropsAlert))
        ? deploy::Tristate::Yes
        : deploy::Tristate::No;
}

std::optional<ReplicaDifference> findRelabellingDifference(
    const deploy::DeployedServer& a, const deploy::DeployedServer& b)
{
    for (const deploy::AlertRule& alert : a.prometheus->alerts) {
        const deploy::Tristate droppedByA = isDroppedByRelabelling(a, alert),
                               droppedByB = isDroppedByRelabelling(b, alert);
        if (droppedByA == droppedByB || droppedByA == deploy::Tristate::Unknown ||
            droppedByB == deploy::Tristate::Unknown)
            continue;
        const deploy::DeployedServer &drops = droppedByA == deploy::Tristate::Yes ? a : b,
                                     &sends = droppedByA == deploy::Tristate::Yes ? b : a;
        return ReplicaDifference{.location = drops.prometheus->location,
            .message = formatMessage(
                I18n::tr("%1 drops the alert %2 by alert_relabel_configs. If %3 fails, nobody is notified of it."),
                asSubject(drops.name), alert.name.value, asSubject(sends.name)),
            .aspect = deploy::ServerAspect::Configuration};
    }
    return std::nullopt;
}

void checkPrometheusServersDiffer(const DeploymentView& view, RuleReporter& report)
{
    for (const ReplicaGroup& group : view.groups()) {
        const deploy::DeployedServer& first = *group.servers.front();
        if (group.kind != deploy::ServerKind::Prometheus || group.servers.size() < 2 || !first.prometheus)
            continue;
        const PrometheusWorkload workload = workloadOf(view, group, first);
        for (const deploy::DeployedServer* other : group.servers) {
            const bool isOneResource = !first.resource.empty() && first.resource == other->resource;
            if (other == &first || isOneResource || !other->prometheus)
                continue;
            const PrometheusWorkload otherWorkload = workloadOf(view, group, *other);
            const bool areAlertsKnown = areAllRulesLoaded(*first.prometheus) && areAllRulesLoaded(*other->prometheus);
            auto difference = areAlertsKnown ? findAlertDifference(workload, otherWorkload) : std::nullopt;
            if (!difference)
                difference = findScrapeOrRecordingDifference(workload, otherWorkload);
            if (!difference)
                difference = findRelabellingDifference(first, *other);
            if (!difference)
                continue;
            report.add({&first, other}, difference->location, difference->message).aspect = difference->aspect;
            break;
        }
    }
}

/// Records which servers are scraped by another server, as far as the files show. Resolves each target only once.
class ScrapeIndex {
public:
    explicit ScrapeIndex(const DeploymentView& view)
    {
        for (const deploy::DeployedServer& scraper : view.deployment().servers) {
            if (!scraper.prometheus)
                continue;
            if (!scraper.prometheus->areJobsKnown)
                m_scrapersWithUnknownTargets.add(scraper);
            for (const deploy::ScrapeJob& job : scraper.prometheus->jobs) {
                if (!job.targets.discoveryKeys.empty())
                    m_scrapersWithUnknownTargets.add(scraper);
                for (const deploy::SourceValue& target : job.targets.staticTargets)
                    for (const deploy::ServerKind kind :
                        {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager})
                        add(scraper, kind, view.resolveAddress(scraper, target, kind));
            }
        }
    }

    deploy::Tristate isScrapedByOther(const deploy::DeployedServer& server) const
    {
        if (m_scrapedServers.contains(&server))
            return deploy::Tristate::Yes;
        const bool mayBeScraped = m_scrapersWithUnknownTargets.containsOtherThan(server) ||
            std::ranges::any_of(m_scrapersByUnresolvedPort, [&](const auto& entry) {
                const auto& [kindAndPort, scrapers] = entry;
                return kindAndPort.first == server.kind && scrapers.containsOtherThan(server) &&
                    ResolvedAddress{.port = kindAndPort.second, .isKnown = false}.mayReferTo(server);
            });
        return mayBeScraped ? deploy::Tristate::Unknown : deploy::Tristate::No;
    }

private:
    /// Summarizes which Prometheus servers scrape a target: the first scraper, and whether there are others. That is
    /// enough for containsOtherThan(), which is used to ignore self-scrapes.
    struct ScraperSet {
        const deploy::DeployedServer* first = nullptr;
        bool hasMultiple = false;

        void add(const deploy::DeployedServer& scraper)
        {
            hasMultiple = hasMultiple || (first != nullptr && first != &scraper);
            first = first == nullptr ? &scraper : first;
        }
        bool containsOtherThan(const deploy::DeployedServer& server) const
        {
            return first != nullptr && (hasMultiple || first != &server);
        }
    };

    void add(const deploy::DeployedServer& scraper, deploy::ServerKind kind, const ResolvedAddress& reach)
    {
        for (const deploy::DeployedServer* server : reach.servers)
            if (server != &scraper && server->kind == kind)
                m_scrapedServers.insert(server);
        if (!reach.isKnown)
            m_scrapersByUnresolvedPort[{kind, reach.port}].add(scraper);
    }

    std::set<const deploy::DeployedServer*> m_scrapedServers;
    /// The Prometheus servers whose targets are not all known. They may scrape any server.
    ScraperSet m_scrapersWithUnknownTargets;
    /// The Prometheus servers that have a scrape target with an unresolved host. The key is the kind of server that the
    /// target might be, and the target's port.
    std::map<std::pair<deploy::ServerKind, std::uint16_t>, ScraperSet> m_scrapersByUnresolvedPort;
};

void checkServerNotMonitored(const DeploymentView& view, RuleReporter& report)
{
    const bool hasPrometheusConfig = std::ranges::any_of(view.deployment().servers,
        [](const deploy::DeployedServer& candidate) { return candidate.prometheus.has_value(); });
    const ScrapeIndex scrapeIndex(view);
    for (const ReplicaGroup& group : view.groups()) {
        // A lone Prometheus cannot report its own failure. The rule "single" covers that case.
        if (!hasPrometheusConfig || (group.kind == deploy::ServerKind::Prometheus && group.servers.size() < 2))
            continue;
        std::vector<const deploy::DeployedServer*> unscraped;
        std::ranges::copy_if(
            group.servers, std::back_inserter(unscraped), [&](const deploy::DeployedServer* candidate) {
                return scrapeIndex.isScrapedByOther(*candidate) == deploy::Tristate::No;
            });
        if (unscraped.empty())
            continue;
        // A lab links each finding to the place to edit, which is the configuration of another Prometheus.
        const auto& servers = view.deployment().servers;
        const auto scraper = std::ranges::find_if(servers, [&](const deploy::DeployedServer& candidate) {
            return candidate.prometheus && &candidate != unscraped.front();
        });
        report.add(view.deployment().isLab && scraper != servers.end() ? scraper->prometheus->location
                                                                       : unscraped.front()->location,
            formatMessage(I18n::tr("No other server scrapes %1, so nobody would notice a failure there."),
                listAsSubjects(unscraped)));
    }
}

bool containsIdentifier(std::string_view text, std::string_view word)
{
    return containsWholeWord(text, word, [](char c) { return isAsciiWordCharacter(c) || c == ':'; });
}

/// Returns true if the metric named `series` may depend on `up`. This holds for `up` itself, and for a recording rule
/// that uses `up` directly. It is also assumed for an empty name, and for a recording rule that `setup` does not
/// define.
bool mayDeriveFromUp(const deploy::PrometheusSetup& setup, const std::string& series)
{
    if (series.empty() || series == "up")
        return true;
    if (!series.contains(':'))
        return false;
    const std::string prefix = series + " = ";
    const auto recorded = std::ranges::find_if(
        setup.recordingRules, [&](const std::string& recording) { return recording.starts_with(prefix); });
    return recorded == setup.recordingRules.end() || containsIdentifier(*recorded, "up");
}

/// Returns true if `kind` is Alertmanager and the metric `series` can reveal an Alertmanager's outage. These metrics
/// are alertmanager_cluster_* on its peers and prometheus_notifications_* on Prometheus.
bool isAlertmanagerLossMetric(deploy::ServerKind kind, std::string_view series)
{
    return kind == deploy::ServerKind::Alertmanager &&
        (series.starts_with("alertmanager_cluster_") || series.starts_with("prometheus_notifications_"));
}

/// A job and target through which a Prometheus may scrape a given server. `target` is nullptr for service discovery.
struct ScrapePath {
    const deploy::ScrapeJob* job;
    const deploy::SourceValue* target;
    /// True if the target's address definitely refers to the scraped server. False if it may refer to another server,
    /// and for service discovery.
    bool isCertain;
};

std::vector<ScrapePath> findScrapePaths(
    const DeploymentView& view, const deploy::DeployedServer& scraper, const deploy::DeployedServer& server)
{
    std::vector<ScrapePath> out;
    for (const deploy::ScrapeJob& job : scraper.prometheus->jobs) {
        for (const deploy::SourceValue& target : job.targets.staticTargets)
            if (const ResolvedAddress reach = view.resolveAddress(scraper, target, server.kind);
                reach.includes(server) || reach.mayReferTo(server))
                out.push_back({&job, &target, reach.includes(server)});
        if (!job.targets.discoveryKeys.empty())
            out.push_back({&job, nullptr, false});
    }
    return out;
}

/// Returns true if a PromQL selector may match the scrape target in `path`. Considers only the selector's `job` and
/// `instance` matchers.
bool maySelectScrapePath(const promql::VectorSelector& selector, const ScrapePath& path)
{
    const auto mentionsLabel = [&](std::string_view label) { return path.job->canonicalSettings.contains(label); };
    if (path.job->metricsPath.empty() || mentionsLabel("\"job\"") || mentionsLabel("\"instance\""))
        return true; // the job may override the default job and instance labels
    return mayMatchJob(selector, *path.job) &&
        std::ranges::all_of(selector.matchers, [&](const model::Matcher& matcher) {
            return matcher.name() != "instance" || path.target == nullptr || matcher.matches(path.target->value);
        });
}

/// Returns true if the alert may fire when the server that is scraped through `paths` goes down.
bool mayDetectOutage(const DeploymentView& view, const deploy::PrometheusSetup& setup, const deploy::AlertRule& alert,
    deploy::ServerKind kind, const std::vector<ScrapePath>& paths)
{
    const auto* expression = view.expressionOf(alert);
    if (expression == nullptr)
        return true;
    const auto maySelectServer = [&](const promql::VectorSelector* selector) {
        return std::ranges::any_of(paths, [&](const ScrapePath& path) { return maySelectScrapePath(*selector, path); });
    };
    const auto selectors = allSelectors(*expression), absenceSelectors = findAbsenceSelectors(*expression);
    const std::string_view metricPrefix = kind == deploy::ServerKind::Prometheus ? "prometheus_" : "alertmanager_";
    return std::ranges::any_of(selectors,
               [&](const auto* selector) {
                   return (mayDeriveFromUp(setup, selector->name) || isAlertmanagerLossMetric(kind, selector->name)) &&
                       maySelectServer(selector);
               }) ||
        std::ranges::any_of(absenceSelectors, [&](const auto* selector) {
            return selector->name.starts_with(metricPrefix) && maySelectServer(selector);
        });
}

/// Returns the setup of a Prometheus that scrapes the server but has no alert for its outage. Returns nullptr if such
/// an alert may exist, or if nothing scrapes the server.
const deploy::PrometheusSetup* findScraperWithoutDownAlert(
    const DeploymentView& view, const deploy::DeployedServer& server)
{
    const deploy::PrometheusSetup* out = nullptr;
    for (const deploy::DeployedServer& scraper : view.deployment().servers) {
        if (&scraper == &server || !scraper.prometheus)
            continue;
        const deploy::PrometheusSetup& setup = *scraper.prometheus;
        const auto paths = findScrapePaths(view, scraper, server);
        const bool isNoticed = std::ranges::any_of(setup.alerts,
            [&](const deploy::AlertRule& alert) { return mayDetectOutage(view, setup, alert, server.kind, paths); });
        if (isNoticed || !areAllRulesLoaded(setup) || !setup.areJobsKnown)
            return nullptr;
        if (std::ranges::any_of(paths, &ScrapePath::isCertain) && !setup.alerts.empty() && maySendAlerts(setup))
            out = &setup;
    }
    return out;
}

/// Returns true if alerting rules may exist outside the files that were read. With remote write or Thanos, a ruler may
/// evaluate such rules. A Prometheus with an unknown configuration may also have them.
bool mayBeAlertedElsewhere(const DeploymentView& view)
{
    return std::ranges::any_of(view.deployment().servers, [](const deploy::DeployedServer& candidate) {
        const bool isHidden = candidate.kind == deploy::ServerKind::Prometheus && !candidate.prometheus;
        return isHidden || (candidate.prometheus && !candidate.prometheus->remoteWriteLocations.empty()) ||
            candidate.image.contains("thanos");
    });
}

void checkDownWithoutAlert(const DeploymentView& view, RuleReporter& report)
{
    if (mayBeAlertedElsewhere(view))
        return;
    for (const ReplicaGroup& group : view.groups()) {
        if (group.servers.size() < 2)
            continue;
        std::vector<const deploy::DeployedServer*> unnoticed;
        const deploy::PrometheusSetup* reportedSetup = nullptr;
        for (const deploy::DeployedServer* server : group.servers) {
            const bool isExpected = !view.deployment().isLab || server->expectsDownAlert;
            if (const deploy::PrometheusSetup* setup =
                    isExpected ? findScraperWithoutDownAlert(view, *server) : nullptr) {
                unnoticed.push_back(server);
                reportedSetup = reportedSetup == nullptr ? setup : reportedSetup;
            }
        }
        if (reportedSetup != nullptr)
            report.add(
                reportedSetup->ruleFiles.empty() ? reportedSetup->location : reportedSetup->ruleFiles.front().location,
                formatMessage(unnoticed.size() == 1 ? I18n::tr("If %1 stops, no alert fires.")
                                                    : I18n::tr("If one of %1 stops, no alert fires."),
                    listAsSubjects(unnoticed)));
    }
}

} // namespace

const LintRule prometheusServersDiffer{
    .id = "prometheus-servers-differ",
    .severity = Severity::Error,
    .description =
        "Redundant Prometheus servers have different rules, targets, relabelling or intervals. Their order does "
        "not matter, and neither do texts that name a server of the pair.",
    .consequence = "Some alerts depend on a single server, and nobody notices.",
    .fix = I18n::trNoop("Use the same configuration and rule files on all of them."),
    .evidence = "https://prometheus.io/docs/introduction/faq/ "
                "https://prometheus-operator.dev/docs/platform/high-availability/",
    .requirements = RuleRequirements({needs::prometheusPair, needs::complete(needs::alertingSection),
        needs::complete(needs::ruleFiles), needs::complete(needs::jobs)}),
    .check = checkPrometheusServersDiffer,
};

const LintRule serverNotMonitored{
    .id = "nobody-watches",
    .severity = Severity::Warning,
    .description = "A Prometheus server or an Alertmanager is not scraped by any other server.",
    .consequence =
        "One server of a pair fails, and the other one takes over. You only notice when the second one fails, too.",
    .fix = I18n::trNoop("Add all servers as targets to every Prometheus, with an alert on up == 0."),
    .evidence = "https://prometheus.io/docs/practices/alerting/",
    .requirements = RuleRequirements({needs::prometheusYml, needs::targets}),
    .check = checkServerNotMonitored,
};

const LintRule downWithoutAlert{
    .id = "down-without-alert",
    .severity = Severity::Warning,
    .description =
        "A Prometheus server or an Alertmanager of a pair is scraped by another server, but no alert asks whether "
        "it is up.",
    .consequence =
        "One server of a pair fails, and the other one takes over. You only notice when the second one fails, too.",
    .fix = I18n::trNoop("Add an alert on up == 0 for the job that scrapes these servers."),
    .evidence = "https://prometheus.io/docs/practices/alerting/",
    .requirements = RuleRequirements({needs::prometheusYml, needs::jobs, needs::expressions}),
    .check = checkDownWithoutAlert,
};

} // namespace halab::lint
