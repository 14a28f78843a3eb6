#include "settings/metric_sources.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy {

namespace {

/// The evidence that a target has a metric, from none to strong.
enum class MetricEvidence {
    None,
    Unusual, ///< Counts only if no target is likely. An exporter can be extended with any metric.
    Possible,
    Presumed, ///< Counts unless another target has strong evidence.
    Strong,
};

/// Returns true for the metrics that Prometheus writes about each target.
bool isScrapeMetric(const std::string& metric) { return metric == "up" || metric.starts_with("scrape_"); }

/// Returns true for the metrics of client libraries, which most programs have.
bool isLibraryMetric(const std::string& metric)
{
    static constexpr auto prefixes = std::to_array<std::string_view>({"go_", "process_", "promhttp_"});
    return std::ranges::any_of(prefixes, [&](std::string_view prefix) { return metric.starts_with(prefix); });
}

/// Returns true if `job` is named like the metric's exporter, as "node" is for node_load1.
bool isJobNamedAfterMetric(const std::string& job, const std::string& metric, const KnownExporter* owner)
{
    return job.contains(metric.substr(0, metric.find('_'))) || (owner != nullptr && isJobNamedAfter(job, *owner));
}

/// `owner` is the known exporter of the condition's metric, or nullptr.
MetricEvidence weighEvidence(const TargetProgram& program, const std::string& job, const AlertCondition& condition,
    const KnownExporter* owner, bool isRecorded)
{
    using enum MetricEvidence;
    const std::string& metric = condition.metric();
    if (owner != nullptr && owner == program.exporter)
        return owner->needsProbe && !program.isProbe ? None : Strong;
    if (isScrapeMetric(metric))
        return Strong;
    if (isLibraryMetric(metric))
        return program.exporter != nullptr || condition.selectsTargets() ? Strong : Possible;
    const bool isServer = program.exporter != nullptr && program.exporter->isServer;
    if (isServer || (owner != nullptr && program.isKnown()))
        return condition.selectsTargets() ? Unusual : None;
    if (condition.selectsTargets() || isJobNamedAfterMetric(job, metric, owner) ||
        (owner != nullptr && owner->needsProbe && program.isProbe))
        return Strong;
    if (owner != nullptr && owner->isServer && !program.isDiscovered)
        return owner == program.ownerOfPort ? Strong : None;
    if (isRecorded)
        return Possible;
    if (program.exporter != nullptr)
        return Unusual;
    return program.isApplication ? Presumed : Possible;
}

} // namespace

std::vector<MetricSource> findMetricSources(
    const std::vector<const TargetClass*>& candidates, const AlertCondition& condition, bool isRecorded)
{
    using enum MetricEvidence;
    const KnownExporter* owner = findExporterOfMetric(condition.metric());
    std::vector<std::pair<const TargetClass*, MetricEvidence>> weighed;
    MetricEvidence best = None;
    for (const TargetClass* candidate : candidates) {
        if (!condition.mayMatchTarget(candidate->labels))
            continue;
        MetricEvidence evidence = None;
        for (const TargetProgram& program : candidate->programs)
            evidence = std::max(evidence, weighEvidence(program, candidate->job, condition, owner, isRecorded));
        best = std::max(best, evidence);
        if (evidence != None)
            weighed.emplace_back(candidate, evidence);
    }
    std::vector<MetricSource> out;
    for (const auto& [targets, evidence] : weighed)
        if (evidence == best || evidence == Possible || best < Presumed)
            out.push_back({.targets = targets, .isLikely = evidence >= Presumed || condition.selectsTargets()});
    return out;
}

const KnownExporter* findMissingExporter(
    const std::vector<const TargetClass*>& targets, const AlertCondition& condition)
{
    const KnownExporter* owner = findExporterOfMetric(condition.metric());
    const auto lacksMetric = [&](const TargetClass* candidate) {
        return !condition.mayMatchTarget(candidate->labels) ||
            std::ranges::all_of(candidate->programs, [&](const TargetProgram& program) {
                return program.isKnown() &&
                    weighEvidence(program, candidate->job, condition, owner, false) == MetricEvidence::None;
            });
    };
    return owner != nullptr && !targets.empty() && std::ranges::all_of(targets, lacksMetric) ? owner : nullptr;
}

} // namespace halab::deploy
