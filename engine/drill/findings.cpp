#include "drill/findings.h"

#include "drill/damage.h"
#include "drill/story.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace halab::lab::drill {

namespace findings_detail {

using Verdict = Cell::Verdict;
using Victims = std::set<std::pair<std::string, std::string>>; ///< Pairs of alert name and receiver.

/// The properties that decide whether two violations have the same cause.
struct Marks {
    Victims victims;
    std::set<std::pair<std::size_t, std::string>> tests; ///< Pairs of test alert index and receiver.
    std::set<NodeKind> kinds;
};

Marks marksOf(const Scenario& scenario, const Run& run, const Judgement& judgement, Excuse excuse)
{
    Marks out;
    for (const Harm& harm : judgement.harms)
        if (harm.alert && harm.excuse == excuse) {
            out.victims.emplace(scenario.alerts[*harm.alert].name, harm.wrong.receiver);
            out.tests.emplace(*harm.alert, harm.wrong.receiver);
        }
    for (const std::string& name : judgement.untold)
        out.victims.emplace(name, std::string());
    const Damage damage(scenario.cluster, run.failures);
    Names nodes(damage.away.begin(), damage.away.end());
    for (const auto& [one, other] : damage.cut)
        nodes.insert(nodes.end(), {one, other});
    for (const Failure& failure : run.failures)
        nodes.insert(nodes.end(), failure.names.begin(), failure.names.end());
    for (const std::string& name : nodes)
        if (const NodeSpec* node = nodeNamed(scenario.cluster, name))
            out.kinds.insert(node->kind);
    return out;
}

template <class Set> bool overlap(const Set& one, const Set& other)
{
    return std::ranges::any_of(one, [&](const auto& member) { return other.contains(member); });
}

/// Returns true if the violations in `run` belong to the existing finding `known`.
bool explains(const Finding& known, const Marks& its, const Run& run, const Marks& marks, Excuse excuse)
{
    if (known.run.failures.empty())
        return std::ranges::includes(its.tests, marks.tests);
    if (known.excuse != excuse || known.isUnavoidable())
        return known.excuse == excuse;
    if (known.run.failures.size() != run.failures.size())
        return false;
    if (known.promise == Promise::Noticed) // the same alerts reach nobody, or none fires
        return overlap(its.victims, marks.victims) ||
            (its.victims.empty() == marks.victims.empty() && overlap(its.kinds, marks.kinds));
    // Which alerts are lost follows from the cause. Which are late or repeated depends on the moment, too.
    return overlap(its.kinds, marks.kinds) &&
        (known.promise == Promise::Notified ? std::ranges::includes(its.victims, marks.victims)
                                            : overlap(its.victims, marks.victims));
}

/// Returns a sort key for choosing the violation to report; the greatest wins. Prefers avoidable violations, then
/// severe ones, then the one with the shortest story.
auto weightOf(const Scenario& scenario, Promise promise, const Run& run, const Harm& harm)
{
    const Duration late = promise == Promise::InTime ? harm.wrong.at - harm.earlier.at : Duration{};
    const Duration begins = harm.alert ? scenario.alerts[*harm.alert].begins : run.at;
    const bool isPlain = promise != Promise::Notified || begins >= run.at;
    return std::tuple(harm.excuse == Excuse::None, !harm.isAfterwards, harm.copies,
        std::chrono::round<std::chrono::seconds>(late), isPlain, -harm.wrong.at);
}

/// Fills the cells of a report, merging violations with the same cause into one finding.
class Collector {
public:
    Collector(const Scenario& scenario, Report& report)
        : m_scenario(scenario)
        , m_report(report)
    {
    }

    void fill(std::size_t row, Promise promise, const std::vector<const Trial*>& trials);

private:
    /// Returns the index of the finding with the same cause as `violation`, adding one if necessary.
    std::size_t findingFor(Promise promise, const Trial& trial, const Harm& harm);

    const Scenario& m_scenario;
    Report& m_report;
    std::vector<Marks> m_marks; ///< Parallel to m_report.findings.
};

std::size_t Collector::findingFor(Promise promise, const Trial& trial, const Harm& harm)
{
    const Judgement& judgement = trial.judgements->at(indexOf(promise));
    Marks marks = marksOf(m_scenario, trial.run, judgement, harm.excuse);
    auto& findings = m_report.findings;
    for (std::size_t i = 0; i < findings.size(); ++i)
        if (findings[i].promise == promise && explains(findings[i], m_marks[i], trial.run, marks, harm.excuse))
            return i;
    findings.push_back(findingOf(m_scenario, promise, trial.run, judgement, harm));
    m_marks.push_back(std::move(marks));
    return findings.size() - 1;
}

void Collector::fill(std::size_t row, Promise promise, const std::vector<const Trial*>& trials)
{
    Judgement all;
    const Trial* shown = nullptr;
    const Harm* worst = nullptr;
    for (const Trial* trial : trials) {
        const Judgement& judgement = trial->judgements->at(indexOf(promise));
        all.isJudged = all.isJudged || judgement.isJudged;
        all.span = std::max(all.span, judgement.span);
        for (const Harm& harm : judgement.harms)
            if (worst == nullptr ||
                weightOf(m_scenario, promise, trial->run, harm) > weightOf(m_scenario, promise, shown->run, *worst)) {
                shown = trial;
                worst = &harm;
            }
    }
    Cell& cell = m_report.rows[row].cells.at(indexOf(promise));
    cell = {.verdict = all.isJudged ? Verdict::Kept : Verdict::NotJudged,
        .text = cellTextOf(promise, all, worst),
        .span = all.span};
    // the baseline shows latency, not added delay
    if (m_report.rows[row].failures.empty() && cell.text.starts_with('+'))
        cell.text.erase(0, 1);
    if (worst == nullptr)
        return;
    cell.finding = findingFor(promise, *shown, *worst);
    Finding& finding = m_report.findings[*cell.finding];
    finding.rows.push_back(row);
    cell.verdict = finding.isUnavoidable() ? Verdict::Unavoidable : Verdict::Broken;
}

} // namespace findings_detail

void addFindings(const Scenario& scenario, const std::vector<Trial>& trials, Report& report)
{
    std::vector<std::vector<const Trial*>> done(report.rows.size());
    for (const Trial& trial : trials) {
        ++report.rows[trial.row].runs;
        if (trial.judgements)
            done[trial.row].push_back(&trial);
    }
    findings_detail::Collector collector(scenario, report);
    for (std::size_t row = 0; row < done.size(); ++row) {
        report.rows[row].runsDone = done[row].size();
        for (const Promise promise : promises)
            if (!done[row].empty())
                collector.fill(row, promise, done[row]);
    }
    std::ranges::stable_sort(report.findings, {},
        [](const Finding& one) { return std::tuple(one.isUnavoidable(), one.run.failures.size(), one.promise); });
    for (std::size_t i = 0; i < report.findings.size(); ++i)
        for (const std::size_t row : report.findings[i].rows)
            report.rows[row].cells.at(indexOf(report.findings[i].promise)).finding = i;
}

bool isBroken(const Judgement& judgement)
{
    return std::ranges::find(judgement.harms, Excuse::None, &Harm::excuse) != judgement.harms.end();
}

} // namespace halab::lab::drill
