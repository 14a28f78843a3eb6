// Lint rule for an alert that cannot fire, because no server stores the series that it selects.

#include "base/i18n.h"
#include "deploy/setups.h"
#include "lint/expressions.h"
#include "lint/rule_table.h"
#include "settings/metric_sources.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

namespace halab::lint {

namespace {

/// Returns true if a setting below `node` can produce series whose `job` is not a job_name of this file.
bool mayProduceOtherJobs(const yaml::Node& node)
{
    static constexpr auto words = std::to_array<std::string_view>({"job", "honor_labels", "labelmap", "file_sd_configs",
        "http_sd_configs", "remote_read", "scrape_config_files"});
    return std::ranges::contains(words, node.scalar) || std::ranges::any_of(node.items, mayProduceOtherJobs) ||
        std::ranges::any_of(node.members, [](const yaml::Member& member) {
            return mayProduceOtherJobs(member.key) || mayProduceOtherJobs(member.value);
        });
}

/// A scrape job with the metric relabelling rules that depend only on the metric's name.
struct NameFilteredJob {
    deploy::ScrapeJob job;
    prometheus::RelabelConfigs filters;
};

/// Returns the jobs of `server`, or std::nullopt if it may store series of other jobs.
std::optional<std::vector<NameFilteredJob>> listFilteredJobs(const deploy::DeployedServer& server)
{
    const deploy::ServerFile* file = deploy::configurationFile(server);
    if (file == nullptr || !file->document.root || !server.prometheus->areJobsKnown ||
        server.prometheus->jobs.empty() || mayReceiveSamples(server) || mayProduceOtherJobs(*file->document.root))
        return std::nullopt;
    std::vector<NameFilteredJob> out;
    for (const yaml::Node& node : yaml::itemsOf(yaml::memberOf(file->document.root.get(), "scrape_configs"))) {
        NameFilteredJob& entry = out.emplace_back();
        entry.job.name = deploy::scalarOf(yaml::memberOf(&node, "job_name"), {});
        entry.filters = deploy::readRelabelling(yaml::memberOf(&node, "metric_relabel_configs"))
                            .value_or(prometheus::RelabelConfigs());
        if (std::ranges::contains(entry.filters, model::metricNameLabel, &prometheus::RelabelConfig::targetLabel))
            entry.filters.clear();
        std::erase_if(entry.filters, [](const auto& rule) {
            return rule.sourceLabels != std::vector<std::string>{"__name__"} || !rule.targetLabel.empty();
        });
    }
    return out;
}

bool mayStoreSeries(const deploy::PrometheusSetup& setup, const std::vector<NameFilteredJob>& jobs,
    const promql::VectorSelector& selector)
{
    const std::string& name = selector.name;
    if (name.empty() || name.starts_with("ALERTS") || name.contains(':') ||
        std::ranges::any_of(setup.recordingRules, [&](const std::string& rule) { return rule.starts_with(name); }))
        return true;
    return std::ranges::any_of(jobs, [&](const NameFilteredJob& entry) {
        model::Labels series{{model::metricNameLabel, name}};
        return mayMatchJob(selector, entry.job) &&
            (name == "up" || name.starts_with("scrape_") || prometheus::relabel(series, entry.filters));
    });
}

/// Returns why `alert` cannot fire on `server`, or an empty string if it may.
std::string explainMissingSeries(const DeploymentView& view, const deploy::DeployedServer& server,
    const std::optional<std::vector<NameFilteredJob>>& jobs, const deploy::AlertRule& alert)
{
    const std::string& text = alert.expression.value;
    const bool needsSeries = !text.contains("absent") && !text.contains("vector");
    const promql::Expr* expression = needsSeries && alert.expression.known ? view.expressionOf(alert) : nullptr;
    if (expression == nullptr)
        return {};
    std::string out;
    for (const promql::VectorSelector* selector : allSelectors(*expression)) {
        if (jobs && !mayStoreSeries(*server.prometheus, *jobs, *selector)) {
            out = formatText(I18n::tr("%1 cannot fire, because no scrape job stores the series that it selects."),
                {alert.name.value});
            continue;
        }
        const deploy::AlertEvaluator& evaluator = view.evaluatorOf(server);
        const deploy::KnownExporter* exporter = evaluator.readsRuleResults(selector->name)
            ? nullptr
            : deploy::findMissingExporter(evaluator.targets, deploy::AlertCondition(*selector));
        if (exporter == nullptr)
            return {};
        out = formatText(exporter->needsProbe
                ? I18n::tr("%1 cannot fire, because no job asks %2 for a probe at /probe. Only a probe has %3.")
                : I18n::tr("%1 cannot fire, because no job that it selects scrapes %2, which has %3."),
            {alert.name.value, exporter->program, selector->name});
    }
    return out;
}

void checkSeriesNotScraped(const DeploymentView& view, RuleReporter& report)
{
    std::set<std::string> live;
    std::vector<std::pair<const deploy::AlertRule*, std::string>> dead;
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        if (!server.prometheus)
            continue;
        const auto jobs = listFilteredJobs(server);
        for (const deploy::AlertRule& alert : server.prometheus->alerts) {
            const std::string reason = explainMissingSeries(view, server, jobs, alert);
            if (reason.empty())
                live.insert(alert.expression.value);
            else
                dead.emplace_back(&alert, reason);
        }
    }
    for (const auto& [alert, reason] : dead)
        if (!live.contains(alert->expression.value))
            report.add(alert->expression.location, reason);
}

} // namespace

const LintRule seriesNotScraped{
    .id = "series-not-scraped",
    .severity = Severity::Warning,
    .description = "An alert selects only jobs that do not exist, metrics that metric_relabel_configs drops, or "
                   "metrics of a known exporter that no job scrapes. A target whose program is unknown may have any "
                   "metric.",
    .consequence = "The expression never has a result, so the alert never fires.",
    .fix = I18n::trNoop(
        "Compare the selector with job_name and metric_relabel_configs in scrape_configs, or add the missing job."),
    .evidence = "",
    .requirements = RuleRequirements({needs::prometheusYml, needs::jobs, needs::expressions}),
    .check = checkSeriesNotScraped,
    .lossHeadline = I18n::trNoop("An alert cannot fire."),
};

} // namespace halab::lint
