#include "drill/findings.h"

#include "drill/failure_effects.h"
#include "drill/story.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace halab::drill {

namespace {

using CellVerdict = DrillCell::Verdict;
using AffectedAlerts = std::set<std::pair<std::string, std::string>>; ///< Pairs of alert name and receiver.

/// The properties by which the failure drill decides whether two violations of an alerting guarantee have the same
/// cause.
struct CauseSignature {
    AffectedAlerts affectedAlerts;
    std::set<std::pair<std::size_t, std::string>> affectedTestAlerts; ///< Pairs of test alert index and receiver.
    std::set<lab::NodeKind> failedNodeKinds;
    std::set<lab::NodeKind> lostStages; ///< The stages of the alerts' path for which no node is left.
    bool isOutage = false; ///< A node is down, and not only a link.
    bool isPartition = false; ///< Several links are cut.
};

std::set<lab::NodeKind> findFailedNodeKinds(const DrillCluster& cluster, const std::vector<DrillFailure>& failures)
{
    const FailureEffects effects(cluster, failures);
    DrillNodeNames nodes(effects.interrupted.begin(), effects.interrupted.end());
    for (const auto& [first, second] : effects.cutLinks)
        nodes.insert(nodes.end(), {first, second});
    for (const DrillFailure& failure : failures)
        nodes.append_range(failure.names);
    std::set<lab::NodeKind> out;
    for (const std::string& name : nodes)
        if (const lab::NodeSpec* node = nodeNamed(cluster, name))
            out.insert(node->kind);
    return out;
}

CauseSignature computeCauseSignature(
    const Scenario& scenario, const DrillRun& run, const PromiseResult& result, Exemption exemption)
{
    CauseSignature out;
    for (const PromiseViolation& violation : result.violations)
        if (violation.alertIndex && violation.exemption == exemption) {
            out.affectedAlerts.emplace(scenario.alerts[*violation.alertIndex].name, violation.offending.receiver);
            out.affectedTestAlerts.emplace(*violation.alertIndex, violation.offending.receiver);
        }
    for (const std::string& name : result.undeliveredAlerts)
        out.affectedAlerts.emplace(name, std::string());
    const FailureEffects effects(scenario.cluster, run.failures);
    out.failedNodeKinds = findFailedNodeKinds(scenario.cluster, run.failures);
    out.isOutage = !effects.down.empty();
    out.isPartition = effects.cutLinks.size() > 1;
    const auto isInterrupted = [&](const std::string& node) { return effects.interrupted.contains(node); };
    for (const lab::NodeKind kind : {lab::NodeKind::Prometheus, lab::NodeKind::Alertmanager})
        if (std::ranges::all_of(nodesOf(scenario.cluster, kind), isInterrupted))
            out.lostStages.insert(kind);
    if (!out.lostStages.empty())
        return out;
    for (const PromiseViolation& violation : result.violations) {
        if (isInterrupted(violation.offending.receiverNode))
            out.lostStages.insert(lab::NodeKind::Receiver);
        if (violation.alertIndex && isInterrupted(scenario.alerts[*violation.alertIndex].exporter))
            out.lostStages.insert(lab::NodeKind::Target);
    }
    return out;
}

template <class Set> bool setsIntersect(const Set& first, const Set& second)
{
    return std::ranges::any_of(first, [&](const auto& member) { return second.contains(member); });
}

/// Returns true if the same kind of node failed, and the same alerts are affected.
bool hasSameSymptoms(DrillPromise promise, const CauseSignature& knownSignature, const CauseSignature& signature)
{
    if (promise == DrillPromise::Noticed) // the same alerts reach nobody, or none fires
        return setsIntersect(knownSignature.affectedAlerts, signature.affectedAlerts) ||
            (knownSignature.affectedAlerts.empty() == signature.affectedAlerts.empty() &&
                setsIntersect(knownSignature.failedNodeKinds, signature.failedNodeKinds));
    // Lost alerts depend only on the cause, so the known finding must include all of them. Late or repeated alerts also
    // depend on timing, so an overlap is enough.
    return setsIntersect(knownSignature.failedNodeKinds, signature.failedNodeKinds) &&
        (promise == DrillPromise::Notified
                ? std::ranges::includes(knownSignature.affectedAlerts, signature.affectedAlerts)
                : setsIntersect(knownSignature.affectedAlerts, signature.affectedAlerts));
}

/// Returns true if the violations in `run` belong to the existing finding `known`.
bool hasSameCause(const DrillFinding& known, const CauseSignature& knownSignature, const DrillRun& run,
    const CauseSignature& signature, Exemption exemption)
{
    if (known.run.failures.empty())
        return std::ranges::includes(knownSignature.affectedTestAlerts, signature.affectedTestAlerts);
    if (known.exemption != exemption || known.isUnavoidable())
        return known.exemption == exemption;
    if (known.run.failures.size() != run.failures.size())
        return false;
    if (!signature.lostStages.empty() && !setsIntersect(knownSignature.lostStages, signature.lostStages))
        return false;
    // A rule that reports a lost server does not report a cut link, and each kind of link needs another rule.
    if (known.promise == DrillPromise::Noticed && signature.affectedAlerts.empty() && !signature.isOutage &&
        knownSignature.lostStages.empty() &&
        (knownSignature.isOutage || knownSignature.isPartition != signature.isPartition ||
            knownSignature.failedNodeKinds.contains(lab::NodeKind::Receiver) !=
                signature.failedNodeKinds.contains(lab::NodeKind::Receiver) ||
            knownSignature.failedNodeKinds.contains(lab::NodeKind::Prometheus) !=
                signature.failedNodeKinds.contains(lab::NodeKind::Prometheus)))
        return false;
    return hasSameSymptoms(known.promise, knownSignature, signature);
}

/// Returns a sort key for choosing the violation to report. The greatest key wins. The criteria, in order:
/// 1. The violation is avoidable.
/// 2. It occurred during the failure, not after the recovery.
/// 3. It has more duplicate notifications, or a longer delay.
/// Ties go to the simplest and earliest example.
auto violationRank(
    const Scenario& scenario, DrillPromise promise, const DrillRun& run, const PromiseViolation& violation)
{
    const Duration delay =
        promise == DrillPromise::InTime ? violation.offending.at - violation.reference.at : Duration{};
    const Duration startsAt = violation.alertIndex ? scenario.alerts[*violation.alertIndex].startsAt : run.failureStart;
    const bool isSimpleExample = promise != DrillPromise::Notified || startsAt >= run.failureStart;
    return std::tuple(violation.exemption == Exemption::None, !violation.isAfterRecovery, violation.copies,
        std::chrono::round<std::chrono::seconds>(delay), isSimpleExample, -violation.offending.at);
}

/// Fills the table of a drill report, which has one cell for each tested failure and alerting guarantee. Violations
/// with the same cause are merged into one finding.
class FindingCollector {
public:
    FindingCollector(const Scenario& scenario, DrillReport& report)
        : m_scenario(scenario)
        , m_report(report)
    {
    }

    void fillCell(std::size_t row, DrillPromise promise, const std::vector<const PlannedRun*>& plannedRuns);

private:
    /// Returns the index of the finding with the same cause as `violation`, adding one if necessary.
    std::size_t findOrAddFinding(DrillPromise promise, const PlannedRun& planned, const PromiseViolation& violation);

    const Scenario& m_scenario;
    DrillReport& m_report;
    /// For each entry of m_report.findings, at the same index, the properties that identify the finding's cause.
    std::vector<CauseSignature> m_signatures;
};

std::size_t FindingCollector::findOrAddFinding(
    DrillPromise promise, const PlannedRun& planned, const PromiseViolation& violation)
{
    const PromiseResult& result = planned.results->at(indexOf(promise));
    CauseSignature signature = computeCauseSignature(m_scenario, planned.run, result, violation.exemption);
    auto& findings = m_report.findings;
    for (std::size_t i = 0; i < findings.size(); ++i)
        if (findings[i].promise == promise &&
            hasSameCause(findings[i], m_signatures[i], planned.run, signature, violation.exemption))
            return i;
    findings.push_back(makeFinding(m_scenario, promise, planned.run, result, violation));
    m_signatures.push_back(std::move(signature));
    return findings.size() - 1;
}

void FindingCollector::fillCell(
    std::size_t row, DrillPromise promise, const std::vector<const PlannedRun*>& plannedRuns)
{
    PromiseResult combined;
    const PlannedRun* worstRun = nullptr;
    const PromiseViolation* worst = nullptr;
    for (const PlannedRun* planned : plannedRuns) {
        const PromiseResult& result = planned->results->at(indexOf(promise));
        combined.isEvaluated = combined.isEvaluated || result.isEvaluated;
        combined.delay = std::max(combined.delay, result.delay);
        for (const PromiseViolation& violation : result.violations)
            if (worst == nullptr ||
                violationRank(m_scenario, promise, planned->run, violation) >
                    violationRank(m_scenario, promise, worstRun->run, *worst)) {
                worstRun = planned;
                worst = &violation;
            }
    }
    DrillCell& cell = m_report.rows[row].cells.at(indexOf(promise));
    cell = {.verdict = combined.isEvaluated ? CellVerdict::Kept : CellVerdict::NotEvaluated,
        .text = formatCellText(promise, combined, worst),
        .delay = combined.delay};
    // the baseline shows latency, not added delay
    if (m_report.rows[row].failures.empty() && cell.text.starts_with('+'))
        cell.text.erase(0, 1);
    if (worst == nullptr)
        return;
    cell.losesAllAlerts = worstRun->results->at(indexOf(promise)).losesAllAlerts;
    cell.findingIndex = findOrAddFinding(promise, *worstRun, *worst);
    DrillFinding& finding = m_report.findings[*cell.findingIndex];
    finding.rows.push_back(row);
    cell.verdict = finding.isUnavoidable() ? CellVerdict::Unavoidable : CellVerdict::Broken;
}

} // namespace

void addFindings(const Scenario& scenario, const std::vector<PlannedRun>& plannedRuns, DrillReport& report)
{
    std::vector<std::vector<const PlannedRun*>> finishedByRow(report.rows.size());
    for (const PlannedRun& planned : plannedRuns) {
        ++report.rows[planned.row].runs;
        if (planned.results)
            finishedByRow[planned.row].push_back(&planned);
    }
    FindingCollector collector(scenario, report);
    for (std::size_t row = 0; row < finishedByRow.size(); ++row) {
        report.rows[row].runsDone = finishedByRow[row].size();
        for (const DrillPromise promise : promises)
            if (!finishedByRow[row].empty())
                collector.fillCell(row, promise, finishedByRow[row]);
    }
    std::ranges::stable_sort(report.findings, {}, [](const DrillFinding& finding) {
        return std::tuple(finding.isUnavoidable(), finding.run.failures.size(), finding.promise);
    });
    for (std::size_t i = 0; i < report.findings.size(); ++i)
        for (const std::size_t row : report.findings[i].rows)
            report.rows[row].cells.at(indexOf(report.findings[i].promise)).findingIndex = i;
}

std::vector<std::size_t> groupFindingsBySymptoms(const DrillCluster& cluster, const std::vector<DrillFinding>& findings)
{
    std::vector<CauseSignature> signatures(findings.size());
    std::vector<std::size_t> out(findings.size());
    for (std::size_t i = 0; i < findings.size(); ++i) {
        const DrillFinding& finding = findings[i];
        signatures[i].failedNodeKinds = findFailedNodeKinds(cluster, finding.run.failures);
        for (const std::string& alert : finding.alerts)
            for (const std::string& receiver : finding.receivers.empty() ? DrillNodeNames(1) : finding.receivers)
                signatures[i].affectedAlerts.emplace(alert, receiver);
        const auto belongsTo = [&](std::size_t first) {
            const DrillFinding& known = findings[first];
            return out[first] == first && known.promise == finding.promise && known.exemption == finding.exemption &&
                known.run.failures.size() == finding.run.failures.size() &&
                hasSameSymptoms(finding.promise, signatures[first], signatures[i]);
        };
        while (out[i] < i && !belongsTo(out[i]))
            ++out[i];
    }
    return out;
}

bool hasAvoidableViolation(const PromiseResult& result)
{
    return std::ranges::contains(result.violations, Exemption::None, &PromiseViolation::exemption);
}

} // namespace halab::drill
